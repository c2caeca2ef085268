/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cache/cache.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/bytes.h"
#include "base/hash.h"
#include "base/log.h"
#include "base/program.h"
#include "base/text.h"
#include "files/whole_file.h"

#define ENTRY_MAX ((size_t)16 << 20)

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

/* Sets the file of a key. False if there is no directory for it. */
static bool cache_find_file(const struct bytes *key, bool creates, struct bytes *path)
{
	const char *xdg = text_or(getenv("XDG_CACHE_HOME"), "");
	const char *home = text_or(getenv("HOME"), "");
	const bool has_xdg = xdg[0] == '/';
	if (!has_xdg && home[0] != '/')
		return false;
	bytes_append_string(path, has_xdg ? xdg : home);
	if ((!has_xdg && !cache_enter(path, ".cache", creates)) ||
	    !cache_enter(path, "holter", creates))
		return false;
	bytes_printf(path, "/%02" PRIu32, hash_bytes(key->data, key->len) % CACHE_ENTRIES);
	return true;
}

/* A file has this head, and then the result. The head has the same length for each result of a key. */
static void cache_write_head(const struct bytes *key, const char *result, size_t len,
			     struct bytes *out)
{
	bytes_printf(out, "holter-cache %016" PRIx64 " %016zx %08" PRIx32 " %zu\n",
		     whole_file_stamp(text_or(program_self(), "")), len, hash_bytes(result, len),
		     key->len);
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

bool cache_get(const struct bytes *key, struct bytes *out)
{
	struct bytes path = { 0 };
	struct bytes file = { 0 };
	struct error none;
	const bool found = program_self() != NULL && cache_find_file(key, false, &path) &&
			   cache_is_own(path.data) &&
			   whole_file_read(path.data, ENTRY_MAX, &file, &none) &&
			   cache_read_result(key, &file, out);
	if (found)
		log_info("the result is from the cache: %s", path.data);
	bytes_done(&file);
	bytes_done(&path);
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

void cache_put(const struct bytes *key, const struct bytes *result)
{
	struct bytes path = { 0 };
	struct bytes entry = { 0 };
	struct error err;
	if (result->len == 0)
		return;
	cache_write_head(key, result->data, result->len, &entry);
	bytes_append(&entry, result->data, result->len);
	if (entry.len <= ENTRY_MAX && cache_find_file(key, true, &path) &&
	    !cache_write_file(path.data, &entry, &err))
		log_info("the result is not cached: %s", err.text);
	bytes_done(&entry);
	bytes_done(&path);
}
