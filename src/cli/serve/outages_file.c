/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Saves the ongoing outages, so that a restart of `holter serve` does not look like a recovery. */

#include "cli/serve/outages_file.h"

#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/log.h"
#include "cli/serve/served_files.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/recorded/stored.h"
#include "engine/fleet.h"
#include "engine/stored/state.h"

#define RECENT_MS (5 * CLOCK_MINUTE_MS)

/* A file is written this often, and at once when the level of a service changes. */
#define SAVE_MS (30 * CLOCK_SECOND_MS)

struct outages_saved {
	uint64_t levels; /* a hash of those in the file; 0: this process has no file */
	int64_t saved_ms; /* monotonic */
	bool has_warned;
};

/* The name counts, because discovery can give a cluster's place to another. */
static uint64_t outages_file_hash_levels(const char *name, const struct live_incidents *all)
{
	uint64_t hash = 0;
	for (size_t i = 0; all != NULL && i < all->level_count; i++) {
		const struct service_level *level = &all->levels[i];
		if (level->severity > SEVERITY_INFO)
			hash += hash_text(hash_text(level->severity, name), level->service);
	}
	return hash;
}

/* A recent file stays, since this process may be killed before its first poll. */
static void outages_file_read(const char *path, struct history *history)
{
	struct error err;
	struct bytes text = { 0 };
	struct live_incidents *all = state_read_text(path, &text, &err) ? stored_read(&text) : NULL;
	bytes_done(&text);
	if (all != NULL && history->incidents == NULL && all->updated_ms <= clock_wall_ms() &&
	    all->updated_ms > clock_wall_ms() - RECENT_MS)
		history->incidents = live_incidents_ref(all);
	else
		unlink(path);
	live_incidents_unref(all);
}

static bool outages_file_write(const char *path, const struct live_incidents *all,
			       struct error *err)
{
	struct arena *arena = arena_new();
	struct live_incidents kept = *all;
	kept.items = arena_array_raw(arena, all->open_count, sizeof(*kept.items));
	kept.count = 0;
	for (size_t i = 0; i < all->open_count; i++) {
		if (live_incident_count_hit(&all->items[i]) > 0)
			kept.items[kept.count++] = all->items[i];
	}
	kept.open_count = kept.count;
	/* The time in which holter is stopped confirms no improvement. */
	kept.levels = arena_copy(arena, all->levels, all->level_count, sizeof(*all->levels));
	for (size_t i = 0; i < kept.level_count; i++)
		kept.levels[i].better_ms = -1;
	kept.updated_ms = clock_wall_ms();
	struct bytes text = { 0 };
	stored_write(&kept, STORED_MEMORY, &text);
	const bool ok = state_write_text(path, text.data, text.len, err);
	bytes_done(&text);
	arena_free(arena);
	return ok;
}

/* Unchanged levels are saved again once their file is `due_ms` old. */
static void outages_file_save(struct outages_file *file, size_t index, int64_t due_ms)
{
	while (file->saved.count <= index)
		vec_add(&file->saved, sizeof(struct outages_saved));
	struct outages_saved *saved = (struct outages_saved *)file->saved.items + index;
	const char *name = served_files_name(file->files, SERVED_OUTAGES, file->fleet, index);
	const struct history *history = engine_history(fleet_engine(file->fleet, index));
	const struct live_incidents *all = history == NULL ? NULL : history->incidents;
	const uint64_t levels = outages_file_hash_levels(name, all);
	if (levels == saved->levels && (levels == 0 || clock_mono_ms() - saved->saved_ms < due_ms))
		return;
	saved->levels = levels;
	saved->saved_ms = clock_mono_ms();
	struct error err;
	struct arena *arena = arena_new();
	const char *path = state_path("outages-", name, arena, &err);
	if (path != NULL && levels == 0) {
		unlink(path);
	} else if (path != NULL && !outages_file_write(path, all, &err) && !saved->has_warned) {
		log_warning("cannot save the current outages: %s", err.text);
		saved->has_warned = true;
	}
	arena_free(arena);
}

void outages_file_open(struct outages_file *file, struct fleet *fleet,
		       const struct served_files *files)
{
	struct arena *arena = arena_new();
	*file = (struct outages_file){ .fleet = fleet, .files = files };
	for (size_t i = 0; i < fleet_count(fleet); i++) {
		struct error err;
		const char *name = served_files_name(files, SERVED_OUTAGES, fleet, i);
		const char *path = state_path("outages-", name, arena, &err);
		struct history *history = engine_history(fleet_engine(fleet, i));
		struct outages_saved saved = { .saved_ms = clock_mono_ms() };
		if (path != NULL && history != NULL) {
			outages_file_read(path, history);
			saved.levels = outages_file_hash_levels(name, history->incidents);
		}
		VEC_PUSH(&file->saved, struct outages_saved, saved);
	}
	arena_free(arena);
}

void outages_file_update(struct outages_file *file)
{
	for (size_t i = 0; file->fleet != NULL && i < fleet_count(file->fleet); i++)
		outages_file_save(file, i, SAVE_MS);
}

void outages_file_close(struct outages_file *file)
{
	for (size_t i = 0; file->fleet != NULL && i < fleet_count(file->fleet); i++)
		outages_file_save(file, i, 0);
	vec_done(&file->saved);
	*file = (struct outages_file){ 0 };
}
