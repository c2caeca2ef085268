/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Computes how old a recording's segment files are, to decide when to delete them. It relies on the
 * monotonic clock, so that a jump of the wall clock cannot expire them early. */

#include "history/recording/age.h"

#include <sys/param.h>

#include "base/clock.h"

/* Only this much of a segment's end is searched for its last record. */
#define TAIL_BYTES ((uint64_t)32 << 10)

/* Finds the latest time in the rest of a segment. False if its end has no record. */
static bool age_find_last(struct scanner *scanner, uint64_t size, struct record_time *last)
{
	struct record record;
	bool has_end = scanner->at + TAIL_BYTES >= size;
	if (!has_end)
		scanner->at = size - TAIL_BYTES;
	for (enum scanner_found found; (found = scanner_next(scanner, &record)) != SCANNER_END;) {
		if (found != SCANNER_RECORD)
			continue;
		has_end = true;
		if (record_time_of(&record).mono_ms > last->mono_ms)
			*last = record_time_of(&record);
	}
	return has_end;
}

/* Across a reboot, at least the new uptime has passed. The wall clock has to agree, because the
 * recording may have moved to another host. */
static int64_t age_between_ms(struct record_time from, struct record_time to)
{
	const int64_t mono_ms = to.mono_ms >= from.mono_ms ? to.mono_ms - from.mono_ms : to.mono_ms;
	return MAX(MIN(mono_ms, to.wall_ms - from.wall_ms), 0);
}

int64_t age_step_back(struct age_walk *walk, const struct scanner_input *segment, uint64_t size)
{
	struct scanner scanner;
	struct record begin;
	int64_t age_ms = walk->age_ms;
	/* An imported segment has no monotonic times. It ends where the next one begins, as does
	 * one that is damaged. */
	if (scanner_begin(&scanner, segment, NULL) &&
	    scanner_next(&scanner, &begin) == SCANNER_RECORD) {
		const struct record_time first = record_time_of(&begin);
		struct record_time last = first;
		const bool has_end = age_find_last(&scanner, size, &last) && last.mono_ms > 0;
		walk->age_ms += age_between_ms(last, walk->at);
		if (has_end)
			age_ms = walk->age_ms;
		walk->age_ms += MIN(last.mono_ms - first.mono_ms, CLOCK_DAY_MS);
		walk->at = first;
	}
	scanner_trim(&scanner);
	return age_ms;
}
