/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps a cluster's list of recent events, and merges those that repeat or flap. */

#include "diagnosis/changes/events.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/bytes.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/wording/sentence.h"
#include "model/problem.h"

/* Events of one entity within this time are compared, and at most this many. */
#define TOGETHER_MS  60000
#define TOGETHER_MAX 256

#define SUMMARIES_MAX 1000

/* The length of a shorter stop is not reported. */
#define MOMENT_MS   5000
#define OUTAGE_SIZE 40

/* The outages of an incident leave this much room for its headline and reason. */
#define HEADLINE_ROOM 128

/* Pacemaker may still probe a resource this long after a cleanup. */
#define LOOK_MS 10000

static void event_copy(char *out, size_t size, const char *text)
{
	snprintf(out, size, "%s", text_or(text, ""));
	text_trim_partial(out);
}

static struct event *event_add(struct event_list *list, enum event_kind kind,
			       enum severity severity, const char *subject)
{
	if (list->count == list->cap) {
		list->cap = list->cap == 0 ? 16 : list->cap * 2;
		list->items = xreallocarray(list->items, list->cap, sizeof(*list->items));
	}
	struct event *event = &list->items[list->count++];
	*event =
		(struct event){ .kind = kind, .severity = severity, .logged = TIMELINE_KIND_COUNT };
	event_copy(event->subject, sizeof(event->subject), subject);
	return event;
}

struct event *event_set_owner(struct event *event, size_t len)
{
	event->owner_len = len < strlen(event->subject) ? len : 0;
	return event;
}

const char *event_owner(const struct event *event, char out[static EVENT_SUBJECT_SIZE])
{
	memcpy(out, event->subject, EVENT_SUBJECT_SIZE);
	if (event->owner_len > 0)
		out[event->owner_len] = '\0';
	return out;
}

const char *event_member(const struct event *event)
{
	return event->owner_len == 0 ? NULL : event->subject + event->owner_len + 1;
}

/* The kind of event for each change; the cluster, if there is no row. */
static const enum event_kind kinds[TIMELINE_KIND_COUNT + 1] = {
	[TIMELINE_START] = EVENT_STARTED,
	[TIMELINE_STOP] = EVENT_STOPPED,
	[TIMELINE_PROMOTE] = EVENT_RESOURCE,
	[TIMELINE_DEMOTE] = EVENT_RESOURCE,
	[TIMELINE_RELOAD] = EVENT_RESOURCE,
	[TIMELINE_FAILURE] = EVENT_RESOURCE,
	[TIMELINE_NODE_LOST] = EVENT_NODE,
	[TIMELINE_NODE_LEFT] = EVENT_NODE,
	[TIMELINE_NODE_JOINED] = EVENT_NODE,
	[TIMELINE_PACEMAKER_STARTED] = EVENT_NODE,
	[TIMELINE_PACEMAKER_STOPPED] = EVENT_NODE,
	[TIMELINE_ATTRIBUTE] = EVENT_NODE,
	[TIMELINE_FENCED] = EVENT_FENCING,
	[TIMELINE_FENCING_FAILED] = EVENT_FENCING,
	[TIMELINE_LINK_DOWN] = EVENT_LINK,
	[TIMELINE_LINK_UP] = EVENT_LINK,
	[TIMELINE_QUORUM_LOST] = EVENT_QUORUM,
	[TIMELINE_QUORUM_GAINED] = EVENT_QUORUM,
	[TIMELINE_SERVER_DOWN] = EVENT_PROXY,
	[TIMELINE_SERVER_UP] = EVENT_PROXY,
	[TIMELINE_SERVER_MAINTENANCE] = EVENT_PROXY,
	[TIMELINE_SERVER_DRAIN] = EVENT_PROXY,
	[TIMELINE_BACKEND_DOWN] = EVENT_PROXY,
	[TIMELINE_BACKEND_UP] = EVENT_PROXY,
	[TIMELINE_SERVER_REMOVED] = EVENT_PROXY,
	[TIMELINE_SERVER_ADDED] = EVENT_PROXY,
	[TIMELINE_RAN_TWICE] = EVENT_RESOURCE,
	[TIMELINE_CLIENTS_FAILED] = EVENT_PROXY,
	[TIMELINE_SERVICE_DOWN] = EVENT_PROXY,
	[TIMELINE_SWITCHOVER] = EVENT_PROXY,
	[TIMELINE_TWO_PRIMARIES] = EVENT_PROXY,
};

