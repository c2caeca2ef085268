/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Checks the owners and modes along a path. */

#include "base/root_only.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"

/* Whether only root can change an absolute path or a directory above it. */
static bool root_only_owns(const char *path, struct arena *arena)
{
	char *part = arena_strdup(arena, path);
	/* Others may add files to a sticky directory, but not replace root's. */
	mode_t excuse = 0;
	for (char *slash; (slash = strrchr(part, '/')) != NULL; excuse = S_ISVTX) {
		struct stat info;
		if (lstat(part, &info) == -1 || info.st_uid != 0)
			return false;
		if (!S_ISLNK(info.st_mode) && (info.st_mode & (S_IWGRP | S_IWOTH)) != 0 &&
		    (info.st_mode & excuse) == 0)
			return false;
		*slash = '\0';
	}
	return true;
}

bool root_only_can_change(const char *path, struct arena *arena)
{
	char other[PATH_MAX];
	if (path[0] != '/') {
		if (getcwd(other, sizeof(other)) == NULL)
			return false;
		path = arena_printf(arena, "%s/%s", other, path);
	}
	return root_only_owns(path, arena) && realpath(path, other) != NULL &&
	       root_only_owns(other, arena);
}
