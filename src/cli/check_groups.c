/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lets `holter check` report a whole site in one sentence when most of its clusters are not OK. */

#include "cli/check_groups.h"

#include "base/arena.h"
#include "model/world.h"
#include "report/tables/groups.h"

struct check_groups check_groups_find(const struct world *world, const enum mark *marks,
				      struct arena *arena)
{
	const struct cluster_groups groups = groups_find(world, marks, arena);
	struct check_groups out = {
		.sentences = arena_array(arena, groups.count, sizeof(*out.sentences)),
		.in_sentence = arena_array(arena, world->count, sizeof(*out.in_sentence)),
	};
	for (size_t g = 0; g < groups.count; g++) {
		const struct cluster_group *group = &groups.items[g];
		if (group->is_down)
			out.sentences[out.count++] = arena_printf(
				arena, "%s %s: %zu of %zu clusters are not OK", world->group_by,
				group->name, group->wrong, group->count);
	}
	for (size_t i = 0; i < world->count; i++) {
		out.in_sentence[i] = groups.items[groups.of[i]].is_down && marks[i] >= MARK_UNKNOWN;
		out.cluster_count += out.in_sentence[i];
	}
	return out;
}
