/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "sandbox/placement.h"

#include <string.h>

#include "base/arena.h"
#include "model/cluster.h"
#include "model/names.h"
#include "model/pacemaker.h"
#include "model/simulated.h"

static const char *placement_base(struct arena *arena, const char *id)
{
	return arena_strndup(arena, id, name_base_len(id));
}

static struct placed_instance *placement_at(const struct placement *placement, size_t i)
{
	struct placed_instance *places = placement->places.items;
	return &places[i];
}

static void placement_add_place(struct placement *placement, const char *id, const char *node,
				bool promoted)
{
	VEC_ADD(&placement->places, struct placed_instance,
		.id = placement_base(placement->arena, id),
		.node = arena_strdup(placement->arena, node), .promoted = promoted);
}

void placement_init(struct placement *placement, struct arena *arena, const struct cluster *cluster)
{
	*placement = (struct placement){ .arena = arena };
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		bool runs = r->id != NULL && pcmk_is_leaf(r) && pcmk_is_running(r);
		for (size_t n = 0; runs && n < r->node_count; n++)
			placement_add_place(placement, r->id, r->nodes[n],
					    r->role == PCMK_ROLE_PROMOTED);
	}
}

void placement_add_stopped(const struct placement *placement, const struct cluster *cluster,
			   struct vec *places)
{
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (r->id != NULL && pcmk_is_leaf(r) && !pcmk_is_running(r))
			VEC_ADD(places, struct placed_instance,
				.id = placement_base(placement->arena, r->id));
	}
}

void placement_copy(const struct placement *placement, struct vec *places)
{
	VEC_FOREACH (const struct placed_instance, place, &placement->places)
		VEC_PUSH(places, struct placed_instance, *place);
}

void placement_done(struct placement *placement)
{
	vec_done(&placement->places);
}

void placement_clear(struct placement *placement, const char *node)
{
	for (size_t i = placement->places.count; i-- > 0;) {
		if (strcmp(placement_at(placement, i)->node, node) == 0)
			*placement_at(placement, i) =
				*placement_at(placement, --placement->places.count);
	}
}

/* Removes an instance from a node. Returns whether it was promoted there. */
static bool placement_remove_place(struct placement *placement, const char *id, const char *node)
{
	for (size_t i = 0; node != NULL && i < placement->places.count; i++) {
		struct placed_instance *place = placement_at(placement, i);
		if (strcmp(place->id, id) != 0 || strcmp(place->node, node) != 0)
			continue;
		bool promoted = place->promoted;
		*place = *placement_at(placement, --placement->places.count);
		return promoted;
	}
	return false;
}

void placement_apply(struct placement *placement, const struct simulated *simulated)
{
	for (size_t i = 0; i < simulated->action_count; i++) {
		const struct simulated_action *a = &simulated->actions[i];
		if (a->blocked)
			continue;
		const char *id = placement_base(placement->arena, a->resource);
		bool promoted = placement_remove_place(placement, id, a->from);
		if (a->next_role != NULL)
			promoted = value_is_promoted(a->next_role);
		else if (strcmp(a->action, "promote") == 0)
			promoted = true;
		else if (strcmp(a->action, "demote") == 0)
			promoted = false;
		if (a->to != NULL && strcmp(a->action, "stop") != 0)
			placement_add_place(placement, id, a->to, promoted);
	}
}

struct condition placement_condition(const struct placement *placement, const char *resource)
{
	struct arena *arena = placement->arena;
	size_t room = placement->places.count + 1;
	const char **nodes = arena_array(arena, room, sizeof(*nodes));
	const char **promoted = arena_array(arena, room, sizeof(*promoted));
	struct condition c = {
		.kind = CONDITION_PLACED,
		.name = placement_base(arena, resource),
		.nodes = { .names = nodes },
		.promoted = { .names = promoted },
	};
	VEC_FOREACH (const struct placed_instance, place, &placement->places) {
		if (strcmp(place->id, c.name) != 0)
			continue;
		place_set_add(nodes, &c.nodes.count, place->node);
		if (place->promoted)
			place_set_add(promoted, &c.promoted.count, place->node);
	}
	return c;
}
