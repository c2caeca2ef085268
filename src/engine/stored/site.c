/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Fingerprints a cluster by its nodes and addresses, since many share a name like "hacluster". */

#include "engine/stored/site.h"

#include <ctype.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/host.h"
#include "base/io/url.h"
#include "base/text.h"
#include "config/cluster.h"
#include "config/follow.h"
#include "model/corosync.h"
#include "model/network/network.h"
#include "model/pacemaker.h"
#include "model/snapshot.h"

#define ROUTE_HERE 0

static bool site_has_key(const struct site_keys *keys, uint32_t key)
{
	for (size_t i = 0; i < keys->count; i++) {
		if (keys->items[i] == key)
			return true;
	}
	return false;
}

void site_add_key(struct site_keys *keys, uint32_t key)
{
	if (keys->count < SITE_KEYS_MAX && !site_has_key(keys, key))
		keys->items[keys->count++] = key;
}

/* Host names and addresses ignore case. */
static uint32_t site_hash_name(const char *name)
{
	uint64_t hash = 1;
	for (const char *c = name; *c != '\0'; c++)
		hash = hash_mix(hash, (uint64_t)tolower((unsigned char)*c));
	return (uint32_t)hash;
}

static void site_add_login(struct site_id *site, const char *login)
{
	site_add_key(&site->keys[SITE_ROUTE], site_hash_name(host_name(login)));
}

/* The other host to which a source connects by TCP, or NULL. */
static const char *site_find_peer(const struct source *source, struct arena *arena)
{
	struct url_target target;
	struct error err;
	const char *url = source->target;
	if (source->kind == SOURCE_TCP)
		url = arena_printf(arena, "http://%s", source->target);
	else if (source->kind != SOURCE_HTTP)
		return NULL;
	if (!url_parse(url, &target, &err) || host_is_loopback(target.host))
		return NULL;
	return arena_strdup(arena, target.host);
}

static void site_add_source(struct site_id *site, const struct source *source, struct arena *arena)
{
	struct site_keys *routes = &site->keys[SITE_ROUTE];
	const char *peer = site_find_peer(source, arena);
	char path[PATH_MAX];
	if (source->host_count > 0) {
		for (size_t i = 0; i < source->host_count; i++)
			site_add_login(site, source->hosts[i]);
	} else if (peer != NULL) {
		site_add_login(site, peer);
	} else if (source->kind == SOURCE_FILE || source->kind == SOURCE_CIB) {
		const char *file = text_or(realpath(source->target, path), source->target);
		site_add_key(routes, (uint32_t)hash_text(0, file));
	} else if (source->kind == SOURCE_EXEC) {
		site_add_key(routes, (uint32_t)hash_text(0, source->spec));
	} else if (source->kind != SOURCE_AUTO && source->kind != SOURCE_OFF) {
		site_add_key(routes, ROUTE_HERE);
	}
}

static void site_add_sources(struct site_id *site, const struct cluster_settings *settings)
{
	struct arena *arena = arena_new();
	site_add_source(site, &settings->pacemaker, arena);
	site_add_source(site, &settings->corosync, arena);
	/* One HAProxy can be in front of several Pacemaker clusters. */
	const bool has_cluster = site->keys[SITE_ROUTE].count > 0;
	for (size_t i = 0; !has_cluster && i < settings->haproxy_count; i++)
		site_add_source(site, &settings->haproxy[i], arena);
	arena_free(arena);
}

struct site_id site_of_settings(const struct cluster_settings *settings)
{
	struct site_id site = { .name = settings->name };
	struct site_keys *routes = &site.keys[SITE_ROUTE];
	if (site.name != NULL)
		return site;
	if (settings->follow != NULL)
		site_add_key(routes, (uint32_t)hash_text(0, settings->follow->target));
	else
		site_add_sources(&site, settings);
	site.is_implied = routes->count == 0;
	if (site.is_implied)
		site_add_key(routes, ROUTE_HERE);
	return site;
}

/* A host reports only after the gate has admitted it, so its login leads to this cluster too. */
static void site_observe_hosts(struct site_id *seen, const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->network_count; i++) {
		const struct snapshot_source *source = &snapshot->network[i];
		if (source->section == NULL || source->section->data.network->host == NULL)
			continue;
		const struct network_facts *facts = source->section->data.network;
		if (source->host != NULL)
			site_add_login(seen, source->host);
		if (facts->macs.count > 0)
			site_add_key(&seen->keys[SITE_HOST],
				     site_hash_name(facts->host) +
					     site_hash_name(facts->macs.items[0]));
	}
}

/* Without the node list, each node knows only its own address, and they would all differ. */
static struct site_keys site_list_rings(const struct corosync *corosync)
{
	struct site_keys rings = { 0 };
	for (size_t i = 0; corosync != NULL && i < corosync->node_count; i++) {
		const struct coro_node *node = &corosync->nodes[i];
		if (node->address_count == 0 || corosync->node_count == 1)
			return (struct site_keys){ 0 };
		if (!host_is_loopback(node->addresses[0]))
			site_add_key(&rings, site_hash_name(node->addresses[0]));
	}
	return rings;
}

