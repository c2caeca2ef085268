/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <sys/param.h>

#include "base/attr.h"
#include "base/text.h"
#include "console/wall/list.h"
#include "console/wall/state.h"
#include "console/wall/tiles.h"
#include "report/tables/groups.h"
#include "ui/spacing.h"

#define WRONG_PERCENT \
	70 /* of the height, for clusters that are not well, if the others need the rest */

static bool is_wanted(const struct picture *picture)
{
	return picture->world->count > 1;
}

/* Those that are well, in their order, or the others, the grave ones first. */
static struct tile_list choose(const struct picture *picture, const struct tile_list *all,
			       bool well)
{
	struct tile_list list = {
		.items = arena_array(picture->arena, all->count, sizeof(*list.items)),
		.width = TILE_NAMED,
	};
	for (int mark = MARK_COUNT - 1; mark >= 0; mark--) {
		for (size_t i = 0; i < all->count; i++) {
			bool is_well = all->items[i].mark < MARK_UNKNOWN;
			bool turn = well ? mark == 0 : all->items[i].mark == (enum mark)mark;
			if (is_well == well && turn)
				list.items[list.count++] = all->items[i];
		}
	}
	return list;
}

/* The first `count` of a list, a line for each. */
static struct tile_list first_told(const struct tile_list *list, size_t count)
{
	return (struct tile_list){ .items = list->items, .count = count, .width = TILE_TOLD };
}

static struct tile_list from(const struct tile_list *list, size_t first)
{
	struct tile_list rest = *list;
	rest.items += first;
	rest.count -= first;
	return rest;
}

/* How many of what is wrong can be told in a line each, so that all find a place. */
static size_t count_told(const struct tile_list *wrong, int width, int height)
{
	/* Each takes a line at least. */
	size_t told = height < 0                      ? 0
		      : wrong->count > (size_t)height ? (size_t)height
						      : wrong->count;
	for (; told > 0; told--) {
		const struct tile_list lines = first_told(wrong, told);
		const struct tile_list others = from(wrong, told);
		if (tiles_height(&lines, width) + tiles_height(&others, width) <= height)
			break;
	}
	return told;
}

/* Draws into the top of the rectangle and takes that from it. */
static void draw_top(const struct tile_list *list, struct surface *surface, struct rect *rect,
		     int height)
{
	struct rect top = { rect->x, rect->y, rect->width, height };
	int taken = tiles_draw(list, surface, top);
	rect->y += taken;
	rect->height -= taken;
}

/* Beside a problem, what is well has a line for its name and its state, and no more columns than these need. */
static struct tile_list clusters_make_quiet(const struct tile_list *well)
{
	struct tile_list quiet = { .items = well->items, .count = well->count, .quiet = true };
	for (size_t i = 0; i < well->count; i++) {
		const struct tile *tile = &well->items[i];
		int width = SPACE_SIGN + text_width(tile->name) + 1 + text_width(tile->word) + 1;
		quiet.width = MAX(quiet.width, MIN(width, TILE_NAMED));
	}
	return quiet;
}

/* What is wrong comes first, as large as its part allows: of as many clusters as can be told in a line each. */
static void draw_parted(const struct tile_list *wrong, const struct tile_list *well,
			struct surface *surface, struct rect rect)
{
	int most = well->count == 0 ? rect.height : rect.height * WRONG_PERCENT / 100;
	size_t count = count_told(wrong, rect.width, most);
	const struct tile_list told = first_told(wrong, count);
	const struct tile_list others = from(wrong, count);
	int lines = tiles_height(&told, rect.width);
	/* Each of the others keeps its place. */
	const struct tile_list quiet = clusters_make_quiet(well);
	int spare = rect.height - 1 - tiles_height(&quiet, rect.width);
	if (others.count == 0 && spare > lines)
		draw_top(&told, surface, &rect, spare);
	else
		draw_top(&told, surface, &rect, lines);
	int compact = tiles_height(&others, rect.width);
	draw_top(&others, surface, &rect, compact < most - lines ? compact : most - lines);
	rect.y++;
	rect.height = MIN(rect.height - 1, tiles_height(&quiet, rect.width));
	tiles_draw(&quiet, surface, rect);
}

