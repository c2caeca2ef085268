/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads and writes the file of review findings that an operator has accepted. */

#include "engine/stored/accepted.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/fields.h"
#include "base/lines.h"
#include "base/num.h"
#include "base/text.h"
#include "engine/stored/state.h"

#define WORD "accepted"

enum { FIELD_WORD, FIELD_CODE, FIELD_SUBJECT, FIELD_UNTIL, FIELD_BY, FIELD_REASON, FIELD_COUNT };

/* Parses a line, with strings that belong to `fields`. False if it is of another kind. */
static bool accepted_read_line(struct fields *fields, const char *line, size_t len,
			       struct accepted *out)
{
	if (!fields_read(fields, line, len) || fields->count < FIELD_COUNT ||
	    strcmp(fields->items[FIELD_WORD], WORD) != 0 ||
	    !num_i64(fields->items[FIELD_UNTIL], 0, INT64_MAX, &out->until_ms))
		return false;
	out->code = fields->items[FIELD_CODE];
	out->subject = fields->items[FIELD_SUBJECT];
	out->by = fields->items[FIELD_BY];
	out->reason = fields->items[FIELD_REASON];
	return true;
}

static bool accepted_is_expired(const struct accepted *item, int64_t now_ms)
{
	return item->until_ms != 0 && item->until_ms <= now_ms;
}

const struct accepted *accepted_read(const char *cluster, int64_t now_ms, struct arena *arena,
				     size_t *count, struct error *err)
{
	struct bytes text = { 0 };
	struct fields fields = { 0 };
	size_t cap = 0;
	struct accepted *items = arena_alloc(arena, sizeof(*items));
	const char *path = state_path("accepted-", cluster, arena, err);
	bool ok = path != NULL && state_read_text(path, &text, err);
	*count = 0;
	for (struct slice rest = slice_of_bytes(&text), line; ok && lines_next(&rest, &line);) {
		struct accepted item;
		if (!accepted_read_line(&fields, line.s, line.len, &item) ||
		    accepted_is_expired(&item, now_ms))
			continue;
		items = arena_grow(arena, *count == 0 ? NULL : items, *count, &cap, sizeof(*items));
		items[(*count)++] = (struct accepted){
			.code = arena_strdup(arena, item.code),
			.subject = arena_strdup(arena, item.subject),
			.until_ms = item.until_ms,
			.by = arena_strdup(arena, item.by),
			.reason = arena_strdup(arena, item.reason),
		};
	}
	fields_done(&fields);
	bytes_done(&text);
	return ok ? items : NULL;
}

static void accepted_put(struct bytes *out, const struct accepted *item)
{
	char until[24];
	snprintf(until, sizeof(until), "%" PRId64, item->until_ms);
	FIELDS_PUT(out, NULL, WORD, item->code, item->subject, until, item->by, item->reason);
}

/* Copies all lines but those for the same finding. Expired ones stay, since the clock may be
 * wrong, and there is at most one for each finding. */
static void accepted_copy_others(const struct bytes *text, const struct accepted *item,
				 struct bytes *out)
{
	struct fields fields = { 0 };
	LINES_FOREACH (line, slice_of_bytes(text)) {
		struct accepted other;
		bool is_one = accepted_read_line(&fields, line.s, line.len, &other);
		if (line.len == 0 || (is_one && strcmp(other.code, item->code) == 0 &&
				      strcmp(other.subject, item->subject) == 0))
			continue;
		bytes_append(out, line.s, line.len);
		bytes_append_string(out, "\n");
	}
	fields_done(&fields);
}

bool accepted_write(const char *cluster, const struct accepted *item, int64_t now_ms,
		    struct error *err)
{
	struct arena *arena = arena_new();
	struct bytes text = { 0 };
	struct bytes out = { 0 };
	const char *path = state_path("accepted-", cluster, arena, err);
	int lock = path == NULL ? -1 : state_lock(path, err);
	bool ok = lock != -1 && state_read_text(path, &text, err);
	if (ok) {
		accepted_copy_others(&text, item, &out);
		if (!accepted_is_expired(item, now_ms))
			accepted_put(&out, item);
		ok = state_write_text(path, text_or(out.data, ""), out.len, err);
	}
	state_unlock(lock);
	bytes_done(&text);
	bytes_done(&out);
	arena_free(arena);
	return ok;
}
