/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Encodes, parses and edits the node attribute with a team's acknowledgments and overrides. */

#include "model/shared_state.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/lines.h"
#include "base/num.h"
#include "base/same.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/cib.h"
#include "model/cluster.h"
#include "model/note_field.h"

#define VERSION   "1/"
#define WHAT_SIZE 512

static const char *const kind_words[SHARED_KIND_COUNT] = { "ack", "override" };

static int64_t shared_state_next_revision(const char **rest)
{
	if (!text_has_prefix(*rest, VERSION) || strlen(*rest) > SHARED_STATE_SIZE_MAX)
		return 0;
	*rest += strlen(VERSION);
	return note_field_next_number(rest, NOTE_FIELD_TIME_MAX);
}

static bool shared_state_next_entry(const char **rest, struct arena *arena, struct shared_entry *e)
{
	char word[32];
	note_field_next(rest, word, sizeof(word));
	e->kind = 0;
	while (e->kind < SHARED_KIND_COUNT && strcmp(word, kind_words[e->kind]) != 0)
		e->kind++;
	e->from_ms = note_field_next_number(rest, NOTE_FIELD_TIME_MAX);
	e->until_ms = note_field_next_number(rest, NOTE_FIELD_TIME_MAX);
	e->epoch = note_field_next_number(rest, INT32_MAX);
	e->harm.severity = note_field_next_number(rest, INT32_MAX);
	e->harm.services = note_field_next_number(rest, INT32_MAX);
	e->harm.percent = note_field_next_number(rest, INT32_MAX);
	e->harm.causes = note_field_next_number(rest, INT32_MAX);
	e->user = note_field_next_text(rest, NOTE_FIELD_USER_SIZE, arena);
	e->reason = note_field_next_text(rest, NOTE_FIELD_TEXT_SIZE, arena);
	e->settings = note_field_next_text(rest, NOTE_FIELD_SIZE_MAX, arena);
	/* This comes last, so that an entry that was cut off is invalid. */
	e->what = note_field_next_text(rest, WHAT_SIZE, arena);
	return e->kind < SHARED_KIND_COUNT && e->from_ms > 0 && e->what[0] != '\0';
}

struct shared_state shared_state_parse(const char *value, struct arena *arena)
{
	const char *rest = text_or(value, "");
	struct shared_state state = { .revision = shared_state_next_revision(&rest) };
	struct vec entries = { 0 };
	while (state.revision > 0 && *rest != '\0') {
		struct shared_entry entry = { 0 };
		if (shared_state_next_entry(&rest, arena, &entry))
			VEC_PUSH(&entries, struct shared_entry, entry);
	}
	state.count = entries.count;
	state.entries = vec_give(&entries, sizeof(*state.entries), arena);
	return state;
}

static void shared_state_put_entry(struct bytes *out, const struct shared_entry *e)
{
	bytes_printf(out, "%s/%" PRId64 "/%" PRId64 "/%" PRId64 "/", kind_words[e->kind],
		     e->from_ms, MIN(e->until_ms, NOTE_FIELD_TIME_MAX), e->epoch);
	bytes_printf(out, "%" PRId64 "/%" PRId64 "/%" PRId64 "/%" PRId64 "/", e->harm.severity,
		     e->harm.services, e->harm.percent, e->harm.causes);
	note_field_put(out, e->user, NOTE_FIELD_USER_SIZE);
	note_field_put(out, e->reason, NOTE_FIELD_TEXT_SIZE);
	note_field_put_list(out, e->settings, NOTE_FIELD_SIZE_MAX);
	note_field_put(out, e->what, WHAT_SIZE);
}

const char *shared_state_format(const struct shared_state *state, struct arena *arena)
{
	struct bytes out = { 0 };
	bytes_printf(&out, VERSION "%" PRId64 "/", state->revision);
	for (size_t i = 0; i < state->count; i++)
		shared_state_put_entry(&out, &state->entries[i]);
	return arena_take(arena, &out);
}

