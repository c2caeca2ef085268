/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the services, and the routes by which clients reach each of them. */

#include "diagnosis/path/build.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/mem.h"
#include "base/slices.h"
#include "base/text.h"
#include "diagnosis/path/builder.h"
#include "diagnosis/path/callers.h"
#include "diagnosis/path/vip_uses.h"
#include "model/inventory/vips.h"
#include "model/names.h"
#include "model/network/network.h"
#include "model/placement/placement.h"
#include "model/profile_names.h"
#include "model/visibility.h"

/* Without Pacemaker's current view of the cluster, nobody knows where its VIPs are. */
static const struct pacemaker *build_current_status(const struct cluster *c)
{
	/* Without these, a cluster that is starting looks like one in which everything has failed. */
	if (c->pacemaker != NULL && !c->pacemaker->is_text &&
	    pacemaker_omits(c->pacemaker, PCMK_OMITS_QUORUM | PCMK_OMITS_NODES))
		return NULL;
	for (size_t i = 0; c->pacemaker != NULL && i < c->snapshot->source_count; i++) {
		const struct snapshot_source *source = &c->snapshot->sources[i];
		if (snapshot_source_has(source, SECTION_PACEMAKER))
			return visibility_has_failed(source) || pcmk_is_starting(c->pacemaker)
				       ? NULL
				       : c->pacemaker;
	}
	return NULL;
}

/* Without the CIB: if Pacemaker runs HAProxy and a single VIP, they belong together. */
static void build_guess_entry(struct path_builder *b)
{
	const struct pacemaker *pacemaker = b->pacemaker;
	size_t only = CLUSTER_NONE;
	for (size_t i = 0; i < pacemaker->resource_count; i++) {
		if (!cib_is_address_agent(pacemaker->resources[i].agent))
			continue;
		if (only != CLUSTER_NONE)
			return;
		only = i;
	}
	if (only != CLUSTER_NONE)
		path_add_entry(b, path_add_vip_resource(b, only), true);
}

/* Whether the kernels of all nodes show that no VIP leads to HAProxy. That needs no Pacemaker. */
static bool build_are_entries_unheld(const struct cluster *c)
{
	if (!network_of(c)->has_all_nodes)
		return false;
	for (size_t i = 0; i < c->vip_count; i++) {
		if (!placement_leads_to_haproxy(c, &c->vips[i]))
			continue;
		const struct network_vip *seen =
			c->vips[i].address == NULL ? NULL : network_find_vip(c, c->vips[i].address);
		if (seen == NULL || seen->holding != HOLDING_NONE)
			return false;
	}
	return true;
}

static void build_find_entries(struct path_builder *b)
{
	const struct cluster *c = b->cluster;
	const bool are_unheld = b->pacemaker == NULL && build_are_entries_unheld(c);
	if (c->cib == NULL && b->pacemaker != NULL && c->balancer_count > 0)
		build_guess_entry(b);
	for (size_t i = 0; i < c->vip_count; i++) {
		const struct cluster_vip *vip = &c->vips[i];
		char key[ADDRESS_KEY_SIZE];
		if ((vip->resource != CLUSTER_NONE && b->pacemaker == NULL && !are_unheld) ||
		    !placement_leads_to_haproxy(c, vip))
			continue;
		b->is_entry[i] = true;
		if (address_key(vip->address, key) &&
		    !map_add(&b->entry_keys, arena_strdup(b->scratch, key), b->path->entries.count))
			continue;
		const uint32_t hop = path_add_vip(b, i);
		if (are_unheld)
			path_hop(b->path, hop)->fault = FAULT_UNHELD;
		path_add_entry(b, hop, false);
	}
}

/* The key of the address that a frontend or listener is bound to. False: it reports none, or a wildcard. */
static bool build_bound_key(const struct hap_row *row, char key[static ADDRESS_KEY_SIZE])
{
	char host[NAMES_MAX];
	return address_host(row->texts[HAP_ADDR], host, sizeof(host)) &&
	       !text_is_choice("0.0.0.0|::", host) && address_key(host, key);
}

