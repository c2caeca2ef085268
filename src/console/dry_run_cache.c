/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Caches the what-if preview on a details page, and reruns it when the cluster changes. */

#include "console/dry_run_cache.h"

#include <stdlib.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/mem.h"
#include "diagnosis/path/graph.h"
#include "engine/engine.h"
#include "model/loss.h"
#include "model/tri.h"
#include "model/visibility.h"

/* Between the starts of two previews. It doubles for as long as the cluster keeps changing. */
#define PAUSE_MS 2000

/* Durations and time-based rules change without a change of the cluster's state. */
#define REFRESH_MS 60000

struct dry_run_cache {
	struct io *io;
	void (*changed)(void *user);
	void *user;
	struct dry_run_query query;
	const struct engine *engine; /* only compared; NULL: nothing was checked yet */
	uint64_t inputs; /* identifies the snapshots that were checked */
	struct arena *arena; /* of `checked` */
	struct dry_run_result checked;
	uint64_t state; /* of the cluster */
	struct dry_run *shown; /* is ready, or NULL */
	uint64_t shown_state;
	struct dry_run_result result; /* a copy of that of `shown` */
	struct dry_run *next; /* or NULL */
	uint64_t next_state;
	int64_t started_ms; /* monotonic; CLOCK_UNKNOWN: never for this query */
	int64_t pause_ms;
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
		key = hash_mix(key, visibility_of(&newest->sources[i]));
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct hap_row *row = cluster->proxies[i].row;
		if (row->type == HAP_SERVER)
			key = hash_mix(hash_mix(key, cluster->proxies[i].node),
				       hap_gets_clients(row) + 2U * path_is_failing(path, i));
	}
	return key;
}

static void dry_run_cache_check(struct dry_run_cache *cache, const struct path *path,
				const struct snapshot *newest)
{
	arena_free(cache->arena);
	cache->arena = arena_new();
	if (dry_run_is_slow(path->cluster))
		cache->checked = (struct dry_run_result){
			.is_ready = true,
			.is_ok = TRI_UNKNOWN,
			.reason = cache->query.kind == DRY_RUN_STOP
					  ? "the cluster is too large to simulate here; run holter "
					    "job ok-to-stop"
					  : "the cluster is too large to simulate here; see the "
					    "action's preview",
		};
	else
		cache->checked = dry_run_check(&cache->query, newest, path, cache->arena);
	if (cache->checked.is_ready)
		dry_run_cache_drop(cache);
	else
		cache->state = hash_mix(dry_run_cache_hash_state(path, newest),
					dry_run_list_losses(path, cache->arena).count);
}

/* A change does not cancel a preview, or none might ever finish on a busy cluster. */
static void dry_run_cache_advance(struct dry_run_cache *cache)
{
	const int64_t now_ms = clock_mono_ms();
	const int64_t age_ms =
		cache->started_ms == CLOCK_UNKNOWN ? REFRESH_MS : now_ms - cache->started_ms;
	const bool is_current = cache->shown != NULL && cache->shown_state == cache->state;
	if (cache->next == NULL && age_ms >= (is_current ? REFRESH_MS : cache->pause_ms)) {
		cache->pause_ms =
			age_ms >= REFRESH_MS ? PAUSE_MS : MIN(2 * cache->pause_ms, REFRESH_MS / 2);
		cache->started_ms = now_ms;
		cache->next_state = cache->state;
		cache->next = dry_run_start(cache->io, cache->engine, &cache->query, cache->changed,
					    cache->user);
	}
	if (cache->next != NULL && dry_run_result(cache->next)->is_ready) {
		dry_run_free(cache->shown);
		cache->shown = cache->next;
		cache->shown_state = cache->next_state;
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
	const struct snapshot_source cib = visibility_cib(wc.snapshot);
	if (path == NULL || world_awaited(&wc) != NULL ||
	    (path->cluster->pacemaker != NULL && visibility_of(&cib) == VISIBILITY_AWAITED))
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
	if (cache->shown == NULL)
		return NULL;
	cache->result = *dry_run_result(cache->shown);
	cache->result.is_outdated = cache->shown_state != cache->state;
	return &cache->result;
}

bool dry_run_cache_is_busy(const struct dry_run_cache *cache)
{
	return cache->next != NULL;
}
