/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tells whether a server, an HAProxy or a VIP works at a given point of a simulated action. */

#include "actions/sandbox/traffic_model.h"

#include <string.h>

#include "actions/commands/plan.h"
#include "actions/commands/servers.h"
#include "base/map_find.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/haproxy.h"
#include "model/names.h"
#include "model/network/network.h"
#include "model/tri.h"

/* HAProxy rejects a loop of "track", but a saved file can have one. */
#define TRACKED_MAX 64

/* `host` may be NULL. */
static const char *traffic_model_name_host(const struct cluster *c, size_t node,
					   const struct network_host *host)
{
	if (node == CLUSTER_NONE && host != NULL)
		node = host->node;
	if (node != CLUSTER_NONE)
		return c->nodes[node].name;
	return host == NULL ? NULL : host->name;
}

/* Of a group, the last member starts last and stops first. */
static size_t traffic_model_leaf_of(const struct cluster *c, const struct server_link *link)
{
	if (link->leaf != CLUSTER_NONE || link->resource == CLUSTER_NONE)
		return link->leaf;
	return pcmk_subtree_end(c->pacemaker, link->resource) - 1;
}

static const struct cluster_vip *traffic_model_find_vip(const struct cluster *c,
							const struct map *vips,
							const struct hap_row *server)
{
	char key[ADDRESS_KEY_SIZE];
	if (!names_host_key(server->texts[HAP_ADDR], key))
		return NULL;
	return MAP_FIND(vips, key, c->vips);
}

/* A server at another address works if its host has a listener there. */
static int8_t traffic_model_is_kept(const struct traffic_model *w, size_t row)
{
	const struct cluster *c = w->cluster;
	const struct renewed_row *renewed = w->renewed == NULL ? NULL : &w->renewed[row];
	char key[ADDRESS_KEY_SIZE];
	if (renewed == NULL || renewed->is_gone)
		return tri_of(renewed == NULL);
	const struct network_endpoint *to = &renewed->address;
	const int8_t kept = renewed->is_doubtful ? TRI_UNKNOWN : TRI_TRUE;
	if (to->address == NULL)
		return kept;
	if (c->links == NULL || to->port == 0 || !address_key(to->address, key) ||
	    map_get(&c->links->vips, key) != MAP_NONE)
		return TRI_UNKNOWN;
	const struct network_host *own = network_find_host(c, c->proxies[row].instance);
	const size_t at = map_get(&c->links->addresses, key);
	const char *host = at != MAP_NONE                             ? c->links->hosts[at].name
			   : own != NULL && address_key_is_local(key) ? own->name
								      : NULL;
	if (host == NULL)
		return TRI_UNKNOWN;
	if (traffic_model_refuses(w, host, to->address, to->port))
		return TRI_FALSE;
	const struct link_listener *listener =
		links_find_listener(links_find_host(c, host), to->address, to->port);
	return listener != NULL && listener->item == NULL ? kept : TRI_UNKNOWN;
}

static struct modeled_server traffic_model_link_server(const struct traffic_model *w,
						       const struct map *vips, size_t row)
{
	const struct cluster *c = w->cluster;
	struct server_link check;
	struct modeled_server server = {
		.proxy = &c->proxies[row],
		.link = links_of_server(c, &c->proxies[row]),
		.vip = traffic_model_find_vip(c, vips, c->proxies[row].row),
		.check_leaf = CLUSTER_NONE,
		.needs = STATE_STARTED,
		.serves = path_does_serve(w->path, row) != TRI_FALSE,
		.is_kept = traffic_model_is_kept(w, row),
	};
	server.host = traffic_model_name_host(
		c, server.vip != NULL ? server.vip->node : server.link.node, NULL);
	server.leaf = traffic_model_leaf_of(c, &server.link);
	if (server.vip == NULL && links_of_check(c, server.proxy, &check))
		server.check_leaf = check.leaf;
	/* A server that works without its supposed resource is not run by it. */
	if (server.proxy->row->state == HAP_STATE_UP &&
	    schedule_state(&w->schedule, server.leaf, server.host, TICK_BEFORE) == STATE_STOPPED)
		server.leaf = CLUSTER_NONE;
	if (server.host == NULL)
		server.leaf = CLUSTER_NONE;
	return server;
}

/* If the instances of only one role pass the health check, it is a check for that role. */
static void traffic_model_find_role(const struct traffic_model *w,
				    const struct cluster_service *backend)
{
	bool has_primary = false;
	bool has_other = false;
	bool rejects_primary = false;
	TRAFFIC_MODEL_FOREACH_SERVER (server, w, backend) {
		if (server->leaf == CLUSTER_NONE)
			continue;
		const bool is_primary = schedule_state(&w->schedule, server->leaf, server->host,
						       TICK_BEFORE) == STATE_PROMOTED;
		has_primary |= is_primary && server->serves;
		has_other |= !is_primary && server->serves;
		rejects_primary |= is_primary && server->proxy->row->state == HAP_STATE_DOWN;
	}
	TRAFFIC_MODEL_FOREACH_SERVER (server, w, backend) {
		if (has_primary && !has_other && server->leaf != CLUSTER_NONE)
			server->needs = STATE_PROMOTED;
		server->needs_replica = rejects_primary && has_other && !has_primary;
	}
}

