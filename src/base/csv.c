/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/csv.h"

#include <string.h>

/* Looks for the end of the record from `p` on, in the state that the reader is in. Returns the line end,
 * or NULL where it is not there; the state is then that at `end`. */
static const char *find_end(struct csv_reader *reader, const char *p, const char *end)
{
	if (!reader->quoting)
		return p == end ? NULL : memchr(p, '\n', (size_t)(end - p));

	enum csv_state state = reader->state;
	for (; p < end; p++) {
		if (state == CSV_QUOTED) {
			p = memchr(p, '"', (size_t)(end - p));
			if (p == NULL)
				break;
			state = CSV_QUOTE_IN_QUOTED;
		} else if (*p == '\n') {
			reader->state = CSV_CELL_START;
			return p;
		} else if (*p == reader->separator) {
			state = CSV_CELL_START;
		} else if (*p == '"' && state != CSV_PLAIN) {
			state = CSV_QUOTED;
		} else {
			state = CSV_PLAIN;
		}
	}
	reader->state = state;
	return NULL;
}

/* Fills in a record of [text, end) and counts its lines; `ended` where a line end was there. */
static void set_record(struct csv_reader *reader, struct csv_record *record, const char *text,
		       const char *end, bool quotes, bool ended)
{
	record->line = reader->lines + 1;
	record->open = false;
	record->quotes = quotes;
	if (quotes) {
		for (const char *p = text; (p = memchr(p, '\n', (size_t)(end - p))) != NULL; p++)
			reader->lines++;
	}
	if (ended)
		reader->lines++;
	while (end > text && end[-1] == '\r')
		end--;
	record->text = text;
	record->len = (size_t)(end - text);
}

bool csv_reader_next(struct csv_reader *reader, const char **data, const char *end,
		     struct csv_record *record)
{
	const char *start = *data;
	if (reader->handed_out) {
		bytes_reset(&reader->held);
		reader->handed_out = false;
	}
	if (start == end)
		return false;

	/* Nearly every record is whole in its piece and without a quote. */
	if (reader->held.len == 0) {
		const char *line_end = memchr(start, '\n', (size_t)(end - start));
		bool quotes = line_end != NULL && line_end > start &&
			      memchr(start, '"', (size_t)(line_end - start)) != NULL;
		if (line_end != NULL && quotes)
			line_end = find_end(reader, start, end);
		if (line_end != NULL) {
			set_record(reader, record, start, line_end, quotes, true);
			*data = line_end + 1;
			return true;
		}
		if (!quotes)
			find_end(reader, start, end);
		bytes_append(&reader->held, start, (size_t)(end - start));
		*data = end;
		return false;
	}

	const char *line_end = find_end(reader, start, end);
	bytes_append(&reader->held, start, (size_t)((line_end == NULL ? end : line_end) - start));
	*data = line_end == NULL ? end : line_end + 1;
	if (line_end == NULL)
		return false;
	const char *held = reader->held.data;
	size_t len = reader->held.len;
	set_record(reader, record, held, held + len, memchr(held, '"', len) != NULL, true);
	reader->handed_out = true;
	return true;
}

bool csv_reader_end(struct csv_reader *reader, struct csv_record *record)
{
	if (reader->handed_out || reader->held.len == 0)
		return false;
	const char *held = reader->held.data;
	size_t len = reader->held.len;
	set_record(reader, record, held, held + len, memchr(held, '"', len) != NULL, false);
	record->open = reader->state == CSV_QUOTED;
	reader->handed_out = true;
	return true;
}

void csv_reader_done(struct csv_reader *reader)
{
	bytes_done(&reader->held);
}

static void add_end(struct csv_cells *cells, size_t end)
{
	if (cells->count < cells->max)
		cells->ends[cells->count] = (uint32_t)end;
	cells->count++;
}

/* A bit for each of the eight bytes at `text` that is the separator; the first one has the lowest. */
static unsigned csv_find_separators(const char *text, char separator)
{
	const uint64_t each = UINT64_C(0x0101010101010101);
	const uint64_t word = bytes_word(text, 8) ^ each * (unsigned char)separator;
	const uint64_t zeros = ~(((word & each * 0x7F) + each * 0x7F) | word) & each * 0x80;
	return (unsigned)((zeros >> 7) * UINT64_C(0x0102040810204080) >> 56);
}

