/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Converts the overview's resource-by-node matrix to a table for reports. */

#include "report/node_grid.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/text.h"
#include "model/statement.h"
#include "report/html_links.h"
#include "report/tables/matrix.h"

/* Healthy rows fill the table up to the first number, and the others up to the second. */
#define ROWS_USUAL 12
#define ROWS_MOST  24

#define NAMED_MOST 6
#define NAME_WIDTH 40 /* one long name must not squeeze the cells of all rows */

struct node_grid {
	const struct matrix *matrix;
	const uint32_t *rows; /* all, in the order of the table */
	size_t row_count; /* that are shown */
	uint32_t nodes[NODE_GRID_COLUMNS_MOST];
	size_t node_count;
	struct arena *arena;
};

static const struct grid_column *node_grid_make_columns(const struct node_grid *g)
{
	struct grid_column *columns = arena_array(g->arena, g->node_count + 2, sizeof(*columns));
	columns[0] = (struct grid_column){ .name = "name", .title = "" };
	for (size_t i = 0; i < g->node_count; i++) {
		columns[i + 1].name = "cell";
		columns[i + 1].title = arena_strdup(g->arena, g->matrix->columns[g->nodes[i]].name);
	}
	columns[g->node_count + 1] = (struct grid_column){ .name = "state", .title = "state" };
	return columns;
}

static void node_grid_put_nodes(const struct node_grid *g, struct grid *grid)
{
	if (g->matrix->nodes == NULL)
		return;
	grid_row(grid, MARK_NONE);
	grid_putf(grid, "nodes (%s)", g->matrix->nodes);
	for (size_t i = 0; i < g->node_count; i++) {
		const struct matrix_column *column = &g->matrix->columns[g->nodes[i]];
		grid_put_marked(grid, column->node == MATRIX_NONE ? MARK_NONE : column->mark,
				text_or(column->state, column->is_dc ? "DC" : NULL));
	}
}

static const char *node_grid_find_link(const struct html_links *links, const struct matrix_row *row)
{
	const struct html_entity *entity = html_links_find(
		links, row->kind == MATRIX_SERVICE ? HTML_SERVICE : HTML_RESOURCE, row->name);
	return entity == NULL ? NULL : entity->href;
}

/* What follows a row's name in parentheses, or NULL. A resource can have the name of a service. */
static const char *node_grid_find_alias(const struct node_grid *g, const struct matrix_row *row)
{
	if (row->alias != NULL && (row->is_cause || row->service != NULL))
		return row->alias;
	for (size_t i = 0; i < g->row_count && row->kind == MATRIX_RESOURCE; i++) {
		const struct matrix_row *other = &g->matrix->rows[g->rows[i]];
		if (other->kind == MATRIX_SERVICE && strcmp(other->name, row->name) == 0)
			return "resource";
	}
	return NULL;
}

static void node_grid_put_row(const struct node_grid *g, const struct matrix_row *row,
			      struct grid *grid)
{
	grid_row(grid, row->mark == MARK_OK ? MARK_NONE : row->mark);
	const char *alias = node_grid_find_alias(g, row);
	char clean[1024];
	char name[NAME_WIDTH * 8];
	text_clean(alias != NULL ? row->name : matrix_short_name(row), clean, sizeof(clean));
	text_shorten(clean, NAME_WIDTH, false, name, sizeof(name));
	if (alias != NULL && text_width(name) + text_width(alias) <= NAME_WIDTH)
		grid_putf(grid, "%s (%s)", name, alias);
	else
		grid_put(grid, name);
	grid_link_row(grid, node_grid_find_link(grid->links, row));
	for (size_t i = 0; i < g->node_count; i++) {
		const struct matrix_cell *cell = matrix_cell_at(g->matrix, row, g->nodes[i]);
		if (cell == NULL)
			grid_put(grid, NULL);
		else
			grid_put_marked(grid,
					cell->is_standby && cell->mark == MARK_OK ? MARK_OFF
										  : cell->mark,
					cell->is_aside ? NULL : cell->word);
	}
	grid_put(grid, row->state);
}

