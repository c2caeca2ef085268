/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Draws the resource-by-node matrix, including its folded rows and columns. */

#include "views/matrix_draw.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/bytes.h"
#include "base/mem.h"
#include "base/name_list.h"
#include "base/text.h"
#include "report/tables/table.h"
#include "ui/spacing.h"
#include "views/matrix_trends.h"

struct matrix_canvas {
	const struct matrix *matrix;
	const struct matrix_layout *layout;
	const struct world_cluster *wc;
	int64_t now_ms;
	struct surface *surface;
	uint8_t *positions; /* for each column: its index into layout.places */
	uint32_t selected;
	bool is_large;
};

static int matrix_draw_text(const struct matrix_canvas *canvas, int x, int y, enum role role,
			    const char *text)
{
	return surface_text(canvas->surface, canvas->layout->rect, x, y, -1, role, text);
}

static enum role matrix_draw_word_role(enum mark mark, bool is_stale, enum role healthy)
{
	if (is_stale)
		return ROLE_DIM;
	return mark == MARK_OK ? healthy : role_of_mark(mark);
}

/* The sign of what is stale is never that of what is healthy, since its mark is not. */
static void matrix_draw_sign(const struct matrix_canvas *canvas, int x, int y, enum mark mark,
			     bool is_stale)
{
	matrix_draw_text(canvas, x, y, is_stale ? ROLE_STALE : role_of_mark(mark),
			 mark_glyph(mark, canvas->surface->ascii));
}

/* From a distance, only an area is seen. */
static void matrix_draw_emphasize(const struct matrix_canvas *canvas, struct rect area,
				  enum mark mark, bool is_stale)
{
	if (canvas->is_large && mark == MARK_CRITICAL && !is_stale)
		surface_paint(canvas->surface, rect_cut(area, canvas->layout->rect),
			      ROLE_BANNER_CRITICAL);
}

static void matrix_draw_heading(const struct matrix_canvas *canvas,
				const struct matrix_position *position)
{
	const struct matrix_layout *layout = canvas->layout;
	const struct matrix_column *column = &canvas->matrix->columns[position->column];
	const enum role role = matrix_draw_word_role(column->mark, column->is_stale, ROLE_STRONG);
	const int y = layout->rect.y;
	int x = position->x;
	if (column->state != NULL && layout->header_height > 1) {
		matrix_draw_sign(canvas, x, y + 1, column->mark, column->is_stale);
		matrix_draw_text(canvas, x + SPACE_SIGN, y + 1, role, column->state);
	} else if (column->mark != MARK_OK) {
		matrix_draw_sign(canvas, x, y, column->mark, column->is_stale);
		x += SPACE_SIGN;
	}
	x += surface_fit(canvas->surface, layout->rect, x, y,
			 MAX(layout->rect.x + layout->rect.width - x, 0), role,
			 layout->is_brief ? column->brief : column->name);
	if (column->is_dc && layout->header_height == 1)
		matrix_draw_text(canvas, x + 1, y, ROLE_DIM, "DC");
	else if (column->is_dc && column->state == NULL)
		matrix_draw_text(canvas, position->x, y + 1, ROLE_DIM, "DC");
	matrix_draw_emphasize(
		canvas, (struct rect){ position->x, y, position->width, layout->header_height },
		column->mark, column->is_stale);
}

static void matrix_draw_folded_heading(const struct matrix_canvas *canvas,
				       const struct matrix_position *position)
{
	const struct matrix_layout *layout = canvas->layout;
	const size_t folded = layout->folded_columns;
	enum mark worst = MARK_OK;
	size_t wrong = 0;
	for (size_t i = 0; i < canvas->matrix->column_count; i++) {
		const enum mark mark = canvas->matrix->columns[i].mark;
		if (&layout->positions[canvas->positions[i]] == position && mark >= MARK_UNKNOWN) {
			worst = MAX(worst, mark);
			wrong++;
		}
	}
	surface_printf(canvas->surface, layout->rect, position->x, layout->rect.y,
		       matrix_draw_word_role(worst, false, ROLE_DIM), "+%zu node%s", folded,
		       text_plural(folded));
	if (wrong > 0 && layout->header_height > 1)
		surface_printf(canvas->surface, layout->rect, position->x, layout->rect.y + 1,
			       role_of_mark(worst), "%zu not OK", wrong);
}

