/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds out when each lost node, server of HAProxy, link and instance of a clone was back or removed, or that it is still missing at
 * the end of the time line. */

#include "history/incident/incidents.h"

#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/map.h"
#include "base/text.h"
#include "history/timeline/timeline.h"

/* A node joins at most this long after Pacemaker, or a resource, was started there. */
#define JOINS_MS 300000

struct walk {
	const struct timeline *timeline;
	const struct removals *removals;
	struct arena *arena; /* for the keys */
	struct map away; /* by entity: the event that took it away; MAP_NONE: it is back */
	int64_t *back;
};

/* The entity that an event makes unavailable or brings back. */
struct change {
	const char *what; /* NULL: nothing */
	bool away;
};

/* Whether one HAProxy reports a part of a switchover that another has already seen complete. */
static bool still_missing_is_late(const struct timeline *t, const struct timeline_event *event)
{
	return event->cause < (size_t)(event - t->events) &&
	       t->events[event->cause].kind == TIMELINE_SWITCHOVER;
}

static struct change still_missing_change(const struct walk *w, const struct timeline_event *event)
{
	const char *node = text_or(event->node, "");
	switch (event->kind) {
	case TIMELINE_NODE_LOST:
	case TIMELINE_NODE_LEFT:
	case TIMELINE_PACEMAKER_STOPPED: return (struct change){ node, true };
	case TIMELINE_NODE_JOINED:
	case TIMELINE_PACEMAKER_STARTED:
	case TIMELINE_START: return (struct change){ node, false };
	case TIMELINE_SERVER_DOWN:
	case TIMELINE_LINK_DOWN:
	case TIMELINE_SERVER_UP:
	case TIMELINE_SERVER_MAINTENANCE:
	case TIMELINE_SERVER_DRAIN:
	case TIMELINE_SERVER_REMOVED:
	case TIMELINE_LINK_UP:
		return (struct change){ arena_printf(w->arena, "%s %s", node, event->subject),
					KIND_IN(event->kind, KIND(SERVER_DOWN) | KIND(LINK_DOWN)) };
	case TIMELINE_TWO_PRIMARIES:
	case TIMELINE_SWITCHOVER:
	case TIMELINE_BACKEND_DOWN:
	case TIMELINE_BACKEND_UP:
		return (struct change){ arena_printf(w->arena, "/%s", event->backend),
					event->kind == TIMELINE_TWO_PRIMARIES &&
						!still_missing_is_late(w->timeline, event) };
	default: return (struct change){ NULL, false };
	}
}

/* A clone continues elsewhere, but its instance is missing until it works there again: a failed start does not end that. */
static void still_missing_find_instances(struct walk *w)
{
	const struct timeline *t = w->timeline;
	struct map away = { 0 }; /* by instance: the event that began it */
	struct map nodes = { 0 }; /* by node: its last loss */
	for (size_t i = 0; i < t->count; i++) {
		const struct timeline_event *event = &t->events[i];
		if (event->node == NULL)
			continue;
		if (event->kind == TIMELINE_NODE_LOST || event->kind == TIMELINE_NODE_LEFT)
			map_set(&nodes, event->node, i);
		if (event->kind > TIMELINE_FAILURE || (event->flags & TIMELINE_CLONED) == 0)
			continue;
		const char *what = arena_printf(w->arena, "%s %s", event->resource, event->node);
		size_t since = map_get(&away, what);
		size_t gone = map_get(&nodes, event->node);
		bool ends = (event->kind == TIMELINE_STOP && event->severity >= SEVERITY_WARNING) ||
			    (event->flags & TIMELINE_DID_NOT_START) != 0;
		/* From then on the instance is missing because of its node. */
		if (since != MAP_NONE && gone != MAP_NONE && gone > since) {
			w->back[since] = t->events[gone].at_ms;
			since = MAP_NONE;
		}
		if (since != MAP_NONE && event->kind == TIMELINE_START) {
			w->back[since] = event->at_ms;
			since = MAP_NONE;
		} else if (since == MAP_NONE && ends) {
			w->back[i] = CLOCK_UNKNOWN;
			since = i;
		}
		map_set(&away, what, since);
	}
	map_done(&away);
	map_done(&nodes);
}

