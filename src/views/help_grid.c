/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lays out the help's quick reference of keys in columns. */

#include "views/help_grid.h"

#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/text.h"
#include "model/inventory/datastore_list.h"
#include "ui/keymap.h"
#include "views/view.h"

#define MARGIN     1
#define COLUMN_GAP 2
#define NAME_WIDTH 14 /* of a custom command */

enum help_section {
	HELP_COMMON,
	HELP_VIEWS,
	HELP_NAVIGATION,
	HELP_TABLES,
	HELP_HISTORY,
	HELP_GENERAL,
	HELP_CUSTOM,
	HELP_SECTION_COUNT,
};

static const char *const titles[HELP_SECTION_COUNT] = {
	[HELP_COMMON] = "Common", [HELP_VIEWS] = "Views",     [HELP_NAVIGATION] = "Navigation",
	[HELP_TABLES] = "Tables", [HELP_HISTORY] = "History", [HELP_GENERAL] = "General",
	[HELP_CUSTOM] = "Custom",
};

/* The most useful first. All other bindings are listed by their group. */
static const enum binding common[] = {
	BINDING_DETAILS, BINDING_MENU,    BINDING_NEXT_STEP,   BINDING_UNDO, BINDING_FIND,
	BINDING_PALETTE, BINDING_TIME,    BINDING_QUIT,        BINDING_PEEL, BINDING_ONLY_WRONG,
	BINDING_LOGS,    BINDING_WHAT_IF, BINDING_ACKNOWLEDGE, BINDING_HELP,
};

struct help_cell {
	const char *key; /* NULL: `text` is a title, or "" */
	const char *text;
};

struct help_column {
	struct help_cell *cells;
	size_t count;
	int key_width;
	int width;
};

struct help_grid {
	struct vec sections[HELP_SECTION_COUNT]; /* struct help_cell */
	struct help_column columns[HELP_SECTION_COUNT];
	size_t column_count;
	struct arena *arena;
};

bool help_grid_offers(const struct world *world, enum binding binding)
{
	const bool changes_cluster =
		binding_row(binding)->group == BINDING_ON_CLUSTER && binding != BINDING_WHAT_IF;
	return binding_key(binding).kind != KEY_NOTHING && !(changes_cluster && world->read_only);
}

static enum help_section help_grid_section(enum binding binding)
{
	for (size_t i = 0; i < ARRAY_SIZE(common); i++) {
		if (common[i] == binding)
			return HELP_COMMON;
	}
	switch (binding_row(binding)->group) {
	case BINDING_MOVES: return HELP_NAVIGATION;
	case BINDING_IN_PAST: return HELP_HISTORY;
	case BINDING_IN_TABLES:
	case BINDING_IN_TREES:
	case BINDING_IN_VIEWS: return HELP_TABLES;
	case BINDING_IN_TEXTS:
	case BINDING_EVERYWHERE:
	case BINDING_ON_CLUSTER: break;
	}
	return HELP_GENERAL;
}

static void help_grid_put(struct help_grid *grid, enum help_section section, const char *key,
			  const char *text)
{
	struct help_cell *cell = vec_push(&grid->sections[section], sizeof(*cell));
	*cell = (struct help_cell){ arena_strdup(grid->arena, key),
				    arena_strdup(grid->arena, text) };
}

static void help_grid_put_binding(struct help_grid *grid, const struct world *world,
				  enum binding binding)
{
	char key[KEY_NAME_SIZE];
	const char *brief = binding_row(binding)->brief;
	if (brief != NULL && help_grid_offers(world, binding))
		help_grid_put(grid, help_grid_section(binding), binding_key_label(binding, key),
			      brief);
}

static bool help_grid_has_digit(const struct world *world, const struct view *view)
{
	const struct world_cluster *wc = view_cluster(world);
	const bool has_applications = wc != NULL && datastore_list_has_any(wc->cluster);
	return view->digit >= '0' && view->digit <= '9' && (!view->several || world->count > 1) &&
	       (!view->of_applications || has_applications);
}