/* A word is whole, or omitted. */
static void matrix_draw_cell(const struct matrix_canvas *canvas, const struct matrix_cell *cell,
			     struct rect area, int room)
{
	const bool is_idle = cell->is_standby && cell->mark == MARK_OK;
	const enum role healthy = is_idle || cell->is_aside ? ROLE_DIM : ROLE_TEXT;
	if (is_idle)
		matrix_draw_text(canvas, area.x, area.y, ROLE_OK,
				 mark_glyph(MARK_OFF, canvas->surface->ascii));
	else
		matrix_draw_sign(canvas, area.x, area.y, cell->mark, cell->is_stale);
	if (cell->word != NULL && SPACE_SIGN + text_width(cell->word) <= room)
		matrix_draw_text(canvas, area.x + SPACE_SIGN, area.y,
				 matrix_draw_word_role(cell->mark, cell->is_stale, healthy),
				 cell->word);
	matrix_draw_emphasize(canvas, area, cell->mark, cell->is_stale);
}

/* A row's cells by their places. The folded ones become one, with the worst mark. */
struct matrix_line {
	const struct matrix_cell *cells[MATRIX_SHOWN_MOST + 1];
	struct matrix_cell folded;
	char count[16];
};

static void matrix_draw_gather(const struct matrix_canvas *canvas, const struct matrix_row *row,
			       struct matrix_line *line)
{
	const struct matrix_cell *cells = matrix_cells(canvas->matrix, row);
	uint32_t equals = 0; /* folded cells with the worst mark */
	for (uint32_t i = 0; i < row->cell_count; i++) {
		const uint8_t position = canvas->positions[cells[i].column];
		if (canvas->layout->positions[position].column != MATRIX_NONE) {
			line->cells[position] = &cells[i];
			continue;
		}
		line->cells[position] = &line->folded;
		if (cells[i].mark > line->folded.mark) {
			line->folded = cells[i];
			equals = 0;
		}
		equals += cells[i].mark == line->folded.mark;
	}
	if (equals == 0)
		return;
	const char *name = canvas->matrix->columns[line->folded.column].brief;
	const int room =
		canvas->layout->positions[canvas->layout->position_count - 1].width - SPACE_SIGN;
	snprintf(line->count, sizeof(line->count), "%u", equals);
	line->folded.word = equals == 1 && text_width(name) <= room ? name : line->count;
	line->folded.is_standby = line->folded.is_standby && equals == 1;
	line->folded.is_aside = true;
}

/* `end` is where words must stop. */
static void matrix_draw_cells(const struct matrix_canvas *canvas, const struct matrix_row *row,
			      int y, int end)
{
	const struct matrix_layout *layout = canvas->layout;
	struct matrix_line line = { .folded.mark = MARK_NONE };
	matrix_draw_gather(canvas, row, &line);
	for (size_t i = layout->position_count; i-- > 0;) {
		const struct matrix_position *position = &layout->positions[i];
		const struct rect area = { position->x, y, position->width, 1 };
		const struct matrix_column *column =
			position->column == MATRIX_NONE
				? NULL
				: &canvas->matrix->columns[position->column];
		const bool is_lost =
			column != NULL && column->is_away && column->mark >= MARK_UNKNOWN;
		const int gap = layout->row_step - 1;
		if (is_lost && gap > 0)
			matrix_draw_emphasize(canvas,
					      (struct rect){ area.x, y - gap, area.width, gap },
					      column->mark, column->is_stale);
		if (line.cells[i] != NULL) {
			matrix_draw_cell(canvas, line.cells[i], area, end - position->x);
		} else if (is_lost) {
			matrix_draw_text(canvas, position->x, y, role_of_mark(column->mark), "·");
			matrix_draw_emphasize(canvas, area, column->mark, column->is_stale);
		}
		if (line.cells[i] != NULL || is_lost ||
		    (column != NULL && position->column == canvas->selected))
			end = position->x - 1;
	}
}

