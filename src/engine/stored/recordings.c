/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Locates a cluster's recording directory, and checks whether a recorder is writing to it. */

#include "engine/stored/recordings.h"

#include <limits.h>
#include <string.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/contents.h"
#include "base/same.h"
#include "config/settings.h"
#include "engine/stored/owners.h"
#include "engine/stored/state.h"
#include "history/recording/segments.h"

/* The directory of the recording service in contrib. */
#define SERVICE "/var/lib/holter"

static const char *recordings_below(const char *dir, const char *cluster, struct arena *arena)
{
	return arena_printf(arena, "%s/%s", dir, state_file_name(cluster, arena));
}

static struct owners_slot recordings_slot(const char *directory)
{
	return (struct owners_slot){ .directory = directory,
				     .kind = "recording",
				     .usual = CLUSTER_UNNAMED };
}

/* The directory of this user's recordings. */
static const char *recordings_root(const struct settings *settings, struct arena *arena,
				   struct error *err)
{
	const char *root = settings_text(settings, OPT_RECORDINGS);
	if (root != NULL)
		return root;
	return geteuid() == 0 ? SERVICE : state_path("recordings", NULL, arena, err);
}

static const char *recordings_locate(const char *root, const struct site_id *site,
				     struct arena *arena)
{
	const struct owners_slot slot = recordings_slot(root);
	return root == NULL ? NULL : recordings_below(root, owners_find(&slot, site, arena), arena);
}

const char *recordings_path(const struct settings *settings, const struct site_id *site,
			    struct arena *arena, struct error *err)
{
	return recordings_locate(recordings_root(settings, arena, err), site, arena);
}

static bool recordings_is_in_use(const struct owners_slot *slot, const char *name)
{
	struct arena *arena = arena_new();
	const char *path = recordings_below(slot->directory, name, arena);
	const bool is_in_use = access(arena_printf(arena, "%s/lock", path), F_OK) == 0 &&
			       (!segments_is_idle(path) || segments_is_failing(path));
	arena_free(arena);
	return is_in_use;
}

bool recordings_get_slot(const struct settings *settings, struct owners_slot *slot,
			 struct arena *arena, struct error *err)
{
	*slot = recordings_slot(recordings_root(settings, arena, err));
	slot->is_in_use = recordings_is_in_use;
	return slot->directory != NULL;
}

const char *recordings_claim(const struct settings *settings, const struct site_id *site,
			     struct arena *arena, struct error *err)
{
	struct owners_slot slot;
	if (!recordings_get_slot(settings, &slot, arena, err))
		return NULL;
	return recordings_below(slot.directory, owners_claim(&slot, site, arena), arena);
}

void recordings_note_owner(const char *path, const struct site_id *site)
{
	struct arena *arena = arena_new();
	const char *slash = strrchr(path, '/');
	const struct owners_slot slot =
		recordings_slot(arena_strndup(arena, path, (size_t)(slash - path)));
	owners_note(&slot, site, slash + 1);
	arena_free(arena);
}

const char *recordings_find(const struct settings *settings, const struct site_id *site,
			    struct arena *arena, struct error *err)
{
	const char *own = recordings_path(settings, site, arena, err);
	if (own == NULL || access(own, F_OK) == 0)
		return own;
	if (settings_text(settings, OPT_RECORDINGS) == NULL) {
		const char *service = recordings_locate(SERVICE, site, arena);
		if (access(service, R_OK | X_OK) == 0)
			return service;
	}
	return error_null(err, "no recording in %s: start one with holter record, or give a PATH",
			  own);
}

const char *recordings_find_or_default(const struct settings *settings, const struct site_id *site,
				       struct arena *arena, struct error *err)
{
	const char *path = recordings_find(settings, site, arena, err);
	if (path != NULL || !site->is_implied)
		return path;
	return recordings_find(settings, &(const struct site_id){ .name = CLUSTER_UNNAMED }, arena,
			       err);
}

const char *recordings_link(const char *path, const char *name, struct arena *arena)
{
	const char *slash = strrchr(path, '/');
	const char *link =
		recordings_below(arena_strndup(arena, path, (size_t)(slash - path)), name, arena);
	if (symlink(slash + 1, link) == 0)
		return link;
	const bool is_ours = same_text(contents_read_link(link, arena), slash + 1);
	return is_ours ? link : NULL;
}

/* Longer than a follower waits, because this sends a notification. */
#define HUNG_MS 30000

struct watched_recorder {
	const char *root; /* NULL: not watched */
	struct segments_watch heartbeat;
};

struct recordings_watch {
	const struct site_id *site;
	struct watched_recorder own;
	struct watched_recorder service;
};

struct recordings_watch *recordings_watch_new(const struct settings *settings,
					      const struct site_id *site, struct arena *arena)
{
	struct recordings_watch *watch = arena_alloc(arena, sizeof(*watch));
	watch->site = site;
	watch->own.root = recordings_root(settings, arena, NULL);
	if (settings_text(settings, OPT_RECORDINGS) == NULL && geteuid() != 0)
		watch->service.root = SERVICE;
	return watch;
}

static bool recordings_check_recorder(struct watched_recorder *recorder, const struct site_id *site,
				      struct arena *arena, struct error *err)
{
	const char *path = recordings_locate(recorder->root, site, arena);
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
	struct arena *arena = arena_new();
	const bool ok = recordings_check_recorder(&watch->own, watch->site, arena, err) &&
			recordings_check_recorder(&watch->service, watch->site, arena, err);
	arena_free(arena);
	return ok;
}