enum event_kind event_kind_for(enum timeline_kind change)
{
	return kinds[change];
}

struct event *event_list_add(struct event_list *list, enum event_kind kind, enum severity severity,
			     const char *subject, const char *fmt, ...)
{
	struct event *event = event_add(list, kind, severity, subject);
	TEXT_FORMAT(event->text, fmt);
	return event;
}

/* The texts of a statement, which an event stores one after the other. */
enum part {
	PART_KIND,
	PART_NAME,
	PART_STATE,
	PART_FROM,
	PART_LOCATION,
	PART_REASON,
	PART_WHY,
	PART_COUNT,
};

/* A statement whose texts do not fit, or that has numbers of its own, is not stored: the event cannot be merged with others. */
void event_set_statement(struct event *event, const struct statement *statement)
{
	const char *const parts[PART_COUNT] = {
		[PART_KIND] = statement->kind,         [PART_NAME] = statement->name,
		[PART_STATE] = statement->state,       [PART_FROM] = statement->from,
		[PART_LOCATION] = statement->location, [PART_REASON] = statement->reason,
		[PART_WHY] = statement->why,
	};
	size_t used = 0;
	event->verb = statement->verb;
	memset(event->parts, 0, sizeof(event->parts));
	for (size_t i = 0; i < PART_COUNT && statement->all == 0; i++) {
		size_t len = parts[i] == NULL ? 0 : strlen(parts[i]);
		if (used + len >= sizeof(event->parts)) {
			memset(event->parts, 0, sizeof(event->parts));
			return;
		}
		if (len > 0)
			memcpy(event->parts + used, parts[i], len);
		used += len + 1;
	}
}

struct statement event_statement(const struct event *event)
{
	const char *parts[PART_COUNT];
	const char *at = event->parts;
	for (size_t i = 0; i < PART_COUNT; i++) {
		parts[i] = text_if_empty(at, NULL);
		at += strlen(at) + 1;
	}
	if (parts[PART_NAME] == NULL && parts[PART_STATE] == NULL)
		return (struct statement){ .state = event->text };
	return (struct statement){
		.kind = parts[PART_KIND],
		.name = parts[PART_NAME],
		.verb = event->verb,
		.state = parts[PART_STATE],
		.from = parts[PART_FROM],
		.location = parts[PART_LOCATION],
		.reason = parts[PART_REASON],
		.why = parts[PART_WHY],
	};
}

static void event_set_text(struct event *event, const struct statement *statement)
{
	/* A statement on several entities is similar to no other. */
	if (statement->also.count + statement->also_on.count == 0)
		event_set_statement(event, statement);
	sentence_print(statement, event->text, sizeof(event->text));
}

struct event *event_add_statement(struct event_list *list, enum event_kind kind,
				  enum severity severity, const char *subject,
				  const struct statement *statement)
{
	struct event *event = event_add(list, kind, severity, subject);
	event_set_text(event, statement);
	return event;
}

struct event *event_list_change(struct event_list *list, enum timeline_kind change,
				const char *subject, const struct statement *statement)
{
	struct event *event = event_add_statement(list, kinds[change], change_kind_severity(change),
						  subject, statement);
	event->change = true;
	return event;
}

void event_set_location(struct event *event, const char *location)
{
	event_copy(event->location, sizeof(event->location), location);
}

void event_set_guest(struct event *event, const char *guest)
{
	event_copy(event->guest, sizeof(event->guest), guest);
}

void event_set_changed(struct event *event, const char *changed)
{
	event_copy(event->changed, sizeof(event->changed), changed);
}

/* Returns the offset in `pieces` of the string with this index. */
static size_t event_piece_offset(const struct event *event, size_t index)
{
	size_t offset = 0;
	for (size_t i = 0; i < index; i++)
		offset += strlen(event->pieces + offset) + 1;
	return offset;
}

static const char *event_piece(const struct event *event, size_t index)
{
	return event->pieces + event_piece_offset(event, index);
}