static void matrix_draw_label(const struct matrix_canvas *canvas, const struct matrix_row *row,
			      int y)
{
	const struct matrix_layout *layout = canvas->layout;
	const int x = layout->rect.x + SPACE_SIGN;
	enum role role = row->mark == MARK_CRITICAL ? ROLE_CRITICAL_TEXT : ROLE_STRONG;
	if (row->is_stale || row->mark == MARK_OFF)
		role = ROLE_DIM;
	if (row->mark != MARK_OK)
		matrix_draw_sign(canvas, layout->rect.x, y, row->mark, row->is_stale);
	const bool has_alias =
		row->alias != NULL && matrix_layout_label_width(row) <= layout->label_width;
	const int name = surface_fit(canvas->surface, layout->rect, x, y, layout->label_width, role,
				     has_alias ? row->name : matrix_short_name(row));
	if (has_alias)
		surface_printf(canvas->surface, layout->rect, x + name, y, ROLE_DIM, " (%s)",
			       row->alias);
	matrix_draw_emphasize(
		canvas, (struct rect){ layout->rect.x, y, SPACE_SIGN + layout->label_width, 1 },
		row->mark, row->is_stale);
}

static void matrix_draw_row(const struct matrix_canvas *canvas, size_t n)
{
	const struct matrix_layout *layout = canvas->layout;
	const struct matrix_row *row = &canvas->matrix->rows[layout->rows[layout->top + n]];
	const int y = matrix_layout_row_y(layout, n);
	const enum role state = matrix_draw_word_role(row->mark, row->is_stale, ROLE_TEXT);
	char text[MATRIX_NOTE_SIZE];
	const char *note = layout->note_width > 0 ? matrix_layout_note(row, text) : "";
	int end = layout->rect.x + layout->rect.width;
	if (layout->trend_count > 0 && matrix_trends_draw_row(canvas->matrix, layout, n, canvas->wc,
							      canvas->now_ms, canvas->surface)) {
		end = matrix_layout_trend_x(layout, 0) - 1;
		note = row->state != NULL ? note : "";
	}
	matrix_draw_label(canvas, row, y);
	if (note[0] != '\0') {
		const int x = layout->rect.x + layout->width - text_width(note);
		const enum role rate = row->rate == 0 ? ROLE_DIM : ROLE_TEXT;
		matrix_draw_text(canvas, x, y, row->state != NULL ? state : rate, note);
		end = MIN(end, x - 1);
	}
	if (row->cell_count > 0)
		matrix_draw_cells(canvas, row, y, end);
	else if (row->state != NULL)
		matrix_draw_text(canvas,
				 layout->rect.x + SPACE_SIGN + layout->label_width + SPACE_COLUMNS,
				 y, state, row->state);
}

/* Appends "9 more services and fencing". */
static void matrix_draw_append_kinds(const struct matrix_tally *tally, struct bytes *out)
{
	static const char *const nouns[] = {
		[MATRIX_VIP] = "VIP", [MATRIX_RESOURCE] = "resource", [MATRIX_SERVICE] = "service"
	};
	struct name_list kinds = name_list_new(SIZE_MAX, " and ");
	for (int kind = 0; kind < MATRIX_KIND_COUNT; kind++) {
		const uint32_t count = tally->rows[kind];
		char text[64] = "fencing";
		if (count == 0)
			continue;
		if (kind != MATRIX_FENCING)
			snprintf(text, sizeof(text), "%u %s%s%s", count,
				 kinds.count == 0 ? "more " : "", nouns[kind], text_plural(count));
		name_list_add(&kinds, text);
	}
	name_list_append(&kinds, out);
}

/* Whether the row at this place in the layout's order is out of sight. */
static bool matrix_draw_is_folded(const struct matrix_layout *layout, size_t position)
{
	return position < layout->top || position >= layout->top + layout->row_count;
}

