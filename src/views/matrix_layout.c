/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Fits the resource-by-node matrix into the available space, and folds what does not fit. */

#include "views/matrix_layout.h"

#include <inttypes.h>
#include <stdio.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/text.h"
#include "ui/spacing.h"

#define LINES_MOST   100000 /* more than any screen has */
#define RATE_WIDTH   5 /* "999/s": the columns stay in place while the traffic varies */
#define FOLDED_WIDTH 10 /* "+126 nodes" */
#define CORNER_WIDTH 12 /* "stale 1m 35s" */
#define DC_WIDTH     3
#define COLUMN_LEAST 12 /* that a label leaves */
#define LARGE_MOST   50 /* of a column on a wall */

/* A grid of this many lines spends a second one on its fold, to name a moderate number of rows. */
#define NAMING_LINES_LEAST 12
#define NAMED_LEAST        4
#define NAMED_MOST         12

/* A grid of this many lines has one fold for failing services, and another for the rest. */
#define FAILING_LINES_LEAST 6

/* A folded grid of this many lines still spends one on the time axis. */
#define AXIS_LINES_LEAST 10

/* The room of trends, with the gaps before them. */
#define TRENDS_AMPLE  67 /* three graphs of two minutes a column */
#define TRENDS_ONE    18 /* one of three minutes a column */
#define TRENDS_LEAST  13
#define FOLDING_LEAST 56 /* the room after the labels from which a folded grid keeps a trend */

struct matrix_form {
	int word_most; /* longer words are shown only where the next cell is empty */
	bool has_asides;
	bool has_aliases;
	bool is_brief;
	bool has_notes;
	int gap; /* between columns */
	int trend_room; /* 0: trends get only what is left */
};

/* The first one with which all columns fit is taken. */
static const struct matrix_form matrix_forms[] = {
	{ 16, true, true, false, true, SPACE_COLUMNS, TRENDS_AMPLE },
	{ 11, false, true, false, true, SPACE_COLUMNS, TRENDS_ONE },
	{ 11, false, false, true, true, SPACE_COLUMNS, TRENDS_ONE },
	{ 11, false, false, true, true, 1, TRENDS_LEAST },
	{ 16, true, true, false, true, SPACE_COLUMNS, 0 },
	{ 11, false, true, false, true, SPACE_COLUMNS, 0 },
	{ 11, false, true, true, true, SPACE_COLUMNS, 0 },
	{ 11, false, false, true, true, SPACE_COLUMNS, 0 },
	{ 7, false, false, true, true, SPACE_COLUMNS, 0 },
	{ 0, false, false, true, true, SPACE_COLUMNS, 0 },
	{ 0, false, false, true, false, SPACE_COLUMNS, 0 },
};

/* The first one that fits is taken, so latency goes first, and then errors. */
static const struct matrix_trend_form {
	size_t graphs;
	int graph_least; /* columns */
	int value_widths[TREND_MEASURE_COUNT]; /* 0: it is omitted */
	enum matrix_past needs;
} matrix_trend_forms[] = {
	{ 3, 8, { 6, 5, 6 }, MATRIX_PAST_RESPONSES },
	{ 2, 8, { 6, 5, 7 }, MATRIX_PAST_RESPONSES },
	{ 2, 8, { 6, 5 }, MATRIX_PAST_SESSIONS },
	{ 1, 6, { 6 }, MATRIX_PAST_RUNS },
};

int matrix_layout_header_height(const struct matrix *matrix)
{
	for (size_t i = 0; i < matrix->column_count; i++) {
		if (matrix->columns[i].state != NULL)
			return 2;
	}
	return 1;
}

int matrix_layout_height(const struct matrix *matrix)
{
	if (matrix->row_count + matrix->column_count == 0)
		return 0;
	const int header =
		matrix->past != MATRIX_PAST_NONE ? 2 : matrix_layout_header_height(matrix);
	return header + (int)MIN(matrix->row_count, LINES_MOST);
}

