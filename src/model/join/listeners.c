/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Indexes the hosts' addresses and listening sockets, both reported and remembered. */

#include <string.h>

#include "base/arena.h"
#include "base/find_text.h"
#include "base/order.h"
#include "base/same.h"
#include "base/text.h"
#include "model/inventory/links.h"
#include "model/join/steps.h"
#include "model/network/network.h"

static struct link_host *listeners_add_host(struct links *links, const char *name, size_t node)
{
	struct link_host *host = &links->hosts[links->host_count++];
	*host = (struct link_host){ .name = name, .node = node };
	if (node != CLUSTER_NONE && links->node_hosts[node] == NULL)
		links->node_hosts[node] = host;
	return host;
}

/* Reported addresses come first, and remembered ones yield to them. */
static void listeners_add_addresses(struct cluster_join *join, const struct link_host *host,
				    const struct names *addresses)
{
	struct map *all = &join->links->addresses;
	const size_t at = (size_t)(host - join->links->hosts);
	for (size_t i = 0; i < addresses->count; i++) {
		char key[ADDRESS_KEY_SIZE];
		if (address_key(addresses->items[i], key) &&
		    map_add_or_get(all, arena_strdup(join->arena, key), at) != at &&
		    host->facts != NULL)
			map_set(all, key, MAP_NONE);
	}
}

static void listeners_add_vip(struct cluster_join *join, const char *address)
{
	char key[ADDRESS_KEY_SIZE];
	if (address_key(address, key))
		map_add(&join->links->vips, arena_strdup(join->arena, key), 0);
}

/* Unnamed clusters share an inventory, so a remembered host counts only if it is one of ours. */
static void listeners_recall_host(struct cluster_join *join, const struct inventory_item *item)
{
	const struct names *unreported = &network_of(join->cluster)->unreported;
	if (item->presence == PRESENCE_RETIRED ||
	    links_find_host(join->cluster, item->host) != NULL)
		return;
	const size_t node = join_node_of_host(join, item->host, &item->addresses);
	if (links_host_of_node(join->cluster, node) != NULL)
		return;
	if (node != CLUSTER_NONE ||
	    text_is_among(unreported->items, unreported->count, text_or(item->source, "")))
		listeners_add_addresses(join, listeners_add_host(join->links, item->host, node),
					&item->addresses);
}

bool join_listeners_hosts(struct cluster_join *join)
{
	struct cluster *cluster = join->cluster;
	const struct network *network = network_of(cluster);
	const struct inventory *inventory = inventory_of(cluster->snapshot);
	if (network->host_count + inventory->count == 0)
		return false;
	struct links *links = arena_alloc(join->arena, sizeof(*links));
	cluster->links = join->links = links;
	links->hosts = arena_array(join->arena, network->host_count + inventory->count,
				   sizeof(*links->hosts));
	links->node_hosts =
		arena_array(join->arena, cluster->node_count, sizeof(const struct link_host *));
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_host *reporter = &network->hosts[i];
		struct link_host *host = listeners_add_host(links, reporter->name, reporter->node);
		host->facts = reporter->facts;
		listeners_add_addresses(join, host, &host->facts->addresses);
		listeners_add_addresses(join, host, &host->facts->loopback);
	}
	INVENTORY_FOREACH(item, inventory)
	{
		/* The items are sorted by host, and its own comes first. */
		if (item == inventory->items || strcmp(item[-1].host, item->host) != 0)
			listeners_recall_host(join, item);
		if (item->kind == INVENTORY_VIP && item->presence != PRESENCE_RETIRED)
			listeners_add_vip(join, item->name);
	}
	for (size_t i = 0; i < cluster->vip_count; i++)
		listeners_add_vip(join, cluster->vips[i].address);
	for (size_t i = 0; i < network->vip_count; i++)
		listeners_add_vip(join, network->vips[i].address);
	map_give(&links->addresses, join->arena);
	/* Without room to spare, setting a flag would move the table. */
	map_reserve(&links->vips, 1);
	map_give(&links->vips, join->arena);
	if (links->host_count == 0)
		cluster->links = join->links = NULL;
	return false;
}

/* One host's listeners while they are collected. */
struct host_listeners {
	struct cluster_join *join;
	struct link_host *host;
	struct vec listeners; /* struct link_listener */
	struct map names; /* of the reported ones */
	size_t first_owner; /* index into join.owners */
};

static struct link_owner *listeners_add_owner(struct host_listeners *all,
					      const struct network_daemon *daemon)
{
	struct link_owner *owner = arena_alloc(all->join->arena, sizeof(*owner));
	*owner = (struct link_owner){
		.host = all->host, .daemon = daemon, .state = daemon->state, .leaf = CLUSTER_NONE
	};
	VEC_ADD(&all->join->owners, struct join_owner, .owner = owner);
	return owner;
}

