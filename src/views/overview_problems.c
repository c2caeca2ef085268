/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "views/overview_problems.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/wording/item_impact.h"
#include "diagnosis/wording/sentence.h"
#include "model/reason.h"
#include "report/problems/followed.h"
#include "report/problems/problem_card.h"
#include "report/tables/list.h"
#include "report/tables/words.h"
#include "ui/keymap.h"
#include "views/parts.h"
#include "views/path_row.h"

#define TEXT_INDENT  2
#define LABEL_INDENT 2
#define WORDS_INDENT 11
#define CARD_LINES   9 /* at most, unless its title, impact, reason and first step need more */
#define HINT_WIDTH   70 /* of a heading that has room to name a key */
#define FRAME_LEAST  6 /* lines from which the frame is worth the one that it takes */
/* The point of a log record is often at its end, so it wraps. */
#define FIRST_OBSERVED_LINES 3
#define OBSERVED_LINES       2

/* What a card leaves out to fit. Each includes the ones before it. */
enum overview_saving {
	SAVING_NONE = 0,
	SAVING_THIRD_OBSERVED,
	SAVING_PATH,
	SAVING_SECOND_OBSERVED,
	SAVING_SECOND_STEP,
	SAVING_ACTIVITY,
	SAVING_LONG_OBSERVED, /* the first one gets no more lines than the others did */
	SAVING_COUNT
};