/* Stores the next piece, cut so that `spare` bytes are left for later ones. */
static void event_set_piece(struct event *event, size_t index, const char *text, size_t spare)
{
	const size_t offset = event_piece_offset(event, index);
	assert(offset + spare < sizeof(event->pieces));
	event_copy(event->pieces + offset, sizeof(event->pieces) - offset - spare, text);
}

void event_set_incident(struct event *event, const struct event_incident *incident)
{
	const size_t count = MIN(incident->outage_count, EVENT_OUTAGES_MAX);
	event->is_incident = true;
	event->outage_count = count;
	for (size_t i = 0; i < count; i++)
		event_set_piece(event, i, incident->outages[i], HEADLINE_ROOM + count - i);
	event_set_piece(event, count, incident->headline, 1);
	event_set_piece(event, count + 1, incident->reason, 0);
}

struct event_incident event_incident(const struct event *event)
{
	if (!event->is_incident)
		return (struct event_incident){ .headline = event->text, .reason = "" };
	struct event_incident incident = {
		.headline = event_piece(event, event->outage_count),
		.reason = event_piece(event, event->outage_count + 1),
		.outage_count = event->outage_count,
	};
	for (size_t i = 0; i < event->outage_count; i++)
		incident.outages[i] = event_piece(event, i);
	return incident;
}

/* Each changed item is "NAME" or "NAME@OWNER". */
static bool event_has_changed(const struct event *event, const char *name)
{
	for (const char *at = event->changed; *at != '\0'; at += strspn(at, " @")) {
		const size_t len = strcspn(at, " @");
		if (strncmp(at, name, len) == 0 && name[len] == '\0')
			return true;
		at += len;
	}
	return false;
}

bool event_concerns(const struct event *event, const char *name)
{
	if (name[0] == '\0')
		return event->subject[0] == '\0';
	char owner[EVENT_SUBJECT_SIZE];
	const struct statement statement = event_statement(event);
	const char *const entities[] = { event->subject,      event_owner(event, owner),
					 event_member(event), event->location,
					 statement.name,      statement.from,
					 statement.location };
	for (size_t i = 0; i < ARRAY_SIZE(entities); i++) {
		if (same_text(entities[i], name))
			return true;
	}
	for (size_t i = 1; i <= event->instance_count; i++) {
		if (same_text(event_piece(event, i), name))
			return true;
	}
	return event_has_changed(event, name);
}

/* Names one more instance in the text: "… (seen by lb1, lb2)". False if there is no room for it. */
static bool event_add_instance(struct event *event, const char *instance)
{
	struct bytes text = { 0 };
	bytes_printf(&text, "%s (seen by ", event_piece(event, 0));
	for (size_t i = 1; i <= event->instance_count; i++)
		bytes_printf(&text, "%s, ", event_piece(event, i));
	bytes_printf(&text, "%s)", instance);
	const bool fits = text.len < sizeof(event->text);
	if (fits) {
		event_set_piece(event, ++event->instance_count, instance, 0);
		event_copy(event->text, sizeof(event->text), text.data);
	}
	bytes_done(&text);
	return fits;
}

void event_set_instance(struct event *event, const char *instance, bool named)
{
	event_set_location(event, instance);
	if (!named)
		return;
	event_set_piece(event, 0, event->text, 0);
	event_add_instance(event, event->location);
}

void event_list_done(struct event_list *list)
{
	free(list->items);
	*list = (struct event_list){ 0 };
}

struct events *events_new(void)
{
	struct events *events = xcalloc(1, sizeof(*events));
	events->cover.since_ms = CLOCK_UNKNOWN;
	ring_init(&events->ring, EVENTS_MAX, sizeof(struct event));
	ring_init(&events->implied, EVENTS_MAX, sizeof(struct event));
	ring_init(&events->summaries, SUMMARIES_MAX, sizeof(struct event));
	return events;
}

struct events *events_copy(const struct events *events)
{
	if (events == NULL)
		return NULL;
	struct events *copied = xcalloc(1, sizeof(*copied));
	copied->last_number = events->last_number;
	copied->cover = events->cover;
	ring_init_copy(&copied->ring, &events->ring);
	ring_init_copy(&copied->implied, &events->implied);
	ring_init_copy(&copied->summaries, &events->summaries);
	event_rows_update(copied);
	return copied;
}

static const struct event *events_newest_of(const struct ring *ring, size_t index)
{
	assert(index < ring->count);
	return ring_get(ring, ring->count - 1 - index);
}

