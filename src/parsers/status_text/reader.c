/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Helpers that the parsers of a text status share to copy strings and read times. */

#include "parsers/status_text/reader.h"

#include <ctype.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/intern.h"

const char *status_text_reader_copy(struct status_reader *reader, struct slice span)
{
	span = slice_trim_right(span, " ");
	return span.len == 0 ? NULL : intern_bytes(reader->intern, span.s, span.len);
}

struct stamp status_text_reader_time(struct status_reader *reader, struct slice span)
{
	struct stamp stamp = { .text = status_text_reader_copy(reader, span) };
	const size_t day = strlen("Tue Nov ");
	/* Restores the padding of ctime(3), which the entry has lost. */
	if (stamp.text != NULL && strlen(stamp.text) == strlen("Tue Nov 3 04:02:00 2026") &&
	    isalpha((unsigned char)stamp.text[0]))
		stamp.text = arena_printf(reader->arena, "%.*s %s", (int)day, stamp.text,
					  stamp.text + day);
	if (!clock_parse(stamp.text, reader->zone, &stamp.ms))
		stamp.ms = CLOCK_UNKNOWN;
	return stamp;
}
