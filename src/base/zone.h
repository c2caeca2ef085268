/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A time zone as a list of its offsets, so that times of several zones are shown and read in one process,
 * which has but one TZ. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

struct arena;

struct zone_span {
	int64_t since_s; /* since 1970 UTC; of the first: before all times */
	int32_t offset_s; /* of the local time, east of UTC */
	char name[8]; /* "CET", "+0530" */
};

struct zone {
	const char *name; /* "Europe/Berlin" */
	const struct zone_span *spans; /* at least one, the earliest first */
	size_t count;
};

extern const struct zone zone_utc;

/* Reads a zone of the machine's time zone database into `arena`, or NULL with `err`: a name that it does not
 * have. "UTC" needs no database. Its offsets are those of the years 2000 to 2050; what is before or after has
 * that of the first or last. */
const struct zone *zone_read(const char *name, struct arena *arena, struct error *err);

/* The user's zone: that of TZ, else of the machine. If it has no name, it is called by its abbreviations: "CET/CEST". */
const struct zone *zone_of_user(struct arena *arena);

/* The offset that holds at a time. */
const struct zone_span *zone_span_at(const struct zone *zone, int64_t wall_ms);

/* The instant of a local time, given as if it were UTC. Of an hour that occurs twice the first; of one that is
 * left out the instant as far behind the change. */
int64_t zone_instant(const struct zone *zone, int64_t local_ms);
