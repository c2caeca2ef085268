/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the HAProxy backends and daemons that clients reach through each VIP. */

#include "model/inventory/vips.h"

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/names.h"
#include "model/network/network.h"
#include "model/profile_names.h"
#include "model/tri.h"

bool vips_has(const struct cluster *cluster, const char *address, unsigned flags)
{
	char key[ADDRESS_KEY_SIZE];
	if (cluster->links == NULL || !address_key(address, key))
		return false;
	const size_t own = map_get(&cluster->links->vips, key);
	return own != MAP_NONE && (own & flags) != 0;
}

bool vips_is_expected(const struct link_listener *listener)
{
	return listener->item == NULL ||
	       (listener->owner->daemon->socket_count == 0 && !links_is_removed(listener));
}

bool vips_leads_to_haproxy(const struct cluster *cluster, const char *address)
{
	return vips_has(cluster, address, VIP_BOUND) || (vips_has(cluster, address, VIP_COVERED) &&
							 !vips_has(cluster, address, VIP_CLAIMED));
}

bool vips_is_accepted(const struct link_host *host, const struct network_endpoint *bind,
		      const char *address)
{
	if (!same_text(bind->address, "*"))
		return facts_is_same_address(bind->address, address);
	const struct link_listener *listener = links_find_listener(host, address, bind->port);
	if (listener == NULL)
		return links_find_listener(host, NULL, bind->port) == NULL;
	return same_text(listener->socket.at.address, "*");
}

int8_t vips_would_serve(const struct link_host *host, const char *address, int64_t port)
{
	const struct link_listener *listener = links_find_listener(host, address, port);
	if (listener != NULL && listener->item == NULL)
		return listener->owner->state == LISTENER_SUSPENDED ? TRI_FALSE : TRI_TRUE;
	if (links_is_missing(listener) || links_has_all_sockets(host))
		return TRI_FALSE;
	return TRI_UNKNOWN;
}

struct vip_search {
	const struct cluster *cluster;
	const char *address;
	struct vec found; /* struct vip_service */
	struct map names; /* their shared names */
};

/* What an HAProxy's files say about the connections to a VIP. */
struct vip_routes {
	const struct link_host *host;
	struct map ports; /* by the name of a default backend; 0: only other addresses lead there */
	int64_t any_port; /* of a frontend that may have use_backend rules, or 0 */
	bool is_only_way; /* every frontend accepts the VIP */
};

static struct vip_routes vips_read_routes(const struct vip_search *search, const char *instance)
{
	const struct network_host *reporter = network_find_host(search->cluster, instance);
	struct vip_routes routes = { .is_only_way = true };
	if (reporter == NULL)
		return routes;
	routes.host = links_find_host(search->cluster, reporter->name);
	for (size_t i = 0; i < reporter->facts->proxy_count; i++) {
		const struct network_proxy *proxy = &reporter->facts->proxies[i];
		const char *backend = text_or(proxy->backend, proxy->name);
		int64_t port = 0;
		if (proxy->bind_count == 0)
			continue;
		for (size_t k = 0; port == 0 && k < proxy->bind_count; k++) {
			if (vips_is_accepted(routes.host, &proxy->binds[k], search->address))
				port = proxy->binds[k].port;
		}
		if (map_add_or_get(&routes.ports, backend, 0) == 0 && port > 0 &&
		    port <= UINT16_MAX)
			map_set(&routes.ports, backend, (size_t)port);
		if (profile_names_is_stats(proxy->name))
			continue;
		routes.is_only_way &= port != 0;
		if (routes.any_port == 0)
			routes.any_port = port;
	}
	return routes;
}

/* Adds the backends of the HAProxy whose first one is `at`, and returns the next HAProxy's. */
static size_t vips_add_backends(struct vip_search *search, size_t at)
{
	const struct cluster *c = search->cluster;
	const char *instance = c->services[at].instance;
	const bool is_haproxys = vips_leads_to_haproxy(c, search->address);
	struct vip_routes routes = vips_read_routes(search, instance);
	for (; at < c->service_count && c->services[at].instance == instance; at++) {
		const struct cluster_service *s = &c->services[at];
		const size_t port = map_get(&routes.ports, s->backend);
		const struct vip_service found = {
			.service = at,
			.owner = routes.host == NULL ? NULL : routes.host->haproxy,
			.port = port == MAP_NONE ? routes.any_port : (int64_t)port,
			.is_certain = is_haproxys && (port != MAP_NONE || routes.is_only_way),
		};
		if (found.port != 0 && s->servers_total > 0 && s->purpose != PURPOSE_UNUSED &&
		    map_add(&search->names, s->shared_name, 0))
			VEC_PUSH(&search->found, struct vip_service, found);
	}
	map_done(&routes.ports);
	return at;
}

static bool vips_has_port(const struct vip_search *search, int64_t port)
{
	VEC_FOREACH (const struct vip_service, found, &search->found) {
		if (found->port == port)
			return true;
	}
	return false;
}

static void vips_add_daemons(struct vip_search *search, const struct link_host *host)
{
	for (size_t i = 0; i < host->listener_count; i++) {
		const struct link_listener *listener = &host->listeners[i];
		const struct network_endpoint *at = &listener->socket.at;
		if (listener->owner != host->haproxy && vips_is_expected(listener) &&
		    facts_is_same_address(at->address, search->address) &&
		    !vips_has_port(search, at->port))
			VEC_ADD(&search->found, struct vip_service, .service = CLUSTER_NONE,
				.owner = listener->owner, .port = at->port, .is_certain = true);
	}
}

struct vip_services vips_find_services(const struct cluster *cluster, const char *address,
				       struct arena *arena)
{
	struct vip_search search = { .cluster = cluster, .address = address };
	if (cluster->links == NULL || address == NULL)
		return (struct vip_services){ .count = 0 };
	for (size_t at = 0; at < cluster->service_count;)
		at = vips_add_backends(&search, at);
	for (size_t i = 0; i < cluster->links->host_count; i++)
		vips_add_daemons(&search, &cluster->links->hosts[i]);
	map_done(&search.names);
	const size_t count = search.found.count;
	return (struct vip_services){ vec_give(&search.found, sizeof(struct vip_service), arena),
				      count };
}
