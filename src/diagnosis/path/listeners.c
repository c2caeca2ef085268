/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The hops for listeners that are suspended, down, or no longer listening. A suspended process
 * passes a TCP check, since its kernel still accepts connections, and Pacemaker's monitor waits for
 * it until its timeout. */

#include "base/same.h"
#include "diagnosis/path/builder.h"
#include "diagnosis/path/callers.h"
#include "model/application.h"
#include "model/inventory/links.h"
#include "model/inventory/reports.h"
#include "model/names.h"
#include "model/network/network.h"
#include "model/profile.h"
#include "model/units/managed.h"
#include "model/units/services.h"

static bool listeners_is_port_open(const struct network_facts *facts, int64_t port)
{
	for (size_t i = 0; i < facts->daemon_count; i++) {
		for (size_t k = 0; k < facts->daemons[i].socket_count; k++) {
			if (facts->daemons[i].sockets[k].at.port == port)
				return true;
		}
	}
	return false;
}

/* False if the unit has a fault of another kind, or if it is running and none of its sockets shows,
 * as when its container engine does not list published ports. */
static bool listeners_may_be_closed(const struct network_facts *facts,
				    const struct network_listener *listener)
{
	if (!facts->has_all_sockets || listeners_is_port_open(facts, listener->at.port))
		return false;
	for (size_t i = 0; i < facts->listener_count; i++) {
		if (facts->listeners[i].state > LISTENER_RUNNING &&
		    same_text(facts->listeners[i].name, listener->name))
			return false;
	}
	for (size_t i = 0; i < facts->daemon_count; i++) {
		if (facts->daemons[i].socket_count > 0 &&
		    same_text(facts->daemons[i].unit, listener->name))
			return true;
	}
	return listener->state != LISTENER_RUNNING;
}

/* Whether a database or broker has closed the port that its peers serve on, as RabbitMQ does in a
 * minority. Without such a peer, or with a port that the peer lacks, it may only have moved. */
static bool listeners_is_closed(const struct cluster *c, const struct network_host *host,
				const struct network_listener *listener)
{
	if (!listeners_may_be_closed(host->facts, listener))
		return false;
	const struct network_host *peer = NULL;
	const struct datastore_report *own = NULL;
	REPORTS_FOREACH (datastore, c) {
		if (datastore.host != host && datastore.report->port != listener->at.port)
			continue;
		const struct link_owner *owner = reports_owner(c, datastore);
		if (owner == NULL || !same_text(owner->daemon->unit, listener->name))
			continue;
		if (datastore.host == host)
			own = datastore.report;
		else
			peer = datastore.host;
	}
	return peer != NULL && (own == NULL || listeners_is_port_open(peer->facts, own->port));
}

static enum hop_fault listeners_fault(const struct cluster *c, const struct network_host *host,
				      const struct network_listener *listener)
{
	switch (listener->state) {
	case LISTENER_SUSPENDED: return FAULT_SUSPENDED;
	case LISTENER_STOPPED: return FAULT_STOPPED;
	case LISTENER_FAILED: return FAULT_FAILED;
	default: return listeners_is_closed(c, host, listener) ? FAULT_CLOSED : FAULT_NONE;
	}
}

static uint32_t listeners_get_hop(struct path *path, struct path_listener *broken)
{
	if (broken->hop == PATH_NONE) {
		broken->hop = path_add(path, HOP_UNIT, broken->listener->name, broken->server,
				       broken->host->node);
		path_hop(path, broken->hop)->fault = broken->fault;
	}
	return broken->hop;
}

/* Whether a hop is a server that HAProxy reaches at this endpoint of a host. */
static bool listeners_is_server(const struct path_builder *b, uint32_t index,
				const struct network_host *host, const struct network_endpoint *at)
{
	const struct hop *hop = path_hop(b->path, index);
	struct network_endpoint server;
	if (hop->kind != HOP_SERVER || hop->node == PATH_NONE || hop->node != host->node)
		return false;
	const char *address = b->cluster->proxies[hop->at].row->texts[HAP_ADDR];
	return facts_read_endpoint(address, b->scratch, &server) &&
	       facts_accepts(at, server.address, server.port);
}