static const char *shared_state_subtract(const char *list, const char *others, struct arena *arena)
{
	struct bytes kept = { 0 };
	char *rest = arena_strdup(arena, list);
	for (const char *word; (word = strsep(&rest, " ")) != NULL;) {
		if (!text_has_word(others, word))
			bytes_join(&kept, " ", "%s", word);
	}
	return arena_take(arena, &kept);
}

/* The subject of an acknowledgment with the change's code, or NULL. */
static const char *shared_state_subject(const struct shared_entry *e,
					const struct shared_change *change)
{
	const char *code = text_or(change->code, "");
	const size_t len = strlen(code);
	return e->kind == SHARED_ACK && strncmp(e->what, code, len) == 0 && e->what[len] == ':'
		       ? e->what + len + 1
		       : NULL;
}

static bool shared_state_has_ended(const struct shared_entry *e, const struct shared_change *change,
				   int64_t now_ms)
{
	const char *subject = shared_state_subject(e, change);
	if (e->kind == SHARED_ACK && e->until_ms <= now_ms)
		return true;
	if (same_text(subject, text_or(change->subject, "")) && change->added_count == 0)
		return true;
	/* The attribute has the login as it has stored it. */
	char user[NOTE_FIELD_USER_SIZE];
	return same_text(subject, text_or(change->subject, subject)) &&
	       same_text(e->user, text_clean(text_or(change->user, ""), user, sizeof(user)));
}

const struct shared_entry *shared_state_find_spared(const struct shared_state *state,
						    const struct shared_change *change)
{
	for (size_t i = 0; change->added_count == 0 && i < state->count; i++) {
		if (change->subject == NULL &&
		    shared_state_subject(&state->entries[i], change) != NULL)
			return &state->entries[i];
	}
	return NULL;
}

/* A fixed order lets two writers agree on the result. */
static int shared_state_newest_first(const void *left, const void *right)
{
	const struct shared_entry *a = left;
	const struct shared_entry *b = right;
	return a->from_ms == b->from_ms ? strcmp(a->what, b->what)
					: num_cmp(&b->from_ms, &a->from_ms);
}

struct shared_state shared_state_apply(const struct shared_state *state,
				       const struct shared_change *change, int64_t now_ms,
				       struct arena *arena)
{
	struct shared_state next = {
		.revision = state->revision,
		.entries = arena_array(arena, change->added_count + state->count + 1,
				       sizeof(*next.entries)),
	};
	for (size_t i = 0; i < change->added_count; i++)
		next.entries[next.count++] = change->added[i];
	for (size_t i = 0; i < state->count; i++) {
		struct shared_entry e = state->entries[i];
		const bool had_settings = e.settings[0] != '\0';
		e.settings =
			shared_state_subtract(e.settings, text_or(change->settings, ""), arena);
		if (e.epoch == change->from_epoch && e.epoch > 0)
			e.epoch = change->to_epoch;
		if ((!had_settings || e.settings[0] != '\0') &&
		    !shared_state_has_ended(&e, change, now_ms))
			next.entries[next.count++] = e;
	}
	qsort(next.entries, next.count, sizeof(*next.entries), shared_state_newest_first);
	return next;
}

const char *shared_state_find_newest(const struct bytes *answer, struct arena *arena)
{
	const char *newest = NULL;
	int64_t highest = 0;
	for (struct slice rest = slice_of_bytes(answer), line; lines_next(&rest, &line);) {
		const struct slice field = note_field_value(line);
		const char *value = arena_strndup(arena, field.s, field.len);
		const int64_t revision = shared_state_next_revision(&(const char *){ value });
		if (revision > highest) {
			newest = value;
			highest = revision;
		}
	}
	return newest;
}

int64_t shared_state_epoch(const struct cluster *cluster)
{
	return cluster->cib == NULL ? 0 : MAX(cluster->cib->epoch, 0);
}

bool shared_state_is_untouched(const struct shared_state *state, const struct shared_entry *entry)
{
	return entry->epoch > 0 && entry->epoch == state->epoch;
}
