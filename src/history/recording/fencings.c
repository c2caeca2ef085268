/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Times each fencing from successive statuses, since Pacemaker does not record its start. */

#include "history/recording/fencings.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/find_text.h"
#include "base/mem.h"
#include "base/xml/reader.h"
#include "history/recording/operations.h"
#include "model/pacemaker.h"

enum {
	W_NODE = 0,
	W_EVENT,
	W_NAME,
	W_ONLINE,
	W_UNCLEAN,
	W_TARGET,
	W_STATUS,
	W_ACTION,
	W_DELEGATE,
	W_COMPLETED,
	W_COUNT
};
static const char *const words[W_COUNT] = {
	[W_NODE] = "node",           [W_EVENT] = "fence_event", [W_NAME] = "name",
	[W_ONLINE] = "online",       [W_UNCLEAN] = "unclean",   [W_TARGET] = "target",
	[W_STATUS] = "status",       [W_ACTION] = "action",     [W_DELEGATE] = "delegate",
	[W_COMPLETED] = "completed",
};

struct awaited_fencing {
	char *node;
	char *before; /* end of the node's previous fencing, as in the status; "": there was none */
	int64_t since_ms; /* monotonic; -1: not measured */
};

struct ended_fencing {
	const char *node;
	const char *at;
	bool ok;
};

struct fencing_under_way {
	const char *node;
	bool lost; /* the node is offline */
};

/* The fencings in one status. */
struct status_fencings {
	struct arena *arena;
	const struct xml_attributes *attributes;
	struct vec under_way; /* of struct fencing_under_way, also more than one of a node */
	struct vec ended; /* of struct ended_fencing */
};

static const char *fencings_text(const struct status_fencings *found, int word)
{
	struct slice slice = xml_attribute(found->attributes, word);
	return slice.s == NULL ? "" : arena_strndup(found->arena, slice.s, slice.len);
}

static bool fencings_on_element(void *user, int word, UNUSED const char *name,
				UNUSED struct error *err)
{
	struct status_fencings *found = user;
	const char *node = fencings_text(found, word == W_NODE ? W_NAME : W_TARGET);
	const enum pcmk_fencing_outcome outcome = pacemaker_fencing_classify(
		fencings_text(found, W_STATUS), fencings_text(found, W_ACTION),
		fencings_text(found, W_DELEGATE));
	if ((word == W_NODE && strcmp(fencings_text(found, W_UNCLEAN), "true") == 0) ||
	    (word == W_EVENT && outcome == PCMK_FENCING_PENDING))
		VEC_ADD(&found->under_way, struct fencing_under_way, node,
			strcmp(fencings_text(found, W_ONLINE), "false") == 0);
	else if (word == W_EVENT && outcome != PCMK_FENCING_UNFENCED)
		VEC_ADD(&found->ended, struct ended_fencing, node,
			fencings_text(found, W_COMPLETED), outcome == PCMK_FENCING_FENCED);
	return true;
}

/* Returns when the last fencing of a node ended, or "". Times of one form are compared as texts. */
static const char *fencings_last_end(const struct status_fencings *found, const char *node)
{
	const char *last = "";
	VEC_FOREACH (const struct ended_fencing, ended, &found->ended) {
		if (strcmp(ended->node, node) == 0 && strcmp(ended->at, last) > 0)
			last = ended->at;
	}
	return last;
}

/* Whether the first attempt succeeded: after a failure, the time would be that of two attempts. */
static bool fencings_ended_well(const struct status_fencings *found,
				const struct awaited_fencing *awaited)
{
	bool done = false;
	VEC_FOREACH (const struct ended_fencing, ended, &found->ended) {
		if (strcmp(ended->node, awaited->node) != 0 ||
		    strcmp(ended->at, awaited->before) <= 0)
			continue;
		if (!ended->ok)
			return false;
		done = true;
	}
	return done && awaited->since_ms >= 0;
}

/* Writes the fencings that are over, and forgets them. */
static void fencings_write_ended(struct fencings_memory *memory,
				 const struct status_fencings *found, struct record_time now)
{
	const struct fencing_under_way *under_way = found->under_way.items;
	struct awaited_fencing *items = memory->awaited.items;
	size_t left = 0;
	for (size_t i = 0; i < memory->awaited.count; i++) {
		if (FIND_BY(under_way, found->under_way.count, node, items[i].node) != NULL) {
			items[left++] = items[i];
			continue;
		}
		if (fencings_ended_well(found, &items[i]))
			operations_put_fencing(items[i].node, now.wall_ms,
					       now.mono_ms - items[i].since_ms, &memory->fresh);
		free(items[i].node);
		free(items[i].before);
	}
	memory->awaited.count = left;
}

static void fencings_add_running(struct fencings_memory *memory,
				 const struct status_fencings *found, int64_t since_ms)
{
	VEC_FOREACH (const struct fencing_under_way, item, &found->under_way) {
		const struct awaited_fencing *known = memory->awaited.items;
		if (FIND_BY(known, memory->awaited.count, node, item->node) != NULL)
			continue;
		VEC_ADD(&memory->awaited, struct awaited_fencing, xstrdup(item->node),
			xstrdup(fencings_last_end(found, item->node)), item->lost ? since_ms : -1);
	}
}

static bool fencings_has(const char *status, size_t len, const char *what)
{
	return memmem(status, len, what, strlen(what)) != NULL;
}

void fencings_keep(struct fencings_memory *memory, struct record_time now, const char *status,
		   size_t len)
{
	static const struct xml_handler handler = { .start = fencings_on_element };
	struct status_fencings found = { 0 };
	bool quiet = memory->awaited.count == 0 &&
		     !fencings_has(status, len, " unclean=\"true\"") &&
		     !fencings_has(status, len, " status=\"pending\"");
	bytes_reset(&memory->fresh);
	if (!quiet) {
		struct xml_reader *reader = xml_reader_new(words, W_COUNT, &handler, &found);
		found.arena = arena_new();
		found.attributes = xml_reader_attributes(reader);
		if (xml_reader_feed(reader, status, len, NULL) && xml_reader_end(reader, NULL)) {
			fencings_write_ended(memory, &found, now);
			fencings_add_running(memory, &found, memory->begun ? now.mono_ms : -1);
		}
		xml_reader_free(reader);
		arena_free(found.arena);
		vec_done(&found.under_way);
		vec_done(&found.ended);
	}
	memory->begun = true;
}

void fencings_memory_done(struct fencings_memory *memory)
{
	VEC_FOREACH (struct awaited_fencing, item, &memory->awaited) {
		free(item->node);
		free(item->before);
	}
	vec_done(&memory->awaited);
	bytes_done(&memory->fresh);
}