/* Ends the absence that an event began, at the latest when this entity was removed. */
static void still_missing_end_with(const struct walk *w, size_t at, enum availability_kind kind,
				   const char *name)
{
	const struct timeline_event *event = &w->timeline->events[at];
	const struct removal *removal = removals_find(w->removals, kind, name, event->at_ms);
	/* A host can keep running HAProxy after it has left the cluster. */
	if (removal == NULL || (event->backend != NULL && removal->from_ms < event->at_ms))
		return;
	if (w->back[at] == CLOCK_UNKNOWN || w->back[at] > removal->from_ms)
		w->back[at] = MAX(removal->from_ms, event->at_ms);
}

static void still_missing_apply_removals(const struct walk *w, size_t at)
{
	const struct timeline_event *events = w->timeline->events;
	const struct timeline_event *event = &events[at];
	still_missing_end_with(w, at, AVAILABILITY_NODE, event->node);
	still_missing_end_with(w, at, AVAILABILITY_NODE, event->peer);
	if (event->backend == NULL) {
		still_missing_end_with(w, at, AVAILABILITY_RESOURCE, event->resource);
		return;
	}
	still_missing_end_with(w, at, AVAILABILITY_SERVICE, event->backend);
	/* A server that went down with its node may be left in haproxy.cfg. */
	if (event->cause != TIMELINE_NO_CAUSE && KIND_IN(events[event->cause].kind, KINDS_LOSS))
		still_missing_end_with(w, at, AVAILABILITY_NODE, events[event->cause].node);
}

void still_missing_find(const struct timeline *timeline, const struct removals *removals,
			int64_t *back)
{
	struct walk w = {
		.timeline = timeline, .removals = removals, .arena = arena_new(), .back = back
	};
	for (size_t i = 0; i < timeline->count; i++) {
		const struct timeline_event *event = &timeline->events[i];
		struct change change = still_missing_change(&w, event);
		size_t since = map_get(&w.away, change.what);
		back[i] = change.away ? CLOCK_UNKNOWN : 0;
		if (change.what == NULL)
			continue;
		/* Clocks differ a little: a resource can seem to start while its node is being lost. */
		if (since != MAP_NONE && event->kind == TIMELINE_START &&
		    event->at_ms - timeline->events[since].at_ms < 2000)
			continue;
		/* A node is back when it joins, which can be logged a moment after its first start. */
		bool joins = event->kind == TIMELINE_NODE_JOINED;
		if (since != MAP_NONE && (back[since] == CLOCK_UNKNOWN ||
					  (joins && event->at_ms - back[since] < JOINS_MS)))
			back[since] = event->at_ms;
		map_set(&w.away, change.what, change.away ? i : joins ? MAP_NONE : since);
	}
	/* After a node was fenced, its reports of lost servers and links are no longer valid. */
	struct map fenced = { 0 };
	for (size_t i = timeline->count; i-- > 0;) {
		const struct timeline_event *event = &timeline->events[i];
		size_t last = map_get(&fenced, event->node);
		if (event->kind == TIMELINE_FENCED && event->node != NULL)
			map_set(&fenced, event->node, i);
		if (back[i] == CLOCK_UNKNOWN && last != MAP_NONE &&
		    (event->kind == TIMELINE_SERVER_DOWN || event->kind == TIMELINE_LINK_DOWN))
			back[i] = timeline->events[last].at_ms;
	}
	map_done(&fenced);
	still_missing_find_instances(&w);
	for (size_t i = 0; i < timeline->count; i++) {
		if (back[i] != 0)
			still_missing_apply_removals(&w, i);
	}
	map_done(&w.away);
	arena_free(w.arena);
}