/* The row behind a frontend's listeners, which follow it. */
static size_t build_listeners_end(const struct cluster *c, size_t frontend)
{
	size_t end = frontend + 1;
	while (end < c->proxy_count && c->proxies[end].row->type == HAP_LISTENER)
		end++;
	return end;
}

static bool build_is_bound(const struct cluster *c, size_t frontend)
{
	char key[ADDRESS_KEY_SIZE];
	const size_t end = build_listeners_end(c, frontend);
	if (path_find_binds(c, frontend) != NULL)
		return true;
	for (size_t i = frontend + 1; i < end; i++) {
		if (!build_bound_key(c->proxies[i].row, key))
			return false;
	}
	return end > frontend + 1 || build_bound_key(c->proxies[frontend].row, key);
}

/* The frontends of one HAProxy. The statistics do not say which backends they use. */
struct frontends {
	struct map named; /* rows by their own name, as in a section "listen" */
	struct map defaults; /* rows by their default_backend; SEVERAL if it has more than one */
	size_t sole; /* the only one without a backend of its name, or CLUSTER_NONE, or SEVERAL */
};

#define SEVERAL (CLUSTER_NONE - 1)

/* `backends`: the names of those that this HAProxy has. */
static void build_note_frontend(struct frontends *all, const struct cluster *c, size_t row,
				const struct map *backends)
{
	const struct hap_row *frontend = c->proxies[row].row;
	const bool is_named = map_get(backends, frontend->proxy) != MAP_NONE;
	map_add(&all->named, frontend->proxy, row);
	if (is_named)
		return;
	const struct network_proxy *conf =
		network_find_proxy(c, c->proxies[row].instance, frontend->proxy);
	if (conf != NULL && conf->backend != NULL && !map_add(&all->defaults, conf->backend, row))
		map_set(&all->defaults, conf->backend, SEVERAL);
	if (!profile_names_is_stats(frontend->proxy))
		all->sole = all->sole == CLUSTER_NONE ? row : SEVERAL;
}

static size_t build_find_frontend(const struct frontends *all, const char *backend)
{
	size_t row = map_get(&all->named, backend);
	if (row == MAP_NONE)
		row = map_get(&all->defaults, backend);
	if (row == MAP_NONE)
		row = all->sole;
	return row == SEVERAL ? CLUSTER_NONE : row;
}

/* Finds the frontend of each backend of one HAProxy. `service` and `row` are its first ones, and advance to those of the next. */
static void build_match_frontends(struct path_builder *b, size_t instance, size_t *service,
				  size_t *row)
{
	const struct cluster *c = b->cluster;
	const char *name = c->instances[instance].name;
	struct frontends frontends = { .sole = CLUSTER_NONE };
	struct map backends = { 0 };
	size_t end = *service;
	for (; end < c->service_count && c->services[end].instance == name; end++)
		map_add(&backends, c->services[end].backend, end);
	for (; *row < c->proxy_count && c->proxies[*row].instance == name; ++*row) {
		/* The first test skips the servers without a cache miss for each row. */
		if (c->proxies[*row].service == 0 && c->proxies[*row].row->type == HAP_FRONTEND)
			build_note_frontend(&frontends, c, *row, &backends);
	}
	for (; *service < end; ++*service) {
		struct path_copy *copy = &b->copies[*service];
		copy->instance = instance;
		copy->frontend = build_find_frontend(&frontends, c->services[*service].backend);
		copy->is_bound =
			copy->frontend != CLUSTER_NONE && build_is_bound(c, copy->frontend);
	}
	map_done(&backends);
	map_done(&frontends.named);
	map_done(&frontends.defaults);
}

