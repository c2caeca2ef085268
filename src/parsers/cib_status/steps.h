/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The steps of cib_status.c, each in a file of its own and in their order, and functions that only they call. */

#pragma once

#include "parsers/cib_status/status.h"

/* Reads the cluster options that affect states. */
void options_read(struct st_cluster *cluster);

/* The health of a node by its attributes: "green", "yellow" or "red". */
const char *options_health(const struct st_cluster *cluster, const struct st_node *node);

/* Reads the configured resources, and adds those that Pacemaker makes: instances, the parts of bundles, connections to guests. Also adds
 * the nodes that resources make. */
void resources_read(struct st_cluster *cluster);

/* Adds a resource that is in a history, but not in the configuration. NULL if Pacemaker would reject it. */
struct st_resource *resources_add_orphan(struct st_cluster *cluster,
					 const struct status_entry *entry);

/* Makes the parts of a bundle as Pacemaker does: for each replica a container, its address, a node that the container is, and the
 * connection to it; and a hidden clone of the resource inside. False if Pacemaker would reject it. */
bool bundles_read(struct st_cluster *cluster, struct st_resource *bundle);

/* Reads the tickets of booth in the status, which allow resources to run at this site. */
void constraints_read_tickets(struct st_cluster *cluster);

/* Reads the operation history of each node, in the same order as Pacemaker: this decides to which clone instance a history belongs, and
 * which later failures an earlier one hides. Afterwards, remote and guest nodes have their state, too. */
void histories_read(struct st_cluster *cluster);

/* Reads the constraints that belong to a status: bans, and tickets, whose loss changes the states once more. */
void constraints_read(struct st_cluster *cluster);
