/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What went wrong, and what was left behind: failed actions, the fencing history, left-overs, one below the
 * other. One of them has the selection; moving past its end goes on to the next. */

#include <stdio.h>

#include "base/arena.h"
#include "base/clock.h"
#include "diagnosis/wording/age.h"
#include "diagnosis/wording/sentence.h"
#include "model/problem.h"
#include "report/tables/list.h"
#include "ui/keymap.h"
#include "views/details.h"
#include "views/list.h"
#include "views/parts.h"

#define PANES 3

#define NOW_FROM  12 /* lines from which there is room for what is wrong now … */
#define NOW_SHARE 4 /* … which takes at most this part of them */
#define NOW_AGE   13

static void init(void *state)
{
	static const struct table *const shown[PANES] = { &failures_table, &fencing_table,
							  &leftovers_table };
	parts_panes_init(state, shown, PANES);
}

/* What stands in place of rows. */
static const char *empty_words(const struct world_cluster *wc, const struct table *table)
{
	const struct pacemaker *pacemaker = wc->cluster->pacemaker;
	if (table == &leftovers_table && wc->problems == NULL)
		return "not checked yet";
	if (table == &leftovers_table && (pacemaker == NULL || !pacemaker->is_text))
		return "none";
	if (pacemaker == NULL)
		return "unknown (no data from Pacemaker)";
	if (table == &fencing_table && pacemaker->fencing_unavailable == TRI_TRUE)
		return "unavailable";
	if ((table == &failures_table && pacemaker_omits(pacemaker, PCMK_OMITS_FAILURES)) ||
	    ((table == &bans_table || table == &leftovers_table) &&
	     pacemaker_omits(pacemaker, PCMK_OMITS_BANS)) ||
	    (table == &tickets_table && pacemaker_omits(pacemaker, PCMK_OMITS_TICKETS)))
		return "unknown (not in the status text)";
	return "none";
}

/* A pane's title, and what stands in place of its rows where it has none. */
static void title_of(const struct table_pane *pane, const struct world_cluster *wc, char *out,
		     size_t size)
{
	const struct table *table = pane->rows.table;
	if (pane->rows.total == 0)
		snprintf(out, size, "%s: %s", table->title, empty_words(wc, table));
	else
		snprintf(out, size, "%s: %zu", table->title, pane->rows.total);
}

/* Shares the lines out, one to each that needs more, and again, until there are none left. */
static void share(const int needed[PANES], int height, int given[PANES])
{
	int spare = height - (PANES - 1); /* gaps */
	bool more = true;
	for (size_t i = 0; i < PANES; i++)
		given[i] = 0;
	while (more) {
		more = false;
		for (size_t i = 0; i < PANES && spare > 0; i++) {
			if (given[i] == needed[i])
				continue;
			given[i]++;
			spare--;
			more = true;
		}
	}
}

/* The focus is on a pane with rows where there is one. */
static void mend_focus(struct parts_panes *panes)
{
	for (size_t i = 0; i < PANES && panes->items[panes->focus].rows.total == 0; i++)
		panes->focus = (panes->focus + 1) % PANES;
}

/* Whether a problem has a line of its own in "Now". */
static bool is_told_now(const struct problems *problems, size_t i)
{
	const struct problem *problem = &problems->items[i];
	return problem->cause == PROBLEM_NO_CAUSE && problem->severity > SEVERITY_INFO &&
	       !problem_shares_line(problems, i);
}

static bool has_age(struct age age, int64_t now_ms)
{
	return age.since_ms >= 0 && now_ms - age.since_ms >= 1000;
}

/* Columns for the ages; none where none is known. */
static int age_width(const struct problems *problems, int64_t now_ms)
{
	for (size_t i = 0; problems != NULL && i < problems->count; i++) {
		if (is_told_now(problems, i) && has_age(age_of_line(problems, i), now_ms))
			return NOW_AGE;
	}
	return 0;
}

/* What is wrong now, a line each, in front of what was: an empty history beside a lost node would look well. Returns what is
 * left of the rectangle. */
static struct rect draw_now(const struct world_cluster *wc, int64_t now_ms, struct surface *surface,
			    struct rect rect)
{
	const struct problems *problems = wc->problems;
	struct arena *arena = arena_new();
	int room = rect.height / NOW_SHARE;
	int lines = 0;
	size_t more = 0;
	int text_x = 2 + age_width(problems, now_ms);
	struct rect place = { rect.x, rect.y + 1, rect.width, room };
	for (size_t i = 0; problems != NULL && i < problems->count; i++) {
		const struct problem *problem = &problems->items[i];
		if (!is_told_now(problems, i))
			continue;
		if (lines == room) {
			more++;
			continue;
		}
		int y = place.y + lines++;
		char span[32] = "";
		const struct age age = age_of_line(problems, i);
		if (has_age(age, now_ms))
			clock_ago(now_ms - age.since_ms, span, sizeof(span));
		surface_sign(surface, place, place.x, y,
			     mark_of_severity(live_incident_severity_of(problems, i)), false);
		surface_text(surface, place, place.x + 2, y, NOW_AGE - 1, ROLE_DIM, span);
		const char *alike = problem_group_text(problems, i);
		surface_cut(surface, place, place.x + text_x, y, place.width - text_x, ROLE_TEXT,
			    alike != NULL ? alike
					  : sentence_within(&problem->statement,
							    place.width - text_x, arena));
	}
	arena_free(arena);
	char title[64];
	const char *now = clock_stands() ? "At that time" : "Now";
	if (problems == NULL)
		snprintf(title, sizeof(title), "%s: not checked yet", now);
	else if (lines == 0)
		snprintf(title, sizeof(title), "%s: no problems", now);
	else if (more > 0)
		snprintf(title, sizeof(title), "%s: %zu more not shown", now, more);
	else
		snprintf(title, sizeof(title), "%s", now);
	parts_section(surface, rect, title);
	int taken = 1 + lines + 1;
	return (struct rect){ rect.x, rect.y + taken, rect.width, rect.height - taken };
}

