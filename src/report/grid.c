/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/grid.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/text.h"
#include "report/html_links.h"
#include "report/json.h"
#include "report/text_table.h"

struct row {
	enum mark mark;
	const char **cells; /* [column_count]; a NULL cell is unknown */
	const char *place; /* link target of the first cell; NULL: none */
};

const char *const *grid_cells(const struct grid *grid, size_t row)
{
	return ((const struct row *)grid->rows.items)[row].cells;
}

void grid_row(struct grid *grid, enum mark mark)
{
	if (grid->arena == NULL)
		grid->arena = arena_new();
	struct row *row = vec_add(&grid->rows, sizeof(*row));
	row->mark = mark;
	row->cells = arena_array(grid->arena, grid->column_count, sizeof(*row->cells));
	grid->filled = 0;
}

void grid_put(struct grid *grid, const char *text)
{
	assert(grid->rows.count > 0 && grid->filled < grid->column_count);
	const struct row *row = vec_last(&grid->rows, sizeof(*row));
	row->cells[grid->filled++] = arena_strdup(grid->arena, text);
}

void grid_link_row(struct grid *grid, const char *place)
{
	((struct row *)vec_last(&grid->rows, sizeof(struct row)))->place = place;
}

void grid_putf(struct grid *grid, const char *fmt, ...)
{
	char text[1024];
	TEXT_FORMAT(text, fmt);
	grid_put(grid, text);
}

void grid_put_time(struct grid *grid, int64_t at_ms)
{
	grid_put(grid, at_ms == CLOCK_UNKNOWN ? NULL : CLOCK_RFC3339(at_ms));
}

void grid_done(struct grid *grid)
{
	vec_done(&grid->rows);
	arena_free(grid->arena);
	grid->arena = NULL;
	grid->filled = 0;
}

void grid_emit(struct emitter *e, const char *key, struct grid grid)
{
	for (size_t r = json_list(e, key); json_next(e, &r, grid.rows.count);) {
		for (size_t i = 0; i < grid.column_count; i++) {
			const char *cell = grid_cells(&grid, r)[i];
			if (cell != NULL && grid.columns[i].is_number)
				emit_number(e, grid.columns[i].name, strtoll(cell, NULL, 10));
			else
				emit_text(e, grid.columns[i].name, cell);
		}
	}
	grid_done(&grid);
}

/* Returns for each column whether a row has a value in it: bool[column_count], in the grid's arena. */
static const bool *grid_known_columns(const struct grid *grid)
{
	bool *known = arena_array(grid->arena, grid->column_count, sizeof(*known));
	for (size_t i = 0; i < grid->column_count; i++) {
		for (size_t r = 0; r < grid->rows.count && !known[i]; r++)
			known[i] = grid_cells(grid, r)[i] != NULL;
	}
	return known;
}

static void grid_write_titles(FILE *out, const struct grid *grid, const bool *known)
{
	fputs("<thead><tr>", out);
	for (size_t i = 0; i < grid->column_count; i++) {
		if (!known[i])
			continue;
		fprintf(out, "<th scope=\"col\"%s>",
			grid->columns[i].is_number ? " class=\"number\"" : "");
		html_between(out, "", grid->columns[i].title, "</th>");
	}
	fputs("</tr></thead>\n", out);
}

/* Whether the text is a time like "2026-12-20T08:35:04Z", which the page must not break at its dashes. */
static bool grid_is_time(const char *text)
{
	size_t len = text == NULL ? 0 : strlen(text);
	return len > strlen("2026-12-20") && strspn(text, "0123456789-:.TZ") == len &&
	       text[4] == '-' && strchr(text, ':') != NULL;
}

/* Writes the first cell as a link. The no-break spaces before the name indent it in a tree, and are no part of the link. */
static void grid_put_link(FILE *out, const char *text, const char *place)
{
	static const char space[] = "\u00A0";
	size_t indent = 0;
	while (strncmp(text + indent, space, strlen(space)) == 0)
		indent += strlen(space);
	fwrite(text, 1, indent, out);
	html_link(out, place, text + indent);
}

/* On a narrow page each cell is a line of its own, and begins with its data-title. */
static void grid_write_html_cell(FILE *out, const struct grid *grid, const struct row *row,
				 size_t i)
{
	fprintf(out, "<td%s data-title=\"",
		grid->columns[i].is_number    ? " class=\"number\""
		: grid_is_time(row->cells[i]) ? " class=\"time\""
					      : "");
	html_between(out, "", grid->columns[i].title, "\">");
	if (i == 0)
		html_mark(out, row->mark);
	if (i > 0 || row->place == NULL || row->cells[i] == NULL)
		html_linked_cell(out, grid->links, grid->columns[i].name, row->cells[i]);
	else if (strcmp(row->place, GRID_NO_LINK) == 0)
		html_text(out, row->cells[i]);
	else
		grid_put_link(out, row->cells[i], row->place);
	fputs("</td>", out);
}

static void grid_write_html_rows(FILE *out, const struct grid *grid)
{
	const bool *known = grid_known_columns(grid);
	fputs("<table>", out);
	grid_write_titles(out, grid, known);
	fputs("<tbody>\n", out);
	VEC_FOREACH (const struct row, row, &grid->rows) {
		fprintf(out, "<tr class=\"%s\">", html_class(row->mark));
		for (size_t i = 0; i < grid->column_count; i++) {
			if (known[i])
				grid_write_html_cell(out, grid, row, i);
		}
		fputs("</tr>\n", out);
	}
	fputs("</tbody></table>\n", out);
}

/* Longer tables start folded even if rows are wrong: the title has their number. */
#define UNFOLDED_MOST 10

static void grid_begin_fold(FILE *out, const struct grid *grid)
{
	size_t wrong = 0;
	VEC_FOREACH (const struct row, row, &grid->rows)
		wrong += mark_is_wrong(row->mark);
	fprintf(out, "<details class=\"part\"%s><summary><h2>",
		wrong > 0 && grid->rows.count <= UNFOLDED_MOST ? " open" : "");
	html_text(out, grid->title);
	fprintf(out, ": %zu", grid->rows.count + grid->left_out);
	if (wrong > 0)
		fprintf(out, ", %zu not OK", wrong);
	fputs("</h2></summary>\n", out);
}

void grid_html(FILE *out, struct grid grid)
{
	if (grid.rows.count == 0 && grid.note == NULL)
		return;
	if (grid.folds)
		grid_begin_fold(out, &grid);
	else
		html_between(out, "<section><h2>", grid.title, "</h2>\n");
	if (grid.rows.count > 0)
		grid_write_html_rows(out, &grid);
	if (grid.note != NULL)
		html_between(out, "<p class=\"dim\">", grid.note, "</p>\n");
	fputs(grid.folds ? "</details>\n" : "</section>\n", out);
	grid_done(&grid);
}
