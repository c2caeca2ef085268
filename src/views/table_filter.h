/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The notes of a table pane about its filters. table_rows.h applies them. */

#pragma once

#include "ui/surface.h"
#include "views/table_rows.h"

struct bytes;

bool table_filter_is_on(const struct table_rows *rows);

/* Writes why the filter matches the selected row, or "" if its cells show that. `shown` has the
 * width of each column. */
void table_filter_explain(const struct table_rows *rows, size_t cursor, const int *shown,
			  const struct world_cluster *wc, int64_t now_ms,
			  char out[static SCRATCH_SIZE]);

/* Appends the filters, the number of hidden rows, and `match` unless it is "". */
void table_filter_write(const struct table_rows *rows, const char *match, struct bytes *note);

/* Draws that note in the line below the rows, unless `match` is NULL. If no row is left, it says
 * why instead, and names the key that shows all. */
void table_filter_draw(const struct table_rows *rows, const char *match, struct surface *surface,
		       struct rect rect);
