/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Fills the frame around the views: the overall status, lost sources, data ages and the time. */

#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/text.h"
#include "console/screen_parts.h"
#include "diagnosis/wording/login.h"
#include "model/problem.h"
#include "model/world.h"
#include "report/problems/planned.h"
#include "report/problems/problem_card.h"
#include "report/tables/track_record.h"
#include "report/tables/verdict.h"
#include "ui/chrome.h"
#include "ui/keymap.h"
#include "views/parts.h"

#define VERDICT_MARGIN 4 /* for its symbol and the gaps */
#define WIDE_CLOCK     70 /* from this width on, the title has room for the date */

/* Returns the number of other clusters that are critical, or the problem of a single one if it takes at most half of the line. */
static const char *screen_frame_others(const struct world *world, int width, struct arena *arena)
{
	size_t others = verdict_others(world);
	const char *only = verdict_other(world, arena);
	if (only != NULL && text_width(only) + text_width(" (0 shows all)") <= width / 2)
		return arena_printf(arena, "%s (0 shows all)", only);
	return others == 0 ? NULL
			   : arena_printf(arena, "%zu other cluster%s critical (0 shows them)",
					  others, text_plural(others));
}

/* Returns " (for 3 d)" for a problem that a person caused once, since its age shows whether it was forgotten. */
static const char *screen_frame_leftover_age(const struct verdict *verdict,
					     const struct world_cluster *wc, int64_t now_ms,
					     struct arena *arena)
{
	const struct problem *worst = verdict->first.cause;
	if (worst == NULL || wc == NULL)
		return "";
	const int64_t least_ms = verdict_least_age(wc, worst, now_ms);
	if (least_ms >= 0)
		return arena_printf(arena, " (for at least %s)", CLOCK_AGO(least_ms));
	if (worst->since_ms == CLOCK_UNKNOWN || now_ms - worst->since_ms < VERDICT_FORGOTTEN_MS)
		return "";
	if (problem_is_leftover(wc->problems, worst))
		return arena_printf(arena, " (for %s)", CLOCK_AGO(now_ms - worst->since_ms));
	return "";
}

/* Writes the verdict on a cluster, and the critical problems of others unless the view lists all clusters. */
static void screen_frame_verdict(const struct world *world, const struct world_cluster *wc,
				 const struct view *view, int width, struct arena *arena,
				 struct chrome *chrome)
{
	const bool of_all = view->several;
	struct verdict verdict = verdict_of(wc, arena);
	const bool is_sum = of_all && verdict.first.cause == NULL;
	if (is_sum)
		verdict = verdict_of_all(world, arena);
	verdict.is_explained = view == views[view_find("overview")];
	if (verdict.first.cause != NULL) {
		verdict.ack = verdict.is_explained
				      ? NULL
				      : problem_card_known(&verdict.first, world->now_ms, arena);
		verdict.brief_ack = problem_card_known_briefly(&verdict.first, world->now_ms);
	}
	chrome->verdict_more = of_all ? NULL : screen_frame_others(world, width, arena);
	if (chrome->verdict_more != NULL)
		width -= text_width(chrome->verdict_more) + 2;
	/* A verdict of the past would look as urgent as a current one. */
	const char *when = world->past != NULL ? "WAS " : "";
	if (!is_sum && world->count > 1 && wc != NULL && wc->name != NULL)
		when = arena_printf(arena, "%s: %s", wc->name, when);
	const char *age = screen_frame_leftover_age(&verdict, wc, world->now_ms, arena);
	width -= VERDICT_MARGIN + text_width(when) + text_width(age);
	chrome->verdict = verdict.mark;
	chrome->verdict_warning = verdict.earlier;
	const char *line = verdict_line(&verdict, width, arena);
	const char *record =
		is_sum ? "" : track_record_text(wc, world->now_ms, width - text_width(line), arena);
	chrome->verdict_text = arena_printf(arena, "%s%s%s%s", when, line, age, record);
}

static void screen_frame_banner(const struct world *world, const struct world_cluster *wc,
				const struct view *view, int width, struct arena *arena,
				struct chrome *chrome)
{
	char key[KEY_NAME_SIZE];
	const struct login_gap gap = login_find_gap(wc->problems, arena);
	const bool is_explained =
		view == views[view_find("overview")] && verdict_sole_cause(wc) != NULL;
	if (gap.barrier != BARRIER_NONE &&
	    (gap.total != NULL || !verdict_has_unexplained_loss(wc, world->now_ms))) {
		chrome->banner_mark = MARK_UNKNOWN;
		chrome->banner = login_line(&gap, binding_key_label(BINDING_REFRESH, key),
					    is_explained, width - VERDICT_MARGIN, arena);
	} else if (!is_explained) {
		chrome->banner = verdict_lost(wc, world->now_ms, arena, &chrome->banner_mark);
	}
}

void screen_frame(const struct world *world, const struct view *view, struct arena *arena,
		  int width, struct chrome *chrome)
{
	const bool of_all = view->several;
	/* The frame of a view of all clusters is about the worst one. */
	const struct world_cluster *wc =
		of_all ? &world->clusters[world_worst(world)] : view_cluster(world);
	int room = width - (world->clock_warning != NULL ? text_width(world->clock_warning) : 0);
	enum clock_form form = room < WIDE_CLOCK ? CLOCK_SECONDS : CLOCK_DATE;
	int64_t held_s = world->held_for_ms / 1000;
	chrome->clock_warning = world->clock_warning;
	if (!world->slow_link || world->past != NULL)
		chrome->clock =
			arena_strdup(arena, CLOCK_LOCAL(world->now_ms + world->held_for_ms, form));
	if (world->is_held)
		chrome->frozen = held_s <= 0 ? "FROZEN"
					     : arena_printf(arena, "FROZEN %s",
							    CLOCK_DURATION(held_s * 1000));
	if (world->past != NULL)
		moment_frame(world, width, arena, chrome);
	chrome->read_only = world->read_only && world->past == NULL;
	chrome->cluster = wc == NULL ? "" : text_or(wc->label, text_or(wc->name, ""));
	if (of_all)
		chrome->cluster = arena_printf(arena, "%zu clusters", world->count);
	screen_frame_verdict(world, wc, view, width, arena, chrome);
	if (wc == NULL)
		return;
	if (wc->demo)
		chrome->demo = text_or(wc->demo_text, "DEMO");
	screen_frame_banner(world, wc, view, width, arena, chrome);
	chrome->planned = of_all ? planned_line_of_all(PLANNED_LABEL, world, arena)
				 : planned_line(PLANNED_LABEL, wc, world->now_ms, arena);
	parts_sources(wc, world->now_ms, arena, chrome);
}
