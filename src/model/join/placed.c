/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The steps of the join that list what is on each node, and the capacity that it has left. */

#include <limits.h>

#include "base/arena.h"
#include "base/num.h"
#include "model/join/steps.h"

/* Room for all, and where each node's begin. */
static void begin(struct cluster_join *join)
{
	struct cluster *cluster = join->cluster;
	size_t total = 0;
	for (size_t i = 0; i < cluster->node_count; i++) {
		join->nodes[i].first_placed = total;
		total += join->nodes[i].instances;
	}
	cluster->first_unplaced = total;
	cluster->placed_count = total;
	join->placed_counts =
		arena_array(join->scratch, cluster->node_count, sizeof(*join->placed_counts));
	join->placed =
		arena_array(join->arena, total + cluster->resource_count, sizeof(*join->placed));
	cluster->placed = join->placed;
}

/* How far Pacemaker knows what a leaf does now; `seen`: it is on a node that has Pacemaker. */
static void judge_sight(struct cluster_join *join, uint32_t resource, bool seen, bool maintained)
{
	struct cluster *cluster = join->cluster;
	struct cluster_resource *out = &join->resources[resource];
	if (!pcmk_is_running(out->pcmk))
		return;
	out->last_known = !seen;
	out->unwatched = seen && (maintained || out->pcmk->maintenance == TRI_TRUE ||
				  cluster->pacemaker->summary.maintenance_mode == TRI_TRUE);
	cluster->counts.resources.running -= out->last_known;
	cluster->counts.resources.faulty += seen && out->pcmk->failed == TRI_TRUE;
	cluster->counts.resources.unknown += out->last_known;
	cluster->counts.resources.unwatched += out->unwatched;
}

static void place(struct cluster_join *join, uint32_t resource)
{
	struct cluster *cluster = join->cluster;
	const struct pcmk_resource *r = &cluster->pacemaker->resources[resource];
	bool somewhere = false;
	bool unclean = false;
	bool seen = false;
	bool maintained = false;
	for (uint32_t n = 0; n < r->node_count; n++) {
		size_t node = join_node_named(join, r->nodes[n]);
		if (node == MAP_NONE)
			continue;
		const struct pcmk_node *pcmk = join->nodes[node].pcmk;
		somewhere = true;
		bool is_unclean = pacemaker_node_is_unclean(pcmk);
		bool is_left = pacemaker_node_is_offline(pcmk) && r->managed == TRI_FALSE;
		if (r->node_count == 1 && pcmk != NULL && pcmk->online != TRI_TRUE)
			join->resources[resource].is_lost =
				is_unclean || (pcmk->online == TRI_FALSE && r->managed == TRI_TRUE);
		unclean |= is_unclean;
		seen |= !is_unclean && !is_left;
		maintained |= pcmk != NULL && pcmk->maintenance == TRI_TRUE;
		join->placed[join->nodes[node].first_placed + join->placed_counts[node]++] =
			resource;
	}
	join->resources[resource].on_unclean = unclean;
	cluster->on_unclean += unclean;
	if (somewhere)
		judge_sight(join, resource, seen, maintained);
	cluster->under_way += pcmk_is_under_way(r) != 0;
	if (!somewhere)
		join->placed[cluster->placed_count++] = resource;
}

bool join_placed(struct cluster_join *join)
{
	const struct cluster *cluster = join->cluster;
	if (cluster->pacemaker == NULL)
		return false;
	if (join->cursor == 0)
		begin(join);
	for (size_t n = 0; n < JOIN_SLICE && join->cursor < cluster->resource_count; n++) {
		uint32_t i = (uint32_t)join->cursor++;
		if (pcmk_is_leaf(&cluster->pacemaker->resources[i]))
			place(join, i);
	}
	return join->cursor < cluster->resource_count;
}

/* The capacity (utilization) that each node has left. */

/* People count processors, memory and little else. */
#define KINDS_MAX 32

static void placed_find_capacities(struct cluster *cluster, const struct cib_pairs *utilization)
{
	struct map *kinds = &cluster->room_kinds;
	for (size_t i = 0; i < utilization->count && kinds->used < KINDS_MAX; i++)
		map_add(kinds, utilization->items[i].name, kinds->used);
}

/* Adds the capacity of a node, or subtracts what a resource needs, which may be more than there is. Values that depend on a rule are not
 * known. */
static void placed_change_capacity(struct cluster_join *join, size_t node,
				   const struct cib_pairs *utilization, int sign)
{
	const struct map *kinds = &join->cluster->room_kinds;
	for (size_t i = 0; i < utilization->count; i++) {
		const struct cib_pair *pair = &utilization->items[i];
		size_t kind = map_get(kinds, pair->name);
		int64_t amount;
		if (kind != MAP_NONE && !pair->conditional && !pair->masked &&
		    num_i64(pair->value, INT_MIN, INT_MAX, &amount))
			join->room[node * kinds->used + kind] += sign * amount;
	}
}

static void placed_begin_capacities(struct cluster_join *join)
{
	struct cluster *cluster = join->cluster;
	const struct cib *cib = cluster->cib;
	for (size_t i = 0; i < cib->node_count; i++)
		placed_find_capacities(cluster, &cib->nodes[i].utilization);
	for (size_t i = 0; i < cib->resource_count; i++)
		placed_find_capacities(cluster, &cib->resources[i].utilization);
	join->room = arena_array(join->arena, cluster->node_count * cluster->room_kinds.used,
				 sizeof(*join->room));
	cluster->room = join->room;
	for (size_t i = 0; i < cib->node_count; i++) {
		size_t node = map_get(&cluster->names, cib->nodes[i].name);
		if (node != MAP_NONE)
			placed_change_capacity(join, node, &cib->nodes[i].utilization, 1);
	}
}

bool join_room(struct cluster_join *join)
{
	const struct cluster *cluster = join->cluster;
	if (cluster->cib == NULL || cluster->pacemaker == NULL)
		return false;
	if (join->cursor == 0)
		placed_begin_capacities(join);
	if (cluster->room_kinds.used == 0 || join->cursor == cluster->node_count)
		return false;
	size_t node = join->cursor++;
	const uint32_t *placed = &join->placed[join->nodes[node].first_placed];
	for (size_t i = 0; i < join->nodes[node].instances; i++) {
		const struct cib_resource *r = join->resources[placed[i]].cib;
		if (r != NULL)
			placed_change_capacity(join, node, &r->utilization, -1);
	}
	return true;
}
