/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/files/folder_files.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"

static bool folder_files_has_ending(const char *name, const char *ending)
{
	size_t len = strlen(name);
	size_t end = strlen(ending);
	return name[0] != '.' && len > end && strcmp(name + len - end, ending) == 0;
}

/* The order must be the same in each locale. */
static int folder_files_compare(const struct dirent **a, const struct dirent **b)
{
	return strcmp((*a)->d_name, (*b)->d_name);
}

const char *const *folder_files(const char *path, const char *ending, struct arena *arena,
				struct error *err)
{
	struct dirent **entries;
	size_t used = 0;
	int count = scandir(path, &entries, NULL, folder_files_compare);
	if (count < 0)
		return error_null(err, "cannot read directory %s: %s", path, strerror(errno));
	const char **paths = arena_array(arena, (size_t)count + 1, sizeof(*paths));
	for (int i = 0; i < count; i++) {
		if (folder_files_has_ending(entries[i]->d_name, ending))
			paths[used++] = arena_printf(arena, "%s/%s", path, entries[i]->d_name);
		free(entries[i]);
	}
	free(entries);
	if (used > FOLDER_FILES_MAX)
		return error_null(err, "%s has more than %d files", path, FOLDER_FILES_MAX);
	return paths;
}
