/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Infers the time zone of log timestamps that have none, including daylight saving changes. */

#include "history/clocks/time_zones.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <time.h>

#include "base/arena.h"
#include "base/clock.h"

#define QUARTER_MS ((int64_t)15 * 60 * 1000)
/* No zone is more than 14 hours from UTC. */
#define OFFSET_MAX (14 * 4 * QUARTER_MS)
/* A moment is recorded up to this much after it. */
#define LATE_MS 10000
/* More changes than in some twenty years cannot be real. */
#define RUNS_MAX 64

struct offset_run {
	int64_t from_ms;
	int64_t to_ms;
	int64_t offset_ms;
};

struct assumed_zone time_zones_assume(const struct zone *configured, struct arena *arena)
{
	return (struct assumed_zone){
		.zone = configured,
		.is_configured = configured != NULL,
		.arena = arena,
	};
}

const struct zone *time_zones_use(struct assumed_zone *assumed)
{
	if (assumed->zone == NULL)
		assumed->zone = zone_of_user(assumed->arena);
	assumed->is_used = true;
	return assumed->zone;
}

const char *time_zones_describe(const struct assumed_zone *assumed)
{
	if (!assumed->is_used)
		return NULL;
	return arena_printf(assumed->arena, "timestamps without a time zone were read as %s (%s)",
			    assumed->zone->name,
			    assumed->is_configured ? "the cluster's tz setting" : "your time zone");
}

void time_zones_done(struct time_zones *offsets)
{
	vec_done(&offsets->runs);
	vec_done(&offsets->spans);
}

bool time_zones_offset(int64_t local_ms, int64_t at_ms, int64_t *offset_ms)
{
	int64_t offset = local_ms - at_ms;
	int64_t rounded =
		(offset + (offset < 0 ? -QUARTER_MS : QUARTER_MS) / 2) / QUARTER_MS * QUARTER_MS;
	if (llabs(offset - rounded) >= LATE_MS || llabs(rounded) > OFFSET_MAX)
		return false;
	*offset_ms = rounded;
	return true;
}

void time_zones_learn(struct time_zones *offsets, int64_t at_ms, int64_t offset_ms)
{
	struct offset_run *runs = offsets->runs.items;
	size_t index = offsets->runs.count;
	while (index > 0 && runs[index - 1].from_ms > at_ms)
		index--;
	/* Extend the run before or after it. */
	struct offset_run *before = index > 0 ? &runs[index - 1] : NULL;
	struct offset_run *behind = index < offsets->runs.count ? &runs[index] : NULL;
	offsets->spans.count = 0;
	if (before != NULL && (before->offset_ms == offset_ms || at_ms <= before->to_ms)) {
		before->to_ms = MAX(at_ms, before->to_ms);
		return;
	}
	if (behind != NULL && behind->offset_ms == offset_ms) {
		behind->from_ms = at_ms;
		return;
	}
	if (offsets->runs.count >= RUNS_MAX)
		return;
	vec_push(&offsets->runs, sizeof(*runs));
	runs = offsets->runs.items;
	memmove(&runs[index + 1], &runs[index], (offsets->runs.count - 1 - index) * sizeof(*runs));
	runs[index] = (struct offset_run){ at_ms, at_ms, offset_ms };
}

void time_zones_merge(struct time_zones *offsets, const struct time_zones *from)
{
	VEC_FOREACH (const struct offset_run, run, &from->runs) {
		time_zones_learn(offsets, run->from_ms, run->offset_ms);
		time_zones_learn(offsets, run->to_ms, run->offset_ms);
	}
}

/* How well a day fits as the beginning or end of summer time: all are Sundays, in Europe the last of March and October, in North America
 * the second of March and the first of November, elsewhere others. */
static int time_zones_fitness(const struct tm *day)
{
	bool last = day->tm_mday > 24;
	if (day->tm_wday != 0)
		return 0;
	if ((day->tm_mon == 2 || day->tm_mon == 9) && last)
		return 3;
	if ((day->tm_mon == 2 && day->tm_mday > 7 && day->tm_mday <= 14) ||
	    (day->tm_mon == 10 && day->tm_mday <= 7))
		return 2;
	return 1;
}

/* The time in seconds at which the offset changed between two runs. Europe changes at one in the morning UTC, most others at
 * two by their own time. */
static int64_t time_zones_change_between(const struct offset_run *before,
					 const struct offset_run *after)
{
	bool europe = before->offset_ms >= 0 && before->offset_ms <= 12 * QUARTER_MS;
	int64_t hour_s = europe ? 3600 : 2 * 3600 - before->offset_ms / 1000;
	int64_t best_s = (before->to_ms + after->from_ms) / 2000;
	int best = 0;
	/* In more than a year there was more than one change: look for the first. */
	int64_t until_s = MIN(after->from_ms / 1000, before->to_ms / 1000 + 366 * CLOCK_DAY_S);
	for (int64_t day_s = before->to_ms / 1000 / CLOCK_DAY_S * CLOCK_DAY_S; day_s <= until_s;
	     day_s += CLOCK_DAY_S) {
		struct tm day;
		time_t seconds = (time_t)day_s;
		int64_t at_s = day_s + hour_s;
		if (at_s <= before->to_ms / 1000 || at_s > until_s ||
		    gmtime_r(&seconds, &day) == NULL || time_zones_fitness(&day) <= best)
			continue;
		best = time_zones_fitness(&day);
		best_s = at_s;
	}
	return best_s;
}

const struct zone *time_zones_zone(struct time_zones *offsets)
{
	const struct offset_run *runs = offsets->runs.items;
	if (offsets->runs.count == 0)
		return NULL;
	for (size_t i = offsets->spans.count; i < offsets->runs.count; i++) {
		struct zone_span *span = vec_add(&offsets->spans, sizeof(*span));
		span->offset_s = (int32_t)(runs[i].offset_ms / 1000);
		span->since_s =
			i == 0 ? INT64_MIN : time_zones_change_between(&runs[i - 1], &runs[i]);
	}
	offsets->zone = (struct zone){
		.name = "",
		.spans = offsets->spans.items,
		.count = offsets->spans.count,
	};
	return &offsets->zone;
}
