/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/program.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/shell.h"
#include "base/text.h"

#define PATH_DEFAULT "/usr/bin:/bin"
#define SUDO_FOLDER  HOLTER_LIBEXECDIR "/path"

/* What started us tells its own path, where we bring our own libraries (packaging/static/start.c). */
#define STARTED_BY "HOLTER_STARTED_BY"

static struct {
	char self[PATH_MAX];
	char bundle[PATH_MAX];
	char sudo_command[PATH_MAX];
	bool is_standalone;
} own;

static bool has_folder(const char *path, const char *folder)
{
	size_t len = strlen(folder);
	while (*path != '\0') {
		size_t part = strcspn(path, ":");
		if (part == len && memcmp(path, folder, len) == 0)
			return true;
		path += part + (path[part] == ':');
	}
	return false;
}

/* Cuts off the last part of a path. */
static void cut_last(char *path)
{
	char *slash = strrchr(path, '/');
	if (slash != NULL)
		*slash = '\0';
}

void program_begin(void)
{
	const char *started_by = getenv(STARTED_BY);
	if (started_by == NULL || started_by[0] != '/' || strlen(started_by) >= sizeof(own.self))
		return;
	strcpy(own.self, started_by);
	strcpy(own.bundle, started_by);
	cut_last(own.bundle);
	cut_last(own.bundle);
	/* Another holter that we start may be an installed one. */
	unsetenv(STARTED_BY);
}

void program_set_standalone(void)
{
	own.is_standalone = true;
}

bool program_is_standalone(void)
{
	return own.is_standalone;
}

const char *program_self(void)
{
	if (own.is_standalone)
		return NULL;
	if (own.self[0] == '\0') {
		ssize_t len = readlink("/proc/self/exe", own.self, sizeof(own.self) - 1);
		own.self[len > 0 ? len : 0] = '\0';
	}
	return text_if_empty(own.self, NULL);
}

const char *program_running_file(void)
{
	return program_bundle() == NULL ? "/proc/self/exe" : program_self();
}

void program_note_sudo_command(void)
{
	/* All distributions have these in sudo's secure_path. RHEL and SLES have no others. */
	static const char secure[] = "/usr/bin/holter|/usr/sbin/holter|/bin/holter|/sbin/holter";
	const char *self = program_self();
	if (self == NULL || text_is_choice(secure, self))
		return;
	struct arena *arena = arena_new();
	snprintf(own.sudo_command, sizeof(own.sudo_command), "%s",
		 text_or(SHELL_COMMAND(arena, "sudo", self), ""));
	arena_free(arena);
}

const char *program_sudo_command(void)
{
	return text_if_empty(own.sudo_command, "sudo holter");
}

const char *program_bundle(void)
{
	return text_if_empty(own.bundle, NULL);
}

/* Appends the path of `name`, which is in this folder of a bundle, or else of an installation. */
static void program_locate(struct bytes *path, const char *in_bundle, const char *installed,
			   const char *name)
{
	const char *self = program_self();
	const char *slash = self == NULL ? NULL : strrchr(self, '/');
	size_t start = path->len;
	if (own.bundle[0] != '\0') {
		bytes_printf(path, "%s/%s/%s", own.bundle, in_bundle, name);
		return;
	}
	if (slash != NULL) {
		bytes_printf(path, "%.*s/%s", (int)(slash - self), self, name);
		if (access(path->data + start, F_OK) == 0)
			return;
		bytes_truncate(path, start);
	}
	bytes_printf(path, "%s/%s", installed, name);
}

void program_data_folder(struct bytes *path, const char *name)
{
	program_locate(path, "share/holter", HOLTER_DATADIR, name);
}

const char *program_find_reader(const char *machine, struct arena *arena)
{
	/* The node receives the file that it names. */
	if (machine[0] == '\0' || strpbrk(machine, "./") != NULL)
		return NULL;
	struct bytes path = { 0 };
	program_locate(&path, "libexec/holter", HOLTER_LIBEXECDIR, "readers");
	bytes_printf(&path, "/%s", machine);
	if (access(path.data, F_OK) != 0)
		bytes_append_string(&path, ".gz");
	const char *found = access(path.data, R_OK) == 0 ? arena_strdup(arena, path.data) : NULL;
	bytes_done(&path);
	return found;
}

void program_search_sbin(void)
{
	static const char *const folders[] = { "/usr/local/sbin", "/usr/sbin", "/sbin" };
	const char *path = getenv("PATH");
	struct bytes longer = { 0 };
	path = text_or(path, PATH_DEFAULT);
	if (!has_folder(path, SUDO_FOLDER))
		bytes_append_string(&longer, SUDO_FOLDER);
	/* An empty name between two colons would be the current folder. */
	if (path[0] != '\0')
		bytes_join(&longer, ":", "%s", path);
	for (size_t i = 0; i < ARRAY_SIZE(folders); i++) {
		if (!has_folder(longer.data, folders[i]))
			bytes_printf(&longer, ":%s", folders[i]);
	}
	if (own.bundle[0] != '\0')
		bytes_printf(&longer, ":%s/tools", own.bundle);
	setenv("PATH", longer.data, 1);
	bytes_done(&longer);
}

const char *program_find(const char *name, struct arena *arena)
{
	const char *path = getenv("PATH");
	struct bytes candidate = { 0 };
	bool found = false;
	if (path == NULL)
		path = PATH_DEFAULT;
	while (*path != '\0' && !found) {
		size_t len = strcspn(path, ":");
		struct stat st;
		bytes_reset(&candidate);
		bytes_append(&candidate, path, len);
		bytes_printf(&candidate, "/%s", name);
		/* An empty entry would mean the current folder and is passed over, as when programs are started. */
		found = len > 0 && stat(candidate.data, &st) == 0 && S_ISREG(st.st_mode) &&
			access(candidate.data, X_OK) == 0;
		path += len + (path[len] == ':');
	}
	const char *last = arena_take(arena, &candidate);
	return found ? last : NULL;
}

bool program_is_installed(const char *name)
{
	struct arena *arena = arena_new();
	const bool is_found = program_find(name, arena) != NULL;
	arena_free(arena);
	return is_found;
}

const char *const *program_join_arguments(const char *const *first, size_t count,
					  const char *const *more, struct arena *arena)
{
	size_t all = count;
	while (more[all - count] != NULL)
		all++;
	const char **words = arena_array(arena, all + 1, sizeof(*words));
	for (size_t i = 0; i < all; i++)
		words[i] = arena_strdup(arena, i < count ? first[i] : more[i - count]);
	return words;
}