static void draw(const struct world *world, void *state, struct surface *surface, struct rect rect)
{
	struct parts_panes *panes = state;
	const struct world_cluster *wc = view_cluster(world);
	int needed[PANES];
	int given[PANES];
	if (world_joined(wc) == NULL) {
		parts_missing(wc, SECTION_PACEMAKER, surface, rect);
		return;
	}
	if (rect.height >= NOW_FROM)
		rect = draw_now(wc, world->now_ms, surface, rect);
	for (size_t i = 0; i < PANES; i++) {
		needed[i] = 1 + table_pane_height(&panes->items[i], wc, world->now_ms);
		if (panes->items[i].rows.total == 0)
			needed[i] = 1;
	}
	share(needed, rect.height, given);
	mend_focus(panes);
	struct rect place = rect;
	for (size_t i = 0; i < PANES; i++) {
		char title[96];
		place.height = given[i];
		title_of(&panes->items[i], wc, title, sizeof(title));
		struct rect rows = parts_section(surface, rect_cut(place, rect), title);
		if (panes->items[i].rows.total > 0)
			table_pane_draw(&panes->items[i], wc, world->now_ms, surface,
					rect_cut(rows, rect), i == panes->focus);
		place.y += given[i] + 1;
	}
	/* What the selected row is about, where there is room. */
	struct table_pane *focused = &panes->items[panes->focus];
	bool ends_with_title = panes->items[PANES - 1].rows.total == 0; /* a line, too */
	struct rect above = { rect.x, rect.y, rect.width,
			      place.y - rect.y - (ends_with_title ? 0 : 1) };
	if (focused->rows.count > 0)
		details_beside(focused, wc, world->now_ms, surface, rect, above);
}

/* The pane with rows before or behind the one that has the focus; the same where there is none. */
static size_t neighbour(const struct parts_panes *panes, bool down)
{
	size_t i = panes->focus;
	while (down ? i + 1 < PANES : i > 0) {
		i += down ? 1 : (size_t)-1;
		if (panes->items[i].rows.count > 0)
			return i;
	}
	return panes->focus;
}

/* One more step past the end of a pane goes on to the next. */
static bool step_over(struct parts_panes *panes, const struct key *key)
{
	const struct list_state *list = &panes->items[panes->focus].list;
	bool down = key->kind == KEY_ARROW_DOWN || key_binding(key) == BINDING_DOWN;
	bool up = key->kind == KEY_ARROW_UP || key_binding(key) == BINDING_UP;
	size_t to = neighbour(panes, down);
	if ((!down && !up) || to == panes->focus ||
	    (down ? list->cursor + 1 < panes->items[panes->focus].rows.count : list->cursor > 0))
		return false;
	panes->focus = to;
	return true;
}

/* The first and the last row are those of the page, and not of the pane at hand. */
static void jump(struct parts_panes *panes, const struct key *key)
{
	bool first = key->kind == KEY_FIRST || key_binding(key) == BINDING_FIRST;
	bool last = key->kind == KEY_LAST || key_binding(key) == BINDING_LAST;
	for (size_t i = 0; (first || last) && i < PANES; i++)
		panes->focus = neighbour(panes, last);
}

static enum view_result key(const struct world *world, void *state, const struct key *key)
{
	struct parts_panes *panes = state;
	for (size_t i = 0; i < PANES && key->kind == KEY_MOUSE_CLICK; i++) {
		if (i != panes->focus && panes->items[i].rows.total > 0 &&
		    table_pane_has(&panes->items[i], key->x, key->y)) {
			panes->focus = i;
			parts_table_key(world, &panes->items[i], key);
			return VIEW_DONE; /* the first click only goes there */
		}
	}
	if (step_over(panes, key))
		return VIEW_DONE;
	jump(panes, key);
	return parts_table_key(world, &panes->items[panes->focus], key);
}

static size_t count(const struct world *world)
{
	const struct world_cluster *wc = view_cluster(world);
	return world_joined(wc) == NULL ? 0 : failures_table.count(wc);
}

const struct view failures_view = {
	.name = "failures",
	.title = "Failures",
	.brief = "Fails",
	.digit = '6',
	.of_pacemaker = true,
	.help = "Failed actions, fencing history and manual overrides: bans, standby, maintenance, "
		"and anything unmanaged, disabled or drained.",
	.state_size = sizeof(struct parts_panes),
	.init = init,
	.draw = draw,
	.key = key,
	.pane = parts_panes_focused,
	.pane_at = parts_panes_at,
	.focus = parts_panes_focus,
	.count = count,
	.done = parts_panes_done,
};