/* Lists the folded rows from (x, y) to the end of the next line. A name is whole, or omitted. */
static void matrix_draw_folded_names(const struct matrix_canvas *canvas, int x, int y)
{
	const struct matrix *matrix = canvas->matrix;
	const struct matrix_layout *layout = canvas->layout;
	const int end = layout->rect.x + layout->rect.width;
	const int last_y = y + 1;
	const char *before = "(";
	for (size_t i = 0, left = matrix->row_count - layout->row_count; left > 0; i++) {
		if (!matrix_draw_is_folded(layout, i))
			continue;
		const char *name = matrix->rows[layout->rows[i]].name;
		const char *after = --left == 0 ? ")" : ",";
		const int width = text_width(before) + text_width(name) + text_width(after);
		if (y < last_y && x + width > end) {
			x = layout->rect.x + 2 * SPACE_SIGN;
			y++;
		}
		if (y == last_y && x + width + (left > 0 ? text_width(" …)") : 0) > end) {
			surface_printf(canvas->surface, layout->rect, x, y, ROLE_DIM, "%s…)",
				       before);
			return;
		}
		surface_printf(canvas->surface, layout->rect, x, y, ROLE_DIM, "%s%s%s", before,
			       name, after);
		x += width + 1;
		before = "";
	}
}

/* "✗ 7 more failing: keystone, nova_api, …". `others` is the number of folded rows that get no
 * line of their own. */
static void matrix_draw_failing_fold(const struct matrix_canvas *canvas, size_t failing,
				     size_t others, int y)
{
	const struct matrix *matrix = canvas->matrix;
	const struct matrix_layout *layout = canvas->layout;
	struct bytes text = { 0 };
	char tail[48] = "";
	enum mark worst = MARK_NONE;
	bool is_full = false;
	if (others > 0)
		snprintf(tail, sizeof(tail), " (+%zu other row%s)", others, text_plural(others));
	const int room = layout->rect.width - SPACE_SIGN - text_width(tail) - text_width(", …");
	bool is_any_recovering = false;
	for (size_t i = 0, seen = 0; seen < failing; i++) {
		const enum service_health health = matrix->rows[layout->rows[i]].health;
		if (!matrix_draw_is_folded(layout, i) || health == HEALTH_OK)
			continue;
		seen++;
		is_any_recovering |= health == HEALTH_RECOVERING;
	}
	bytes_printf(&text, "%zu more %s", failing, is_any_recovering ? "affected" : "failing");
	for (size_t i = 0, seen = 0; seen < failing; i++) {
		const struct matrix_row *row = &matrix->rows[layout->rows[i]];
		if (!matrix_draw_is_folded(layout, i) || row->health == HEALTH_OK)
			continue;
		const char *before = seen++ == 0 ? ": " : ", ";
		worst = MAX(worst, row->mark);
		if (is_full)
			continue;
		const char *name = matrix_short_name(row);
		is_full = text_width(text.data) + text_width(before) + text_width(name) > room;
		bytes_printf(&text, "%s%s", before, is_full ? "…" : name);
	}
	bytes_append_string(&text, tail);
	matrix_draw_sign(canvas, layout->rect.x, y, worst, false);
	surface_cut(canvas->surface, layout->rect, layout->rect.x + SPACE_SIGN, y,
		    layout->rect.width - SPACE_SIGN, ROLE_TEXT, text.data);
	bytes_done(&text);
}

/* "… 9 more services: all up", "… 14 more: 2 warning, 12 OK". Returns its width. */
static int matrix_draw_other_fold(const struct matrix_canvas *canvas,
				  const struct matrix_tally *tally, size_t count, size_t urgent,
				  bool has_names, int y)
{
	const struct matrix_layout *layout = canvas->layout;
	struct bytes text = { 0 };
	bytes_append_string(&text, "… ");
	if (urgent == 0 && !has_names)
		matrix_draw_append_kinds(tally, &text);
	else
		bytes_printf(&text, "%zu more", count);
	const bool is_up = urgent == 0 && tally->marks[MARK_OFF] == 0;
	enum mark worst = MARK_NONE;
	for (int mark = MARK_COUNT - 1; mark >= MARK_OK && !is_up; mark--) {
		if (tally->marks[mark] == 0)
			continue;
		bytes_printf(&text, "%s%u %s", worst == MARK_NONE ? ": " : ", ", tally->marks[mark],
			     mark_word((enum mark)mark));
		worst = MAX(worst, (enum mark)mark);
	}
	if (is_up)
		bytes_append_string(&text, ": all up");
	if (worst >= MARK_UNKNOWN)
		matrix_draw_sign(canvas, layout->rect.x, y, worst, false);
	const int width = surface_cut(canvas->surface, layout->rect, layout->rect.x + SPACE_SIGN, y,
				      layout->rect.width - SPACE_SIGN, ROLE_DIM, text.data);
	bytes_done(&text);
	return width;
}