/* Returns whether a server leads to the listener. HAProxy's checks find one that is down. */
static bool listeners_link_servers(struct path_builder *b, struct path_listener *broken,
				   const struct network_endpoint *at)
{
	bool is_found = false;
	for (uint32_t i = 0; i < b->path->hops.count; i++) {
		if (!listeners_is_server(b, i, broken->host, at))
			continue;
		is_found = true;
		if (broken->listener->state != LISTENER_SUSPENDED ||
		    path_hop(b->path, i)->fault == FAULT_OUT_OF_ROTATION)
			continue;
		if (broken->server == CLUSTER_NONE)
			broken->server = path_hop(b->path, i)->at;
		path_need(b->path, i, LINK_ALL, listeners_get_hop(b->path, broken));
	}
	return is_found;
}

/* A server at a VIP is on no host that holter could query, so only this report explains it. */
static void listeners_link_vip_servers(struct path_builder *b, struct path_listener *broken)
{
	const struct cluster *c = b->cluster;
	for (size_t i = 0; i < c->odd_proxy_count; i++) {
		const uint32_t hop = path_server(b->path, c->odd_proxies[i]);
		if (!path_has_fault(b->path, hop, FAULT_DOWN))
			continue;
		const struct server_link link = links_of_server(c, &c->proxies[c->odd_proxies[i]]);
		if (link.is_vip && link.owner != NULL && link.host->facts == broken->host->facts &&
		    same_text(link.owner->daemon->unit, broken->listener->name))
			path_need(b->path, hop, LINK_CAUSE, listeners_get_hop(b->path, broken));
	}
}

/* Whether a call leads to a unit of this name, on any host. */
static bool listeners_is_called(const struct network *network, const struct chain_link *link,
				const char *name)
{
	const struct network_endpoint *to = &link->call->to;
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_facts *facts = network->hosts[i].facts;
		for (size_t k = 0; k < facts->listener_count; k++) {
			if (facts_accepts(&facts->listeners[k].at, to->address, to->port) &&
			    same_text(facts->listeners[k].name, name) &&
			    chain_arrives(link, &network->hosts[i]))
				return true;
		}
	}
	return false;
}

/* They may work without what they call, as without one of several caches. */
static void listeners_link_callers(struct path_builder *b, struct path_listener *broken)
{
	const struct network *network = network_of(b->cluster);
	struct vec services = { 0 };
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_host *host = &network->hosts[i];
		for (size_t k = 0; k < host->facts->call_count; k++) {
			const struct chain_link link = { host, &host->facts->calls[k] };
			if (listeners_is_called(network, &link, broken->listener->name))
				callers_find(b->path, link, &services);
		}
	}
	VEC_FOREACH (const uint32_t, service, &services)
		path_need_probably(b->path, *service, LINK_CAUSE,
				   listeners_get_hop(b->path, broken));
	vec_done(&services);
}

/* The primitive that runs a listener, or would; of a clone, the instance on its node. CLUSTER_NONE: there is none. */
static size_t listeners_find_resource(const struct cluster *c, const struct path_listener *broken)
{
	const char *name = broken->listener->name;
	if (!broken->listener->is_resource)
		return managed_find(c, &(struct node_service){ .unit = name }, broken->host->name);
	const size_t first = cluster_resource_first(c, name);
	if (first == CLUSTER_NONE)
		return CLUSTER_NONE;
	const size_t end = pcmk_subtree_end(c->pacemaker, pcmk_unit(c->pacemaker, first));
	for (size_t i = first; i < end; i++) {
		const struct pcmk_resource *r = &c->pacemaker->resources[i];
		if (pcmk_is_on(r, broken->host->name) && cluster_resource_first(c, r->id) == first)
			return i;
	}
	return first;
}

