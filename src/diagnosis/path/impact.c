/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Computes which services and VIPs clients have lost, from the solved service path. */

#include "diagnosis/path/impact.h"

#include "base/arena.h"
#include "base/same.h"
#include "diagnosis/path/needs.h"
#include "model/cib.h"
#include "model/visibility.h"

void path_impact_add_name(struct arena *arena, struct impact_list *list, const char *name)
{
	list->items = arena_grow(arena, list->items, list->count, &list->cap, sizeof(name));
	list->items[list->count++] = name;
}

struct names path_impact_names(const struct impact_list *list)
{
	return (struct names){ list->items, list->count };
}

/* The address that a resource provides, or its id if the CIB was not read. NULL: it is no VIP. */
static const char *path_impact_address(const struct path *path, const struct hop *hop)
{
	const struct cluster_resource *r = &path->cluster->resources[hop->at];
	/* A cloned VIP has its address on the instances. */
	if (r->pcmk->kind == PCMK_CLONE &&
	    pcmk_subtree_end(path->cluster->pacemaker, hop->at) > hop->at + 1)
		r++;
	if (r->pcmk->orphaned == TRI_TRUE)
		return NULL;
	if (r->cib != NULL && r->cib->address != NULL)
		return r->cib->address;
	return cib_is_address_agent(r->pcmk->agent) ? hop->name : NULL;
}

struct names path_impact_down_vips(const struct path *path, struct arena *arena)
{
	struct impact_list down = { 0 };
	struct map seen = { 0 };
	/* An address may stay on its node although its resource is down, or have a second resource. */
	VEC_FOREACH (const uint32_t, vip, &path->vips) {
		if (path_hop(path, *vip)->state == HOP_OK || path_is_stray(path, *vip))
			map_add(&seen, path_hop(path, *vip)->name, 0);
	}
	VEC_FOREACH (const uint32_t, resource, &path->down_resources) {
		const struct hop *hop = path_hop(path, *resource);
		const char *address = hop->suspected ? NULL : path_impact_address(path, hop);
		if (address != NULL && map_add(&seen, address, 0))
			path_impact_add_name(arena, &down, address);
	}
	map_done(&seen);
	return path_impact_names(&down);
}

bool path_impact_do_all_run(const struct path *path)
{
	const struct pacemaker *pacemaker = path->cluster->pacemaker;
	VEC_FOREACH (const uint32_t, resource, &path->down_resources) {
		const size_t leaf = pcmk_subtree_end(pacemaker, path_hop(path, *resource)->at) - 1;
		const struct pcmk_resource *r = &pacemaker->resources[leaf];
		/* A started fence device also works while its node is lost. */
		const bool can_fence = pacemaker_is_fence_device(r) && pcmk_is_running(r);
		if (!can_fence && !pcmk_is_kept_stopped(pacemaker, leaf))
			return false;
	}
	return path->knows_resources && path->moving_resources.count == 0;
}

const char *path_impact_shared_name(const struct path *path, const char *name)
{
	const uint32_t service = path_service(path, name);
	if (service == PATH_NONE || path_hop(path, service)->at == PATH_NONE)
		return name;
	return path->cluster->services[path_hop(path, service)->at].shared_name;
}

bool path_impact_is_duplicate(const struct path *path, uint32_t service)
{
	const char *name = path_hop(path, service)->name;
	const char *shared = path_impact_shared_name(path, name);
	return !same_text(name, shared) && path_service(path, shared) != PATH_NONE;
}

struct names path_impact_down_entries(const struct path *path, struct arena *arena)
{
	struct impact_list down = { 0 };
	struct map seen = { 0 };
	VEC_FOREACH (const uint32_t, service, &path->services) {
		PATH_FOREACH_LINK (route, path, *service) {
			const uint32_t vip = path_needed(path, route->to, HOP_VIP);
			if (path_is_down(path, vip) && map_add(&seen, path_hop(path, vip)->name, 0))
				path_impact_add_name(arena, &down, path_hop(path, vip)->name);
		}
	}
	map_done(&seen);
	return path_impact_names(&down);
}