/* Writes the places of the separators among the four bytes from `at` on, and returns their number.
 * It always overwrites four `ends`, which takes a single instruction. */
static size_t csv_note_separators(uint32_t *ends, unsigned bits, size_t at)
{
	static const uint32_t places[16][4] = {
		{ 0 },    { 0 },       { 1 },       { 0, 1 },       { 2 },    { 0, 2 },
		{ 1, 2 }, { 0, 1, 2 }, { 3 },       { 0, 3 },       { 1, 3 }, { 0, 1, 3 },
		{ 2, 3 }, { 0, 2, 3 }, { 1, 2, 3 }, { 0, 1, 2, 3 },
	};
	static const uint8_t counts[16] = { 0, 1, 1, 2, 1, 2, 2, 3, 1, 2, 2, 3, 2, 3, 3, 4 };
	for (size_t i = 0; i < 4; i++)
		ends[i] = (uint32_t)at + places[bits][i];
	return counts[bits];
}

/* Most bytes of a record are commas and digits, in no order that a branch could learn. */
static void split_plain(const struct csv_record *record, struct csv_cells *cells)
{
	const char *text = record->text;
	const char separator = cells->separator;
	size_t len = record->len;
	size_t at = 0;
	uint32_t *ends = cells->ends;
	size_t count = 0;
	for (; len - at >= 8 && count + 8 <= cells->max; at += 8) {
		const unsigned bits = csv_find_separators(text + at, separator);
		count += csv_note_separators(ends + count, bits & 15, at);
		count += csv_note_separators(ends + count, bits >> 4, at + 4);
	}
	cells->count = count;
	for (; at < len; at++) {
		if (text[at] == separator)
			add_end(cells, at);
	}
	add_end(cells, len);
	cells->base = text;
}

/* Takes the quoted cell that begins at `p` into `scratch`; returns where the cell ends. What stands
 * behind the closing quote belongs to the cell, as most readers of the format have it. */
static const char *unquote(const char *p, const char *end, char separator, struct bytes *scratch)
{
	for (p++; p < end; p++) {
		const char *quote = memchr(p, '"', (size_t)(end - p));
		bytes_append(scratch, p, (size_t)((quote == NULL ? end : quote) - p));
		if (quote == NULL)
			return end;
		p = quote + 1;
		if (p == end || *p != '"')
			break;
		bytes_append(scratch, "\"", 1);
	}
	const char *comma = p < end ? memchr(p, separator, (size_t)(end - p)) : NULL;
	const char *cell_end = comma == NULL ? end : comma;
	bytes_append(scratch, p, (size_t)(cell_end - p));
	return cell_end;
}

static void split_quoted(const struct csv_record *record, struct csv_cells *cells,
			 struct bytes *scratch)
{
	const char *end = record->text + record->len;
	const char separator = cells->separator;
	for (const char *p = record->text;; p++) {
		if (p < end && *p == '"') {
			p = unquote(p, end, separator, scratch);
		} else {
			const char *comma =
				p < end ? memchr(p, separator, (size_t)(end - p)) : NULL;
			const char *cell_end = comma == NULL ? end : comma;
			bytes_append(scratch, p, (size_t)(cell_end - p));
			p = cell_end;
		}
		add_end(cells, scratch->len);
		bytes_append(scratch, ",", 1);
		if (p == end)
			break;
	}
	cells->base = scratch->data;
}

void csv_split(const struct csv_record *record, struct csv_cells *cells, struct bytes *scratch)
{
	cells->count = 0;
	bytes_reset(scratch);
	if (record->quotes)
		split_quoted(record, cells, scratch);
	else
		split_plain(record, cells);
}

void csv_append_cell(struct bytes *out, struct slice cell)
{
	bool needs_quotes = false;
	for (size_t i = 0; i < cell.len; i++)
		needs_quotes = needs_quotes || strchr(",\"\r\n", cell.s[i]) != NULL;
	bytes_append(out, "\"", needs_quotes);
	for (size_t i = 0; i < cell.len; i++) {
		bytes_append(out, "\"", cell.s[i] == '"');
		bytes_append(out, cell.s + i, 1);
	}
	bytes_append(out, "\"", needs_quotes);
}