static void draw_each(const struct picture *picture, struct surface *surface, struct rect rect)
{
	const struct tile_list all = tiles_clusters(picture);
	const struct tile_list wrong = choose(picture, &all, false);
	const struct tile_list well = choose(picture, &all, true);
	if (wrong.count == 0)
		tiles_draw(&all, surface, rect);
	else
		draw_parted(&wrong, &well, surface, rect);
}

/* A group of which most is wrong says what is wrong in the worst of it. */
static struct tile tile_of_group(const struct picture *picture, const struct cluster_group *group)
{
	struct tile tile = {
		.mark = group->is_down || group->wrong == 0 ? group->mark : MARK_INFO,
		.name = group->name,
		.word = groups_text(group, picture->arena),
		.text = "",
		.since_ms = -1,
	};
	if (group->mark <= MARK_INFO)
		tile.mark = MARK_OK;
	if (group->is_down) {
		const struct tile worst = tiles_cluster(picture, group->worst);
		tile.text = arena_printf(picture->arena, "%s: %s", worst.name, worst.text);
		tile.thought = arena_printf(picture->arena, "%s: %s", worst.name,
					    text_or(worst.thought, worst.text));
	}
	return tile;
}

/* What is wrong in a line each, and the others as a number for each site. A site of which most is wrong is one line. */
static void draw_groups(const struct picture *picture, struct surface *surface, struct rect rect)
{
	const struct world *world = picture->world;
	struct arena *arena = picture->arena;
	enum mark *marks = arena_array(arena, world->count, sizeof(*marks));
	for (size_t i = 0; i < world->count; i++)
		marks[i] = wall_state_mark(&world->clusters[i], world->now_ms, arena);
	const struct cluster_groups groups = groups_find(world, marks, arena);
	size_t most = world->count + groups.count;
	struct tile_list wrong = { .items = arena_array(arena, most, sizeof(struct tile)),
				   .width = TILE_NAMED };
	struct tile_list well = { .items = arena_array(arena, most, sizeof(struct tile)),
				  .width = TILE_NAMED };
	for (size_t g = 0; g < groups.count; g++) {
		struct tile_list *list = groups.items[g].is_down ? &wrong : &well;
		list->items[list->count++] = tile_of_group(picture, &groups.items[g]);
	}
	for (size_t i = 0; i < world->count; i++) {
		size_t at = world->worst_first == NULL ? i : world->worst_first[i];
		if (marks[at] >= MARK_UNKNOWN && !groups.items[groups.of[at]].is_down)
			wrong.items[wrong.count++] = tiles_cluster(picture, at);
	}
	const struct tile_list sorted = choose(picture, &wrong, false);
	if (sorted.count == 0)
		tiles_draw(&well, surface, rect);
	else
		draw_parted(&sorted, &well, surface, rect);
}

/* Where nothing tells many clusters apart, each has its place as long as there is one for all. */
static bool are_counted(const struct world *world, struct rect rect)
{
	const struct tile_list all = { .count = world->count, .width = TILE_NAMED };
	return world->count > WORLD_FEW &&
	       (groups_are_named(world) || !tiles_fit(&all, rect.width, rect.height));
}

static void draw(const struct picture *picture, struct surface *surface, struct rect rect)
{
	if (are_counted(picture->world, rect))
		draw_groups(picture, surface, rect);
	else
		draw_each(picture, surface, rect);
}

const struct wall_page clusters_page = {
	.name = "clusters",
	.title = "Clusters",
	.help = "One tile per cluster: its name, status, first incident and that incident's age. "
		"With many clusters, the healthy ones are counted per site.",
	.of_all = true,
	.is_wanted = is_wanted,
	.draw = draw,
};
