/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the VIPs that are on a host that does not serve them, or that Pacemaker runs twice. */

#include "base/arena.h"
#include "diagnosis/path/builder.h"
#include "model/cib.h"
#include "model/inventory/vips.h"
#include "model/names.h"
#include "model/network/network.h"
#include "model/profile_agents.h"
#include "model/visibility.h"

/* The id of the outermost resource around one, or NULL for CLUSTER_NONE. */
static const char *misplaced_whole(const struct cluster *c, size_t resource)
{
	if (resource == CLUSTER_NONE)
		return NULL;
	return c->pacemaker->resources[pacemaker_top(c->pacemaker, resource)].id;
}

/* If a constraint names one of `balancers`, maps all that it names to its index. */
static void misplaced_note_constraint(const struct cluster *c, size_t index,
				      const struct map *balancers, struct map *constraints)
{
	const struct cib_constraint *constraint = &c->cib->constraints[index];
	struct vec ids = { 0 };
	bool has_balancer = false;
	VEC_PUSH(&ids, const char *, constraint->resource);
	VEC_PUSH(&ids, const char *, constraint->with);
	for (size_t s = 0; s < constraint->set_count; s++) {
		for (size_t i = 0; i < constraint->sets[s].resource_count; i++)
			VEC_PUSH(&ids, const char *, constraint->sets[s].resources[i]);
	}
	VEC_FOREACH (const char *, id, &ids) {
		*id = misplaced_whole(c, cluster_resource_first(c, *id));
		has_balancer = has_balancer || map_get(balancers, *id) != MAP_NONE;
	}
	VEC_FOREACH (const char *, id, &ids) {
		if (has_balancer && *id != NULL && map_get(balancers, *id) == MAP_NONE &&
		    (constraint->kind == CIB_COLOCATION || map_get(constraints, *id) == MAP_NONE))
			map_set(constraints, *id, index);
	}
	vec_done(&ids);
}

/* The colocation, or else the order, that ties each outermost resource to HAProxy. Unlike
 * cluster.hard_constraints, these include the optional ones, which let the two part. */
static struct map misplaced_find_constraints(const struct cluster *c)
{
	struct map balancers = { 0 };
	struct map constraints = { 0 };
	for (size_t i = 0; i < c->balancer_count; i++) {
		const char *id = misplaced_whole(c, c->balancers[i]);
		if (id != NULL)
			map_add(&balancers, id, i);
	}
	for (size_t i = 0; i < c->cib->constraint_count; i++) {
		const struct cib_constraint *constraint = &c->cib->constraints[i];
		if ((constraint->kind == CIB_COLOCATION || constraint->kind == CIB_ORDER) &&
		    (constraint->score == NULL || constraint->score[0] != '-'))
			misplaced_note_constraint(c, i, &balancers, &constraints);
	}
	map_done(&balancers);
	return constraints;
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

static void misplaced_add_alone(struct path_builder *b, size_t vip, const struct map *constraints)
{
	const struct cluster *c = b->cluster;
	const char *whole = misplaced_whole(c, c->vips[vip].resource);
	const size_t constraint = map_get(constraints, whole);
	if (constraint == MAP_NONE && !b->is_entry[vip])
		return;
	struct path_misplaced found = {
		.vip = vip,
		.duplicate = CLUSTER_NONE,
		.hop = path_add_holder(b, path_hop(b->path, path_add_vip(b, vip))->node),
		.constraint = constraint == MAP_NONE ? NULL : &c->cib->constraints[constraint],
	};
	/* An order alone may also mean that HAProxy's servers are behind the VIP. */
	found.inferred = !b->is_entry[vip] && c->cib->constraints[constraint].kind == CIB_ORDER &&
			 !misplaced_is_bound(network_of(c), vip);
	VEC_PUSH(&b->path->misplaced, struct path_misplaced, found);

	/* The routes through an entry need its HAProxy already. */
	const uint32_t service = path_service(b->path, whole);
	if (service == PATH_NONE || found.inferred ||
	    (b->is_entry[vip] && path_hop(b->path, service)->at != PATH_NONE))
		return;
	if (constraint != MAP_NONE || !vips_has(c, c->vips[vip].address, VIP_CLAIMED))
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
	struct map constraints = misplaced_find_constraints(c);
	for (; vip < c->vip_count; vip++) {
		if (misplaced_is_alone(b, vip))
			misplaced_add_alone(b, vip, &constraints);
	}
	map_done(&constraints);
}

static void misplaced_find_duplicates(struct path_builder *b)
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
		VEC_ADD(&b->path->misplaced, struct path_misplaced, .vip = i, .duplicate = first,
			.hop = hop);
	}
	map_done(&owners);
}

