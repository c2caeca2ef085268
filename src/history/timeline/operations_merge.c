/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Merges the reports of the same operation from different sources, such as a log and a CIB. */

#include "history/timeline/steps.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "history/timeline/reported.h"
#include "model/cluster_log.h"

/* Reports of several sources that are this close together can mean the same operation. */
#define SLACK_MS 2000
/* Within one source, a line that is repeated within this time was written twice. */
#define TWICE_MS 50
/* A source can record a call this late. */
#define LATE_MS 120000
/* A result belongs to a request for this long: databases take their time to start. */
#define ANSWER_MS 3600000

int operations_compare_instances(const struct reported_operation *a,
				 const struct reported_operation *b)
{
	int order = strcmp(a->node, b->node);
	return order != 0 ? order : strcmp(a->resource, b->resource);
}

static bool operations_is_same_entity(const struct reported_operation *a,
				      const struct reported_operation *b)
{
	return a->task == b->task && operations_compare_instances(a, b) == 0;
}

static int operations_by_name_and_time(const void *a, const void *b)
{
	const struct reported_operation *x = a;
	const struct reported_operation *y = b;
	int order = operations_compare_instances(x, y);
	if (order == 0)
		order = (x->task > y->task) - (x->task < y->task);
	/* Requests come last, the latest of them first: a result belongs to the last request before it. */
	if (order == 0)
		order = (x->result == RESULT_UNKNOWN) - (y->result == RESULT_UNKNOWN);
	if (order != 0)
		return order;
	order = num_cmp(&x->ended_ms, &y->ended_ms);
	return x->result == RESULT_UNKNOWN ? -order : order;
}

static void operations_complete(struct reported_operation *to,
				const struct reported_operation *from)
{
	if (to->took_ms < 0)
		to->took_ms = from->took_ms;
	if (to->interval_ms <= 0)
		to->interval_ms = from->interval_ms;
	if (to->call < 0)
		to->call = from->call;
	to->reason = text_or(to->reason, from->reason);
	to->first_error = text_or(to->first_error, from->first_error);
	if (to->digest == NULL) {
		to->digest = from->digest;
		to->restart_digest = from->restart_digest;
	}
	to->decision = text_or(to->decision, from->decision);
	to->has_timed_out = to->has_timed_out || from->has_timed_out;
	to->logged = to->logged || from->logged;
	if (from->expected != RESULT_OK)
		to->expected = from->expected;
}

/* How far apart two reports of one call can be. A status and a CIB both have the time that the node
 * recorded, which one may take for the start of the operation and the other for its end. */
static int64_t operations_call_gap_ms(const struct reported_operation *a,
				      const struct reported_operation *b)
{
	if (a->logged || b->logged || (a->decision != NULL && a->decision == b->decision))
		return LATE_MS;
	return MIN((int64_t)MAX(a->took_ms, b->took_ms) + SLACK_MS, LATE_MS);
}

static bool operations_is_same(const struct operation_done *done,
			       const struct reported_operation *o)
{
	int64_t gap = llabs(o->ended_ms - done->best.ended_ms);
	bool numbered = done->best.call >= 0 && o->call >= 0;
	bool decided = done->best.decision != NULL && o->decision != NULL;
	/* Different results, decisions or calls (which only some sources number) are different operations. */
	if ((done->best.result == RESULT_OK) != (o->result == RESULT_OK) ||
	    (numbered && done->best.call != o->call) ||
	    (decided && done->best.decision != o->decision))
		return false;
	/* A call is one operation, even if a source recorded it late. But a monitor is called once and runs often, and a node counts its
	 * calls anew when Pacemaker restarts there. */
	if (numbered && o->task != OPERATION_MONITOR &&
	    gap <= operations_call_gap_ms(&done->best, o))
		return !reported_seen_before(&done->heard, o->source, o->ended_ms, SLACK_MS);
	return gap <= SLACK_MS + done->best.within_ms + o->within_ms &&
	       !reported_seen_before(&done->heard, o->source, o->ended_ms, TWICE_MS);
}

/* Between two reports of one operation there can be this many others. */
#define BETWEEN_MAX 4

/* Finds the operation that a report means, among the last of the same entity; NULL: it is a new
 * one. */
