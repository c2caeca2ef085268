/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Picks and locks the name under which `holter serve` stores each cluster's state files. */

#include "cli/serve/served_files.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/files/owned.h"
#include "base/text.h"
#include "config/settings.h"
#include "engine/fleet.h"
#include "engine/new_route.h"
#include "engine/stored/owners.h"
#include "engine/stored/state.h"

/* Each process that may send the messages under a name has a shared lock on one byte of this file,
 * from its start. The byte's position stands for its route. -1 on failure. */
static int served_files_open_routes(const char *name)
{
	struct error err;
	struct arena *arena = arena_new();
	const char *path = state_path(".routes-", name, arena, &err);
	const int fd = path != NULL && owned_make_dirs(path, &err)
			       ? owned_open(AT_FDCWD, path, O_RDONLY)
			       : -1;
	arena_free(arena);
	return fd;
}

/* A `len` of 0 reaches to the end. */
static bool served_files_is_locked(int fd, off_t start, off_t len)
{
	struct flock range = { .l_type = F_WRLCK, .l_start = start, .l_len = len };
	return fcntl(fd, F_OFD_GETLK, &range) == 0 && range.l_type != F_UNLCK;
}

static bool served_files_is_in_use(UNUSED const struct owners_slot *slot, const char *name)
{
	const int routes = served_files_open_routes(name);
	const bool is_in_use = served_files_is_locked(routes, 0, 0);
	state_unlock(routes);
	return is_in_use;
}

/* False if a process with another route has the name. */
static bool served_files_join(struct served_files *files, const char *name, uint32_t route)
{
	const off_t at = (off_t)(route >> 2) + 1;
	const struct flock own = { .l_type = F_RDLCK, .l_start = at, .l_len = 1 };
	const int fd = served_files_open_routes(name);
	/* The lock comes first, so that two which start together cannot both miss the other. */
	if (fcntl(fd, F_OFD_SETLK, &own) == 0 &&
	    (served_files_is_locked(fd, 0, at) || served_files_is_locked(fd, at + 1, 0))) {
		state_unlock(fd);
		return false;
	}
	files->routes = fd;
	return true;
}

/* Only one of the processes that share a name sends. By another route it may watch a clone, so
 * duplicate messages are the lesser evil. */
static void served_files_hold(struct served_files *files, const struct settings *settings)
{
	const struct site_keys keys = site_of_settings(settings->clusters).keys[SITE_ROUTE];
	const char *const wanted = files->names[SERVED_MESSAGES];
	const char *name = wanted;
	uint32_t route = 0;
	for (size_t i = 0; i < keys.count; i++)
		route += keys.items[i];
	for (uint32_t n = route; !served_files_join(files, name, route); n++)
		name = arena_printf(settings->arena, "%s-%08" PRIx32, CLUSTER_UNNAMED, n);
	if (name != wanted)
		fprintf(stderr,
			"holter: on-problem: a holter serve with other sources is using "
			"messages-%s; "
			"this one uses messages-%s, so notifications may come twice\n",
			wanted, name);
	files->names[SERVED_MESSAGES] = name;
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
	const struct site_id known = new_route_identify(settings, slots, count);
	for (size_t i = 0; i < count; i++)
		files->names[i] = owners_claim(&slots[i], &known, settings->arena);
	if (has_messages)
		served_files_hold(files, settings);
}

void served_files_done(struct served_files *files)
{
	if (files->names[SERVED_MESSAGES] != NULL)
		state_unlock(files->routes);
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
