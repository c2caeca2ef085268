/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects certificates that were renewed on disk, but that HAProxy has not loaded yet. */

#include "helpers/renewals.h"

#include <string.h>
#include <sys/stat.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/text.h"
#include "helpers/proc/host_path.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/remote_mounts.h"
#include "parsers/haproxy_model.h"
#include "parsers/pem.h"

/* The search runs every few seconds. Beyond these limits, a renewal goes unnoticed. */
#define FILES_MAX     2048
#define READS_MAX     64
#define FILE_SIZE_MAX ((size_t)1 << 20)

struct renewals_list {
	const char *root;
	const char *base; /* crt-base, or NULL */
	struct remote_mounts mounts; /* stat() could hang there, and keep the mount busy */
	struct arena *arena;
	struct vec files;
};

/* Our path to one of HAProxy's, or NULL. */
static const char *renewals_locate(const char *root, const char *name, struct arena *arena,
				   struct stat *info)
{
	if (name[0] != '/')
		return NULL;
	if (root[0] != '\0')
		return host_path_resolve(root, name, arena, info);
	return stat(name, info) == 0 ? name : NULL;
}

static const char *renewals_locate_local(const struct renewals_list *list, const char *name,
					 struct stat *info)
{
	if (remote_mounts_contain(&list->mounts, name, list->arena))
		return NULL;
	return renewals_locate(list->root, name, list->arena, info);
}

/* The kernel's files have no size, and reading one can have an effect. */
static bool renewals_read(const char *path, const struct stat *info, struct bytes *out)
{
	return S_ISREG(info->st_mode) && info->st_size > 0 &&
	       (size_t)info->st_size <= FILE_SIZE_MAX && output_read_tail(path, FILE_SIZE_MAX, out);
}

static void renewals_add_file(struct renewals_list *list, const char *name)
{
	if (list->files.count < FILES_MAX &&
	    !remote_mounts_contain(&list->mounts, name, list->arena))
		VEC_PUSH(&list->files, const char *, name);
}

/* `word` is a file or a directory. */
static void renewals_add_crt(struct renewals_list *list, const char *word)
{
	char *name = word[0] == '/' || list->base == NULL
			     ? arena_strdup(list->arena, word)
			     : arena_printf(list->arena, "%s/%s", list->base, word);
	struct stat info;
	const char *path = renewals_locate_local(list, name, &info);
	if (name[0] == '/')
		renewals_add_file(list, name);
	if (path == NULL || !S_ISDIR(info.st_mode))
		return;
	name = arena_strdup(list->arena, name);
	for (size_t len = strlen(name); len > 0 && name[len - 1] == '/'; len--)
		name[len - 1] = '\0';
	struct vec entries = { 0 };
	output_glob(arena_printf(list->arena, "%s/*", path), list->arena, &entries);
	VEC_FOREACH (const char *const, entry, &entries) {
		if (!text_is_choice(".key|.ocsp|.issuer|.sctl", strrchr(*entry, '.')))
			renewals_add_file(
				list, arena_printf(list->arena, "%s/%s", name, basename(*entry)));
	}
	vec_done(&entries);
}

/* Each line of a crt-list begins with a certificate. */
static void renewals_add_crt_list(struct renewals_list *list, const char *name)
{
	struct bytes text = { 0 };
	struct stat info;
	const char *path = renewals_locate_local(list, name, &info);
	char *rest = path != NULL && renewals_read(path, &info, &text) ? text.data : NULL;
	for (char *line; (line = strsep(&rest, "\n")) != NULL;) {
		line += strspn(line, " \t");
		line[strcspn(line, " \t\r#[")] = '\0';
		if (line[0] != '\0')
			renewals_add_crt(list, line);
	}
	bytes_done(&text);
}

struct names renewals_list_files(const struct haproxy_model *model, int64_t pid, const char *root,
				 struct arena *arena)
{
	struct renewals_list list = { .root = root,
				      .mounts = remote_mounts_read(pid, arena),
				      .arena = arena };
	for (size_t i = 0; i < model->line_count; i++) {
		for (const char *const *word = model->lines[i].words; word[1] != NULL; word++) {
			if (strcmp(*word, "crt-base") == 0)
				list.base = word[1];
			else if (strcmp(*word, "crt-list") == 0)
				renewals_add_crt_list(&list, word[1]);
			else if (text_is_choice("crt|default-crt", *word))
				renewals_add_crt(&list, word[1]);
		}
	}
	return output_give_names(&list.files, arena);
}

static bool renewals_is_valid(const char *path, const struct stat *info)
{
	struct bytes text = { 0 };
	struct pem_validity validity;
	const bool is_read = renewals_read(path, info, &text) &&
			     pem_read_validity(text.data, text.len, &validity);
	bytes_done(&text);
	return is_read && validity.from_ms <= clock_wall_ms() &&
	       clock_wall_ms() < validity.until_ms;
}

struct names renewals_find(const struct names *files, int64_t pid, const char *root,
			   int64_t loaded_ms, struct arena *arena)
{
	struct vec renewed = { 0 };
	struct renewals_list list = { .root = root, .arena = arena };
	/* A failover may have mounted one since the files were listed. */
	if (files->count > 0)
		list.mounts = remote_mounts_read(pid, arena);
	for (size_t i = 0, reads = 0; i < files->count && reads < READS_MAX; i++) {
		struct stat info;
		const char *path = renewals_locate_local(&list, files->items[i], &info);
		/* A copy can keep its mtime. */
		if (path == NULL || !S_ISREG(info.st_mode) ||
		    info.st_ctime < loaded_ms / CLOCK_SECOND_MS)
			continue;
		reads++;
		if (renewals_is_valid(path, &info))
			VEC_PUSH(&renewed, const char *, arena_strdup(arena, files->items[i]));
	}
	return output_give_names(&renewed, arena);
}
