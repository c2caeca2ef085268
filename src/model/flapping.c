/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Counts recent failures to decide whether something is flapping. */

#include "model/flapping.h"

#include <string.h>
#include <sys/param.h>

#include "base/clock.h"

/* How long a failure can take to be noticed. */
#define LATE_MS 5000

static const struct {
	size_t failures;
	int64_t window_ms;
	int64_t quiet_ms;
} limits[] = {
	[FLAPPING_OUTAGES] = { FLAPPING_FAILURES, FLAPPING_WINDOW_MS, FLAPPING_WINDOW_MS },
	[FLAPPING_CHANGES] = { 2 * FLAPPING_FAILURES, FLAPPING_WINDOW_MS, FLAPPING_WINDOW_MS },
	[FLAPPING_DROPS] = { 2, 30000, 60000 },
	[FLAPPING_PROBES] = { 2, 15000, 15000 },
	/* One restart can cause two: when the server stops, and when it returns. */
	[FLAPPING_INTERMITTENT_FAILURES] = { 3, 60000, 10000 },
	[FLAPPING_ALERTS] = { FLAPPING_FAILURES, CLOCK_HOUR_MS, CLOCK_HOUR_MS },
};

void flapping_add(struct flapping *f, int64_t now_ms)
{
	if (f->count == FLAPPING_KEPT) {
		f->count--;
		memmove(f->at_ms, f->at_ms + 1, f->count * sizeof(*f->at_ms));
	}
	f->at_ms[f->count++] = now_ms;
}

void flapping_prolong(struct flapping *f, int64_t now_ms)
{
	f->count = MAX(f->count, 1);
	f->at_ms[f->count - 1] = now_ms;
}

int64_t flapping_last_ms(const struct flapping *f)
{
	return f->count == 0 ? -1 : f->at_ms[f->count - 1];
}

/* The index of the first failure after the last quiet period. */
static size_t flapping_find_start(const struct flapping *f, enum flapping_kind kind, int64_t now_ms)
{
	size_t start = f->count;
	int64_t next_ms = now_ms;
	while (start > 0 && f->at_ms[start - 1] >= next_ms - limits[kind].quiet_ms)
		next_ms = f->at_ms[--start];
	return start;
}

size_t flapping_count(const struct flapping *f, enum flapping_kind kind, int64_t now_ms)
{
	size_t count = 0;
	for (size_t i = flapping_find_start(f, kind, now_ms); i < f->count; i++)
		count += f->at_ms[i] >= now_ms - limits[kind].window_ms;
	return count;
}

bool flapping_is_frequent(const struct flapping *f, enum flapping_kind kind, int64_t now_ms)
{
	return flapping_count(f, kind, now_ms) >= limits[kind].failures;
}

bool flapping_holds(const struct flapping *f, enum flapping_kind kind, int64_t now_ms)
{
	const size_t more = limits[kind].failures - 1;
	for (size_t i = flapping_find_start(f, kind, now_ms); i + more < f->count; i++) {
		if (f->at_ms[i] >= f->at_ms[i + more] - limits[kind].window_ms)
			return true;
	}
	return false;
}

int64_t flapping_pace_ms(const struct flapping *f, enum flapping_kind kind)
{
	const size_t start = flapping_find_start(f, kind, flapping_last_ms(f));
	int64_t pace_ms = 0;
	for (size_t i = MAX(start + 3, f->count) - 2; i < f->count; i++)
		pace_ms = MAX(pace_ms, f->at_ms[i] - f->at_ms[i - 1]);
	return pace_ms;
}

bool flapping_is_active(const struct flapping *f, enum flapping_kind kind, int64_t now_ms)
{
	return flapping_holds(f, kind, now_ms) &&
	       now_ms - flapping_last_ms(f) <= 2 * flapping_pace_ms(f, kind) + LATE_MS;
}