static void events_drop_after(struct ring *ring, int64_t wall_ms)
{
	while (ring->count > 0 && events_newest_of(ring, 0)->wall_ms > wall_ms)
		ring->count--;
}

struct events *events_until(const struct events *events, int64_t wall_ms)
{
	struct events *copied = events_copy(events);
	events_drop_after(&copied->ring, wall_ms);
	events_drop_after(&copied->implied, wall_ms);
	events_drop_after(&copied->summaries, wall_ms);
	event_rows_update(copied);
	return copied;
}

void events_free(struct events *events)
{
	if (events == NULL)
		return;
	ring_done(&events->ring);
	ring_done(&events->implied);
	ring_done(&events->summaries);
	vec_done(&events->rows);
	free(events);
}

const struct event *events_newest(const struct events *events, size_t index)
{
	return events_newest_of(&events->ring, index);
}

static struct ring *events_ring_for(struct events *events, const struct event *event)
{
	return event->is_implied ? &events->implied : &events->ring;
}

static void event_push(struct events *events, struct event *event)
{
	event->number = ++events->last_number;
	ring_push(events_ring_for(events, event), event);
}

static bool event_is_placing(const struct event *event)
{
	return event->kind == EVENT_STARTED || event->kind == EVENT_STOPPED;
}

/* Returns the index, from the newest, of the last event about the same subject if it is recent; else MAP_NONE.
 * Those from logs are grouped by cause, so their order tells nothing. */
static size_t event_find_recent(const struct ring *ring, const struct event *event)
{
	for (size_t i = 0; i < ring->count && i < TOGETHER_MAX; i++) {
		const struct event *other = events_newest_of(ring, i);
		if (other->part != EVENT_SEEN || event->wall_ms - other->wall_ms > TOGETHER_MS)
			break;
		if ((other->kind == event->kind ||
		     (event_is_placing(other) && event_is_placing(event))) &&
		    strcmp(other->subject, event->subject) == 0)
			return i;
	}
	return MAP_NONE;
}

/* Whether another HAProxy has reported the same of this server. Adds the instance to that event. */
static bool event_is_repeated(struct events *events, const struct event *event)
{
	size_t index =
		event->kind == EVENT_PROXY ? event_find_recent(&events->ring, event) : MAP_NONE;
	if (index == MAP_NONE)
		return false;
	const struct event *other = events_newest(events, index);
	if (event->digest == 0 || other->digest != event->digest ||
	    strcmp(other->location, event->location) == 0)
		return false;
	struct event both = *other;
	if (both.instance_count > 0 && event_add_instance(&both, event->location))
		ring_set(&events->ring, events->ring.count - 1 - index, &both);
	return true;
}

/* Whether Pacemaker has just deleted the history of a resource where it runs: until the next probe, the resource counts
 * as stopped. A resource that has failed since was restarted. */
static bool event_is_probed_again(const struct events *events, const struct event *event)
{
	if (!event_is_placing(event))
		return false;
	for (size_t i = 0; i < events->ring.count && i < TOGETHER_MAX; i++) {
		const struct event *other = events_newest(events, i);
		size_t len = strlen(other->subject);
		if (event->wall_ms - other->wall_ms > LOOK_MS)
			break;
		if (!event_is_placing(other) && strncmp(event->subject, other->subject, len) == 0 &&
		    (event->subject[len] == '\0' || (len > 0 && len == event->owner_len)))
			return other->kind == EVENT_FORGOTTEN &&
			       strcmp(other->location, event->location) == 0;
	}
	return false;
}

/* Returns when a resource stopped. If its node was lost, that is the time of the loss: Pacemaker lists it as running
 * there until the node is fenced. */
static int64_t event_stopped_since_ms(const struct events *events, const struct event *stopped)
{
	for (size_t i = 0; i < events->ring.count && i < TOGETHER_MAX; i++) {
		const struct event *other = events_newest(events, i);
		/* Later events of the node, such as its return, do not count. */
		if (other->number > stopped->number || other->kind != EVENT_NODE ||
		    strcmp(other->subject, stopped->location) != 0)
			continue;
		if (other->severity == SEVERITY_CRITICAL)
			return other->wall_ms;
		if (other->severity == SEVERITY_OK)
			break;
	}
	return stopped->wall_ms;
}

