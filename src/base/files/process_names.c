/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Scans /proc for processes with a given name. */

#include "base/files/process_names.h"

#include <ctype.h>
#include <dirent.h>
#include <limits.h>
#include <stdio.h>

#include "base/arena.h"
#include "base/contents.h"
#include "base/text.h"

static bool process_names_match(int proc, const char *pid, const char *names)
{
	char path[NAME_MAX + sizeof("/comm")];
	char name[32];
	snprintf(path, sizeof(path), "%s/comm", pid);
	const size_t len = contents_read_start(proc, path, name, sizeof(name));
	if (len == 0)
		return false;
	name[len - 1] = '\0'; /* the newline */
	return text_is_choice(names, name);
}

struct vec process_names_find(const char *proc, const char *names, struct arena *arena)
{
	struct vec found = { 0 };
	DIR *all = opendir(proc);
	if (all == NULL)
		return found;
	for (const struct dirent *entry; (entry = readdir(all)) != NULL;) {
		const char *pid = entry->d_name;
		if (isdigit((unsigned char)pid[0]) && process_names_match(dirfd(all), pid, names))
			VEC_PUSH(&found, const char *, arena_printf(arena, "%s/%s", proc, pid));
	}
	closedir(all);
	return found;
}
