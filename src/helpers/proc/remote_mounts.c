/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tells whether a path is on a file system that can hang, such as NFS. */

#include "helpers/proc/remote_mounts.h"

#include <errno.h>
#include <inttypes.h>
#include <mntent.h>
#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/text.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"

/* Prefixes, as of "nfs4" and "fuse.glusterfs". */
#define REMOTE_TYPES "9p|afs|autofs|beegfs|ceph|cifs|fuse|gfs2|gpfs|lustre|nfs|ocfs2|smb|virtiofs"

/* The kernel's limit: path_resolution(7). */
#define LINKS_MAX 40

bool remote_mounts_has_type(const char *type)
{
	return text_has_prefix_of(REMOTE_TYPES, type);
}

struct remote_mounts remote_mounts_read(int64_t pid, struct arena *arena)
{
	struct vec points = { 0 };
	FILE *table = setmntent(arena_printf(arena, "/proc/%" PRId64 "/mounts", pid), "re");
	if (table == NULL)
		return (struct remote_mounts){ .pid = pid };
	for (const struct mntent *mount; (mount = getmntent(table)) != NULL;) {
		if (remote_mounts_has_type(mount->mnt_type))
			VEC_PUSH(&points, const char *, arena_strdup(arena, mount->mnt_dir));
	}
	endmntent(table);
	return (struct remote_mounts){ pid, output_give_names(&points, arena) };
}

static const char *remote_mounts_parent(const char *path, struct arena *arena)
{
	const char *slash = strrchr(path, '/');
	return slash == NULL ? "" : arena_strndup(arena, path, (size_t)(slash - path));
}

bool remote_mounts_contain(const struct remote_mounts *mounts, const char *path,
			   struct arena *arena)
{
	const char *resolved = "";
	char *rest = arena_strdup(arena, path);
	int links = 0;
	for (const char *name; mounts->points.count > 0 && (name = strsep(&rest, "/")) != NULL;) {
		if (strcmp(name, "..") == 0)
			resolved = remote_mounts_parent(resolved, arena);
		if (*name == '\0' || text_is_choice(".|..", name))
			continue;
		const char *next = arena_printf(arena, "%s/%s", resolved, name);
		if (text_is_among(mounts->points.items, mounts->points.count, next))
			return true;
		const char *target =
			process_read_link(mounts->pid, arena_printf(arena, "root%s", next), arena);
		if (*target == '\0' && errno != EINVAL)
			return false;
		if (*target == '\0') {
			resolved = next;
			continue;
		}
		if (++links > LINKS_MAX)
			return false;
		if (*target == '/')
			resolved = "";
		rest = arena_printf(arena, "%s/%s", target, text_or(rest, ""));
	}
	return false;
}
