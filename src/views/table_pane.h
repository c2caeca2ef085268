/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A table on the screen: a line of titles, then the rows, of which only those are drawn that are seen. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "report/tables/table.h"
#include "ui/key.h"
#include "ui/list.h"
#include "ui/surface.h"
#include "views/table_changes.h"
#include "views/table_rows.h"

/* Columns beside each row for who draws something there. */
struct table_beside {
	bool before_last; /* the last column is words, which stand behind it … */
	int kept; /* as many are kept for it; 0: it gets what the cells leave */
	int least; /* with fewer it has no use */
	int most; /* … and then it gets no more than are kept */
};

struct table_pane {
	struct table_rows rows;
	struct list_state list;
	/* How wide the cells were at this width of the pane since a moment, and for a while before it: columns do not
	 * jump about, and what is gone gives its room back. */
	struct column_content content[TABLE_COLUMNS_MAX];
	struct column_content content_before[TABLE_COLUMNS_MAX];
	int64_t content_ms;
	bool cramped; /* a column has less room than its cells want */
	int width;
	bool measured; /* the rows that are seen, from this one on */
	size_t measured_from;
	int shown[TABLE_COLUMNS_MAX];
	int gap; /* between two columns */
	struct rect seen; /* where the rows were drawn last */
	struct table_beside wants; /* set by who draws beside the rows; `most` 0: nobody */
	struct rect beside; /* where that is, with the line of titles; of width 0: nowhere */
	size_t beside_after; /* the column before it */
	bool filter_below; /* the note on filters is below the rows: the titles leave no room */
	struct rect notes; /* where notes were, in the line of titles; of width 0: there are none */
	struct table_changes changes;
	bool node_stirs; /* a node has come or gone a short time ago */
	uint32_t hidden; /* columns that a person does not want, a bit for each */
	bool follow; /* the selection goes to the newest or gravest row */
	bool to_worst; /* the next frame selects the gravest row, where something is wrong … */
	bool by_itself; /* … and no person has selected another one since */
};

void table_pane_init(struct table_pane *pane, const struct table *table);
void table_pane_done(struct table_pane *pane);

/* Draws into the rectangle, its first line being the titles. Without `focus` no row is shown selected. */
void table_pane_draw(struct table_pane *pane, const struct world_cluster *wc, int64_t now_ms,
		     struct surface *surface, struct rect rect, bool focus);

/* Whether as many columns from `x` on touch none of the notes that were drawn last at the right of the titles, so that
 * a title of somebody else's may stand there. */
bool table_pane_is_free(const struct table_pane *pane, int x, int width);

/* Lines that the rows would take, with their titles and what hides others; and all rows, whatever hides them. */
int table_pane_height(struct table_pane *pane, const struct world_cluster *wc, int64_t now_ms);
int table_pane_height_whole(struct table_pane *pane, const struct world_cluster *wc,
			    int64_t now_ms);

/* Moves the selection, sorts, shows only what is wrong, folds, marks, follows; a click selects a row or sorts by a
 * column. False for any other key. */
bool table_pane_key(struct table_pane *pane, const struct world_cluster *wc, int64_t now_ms,
		    const struct key *key);

/* Shows only these columns (a bit for each), and always the first. */
void table_pane_want(struct table_pane *pane, uint32_t columns);
bool table_pane_is_hidden(const struct table_pane *pane, size_t column);

/* Lets the selection follow the newest row, or in a table that has no such order the first one where it is sorted
 * and else the gravest; moving it ends that. */
void table_pane_follow(struct table_pane *pane, bool follow);

/* Which of the rows that are shown is drawn at this cell, or TABLE_ROW_NONE; and whether the pane is there at
 * all, with its titles. */
size_t table_pane_row_at(const struct table_pane *pane, int x, int y);
bool table_pane_has(const struct table_pane *pane, int x, int y);

/* What the selected row is about; SUBJECT_NONE where there is none. */
void table_pane_subject(struct table_pane *pane, const struct world_cluster *wc, int64_t now_ms,
			struct subject *out);

/* Adds what the marked rows are about to `out` (of struct subject). */
void table_pane_marked(struct table_pane *pane, const struct world_cluster *wc, int64_t now_ms,
		       struct vec *out);

/* The view is opened: the gravest row is selected, unless a person has chosen one. */
void table_pane_enter(struct table_pane *pane);

/* Selects the row with this key when the pane is drawn next, where there is one. */
void table_pane_seek(struct table_pane *pane, const char *key);

/* The selected row of the table, or TABLE_ROW_NONE. */
size_t table_pane_selected(const struct table_pane *pane);
