/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Makes an availability record from logs alone. */

#include "history/incident/logged_uptime.h"

#include <sys/param.h>

#include "history/outages/availability.h"
#include "history/timeline/timeline.h"

/* A resource whose first event is a start may have been new, or down since long before the logs. */
static void logged_uptime_cover(struct availability *availability,
				const struct availability *events, int64_t from_ms, int64_t to_ms)
{
	VEC_FOREACH (const struct availability_entity, logged, &events->entities) {
		const enum availability_kind kind = logged->kind == AVAILABILITY_PROMOTED
							    ? AVAILABILITY_RESOURCE
							    : logged->kind;
		const struct availability_outage *first =
			availability_begun_by(&logged->outages, 0, INT64_MAX);
		const int64_t known_ms =
			MIN(logged->events_since_ms, first == NULL ? INT64_MAX : first->from_ms);
		const int64_t since_ms =
			logged->events_since_ms == INT64_MAX ? from_ms : MAX(from_ms, known_ms);
		/* Only some instances of a clone have events, and a node has none for a standby. */
		if (logged->partial || kind == AVAILABILITY_NODE || since_ms >= to_ms)
			continue;
		availability_set_time(availability, from_ms, -1);
		if (since_ms > from_ms)
			availability_set(availability, kind, logged->name, AVAILABILITY_UNKNOWN,
					 "the logs do not show its earlier state", NULL);
		availability_set_time(availability, since_ms, -1);
		availability_set(availability, kind, logged->name, AVAILABILITY_UP, NULL, NULL);
	}
}

static void logged_uptime_count_moves(struct availability *availability,
				      const struct availability *events,
				      const struct timeline_event *event)
{
	const struct availability_entity *logged =
		availability_find(events, AVAILABILITY_PROMOTED, event->resource);
	uint64_t kinds = KIND(PROMOTE) | KIND(DEMOTE);
	if (logged == NULL) {
		logged = availability_find(events, AVAILABILITY_RESOURCE, event->resource);
		kinds = KIND(START) | KIND(STOP);
	}
	const size_t at = map_get(&availability->names[AVAILABILITY_RESOURCE], event->resource);
	if (!KIND_IN(event->kind, kinds) || at == MAP_NONE)
		return;
	const struct availability_outage *outage =
		availability_find_during(&logged->outages, event->at_ms, event->at_ms);
	/* Logs do not show which resources are cloned, but a move interrupts one that is not. */
	if (outage != NULL)
		availability_note_location(availability_entity_at(availability, at), event->node,
					   outage);
}

void logged_uptime_assume(struct availability *availability, const struct availability *events,
			  const struct timeline *timeline, int64_t from_ms, int64_t to_ms)
{
	struct vec gaps = { 0 };
	VEC_ADD(&gaps, struct availability_unknown, .from_ms = from_ms, .to_ms = to_ms);
	for (size_t i = 0; i < timeline->cover_count; i++) {
		struct availability_unknown cover = { .from_ms = timeline->covers[i].from_ms,
						      .to_ms = timeline->covers[i].to_ms };
		struct vec rest = { 0 };
		VEC_FOREACH (const struct availability_unknown, gap, &gaps)
			availability_subtract(gap, &(struct vec){ .items = &cover, .count = 1 },
					      &rest);
		vec_done(&gaps);
		gaps = rest;
	}
	availability->begun_ms = from_ms;
	VEC_FOREACH (const struct availability_unknown, gap, &gaps) {
		logged_uptime_cover(availability, events, from_ms, gap->from_ms);
		availability_blind(availability, gap->from_ms);
		availability_end(availability, gap->to_ms);
		from_ms = gap->to_ms;
	}
	logged_uptime_cover(availability, events, from_ms, to_ms);
	availability_end(availability, to_ms);
	for (size_t i = 0; i < timeline->count; i++)
		logged_uptime_count_moves(availability, events, &timeline->events[i]);
	vec_done(&gaps);
}
