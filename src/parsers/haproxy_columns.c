/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recovers HAProxy's CSV statistics from text that was aligned with `column -t`. */

#include "parsers/haproxy_columns.h"

#include <ctype.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "base/csv.h"
#include "base/lines.h"
#include "base/mem.h"
#include "base/text.h"
#include "parsers/haproxy_table.h"

#define NONE SIZE_MAX

/* What column(1) puts between two cells. A cell may have single blanks. */
#define GAP 2

struct columns_cells {
	struct slice items[HAPROXY_CELLS_MAX];
	size_t count;
};

struct columns_table {
	struct columns_cells header;
	const char *header_line;
	bool is_aligned; /* the header's positions are those of the cells */
	bool has_gaps; /* empty cells have kept their place */
	bool has_names_first;
	bool has_agent; /* agent_status has the same words as check_status */
	size_t status; /* columns, or NONE */
	size_t check;
	struct columns_cells cells; /* of a line, in order */
	struct slice row[HAPROXY_CELLS_MAX]; /* by column */
};

/* Takes a line, without the blanks at its end. */
static struct slice haproxy_columns_next_line(struct slice *rest)
{
	return slice_trim_right(lines_take(rest), SLICE_WHITESPACE);
}

/* Cuts a line at each run of at least `gap` blanks. */
static void haproxy_columns_split(struct slice line, size_t gap, struct columns_cells *out)
{
	size_t blanks = gap;
	out->count = 0;
	for (const char *at = line.s; at < line.s + line.len; at++) {
		if (*at == ' ') {
			blanks++;
			continue;
		}
		if (blanks >= gap && out->count < HAPROXY_CELLS_MAX - 1)
			out->items[out->count++].s = at;
		struct slice *cell = &out->items[out->count - 1];
		cell->len = (size_t)(at + 1 - cell->s);
		blanks = 0;
	}
}

static size_t haproxy_columns_find(const struct columns_cells *header, const char *name)
{
	for (size_t i = 0; i < header->count; i++) {
		if (haproxy_table_is_heading(header->items[i], name))
			return i;
	}
	return NONE;
}

/* False if the line is no header. */
static bool haproxy_columns_split_header(struct slice line, struct columns_cells *header,
					 bool *is_aligned)
{
	if (memchr(line.s, ',', line.len) != NULL ||
	    (memmem(line.s, line.len, "xname ", 6) == NULL &&
	     memmem(line.s, line.len, "XNAME ", 6) == NULL))
		return false;
	haproxy_columns_split(line, GAP, header);
	*is_aligned = haproxy_columns_find(header, "svname") != NONE;
	if (!*is_aligned)
		haproxy_columns_split(line, 1, header);
	/* With a column of its own, the "#" has moved each heading to the right. */
	if (header->count > 0 && header->items[0].len == 1 && header->items[0].s[0] == '#') {
		*is_aligned = false;
		memmove(header->items, header->items + 1, --header->count * sizeof(*header->items));
	}
	/* A sentence can name both, too. */
	const size_t proxy = haproxy_columns_find(header, "pxname");
	const size_t server = haproxy_columns_find(header, "svname");
	return *is_aligned ? proxy != NONE : proxy == 0 && server == 1;
}

bool haproxy_columns_is_header(const char *line, size_t len)
{
	struct columns_cells header;
	struct slice rest = { line, len };
	bool is_aligned;
	return haproxy_columns_split_header(haproxy_columns_next_line(&rest), &header, &is_aligned);
}

/* Puts each cell into the column that it stands in. Returns the number of columns up to its last
 * one, or 0 if the line is not aligned. A quoted cell had a comma, at which it was cut in two. */
static size_t haproxy_columns_place(struct columns_table *t, struct slice line)
{
	size_t column = 0;
	if (!t->is_aligned || memchr(line.s, '"', line.len) != NULL)
		return 0;
	haproxy_columns_split(line, GAP, &t->cells);
	memset(t->row, 0, t->header.count * sizeof(*t->row));
	for (size_t i = 0; i < t->cells.count; i++, column++) {
		const ptrdiff_t at = t->cells.items[i].s - line.s;
		while (column < t->header.count && t->header.items[column].s - t->header_line != at)
			column++;
		if (column == t->header.count)
			return 0;
		t->row[column] = t->cells.items[i];
	}
	return t->cells.count >= 2 && t->row[0].len > 0 ? column : 0;
}

