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
#include "base/text.h"
#include "diagnosis/wording/first_problem.h"
#include "diagnosis/wording/sentence.h"
#include "report/problems/followed.h"
#include "report/problems/problem_card.h"
#include "report/problems/recovery.h"
#include "report/tables/list.h"
#include "report/tables/verdict.h"
#include "report/tables/words.h"
#include "ui/keymap.h"
#include "views/parts.h"
#include "views/path_row.h"

#define TEXT_INDENT  2
#define LABEL_INDENT 2
#define WORDS_INDENT 11 /* after the longest label, "evidence" */
#define KINDS        4 /* of consequences that have a line each */
#define FRAME_LEAST  6 /* lines from which the frame is worth the one that it takes */
#define MORE_WIDTH   22 /* of "; press + for 123 more" */

void overview_problems_done(struct overview_problems *state)
{
	list_done(&state->list);
	keyset_done(&state->unfolded);
	page_done(&state->page);
	free(state->causes);
	free(state->lines);
	*state = (struct overview_problems){ 0 };
}

static bool is_unfolded(const struct overview_problems *state, const struct world_cluster *wc,
			size_t cause)
{
	char scratch[SCRATCH_SIZE];
	return !keyset_is_empty(&state->unfolded) &&
	       keyset_has(&state->unfolded, problems_table.key(wc, cause, scratch));
}

/* Whether a cause has a line: else that of another one tells it. */
static bool has_line(const struct overview_problems *state, const struct world_cluster *wc,
		     size_t cause)
{
	size_t by = problem_group_leader(wc->problems, cause);
	return by == PROBLEM_NO_CAUSE || is_unfolded(state, wc, by);
}

struct causes_of {
	const struct overview_problems *state;
	const struct world_cluster *wc;
};

static const char *cause_key(const void *user, size_t row, char *scratch)
{
	const struct causes_of *of = user;
	return problems_table.key(of->wc, of->state->causes[row], scratch);
}

static void find_causes(struct overview_problems *state, const struct world_cluster *wc)
{
	const struct problems *problems = wc->problems;
	size_t total = problems == NULL ? 0 : problems->count;
	if (total + 1 > state->capacity) {
		state->capacity = total + 1;
		state->causes = xreallocarray(state->causes, state->capacity, sizeof(size_t));
		state->lines = xreallocarray(state->lines, state->capacity, sizeof(size_t));
	}
	state->count = 0;
	for (size_t i = 0; i < total; i++) {
		if (problems->items[i].cause == PROBLEM_NO_CAUSE && has_line(state, wc, i))
			state->causes[state->count++] = i;
	}
	const struct causes_of of = { state, wc };
	const struct list_rows rows = { .count = state->count, .key = cause_key, .user = &of };
	list_follow(&state->list, &rows);
}

/* Whether a problem is only about a further failure, while the first one is about something that has happened. */
static bool overview_problems_is_hypothetical(const struct problems *problems, size_t index)
{
	const enum problem_code id = problems->items[index].id;
	return (id == PROBLEM_NODE_LOSS_NOT_SURVIVED || id == PROBLEM_QUORUM_MARGIN) &&
	       problems->items[0].id != id;
}

/* Only the first problem and those that are as severe stand out. */
static enum role headline_role(const struct problems *problems, size_t index)
{
	const struct problem *problem = &problems->items[index];
	if (problem->acked_until_ms > 0 || overview_problems_is_hypothetical(problems, index))
		return ROLE_DIM;
	const bool is_lesser = problem->severity < problems->items[0].severity;
	return is_lesser || problem->severity == SEVERITY_INFO ? ROLE_TEXT : ROLE_STRONG;
}

static enum role sign_role(enum severity severity)
{
	return role_of_sign(mark_of_severity(severity));
}

