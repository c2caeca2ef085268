/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "history/cache/cache.h"

#include <dirent.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/whole_file.h"
#include "base/hash.h"
#include "base/log.h"
#include "base/program.h"
#include "base/text.h"
#include "base/vec.h"

#define ENTRY_MAX ((size_t)16 << 20)
/* Longer than a part is of use to reports of the last month. */
#define PART_DAYS 40
/* Bytes in all parts: about a year of a large, busy cluster. */
#define PARTS_MAX ((int64_t)256 << 20)

/* After "sudo -E", the home directory is that of a user who must neither read nor forge root's results. */
static bool cache_is_own(const char *path)
{
	struct stat st;
	return stat(path, &st) == 0 && st.st_uid == geteuid();
}

/* Appends a directory to the path of an own one. False if it is another user's, or missing. */
static bool cache_enter(struct bytes *path, const char *name, bool creates)
{
	const bool may_create = creates && cache_is_own(path->data);
	bytes_printf(path, "/%s", name);
	return (may_create && mkdir(path->data, 0700) == 0) || cache_is_own(path->data);
}

static bool cache_find_directory(bool creates, struct bytes *path)
{
	const char *xdg = text_or(getenv("XDG_CACHE_HOME"), "");
	const char *home = text_or(getenv("HOME"), "");
	const bool has_xdg = xdg[0] == '/';
	if (!has_xdg && home[0] != '/')
		return false;
	bytes_append_string(path, has_xdg ? xdg : home);
	return (has_xdg || cache_enter(path, ".cache", creates)) &&
	       cache_enter(path, "holter", creates);
}

/* Sets the file of a key. False if there is no directory for it. */
static bool cache_find_file(const struct bytes *key, bool creates, struct bytes *path)
{
	if (!cache_find_directory(creates, path))
		return false;
	bytes_printf(path, "/%02" PRIu32, hash_bytes(key->data, key->len) % CACHE_ENTRIES);
	return true;
}

/* Taken once: if an upgrade replaces the program while it runs, its entries must not pass for those of the new one. */
static uint64_t cache_stamp_program(void)
{
	static uint64_t stamp;
	if (stamp == 0)
		stamp = whole_file_stamp(text_or(program_self(), ""));
	return stamp;
}

/* A file has this head, and then the result. The head has the same length for each result of a key. */
static void cache_write_head(const struct bytes *key, const char *result, size_t len,
			     struct bytes *out)
{
	bytes_printf(out, "holter-cache %016" PRIx64 " %016zx %08" PRIx32 " %zu\n",
		     cache_stamp_program(), len, hash_bytes(result, len), key->len);
	bytes_append(out, key->data, key->len);
}

static bool cache_read_result(const struct bytes *key, const struct bytes *file, struct bytes *out)
{
	struct bytes head = { 0 };
	cache_write_head(key, "", 0, &head);
	const size_t at = head.len;
	bool found = file->len > at;
	if (found) {
		bytes_reset(&head);
		cache_write_head(key, file->data + at, file->len - at, &head);
		found = memcmp(head.data, file->data, at) == 0;
	}
	if (found)
		bytes_append(out, file->data + at, file->len - at);
	bytes_done(&head);
	return found;
}

static bool cache_load(const char *path, const struct bytes *key, struct bytes *out)
{
	struct bytes file = { 0 };
	struct error none;
	const bool found = program_self() != NULL && cache_is_own(path) &&
			   whole_file_read(path, ENTRY_MAX, &file, &none) &&
			   cache_read_result(key, &file, out);
	bytes_done(&file);
	return found;
}

static bool cache_write_file(const char *path, const struct bytes *entry, struct error *err)
{
	struct whole_file file;
	if (!whole_file_begin(&file, path, err))
		return false;
	fwrite(entry->data, 1, entry->len, file.out);
	return whole_file_end(&file, 0600, WHOLE_FILE_BRIEF, err);
}

static void cache_store(const char *path, const struct bytes *key, const struct bytes *result)
{
	struct bytes entry = { 0 };
	struct error err;
	if (result->len == 0)
		return;
	cache_write_head(key, result->data, result->len, &entry);
	bytes_append(&entry, result->data, result->len);
	if (entry.len <= ENTRY_MAX && !cache_write_file(path, &entry, &err))
		log_info("the result is not cached: %s", err.text);
	bytes_done(&entry);
}

