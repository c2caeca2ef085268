/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds nodes that were cut off from the cluster, and drops what they reported about the other
 * nodes. */

#include "history/timeline/steps.h"

#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/num.h"
#include "base/order.h"
#include "base/same.h"
#include "base/vec.h"
#include "history/timeline/clue.h"
#include "history/timeline/reported.h"
#include "history/timeline/sorted.h"

/* Both sides notice it within this time, even if one is read less often. */
#define NOTICE_MS 20000
/* A node that is cut off and not fenced is back or gone after this time. */
#define CUT_OFF_MS ((int64_t)10 * 60 * 1000)
/* Quorum loss and fencing follow the loss of a node, and their times are no more exact than this. */
#define SLACK_MS 5000

struct absence {
	int64_t from_ms;
	int64_t to_ms;
	const char *node;
};

struct moment {
	int64_t at_ms;
	const struct reported_event *event;
};

static int partition_by_time(const void *a, const void *b)
{
	const struct moment *x = a;
	const struct moment *y = b;
	if (x->at_ms != y->at_ms)
		return order_of(x->at_ms, y->at_ms);
	return (x->event > y->event) - (x->event < y->event);
}

/* The index of the first item from a time on. Items are sorted by their time, which is their first field. */
static size_t partition_find_since(const struct vec *items, size_t size, int64_t from_ms)
{
	return sorted_find(&from_ms, items->items, items->count, size, num_cmp);
}

/* The time of the first event of a kind after a loss that `node` reports (`by_node`), or that is about `node`; INT64_MAX: there
 * was none. */
static int64_t partition_find_first(const struct vec *moments, enum timeline_kind kind,
				    const char *node, bool by_node, int64_t from_ms)
{
	const struct moment *items = moments->items;
	for (size_t i = partition_find_since(moments, sizeof(*items), from_ms - SLACK_MS);
	     i < moments->count && items[i].at_ms < from_ms + CUT_OFF_MS; i++) {
		const struct reported_event *event = items[i].event;
		if (event->kind == kind && same_text(by_node ? event->by : event->node, node))
			return items[i].at_ms;
	}
	return INT64_MAX;
}

/* Which of two nodes that lost each other is cut off: the one without quorum or, if both or neither have it, the one that is fenced first.
 * Above 0: `node`, below 0: `other`, 0: unknown. */
static int partition_compare_cut_off(const struct vec *moments, const char *node, const char *other,
				     int64_t at_ms)
{
	int64_t late_ms = at_ms + NOTICE_MS;
	bool lost =
		partition_find_first(moments, TIMELINE_QUORUM_LOST, node, true, at_ms) <= late_ms;
	bool other_lost =
		partition_find_first(moments, TIMELINE_QUORUM_LOST, other, true, at_ms) <= late_ms;
	if (lost != other_lost)
		return lost ? 1 : -1;
	int64_t fenced_ms = partition_find_first(moments, TIMELINE_FENCED, node, false, at_ms);
	int64_t other_ms = partition_find_first(moments, TIMELINE_FENCED, other, false, at_ms);
	return (fenced_ms < other_ms) - (fenced_ms > other_ms);
}

/* The node is cut off until it is fenced or starts anew, or the others see it again. */
static int64_t partition_find_end(const struct vec *moments, const char *node, int64_t from_ms)
{
	const enum timeline_kind ends[] = { TIMELINE_FENCED, TIMELINE_PACEMAKER_STARTED,
					    TIMELINE_NODE_JOINED };
	int64_t end_ms = from_ms + CUT_OFF_MS;
	for (size_t i = 0; i < ARRAY_SIZE(ends); i++) {
		int64_t at_ms =
			partition_find_first(moments, ends[i], node, false, from_ms + SLACK_MS);
		end_ms = MIN(end_ms, at_ms);
	}
	return end_ms;
}

static bool partition_is_known(const struct vec *absences, const char *node, int64_t at_ms)
{
	const struct absence *items = absences->items;
	int64_t from_ms = at_ms - NOTICE_MS - CUT_OFF_MS;
	for (size_t i = partition_find_since(absences, sizeof(*items), from_ms);
	     i < absences->count && items[i].from_ms <= at_ms; i++) {
		if (at_ms <= items[i].to_ms && same_text(items[i].node, node))
			return true;
	}
	return false;
}

/* Lists by time the events that show which node was cut off, and the losses that nodes report of others. */
static void partition_list_moments(const struct reported *reported, struct vec *moments,
				   struct vec *losses)
{
	VEC_FOREACH (const struct reported_event, event, &reported->events) {
		const struct moment moment = { event->at_ms, event };
		if (KIND_IN(event->kind, KIND(QUORUM_LOST) | KIND(FENCED) |
						 KIND(PACEMAKER_STARTED) | KIND(NODE_JOINED)))
			VEC_PUSH(moments, struct moment, moment);
		if (KIND_IN(event->kind, KINDS_LOSS) && event->by != NULL &&
		    !same_text(event->by, event->node))
			VEC_PUSH(losses, struct moment, moment);
	}
	vec_sort(moments, sizeof(struct moment), partition_by_time);
	vec_sort(losses, sizeof(struct moment), partition_by_time);
}