static void build_find_copies(struct path_builder *b)
{
	const struct cluster *c = b->cluster;
	struct map last = { 0 };
	struct map names = { 0 };
	for (size_t i = 0, service = 0, row = 0; i < c->instance_count; i++)
		build_match_frontends(b, i, &service, &row);
	for (size_t i = 0; i < c->service_count; i++) {
		b->copies[i].next = CLUSTER_NONE;
		b->copies[i].first = i;
		if (c->instance_count == 1)
			continue;
		const size_t before = map_get(&last, c->services[i].shared_name);
		b->copies[i].follows = !map_add(&names, c->services[i].backend, i);
		if (before != MAP_NONE) {
			b->copies[before].next = i;
			b->copies[i].first = b->copies[before].first;
		}
		map_set(&last, c->services[i].shared_name, i);
	}
	map_done(&names);
	map_done(&last);
}

static void build_find_carried(struct path_builder *b)
{
	const struct cluster *c = b->cluster;
	const struct path_entry *entries = b->path->entries.items;
	if (c->links == NULL)
		return;
	b->carried = arena_array(b->scratch, b->path->entries.count, sizeof(*b->carried));
	for (size_t i = 0; i < b->path->entries.count; i++) {
		const char *address = path_hop(b->path, entries[i].vip)->name;
		const uint32_t resource = path_needed(b->path, entries[i].vip, HOP_RESOURCE);
		/* A wildcard does not prove that a VIP which was disabled still has clients. */
		if (path_has_fault(b->path, resource, FAULT_DISABLED) &&
		    !vips_has(c, address, VIP_BOUND))
			continue;
		const struct vip_services all = vips_find_services(c, address, b->scratch);
		for (size_t k = 0; k < all.count; k++) {
			if (all.items[k].is_certain && all.items[k].service != CLUSTER_NONE)
				map_add(&b->carried[i],
					c->services[all.items[k].service].shared_name, 0);
		}
		map_give(&b->carried[i], b->scratch);
	}
}

static void build_find_replicated(struct path_builder *b)
{
	const struct cluster *c = b->cluster;
	for (size_t i = 0; i < c->application_count; i++) {
		const char *address = c->applications[i].primary_address;
		if (address != NULL)
			map_add(&b->replicated, address, i);
	}
}

static struct path_builder *build_begin(const struct cluster *cluster,
					const struct pacemaker *status)
{
	struct path_builder *b = xcalloc(1, sizeof(*b));
	struct arena *scratch = arena_new();
	*b = (struct path_builder){
		.path = path_new(cluster),
		.cluster = cluster,
		.scratch = scratch,
		.pacemaker = status,
		.node_hops = arena_array(scratch, cluster->node_count, sizeof(uint32_t)),
		.resource_hops = arena_array(scratch, cluster->resource_count, sizeof(uint32_t)),
		.vip_hops = arena_array(scratch, cluster->vip_count, sizeof(uint32_t)),
		.holder_hops = arena_array(scratch, cluster->node_count, sizeof(uint32_t)),
		.lacks_backend = arena_array(scratch, cluster->node_count, sizeof(bool)),
		.instance_hops = arena_array(scratch, cluster->instance_count, sizeof(uint32_t)),
	};
	b->path->knows_resources = b->pacemaker != NULL && cluster->resource_count > 0;
	b->path->server_hops = xcalloc(cluster->proxy_count + 1, sizeof(uint32_t));
	b->path->backend_hops = xcalloc(cluster->service_count + 1, sizeof(uint32_t));
	b->copies = arena_array(scratch, cluster->service_count, sizeof(*b->copies));
	b->is_entry = arena_array(scratch, cluster->vip_count, sizeof(*b->is_entry));
	path_find_balancers(b);
	build_find_entries(b);
	path_add_network_entries(b);
	VEC_FOREACH (struct path_entry, entry, &b->path->entries) {
		const uint32_t node = path_hop(b->path, entry->vip)->node;
		if (node != PATH_NONE)
			entry->haproxy = path_add_holder(b, node);
	}
	build_find_copies(b);
	build_find_carried(b);
	build_find_replicated(b);
	return b;
}

struct path_builder *path_build_begin(const struct cluster *cluster)
{
	return build_begin(cluster, build_current_status(cluster));
}

