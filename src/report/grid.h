/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A table of texts that can be written in each of TABLE_FORMATS, and as a part of JSON or of an HTML page:
 *
 *	static const struct grid_column columns[] = { { "node", "Node", false }, { "fails", "Fails", true } };
 *	struct grid grid = GRID("fails", "Fails", columns);
 *	grid_row(&grid, MARK_WARNING);
 *	grid_put(&grid, "node1");
 *	grid_putf(&grid, "%d", 3);
 *	ok = report_write_table(grid, "csv", out, &err);    or: grid_html(out, grid);
 *
 * A function that takes a grid by value frees it. Cells are as the source wrote them: they are cleaned and escaped where they
 * are written. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "base/attr.h"
#include "base/vec.h"
#include "model/severity.h"
#include "report/html.h"

struct arena;
struct emitter;
struct html_links;

struct grid_column {
	const char *name; /* snake_case; stable, since programs read it */
	const char *title; /* for people */
	bool is_number; /* aligned right */
};

/* Zero-initialise all but the first four fields, which are borrowed. */
struct grid {
	const char *name;
	const char *title;
	const struct grid_column *columns;
	size_t column_count;
	size_t left_out; /* rows that are OK and were not added */
	const char *note; /* a sentence below the table on a page; NULL: none */
	bool folds; /* on a page, only the title is visible unless a row is wrong */
	const struct html_links *links; /* for names in cells on a page; NULL: none */
	struct vec rows;
	size_t filled; /* cells of the last row */
	struct arena *arena;
};

/* An empty grid with an array of columns. */
#define GRID(its_name, its_title, its_columns) \
	{ \
		.name = (its_name), .title = (its_title), .columns = (its_columns), \
		.column_count = ARRAY_SIZE(its_columns) \
	}

/* Begins a row. Cells that are not set are unknown. */
void grid_row(struct grid *grid, enum mark mark);

/* Adds a copy of the text as the next cell; NULL is unknown. */
void grid_put(struct grid *grid, const char *text);
void grid_putf(struct grid *grid, const char *fmt, ...) PRINTF_LIKE(2, 3);

/* The same for a cell with a symbol of its own, which may have no text. */
void grid_put_marked(struct grid *grid, enum mark mark, const char *text);

/* On a page, the first cell of the last row links to this address, which is borrowed. With NULL, the names in the cell are linked
 * as in other cells; with GRID_NO_LINK, nothing is. */
#define GRID_NO_LINK ""
void grid_link_row(struct grid *grid, const char *href);

/* Puts a time as RFC 3339; CLOCK_UNKNOWN is unknown. */
void grid_put_time(struct grid *grid, int64_t at_ms);

void grid_done(struct grid *grid);

/* The cells of a row, each of which is NULL if it is unknown. */
const char *const *grid_cells(const struct grid *grid, size_t row);

/* The mark of a cell. The first one has that of its row. */
enum mark grid_mark(const struct grid *grid, size_t row, size_t column);

/* Whether each column has a text or a mark in any row. The grid must have a row, and owns the result. */
const bool *grid_known_columns(const struct grid *grid);

/* Returns the titles and then each row as a line of aligned text, without the empty columns. The grid
 * must have a row, and owns the result. */
const char *const *grid_format_lines(const struct grid *grid, bool ascii);

/* Writes the rows as an array of objects with the column names as keys. Numbers are whole ones, and unknown below 0. */
void grid_emit(struct emitter *e, const char *key, struct grid grid);

/* Writes the table into a page, under its title; nothing if it has neither rows nor a note. Leaves out columns without any value. */
void grid_html(FILE *out, struct grid grid);

/* The same without the title. */
void grid_html_table(FILE *out, const struct grid *grid);
