/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Makes one event group of a stop and restart of the whole cluster. Its last statuses are
 * incomplete, so the stops would be blamed on whatever came before, and the first node to return
 * lacks quorum. */

#include "base/same.h"
#include "history/incident/incidents.h"
#include "history/timeline/timeline.h"

/* A status shows a change within this time. */
#define POLL_MS 5000
/* Once there is a DC, the nodes join and the resources begin to start within this time. */
#define RESTART_MS 20000

#define KINDS_OF_SHUTDOWN \
	(KIND(PACEMAKER_STOPPED) | KIND(NODE_LEFT) | KIND(STOP) | KIND(DEMOTE) | KIND(LINK_DOWN) | \
	 KIND(QUORUM_LOST) | KIND(SERVER_DOWN))
#define KINDS_OF_RESTART \
	(KIND(NODE_JOINED) | KIND(NEW_DC) | KIND(QUORUM_GAINED) | KIND(START) | KIND(PROMOTE))

static bool cluster_stops_is_part(const struct availability_stop *stop,
				  const struct timeline_event *event)
{
	if (timeline_event_stops_cluster(event) ||
	    (event->kind == TIMELINE_STOP && event->severity >= SEVERITY_WARNING))
		return false;
	if (KIND_IN(event->kind, KINDS_OF_RESTART) || (event->flags & TIMELINE_EARLIER) != 0)
		return event->at_ms >= stop->shutdown_ms;
	return KIND_IN(event->kind, KINDS_OF_SHUTDOWN) && event->at_ms <= stop->to_ms;
}

/* Whether an event follows from a fault, or from a change of its own resource or node. */
static bool cluster_stops_has_own_cause(const struct timeline *t,
					const struct timeline_event *event)
{
	if (event->cause == TIMELINE_NO_CAUSE)
		return false;
	const struct timeline_event *cause = &t->events[event->cause];
	if (cause->kind != TIMELINE_CONFIGURATION)
		return !KIND_IN(cause->kind, KIND(PACEMAKER_STOPPED) | KIND(NODE_LEFT));
	return same_text(cause->resource, event->resource) ||
	       same_text(cause->resource, event->unit) || same_text(cause->node, event->node);
}

static void cluster_stops_adopt(struct timeline *t, const struct availability_stop *stop)
{
	size_t root = timeline_first_since(t, stop->shutdown_ms);
	while (!timeline_event_stops_cluster(&t->events[root]))
		root++;
	for (size_t i = timeline_first_since(t, stop->shutdown_ms - POLL_MS);
	     i < t->count && t->events[i].at_ms <= stop->to_ms + RESTART_MS; i++) {
		if (cluster_stops_is_part(stop, &t->events[i]) &&
		    !cluster_stops_has_own_cause(t, &t->events[i]))
			timeline_set_cause(t, i, root);
	}
}

void cluster_stops_add_events(struct timeline *timeline, const struct availability *states)
{
	struct vec added = { 0 };
	VEC_FOREACH (const struct availability_stop, stop, &states->stops)
		VEC_ADD(&added, struct timeline_event, .at_ms = stop->shutdown_ms,
			.began_ms = stop->shutdown_ms, .within_ms = POLL_MS,
			.kind = TIMELINE_PACEMAKER_STOPPED, .flags = TIMELINE_ALL_NODES,
			.severity = stop->is_planned ? SEVERITY_INFO : SEVERITY_CRITICAL,
			.subject = "", .text = "Pacemaker stopped on all nodes",
			.detail = stop->is_planned ? NULL : "no shutdown was recorded",
			.source_count = 1, .cause = TIMELINE_NO_CAUSE);
	timeline_insert(timeline, added.items, added.count);
	vec_done(&added);
	VEC_FOREACH (const struct availability_stop, stop, &states->stops)
		cluster_stops_adopt(timeline, stop);
}

void cluster_stops_find_ends(const struct timeline *timeline, const struct availability *states,
			     int64_t *back)
{
	const struct availability_stop *stops = states->stops.items;
	size_t next = 0;
	for (size_t i = 0; i < timeline->count; i++) {
		const struct timeline_event *event = &timeline->events[i];
		if (timeline_event_stops_cluster(event) && next < states->stops.count) {
			const struct availability_stop *stop = &stops[next++];
			back[i] = stop->is_over ? stop->to_ms : CLOCK_UNKNOWN;
		} else if (event->kind == TIMELINE_PACEMAKER_STOPPED &&
			   event->cause != TIMELINE_NO_CAUSE &&
			   timeline_event_stops_cluster(&timeline->events[event->cause])) {
			/* If no status shows this node leave, none shows it rejoin. */
			back[i] = 0;
		}
	}
}
