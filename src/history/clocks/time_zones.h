/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the zone of times without one, from moments that are recorded both as a local time and in seconds since 1970. Between two moments
 * with different offsets summer time has begun or ended. Without such moments, a zone is assumed. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/vec.h"
#include "base/zone.h"

/* Zero-initialise. */
struct time_zones {
	struct vec runs; /* struct offset_run, by time: times with one offset */
	struct vec spans; /* struct zone_span, made of them */
	struct zone zone;
};

/* The zone of times for which the data shows none. */
struct assumed_zone {
	const struct zone *zone; /* NULL until it is used, unless it is the cluster's */
	bool is_configured; /* the cluster's `tz`, else the user's zone */
	bool is_used; /* a time was read in it, so the output must name it */
	struct arena *arena; /* for the user's zone */
};

/* `configured` is borrowed; NULL: the cluster has no zone. */
struct assumed_zone time_zones_assume(const struct zone *configured, struct arena *arena);

/* Returns the zone, and notes that it is used. */
const struct zone *time_zones_use(struct assumed_zone *assumed);

/* A sentence that names the zone, in its arena; NULL: it was not used. */
const char *time_zones_describe(const struct assumed_zone *assumed);

void time_zones_done(struct time_zones *offsets);

/* Finds the offset from UTC of a clock that shows `local_ms` at `at_ms`, rounded to a quarter of an hour. False if no time
 * zone explains the difference. */
bool time_zones_offset(int64_t local_ms, int64_t at_ms, int64_t *offset_ms);

/* Notes that local time was this far ahead of UTC at that moment. */
void time_zones_learn(struct time_zones *offsets, int64_t at_ms, int64_t offset_ms);

void time_zones_merge(struct time_zones *offsets, const struct time_zones *from);

/* The zone, valid until more is learned; NULL: unknown. */
const struct zone *time_zones_zone(struct time_zones *offsets);
