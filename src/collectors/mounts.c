/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Collects the state of the cluster's file systems. A live source is one node, and its subject
 * lists the directories, one per line. A file comes from a recording, and covers all nodes. */

#include "model/mounts/mounts.h"

#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/channel_wire.h"
#include "base/vec.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/mounts/probe.h"

#define MAX_BYTES ((size_t)8 * 1024 * 1024)

static const char *const *mounts_query(const char *directories, struct arena *arena)
{
	struct vec words = { 0 };
	VEC_PUSH(&words, const char *, CHANNEL_HELPER);
	VEC_PUSH(&words, const char *, CHANNEL_MOUNTS);
	for (char *rest = arena_strdup(arena, directories); rest != NULL;)
		VEC_PUSH(&words, const char *, strsep(&rest, "\n"));
	VEC_PUSH(&words, const char *, NULL);
	return vec_give(&words, sizeof(const char *), arena);
}

static size_t mounts_request(const struct source *source, struct arena *arena,
			     struct request requests[COLLECTOR_REQUESTS_MAX], struct error *err)
{
	if (source->kind == SOURCE_FILE) {
		requests[0].kind = REQUEST_FILE;
		requests[0].target = source->target;
		return 1;
	}
	if (!source_is_live(source))
		return error_set(err, "cannot query file systems on '%s'",
				 source_kind_name(source->kind));
	requests[0].kind = REQUEST_COMMAND;
	requests[0].argv = probe_command(source->subject, source->sudo, arena);
	requests[0].reader = probe_command(source->subject, false, arena);
	requests[0].configured_only = true;
	ask_by_channel(&requests[0], mounts_query(source->subject, arena));
	return 1;
}

static struct section *mounts_parse(struct whole_answer *answer, struct error *err)
{
	struct arena *arena = arena_new();
	struct mounts *mounts = arena_alloc(arena, sizeof(*mounts));
	const struct source *source = answer->source;
	bytes_append(&answer->text, "", 0);
	bytes_replace_nul(&answer->text);
	bool ok = source_is_live(source)
			  ? probe_read(answer->text.data, source->subject, arena, mounts, err)
			  : mounts_read(answer->text.data, arena, mounts, err);
	if (!ok) {
		arena_free(arena);
		return NULL;
	}
	struct section *section = section_new(SECTION_MOUNTS, arena);
	section->taken_wall_ms = -1;
	section->data.mounts = mounts;
	return section;
}

static struct section *mounts_end(void *user, const struct outcome *outcomes, size_t count,
				  struct error *err)
{
	struct section *section = NULL;
	if (outcomes != NULL && count > 0 && collector_outcome_check(&outcomes[0], 0, err))
		section = mounts_parse(user, err);
	whole_answer_free(user);
	return section;
}

const struct collector mounts_collector = {
	.name = "mounts",
	.section = SECTION_MOUNTS,
	.max_bytes = MAX_BYTES,
	.request = mounts_request,
	.parse_begin = whole_answer_begin,
	.parse_feed = whole_answer_feed,
	.parse_end = mounts_end,
};
