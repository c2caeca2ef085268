/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the VIPs that Pacemaker runs on a node without their HAProxy, or on two nodes at once. */

#include "base/arena.h"
#include "diagnosis/path/builder.h"
#include "model/cib.h"
#include "model/names.h"
#include "model/network/network.h"
#include "model/profile_agents.h"

/* The id of the outermost resource around one, or NULL for CLUSTER_NONE. */
static const char *misplaced_whole(const struct cluster *c, size_t resource)
{
	if (resource == CLUSTER_NONE)
		return NULL;
	while (c->pacemaker->resources[resource].parent >= 0)
		resource = (size_t)c->pacemaker->resources[resource].parent;
	return c->pacemaker->resources[resource].id;
}

/* If a constraint names one of `balancers`, maps all that it names to its index. */
static void misplaced_note_tie(const struct cluster *c, size_t index, const struct map *balancers,
			       struct map *ties)
{
	const struct cib_constraint *tie = &c->cib->constraints[index];
	struct vec ids = { 0 };
	bool has_balancer = false;
	VEC_PUSH(&ids, const char *, tie->resource);
	VEC_PUSH(&ids, const char *, tie->with);
	for (size_t s = 0; s < tie->set_count; s++) {
		for (size_t i = 0; i < tie->sets[s].resource_count; i++)
			VEC_PUSH(&ids, const char *, tie->sets[s].resources[i]);
	}
	VEC_FOREACH (const char *, id, &ids) {
		*id = misplaced_whole(c, cluster_resource_first(c, *id));
		has_balancer = has_balancer || map_get(balancers, *id) != MAP_NONE;
	}
	VEC_FOREACH (const char *, id, &ids) {
		if (has_balancer && *id != NULL && map_get(balancers, *id) == MAP_NONE &&
		    (tie->kind == CIB_COLOCATION || map_get(ties, *id) == MAP_NONE))
			map_set(ties, *id, index);
	}
	vec_done(&ids);
}

/* The colocation, or else the order, that ties each outermost resource to HAProxy. Unlike
 * cluster.ties, these include the optional ones, which let the two part. */
static struct map misplaced_find_ties(const struct cluster *c)
{
	struct map balancers = { 0 };
	struct map ties = { 0 };
	for (size_t i = 0; i < c->balancer_count; i++) {
		const char *id = misplaced_whole(c, c->balancers[i]);
		if (id != NULL)
			map_add(&balancers, id, i);
	}
	for (size_t i = 0; i < c->cib->constraint_count; i++) {
		const struct cib_constraint *tie = &c->cib->constraints[i];
		if ((tie->kind == CIB_COLOCATION || tie->kind == CIB_ORDER) &&
		    (tie->score == NULL || tie->score[0] != '-'))
			misplaced_note_tie(c, i, &balancers, &ties);
	}
	map_done(&balancers);
	return ties;
}

/* Whether a VIP is up on a node where Pacemaker has no working HAProxy, and none responds. */
static bool misplaced_is_alone(const struct path_builder *b, size_t vip)
{
	const uint32_t node =
		b->vip_hops[vip] == 0 ? PATH_NONE : path_hop(b->path, b->vip_hops[vip] - 1)->node;
	if (node == PATH_NONE || b->cluster->vips[vip].again)
		return false;
	const struct path_balancer *here = &b->balancers[node];
	if (here->instance == CLUSTER_NONE)
		return here->leaf == CLUSTER_NONE;
	if (path_is_readable(b, here->instance))
		return false;
	if (here->leaf == CLUSTER_NONE)
		return true;
	/* A bundle tries one replica after another on the node before the VIP may leave. */
	const struct pcmk_resource *leaf = &b->pacemaker->resources[here->leaf];
	return leaf->role == PCMK_ROLE_STARTING || leaf->role == PCMK_ROLE_STOPPING ||
	       leaf->failed == TRI_TRUE;
}

static bool misplaced_is_bound(const struct network *network, size_t vip)
{
	for (size_t i = 0; i < network->vip_count; i++) {
		if (network->vips[i].vip == vip)
			return network->vips[i].frontends.count > 0;
	}
	return false;
}

static void misplaced_add_alone(struct path_builder *b, size_t vip, const struct map *ties)
{
	const struct cluster *c = b->cluster;
	const char *whole = misplaced_whole(c, c->vips[vip].resource);
	const size_t tie = map_get(ties, whole);
	if (tie == MAP_NONE && !b->is_entry[vip])
		return;
	struct path_misplaced found = {
		.vip = vip,
		.twin = CLUSTER_NONE,
		.hop = path_add_holder(b, path_hop(b->path, path_add_vip(b, vip))->node),
		.tie = tie == MAP_NONE ? NULL : &c->cib->constraints[tie],
	};
	/* An order alone may also mean that HAProxy's servers are behind the VIP. */
	found.inferred = !b->is_entry[vip] && c->cib->constraints[tie].kind == CIB_ORDER &&
			 !misplaced_is_bound(network_of(c), vip);
	VEC_PUSH(&b->path->misplaced, struct path_misplaced, found);

	/* The routes through an entry need its HAProxy already. */
	const uint32_t service = path_service(b->path, whole);
	if (!b->is_entry[vip] && service != PATH_NONE && !found.inferred)
		path_need(b->path, service, LINK_ALL, found.hop);
}

static void misplaced_find_alone(struct path_builder *b)
{
	const struct cluster *c = b->cluster;
	size_t vip = 0;
	while (vip < c->vip_count && !misplaced_is_alone(b, vip))
		vip++;
	if (vip == c->vip_count)
		return;
	struct map ties = misplaced_find_ties(c);
	for (; vip < c->vip_count; vip++) {
		if (misplaced_is_alone(b, vip))
			misplaced_add_alone(b, vip, &ties);
	}
	map_done(&ties);
}

static void misplaced_find_twins(struct path_builder *b)
{
	const struct cluster *c = b->cluster;
	struct map owners = { 0 };
	for (size_t i = 0; i < c->vip_count; i++) {
		const struct cluster_vip *vip = &c->vips[i];
		const struct cib_resource *r = cib_resource_find(c->cib, vip->id);
		char key[ADDRESS_KEY_SIZE];
		if (vip->node == CLUSTER_NONE || r == NULL ||
		    !profile_agents_has(r->type, AGENT_HOLDS_ADDRESS) ||
		    !address_key(vip->address, key))
			continue;
		const size_t first = map_add_or_get(&owners, arena_strdup(b->scratch, key), i);
		if (c->vips[first].node == vip->node)
			continue;
		const uint32_t hop = path_add_vip(b, first);
		if (path_hop(b->path, hop)->fault == FAULT_NONE)
			path_hop(b->path, hop)->fault = FAULT_SHARED;
		VEC_ADD(&b->path->misplaced, struct path_misplaced, .vip = i, .twin = first,
			.hop = hop);
	}
	map_done(&owners);
}

void path_find_misplaced(struct path_builder *b)
{
	if (b->pacemaker == NULL || b->cluster->cib == NULL ||
	    b->cluster->snapshot->cib_status.state != FETCH_OK)
		return;
	if (b->cluster->balancer_count > 0)
		misplaced_find_alone(b);
	misplaced_find_twins(b);
}
