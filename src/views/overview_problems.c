/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "views/overview_problems.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/mem.h"
#include "base/text.h"
#include "report/problems/effect_lines.h"
#include "report/tables/list.h"
#include "report/tables/words.h"
#include "ui/keymap.h"
#include "views/overview_card.h"
#include "views/parts.h"

#define HINT_WIDTH  70 /* of a heading that has room to name a key */
#define FRAME_LEAST 6 /* lines from which the frame is worth the one that it takes */

struct overview_row {
	struct item item;
	size_t head; /* the row that it was unfolded from, or its own */
	size_t effects; /* that it stands for while it is folded */
	bool is_unfolded;
	bool is_over; /* the summary of the last incident */
};

void overview_problems_done(struct overview_problems *state)
{
	list_done(&state->list);
	keyset_done(&state->unfolded);
	page_done(&state->page);
	free(state->rows);
	free(state->lines);
	live_incidents_unref(state->listed);
	vec_done(&state->items);
	*state = (struct overview_problems){ 0 };
}

static const char *overview_problems_item_key(const struct item *item, char *scratch)
{
	if (item->incident == NULL)
		subject_problem_key(item->cause->code, item->cause->subject, scratch, SCRATCH_SIZE);
	else
		snprintf(scratch, SCRATCH_SIZE, "incident %s", item->incident->id);
	return scratch;
}

static const char *cause_key(const void *user, size_t row, char *scratch)
{
	const struct overview_problems *state = user;
	return overview_problems_item_key(&state->rows[row].item, scratch);
}

static void overview_problems_push(struct overview_problems *state, struct overview_row row)
{
	if (state->count + 2 > state->capacity) {
		state->capacity = 2 * state->count + 2;
		state->rows = xreallocarray(state->rows, state->capacity, sizeof(*state->rows));
		state->lines = xreallocarray(state->lines, state->capacity, sizeof(size_t));
	}
	state->rows[state->count++] = row;
}

/* An unfolded item has a row for each root, so that each one's steps can be reached. */
static void overview_problems_push_item(struct overview_problems *state, struct overview_row row)
{
	char scratch[SCRATCH_SIZE];
	const struct item whole = row.item, *item = &whole;
	row.head = state->count;
	row.is_unfolded = !keyset_is_empty(&state->unfolded) &&
			  keyset_has(&state->unfolded, overview_problems_item_key(item, scratch));
	row.item.is_alone = row.is_unfolded && item->is_current;
	overview_problems_push(state, row);
	if (!row.is_unfolded)
		return;
	ITEM_FOREACH_ROOT (root, item) {
		row.item = item_of_problem(item->problems, root);
		row.item.is_first = false;
		if (root != item->lead || !item->is_current)
			overview_problems_push(state, row);
	}
}

/* Whether a notice is about a service that already has an incident. */
static bool overview_problems_is_covered(const struct item *notice)
{
	const struct live_state *service =
		live_incidents_state(notice->problems, ENTITY_BACKEND, notice->cause->about.proxy);
	return service->severity > SEVERITY_INFO && !notice->cause->by_person;
}

bool overview_problems_note_poll(struct live_incidents **seen, const struct problems *problems)
{
	struct live_incidents *current = problems == NULL ? NULL : problems->incidents;
	const bool is_new = current == NULL || current != *seen;
	live_incidents_ref(current);
	live_incidents_unref(*seen);
	*seen = current;
	return is_new;
}

/* A large outage has too many problems to go through for each frame. */
static void overview_problems_list_items(struct overview_problems *state,
					 const struct problems *problems)
{
	if (!overview_problems_note_poll(&state->listed, problems))
		return;
	vec_done(&state->items);
	ITEM_FOREACH (item, problems)
		VEC_ADD(&state->items, struct overview_row, .item = item,
			.effects = effect_lines_count(&item));
}

static void find_causes(struct overview_problems *state, const struct world_cluster *wc)
{
	const struct live_incident *last = item_last_incident(wc->problems);
	overview_problems_list_items(state, wc->problems);
	const struct overview_row *items = state->items.items;
	size_t i = 0;
	state->count = 0;
	for (; i < state->items.count && items[i].item.incident != NULL; i++)
		overview_problems_push_item(state, items[i]);
	LIVE_INCIDENT_FOREACH_ENDED (ended, last, wc->problems)
		overview_problems_push(
			state, (struct overview_row){ .item = item_of_incident(wc->problems, ended),
						      .head = state->count,
						      .is_over = true });
	/* Notices give way to an outage. */
	for (; i < state->items.count; i++) {
		const bool is_critical = items[0].item.severity == SEVERITY_CRITICAL;
		if (items[i].item.severity > SEVERITY_INFO ||
		    (!is_critical && !overview_problems_is_covered(&items[i].item)))
			overview_problems_push_item(state, items[i]);
	}
	const struct list_rows rows = { .count = state->count, .key = cause_key, .user = state };
	list_follow(&state->list, &rows);
}

