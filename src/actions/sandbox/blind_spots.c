/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Warns when an action stops a resource that a service might need, though no link proves it. */

#include "actions/sandbox/blind_spots.h"

#include <string.h>
#include <sys/param.h>

#include "actions/commands/lookup.h"
#include "actions/commands/plan.h"
#include "actions/interruption/check_lag.h"
#include "actions/interruption/services.h"
#include "actions/sandbox/callees.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/path/haproxy.h"
#include "model/network/network.h"
#include "model/tri.h"

static const char *const gap_reasons[] = {
	[GAP_NONE] = "a resource that stops may control its unit or container",
	[GAP_ADDRESS] = "HAProxy reports no address",
	[GAP_HOST] = "its host is unknown",
	[GAP_REPORT] = "its host has not reported its sockets",
	[GAP_LISTENER] = "its host reports no such socket",
	[GAP_OWNER] = "its process has no known unit or container",
	[GAP_RESOURCE] = "no single resource matches its process",
};

static bool blind_spots_is_balancer(const struct traffic_model *w, const struct track *track)
{
	for (size_t i = 0; i < w->cluster->balancer_count; i++) {
		if (schedule_first(&w->schedule, w->cluster->balancers[i]) ==
		    schedule_first(&w->schedule, track->leaf))
			return true;
	}
	return false;
}

static bool blind_spots_may_serve(const struct traffic_model *w, const struct track *track)
{
	if (track->leaf == CLUSTER_NONE)
		return false;
	const struct pcmk_resource *r = w->cluster->resources[track->leaf].pcmk;
	return r->failed != TRI_TRUE && !cib_is_address_agent(r->agent) &&
	       !service_is_for_cluster(text_or(r->agent, "")) && !blind_spots_is_balancer(w, track);
}

static int blind_spots_by_host(const void *a, const void *b)
{
	const struct track *const *x = a;
	const struct track *const *y = b;
	return strcmp((*x)->host, (*y)->host);
}

/* Whether the addresses of what stops are known: its host has reported, or its group has a VIP. */
static bool blind_spots_knows_addresses(const struct cluster *c, const struct track *stop)
{
	const struct cluster_node *node = cluster_node_find(c, stop->host);
	if (network_of(c)->has_all_nodes ||
	    (node != NULL && network_host_of_node(c, (size_t)(node - c->nodes)) != NULL))
		return true;
	const size_t top = lookup_outermost(c, stop->leaf);
	const size_t end = pcmk_subtree_end(c->pacemaker, top);
	for (size_t i = top; c->resources[top].pcmk->kind == PCMK_GROUP && i < end; i++) {
		if (cib_is_address_agent(text_or(c->resources[i].pcmk->agent, "")))
			return true;
	}
	return false;
}

void blind_spots_init(struct blind_spots *spots, const struct traffic_model *w, struct arena *arena)
{
	*spots = (struct blind_spots){ .w = w, .arena = arena };
	VEC_FOREACH (const struct track *, track, &w->schedule.tracks) {
		if ((*track)->stops && blind_spots_may_serve(w, *track))
			VEC_PUSH(&spots->stops, const struct track *, *track);
	}
	vec_sort(&spots->stops, sizeof(const struct track *), blind_spots_by_host);
	const struct track *const *stops = spots->stops.items;
	for (size_t i = 0; i < spots->stops.count; i++) {
		map_add(&spots->hosts, stops[i]->host, i);
		if (!spots->has_unknown_address)
			spots->has_unknown_address =
				!blind_spots_knows_addresses(w->cluster, stops[i]);
	}
	spots->losses = callees_find_losses(w, &spots->hosts);
}

void blind_spots_name(struct blind_spots *spots, const char *service)
{
	if (map_add(&spots->listed, service, 0))
		VEC_PUSH(&spots->services, const char *, arena_strdup(spots->arena, service));
}

void blind_spots_add(struct blind_spots *spots, const char *service, const char *fmt, ...)
{
	char text[512];
	blind_spots_name(spots, service);
	spots->worst_ms = INT64_MAX;
	if (spots->reason != NULL)
		return;
	TEXT_FORMAT(text, fmt);
	spots->reason = arena_strdup(spots->arena, text);
}

/* Whether something stops that may run the daemon of a link without a resource. */
static bool blind_spots_may_stop(const struct blind_spots *spots, const struct server_link *link,
				 const char *host)
{
	const struct cluster *c = spots->w->cluster;
	const struct track *const *stops = spots->stops.items;
	if (host == NULL)
		return spots->stops.count > 0 && link->host == NULL &&
		       (link->gap == GAP_ADDRESS || spots->has_unknown_address);
	for (size_t i = map_get(&spots->hosts, host);
	     i < spots->stops.count && same_text(stops[i]->host, host); i++) {
		if (link->gap != GAP_NONE || link->owner == NULL ||
		    links_may_run(c, lookup_outermost(c, stops[i]->leaf), link->owner))
			return true;
	}
	return false;
}

