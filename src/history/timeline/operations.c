/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Turns Pacemaker's operations into resource events, such as starts, stops and failures. */

#include "history/timeline/steps.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/map.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/wording/sentence.h"
#include "history/timeline/event.h"
#include "history/timeline/replicas.h"
#include "history/timeline/reported.h"
#include "model/cluster_log.h"

/* Reports of several sources that are this close together can mean the same operation. */
#define SLACK_MS 2000
/* If a timeout was caused by load, the machine was slow for this long before and after it. */
#define LOAD_MS 15000
/* The text of an operation that takes longer has its duration. */
#define LONG_MS 5000

/* The result of a monitor comes before the cluster's reaction, even if its time is less exact. */
static int64_t operations_sort_ms(const struct reported_operation *o)
{
	return o->ended_ms - (o->task == OPERATION_MONITOR ? o->within_ms : 0);
}

static int operations_by_instance_and_time(const void *a, const void *b)
{
	const struct reported_operation *x = &((const struct operation_done *)a)->best;
	const struct reported_operation *y = &((const struct operation_done *)b)->best;
	int order = operations_compare_instances(x, y);
	int64_t x_ms = operations_sort_ms(x);
	int64_t y_ms = operations_sort_ms(y);
	return order != 0 ? order : num_cmp(&x_ms, &y_ms);
}

/* The state of a resource on a node, by the operations so far. */
struct instance {
	struct reported *reported;
	struct vec *events;
	const struct vec *absences;
	const struct map *connections;
	const struct replicas *replicas;
	const struct vec *quick; /* when operations on each node were fast */
	const struct vec *watches; /* const struct reported_event *: maintenance begins or ends */
	const struct reported_operation *started; /* NULL: it does not run, or that is unknown */
	const struct reported_operation *failed; /* the last failure since the start */
	bool ended; /* the resource ended by itself, and the stop that follows only cleans up */
	int64_t since_ms; /* when the last operation ended */
	uint32_t reports; /* the number of sources that have the current operation */
};

static struct timeline_event *operations_add_event(struct instance *instance,
						   enum timeline_kind kind,
						   const struct reported_operation *o)
{
	const struct reported_entity entity = *reported_entity(instance->reported, o->resource);
	struct timeline_event *event = vec_add(instance->events, sizeof(*event));
	*event = (struct timeline_event){
		.at_ms = o->ended_ms,
		.began_ms = o->ended_ms - MAX(o->took_ms, 0),
		.within_ms = o->within_ms,
		.kind = kind,
		.severity = change_kind_severity(kind),
		.node = o->node,
		.resource = o->resource,
		.subject = o->resource,
		.unit = entity.unit,
		.flags = entity.flags,
		.decision = o->decision,
		.source = o->source,
		.source_count = instance->reports,
		.raw = o->raw,
		.cause = TIMELINE_NO_CAUSE,
	};
	replicas_label_operation(instance->replicas, event);
	if (map_get(instance->connections, o->resource) == true)
		event->flags |= TIMELINE_CONNECTION;
	if ((event->flags & TIMELINE_ADDRESS) != 0)
		event->colocated_with =
			reported_entity(instance->reported, text_or(entity.unit, o->resource))
				->colocated_with;
	return event;
}

/* Adds an event for a successful operation, with its duration if that was long. */
static void operations_add(struct instance *instance, enum timeline_kind kind,
			   const struct reported_operation *o)
{
	struct arena *arena = instance->reported->arena;
	struct timeline_event *event = operations_add_event(instance, kind, o);
	struct statement words = change_statement(kind, timeline_event_name(event));
	words.location = timeline_event_location(event);
	if (o->task == OPERATION_MIGRATE_FROM)
		words.state = "live-migrated and is running";
	const char *text = sentence_whole(&words, arena);
	if (o->took_ms >= LONG_MS)
		text = arena_printf(arena, "%s (took %s)", text,
				    CLOCK_DURATION(o->took_ms / 1000 * 1000));
	event->text = text;
}

/* Lists when nodes were gone, and their resources with them. */
static void operations_find_absences(const struct vec *events, struct vec *absences)
{
	VEC_FOREACH (const struct timeline_event, event, events) {
		if (KIND_IN(event->kind, KINDS_GONE) ||
		    (event->kind == TIMELINE_PACEMAKER_STARTED &&
		     event->severity < SEVERITY_WARNING))
			node_times_add(absences, event->node, event->at_ms, event->kind);
	}
	node_times_sort(absences);
}

/* The connection to a remote node is a resource with the name of the node. Other resources can have the name of a node, too: of a cluster
 * member, which needs no connection, or of a node on which they ran. Maps names to true (a connection) or false; the first entry of a name
 * counts. */
