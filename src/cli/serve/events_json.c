/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes the recent events of the served clusters as JSON. */

#include "cli/serve/events_json.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/order.h"
#include "base/text.h"
#include "diagnosis/changes/events.h"
#include "model/severity.h"
#include "report/json.h"
#include "report/report.h"

static const char *events_json_kind_name(const struct event *event)
{
	static const char *const names[] = {
		[EVENT_CLUSTER] = "cluster",   [EVENT_SOURCE] = "source",
		[EVENT_NODE] = "node",         [EVENT_RESOURCE] = "resource",
		[EVENT_STARTED] = "start",     [EVENT_STOPPED] = "stop",
		[EVENT_FORGOTTEN] = "cleanup", [EVENT_FENCING] = "fenced",
		[EVENT_LINK] = "link",         [EVENT_PROXY] = "server",
		[EVENT_QUORUM] = "quorum",     [EVENT_FLAPPING] = "flapping",
		[EVENT_CHANGE] = "cluster",
	};
	_Static_assert(ARRAY_SIZE(names) == EVENT_KIND_COUNT, "each kind has its name");
	return event_is_logged(event) ? change_kind_name(event->logged) : names[event->kind];
}

static bool events_json_has_resource(enum event_kind kind)
{
	return kind == EVENT_RESOURCE || kind == EVENT_STARTED || kind == EVENT_STOPPED ||
	       kind == EVENT_FORGOTTEN;
}

static const char *events_json_node(const struct event *event)
{
	if (event_is_logged(event))
		return event->location;
	if (event->kind == EVENT_NODE || event->kind == EVENT_FENCING)
		return event->subject;
	return events_json_has_resource(event->kind) ? event->location : "";
}

/* For events from `holter events`, the resource can also be a server of HAProxy, or the subject of a change. */
static const char *events_json_resource(const struct event *event)
{
	bool is_named =
		event_is_logged(event) &&
		(event->kind == EVENT_PROXY ||
		 (event->kind == EVENT_CLUSTER && strcmp(event->subject, event->location) != 0));
	return is_named || events_json_has_resource(event->kind) ? event->subject : "";
}

static void events_json_emit_known(struct emitter *e, const char *key, const char *text)
{
	emit_text(e, key, text_if_empty(text, NULL));
}

/* The id includes the cluster, since two clusters may number their events alike. */
static void events_json_emit_id(struct emitter *e, const char *key, const struct world_cluster *wc,
				const struct event *event)
{
	char id[64];
	snprintf(id, sizeof(id), "%08" PRIx32 "-%" PRIx64 "-%" PRIu64,
		 wc->name == NULL ? 0 : hash_bytes(wc->name, strlen(wc->name)),
		 (uint64_t)event->wall_ms, event->number);
	emit_text(e, key, id);
}

/* An event with its cluster. */
struct entry {
	const struct world_cluster *wc;
	const struct event *event;
	const struct event *group; /* that it is part of, or the event itself */
	size_t number; /* keeps the order of simultaneous events */
};

static void events_json_emit_event(struct emitter *e, const struct entry *entry)
{
	const struct event *event = entry->event;
	char time[CLOCK_MOMENT_SIZE];
	events_json_emit_id(e, "id", entry->wc, event);
	emit_text(e, "time", clock_moment(event->wall_ms, time));
	emit_null(e, "within_ms");
	emit_text(e, "kind", events_json_kind_name(event));
	emit_text(e, "severity", severity_name(event->severity));
	emit_text(e, "cluster", entry->wc->name);
	events_json_emit_known(e, "node", events_json_node(event));
	events_json_emit_known(e, "guest", event->guest);
	events_json_emit_known(e, "resource", events_json_resource(event));
	emit_text(e, "subject", text_if_empty(event->subject, "cluster"));
	emit_text(e, "text", event->text);
	emit_text(e, "source", event->part == EVENT_SEEN ? "holter serve" : "holter events");
	emit_null(e, "cause");
	events_json_emit_id(e, "story", entry->wc, entry->group);
	emit_text(e, "told", entry->group == event ? event->text : NULL);
}

static int events_json_by_time(const void *a, const void *b)
{
	const struct entry *x = a;
	const struct entry *y = b;
	if (x->event->wall_ms != y->event->wall_ms)
		return order_of(x->event->wall_ms, y->event->wall_ms);
	return order_of_unsigned(x->number, y->number);
}

static size_t events_json_count_implied(const struct world_cluster *wc)
{
	return wc->events == NULL ? 0 : wc->events->implied.count;
}

/* Lists the events of a cluster, the oldest first. Events from before the start are in the order of
 * their event groups, each of which is newer than the events below it. */
static size_t events_json_list_events(const struct world_cluster *wc, struct entry *entries,
				      size_t number)
{
	size_t count = events_count(wc->events);
	const struct event *group = NULL;
	for (size_t i = 0; i < count; i++) {
		const struct event *event = events_newest(wc->events, i);
		if (group == NULL || event->part != EVENT_BELOW)
			group = event;
		size_t at = number + count - 1 - i;
		entries[at] = (struct entry){ wc, event, group, at };
	}
	for (size_t i = 0; i < events_json_count_implied(wc); i++) {
		const struct event *event = ring_get(&wc->events->implied, i);
		const size_t at = number + count++;
		entries[at] = (struct entry){ wc, event, event, at };
	}
	return count;
}

static void events_json_emit_events(struct emitter *e, const struct world *world)
{
	size_t count = 0;
	for (size_t c = 0; c < world->count; c++)
		count += events_count(world->clusters[c].events) +
			 events_json_count_implied(&world->clusters[c]);
	struct entry *entries = xcalloc(count, sizeof(*entries));
	count = 0;
	for (size_t c = 0; c < world->count; c++)
		count += events_json_list_events(&world->clusters[c], entries, count);
	qsort(entries, count, sizeof(*entries), events_json_by_time);
	for (size_t i = json_list(e, "events"); json_next(e, &i, count);)
		events_json_emit_event(e, &entries[i]);
	free(entries);
}

static void events_json_emit_missing(struct emitter *e, const struct world *world)
{
	char text[128];
	emit_open(e, "missing", '[', true);
	for (size_t c = 0; c < world->count; c++) {
		const struct world_cluster *wc = &world->clusters[c];
		if (wc->events != NULL && wc->events->cover.since_ms != CLOCK_UNKNOWN)
			continue;
		snprintf(text, sizeof(text), "%.60s: events from before holter serve started",
			 text_or(wc->name, "the cluster"));
		emit_text(e, NULL, text);
	}
	emit_close(e);
}

bool events_json_write(const struct world *world, FILE *out, struct error *err)
{
	struct emitter e = json_begin(out, "holter-events/1");
	events_json_emit_events(&e, world);
	emit_texts(&e, "covered", NULL, 0);
	events_json_emit_missing(&e, world);
	emit_close(&e);
	return report_flush(out, err);
}