static void matrix_draw_subtract(struct matrix_tally *tally, size_t *urgent,
				 const struct matrix_row *row)
{
	tally->rows[row->kind]--;
	tally->marks[row->mark]--;
	*urgent -= row->urgency > 0;
}

/* Failing services are never counted among the other folded rows. */
static void matrix_draw_fold(const struct matrix_canvas *canvas, int y)
{
	const struct matrix *matrix = canvas->matrix;
	const struct matrix_layout *layout = canvas->layout;
	struct matrix_tally tally = matrix->tally;
	size_t urgent = matrix->urgent_rows;
	size_t failing = 0;
	/* Failing services come ahead of all but causes, so this ends early. */
	for (size_t i = 0, seen = 0; seen < tally.failing || i < layout->top + layout->row_count;
	     i++) {
		const struct matrix_row *row = &matrix->rows[layout->rows[i]];
		const bool is_failing = row->health != HEALTH_OK;
		seen += is_failing;
		failing += is_failing && matrix_draw_is_folded(layout, i);
		if (is_failing || !matrix_draw_is_folded(layout, i))
			matrix_draw_subtract(&tally, &urgent, row);
	}
	const size_t others = matrix->row_count - layout->row_count - failing;
	const bool has_two_lines = layout->fold_height > 1;
	if (failing > 0) {
		matrix_draw_failing_fold(canvas, failing, has_two_lines ? 0 : others, y);
		if (has_two_lines && others > 0)
			matrix_draw_other_fold(canvas, &tally, others, urgent, false, y + 1);
		return;
	}
	const int width = matrix_draw_other_fold(canvas, &tally, others, urgent, has_two_lines, y);
	if (has_two_lines)
		matrix_draw_folded_names(canvas, layout->rect.x + SPACE_SIGN + width + 1, y);
}

/* Says in the header's corner how stale the data is, or else how many nodes are online. */
static void matrix_draw_corner(const struct matrix *matrix, const struct matrix_layout *layout,
			       const struct world_cluster *wc, int64_t now_ms,
			       struct surface *surface)
{
	const struct matrix_origin *origin = &matrix->origin;
	char phrase[64];
	const char *late = NULL;
	if (origin->is_pacemaker_late || origin->is_haproxy_late)
		late = layer_late_words(wc,
					origin->is_pacemaker_late ? LAYER_PACEMAKER : LAYER_HAPROXY,
					now_ms, phrase, sizeof(phrase));
	const char *text = text_or(late, text_or(matrix->nodes, ""));
	if (text_width(text) <= layout->label_width)
		surface_text(surface, layout->rect, layout->rect.x + SPACE_SIGN, layout->rect.y, -1,
			     late != NULL ? ROLE_STALE : ROLE_DIM, text);
}

void matrix_draw(const struct matrix *matrix, const struct matrix_layout *layout,
		 const struct world_cluster *wc, int64_t now_ms, uint32_t selected, bool is_large,
		 struct surface *surface)
{
	const struct matrix_canvas canvas = { matrix,   layout,
					      wc,       now_ms,
					      surface,  xcalloc(matrix->column_count + 1, 1),
					      selected, is_large };
	for (size_t i = 0; i < matrix->column_count; i++)
		canvas.positions[i] = (uint8_t)(layout->position_count - 1);
	for (size_t i = 0; i < layout->position_count; i++) {
		const struct matrix_position *position = &layout->positions[i];
		if (position->column == MATRIX_NONE) {
			matrix_draw_folded_heading(&canvas, position);
			continue;
		}
		canvas.positions[position->column] = (uint8_t)i;
		matrix_draw_heading(&canvas, position);
	}
	matrix_draw_corner(matrix, layout, wc, now_ms, surface);
	if (layout->trend_count > 0)
		matrix_trends_draw_header(matrix, layout, wc, now_ms, surface);
	for (size_t i = 0; i < layout->row_count; i++)
		matrix_draw_row(&canvas, i);
	const int lines = layout->header_height + (int)layout->row_count * layout->row_step;
	if (layout->fold_height > 0)
		matrix_draw_fold(&canvas, layout->rect.y + lines);
	free(canvas.positions);
}
