/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Draws the colored status band at the top of the wall display. */

#include "console/wall/band.h"

#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/text.h"
#include "console/wall/cause_letters.h"
#include "console/wall/state.h"
#include "diagnosis/wording/counted.h"
#include "model/day.h"
#include "report/problems/problem_card.h"
#include "report/tables/track_record.h"
#include "report/tables/verdict.h"
#include "ui/page.h"
#include "ui/spacing.h"

/* Block letters take up to this part of the height. */
#define CAUSE_SHARE  5
#define STATUS_SHARE 9

/* Lines that must remain beside the block letters: for any, for the status as well as the cause,
 * and for both if the status is needed to understand the cause. */
#define REST_LEAST  11
#define REST_BOTH   22
#define REST_NEEDED 14

#define AIRY_FROM   36 /* lines of a wall with empty ones between the rows of its band */
#define GAP_SHARE   30 /* of its height, for each of these gaps */
#define PLAIN_LINES 3
#define HOUR_MS     (60 * CLOCK_MINUTE_MS)

struct band {
	struct wall_state state;
	const char *name; /* for block letters; or NULL */
	const char *aside; /* the age or the time; or NULL */
	const char *text;
	bool needs_name; /* it is one of several */
	bool flash;
};

/* "3 MIN": in capitals, "3m" would be months, and "45s" looks like 455. NULL: it is unknown. */
static const char *band_age(int64_t age_ms, struct arena *arena)
{
	static const struct {
		int64_t ms;
		const char *name;
	} units[] = { { CLOCK_DAY_MS, "DAYS" }, { HOUR_MS, "HOURS" }, { CLOCK_MINUTE_MS, "MIN" } };
	if (age_ms < 0)
		return NULL;
	for (size_t i = 0; i < ARRAY_SIZE(units); i++) {
		/* Neither "1 DAYS" nor "1 HOURS". */
		if (age_ms >= (units[i].ms >= HOUR_MS ? 2 : 1) * units[i].ms)
			return arena_printf(arena, "%lld %s", (long long)(age_ms / units[i].ms),
					    units[i].name);
	}
	return arena_printf(arena, "%lld SEC", (long long)(age_ms / 1000));
}

/* Only what needs somebody's attention is filled. */
static enum role band_role(const struct band *band, enum mark mark)
{
	const enum mark fill = MIN(mark, band->state.unhandled);
	if (band->flash || fill < MARK_UNKNOWN)
		return role_of_mark(mark == MARK_INFO ? MARK_OK : mark);
	return fill == MARK_CRITICAL ? ROLE_BANNER_CRITICAL : ROLE_BANNER_WARNING;
}

static bool band_fit_cause(struct bigtext *big, const struct wall_state *state,
			   const struct surface *surface, struct arena *arena)
{
	const int least = bigtext_least_height(surface->ascii);
	const int width = surface->width - 2 * SPACE_MARGIN;
	const int height = MAX(surface->height / CAUSE_SHARE, least);
	if (surface->height < least + REST_LEAST)
		return false;
	if (state->lead.cause != NULL && !state->is_blind)
		return cause_letters_fit(big, &state->lead, width, height, surface->ascii, arena);
	return state->lost != NULL &&
	       bigtext_squeeze(big, state->is_blind ? "NO LIVE DATA" : "DATA MISSING", width,
			       height, surface->ascii);
}

/* Leaves out whole parts until the rest fits. The plain line has them all. */
static bool band_fit_status(struct bigtext_row *row, const struct band *band, int width, int height,
			    bool ascii, struct arena *arena)
{
	const char *word = band->state.is_acked ? arena_printf(arena, "%s (ACK)", band->state.word)
						: band->state.word;
	/* The color shows a status, but not which cluster has it. */
	const bool prefers_name = band->needs_name && band->state.lead.cause != NULL;
	const char *const forms[][BIGTEXT_PARTS] = {
		{ band->name, word, band->aside },
		{ band->name, word },
		{ prefers_name ? band->name : NULL },
		{ word, band->aside },
		{ word },
	};
	for (size_t i = 0; i < ARRAY_SIZE(forms); i++) {
		if (bigtext_fit_row(row, forms[i], width, height, ascii))
			return true;
	}
	return false;
}