/* Merges a start with a recent stop into one move or restart, or drops both. False if there is nothing to report. */
static bool event_merge_stop(struct events *events, struct event *event)
{
	struct ring *ring = events_ring_for(events, event);
	size_t index = event->kind == EVENT_STARTED ? event_find_recent(ring, event) : MAP_NONE;
	if (index == MAP_NONE || events_newest_of(ring, index)->kind != EVENT_STOPPED)
		return true;
	const struct event stopped = *events_newest_of(ring, index);
	const struct event started = *event;
	bool restarted = strcmp(stopped.location, started.location) == 0;
	int64_t outage_ms = event->wall_ms - event_stopped_since_ms(events, &stopped);
	char span[32];
	char outage[OUTAGE_SIZE];
	ring_remove(ring, ring->count - 1 - index);
	if (restarted && event_is_probed_again(events, event))
		return false;
	if (!restarted)
		event->severity = SEVERITY_INFO; /* as for a move that is seen in one step */
	snprintf(outage, sizeof(outage), "down for %s",
		 clock_duration(outage_ms, span, sizeof(span)));
	event_set_text(event, &(struct statement){
				      .name = event_statement(&started).name,
				      .state = restarted ? "restarted" : "moved",
				      .from = restarted ? NULL : stopped.location,
				      .location = started.location,
				      .why = outage_ms > MOMENT_MS ? outage : NULL,
			      });
	return true;
}

/* The event of a setting's change, or NULL. The status and the CIB can show it in either order. */
static struct event *event_find_change(struct events *events, const struct old_value *change)
{
	struct event *nearest = NULL;
	int64_t least_ms = INT64_MAX;
	for (size_t i = events->ring.count; i-- > 0;) {
		struct event *event = ring_edit(&events->ring, i);
		if (event->kind != EVENT_CHANGE)
			continue;
		const int64_t apart_ms = llabs(event->wall_ms - change->at_ms);
		/* A move sets its constraint, and removes it a moment later. */
		const bool is_taken = event->changed[0] != '\0' &&
				      llabs(event->wall_ms - change->earlier_ms) < apart_ms;
		if (apart_ms >= least_ms || is_taken)
			break;
		nearest = event;
		least_ms = apart_ms;
	}
	return nearest;
}

void events_credit_change(struct events *events, const struct old_values *old_values)
{
	const struct old_value *latest = old_values->latest;
	if (latest == NULL || latest->action == NULL)
		return;
	struct event *event = event_find_change(events, latest);
	const char *by = event == NULL ? NULL : old_values_operator(old_values, event->wall_ms);
	if (by == NULL)
		return;
	event_set_text(event,
		       &(struct statement){ .name = by, .state = "changed the configuration" });
	event_set_changed(event, latest->name);
}

/* Drops the report that a backend had no primary, or two, once it proves to be a switchover. */
static void event_merge_outage(struct events *events, const struct event *switchover)
{
	struct event backend = *switchover;
	backend.subject[backend.owner_len] = '\0';
	const size_t index = event_find_recent(&events->ring, &backend);
	if (index != MAP_NONE && events_newest(events, index)->severity == SEVERITY_CRITICAL)
		ring_remove(&events->ring, events->ring.count - 1 - index);
}

/* Reports once that an entity changes all the time. Only changes of HAProxy's servers get a lower
 * severity from then on: a node that is lost for the sixth time is lost. */
static void event_check_flapping(struct events *events, struct event *event,
				 struct history *history, int64_t now_ms)
{
	if (!event->change || history == NULL || event_is_probed_again(events, event))
		return;
	/* Each HAProxy has its own view, and the replicas of a bundle share a subject. */
	char entity[EVENT_SUBJECT_SIZE + EVENT_INSTANCE_SIZE + 2];
	bool proxy = event->kind == EVENT_PROXY;
	snprintf(entity, sizeof(entity), "%c%s %s",
		 event_is_placing(event) ? 'a' + EVENT_RESOURCE : 'a' + (int)event->kind,
		 event->subject, proxy ? event->location : event->guest);
	bool first;
	if (!history_flapped(history, entity, now_ms, &first))
		return;
	if (proxy && event->severity < SEVERITY_CRITICAL)
		event->severity = SEVERITY_INFO;
	if (!first)
		return;
	char window[32];
	struct event_list scratch = { 0 };
	char why[64];
	snprintf(why, sizeof(why), "more than %d changes in %s", 2 * FLAPPING_FAILURES - 1,
		 clock_duration(FLAPPING_WINDOW_MS, window, sizeof(window)));
	struct event *flapping = event_add_statement(
		&scratch, EVENT_FLAPPING, SEVERITY_WARNING, event->subject,
		&(struct statement){
			.name = event->subject, .verb = VERB_IS, .state = "flapping", .why = why });
	flapping->wall_ms = now_ms;
	flapping->is_implied = event->is_implied;
	flapping->owner_len = event->owner_len;
	event_set_location(flapping, proxy ? event->location : "");
	event_push(events, flapping);
	event_list_done(&scratch);
}

