/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Shortens node names for display by dropping the domain and the prefix that they all share. */

#include "model/node_names.h"

#include <ctype.h>
#include <string.h>

#include "base/arena.h"
#include "base/host.h"
#include "base/same.h"
#include "base/vec.h"
#include "model/bundle.h"
#include "model/excerpt.h"
#include "model/live_incident.h"
#include "model/names.h"
#include "model/problem.h"

/* The names are chosen after each poll. More hosts than these keep their own, to keep that cheap. */
#define HOSTS_MOST 2000
/* A node's first servers show how the backends spell it. */
#define SERVERS_MOST 100

struct node_names_host {
	const char *real;
	const char *label; /* up to the first dot */
	const char *name; /* NULL: not chosen yet */
	bool is_member;
};

struct node_names {
	struct arena *arena;
	struct vec hosts; /* struct node_names_host */
	struct map reals;
	struct map node_labels; /* to the first node that has it */
	struct vec aliases; /* const char *: how sources and servers spell nodes */
};

/* The first `count` labels of a host name. */
static const char *node_names_labels(const char *name, size_t count, struct arena *arena)
{
	size_t len = strcspn(name, ".");
	while (--count > 0 && name[len] != '\0')
		len += 1 + strcspn(name + len + 1, ".");
	return arena_strndup(arena, name, len);
}

/* Returns NULL for an address, and for a host that is known. */
static const struct node_names_host *node_names_add(struct node_names *all, const char *real,
						    bool is_member)
{
	char key[ADDRESS_KEY_SIZE];
	if (real[0] == '.' || address_key(real, key) || !map_add(&all->reals, real, 0))
		return NULL;
	VEC_ADD(&all->hosts, struct node_names_host, .real = real,
		.label = node_names_labels(real, 1, all->arena), .is_member = is_member);
	return vec_last(&all->hosts, sizeof(struct node_names_host));
}

/* Servers are often named after a node's address in another network. They keep their names if a
 * backend has several on the node, which must stay apart. */
static void node_names_add_servers(struct node_names *all, const struct cluster *cluster,
				   const struct cluster_node *node, const char *label)
{
	const size_t len = strlen(label), before = all->aliases.count;
	const struct hap_row *last = NULL;
	for (size_t i = 0; i < node->server_count && i < SERVERS_MOST; i++) {
		const struct hap_row *row = cluster->proxies[node->servers[i]].row;
		if (strncmp(row->name, label, len) != 0 ||
		    (row->name[len] != '.' && row->name[len] != '\0'))
			continue;
		if (last != NULL && strcmp(row->name, last->name) != 0 &&
		    strcmp(row->proxy, last->proxy) == 0) {
			all->aliases.count = before;
			return;
		}
		if (last == NULL || strcmp(row->name, last->name) != 0)
			VEC_PUSH(&all->aliases, const char *, row->name);
		last = row;
	}
}

static void node_names_add_nodes(struct node_names *all, const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->node_count && all->hosts.count <= HOSTS_MOST; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		if (bundle_is_guest(node))
			continue;
		const struct node_names_host *host =
			node_names_add(all, node->name,
				       node->pcmk == NULL || node->pcmk->type == PCMK_NODE_MEMBER);
		if (host == NULL)
			continue;
		map_add(&all->node_labels, host->label, all->hosts.count - 1);
		node_names_add_servers(all, cluster, node, host->label);
	}
}

/* Whether a name is what is left of a label without its first words. */
static bool node_names_is_tail(const char *label, const char *name)
{
	for (const char *dash = label; (dash = strchr(dash, '-')) != NULL; dash++) {
		if (strcmp(dash + 1, name) == 0)
			return true;
	}
	return false;
}

/* `node`: the label of the node that the source is on, or NULL. It may be reached in another domain. */
static void node_names_add_spelling(struct node_names *all, const char *name, const char *node)
{
	if (same_text(node, node_names_labels(name, 1, all->arena)) &&
	    map_get(&all->node_labels, node) != MAP_NONE)
		VEC_PUSH(&all->aliases, const char *, name);
	else if (node == NULL || !node_names_is_tail(node, name))
		node_names_add(all, name, false);
}