/* The nodes' states give way to the only row, and the time axis to one of a few. */
static int matrix_layout_fit_header(const struct matrix *matrix, int height)
{
	const size_t lines = (size_t)MAX(height, 0);
	const size_t folded_least = MAX(AXIS_LINES_LEAST, matrix->urgent_rows + 3);
	if (matrix->past != MATRIX_PAST_NONE &&
	    (lines > matrix->row_count ? lines > matrix->row_count + 1 : lines >= folded_least))
		return 2;
	return height <= 2 && matrix->row_count > 0 ? 1 : matrix_layout_header_height(matrix);
}

size_t matrix_layout_capacity(const struct matrix *matrix, int height)
{
	const size_t lines = (size_t)MAX(height - matrix_layout_fit_header(matrix, height), 0);
	if (lines >= matrix->row_count)
		return matrix->row_count;
	if (lines <= 1)
		return lines;
	const size_t folded = matrix->row_count - (lines - 1);
	const bool has_names = lines >= NAMING_LINES_LEAST && matrix->urgent_rows < lines - 1 &&
			       folded >= NAMED_LEAST && folded < NAMED_MOST;
	const bool folds_failing = lines >= FAILING_LINES_LEAST && matrix->tally.failing >= lines &&
				   matrix->tally.failing + 1 < matrix->row_count;
	return lines - (has_names || folds_failing ? 2 : 1);
}

int matrix_layout_row_y(const struct matrix_layout *layout, size_t n)
{
	return layout->rect.y + layout->header_height + ((int)n + 1) * layout->row_step - 1;
}

uint32_t matrix_layout_column(const struct matrix *matrix, bool is_ranked, size_t position)
{
	return is_ranked ? matrix->columns_ranked[position] : (uint32_t)position;
}

size_t matrix_layout_position(const struct matrix *matrix, bool is_ranked, uint32_t column)
{
	size_t position = 0;
	while (position < matrix->column_count &&
	       matrix_layout_column(matrix, is_ranked, position) != column)
		position++;
	return position;
}

int matrix_layout_label_width(const struct matrix_row *row)
{
	const int alias = row->alias == NULL ? 0 : text_width(row->alias) + text_width(" ()");
	return text_width(row->name) + alias;
}

const char *matrix_layout_note(const struct matrix_row *row, char out[static MATRIX_NOTE_SIZE])
{
	/* A row without cells has its state in their place. */
	if (row->cell_count == 0)
		return "";
	if (row->state != NULL)
		return row->state;
	if (row->rate < 0)
		return "";
	snprintf(out, MATRIX_NOTE_SIZE, "%" PRId64 "/s", row->rate);
	return out;
}

static void matrix_layout_measure_rows(struct matrix_layout *layout, const struct matrix *matrix,
				       const struct matrix_form *form)
{
	layout->label_width = MAX(CORNER_WIDTH, text_width(text_or(matrix->nodes, "")));
	layout->note_width = layout->state_width = 0;
	for (size_t i = 0; i < layout->row_count; i++) {
		char text[MATRIX_NOTE_SIZE];
		const struct matrix_row *row = &matrix->rows[layout->rows[layout->top + i]];
		const int note = text_width(matrix_layout_note(row, text));
		const int label = form->has_aliases || row->is_cause
					  ? matrix_layout_label_width(row)
					  : text_width(matrix_short_name(row));
		layout->label_width = MAX(layout->label_width, label);
		if (row->state != NULL)
			layout->state_width = MAX(layout->state_width, note);
		if (form->has_notes && note > 0)
			layout->note_width = MAX(layout->note_width, MAX(note, RATE_WIDTH));
	}
	layout->is_brief = form->is_brief;
}

static int matrix_layout_column_width(const struct matrix_layout *layout,
				      const struct matrix *matrix, uint32_t index,
				      const struct matrix_form *form)
{
	const struct matrix_column *column = &matrix->columns[index];
	const int word = MAX(matrix->word_width, form->has_asides ? matrix->aside_width : 0);
	int width = text_width(form->is_brief ? column->brief : column->name);
	/* The second line has the sign with the state, and room for "DC". */
	if (column->state != NULL && layout->header_height > 1)
		width = MAX(width, SPACE_SIGN + text_width(column->state));
	else if (column->mark != MARK_OK)
		width += SPACE_SIGN;
	if (column->is_dc && layout->header_height == 1)
		width += DC_WIDTH;
	return MAX(width, SPACE_SIGN + MIN(word, form->word_most));
}