struct overview_row {
	struct item item;
	size_t head; /* the row that it was unfolded from, or its own */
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
static void overview_problems_push_item(struct overview_problems *state, const struct item *item)
{
	char scratch[SCRATCH_SIZE];
	struct overview_row row = { .item = *item, .head = state->count };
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

static void find_causes(struct overview_problems *state, const struct world_cluster *wc)
{
	const struct live_incident *last = item_last_incident(wc->problems);
	struct item item = item_first(wc->problems);
	state->count = 0;
	for (; item.incident != NULL; item = item_next(&item))
		overview_problems_push_item(state, &item);
	if (last != NULL)
		overview_problems_push(
			state, (struct overview_row){ .item = item_of_incident(wc->problems, last),
						      .head = state->count,
						      .is_over = true });
	/* Notices give way to an outage. */
	const bool is_critical = item_first(wc->problems).severity == SEVERITY_CRITICAL;
	for (; item.cause != NULL; item = item_next(&item)) {
		if (!is_critical || item.severity > SEVERITY_INFO)
			overview_problems_push_item(state, &item);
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
	return item->incident->place.depth == DEPTH_MARGIN ||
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

static enum role sign_role(enum severity severity)
{
	return role_of_sign(mark_of_severity(severity));
}

/* "✗ ctl3 is UNCLEAN (for 3m) (+2 effects)". Returns whether that has all of the statement. */
static bool add_line(struct overview_problems *state, const struct item *item,
		     const struct statement *said, int indent, size_t folded, int64_t now_ms,
		     bool ascii)
{
	struct page *page = &state->page;
	struct arena *arena = arena_new();
	char age[48];
	const char *follow = followed_note(folded, arena);
	const char *known = problem_card_known(item, now_ms, arena);
	const char *whole = sentence_whole(said, arena);
	const int room = page->width - indent - text_width(follow) -
			 text_width(problem_card_age(item, now_ms, age, sizeof(age)));
	/* What is critical stands out alone. Only an incident must show its age. */
	const int spare = item->incident == NULL ? text_width(age) : 0;
	const bool is_whole =
		text_width(whole) <= room + spare && item->severity < SEVERITY_CRITICAL;
	const char *words = is_whole ? whole : sentence_head(said, arena);
	/* The line would end in "(for 17", or break there. */
	const bool has_age = text_width(words) <= room ||
			     (!page->cut && text_width(words) > page->width - indent);
	page_pair(page, sign_role(item->severity), indent - 2,
		  mark_glyph(mark_of_severity(item->severity), ascii), headline_role(state, item),
		  indent,
		  arena_printf(arena, "%s%s%s%s%s", words, has_age ? age : "", follow,
			       known == NULL ? "" : " · ", text_or(known, "")));
	arena_free(arena);
	return is_whole;
}

/* How many problems are below an item. Unfolded, that includes those that only repeat it. */
static size_t count_effects(const struct overview_row *row)
{
	struct item whole = row->item;
	size_t count = 0;
	if (!row->is_unfolded)
		return followed_count(&whole);
	whole.is_alone = false;
	ITEM_FOREACH_ROOT (root, &whole)
		count += problem_effects_end(whole.problems, root) - followed_begin(&whole, root);
	return count;
}

/* What else a person can do, or all that there is to do. Its command is never broken, so that it can be copied. */
static void add_otherwise(struct page *page, const struct problem_card *card, struct arena *arena)
{
	const char *command = card->otherwise_command;
	const char *whole = command == NULL
				    ? card->otherwise
				    : arena_printf(arena, "%s: %s", card->otherwise, command);
	const bool fits = command == NULL || text_width(whole) <= page->width - WORDS_INDENT;
	const bool cut = page->cut;
	/* Below half of its condition, the command would look like the first step. */
	page_cut(page, cut && (fits || card->command != NULL));
	page_pair(page, ROLE_DIM, LABEL_INDENT, card->command == NULL ? card->step : "", ROLE_TEXT,
		  WORDS_INDENT, fits ? whole : arena_printf(arena, "%s:", card->otherwise));
	page_cut(page, cut);
	if (!fits)
		page_add(page, ROLE_KEY, WORDS_INDENT, command);
}

/* A note that has no room behind the command stands above it: below, a condition would be read too late. */
static void overview_problems_add_command(struct page *page, const struct problem_card *card,
					  enum role role)
{
	const size_t line = page->count;
	page_pair(page, ROLE_DIM, LABEL_INDENT, card->step, role, WORDS_INDENT, card->command);
	const size_t end = page->count;
	if (card->note != NULL)
		page_tail(page, ROLE_DIM, card->note);
	if (page->count == end)
		return;
	page_drop(page, line);
	page_pair(page, ROLE_DIM, LABEL_INDENT, card->step, ROLE_TEXT, WORDS_INDENT, card->note);
	page_add(page, role, WORDS_INDENT, card->command);
}

/* Adds a text unless it is NULL or empty. Returns the label for a further text of that kind. */
static const char *overview_problems_add_answer(struct page *page, const char *label,
						enum role role, const char *text)
{
	if (text == NULL || text[0] == '\0')
		return label;
	page_pair(page, ROLE_DIM, LABEL_INDENT, label, role, WORDS_INDENT, text);
	return "";
}

/* Who is affected, and why. `rest` has the parts of the statement that its line has left out. No
 * page cuts these. */
static void overview_problems_add_why(struct page *page, const struct item *item,
				      const struct problem_card *card, struct statement rest,
				      enum overview_saving saving, struct arena *arena)
{
	const struct statement impact = { .state = item_impact_beside_path(item, arena),
					  .missed = rest.missed,
					  .is_down = rest.is_down };
	const char *quoted = rest.reason;
	const bool is_logged = reason_is_logged(item->cause->reason, quoted);
	const bool has_why = rest.why != NULL || quoted != NULL;
	const bool cut = page->cut;
	const char *label = "why";
	rest.missed.count = 0;
	page_cut(page, false);
	if (!has_why && rest.then != NULL)
		page_add(page, ROLE_TEXT, TEXT_INDENT, rest.then);
	overview_problems_add_answer(page, "impact", ROLE_STRONG, sentence_whole(&impact, arena));
	/* A daemon's words are never part of holter's sentence. */
	rest.reason = NULL;
	const char *whys[] = { is_logged ? NULL : quoted,
			       has_why ? sentence_rest(&rest, arena) : NULL, card->why };
	for (size_t i = 0; i < ARRAY_SIZE(whys); i++) {
		/* Two sources can give the same reason. */
		if (i == 0 || !same_text(whys[i], whys[0]))
			label = overview_problems_add_answer(page, label, ROLE_TEXT, whys[i]);
	}
	if (is_logged)
		overview_problems_add_answer(page, "log", ROLE_TEXT, quoted);
	for (size_t i = 0; i < card->observed.count; i++) {
		const bool is_long = i == 0 && saving < SAVING_LONG_OBSERVED;
		const size_t end = page->count + (is_long ? FIRST_OBSERVED_LINES : OBSERVED_LINES);
		const bool continues_log = i == 0 && is_logged && card->observed.items[0].is_log;
		overview_problems_add_answer(
			page, continues_log ? "" : observations_label(&card->observed, i),
			ROLE_TEXT, card->observed.items[i].text);
		page_limit(page, end);
	}
	page_cut(page, cut);
}

/* Of two observations, one stays a difference if there is any. */
static struct observations overview_problems_trim(struct observations all,
						  enum overview_saving saving, struct arena *arena)
{
	if (saving >= SAVING_SECOND_OBSERVED)
		all.count = MIN(all.count, 1);
	if (saving < SAVING_THIRD_OBSERVED || all.count < 3)
		return all;
	const bool has_difference_last = all.items[1].is_log && !all.items[2].is_log;
	const struct observation kept[] = { all.items[0], all.items[has_difference_last ? 2 : 1] };
	return (struct observations){ arena_copy(arena, kept, 2, sizeof(*kept)), 2 };
}

/* What may be a colleague's planned work says whose, before how to undo it. */
static void overview_problems_add_answers(struct overview_problems *state, size_t row,
					  struct problem_card card, enum overview_saving saving,
					  int64_t now_ms, bool ascii)
{
	struct page *page = &state->page;
	struct arena *arena = arena_new();
	const struct item *item = &state->rows[row].item;
	card.observed = overview_problems_trim(card.observed, saving, arena);
	const bool is_whole = add_line(state, item, &card.said, TEXT_INDENT, 0, now_ms, ascii);
	overview_problems_add_why(page, item, &card, is_whole ? (struct statement){ 0 } : card.said,
				  saving, arena);
	if (item->is_first && saving < SAVING_PATH)
		path_row_add(page, state->wc,
			     &(struct path_row){ .service = item_impact_service(item),
						 .label_indent = LABEL_INDENT,
						 .indent = WORDS_INDENT,
						 .one_line = true,
						 .ascii = ascii });
	if (saving < SAVING_ACTIVITY)
		overview_problems_add_answer(page, "cluster", ROLE_TEXT, card.cluster);
	overview_problems_add_answer(page, "by", ROLE_TEXT, card.by);
	if (card.command != NULL)
		overview_problems_add_command(page, &card,
					      row == state->list.cursor ? ROLE_COMMAND : ROLE_KEY);
	if (card.otherwise != NULL && (card.command == NULL || saving < SAVING_SECOND_STEP))
		add_otherwise(page, &card, arena);
	arena_free(arena);
}

static void overview_problems_add_card(struct overview_problems *state, size_t row, int lines,
				       int64_t now_ms, bool ascii)
{
	struct arena *arena = arena_new();
	const size_t first = state->page.count;
	const struct problem_card card =
		problem_card_brief(state->wc, &state->rows[row].item, now_ms, arena);
	for (enum overview_saving saving = SAVING_NONE; saving < SAVING_COUNT; saving++) {
		page_drop(&state->page, first);
		overview_problems_add_answers(state, row, card, saving, now_ms, ascii);
		/* For the grid's sake, it loses neither a step nor the end of its best log record. */
		if ((int)(state->page.count - first) <=
		    (saving < SAVING_SECOND_OBSERVED ? lines : CARD_LINES))
			break;
	}
	arena_free(arena);
}

static void overview_problems_add_summary(struct page *page, const struct live_incident *incident,
					  bool ascii)
{
	struct arena *arena = arena_new();
	page_pair(page, ROLE_DIM, 0, mark_glyph(MARK_OK, ascii), ROLE_TEXT, TEXT_INDENT,
		  item_summary(incident, arena));
	arena_free(arena);
}

/* `lines` is what its card may take; 0: it has no card. */
static void overview_problems_add_row(struct overview_problems *state, size_t at, int lines,
				      int64_t now_ms, bool ascii)
{
	const struct overview_row *row = &state->rows[at];
	const struct item *item = &row->item;
	state->lines[at] = state->page.count;
	if (row->is_over) {
		overview_problems_add_summary(&state->page, item->incident, ascii);
	} else if (lines > 0 && (item->severity > SEVERITY_INFO || row->is_unfolded)) {
		overview_problems_add_card(state, at, lines, now_ms, ascii);
	} else {
		const struct statement said = item_statement(item);
		add_line(state, item, &said, TEXT_INDENT,
			 row->is_unfolded ? 0 : followed_count(item), now_ms, ascii);
	}
	const size_t end = item->is_alone ? problem_effects_end(item->problems, item->lead) : 0;
	for (size_t i = item->lead + 1; i < end; i++) {
		const struct item effect = item_of_problem(item->problems, i);
		add_line(state, &effect, &effect.cause->said, TEXT_INDENT + 4, 0, now_ms, ascii);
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
		overview_problems_add_row(state, i, open ? CARD_LINES : 0, now_ms, ascii);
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
	const int others = (int)MIN(state->count - 1, CARD_LINES) + state->framed;
	const int lines = MIN(MAX(room - others, 1), CARD_LINES);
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
	    (!item_is_group(&row->item) && followed_count(&row->item) == 0))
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
	else if (count == 0)
		snprintf(title, sizeof(title), "Problems: none");
	else if (effects > 0)
		snprintf(title, sizeof(title), "%s: %zu, with %zu effect%s", word, count, effects,
			 effects == 1 ? "" : "s");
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