static bool listeners_is_synchronous(const struct cluster *c, size_t unit, const char *node)
{
	for (size_t i = 0; i < c->application_count; i++) {
		const struct application_node *copy =
			c->applications[i].unit == unit ? application_on(&c->applications[i], node)
							: NULL;
		if (copy != NULL && copy->is_synchronous)
			return true;
	}
	return false;
}

/* A resource is down with the one instance that serves it. */
static void listeners_link_resource(struct path_builder *b, struct path_listener *broken)
{
	const size_t unit = pcmk_unit(b->pacemaker, broken->resource);
	if (b->resource_hops[unit] == 0)
		return;
	const uint32_t resource = b->resource_hops[unit] - 1;
	if (path_hop(b->path, resource)->node == broken->host->node ||
	    listeners_is_synchronous(b->cluster, unit, broken->host->name))
		path_need(b->path, resource, LINK_ALL, listeners_get_hop(b->path, broken));
}

/* Whether a listener fails a backend over, as Sentinel does. No request needs it. */
static bool listeners_is_manager(const struct cluster *c, const struct path_listener *broken)
{
	const struct profile *managed = profile_of_manager(broken->listener->name);
	for (size_t i = 0; managed != NULL && i < c->application_count; i++) {
		const struct cluster_service *s = c->applications[i].service;
		if (s != NULL && s->profile == managed)
			return true;
	}
	return false;
}

/* `first` is the first of the unit's broken listeners on its host. */
static void listeners_add_broken(struct path_builder *b, const struct network_host *host,
				 const struct network_listener *first, enum hop_fault fault)
{
	const struct network_listener *end = host->facts->listeners + host->facts->listener_count;
	struct path_listener broken = { host, first, CLUSTER_NONE, CLUSTER_NONE, PATH_NONE, fault };
	const bool is_suspended = first->state == LISTENER_SUSPENDED;
	bool has_server = false;
	for (const struct network_listener *one = first; one < end; one++) {
		if (fault == FAULT_CLOSED && one->at.port != first->at.port)
			continue;
		if (same_text(one->name, first->name))
			has_server = listeners_link_servers(b, &broken, &one->at) || has_server;
	}
	const size_t resource = listeners_find_resource(b->cluster, &broken);
	if (!is_suspended && (has_server || resource != CLUSTER_NONE))
		return;
	if (resource != CLUSTER_NONE && b->pacemaker != NULL &&
	    pcmk_is_on(&b->pacemaker->resources[resource], host->name)) {
		broken.resource = resource;
		listeners_link_resource(b, &broken);
	}
	listeners_link_vip_servers(b, &broken);
	listeners_link_callers(b, &broken);
	if (broken.hop != PATH_NONE || broken.resource != CLUSTER_NONE ||
	    listeners_is_manager(b->cluster, &broken))
		VEC_PUSH(&b->path->listeners, struct path_listener, broken);
}

static void listeners_add_all(struct path_builder *b, bool are_closed)
{
	const struct network *network = network_of(b->cluster);
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_facts *facts = network->hosts[i].facts;
		struct map seen = { 0 };
		for (size_t k = 0; k < facts->listener_count; k++) {
			const struct network_listener *listener = &facts->listeners[k];
			const enum hop_fault fault =
				listeners_fault(b->cluster, &network->hosts[i], listener);
			if (fault != FAULT_NONE && (fault == FAULT_CLOSED) == are_closed &&
			    map_add(&seen, listener->name, 0))
				listeners_add_broken(b, &network->hosts[i], listener, fault);
		}
		map_done(&seen);
	}
}

/* A member may have paused because another is down, so that one comes first. */
void path_link_listeners(struct path_builder *b)
{
	listeners_add_all(b, false);
	listeners_add_all(b, true);
}
