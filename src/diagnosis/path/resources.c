/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds Pacemaker's nodes, resources and VIPs to the service path. */

#include "base/arena.h"
#include "base/map_find.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/builder.h"
#include "diagnosis/path/resource_health.h"
#include "model/application.h"
#include "model/bundle.h"
#include "model/inventory/dead.h"
#include "model/mounts/mounts.h"
#include "model/network/liveness.h"
#include "model/network/network.h"
#include "model/placement/dlm.h"
#include "model/placement/placement.h"
#include "model/profile.h"

static enum hop_fault resources_node_fault(const struct pcmk_node *node)
{
	if (node->unclean == TRI_TRUE && node->online != TRI_TRUE)
		return FAULT_LOST;
	if (node->online == TRI_FALSE)
		return FAULT_OFFLINE;
	return node->standby == TRI_TRUE ? FAULT_STANDBY : FAULT_NONE;
}

static bool resources_has_failed_connect(const struct cluster *c, const struct cluster_node *node)
{
	for (size_t i = 0; i < node->server_count; i++) {
		if (text_is_choice("L4TOUT|L4CON",
				   c->proxies[node->servers[i]].row->texts[HAP_CHECK_STATUS]))
			return true;
	}
	return false;
}

/* Without a membership, a host that HAProxy cannot connect to is offline if holter cannot reach
 * it either, and nothing else hears it. Any other host has no hop. */
static uint32_t resources_add_silent_host(struct path_builder *b, size_t node)
{
	const struct cluster *c = b->cluster;
	if (c->pacemaker != NULL || c->corosync != NULL || b->node_hops[node] == PATH_NONE)
		return PATH_NONE;
	if (b->node_hops[node] != 0)
		return b->node_hops[node] - 1;
	const struct liveness liveness = liveness_of(c, c->nodes[node].name);
	b->node_hops[node] = PATH_NONE;
	if (!liveness.is_unreachable || liveness.witness != WITNESS_NONE ||
	    !resources_has_failed_connect(c, &c->nodes[node]))
		return PATH_NONE;
	const uint32_t hop = path_add(b->path, HOP_NODE, c->nodes[node].name, node, node);
	path_hop(b->path, hop)->fault = FAULT_OFFLINE;
	b->node_hops[node] = hop + 1;
	return hop;
}

uint32_t path_add_node(struct path_builder *b, size_t node)
{
	if (node == CLUSTER_NONE)
		return PATH_NONE;
	if (b->pacemaker == NULL || b->cluster->nodes[node].pcmk == NULL)
		return resources_add_silent_host(b, node);
	if (b->node_hops[node] == 0) {
		const struct cluster_node *n = &b->cluster->nodes[node];
		const uint32_t hop = path_add(b->path, HOP_NODE, n->name, node, node);
		path_hop(b->path, hop)->fault = resources_node_fault(n->pcmk);
		b->node_hops[node] = hop + 1;
	}
	return b->node_hops[node] - 1;
}

static enum hop_fault resources_resource_fault(const struct path_builder *b, size_t resource,
					       const struct resource_health *all)
{
	const struct pcmk_resource *r = &b->pacemaker->resources[resource];
	if (all->running > 0)
		return all->serves ? FAULT_NONE : FAULT_NOT_PROMOTED;
	if (all->failed)
		return FAULT_FAILED;
	if (all->transition != FAULT_NONE)
		return all->transition;
	/* It may run nevertheless: Pacemaker does not monitor it. */
	if (r->managed == TRI_FALSE)
		return FAULT_UNMANAGED;
	/* The target-role of a clone may be on its primitive. */
	const size_t last = pcmk_subtree_end(b->pacemaker, resource) - 1;
	if (pcmk_is_kept_stopped(b->pacemaker, last) ||
	    b->pacemaker->summary.stop_all_resources == TRI_TRUE)
		return FAULT_DISABLED;
	return FAULT_STOPPED;
}

static bool resources_works_on(const struct path_builder *b, size_t resource, const char *node)
{
	const size_t end = pcmk_subtree_end(b->pacemaker, resource);
	for (size_t i = resource; i < end; i++) {
		const struct pcmk_resource *r = &b->pacemaker->resources[i];
		if (pcmk_is_leaf(r) && !placement_carries(b->cluster, i) &&
		    bundle_is_on(b->cluster, r, node) && r->role != PCMK_ROLE_STOPPING &&
		    r->failed != TRI_TRUE && !b->cluster->resources[i].is_lost)
			return true;
	}
	return false;
}