/* The hop in front of its backend at which the path of a service is broken, or PATH_NONE. */
static uint32_t path_impact_find_break(const struct path *path, uint32_t service)
{
	const uint32_t route = path_hop(path, service)->via;
	if (route == PATH_NONE || path_hop(path, route)->kind != HOP_ROUTE ||
	    path_hop(path, route)->state != HOP_DOWN)
		return PATH_NONE;
	const uint32_t hop = path_hop(path, route)->via;
	const struct hop *broken = path_hop(path, hop);
	return broken->kind != HOP_BACKEND || broken->fault == FAULT_MISSING ? hop : PATH_NONE;
}

enum reach path_impact_reach(const struct path *path, uint32_t service,
			     const struct names *down_vips)
{
	const uint32_t route = path_needed(path, service, HOP_ROUTE);
	/* Without quorum, other nodes may run what is stopped here. */
	if (route == PATH_NONE || cluster_lacks_quorum(path->cluster))
		return REACH_WELL;
	const struct hop *hop = path_hop(path, service);
	if (path_hop(path, hop->root)->fault == FAULT_FULL && hop->state == HOP_DOWN)
		return path_failed_need(path, service) == PATH_NONE ? REACH_FULL : REACH_WELL;
	if (path_impact_find_break(path, service) != PATH_NONE)
		return path_is_surely_down(hop) ? REACH_NONE : REACH_UNSURE;
	/* If no VIP is known to lead to a HAProxy on a node, any may. */
	if (down_vips->count > 0 && path_needed(path, route, HOP_VIP) == PATH_NONE &&
	    path_hop(path, route)->node != PATH_NONE)
		return REACH_UNSURE;
	return REACH_WELL;
}

struct impact path_impact_find_unreachable(const struct path *path, const struct names *down_vips,
					   struct arena *arena, uint32_t *broken)
{
	struct impact_list sure = { 0 };
	struct impact_list unsure = { 0 };
	size_t all = 0;
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct hop *hop = path_hop(path, *service);
		const enum reach reach = path_impact_reach(path, *service, down_vips);
		if (path_impact_is_duplicate(path, *service))
			continue;
		all += hop->at != PATH_NONE;
		if (reach == REACH_WELL)
			continue;
		if (sure.count == 0 && (reach >= REACH_FULL || unsure.count == 0))
			*broken = path_impact_find_break(path, *service);
		path_impact_add_name(arena, reach >= REACH_FULL ? &sure : &unsure, hop->name);
	}
	const struct names hit =
		sure.count > 0 ? path_impact_names(&sure) : path_impact_names(&unsure);
	return (struct impact){ .hit = hit,
				.hits_all = hit.count == all,
				.certainty = sure.count > 0 ? IMPACT_CERTAIN : IMPACT_POSSIBLE };
}

struct impact path_impact_of_partition(const struct path *path)
{
	struct impact impact = { .node = path->partition.here, .others = path->partition.unseen };
	if (path->partition.yields)
		impact.kind = path->cluster->counts.resources.running > 0
				      ? IMPACT_PARTITION_STOPPING
				      : IMPACT_PARTITION_STOPPED;
	else if (impact.others.count > 0)
		impact.kind = IMPACT_PARTITIONED;
	return impact;
}