static bool misplaced_is_served_elsewhere(const struct links *links, const char *address,
					  int64_t port)
{
	for (size_t i = 0; i < links->host_count; i++) {
		if (vips_would_serve(&links->hosts[i], address, port) == TRI_TRUE)
			return true;
	}
	return false;
}

/* Whether the holder listens on none of a VIP's ports. NAT needs no socket, so another host must
 * show that there should be one. An HAProxy with the bind line has paused it, or is starting. */
static bool misplaced_is_unserved(const struct path_builder *b, const struct network_vip *vip)
{
	const struct cluster *c = b->cluster;
	const struct link_host *host = links_find_host(c, vip->holder->name);
	const struct network holder = { .hosts = vip->holder, .host_count = 1 };
	const struct vip_services all = vips_find_services(c, vip->address, b->scratch);
	bool is_expected = false;
	for (size_t i = 0; i < all.count; i++) {
		const int64_t port = all.items[i].port;
		if (all.items[i].service == CLUSTER_NONE)
			continue;
		if (vips_would_serve(host, vip->address, port) != TRI_FALSE ||
		    (vip->holder->facts->haproxy == PROCESS_RUNNING &&
		     network_find_backend(&holder, vip->address, port) != NULL))
			return false;
		is_expected |= misplaced_is_served_elsewhere(c->links, vip->address, port);
	}
	return is_expected;
}

/* Whether a route already breaks behind the VIP, at a hop that says more. */
static bool misplaced_is_explained(const struct path_builder *b, const struct path_entry *entry,
				   const struct network_host *holder)
{
	if (network_is_haproxy_down(holder))
		return true;
	return entry->haproxy != PATH_NONE &&
	       (path_hop(b->path, entry->haproxy)->fault > FAULT_UNMANAGED ||
		b->lacks_backend[path_hop(b->path, entry->haproxy)->node]);
}

static void misplaced_judge_holder(struct path_builder *b, const struct path_entry *entry)
{
	const struct cluster *c = b->cluster;
	struct hop *hop = path_hop(b->path, entry->vip);
	const struct network_vip *vip = network_find_vip(c, hop->name);
	if (vip == NULL || vip->holding != HOLDING_ONE || !vips_leads_to_haproxy(c, vip->address))
		return;
	const struct vrrp_instance *vrrp = network_find_vrrp(vip->holder->facts, vip->address);
	if (vrrp != NULL && vrrp->is_dropping) {
		const struct link_owner *haproxy = links_find_host(c, vip->holder->name)->haproxy;
		hop->fault = FAULT_UNREACHABLE;
		/* The packets for a published port are forwarded, and bypass the rule. */
		hop->suspected = haproxy != NULL && haproxy->daemon->container != NULL &&
				 !vips_has(c, vip->address, VIP_BOUND);
	} else if ((vip->keepalived || (hop->node == vip->holder->node && c->under_way == 0)) &&
		   !misplaced_is_explained(b, entry, vip->holder) &&
		   misplaced_is_unserved(b, vip)) {
		hop->fault = FAULT_UNSERVED;
	}
}

void path_find_misplaced(struct path_builder *b)
{
	VEC_FOREACH (const struct path_entry, entry, &b->path->entries)
		misplaced_judge_holder(b, entry);
	if (b->pacemaker == NULL || b->cluster->cib == NULL ||
	    !visibility_has_current_cib(b->cluster->snapshot))
		return;
	if (b->cluster->balancer_count > 0)
		misplaced_find_alone(b);
	misplaced_find_duplicates(b);
}
