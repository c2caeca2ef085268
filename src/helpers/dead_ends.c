/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds use_backend map entries that route to a backend that does not exist. */

#include "helpers/dead_ends.h"

#include <string.h>
#include <sys/stat.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/map.h"
#include "base/same.h"
#include "helpers/proc/output_read.h"
#include "parsers/listening.h"

#define DEAD_ENDS_MAX 8

/* The maps are read every few seconds. */
#define MAP_SIZE_MAX ((size_t)1 << 20)

#define BLANKS " \t\r"

/* A map may also route by API key. */
static bool dead_ends_is_host_or_path(const char *key)
{
	return strlen(key) <= 64 && (key[0] == '/' || strchr(key, '.') != NULL);
}

/* A rule that names the backend itself comes before the entries. */
static void dead_ends_note_entry(struct network_rule *rule, const struct network_dead_end *entry,
				 const char *key, struct arena *arena)
{
	if (rule->frontend == NULL)
		return;
	if (rule->entry > 0 || !same_text(rule->map, entry->file)) {
		rule->others++;
		return;
	}
	rule->entry = entry->line;
	rule->key = dead_ends_is_host_or_path(key) ? arena_strdup(arena, key) : NULL;
}

/* Each line is "KEY VALUE". */
static void dead_ends_read_map(char *text, const struct map *backends,
			       struct network_proxy *proxies, struct network_dead_end entry,
			       struct arena *arena, struct vec *out)
{
	for (char *line; (line = strsep(&text, "\n")) != NULL;) {
		char *rest = NULL;
		const char *key = strtok_r(line, BLANKS, &rest);
		const char *value = strtok_r(NULL, BLANKS, &rest);
		entry.line++;
		if (key == NULL || value == NULL || key[0] == '#')
			continue;
		const size_t at = map_get(backends, value);
		if (at != MAP_NONE) {
			proxies[at].routing = listening_add_to_digest(proxies[at].routing, key);
			dead_ends_note_entry(&proxies[at].rule, &entry, key, arena);
		}
		if (at != MAP_NONE || out->count == DEAD_ENDS_MAX)
			continue;
		entry.key = dead_ends_is_host_or_path(key) ? arena_strdup(arena, key) : NULL;
		entry.backend = arena_printf(arena, "%.64s", value);
		VEC_PUSH(out, struct network_dead_end, entry);
	}
}

/* Through sudo, the caller must not get lines of a file that is closed to others. */
static bool dead_ends_is_readable(const char *path)
{
	struct stat info;
	return stat(path, &info) == 0 && S_ISREG(info.st_mode) && (info.st_mode & S_IROTH) != 0 &&
	       (size_t)info.st_size <= MAP_SIZE_MAX;
}

void dead_ends_find(struct network_proxy *proxies, size_t count, const char *root,
		    struct arena *arena, struct vec *out)
{
	struct map backends = { 0 };
	for (size_t i = 0; i < count; i++) {
		/* A frontend may have its backend's name. */
		if (!map_add(&backends, proxies[i].name, i) && proxies[i].routing != 0)
			map_set(&backends, proxies[i].name, i);
	}
	for (size_t i = 0; i < count; i++) {
		for (size_t k = 0; k < proxies[i].maps.count; k++) {
			const struct network_dead_end entry = { .frontend = proxies[i].name,
								.file = proxies[i].maps.items[k] };
			const char *path = arena_printf(arena, "%s%s", root, entry.file);
			struct bytes text = { 0 };
			if (entry.file[0] == '/' && dead_ends_is_readable(path) &&
			    output_read_tail(path, MAP_SIZE_MAX, &text))
				dead_ends_read_map(text.data, &backends, proxies, entry, arena,
						   out);
			bytes_done(&text);
		}
	}
	map_done(&backends);
}
