/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Splits a line of a log into its parts: of Pacemaker's own log, corosync's, syslog and the journal, of all versions. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/slice.h"

struct arena;

enum log_level {
	LOG_UNMARKED = 0,
	LOG_ROUTINE, /* debug to notice */
	LOG_WARNS,
	LOG_FAILS, /* error and worse */
};

/* The level with this name, whatever the case of its letters. */
enum log_level log_level_named(struct slice word);

struct log_line {
	int64_t local_ms; /* as if it were UTC; in 1972 if the line has no year, and in 1970 if it has the day of the year */
	int64_t croatian_ms; /* local_ms in Croatian, where "lip" is June and not July as in Polish; else the same */
	int64_t offset_ms; /* if has_zone */
	enum log_level level;
	bool has_year;
	bool has_fraction; /* the time has parts of a second */
	bool has_zone;
	bool names_zone; /* … of the machine: UTC may be only the reader's choice */
	struct slice host; /* empty: unknown */
	struct slice program; /* "crmd", "haproxy" …; "pacemaker": any of its daemons */
	struct slice text; /* the message alone */
	struct slice details; /* the text that Pacemaker writes after " | " */
};

/* Whether a text begins like a pattern, in which each "{}" or "{-}" stands for any text up to what follows it, or to its end. `parts` gets
 * the texts of "{}". */
bool log_match(struct slice text, const char *pattern, struct slice *parts);

/* The name that a daemon of Pacemaker has today: "pacemaker-controld" for "crmd". Returns any other program as it is. */
struct slice log_daemon(struct slice program);

/* The results of operations that are no errors, as Pacemaker logs them. Ends with NULL. */
extern const char *const log_results[];

/* False if the line has no time, or no message. */
bool log_line_split(const char *line, size_t len, struct log_line *out);

/* The same for a line that begins with its program, or else with its level or message. Leaves the time and the host as they are. */
bool log_line_split_message(struct slice message, bool has_program, struct log_line *out);

/* Whether a line logs an HTTP request, whose words are the client's. */
static inline bool log_line_is_request(const struct log_line *line)
{
	return slice_has(line->text, " HTTP/") || slice_has(line->text, "<BADREQ>");
}

/* Finds the year of a time without one: the last year in which it is not later than `until_ms`. Returns the time in that year. */
int64_t log_line_with_year(int64_t local_ms, int64_t until_ms);

/* The number of a month, or 0. Its name is English, or in the language of the person who read the journal. */
int log_month(const char *s, size_t len);

/* The same for Croatian. */
int log_month_croatian(const char *s, size_t len);

/* Removes the place in corosync's source from a message, "[KNET ] totemknet.c:772 link: host: 2 …", so that it reads as without the options
 * fileline and function_name of corosync's section "logging". */
void log_corosync_drop_location(struct log_line *line, struct arena *arena);

/* Joins lines of logs that were wrapped by mail programs, or by terminals from which they were copied. Pure. */
struct log_wrap {
	size_t width; /* 0: not at all */
	bool within_words; /* also within words, as terminals do */
};

struct log_wrap log_wrap_find(const char *text, size_t len);

/* Whether `next` is the rest of a line that was wrapped after `last` bytes. `so_far` is what has been joined. */
bool log_wrap_continues(const struct log_wrap *wrap, struct slice so_far, size_t last,
			struct slice next);

/* Takes a line from `rest`, with its continuation lines; if it has any, the result is in the arena.
 * `*lines` gets the number of lines that were taken. */
struct slice log_wrap_join(const struct log_wrap *wrap, struct slice *rest, struct arena *arena,
			   size_t *lines);