/* How old it is, what follows from it and who knows of it: behind the headline, as far as there is room. */
static void add_notes(struct bytes *text, const struct problem *problem, size_t folded,
		      const struct statement *recovery, int room, int64_t now_ms,
		      struct arena *arena)
{
	char since[48];
	const char *follow = followed_note(folded, arena);
	/* Where it is but the age that does not fit, the line does without: it would end in "(for 17" or break there. Since
	 * when it is mended says enough, too. */
	problem_card_age(problem, now_ms, since, sizeof(since));
	if (recovery == NULL && text_width(since) + text_width(follow) <= room)
		bytes_append_string(text, since);
	bytes_append_string(text, follow);
	if (recovery != NULL) {
		const char *whole = sentence_whole(recovery, arena);
		bool fits = text_width(follow) + 3 + text_width(whole) <= room;
		bytes_printf(text, " · %s", fits ? whole : sentence_head(recovery, arena));
	}
	const char *known = problem_card_known(problem, now_ms, arena);
	if (known != NULL)
		bytes_printf(text, " · %s", known);
}

/* "✗ ctl3 is unclean (for 3 min)", and where it is `open` all else that the sentence says below it. */
static void add_line(struct page *page, const struct problems *problems, size_t index, int indent,
		     size_t folded, const struct statement *recovery, bool open, int64_t now_ms,
		     bool ascii)
{
	struct arena *arena = arena_new();
	struct bytes text = { 0 };
	const struct problem *problem = &problems->items[index];
	const bool has_impact = open && index == 0 && problem_group_size(problems, 0) == 1;
	const struct statement said =
		has_impact ? first_problem_statement(problems, arena) : problem->said;
	const char *rest = sentence_rest(&said, arena);
	bytes_append_string(&text, sentence_head(&said, arena));
	/* What fits is not taken apart; of what is critical the headline stands out alone, with its reason in brackets. */
	const char *sentence = sentence_whole(&said, arena);
	int mended = recovery == NULL ? 0 : text_width(sentence_whole(recovery, arena)) + 3;
	bool fits = text_width(sentence) + mended <= page->width - indent;
	if (fits && (problem->severity < SEVERITY_CRITICAL || rest[0] == '\0' || rest[0] == '(')) {
		bytes_reset(&text);
		bytes_append_string(&text, sentence);
		rest = "";
	}
	add_notes(&text, problem, folded, recovery, page->width - indent - text_width(text.data),
		  now_ms, arena);
	page_pair(page, sign_role(problem->severity), indent - 2,
		  mark_glyph(mark_of_severity(problem->severity), ascii),
		  headline_role(problems, index), indent, text.data);
	/* It names what is down: no page cuts that. */
	bool cut = page->cut;
	page_cut(page, false);
	if (open && rest[0] != '\0')
		page_add(page, ROLE_TEXT, indent, rest);
	page_cut(page, cut);
	bytes_done(&text);
	arena_free(arena);
}

/* How many lines more a cause could have: unfolded it has those, too, that only say it again. */
static size_t count_effects(const struct overview_problems *state, const struct world_cluster *wc,
			    size_t cause)
{
	const struct problems *problems = wc->problems;
	return is_unfolded(state, wc, cause) ? problem_effects_end(problems, cause) - cause - 1
					     : followed_count(problems, cause);
}

