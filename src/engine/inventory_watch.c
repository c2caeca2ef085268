/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Updates the inventory after a join, and publishes it for the next one. */

#include "engine/list.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/same.h"
#include "collectors/collector.h"
#include "engine/stored/inventory_file.h"
#include "model/cluster.h"
#include "model/inventory/update.h"

/* Most joins only bring new counters. Without other news, an update is due this often. */
#define UPDATE_MS 30000

struct inventory_watch {
	struct inventory_file *file;
	struct query_scheduler *scheduler;
	struct section *section; /* NULL: nothing has been published */
	char *text; /* of `section` */
	char *stored; /* the file's text, from which that was made */
	uint64_t inputs; /* a hash of those of the last update */
};

struct inventory_watch *inventory_watch_new(struct inventory_file *file,
					    struct query_scheduler *scheduler)
{
	struct inventory_watch *watch = xcalloc(1, sizeof(*watch));
	watch->file = file;
	watch->scheduler = scheduler;
	return watch;
}

static uint64_t inventory_watch_hash_section(uint64_t hash, const struct section *section)
{
	if (section == NULL)
		return hash;
	return hash_mix(hash_mix(hash, (uintptr_t)section), (uint64_t)section->taken_wall_ms);
}

static uint64_t inventory_watch_hash_inputs(const struct cluster *cluster)
{
	const struct snapshot *snapshot = cluster->snapshot;
	uint64_t hash = inventory_watch_hash_section((uint64_t)(clock_mono_ms() / UPDATE_MS),
						     snapshot->cib);
	for (size_t i = 0; i < snapshot->network_count; i++)
		hash = inventory_watch_hash_section(hash, snapshot->network[i].section);
	hash = hash_mix(hash_mix(hash, cluster->proxy_count), cluster->resource_count);
	return hash_mix(hash, cluster->node_count);
}

static void inventory_watch_update(void *user, const struct cluster *cluster)
{
	struct inventory_watch *watch = user;
	if (cluster == NULL || inventory_watch_hash_inputs(cluster) == watch->inputs)
		return;
	watch->inputs = inventory_watch_hash_inputs(cluster);
	struct arena *arena = arena_new();
	const int64_t now_ms = clock_wall_ms();
	const struct inventory next =
		inventory_update(inventory_file_get(watch->file), cluster, now_ms, arena);
	/* The join has seen all that is new, so a one-shot command needs no other. */
	if (inventory_file_set(watch->file, &next, now_ms) && !watch->scheduler->polling.once)
		query_publish(watch->scheduler);
	arena_free(arena);
}

static void inventory_watch_renew(struct inventory_watch *watch, const char *text)
{
	static const struct source source = { .kind = SOURCE_LOCAL,
					      .section = SECTION_NETWORK,
					      .name = INVENTORY_SOURCE };
	const struct document_hook *tap = &watch->scheduler->polling.tap;
	struct error err;
	free(watch->text);
	watch->text = xstrdup(text);
	section_unref(watch->section);
	watch->section = collector_parse(collector_for(SECTION_NETWORK), &source, text,
					 strlen(text), NULL, &err);
	if (tap->document != NULL && watch->section != NULL)
		tap->document(tap->user, tap->cluster, &source, watch->section, text, strlen(text));
}

/* No join needs the baselines, which are most of the file and change with each restart. */
static void inventory_watch_take(struct inventory_watch *watch, const struct inventory *stored)
{
	struct vec items = { 0 };
	struct bytes text = { 0 };
	for (size_t i = 0; i < stored->count; i++) {
		if (stored->items[i].kind != INVENTORY_BASELINE)
			VEC_PUSH(&items, struct inventory_item, stored->items[i]);
	}
	inventory_write(&(struct inventory){ items.items, items.count }, &text);
	if (!same_text(text.data, watch->text))
		inventory_watch_renew(watch, text.data);
	bytes_done(&text);
	vec_done(&items);
}

static void inventory_watch_publish(void *user, struct snapshot *snapshot)
{
	struct inventory_watch *watch = user;
	const char *text = inventory_file_text(watch->file);
	/* The first snapshot is made before the engine starts, when a tap is not ready. */
	if (snapshot->seq == 1 ||
	    (watch->section == NULL && inventory_file_get(watch->file)->count == 0))
		return;
	if (!same_text(text, watch->stored)) {
		free(watch->stored);
		watch->stored = xstrdup(text);
		inventory_watch_take(watch, inventory_file_get(watch->file));
	}
	snapshot_add_network(snapshot, INVENTORY_SOURCE, NULL, watch->section);
}

static void inventory_watch_free(void *user)
{
	struct inventory_watch *watch = user;
	section_unref(watch->section);
	free(watch->text);
	free(watch->stored);
	free(watch);
}

const struct follow_up_kind inventory_follow_up = {
	.publish = inventory_watch_publish,
	.joined = inventory_watch_update,
	.tick = inventory_watch_update,
	.free = inventory_watch_free,
};
