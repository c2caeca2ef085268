/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A column table on a sheet. */

#pragma once

#include "report/sheet.h"
#include "report/tables/table.h"

/* Where a table's rows begin: a blank margin, the glyph, a blank. */
#define TEXT_MARGIN 2
#define TEXT_INDENT (TEXT_MARGIN + 2)

#define TEXT_TABLE_PICK_MAX 12

/* Which columns of a table are printed, in which order. A detail stands on a line of its own below its
 * row, whole, where there is one. */
struct text_table {
	const struct table *table;
	const char *columns[TEXT_TABLE_PICK_MAX]; /* names; NULL ends them */
	const char *details[TEXT_TABLE_PICK_MAX];
	/* Whether another row stands for this one while it is healthy; or NULL. */
	bool (*is_detail)(const struct world_cluster *wc, size_t row);
	size_t limit; /* with more rows than this, those that are well are counted and not printed, and
		       * of the others the gravest stand first */
};

/* Prints the titles and rows; nothing where there are none. */
void text_table_print(struct sheet *sheet, const struct text_table *wanted,
		      const struct world_cluster *wc, int64_t now_ms);

/* The line of the titles, where `shown` has the width of each column; 0: it is left out. */
void text_titles(struct sheet *sheet, const struct table *table, const int *shown);

/* Writes into a column so wide, and goes behind it. A width of 0 is none. */
void text_cell(struct sheet *sheet, const char *text, int width, enum column_align align);

/* Rows by mark. */
struct mark_counts {
	size_t of[MARK_COUNT];
};

/* A line that counts what was not printed and says where it is to be seen; nothing for no rows. */
void text_not_shown(struct sheet *sheet, const struct mark_counts *hidden, const char *what);

/* Whether a row is of those that are always to be seen. */
bool mark_is_wrong(enum mark mark);
