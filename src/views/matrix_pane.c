/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Handles selection, keys and clicks in the overview's matrix. */

#include "views/matrix_pane.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/mem.h"
#include "ui/spacing.h"
#include "views/matrix_draw.h"

void matrix_pane_done(struct matrix_pane *pane)
{
	matrix_done(&pane->matrix);
	list_done(&pane->list);
	free(pane->column);
}

/* The row at a place of the list; MATRIX_NONE for the header. */
static uint32_t matrix_pane_row(const struct matrix_pane *pane, size_t position)
{
	const struct matrix *m = &pane->matrix;
	if (position == 0 || position > m->row_count)
		return MATRIX_NONE;
	return (pane->is_ranked ? m->rows_ranked : m->rows_listed)[position - 1];
}

static const char *matrix_pane_row_key(const void *user, size_t position, char *scratch)
{
	const struct matrix_pane *pane = user;
	const uint32_t at = matrix_pane_row(pane, position);
	if (at == MATRIX_NONE)
		return "";
	/* A resource and a backend may have one name. */
	scratch[0] = (char)('0' + pane->matrix.rows[at].kind);
	const size_t len = strnlen(pane->matrix.rows[at].key, SCRATCH_SIZE - 2);
	memcpy(scratch + 1, pane->matrix.rows[at].key, len);
	scratch[1 + len] = '\0';
	return scratch;
}

static struct list_rows matrix_pane_list_rows(const struct matrix_pane *pane)
{
	return (struct list_rows){ .count = pane->matrix.row_count + 1,
				   .key = matrix_pane_row_key,
				   .user = pane };
}

static bool matrix_pane_has_folded_columns(const struct matrix_pane *pane)
{
	return pane->layout.folded_columns > 0;
}

/* The selected column; MATRIX_NONE for a row's label. */
static uint32_t matrix_pane_column(const struct matrix_pane *pane)
{
	const struct matrix *m = &pane->matrix;
	if (m->column_count == 0 || (pane->is_on_label && pane->list.cursor > 0))
		return MATRIX_NONE;
	for (uint32_t i = 0; pane->column != NULL && i < m->column_count; i++) {
		if (strcmp(m->columns[i].name, pane->column) == 0)
			return i;
	}
	return matrix_layout_column(m, matrix_pane_has_folded_columns(pane), 0);
}

static void matrix_pane_select_column(struct matrix_pane *pane, uint32_t column)
{
	free(pane->column);
	pane->is_on_label = column == MATRIX_NONE;
	pane->column = pane->is_on_label ? NULL : xstrdup(pane->matrix.columns[column].name);
}

void matrix_pane_update(struct matrix_pane *pane, const struct world_cluster *wc, int64_t now_ms)
{
	matrix_update(&pane->matrix, wc, now_ms);
	if (pane->followed == pane->matrix.builds)
		return;
	const struct list_rows rows = matrix_pane_list_rows(pane);
	list_follow(&pane->list, &rows);
	pane->followed = pane->matrix.builds;
}

static void matrix_pane_lay_out(struct matrix_pane *pane, struct rect rect)
{
	const size_t capacity = matrix_layout_capacity(&pane->matrix, rect.height);
	const bool is_ranked = capacity < pane->matrix.urgent_end;
	if (pane->is_ranked != is_ranked) {
		const struct list_rows rows = matrix_pane_list_rows(pane);
		pane->is_ranked = is_ranked;
		list_follow(&pane->list, &rows);
	}
	/* The header does not scroll. */
	struct list_state body = { .cursor = MAX(pane->list.cursor, 1) - 1,
				   .top = pane->layout.top };
	list_scroll(&body, pane->matrix.row_count, (int)capacity);
	const struct matrix_window window = {
		.top = body.top,
		.left = pane->layout.left,
		.column = pane->column == NULL ? MATRIX_NONE : matrix_pane_column(pane),
	};
	pane->layout = matrix_layout_make(&pane->matrix, rect, &window);
}

