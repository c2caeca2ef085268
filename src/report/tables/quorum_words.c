/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The arithmetic of corosync's votequorum in sentences, for a person who has to decide at night. */

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "report/tables/facts.h"

/* The flag of votes that are not expected any more once their nodes are gone. */
#define SHRINKING "LastManStanding"

/* The votes that each node has, or -1 where they differ or are not known. */
static int32_t votes_of_each(const struct corosync *c)
{
	int32_t votes = c->node_count > 0 ? c->nodes[0].votes : -1;
	for (size_t i = 1; i < c->node_count; i++) {
		if (c->nodes[i].votes != votes)
			return -1;
	}
	return votes;
}

static void add_expected(struct bytes *text, const struct corosync *c)
{
	int32_t each = votes_of_each(c);
	bytes_printf(text, "%" PRId32 " expected", c->expected_votes);
	if (each > 0 && c->node_count > 1)
		bytes_printf(text, ": %zu nodes with %" PRId32 " each", c->node_count, each);
	if (c->qdevice != NULL && c->qdevice->expected_votes > 0)
		bytes_printf(text, ", and %" PRId32 " from the quorum device",
			     c->qdevice->expected_votes);
	bytes_append_string(text, ".");
}

static void add_needed(struct bytes *text, const struct corosync *c)
{
	bytes_printf(text, " %" PRId32 " needed%s.", c->quorum,
		     corosync_has_flag(c, "2Node")            ? ": either node is enough (two_node)"
		     : c->quorum == c->expected_votes / 2 + 1 ? ": a majority"
							      : "");
	if (c->quorate == TRI_FALSE && c->total_votes >= c->quorum)
		bytes_printf(text,
			     " %" PRId32
			     " present, which is enough, but the cluster is not quorate.",
			     c->total_votes);
}

const char *facts_arithmetic(const struct corosync *c, struct arena *arena)
{
	static const struct {
		const char *flag;
		const char *words;
	} flags[] = {
		{ "WaitForAll",
		  " After a full cluster start, every node must join once (wait_for_all)." },
		{ SHRINKING, " Expected votes decrease as nodes leave (last_man_standing)." },
		{ "AutoTieBreaker", " In an even split, the half with the lowest node ID keeps "
				    "quorum (auto_tie_breaker)." },
	};
	if (c->expected_votes < 0 || c->quorum < 0 || c->total_votes < 0)
		return NULL;
	struct bytes text = { 0 };
	add_expected(&text, c);
	add_needed(&text, c);
	for (size_t i = 0; i < ARRAY_SIZE(flags); i++) {
		if (corosync_has_flag(c, flags[i].flag))
			bytes_append_string(&text, flags[i].words);
	}
	return arena_take(arena, &text);
}

/* What Pacemaker does in a partition without quorum, behind a comma; "" where its policy is not known. */
static const char *policy_words(const struct cluster *cluster)
{
	static const struct {
		const char *policy;
		const char *words;
	} policies[] = {
		{ "stop", ", so all resources stop" },
		{ "freeze", ", so resources keep running but nothing is recovered" },
		{ "ignore", ", but Pacemaker ignores that" },
		{ "demote", ", so promoted instances are demoted and all others stop" },
		{ "suicide", ", so Pacemaker fences the remaining nodes" },
		{ "fence", ", so Pacemaker fences the remaining nodes" },
	};
	const struct pacemaker *p = cluster->pacemaker;
	const char *policy = p == NULL ? NULL : p->summary.no_quorum_policy;
	for (size_t i = 0; policy != NULL && i < ARRAY_SIZE(policies); i++) {
		if (strcmp(policy, policies[i].policy) == 0)
			return policies[i].words;
	}
	return "";
}

static int by_votes(const void *a, const void *b)
{
	int32_t x = *(const int32_t *)a;
	int32_t y = *(const int32_t *)b;
	return (x < y) - (x > y);
}