/* What it costs in one line, and what else shows it: as much as there is room for, and how many more there are. */
static void add_in_line(struct page *page, const char *label, enum role role,
			const struct effect_line *followed, size_t count, size_t total)
{
	struct bytes text = { 0 };
	char key[KEY_NAME_SIZE];
	size_t left = total;
	int room = page->width - WORDS_INDENT - MORE_WIDTH;
	for (size_t i = 0; i < count; i++) {
		int rest = room - (text.len == 0 ? 0 : text_width(text.data) + 2);
		bool named = followed[i].count > 1 && text_width(followed[i].words) <= rest;
		if (i > 0 && !named && text_width(followed[i].brief) > rest)
			break;
		bytes_printf(&text, "%s%s", i > 0 ? "; " : "",
			     named ? followed[i].words : followed[i].brief);
		left -= followed[i].count;
	}
	if (left > 0)
		bytes_printf(&text, "%spress %s for %zu more", text.len > 0 ? "; " : "",
			     binding_key_label(BINDING_UNFOLD, key), left);
	const char *what = left == 1 ? " effect" : " effects";
	if (left > 0 && text_width(text.data) + text_width(what) <= page->width - WORDS_INDENT)
		bytes_append_string(&text, what);
	page_pair(page, ROLE_DIM, LABEL_INDENT, label, role, WORDS_INDENT, text.data);
	bytes_done(&text);
}

/* The same with a line for each kind that people notice, where there is room for all. */
static void add_kinds(struct page *page, const struct effect_line *followed, size_t count,
		      size_t total, bool ascii, struct arena *arena)
{
	size_t left = total;
	size_t i = 0;
	for (; i < count && i < KINDS && followed[i].felt; i++) {
		enum severity severity = followed[i].first->severity;
		page_pair(page, ROLE_DIM, LABEL_INDENT, i == 0 ? "effects" : "", ROLE_TEXT,
			  WORDS_INDENT,
			  arena_printf(arena, "%s %s",
				       mark_glyph(mark_of_severity(severity), ascii),
				       followed[i].words));
		page_sign(page, role_of_severity(severity));
		left -= followed[i].count;
	}
	if (left > 0)
		add_in_line(page, i == 0 ? "effects" : "", ROLE_DIM, followed + i, count - i, left);
}

/* What follows, the same of several things as one. */
static void add_consequences(struct page *page, const struct problems *problems, size_t cause,
			     bool ascii)
{
	struct effect_line followed[FOLLOWED_MAX];
	char key[KEY_NAME_SIZE];
	struct arena *arena = arena_new();
	size_t all = followed_problems(problems, cause, arena, followed);
	size_t total = followed_count(problems, cause);
	size_t count = 0;
	for (size_t i = 0; i < all; i++) {
		if (!followed_repeats(&followed[i], &problems->items[cause]))
			followed[count++] = followed[i];
	}
	/* Who is cut off sees no one else's servers: that is no loss yet, and would look like one. */
	if (count > 0 && problems->users != NULL &&
	    problems->items[cause].id == PROBLEM_NO_QUORUM) {
		page_pair(page, ROLE_DIM, LABEL_INDENT, "effects", ROLE_DIM, WORDS_INDENT,
			  arena_printf(arena, "press %s for %zu effect%s, as seen from here",
				       binding_key_label(BINDING_UNFOLD, key), total,
				       total == 1 ? "" : "s"));
	} else if (count > 0 && page->cut)
		add_in_line(page, "effects", ROLE_TEXT, followed, count, total);
	else if (count > 0)
		add_kinds(page, followed, count, total, ascii, arena);
	arena_free(arena);
}