/* Whether the node has this clue already. The last clues are sorted by the time of the loss. */
static bool partition_has_clue(const struct reported *reported, const struct reported_event *loss)
{
	const struct timeline_clue *clues = reported->clues.items;
	for (size_t i = reported->clues.count;
	     i > 0 && clues[i - 1].kind == CLUE_DEAF && loss->at_ms <= clues[i - 1].to_ms; i--) {
		if (same_text(clues[i - 1].node, loss->node))
			return true;
	}
	return false;
}

/* A node that reports the loss of others still runs. */
static void partition_add_clue(struct reported *reported, const struct reported_event *loss,
			       const struct reported_event *own)
{
	if (own->raw.line == NULL || partition_has_clue(reported, loss))
		return;
	VEC_ADD(&reported->clues, struct timeline_clue, .kind = CLUE_DEAF, .at_ms = own->at_ms,
		.from_ms = loss->at_ms - NOTICE_MS, .to_ms = loss->at_ms + NOTICE_MS,
		.node = loss->node, .text = "it kept running but lost contact with the other nodes",
		.by = own->by, .source = own->source, .count = 1,
		.quote = reported_quote(reported, own->raw.line, strlen(own->raw.line),
					own->raw.number));
}

/* Whether the node that was lost first was back, or fenced, before the second loss: then they are no partition. */
static bool partition_was_over(const struct vec *moments, const struct reported_event *a,
			       const struct reported_event *b)
{
	const struct reported_event *first = a->at_ms < b->at_ms ? a : b;
	return partition_find_end(moments, first->node, first->at_ms) < (first == a ? b : a)->at_ms;
}

/* Finds the opposite report: the lost node reports the loss of the reporter of `loss`. Prefers one with a log line; NULL:
 * there is none. */
static const struct reported_event *partition_find_answer(const struct vec *moments,
							  const struct vec *losses,
							  const struct reported_event *loss)
{
	const struct moment *items = losses->items;
	const struct reported_event *answer = NULL;
	for (size_t i = partition_find_since(losses, sizeof(*items), loss->at_ms - NOTICE_MS);
	     i < losses->count && items[i].at_ms <= loss->at_ms + NOTICE_MS; i++) {
		const struct reported_event *event = items[i].event;
		if (!same_text(event->by, loss->node) || !same_text(event->node, loss->by) ||
		    partition_was_over(moments, loss, event))
			continue;
		if (event->raw.line != NULL)
			return event;
		answer = event;
	}
	return answer;
}

/* Finds nodes that were cut off: each side reports the loss of the other. */
static void partition_find_absences(struct reported *reported, struct vec *absences)
{
	struct vec moments = { 0 };
	struct vec losses = { 0 };
	partition_list_moments(reported, &moments, &losses);
	VEC_FOREACH (const struct moment, moment, &losses) {
		const struct reported_event *loss = moment->event;
		if (partition_is_known(absences, loss->node, loss->at_ms))
			continue;
		const struct reported_event *answer =
			partition_find_answer(&moments, &losses, loss);
		if (answer == NULL)
			continue;
		int cut_off =
			partition_compare_cut_off(&moments, loss->node, loss->by, loss->at_ms);
		if (cut_off >= 0)
			partition_add_clue(reported, loss, answer);
		if (cut_off > 0)
			VEC_ADD(absences, struct absence,
				MIN(answer->at_ms, loss->at_ms) - SLACK_MS,
				partition_find_end(&moments, loss->node, loss->at_ms), loss->node);
	}
	vec_done(&moments);
	vec_done(&losses);
}

/* Whether a cut-off node may be wrong: its reports about itself, its servers and its links are true. */
static bool partition_is_about_others(const struct reported_event *event)
{
	if (KIND_IN(event->kind, KINDS_LOSS | KIND(NODE_JOINED)))
		return !same_text(event->by, event->node);
	return KIND_IN(event->kind, KIND(QUORUM_LOST) | KIND(QUORUM_GAINED) | KIND(NEW_DC));
}

void partition_drop(struct reported *reported)
{
	struct vec absences = { 0 };
	struct reported_event *events = reported->events.items;
	size_t kept = 0;
	partition_find_absences(reported, &absences);
	for (size_t i = 0; i < reported->events.count; i++) {
		if (events[i].by == NULL || !partition_is_about_others(&events[i]) ||
		    !partition_is_known(&absences, events[i].by, events[i].at_ms))
			events[kept++] = events[i];
	}
	reported->events.count = kept;
	vec_done(&absences);
}