struct impact path_impact_of_needs(const struct path *path, struct arena *arena)
{
	struct impact impact = { .certainty = IMPACT_CERTAIN };
	struct impact_list hit = { 0 };
	uint32_t first = PATH_NONE;
	bool is_counted = false;
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const uint32_t need = path_failed_need(path, *service);
		if (!path_is_down(path, need) || (first != PATH_NONE && need != first) ||
		    path_impact_is_duplicate(path, *service))
			continue;
		first = need;
		path_impact_add_name(arena, &hit, path_hop(path, *service)->name);
		if (path_hop(path, *service)->probable)
			impact.certainty = IMPACT_LIKELY;
		is_counted |= path_impact_is_counted(path_hop(path, *service));
	}
	if (is_counted)
		impact.certainty = IMPACT_CERTAIN;
	if (first == PATH_NONE)
		return impact;
	const uint32_t root = path_root_cause(path, first);
	impact.kind = IMPACT_DEPENDENTS;
	impact.hit = path_impact_names(&hit);
	impact.cause = (struct statement){ .name = path_hop(path, first)->name,
					   .verb = VERB_IS,
					   .state = "down" };
	if (path_hop(path, root)->kind == HOP_RESOURCE ||
	    path_has_fault(path, root, FAULT_NO_WRITES))
		impact.cause = path_statement(path, root);
	impact.cause.location = NULL;
	return impact;
}

bool path_impact_is_unchecked_and_gone(const struct cluster *cluster,
				       const struct cluster_proxy *server)
{
	if (server->row->state != HAP_STATE_NO_CHECK || server->spare ||
	    server->node == CLUSTER_NONE)
		return false;
	const struct cluster_node *node = &cluster->nodes[server->node];
	const bool is_member = node->coro != NULL && node->coro->member == TRI_TRUE;
	return pacemaker_node_is_offline(node->pcmk) && !is_member && node->servers_up == 0;
}

/* Notes the nodes of a backend's unchecked servers in the impact. Returns whether it has any. */
static bool path_impact_note_unchecked(const struct path *path, uint32_t backend,
				       struct impact *impact)
{
	bool found = false;
	if (backend == PATH_NONE || path_hop(path, backend)->state != HOP_DEGRADED)
		return false;
	PATH_FOREACH_LINK (link, path, backend) {
		if (path_hop(path, link->to)->fault != FAULT_UNCHECKED)
			continue;
		const char *node = path_node_name(path, link->to);
		impact->node = impact->kind == IMPACT_UNKNOWN || impact->node == node ? node : NULL;
		impact->kind = IMPACT_UNCHECKED;
		found = true;
	}
	return found;
}

struct impact path_impact_of_unchecked(const struct path *path, struct arena *arena)
{
	struct impact impact = { .kind = IMPACT_UNKNOWN };
	struct impact_list hit = { 0 };
	VEC_FOREACH (const uint32_t, service, &path->services) {
		if (path_impact_is_duplicate(path, *service))
			continue;
		PATH_FOREACH_LINK (route, path, *service) {
			if (path_impact_note_unchecked(
				    path, path_needed(path, route->to, HOP_BACKEND), &impact)) {
				path_impact_add_name(arena, &hit, path_hop(path, *service)->name);
				break;
			}
		}
	}
	impact.hit = path_impact_names(&hit);
	return impact;
}

bool path_impact_is_database_down(const struct path *path)
{
	bool is_down = false;
	bool has_others = false;
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct hop *hop = path_hop(path, *service);
		if (hop->state != HOP_DOWN)
			has_others = has_others || hop->at != PATH_NONE;
		else if (!is_down)
			is_down = path_is_database(path, *service);
	}
	return is_down && has_others;
}

uint32_t path_impact_only_vip(const struct path *path, uint32_t service)
{
	uint32_t only = PATH_NONE;
	if (service == PATH_NONE)
		return only;
	PATH_FOREACH_LINK (route, path, service) {
		const uint32_t vip = path_needed(path, route->to, HOP_VIP);
		if (vip == PATH_NONE || path_node_name(path, vip) == NULL || route->inferred ||
		    path_hop(path, route->to)->kind != HOP_ROUTE)
			continue;
		if (only != PATH_NONE)
			return PATH_NONE;
		only = vip;
	}
	return only;
}

