/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Fits a cluster's problems, impact and next step into the text lines of the wall's front page. */

#include "console/wall/lines.h"

#include <limits.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/wording/headline.h"
#include "diagnosis/wording/impact.h"
#include "diagnosis/wording/item_impact.h"
#include "diagnosis/wording/sentence.h"
#include "report/problems/author.h"
#include "report/problems/problem_card.h"
#include "report/tables/verdict.h"
#include "ui/spacing.h"

#define LABEL_WIDTH 8 /* "impact" and a gap */
#define WRAPS_MOST  2 /* lines of one sentence */
#define LINES_ITEM  3 /* for a problem, its impact and its next step */
#define ENDED_MOST  3

struct wall_line {
	const char *label;
	enum role label_role;
	int indent;
	enum role role;
};

/* Adds the text if the page then has at most `end` lines. It may be NULL. */
static bool wall_lines_try(struct page *page, const struct wall_line *line, const char *text,
			   int end)
{
	const size_t before = page->count;
	if (text == NULL)
		return false;
	page_pair(page, line->label_role, 0, line->label, line->role, line->indent, text);
	if ((int)page->count <= end)
		return true;
	page_drop(page, before);
	return false;
}

/* The longest form that ends by line `end`, or else the shortest one, however long that is. */
static void wall_lines_add_statement(struct page *page, const struct wall_line *line,
				     const struct statement *statement, const char *tail, int end,
				     struct arena *arena)
{
	const int width = page->width - line->indent;
	const char *head = sentence_head_within(statement, width - text_width(tail), arena);
	for (int lines = MIN(end - (int)page->count, WRAPS_MOST); lines > 0; lines--) {
		const int room = MAX(lines * width - text_width(tail), text_width(head));
		const char *text =
			arena_printf(arena, "%s%s", sentence_within(statement, room, arena), tail);
		if (wall_lines_try(page, line, text, end))
			return;
	}
	wall_lines_try(page, line, arena_printf(arena, "%s%s", head, tail), INT_MAX);
}

/* "for 3m"; "" if it has just begun, or the time is unknown. */
static const char *wall_lines_age(const struct item *item, const struct picture *picture)
{
	const int64_t now_ms = picture->world->now_ms;
	const int64_t least_ms = wall_state_least_age(picture_cluster(picture), item, now_ms);
	return least_ms >= 0 ? arena_printf(picture->arena, "for at least %s", CLOCK_AGO(least_ms))
			     : arena_strdup(picture->arena, AGE_TEXT(item->age, now_ms));
}

static void wall_lines_add_step(struct page *page, const struct item *item,
				const struct picture *picture, int indent, int end)
{
	struct arena *arena = picture->arena;
	const struct problem_card card =
		problem_card_brief(picture_cluster(picture), item, picture->world->now_ms, arena);
	struct wall_line line = {
		.label = card.step, .label_role = ROLE_DIM, .indent = indent, .role = ROLE_TEXT
	};
	const char *text = card.otherwise;
	if (card.command != NULL) {
		text = card.command;
		line.role = ROLE_COMMAND;
		/* Without its condition, it would be read as an order. */
		line.label = card.undoes ? "undo?" : card.step;
	} else if (card.otherwise_command != NULL) {
		text = arena_printf(arena, "%s: %s", text, card.otherwise_command);
	}
	if (text == NULL)
		return;
	if (wall_lines_try(page, &line, text, end)) {
		const char *note = arena_printf(arena, "(%s)", text_or(card.note, ""));
		if (card.command != NULL && card.note != NULL &&
		    ((int)page->count < end ||
		     indent + text_width(text) + SPACE_COLUMNS + text_width(note) <= page->width))
			page_tail(page, ROLE_DIM, note);
		return;
	}
	line.label = "next";
	line.role = ROLE_TEXT;
	wall_lines_try(page, &line, "see the console for the next step", end);
}

/* The headline's count if it has one; or NULL. */
static const char *wall_lines_short_impact(const struct item *item, struct arena *arena)
{
	const struct impact *impact = item_impact(item);
	if (item->incident != NULL && live_incident_count_hit(item->incident) > 0)
		return headline_impact(item->problems->incidents, item->incident, arena);
	return impact == NULL ? NULL : impact_short(impact, arena);
}

/* Who has made an override with holter, if there is room. */
static void wall_lines_add_owner(struct page *page, const struct item *item,
				 const struct picture *picture, int indent, int end)
{
	const struct wall_line line = {
		.label = "by", .label_role = ROLE_DIM, .indent = indent, .role = ROLE_TEXT
	};
	wall_lines_try(page, &line,
		       author_owner(picture_cluster(picture), item->lead, picture->arena), end);
}

static void wall_lines_add_item(struct page *page, const struct item *item, enum role role,
				const struct picture *picture, int end)
{
	struct arena *arena = picture->arena;
	const char *age = wall_lines_age(item, picture);
	const char *users = item_impact_text(item, arena);
	const struct statement statement = item_impact_statement(item, arena);
	const bool has_step = role != ROLE_DIM && !item->is_acked;
	struct wall_line line = { .label = age,
				  .label_role = role,
				  .indent = MAX(text_width(age) + SPACE_COLUMNS, LABEL_WIDTH),
				  .role = role };
	wall_lines_add_statement(page, &line, &statement, "", end - (users != NULL) - has_step,
				 arena);
	line.label = "impact";
	line.label_role = ROLE_DIM;
	const int impact_end = MAX(end - has_step, (int)page->count + 1);
	if (users != NULL && !wall_lines_try(page, &line, users, impact_end))
		wall_lines_try(page, &line, text_or(wall_lines_short_impact(item, arena), users),
			       INT_MAX);
	wall_lines_add_owner(page, item, picture, line.indent, end);
	if (has_step)
		wall_lines_add_step(page, item, picture, line.indent, end);
}

