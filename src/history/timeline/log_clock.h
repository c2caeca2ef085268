/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the time of each line of a log: most have neither a year nor a zone, and some have months in a language that must be found out. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "history/clocks/time_zones.h"

struct arena;
struct log_line;
struct map;

struct log_clock {
	bool croatian;
	int64_t until_ms; /* no line is later: this gives the year */
	struct time_zones offsets; /* as far as the log itself shows them */
	const struct zone *zone; /* of lines without one; NULL: `assumed` */
	struct assumed_zone *assumed;
	struct time_zones named; /* by its lines so far, but for the last ones with one offset */
	int64_t named_ms; /* of the last line that named its zone; CLOCK_UNKNOWN: none did */
	int64_t named_offset_ms;
	int64_t last_ms; /* of the line before */
};

/* Reads a whole log. `known` is the zone if the log does not show it, and may be NULL; the last resort is `assumed`. */
void log_clock_begin(struct log_clock *clock, const char *text, size_t len, int64_t until_ms,
		     const struct zone *known, struct assumed_zone *assumed);
void log_clock_done(struct log_clock *clock);

int64_t log_clock_next(struct log_clock *clock, const struct log_line *line);

/* After the last line, adds what the log shows of its zone to `offsets`, for the other logs of the machine. */
void log_clock_share_zone(struct log_clock *clock, struct time_zones *offsets);

/* Finds the zone of a log by the lines in which the scheduler names the input that it has just saved. `saved` has the time of each input
 * in seconds, by its file name. Adds the zone to `offsets`, unless `assumed` fits or the lines have one. False: the log has no such line. */
bool log_clock_match_inputs(const char *text, size_t len, const struct map *saved,
			    struct assumed_zone assumed, struct time_zones *offsets);

/* Returns the lines of a log with the oldest first: `journalctl --reverse` and web pages write the newest first. `*reversed` gets the number of
 * its lines, or 0 if `text` is in order, which is returned then. */
const char *log_clock_order(const char *text, size_t len, struct arena *arena, size_t *reversed);

/* Whether the months of a log are Croatian, so that croatian_ms of its lines is right. This follows from other months in the log, from days
 * that a month does not have, or else from the last line, which is not later than `until_ms`, and mostly not much earlier. */
bool log_is_croatian(const char *text, size_t len, int64_t until_ms);
