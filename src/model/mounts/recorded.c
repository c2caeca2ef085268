/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Serializes and parses the state of a cluster's file systems for a recording. */

#include <string.h>

#include "base/bytes.h"
#include "base/schema.h"
#include "model/mounts/mounts.h"

#define X(id, word) [id] = (word),
static const char *const states[] = { MOUNT_STATES(X) };
#undef X

static const char *const modes[] = { [false] = "rw", [true] = "ro" };

static const struct schema_vocabulary vocabularies[] = {
	{ states, MOUNT_UNKNOWN },
	{ .words = NULL },
};

#define SCHEMA_AS_AMOUNT(member) SCHEMA_AS_RANGE(member, 0, MOUNT_AMOUNT_MAX, 0)

#define SCHEMA_OWNER struct mounts
static const struct schema_line lines[] = {
	{ SCHEMA_LIST("mount", items, count, NAME(node), NAME(resource), NAME(directory),
		      WORD(may_be_read_only, modes), WORD(facts.read_only, modes),
		      WORD(facts.state, states), NAME(facts.reason), AMOUNT(facts.bytes.used),
		      AMOUNT(facts.bytes.free), AMOUNT(facts.inodes.used),
		      AMOUNT(facts.inodes.free)) },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

static const struct schema schema = {
	.title = "list of mounts", .lines = lines, .vocabularies = vocabularies, .is_strict = true
};

void mounts_write(const struct mounts *mounts, struct bytes *out)
{
	bytes_append_string(out, "mounts\n");
	schema_write(&schema, mounts, out);
}

bool mounts_read(const char *text, struct arena *arena, struct mounts *out, struct error *err)
{
	*out = (struct mounts){ .count = 0 };
	return schema_read(&schema, text, strlen(text), arena, out, err);
}
