/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The table of `show stat`: a header that names the columns, then one record a row. Which columns there
 * are, and where, differs between versions and between builds of one version; a column is found by its
 * name. A row whose number of cells is not the header's is kept apart: a missing comma (1.6.0 has one)
 * would shift every value behind it. Spreadsheets leave out or add empty cells at the end of a row, which shifts none. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/bytes.h"
#include "base/csv.h"
#include "base/error.h"
#include "base/num.h"
#include "model/haproxy.h"

struct arena;
struct intern;

/* 3.x with QUIC has 203 columns. */
#define HAPROXY_CELLS_MAX 1024

/* Columns that a row is made of: its numbers, texts, proxy, name, status, type. */
#define HAPROXY_COLUMNS (HAP_ALL_COUNT + HAP_TEXT_COUNT + 4)

struct haproxy_column {
	uint16_t cell;
	uint8_t kind;
	uint8_t index; /* enum hap_number or hap_text, or of a row's counts */
};

struct haproxy_table {
	struct arena *arena; /* borrowed */
	const struct haproxy *last; /* the last reading of the same HAProxy, borrowed; NULL: none */
	struct intern *intern;
	bool wants_counts; /* HAP_COUNTS are read */
	bool has_status; /* there is such a column */
	const char *unknown_heading; /* may stand for a missing status or check_status; or NULL */
	struct haproxy_column columns[HAPROXY_COLUMNS];
	size_t column_count;
	size_t cell_count; /* of the header, and so of each row */
	struct hap_row *rows;
	size_t row_count;
	size_t row_cap;
	uint64_t idle_key;
	struct hap_malformed *malformed;
	size_t malformed_count;
	size_t malformed_cap;
	size_t non_numbers; /* cells with other text in place of a number */
	size_t non_number_line; /* of the first one */
	bool dropped; /* rows were taken away again */
	bool ends_nameless; /* the last whole row was malformed for want of a name or state */
	struct csv_cells cells;
	uint32_t ends[HAPROXY_CELLS_MAX];
	struct bytes scratch;
	const char *recent[HAP_TEXT_COUNT + 3]; /* what each text column held last */
	size_t recent_len[HAP_TEXT_COUNT + 3];
};

/* Strings are put into `arena`, which is borrowed until haproxy_table_end(). */
void haproxy_table_init(struct haproxy_table *table, struct arena *arena);
void haproxy_table_done(struct haproxy_table *table);

/* What separates the cells where this record is a header: a comma, a semicolon or a tab; 0: it is none. */
char haproxy_table_separator(const struct csv_record *record);

/* Whether a cell names a column, whatever its case and the signs between its words: "Check Status". */
bool haproxy_table_is_heading(struct slice cell, const char *name);

/* Reads the header: "# pxname,svname,…", also without the sign or the blank, quoted, in capitals, in another order. False
 * where it is not that of the proxies' statistics. */
bool haproxy_table_header(struct haproxy_table *table, const struct csv_record *record,
			  struct error *err);

/* True where the record is a row of a table whose header is missing; the columns are then the ones that
 * no version moved (0 to 99), and each row must have as many cells as this one. */
bool haproxy_table_headless(struct haproxy_table *table, const struct csv_record *record);

/* Cuts the record into cells; true where it has as many as the header, but for empty ones at its end. */
bool haproxy_table_fits(struct haproxy_table *table, const struct csv_record *record);

/* The same where none may be missing: what has no line end may have been cut. */
bool haproxy_table_is_whole(struct haproxy_table *table, const struct csv_record *record);

/* Takes a row, or notes that it is malformed. False where there are too many of either. */
bool haproxy_table_row(struct haproxy_table *table, const struct csv_record *record,
		       struct error *err);

/* Takes `count` rows from `first` on away again, and malformed ones. */
void haproxy_table_drop(struct haproxy_table *table, size_t first, size_t count,
			size_t malformed_first, size_t malformed_count);

/* Puts the rows into the arena and fills rows, idle_key and malformed of `out`. */
void haproxy_table_end(struct haproxy_table *table, struct haproxy *out);

/* The same as haproxy_number(), for what is not one to eight digits. */
int64_t haproxy_unusual_number(struct slice cell);

/* The number in a cell, or -1 where it holds none that fits. Most are a few digits: a table has 60 of them in each row, and
 * a call for each takes longer than to read it. */
static inline int64_t haproxy_number(struct slice cell)
{
	int32_t digits = num_digits(cell.s, cell.len);
	return digits >= 0 ? digits : haproxy_unusual_number(cell);
}
