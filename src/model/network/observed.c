/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Derives dependencies between backends from the connections that their servers make. */

#include "model/network/observed.h"

#include "base/arena.h"
#include "base/same.h"
#include "base/vec.h"
#include "model/cluster.h"
#include "model/network/chain.h"
#include "model/network/endpoints.h"
#include "model/snapshot.h"

struct observed_search {
	const struct network *network;
	struct arena *arena;
	struct vec needs;
	struct map keys;
};

static void observed_add(struct observed_search *s, struct network_need need)
{
	if (need.needed != NULL && !same_text(need.service, need.needed) &&
	    map_add(&s->keys, arena_printf(s->arena, "%s\n%s", need.service, need.needed), 0))
		VEC_PUSH(&s->needs, struct network_need, need);
}

static bool observed_has_caller(const struct network_facts *facts, int64_t port)
{
	for (size_t i = 0; i < facts->call_count; i++) {
		if (facts->calls[i].from.port == port)
			return true;
	}
	return false;
}

static bool observed_is_on_host(const struct cluster_proxy *server,
				const struct network_endpoint *at, const struct network_host *host)
{
	if (endpoints_is_local(at))
		return host->haproxy != NULL &&
		       same_text(host->haproxy->instance, server->instance);
	return facts_has_address(&host->facts->addresses, at->address);
}

/* Adds the backends that the unit behind a server has called, also through other daemons. */
static void observed_add_server(struct observed_search *s, const struct cluster_proxy *server,
				const struct network_endpoint *at)
{
	for (size_t i = 0; i < s->network->host_count; i++) {
		const struct network_host *host = &s->network->hosts[i];
		struct chain chain;
		if (!observed_has_caller(host->facts, at->port) ||
		    !observed_is_on_host(server, at, host))
			continue;
		chain_follow(s->network, host, at, &chain);
		CHAIN_FOREACH (link, &chain) {
			const struct network_endpoint *to = &link->call->to;
			const char *needed =
				network_find_backend(s->network, to->address, to->port);
			observed_add(s, (struct network_need){ server->row->proxy, needed, false });
		}
	}
}

const struct network *observed_add_needs(const struct network *network,
					 const struct cluster *cluster)
{
	struct observed_search s = { .network = network, .arena = cluster->arena };
	size_t calls = 0;
	for (size_t i = 0; network != NULL && i < network->host_count; i++)
		calls += network->hosts[i].facts->call_count;
	if (calls == 0)
		return network;
	for (size_t i = 0; i < network->need_count; i++)
		observed_add(&s, network->needs[i]);
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct hap_row *row = cluster->proxies[i].row;
		struct network_endpoint at;
		if (row->type == HAP_SERVER &&
		    facts_read_endpoint(row->texts[HAP_ADDR], s.arena, &at))
			observed_add_server(&s, &cluster->proxies[i], &at);
	}
	struct network *copy = arena_copy(s.arena, network, 1, sizeof(*copy));
	copy->need_count = s.needs.count;
	copy->needs = vec_give(&s.needs, sizeof(struct network_need), s.arena);
	map_done(&s.keys);
	return copy;
}