static void operations_find_connections(const struct reported *reported, const struct vec *events,
					const struct vec *done, struct map *connections)
{
	VEC_FOREACH (const char *const, member, &reported->members)
		map_add(connections, *member, false);
	VEC_FOREACH (const char *const, name, &reported->node_names)
		map_add(connections, *name, true);
	VEC_FOREACH (const struct operation_done, operation, done) {
		if (strcmp(operation->best.resource, operation->best.node) == 0)
			map_add(connections, operation->best.resource, false);
	}
	VEC_FOREACH (const struct timeline_event, event, events) {
		if (KIND_IN(event->kind, KINDS_GONE | KIND(NODE_JOINED)) && event->node != NULL)
			map_add(connections, event->node, true);
	}
}

/* Whether only parameters have changed that can change while the resource runs: Pacemaker records a reload as a start. */
static bool operations_is_reload(const struct reported_operation *before,
				 const struct reported_operation *now)
{
	return before->digest != NULL && now->digest != NULL && before->restart_digest != NULL &&
	       before->digest != now->digest && before->restart_digest == now->restart_digest;
}

static void operations_note_start(struct instance *instance, const struct reported_operation *o)
{
	const struct reported_operation *before = instance->started;
	const struct node_time *away =
		before == NULL ? NULL
			       : node_times_next(instance->absences, o->node, before->ended_ms + 1);
	bool runs = before != NULL && !instance->ended &&
		    (away == NULL || away->at_ms >= o->ended_ms) &&
		    (o->call < 0 || before->call < 0 || o->call > before->call);
	if (runs && instance->failed == NULL && operations_is_reload(before, o)) {
		operations_add(instance, TIMELINE_RELOAD, o);
		instance->started = o;
		return;
	}
	if (runs && !o->logged) {
		/* Adds the stop before the start of a running resource, whose record the start has replaced. */
		int64_t began = o->ended_ms - MAX(o->took_ms, 0);
		struct timeline_event *event = operations_add_event(instance, TIMELINE_STOP, o);
		event->source_count = 1;
		event->at_ms = event->began_ms = began;
		event->within_ms = began - instance->since_ms < 2000 ? 1000 : SLACK_MS;
		event->flags |= TIMELINE_EARLIER;
		event->text =
			arena_printf(instance->reported->arena, "%s stopped on %s for a restart",
				     timeline_event_name(event), timeline_event_location(event));
	}
	operations_add(instance, TIMELINE_START, o);
	instance->started = o;
	instance->failed = NULL;
	instance->ended = false;
}

/* The time since the last monitor before this one. None runs in maintenance. */
static int64_t operations_unseen_ms(const struct instance *instance,
				    const struct reported_operation *o)
{
	const struct reported_event *const *watches = instance->watches->items;
	int64_t interval_ms = o->interval_ms > 0 ? o->interval_ms : 2000;
	int64_t ended_ms = INT64_MIN;
	int64_t begun_ms = INT64_MIN;
	for (size_t i = 0; i < instance->watches->count; i++) {
		const struct reported_event *e = watches[i];
		int64_t *last_ms = e->watch == WATCH_ENDS ? &ended_ms : &begun_ms;
		if (same_or_any(e->node, o->node) &&
		    (same_or_any(e->resource, o->resource) ||
		     same_text(e->resource,
			       reported_entity(instance->reported, o->resource)->unit)) &&
		    e->at_ms <= o->ended_ms && e->at_ms > *last_ms)
			*last_ms = e->at_ms;
	}
	if (ended_ms == INT64_MIN || (begun_ms > ended_ms && o->ended_ms - begun_ms > interval_ms))
		return interval_ms;
	int64_t since_ms = ended_ms - interval_ms;
	return o->ended_ms - MAX(since_ms, instance->since_ms);
}

/* " (REASON)", or "" if there is none. */
static const char *operations_why_text(const struct instance *instance,
				       const struct clue_reasons *reasons)
{
	const char *why = clue_reasons_format(reasons, instance->reported->arena);
	return why == NULL ? "" : arena_printf(instance->reported->arena, " (%s)", why);
}

/* A monitor notices the end of a resource some time after it. */
static void operations_add_end(struct instance *instance, const struct reported_operation *o,
			       const struct clue_reasons *reasons)
{
	int64_t half = operations_unseen_ms(instance, o) / 2;
	struct timeline_event *event = operations_add_event(instance, TIMELINE_STOP, o);
	event->at_ms = event->began_ms = o->ended_ms - half;
	event->within_ms = half + o->within_ms;
	event->severity = SEVERITY_WARNING;
	event->reasons = *reasons;
	event->has_only_reasons = true;
	event->detail = clue_reasons_format(reasons, instance->reported->arena);
	event->text = arena_printf(instance->reported->arena, "%s was found stopped on %s%s",
				   timeline_event_name(event), timeline_event_location(event),
				   operations_why_text(instance, reasons));
	instance->ended = true;
}