static void blind_spots_check_haproxy(struct blind_spots *spots,
				      const struct cluster_service *backend, bool is_routed)
{
	const struct traffic_model *w = spots->w;
	const struct modeled_haproxy *haproxy = traffic_model_haproxy_of(w, backend);
	const struct track *track = schedule_find(&w->schedule, haproxy->leaf, haproxy->host);
	if (haproxy->host == NULL)
		return;
	if (!is_routed && ((track != NULL && track->stops) ||
			   !traffic_model_is_running(w, haproxy, TICK_RESTARTING)))
		blind_spots_add(spots, backend->shared_name,
				"holter could not see whether clients use HAProxy on %s",
				haproxy->host);
	if (w->cluster->balancer_count > 0 || map_get(&spots->hosts, haproxy->host) == MAP_NONE)
		return;
	if (blind_spots_may_stop(spots, &haproxy->link, haproxy->host))
		blind_spots_add(spots, backend->shared_name,
				"holter could not see what runs HAProxy on %s (%s)", haproxy->host,
				gap_reasons[haproxy->link.gap]);
}

static void blind_spots_check_calls(struct blind_spots *spots, const char *service,
				    const struct modeled_server *server)
{
	const struct hap_row *row = server->proxy->row;
	if (server->link.listener == NULL)
		return;
	for (const struct callee_loss *loss =
		     spots->losses[server->link.host - spots->w->cluster->links->hosts];
	     loss != NULL; loss = loss->next) {
		if (!callees_affects(spots->w, loss, server))
			continue;
		if (loss->is_move)
			blind_spots_name(spots, service);
		else
			blind_spots_add(spots, service,
					"server %s/%s may lose its connection to %s (%s port %d)",
					row->proxy, row->name,
					text_or(loss->resource, "an unknown resource"),
					loss->call->to.address, (int)loss->call->to.port);
	}
}

/* Whether a server runs outside Pacemaker, as far as holter knows, and is expected to stay. */
static bool blind_spots_seems_to_stay(const struct traffic_model *w,
				      const struct modeled_server *server)
{
	return server->leaf == CLUSTER_NONE && server->serves &&
	       !traffic_model_is_lost(w, server, w->schedule.ticks.count - 1);
}

/* Whether a server is known to serve, and depends on nothing that the action touches. */
static bool blind_spots_is_safe(const struct blind_spots *spots,
				const struct modeled_server *server)
{
	const struct traffic_model *w = spots->w;
	const size_t row = (size_t)(server->proxy - w->cluster->proxies);
	if (server->proxy->row->state != HAP_STATE_UP || path_does_serve(w->path, row) != TRI_TRUE)
		return false;
	if (server->tracked != NULL || server->vip != NULL || server->check_leaf != CLUSTER_NONE)
		return false;
	return blind_spots_seems_to_stay(w, server) && server->taken == TAKEN_NOT &&
	       !server->is_restarted && !blind_spots_may_stop(spots, &server->link, server->host);
}

/* If another server is safe, losing this one costs only the time until its check fails. */
static void blind_spots_add_server(struct blind_spots *spots, const struct cluster_service *backend,
				   const struct modeled_server *server, bool has_safe_server)
{
	const struct hap_row *row = server->proxy->row;
	const struct check_lag lag = { .fall = row->numbers[HAP_CHECK_FALL] };
	const int64_t bound_ms = MAX(spots->worst_ms, check_lag_estimate_ms(&lag));
	blind_spots_add(spots, backend->shared_name,
			"holter could not see what runs server %s/%s (%s)", row->proxy, row->name,
			gap_reasons[server->link.gap]);
	if (has_safe_server && row->state != HAP_STATE_NO_CHECK)
		spots->worst_ms = bound_ms;
}

void blind_spots_check_backend(struct blind_spots *spots, const struct cluster_service *backend,
			       bool is_routed)
{
	const struct traffic_model *w = spots->w;
	const size_t last = w->schedule.ticks.count - 1;
	bool has_safe_server = false;
	TRAFFIC_MODEL_FOREACH_SERVER (server, w, backend)
		has_safe_server |= blind_spots_is_safe(spots, server);
	TRAFFIC_MODEL_FOREACH_SERVER (server, w, backend) {
		const struct hap_row *row = server->proxy->row;
		if (row->state == HAP_STATE_NO_CHECK && server->serves &&
		    server->taken == TAKEN_NOT && traffic_model_is_alive(w, server, TICK_BEFORE) &&
		    !traffic_model_is_alive(w, server, last))
			blind_spots_add(
				spots, backend->shared_name,
				"server %s/%s stops, but stays in rotation without a health check",
				row->proxy, row->name);
		if (blind_spots_seems_to_stay(w, server) &&
		    blind_spots_may_stop(spots, &server->link, server->host))
			blind_spots_add_server(spots, backend, server, has_safe_server);
		blind_spots_check_calls(spots, backend->shared_name, server);
	}
	blind_spots_check_haproxy(spots, backend, is_routed);
}

