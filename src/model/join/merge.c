/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Merges the copies of each backend and server (model/merged.h). Backends are the same if they share
 * a name. Their servers are the same if they are on one node, and have one name or address. */

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "model/join/steps.h"
#include "model/merged.h"

static void merge_begin(struct cluster_join *join)
{
	struct merge_search *merge = &join->merge;
	struct map last = { 0 };
	merge->rows = arena_array_raw(join->arena, join->proxy_count, sizeof(*merge->rows));
	merge->copies = arena_array_raw(join->arena, join->proxy_count, sizeof(*merge->copies));
	merge->last = arena_array_raw(join->scratch, join->proxy_count, sizeof(*merge->last));
	merge->next_service = arena_array(join->scratch, join->service_count, sizeof(uint32_t));
	for (size_t i = 0; i < join->proxy_count; i++)
		merge->copies[i] = (struct merged_copy){ MERGED_NONE, MERGED_NONE };
	for (size_t i = 0; join->cluster->instance_count > 1 && i < join->service_count; i++) {
		const struct cluster_service *s = &join->services[i];
		const size_t before = map_get(&last, s->shared_name);
		if (before != MAP_NONE && join->services[before].instance != s->instance)
			merge->next_service[before] = (uint32_t)i;
		map_set(&last, s->shared_name, i);
	}
	map_done(&last);
	join->cluster->merged.rows = merge->rows;
	join->cluster->merged.copies = merge->copies;
}

static size_t merge_add_row(struct cluster_join *join, size_t proxy, size_t backend, size_t service)
{
	const size_t at = join->cluster->merged.count++;
	join->merge.rows[at] = (struct merged_row){ .first = (uint32_t)proxy,
						    .worst = (uint32_t)proxy,
						    .backend = (uint32_t)backend,
						    .service = (uint32_t)service,
						    .is_stale = join->proxies[proxy].is_stale };
	join->merge.copies[proxy].row = (uint32_t)at;
	join->merge.last[at] = (uint32_t)proxy;
	return at;
}

/* `is_worse`: than the row's worst copy so far. Returns whether it is the worst one now. */
static bool merge_add_copy(struct cluster_join *join, size_t at, size_t proxy, bool is_worse)
{
	struct merge_search *merge = &join->merge;
	struct merged_row *row = &merge->rows[at];
	const bool is_stale = join->proxies[proxy].is_stale;
	merge->copies[proxy].row = (uint32_t)at;
	merge->copies[merge->last[at]].next = (uint32_t)proxy;
	merge->last[at] = (uint32_t)proxy;
	if (is_stale == row->is_stale ? !is_worse : is_stale)
		return false;
	row->worst = (uint32_t)proxy;
	row->is_stale = is_stale;
	return true;
}

/* Whether a server can be a copy of a row. Without a node, only the address tells two hosts apart. */
static bool merge_fits(const struct cluster_join *join, size_t at,
		       const struct cluster_proxy *server)
{
	if (at == MAP_NONE || join->proxies[join->merge.last[at]].instance == server->instance)
		return false;
	const struct cluster_proxy *first = &join->proxies[join->merge.rows[at].first];
	if (first->node != CLUSTER_NONE && server->node != CLUSTER_NONE)
		return first->node == server->node;
	if (first->row->texts[HAP_ADDR] == NULL || server->row->texts[HAP_ADDR] == NULL)
		return true;
	return same_text(first->row->texts[HAP_ADDR], server->row->texts[HAP_ADDR]);
}

/* The merged servers of one backend, indexed only once a copy has them in another order. */
struct merge_index {
	size_t backend; /* its row */
	size_t end; /* the row after the last one that is indexed */
	struct map names;
	struct map addresses;
};

static size_t merge_find_server(const struct cluster_join *join, struct merge_index *index,
				size_t position, const struct cluster_proxy *server)
{
	const struct merged_row *rows = join->merge.rows;
	const size_t count = join->cluster->merged.count;
	size_t at = index->backend + 1 + position;
	if (at < count && same_text(join->proxies[rows[at].first].row->name, server->row->name) &&
	    merge_fits(join, at, server))
		return at;
	for (; index->end < count; index->end++) {
		const struct cluster_proxy *known = &join->proxies[rows[index->end].first];
		map_add(&index->names, known->row->name, index->end);
		if (known->row->texts[HAP_ADDR] != NULL && !hap_has_no_address(known->row))
			map_add(&index->addresses, known->row->texts[HAP_ADDR], index->end);
	}
	at = map_get(&index->names, server->row->name);
	if (!merge_fits(join, at, server))
		at = map_get(&index->addresses, server->row->texts[HAP_ADDR]);
	return merge_fits(join, at, server) ? at : MAP_NONE;
}

static void merge_add_servers(struct cluster_join *join, struct merge_index *index, size_t service)
{
	const struct cluster_service *s = &join->services[service];
	const bool is_first = join->merge.rows[index->backend].service == service;
	for (size_t i = 0; i < s->servers_total; i++) {
		const size_t proxy = s->first_server + i;
		const struct cluster_proxy *server = &join->proxies[proxy];
		const enum server_use use = merged_server_use(server);
		size_t at = is_first ? MAP_NONE : merge_find_server(join, index, i, server);
		if (at == MAP_NONE)
			at = merge_add_row(join, proxy, index->backend, service);
		else if (!merge_add_copy(join, at, proxy, use > join->merge.rows[at].use))
			continue;
		join->merge.rows[at].use = (uint8_t)use;
	}
}

static void merge_count(struct server_tally *tally, const struct merged_row *server)
{
	tally->total++;
	tally->by_use[server->use]++;
}

/* Merges a backend with its copies in the later HAProxy instances. */
static void merge_add_backend(struct cluster_join *join, size_t first)
{
	struct merged *merged = &join->cluster->merged;
	const struct cluster_service *worst = &join->services[first];
	const size_t at = merge_add_row(join, worst->backend_row, merged->count, first);
	struct merge_index index = { .backend = at, .end = at + 1 };
	merge_add_servers(join, &index, first);
	for (size_t i = first; (i = join->merge.next_service[i]) != 0;) {
		const struct cluster_service *s = &join->services[i];
		if (merge_add_copy(join, at, s->backend_row,
				   s->servers_up + s->servers_no_check <
					   worst->servers_up + worst->servers_no_check))
			worst = s;
		merge_add_servers(join, &index, i);
	}
	map_done(&index.names);
	map_done(&index.addresses);

	merged->backend_count++;
	join->merge.rows[at].server_count = (uint32_t)(merged->count - at - 1);
	for (size_t i = at + 1; i < merged->count; i++) {
		const size_t node = join->proxies[merged->rows[i].worst].node;
		merge_count(&merged->servers, &merged->rows[i]);
		if (node != CLUSTER_NONE)
			merge_count(&join->nodes[node].servers_once, &merged->rows[i]);
	}
}

bool join_merge(struct cluster_join *join)
{
	const struct merged *merged = &join->cluster->merged;
	if (join->cursor == 0)
		merge_begin(join);
	const size_t enough = merged->count + JOIN_SLICE;
	for (; join->cursor < join->service_count && merged->count < enough; join->cursor++) {
		if (merged->copies[join->services[join->cursor].backend_row].row == MERGED_NONE)
			merge_add_backend(join, join->cursor);
	}
	return join->cursor < join->service_count;
}
