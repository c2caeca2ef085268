/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the loss of each node would do, one node at a time, as Pacemaker's scheduler says: worked out in the
 * background, since each takes a run of it, and right until configuration, nodes or placement change. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct arena;
struct cluster;
struct cluster_node;
struct coro_node;
struct corosync;
struct loss;
struct lost;
struct pacemaker;
struct pcmk_node;
struct section;
struct simulated;

/* Works out what the loss of a node stops: `status` is that which the scheduler has gone by. An instance of a clone stops with its
 * node, as it should: what counts is whether others of it are left. Names go into `arena`. */
struct lost loss_work_out(const char *node, const struct simulated *simulated,
			  const struct pacemaker *status, struct arena *arena);

/* The item of a list for a SECTION_LOSS. It takes a reference. */
struct loss loss_of_section(struct section *section, bool ends_quorum);

/* Whether a node's loss would be news: it is a clean, online member. NULL is fine. */
bool loss_is_possible(const struct pcmk_node *node);

/* Whether quorum ends when a member goes. False too where that cannot be known. */
bool loss_ends_quorum(const struct corosync *corosync, const struct coro_node *node);

/* Whether quorum ends with a node that is here, or is back with one that is not. Where corosync was not read each member
 * that Pacemaker knows has a vote, and of two one is enough. False too where that cannot be known. */
bool loss_turns_quorum(const struct cluster *cluster, const struct cluster_node *node);

/* What tells one state of a cluster from another as far as the loss of a node goes: nodes, placement and configuration. Where an
 * agent writes into that all the time, it is what the configuration decides. */
uint64_t loss_key(const struct cluster *cluster);

/* Whether what is known of losses is of this cluster, and not of an earlier state of it. */
bool losses_are_current(const struct cluster *cluster);
