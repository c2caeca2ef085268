/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tracks which node runs each resource instance as a preview applies stops and starts. */

#include "actions/sandbox/placement.h"

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "model/cluster.h"
#include "model/names.h"
#include "model/pacemaker.h"
#include "model/simulated.h"

struct placement_entry {
	struct placed_instance instance; /* its node is NULL once it has left */
	bool starts; /* in the preview */
	const char *blocked_on; /* instead of a node: where its start is blocked */
	size_t earlier; /* the entry of the same id before this one, or MAP_NONE */
};

static const char *placement_base(struct arena *arena, const char *id)
{
	return arena_strndup(arena, id, name_base_len(id));
}

/* NULL for MAP_NONE. */
static struct placement_entry *placement_at(const struct placement *placement, size_t i)
{
	struct placement_entry *entries = placement->instances.items;
	return i == MAP_NONE ? NULL : &entries[i];
}

/* The last entry of an id, or NULL. */
static struct placement_entry *placement_find(const struct placement *placement, const char *id)
{
	return placement_at(placement, map_get(&placement->latest, id));
}

static void placement_add_instance(struct placement *placement, const char *id, const char *node,
				   bool promoted, bool starts)
{
	const struct placed_instance instance = { .id = placement_base(placement->arena, id),
						  .node = arena_strdup(placement->arena, node),
						  .promoted = promoted };
	VEC_ADD(&placement->instances, struct placement_entry, .instance = instance,
		.starts = starts, .earlier = map_get(&placement->latest, instance.id));
	map_set(&placement->latest, instance.id, placement->instances.count - 1);
}

static void placement_add_blocked(struct placement *placement, const struct simulated_action *start)
{
	placement_add_instance(placement, start->resource, NULL, false, false);
	struct placement_entry *entry = vec_last(&placement->instances, sizeof(*entry));
	entry->blocked_on = arena_strdup(placement->arena, start->to);
}

void placement_init(struct placement *placement, struct arena *arena, const struct cluster *cluster)
{
	*placement = (struct placement){ .arena = arena };
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		bool runs = r->id != NULL && pcmk_is_running(r);
		for (size_t n = 0; runs && n < r->node_count; n++)
			placement_add_instance(placement, r->id, r->nodes[n],
					       r->role == PCMK_ROLE_PROMOTED, false);
	}
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct pcmk_node *node = cluster->nodes[i].pcmk;
		if (node == NULL || node->type != PCMK_NODE_BUNDLE || node->container == NULL)
			continue;
		map_add(&placement->guests, arena_strdup(arena, node->name),
			placement->containers.count);
		VEC_PUSH(&placement->containers, const char *,
			 arena_strdup(arena, node->container));
	}
}

void placement_add_stopped(const struct placement *placement, const struct cluster *cluster,
			   struct vec *instances)
{
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (r->id != NULL && pcmk_is_leaf(r) && !pcmk_is_running(r))
			VEC_ADD(instances, struct placed_instance,
				.id = placement_base(placement->arena, r->id));
	}
}

void placement_copy(const struct placement *placement, struct vec *instances)
{
	VEC_FOREACH (const struct placement_entry, entry, &placement->instances) {
		if (entry->instance.node != NULL)
			VEC_PUSH(instances, struct placed_instance, entry->instance);
	}
}

void placement_done(struct placement *placement)
{
	vec_done(&placement->instances);
	map_done(&placement->latest);
	map_done(&placement->guests);
	vec_done(&placement->containers);
}

void placement_clear(struct placement *placement, const char *node)
{
	VEC_FOREACH (struct placement_entry, entry, &placement->instances) {
		if (same_text(entry->instance.node, node))
			entry->instance.node = NULL;
		if (same_text(entry->blocked_on, node))
			entry->blocked_on = NULL;
	}
}

/* Removes an instance from a node, the oldest of several. Returns whether it was promoted there. */
static bool placement_remove_instance(struct placement *placement, const char *id, const char *node)
{
	struct placed_instance *oldest = NULL;
	for (struct placement_entry *entry = placement_find(placement, id); entry != NULL;
	     entry = placement_at(placement, entry->earlier)) {
		if (same_text(entry->instance.node, node))
			oldest = &entry->instance;
	}
	if (oldest == NULL)
		return false;
	oldest->node = NULL;
	return oldest->promoted;
}

void placement_apply(struct placement *placement, const struct simulated *simulated)
{
	for (size_t i = 0; i < simulated->action_count; i++) {
		const struct simulated_action *a = &simulated->actions[i];
		if (a->blocked && strcmp(a->action, "start") == 0)
			placement_add_blocked(placement, a);
		if (a->blocked)
			continue;
		const char *id = placement_base(placement->arena, a->resource);
		bool promoted = placement_remove_instance(placement, id, a->from);
		if (a->next_role != NULL)
			promoted = value_is_promoted(a->next_role);
		else if (strcmp(a->action, "promote") == 0)
			promoted = true;
		else if (strcmp(a->action, "demote") == 0)
			promoted = false;
		if (a->to != NULL && strcmp(a->action, "stop") != 0)
			placement_add_instance(placement, id, a->to, promoted, a->from == NULL);
	}
}

const char *placement_host(const struct placement *placement, const char *node)
{
	const size_t guest = map_get(&placement->guests, node);
	const char *const *containers = placement->containers.items;
	const struct placement_entry *container =
		guest == MAP_NONE ? NULL : placement_find(placement, containers[guest]);
	while (container != NULL && container->instance.node == NULL)
		container = placement_at(placement, container->earlier);
	return container == NULL ? node : container->instance.node;
}

struct condition placement_condition(const struct placement *placement, const char *resource)
{
	struct arena *arena = placement->arena;
	const char *id = placement_base(arena, resource);
	size_t room = 1;
	for (const struct placement_entry *entry = placement_find(placement, id); entry != NULL;
	     entry = placement_at(placement, entry->earlier))
		room++;
	const char **nodes = arena_array(arena, room, sizeof(*nodes));
	const char **promoted = arena_array(arena, room, sizeof(*promoted));
	const char **starting = arena_array(arena, room, sizeof(*starting));
	const char **blocked = arena_array(arena, room, sizeof(*blocked));
	struct condition c = {
		.kind = CONDITION_PLACED,
		.name = id,
		.nodes = { .names = nodes },
		.promoted = { .names = promoted },
		.starting = { .names = starting },
		.blocked = { .names = blocked },
	};
	for (const struct placement_entry *entry = placement_find(placement, id); entry != NULL;
	     entry = placement_at(placement, entry->earlier)) {
		const struct placed_instance *instance = &entry->instance;
		if (entry->blocked_on != NULL)
			place_set_add(blocked, &c.blocked.count,
				      placement_host(placement, entry->blocked_on));
		if (instance->node == NULL)
			continue;
		const char *host = placement_host(placement, instance->node);
		place_set_add(nodes, &c.nodes.count, host);
		if (instance->promoted)
			place_set_add(promoted, &c.promoted.count, host);
		if (entry->starts)
			place_set_add(starting, &c.starting.count, host);
	}
	return c;
}
