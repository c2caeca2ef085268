/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Loads and saves the state file of holter's temporary changes, such as drains
 * (doc/formats/README.md). Its times are read by the current clock. */

#include "engine/stored/temp_changes.h"

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/clock_stamp.h"
#include "base/fields.h"
#include "base/text.h"
#include "base/vec.h"
#include "engine/stored/state.h"

#define NAME "stopgaps-"

static const char *const kind_words[TEMP_CHANGE_KIND_COUNT] = { "maint", "drain", "weight",
								"constraint" };

static void temp_changes_read_line(const struct fields *line, struct arena *arena, struct vec *out)
{
	int64_t numbers[4];
	int64_t epoch = -1;
	if (line->count < 4 || strcmp(line->items[0], "stopgap") != 0 ||
	    !fields_numbers(line, 4, numbers, ARRAY_SIZE(numbers)) || numbers[0] > CLOCK_END_MS ||
	    numbers[2] < 0 || numbers[2] >= TEMP_CHANGE_REASON_COUNT ||
	    (line->count > 8 && !fields_numbers(line, 8, &epoch, 1)))
		return;
	const char *owner = line->count > 9 && line->items[9][0] != '\0' ? line->items[9] : NULL;
	for (enum temp_change_kind kind = 0; kind < TEMP_CHANGE_KIND_COUNT; kind++) {
		if (strcmp(line->items[2], kind_words[kind]) == 0)
			VEC_ADD(out, struct temp_change,
				.subject = arena_strdup(arena, line->items[1]), .kind = kind,
				.by = arena_strdup(arena, line->items[3]), .stored_ms = numbers[0],
				.weight = numbers[1], .reason = (enum temp_change_reason)numbers[2],
				.is_repaired = numbers[3] > 0, .epoch = epoch,
				.owner = arena_strdup(arena, owner));
	}
}

struct temp_changes temp_changes_read(const char *cluster, struct arena *arena)
{
	struct error err;
	struct bytes text = { 0 };
	struct fields line = { 0 };
	struct vec items = { 0 };
	struct clock_stamp saved = { 0 };
	const char *path = state_path(NAME, cluster, arena, &err);
	char *rest = path != NULL && state_read_text(path, &text, &err) ? text.data : NULL;
	for (const char *next; (next = strsep(&rest, "\n")) != NULL;) {
		if (!fields_read(&line, next, strlen(next)))
			continue;
		if (line.count > 1 && strcmp(line.items[0], "clocks") == 0)
			saved = clock_stamp_parse(line.items[1]);
		else
			temp_changes_read_line(&line, arena, &items);
	}
	const int64_t step_ms = clock_stamp_step_ms(saved);
	VEC_FOREACH (struct temp_change, change, &items)
		change->at_ms = MIN(MAX(change->stored_ms, -step_ms) + step_ms, CLOCK_END_MS);
	fields_done(&line);
	bytes_done(&text);
	const size_t count = items.count;
	return (struct temp_changes){ vec_give(&items, sizeof(struct temp_change), arena), count };
}

bool temp_changes_write(const char *cluster, const struct temp_changes *temp_changes,
			struct error *err)
{
	struct arena *arena = arena_new();
	struct bytes text = { 0 };
	char clocks[CLOCK_STAMP_SIZE];
	FIELDS_PUT(&text, NULL, "holter-stopgaps", "1");
	if (temp_changes->count > 0)
		FIELDS_PUT(&text, NULL, "clocks", clock_stamp_format(clock_stamp_now(), clocks));
	for (size_t i = 0; i < temp_changes->count; i++) {
		const struct temp_change *s = &temp_changes->items[i];
		FIELDS_PUT(&text, NULL, "stopgap", s->subject, kind_words[s->kind], s->by,
			   arena_printf(arena, "%" PRId64, s->at_ms),
			   arena_printf(arena, "%" PRId64, s->weight),
			   arena_printf(arena, "%d", (int)s->reason), s->is_repaired ? "1" : "0",
			   arena_printf(arena, "%" PRId64, s->epoch), s->owner);
	}
	const char *path = state_path(NAME, cluster, arena, err);
	const bool ok = path != NULL && state_write_text(path, text.data, text.len, err);
	bytes_done(&text);
	arena_free(arena);
	return ok;
}

uint64_t temp_changes_stamp(const char *cluster)
{
	return state_stamp(NAME, cluster);
}
