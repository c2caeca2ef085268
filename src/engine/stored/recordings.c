/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/stored/recordings.h"

#include <sys/statvfs.h>
#include <unistd.h>

#include "base/arena.h"
#include "config/settings.h"
#include "engine/stored/state.h"
#include "history/recording/segments.h"

/* The folder of the recording service in contrib. */
#define SERVICE "/var/lib/holter"

static const char *recordings_below(const char *folder, const char *cluster, struct arena *arena)
{
	return arena_printf(arena, "%s/%s", folder, state_file_name(cluster, arena));
}

const char *recordings_path(const struct settings *settings, const char *cluster,
			    struct arena *arena, struct error *err)
{
	const char *folder = settings_text(settings, OPT_RECORDINGS);
	if (folder != NULL)
		return recordings_below(folder, cluster, arena);
	if (geteuid() == 0)
		return recordings_below(SERVICE, cluster, arena);
	return state_path("recordings/", cluster, arena, err);
}

const char *recordings_find(const struct settings *settings, const char *cluster,
			    struct arena *arena, struct error *err)
{
	const char *own = recordings_path(settings, cluster, arena, err);
	if (own == NULL || access(own, F_OK) == 0)
		return own;
	const char *service = recordings_below(SERVICE, cluster, arena);
	if (settings_text(settings, OPT_RECORDINGS) == NULL && access(service, R_OK | X_OK) == 0)
		return service;
	return error_null(err, "no recording in %s: start one with holter record, or give a PATH",
			  own);
}

const char *recordings_link(const struct settings *settings, const char *name, struct arena *arena)
{
	struct error unused;
	char target[sizeof(CLUSTER_UNNAMED) + 1] = "";
	const char *path = recordings_path(settings, name, arena, &unused);
	if (path == NULL)
		return NULL;
	if (symlink(CLUSTER_UNNAMED, path) == 0)
		return path;
	bool is_ours = readlink(path, target, sizeof(target) - 1) > 0 &&
		       cluster_settings_is_unnamed(target);
	return is_ours ? path : NULL;
}

/* Longer than a follower waits, because this sends a notification. */
#define HUNG_MS 30000

struct watched_recorder {
	const char *path; /* NULL: not watched */
	struct segments_watch heartbeat;
};

struct recordings_watch {
	struct watched_recorder own;
	struct watched_recorder service;
};

struct recordings_watch *recordings_watch_new(const struct settings *settings, const char *cluster,
					      struct arena *arena)
{
	struct recordings_watch *watch = arena_alloc(arena, sizeof(*watch));
	watch->own.path = recordings_path(settings, cluster, arena, NULL);
	if (settings_text(settings, OPT_RECORDINGS) == NULL && geteuid() != 0)
		watch->service.path = recordings_below(SERVICE, cluster, arena);
	return watch;
}

static bool recordings_check_recorder(struct watched_recorder *recorder, struct error *err)
{
	const char *path = recorder->path;
	struct statvfs disk;
	if (path == NULL)
		return true;
	if (segments_silence_ms(&recorder->heartbeat, path) > HUNG_MS)
		return error_set(err, "the recorder of %s is hung", path);
	if (!segments_is_failing(path))
		return true;
	if (statvfs(path, &disk) == 0 &&
	    (disk.f_bavail == 0 || (disk.f_files > 0 && disk.f_favail == 0)))
		return error_set(err, "the file system of %s is full", path);
	return error_set(err, "writes to %s are failing (see the recorder's log)", path);
}

bool recordings_check_recorders(struct recordings_watch *watch, struct error *err)
{
	return recordings_check_recorder(&watch->own, err) &&
	       recordings_check_recorder(&watch->service, err);
}
