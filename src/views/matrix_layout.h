/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which rows and columns of a matrix fit a rectangle, and where. If not all do, the most urgent come
 * first and the rest are folded. Details give way before the last trend does, that before a column,
 * and a column before a name is cut. */

#pragma once

#include "model/trend.h"
#include "report/tables/matrix.h"
#include "ui/surface.h"

#define MATRIX_SHOWN_MOST 64 /* columns */
#define MATRIX_NOTE_SIZE  32

/* What a screen wants to see. */
struct matrix_window {
	size_t top; /* the first row, as a place in the layout's order */
	size_t left; /* the same for the columns */
	uint32_t column; /* must be among those shown; or MATRIX_NONE */
	bool is_large; /* for a wall: it spreads over the rectangle */
};

struct matrix_position {
	uint32_t column; /* MATRIX_NONE: the folded ones */
	int x;
	int width; /* without the gap after it */
};

/* A graph, and the current value after it. */
struct matrix_trend_column {
	int offset; /* from the layout's right edge to its start */
	int graph_width; /* 0: it has only the value */
	int value_width; /* with the blank before it */
};

struct matrix_layout {
	struct rect rect;
	const uint32_t *rows; /* all, in this layout's order */
	size_t top;
	size_t row_count; /* that are shown, from `top` on */
	int header_height;
	int row_step; /* lines from one row to the next */
	int fold_height; /* below the rows; with 2 lines, it names the folded ones */
	int label_width; /* after the sign */
	struct matrix_position positions[MATRIX_SHOWN_MOST + 1];
	size_t position_count;
	size_t left;
	size_t folded_columns;
	bool is_brief; /* the columns have their brief names */
	struct matrix_trend_column trends[TREND_MEASURE_COUNT]; /* by enum trend_measure */
	size_t trend_count;
	int note_width; /* 0: no room */
	int state_width; /* the same without the rates */
	int width; /* that is used */
};

/* The lines that the header needs, and those of all rows with the header and its time axis. */
int matrix_layout_header_height(const struct matrix *matrix);
int matrix_layout_height(const struct matrix *matrix);

/* How many rows a rectangle of this height shows. */
size_t matrix_layout_capacity(const struct matrix *matrix, int height);

struct matrix_layout matrix_layout_make(const struct matrix *matrix, struct rect rect,
					const struct matrix_window *window);

/* The line of the nth visible row. */
int matrix_layout_row_y(const struct matrix_layout *layout, size_t n);

static inline int matrix_layout_trend_x(const struct matrix_layout *layout, size_t index)
{
	return layout->rect.x + layout->width - layout->trends[index].offset;
}

/* The column at a place in the layout's order, and the reverse. */
uint32_t matrix_layout_column(const struct matrix *matrix, bool is_ranked, size_t position);
size_t matrix_layout_position(const struct matrix *matrix, bool is_ranked, uint32_t column);

/* Of a row's name with its alias: "galera (mysql)". */
int matrix_layout_label_width(const struct matrix_row *row);

/* What stands after a row's cells: its state, or else its traffic; "" for neither. */
const char *matrix_layout_note(const struct matrix_row *row, char out[static MATRIX_NOTE_SIZE]);
