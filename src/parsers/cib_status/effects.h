/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Applies a resource's history on a node to both: where the resource is active, and whether the node has to be fenced. */

#pragma once

#include "parsers/cib_status/status.h"

/* Records that a resource is active on a node. */
void effects_run(struct st_cluster *cluster, struct st_resource *resource, struct st_node *node);

/* Stops a resource: a lost node is marked for fencing, since nothing else can stop it there. */
void effects_stop(const struct st_resource *resource, struct st_node *node);

/* Ends a history; `on_fail` is the reaction to its failures. */
void effects_finish(struct st_cluster *cluster, struct st_resource *resource, struct st_node *node,
		    enum on_fail on_fail);

/* Sets the lowest role of an active resource: unpromoted in a promotable clone, else started. */
void effects_set_active(struct st_resource *resource);

/* Marks a resource as blocked: Pacemaker leaves it alone until a person resolves that. */
void effects_block(struct st_resource *resource);

/* Stops the containers of bundles in which something has failed; their nodes must be known. */
void effects_stop_containers(struct st_cluster *cluster);
