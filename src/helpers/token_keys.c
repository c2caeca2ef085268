/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Hashes Keystone's Fernet keys, so that nodes can be compared without revealing the keys. */

#include "helpers/token_keys.h"

#include <dirent.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/num.h"
#include "helpers/proc/output_read.h"
#include "model/profile.h"

/* A key is 256 bits in Base64. Keystone may write into the directory, so nothing else gets a digest. */
#define KEY_LEN 44

/* A repository with more is not compared. */
#define KEYS_MAX 64

/* False if the file is no key. */
static bool token_keys_digest(const char *path, struct arena *arena, uint16_t *out)
{
	char *key = output_read_text(arena, path);
	const size_t len = strlen(key);
	const bool is_key = strcspn(key, "\n") == KEY_LEN && key[KEY_LEN - 1] == '=';
	if (is_key)
		*out = (uint16_t)hash_bytes(key, KEY_LEN);
	explicit_bzero(key, len);
	return is_key;
}

struct network_keys token_keys_read(const char *directory, struct arena *arena)
{
	DIR *files = opendir(directory);
	if (files == NULL)
		return (struct network_keys){ .count = 0 };
	uint16_t *digests = arena_array(arena, KEYS_MAX, sizeof(*digests));
	struct network_keys keys = { .directory = directory, .digests = digests };
	struct stat status;
	if (fstat(dirfd(files), &status) == 0)
		keys.owner = status.st_uid;
	int64_t highest = -1;
	int64_t number;
	for (const struct dirent *entry; (entry = readdir(files)) != NULL;) {
		if (!num_i64(entry->d_name, 0, INT64_MAX, &number))
			continue;
		const char *path = arena_printf(arena, "%s/%s", directory, entry->d_name);
		if (keys.count == KEYS_MAX ||
		    (entry->d_type != DT_REG && entry->d_type != DT_UNKNOWN) ||
		    !token_keys_digest(path, arena, &digests[keys.count])) {
			keys.count = 0;
			break;
		}
		if (number > highest) {
			highest = number;
			keys.primary = digests[keys.count];
		}
		keys.count++;
	}
	closedir(files);
	if (keys.count == 0)
		keys.directory = NULL;
	return keys;
}

struct network_keys token_keys_find(struct arena *arena)
{
	char *rest = arena_strdup(arena, profile_with(PROFILE_FERNET_KEYS)->key_directories);
	const char *directory = strsep(&rest, "|");
	while (rest != NULL && access(directory, F_OK) != 0)
		directory = strsep(&rest, "|");
	return token_keys_read(directory, arena);
}
