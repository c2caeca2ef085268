/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Jumps to another time in a replay: by key, by a typed time, or by a click on the timeline. */

#include "console/screen_parts.h"

#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/moment.h"
#include "base/num.h"
#include "console/screen_state.h"
#include "diagnosis/changes/events.h"
#include "report/tables/list.h"
#include "ui/timestrip.h"

#define HINT "03:12, 2026-12-20 03:12, or 10min (ago)  Esc cancels"

static void moment_draw(UNUSED const struct world *world, void *state, struct surface *surface,
			UNUSED struct rect body)
{
	prompt_draw_last(state, surface, "@", HINT);
}

static void moment_request(struct screen *screen, enum past_seek seek, int64_t ms)
{
	screen->wanted = SCREEN_GO;
	screen->wanted_seek = seek;
	screen->wanted_ms = ms;
}

void moment_replay(struct screen *screen, int64_t at_ms)
{
	moment_request(screen, PAST_TO, at_ms);
}

/* "10min" is before the shown moment, "+10min" after it, and "03:12" the last such time in the data. An empty text is the end of the
 * past. */
static bool moment_read_typed(const struct world *world, const char *text, int64_t *out_ms,
			      struct error *err)
{
	int64_t last_ms = world->past != NULL ? world->past->to_ms : world->now_ms;
	int64_t ms;
	bool on = text[0] == '+';
	if (text[0] == '\0') {
		*out_ms = CLOCK_UNKNOWN;
		return true;
	}
	if (num_duration_ms(text + (on || text[0] == '-'), &ms)) {
		*out_ms = on ? world->now_ms + ms : world->now_ms - ms;
		return true;
	}
	return moment_parse(text, last_ms, clock_shown_zone(), out_ms, err);
}

static void moment_prompt_key(struct screen *screen, const struct world *world, void *state,
			      const struct key *key)
{
	struct prompt *prompt = state;
	struct error err;
	int64_t ms;
	switch (prompt_key(prompt, key)) {
	case PROMPT_ENTERED:
		if (moment_read_typed(world, prompt->text, &ms, &err))
			moment_replay(screen, ms);
		else
			screen_message(screen, "%s", err.text);
		break;
	case PROMPT_LEFT: break;
	default: return;
	}
	layers_close(&screen->layers, prompt);
}

static const struct layer_kind time_kind = {
	.state_size = sizeof(struct prompt),
	.draw = moment_draw,
	.key = moment_prompt_key,
};

const char *moment_way_back(const struct world *world)
{
	const struct world_past *past = world->past;
	return past == NULL                  ? NULL
	       : past->has_live              ? "now"
	       : world->now_ms < past->to_ms ? "newest"
					     : NULL;
}

bool moment_go_back(struct screen *screen, const struct world *world)
{
	if (moment_way_back(world) == NULL)
		return false;
	if (world->past->has_live)
		screen->wanted = SCREEN_LIVE;
	else
		moment_replay(screen, CLOCK_UNKNOWN);
	return true;
}

/* A replay starts this far into an incident, where its effects show. */
#define INTO_INCIDENT_MS 5000

static bool moment_replay_selected(struct screen *screen, const struct world *world)
{
	const struct world_cluster *wc = view_cluster(world);
	struct subject subject;
	if (wc == NULL || !screen_selected(screen, world, &subject) ||
	    subject.kind != SUBJECT_EVENT)
		return false;
	const size_t row = table_find_subject(&events_table, wc, &subject);
	if (row == event_rows_count(wc->events))
		return false;
	const struct event *event = event_rows_at(wc->events, row).event;
	int64_t into_ms = event->part == EVENT_SUMMARY ? INTO_INCIDENT_MS : 0;
	if (event->lasted_ms > 0)
		into_ms = MIN(into_ms, event->lasted_ms / 2);
	moment_replay(screen, MIN(event->wall_ms + into_ms, world->now_ms));
	return true;
}

