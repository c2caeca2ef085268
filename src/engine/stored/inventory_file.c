/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/stored/inventory_file.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/host.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/same.h"
#include "config/cluster.h"
#include "engine/stored/inventory_import.h"
#include "engine/stored/state.h"

#define FILE_PREFIX "inventory-"

/* holter-record.service runs as a user of its own. */
#define RECORDER_DIRECTORY "/var/lib/holter/.local/state/holter"

struct inventory_file {
	char *path; /* NULL: it is not saved */
	struct arena *arena; /* of the next three */
	const char *text;
	struct inventory_item *items;
	struct inventory inventory;
	bool is_unsaved;
};

/* Returns whether the text has changed. The copy is made by parsing that. */
static bool inventory_file_take(struct inventory_file *file, const struct inventory *next)
{
	struct arena *outdated = NULL;
	struct bytes text = { 0 };
	struct error err;
	inventory_write(next, &text);
	const bool differs = !same_text(text.data, file->text);
	if (differs) {
		outdated = file->arena;
		file->arena = arena_new();
		file->text = arena_strdup(file->arena, text.data);
		inventory_read(text.data, text.len, file->arena, &file->inventory, &err);
		file->inventory.items = file->items =
			arena_copy(file->arena, file->inventory.items, file->inventory.count,
				   sizeof(*file->items));
	}
	for (size_t i = 0; file->inventory.count == next->count && i < next->count; i++)
		file->items[i].is_seen = next->items[i].is_seen;
	arena_free(outdated);
	bytes_done(&text);
	return differs;
}

/* False if the file is absent, unreadable or damaged. */
static bool inventory_file_merge(struct inventory_draft *draft, const char *path, int64_t now_ms)
{
	struct inventory stored = { .count = 0 };
	struct bytes text = { 0 };
	struct error err;
	const bool ok = state_read_text(path, &text, &err) && text.len > 0 &&
			inventory_read(text.data, text.len, draft->arena, &stored, &err);
	if (!ok && text.len > 0)
		log_debug("rebuilding %s: %s", path, err.text);
	inventory_merge(draft, &stored, now_ms);
	bytes_done(&text);
	return ok;
}

static void inventory_file_load(struct inventory_draft *draft, const char *directory,
				const char *cluster, const char *released)
{
	const char *name = state_file_name(cluster, draft->arena);
	const char *path = arena_printf(draft->arena, "%s/" FILE_PREFIX "%s", directory, name);
	if (!inventory_file_merge(draft, path, clock_wall_ms()))
		inventory_import(draft, directory, state_file_name(released, draft->arena));
}

/* `released`: the name in the files that earlier releases have left for this user. */
static struct inventory_file *inventory_file_new(const char *cluster, const char *released)
{
	struct inventory_file *file = xcalloc(1, sizeof(*file));
	struct arena *arena = arena_new();
	struct inventory_draft draft = { .arena = arena };
	struct error err;
	const char *path = cluster == NULL ? NULL : state_path(FILE_PREFIX, cluster, arena, &err);
	if (path != NULL) {
		file->path = xstrdup(path);
		inventory_file_load(&draft,
				    arena_strndup(arena, path, (size_t)(strrchr(path, '/') - path)),
				    cluster, released);
	}
	if (cluster != NULL)
		inventory_file_load(&draft, RECORDER_DIRECTORY, cluster, cluster);
	const struct inventory loaded = inventory_end(&draft, clock_wall_ms());
	inventory_file_take(file, &loaded);
	arena_free(arena);
	return file;
}

struct inventory_file *inventory_file_open(const char *cluster)
{
	return inventory_file_new(cluster, cluster);
}

/* Neither the order of the hosts nor the login makes another site. */
static uint32_t inventory_file_hash_hosts(const struct cluster_value *lists, struct arena *arena)
{
	uint32_t sum = 0;
	for (size_t i = 0; i < lists->count; i++) {
		char *rest = arena_strdup(arena, lists->items[i]);
		for (const char *host; (host = strsep(&rest, ", ")) != NULL;)
			sum += hash_bytes(host_name(host), strlen(host_name(host)));
	}
	return sum;
}

struct inventory_file *inventory_file_open_site(const struct cluster_settings *site)
{
	if (site->name != NULL || site->config == NULL ||
	    site->config->values[CLUSTER_HOST].count == 0)
		return inventory_file_open(cluster_settings_name(site));
	struct arena *arena = arena_new();
	const uint32_t hash = inventory_file_hash_hosts(&site->config->values[CLUSTER_HOST], arena);
	struct inventory_file *file =
		inventory_file_new(arena_printf(arena, "hosts-%08" PRIx32, hash), CLUSTER_UNNAMED);
	arena_free(arena);
	return file;
}

void inventory_file_close(struct inventory_file *file)
{
	if (file == NULL)
		return;
	arena_free(file->arena);
	free(file->path);
	free(file);
}

void inventory_file_detach(struct inventory_file *file)
{
	free(file->path);
	file->path = NULL;
}

const struct inventory *inventory_file_get(const struct inventory_file *file)
{
	return &file->inventory;
}

const char *inventory_file_text(const struct inventory_file *file)
{
	return file->text;
}

static void inventory_file_save(struct inventory_file *file, int64_t now_ms)
{
	struct error err;
	int lock;
	if (!state_hold(file->path, &lock))
		return;
	struct arena *arena = arena_new();
	struct inventory_draft draft = inventory_begin(&file->inventory, arena);
	inventory_file_merge(&draft, file->path, now_ms);
	const struct inventory merged = inventory_end(&draft, now_ms);
	inventory_file_take(file, &merged);
	file->is_unsaved = !state_write_text(file->path, file->text, strlen(file->text), &err);
	if (file->is_unsaved)
		log_debug("cannot save the inventory: %s", err.text);
	arena_free(arena);
	state_unlock(lock);
}

bool inventory_file_set(struct inventory_file *file, const struct inventory *next, int64_t now_ms)
{
	const bool differs = inventory_file_take(file, next);
	file->is_unsaved |= differs;
	if (file->is_unsaved && file->path != NULL)
		inventory_file_save(file, now_ms);
	return differs;
}
