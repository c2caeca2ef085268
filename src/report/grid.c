/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A generic table of text cells, with writers for JSON and HTML. */

#include "report/grid.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/short_names.h"
#include "base/text.h"
#include "report/html_links.h"
#include "report/json.h"
#include "report/text_table.h"

struct row {
	enum mark mark;
	const char **cells; /* [column_count]; a NULL cell is unknown */
	enum mark *marks; /* [column_count]; NULL: no cell has its own */
	const char *href; /* link target of the first cell; NULL: none */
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

void grid_put_marked(struct grid *grid, enum mark mark, const char *text)
{
	grid_put(grid, text);
	struct row *row = vec_last(&grid->rows, sizeof(*row));
	if (row->marks == NULL)
		row->marks = arena_array(grid->arena, grid->column_count, sizeof(*row->marks));
	row->marks[grid->filled - 1] = mark;
}

static enum mark grid_cell_mark(const struct row *row, size_t column)
{
	if (column == 0)
		return row->mark;
	return row->marks == NULL ? MARK_NONE : row->marks[column];
}

enum mark grid_mark(const struct grid *grid, size_t row, size_t column)
{
	return grid_cell_mark((const struct row *)grid->rows.items + row, column);
}

void grid_link_row(struct grid *grid, const char *href)
{
	((struct row *)vec_last(&grid->rows, sizeof(struct row)))->href = href;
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

const bool *grid_known_columns(const struct grid *grid)
{
	bool *known = arena_array(grid->arena, grid->column_count, sizeof(*known));
	for (size_t i = 0; i < grid->column_count; i++) {
		for (size_t r = 0; r < grid->rows.count && !known[i]; r++)
			known[i] = grid_cells(grid, r)[i] != NULL ||
				   grid_mark(grid, r, i) != MARK_NONE;
	}
	return known;
}

/* A cell as it is shown; line 0 has the titles. With `has_marks`, a name without one is indented. */
static const char *grid_format_cell(const struct grid *grid, size_t line, size_t column,
				    bool has_marks, bool ascii)
{
	char clean[1024];
	struct bytes shorter = { 0 };
	const enum mark mark = line == 0 ? MARK_NONE : grid_mark(grid, line - 1, column);
	const char *text =
		line == 0 ? grid->columns[column].title : grid_cells(grid, line - 1)[column];
	text_clean(short_names_apply(text_or(text, ""), &shorter), clean, sizeof(clean));
	bytes_done(&shorter);
	if (mark == MARK_NONE && (column > 0 || !has_marks))
		return arena_strdup(grid->arena, clean);
	return arena_printf(grid->arena, "%s%s%s", mark_glyph(mark, ascii),
			    clean[0] == '\0' && column > 0 ? "" : " ", clean);
}

const char *const *grid_format_lines(const struct grid *grid, bool ascii)
{
	const size_t count = grid->rows.count + 1;
	const bool *known = grid_known_columns(grid);
	const char **lines = arena_array(grid->arena, count, sizeof(*lines));
	struct bytes *texts = arena_array(grid->arena, count, sizeof(*texts));
	bool has_marks = false;
	VEC_FOREACH (const struct row, row, &grid->rows)
		has_marks = has_marks || row->mark != MARK_NONE || row->marks != NULL;
	for (size_t i = 0; i < grid->column_count; i++) {
		int width = 0;
		for (size_t k = 0; known[i] && k < count; k++) {
			lines[k] = grid_format_cell(grid, k, i, has_marks, ascii);
			const int own = text_width(lines[k]);
			width = MAX(width, own);
		}
		for (size_t k = 0; known[i] && k < count; k++) {
			const int pad = width - text_width(lines[k]);
			const int before = grid->columns[i].is_number ? pad : 0;
			bytes_printf(&texts[k], "%*s%s%*s", before, "", lines[k], pad - before + 2,
				     "");
		}
	}
	for (size_t k = 0; k < count; k++) {
		while (texts[k].len > 0 && texts[k].data[texts[k].len - 1] == ' ')
			texts[k].data[--texts[k].len] = '\0';
		lines[k] = arena_take(grid->arena, &texts[k]);
	}
	return lines;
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
static void grid_put_link(FILE *out, const char *text, const char *href)
{
	static const char space[] = "\u00A0";
	size_t indent = 0;
	while (strncmp(text + indent, space, strlen(space)) == 0)
		indent += strlen(space);
	fwrite(text, 1, indent, out);
	html_link(out, href, text + indent);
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
	html_mark(out, grid_cell_mark(row, i));
	if (i > 0 || row->href == NULL || row->cells[i] == NULL)
		html_linked_cell(out, grid->links, grid->columns[i].name, row->cells[i]);
	else if (strcmp(row->href, GRID_NO_LINK) == 0)
		html_text(out, row->cells[i]);
	else
		grid_put_link(out, row->cells[i], row->href);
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
	html_begin_fold(out, "part", grid->title, wrong > 0 && grid->rows.count <= UNFOLDED_MOST);
	html_between(out, "<h2>", grid->title, "");
	fprintf(out, ": %zu", grid->rows.count + grid->left_out);
	if (wrong > 0)
		fprintf(out, ", %zu not OK", wrong);
	fputs("</h2></summary>\n", out);
}

void grid_html_table(FILE *out, const struct grid *grid)
{
	if (grid->rows.count > 0)
		grid_write_html_rows(out, grid);
	html_optional(out, "<p class=\"dim\">", grid->note, "</p>\n");
}

void grid_html(FILE *out, struct grid grid)
{
	if (grid.rows.count == 0 && grid.note == NULL)
		return;
	if (grid.folds)
		grid_begin_fold(out, &grid);
	else
		html_between(out, "<section><h2>", grid.title, "</h2>\n");
	grid_html_table(out, &grid);
	fputs(grid.folds ? "</details>\n" : "</section>\n", out);
	grid_done(&grid);
}