static const struct {
	enum binding binding;
	enum past_seek seek;
	int64_t ms;
} jumps[] = {
	{ BINDING_RED_BEFORE, PAST_RED_BEFORE, 0 },
	{ BINDING_RED_AFTER, PAST_RED_AFTER, 0 },
	{ BINDING_CHANGE_BEFORE, PAST_BEFORE, 0 },
	{ BINDING_CHANGE_AFTER, PAST_AFTER, 0 },
	{ BINDING_MINUTE_BACK, PAST_BY, -CLOCK_MINUTE_MS },
	{ BINDING_MINUTE_ON, PAST_BY, CLOCK_MINUTE_MS },
};

bool moment_key(struct screen *screen, const struct world *world, enum binding binding)
{
	if (binding == BINDING_TIME) {
		prompt_begin(layers_open(&screen->layers, &time_kind), "", 64, NULL);
		return true;
	}
	if (world->past == NULL)
		return binding == BINDING_CHANGE_BEFORE && moment_replay_selected(screen, world);
	for (size_t i = 0; i < ARRAY_SIZE(jumps); i++) {
		if (jumps[i].binding == binding) {
			moment_request(screen, jumps[i].seek, jumps[i].ms);
			return true;
		}
	}
	return false;
}

/* Finds the time that the strip shows: the whole past, or a day around the moment. */
static void moment_find_span(const struct world *world, int64_t *from_ms, int64_t *to_ms)
{
	const struct world_past *past = world->past;
	*from_ms = past->from_ms;
	*to_ms = past->to_ms;
	if (*to_ms - *from_ms <= CLOCK_DAY_MS)
		return;
	*from_ms = MAX(past->from_ms,
		       MIN(world->now_ms - CLOCK_DAY_MS / 2, past->to_ms - CLOCK_DAY_MS));
	*to_ms = *from_ms + CLOCK_DAY_MS;
}

static enum timestrip_cell moment_cell(enum severity severity)
{
	static const enum timestrip_cell cells[SEVERITY_COUNT] = {
		[SEVERITY_OK] = TIMESTRIP_CALM,           [SEVERITY_INFO] = TIMESTRIP_CALM,
		[SEVERITY_UNKNOWN] = TIMESTRIP_UNKNOWN,   [SEVERITY_WARNING] = TIMESTRIP_WARNING,
		[SEVERITY_CRITICAL] = TIMESTRIP_CRITICAL,
	};
	return cells[severity];
}

static int moment_column(const struct timestrip *timestrip, int64_t at_ms, int64_t from_ms,
			 int64_t to_ms)
{
	if (to_ms <= from_ms || at_ms <= from_ms)
		return 0;
	if (at_ms >= to_ms)
		return timestrip->width - 1;
	return (int)((at_ms - from_ms) * timestrip->width / (to_ms - from_ms));
}

/* A state lasts until the next moment. Each column shows the worst state in its time. */
static void moment_fill(struct timestrip *timestrip, const struct world_past *past, int64_t from_ms,
			int64_t to_ms)
{
	for (size_t i = 0; i < past->moment_count; i++) {
		const struct world_moment *moment = &past->moments[i];
		bool last = i + 1 == past->moment_count;
		int64_t until_ms = !last             ? past->moments[i + 1].at_ms
				   : past->searching ? moment->at_ms
						     : past->to_ms;
		if (until_ms < from_ms || moment->at_ms > to_ms)
			continue;
		unsigned char cell = (unsigned char)moment_cell(moment->severity);
		int end = moment_column(timestrip, until_ms, from_ms, to_ms);
		for (int x = moment_column(timestrip, moment->at_ms, from_ms, to_ms); x <= end; x++)
			timestrip->cells[x] = MAX(timestrip->cells[x], cell);
	}
}