/* The votes of the nodes that are here, the most first. Returns how many they are. */
static size_t votes_here(const struct corosync *c, struct arena *arena, int32_t **votes)
{
	size_t count = 0;
	*votes = arena_array(arena, c->node_count + 1, sizeof(**votes));
	for (size_t i = 0; i < c->node_count; i++) {
		if (c->nodes[i].member == TRI_TRUE && c->nodes[i].votes > 0)
			(*votes)[count++] = c->nodes[i].votes;
	}
	qsort(*votes, count, sizeof(**votes), by_votes);
	return count;
}

/* A line for what is left of the votes. */
static struct fact left_fact(const struct cluster *cluster, struct arena *arena, const char *label,
			     int32_t left)
{
	const struct corosync *c = cluster->corosync;
	struct fact fact = { .label = label, .mark = MARK_OK, .layer = LAYER_COROSYNC };
	const char *votes =
		arena_printf(arena, "%" PRId32 "/%" PRId32 " votes", left, c->expected_votes);
	if (left > c->quorum || (left == c->quorum && corosync_has_flag(c, SHRINKING))) {
		fact.text = arena_printf(arena, "%s: still quorate", votes);
	} else if (left == c->quorum) {
		fact.text = arena_printf(arena, "%s: still quorate, with no margin", votes);
	} else if (2 * left == c->expected_votes && corosync_has_flag(c, "AutoTieBreaker")) {
		fact.text = arena_printf(arena,
					 "%s: the half with the lowest node ID keeps quorum, "
					 "unless auto_tie_breaker_node is set",
					 votes);
	} else {
		fact.text = arena_printf(arena, "%s: no quorum%s", votes, policy_words(cluster));
		fact.mark = MARK_OFF; /* it is not so yet */
	}
	return fact;
}

/* The loss of so many nodes, of those with most votes where they differ. */
static struct fact nodes_fact(const struct cluster *cluster, struct arena *arena, size_t lost,
			      int32_t left, bool differ)
{
	const char *label = arena_printf(arena, "%zu node%s", lost, lost > 1 ? "s" : "");
	struct fact fact = left_fact(cluster, arena, label, left);
	if (differ)
		fact.text = arena_printf(arena, "worst case %s", fact.text);
	if (lost == 1 && fact.mark == MARK_OFF)
		fact.mark = MARK_WARNING;
	return fact;
}

static size_t missing_fact(const struct cluster *cluster, struct arena *arena, struct fact *out)
{
	const struct corosync *c = cluster->corosync;
	int32_t missing = c->quorum - c->total_votes;
	if (missing <= 0)
		return 0;
	*out = (struct fact){
		.label = arena_printf(arena, "%" PRId32 " more", missing),
		.text = arena_printf(arena, "%" PRId32 "/%" PRId32 " votes: quorate again",
				     c->quorum, c->expected_votes),
		.mark = MARK_OK,
		.layer = LAYER_COROSYNC,
	};
	return 1;
}

size_t facts_losses(const struct cluster *cluster, struct arena *arena, struct fact out[LOSSES_MAX])
{
	const struct corosync *c = cluster->corosync;
	size_t count = 0;
	int32_t *votes;
	if (c == NULL || c->expected_votes < 0 || c->quorum < 0 || c->total_votes < 0)
		return 0;
	if (c->quorate != TRI_TRUE)
		return missing_fact(cluster, arena, out);
	size_t here = votes_here(c, arena, &votes);
	int32_t left = c->total_votes;
	/* The first, and then each that says more than the one before; with no node left there is nothing to say. What
	 * is needed after the first is not known where it shrinks. */
	size_t end = corosync_has_flag(c, SHRINKING) && here > 2 ? 2 : here;
	for (size_t lost = 1; lost < end && left >= c->quorum; lost++) {
		left -= votes[lost - 1];
		if (lost == 1 || left - votes[lost] < c->quorum)
			out[count++] =
				nodes_fact(cluster, arena, lost, left, votes[0] != votes[here - 1]);
	}
	if (c->qdevice != NULL && c->qdevice->votes > 0)
		out[count++] =
			left_fact(cluster, arena, "qdevice", c->total_votes - c->qdevice->votes);
	return count;
}
