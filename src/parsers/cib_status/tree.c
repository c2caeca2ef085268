/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds the tree of resources, and looks them up by ID. */

#include "parsers/cib_status/tree.h"

#include <string.h>

#include "base/arena.h"

/* More instances and replicas than the largest clusters have. */
#define MADE_MAX ((size_t)200000)

void tree_add(struct st_resource *parent, struct st_resource *child, struct arena *arena)
{
	child->parent = parent;
	child->position = parent->children.count;
	cib_document_list_add(&parent->children, child, arena);
}

bool tree_may_make(struct st_cluster *cluster)
{
	bool may = cluster->made++ < MADE_MAX;
	cluster->is_doubtful |= !may;
	return may;
}

void tree_register(struct st_cluster *cluster, struct st_resource *resource)
{
	if (map_add(&cluster->by_id, resource->id, cluster->all.count))
		cib_document_list_add(&cluster->all, resource, cluster->arena);
	for (size_t i = 0; i < resource->children.count; i++)
		tree_register(cluster, resource->children.items[i]);
}

struct st_resource *tree_find(const struct st_cluster *cluster, const char *id)
{
	size_t index = map_get(&cluster->by_id, id);
	return index == MAP_NONE ? NULL : cluster->all.items[index];
}

struct st_resource *tree_find_known(const struct st_cluster *cluster, const char *id)
{
	size_t index = map_get(&cluster->by_id, id);
	size_t past = map_get(&cluster->by_past_id, id);
	if (past != MAP_NONE && (index == MAP_NONE || past < index))
		index = past;
	return index == MAP_NONE ? NULL : cluster->all.items[index];
}

void tree_set_past_id(struct st_cluster *cluster, struct st_resource *resource, const char *id)
{
	resource->past_id = id;
	size_t index = map_get(&cluster->by_id, resource->id);
	if (id != NULL && index != MAP_NONE)
		map_add(&cluster->by_past_id, id, index);
}

struct st_resource *tree_top(struct st_resource *resource)
{
	while (resource->parent != NULL && resource->parent->kind != PCMK_BUNDLE)
		resource = resource->parent;
	return resource;
}

bool tree_is_bundled(struct st_resource *resource)
{
	return tree_top(resource)->parent != NULL;
}

const char *tree_base_id(const char *id, struct arena *arena)
{
	const char *colon = strrchr(id, ':');
	if (colon == NULL || colon == id || strspn(colon + 1, "0123456789") != strlen(colon + 1))
		return id;
	return arena_strndup(arena, id, (size_t)(colon - id));
}