/* `rest` follows the header. */
static void haproxy_columns_begin(struct columns_table *t, struct slice line, struct slice rest)
{
	haproxy_columns_split_header(line, &t->header, &t->is_aligned);
	t->header_line = line.s;
	t->status = haproxy_columns_find(&t->header, "status");
	t->check = haproxy_columns_find(&t->header, "check_status");
	t->has_agent = haproxy_columns_find(&t->header, "agent_status") != NONE;
	t->has_names_first = haproxy_columns_find(&t->header, "pxname") == 0 &&
			     haproxy_columns_find(&t->header, "svname") == 1;
	t->has_gaps = false;
	while (rest.len > 0 && !t->has_gaps) {
		line = haproxy_columns_next_line(&rest);
		if (haproxy_columns_is_header(line.s, line.len))
			break;
		const size_t width = haproxy_columns_place(t, line);
		t->has_gaps = width > t->cells.count;
	}
}

/* Whether a cell begins with one of the words "a|b". */
static bool haproxy_columns_begins(struct slice cell, const char *words)
{
	char word[16] = "";
	for (size_t i = 0; i < cell.len && i + 1 < sizeof(word) && strchr(" (", cell.s[i]) == NULL;
	     i++)
		word[i] = cell.s[i];
	return word[0] != '\0' && text_is_choice(words, word);
}

static bool haproxy_columns_is_status(struct slice cell)
{
	return haproxy_columns_begins(cell,
				      "UP|DOWN|OPEN|MAINT|DRAIN|NOLB|FULL|WAITING|PAUSED|STOP") ||
	       slice_is(cell, "no check");
}

static bool haproxy_columns_is_check(struct slice cell)
{
	if (cell.len > 2 && cell.s[0] == '*')
		cell = slice_skip(cell, 2);
	return haproxy_columns_begins(cell, "UNK|INI|CHECKED|HANA|SOCKERR|L4OK|L4TOUT|L4CON|L6OK|"
					    "L6TOUT|L6RSP|L7OK|L7OKC|L7TOUT|L7RSP|L7STS|PROCERR|"
					    "PROCTOUT|PROCOK");
}

/* Cuts a line that is not aligned into words, but keeps "no check", "UP 1/3" and "MAINT (via a/b)"
 * together. */
static void haproxy_columns_split_words(struct slice line, struct columns_cells *cells)
{
	size_t count = 0;
	bool is_open = false;
	haproxy_columns_split(line, 1, cells);
	for (size_t i = 0; i < cells->count; i++) {
		const struct slice word = cells->items[i];
		struct slice *last = &cells->items[count - (count > 0)];
		const bool is_detail = word.s[0] == '(' || (isdigit((unsigned char)word.s[0]) &&
							    memchr(word.s, '/', word.len) != NULL);
		const bool joins =
			count > 2 && (is_open || (is_detail && haproxy_columns_is_status(*last)) ||
				      (haproxy_columns_begins(*last, "no") &&
				       haproxy_columns_begins(word, "check")));
		is_open = joins && (is_open || word.s[0] == '(') && word.s[word.len - 1] != ')';
		if (joins)
			last->len = (size_t)(word.s + word.len - last->s);
		else
			cells->items[count++] = word;
	}
	cells->count = count;
}

/* The first cell from `from` on that passes the test, or NONE. */
static size_t haproxy_columns_search(const struct columns_cells *cells, size_t from,
				     bool (*test)(struct slice))
{
	for (size_t i = from; i < cells->count; i++) {
		if (test(cells->items[i]))
			return i;
	}
	return NONE;
}

/* Whether a state is part of a sentence, as in "My server is DOWN". In a row, it stands between
 * numbers, addresses and check results, or beside the mode. */
