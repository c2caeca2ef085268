/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Joins lines of logs that a mail program or a terminal has wrapped. */

#include <ctype.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/lines.h"
#include "history/timeline/log_line.h"

/* Lines are wrapped at a width between these, and logs have longer ones. */
#define WIDTH_MIN 60
#define WIDTH_MAX 132
/* This many lines show whether a log was wrapped. */
#define LINES_MAX 400

/* As lines_take(), without carriage returns at the end. */
static struct slice log_wrap_next_line(struct slice *rest)
{
	return slice_trim_right(lines_take(rest), "\r");
}

/* Whether a line was copied from a terminal with the log: "[root@node1 ~]# exit", "lines 1-3/3 (END)", and "[...]" for
 * omitted lines. */
static bool log_wrap_is_terminal(struct slice line)
{
	line = slice_trim_right(line, " ");
	for (size_t i = 0; i < line.len; i++) {
		bool sign = line.s[i] == '#' || line.s[i] == '$';
		if (!sign || (i + 1 < line.len && line.s[i + 1] != ' '))
			continue;
		/* "root@node1:~# " has its host in the first word. */
		const char *blank = memchr(line.s, ' ', i);
		size_t word = blank == NULL ? i : (size_t)(blank - line.s);
		return i == 0 || (line.s[i - 1] != ' ' && memchr(line.s, '@', word) != NULL);
	}
	return slice_ends(line, "(END)") || slice_begins(line, "[...") || slice_is(line, "...") ||
	       (slice_begins(line, "lines ") && line.len > 6 && isdigit((unsigned char)line.s[6]));
}

/* Whether a line is the rest of the one before: it has no time. The first part may consist of a time and host alone. */
static bool log_wrap_is_rest(struct slice line)
{
	struct log_line split = { .has_year = false };
	return line.len > 0 && *line.s != '-' && !log_line_split(line.s, line.len, &split) &&
	       split.host.len == 0 && !log_wrap_is_terminal(line);
}

/* Whether a line ends with a result: only details can follow that, "(REASON)" and "| rc=0". */
static bool log_wrap_is_whole(struct slice line, struct slice next)
{
	next = slice_trim_left(next, " ");
	if (next.len > 0 && strchr("(|,;", *next.s) != NULL)
		return false;
	for (size_t i = 0; log_results[i] != NULL; i++) {
		struct slice before = line;
		if (!slice_ends(line, log_results[i]))
			continue;
		before.len -= strlen(log_results[i]);
		if (slice_ends(before, ": ") || slice_ends(before, ") "))
			return true;
	}
	return slice_ends(line, " is now member") || slice_ends(line, " is now lost");
}

/* Whether a line of this length had no room for the first word of the next one. */
static bool log_wrap_is_full(size_t len, struct slice next, size_t width)
{
	size_t word = slice_before(next, " ").len;
	return len == width || (word > 0 && len + 1 + word > width);
}

struct log_wrap log_wrap_find(const char *text, size_t len)
{
	const struct log_wrap none = { .width = 0 };
	struct slice all = { text, len };
	struct slice unsampled = all;
	size_t width = 0;
	size_t rests = 0;
	size_t shorter = 0;
	for (size_t i = 0; i < LINES_MAX && unsampled.len > 0; i++) {
		struct slice line = log_wrap_next_line(&unsampled);
		width = MAX(line.len, width);
		if (width > WIDTH_MAX)
			return none;
	}
	while (all.len > unsampled.len && width >= WIDTH_MIN) {
		struct slice line = log_wrap_next_line(&all);
		struct slice ahead = all;
		struct slice next = log_wrap_next_line(&ahead);
		/* journalctl indents the further lines of a message. */
		bool rest =
			log_wrap_is_rest(next) && *next.s != '\t' && !log_wrap_is_whole(line, next);
		bool full = rest && log_wrap_is_full(line.len, next, width);
		if (rest && !full && *next.s != ' ')
			return none;
		rests += full;
		shorter += full && line.len < width;
	}
	return rests > 0 ? (struct log_wrap){ width, rests > 1 && shorter == 0 } : none;
}

bool log_wrap_continues(const struct log_wrap *wrap, struct slice so_far, size_t last,
			struct slice next)
{
	return log_wrap_is_rest(next) && log_wrap_is_full(last, next, wrap->width) &&
	       !log_wrap_is_whole(so_far, next);
}

struct slice log_wrap_join(const struct log_wrap *wrap, struct slice *rest, struct arena *arena,
			   size_t *lines)
{
	struct slice line = log_wrap_next_line(rest);
	struct slice so_far = line;
	struct bytes joined = { 0 };
	size_t last = line.len;
	*lines = 1;
	for (struct slice ahead = *rest; wrap->width > 0; *rest = ahead) {
		struct slice more = log_wrap_next_line(&ahead);
		if (!log_wrap_continues(wrap, so_far, last, more))
			break;
		if (joined.len == 0)
			bytes_append(&joined, line.s, line.len);
		if (!wrap->within_words)
			bytes_append(&joined, " ", 1);
		bytes_append(&joined, more.s, more.len);
		so_far = slice_of_bytes(&joined);
		last = more.len;
		++*lines;
	}
	if (joined.len > 0)
		so_far.s = arena_strndup(arena, joined.data, joined.len);
	bytes_done(&joined);
	return so_far;
}