/* Whether a primary still has a synchronous standby that does not run. */
static bool resources_awaits_replica(const struct path_builder *b, size_t resource)
{
	const struct cluster *c = b->cluster;
	if (c->resources[resource].application == 0)
		return false;
	const struct application *a = &c->applications[c->resources[resource].application - 1];
	for (size_t i = 0; i < a->part_count; i++) {
		const struct application_node *node = &a->nodes[a->parts[i]];
		if (node->is_synchronous && !resources_works_on(b, resource, node->node))
			return true;
	}
	return false;
}

/* Adds a primitive, or a clone or bundle as a whole. */
static uint32_t resources_add_instances(struct path_builder *b, size_t resource)
{
	if (b->resource_hops[resource] != 0)
		return b->resource_hops[resource] - 1;
	const struct resource_health all = resource_health_of(b->cluster, resource);
	const enum hop_fault fault = resources_resource_fault(b, resource, &all);
	const bool has_one_node = all.running <= 1 || all.promoted == 1;
	const uint32_t hop =
		path_add(b->path, HOP_RESOURCE, b->pacemaker->resources[resource].id, resource,
			 has_one_node ? map_get(&b->cluster->names, all.node) : CLUSTER_NONE);
	b->resource_hops[resource] = hop + 1;
	path_hop(b->path, hop)->fault = fault;
	if (fault == FAULT_STARTING || fault == FAULT_STOPPING)
		VEC_PUSH(&b->path->moving_resources, uint32_t, hop);
	else if (fault != FAULT_NONE)
		VEC_PUSH(&b->path->down_resources, uint32_t, hop);
	/* Another partition may run it. */
	path_hop(b->path, hop)->suspected =
		fault != FAULT_NONE && b->pacemaker->summary.quorate == TRI_FALSE;
	/* The agent may have released the primary since the CIB was read. */
	if (fault == FAULT_NONE && all.promoted == 1 && resources_awaits_replica(b, resource)) {
		path_hop(b->path, hop)->fault = FAULT_AWAITS_REPLICA;
		path_hop(b->path, hop)->suspected = true;
	}
	if (fault == FAULT_STOPPED || fault == FAULT_NOT_PROMOTED) {
		const size_t node =
			map_get(&b->cluster->names, text_or(all.former_primary, all.node));
		path_need(b->path, hop, LINK_CAUSE, path_add_node(b, node));
		VEC_PUSH(&b->unexplained, uint32_t, hop);
	}
	return hop;
}

static uint32_t resources_add_group(struct path_builder *b, size_t group)
{
	if (b->resource_hops[group] != 0)
		return b->resource_hops[group] - 1;
	const uint32_t hop = path_add(b->path, HOP_RESOURCE, b->pacemaker->resources[group].id,
				      group, CLUSTER_NONE);
	b->resource_hops[group] = hop + 1;
	const size_t end = pcmk_subtree_end(b->pacemaker, group);
	for (size_t i = group + 1; i < end; i++) {
		const uint32_t member = resources_add_instances(b, i);
		path_need(b->path, hop, LINK_ALL, member);
		if (i == group + 1)
			path_hop(b->path, hop)->node = path_hop(b->path, member)->node;
	}
	return hop;
}

uint32_t path_add_resource(struct path_builder *b, size_t resource)
{
	if (resource == CLUSTER_NONE || b->pacemaker == NULL)
		return PATH_NONE;
	const size_t unit = pcmk_unit(b->pacemaker, resource);
	if (b->pacemaker->resources[unit].kind == PCMK_GROUP)
		return resources_add_group(b, unit);
	return resources_add_instances(b, unit);
}

void path_add_watched(struct path_builder *b)
{
	if (b->watched.count == 0)
		return;
	bool *seen = arena_array(b->scratch, b->cluster->resource_count, sizeof(*seen));
	VEC_FOREACH (const uint32_t, unit, &b->watched) {
		if (seen[*unit] || b->resource_hops[*unit] != 0)
			continue;
		seen[*unit] = true;
		if (!resource_health_of(b->cluster, *unit).serves)
			resources_add_instances(b, *unit);
	}
}