static bool haproxy_columns_is_prose(const struct columns_cells *cells, size_t status)
{
	for (size_t i = status > 2 ? status - 1 : status; i <= status + 1 && i < cells->count;
	     i++) {
		const struct slice cell = cells->items[i];
		bool is_word = i != status && !haproxy_columns_begins(cell, "http|tcp");
		for (size_t k = 0; is_word && k < cell.len; k++)
			is_word = islower((unsigned char)cell.s[k]);
		if (is_word)
			return true;
	}
	return false;
}

/* Fills the row with the cells whose column is certain. Returns their number; 0: it is no row. */
static size_t haproxy_columns_rescue(struct columns_table *t, bool is_aligned)
{
	const struct columns_cells *cells = &t->cells;
	const size_t status = haproxy_columns_search(cells, 2, haproxy_columns_is_status);
	size_t check = haproxy_columns_search(cells, 2, haproxy_columns_is_check);
	if (!t->has_names_first || (t->status == NONE ? !is_aligned : status == NONE))
		return 0;
	if (!is_aligned && haproxy_columns_is_prose(cells, status))
		return 0;
	if (t->check == NONE ||
	    (check != NONE && t->has_agent &&
	     haproxy_columns_search(cells, check + 1, haproxy_columns_is_check) == NONE))
		check = NONE;
	size_t kept = 2;
	if (is_aligned && status != NONE && status == t->status)
		kept = status + 1;
	if (is_aligned && check != NONE && check == t->check && check >= kept)
		kept = check + 1;
	memset(t->row, 0, t->header.count * sizeof(*t->row));
	memcpy(t->row, cells->items, kept * sizeof(*t->row));
	const size_t in_place = kept;
	if (t->status != NONE && status >= in_place) {
		t->row[t->status] = cells->items[status];
		kept++;
	}
	if (check != NONE && check >= in_place) {
		t->row[t->check] = cells->items[check];
		kept++;
	}
	return kept;
}

/* Returns as haproxy_columns_rescue(). */
static size_t haproxy_columns_read_row(struct columns_table *t, struct slice line)
{
	const size_t width = haproxy_columns_place(t, line);
	if (width > 0 && (t->has_gaps || width == t->header.count))
		return t->cells.count;
	if (width == 0)
		haproxy_columns_split_words(line, &t->cells);
	return haproxy_columns_rescue(t, width > 0);
}

static void haproxy_columns_write(const struct slice *cells, size_t count, struct bytes *out)
{
	for (size_t i = 0; i < count; i++) {
		csv_append_cell(out, cells[i]);
		bytes_append_string(out, ",");
	}
}

bool haproxy_columns_convert(const char *text, size_t len, struct bytes *out,
			     struct haproxy_columns_loss *loss)
{
	struct columns_table *t = xcalloc(1, sizeof(*t));
	struct slice rest = { text, len };
	bool is_in_table = false;
	for (size_t number = 1; rest.len > 0 && !loss->is_cut; number++) {
		const struct slice line = haproxy_columns_next_line(&rest);
		size_t kept;
		if (haproxy_columns_is_header(line.s, line.len)) {
			haproxy_columns_begin(t, line, rest);
			bytes_append_string(out, "# ");
			haproxy_columns_write(t->header.items, t->header.count, out);
			is_in_table = true;
		} else if (t->header_line != NULL &&
			   (kept = haproxy_columns_read_row(t, line)) > 0) {
			haproxy_columns_write(t->row, t->header.count, out);
			loss->line = loss->cells == 0 ? number : loss->line;
			loss->cells += t->cells.count - kept;
			is_in_table = true;
		} else if (is_in_table && t->cells.count > 1 && strchr("#$", line.s[0]) == NULL) {
			/* The table's parser reports it as a malformed row. */
			haproxy_columns_write(&line, 1, out);
		} else {
			bytes_append(out, line.s, line.len);
			is_in_table = false;
		}
		bytes_append_string(out, "\n");
		loss->is_cut = out->len > HAPROXY_COLUMNS_MAX;
	}
	const bool has_table = t->header_line != NULL;
	free(t);
	return has_table;
}