static int band_draw_plain(const struct band *band, struct surface *surface, int y)
{
	const enum role role = band_role(band, band->state.mark);
	const enum mark mark = band->state.mark == MARK_INFO ? MARK_OK : band->state.mark;
	struct page page = { 0 };
	page_begin(&page, surface->width - 2 * SPACE_MARGIN);
	page_addf(&page, role, 0, "%s %s  %s", mark_glyph(mark, surface->ascii), band->state.plain,
		  band->text);
	page_limit(&page, PLAIN_LINES);
	const int lines = (int)page.count;
	const int taken = lines + (surface->height >= AIRY_FROM);
	surface_fill(surface, (struct rect){ 0, y, surface->width, taken }, role);
	page_draw(&page, surface, (struct rect){ SPACE_MARGIN, y, page.width, lines });
	page_done(&page);
	return y + taken;
}

static int band_draw_row(const struct bigtext_row *row, enum role role, struct surface *surface,
			 int y)
{
	/* Letters with an even number of half lines reach the bottom of their last line. */
	const int gap = surface->height >= AIRY_FROM ? surface->height / GAP_SHARE
						     : row->parts[0].halves % 2 == 0;
	const struct rect rect = { 0, y, surface->width, row->parts[0].height + gap };
	surface_fill(surface, rect, role);
	bigtext_draw_row(
		row, surface,
		(struct rect){ SPACE_MARGIN, y, rect.width - 2 * SPACE_MARGIN, rect.height }, role);
	return y + rect.height;
}

/* Without a row for the status, the age follows the cause if that keeps its letters. */
static void band_add_age(struct bigtext_row *cause, const char *age, int width, bool ascii)
{
	const struct bigtext *alone = &cause->parts[0];
	const char *const texts[BIGTEXT_PARTS] = { alone->text, age };
	struct bigtext_row both;
	if (bigtext_fit_row(&both, texts, width, alone->height, ascii) &&
	    both.parts[0].height == alone->height)
		*cause = both;
}

static int band_draw_rows(const struct band *band, struct surface *surface, int y,
			  struct arena *arena)
{
	const struct wall_state *state = &band->state;
	const int least = bigtext_least_height(surface->ascii);
	const int width = surface->width - 2 * SPACE_MARGIN;
	struct bigtext_row cause = { .count = 1 };
	struct bigtext_row status;
	const bool has_cause = band_fit_cause(&cause.parts[0], state, surface, arena);
	const int rest = band->needs_name ? REST_NEEDED : REST_BOTH;
	const bool has_room = surface->height >= 2 * least + rest;
	const int lines = has_cause ? MIN(surface->height / STATUS_SHARE, cause.parts[0].height)
				    : surface->height / CAUSE_SHARE;
	const bool has_status =
		(has_cause ? has_room : surface->height >= least + REST_LEAST) &&
		band_fit_status(&status, band, width, MAX(lines, least), surface->ascii, arena);
	y = band_draw_plain(band, surface, y);
	if (has_status)
		y = band_draw_row(&status, band_role(band, state->mark), surface, y);
	if (!has_cause)
		return y;
	if (!has_status)
		band_add_age(&cause, band->aside, width, surface->ascii);
	/* A standing risk may be more severe than what is happening. */
	const bool is_lead = state->lead.cause != NULL && !state->is_blind;
	const enum mark mark = is_lead ? mark_of_severity(state->lead.severity) : state->mark;
	return band_draw_row(&cause, band_role(band, mark), surface, y);
}

static const char *band_clock(const struct picture *picture)
{
	return arena_strdup(picture->arena, CLOCK_LOCAL(picture->world->now_ms, CLOCK_MINUTES));
}

static const char *band_aside(const struct wall_state *state, const struct picture *picture)
{
	const int64_t now_ms = picture->world->now_ms;
	if (state->mark < MARK_UNKNOWN)
		return band_clock(picture);
	if (state->since_ms != CLOCK_UNKNOWN)
		return band_age(now_ms - state->since_ms, picture->arena);
	if (state->lead.cause == NULL)
		return NULL;
	const char *least =
		band_age(wall_state_least_age(picture_cluster(picture), &state->lead, now_ms),
			 picture->arena);
	return least == NULL ? NULL : arena_printf(picture->arena, ">%s", least);
}

/* A line that grows for a minute shows that a calm wall has not frozen. */
static void band_draw_pulse(const struct picture *picture, struct surface *surface, int y)
{
	const struct rect line = { SPACE_MARGIN, y, surface->width - 2 * SPACE_MARGIN, 1 };
	const int64_t second = picture->world->now_ms / 1000 % 60;
	const int seen = (int)((int64_t)line.width * (second + 1) / 60);
	for (int x = 0; x < line.width; x++)
		surface_text(surface, line, line.x + x, y, 1, x < seen ? ROLE_OK : ROLE_BORDER,
			     surface->ascii ? (x < seen ? "=" : "-") : (x < seen ? "━" : "─"));
}