/* Places the columns from `left` on, as far as they fit. Returns whether all are shown. */
static bool matrix_layout_place_columns(struct matrix_layout *layout, const struct matrix *matrix,
					const struct matrix_form *form, bool is_folded)
{
	int note = layout->note_width > 0 ? SPACE_COLUMNS + layout->note_width : 0;
	if (form->trend_room > 0)
		note = form->trend_room + MAX(layout->state_width - RATE_WIDTH, 0);
	const int room = layout->rect.width - note - (is_folded ? SPACE_COLUMNS + FOLDED_WIDTH : 0);
	/* The labels keep the whole gap. */
	int x = SPACE_SIGN + layout->label_width + SPACE_COLUMNS - form->gap;
	layout->position_count = 0;
	for (size_t i = layout->left;
	     i < matrix->column_count && layout->position_count < MATRIX_SHOWN_MOST; i++) {
		const uint32_t column = matrix_layout_column(matrix, is_folded, i);
		const int width = matrix_layout_column_width(layout, matrix, column, form);
		if (x + form->gap + width > room && (!is_folded || layout->position_count > 0))
			break;
		layout->positions[layout->position_count++] =
			(struct matrix_position){ column, layout->rect.x + x + form->gap, width };
		x += form->gap + width;
	}
	layout->folded_columns = matrix->column_count - layout->position_count;
	if (is_folded && layout->folded_columns > 0) {
		layout->positions[layout->position_count++] =
			(struct matrix_position){ MATRIX_NONE, layout->rect.x + x + SPACE_COLUMNS,
						  FOLDED_WIDTH };
		x += SPACE_COLUMNS + FOLDED_WIDTH;
	}
	layout->width = x + note;
	return layout->folded_columns == 0 && layout->width <= layout->rect.width;
}

static void matrix_layout_fold_columns(struct matrix_layout *layout, const struct matrix *matrix,
				       const struct matrix_window *window)
{
	struct matrix_form form = { 7, false, false, true, true, SPACE_COLUMNS, 0 };
	const size_t wanted = matrix_layout_position(matrix, true, window->column);
	matrix_layout_measure_rows(layout, matrix, &form);
	const int room = layout->rect.width - SPACE_SIGN - SPACE_COLUMNS - COLUMN_LEAST;
	layout->label_width = MAX(MIN(layout->label_width, room), 0);
	if (layout->label_width + layout->note_width + FOLDED_WIDTH + 2 * SPACE_COLUMNS > room)
		layout->note_width = 0;
	if (matrix->past != MATRIX_PAST_NONE &&
	    layout->rect.width - layout->label_width - layout->state_width >= FOLDING_LEAST)
		form.trend_room = MAX(TRENDS_ONE, layout->rect.width / 4);
	layout->left = wanted < matrix->column_count ? MIN(window->left, wanted) : 0;
	for (;; layout->left++) {
		matrix_layout_place_columns(layout, matrix, &form, true);
		if (wanted == matrix->column_count ||
		    wanted < layout->left + matrix->column_count - layout->folded_columns)
			break;
	}
}

/* A graph's columns divide a trend's buckets evenly, unless it has very few. */
static int matrix_layout_round_graph(int width)
{
	width = MIN(width, TREND_BUCKETS);
	while (width > 10 && TREND_BUCKETS % width != 0)
		width--;
	return width;
}

/* Puts trends into the room after the columns. A single one shares its value's place with the rows'
 * states. Returns whether they fit. */
