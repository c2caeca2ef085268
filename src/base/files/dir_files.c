/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists the files in a drop-in directory such as conf.d, in a stable order. */

#include "base/files/dir_files.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"

static bool dir_files_has_ending(const char *name, const char *ending)
{
	size_t len = strlen(name);
	size_t end = strlen(ending);
	return name[0] != '.' && len > end && strcmp(name + len - end, ending) == 0;
}

/* The order must be the same in each locale. */
static int dir_files_compare(const struct dirent **a, const struct dirent **b)
{
	return strcmp((*a)->d_name, (*b)->d_name);
}

const char *const *dir_files(const char *path, const char *ending, struct arena *arena,
			     struct error *err)
{
	struct dirent **entries;
	size_t used = 0;
	int count = scandir(path, &entries, NULL, dir_files_compare);
	if (count < 0)
		return error_null(err, "cannot read directory %s: %s", path, strerror(errno));
	const char **paths = arena_array(arena, (size_t)count + 1, sizeof(*paths));
	for (int i = 0; i < count; i++) {
		if (dir_files_has_ending(entries[i]->d_name, ending))
			paths[used++] = arena_printf(arena, "%s/%s", path, entries[i]->d_name);
		free(entries[i]);
	}
	free(entries);
	if (used > DIR_FILES_MAX)
		return error_null(err, "%s has more than %d files", path, DIR_FILES_MAX);
	return paths;
}
