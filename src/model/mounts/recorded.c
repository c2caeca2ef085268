/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The file systems of a cluster as a document of a recording. */

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/error.h"
#include "base/fields.h"
#include "base/num.h"
#include "model/mounts/mounts.h"

enum column {
	COLUMN_KEY = 0,
	COLUMN_NODE,
	COLUMN_RESOURCE,
	COLUMN_DIRECTORY,
	COLUMN_CONFIGURED,
	COLUMN_MOUNTED,
	COLUMN_STATE,
	COLUMN_REASON,
	COLUMN_AMOUNTS,
	COLUMN_COUNT = COLUMN_AMOUNTS + 4
};

#define X(id, word) [id] = (word),
static const char *const state_words[] = { MOUNT_STATES(X) };
#undef X

void mounts_write(const struct mounts *mounts, struct bytes *out)
{
	struct arena *arena = arena_new();
	bytes_append_string(out, "mounts\n");
	for (size_t i = 0; i < mounts->count; i++) {
		const struct mount *m = &mounts->items[i];
		FIELDS_PUT(out, NULL, "mount", m->node, m->resource, m->directory,
			   m->may_be_read_only ? "ro" : "rw", m->facts.read_only ? "ro" : "rw",
			   state_words[m->facts.state], m->facts.reason,
			   arena_printf(arena, "%" PRId64, m->facts.bytes.used),
			   arena_printf(arena, "%" PRId64, m->facts.bytes.free),
			   arena_printf(arena, "%" PRId64, m->facts.inodes.used),
			   arena_printf(arena, "%" PRId64, m->facts.inodes.free));
	}
	arena_free(arena);
}

/* A word of a later release is unknown. */
static enum mount_state recorded_read_state(const char *word)
{
	for (enum mount_state state = 0; state < MOUNT_STATE_COUNT; state++) {
		if (strcmp(state_words[state], word) == 0)
			return state;
	}
	return MOUNT_UNKNOWN;
}

static bool recorded_read_usage(char *const *words, struct mount_usage *out)
{
	return num_i64(words[0], 0, MOUNT_AMOUNT_MAX, &out->used) &&
	       num_i64(words[1], 0, MOUNT_AMOUNT_MAX, &out->free);
}

static bool recorded_read_row(const struct fields *fields, struct arena *arena, struct mount *out)
{
	char *const *words = fields->items;
	if (fields->count < COLUMN_COUNT)
		return false;
	*out = (struct mount){
		.node = arena_strdup(arena, words[COLUMN_NODE]),
		.resource = arena_strdup(arena, words[COLUMN_RESOURCE]),
		.directory = arena_strdup(arena, words[COLUMN_DIRECTORY]),
		.may_be_read_only = strcmp(words[COLUMN_CONFIGURED], "ro") == 0,
		.facts.state = recorded_read_state(words[COLUMN_STATE]),
		.facts.reason = arena_strdup(arena, words[COLUMN_REASON]),
		.facts.read_only = strcmp(words[COLUMN_MOUNTED], "ro") == 0,
	};
	return recorded_read_usage(words + COLUMN_AMOUNTS, &out->facts.bytes) &&
	       recorded_read_usage(words + COLUMN_AMOUNTS + 2, &out->facts.inodes);
}

bool mounts_read(char *text, struct arena *arena, struct mounts *out, struct error *err)
{
	struct fields fields = { 0 };
	size_t cap = 0;
	size_t number = 0;
	bool ok = true;
	*out = (struct mounts){ .count = 0 };
	for (const char *line; ok && (line = strsep(&text, "\n")) != NULL; number++) {
		if (strncmp(line, "mount\t", strlen("mount\t")) != 0)
			continue;
		out->items = arena_grow(arena, out->items, out->count, &cap, sizeof(*out->items));
		ok = fields_read(&fields, line, strlen(line)) &&
		     recorded_read_row(&fields, arena, &out->items[out->count++]);
	}
	fields_done(&fields);
	return ok || error_set(err, "line %zu: invalid file system record", number);
}
