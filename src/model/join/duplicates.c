/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the backends that are one service under different names: in each of their HAProxys, the
 * same listening addresses lead to the same servers. */

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/same.h"
#include "base/text.h"
#include "model/inventory/links.h"
#include "model/join/steps.h"
#include "model/network/network.h"

/* Sums ignore the order of the lines. 0: a server's address is unknown. */
static uint64_t duplicates_hash_servers(const struct cluster *c, const struct cluster_service *s)
{
	uint64_t sum = 0;
	SERVICE_FOREACH_SERVER (server, c, s) {
		if (names_address_port(server->row->texts[HAP_ADDR]) <= 0)
			return 0;
		sum += hash_text(0, server->row->texts[HAP_ADDR]);
	}
	return sum;
}

/* A frontend may also bind its host's own address, which differs from host to host. */
static uint64_t duplicates_hash_binds(const struct cluster *c, const struct network_facts *facts,
				      const struct network_proxy *proxy)
{
	uint64_t sum = 0;
	for (size_t i = 0; i < proxy->bind_count; i++) {
		const struct network_endpoint *bind = &proxy->binds[i];
		char key[ADDRESS_KEY_SIZE] = "*";
		if (!address_key(bind->address, key) || map_get(&c->links->vips, key) != MAP_NONE ||
		    !facts_has_address(&facts->addresses, bind->address))
			sum += hash_text((uint64_t)bind->port, key);
	}
	return sum;
}

/* The backends of one HAProxy. */
struct duplicate_search {
	struct cluster_service *services;
	size_t count;
	struct map names; /* to indices into `services`; also those that they share */
	uint64_t *binds; /* of each */
	uint64_t all_binds; /* for a backend that only use_backend leads to */
};

static void duplicates_read_conf(const struct cluster *c, const struct network_facts *facts,
				 struct duplicate_search *search)
{
	for (size_t i = 0; i < facts->proxy_count; i++) {
		const struct network_proxy *proxy = &facts->proxies[i];
		const size_t at = map_get(&search->names, text_or(proxy->backend, proxy->name));
		const uint64_t hash = duplicates_hash_binds(c, facts, proxy);
		search->all_binds += hash;
		if (at != MAP_NONE)
			search->binds[at] += hash;
	}
}

static void duplicates_match(struct cluster_join *join, struct duplicate_search *search)
{
	const char **keys = arena_array(join->scratch, search->count, sizeof(*keys));
	struct map unique = { 0 };
	for (size_t i = 0; i < search->count; i++) {
		const uint64_t servers =
			duplicates_hash_servers(join->cluster, &search->services[i]);
		if (servers == 0)
			continue;
		keys[i] =
			arena_printf(join->scratch, "%" PRIx64 " %" PRIx64, servers,
				     search->binds[i] != 0 ? search->binds[i] : ~search->all_binds);
		if (!map_add(&unique, keys[i], i))
			map_set(&unique, keys[i], MAP_NONE);
	}
	for (size_t i = 0; i < search->count; i++) {
		struct cluster_service *s = &search->services[i];
		if (map_get(&unique, keys[i]) != i)
			continue;
		const size_t first =
			map_add_or_get(&join->duplicates, keys[i], (size_t)(s - join->services));
		const char *name = join->services[first].shared_name;
		/* In this HAProxy, that name may be another backend's. */
		if (map_add(&search->names, name, i))
			s->shared_name = name;
	}
	map_done(&unique);
}

bool join_duplicates(struct cluster_join *join)
{
	const struct cluster *c = join->cluster;
	if (c->links == NULL || c->instance_count < 2 || join->cursor == join->service_count)
		return false;
	struct duplicate_search search = { .services = &join->services[join->cursor] };
	const char *instance = search.services[0].instance;
	const struct network_host *host = network_find_host(c, instance);
	while (join->cursor < join->service_count &&
	       join->services[join->cursor].instance == instance)
		map_add(&search.names, join->services[join->cursor++].backend, search.count++);
	search.binds = arena_array(join->scratch, search.count, sizeof(*search.binds));
	if (host != NULL)
		duplicates_read_conf(c, host->facts, &search);
	if (search.all_binds != 0)
		duplicates_match(join, &search);
	map_done(&search.names);
	return true;
}

static const char *duplicates_key(const struct cluster_join *join, size_t service, const char *name)
{
	return arena_printf(join->scratch, "%s\n%s", join->services[service].instance, name);
}

/* A lost host no longer reports its haproxy.cfg, so its backends keep the duplicates that they
 * had. */
bool join_duplicates_recall(struct cluster_join *join)
{
	const struct cluster *c = join->cluster;
	const struct inventory *inventory = inventory_of(c->snapshot);
	struct map duplicates = { 0 };
	struct map taken = { 0 }; /* one HAProxy never has a service twice */
	INVENTORY_FOREACH(item, inventory)
	{
		if (item->kind == INVENTORY_DUPLICATE && item->presence != PRESENCE_RETIRED &&
		    item->shared_name != NULL)
			map_add(&duplicates, item->name, (size_t)(item - inventory->items));
	}
	if (duplicates.used > 0 && !links_have_all_confs(c)) {
		for (size_t i = 0; i < join->service_count; i++)
			map_add(&taken, duplicates_key(join, i, join->services[i].shared_name), 0);
		for (size_t i = 0; i < join->service_count; i++) {
			const size_t at = map_get(&duplicates, join->services[i].shared_name);
			if (at != MAP_NONE &&
			    map_add(&taken,
				    duplicates_key(join, i, inventory->items[at].shared_name), 0))
				join->services[i].shared_name = inventory->items[at].shared_name;
		}
	}
	map_done(&duplicates);
	map_done(&taken);
	return false;
}