static bool matrix_layout_place_trends(struct matrix_layout *layout,
				       const struct matrix_trend_form *form, int from, int gap)
{
	struct matrix_trend_column columns[TREND_MEASURE_COUNT];
	const int state = layout->state_width;
	int offset = form->graphs > 1 && state > 0 ? gap + state : 0;
	int fixed = offset;
	size_t count = 0;
	for (; count < TREND_MEASURE_COUNT && form->value_widths[count] > 0; count++) {
		columns[count].value_width =
			MAX(form->value_widths[count], form->graphs == 1 ? state + 1 : 0);
		fixed += gap + columns[count].value_width;
	}
	const int width =
		matrix_layout_round_graph((layout->rect.width - from - fixed) / (int)form->graphs);
	if (width < form->graph_least)
		return false;
	for (size_t i = count; i-- > 0; offset += gap) {
		columns[i].graph_width = i < form->graphs ? width : 0;
		offset += columns[i].graph_width + columns[i].value_width;
		columns[i].offset = offset;
		layout->trends[i] = columns[i];
	}
	layout->trend_count = count;
	layout->note_width = state;
	layout->width = from + offset;
	return true;
}

static void matrix_layout_add_trends(struct matrix_layout *layout, const struct matrix *matrix,
				     int gap)
{
	int from = SPACE_SIGN + layout->label_width;
	if (layout->position_count > 0) {
		const struct matrix_position *last = &layout->positions[layout->position_count - 1];
		from = last->x + last->width - layout->rect.x;
	}
	for (size_t i = 0; i < ARRAY_SIZE(matrix_trend_forms); i++) {
		if (matrix->past >= matrix_trend_forms[i].needs &&
		    matrix_layout_place_trends(layout, &matrix_trend_forms[i], from, gap))
			return;
	}
}

/* Widens the columns evenly. The last one first gets room for its words, since it has no empty
 * neighbor to run into. */
static void matrix_layout_spread(struct matrix_layout *layout, const struct matrix *matrix)
{
	int added = 0;
	if (layout->position_count > 0 && layout->folded_columns == 0) {
		struct matrix_position *last = &layout->positions[layout->position_count - 1];
		const int lacking = SPACE_SIGN + matrix->aside_width - last->width;
		if (lacking > 0 && layout->width + lacking <= layout->rect.width) {
			last->width += lacking;
			layout->width += lacking;
		}
	}
	for (size_t i = 0; i < layout->position_count; i++) {
		struct matrix_position *position = &layout->positions[i];
		const int share = (layout->rect.width - layout->width - added) /
				  (int)(layout->position_count - i);
		const int more = MAX(MIN(share, LARGE_MOST - position->width), 0);
		position->x += added;
		position->width += more;
		added += more;
	}
	layout->width += added;
}

struct matrix_layout matrix_layout_make(const struct matrix *matrix, struct rect rect,
					const struct matrix_window *window)
{
	struct matrix_layout layout = { .rect = rect,
					.row_count = matrix_layout_capacity(matrix, rect.height),
					.header_height =
						matrix_layout_fit_header(matrix, rect.height),
					.row_step = 1 };
	const int lines = rect.height - layout.header_height;
	const bool is_whole = layout.row_count == matrix->row_count;
	layout.rows =
		matrix->urgent_end > layout.row_count ? matrix->rows_ranked : matrix->rows_listed;
	layout.top = MIN(window->top, matrix->row_count - layout.row_count);
	layout.fold_height = is_whole ? 0 : MAX(lines - (int)layout.row_count, 0);
	if (window->is_large && is_whole && lines >= 2 * (int)layout.row_count)
		layout.row_step = 2;
	const struct matrix_form *form = NULL;
	for (size_t i = 0; i < ARRAY_SIZE(matrix_forms) && form == NULL; i++) {
		if (matrix_forms[i].trend_room > 0 && matrix->past == MATRIX_PAST_NONE)
			continue;
		matrix_layout_measure_rows(&layout, matrix, &matrix_forms[i]);
		if (matrix_layout_place_columns(&layout, matrix, &matrix_forms[i], false))
			form = &matrix_forms[i];
	}
	if (form == NULL)
		matrix_layout_fold_columns(&layout, matrix, window);
	matrix_layout_add_trends(&layout, matrix, form == NULL ? SPACE_COLUMNS : form->gap);
	if (window->is_large)
		matrix_layout_spread(&layout, matrix);
	return layout;
}