/* `name` is "BACKEND/SERVER", or NULL. */
static struct modeled_server *traffic_model_find_server(const struct traffic_model *w,
							const struct map *servers,
							const char *instance, const char *name)
{
	if (name == NULL)
		return NULL;
	return MAP_FIND(servers, arena_printf(w->arena, "%s %s", instance, name), w->servers);
}

static void traffic_model_take_out(struct modeled_server *server, bool by_weight)
{
	if (server != NULL && server->taken != TAKEN_WITH_OTHERS)
		server->taken = by_weight ? TAKEN_ALONE : TAKEN_WITH_OTHERS;
}

static void traffic_model_note_restart(const struct traffic_model *w,
				       const struct step_change *restart)
{
	for (size_t i = 0; i < w->cluster->proxy_count; i++) {
		struct modeled_server *server = &w->servers[i];
		const struct link_owner *owner = server->link.owner;
		const bool is_its =
			owner != NULL && (same_text(owner->daemon->unit, restart->name) ||
					  same_text(owner->daemon->container, restart->name));
		/* The steps before a restart drain its servers, and those after it restore them. */
		server->is_restarted |= server->taken != TAKEN_NOT ||
					(is_its && same_text(server->host, restart->entity));
	}
}

static void traffic_model_read_plan(const struct traffic_model *w, const struct map *servers)
{
	VEC_FOREACH (const struct step, step, &w->plan->steps) {
		traffic_model_take_out(
			traffic_model_find_server(w, servers, step->instance, step->idles),
			step->change.kind == CHANGE_SERVER_WEIGHT);
		if (step->change.kind == CHANGE_SERVICE)
			traffic_model_note_restart(w, &step->change);
	}
	VEC_FOREACH (const struct condition, c, &w->plan->expected) {
		const bool by_weight = c->kind == CONDITION_WEIGHT && c->number == 0;
		if (!by_weight && (c->kind != CONDITION_SERVER || c->state == HAP_STATE_UP))
			continue;
		const char *name = arena_printf(w->arena, "%s/%s", c->place, c->name);
		traffic_model_take_out(traffic_model_find_server(w, servers, c->instance, name),
				       by_weight);
	}
}

static void traffic_model_connect_servers(struct traffic_model *w)
{
	const struct cluster *c = w->cluster;
	struct map vips = { 0 };
	struct map servers = { 0 };
	for (size_t i = 0; i < c->vip_count; i++) {
		char key[ADDRESS_KEY_SIZE];
		if (c->vips[i].resource != CLUSTER_NONE && address_key(c->vips[i].address, key))
			map_add(&vips, arena_strdup(w->arena, key), i);
	}
	w->servers = arena_array(w->arena, c->proxy_count, sizeof(*w->servers));
	for (size_t i = 0; i < c->proxy_count; i++) {
		const struct cluster_proxy *p = &c->proxies[i];
		if (p->row->type != HAP_SERVER)
			continue;
		w->servers[i] = traffic_model_link_server(w, &vips, i);
		map_add(&servers,
			arena_printf(w->arena, "%s %s/%s", p->instance, p->row->proxy,
				     p->row->name),
			i);
	}
	for (size_t i = 0; i < c->proxy_count; i++)
		w->servers[i].tracked = traffic_model_find_server(
			w, &servers, c->proxies[i].instance, c->proxies[i].row->texts[HAP_TRACKED]);
	for (size_t i = 0; i < c->service_count; i++)
		traffic_model_find_role(w, &c->services[i]);
	traffic_model_read_plan(w, &servers);
	map_done(&servers);
	map_done(&vips);
}

static void traffic_model_index_confs(const struct traffic_model *w,
				      struct modeled_haproxy *haproxy)
{
	const struct network_host *host = network_find_host(w->cluster, haproxy->name);
	if (host == NULL)
		return;
	haproxy->confs = host->facts->proxies;
	for (size_t i = 0; i < host->facts->proxy_count; i++)
		map_add(&haproxy->conf_names, haproxy->confs[i].name, i);
	map_give(&haproxy->conf_names, w->arena);
}

static void traffic_model_index_ports(struct traffic_model *w)
{
	const struct network *network = network_of(w->cluster);
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_facts *facts = network->hosts[i].facts;
		for (size_t k = 0; k < facts->proxy_count; k++) {
			const struct network_proxy *proxy = &facts->proxies[k];
			if (proxy->bind_count > 0)
				map_add(&w->ports, text_or(proxy->backend, proxy->name),
					(uint16_t)proxy->binds->port);
		}
	}
	map_give(&w->ports, w->arena);
}