static enum hop_fault resources_application_fault(const struct application *a)
{
	if (a->class == APPLICATION_NOT_SERVED)
		return FAULT_DOWN;
	if (a->class == APPLICATION_UNPROTECTED)
		return FAULT_UNPROTECTED;
	for (size_t i = 0; a->class == APPLICATION_TRANSITIONAL && i < a->part_count; i++) {
		if (a->nodes[a->parts[i]].role == APPLICATION_PROMOTING)
			return resource_health_is_serving(a) ? FAULT_NONE : FAULT_TAKEOVER;
	}
	return FAULT_NONE;
}

void path_add_applications(struct path_builder *b)
{
	for (size_t i = 0; i < b->cluster->application_count; i++) {
		const struct application *a = &b->cluster->applications[i];
		const enum hop_fault fault = resources_application_fault(a);
		if (fault == FAULT_NONE)
			continue;
		const uint32_t hop =
			path_add(b->path, HOP_APPLICATION, a->resource, i, CLUSTER_NONE);
		path_hop(b->path, hop)->fault = fault;
		if (fault != FAULT_TAKEOVER || a->unit == CLUSTER_NONE ||
		    b->resource_hops[a->unit] == 0)
			continue;
		/* Pacemaker may call it promoted already, but the agent's attributes can lag. */
		const uint32_t resource = b->resource_hops[a->unit] - 1;
		if (path_hop(b->path, resource)->fault == FAULT_NONE)
			path_need_probably(b->path, resource, LINK_ALL, hop);
	}
}

/* The constraints of a resource by its own id, one after the other; NULL behind the last. `constraint` NULL: the first. */
static const struct hard_constraint *
resources_next_constraint(const struct path_builder *b, size_t resource,
			  const struct hard_constraint *constraint)
{
	const struct cluster *c = b->cluster;
	if (constraint != NULL)
		return constraint->next == 0 ? NULL : &c->hard_constraints[constraint->next - 1];
	return MAP_FIND(&c->hard_constraints_of, b->pacemaker->resources[resource].id,
			c->hard_constraints);
}

static void resources_link_constraints(struct path_builder *b, uint32_t hop, enum link_kind kind,
				       size_t resource)
{
	for (const struct hard_constraint *constraint = NULL;
	     (constraint = resources_next_constraint(b, resource, constraint)) != NULL;) {
		for (size_t k = 0; !constraint->apart && k < constraint->with_count; k++) {
			const size_t with = cluster_resource_first(b->cluster, constraint->with[k]);
			path_need(b->path, hop, kind, path_add_resource(b, with));
		}
	}
}

void path_follow_constraints(struct path_builder *b)
{
	/* The list grows meanwhile. */
	for (size_t i = 0; i < b->unexplained.count; i++) {
		const uint32_t hop = ((const uint32_t *)b->unexplained.items)[i];
		const size_t resource = path_hop(b->path, hop)->at;
		const int32_t group = b->pacemaker->resources[resource].parent;
		if (group >= 0 && resource > (size_t)group + 1)
			path_need(b->path, hop, LINK_CAUSE, path_add_resource(b, resource - 1));
		resources_link_constraints(b, hop, LINK_CAUSE, resource);
		if (group >= 0)
			resources_link_constraints(b, hop, LINK_CAUSE, (size_t)group);
	}
}

/* The hop of a resource that works according to Pacemaker, and runs only on this node; else NULL. */
static struct hop *resources_find_running(const struct path_builder *b, size_t leaf, size_t node)
{
	if (leaf == CLUSTER_NONE || node == CLUSTER_NONE || pcmk_unit(b->pacemaker, leaf) != leaf ||
	    b->resource_hops[leaf] == 0)
		return NULL;
	struct hop *hop = path_hop(b->path, b->resource_hops[leaf] - 1);
	return hop->fault == FAULT_NONE && hop->node == node ? hop : NULL;
}

static void resources_mark_unwritable(struct path_builder *b, const struct mounts *mounts)
{
	for (size_t i = 0; i < mounts->count; i++) {
		const struct mount *mount = &mounts->items[i];
		if (!mounts_is_unwritable(mount))
			continue;
		struct hop *hop = resources_find_running(
			b, cluster_resource_first(b->cluster, mount->resource),
			map_get(&b->cluster->names, mount->node));
		if (hop == NULL)
			continue;
		hop->fault = FAULT_UNWRITABLE;
		hop->suspected = true; /* a service that only reads still works */
	}
}

