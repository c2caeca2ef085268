/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Loads, merges and saves the file that remembers a cluster's inventory. */

#include "engine/stored/inventory_file.h"

#include <inttypes.h>
#include <libgen.h>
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
#include "base/text.h"
#include "config/cluster.h"
#include "engine/stored/inventory_import.h"
#include "engine/stored/owners.h"
#include "engine/stored/state.h"

#define FILE_PREFIX "inventory-"

/* holter-record.service runs as a user of its own. */
#define RECORDER_DIRECTORY "/var/lib/holter/.local/state/holter"

struct inventory_file {
	struct site_id site;
	char *usual; /* see owners_slot; NULL: nothing is read */
	char *name; /* under which it is stored */
	char *path; /* NULL: there is no place for it */
	bool is_detached;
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

static struct owners_slot inventory_file_slot(const struct inventory_file *file,
					      const char *directory)
{
	return (struct owners_slot){ .directory = directory,
				     .kind = "inventory",
				     .usual = file->usual };
}

/* `released`: the name in the files of releases without an inventory. */
static void inventory_file_load(const struct inventory_file *file, struct inventory_draft *draft,
				const char *directory, const char *released)
{
	const struct owners_slot slot = inventory_file_slot(file, directory);
	const char *name = owners_find(&slot, &file->site, draft->arena);
	const char *path = arena_printf(draft->arena, "%s/" FILE_PREFIX "%s", directory,
					state_file_name(name, draft->arena));
	if (!inventory_file_merge(draft, path, clock_wall_ms()) &&
	    (file->site.name != NULL || !owners_is_foreign(&slot, &file->site, released)))
		inventory_import(draft, directory, state_file_name(released, draft->arena));
}

static void inventory_file_set_name(struct inventory_file *file, const char *name,
				    struct arena *arena)
{
	struct error err;
	const char *path = state_path(FILE_PREFIX, name, arena, &err);
	free(file->name);
	free(file->path);
	file->name = xstrdup(name);
	file->path = xstrdup(path);
}

/* Adds the site's files to what is known, unless that has turned out to be another cluster's.
 * Returns whether the inventory has changed. */
static bool inventory_file_reload(struct inventory_file *file)
{
	const struct owners_slot slot = inventory_file_slot(file, NULL);
	struct arena *arena = arena_new();
	struct inventory_draft draft = { .arena = arena };
	if (file->name != NULL && !owners_is_foreign(&slot, &file->site, file->name))
		draft = inventory_begin(&file->inventory, arena);
	inventory_file_set_name(file, owners_find(&slot, &file->site, arena), arena);
	if (file->path != NULL)
		inventory_file_load(file, &draft, dirname(arena_strdup(arena, file->path)),
				    text_or(file->site.name, CLUSTER_UNNAMED));
	inventory_file_load(file, &draft, RECORDER_DIRECTORY, file->usual);
	const struct inventory loaded = inventory_end(&draft, clock_wall_ms());
	const bool differs = inventory_file_take(file, &loaded);
	arena_free(arena);
	return differs;
}

struct inventory_file *inventory_file_open(const char *cluster)
{
	struct inventory_file *file = xcalloc(1, sizeof(*file));
	inventory_file_take(file, &(const struct inventory){ .count = 0 });
	if (cluster == NULL)
		return file;
	file->site.name = file->usual = xstrdup(cluster);
	inventory_file_reload(file);
	return file;
}

/* The name that release ce83af368 has used. */
static const char *inventory_file_usual_name(const struct cluster_config *config,
					     struct arena *arena)
{
	if (config == NULL || config->values[CLUSTER_HOST].count == 0)
		return CLUSTER_UNNAMED;
	const struct cluster_value *lists = &config->values[CLUSTER_HOST];
	uint32_t sum = 0;
	for (size_t i = 0; i < lists->count; i++) {
		char *rest = arena_strdup(arena, lists->items[i]);
		for (const char *host; (host = strsep(&rest, ", ")) != NULL;)
			sum += hash_bytes(host_name(host), strlen(host_name(host)));
	}
	return arena_printf(arena, "hosts-%08" PRIx32, sum);
}

struct inventory_file *inventory_file_open_site(const struct cluster_settings *settings)
{
	struct inventory_file *file = inventory_file_open(settings->name);
	if (settings->name != NULL)
		return file;
	file->site = site_of_settings(settings);
	file->usual = xstrdup(inventory_file_usual_name(settings->config, file->arena));
	inventory_file_reload(file);
	return file;
}

bool inventory_file_identify(struct inventory_file *file, const struct site_id *site)
{
	if (file == NULL || file->usual == NULL || !site_update(&file->site, site))
		return false;
	const struct owners_slot slot = inventory_file_slot(file, NULL);
	const bool differs = inventory_file_reload(file);
	if (!file->is_detached && file->inventory.count > 0)
		owners_note(&slot, &file->site, file->name);
	return differs;
}

void inventory_file_close(struct inventory_file *file)
{
	if (file == NULL)
		return;
	arena_free(file->arena);
	free(file->usual);
	free(file->name);
	free(file->path);
	free(file);
}

void inventory_file_detach(struct inventory_file *file)
{
	file->is_detached = true;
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
	const struct owners_slot slot = inventory_file_slot(file, NULL);
	struct arena *arena = arena_new();
	inventory_file_set_name(file, owners_claim(&slot, &file->site, arena), arena);
	if (file->path == NULL || !state_hold(file->path, &lock)) {
		arena_free(arena);
		return;
	}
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
	if (file->is_unsaved && file->path != NULL && !file->is_detached)
		inventory_file_save(file, now_ms);
	return differs;
}