/* Lists by node when operations were fast: an overloaded machine has none. */
static void operations_find_quick(const struct vec *done, struct vec *quick)
{
	VEC_FOREACH (const struct operation_done, operation, done) {
		const struct reported_operation *o = &operation->best;
		if (o->result == RESULT_OK && o->took_ms >= 0 && o->took_ms < LONG_MS)
			node_times_add(quick, o->node, o->ended_ms, TIMELINE_START);
	}
	node_times_sort(quick);
}

/* Whether no other operation on the node was fast around the time of a timeout. */
static bool operations_were_slow(const struct instance *instance,
				 const struct reported_operation *o)
{
	const struct node_time *quick =
		node_times_next(instance->quick, o->node, o->ended_ms - LOAD_MS);
	return quick == NULL || quick->at_ms > o->ended_ms + LOAD_MS;
}

/* What Pacemaker or an agent adds to a result: "(no answer on port 9000)" of "error (no answer on port 9000)". NULL: nothing. */
static const char *operations_exit_reason(const char *result)
{
	return result == NULL ? NULL : strpbrk(result, "(:");
}

/* `result` can be NULL. */
static void operations_format_failure(const struct instance *instance, struct timeline_event *event,
				      const char *task, const char *result)
{
	struct arena *arena = instance->reported->arena;
	const char *why = operations_why_text(instance, &event->reasons);
	event->headline = arena_printf(arena, "%s of %s failed on %s", task,
				       timeline_event_name(event), timeline_event_location(event));
	if (result == NULL) {
		event->explanation = clue_reasons_format(&event->reasons, arena);
		event->text = arena_printf(arena, "%s%s", event->headline, why);
		return;
	}
	event->explanation = arena_printf(arena, "%s%s", result, why);
	event->text = arena_printf(arena, "%s: %s", event->headline, event->explanation);
}

static void operations_note_failure(struct instance *instance, const struct reported_operation *o)
{
	static const struct {
		const char *name;
		unsigned flags; /* of its failure */
		bool begins; /* what explains a failed start explains its failure, too */
	} tasks[] = {
		[OPERATION_START] = { "start", TIMELINE_ATTEMPT | TIMELINE_DID_NOT_START, true },
		[OPERATION_STOP] = { "stop", TIMELINE_ATTEMPT | TIMELINE_DID_NOT_STOP, false },
		[OPERATION_PROMOTE] = { "promote", TIMELINE_ATTEMPT | TIMELINE_NOT_PROMOTED, true },
		[OPERATION_DEMOTE] = { "demote", TIMELINE_ATTEMPT | TIMELINE_NOT_DEMOTED, false },
		[OPERATION_RELOAD] = { "reload", TIMELINE_ATTEMPT, true },
		[OPERATION_PROBE] = { "probe", TIMELINE_PROBED, false },
		[OPERATION_MONITOR] = { "monitor", 0, false },
		[OPERATION_MIGRATE_TO] = { "migration", TIMELINE_ATTEMPT, false },
		[OPERATION_MIGRATE_FROM] = { "migration", TIMELINE_ATTEMPT | TIMELINE_DID_NOT_START,
					     true },
	};
	bool not_running = o->task == OPERATION_MONITOR && o->result == RESULT_NOT_RUNNING;
	enum timeline_kind kind = tasks[o->task].begins ? TIMELINE_START : TIMELINE_FAILURE;
	bool late = o->has_timed_out;
	const struct clue_question question = {
		.kind = not_running ? TIMELINE_STOP : kind,
		.node = o->node,
		.resource = o->resource,
		.agent = reported_entity(instance->reported, o->resource)->agent,
		.at_ms = o->ended_ms,
		.known = (late && operations_were_slow(instance, o) ? CLUE_WAS_LATE : 0) |
			 (operations_exit_reason(o->reason) != NULL ? CLUE_WAS_TOLD : 0),
	};
	struct clue_reasons reasons =
		reported_reasons(instance->reported, &question, o->first_error);
	if (not_running) {
		operations_add_end(instance, o, &reasons);
		reasons = (struct clue_reasons){ 0 };
	}
	struct timeline_event *event = operations_add_event(instance, TIMELINE_FAILURE, o);
	event->flags |= tasks[o->task].flags | (late ? TIMELINE_TIMED_OUT : 0);
	/* The cluster recovers from any other failure without fencing. */
	if (o->task == OPERATION_STOP)
		event->severity = SEVERITY_CRITICAL;
	if (o->reason != NULL)
		event->detail = log_plain(o->reason, strlen(o->reason), instance->reported->intern);
	event->exit_reason = operations_exit_reason(event->detail);
	event->reasons = reasons;
	operations_format_failure(instance, event, tasks[o->task].name,
				  text_or(event->detail, not_running ? "not running" : NULL));
	instance->failed = o;
}

