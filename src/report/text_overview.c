/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What is to be known of a cluster at a glance: the grid, and the facts, a line or more each. */

#include "base/arena.h"
#include "base/text.h"
#include "report/node_grid.h"
#include "report/tables/facts.h"
#include "report/text_sections.h"
#include "report/text_table.h"

#define LABEL_WIDTH 12

/* Returns false, and writes nothing, if the grid is too wide and could lose a node. */
static bool text_overview_put_grid(struct sheet *sheet, const struct grid *grid)
{
	if (grid->rows.count == 0)
		return true;
	const char *const *lines = grid_format_lines(grid, sheet->ascii);
	for (size_t i = 0; i <= grid->rows.count && grid->column_count > 3; i++) {
		if (text_width(lines[i]) > SHEET_WIDTH - TEXT_MARGIN)
			return false;
	}
	sheet_heading(sheet, "Overview");
	for (size_t i = 0; i <= grid->rows.count; i++) {
		sheet_to(sheet, TEXT_MARGIN);
		sheet_put(sheet, lines[i]);
		sheet_end(sheet);
	}
	if (grid->note != NULL)
		sheet_line(sheet, TEXT_INDENT, "%s", grid->note);
	return true;
}

void text_overview(struct sheet *sheet, const struct world_cluster *wc, int64_t now_ms)
{
	struct fact facts[FACTS_MAX];
	struct arena *arena = arena_new();
	for (size_t nodes = NODE_GRID_COLUMNS_MOST; nodes > 0;) {
		struct grid grid = node_grid_make(wc, nodes, NULL, now_ms, arena);
		nodes = text_overview_put_grid(sheet, &grid) ? 0 : grid.column_count - 3;
		grid_done(&grid);
	}
	size_t count = facts_make(wc, arena, facts);
	if (count > 0)
		sheet_end(sheet);
	for (size_t i = 0; i < count; i++) {
		sheet_to(sheet, TEXT_MARGIN);
		sheet_cell(sheet, facts[i].label, LABEL_WIDTH, ALIGN_LEFT);
		sheet_line(sheet, TEXT_MARGIN + LABEL_WIDTH, "%s", facts[i].text);
	}
	arena_free(arena);
}
