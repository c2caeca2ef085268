/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Draws the table of services, each with a strip of its availability over the last day. */

#include "views/service_list.h"

#include "base/text.h"
#include "model/day.h"
#include "report/tables/paths.h"

#define PERCENT_WIDTH 8 /* " 99.985%" */

/* The first one that fits is taken. Each divides the day into round pieces. */
static const struct strip_form {
	int from_width; /* of the table */
	int pieces;
	int width;
	const char *heading;
} strip_forms[] = {
	{ 170, 48, 48 + PERCENT_WIDTH, "LAST 24 HOURS" },
	{ 140, 24, 24 + PERCENT_WIDTH, "LAST 24 HOURS" },
	{ 105, 12, 12 + PERCENT_WIDTH, "LAST 24 HOURS" },
	{ 88, 12, 12, "LAST 24H" },
	{ 74, 6, 6, "24H" },
	{ 0, 0, 0, "" },
};

/* By day_piece_state(). The shapes differ, so that the strip needs no colors. */
static const struct {
	const char *glyph;
	enum role role;
} strip_shapes[DAY_STATE_COUNT + 1] = {
	[DAY_DOWN] = { "█", ROLE_CRITICAL_TEXT },
	[DAY_PLANNED] = { "▄", ROLE_INFO },
	[DAY_UNKNOWN] = { "·", ROLE_DIM },
	[DAY_STATE_COUNT] = { "▁", ROLE_OK },
};

void service_list_init(struct table_pane *pane)
{
	table_pane_init(pane, &paths_table);
	table_rows_worst_first(&pane->rows, true);
}

static void service_list_draw_strip(const struct world_cluster *wc, size_t row, int64_t now_ms,
				    int pieces, struct surface *surface, struct rect line)
{
	char scratch[SCRATCH_SIZE];
	const struct day_entity *entity =
		day_find(wc->day, "service", paths_table.key(wc, row, scratch));
	if (entity == NULL)
		return;
	struct day_bar bar = { .from_ms = now_ms - CLOCK_DAY_MS,
			       .first_ms = now_ms - CLOCK_DAY_MS,
			       .step_ms = CLOCK_DAY_MS / pieces,
			       .count = pieces };
	day_fill_bar(&bar, wc->day, entity);
	/* The summary lags, and must not contradict an outage that has begun since. */
	const bool is_outdated = bar.pieces[pieces - 1].worst == NULL &&
				 paths_table.is_down(wc, row) &&
				 paths_table.mark(wc, row) == MARK_CRITICAL;
	for (int i = 0; i < pieces; i++) {
		enum day_state state = day_piece_state(&bar.pieces[i]);
		if (i == pieces - 1 && is_outdated)
			state = DAY_DOWN;
		else if (bar.pieces[i].length_ms == 0)
			state = DAY_UNKNOWN;
		surface_text(surface, line, line.x + i, line.y, 1, strip_shapes[state].role,
			     strip_shapes[state].glyph);
	}
	if (line.width > pieces && !is_outdated)
		surface_fit_right(surface, line, line.x + pieces, line.y, PERCENT_WIDTH, ROLE_DIM,
				  day_availability(entity, scratch));
}

void service_list_draw(struct table_pane *pane, const struct world_cluster *wc, int64_t now_ms,
		       struct surface *surface, struct rect rect, bool focus)
{
	const struct strip_form *form = strip_forms;
	while (form->pieces > 0 && (wc->day == NULL || rect.width < form->from_width))
		form++;
	pane->wants = (struct table_beside){ .kept = form->width > 0 ? form->width + 1 : 0,
					     .least = form->width,
					     .most = form->width };
	table_pane_draw(pane, wc, now_ms, surface, rect, focus);
	const struct rect strips = pane->beside;
	if (form->pieces == 0 || strips.width <= 0)
		return;
	if (table_pane_is_free(pane, strips.x, text_width(form->heading)))
		surface_text(surface, strips, strips.x, strips.y, -1, ROLE_HEADING, form->heading);
	size_t at = pane->list.top;
	for (int i = 0; i < pane->seen.height && at < pane->rows.count; i++, at++) {
		const struct rect line = { strips.x, pane->seen.y + i, strips.width, 1 };
		service_list_draw_strip(wc, pane->rows.items[at], now_ms, form->pieces, surface,
					line);
		if (focus && at == pane->list.cursor)
			surface_look(surface, line, CELL_SELECTED);
	}
}
