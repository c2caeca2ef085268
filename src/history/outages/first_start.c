/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Removes the start of the cluster from an availability record that begins with it. */

#include "history/outages/first_start.h"

#include <stdbool.h>
#include <string.h>

#include "base/clock.h"
#include "history/outages/availability.h"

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

void first_start_drop(struct availability *availability)
{
	if (!first_start_is_seen(availability))
		return;
	VEC_FOREACH (struct availability_entity, entity, &availability->entities) {
		struct availability_outage *first = first_start_find_outage(availability, entity);
		if (first == NULL || first->open || first->to_ms - first->from_ms > START_MS)
			continue;
		entity->known_ms -= first->to_ms - first->from_ms;
		entity->seen_from_ms = first->to_ms;
		memmove(first, first + 1, --entity->outages.count * sizeof(*first));
	}
}