/* Whether an operator has turned off the whole of a service without HAProxy: its group, or a VIP with nothing running behind it. */
static bool path_impact_is_off(const struct path *path, uint32_t service)
{
	const struct pacemaker *pacemaker = path->cluster->pacemaker;
	const size_t whole = cluster_resource_first(path->cluster, path_hop(path, service)->name);
	if (whole == CLUSTER_NONE || pacemaker == NULL)
		return false;
	const struct pcmk_resource *r = &pacemaker->resources[whole];
	/* The status has the target-role of a group on its members. */
	for (size_t i = whole, end = pcmk_subtree_end(pacemaker, whole); i < end; i++) {
		if (pcmk_is_leaf(&pacemaker->resources[i]) && !pcmk_is_kept_stopped(pacemaker, i))
			return false;
	}
	PATH_FOREACH_LINK (link, path, service) {
		const struct hop *behind = path_hop(path, link->to);
		if (pcmk_is_leaf(r) && behind->kind == HOP_RESOURCE && behind->state == HOP_OK &&
		    cluster_is_promotable(path->cluster, behind->at))
			return false;
	}
	return true;
}

static bool path_impact_has_failed_haproxy(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		if (snapshot->sources[i].section_kind == SECTION_HAPROXY &&
		    visibility_has_failed(&snapshot->sources[i]))
			return true;
	}
	return false;
}

bool path_impact_is_outage(const struct path *path, uint32_t index)
{
	const struct hop *hop = path_hop(path, index);
	if (!path_is_surely_down(hop) || hop->is_quiet)
		return false;
	if (hop->kind == HOP_VIP)
		return path->cluster->instance_count == 0 &&
		       path_impact_has_failed_haproxy(path->cluster->snapshot);
	return hop->at != PATH_NONE || !path_impact_is_off(path, index);
}

bool path_impact_passes(const struct path *path, uint32_t service, const char *haproxy)
{
	PATH_FOREACH_LINK (route, path, service) {
		const uint32_t hop = path_needed(path, route->to, HOP_HAPROXY);
		if (hop != PATH_NONE && same_text(path_hop(path, hop)->name, haproxy))
			return true;
	}
	return false;
}

/* Whether a test holds for one of the servers that get the clients of a service. */
static bool path_impact_has_server(const struct path *path, uint32_t service,
				   bool (*test)(const struct path *path, const struct hop *server))
{
	PATH_FOREACH_LINK (route, path, service) {
		const uint32_t backend = path_needed(path, route->to, HOP_BACKEND);
		if (backend == PATH_NONE)
			continue;
		PATH_FOREACH_LINK (link, path, backend) {
			const struct hop *hop = path_hop(path, link->to);
			if (hop->kind != HOP_SERVER || !test(path, hop))
				continue;
			const struct cluster_proxy *server = &path->cluster->proxies[hop->at];
			if (!server->spare && hap_gets_clients(server->row))
				return true;
		}
	}
	return false;
}

static bool path_impact_is_suspended(const struct path *path, const struct hop *server)
{
	return server->state == HOP_DOWN && path_has_fault(path, server->root, FAULT_SUSPENDED);
}

bool path_impact_uses_suspended(const struct path *path, uint32_t service)
{
	return path_impact_has_server(path, service, path_impact_is_suspended);
}

static bool path_impact_is_suspect(const struct path *path, const struct hop *server)
{
	const struct cluster *c = path->cluster;
	const struct pcmk_node *node =
		server->node == PATH_NONE ? NULL : c->nodes[server->node].pcmk;
	return server->state >= HOP_DEGRADED || c->proxies[server->at].failing ||
	       (pacemaker_node_is_unclean(node) && node->online == TRI_FALSE);
}

static bool path_impact_has_lost_visibility(const struct path *path, uint32_t service)
{
	PATH_FOREACH_LINK (route, path, service) {
		if (path_has_fault(path, path_needed(path, route->to, HOP_HAPROXY),
				   FAULT_UNREADABLE))
			return true;
	}
	return false;
}

bool path_impact_is_in_doubt(const struct path *path)
{
	VEC_FOREACH (const uint32_t, service, &path->services) {
		if (path_impact_has_lost_visibility(path, *service) ||
		    path_impact_has_server(path, *service, path_impact_is_suspect))
			return true;
	}
	return false;
}
