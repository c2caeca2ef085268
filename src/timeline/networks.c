/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds networks that failed between running nodes. */

#include "timeline/steps.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/same.h"
#include "base/vec.h"
#include "timeline/clue.h"
#include "timeline/reported.h"

/* The links of one network fail within this time. */
#define TOGETHER_MS 10000
/* corosync can declare a node dead this long after its links failed. */
#define EXPLAINS_MS 60000
/* At most this many failures are searched for the other end of a link. */
#define NEAR_MAX 64

/* A link between two nodes that failed, or came back, as one of them saw it. */
struct failure {
	const struct reported_event *event;
	const char *network; /* "link 1" */
	const char *from;
	const char *to;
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

/* Two networks that fail at once have one reason, and one clue. False if no other has failed. */
static bool networks_join(struct reported *said, size_t own, const struct failure *link,
			  const struct timeline_clue *clue)
{
	static const char its[] = ": its ";
	struct timeline_clue *clues = said->clues.items;
	const char *words = clue->text + strlen(link->network);
	const char *reason = strstr(words, its);
	size_t until = reason == NULL ? strlen(clue->text) : (size_t)(reason - clue->text);
	for (size_t i = own; i < said->clues.count; i++) {
		size_t len = strlen(clues[i].text);
		if (len <= strlen(words) ||
		    strcmp(clues[i].text + len - strlen(words), words) != 0 ||
		    llabs(clues[i].at_ms - clue->at_ms) > TOGETHER_MS)
			continue;
		clues[i].text = arena_printf(said->arena, "%.*s and %.*s%s%s",
					     (int)(len - strlen(words)), clues[i].text, (int)until,
					     clue->text, reason == NULL ? "" : ": their ",
					     reason == NULL ? "" : reason + strlen(its));
		return true;
	}
	return false;
}

/* Adds a clue for links that failed at once. The clues from `own` on are of other links. */
static void networks_add_clue(struct reported *said, size_t own, const struct failure *failures,
			      size_t count, const struct failure *end)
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
		clue.quote = reported_quote(said, event->raw.line, strlen(event->raw.line),
					    event->raw.number);
	if (from && to) {
		clue.text = arena_printf(said->arena, "%s failed between %s and %s, which both ran",
					 link->network, link->from, link->to);
	} else if (from || to) {
		clue.node = from ? link->from : link->to;
		clue.text = arena_printf(said->arena, "%s of %s failed: its cable, port or card",
					 link->network, clue.node);
	} else {
		clue.text =
			arena_printf(said->arena, "%s failed between all nodes at once: its switch",
				     link->network);
	}
	if (!networks_join(said, own, link, &clue))
		VEC_PUSH(&said->clues, struct timeline_clue, clue);
}

/* Adds an event of a link, "link 1 to venus". Names its other end if the link failed before a log showed which node has that id. */
static void networks_add_link(struct reported *said, struct reported_event *event,
			      struct vec *links)
{
	const char *id = strstr(event->subject, " to node ");
	const char *name = id == NULL ? NULL : reported_node_by_id(said, id + strlen(" to node "));
	if (name != NULL)
		event->subject = arena_printf(said->arena, "%.*s to %s", (int)(id - event->subject),
					      event->subject, name);
	const char *to = strstr(event->subject, " to ");
	if (to != NULL && event->node != NULL)
		VEC_ADD(links, struct failure, .event = event,
			.network =
				reported_name(said, event->subject, (size_t)(to - event->subject)),
			.from = event->node, .to = to + strlen(" to "));
}

void networks_find_failures(struct reported *said)
{
	struct vec links = { 0 };
	size_t own = said->clues.count;
	VEC_FOREACH (struct reported_event, event, &said->events) {
		if (KIND_IN(event->kind, KIND(LINK_DOWN) | KIND(LINK_UP)) && event->subject != NULL)
			networks_add_link(said, event, &links);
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
		networks_add_clue(said, own, failures + i, end - i, failures + links.count);
	}
	vec_done(&links);
}
