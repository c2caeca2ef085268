/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Computes a cluster's status and urgency for the wall, where stale data never shows as OK. */

#include "console/wall/state.h"

#include <sys/param.h>

#include "base/clock.h"
#include "model/visibility.h"
#include "report/tables/verdict.h"

/* An acknowledged problem gives way to one that is as severe. */
static void wall_state_choose_lead(struct wall_state *state, const struct world_cluster *wc)
{
	const enum severity worst = item_worst(wc->problems);
	bool has_acked = false;
	state->unhandled = MARK_NONE;
	ITEM_FOREACH (item, wc->problems) {
		if (item.is_acked) {
			has_acked = has_acked || item.severity == worst;
			continue;
		}
		state->unhandled = MAX(state->unhandled, mark_of_severity(item.severity));
		if (state->lead.is_acked && item.severity >= state->lead.severity)
			state->lead = item;
		if (!state->lead.is_acked && state->unhandled >= state->mark)
			break;
	}
	state->is_acked = has_acked && state->unhandled < state->mark;
	if (!state->is_acked)
		state->unhandled = state->mark;
	state->since_ms = state->lead.age.since_ms;
}

/* Whether every source is lost. Sets `since_ms` to the time of the newest data. */
static bool wall_state_is_blind(const struct world_cluster *wc, int64_t now_ms, int64_t *since_ms)
{
	int64_t newest_ms = CLOCK_UNKNOWN;
	for (size_t i = 0; i < wc->snapshot->source_count; i++) {
		const struct snapshot_source *source = &wc->snapshot->sources[i];
		if (visibility_of(source) == VISIBILITY_ABSENT)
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
		state->unhandled = state->mark = MAX(state->mark, lost);
		state->is_acked = false;
	}
}

struct wall_state wall_state_of(const struct world_cluster *wc, int64_t now_ms, struct arena *arena)
{
	const struct verdict verdict = verdict_uncounted(wc, arena);
	struct wall_state state = { .mark = verdict.mark,
				    .unhandled = verdict.mark,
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
	state.lost = verdict_lost_saying(wc, now_ms, arena, &lost);
	state.is_blind = state.lost != NULL && wall_state_is_blind(wc, now_ms, &state.since_ms);
	if (state.lost != NULL)
		wall_state_add_loss(&state, lost);
	/* No acknowledgment is about data that has just stopped coming. */
	if (state.lost != NULL && verdict_has_unexplained_loss(wc, now_ms))
		state.unhandled = MAX(state.unhandled, lost);
	return state;
}

int64_t wall_state_least_age(const struct world_cluster *wc, const struct item *item,
			     int64_t now_ms)
{
	const int64_t least_ms = verdict_least_age(wc, item->cause, now_ms);
	if (least_ms >= 0 || item->age.since_ms != CLOCK_UNKNOWN || !item->is_current ||
	    item->incident == NULL || !item->incident->is_from_start)
		return least_ms;
	const int64_t seen_ms = now_ms - item->incident->seen_ms;
	return seen_ms >= CLOCK_MINUTE_MS ? seen_ms : -1;
}

/* False only if wall_state_of() would find it calm, and give it the verdict's mark. */
static bool wall_state_may_matter(const struct world_cluster *wc, int64_t now_ms)
{
	for (size_t i = 0; i < wc->snapshot->source_count; i++) {
		if (source_is_lost(&wc->snapshot->sources[i], now_ms))
			return true;
	}
	return verdict_mark(wc) >= MARK_UNKNOWN;
}

enum mark wall_state_mark(const struct world_cluster *wc, int64_t now_ms, struct arena *arena)
{
	return wall_state_may_matter(wc, now_ms) ? wall_state_of(wc, now_ms, arena).mark
						 : verdict_mark(wc);
}

enum wall_urgency wall_state_urgency(const struct world_cluster *wc, int64_t now_ms,
				     struct arena *arena)
{
	if (!wall_state_may_matter(wc, now_ms))
		return URGENCY_CALM;
	const struct wall_state state = wall_state_of(wc, now_ms, arena);
	if (state.mark == MARK_CRITICAL && !state.is_acked)
		return URGENCY_ALARM;
	return state.mark >= MARK_UNKNOWN ? URGENCY_NOTABLE : URGENCY_CALM;
}