bool cache_get(const struct bytes *key, struct bytes *out)
{
	struct bytes path = { 0 };
	const bool found = cache_find_file(key, false, &path) && cache_load(path.data, key, out);
	if (found)
		log_info("the result is from the cache: %s", path.data);
	bytes_done(&path);
	return found;
}

void cache_put(const struct bytes *key, const struct bytes *result)
{
	struct bytes path = { 0 };
	if (cache_find_file(key, true, &path))
		cache_store(path.data, key, result);
	bytes_done(&path);
}

static bool cache_find_parts(bool creates, struct bytes *path)
{
	return cache_find_directory(creates, path) && cache_enter(path, "parts", creates);
}

/* Sets the file and the whole key of a part. False if there is no directory for it. */
static bool cache_find_part(const struct cache_parts *parts, const struct stash_key *of,
			    bool creates, struct bytes *path, struct bytes *key)
{
	const struct bytes *context = &parts->context;
	if (!cache_find_parts(creates, path))
		return false;
	bytes_printf(path, "/%08" PRIx32 "-%s-%" PRId64, hash_bytes(context->data, context->len),
		     of->kind, of->at_ms);
	bytes_printf(key, "%s %" PRId64 " %" PRIx64 "\n", of->kind, of->at_ms, of->inputs);
	bytes_append(key, context->data, context->len);
	return true;
}

static bool cache_get_part(void *user, const struct stash_key *of, struct bytes *out)
{
	struct bytes path = { 0 };
	struct bytes key = { 0 };
	const bool found =
		cache_find_part(user, of, false, &path, &key) && cache_load(path.data, &key, out);
	bytes_done(&key);
	bytes_done(&path);
	return found;
}

static void cache_put_part(void *user, const struct stash_key *of, const struct bytes *entry)
{
	struct cache_parts *parts = user;
	struct bytes path = { 0 };
	struct bytes key = { 0 };
	if (cache_find_part(parts, of, true, &path, &key)) {
		cache_store(path.data, &key, entry);
		parts->has_grown = true;
	}
	bytes_done(&key);
	bytes_done(&path);
}

void cache_parts_begin(struct cache_parts *parts)
{
	(void)cache_stamp_program();
	*parts = (struct cache_parts){ .stash = { cache_get_part, cache_put_part, parts } };
}

struct part_file {
	char name[NAME_MAX + 1];
	int64_t written_s;
	int64_t size;
};

static int cache_compare_newest_first(const void *a, const void *b)
{
	const struct part_file *x = a;
	const struct part_file *y = b;
	return (x->written_s < y->written_s) - (x->written_s > y->written_s);
}

/* Returns struct part_file, the newest first. */
static struct vec cache_list_parts(DIR *dir)
{
	struct vec files = { 0 };
	for (const struct dirent *entry; (entry = readdir(dir)) != NULL;) {
		struct stat st;
		if (fnmatch("[0-9a-f]*-[a-z]*-*[0-9]", entry->d_name, 0) != 0 ||
		    fstatat(dirfd(dir), entry->d_name, &st, AT_SYMLINK_NOFOLLOW) != 0)
			continue;
		struct part_file *file = vec_add(&files, sizeof(*file));
		snprintf(file->name, sizeof(file->name), "%s", entry->d_name);
		file->written_s = st.st_mtime;
		file->size = st.st_size;
	}
	vec_sort(&files, sizeof(struct part_file), cache_compare_newest_first);
	return files;
}

static void cache_delete_old_parts(const char *path)
{
	const int64_t oldest_s = clock_wall_ms() / CLOCK_SECOND_MS - PART_DAYS * CLOCK_DAY_S;
	DIR *dir = opendir(path);
	if (dir == NULL)
		return;
	struct vec files = cache_list_parts(dir);
	int64_t total = 0;
	VEC_FOREACH (const struct part_file, file, &files) {
		total += file->size;
		if (file->written_s < oldest_s || total > PARTS_MAX)
			(void)unlinkat(dirfd(dir), file->name, 0);
	}
	vec_done(&files);
	closedir(dir);
}

void cache_parts_end(struct cache_parts *parts)
{
	struct bytes path = { 0 };
	if (parts->has_grown && cache_find_parts(false, &path))
		cache_delete_old_parts(path.data);
	bytes_done(&path);
	bytes_done(&parts->context);
}
