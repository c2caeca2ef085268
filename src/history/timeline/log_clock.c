/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Completes log timestamps that lack a year or a time zone, or that have localized month names. */

#include "history/timeline/log_clock.h"

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/lines.h"
#include "base/map.h"
#include "base/num.h"
#include "history/timeline/log_line.h"

/* No zone is more than 14 hours from UTC. */
#define ZONE_MAX_MS ((int64_t)14 * 3600 * 1000)
/* Lines of a log can be out of order by this much. */
#define SLACK_MS ((int64_t)60 * 1000)

/* Whether the month in a line is Croatian: 1 it is, -1 it is not, 0 it could be either. */
static int log_clock_judge_month(struct slice line, bool seen[12])
{
	line = slice_trim_left(line, " \t");
	const struct slice name = slice_before(line, " ");
	int croatian = log_month_croatian(name.s, name.len);
	int other = log_month(name.s, name.len);
	if (croatian == 0)
		return -1;
	if (other == 0)
		return 1;
	const struct slice day = slice_trim_left(slice_skip(line, name.len), " ");
	/* There is no 31st of June or November. */
	if (slice_begins(day, "31") && (croatian == 6 || other == 11))
		return croatian == 6 ? -1 : 1;
	/* Polish has no "srp", and Czech no "lip". */
	seen[croatian - 1] = true;
	return seen[5] && seen[6] ? 1 : 0;
}

bool log_is_croatian(const char *text, size_t len, int64_t until_ms)
{
	struct log_line last = { .has_year = true };
	bool seen[12] = { false };
	LINES_FOREACH (whole, (struct slice){ text, len }) {
		struct log_line line;
		if (log_line_split(whole.s, whole.len, &line)) {
			int verdict = line.has_year ? -1 : log_clock_judge_month(whole, seen);
			if (verdict != 0)
				return verdict > 0;
			last = line;
		}
	}
	return !last.has_year && log_line_with_year(last.croatian_ms, until_ms) >
					 log_line_with_year(last.local_ms, until_ms);
}

/* Finds a time in seconds since 1970 that a line contains besides its own time, for the same moment. */
static bool log_clock_find_seconds(struct slice line, int64_t *seconds)
{
	/* The start of an operation, and the record of a failure. */
	static const char *const marks[][2] = {
		{ "call-id=\"-1\"", "last-rc-change=\"" },
		{ "Setting last-failure-", " -> " },
	};
	for (size_t i = 0; i < ARRAY_SIZE(marks); i++) {
		const struct slice rest = slice_after(slice_after(line, marks[i][0]), marks[i][1]);
		if (num_i64_bytes(rest.s, slice_digits(rest), 1, INT64_MAX / 1000, seconds))
			return true;
	}
	return false;
}

static int64_t log_clock_local_ms(const struct log_clock *clock, const struct log_line *line)
{
	int64_t local = clock->croatian ? line->croatian_ms : line->local_ms;
	return line->has_year ? local : log_line_with_year(local, clock->until_ms + ZONE_MAX_MS);
}

/* The file name of the input that a line of the scheduler reports as saved, or an empty piece. */
static struct slice log_clock_saved_input(struct slice line)
{
	static const char *const marks[] = { "Calculated ", "Input stored in", NULL };
	const struct slice rest = slice_after(line, "/pe-");
	if (rest.len == 0 || !slice_has_one_of(line, marks))
		return (struct slice){ "", 0 };
	return slice_trim_right(
		slice_before(slice_between(rest.s - strlen("pe-"), rest.s + rest.len), " "), "\r");
}

bool log_clock_match_inputs(const char *text, size_t len, const struct map *saved,
			    struct assumed_zone assumed, struct time_zones *offsets)
{
	char name[64] = "";
	int64_t found_ms = CLOCK_UNKNOWN;
	int64_t offset_ms = 0;
	LINES_FOREACH (whole, (struct slice){ text, len }) {
		const struct slice input = log_clock_saved_input(whole);
		struct log_line line;
		if (input.len == 0 || slice_is(input, name) ||
		    !log_line_split(whole.s, whole.len, &line))
			continue;
		if (line.has_zone)
			return true;
		/* An unchanged input is named again every 15 minutes, so the first line can be late. */
		const bool is_first = name[0] == '\0';
		snprintf(name, sizeof(name), "%.*s", (int)input.len, input.s);
		const size_t saved_s = map_get(saved, name);
		if (is_first || saved_s == MAP_NONE)
			continue;
		const int64_t at_ms = (int64_t)saved_s * 1000;
		const struct log_clock clock = { .until_ms = at_ms };
		/* The names are reused: the last line is that of the file. */
		if (time_zones_offset(log_clock_local_ms(&clock, &line), at_ms, &offset_ms))
			found_ms = at_ms;
	}
	if (found_ms == CLOCK_UNKNOWN)
		return false;
	if ((int64_t)zone_span_at(time_zones_use(&assumed), found_ms)->offset_s * 1000 != offset_ms)
		time_zones_learn(offsets, found_ms, offset_ms);
	return true;
}

