/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The nodes, their attributes and their state. */

#pragma once

#include "parsers/cib_status/sets.h"
#include "parsers/cib_status/status.h"

/* Adds the nodes of the configuration. */
void nodes_read(struct st_cluster *cluster);

/* Inserts a node, sorted by name. */
struct st_node *nodes_add(struct st_cluster *cluster, const char *id, const char *name,
			  enum pcmk_node_type type);

/* Find a node by name or id, case-insensitively; NULL: there is none. */
struct st_node *nodes_find(const struct st_cluster *cluster, const char *name);
struct st_node *nodes_find_id(const struct st_cluster *cluster, const char *id);

/* The node of a <node_state>: by its id, else by its name; or NULL. */
struct st_node *nodes_find_state(const struct st_cluster *cluster,
				 const struct status_node_state *state);

/* Whether a resource makes the node: a guest, or the container of a bundle. */
bool nodes_is_guest(const struct st_node *node);

/* The history of a resource on a node; NULL: there is none. */
const struct status_entry *nodes_history(struct st_node *node, const char *id);

/* The state of a cluster node follows from the reports of Pacemaker and corosync, that of a remote or guest node from its connection.
 * Failures in the histories change it afterwards. */

/* Reads all <node_state>, and sets the state of cluster nodes. */
void node_state_read(struct st_cluster *cluster);

/* Sets the state of a remote or guest node; that of its connection and container has to be known. */
void node_state_read_remote(struct st_node *node);

void node_state_read_remote_attributes(struct st_cluster *cluster, struct st_node *node);

/* Marks a node for fencing; for a guest, marks its container as failed. */
void node_state_fence(struct st_node *node);

bool node_state_can_fence(const struct st_cluster *cluster, const struct st_node *node);