/* A risk gets only one line below something that has happened. */
static bool overview_problems_is_quiet(const struct overview_problems *state,
				       const struct item *item)
{
	if (item->incident == NULL || item->is_first)
		return false;
	return item->incident->location.depth == DEPTH_MARGIN ||
	       (item->is_standing && !state->rows[0].item.is_standing);
}

/* Only the first item and those that are as severe stand out. */
static enum role headline_role(const struct overview_problems *state, const struct item *item)
{
	const enum severity first = state->rows[0].item.severity;
	if (item->is_acked || (overview_problems_is_quiet(state, item) && item->severity <= first))
		return ROLE_DIM;
	return item->severity < first || item->severity == SEVERITY_INFO ? ROLE_TEXT : ROLE_STRONG;
}

/* How many problems are below an item. Unfolded, that includes those that only repeat it. */
static size_t count_effects(const struct overview_row *row)
{
	struct item whole = row->item;
	size_t count = 0;
	if (!row->is_unfolded)
		return row->effects;
	whole.is_alone = false;
	ITEM_FOREACH_ROOT (root, &whole)
		count += problem_effects_end(whole.problems, root) -
			 effect_lines_begin(&whole, root);
	return count;
}

static void overview_problems_add_summary(struct page *page, const struct live_incident *incident,
					  bool ascii)
{
	struct arena *arena = arena_new();
	page_pair(page, ROLE_DIM, 0, mark_glyph(MARK_OK, ascii), ROLE_TEXT, OVERVIEW_CARD_INDENT,
		  item_summary(incident, arena));
	arena_free(arena);
}

/* `lines` is what its card may take; 0: it has no card. */
static void overview_problems_add_row(struct overview_problems *state, size_t at, int lines,
				      int64_t now_ms, bool ascii)
{
	const struct overview_row *row = &state->rows[at];
	const struct item *item = &row->item;
	struct overview_card card = { .wc = state->wc,
				      .item = *item,
				      .now_ms = now_ms,
				      .title_role = headline_role(state, item),
				      .is_selected = at == state->list.cursor,
				      .ascii = ascii };
	state->lines[at] = state->page.count;
	if (row->is_over)
		overview_problems_add_summary(&state->page, item->incident, ascii);
	else if (lines > 0 && (item->severity > SEVERITY_INFO || row->is_unfolded))
		overview_card_add(&state->page, &card, lines);
	else if (lines > 1)
		overview_card_add_notice(&state->page, &card, row->effects);
	else
		overview_card_add_line(&state->page, &card, OVERVIEW_CARD_INDENT,
				       row->is_unfolded ? 0 : row->effects);
	const size_t end = item->is_alone ? problem_effects_end(item->problems, item->lead) : 0;
	for (size_t i = item->lead + 1; i < end; i++) {
		card.item = item_of_problem(item->problems, i);
		card.title_role = headline_role(state, &card.item);
		overview_card_add_line(&state->page, &card, OVERVIEW_CARD_INDENT + 4, 0);
	}
	if (at == 0 && state->framed)
		page_gap(&state->page);
}

/* Every problem with its card. False if that is more than `room` lines. */
static bool make_open_page(struct overview_problems *state, int width, int room, int64_t now_ms,
			   bool ascii)
{
	page_begin(&state->page, width);
	for (size_t i = 0; i < state->count; i++) {
		const struct item *item = &state->rows[i].item;
		const bool is_quiet = overview_problems_is_quiet(state, item);
		const bool open = !is_quiet || i == state->list.cursor;
		page_cut(&state->page, !open || item->severity == SEVERITY_INFO);
		overview_problems_add_row(state, i, open ? OVERVIEW_CARD_LINES : 0, now_ms, ascii);
		if ((int)state->page.count > room)
			return false;
	}
	state->lines[state->count] = state->page.count;
	return true;
}