/* This many times show the order of a log. Those without a year go back on New Year's Day, by nearly a year. */
#define TIMES_MAX 200
#define YEAR_MS   ((int64_t)300 * 24 * CLOCK_HOUR_MS)

static bool log_clock_is_reversed(struct slice rest)
{
	int64_t last_ms = 0;
	size_t back = 0;
	size_t forth = 0;
	for (size_t times = 0; rest.len > 0 && times < TIMES_MAX;) {
		const struct slice whole = lines_take(&rest);
		struct log_line line;
		if (log_line_split(whole.s, whole.len, &line)) {
			int64_t step_ms = times++ == 0 ? 0 : line.local_ms - last_ms;
			back += step_ms < 0 && step_ms > -YEAR_MS;
			forth += step_ms > 0;
			last_ms = line.local_ms;
		}
	}
	return back > 1 && back > 4 * forth;
}

const char *log_clock_order(const char *text, size_t len, struct arena *arena, size_t *reversed)
{
	struct slice rest = { text, len };
	*reversed = 0;
	if (!log_clock_is_reversed(rest))
		return text;
	char *ordered = arena_alloc(arena, len + 2); /* a newline and a NUL */
	char *room = ordered + len + (text[len - 1] != '\n');
	for (const char *entry = text; rest.len > 0; ++*reversed) {
		struct log_line line;
		lines_take(&rest);
		const struct slice next = slice_before(rest, "\n");
		/* The further lines of a message stay behind its first one. "-- Boot … --" stands by itself. */
		if (rest.len > 0 && !slice_begins(next, "-- ") &&
		    !log_line_split(next.s, next.len, &line))
			continue;
		if (rest.s[-1] != '\n')
			*--room = '\n';
		room -= rest.s - entry;
		memcpy(room, entry, (size_t)(rest.s - entry));
		entry = rest.s;
	}
	return ordered;
}

void log_clock_begin(struct log_clock *clock, const char *text, size_t len, int64_t until_ms,
		     const struct zone *known, struct assumed_zone *assumed)
{
	*clock = (struct log_clock){ .until_ms = until_ms,
				     .assumed = assumed,
				     .named_ms = CLOCK_UNKNOWN };
	clock->croatian = log_is_croatian(text, len, until_ms + ZONE_MAX_MS);
	LINES_FOREACH (whole, (struct slice){ text, len }) {
		struct log_line line;
		int64_t seconds;
		int64_t offset_ms;
		if (log_clock_find_seconds(whole, &seconds) &&
		    log_line_split(whole.s, whole.len, &line) &&
		    time_zones_offset(log_clock_local_ms(clock, &line), seconds * 1000, &offset_ms))
			time_zones_learn(&clock->offsets, seconds * 1000, offset_ms);
	}
	clock->zone = time_zones_zone(&clock->offsets);
	if (clock->zone == NULL)
		clock->zone = known;
}

void log_clock_done(struct log_clock *clock)
{
	time_zones_done(&clock->offsets);
	time_zones_done(&clock->named);
}

/* The hour in which summer time ends happens twice. In the second one the lines seem to go back. */
static bool log_clock_is_second_hour(const struct log_clock *clock, int64_t at_ms)
{
	int64_t back_ms = clock->last_ms - at_ms;
	return back_ms > SLACK_MS && back_ms < CLOCK_HOUR_MS + SLACK_MS &&
	       zone_span_at(clock->zone, at_ms) != zone_span_at(clock->zone, at_ms + CLOCK_HOUR_MS);
}

static void log_clock_learn_zone(struct log_clock *clock, int64_t at_ms, int64_t offset_ms)
{
	const bool is_first = clock->named_ms == CLOCK_UNKNOWN;
	if (!is_first && offset_ms != clock->named_offset_ms)
		time_zones_learn(&clock->named, clock->named_ms, clock->named_offset_ms);
	if (is_first || offset_ms != clock->named_offset_ms)
		time_zones_learn(&clock->named, at_ms, offset_ms);
	clock->named_ms = at_ms;
	clock->named_offset_ms = offset_ms;
}

void log_clock_share_zone(struct log_clock *clock, struct time_zones *offsets)
{
	if (clock->named_ms != CLOCK_UNKNOWN) {
		time_zones_learn(&clock->named, clock->named_ms, clock->named_offset_ms);
		time_zones_merge(offsets, &clock->named);
	} else if (offsets->runs.count == 0) {
		time_zones_merge(offsets, &clock->offsets);
	}
}

int64_t log_clock_next(struct log_clock *clock, const struct log_line *line)
{
	int64_t at_ms = log_clock_local_ms(clock, line);
	if (line->has_zone) {
		at_ms -= line->offset_ms;
	} else {
		if (clock->zone == NULL)
			clock->zone = time_zones_use(clock->assumed);
		at_ms = zone_instant(clock->zone, at_ms);
		at_ms += log_clock_is_second_hour(clock, at_ms) ? CLOCK_HOUR_MS : 0;
	}
	if (line->names_zone)
		log_clock_learn_zone(clock, at_ms, line->offset_ms);
	clock->last_ms = at_ms;
	return at_ms;
}
