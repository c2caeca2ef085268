/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds each daemon fault to the service path, and links the hops that depend on that daemon. */

#include "base/arena.h"
#include "diagnosis/path/builder.h"
#include "diagnosis/path/daemon_faults.h"

struct daemon_fault_hops {
	struct path_builder *builder;
	struct vec serving_roles;
	size_t *hit; /* per cluster.services: how many of its active servers fail */
	bool *is_hit; /* per cluster.proxies */
};

static void daemon_fault_hops_link_resource(struct path_builder *b, const struct daemon_fault *a,
					    bool is_whole)
{
	if (a->leaf == CLUSTER_NONE || !a->hits_clients)
		return;
	const uint32_t resource = b->resource_hops[pcmk_unit(b->pacemaker, a->leaf)] - 1;
	if (resource != PATH_NONE &&
	    (is_whole || path_hop(b->path, resource)->node == a->datastore.host->node))
		path_need(b->path, resource, LINK_ALL, a->hop);
}

/* Returns whether this was the last active server of its backend that worked. */
static bool daemon_fault_hops_count_hit(struct daemon_fault_hops *all, size_t row)
{
	const struct cluster *c = all->builder->cluster;
	const size_t service = c->proxies[row].service - 1;
	size_t active = 0;
	if (all->is_hit[row] || !serving_roles_is_active(&c->proxies[row]))
		return false;
	all->is_hit[row] = true;
	SERVICE_FOREACH_SERVER (server, c, &c->services[service])
		active += serving_roles_is_active(server);
	return ++all->hit[service] == active;
}

static void daemon_fault_hops_link_server(struct daemon_fault_hops *all,
					  const struct daemon_fault *a, size_t row)
{
	struct path *path = all->builder->path;
	const struct cluster_proxy *server = &path->cluster->proxies[row];
	const struct cluster_service *s = &path->cluster->services[server->service - 1];
	const uint32_t backend = path_backend(path, server->service - 1);
	const uint32_t hop = path_server(path, row);
	const bool is_declining = serving_roles_is_declining(server);
	if (hop == PATH_NONE || (!is_declining && !hap_gets_clients(server->row)) ||
	    (s->purpose == PURPOSE_REPLICAS && daemon_faults_has(a, DAEMON_FAULT_HITS_WRITERS)))
		return;
	path_need(path, hop, a->hits_clients && !is_declining ? LINK_ALL : LINK_CAUSE, a->hop);
	if (!a->hits_clients)
		return;
	if (is_declining && path_has_fault(path, backend, FAULT_DOWN)) {
		/* The health check has turned a delay into an outage. */
		if (!path_is_observed_down(path, a->hop))
			path_hop(path, a->hop)->fault = FAULT_NO_WRITES;
		path_need(path, backend, LINK_CAUSE, a->hop);
		daemon_fault_hops_link_resource(all->builder, a, true);
	} else if (daemon_fault_hops_count_hit(all, row)) {
		/* Its backups are no help while the checks pass. */
		path_need(path, backend, LINK_ALL, a->hop);
	}
}

static void daemon_fault_hops_add(struct daemon_fault_hops *all, const struct serving_role *role,
				  struct daemon_fault *a)
{
	struct path *path = all->builder->path;
	const bool spreads = daemon_faults_has(a, DAEMON_FAULT_HITS_ALL_MEMBERS);
	a->hop =
		path_add(path, HOP_UNIT, daemon_faults_name(a), a->server, a->datastore.host->node);
	path_hop(path, a->hop)->fault = a->kind->fault;
	/* Unlike a session's lock, these hold up every write. */
	if (a->is_grave &&
	    (a->kind->reason == REASON_FLOW_CONTROL || a->kind->reason == REASON_DONOR))
		path_hop(path, a->hop)->fault = FAULT_NO_WRITES;
	path_hop(path, a->hop)->suspected = role->is_inferred;
	if (a->kind->fault == FAULT_NONE)
		return;
	daemon_fault_hops_link_resource(all->builder, a, spreads);
	VEC_FOREACH (const struct serving_role, peer, &all->serving_roles) {
		if (peer != role &&
		    !(spreads && serving_roles_are_peers(path->cluster, role, peer)))
			continue;
		VEC_FOREACH (const size_t, row, &peer->servers)
			daemon_fault_hops_link_server(all, a, *row);
		VEC_FOREACH (const uint32_t, service, &peer->callers) {
			const struct path_link *last =
				path_link_at(path, path_hop(path, *service)->last_link);
			if (a->hits_clients && (last == NULL || last->to != a->hop))
				path_need_probably(path, *service, LINK_CAUSE, a->hop);
		}
	}
}

void path_link_daemon_faults(struct path_builder *b)
{
	struct daemon_fault_hops all = { .builder = b, .serving_roles = serving_roles_find(b) };
	struct vec *faults = &b->path->daemon_faults;
	if (all.serving_roles.count == 0)
		return;
	all.hit = arena_array(b->scratch, b->cluster->service_count, sizeof(*all.hit));
	all.is_hit = arena_array(b->scratch, b->cluster->proxy_count, sizeof(*all.is_hit));
	VEC_FOREACH (const struct serving_role, role, &all.serving_roles) {
		const size_t first = faults->count;
		daemon_faults_find(b->cluster, &all.serving_roles, role, faults);
		for (size_t i = first; i < faults->count; i++)
			daemon_fault_hops_add(&all, role, (struct daemon_fault *)faults->items + i);
	}
	serving_roles_done(&all.serving_roles);
}