static void event_process(struct events *events, struct event event, struct history *history,
			  int64_t now_ms)
{
	event.wall_ms = now_ms;
	if (event.is_switchover)
		event_merge_outage(events, &event);
	if (event_is_repeated(events, &event))
		return;
	event_check_flapping(events, &event, history, now_ms);
	if (event_merge_stop(events, &event))
		event_push(events, &event);
}

void events_add(struct events *events, const struct event_list *list, struct history *history,
		int64_t now_ms)
{
	/* The newest event is read first: a lost node comes before its links. */
	for (int links = 1; links >= 0; links--) {
		for (size_t i = 0; i < list->count; i++) {
			if ((list->items[i].kind == EVENT_LINK) == links)
				event_process(events, list->items[i], history, now_ms);
		}
	}
	if (list->count > 0)
		event_rows_update(events);
}

void events_add_past(struct events *events, const struct event_list *past,
		     const struct event_cover *cover)
{
	struct ring seen = events->ring;
	ring_init(&events->ring, EVENTS_MAX, sizeof(struct event));
	for (size_t i = 0; i < past->count; i++)
		event_push(events, &past->items[i]);
	for (size_t i = 0; i < seen.count; i++) {
		const struct event *event = ring_get(&seen, i);
		if (event->part == EVENT_SEEN)
			ring_push(&events->ring, event);
	}
	ring_done(&seen);
	events->cover = *cover;
	event_rows_update(events);
}

const char *events_coverage(const struct events *events, char *text, size_t size)
{
	char since[32];
	text[0] = '\0';
	if (events != NULL && events->cover.since_ms != CLOCK_UNKNOWN)
		snprintf(text, size, "history since %s from %s",
			 clock_local(events->cover.since_ms, CLOCK_DAY_MINUTES, since,
				     sizeof(since)),
			 events->cover.text);
	return text;
}

bool events_can_explain(const struct problem *problem, enum timeline_kind kind)
{
	static const struct {
		enum problem_code code;
		enum timeline_kind kind;
	} rows[] = {
		{ PROBLEM_NODE_UNCLEAN, TIMELINE_NODE_LOST },
		{ PROBLEM_NODE_OFFLINE, TIMELINE_NODE_LOST },
		{ PROBLEM_SERVER_DOWN, TIMELINE_SERVER_DOWN },
		{ PROBLEM_BACKEND_DOWN, TIMELINE_BACKEND_DOWN },
		{ PROBLEM_FENCING_FAILED, TIMELINE_FENCING_FAILED },
		{ PROBLEM_NODE_UNCLEAN, TIMELINE_FENCING_FAILED },
		{ PROBLEM_NO_QUORUM, TIMELINE_QUORUM_LOST },
	};
	const bool is_any = kind == TIMELINE_KIND_COUNT;
	if (problem->lacks_reason)
		return is_any || kind == TIMELINE_FAILURE;
	for (size_t i = 0; problem->statement.reason == NULL && i < ARRAY_SIZE(rows); i++) {
		if (problem->id == rows[i].code && (is_any || kind == rows[i].kind))
			return true;
	}
	return false;
}

bool event_has_hit(const struct event *event)
{
	return event->outage_count > 0 ||
	       (event->part != EVENT_BELOW && event->logged == TIMELINE_CLIENTS_FAILED);
}

bool event_may_have_hit(const struct event *event)
{
	return event->part == EVENT_SUMMARY && event_shown_severity(event) == SEVERITY_CRITICAL &&
	       !event_has_hit(event);
}
