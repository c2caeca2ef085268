/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/wall/state.h"

#include <sys/param.h>

#include "base/clock.h"
#include "model/action_note.h"
#include "model/sight.h"
#include "report/problems/planned.h"
#include "report/tables/verdict.h"

/* An acknowledged problem gives way to one that is as severe. */
static void wall_state_choose_lead(struct wall_state *state, const struct world_cluster *wc)
{
	const enum severity worst = item_worst(wc->problems);
	state->is_acked = true;
	ITEM_FOREACH (item, wc->problems) {
		if (!item.is_acked && item.severity == worst)
			state->is_acked = false;
		if (!item.is_acked && state->lead.is_acked && item.severity >= state->lead.severity)
			state->lead = item;
	}
	state->since_ms = state->lead.age.since_ms;
}

/* Whether every source is lost. Sets `since_ms` to the time of the newest data. */
static bool wall_state_is_blind(const struct world_cluster *wc, int64_t now_ms, int64_t *since_ms)
{
	int64_t newest_ms = CLOCK_UNKNOWN;
	for (size_t i = 0; i < wc->snapshot->source_count; i++) {
		const struct snapshot_source *source = &wc->snapshot->sources[i];
		if (sight_of(source) == SIGHT_ABSENT)
			continue;
		if (!source_is_lost(source, now_ms))
			return false;
		const int64_t age_ms = fetch_age_ms(&source->status, now_ms);
		if (age_ms >= 0)
			newest_ms = MAX(newest_ms, now_ms - age_ms);
	}
	*since_ms = newest_ms;
	return true;
}

static void wall_state_add_loss(struct wall_state *state, enum mark lost)
{
	const bool is_calm = state->mark < MARK_UNKNOWN;
	if (state->mark == MARK_OK || state->mark == MARK_INFO)
		state->text = state->is_blind ? "current state unknown"
					      : "no problems in what is monitored";
	if (is_calm)
		state->plain = state->word = state->is_blind ? "UNKNOWN" : "PARTIAL";
	if (lost == MARK_CRITICAL)
		state->plain = state->word = "LOST";
	if (is_calm || state->is_blind) {
		state->mark = MAX(state->mark, lost);
		state->is_acked = false;
	}
}

struct wall_state wall_state_of(const struct world_cluster *wc, int64_t now_ms, struct arena *arena)
{
	const struct verdict verdict = verdict_of(wc, arena);
	struct wall_state state = { .mark = verdict.mark,
				    .word = verdict.word,
				    .plain = verdict_state(&verdict, arena),
				    .text = verdict.text,
				    .lead = verdict.first,
				    .since_ms = CLOCK_UNKNOWN };
	if (wc == NULL)
		return state;
	if (state.lead.cause != NULL)
		wall_state_choose_lead(&state, wc);
	enum mark lost = MARK_NONE;
	const struct action_note *planned = planned_find(wc, now_ms, arena);
	state.lost = verdict_lost_saying(wc, now_ms, arena, &lost);
	state.is_blind = state.lost != NULL && wall_state_is_blind(wc, now_ms, &state.since_ms);
	if (planned != NULL && !state.is_blind)
		return (struct wall_state){
			.mark = MARK_BUSY,
			.word = PLANNED_STATE,
			.plain = PLANNED_STATE,
			.text = "",
			.planned = planned,
			.lost = planned_covers_sources(planned, wc, now_ms) ? NULL : state.lost,
			.since_ms = planned->id,
		};
	if (state.lost != NULL)
		wall_state_add_loss(&state, lost);
	return state;
}

/* False only if wall_state_of() would find it calm, and give it the verdict's mark. */
static bool wall_state_may_matter(const struct world_cluster *wc, int64_t now_ms,
				  struct arena *arena)
{
	for (size_t i = 0; i < wc->snapshot->source_count; i++) {
		if (source_is_lost(&wc->snapshot->sources[i], now_ms))
			return true;
	}
	return verdict_mark(wc) >= MARK_UNKNOWN || planned_find(wc, now_ms, arena) != NULL;
}

enum mark wall_state_mark(const struct world_cluster *wc, int64_t now_ms, struct arena *arena)
{
	return wall_state_may_matter(wc, now_ms, arena) ? wall_state_of(wc, now_ms, arena).mark
							: verdict_mark(wc);
}

enum wall_urgency wall_state_urgency(const struct world_cluster *wc, int64_t now_ms,
				     struct arena *arena)
{
	if (!wall_state_may_matter(wc, now_ms, arena))
		return URGENCY_CALM;
	const struct wall_state state = wall_state_of(wc, now_ms, arena);
	if (state.mark == MARK_CRITICAL && !state.is_acked)
		return URGENCY_ALARM;
	return state.mark >= MARK_UNKNOWN || state.planned != NULL ? URGENCY_NOTABLE : URGENCY_CALM;
}