/* Links a route to the frontend and backend of one HAProxy, unless its data is outdated. */
static void build_link_proxies(struct path_builder *b, uint32_t route, size_t service)
{
	const struct path_copy *copy = &b->copies[service];
	const size_t node = b->cluster->instances[copy->instance].node;
	if (!path_is_readable(b, copy->instance))
		return;
	if (copy->frontend != CLUSTER_NONE)
		path_need(b->path, route, LINK_ALL, path_add_frontend(b, copy->frontend, node));
	path_need(b->path, route, LINK_ALL, path_add_backend(b, service, node));
}

/* The HAProxys of a cluster check the same servers. So if the one in use is not read, another one stands in for it. */
static void build_link_stand_in(struct path_builder *b, uint32_t route, size_t first)
{
	size_t best = CLUSTER_NONE;
	for (size_t i = first; i != CLUSTER_NONE; i = b->copies[i].next) {
		if (path_is_readable(b, b->copies[i].instance) &&
		    (best == CLUSTER_NONE ||
		     b->cluster->services[i].servers_up > b->cluster->services[best].servers_up))
			best = i;
	}
	if (best == CLUSTER_NONE)
		return;
	const size_t node = b->cluster->instances[b->copies[best].instance].node;
	path_need_probably(b->path, route, LINK_ALL, path_add_backend(b, best, node));
}

/* The copy of a backend in a HAProxy on this node, or CLUSTER_NONE. */
static size_t build_find_copy(const struct path_builder *b, size_t first, size_t node)
{
	size_t i = first;
	while (i != CLUSTER_NONE && b->cluster->instances[b->copies[i].instance].node != node)
		i = b->copies[i].next;
	return i;
}

static size_t build_count_copies(const struct path_builder *b, size_t first)
{
	size_t copies = 0;
	for (size_t i = first; i != CLUSTER_NONE; i = b->copies[i].next)
		copies += b->cluster->instances[b->copies[i].instance].node != CLUSTER_NONE;
	return copies;
}

/* Whether a backend may be meant for the clients of its own node only: one HAProxy has it, and nothing binds it to a VIP. */
static bool build_may_be_local(const struct path_builder *b, size_t first)
{
	return !b->copies[first].is_bound && build_count_copies(b, first) == 1;
}

/* Whether a backend is known only from data that is older than the holder's configuration. */
static bool build_may_be_removed(const struct path_builder *b, size_t first, size_t holder)
{
	for (size_t i = first; i != CLUSTER_NONE; i = b->copies[i].next) {
		if (!path_may_have_reloaded(b, b->copies[i].instance, holder))
			return false;
	}
	return true;
}

/* Returns the route; the caller links the service to it. */
static uint32_t build_add_vip_route(struct path_builder *b, uint32_t service,
				    const struct path_entry *entry)
{
	const size_t first = b->copies[path_hop(b->path, service)->at].first;
	const char *name = path_hop(b->path, service)->name;
	const uint32_t holder = path_hop(b->path, entry->vip)->node;
	const size_t node = holder == PATH_NONE ? CLUSTER_NONE : holder;
	const size_t copy = node == CLUSTER_NONE ? CLUSTER_NONE : build_find_copy(b, first, node);
	const uint32_t route = path_add(b->path, HOP_ROUTE, name, copy, node);
	path_need(b->path, route, LINK_ALL, entry->vip);
	if (node == CLUSTER_NONE) {
		build_link_stand_in(b, route, first);
		return route;
	}
	const size_t instance = b->balancers[node].instance;
	const bool is_read = instance != CLUSTER_NONE && path_is_readable(b, instance);
	/* Only the HAProxys that had the backend can tell whether the service still exists. */
	if (is_read && copy == CLUSTER_NONE && build_may_be_removed(b, first, instance)) {
		path_need(b->path, route, LINK_ALL,
			  path_add_instance(b, b->copies[first].instance));
		return route;
	}
	path_need(b->path, route, LINK_ALL, entry->haproxy);
	/* Until the hosts have reported, the holder may have the backend under another name. */
	if (!is_read || (copy == CLUSTER_NONE && b->cluster->snapshot->awaits_hosts)) {
		build_link_stand_in(b, route, first);
	} else if (copy != CLUSTER_NONE) {
		build_link_proxies(b, route, copy);
	} else {
		const uint32_t missing = path_add(b->path, HOP_BACKEND, name, CLUSTER_NONE, node);
		path_hop(b->path, missing)->fault = FAULT_MISSING;
		path_hop(b->path, missing)->suspected = build_may_be_local(b, first);
		path_need(b->path, route, LINK_ALL, missing);
		b->lacks_backend[node] = true;
	}
	return route;
}