/* After a failed stop and a cleanup, a probe may find that the resource works. No start follows then. */
static void operations_note_found(struct instance *instance, const struct reported_operation *o)
{
	struct timeline_event *event = operations_add_event(instance, TIMELINE_START, o);
	event->text = arena_printf(instance->reported->arena, "%s was found running on %s",
				   timeline_event_name(event), timeline_event_location(event));
	instance->started = o;
	instance->failed = NULL;
	instance->ended = false;
}

static void operations_note(struct instance *instance, const struct reported_operation *o)
{
	if (!operations_is_well(o)) {
		operations_note_failure(instance, o);
		return;
	}
	switch (o->task) {
	case OPERATION_START:
	case OPERATION_MIGRATE_FROM: operations_note_start(instance, o); break;
	case OPERATION_STOP:
		if (!instance->ended)
			operations_add(instance, TIMELINE_STOP, o);
		instance->started = instance->failed = NULL;
		instance->ended = false;
		break;
	case OPERATION_PROMOTE: operations_add(instance, TIMELINE_PROMOTE, o); break;
	case OPERATION_DEMOTE: operations_add(instance, TIMELINE_DEMOTE, o); break;
	case OPERATION_RELOAD: operations_add(instance, TIMELINE_RELOAD, o); break;
	case OPERATION_PROBE:
		if (o->result == RESULT_NOT_RUNNING)
			instance->started = NULL;
		else if (o->result != RESULT_UNKNOWN && instance->failed != NULL &&
			 instance->failed->task == OPERATION_STOP)
			operations_note_found(instance, o);
		break;
	default: break;
	}
}

/* Whether the start is only the record of a reload. */
static bool operations_is_reload_record(const struct operation_done *items, size_t count, size_t at)
{
	const struct reported_operation *o = &items[at].best;
	for (size_t i = at > 2 ? at - 2 : 0; i < count && i <= at + 2; i++) {
		const struct reported_operation *other = &items[i].best;
		if (o->task == OPERATION_START && other->task == OPERATION_RELOAD &&
		    operations_compare_instances(o, other) == 0 &&
		    llabs(o->ended_ms - other->ended_ms) <= SLACK_MS)
			return true;
	}
	return false;
}

static struct vec operations_find_watches(const struct reported *reported)
{
	struct vec watches = { 0 };
	VEC_FOREACH (const struct reported_event, event, &reported->events) {
		if (event->kind == TIMELINE_CONFIGURATION && event->watch != WATCH_AS_BEFORE)
			VEC_PUSH(&watches, const struct reported_event *, event);
	}
	return watches;
}

void operations_add_events(struct reported *reported, struct vec *events)
{
	struct vec done = { 0 };
	struct vec watches = operations_find_watches(reported);
	struct vec absences = { 0 };
	struct vec quick = { 0 };
	struct map connections = { 0 };
	operations_merge(reported, &done);
	struct replicas replicas = replicas_find(&done, reported->arena);
	const struct instance unknown = {
		.reported = reported,
		.events = events,
		.absences = &absences,
		.connections = &connections,
		.replicas = &replicas,
		.quick = &quick,
		.watches = &watches,
	};
	struct instance instance = unknown;
	operations_find_absences(events, &absences);
	VEC_FOREACH (struct timeline_event, event, events)
		replicas_label_guest(&replicas, event);
	operations_find_connections(reported, events, &done, &connections);
	operations_find_quick(&done, &quick);
	struct operation_done *items = done.items;
	vec_sort(&done, sizeof(*items), operations_by_instance_and_time);
	for (size_t i = 0; i < done.count; i++) {
		if (i > 0 && operations_compare_instances(&items[i].best, &items[i - 1].best) != 0)
			instance = unknown;
		instance.reports = items[i].heard.count;
		if (!operations_is_reload_record(items, done.count, i))
			operations_note(&instance, &items[i].best);
		instance.since_ms = items[i].best.ended_ms;
	}
	vec_done(&done);
	vec_done(&absences);
	vec_done(&quick);
	vec_done(&watches);
	map_done(&connections);
	replicas_done(&replicas);
}
