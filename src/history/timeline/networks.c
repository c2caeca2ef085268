/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds networks that failed between running nodes. */

#include "base/text.h"
#include "history/timeline/steps.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/num.h"
#include "base/same.h"
#include "base/vec.h"
#include "history/timeline/clue.h"
#include "history/timeline/reported.h"

/* The links of one network fail within this time. */
#define TOGETHER_MS 10000
/* corosync can declare a node dead this long after its links failed. */
#define EXPLAINS_MS 60000
/* At most this many failures are searched for the other end of a link. */
#define NEAR_MAX 64

/* A link between two nodes that failed, or came back, as one of them saw it. */
struct failure {
	const struct reported_event *event;
	const char *network; /* the number of the link */
	const char *from;
	const char *to;
};

/* Networks that failed at once, and in the same way, have one reason. */
struct fault {
	struct timeline_clue clue; /* without its text */
	struct vec networks; /* const char *, as in struct failure */
	/* The nodes at an end of each failed link. Both: two nodes lost each other; one: it lost the others; none: all did. */
	const char *ends[2];
};

static int networks_by_network_and_time(const void *a, const void *b)
{
	const struct failure *x = a;
	const struct failure *y = b;
	int order = strcmp(x->network, y->network);
	return order != 0 ? order : num_cmp(&x->event->at_ms, &y->event->at_ms);
}

/* Whether the other end has seen the same: then both nodes still ran. */
static bool networks_is_seen_by_both(const struct failure *failures, size_t count, size_t at)
{
	for (size_t i = at + 1; i < MIN(at + NEAR_MAX, count); i++) {
		if (same_text(failures[i].from, failures[at].to) &&
		    same_text(failures[i].to, failures[at].from))
			return true;
	}
	return false;
}

static bool networks_is_end_of_all(const struct failure *failures, size_t count, const char *node)
{
	for (size_t i = 0; i < count; i++) {
		if (!same_text(failures[i].from, node) && !same_text(failures[i].to, node))
			return false;
	}
	return true;
}

/* The time at which a link came back or, if it did not soon, no longer explains anything. `end` is after the last failure. */
static int64_t networks_find_end(const struct failure *link, const struct failure *end)
{
	int64_t late_ms = link->event->at_ms + EXPLAINS_MS;
	for (const struct failure *next = link + 1; next < end && next->event->at_ms < late_ms;
	     next++) {
		if (next->event->kind == TIMELINE_LINK_UP && same_text(next->from, link->from) &&
		    same_text(next->to, link->to))
			return next->event->at_ms;
	}
	return late_ms;
}

static struct fault *networks_find_fault(const struct vec *faults, const struct fault *like)
{
	VEC_FOREACH (struct fault, fault, faults) {
		if (llabs(fault->clue.at_ms - like->clue.at_ms) <= TOGETHER_MS &&
		    same_or_none(fault->ends[0], like->ends[0]) &&
		    same_or_none(fault->ends[1], like->ends[1]))
			return fault;
	}
	return NULL;
}

static const char *networks_describe(const struct fault *fault, struct arena *arena)
{
	const char *const *networks = fault->networks.items;
	const char *whose = fault->networks.count == 1 ? "its" : "their";
	const char *names = arena_printf(arena, "link %s", networks[0]);
	for (size_t i = 1; i < fault->networks.count; i++)
		names = arena_printf(arena, "%s and link %s", names, networks[i]);
	if (fault->ends[1] != NULL)
		return arena_printf(arena, "%s failed between %s and %s while both were running",
				    names, fault->ends[0], fault->ends[1]);
	if (fault->ends[0] != NULL)
		return arena_printf(arena, "%s failed on %s: %s cable, switch port or NIC", names,
				    fault->ends[0], whose);
	return arena_printf(arena, "%s failed between all nodes at once: %s switch", names, whose);
}

/* Adds links of one network that failed at once. `faults`: struct fault. */
static void networks_add_fault(struct reported *reported, struct vec *faults,
			       const struct failure *failures, size_t count,
			       const struct failure *end)
{
	size_t first = 0;
	while (first < count && !networks_is_seen_by_both(failures, count, first))
		first++;
	if (first == count)
		return;
	const struct failure *link = &failures[first];
	const struct reported_event *event = link->event;
	bool from = networks_is_end_of_all(failures, count, link->from);
	bool to = networks_is_end_of_all(failures, count, link->to);
	struct timeline_clue clue = {
		.kind = CLUE_NETWORK,
		.at_ms = event->at_ms,
		.from_ms = event->at_ms - TOGETHER_MS,
		.to_ms = networks_find_end(link, end),
		.source = event->source,
		.count = (uint32_t)count,
		.quote = event->raw,
	};
	if (event->raw.line != NULL)
		clue.quote = reported_quote(reported, event->raw.line, strlen(event->raw.line),
					    event->raw.number);
	struct fault fault = { .clue = clue };
	if (from && to) {
		fault.ends[0] = link->from;
		fault.ends[1] = link->to;
	} else if (from || to) {
		fault.ends[0] = fault.clue.node = from ? link->from : link->to;
		fault.clue.names_node = true;
	}
	struct fault *known = networks_find_fault(faults, &fault);
	if (known == NULL) {
		known = vec_push(faults, sizeof(*known));
		*known = fault;
		known->clue.values = hash_text(hash_text(0, fault.ends[0]), fault.ends[1]);
	}
	known->clue.values = hash_text(known->clue.values, link->network);
	VEC_PUSH(&known->networks, const char *, link->network);
}

/* Adds an event of a link. Names its other end if the link failed before a log showed which node has that id. */
static void networks_add_link(struct reported *reported, struct reported_event *event,
			      struct vec *links)
{
	if (event->peer_id != NULL)
		reported_set_link(reported, event, event->link,
				  reported_node_by_id(reported, event->peer_id), event->peer_id);
	const char *to = text_or(event->peer, event->peer_id);
	if (to != NULL && event->node != NULL)
		VEC_ADD(links, struct failure, .event = event, .network = event->link,
			.from = event->node, .to = to);
}

void networks_find_failures(struct reported *reported)
{
	struct vec links = { 0 };
	struct vec faults = { 0 };
	VEC_FOREACH (struct reported_event, event, &reported->events) {
		if (KIND_IN(event->kind, KIND(LINK_DOWN) | KIND(LINK_UP)) && event->link != NULL)
			networks_add_link(reported, event, &links);
	}
	vec_sort(&links, sizeof(struct failure), networks_by_network_and_time);
	const struct failure *failures = links.items;
	for (size_t i = 0, end = 0; i < links.count; i = end) {
		end = i + 1;
		if (failures[i].event->kind != TIMELINE_LINK_DOWN)
			continue;
		while (end < links.count && same_text(failures[end].network, failures[i].network) &&
		       failures[end].event->kind == TIMELINE_LINK_DOWN &&
		       failures[end].event->at_ms - failures[i].event->at_ms <= TOGETHER_MS)
			end++;
		networks_add_fault(reported, &faults, failures + i, end - i,
				   failures + links.count);
	}
	VEC_FOREACH (struct fault, fault, &faults) {
		fault->clue.text = networks_describe(fault, reported->arena);
		VEC_PUSH(&reported->clues, struct timeline_clue, fault->clue);
		vec_done(&fault->networks);
	}
	vec_done(&faults);
	vec_done(&links);
}