/* Adds a route for each VIP that a frontend is bound to. Each one is needed: its clients do not know the others. */
static void build_add_bound_routes(struct path_builder *b, uint32_t service, size_t frontend)
{
	const struct cluster *c = b->cluster;
	const struct path_entry *entries = b->path->entries.items;
	const size_t end = build_listeners_end(c, frontend);
	size_t last = MAP_NONE; /* one address often has two ports */
	const struct network_proxy *conf = path_find_binds(c, frontend);
	for (size_t i = 0; i < (conf != NULL ? conf->bind_count : end - frontend); i++) {
		char key[ADDRESS_KEY_SIZE];
		if (conf != NULL ? !address_key(conf->binds[i].address, key)
				 : !build_bound_key(c->proxies[frontend + i].row, key))
			continue;
		const size_t entry = map_get(&b->entry_keys, key);
		if (entry != MAP_NONE && entry != last)
			path_need(b->path, service, LINK_ALL,
				  build_add_vip_route(b, service, &entries[entry]));
		last = entry;
	}
}

/* Whether clients are using a backend on a node without a VIP. */
static bool build_is_used_directly(const struct path_builder *b, size_t service)
{
	const struct cluster *c = b->cluster;
	const int64_t *numbers = c->proxies[c->services[service].backend_row].row->numbers;
	const size_t node = c->instances[b->copies[service].instance].node;
	return node != CLUSTER_NONE && b->holder_hops[node] == 0 &&
	       (numbers[HAP_RATE] > 0 || numbers[HAP_SCUR] > 0);
}

/* Whether the VIPs of the cluster are meant to lead to a backend: at least half of the HAProxys on its nodes have it. */
static bool build_is_shared(const struct path_builder *b, size_t first)
{
	const struct cluster *c = b->cluster;
	const size_t copies = build_count_copies(b, first);
	const size_t all = c->instance_count - c->unjoined.instances;
	if (copies < all && build_may_be_local(b, first) && build_is_used_directly(b, first))
		return false;
	return copies > 0 && 2 * copies >= all;
}

static bool build_is_unused(const struct path_builder *b, size_t first)
{
	for (size_t i = first; i != CLUSTER_NONE; i = b->copies[i].next) {
		if (b->cluster->services[i].purpose != PURPOSE_UNUSED)
			return false;
	}
	return true;
}

/* The copy of a backend that tells its VIPs. A host that is silent, or whose container has
 * stopped, no longer reports its haproxy.cfg, but the others do. */
static const struct path_copy *build_find_binding(const struct path_builder *b, size_t first)
{
	const struct cluster *c = b->cluster;
	for (size_t i = first; c->network != NULL && i != CLUSTER_NONE; i = b->copies[i].next) {
		const struct network_host *host = network_find_host(c, c->services[i].instance);
		if (b->copies[i].is_bound || (host != NULL && host->facts->proxy_count > 0))
			return &b->copies[i];
	}
	return &b->copies[first];
}

/* Each VIP is needed, as for a bound frontend. False if the sockets show none. */
static bool build_add_observed_routes(struct path_builder *b, uint32_t service, size_t first)
{
	const struct path_entry *entries = b->path->entries.items;
	for (size_t i = 0; b->carried != NULL && i < b->path->entries.count; i++) {
		if (map_get(&b->carried[i], b->cluster->services[first].shared_name) != MAP_NONE)
			path_need(b->path, service, LINK_ALL,
				  build_add_vip_route(b, service, &entries[i]));
	}
	return path_hop(b->path, service)->first_link != PATH_NONE;
}

