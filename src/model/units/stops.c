/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tracks deliberate stops of a unit or container, and detects when they recur. */

#include "model/units/stops.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/lines.h"
#include "base/num.h"

/* Two stops this close together are no maintenance. */
#define QUICK_MS INT64_C(20000)

/* How long a stop can take to be logged and read. */
#define LATE_MS INT64_C(5000)

/* The intervals of a schedule differ by at most this fraction. */
#define JITTER_PARTS 5

void stops_add(struct stops *stops, int64_t at_ms)
{
	memmove(stops->at_ms + 1, stops->at_ms, (STOPS_KEPT - 1) * sizeof(*stops->at_ms));
	stops->at_ms[0] = at_ms;
	stops->count = MIN(stops->count + 1, STOPS_KEPT);
}

static bool stops_read_seconds(const char *text, int64_t *at_ms)
{
	int64_t seconds;
	if (!num_i64_bytes(text, strspn(text, "0123456789"), 1, CLOCK_END_MS / 1000, &seconds))
		return false;
	*at_ms = seconds * 1000;
	return true;
}

struct stops stops_read_journal(const char *text)
{
	struct stops stops = { .count = 0 };
	for (const char *line = text; *line != '\0'; line = lines_skip(line)) {
		int64_t at_ms;
		if (stops_read_seconds(line, &at_ms))
			stops_add(&stops, at_ms);
	}
	return stops;
}

bool stops_recur(const struct stops *stops, int64_t now_ms)
{
	if (stops->count < 2)
		return false;
	const int64_t apart_ms = stops->at_ms[0] - stops->at_ms[1];
	const int64_t age_ms = now_ms - stops->at_ms[0];
	if (apart_ms <= QUICK_MS)
		return apart_ms >= 0 && age_ms <= 2 * apart_ms + LATE_MS;
	const int64_t jitter_ms = apart_ms / JITTER_PARTS;
	return stops->count > 2 &&
	       llabs(stops->at_ms[1] - stops->at_ms[2] - apart_ms) <= jitter_ms &&
	       age_ms <= apart_ms + jitter_ms;
}

const char *stops_pace_text(const struct stops *stops, struct arena *arena)
{
	const int64_t apart_ms = stops->at_ms[0] - stops->at_ms[1];
	return arena_printf(arena, "about every %s", CLOCK_DURATION(MAX(apart_ms, 1000)));
}
