/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Says who is running which action, and what downtime its preview has predicted. */

#include "report/problems/planned.h"

#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "diagnosis/wording/age.h"
#include "model/network/action_note_list.h"
#include "model/world.h"
#include "report/tables/table.h"

static const struct action_note *planned_find(const struct world_cluster *wc, int64_t now_ms,
					      struct arena *arena)
{
	if (wc == NULL)
		return NULL;
	const struct action_notes notes = action_note_list(wc->cluster, arena);
	for (size_t i = 0; i < notes.count; i++) {
		const struct action_note *note = &notes.items[i];
		/* Old data cannot show that the action has ended. */
		if (action_note_is_running(note, now_ms))
			return layer_is_late(wc, LAYER_PACEMAKER, now_ms) ? NULL : note;
	}
	return NULL;
}

/* The reason comes last, since a narrow screen cuts the line. */
static void planned_append(struct bytes *out, const struct action_note *note, struct arena *arena)
{
	bytes_append_string(out, action_note_deed(note, arena));
	if (note->most_ms > 0) {
		const bool is_known = note->likely_ms > 0;
		const struct rounded_time time = is_known ? age_round_estimate(note->likely_ms, 500)
							  : age_round_estimate(note->most_ms, 999);
		bytes_printf(out, " (expected downtime %s %lld%s)", is_known ? "about" : "up to",
			     (long long)MAX(time.number, 1), time.unit);
	}
	if (note->reason[0] != '\0')
		bytes_printf(out, ": \"%s\"", note->reason);
}

const char *planned_line(const char *label, const struct world_cluster *wc, int64_t now_ms,
			 struct arena *arena)
{
	const struct action_note *note = planned_find(wc, now_ms, arena);
	if (note == NULL)
		return NULL;
	struct bytes line = { 0 };
	bytes_printf(&line, "%s: ", label);
	planned_append(&line, note, arena);
	return arena_take(arena, &line);
}

const char *planned_line_of_all(const char *label, const struct world *world, struct arena *arena)
{
	struct bytes line = { 0 };
	for (size_t i = 0; i < world->count; i++) {
		const struct world_cluster *wc = &world->clusters[i];
		const struct action_note *note = planned_find(wc, world->now_ms, arena);
		if (note == NULL)
			continue;
		bytes_join(&line, " · ", "%s in %s: ", label, wc->name);
		planned_append(&line, note, arena);
	}
	return line.len == 0 ? NULL : arena_take(arena, &line);
}