static void traffic_model_index_closed(struct traffic_model *w)
{
	VEC_FOREACH (const struct step, step, &w->plan->steps) {
		if (step->change.kind == CHANGE_FRONTEND && !step->change.on)
			map_add(&w->closed,
				arena_printf(w->arena, "%s %s", step->instance,
					     step->change.entity),
				0);
	}
	map_give(&w->closed, w->arena);
}

static void traffic_model_index_hosts(struct traffic_model *w)
{
	const struct links *links = w->cluster->links;
	if (links == NULL)
		return;
	w->runs_haproxy = arena_array(w->arena, links->host_count, sizeof(*w->runs_haproxy));
	for (size_t i = 0; i < links->host_count; i++) {
		const struct link_listener *listener = links_find_haproxy(&links->hosts[i]);
		w->runs_haproxy[i] = listener != NULL && listener->item == NULL &&
				     listener->owner->state != LISTENER_SUSPENDED;
	}
}

void traffic_model_connect(struct traffic_model *w)
{
	const struct cluster *c = w->cluster;
	traffic_model_connect_servers(w);
	w->haproxys = arena_array(w->arena, c->instance_count, sizeof(*w->haproxys));
	for (size_t i = 0; i < c->instance_count; i++) {
		const struct cluster_instance *read = &c->instances[i];
		w->haproxys[i] = (struct modeled_haproxy){
			.name = read->name,
			.host = traffic_model_name_host(c, read->node,
							network_find_host(c, read->name)),
			.leaf = read->node == CLUSTER_NONE ? CLUSTER_NONE : read->resource,
			.is_readable = !server_is_awaited(c, read->name),
			.link = links_of_instance(c, read->name),
		};
		traffic_model_index_confs(w, &w->haproxys[i]);
	}
	traffic_model_index_ports(w);
	traffic_model_index_closed(w);
	traffic_model_index_hosts(w);
}

const struct network_proxy *traffic_model_find_conf(const struct modeled_haproxy *haproxy,
						    const char *name)
{
	return MAP_FIND(&haproxy->conf_names, name, haproxy->confs);
}

bool traffic_model_closes(const struct traffic_model *w, const struct cluster_proxy *frontend)
{
	const char *key = arena_printf(w->arena, "%s %s", frontend->instance, frontend->row->proxy);
	return map_get(&w->closed, key) != MAP_NONE;
}

bool traffic_model_refuses(const struct traffic_model *w, const char *host, const char *address,
			   int64_t port)
{
	const struct link_host *known = links_find_host(w->cluster, host);
	const struct link_listener *listener = links_find_listener(known, address, port);
	return links_has_all_sockets(known) && (listener == NULL || links_is_missing(listener));
}

bool traffic_model_is_alive(const struct traffic_model *w, const struct modeled_server *server,
			    size_t tick)
{
	const char *host = server->host;
	if (server->is_restarted && tick == TICK_RESTARTING)
		return false;
	if (server->vip != NULL) {
		host = schedule_holder(&w->schedule, server->vip->resource, tick);
		if (host == NULL)
			return false;
		if (server->link.gap == GAP_NONE && server->leaf == CLUSTER_NONE)
			return !traffic_model_refuses(
				w, host, server->vip->address,
				names_address_port(server->proxy->row->texts[HAP_ADDR]));
	}
	const struct link_listener *sharer = server->link.listener;
	while (sharer != NULL && (sharer = links_next_sharer(sharer)) != NULL) {
		if (schedule_state(&w->schedule, sharer->owner->leaf, host, tick) >= server->needs)
			return true;
	}
	return schedule_state(&w->schedule, server->leaf, host, tick) >= server->needs;
}

static bool traffic_model_passes_check(const struct traffic_model *w,
				       const struct modeled_server *server, size_t tick)
{
	if (server->needs_replica &&
	    schedule_state(&w->schedule, server->leaf, server->host, tick) == STATE_PROMOTED)
		return false;
	return traffic_model_is_alive(w, server, tick) &&
	       (server->check_leaf == CLUSTER_NONE ||
		schedule_state(&w->schedule, server->check_leaf, server->host, tick) !=
			STATE_STOPPED);
}

/* What a new HAProxy process lacks stays lost, so it is enough to count it in the end. */
static bool traffic_model_is_renewed(const struct traffic_model *w, size_t tick)
{
	return w->renewed != NULL && tick == w->schedule.ticks.count - 1;
}

size_t traffic_model_count_new(const struct traffic_model *w, const struct cluster_service *backend,
			       size_t tick)
{
	return traffic_model_is_renewed(w, tick) ? w->renewed[backend->backend_row].new_servers : 0;
}

