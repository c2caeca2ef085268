/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/serve/outages_file.h"

#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/log.h"
#include "cli/serve/served_files.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/recorded/stored.h"
#include "engine/fleet.h"
#include "engine/stored/state.h"

#define RECENT_MS (5 * CLOCK_MINUTE_MS)

static void outages_file_read(const char *path, struct history *history)
{
	struct error err;
	struct bytes text = { 0 };
	struct live_incidents *all = state_read_text(path, &text, &err) ? stored_read(&text) : NULL;
	bytes_done(&text);
	unlink(path);
	if (all != NULL && history->incidents == NULL && all->updated_ms <= clock_wall_ms() &&
	    all->updated_ms > clock_wall_ms() - RECENT_MS)
		history->incidents = live_incidents_ref(all);
	live_incidents_unref(all);
}

static void outages_file_write(const char *path, struct history *history)
{
	const struct live_incidents *all = history->incidents;
	if (all == NULL || all->level_count == 0)
		return;
	struct vec items = { 0 };
	for (size_t i = 0; i < all->open_count; i++) {
		if (live_incident_count_hit(&all->items[i]) > 0)
			VEC_PUSH(&items, struct live_incident, all->items[i]);
	}
	struct live_incidents kept = *all;
	kept.items = items.items;
	kept.count = kept.open_count = items.count;
	/* The time in which holter is stopped confirms no improvement. */
	for (size_t i = 0; i < kept.level_count; i++)
		kept.levels[i].better_ms = -1;
	kept.updated_ms = clock_wall_ms();
	struct error err;
	struct bytes text = { 0 };
	stored_write(&kept, STORED_MEMORY, &text);
	if (!state_write_text(path, text.data, text.len, &err))
		log_warning("cannot save the current outages: %s", err.text);
	bytes_done(&text);
	vec_done(&items);
}

static void outages_file_visit(struct fleet *fleet, const struct served_files *files,
			       void (*visit)(const char *path, struct history *history))
{
	struct arena *arena = arena_new();
	for (size_t i = 0; i < fleet_count(fleet); i++) {
		struct error err;
		const char *path =
			state_path("outages-", served_files_name(files, SERVED_OUTAGES, fleet, i),
				   arena, &err);
		struct history *history = engine_history(fleet_engine(fleet, i));
		if (path != NULL && history != NULL)
			visit(path, history);
	}
	arena_free(arena);
}

void outages_file_restore(struct fleet *fleet, const struct served_files *files)
{
	outages_file_visit(fleet, files, outages_file_read);
}

void outages_file_save(struct fleet *fleet, const struct served_files *files)
{
	outages_file_visit(fleet, files, outages_file_write);
}
