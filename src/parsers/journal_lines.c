/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Filters the output of journalctl by the program that has logged each line. */

#include "parsers/journal_lines.h"

#include "base/bytes.h"
#include "base/lines.h"

/* "2026-03-01T10:00:00.123456+0000 lb1 haproxy[812]: ...", or without the process ID. */
static struct slice journal_lines_find_identifier(struct slice line)
{
	slice_take(&line, ' ');
	slice_take(&line, ' ');
	return slice_before(slice_before(line, ":"), "[");
}

void journal_lines_keep(struct bytes *text, const char *identifier)
{
	struct bytes kept = { 0 };
	LINES_FOREACH (line, slice_of_bytes(text)) {
		if (!slice_is(journal_lines_find_identifier(line), identifier))
			continue;
		bytes_append(&kept, line.s, line.len);
		bytes_append_string(&kept, "\n");
	}
	bytes_done(text);
	*text = kept;
}
