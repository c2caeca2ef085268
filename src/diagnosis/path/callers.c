/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Traces a call between two daemons back to the services whose requests cause it. */

#include "diagnosis/path/callers.h"

#include "diagnosis/path/builder.h"
#include "model/inventory/links.h"
#include "model/names.h"
#include "model/network/endpoints.h"

void callers_add(struct vec *services, uint32_t service)
{
	VEC_FOREACH (const uint32_t, known, services) {
		if (*known == service)
			return;
	}
	if (service != PATH_NONE)
		VEC_PUSH(services, uint32_t, service);
}

static void callers_add_servers(const struct path *path, const struct chain_link *link,
				struct vec *services)
{
	const struct cluster *c = path->cluster;
	const struct network_endpoint *from = &link->call->from;
	if (link->host->node == CLUSTER_NONE || endpoints_is_path(from))
		return;
	const struct cluster_node *node = &c->nodes[link->host->node];
	for (size_t i = 0; i < node->server_count; i++) {
		const struct hap_row *row = c->proxies[node->servers[i]].row;
		char address[NAMES_MAX];
		if (names_address_port(row->texts[HAP_ADDR]) == from->port &&
		    address_host(row->texts[HAP_ADDR], address, sizeof(address)) &&
		    facts_accepts(from, address, from->port))
			callers_add(services, path_service(path, row->proxy));
	}
}

void callers_find(const struct path *path, struct chain_link link, struct vec *services)
{
	struct chain chain;
	chain_trace(network_of(path->cluster), link, &chain);
	CHAIN_FOREACH (one, &chain)
		callers_add_servers(path, one, services);
}

/* The service without HAProxy that has this address, or PATH_NONE. */
static uint32_t callers_find_direct(const struct path *path, const char *address)
{
	VEC_FOREACH (const uint32_t, service, &path->services) {
		if (path_hop(path, *service)->at != PATH_NONE)
			continue;
		PATH_FOREACH_LINK (link, path, *service) {
			const struct hop *hop = path_hop(path, link->to);
			if (hop->kind == HOP_VIP && facts_is_same_address(hop->name, address))
				return *service;
		}
	}
	return PATH_NONE;
}

/* The resource of a daemon on the caller's host that no longer accepts a call, or CLUSTER_NONE. */
static size_t callers_find_lost_resource(const struct cluster *c, const struct chain_link *link)
{
	const struct network_endpoint *to = &link->call->to;
	const struct link_listener *listener =
		links_find_listener(links_host_of_node(c, link->host->node), to->address, to->port);
	if (!links_is_missing(listener) || !endpoints_is_local(to))
		return CLUSTER_NONE;
	return listener->owner->leaf;
}

bool callers_is_linked(const struct path *path, uint32_t service, uint32_t hop)
{
	if (service == PATH_NONE)
		return false;
	PATH_FOREACH_LINK (link, path, service) {
		if (link->to == hop)
			return true;
	}
	return false;
}

static void callers_link_one(struct path_builder *b, struct chain_link link)
{
	const struct network_endpoint *to = &link.call->to;
	const size_t resource = callers_find_lost_resource(b->cluster, &link);
	uint32_t hop = callers_find_direct(b->path, to->address);
	struct vec services = { 0 };
	if (hop == PATH_NONE && resource == CLUSTER_NONE)
		return;
	/* A replica follows its primary at the same port, and a frontend is a service of its own. */
	if (hop != PATH_NONE &&
	    (link.call->from.port == to->port ||
	     network_find_backend(network_of(b->cluster), to->address, to->port) != NULL))
		return;
	callers_find(b->path, link, &services);
	if (hop == PATH_NONE && services.count > 0)
		hop = path_add_resource(b, resource);
	VEC_FOREACH (const uint32_t, service, &services) {
		if (!callers_is_linked(b->path, *service, hop))
			path_need_probably(b->path, *service, LINK_CAUSE, hop);
	}
	vec_done(&services);
}

void callers_link(struct path_builder *b)
{
	const struct network *network = network_of(b->cluster);
	for (size_t i = 0; b->pacemaker != NULL && i < network->host_count; i++) {
		const struct network_host *host = &network->hosts[i];
		for (size_t k = 0; k < host->facts->call_count; k++)
			callers_link_one(b, (struct chain_link){ host, &host->facts->calls[k] });
	}
}