static int band_finish(const struct band *band, const struct picture *picture,
		       struct surface *surface, int y)
{
	y = band_draw_rows(band, surface, y, picture->arena);
	if ((band->state.mark == MARK_OK || band->state.mark == MARK_INFO) &&
	    !picture->world->slow_link)
		band_draw_pulse(picture, surface, y++);
	return y;
}

int band_draw(const struct picture *picture, bool flash, struct surface *surface, int y)
{
	const struct world_cluster *wc = picture_cluster(picture);
	const int64_t now_ms = picture->world->now_ms;
	struct arena *arena = picture->arena;
	struct band band = { .state = wall_state_of(wc, now_ms, arena),
			     .needs_name = picture->world->count > 1,
			     .flash = flash };
	band.aside = band_aside(&band.state, picture);
	band.text = band.state.text != NULL ? band.state.text : verdict_of(wc, arena).text;
	if (wc != NULL && wc->name != NULL) {
		/* "LOCAL CRITICAL" would be read as a fault of this host alone. */
		band.name = strcmp(wc->name, "local") == 0 ? wc->label : wc->name;
		band.text = arena_printf(arena, "%s  %s", text_or(wc->label, wc->name), band.text);
	}
	if (band.state.lost == NULL) {
		const int room = surface->width - 2 * SPACE_MARGIN - text_width("● OK  ");
		band.text = arena_printf(
			arena, "%s%s", band.text,
			track_record_text(wc, now_ms, room - text_width(band.text), arena));
	}
	if (band.state.lead.cause != NULL && (!band.state.is_blind || band.state.lead.is_acked))
		band.text =
			arena_printf(arena, "%s · %s", band.text,
				     text_or(problem_card_known(&band.state.lead, now_ms, arena),
					     "not acknowledged"));
	if (band.state.is_acked && band.state.lead.is_acked && band.state.unhandled >= MARK_UNKNOWN)
		band.text = arena_printf(arena, "%s · the rest is not acknowledged", band.text);
	return band_finish(&band, picture, surface, y);
}

/* The word that the clusters with this mark share. One LOST among them does not make all lost. */
static const char *band_word_of_all(const struct picture *picture, const enum mark *marks,
				    enum mark mark)
{
	const struct world *world = picture->world;
	const char *word = NULL;
	for (size_t i = 0; i < world->count && (word == NULL || mark >= MARK_BUSY); i++) {
		if (marks[i] != mark)
			continue;
		const char *own =
			wall_state_of(&world->clusters[i], world->now_ms, picture->arena).word;
		if (word != NULL && strcmp(word, own) != 0)
			return mark == MARK_BUSY ? "PENDING" : verdict_word(mark_severity(mark));
		word = own;
	}
	return text_or(word, "UNKNOWN");
}

int band_draw_of_all(const struct picture *picture, bool flash, struct surface *surface, int y)
{
	const struct world *world = picture->world;
	struct arena *arena = picture->arena;
	size_t counts[MARK_COUNT] = { 0 };
	enum mark *marks = arena_array(arena, world->count, sizeof(*marks));
	enum mark most = MARK_NONE;
	for (size_t i = 0; i < world->count; i++) {
		marks[i] = wall_state_mark(&world->clusters[i], world->now_ms, arena);
		counts[marks[i]]++;
		most = MAX(most, marks[i]);
	}
	const char *word = band_word_of_all(picture, marks, most);
	struct bytes text = { 0 };
	const char *separator = ": ";
	bytes_printf(&text, "%zu clusters", world->count);
	for (int mark = MARK_COUNT - 1; mark > MARK_NONE; mark--) {
		if (counts[mark] == 0)
			continue;
		bytes_printf(&text, "%s%zu %s", separator, counts[mark],
			     mark == MARK_BUSY ? "pending" : mark_word((enum mark)mark));
		separator = ", ";
	}
	const char *unchecked = most < MARK_UNKNOWN ? counted_unchecked_of_all(world, arena) : NULL;
	if (unchecked != NULL)
		bytes_printf(&text, "; %s", unchecked);
	const struct band band = {
		.state = { .mark = most, .unhandled = most, .word = word, .plain = word },
		.aside = most < MARK_UNKNOWN
				 ? band_clock(picture)
				 : arena_printf(arena, "%zu OF %zu", counts[most], world->count),
		.text = arena_take(arena, &text),
		.flash = flash,
	};
	return band_finish(&band, picture, surface, y);
}
