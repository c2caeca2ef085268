/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Turns the start of the cluster into unknown time in an availability record that begins with it. */

#include "history/incident/first_start.h"

#include <stdbool.h>
#include <string.h>

#include "base/clock.h"
#include "history/outages/availability.h"
#include "history/timeline/timeline.h"

/* What takes longer was kept from starting. */
#define START_MS (10 * CLOCK_MINUTE_MS)

static struct availability_outage *first_start_find_outage(const struct availability *availability,
							   const struct availability_entity *entity)
{
	return availability_begun_by(&entity->outages, 0, availability->begun_ms);
}

/* Whether no resource ran at the first look, and one merely waited for its start. */
static bool first_start_is_seen(const struct availability *availability)
{
	bool waits = false;
	VEC_FOREACH (const struct availability_entity, entity, &availability->entities) {
		const struct availability_outage *first =
			first_start_find_outage(availability, entity);
		if (first != NULL)
			waits |= first->unexplained;
		else if (entity->kind == AVAILABILITY_RESOURCE &&
			 entity->seen_from_ms == availability->begun_ms)
			return false;
	}
	return waits;
}

static bool first_start_has_run(const struct timeline_event *events, size_t count, int64_t until_ms)
{
	for (size_t i = 0; i < count && events[i].at_ms < until_ms; i++) {
		if (KIND_IN(events[i].kind, KIND(START) | KIND(STOP)))
			return true;
	}
	return false;
}

void first_start_doubt(struct availability *availability, const struct timeline *timeline)
{
	if (!first_start_is_seen(availability) ||
	    first_start_has_run(timeline->earlier, timeline->earlier_count,
				availability->begun_ms) ||
	    first_start_has_run(timeline->events, timeline->count, availability->begun_ms))
		return;
	VEC_FOREACH (struct availability_entity, entity, &availability->entities) {
		struct availability_outage *first = first_start_find_outage(availability, entity);
		if (first == NULL || first->open || first->to_ms - first->from_ms > START_MS)
			continue;
		vec_push(&entity->unknown, sizeof(struct availability_unknown));
		struct availability_unknown *unknown = entity->unknown.items;
		memmove(unknown + 1, unknown, (entity->unknown.count - 1) * sizeof(*unknown));
		*unknown = (struct availability_unknown){
			.from_ms = first->from_ms,
			.to_ms = first->to_ms,
			.cause = "the cluster was starting, and there is no earlier data"
		};
		entity->known_ms -= first->to_ms - first->from_ms;
		entity->seen_from_ms = first->to_ms;
		memmove(first, first + 1, --entity->outages.count * sizeof(*first));
	}
}
