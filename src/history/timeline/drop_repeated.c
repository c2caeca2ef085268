/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Drops events that only repeat a known state. */

#include "history/timeline/steps.h"

#include "base/arena.h"
#include "base/map.h"
#include "base/order.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "history/timeline/event.h"
#include "history/timeline/reported.h"

/* Other sources report an event within this time. Before a later report, events can be missing, for example if only one node has logs. */
#define SIGHT_MS 60000

/* The scheduler repeats a state that lasts every 15 minutes, and with each other decision. */
#define AGAIN_MS ((int64_t)20 * 60 * 1000)

/* Entities that have a state. */
enum entity {
	ENTITY_NONE = 0,
	ENTITY_NODE,
	ENTITY_QUORUM,
	ENTITY_DC,
	ENTITY_LINK,
	ENTITY_SERVER,
	ENTITY_PRIMARY,
	ENTITY_DAEMON,
	ENTITY_TWICE
};

static const enum entity entities[TIMELINE_KIND_COUNT] = {
	[TIMELINE_NODE_LOST] = ENTITY_NODE,
	[TIMELINE_NODE_LEFT] = ENTITY_NODE,
	[TIMELINE_NODE_JOINED] = ENTITY_NODE,
	[TIMELINE_QUORUM_LOST] = ENTITY_QUORUM,
	[TIMELINE_QUORUM_GAINED] = ENTITY_QUORUM,
	[TIMELINE_NEW_DC] = ENTITY_DC,
	[TIMELINE_PACEMAKER_STARTED] = ENTITY_DAEMON,
	[TIMELINE_PACEMAKER_STOPPED] = ENTITY_DAEMON,
	[TIMELINE_RAN_TWICE] = ENTITY_TWICE,
	[TIMELINE_LINK_DOWN] = ENTITY_LINK,
	[TIMELINE_LINK_UP] = ENTITY_LINK,
	[TIMELINE_SERVER_DOWN] = ENTITY_SERVER,
	[TIMELINE_SERVER_UP] = ENTITY_SERVER,
	[TIMELINE_SERVER_MAINTENANCE] = ENTITY_SERVER,
	[TIMELINE_SERVER_DRAIN] = ENTITY_SERVER,
	[TIMELINE_BACKEND_DOWN] = ENTITY_SERVER,
	[TIMELINE_TWO_PRIMARIES] = ENTITY_SERVER,
	[TIMELINE_BACKEND_UP] = ENTITY_SERVER,
	[TIMELINE_SWITCHOVER] = ENTITY_PRIMARY,
};

struct sieve {
	const struct reported *reported;
	struct timeline_event *events; /* the kept ones come first */
	struct map lasts; /* by entity: its last kept event */
	struct map gone; /* by node: the last kept event that shows its absence */
};

static int drop_by_time(const void *a, const void *b)
{
	const struct timeline_event *x = a;
	const struct timeline_event *y = b;
	if (x->at_ms != y->at_ms)
		return order_of(x->at_ms, y->at_ms);
	return order_of(x->kind, y->kind);
}

static const char *drop_key(const struct sieve *sieve, enum entity entity,
			    const struct timeline_event *event)
{
	if (entity == ENTITY_QUORUM || entity == ENTITY_DC)
		return entity == ENTITY_DC ? "DC" : "quorum";
	/* All HAProxys see the same switchover. */
	if (entity == ENTITY_PRIMARY)
		return arena_printf(sieve->reported->arena, "%d %s", (int)entity, event->backend);
	return arena_printf(sieve->reported->arena, "%d %s %s", (int)entity,
			    text_or(event->node, ""),
			    entity == ENTITY_NODE || entity == ENTITY_DAEMON ? "" : event->subject);
}

static bool drop_is_gone_since(const struct sieve *sieve, const char *node,
			       const struct timeline_event *last)
{
	size_t gone = map_get(&sieve->gone, node);
	return gone != MAP_NONE && sieve->events[gone].at_ms > last->at_ms;
}

