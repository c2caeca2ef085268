/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Comma separated values as RFC 4180 writes them, cut into records and cells as they arrive. A cell is
 * quoted only where it begins with a quote; inside, a quote is doubled and a line may end. Another character may separate
 * the cells: spreadsheets take semicolons and tabs, too. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/bytes.h"
#include "base/slice.h"

enum csv_state { CSV_CELL_START = 0, CSV_PLAIN, CSV_QUOTED, CSV_QUOTE_IN_QUOTED };

/* Cuts pieces of any size into records. Zero-initialise and set the separator to begin; csv_reader_done() ends it. */
struct csv_reader {
	char separator;
	bool quoting; /* false: each line is a record, whatever quotes it holds */
	enum csv_state state;
	bool handed_out; /* `held` was the last record and is over */
	struct bytes held; /* the start of a record whose end has not come */
	size_t lines; /* line ends so far */
};

struct csv_record {
	const char *text; /* without its line end; not NUL-terminated */
	size_t len;
	size_t line; /* the line it begins on, from 1 */
	bool quotes; /* it holds a quote sign */
	bool open; /* it ended inside a quoted cell (only from csv_reader_end()) */
};

/* Takes the next whole record from the front of [*data, end) and moves *data behind it. False where no
 * record ends in it: all of it is then kept for the next call. The record is valid until the next call
 * and while the piece is. */
bool csv_reader_next(struct csv_reader *reader, const char **data, const char *end,
		     struct csv_record *record);

/* The last record where its line end is missing, or false where nothing is left. */
bool csv_reader_end(struct csv_reader *reader, struct csv_record *record);

void csv_reader_done(struct csv_reader *reader);

/* The cells of a record: cell i ends at base + ends[i], and the next begins one byte behind. */
struct csv_cells {
	char separator;
	uint32_t *ends; /* room for `max` of them, given by the caller */
	size_t max;
	size_t count; /* how many the record has; only the first `max` are there */
	const char *base; /* the record, or `scratch` where it has quoted cells */
};

/* Cuts a record into its cells. Where one is quoted all are put, unquoted, into `scratch`; they are
 * valid until its next use. */
void csv_split(const struct csv_record *record, struct csv_cells *cells, struct bytes *scratch);

/* Cell `index`, below both count and max. */
static inline struct slice csv_cell(const struct csv_cells *cells, size_t index)
{
	size_t start = index == 0 ? 0 : cells->ends[index - 1] + (size_t)1;
	return (struct slice){ .s = cells->base + start, .len = cells->ends[index] - start };
}

/* Appends a cell, in quotes if it needs them between commas. */
void csv_append_cell(struct bytes *out, struct slice cell);