static struct operation_done *operations_find_same(struct vec *done,
						   const struct reported_operation *o)
{
	struct operation_done *items = done->items;
	for (size_t i = done->count; i > 0 && done->count - i < BETWEEN_MAX &&
				     operations_is_same_entity(&items[i - 1].best, o);
	     i--) {
		if (operations_is_same(&items[i - 1], o))
			return &items[i - 1];
	}
	return NULL;
}

static unsigned operations_request_bit(const struct reported_operation *request)
{
	return request->initiated ? 1U : 2U;
}

/* Whether a request can be for an operation. Each is requested twice: by the DC, and by its node, which may be much later if it is busy. */
static bool operations_takes_request(const struct operation_done *done,
				     const struct reported_operation *request)
{
	bool is_other_kind = (done->requests & operations_request_bit(request)) == 0;
	return done->asked_ms == 0 ||
	       llabs(done->asked_ms - request->ended_ms) <= (is_other_kind ? LATE_MS : SLACK_MS);
}

/* Finds the result of a request among those of the same entity, which end at `end`. Several logs
 * have the same request. */
static bool operations_is_answered(struct operation_done *items, size_t end,
				   const struct reported_operation *request)
{
	struct operation_done *answer = NULL;
	for (size_t i = end; i > 0 && operations_is_same_entity(&items[i - 1].best, request); i--) {
		int64_t after = items[i - 1].best.ended_ms - request->ended_ms;
		if (after < -SLACK_MS)
			break;
		if (after <= ANSWER_MS && operations_takes_request(&items[i - 1], request))
			answer = &items[i - 1];
	}
	if (answer == NULL)
		return false;
	/* The wait for a busy node is part of the operation: it is no pause of the cluster. */
	if (answer->asked_ms - request->ended_ms > SLACK_MS &&
	    answer->best.took_ms == answer->best.ended_ms - answer->asked_ms)
		answer->best.took_ms = -1;
	answer->asked_ms = request->ended_ms;
	answer->requests |= operations_request_bit(request);
	answer->best.logged = true;
	if (answer->best.took_ms < 0 && answer->best.ended_ms > request->ended_ms)
		answer->best.took_ms = (int32_t)(answer->best.ended_ms - request->ended_ms);
	answer->best.decision = text_or(answer->best.decision, request->decision);
	return true;
}

/* "database:2" is an instance of a clone: only some sources number them. */
static void operations_drop_instance_numbers(struct reported *reported)
{
	VEC_FOREACH (struct reported_operation, o, &reported->operations) {
		const char *name = o->resource;
		const char *colon = strrchr(name, ':');
		if (colon != NULL && colon > name && colon[1] != '\0' &&
		    strspn(colon + 1, "0123456789") == strlen(colon + 1))
			o->resource = reported_name(reported, name, (size_t)(colon - name));
	}
}

bool operations_is_well(const struct reported_operation *o)
{
	if (o->result == RESULT_UNKNOWN || o->result == RESULT_OK || o->result == o->expected)
		return true;
	/* A probe finds out whether the resource runs, and logs do not contain the result that was expected of a monitor. */
	return (o->task == OPERATION_PROBE &&
		(o->result == RESULT_NOT_RUNNING || o->result == RESULT_PROMOTED)) ||
	       (o->task == OPERATION_MONITOR && o->result == RESULT_PROMOTED);
}

/* A successful monitor is no event, and would be mistaken for one that fails soon after it. */
static void operations_drop_good_monitors(struct reported *reported)
{
	struct reported_operation *operations = reported->operations.items;
	size_t kept = 0;
	for (size_t i = 0; i < reported->operations.count; i++) {
		if (operations[i].task != OPERATION_MONITOR || !operations_is_well(&operations[i]))
			operations[kept++] = operations[i];
	}
	reported->operations.count = kept;
}

static bool operations_is_same_request(const struct reported_operation *a,
				       const struct reported_operation *b)
{
	return a->result == RESULT_UNKNOWN && operations_is_same_entity(a, b) &&
	       llabs(a->ended_ms - b->ended_ms) <=
		       (a->initiated != b->initiated ? LATE_MS : SLACK_MS);
}

/* Whether a request has no result because its node was gone before: a node that logs requests logs
 * results, too. Other nodes log the same request, and sorting has made all requests of one entity
 * neighbours. A stop takes no time and mostly ended before the node did, unless its agent had
 * trouble. */
