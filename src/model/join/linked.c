/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Replaces guesses from the names of backends and HAProxys with the links that the hosts have
 * reported. */

#include "base/arena.h"
#include "base/find_text.h"
#include "model/bundle.h"
#include "model/inventory/links.h"
#include "model/join/steps.h"

static void linked_mark_used(const struct link_listener *listener,
			     const struct cluster_proxy *server)
{
	for (; listener != NULL; listener = links_next_sharer(listener)) {
		struct link_listener *all = listener->owner->host->listeners;
		all[listener - all].is_used = true;
		all[listener - all].is_serving |= !cluster_is_down(server);
	}
}

static void linked_set_service(struct cluster_join *join, struct cluster_service *s)
{
	const struct cluster *c = join->cluster;
	size_t resource = CLUSTER_NONE;
	size_t guess = CLUSTER_NONE;
	bool has_several = false;
	const struct link_owner *unmanaged = NULL;
	SERVICE_FOREACH_SERVER (server, c, s) {
		const struct server_link link = links_observe_server(c, server);
		struct server_link check;
		linked_mark_used(link.listener, server);
		if (links_of_check(c, server, &check))
			linked_mark_used(check.listener, server);
		if (link.resource == CLUSTER_NONE) {
			/* A backup may be a sorry page. */
			if (link.gap == GAP_NONE && !hap_is_backup(server->row))
				unmanaged = link.owner;
		} else if (link.gap != GAP_NONE) {
			guess = link.resource;
		} else {
			has_several |= resource != CLUSTER_NONE && resource != link.resource;
			resource = link.resource;
		}
	}
	if (s->resource_basis == BASIS_DECLARED)
		return;
	if (resource == CLUSTER_NONE && s->resource == CLUSTER_NONE && unmanaged == NULL) {
		s->resource = guess;
	} else if (resource != CLUSTER_NONE || (unmanaged != NULL && s->resource != CLUSTER_NONE &&
						!links_may_run(c, s->resource, unmanaged))) {
		s->resource = has_several ? CLUSTER_NONE : resource;
		s->resource_basis = BASIS_OBSERVED;
		s->has_several_resources = has_several;
	}
}

bool join_linked_services(struct cluster_join *join)
{
	const size_t count = join->links == NULL ? 0 : join->service_count;
	for (size_t n = 0; n < JOIN_SLICE && join->cursor < count;) {
		struct cluster_service *s = &join->services[join->cursor++];
		linked_set_service(join, s);
		n += s->servers_total + 1;
	}
	return join->cursor < count;
}

/* A replica is on its host by its container. */
static size_t linked_find_placed(const struct pacemaker *pacemaker, size_t leaf)
{
	struct replica replica;
	return bundle_replica(pacemaker, leaf, &replica) ? replica.container : leaf;
}

static bool linked_is_balancer(const struct cluster_join *join, size_t leaf)
{
	for (size_t i = 0; i < join->haproxy_leaf_count; i++) {
		if (join->haproxy_leaves[i] == leaf)
			return true;
	}
	return false;
}

/* Adds a leaf, and its peers on the other nodes. */
static void linked_add_balancers(struct cluster_join *join, size_t leaf)
{
	const struct pacemaker *pacemaker = join->cluster->pacemaker;
	const size_t unit = pcmk_unit(pacemaker, leaf);
	const size_t end = pcmk_subtree_end(pacemaker, unit);
	const bool is_bundle = pacemaker->resources[unit].kind == PCMK_BUNDLE;
	for (size_t i = unit; i < end; i++) {
		const bool is_peer =
			is_bundle ? i != unit && linked_find_placed(pacemaker, i) == i
				  : join->resources[i].head == join->resources[leaf].head;
		if (!is_peer)
			continue;
		join->haproxy_leaves =
			arena_grow(join->arena, join->haproxy_leaves, join->haproxy_leaf_count,
				   &join->haproxy_leaf_cap, sizeof(*join->haproxy_leaves));
		join->haproxy_leaves[join->haproxy_leaf_count++] = (uint32_t)i;
	}
}

static void linked_set_instance(struct cluster_join *join, const char *name)
{
	struct cluster *c = join->cluster;
	const struct server_link link = links_of_instance(c, name);
	if (link.gap != GAP_NONE)
		return;
	const size_t leaf = link.leaf == CLUSTER_NONE ? CLUSTER_NONE
						      : linked_find_placed(c->pacemaker, link.leaf);
	const bool is_here =
		leaf != CLUSTER_NONE && pcmk_is_on(c->resources[leaf].pcmk, link.host->name);
	const struct cluster_instance *read = FIND_BY(c->instances, c->instance_count, name, name);
	if (read != NULL)
		join->instances[read - c->instances].resource = is_here ? leaf : CLUSTER_NONE;
	if (leaf == CLUSTER_NONE || linked_is_balancer(join, leaf))
		return;
	linked_add_balancers(join, leaf);
	c->balancers = join->haproxy_leaves;
	c->balancer_count = join->haproxy_leaf_count;
	c->mentions_haproxy = true;
}

bool join_linked_instances(struct cluster_join *join)
{
	const struct snapshot *snapshot = join->cluster->snapshot;
	if (join->links == NULL || join->cursor == snapshot->source_count)
		return false;
	const char *instance = snapshot->sources[join->cursor++].instance;
	if (instance != NULL)
		linked_set_instance(join, instance);
	return true;
}
