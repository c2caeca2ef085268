/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* One table for a spreadsheet: a row for each entity of each cluster, in columns with stable
 * names. */

#pragma once

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "base/error.h"
#include "model/world.h"
#include "report/grid.h"

struct table;
struct table_choice;

/* Returns the table of this name, or NULL with `err`, which lists all names. `name` may be NULL. */
const struct table_choice *table_report_find(const char *name, struct error *err);

/* Whether the rows of the table are recent events. */
bool table_report_has_events(const struct table_choice *choice);

/* Writes the table. In TABLE_FORMATS, numbers have no units: durations are seconds, sizes bytes, INFINITY is 1000000. Times are UTC. */
bool table_report_write(const struct table_choice *choice, const char *format,
			const struct world *world, FILE *out, struct error *err);

/* Makes a grid of some columns of a table, as text for people, with the rows of a tree indented. `columns` is the caller's and
 * has room for all `names`, which end with NULL. If the table has more than `limit` rows, leaves out those that are OK, and
 * takes at most `limit` of the others. Returns how many were left out. `links` of a page, or NULL. */
size_t table_grid(struct grid *grid, struct grid_column *columns, const struct table *table,
		  const char *const *names, size_t limit, const struct world_cluster *wc,
		  const struct html_links *links, int64_t now_ms);
