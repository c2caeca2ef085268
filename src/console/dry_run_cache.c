/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/dry_run_cache.h"

#include <stdlib.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/mem.h"
#include "diagnosis/path/graph.h"
#include "engine/engine.h"
#include "model/loss.h"
#include "model/sight.h"
#include "model/tri.h"

/* Between the starts of two previews, so that a changing cluster is not simulated in a loop. */
#define PAUSE_MS 2000

/* Durations and time-based rules change without a change of the cluster's state. */
#define REFRESH_MS 60000

/* A preview parses the CIB in the event loop, and the CIB has a history for each resource on each
 * node. Beyond these sizes, that would delay keys, so it is left to an explicit command. */
#define HISTORIES_MAX 4000
#define PROXIES_MAX   5000

struct dry_run_cache {
	struct io *io;
	void (*changed)(void *user);
	void *user;
	struct dry_run_query query;
	const struct engine *engine; /* only compared; NULL: nothing was checked yet */
	uint64_t inputs; /* identifies the snapshots that were checked */
	struct arena *arena; /* of `checked` */
	struct dry_run_result checked;
	uint64_t state; /* of the cluster, for which both runs are */
	struct dry_run *shown; /* is ready, or NULL */
	struct dry_run *next; /* or NULL */
	int64_t started_ms; /* monotonic; CLOCK_UNKNOWN: never for this query */
};

struct dry_run_cache *dry_run_cache_new(struct io *io, void (*changed)(void *user), void *user)
{
	struct dry_run_cache *cache = xcalloc(1, sizeof(*cache));
	*cache = (struct dry_run_cache){ .io = io, .changed = changed, .user = user };
	return cache;
}

static void dry_run_cache_drop(struct dry_run_cache *cache)
{
	dry_run_free(cache->shown);
	dry_run_free(cache->next);
	cache->shown = cache->next = NULL;
}

void dry_run_cache_free(struct dry_run_cache *cache)
{
	if (cache == NULL)
		return;
	dry_run_cache_drop(cache);
	arena_free(cache->arena);
	free(cache);
}

void dry_run_cache_want(struct dry_run_cache *cache, const struct dry_run_query *query)
{
	if (dry_run_is_same(&cache->query, query))
		return;
	dry_run_cache_drop(cache);
	cache->query = *query;
	cache->engine = NULL;
	if (query->kind != DRY_RUN_NONE)
		cache->changed(cache->user);
}

/* Changes whenever a preview could have another outcome. */
static uint64_t dry_run_cache_hash_state(const struct path *path, const struct snapshot *newest)
{
	const struct cluster *cluster = path->cluster;
	uint64_t key = hash_mix(loss_key(cluster), cluster->cib != NULL);
	key = hash_mix(hash_mix(key, path->services.count), path->entries.count);
	for (size_t i = 0; i < newest->source_count; i++)
		key = hash_mix(key, sight_of(&newest->sources[i]));
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct hap_row *row = cluster->proxies[i].row;
		if (row->type == HAP_SERVER)
			key = hash_mix(hash_mix(key, cluster->proxies[i].node),
				       hap_gets_clients(row) + 2U * path_is_failing(path, i));
	}
	return key;
}

static const char *dry_run_cache_too_large(const struct dry_run_query *query, struct arena *arena)
{
	static const char reason[] = "a cluster of this size is simulated only on request";
	if (query->kind == DRY_RUN_STOP)
		return arena_printf(arena, "%s; run holter job ok-to-stop", reason);
	return arena_printf(arena, "%s; its action shows a preview", reason);
}

static void dry_run_cache_check(struct dry_run_cache *cache, const struct path *path,
				const struct snapshot *newest)
{
	const struct cluster *cluster = path->cluster;
	arena_free(cache->arena);
	cache->arena = arena_new();
	cache->checked = dry_run_check(&cache->query, newest, path, cache->arena);
	if (!cache->checked.is_ready &&
	    (cluster->resource_count * cluster->node_count > HISTORIES_MAX ||
	     cluster->proxy_count > PROXIES_MAX))
		cache->checked = (struct dry_run_result){
			.is_ready = true,
			.is_ok = TRI_UNKNOWN,
			.reason = dry_run_cache_too_large(&cache->query, cache->arena),
		};
	const uint64_t state = cache->checked.is_ready ? 0 : dry_run_cache_hash_state(path, newest);
	if (state != cache->state)
		dry_run_cache_drop(cache);
	cache->state = state;
}

static void dry_run_cache_advance(struct dry_run_cache *cache)
{
	const int64_t now_ms = clock_mono_ms();
	const int64_t pause_ms = cache->shown == NULL ? PAUSE_MS : REFRESH_MS;
	if (cache->next == NULL &&
	    (cache->started_ms == CLOCK_UNKNOWN || now_ms - cache->started_ms >= pause_ms)) {
		cache->started_ms = now_ms;
		cache->next = dry_run_start(cache->io, cache->engine, &cache->query, cache->changed,
					    cache->user);
	}
	if (cache->next != NULL && dry_run_result(cache->next)->is_ready) {
		dry_run_free(cache->shown);
		cache->shown = cache->next;
		cache->next = NULL;
	}
}

const struct dry_run_result *dry_run_cache_update(struct dry_run_cache *cache,
						  const struct engine *engine)
{
	if (cache->query.kind == DRY_RUN_NONE)
		return NULL;
	const struct world_cluster wc = engine_world(engine);
	const struct path *path = engine_path(engine);
	const bool is_new = engine != cache->engine;
	if (is_new) {
		dry_run_cache_drop(cache);
		cache->started_ms = CLOCK_UNKNOWN;
	}
	const struct snapshot_source cib = sight_cib(wc.snapshot);
	if (path == NULL || world_awaited(&wc) != NULL ||
	    (path->cluster->pacemaker != NULL && sight_of(&cib) == SIGHT_AWAITED))
		return NULL;
	const uint64_t inputs =
		hash_mix(hash_mix(0, wc.snapshot->seq), path->cluster->snapshot->seq);
	if (is_new || inputs != cache->inputs)
		dry_run_cache_check(cache, path, wc.snapshot);
	cache->engine = engine;
	cache->inputs = inputs;
	if (cache->checked.is_ready)
		return &cache->checked;
	dry_run_cache_advance(cache);
	return cache->shown == NULL ? NULL : dry_run_result(cache->shown);
}

bool dry_run_cache_is_busy(const struct dry_run_cache *cache)
{
	return cache->next != NULL;
}