/* Every problem in a line; with its card only the selected one. */
static void make_page(struct overview_problems *state, int width, int room, int64_t now_ms,
		      bool ascii)
{
	const int others = (int)MIN(state->count - 1, OVERVIEW_CARD_LINES) + state->framed;
	const int lines = MIN(MAX(room - others, 1), OVERVIEW_CARD_LINES);
	page_begin(&state->page, width);
	page_cut(&state->page, true);
	for (size_t i = 0; i < state->count; i++)
		overview_problems_add_row(state, i, i == state->list.cursor ? lines : 0, now_ms,
					  ascii);
	state->lines[state->count] = state->page.count;
}

/* Opens all problems if that leaves room for the grid's broken rows, or else the selected one. */
static void overview_problems_fit(struct overview_problems *state, int width, int room,
				  int64_t now_ms, bool ascii)
{
	room -= state->reserved;
	/* Each has a line at least. */
	if ((int64_t)state->count > room || !make_open_page(state, width, room, now_ms, ascii))
		make_page(state, width, room, now_ms, ascii);
}

/* Scrolls so that the selected problem is seen, its first line before all. */
static void scroll(struct overview_problems *state, int height)
{
	size_t seen = height > 0 ? (size_t)height : 1;
	size_t begin = state->lines[state->list.cursor];
	size_t end = state->lines[state->list.cursor + 1];
	if (state->page.top + seen < end)
		state->page.top = end - seen;
	if (state->page.top > begin)
		state->page.top = begin;
}

/* Names the key that unfolds the selected row, if that stands for several problems; or "". */
static const char *overview_problems_hint(const struct overview_problems *state,
					  struct arena *arena)
{
	char key[KEY_NAME_SIZE];
	const struct overview_row *row =
		state->count == 0 ? NULL : &state->rows[state->list.cursor];
	if (row == NULL || row->is_unfolded || row->is_over ||
	    (!item_is_group(&row->item) && row->effects == 0))
		return "";
	return arena_printf(arena, " (%s lists each)", binding_key_label(BINDING_UNFOLD, key));
}

static void draw_heading(const struct overview_problems *state, const struct world_cluster *wc,
			 struct surface *surface, struct rect rect)
{
	char title[96];
	/* Notices are counted only if there is nothing else. */
	const bool has_incident = item_first(wc->problems).severity > SEVERITY_INFO;
	const char *word = has_incident ? "Problems" : "Notices";
	size_t count = 0;
	size_t effects = 0;
	for (size_t i = 0; i < state->count; i++) {
		const struct overview_row *row = &state->rows[i];
		if (row->head != i || row->is_over ||
		    (has_incident && row->item.severity <= SEVERITY_INFO))
			continue;
		count++;
		effects += count_effects(row);
	}
	if (wc->problems == NULL)
		snprintf(title, sizeof(title), "Problems: not checked yet");
	else if (state->count == 0)
		snprintf(title, sizeof(title), "Problems: none");
	else if (count == 0)
		snprintf(title, sizeof(title), "Recent incidents");
	else if (effects > 0)
		snprintf(title, sizeof(title), "%s: %zu, with %zu effect%s", word, count, effects,
			 text_plural(effects));
	else
		snprintf(title, sizeof(title), "%s: %zu", word, count);
	struct arena *arena = arena_new();
	const char *hint = overview_problems_hint(state, arena);
	/* Below a list of clusters: the name above it is that of another one. */
	const struct world *world = wc->world;
	bool other = world != NULL && world->count > 1 && wc != &world->clusters[world->current];
	bool past = world != NULL && world->past != NULL;
	parts_section(surface, rect,
		      arena_printf(arena, "%s%s%s%s%s", other ? wc->name : "", other ? ": " : "",
				   title, past ? ", at that time" : "",
				   rect.width < HINT_WIDTH ? "" : hint));
	arena_free(arena);
}

/* Draws the frame around what is visible of the first problem. Its top is the rule of the heading, in the first line of `rect`. */
static void overview_problems_draw_frame(const struct overview_problems *state,
					 struct surface *surface, struct rect rect)
{
	const enum role role = role_of_severity(state->rows[0].item.severity);
	const struct rect clip = { rect.x - 1, rect.y, rect.width + 2, state->seen.height + 1 };
	const int right = clip.x + clip.width - 1;
	if (state->page.top >= state->lines[1])
		return;
	/* If the problem is cut off, its last visible line gives way. */
	const int bottom =
		rect.y + MIN((int)(state->lines[1] - state->page.top), state->seen.height);
	surface_repaint(surface, (struct rect){ rect.x, rect.y, rect.width, 1 }, ROLE_BORDER, role);
	surface_text(surface, clip, clip.x, rect.y, 1, role, "┌");
	surface_text(surface, clip, right, rect.y, 1, role, "┐");
	surface_text(surface, clip, right - 1, rect.y, 1, role, "─");
	surface_vline(surface, clip, clip.x, rect.y + 1, bottom - rect.y, role);
	surface_vline(surface, clip, right, rect.y + 1, bottom - rect.y, role);
	surface_hline(surface, clip, rect.x, bottom, rect.width, role);
	surface_text(surface, clip, clip.x, bottom, 1, role, "└");
	surface_text(surface, clip, right, bottom, 1, role, "┘");
}

