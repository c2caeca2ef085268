/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Groups clusters by a label such as "site", and counts the healthy ones in each group. */

#include "report/tables/groups.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/map.h"
#include "base/text.h"

/* The clusters of a smaller group are listed one by one, however many have a problem. */
#define DOWN_LEAST 5

static const char *groups_name(const struct world *world, const struct world_cluster *wc)
{
	const char *value = wc->labels == NULL || world->group_by == NULL
				    ? NULL
				    : labels_value(wc->labels, world->group_by);
	return text_or(value, "");
}

/* By name; the group without a name is last. */
static int groups_compare(const void *a, const void *b)
{
	const struct cluster_group *x = a;
	const struct cluster_group *y = b;
	if ((x->name[0] == '\0') != (y->name[0] == '\0'))
		return x->name[0] == '\0' ? 1 : -1;
	return strverscmp(x->name, y->name);
}

static struct cluster_groups groups_collect(const struct world *world, struct arena *arena)
{
	struct map names = { 0 };
	struct cluster_groups groups = { 0 };
	size_t cap = 0;
	for (size_t i = 0; i < world->count; i++) {
		const char *name = groups_name(world, &world->clusters[i]);
		if (!map_add(&names, name, groups.count))
			continue;
		groups.items =
			arena_grow(arena, groups.items, groups.count, &cap, sizeof(*groups.items));
		groups.items[groups.count++] = (struct cluster_group){ .name = name };
	}
	map_done(&names);
	if (groups.count > 0)
		qsort(groups.items, groups.count, sizeof(*groups.items), groups_compare);
	return groups;
}

bool groups_are_named(const struct world *world)
{
	for (size_t i = 0; i < world->count; i++) {
		if (groups_name(world, &world->clusters[i])[0] != '\0')
			return true;
	}
	return false;
}

struct cluster_groups groups_find(const struct world *world, const enum mark *marks,
				  struct arena *arena)
{
	struct cluster_groups groups = groups_collect(world, arena);
	struct map names = { 0 };
	groups.of = arena_array(arena, world->count, sizeof(*groups.of));
	for (size_t g = 0; g < groups.count; g++)
		map_add(&names, groups.items[g].name, g);
	for (size_t i = 0; groups.items != NULL && i < world->count; i++) {
		groups.of[i] = map_get(&names, groups_name(world, &world->clusters[i]));
		struct cluster_group *group = &groups.items[groups.of[i]];
		enum mark mark = marks[i];
		group->count++;
		group->wrong += mark >= MARK_UNKNOWN;
		group->unread += mark == MARK_BUSY;
		if (group->count == 1 || mark > group->mark) {
			group->mark = mark;
			group->worst = i;
		}
	}
	map_done(&names);
	for (size_t g = 0; g < groups.count; g++) {
		struct cluster_group *group = &groups.items[g];
		group->is_down = group->name[0] != '\0' && group->wrong >= DOWN_LEAST &&
				 group->wrong * 2 > group->count;
		if (group->name[0] == '\0')
			group->name = groups.count == 1 ? "all clusters" : "others";
	}
	return groups;
}

const char *groups_text(const struct cluster_group *group, struct arena *arena)
{
	size_t well = group->count - group->wrong - group->unread;
	if (group->unread == group->count)
		return arena_printf(arena, "loading %zu", group->count);
	const char *text = well == group->count ? arena_printf(arena, "%zu OK", well)
			   : well == 0 ? arena_printf(arena, "none of %zu OK", group->count)
				       : arena_printf(arena, "%zu of %zu OK", well, group->count);
	return group->unread == 0 ? text
				  : arena_printf(arena, "%s, %zu pending", text, group->unread);
}