static void resources_mark_dead(struct path_builder *b, const struct network_host *host)
{
	for (struct dead_resource dead = { .next = 0 }; dead_find_next(b->cluster, host, &dead);) {
		/* A clone or bundle is down with its only instance. */
		const size_t unit = pcmk_unit(b->pacemaker, dead.leaf);
		if (cluster_is_promotable(b->cluster, unit))
			continue;
		struct hop *hop = resources_find_running(b, unit, host->node);
		if (hop != NULL)
			hop->fault = FAULT_FAILED;
	}
}

static void resources_mark_locked(struct path_builder *b)
{
	size_t lost;
	if (dlm_state(b->cluster, &lost) == LOCKS_GIVEN)
		return;
	for (size_t i = 0; i < b->pacemaker->resource_count;
	     i = pcmk_subtree_end(b->pacemaker, i)) {
		if (dlm_mount_point(b->cluster, i) == NULL)
			continue;
		const uint32_t hop = path_add_resource(b, i);
		if (path_has_fault(b->path, hop, FAULT_NONE))
			path_hop(b->path, hop)->fault = FAULT_AWAITS_LOCKS;
	}
}

void path_correct_resources(struct path_builder *b)
{
	const struct section *mounts = b->cluster->snapshot->mounts;
	const struct network *network = network_of(b->cluster);
	if (b->pacemaker == NULL)
		return;
	resources_mark_locked(b);
	if (mounts != NULL)
		resources_mark_unwritable(b, mounts->data.mounts);
	for (size_t i = 0; i < network->host_count; i++)
		resources_mark_dead(b, &network->hosts[i]);
}

static uint32_t resources_add_vip_hop(struct path_builder *b, const char *name, size_t vip,
				      size_t resource)
{
	const uint32_t managed = path_add_resource(b, resource);
	const uint32_t hop = path_add(b->path, HOP_VIP, name, vip, CLUSTER_NONE);
	if (managed == PATH_NONE) {
		path_hop(b->path, hop)->fault = FAULT_NOT_MONITORED;
		return hop;
	}
	if (path_hop(b->path, managed)->fault == FAULT_NONE)
		path_hop(b->path, hop)->node = path_hop(b->path, managed)->node;
	path_need(b->path, hop, LINK_ALL, managed);
	return hop;
}

uint32_t path_add_vip(struct path_builder *b, size_t vip)
{
	const struct cluster_vip *v = &b->cluster->vips[vip];
	if (b->vip_hops[vip] == 0)
		b->vip_hops[vip] =
			resources_add_vip_hop(b, text_or(v->address, v->id), vip, v->resource) + 1;
	return b->vip_hops[vip] - 1;
}

uint32_t path_add_vip_resource(struct path_builder *b, size_t resource)
{
	return resources_add_vip_hop(b, b->pacemaker->resources[resource].id, CLUSTER_NONE,
				     resource);
}

/* Whether a constraint gives a VIP a reason to run on a replica of a clone. */
static bool resources_allows_replica(const struct path_builder *b, const struct cib_constraint *c,
				     const char *vip, size_t clone)
{
	/* A rule on node attributes, such as pgsql-status, may select the replicas. */
	if (c->kind == CIB_LOCATION)
		return same_text(c->resource, vip) && c->rule_count > 0 && c->node == NULL;
	if (c->kind != CIB_COLOCATION || c->resource == NULL)
		return false;
	if (same_text(c->resource, vip))
		return value_score(c->score) < 0 || !value_is_promoted(c->with_role);
	if (!same_text(c->with, vip) || value_score(c->score) <= 0)
		return false;
	/* It is the address of an application that follows it, and that uses the database from any node. */
	const size_t follower = cluster_resource_first(b->cluster, c->resource);
	return follower != CLUSTER_NONE && pcmk_unit(b->pacemaker, follower) != clone &&
	       !cib_is_address_agent(b->pacemaker->resources[follower].agent);
}

static bool resources_may_be_on_replica(const struct path_builder *b, size_t vip_resource,
					size_t clone)
{
	const struct cib *cib = b->cluster->cib;
	const char *vip = b->pacemaker->resources[vip_resource].id;
	for (size_t i = 0; i < cib->constraint_count; i++) {
		if (resources_allows_replica(b, &cib->constraints[i], vip, clone))
			return true;
	}
	return false;
}

/* The promotable clone whose primary a VIP is meant for, or CLUSTER_NONE: it starts after the promotion, and no colocation
 * places it. In a group it may belong to an application that uses the database from any node. */
