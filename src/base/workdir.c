/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Moves a long-running process to "/" so that it blocks no unmount, and resolves relative paths. */

#include "base/workdir.h"

#include <limits.h>
#include <mntent.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/mem.h"

/* The directory that was left, or "". */
static char origin[PATH_MAX];
static int visits;

static bool workdir_is_in_mount(const char *path)
{
	FILE *table = setmntent("/proc/self/mounts", "re");
	if (table == NULL)
		return false;
	bool is_inside = false;
	for (const struct mntent *entry; !is_inside && (entry = getmntent(table)) != NULL;) {
		const size_t len = strlen(entry->mnt_dir);
		is_inside = len > 1 && strncmp(path, entry->mnt_dir, len) == 0 &&
			    (path[len] == '/' || path[len] == '\0');
	}
	endmntent(table);
	return is_inside;
}

/* `separator` is ":" for a list of paths, and "" for one. */
static void workdir_resolve_variable(const char *name, const char *separator)
{
	const char *value = getenv(name);
	if (value == NULL)
		return;
	struct arena *arena = arena_new();
	struct bytes resolved = { 0 };
	char *rest = arena_strdup(arena, value);
	for (const char *path; (path = strsep(&rest, separator)) != NULL;)
		bytes_printf(&resolved, "%s%s", workdir_resolve(path, arena),
			     rest == NULL ? "" : separator);
	setenv(name, arena_take(arena, &resolved), 1);
	arena_free(arena);
}

void workdir_leave(void)
{
	/* Under sudo -u, the directory may be out of reach by its path. */
	if (getcwd(origin, sizeof(origin)) == NULL || !workdir_is_in_mount(origin) ||
	    (access(origin, X_OK) == -1 && access(".", X_OK) == 0) || chdir("/") == -1) {
		origin[0] = '\0';
		return;
	}
	workdir_resolve_variable("PATH", ":");
	workdir_resolve_variable("CIB_file", "");
}

void workdir_visit(void)
{
	if (origin[0] != '\0' && chdir(origin) == 0)
		visits++;
}

void workdir_end_visit(void)
{
	if (visits > 0 && --visits == 0 && chdir("/") == -1)
		die("cannot change to the root directory");
}

const char *workdir_resolve(const char *path, struct arena *arena)
{
	if (origin[0] == '\0' || path[0] == '/' || path[0] == '\0' || strcmp(path, "-") == 0)
		return path;
	return arena_printf(arena, "%s/%s", origin, path);
}
