/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An index from resource IDs to their problems. */

#include "model/resource_problems.h"

#include "base/arena.h"
#include "base/map.h"

struct resource_problems {
	struct map first; /* by resource ID: the index of a problem */
	size_t *next; /* by problem: the next one about its resource, or MAP_NONE */
	struct map down; /* a set of resource IDs */
};

static void resource_problems_note_down(struct map *down, const struct problem *p)
{
	if (p->about.node == NULL && subject_resource(&p->about) != NULL)
		map_add(down, subject_resource(&p->about), 0);
	for (size_t i = 0; i < p->down.count; i++) {
		const struct entity *entity = &p->down.items[i];
		if (entity->kind == ENTITY_RESOURCE && entity->name != NULL)
			map_add(down, entity->name, 0);
	}
}

void resource_problems_index(struct problems *problems)
{
	struct resource_problems *index = arena_alloc(problems->arena, sizeof(*index));
	index->next = arena_array(problems->arena, problems->count, sizeof(*index->next));
	for (size_t i = problems->count; i-- > 0;) {
		const struct problem *p = &problems->items[i];
		const char *id = subject_resource(&p->about);
		index->next[i] = map_get(&index->first, id);
		if (id != NULL)
			map_set(&index->first, id, i);
		if (p->severity == SEVERITY_CRITICAL)
			resource_problems_note_down(&index->down, p);
	}
	map_give(&index->first, problems->arena);
	map_give(&index->down, problems->arena);
	problems->by_resource = index;
}

static const struct problem *resource_problems_at(const struct problems *problems, size_t at)
{
	return at == MAP_NONE ? NULL : &problems->items[at];
}

const struct problem *resource_problems_first(const struct problems *problems, const char *id)
{
	if (problems == NULL || problems->by_resource == NULL)
		return NULL;
	return resource_problems_at(problems, map_get(&problems->by_resource->first, id));
}

const struct problem *resource_problems_next(const struct problems *problems,
					     const struct problem *previous)
{
	return resource_problems_at(problems,
				    problems->by_resource->next[previous - problems->items]);
}

bool resource_problems_is_down(const struct problems *problems, const char *id)
{
	return problems != NULL && problems->by_resource != NULL &&
	       map_get(&problems->by_resource->down, id) != MAP_NONE;
}
