/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Locates what consoles have watched of a cluster, and removes what has expired. */

#include "engine/stored/watched_files.h"

#include <ftw.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/text.h"
#include "config/cluster.h"
#include "engine/stored/state.h"
#include "history/recording/segments.h"

#define DIRECTORY "watched"

/* Equal node names and addresses are not enough to share a history: clones have them too. */
static bool watched_files_is_reserved(UNUSED const struct owners_slot *slot,
				      UNUSED const char *name)
{
	return true;
}

/* All sockets and tunnels on this host are one route, so their options must tell them apart. */
struct owners_slot watched_files_slot(const struct cluster_settings *cluster, struct arena *arena)
{
	const struct cluster_config *config =
		site_label(cluster, arena) == NULL ? cluster->config : NULL;
	return (struct owners_slot){ .directory = state_path(DIRECTORY, NULL, arena, NULL),
				     .kind = DIRECTORY,
				     .usual = state_part_name(CLUSTER_UNNAMED, config, arena),
				     .is_per_name = true,
				     .is_in_use = watched_files_is_reserved };
}

const char *watched_files_path(const char *name, struct arena *arena)
{
	return state_path(DIRECTORY "/", name, arena, NULL);
}

const char *watched_files_find(const struct cluster_settings *cluster, const struct site_id *site,
			       struct arena *arena)
{
	const struct owners_slot slot = watched_files_slot(cluster, arena);
	const char *path = watched_files_path(owners_find(&slot, site, arena), arena);
	return access(text_or(path, ""), R_OK) == 0 ? path : NULL;
}

static int watched_files_expire_cluster(const char *path, UNUSED const struct stat *st, int type,
					struct FTW *walk)
{
	if (type == FTW_D && walk->level == 1)
		segments_expire(path, WATCHED_FILES_AGE_MS);
	return 0;
}

void watched_files_expire(void)
{
	struct arena *arena = arena_new();
	const char *root = state_path(DIRECTORY, NULL, arena, NULL);
	(void)nftw(text_or(root, ""), watched_files_expire_cluster, 2, FTW_PHYS);
	arena_free(arena);
}