static bool operations_is_cut_short(const struct reported *reported, size_t request)
{
	const struct reported_operation *all = reported->operations.items;
	const struct reported_operation *o = &all[request];
	size_t first = request;
	if (o->task != OPERATION_START && o->task != OPERATION_PROMOTE &&
	    !clues_have_message(reported->clues.items, reported->clues.count, o->node, o->resource,
				o->ended_ms))
		return false;
	while (first > 0 && operations_is_same_request(&all[first - 1], o))
		first--;
	for (size_t i = first;
	     i < reported->operations.count && operations_is_same_request(&all[i], o); i++) {
		if (same_text(all[i].by, o->node))
			return true;
	}
	return false;
}

static int operations_by_resource_and_time(const void *a, const void *b)
{
	const struct reported_operation *x = &((const struct operation_done *)a)->best;
	const struct reported_operation *y = &((const struct operation_done *)b)->best;
	int order = strcmp(x->resource, y->resource);
	return order != 0 ? order : (x->ended_ms > y->ended_ms) - (x->ended_ms < y->ended_ms);
}

/* Whether a start that seems to come before a stop came after it: a resource stops before it starts elsewhere, or again. */
static bool operations_is_out_of_order(const struct reported_operation *start,
				       const struct reported_operation *stop)
{
	bool moved = strcmp(start->node, stop->node) != 0;
	bool one = start->decision == NULL || stop->decision == NULL ||
		   start->decision == stop->decision;
	return start->task == OPERATION_START && stop->task == OPERATION_STOP &&
	       start->result == RESULT_OK && strcmp(start->resource, stop->resource) == 0 &&
	       stop->ended_ms - start->ended_ms <= start->within_ms + stop->within_ms && one &&
	       (moved ? start->decision != NULL : start->call > stop->call && stop->call >= 0);
}

/* Times are in whole seconds, and a stop and a start can be in the same one. */
static void operations_fix_order(struct vec *done)
{
	struct operation_done *items = done->items;
	vec_sort(done, sizeof(*items), operations_by_resource_and_time);
	for (size_t i = 1; i < done->count; i++) {
		struct reported_operation *start = &items[i - 1].best;
		struct reported_operation *stop = &items[i].best;
		if (!operations_is_out_of_order(start, stop))
			continue;
		int64_t first_ms = start->ended_ms;
		start->ended_ms = stop->ended_ms;
		stop->ended_ms = first_ms;
	}
}

/* Keeps the more exact of two reports, and completes it from the other. */
static void operations_add_report(struct reported_operation *best,
				  const struct reported_operation *o)
{
	const struct reported_operation known = *best;
	bool is_better = o->within_ms < known.within_ms;
	if (is_better)
		*best = *o;
	operations_complete(best, is_better ? &known : o);
	/* The node itself gives a longer reason than "error". */
	if (known.reason != NULL && o->reason != NULL)
		best->reason = strlen(o->reason) > strlen(known.reason) ? o->reason : known.reason;
	/* A log without the agent's lines has its first error as the reason. */
	if (best->first_error != NULL && text_contains(best->reason, best->first_error))
		best->first_error = NULL;
}

void operations_merge(struct reported *reported, struct vec *done)
{
	const struct reported_operation *operations = reported->operations.items;
	operations_drop_instance_numbers(reported);
	operations_drop_good_monitors(reported);
	vec_sort(&reported->operations, sizeof(*operations), operations_by_name_and_time);
	for (size_t i = 0; i < reported->operations.count; i++) {
		const struct reported_operation *o = &operations[i];
		if (o->result == RESULT_UNKNOWN &&
		    (operations_is_answered(done->items, done->count, o) ||
		     operations_is_cut_short(reported, i)))
			continue;
		struct operation_done *same = operations_find_same(done, o);
		if (same != NULL) {
			operations_add_report(&same->best, o);
		} else {
			same = vec_add(done, sizeof(*same));
			same->best = *o;
			same->asked_ms = o->result == RESULT_UNKNOWN ? o->ended_ms : 0;
			same->requests =
				o->result == RESULT_UNKNOWN ? operations_request_bit(o) : 0;
		}
		reported_seen_add(&same->heard, o->source, o->ended_ms);
	}
	operations_fix_order(done);
}
