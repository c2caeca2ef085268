/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds out which HAProxys get a command on servers, and which ones the requests come through: a HAProxy that does
 * not get the command continues as before. */

#pragma once

#include "actions/commands/plan.h"
#include "model/cluster.h"

/* Warns of each HAProxy that could not be read: its servers are missing in the cluster, or outdated. `returns`: a
 * node whose HAProxy will start again, or NULL. */
void balancers_warn_unread(const struct cluster *cluster, const struct cluster_node *returns,
			   struct plan *plan);

/* The same for only those HAProxys that the plan has steps for. */
void balancers_warn_unread_receivers(const struct cluster *cluster,
				     const struct cluster_node *returns, struct plan *plan);

/* Notes in a plan which HAProxys get its commands, and which nodes have the addresses of the requests. Sets
 * plan.unheard if some requests come through a HAProxy or a process that does not get them. `leaving`: a node whose
 * addresses the same plan moves away, or NULL. */
void balancers_add_notes(const struct cluster *cluster, struct plan *plan, const char *leaving);

/* Whether Pacemaker runs HAProxy on other nodes than this one's. */
bool balancers_is_passive(const struct cluster *cluster, const char *instance);

/* Whether this HAProxy is not responding because Pacemaker has stopped it on a node in standby. */
bool balancers_is_in_standby(const struct cluster *cluster, const char *instance);

/* Returns a HAProxy that has answered before but does not now, or NULL. One that will start again with the node
 * `returns` does not count. */
const char *balancers_lost(const struct cluster *cluster, const struct cluster_node *returns);