/* Whether a node was there all the time since `last`, and so knew the state. */
static bool drop_somebody_stayed(const struct sieve *sieve, const struct timeline_event *last)
{
	VEC_FOREACH (const char *const, name, &sieve->reported->members) {
		if (!drop_is_gone_since(sieve, *name, last))
			return true;
	}
	return false;
}

static bool drop_is_repetition(const struct sieve *sieve, enum entity entity,
			       const struct timeline_event *last,
			       const struct timeline_event *event)
{
	if (entity == ENTITY_DC)
		return same_text(last->node, event->node) &&
		       !drop_is_gone_since(sieve, event->node, last);
	if (entity == ENTITY_NODE && event->kind != TIMELINE_NODE_JOINED)
		return last->kind != TIMELINE_NODE_JOINED && event->at_ms - last->at_ms <= SIGHT_MS;
	if (last->kind != event->kind || !same_or_none(last->server, event->server))
		return false;
	if (entity == ENTITY_TWICE)
		return event->at_ms - last->at_ms <= AGAIN_MS;
	/* After a power cut nothing reports a stop, so a second start is real. A stop is reported twice: when it begins, and when all
	 * daemons have stopped. */
	if (entity == ENTITY_DAEMON) {
		size_t at = map_get(&sieve->lasts, drop_key(sieve, ENTITY_NODE, event));
		return event->kind == TIMELINE_PACEMAKER_STOPPED &&
		       (at == MAP_NONE || sieve->events[at].kind != TIMELINE_NODE_JOINED ||
			sieve->events[at].at_ms <= last->at_ms);
	}
	/* A controller that starts anew sees all members for the first time. */
	return event->at_ms - last->at_ms <= SIGHT_MS ||
	       (event->kind == TIMELINE_QUORUM_GAINED && drop_somebody_stayed(sieve, last)) ||
	       (event->kind == TIMELINE_NODE_JOINED &&
		!drop_is_gone_since(sieve, event->node, last) && drop_somebody_stayed(sieve, last));
}

/* HAProxy does not log that a backend is back: its servers show that, and its next outage is no repetition. */
static void drop_forget_backend(struct sieve *sieve, const struct timeline_event *server)
{
	struct timeline_event backend = *server;
	if (!KIND_IN(server->kind, KIND(SERVER_UP) | KIND(SWITCHOVER)) ||
	    same_text(server->backend, server->subject))
		return;
	backend.subject = server->backend;
	map_set(&sieve->lasts, drop_key(sieve, ENTITY_SERVER, &backend), MAP_NONE);
}

void drop_repeated(const struct reported *reported, struct vec *events)
{
	struct sieve sieve = { .reported = reported, .events = events->items };
	size_t kept = 0;
	vec_sort(events, sizeof(*sieve.events), drop_by_time);
	for (size_t i = 0; i < events->count; i++) {
		const struct timeline_event event = sieve.events[i];
		enum entity entity = entities[event.kind];
		const char *name = entity == ENTITY_NONE ? NULL : drop_key(&sieve, entity, &event);
		size_t last = map_get(&sieve.lasts, name);
		drop_forget_backend(&sieve, &event);
		if (last != MAP_NONE &&
		    drop_is_repetition(&sieve, entity, &sieve.events[last], &event)) {
			sieve.events[last].source_count += event.source_count;
			continue;
		}
		if (name != NULL)
			map_set(&sieve.lasts, name, kept);
		/* A warning is about a single daemon that was restarted: the node was there. */
		bool started = event.kind == TIMELINE_PACEMAKER_STARTED &&
			       event.severity < SEVERITY_WARNING;
		if (event.node != NULL && (KIND_IN(event.kind, KINDS_GONE) || started))
			map_set(&sieve.gone, event.node, kept);
		sieve.events[kept++] = event;
	}
	events->count = kept;
	map_done(&sieve.lasts);
	map_done(&sieve.gone);
}
