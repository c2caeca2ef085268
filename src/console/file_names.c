/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/file_names.h"

#include <dirent.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/arena.h"
#include "base/text.h"
#include "base/user.h"
#include "base/vec.h"

/* Nobody walks through more, and who has to wait for them does not know why. */
#define ENTRIES_MAX 10000

size_t file_last_part(const char *path)
{
	const char *slash = strrchr(path, '/');
	return slash == NULL ? 0 : (size_t)(slash + 1 - path);
}

static bool is_folder(DIR *dir, const struct dirent *entry)
{
	struct stat st;
	if (entry->d_type != DT_LNK && entry->d_type != DT_UNKNOWN)
		return entry->d_type == DT_DIR;
	return fstatat(dirfd(dir), entry->d_name, &st, 0) == 0 && S_ISDIR(st.st_mode);
}

/* A blank at an end of a line is no part of a path. */
static bool can_be_typed(const char *name)
{
	return text_is_clean(name) && name[0] != ' ' && name[strlen(name) - 1] != ' ';
}

static bool answers(const char *name, const char *typed)
{
	bool itself = text_is_choice(".|..", name);
	bool hidden = name[0] == '.' && typed[0] != '.';
	return !itself && !hidden && text_has_prefix(name, typed) && can_be_typed(name);
}

static int compare(const void *a, const void *b)
{
	const char *const *one = a;
	const char *const *two = b;
	return strcmp(*one, *two);
}

size_t file_names(const char *path, struct arena *arena, const char *const **names)
{
	size_t at = file_last_part(path);
	const char *folder = user_path(at == 0 ? "." : arena_strndup(arena, path, at), arena);
	struct vec found = { 0 };
	const struct dirent *entry;
	DIR *dir = opendir(folder);
	for (int i = 0; dir != NULL && i < ENTRIES_MAX && (entry = readdir(dir)) != NULL; i++) {
		if (!answers(entry->d_name, path + at))
			continue;
		const char **name = vec_push(&found, sizeof(*name));
		*name = arena_printf(arena, "%s%s", entry->d_name,
				     is_folder(dir, entry) ? "/" : "");
	}
	if (dir != NULL)
		closedir(dir);
	size_t count = found.count;
	if (count > 0)
		qsort(found.items, count, sizeof(const char *), compare);
	*names = vec_give(&found, sizeof(const char *), arena);
	return count;
}
