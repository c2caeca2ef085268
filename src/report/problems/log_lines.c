/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/problems/log_lines.h"

#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/text.h"
#include "model/excerpt.h"

static const char *log_lines_time(int64_t at_ms, int64_t now_ms, struct arena *arena)
{
	const bool is_recent = now_ms - at_ms < CLOCK_DAY_MS / 2;
	return arena_strdup(arena, CLOCK_LOCAL(at_ms, is_recent ? CLOCK_TIME : CLOCK_STAMP));
}

static const char *log_lines_describe_empty(const struct excerpt *excerpt, int64_t now_ms,
					    struct arena *arena)
{
	const char *slash = strrchr(excerpt->source, '/');
	const char *when = log_lines_time(excerpt->from_ms, now_ms, arena);
	return arena_printf(arena, "nothing relevant from %s on %s %s%s",
			    slash == NULL ? excerpt->source : slash + 1,
			    text_or(excerpt->node, "this host"),
			    excerpt->until_ms == 0 ? "since " : "at the time of the failure",
			    excerpt->until_ms == 0 ? when : "");
}

struct names log_lines_of(const struct problem *problem, bool is_brief, int64_t now_ms,
			  struct arena *arena)
{
	if (problem == NULL || problem->excerpt_count == 0)
		return (struct names){ .count = 0 };
	const char **texts =
		arena_array(arena, problem->excerpt_count * EXCERPT_LINES_MAX, sizeof(*texts));
	size_t count = 0;
	for (size_t i = 0; i < problem->excerpt_count; i++) {
		const struct excerpt *excerpt = &problem->excerpts[i];
		if (excerpt->is_empty && !is_brief)
			texts[count++] = log_lines_describe_empty(excerpt, now_ms, arena);
		for (size_t k = 0; k < excerpt->count; k++) {
			const struct excerpt_line *line = &excerpt->lines[k];
			if (!is_brief || k == excerpt->best)
				texts[count++] = arena_printf(
					arena, "%s %s: %s",
					log_lines_time(line->at_ms, now_ms, arena),
					text_or(excerpt->node, excerpt->source), line->text);
		}
	}
	return (struct names){ texts, count };
}