static struct link_owner *listeners_get_owner(struct host_listeners *all,
					      const struct network_daemon *daemon)
{
	const struct join_owner *owners = all->join->owners.items;
	for (size_t i = all->first_owner; i < all->join->owners.count; i++) {
		if (inventory_is_same_daemon(owners[i].owner->daemon, daemon))
			return owners[i].owner;
	}
	return listeners_add_owner(all, daemon);
}

static void listeners_add_reported(struct host_listeners *all, struct link_owner *owner,
				   const struct network_socket *socket)
{
	owner->is_listening = true;
	VEC_ADD(&all->listeners, struct link_listener, .socket = *socket, .owner = owner);
	map_add(&all->names,
		inventory_make_listener("", socket, owner->daemon, all->join->scratch).name, 0);
}

static void listeners_add_daemon(struct host_listeners *all, const struct network_daemon *daemon)
{
	if (daemon->socket_count == 0)
		return;
	struct link_owner *owner = listeners_add_owner(all, daemon);
	for (size_t i = 0; i < daemon->socket_count; i++)
		listeners_add_reported(all, owner, &daemon->sockets[i]);
}

/* Earlier releases, and so their recordings, report only a unit or a resource for a port. */
static void listeners_add_legacy(struct host_listeners *all, const struct network_listener *legacy)
{
	if (legacy->state != LISTENER_RUNNING && legacy->state != LISTENER_SUSPENDED)
		return;
	struct network_daemon *daemon = arena_alloc(all->join->arena, sizeof(*daemon));
	daemon->state = legacy->state;
	if (legacy->is_resource)
		daemon->resource = legacy->name;
	else
		daemon->unit = legacy->name;
	listeners_add_reported(all, listeners_get_owner(all, daemon),
			       &(struct network_socket){ .at = legacy->at });
}

static void listeners_add_remembered(struct host_listeners *all, const struct inventory_item *item)
{
	if (!map_add(&all->names, item->name, 0))
		return;
	const struct network_facts *facts = all->host->facts;
	struct link_owner *owner = listeners_get_owner(all, &item->daemon);
	VEC_ADD(&all->listeners, struct link_listener, .socket = item->socket, .owner = owner,
		.item = item);
	if (facts == NULL || owner->daemon != &item->daemon)
		return;
	const struct network_daemon *now = inventory_find_daemon(facts, &item->daemon);
	const struct network_listener *legacy =
		FIND_BY(facts->listeners, facts->listener_count, name, item->daemon.unit);
	if (now != NULL) {
		owner->state = now->state;
		owner->setup = now->setup;
	} else if (legacy != NULL) {
		owner->state = legacy->state;
	}
}

static int listeners_by_port(const void *first, const void *second)
{
	const struct link_listener *a = first;
	const struct link_listener *b = second;
	if (a->socket.at.port != b->socket.at.port)
		return order_of(a->socket.at.port, b->socket.at.port);
	return strcmp(text_or(inventory_daemon_name(a->owner->daemon), ""),
		      text_or(inventory_daemon_name(b->owner->daemon), ""));
}

bool join_listeners(struct cluster_join *join)
{
	if (join->links == NULL)
		return false;
	struct link_host *host = &join->links->hosts[join->cursor++];
	struct host_listeners all = { .join = join,
				      .host = host,
				      .first_owner = join->owners.count };
	const struct network_facts *facts = host->facts;
	for (size_t i = 0; facts != NULL && i < facts->daemon_count; i++)
		listeners_add_daemon(&all, &facts->daemons[i]);
	for (size_t i = 0; facts != NULL && facts->daemon_count == 0 && i < facts->listener_count;
	     i++)
		listeners_add_legacy(&all, &facts->listeners[i]);

	const struct inventory *inventory = inventory_of(join->cluster->snapshot);
	bool is_here = false;
	INVENTORY_FOREACH(item, inventory)
	{
		if (item == inventory->items || strcmp(item[-1].host, item->host) != 0)
			is_here = links_find_host(join->cluster, item->host) == host;
		if (is_here && item->kind == INVENTORY_LISTENER &&
		    item->presence != PRESENCE_RETIRED)
			listeners_add_remembered(&all, item);
	}
	vec_sort(&all.listeners, sizeof(*host->listeners), listeners_by_port);
	host->listener_count = all.listeners.count;
	host->listeners = vec_give(&all.listeners, sizeof(*host->listeners), join->arena);
	map_done(&all.names);
	return join->cursor < join->links->host_count;
}
