/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which cells of a table have changed a moment ago, which rows have come and which have gone. It knows only the
 * rows that were on the screen, so that it costs the same for any table:
 *
 *   table_changes_begin(…);
 *   for each row that is seen, from the top: table_changes_add(…, its key);
 *   table_changes_match(…);
 *   for each of its cells: table_changes_cell(…) tells whether it is to be marked
 */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/field.h"
#include "report/tables/table.h"

#define CHANGE_SHOWN_MS 6000

/* For `settings`: rows have no order of their own, so that none is said to have come or gone. */
#define TABLE_CHANGES_NO_ORDER UINT64_MAX

struct changes_row;

#define CHANGES_GONE_SIZE 96

/* Zero-initialise to begin. */
struct table_changes {
	struct changes_row *rows; /* of this frame */
	size_t count;
	size_t capacity;
	struct changes_row *before; /* of the last one */
	size_t before_count;
	size_t before_capacity;
	const void *what; /* whose rows they are … */
	uint64_t epoch;
	uint64_t settings; /* … and how they were chosen */
	bool whole_before; /* the last frame showed the first and the last row */
	bool whole;
	bool comparable; /* with the last frame, cell by cell … */
	bool same_choice; /* … and row by row */
	int64_t drawn_ms; /* the time of this frame, as table_changes_begin() was told it */
	bool slow_link; /* frames may be WORLD_SLOW_STEP_MS apart; the caller says so */
	char gone[CHANGES_GONE_SIZE]; /* the key of a row that is no more */
	size_t gone_count;
	int64_t gone_ms;
};

void table_changes_done(struct table_changes *changes);

/* `what` is the cluster, `epoch` a number that changes when it is known anew (what a source says for the first
 * time is no change), `settings` one that changes with sorting, filter and folding; `top` and `end`
 * say whether the first and the last row of the table are seen. `now_ms` is when the frame is drawn, which stands still
 * only where the picture is held. */
void table_changes_begin(struct table_changes *changes, const void *what, uint64_t epoch,
			 uint64_t settings, bool top, bool end, int64_t now_ms);
void table_changes_add(struct table_changes *changes, const char *key);
void table_changes_match(struct table_changes *changes, int64_t now_ms);

/* Notes what a cell of the row at `index` holds now; true where it was something else a moment ago. Numbers
 * of a table that are never still are not looked at. */
bool table_changes_cell(struct table_changes *changes, size_t index, size_t column,
			const struct table *table, const struct field *field, const char *text,
			int64_t now_ms);

/* True where the row came a moment ago. */
bool table_changes_is_new(const struct table_changes *changes, size_t index, int64_t now_ms);

/* How many rows have gone a moment ago, and the key of one. */
size_t table_changes_gone(const struct table_changes *changes, int64_t now_ms, const char **key);