/* Appends "14 more rows (2 warning, 12 OK)". */
static void node_grid_append_counts(struct bytes *out, const size_t marks[static MARK_COUNT],
				    const char *noun)
{
	size_t count = 0;
	for (int mark = 0; mark < MARK_COUNT; mark++)
		count += marks[mark];
	if (count == 0)
		return;
	bytes_join(out, "; ", "%zu more %s%s", count, noun, text_plural(count));
	const char *joint = " (";
	for (int mark = MARK_COUNT - 1; mark > MARK_NONE; mark--) {
		if (marks[mark] == 0)
			continue;
		if (marks[mark] == count)
			bytes_printf(out, " (%s", mark_word((enum mark)mark));
		else
			bytes_printf(out, "%s%zu %s", joint, marks[mark],
				     mark_word((enum mark)mark));
		joint = ", ";
	}
	bytes_append_string(out, ")");
}

/* Failing services are named, and never counted among the other rows. */
static const char *node_grid_describe_rest(const struct node_grid *g)
{
	const struct matrix *matrix = g->matrix;
	const char **names = arena_array(g->arena, matrix->row_count, sizeof(*names));
	struct names failing = { .items = names };
	size_t rows[MARK_COUNT] = { 0 };
	size_t nodes[MARK_COUNT] = { 0 };
	struct bytes text = { 0 };
	bool is_any_recovering = false;
	for (size_t i = g->row_count; i < matrix->row_count; i++) {
		const struct matrix_row *row = &matrix->rows[g->rows[i]];
		is_any_recovering |= row->health == HEALTH_RECOVERING;
		if (row->health != HEALTH_OK)
			names[failing.count++] = matrix_short_name(row);
		else
			rows[MAX(row->mark, MARK_OK)]++;
	}
	for (size_t i = g->node_count; i < matrix->column_count; i++)
		nodes[MAX(matrix->columns[matrix->columns_ranked[i]].mark, MARK_OK)]++;
	if (failing.count > 0)
		bytes_printf(&text, "%zu more %s: %s", failing.count,
			     is_any_recovering ? "affected" : "failing",
			     statement_list_names(&failing, NAMED_MOST, g->arena));
	node_grid_append_counts(&text, rows, "row");
	node_grid_append_counts(&text, nodes, "node");
	return text.len == 0 ? NULL : arena_take(g->arena, &text);
}

struct grid node_grid_make(const struct world_cluster *wc, size_t nodes_most,
			   const struct html_links *links, int64_t now_ms, struct arena *arena)
{
	struct matrix matrix = { 0 };
	struct grid grid = { .name = "grid", .title = "By node", .links = links };
	matrix_update(&matrix, wc, now_ms);
	struct node_grid g = {
		.matrix = &matrix,
		.row_count =
			MIN(matrix.row_count, MIN(MAX(matrix.urgent_rows, ROWS_USUAL), ROWS_MOST)),
		.node_count = MIN(matrix.column_count, MIN(nodes_most, NODE_GRID_COLUMNS_MOST)),
		.arena = arena,
	};
	g.rows = matrix.urgent_end <= g.row_count ? matrix.rows_listed : matrix.rows_ranked;
	for (uint32_t i = 0; i < g.node_count; i++)
		g.nodes[i] = g.node_count == matrix.column_count ? i : matrix.columns_ranked[i];
	if (g.row_count > 0) {
		grid.columns = node_grid_make_columns(&g);
		grid.column_count = g.node_count + 2;
		node_grid_put_nodes(&g, &grid);
		for (size_t i = 0; i < g.row_count; i++)
			node_grid_put_row(&g, &matrix.rows[g.rows[i]], &grid);
		grid.note = node_grid_describe_rest(&g);
	}
	matrix_done(&matrix);
	return grid;
}
