/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Nodes of a cluster that only HAProxy knows: the hosts of its servers. Servers at one address are one
 * host, whatever they are called, and a host that reports that address gives it its name. */

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/find_text.h"
#include "base/host.h"
#include "model/join/steps.h"
#include "model/network/facts.h"
#include "model/network/network.h"

static void add_host(struct cluster_join *join, const char *key, const char *name,
		     const char *address)
{
	size_t known = map_get(&join->host_keys, key);
	if (known != MAP_NONE) {
		if (strcmp(join->hosts[known].name, name) != 0)
			join->hosts[known].many_names = true;
		return;
	}
	key = arena_strdup(join->scratch, key);
	address = arena_strdup(join->arena, address);
	map_add(&join->host_keys, key, join->host_count);
	join->hosts = arena_grow(join->scratch, join->hosts, join->host_count, &join->host_cap,
				 sizeof(*join->hosts));
	join->hosts[join->host_count++] = (struct host){
		.key = key, .name = name, .address = address, .many_names = name[0] == '\0'
	};
}

static void add_named_host(struct cluster_join *join, const char *name)
{
	/* No key of an address begins with '='. */
	add_host(join, arena_printf(join->scratch, "=%s", name), name, NULL);
}

static void add_server_host(struct cluster_join *join, const struct haproxy *haproxy,
			    const struct hap_row *row)
{
	char host[NAMES_MAX];
	char key[ADDRESS_KEY_SIZE];
	if (!address_host(row->texts[HAP_ADDR], host, sizeof(host)) || !address_key(host, key)) {
		if (row->name[0] != '\0')
			add_named_host(join, row->name);
		return;
	}
	if (!address_key_is_local(key))
		add_host(join, key, row->name, host);
	else if (haproxy->info != NULL && haproxy->info->node != NULL)
		add_named_host(join, haproxy->info->node);
}

/* Free slots of a "server-template" are no hosts. Of one server alone it is the name that does not resolve. */
static bool is_free_slot(const struct haproxy *haproxy, size_t i)
{
	const struct hap_row *row = &haproxy->rows[i];
	const struct hap_row *const beside[] = { i > 0 ? row - 1 : NULL,
						 i + 1 < haproxy->row_count ? row + 1 : NULL };
	for (size_t k = 0; hap_has_no_address(row) && k < ARRAY_SIZE(beside); k++) {
		if (beside[k] != NULL && hap_has_no_address(beside[k]) &&
		    strcmp(beside[k]->proxy, row->proxy) == 0)
			return true;
	}
	return false;
}

/* A VIP moves, and so identifies no host. */
static void hosts_index_report(struct cluster_join *join, const struct network_facts *facts,
			       size_t source)
{
	for (size_t i = 0; i < facts->addresses.count; i++) {
		char key[ADDRESS_KEY_SIZE];
		const char *address = facts->addresses.items[i];
		/* Several hosts may have the address of a container bridge. */
		if (address_key(address, key) && network_find_vrrp(facts, address) == NULL &&
		    !map_add(&join->host_reports, arena_strdup(join->scratch, key), source))
			map_set(&join->host_reports, key, MAP_NONE);
	}
}

/* Returns whether any host has reported. */
static bool hosts_take_reported_names(struct cluster_join *join)
{
	const struct snapshot *snapshot = join->cluster->snapshot;
	bool has_reports = false;
	for (size_t i = 0; i < snapshot->network_count; i++) {
		const struct section *section = snapshot->network[i].section;
		if (section != NULL && section->data.network->host != NULL)
			hosts_index_report(join, section->data.network, i);
	}
	for (size_t i = 0; i < join->host_count; i++) {
		struct host *host = &join->hosts[i];
		const size_t source = map_get(&join->host_reports, host->key);
		if (source == MAP_NONE)
			continue;
		const char *name = snapshot->network[source].section->data.network->host;
		if (!host_is_same(host->name, name))
			host->name = name;
		host->many_names = false;
		host->is_reported = has_reports = true;
	}
	return has_reports;
}

/* A host that has not reported is named after its servers, if that is one name and no other host's. */
static void hosts_choose_names(struct cluster_join *join)
{
	struct map names = { 0 }; /* of hosts with an address, to the first that bears it */
	for (size_t i = 0; i < join->host_count; i++) {
		struct host *host = &join->hosts[i];
		host->node = host->is_reported ? host->name : host->address;
		if (host->address == NULL || host->many_names)
			continue;
		struct host *first = &join->hosts[map_add_or_get(&names, host->name, i)];
		if (first == host)
			host->node = host->name;
		else if (!first->is_reported)
			first->node = first->address;
	}
	for (size_t i = 0; i < join->host_count; i++) {
		struct host *host = &join->hosts[i];
		if (host->address == NULL)
			host->node = map_get(&names, host->name) == MAP_NONE ? host->name : NULL;
	}
	map_done(&names);
}

/* Scripts may know a host by either name, since its report can come late or never. */
static void hosts_name(struct cluster_join *join)
{
	hosts_choose_names(join);
	if (join->cluster->snapshot->network_count == 0)
		return;
	for (size_t i = 0; i < join->host_count; i++)
		join->hosts[i].alias = join->hosts[i].node;
	if (hosts_take_reported_names(join))
		hosts_choose_names(join);
}

static void hosts_append(struct arena *arena, const char *const **items, size_t *count,
			 const char *item)
{
	const char **longer = arena_array(arena, *count + 1, sizeof(*longer));
	for (size_t i = 0; i < *count; i++)
		longer[i] = (*items)[i];
	longer[(*count)++] = item;
	*items = longer;
}

