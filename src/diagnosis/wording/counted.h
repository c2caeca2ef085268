/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How many nodes, instances and servers of a cluster work, in the same words everywhere. Those of unknown state do not count
 * as working. */

#pragma once

#include "base/bytes.h"
#include "model/cluster.h"
#include "model/problem.h"
#include "model/world.h"

/* Appends "2 of 5 instances running, 1 of them unwatched". */
void counted_running(struct bytes *out, const struct cluster_counts *counts);

/* The servers that have a check: only these are known to be up or down. */
int64_t counted_checked(const struct cluster_counts *counts);

/* Appends "all 9 servers up", "6 of 9 checked servers up", "2 servers, not checked". `doubtful`: how many of those that
 * HAProxy reports as up are on nodes that have just gone. */
void counted_servers(struct bytes *out, const struct cluster_counts *counts, int64_t doubtful);

struct counted_tally {
	struct cluster_counts counts;
	int64_t standbys;
	int64_t unneeded;
	int64_t failing;
};

/* With `is_merged`, a server that several HAProxys have counts once, as on every screen. Scripts get
 * each HAProxy's. */
struct counted_tally counted_tally_servers(const struct cluster *cluster, bool is_merged);

/* Appends a summary of the cluster: "3 of 3 nodes online, all 11 instances running, all 9 servers up, quorate". */
void counted_cluster(struct bytes *out, const struct cluster *cluster, bool is_merged);

/* What an OK does not cover: "corosync and HAProxy not checked"; NULL: nothing. Both may be NULL. */
const char *counted_unchecked(const struct cluster *cluster, const struct problems *problems,
			      struct arena *arena);

/* What to name beside a problem, because a worse one may hide there; or NULL. */
const char *counted_blind_spots(const struct cluster *cluster, struct arena *arena);

/* counted_unchecked() for several clusters: "corosync not checked in 2, HAProxy in 1". */
const char *counted_unchecked_of_all(const struct world *world, struct arena *arena);
