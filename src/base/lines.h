/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the lines of a text in memory, without copying them:
 *
 *	LINES_FOREACH (line, slice_of("a\n\nb"))
 *		gets "a", "" and "b"
 *
 * A line ends at "\n", which is not part of it. The last line needs none, and no empty line follows
 * a final "\n". A "\r" or a NUL is an ordinary byte, so trim the line if the format allows CRLF.
 *
 * For a text that arrives in pieces, see bytes_take_line(). To cut a writable text into C strings,
 * use strsep(3). */

#pragma once

#include "base/slice.h"

/* Returns the first line, and moves `rest` to the next. Empty if nothing is left. */
static inline struct slice lines_take(struct slice *rest)
{
	return slice_take(rest, '\n');
}

/* The same for a loop: false if nothing is left. */
static inline bool lines_next(struct slice *rest, struct slice *line)
{
	const bool has_line = rest->len > 0;
	*line = lines_take(rest);
	return has_line;
}

/* Declares the slice `line`, which the body may change. The argument is a slice's initializer. */
#define LINES_FOREACH(line, ...) \
	for (struct slice line##_rest = __VA_ARGS__, line; lines_next(&line##_rest, &line);)

/* Whether the line that was just taken from `rest` had its "\n". A truncated file's last has none. */
static inline bool lines_is_complete(struct slice line, struct slice rest)
{
	return (size_t)(rest.s - line.s) > line.len;
}

/* The start of the second line of a C string, or its terminating NUL. */
static inline const char *lines_skip(const char *text)
{
	text += strcspn(text, "\n");
	return text + (*text == '\n');
}