static void build_add_vip_routes(struct path_builder *b, uint32_t service, size_t first)
{
	if (build_add_observed_routes(b, service, first))
		return;
	const struct path_copy *copy = build_find_binding(b, first);
	if (copy->is_bound) {
		build_add_bound_routes(b, service, copy->frontend);
		return;
	}
	VEC_FOREACH (const struct path_entry, entry, &b->path->entries) {
		const uint32_t route = build_add_vip_route(b, service, entry);
		if (entry->inferred)
			path_need_probably(b->path, service, LINK_ANY, route);
		else
			path_need(b->path, service, LINK_ANY, route);
	}
}

/* Scripts know a service by each of its names, so each gets a hop, with the same routes. */
static void build_add_service(struct path_builder *b, size_t named)
{
	const struct cluster_service *s = &b->cluster->services[named];
	const size_t first = b->copies[named].first;
	if (b->copies[named].follows || s->servers_total == 0 || build_is_unused(b, first))
		return;
	const uint32_t service = path_add(b->path, HOP_SERVICE, s->backend, named, CLUSTER_NONE);
	if (b->path->entries.count > 0 && build_is_shared(b, first))
		build_add_vip_routes(b, service, first);

	/* Without a VIP, clients may use any HAProxy. One outside of the cluster has its own addresses in any case. */
	const bool has_vip = path_hop(b->path, service)->first_link != PATH_NONE;
	for (size_t i = first; i != CLUSTER_NONE; i = b->copies[i].next) {
		const size_t instance = b->copies[i].instance;
		const size_t node = b->cluster->instances[instance].node;
		if (has_vip && node != CLUSTER_NONE)
			continue;
		const uint32_t route = path_add(b->path, HOP_ROUTE, s->backend, i, node);
		path_need(b->path, service, LINK_ANY, route);
		path_need(b->path, route, LINK_ALL, path_add_instance(b, instance));
		build_link_proxies(b, route, i);
	}
}

/* A VIP that only sockets link to HAProxy may have other clients, and scripts know its row. */
static bool build_is_own_service(const struct path_builder *b, size_t at)
{
	const struct cluster *c = b->cluster;
	const struct cluster_vip *vip = &c->vips[at];
	if (vip->again)
		return false;
	return !b->is_entry[at] || vips_has(c, vip->address, VIP_CLAIMED) ||
	       (vip->proxy_count == 0 && !placement_is_kept_with_haproxy(c, vip));
}

void path_build_step(struct path_builder *b, struct slices *slices)
{
	const struct cluster *c = b->cluster;
	for (size_t i; slices_next(slices, c->service_count + c->vip_count, &i);) {
		const size_t vip = i - c->service_count;
		if (i < c->service_count)
			build_add_service(b, i);
		else if (build_is_own_service(b, vip))
			path_add_direct_service(b, vip);
	}
}

void path_build_watch(struct path_builder *b, size_t resource)
{
	if (b->pacemaker != NULL)
		VEC_PUSH(&b->watched, uint32_t, (uint32_t)pcmk_unit(b->pacemaker, resource));
}

struct path *path_build_end(struct path_builder *b)
{
	struct path *path = b->path;
	path_link_followers(b);
	path_find_misplaced(b);
	path_link_network(b);
	path_link_listeners(b);
	callers_link(b);
	path_link_daemon_faults(b);
	path_follow_constraints(b);
	path_correct_resources(b);
	path_add_applications(b);
	path_add_watched(b);
	path_add_idle(b);
	vip_uses_find(path);
	vec_done(&b->watched);
	vec_done(&b->unexplained);
	map_done(&b->entry_keys);
	map_done(&b->replicated);
	arena_free(b->scratch);
	free(b);
	return path;
}

static struct path *build_finish(struct path_builder *b)
{
	path_build_step(b, &(struct slices){ .room = SIZE_MAX });
	struct path *path = path_build_end(b);
	path_solve(path);
	return path;
}

struct path *path_build(const struct cluster *cluster)
{
	return build_finish(path_build_begin(cluster));
}

struct path *path_build_last_known(const struct cluster *cluster)
{
	return build_finish(build_begin(cluster, cluster->pacemaker));
}