static void help_grid_fill(struct help_grid *grid, const struct world *world)
{
	for (size_t i = 0; i < ARRAY_SIZE(common); i++)
		help_grid_put_binding(grid, world, common[i]);
	for (int i = BINDING_NONE + 1; i < BINDING_COUNT; i++) {
		if (help_grid_section((enum binding)i) != HELP_COMMON)
			help_grid_put_binding(grid, world, (enum binding)i);
	}
	for (size_t i = 0; i < view_count; i++) {
		const char key[] = { views[i]->digit, '\0' };
		if (help_grid_has_digit(world, views[i]))
			help_grid_put(grid, HELP_VIEWS, key, views[i]->title);
	}
	size_t count;
	const struct own_key *own = keymap_own(&count);
	for (size_t i = 0; i < count; i++) {
		char name[NAME_WIDTH * 4 + 1];
		help_grid_put(grid, HELP_CUSTOM, own[i].key,
			      text_shorten(own[i].name, NAME_WIDTH, false, name, sizeof(name)));
	}
}

static void help_grid_measure(struct help_column *column)
{
	int text_most = 0;
	for (size_t i = 0; i < column->count; i++) {
		const struct help_cell *cell = &column->cells[i];
		if (cell->key == NULL) {
			column->width = MAX(column->width, text_width(cell->text));
			continue;
		}
		column->key_width = MAX(column->key_width, text_width(cell->key));
		text_most = MAX(text_most, text_width(cell->text));
	}
	column->width = MAX(column->width, column->key_width + 1 + text_most);
}

/* Stacks whole sections in columns of `height` lines; a longer section has a column to itself. Returns the grid's width. */
static int help_grid_stack(struct help_grid *grid, size_t height)
{
	struct help_column *column = NULL;
	grid->column_count = 0;
	for (size_t i = 0; i < HELP_SECTION_COUNT; i++) {
		const struct vec *section = &grid->sections[i];
		const size_t lines = 1 + section->count;
		if (section->count == 0)
			continue;
		if (column != NULL && column->count + 1 + lines <= height) {
			column->cells[column->count++] = (struct help_cell){ .text = "" };
		} else {
			column = &grid->columns[grid->column_count++];
			*column = (struct help_column){ .cells = arena_array(
								grid->arena, MAX(height, lines),
								sizeof(*column->cells)) };
		}
		column->cells[column->count++] = (struct help_cell){ .text = titles[i] };
		VEC_FOREACH (const struct help_cell, cell, section)
			column->cells[column->count++] = *cell;
	}
	int width = MARGIN - COLUMN_GAP;
	for (size_t i = 0; i < grid->column_count; i++) {
		help_grid_measure(&grid->columns[i]);
		width += COLUMN_GAP + grid->columns[i].width;
	}
	return width;
}

static void help_grid_append(struct bytes *line, int x, const char *text)
{
	const int used = line->len == 0 ? 0 : text_width(line->data);
	bytes_printf(line, "%*s%s", x - used, "", text);
}

/* Adds one line of all columns. False if it is below the last one. */
static bool help_grid_add_line(struct page *page, const struct help_grid *grid, size_t row, int gap)
{
	struct bytes line = { 0 };
	struct {
		int x;
		int width;
		enum role role;
	} spans[HELP_SECTION_COUNT];
	size_t count = 0;
	int x = MARGIN;
	for (size_t i = 0; i < grid->column_count; x += grid->columns[i++].width + gap) {
		const struct help_column *column = &grid->columns[i];
		if (row >= column->count)
			continue;
		const struct help_cell *cell = &column->cells[row];
		const char *first = text_or(cell->key, cell->text);
		help_grid_append(&line, x, first);
		if (cell->key != NULL)
			help_grid_append(&line, x + column->key_width + 1, cell->text);
		spans[count].x = x;
		spans[count].width = text_width(first);
		spans[count++].role = cell->key != NULL ? ROLE_KEY : ROLE_SECTION;
	}
	if (count > 0)
		page_add(page, ROLE_TEXT, 0, line.data);
	for (size_t i = 0; i < count; i++)
		page_paint(page, spans[i].x, spans[i].width, spans[i].role);
	bytes_done(&line);
	return count > 0;
}

void help_grid_add(struct page *page, const struct world *world)
{
	struct help_grid grid = { .arena = arena_new() };
	help_grid_fill(&grid, world);
	size_t height = 1 + grid.sections[HELP_COMMON].count;
	int width;
	while ((width = help_grid_stack(&grid, height)) > page->width && grid.column_count > 1)
		height++;
	const int spare = MAX(page->width - width, 0) / (int)grid.column_count;
	const int gap = COLUMN_GAP + MIN(spare, 2 * COLUMN_GAP);
	page_cut(page, true);
	for (size_t row = 0; help_grid_add_line(page, &grid, row, gap); row++)
		continue;
	page_cut(page, false);
	for (size_t i = 0; i < HELP_SECTION_COUNT; i++)
		vec_done(&grid.sections[i]);
	arena_free(grid.arena);
}