/* What else a person can do, or all that there is to do. Its command is never broken, so that it can be copied. */
static void add_otherwise(struct page *page, const struct problem *problem, const char *label)
{
	struct arena *arena = arena_new();
	const char *whole = problem_otherwise_words(problem, arena);
	bool fits = problem_otherwise_command(problem) == NULL ||
		    text_width(whole) <= page->width - WORDS_INDENT;
	const char *words = fits ? whole : arena_printf(arena, "%s:", PROBLEM_OTHERWISE(problem));
	page_pair(page, ROLE_DIM, LABEL_INDENT, label, ROLE_TEXT, WORDS_INDENT, words);
	if (!fits)
		page_add(page, ROLE_KEY, WORDS_INDENT, problem_otherwise_command(problem));
	arena_free(arena);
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

/* What to do next, that of the selected problem first. What may be a colleague's planned work says whose, before how to undo it. */
static void add_next(struct overview_problems *state, size_t cause, int64_t now_ms)
{
	struct page *page = &state->page;
	struct arena *arena = arena_new();
	const struct problem_card card = problem_card(state->wc, cause, now_ms, arena);
	const bool first = state->causes[state->list.cursor] == cause;
	if (card.why != NULL)
		page_pair(page, ROLE_DIM, LABEL_INDENT, "reason", ROLE_TEXT, WORDS_INDENT,
			  card.why);
	if (card.differs != NULL)
		page_pair(page, ROLE_DIM, LABEL_INDENT, "differs", ROLE_TEXT, WORDS_INDENT,
			  card.differs);
	if (card.by != NULL)
		page_pair(page, ROLE_DIM, LABEL_INDENT, "by", ROLE_TEXT, WORDS_INDENT, card.by);
	if (card.command != NULL)
		overview_problems_add_command(page, &card, first ? ROLE_COMMAND : ROLE_KEY);
	if (card.otherwise != NULL)
		add_otherwise(page, &state->wc->problems->items[cause],
			      card.command == NULL ? card.step : "");
	arena_free(arena);
}

/* No page cuts that: its end may say where to look. */
static void add_users(struct page *page, const char *users)
{
	bool cut = page->cut;
	page_cut(page, false);
	page_pair(page, ROLE_DIM, LABEL_INDENT, "impact", ROLE_STRONG, WORDS_INDENT, users);
	page_cut(page, cut);
}

/* Adds the impact of the first problem, and the path of a service that it takes down. */
static void overview_problems_add_impact(struct page *page, const struct world_cluster *wc,
					 bool ascii)
{
	const struct problems *problems = wc->problems;
	struct arena *arena = arena_new();
	const char *impact = first_problem_impact(problems, arena);
	if (impact != NULL)
		add_users(page, impact);
	arena_free(arena);
	path_row_add(page, wc,
		     &(struct path_row){ .service = first_problem_service(problems),
					 .label_indent = LABEL_INDENT,
					 .indent = WORDS_INDENT,
					 .one_line = true,
					 .ascii = ascii });
}

/* Adds one line for a group of similar problems. */
static void overview_problems_add_group(struct overview_problems *state, size_t cause,
					const char *words, bool open, int64_t now_ms, bool ascii)
{
	struct page *page = &state->page;
	const struct problem *problem = &state->wc->problems->items[cause];
	const char *key = binding_key_label(BINDING_UNFOLD, (char[KEY_NAME_SIZE]){ 0 });
	page_pair(page, sign_role(problem->severity), 0,
		  mark_glyph(mark_of_severity(problem->severity), ascii),
		  headline_role(state->wc->problems, cause), TEXT_INDENT, words);
	if (!open)
		return;
	if (cause == 0)
		overview_problems_add_impact(page, state->wc, ascii);
	add_next(state, cause, now_ms);
	page_pair(page, ROLE_KEY, LABEL_INDENT, key, ROLE_DIM, LABEL_INDENT + text_width(key) + 1,
		  "lists them individually");
}

static void add_problem(struct overview_problems *state, const struct problems *problems,
			size_t cause, bool open, int64_t now_ms, bool ascii)
{
	struct page *page = &state->page;
	const struct problem *problem = &problems->items[cause];
	size_t end = problem_effects_end(problems, cause);
	struct arena *arena = arena_new();
	bool each = is_unfolded(state, state->wc, cause);
	const char *words = each ? NULL : problem_group_words(problems, cause);
	if (words != NULL)
		overview_problems_add_group(state, cause, words, open, now_ms, ascii);
	else
		add_line(page, problems, cause, TEXT_INDENT,
			 open || each ? 0 : followed_count(problems, cause),
			 state->recovering ? recovery_statement(state->wc, cause, now_ms, arena)
					   : NULL,
			 open, now_ms, ascii);
	arena_free(arena);
	if (words != NULL || (!open && !each))
		return;
	if (open && cause == 0)
		overview_problems_add_impact(page, state->wc, ascii);
	if (open)
		add_next(state, cause, now_ms);
	if (!each)
		add_consequences(page, problems, cause, ascii);
	size_t lines = page->count;
	if (open && !state->unproved && problem->evidence != NULL && problem->evidence[0] != '\0')
		page_pair(page, ROLE_DIM, LABEL_INDENT, "evidence", ROLE_DIM, WORDS_INDENT,
			  problem->evidence);
	state->proofs += page->count - lines;
	for (size_t i = cause + 1; each && i < end; i++)
		add_line(page, problems, i, TEXT_INDENT + 4, 0, NULL, false, now_ms, ascii);
}

/* Adds the problem in a row of the list. */
static void overview_problems_add_row(struct overview_problems *state, size_t row, bool open,
				      int64_t now_ms, bool ascii)
{
	state->lines[row] = state->page.count;
	add_problem(state, state->wc->problems, state->causes[row], open, now_ms, ascii);
	if (row == 0 && state->framed)
		page_gap(&state->page);
}

/* Every problem, each with what belongs to it. False where that is more than `room` lines, even without what proves them. */
static bool make_open_page(struct overview_problems *state, const struct problems *problems,
			   int width, int room, int64_t now_ms, bool ascii)
{
	page_begin(&state->page, width);
	state->proofs = 0;
	for (size_t i = 0; i < state->count; i++) {
		const bool is_quiet = overview_problems_is_hypothetical(problems, state->causes[i]);
		const bool open = !is_quiet || i == state->list.cursor;
		page_cut(&state->page, !open);
		overview_problems_add_row(state, i, open, now_ms, ascii);
		if (state->page.count - state->proofs > (size_t)(room < 0 ? 0 : room))
			return false;
	}
	state->lines[state->count] = state->page.count;
	return true;
}

/* The same with proofs as far as there is room for them: what stands below is worth more, where all else leaves it its place. */
static bool make_fitting_page(struct overview_problems *state, const struct problems *problems,
			      int width, int room, int64_t now_ms, bool ascii)
{
	/* Each has a line at least. */
	if (state->count > (size_t)room ||
	    !make_open_page(state, problems, width, room, now_ms, ascii))
		return false;
	int lines = (int)state->page.count;
	int unproved = lines - (int)state->proofs;
	int beside = room - (unproved <= room - state->below ? state->below : state->below_least);
	if (lines <= beside || (unproved > beside && lines <= room))
		return true;
	state->unproved = true;
	make_open_page(state, problems, width, room, now_ms, ascii);
	state->unproved = false;
	return true;
}

/* Every problem in a line; with what belongs to it only the selected one. */
static void make_page(struct overview_problems *state, int width, int64_t now_ms, bool ascii)
{
	page_begin(&state->page, width);
	page_cut(&state->page, true);
	for (size_t i = 0; i < state->count; i++)
		overview_problems_add_row(state, i, i == state->list.cursor, now_ms, ascii);
	state->lines[state->count] = state->page.count;
}

/* The same in so much room: what proves the selected one gives its place to the others. */
static void make_short_page(struct overview_problems *state, int width, int room, int64_t now_ms,
			    bool ascii)
{
	make_page(state, width, now_ms, ascii);
	if (state->page.count <= (size_t)room)
		return;
	state->unproved = true;
	make_page(state, width, now_ms, ascii);
	state->unproved = false;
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

/* "Problems: 1" does not go with a verdict that nothing is wrong. */
static const char *heading_word(const struct problems *problems)
{
	for (size_t i = 0; i < problems->count; i++) {
		if (problems->items[i].severity > SEVERITY_INFO)
			return "Problems";
	}
	return "Notices";
}

static void draw_heading(const struct overview_problems *state, const struct world_cluster *wc,
			 struct surface *surface, struct rect rect)
{
	char title[96];
	size_t causes = 0;
	size_t effects = 0;
	for (size_t i = 0; wc->problems != NULL && i < wc->problems->count; i++) {
		if (wc->problems->items[i].cause != PROBLEM_NO_CAUSE)
			continue;
		causes += !problem_shares_line(wc->problems, i);
		effects += count_effects(state, wc, i);
	}
	if (wc->problems == NULL)
		snprintf(title, sizeof(title), "Problems: not checked yet");
	else if (state->count == 0 && verdict_mark(wc) >= MARK_WARNING)
		/* What has just begun is in the verdict, and may be over in a moment. */
		snprintf(title, sizeof(title), "Problems: pending");
	else if (state->count == 0)
		snprintf(title, sizeof(title), "Problems: none");
	else if (effects > 0)
		snprintf(title, sizeof(title), "%s: %zu, with %zu effect%s",
			 heading_word(wc->problems), causes, effects, effects == 1 ? "" : "s");
	else
		snprintf(title, sizeof(title), "%s: %zu", heading_word(wc->problems), causes);
	struct arena *arena = arena_new();
	/* Below a list of clusters: the name above it is that of another one. */
	const struct world *world = wc->world;
	bool other = world != NULL && world->count > 1 && wc != &world->clusters[world->current];
	bool past = world != NULL && world->past != NULL;
	parts_section(surface, rect,
		      arena_printf(arena, "%s%s%s%s", other ? wc->name : "", other ? ": " : "",
				   title, past ? ", at that time" : ""));
	arena_free(arena);
}

/* Draws the frame around what is visible of the first problem. Its top is the rule of the heading, in the first line of `rect`. */
static void overview_problems_draw_frame(const struct overview_problems *state,
					 struct surface *surface, struct rect rect)
{
	const enum role role = role_of_severity(state->wc->problems->items[0].severity);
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
	state->recovering = recovery_is_active(wc);
	find_causes(state, wc);
	const struct rect outside = rect;
	state->framed = state->count > 0 && rect.height >= FRAME_LEAST &&
			wc->problems->items[0].severity > SEVERITY_INFO;
	if (state->framed) {
		rect.x++;
		rect.width -= 2;
	}
	draw_heading(state, wc, surface, rect);
	if (state->count == 0 || rect.height < 2)
		return 1;
	int room = rect.height - 1;
	int width = rect.width;
	if (!make_fitting_page(state, wc->problems, width, room, now_ms, surface->ascii))
		make_short_page(state, width, room, now_ms, surface->ascii);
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
	if (state->count > 0)
		table_subject(&problems_table, wc, state->causes[state->list.cursor], out);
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

/* In its place: of the selected line, or where another one would tell it of that. */
static void unfold(struct overview_problems *state, const struct world_cluster *wc, bool all)
{
	char scratch[SCRATCH_SIZE];
	if (state->count == 0)
		return;
	size_t cause = state->causes[state->list.cursor];
	size_t by = problem_group_leader(wc->problems, cause);
	if (!all && by != PROBLEM_NO_CAUSE)
		cause = by;
	keyset_put(&state->unfolded, problems_table.key(wc, cause, scratch), all);
}

enum view_result overview_problems_key(struct overview_problems *state,
				       const struct world_cluster *wc, const struct key *key)
{
	find_causes(state, wc);
	const struct causes_of of = { state, wc };
	const struct list_rows rows = { .count = state->count, .key = cause_key, .user = &of };
	if (key->kind == KEY_MOUSE_CLICK)
		return click(state, &rows, key);
	if (key_binding(key) == BINDING_UNFOLD || key_binding(key) == BINDING_FOLD) {
		unfold(state, wc, key_binding(key) == BINDING_UNFOLD);
		return VIEW_DONE;
	}
	return list_key(&state->list, &rows, state->page.height, key) ? VIEW_DONE : VIEW_IGNORED;
}