/* A source that an outage has taken with it is a footnote. Data that is just old is not. */
static void wall_lines_add_loss(struct page *page, const struct wall_state *state,
				const struct picture *picture, int end)
{
	const bool is_quiet =
		state->lead.cause != NULL && state->lead.severity == SEVERITY_CRITICAL &&
		!state->is_blind &&
		!verdict_has_unexplained_loss(picture_cluster(picture), picture->world->now_ms);
	const enum role role = is_quiet ? ROLE_DIM : state->is_blind ? ROLE_STRONG : ROLE_WARNING;
	const struct wall_line line = { .label = mark_glyph(MARK_UNKNOWN, picture->ascii),
					.label_role = role,
					.indent = SPACE_SIGN,
					.role = role };
	wall_lines_add_statement(page, &line, state->lost, "", end, picture->arena);
}

void wall_lines_add_lead(struct page *page, const struct wall_state *state,
			 const struct picture *picture, int lines)
{
	const struct item *lead = &state->lead;
	if (state->is_blind)
		wall_lines_add_loss(page, state, picture, lines);
	if (lead->cause != NULL) {
		/* What was last seen is old, but not that holter cannot see it. */
		const bool is_old = state->is_blind && lead->cause->kind != PROBLEM_UNREAD &&
				    lead->cause->id != PROBLEM_CLUSTER_UNREACHABLE;
		wall_lines_add_item(page, lead, is_old ? ROLE_DIM : ROLE_STRONG, picture,
				    state->is_blind
					    ? lines + (int)page->count
					    : MAX(lines - (state->lost != NULL), LINES_ITEM));
	}
	if (state->lost != NULL && !state->is_blind)
		wall_lines_add_loss(page, state, picture, MAX(lines, (int)page->count + 1));
}

/* Of the notices, only an operator's own changes are listed, and only while all is calm. */
static bool wall_lines_lists(const struct item *item, const struct wall_state *state)
{
	if (item->cause == state->lead.cause)
		return false;
	return item->severity > SEVERITY_INFO ||
	       (state->mark < MARK_BUSY &&
		(item->cause->by_person || problem_is_leftover(item->problems, item->cause)));
}

/* `more` are counted after it. Its acknowledgment and its owner must fit by line `end`. */
static void wall_lines_add_other(struct page *page, const struct item *item, size_t more,
				 bool is_old, const struct picture *picture, int end)
{
	struct arena *arena = picture->arena;
	const enum mark mark = mark_of_severity(item->severity);
	const bool is_dim = is_old || item->is_acked;
	const struct wall_line line = { .label = mark_glyph(mark, picture->ascii),
					.label_role = is_dim ? ROLE_DIM : role_of_sign(mark),
					.indent = SPACE_SIGN,
					.role = is_dim ? ROLE_DIM : role_of_mark(mark) };
	const char *age = wall_lines_age(item, picture);
	const int64_t now_ms = picture->world->now_ms;
	const char *tail = arena_printf(
		arena, "%s%s%s", age[0] == '\0' ? "" : arena_printf(arena, " (%s)", age),
		arena_prefixed(arena, " · ", problem_card_known_briefly(item, now_ms)),
		more == 0 ? ""
			  : arena_printf(arena, " · %zu more problem%s", more, text_plural(more)));
	const struct statement statement = item_statement(item);
	wall_lines_add_statement(page, &line, &statement, tail, (int)page->count + 1, arena);
	const struct wall_line below = { .label = "", .indent = SPACE_SIGN, .role = ROLE_DIM };
	const char *owner = author_owner(picture_cluster(picture), item->lead, arena);
	wall_lines_try(page, &below, problem_card_known(item, now_ms, arena), end);
	wall_lines_try(page, &below, owner == NULL ? NULL : arena_printf(arena, "by %s", owner),
		       end);
}

static void wall_lines_add_ended(struct page *page, const struct world_cluster *wc,
				 const struct picture *picture, int end)
{
	const struct wall_line line = { .label = mark_glyph(MARK_OK, picture->ascii),
					.label_role = ROLE_DIM,
					.indent = SPACE_SIGN,
					.role = ROLE_TEXT };
	const struct live_incident *last = item_last_incident(wc->problems);
	int count = 0;
	LIVE_INCIDENT_FOREACH_ENDED (ended, last, wc->problems) {
		if (count++ == ENDED_MOST ||
		    !wall_lines_try(page, &line, item_summary(ended, picture->arena),
				    count == 1 ? end + 1 : end))
			break;
	}
}

void wall_lines_add_others(struct page *page, const struct wall_state *state,
			   const struct picture *picture, int lines)
{
	const struct world_cluster *wc = picture_cluster(picture);
	const int end = (int)page->count + lines;
	struct vec others = { 0 };
	if (wc == NULL || lines <= 0)
		return;
	ITEM_FOREACH (item, wc->problems) {
		if (wall_lines_lists(&item, state))
			VEC_PUSH(&others, struct item, item);
	}
	const size_t rounds = (others.count + (size_t)lines - 1) / (size_t)lines;
	const size_t first = rounds == 0 ? 0 : picture->round % rounds * (size_t)lines;
	const size_t shown = MIN(others.count - first, (size_t)lines);
	for (size_t i = first; i < others.count && i < first + shown; i++)
		wall_lines_add_other(page, (const struct item *)others.items + i,
				     i + 1 == first + shown ? others.count - shown : 0,
				     state->is_blind, picture, end - (int)(first + shown - i - 1));
	if (state->mark < MARK_CRITICAL && (int)page->count < end)
		wall_lines_add_ended(page, wc, picture, end);
	vec_done(&others);
}
