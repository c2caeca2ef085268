/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which rows of a table are shown, and in which order: sorted, filtered, folded, only what is wrong. In a
 * tree siblings are sorted among themselves, and a row that is shown brings its parents along. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/filter.h"
#include "report/tables/table.h"
#include "ui/keyset.h"

#define TABLE_ROW_NONE ((size_t)-1)
#define TABLE_SORT_OFF ((size_t)-1)

struct table_rows {
	const struct table *table;
	size_t *items; /* rows of the table, in the order in which they are shown */
	size_t count;
	size_t total; /* rows that the table has */
	size_t hidden_count; /* of those: see table_rows_is_hidden() */

	size_t sort; /* index of a column, or TABLE_SORT_OFF */
	bool descending;
	bool worst_first; /* where nothing is sorted by */
	bool only_wrong;
	bool shows_hidden;
	struct filter filter;
	bool narrowed; /* since the last update the filter has become longer, and nothing else */
	unsigned char *found; /* of each row: what the filter says of it by itself */
	struct keyset folded; /* in a table that folds by itself those that are not */
	struct keyset marked; /* also rows that are not there now */
	size_t marked_count; /* rows that are marked and there */
	size_t *order; /* all rows as they are sorted, of which the items are those that are shown */
	bool reordered; /* what the order depends on, since the last update */
	bool changed; /* something of the above, since the last update */
	const void *cluster; /* what the items were made of */
	const void *problems;
	uint64_t seq;
	uint64_t settings; /* counts how often they have changed */
};

/* Every row in the table's order. table_rows_done() gives back the memory. */
void table_rows_init(struct table_rows *rows, const struct table *table);
void table_rows_done(struct table_rows *rows);

/* Brings the items up to date; costs nothing while neither the world nor the settings changed. True where
 * they were made anew. */
bool table_rows_update(struct table_rows *rows, const struct world_cluster *wc, int64_t now_ms);

void table_rows_sort(struct table_rows *rows, size_t column, bool descending);
void table_rows_worst_first(struct table_rows *rows, bool worst_first);
void table_rows_only_wrong(struct table_rows *rows, bool only_wrong);

/* Whether a row is one that its table hides, and neither a request nor a filter shows it. */
bool table_rows_is_hidden(const struct table_rows *rows, const struct world_cluster *wc,
			  size_t row);
void table_rows_show_hidden(struct table_rows *rows, bool shows_hidden);

/* Shows only rows with a cell in which this extended regular expression is found, whatever its case, and
 * what is below them; "!" in front hides just those, "" shows all again. False where it is no expression: nothing changes then. */
bool table_rows_filter(struct table_rows *rows, const char *expression, struct error *err);

/* Folds a row of the table, or unfolds it. */
void table_rows_fold(struct table_rows *rows, const struct world_cluster *wc, size_t row,
		     bool fold);
bool table_rows_is_folded(const struct table_rows *rows, const struct world_cluster *wc,
			  size_t row);

/* Marks a row, or takes its mark away. Marks follow the keys of their rows. */
void table_rows_mark(struct table_rows *rows, const struct world_cluster *wc, size_t row,
		     bool mark);
bool table_rows_is_marked(const struct table_rows *rows, const struct world_cluster *wc,
			  size_t row);
void table_rows_unmark_all(struct table_rows *rows);
