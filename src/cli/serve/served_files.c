/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/serve/served_files.h"

#include "base/arena.h"
#include "base/attr.h"
#include "base/text.h"
#include "config/settings.h"
#include "engine/fleet.h"
#include "engine/new_route.h"
#include "engine/stored/owners.h"
#include "engine/stored/state.h"

/* Only a process that sends messages holds a lock. */
static bool served_files_is_in_use(UNUSED const struct owners_slot *slot, const char *name)
{
	struct error err;
	struct arena *arena = arena_new();
	const char *path = state_path("messages-", name, arena, &err);
	int lock = -1;
	const bool is_in_use = path != NULL && !state_hold(path, &lock);
	state_unlock(lock);
	arena_free(arena);
	return is_in_use;
}

static const struct owners_slot slots[SERVED_FILE_COUNT] = {
	[SERVED_OUTAGES] = { NULL, "outages", CLUSTER_UNNAMED, false, served_files_is_in_use },
	[SERVED_MESSAGES] = { NULL, "messages", CLUSTER_UNNAMED, false, served_files_is_in_use },
};

void served_files_claim(struct served_files *files, const struct settings *settings,
			bool has_messages)
{
	const size_t count = has_messages ? SERVED_FILE_COUNT : SERVED_MESSAGES;
	if (settings->cluster_count != 1 || settings->clusters[0].name != NULL)
		return;
	new_route_claim(settings, slots, count);
	const struct site_id known = owners_recall(settings->clusters);
	for (size_t i = 0; i < count; i++)
		files->names[i] = owners_claim(&slots[i], &known, settings->arena);
}

const char *served_files_name(const struct served_files *files, enum served_file which,
			      const struct fleet *fleet, size_t index)
{
	const char *name = fleet_settings(fleet, index)->name;
	return text_or(name, text_or(files->names[which], CLUSTER_UNNAMED));
}

void served_files_note(struct served_files *files, const struct fleet *fleet)
{
	if (files->names[SERVED_OUTAGES] == NULL ||
	    !site_update(&files->site, fleet_site(fleet, 0)))
		return;
	for (size_t i = 0; i < SERVED_FILE_COUNT && files->names[i] != NULL; i++) {
		/* A route that now leads to another cluster must not hand it these files. */
		if (!owners_is_foreign(&slots[i], &files->site, files->names[i]))
			owners_note(&slots[i], &files->site, files->names[i]);
	}
}