static void node_names_add_source(struct node_names *all, const struct cluster *cluster,
				  const struct snapshot_source *source)
{
	const size_t at = cluster == NULL ? CLUSTER_NONE : cluster_source_node(cluster, source);
	const char *node = at == CLUSTER_NONE
				   ? NULL
				   : node_names_labels(cluster->nodes[at].name, 1, all->arena);
	const char *host = source->host == NULL ? NULL : host_name(source->host);
	if (host != NULL)
		node_names_add_spelling(all, host, node);
	/* An instance that is named after its host is no second one. */
	if (source->instance != NULL &&
	    (host == NULL || !same_text(source->instance, node_names_labels(host, 1, all->arena))))
		node_names_add_spelling(all, source->instance, node);
}

/* Gives each host the fewest labels that no other one begins with. */
static void node_names_drop_domains(struct node_names *all)
{
	struct node_names_host *hosts = all->hosts.items;
	for (size_t labels = 1, left = all->hosts.count; left > 0; labels++) {
		struct map firsts = { 0 };
		for (size_t i = 0; i < all->hosts.count; i++) {
			if (hosts[i].name != NULL)
				continue;
			hosts[i].name = node_names_labels(hosts[i].real, labels, all->arena);
			const size_t first = map_add_or_get(&firsts, hosts[i].name, i);
			if (first != i)
				hosts[i].name = hosts[first].name = NULL;
		}
		map_done(&firsts);
		left = 0;
		for (size_t i = 0; i < all->hosts.count; i++)
			left += hosts[i].name == NULL;
	}
}

/* "lb02" and "controller-0" are read as hosts. "0", "a" and "standby" are not. */
static bool node_names_can_drop(const struct node_names_host *host, const char *prefix, size_t len)
{
	return strncmp(host->label, prefix, len) == 0 && isalpha((unsigned char)host->label[len]) &&
	       strpbrk(host->label + len, "0123456789") != NULL;
}

/* Whether all of several members can do without a prefix, and no host would take another's name. */
static bool node_names_share(const struct node_names *all, const struct map *taken,
			     const char *prefix, size_t len)
{
	size_t members = 0;
	VEC_FOREACH (const struct node_names_host, host, &all->hosts) {
		members += host->is_member;
		if (node_names_can_drop(host, prefix, len)
			    ? map_get(taken, host->name + len) != MAP_NONE
			    : host->is_member)
			return false;
	}
	return members > 1;
}

static void node_names_drop_prefix(struct node_names *all)
{
	struct map taken = { 0 };
	const char *first = "";
	size_t len = 0;
	VEC_FOREACH (const struct node_names_host, host, &all->hosts) {
		map_add(&taken, host->name, 0);
		first = host->is_member ? host->label : first;
	}
	for (const char *dash = first; (dash = strchr(dash, '-')) != NULL; dash++) {
		if (node_names_share(all, &taken, first, (size_t)(dash - first) + 1))
			len = (size_t)(dash - first) + 1;
	}
	VEC_FOREACH (struct node_names_host, host, &all->hosts)
		host->name += node_names_can_drop(host, first, len) ? len : 0;
	map_done(&taken);
}

/* A label that several hosts share stands for none of them. */
static void node_names_add_alias(const char *alias, const struct node_names_host *host)
{
	if (strchr(host->name, '.') == NULL)
		short_names_add(alias, host->name);
}

static void node_names_publish(const struct node_names *all)
{
	const struct node_names_host *hosts = all->hosts.items;
	VEC_FOREACH (const struct node_names_host, host, &all->hosts) {
		short_names_add(host->real, host->name);
		node_names_add_alias(host->label, host);
	}
	VEC_FOREACH (const char *const, alias, &all->aliases) {
		const char *label = node_names_labels(*alias, 1, all->arena);
		if (map_get(&all->reals, *alias) == MAP_NONE)
			node_names_add_alias(*alias, &hosts[map_get(&all->node_labels, label)]);
	}
}

static void node_names_keep_problem(const struct problem *problem)
{
	short_names_keep(problem->statement.reason);
	for (size_t i = 0; i < problem->quotes.count; i++)
		short_names_keep(problem->quotes.items[i].text);
	for (size_t i = 0; i < problem->excerpt_count; i++) {
		short_names_keep(problem->excerpts[i].command);
		for (size_t k = 0; k < problem->excerpts[i].count; k++)
			short_names_keep(problem->excerpts[i].lines[k].text);
	}
}