static void matrix_pane_draw_selection(const struct matrix_pane *pane, struct surface *surface)
{
	const struct matrix_layout *layout = &pane->layout;
	const uint32_t column = matrix_pane_column(pane);
	struct rect area = { layout->rect.x, layout->rect.y, SPACE_SIGN + layout->label_width, 1 };
	if (pane->list.cursor > 0)
		area.y = matrix_layout_row_y(layout, pane->list.cursor - 1 - layout->top);
	for (size_t i = 0; column != MATRIX_NONE && i < layout->position_count; i++) {
		if (layout->positions[i].column == column) {
			area.x = layout->positions[i].x;
			area.width = layout->positions[i].width;
		}
	}
	area = rect_cut(area, layout->rect);
	if (area.height > 0)
		surface_select(surface, area);
}

void matrix_pane_draw(struct matrix_pane *pane, const struct world_cluster *wc, int64_t now_ms,
		      struct surface *surface, struct rect rect, bool focus)
{
	matrix_pane_lay_out(pane, rect);
	matrix_draw(&pane->matrix, &pane->layout, wc, now_ms,
		    focus ? matrix_pane_column(pane) : MATRIX_NONE, false, surface);
	if (focus)
		matrix_pane_draw_selection(pane, surface);
}

/* A second click opens what is selected. One on a fold selects the next entity in it. */
static enum view_result matrix_pane_click(struct matrix_pane *pane, const struct key *key)
{
	const struct matrix_layout *layout = &pane->layout;
	const struct matrix *m = &pane->matrix;
	const struct list_rows rows = matrix_pane_list_rows(pane);
	const size_t cursor = pane->list.cursor;
	const uint32_t before = matrix_pane_column(pane);
	if (!rect_has(layout->rect, key->x, key->y))
		return VIEW_IGNORED;
	const int line = key->y - layout->rect.y - layout->header_height;
	uint32_t column = MATRIX_NONE;
	for (size_t i = 0; i < layout->position_count && key->x >= layout->positions[i].x - 1;
	     i++) {
		column = layout->positions[i].column;
		if (column == MATRIX_NONE && m->column_count > 0)
			column = m->columns_ranked[(layout->left + i) % m->column_count];
	}
	/* The frame may be older than the matrix. */
	if (column >= m->column_count)
		column = MATRIX_NONE;
	list_select(&pane->list, &rows,
		    line < 0 ? 0 : layout->top + MIN((size_t)line, layout->row_count) + 1);
	matrix_pane_select_column(pane, column);
	pane->has_arrows = true;
	return pane->list.cursor == cursor && column == before ? VIEW_OPEN : VIEW_DONE;
}

static enum view_result matrix_pane_step(struct matrix_pane *pane, bool is_left)
{
	const struct matrix *m = &pane->matrix;
	const bool is_ranked = matrix_pane_has_folded_columns(pane);
	const uint32_t column = matrix_pane_column(pane);
	/* The label is at 0, and the header has none. */
	const size_t at =
		column == MATRIX_NONE ? 0 : matrix_layout_position(m, is_ranked, column) + 1;
	const size_t first = pane->list.cursor == 0;
	if (!pane->has_arrows || (is_left ? at <= first : at == m->column_count)) {
		pane->has_arrows = false;
		return VIEW_IGNORED;
	}
	const size_t next = is_left ? at - 1 : at + 1;
	matrix_pane_select_column(pane, next == 0 ? MATRIX_NONE
						  : matrix_layout_column(m, is_ranked, next - 1));
	return VIEW_DONE;
}

enum view_result matrix_pane_key(struct matrix_pane *pane, const struct key *key)
{
	const struct list_rows rows = matrix_pane_list_rows(pane);
	if (key->kind == KEY_MOUSE_CLICK)
		return matrix_pane_click(pane, key);
	if (key->kind == KEY_ARROW_LEFT || key->kind == KEY_ARROW_RIGHT)
		return matrix_pane_step(pane, key->kind == KEY_ARROW_LEFT);
	if (!list_key(&pane->list, &rows, (int)pane->layout.row_count, key))
		return VIEW_IGNORED;
	/* From now on, the selection stays with its node when the columns are reordered. */
	if (!pane->is_on_label)
		matrix_pane_select_column(pane, matrix_pane_column(pane));
	pane->has_arrows = true;
	return VIEW_DONE;
}

struct subject matrix_pane_subject(const struct matrix_pane *pane, const struct world_cluster *wc)
{
	return matrix_subject(&pane->matrix, wc, matrix_pane_row(pane, pane->list.cursor),
			      matrix_pane_column(pane));
}