/* `nodes` has those added so far, by name. A host may have several addresses. */
static void hosts_add_node(struct cluster_join *join, struct map *nodes, const struct host *host)
{
	const size_t at = map_add_or_get(nodes, host->node, join->cluster->node_count);
	struct cluster_node *node = &join->nodes[at];
	join->cluster->node_count += at == join->cluster->node_count;
	node->name = host->node;
	if (host->address != NULL)
		hosts_append(join->arena, &node->addresses, &node->address_count, host->address);
}

/* What the host of a HAProxy calls itself, or NULL. */
static const char *hosts_reported_name(struct cluster_join *join, const char *instance)
{
	const struct snapshot *snapshot = join->cluster->snapshot;
	const char *wanted = arena_printf(join->scratch, NETWORK_PREFIX "%s", instance);
	const struct snapshot_source *source =
		FIND_BY(snapshot->network, snapshot->network_count, name, wanted);
	if (source == NULL || source->section == NULL)
		return NULL;
	return source->section->data.network->host;
}

/* A load balancer need not be a node, nor have responded. */
static bool hosts_is_other_balancer(struct cluster_join *join, const struct snapshot_source *source,
				    const struct host *host)
{
	if (source->instance == NULL)
		return false;
	const char *reported = hosts_reported_name(join, source->instance);
	if (host_is_same(reported, host->node))
		return false;
	return host_is_same(source->instance, host->alias) || host_is_same(reported, host->alias) ||
	       (source->host != NULL && host_is_same(host_name(source->host), host->alias));
}

/* An alias that can also mean another host would take the commands that are meant for that one. */
static bool hosts_is_alias_ambiguous(struct cluster_join *join, const struct host *host)
{
	const struct snapshot *snapshot = join->cluster->snapshot;
	for (size_t i = 0; i < join->cluster->node_count; i++) {
		const char *name = join->nodes[i].name;
		if (host_is_same(name, host->alias) && strcmp(name, host->node) != 0)
			return true;
	}
	for (size_t i = 0; i < snapshot->source_count; i++) {
		if (hosts_is_other_balancer(join, &snapshot->sources[i], host))
			return true;
	}
	return false;
}

static void make_nodes(struct cluster_join *join)
{
	struct map nodes = { 0 };
	map_reserve(&nodes, join->host_count);
	join->nodes = arena_array(join->arena, join->host_count, sizeof(*join->nodes));
	for (size_t i = 0; i < join->host_count; i++) {
		if (join->hosts[i].node != NULL)
			hosts_add_node(join, &nodes, &join->hosts[i]);
	}
	for (size_t i = 0; i < join->host_count; i++) {
		const struct host *host = &join->hosts[i];
		if (host->node == NULL || host->alias == NULL || host->alias == host->node)
			continue;
		const size_t at = map_get(&nodes, host->node);
		struct cluster_node *node = &join->nodes[at];
		if (map_add(&nodes, host->alias, at) && !hosts_is_alias_ambiguous(join, host))
			hosts_append(join->arena, &node->aliases, &node->alias_count, host->alias);
	}
	map_done(&nodes);
}

/* With keepalived, the load balancers are nodes as well: a VIP is on one of them. Without
 * statistics, they are all that is known. */
static void join_hosts_add_balancers(struct cluster_join *join)
{
	const struct snapshot *snapshot = join->cluster->snapshot;
	size_t first = 0;
	const bool has_stats = snapshot_haproxy(snapshot, &first) != NULL;
	bool has_keepalived = false;
	for (size_t i = 0; i < snapshot->network_count; i++) {
		const struct section *section = snapshot->network[i].section;
		const struct network_facts *facts = section == NULL ? NULL : section->data.network;
		if (facts == NULL || facts->host == NULL)
			continue;
		if (facts->instance_count > 0 || (!has_stats && facts->haproxy != PROCESS_UNKNOWN))
			add_named_host(join, facts->host);
		has_keepalived |= facts->instance_count > 0;
	}
	/* One that is lost has named itself earlier. */
	const struct haproxy *haproxy;
	for (size_t i = 0; has_keepalived && (haproxy = snapshot_haproxy(snapshot, &i)) != NULL;
	     i++) {
		if (haproxy->info != NULL && haproxy->info->node != NULL)
			add_named_host(join, haproxy->info->node);
	}
}

static void hosts_reserve(struct cluster_join *join, size_t count)
{
	map_reserve(&join->host_keys, count);
	join->hosts = arena_array_raw(join->scratch, count, sizeof(*join->hosts));
	join->host_cap = count;
}

bool join_hosts(struct cluster_join *join)
{
	const struct cluster *cluster = join->cluster;
	if (cluster->pacemaker != NULL || cluster->corosync != NULL)
		return false;
	const struct haproxy *haproxy = snapshot_haproxy(join->cluster->snapshot, &join->source);
	if (haproxy == NULL) {
		join->source = 0;
		join_hosts_add_balancers(join);
		hosts_name(join);
		make_nodes(join);
		return false;
	}
	if (join->cursor == 0 && join->host_count == 0)
		hosts_reserve(join, haproxy->row_count);
	for (size_t i = 0; i < JOIN_SLICE && join->cursor < haproxy->row_count; i++) {
		size_t at = join->cursor++;
		const struct hap_row *row = &haproxy->rows[at];
		if (at + PREFETCH_AHEAD < haproxy->row_count) {
			PREFETCH(&row[PREFETCH_AHEAD]);
			PREFETCH(&row[PREFETCH_AHEAD].texts[HAP_ADDR]);
		}
		if (row->type == HAP_SERVER && !is_free_slot(haproxy, at))
			add_server_host(join, haproxy, row);
	}
	if (join->cursor == haproxy->row_count) {
		join->cursor = 0;
		join->source++;
	}
	return true;
}