/* Labels the start of each problem that the strip shows on its own: one in the next column belongs to the same problem. */
static void moment_label_begins(struct timestrip *timestrip, const struct world_past *past,
				int64_t from_ms, int64_t to_ms)
{
	int last = -1; /* column of the last label */
	for (size_t i = 0; i < past->moment_count; i++) {
		const struct world_moment *moment = &past->moments[i];
		int x = moment_column(timestrip, moment->at_ms, from_ms, to_ms);
		if (moment_cell(moment->severity) <= TIMESTRIP_CALM || moment->at_ms < from_ms ||
		    moment->at_ms > to_ms || x == last ||
		    (x > 0 && timestrip->cells[x - 1] > TIMESTRIP_CALM) ||
		    timestrip->begin_count == TIMESTRIP_BEGINS)
			continue;
		struct timestrip_begin *begin = &timestrip->begins[timestrip->begin_count++];
		begin->x = last = x;
		clock_local(moment->at_ms, CLOCK_MINUTES, begin->time, sizeof(begin->time));
	}
}

static struct timestrip *moment_strip(const struct world *world, int width, struct arena *arena)
{
	struct timestrip *timestrip = arena_alloc(arena, sizeof(*timestrip));
	int64_t from_ms;
	int64_t to_ms;
	moment_find_span(world, &from_ms, &to_ms);
	enum clock_form form =
		to_ms - from_ms > CLOCK_DAY_MS / 2 ? CLOCK_DAY_MINUTES : CLOCK_MINUTES;
	timestrip->begin = arena_strdup(arena, CLOCK_LOCAL(from_ms, form));
	timestrip->end = arena_strdup(arena, CLOCK_LOCAL(to_ms, form));
	timestrip->note = world->past->gap;
	timestrip->width =
		timestrip_width(width, timestrip->begin, timestrip->end, timestrip->note);
	timestrip->at = moment_column(timestrip, world->now_ms, from_ms, to_ms);
	moment_fill(timestrip, world->past, from_ms, to_ms);
	moment_label_begins(timestrip, world->past, from_ms, to_ms);
	return timestrip;
}

/* Returns the gravest moment in a column, or the middle of its time if all are OK. */
static int64_t moment_at_column(const struct world *world, const struct timestrip *timestrip,
				int column)
{
	int64_t from_ms;
	int64_t to_ms;
	moment_find_span(world, &from_ms, &to_ms);
	int64_t ms = from_ms + (to_ms - from_ms) * (2 * column + 1) / (2 * timestrip->width);
	enum timestrip_cell worst = TIMESTRIP_CALM;
	for (size_t i = 0; i < world->past->moment_count; i++) {
		const struct world_moment *moment = &world->past->moments[i];
		if (moment_cell(moment->severity) <= worst || moment->at_ms < from_ms ||
		    moment->at_ms > to_ms ||
		    moment_column(timestrip, moment->at_ms, from_ms, to_ms) != column)
			continue;
		worst = moment_cell(moment->severity);
		ms = moment->at_ms;
	}
	return ms;
}

bool moment_click(struct screen *screen, const struct world *world, const struct key *click)
{
	if (world->past == NULL || !rect_has(screen->hits.timestrip, click->x, click->y))
		return false;
	struct arena *arena = arena_new();
	const struct timestrip *timestrip =
		moment_strip(world, screen->hits.timestrip.width, arena);
	const int column = timestrip_column(timestrip, click->x);
	if (column >= 0)
		moment_replay(screen, moment_at_column(world, timestrip, column));
	arena_free(arena);
	return true;
}

void moment_frame(const struct world *world, int width, struct arena *arena, struct chrome *chrome)
{
	/* The label PAST has the moment, and there is no running clock. */
	chrome->past = arena_printf(arena, "HISTORY %s, %s ago", chrome->clock,
				    CLOCK_AGO(clock_stands_back_ms()));
	chrome->clock = NULL;
	chrome->timestrip = moment_strip(world, width, arena);
}