bool traffic_model_is_lost(const struct traffic_model *w, const struct modeled_server *server,
			   size_t tick)
{
	if (tick == TICK_BEFORE)
		return false;
	if (server->taken == TAKEN_ALONE)
		return true;
	for (int i = 0; server != NULL && i < TRACKED_MAX; i++, server = server->tracked) {
		if ((server->taken == TAKEN_WITH_OTHERS && !server->is_restarted) ||
		    (server->is_kept == TRI_FALSE && traffic_model_is_renewed(w, tick)) ||
		    !traffic_model_passes_check(w, server, tick))
			return true;
	}
	return false;
}

bool traffic_model_serves(const struct traffic_model *w, const struct modeled_server *server,
			  size_t tick)
{
	if (server->serves)
		return !traffic_model_is_lost(w, server, tick);
	/* A passive server comes up once its resource arrives. */
	return tick != TICK_BEFORE && server->proxy->row->state == HAP_STATE_DOWN &&
	       !traffic_model_passes_check(w, server, TICK_BEFORE) &&
	       !traffic_model_is_lost(w, server, tick) && !server_is_drained(server->proxy->state);
}

const struct modeled_haproxy *traffic_model_haproxy_of(const struct traffic_model *w,
						       const struct cluster_service *backend)
{
	const struct modeled_haproxy *haproxy = w->haproxys;
	while (strcmp(haproxy->name, backend->instance) != 0)
		haproxy++;
	return haproxy;
}

bool traffic_model_is_running(const struct traffic_model *w, const struct modeled_haproxy *haproxy,
			      size_t tick)
{
	if (tick == TICK_RESTARTING && same_text(w->plan->restarts_haproxy, haproxy->name))
		return false;
	return schedule_state(&w->schedule, haproxy->leaf, haproxy->host, tick) != STATE_STOPPED;
}

int8_t traffic_model_has_haproxy(const struct traffic_model *w, const char *host, size_t tick)
{
	const struct cluster *c = w->cluster;
	const struct link_host *known = links_find_host(c, host);
	if (host[0] == '\0')
		return TRI_UNKNOWN;
	for (size_t i = 0; i < c->balancer_count; i++) {
		if (schedule_state(&w->schedule, c->balancers[i], host, tick) != STATE_STOPPED)
			return TRI_TRUE;
	}
	if (c->balancer_count > 0)
		return TRI_FALSE;
	if (!links_has_all_sockets(known))
		return TRI_UNKNOWN;
	return tri_of(w->runs_haproxy[known - c->links->hosts]);
}

size_t traffic_model_vip_leaf(const struct traffic_model *w, uint32_t vip)
{
	const uint32_t resource = path_needed(w->path, vip, HOP_RESOURCE);
	if (path_hop(w->path, vip)->at != PATH_NONE)
		return w->cluster->vips[path_hop(w->path, vip)->at].resource;
	return resource == PATH_NONE ? CLUSTER_NONE : path_hop(w->path, resource)->at;
}

/* Its name, if its keepalived would keep a VIP. What that tracks is taken to be HAProxy. */
static const char *traffic_model_find_fit(const struct traffic_model *w,
					  const struct network_host *host, const char *address,
					  size_t tick)
{
	const char *name =
		text_or(traffic_model_name_host(w->cluster, host->node, NULL), host->name);
	const struct vrrp_instance *vrrp = network_find_vrrp(host->facts, address);
	if (vrrp != NULL && vrrp->tracked > 0 && w->cluster->balancer_count > 0 &&
	    traffic_model_has_haproxy(w, name, tick) == TRI_FALSE)
		return NULL;
	return schedule_state(&w->schedule, CLUSTER_NONE, name, tick) == STATE_STOPPED ? NULL
										       : name;
}

const char *traffic_model_holder(const struct traffic_model *w, uint32_t vip, size_t tick)
{
	const size_t leaf = traffic_model_vip_leaf(w, vip);
	if (leaf != CLUSTER_NONE)
		return schedule_holder(&w->schedule, leaf, tick);
	const struct network_vip *seen = network_find_vip(w->cluster, path_hop(w->path, vip)->name);
	if (seen == NULL || seen->holder == NULL)
		return "";
	if (tick == TICK_RESTARTING && seen->keepalived &&
	    (same_text(w->plan->restarts_keepalived, seen->holder->name) ||
	     network_would_take(seen, w->plan->preempts)))
		return NULL;
	const char *host = traffic_model_find_fit(w, seen->holder, seen->address, tick);
	/* A backup takes over at a time that is not simulated. */
	if (tick < w->schedule.ticks.count - 1)
		return host;
	for (size_t i = 0; host == NULL && i < seen->member_count; i++)
		host = traffic_model_find_fit(w, seen->members[i].host, seen->address, tick);
	return host;
}