static size_t resources_find_primary(const struct path_builder *b, size_t vip_resource)
{
	size_t clone = CLUSTER_NONE;
	if (b->pacemaker->resources[vip_resource].parent >= 0)
		return CLUSTER_NONE;
	for (const struct hard_constraint *constraint = NULL;
	     (constraint = resources_next_constraint(b, vip_resource, constraint)) != NULL;) {
		if (!constraint->order)
			return CLUSTER_NONE;
		if (constraint->role == PCMK_ROLE_PROMOTED && constraint->with_count == 1)
			clone = cluster_resource_first(b->cluster, constraint->with[0]);
	}
	return clone == CLUSTER_NONE ? clone : pcmk_unit(b->pacemaker, clone);
}

/* The promotable clone whose replicas follow the primary at this address, as PostgreSQL's do; or CLUSTER_NONE. */
static size_t resources_find_replicated(const struct path_builder *b, const char *address)
{
	const size_t at = map_get(&b->replicated, address);
	return at == MAP_NONE ? CLUSTER_NONE : b->cluster->applications[at].unit;
}

/* A VIP on a replica accepts connections, and every write fails. */
static void resources_check_primary(struct path_builder *b, uint32_t vip, size_t vip_resource)
{
	const size_t replicated = resources_find_replicated(b, path_hop(b->path, vip)->name);
	const size_t clone =
		replicated != CLUSTER_NONE ? replicated : resources_find_primary(b, vip_resource);
	const char *node = path_node_name(b->path, vip);
	if (clone != CLUSTER_NONE && node != NULL &&
	    placement_role(b->cluster, clone, NULL) == PCMK_ROLE_PROMOTED &&
	    placement_role(b->cluster, clone, node) == PCMK_ROLE_UNPROMOTED &&
	    (clone == replicated || !resources_may_be_on_replica(b, vip_resource, clone))) {
		path_hop(b->path, vip)->fault = FAULT_WRONG_NODE;
		path_need(b->path, vip, LINK_CAUSE, path_add_resource(b, clone));
	}
}

void path_add_direct_service(struct path_builder *b, size_t vip)
{
	const size_t resource = b->cluster->vips[vip].resource;
	if (resource == CLUSTER_NONE || b->pacemaker == NULL)
		return;
	const size_t whole = pacemaker_top(b->pacemaker, resource);
	/* A group with several VIPs is one service that needs them all. A backend of its name is in front of it. */
	const char *name = b->pacemaker->resources[whole].id;
	const uint32_t known = path_service(b->path, name);
	if (known != PATH_NONE) {
		if (path_hop(b->path, known)->at == PATH_NONE)
			path_need(b->path, known, LINK_ALL, path_add_vip(b, vip));
		return;
	}
	const uint32_t service = path_add(b->path, HOP_SERVICE, name, CLUSTER_NONE, CLUSTER_NONE);
	const uint32_t address = path_add_vip(b, vip);
	path_need(b->path, service, LINK_ALL, address);
	if (whole != resource)
		path_need(b->path, service, LINK_ALL, path_add_resource(b, whole));
	resources_link_constraints(b, service, LINK_ALL, whole);
	resources_check_primary(b, address, resource);
}

static void resources_link_follower(struct path_builder *b, size_t resource,
				    const struct hard_constraint *constraint)
{
	if (constraint->apart || constraint->order || constraint->with_count != 1)
		return;
	const uint32_t service = path_service(b->path, constraint->with[0]);
	if (service == PATH_NONE || path_hop(b->path, service)->at != PATH_NONE)
		return;
	const struct profile *profile = profile_of_agent(b->pacemaker->resources[resource].agent);
	if (profile != NULL && profile->programs != NULL)
		path_need(b->path, service, LINK_ALL, path_add_resource(b, resource));
}

void path_link_followers(struct path_builder *b)
{
	if (b->pacemaker == NULL || b->cluster->vip_count == 0 ||
	    b->cluster->hard_constraints_of.used == 0)
		return;
	for (size_t i = 0; i < b->pacemaker->resource_count;
	     i = pcmk_subtree_end(b->pacemaker, i)) {
		for (const struct hard_constraint *constraint = NULL;
		     (constraint = resources_next_constraint(b, i, constraint)) != NULL;)
			resources_link_follower(b, i, constraint);
	}
}