bool site_observe(struct site_id *site, const struct cluster *cluster)
{
	if (site->name != NULL)
		return false;
	struct site_id seen = { .keys[SITE_RING] = site_list_rings(cluster->corosync) };
	const struct network *network = network_of(cluster);
	site_observe_hosts(&seen, cluster->snapshot);
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		if (pacemaker_node_is_member(node->pcmk))
			site_add_key(&seen.keys[SITE_NODE], site_hash_name(node->name));
	}
	for (size_t i = 0; i < cluster->vip_count; i++)
		site_add_key(&seen.keys[SITE_VIP], site_hash_name(cluster->vips[i].address));
	for (size_t i = 0; i < network->vip_count; i++)
		site_add_key(&seen.keys[SITE_VIP], site_hash_name(network->vips[i].address));
	/* A jump host with the tools installed reports itself, but is no cluster. */
	if (cluster->pacemaker != NULL || cluster->corosync != NULL || cluster->proxy_count > 0)
		site->is_implied = false;
	return site_update(site, &seen);
}

static size_t site_count_shared(const struct site_id *a, const struct site_id *b,
				enum site_key kind)
{
	size_t count = 0;
	for (size_t i = 0; i < a->keys[kind].count; i++)
		count += site_has_key(&b->keys[kind], a->keys[kind].items[i]);
	return count;
}

bool site_update(struct site_id *site, const struct site_id *news)
{
	const size_t route_count = site->keys[SITE_ROUTE].count;
	for (size_t i = 0; i < news->keys[SITE_ROUTE].count; i++)
		site_add_key(&site->keys[SITE_ROUTE], news->keys[SITE_ROUTE].items[i]);
	bool has_changed = site->keys[SITE_ROUTE].count != route_count;
	for (enum site_key kind = SITE_HOST; kind < SITE_KEY_COUNT; kind++) {
		/* A reading that shows only some of the known keys may be partial. */
		if (site_count_shared(news, site, kind) == news->keys[kind].count)
			continue;
		site->keys[kind] = news->keys[kind];
		has_changed = true;
	}
	return has_changed;
}

void site_drop_routes(struct site_id *site, const struct site_id *other)
{
	const struct site_keys before = site->keys[SITE_ROUTE];
	site->keys[SITE_ROUTE].count = 0;
	for (size_t i = 0; i < before.count; i++) {
		if (!site_has_key(&other->keys[SITE_ROUTE], before.items[i]))
			site_add_key(&site->keys[SITE_ROUTE], before.items[i]);
	}
}

bool site_has_parts(const struct site_id *site)
{
	for (enum site_key kind = SITE_HOST; kind < SITE_KEY_COUNT; kind++) {
		if (site->keys[kind].count > 0)
			return true;
	}
	return false;
}

static bool site_differs_in(const struct site_id *a, const struct site_id *b, enum site_key kind)
{
	return a->keys[kind].count > 0 && b->keys[kind].count > 0 &&
	       site_count_shared(a, b, kind) == 0;
}

/* Clusters from one template share node names or private addresses, so all kinds must agree. */
static bool site_has_same_parts(const struct site_id *a, const struct site_id *b)
{
	size_t shared = 0;
	if (site_count_shared(a, b, SITE_HOST) > 0)
		return true;
	for (enum site_key kind = SITE_NODE; kind < SITE_KEY_COUNT; kind++) {
		if (site_differs_in(a, b, kind))
			return false;
		shared += site_count_shared(a, b, kind);
	}
	return shared > 0;
}

unsigned site_compare(const struct site_id *a, const struct site_id *b)
{
	unsigned evidence = 0;
	/* A file or an ssh alias can lead to another cluster than it did before. */
	if (site_differs_in(a, b, SITE_NODE))
		return 0;
	if (site_count_shared(a, b, SITE_ROUTE) > 0)
		evidence |= SITE_SAME_ROUTE;
	if (site_has_same_parts(a, b))
		evidence |= SITE_SAME_PARTS;
	return evidence;
}

const char *site_label(const struct cluster_settings *settings, struct arena *arena)
{
	const struct source *source = &settings->pacemaker;
	if (settings->follow != NULL)
		return settings->follow->host;
	if (source->host_count == 0 && settings->haproxy_count > 0)
		source = &settings->haproxy[0];
	if (source->host_count == 0)
		return site_find_peer(source, arena);
	if (source->host_count == 1)
		return host_name(source->hosts[0]);
	return arena_printf(arena, "%s,%s%s", host_name(source->hosts[0]),
			    host_name(source->hosts[1]), source->host_count > 2 ? ",..." : "");
}