/* A leaf on a VIP's host that may accept its clients, and stops; or CLUSTER_NONE. */
static size_t blind_spots_find_listener(const struct traffic_model *w,
					const struct cluster_vip *vip)
{
	const struct cluster *c = w->cluster;
	const struct link_host *host = links_host_of_node(c, vip->node);
	const char *node = c->nodes[vip->node].name;
	for (size_t i = 0; host == NULL && i < c->balancer_count; i++) {
		const struct track *track = schedule_find(&w->schedule, c->balancers[i], node);
		if (track != NULL && track->stops)
			return track->leaf;
	}
	for (size_t i = 0; host != NULL && i < host->listener_count; i++) {
		const struct link_listener *l = &host->listeners[i];
		const struct track *track = schedule_find(&w->schedule, l->owner->leaf, node);
		if (track != NULL && track->stops && !l->is_used &&
		    facts_socket_accepts(&l->socket, vip->address, l->socket.at.port))
			return track->leaf;
	}
	return CLUSTER_NONE;
}

void blind_spots_check_vips(struct blind_spots *spots)
{
	const struct traffic_model *w = spots->w;
	const struct cluster *c = w->cluster;
	bool *is_routed = arena_array(w->arena, c->vip_count, sizeof(*is_routed));
	VEC_FOREACH (const struct path_entry, entry, &w->path->entries) {
		if (path_hop(w->path, entry->vip)->at != PATH_NONE)
			is_routed[path_hop(w->path, entry->vip)->at] = c->service_count > 0;
	}
	for (size_t i = 0; i < c->vip_count; i++) {
		const struct cluster_vip *vip = &c->vips[i];
		if (is_routed[i] || vip->again || vip->node == CLUSTER_NONE)
			continue;
		const char *node = c->nodes[vip->node].name;
		const struct track *track = schedule_find(&w->schedule, vip->resource, node);
		if (track == NULL || track->stops)
			continue;
		const size_t leaf = blind_spots_find_listener(w, vip);
		if (leaf != CLUSTER_NONE)
			blind_spots_add(spots, vip->id,
					"%s stays on %s, where its clients may need %s", vip->id,
					node, c->resources[leaf].pcmk->id);
	}
}

/* A VIP whose host has not reported what listens behind it, or NULL. */
static const struct cluster_vip *blind_spots_find_unseen_vip(const struct cluster *c)
{
	for (size_t i = 0; i < c->vip_count; i++) {
		if (c->vips[i].node != CLUSTER_NONE &&
		    links_host_of_node(c, c->vips[i].node) == NULL)
			return &c->vips[i];
	}
	return NULL;
}

/* Whether a resource listens on a host that has reported, or runs on none of them. */
static bool blind_spots_may_listen(const struct cluster *c, size_t unit)
{
	const size_t end = pcmk_subtree_end(c->pacemaker, unit);
	bool is_seen = false;
	for (size_t node = 0; node < c->node_count; node++) {
		const struct link_host *host = links_host_of_node(c, node);
		if (host == NULL)
			continue;
		for (size_t i = 0; i < host->listener_count; i++) {
			const size_t owner = host->listeners[i].owner->leaf;
			if (owner >= unit && owner < end)
				return true;
		}
		for (size_t i = unit; i < end; i++)
			is_seen |= pcmk_is_on(c->resources[i].pcmk, c->nodes[node].name);
	}
	return !is_seen;
}

void blind_spots_check_clones(struct blind_spots *spots)
{
	const struct cluster *c = spots->w->cluster;
	if (c->service_count > 0 || c->links == NULL || c->links->host_count == 0)
		return;
	const struct cluster_vip *vip = blind_spots_find_unseen_vip(c);
	if (vip == NULL)
		return;
	VEC_FOREACH (const struct track *, stop, &spots->stops) {
		const size_t unit = pcmk_unit(c->pacemaker, (*stop)->leaf);
		const char *id = c->resources[unit].pcmk->id;
		/* The forecast already has the loss of a single or promoted instance. */
		if (unit == (*stop)->leaf || c->resources[unit].pcmk->promotable == TRI_TRUE)
			continue;
		if (blind_spots_may_listen(c, unit))
			blind_spots_add(spots, id,
					"holter cannot see whether a load balancer on %s sends "
					"clients to %s",
					c->nodes[vip->node].name, id);
	}
}

const char *blind_spots_end(struct blind_spots *spots, struct names *services)
{
	services->count = spots->services.count;
	services->items = vec_give(&spots->services, sizeof(const char *), spots->arena);
	vec_done(&spots->stops);
	map_done(&spots->hosts);
	map_done(&spots->listed);
	return spots->reason;
}