int overview_problems_draw(struct overview_problems *state, const struct world_cluster *wc,
			   int64_t now_ms, struct surface *surface, struct rect rect)
{
	state->wc = wc;
	find_causes(state, wc);
	const struct rect outside = rect;
	state->framed = state->count > 0 && rect.height >= FRAME_LEAST &&
			state->rows[0].item.severity > SEVERITY_INFO;
	if (state->framed) {
		rect.x++;
		rect.width -= 2;
	}
	draw_heading(state, wc, surface, rect);
	if (state->count == 0 || rect.height < 2)
		return 1;
	int room = rect.height - 1;
	overview_problems_fit(state, rect.width, room, now_ms, surface->ascii);
	int height = state->page.count < (size_t)room ? (int)state->page.count : room;
	scroll(state, height);
	struct rect below = { rect.x, rect.y + 1, rect.width, height };
	state->seen = below;
	page_draw(&state->page, surface, below);
	size_t selected = state->lines[state->list.cursor];
	if (!state->idle && selected >= state->page.top &&
	    selected < state->page.top + (size_t)height) {
		struct rect row = { rect.x, below.y + (int)(selected - state->page.top), rect.width,
				    1 };
		/* A bar would be louder than the only problem. */
		if (state->count > 1)
			surface_select(surface, row);
		else
			surface_point_at(surface, row);
	}
	if (state->framed)
		overview_problems_draw_frame(state, surface, outside);
	if (state->page.count > (size_t)height) {
		char place[48];
		snprintf(place, sizeof(place), " %zu/%zu", state->list.cursor + 1, state->count);
		int columns = (int)strlen(place);
		surface_text(surface, rect, rect.x + rect.width - columns, rect.y, columns,
			     ROLE_DIM, place);
	}
	return height + 1;
}

void overview_problems_selected(struct overview_problems *state, const struct world_cluster *wc,
				struct subject *out)
{
	find_causes(state, wc);
	*out = (struct subject){ .kind = SUBJECT_NONE };
	if (state->count == 0)
		return;
	const struct item *item = &state->rows[state->list.cursor].item;
	if (item->lead == PROBLEM_NO_CAUSE)
		subject_set(out, SUBJECT_INCIDENT, item->incident->id);
	else
		table_subject(&problems_table, wc, item->lead, out);
}

/* A second click on a problem opens it. */
static enum view_result click(struct overview_problems *state, const struct list_rows *rows,
			      const struct key *key)
{
	size_t line = state->page.top + (size_t)(key->y - state->seen.y);
	size_t before = state->list.cursor;
	if (!rect_has(state->seen, key->x, key->y))
		return VIEW_IGNORED;
	for (size_t i = 0; i < state->count; i++) {
		if (line < state->lines[i] || line >= state->lines[i + 1])
			continue;
		list_select(&state->list, rows, i);
		return i == before ? VIEW_OPEN : VIEW_DONE;
	}
	return VIEW_DONE;
}

static void unfold(struct overview_problems *state, bool all)
{
	char scratch[SCRATCH_SIZE];
	if (state->count > 0)
		keyset_put(&state->unfolded,
			   cause_key(state, state->rows[state->list.cursor].head, scratch), all);
}

enum view_result overview_problems_key(struct overview_problems *state,
				       const struct world_cluster *wc, const struct key *key)
{
	find_causes(state, wc);
	const struct list_rows rows = { .count = state->count, .key = cause_key, .user = state };
	if (key->kind == KEY_MOUSE_CLICK)
		return click(state, &rows, key);
	if (key_binding(key) == BINDING_UNFOLD || key_binding(key) == BINDING_FOLD) {
		unfold(state, key_binding(key) == BINDING_UNFOLD);
		return VIEW_DONE;
	}
	return list_key(&state->list, &rows, state->page.height, key) ? VIEW_DONE : VIEW_IGNORED;
}
