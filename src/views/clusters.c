/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* All clusters of this run, a line each, and below them what is wrong in the selected one. Only where there are several. Of many those
 * that are well are a number for each site, until a person filters or asks for all. */

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "report/tables/groups.h"

#include "report/tables/list.h"
#include "report/tables/verdict.h"
#include "ui/spacing.h"
#include "views/list.h"
#include "views/overview_problems.h"
#include "views/parts.h"

struct clusters {
	struct table_pane pane; /* first: `pane` and `key` of the view are those of a pane */
	struct overview_problems problems;
	bool begun;
	bool filtered; /* when it was drawn last */
};

#define GROUP_SHARE    3 /* they take at most this part of the height */
#define PROBLEMS_LEAST 7 /* lines in which a problem is told as far as the command to run next */

static void init(void *state)
{
	struct clusters *s = state;
	table_pane_init(&s->pane, &clusters_table);
}

static void done(void *state)
{
	struct clusters *s = state;
	table_pane_done(&s->pane);
	overview_problems_done(&s->problems);
}

/* The cluster of the selected row, or NULL. */
static const struct world_cluster *selected_cluster(struct clusters *s, const struct world *world)
{
	struct subject subject;
	table_pane_subject(&s->pane, view_cluster(world), world->now_ms, &subject);
	for (size_t i = 0; i < world->count && subject.kind == SUBJECT_CLUSTER; i++) {
		if (same_text(world->clusters[i].name, subject.key))
			return &world->clusters[i];
	}
	return NULL;
}

/* Of many clusters only what is wrong is a row; but what a person looks for may be well. */
static void choose_rows(struct clusters *s, const struct world *world)
{
	struct table_rows *rows = &s->pane.rows;
	if (world->count > WORLD_FEW && (!s->begun || s->filtered != rows->filter.is_set))
		table_rows_only_wrong(rows, !rows->filter.is_set);
	s->begun = true;
	s->filtered = rows->filter.is_set;
}

static struct cluster_groups find_groups(const struct world *world, struct arena *arena)
{
	enum mark *marks = arena_array(arena, world->count, sizeof(*marks));
	for (size_t i = 0; i < world->count; i++)
		marks[i] = verdict_mark(&world->clusters[i]);
	return groups_find(world, marks, arena);
}

/* How groups stand beside each other: "berlin 118 of 120 OK   hamburg 80 OK". */
struct group_grid {
	struct cluster_groups groups;
	const char **words; /* of each */
	int width; /* of one */
	int columns;
	int lines; /* that they take */
};

static struct group_grid lay_out_groups(const struct world *world, struct rect rect,
					struct arena *arena)
{
	struct group_grid grid = { .groups = find_groups(world, arena), .width = 1 };
	const size_t count = grid.groups.count;
	grid.words = arena_array(arena, count, sizeof(*grid.words));
	for (size_t i = 0; i < count; i++) {
		grid.words[i] = groups_text(&grid.groups.items[i], arena);
		int width = text_width(grid.groups.items[i].name) + 1 + text_width(grid.words[i]);
		grid.width = width > grid.width ? width : grid.width;
	}
	grid.columns = (rect.width + SPACE_BESIDE) / (grid.width + SPACE_BESIDE);
	if (grid.columns < 1)
		grid.columns = 1;
	int lines = ((int)count + grid.columns - 1) / grid.columns;
	int most = rect.height / GROUP_SHARE;
	grid.lines = lines < most ? lines : most;
	return grid;
}

static void draw_group(const struct group_grid *grid, size_t index, struct surface *surface,
		       struct rect rect)
{
	const struct cluster_group *group = &grid->groups.items[index];
	int x = rect.x + (int)index % grid->columns * (grid->width + SPACE_BESIDE);
	int y = rect.y + (int)index / grid->columns;
	enum role role = group->wrong > 0 ? role_of_mark(group->mark) : ROLE_TEXT;
	x += surface_text(surface, rect, x, y, grid->width, ROLE_STRONG, group->name) + 1;
	surface_text(surface, rect, x, y, -1, role, grid->words[index]);
}

/* At the bottom of the rectangle, of which it returns what is left. */
static struct rect draw_groups(const struct world *world, struct surface *surface, struct rect rect)
{
	struct arena *arena = arena_new();
	const struct group_grid grid = lay_out_groups(world, rect, arena);
	const int taken = grid.lines + 1;
	struct rect below = { rect.x, rect.y + rect.height - taken, rect.width, taken };
	below = parts_section(surface, below, arena_printf(arena, "By %s", world->group_by));
	const size_t room = (size_t)(grid.lines * grid.columns);
	for (size_t i = 0; i < grid.groups.count && i < room; i++)
		draw_group(&grid, i, surface, below);
	arena_free(arena);
	rect.height -= taken + 1;
	return rect;
}

/* As many lines as the rows need, where that leaves room for what is wrong in the selected one. Those that are well have no row, and
 * leave no room for one. */
static struct rect place_table(struct clusters *s, const struct world *world, struct rect rect)
{
	const struct table_rows *rows = &s->pane.rows;
	const struct world_cluster *wc = view_cluster(world);
	bool all = world->count <= WORLD_FEW || rows->filter.is_set || !rows->only_wrong;
	int lines = all ? table_pane_height_whole(&s->pane, wc, world->now_ms)
			: table_pane_height(&s->pane, wc, world->now_ms);
	if (lines + 1 + PROBLEMS_LEAST <= rect.height)
		rect.height = lines;
	return rect;
}

static void draw(const struct world *world, void *state, struct surface *surface, struct rect rect)
{
	struct clusters *s = state;
	const struct world_cluster *wc = view_cluster(world);
	if (wc == NULL)
		return;
	choose_rows(s, world);
	if (world->count > WORLD_FEW && world->group_by != NULL && !s->filtered)
		rect = draw_groups(world, surface, rect);
	/* What is new comes to the top, and is not to be above what is seen until a person has selected a row. */
	if (world->count > WORLD_FEW)
		table_pane_enter(&s->pane);
	struct rect table = place_table(s, world, rect);
	table_pane_draw(&s->pane, wc, world->now_ms, surface, table, true);
	const struct world_cluster *selected = selected_cluster(s, world);
	struct rect below = { rect.x, table.y + table.height + 1, rect.width,
			      rect.height - table.height - 1 };
	if (selected == NULL || selected->problems == NULL || below.height < PROBLEMS_LEAST)
		return;
	s->problems.idle = true;
	overview_problems_draw(&s->problems, selected, world->now_ms, surface, below);
}

const struct view clusters_view = {
	.name = "clusters",
	.title = "Clusters",
	.brief = "All",
	.digit = '0',
	.several = true,
	.help = "All clusters, worst first, and the problems of the selected one. Enter opens it.",
	.state_size = sizeof(struct clusters),
	.init = init,
	.draw = draw,
	.key = parts_pane_key,
	.pane = parts_pane,
	.done = done,
};