/* Daemons' words are quoted as they were written. An incident's cause can outlast its problem. */
static void node_names_keep_quotes(const struct world_cluster *wc)
{
	const struct problems *problems = wc->problems;
	const struct live_incidents *incidents = live_incident_list(problems);
	const struct pacemaker *pacemaker = wc->cluster == NULL ? NULL : wc->cluster->pacemaker;
	for (size_t i = 0; pacemaker != NULL && i < pacemaker->failure_count; i++)
		short_names_keep(pacemaker->failures[i].exit_reason);
	for (size_t i = 0; pacemaker != NULL && i < pacemaker->fencing_count; i++)
		short_names_keep(pacemaker->fencing[i].exit_reason);
	for (size_t i = 0; problems != NULL && i < problems->count; i++)
		node_names_keep_problem(&problems->items[i]);
	for (size_t i = 0; i < incidents->open_count; i++)
		node_names_keep_problem(&incidents->items[i].cause);
}

void node_names_begin(const struct world_cluster *clusters, size_t count)
{
	struct node_names all = { .arena = arena_new() };
	for (size_t i = 0; i < count; i++) {
		if (clusters[i].cluster != NULL)
			node_names_add_nodes(&all, clusters[i].cluster);
	}
	for (size_t i = 0; i < count && all.hosts.count <= HOSTS_MOST; i++) {
		for (size_t k = 0; k < clusters[i].snapshot->source_count; k++)
			node_names_add_source(&all, clusters[i].cluster,
					      &clusters[i].snapshot->sources[k]);
	}
	short_names_begin();
	if (all.hosts.count <= HOSTS_MOST) {
		node_names_drop_domains(&all);
		node_names_drop_prefix(&all);
		node_names_publish(&all);
	}
	for (size_t i = 0; i < count; i++)
		node_names_keep_quotes(&clusters[i]);
	vec_done(&all.hosts);
	vec_done(&all.aliases);
	map_done(&all.reals);
	map_done(&all.node_labels);
	arena_free(all.arena);
}

/* Never dereferenced. New data can get the address of older data, so it has their numbers too. */
struct node_names_origin {
	const void *snapshot;
	const void *cluster;
	const void *problems;
	uint64_t seq;
	uint64_t joined_seq;
	int64_t judged_ms;
};

static struct node_names_origin node_names_find_origin(const struct world_cluster *wc)
{
	return (struct node_names_origin){
		.snapshot = wc->snapshot,
		.cluster = wc->cluster,
		.problems = wc->problems,
		.seq = wc->snapshot->seq,
		.joined_seq = wc->cluster == NULL ? 0 : wc->cluster->snapshot->seq,
		.judged_ms = live_incident_list(wc->problems)->updated_ms,
	};
}

static bool node_names_is_current(const struct node_names_cache *cache,
				  const struct world_cluster *clusters, size_t count)
{
	if (cache->names == NULL || cache->origins.count != count)
		return false;
	VEC_FOREACH (const struct node_names_origin, then, &cache->origins) {
		const struct node_names_origin now = node_names_find_origin(clusters++);
		if (now.snapshot != then->snapshot || now.cluster != then->cluster ||
		    now.problems != then->problems || now.seq != then->seq ||
		    now.joined_seq != then->joined_seq || now.judged_ms != then->judged_ms)
			return false;
	}
	return true;
}

void node_names_begin_cached(struct node_names_cache *cache, const struct world_cluster *clusters,
			     size_t count)
{
	if (!node_names_is_current(cache, clusters, count)) {
		node_names_cache_done(cache);
		node_names_begin(clusters, count);
		cache->names = short_names_detach();
		for (size_t i = 0; i < count; i++)
			VEC_PUSH(&cache->origins, struct node_names_origin,
				 node_names_find_origin(&clusters[i]));
	}
	short_names_begin_with(cache->names);
}

void node_names_cache_done(struct node_names_cache *cache)
{
	short_names_free(cache->names);
	vec_done(&cache->origins);
	*cache = (struct node_names_cache){ 0 };
}
