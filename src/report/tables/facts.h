/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What is to be known of a cluster at a glance, a line each: nodes, resources, HAProxy, servers on no node, quorum, links, DC,
 * what the loss of a node does, options, the last change. One place for reports and the overview. */

#pragma once

#include <stddef.h>

#include "base/arena.h"
#include "diagnosis/requests/counts.h"
#include "model/cluster.h"
#include "report/tables/table.h"

/* Bytes of a text. */
struct fact_span {
	size_t begin;
	size_t len;
};

struct fact {
	const char *label; /* "quorum" */
	const char *text; /* "quorate: 3/3 votes, 2 needed" */
	enum mark mark; /* how grave it is … */
	struct fact_span wrong; /* … and where the text says so; empty if nothing is wrong */
	const size_t *ends; /* where the text may end if there is no room for all of it */
	size_t end_count;
	enum layer layer; /* whose word it is */
	bool is_summary; /* of what the grid shows in full (matrix.h) */
};

/* Applications that have a line of their own, the gravest; the others are counted. */
#define FACTS_APPLICATIONS 4
#define FACTS_MAX          (11 + FACTS_APPLICATIONS)

/* Fills `out` with what is known, in an order that is always the same, and returns how many they are. The
 * texts live in the arena; parts of them are as the source wrote them. The cluster must have been read. */
size_t facts_make(const struct world_cluster *wc, struct arena *arena, struct fact out[FACTS_MAX]);

/* The recent requests of all services. That is most of the cost of facts_make() on a large site, and
 * changes only with a poll. */
struct served_loss facts_sum_loss(const struct world_cluster *wc);

/* For the overview: without the DC, which its grid marks, and without the cluster properties. */
size_t facts_make_with_loss(const struct world_cluster *wc, struct served_loss loss,
			    struct arena *arena, struct fact out[FACTS_MAX]);

/* The facts for a page of details, with the servers that holter could not match to a node. */
size_t facts_make_all(const struct world_cluster *wc, struct arena *arena,
		      struct fact out[FACTS_MAX]);

/* The quorum's arithmetic in words, or NULL where nothing is known of it; `mark` gets how grave it is. */
const char *facts_quorum(const struct cluster *cluster, struct arena *arena, enum mark *mark);

/* How many votes are expected, needed and here, and what that means, in sentences; NULL where corosync says less
 * than that. */
const char *facts_arithmetic(const struct corosync *corosync, struct arena *arena);

#define LOSSES_MAX 4

/* What the loss of votes would do, a line each: of the next node, of as many as may be lost, of one more than that,
 * of the quorum device; or how many have to come back. Returns how many lines they are, 0 where corosync says too little
 * to reckon with. */
size_t facts_losses(const struct cluster *cluster, struct arena *arena,
		    struct fact out[LOSSES_MAX]);
