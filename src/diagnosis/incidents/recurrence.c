/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Splits an incident when its clients fail a second time. Leftover problems can keep an incident
 * open for days, so it is closed with its earlier outage, under the id that its messages had. A new
 * one continues with its problems and their acknowledgments. */

#include <inttypes.h>

#include "base/arena.h"
#include "diagnosis/incidents/update.h"

/* Once an incident has hit services, only they can fail again. A node that returns still lacks its
 * resources for a moment. */
static bool recurrence_is_outage(const struct live_incident *it, size_t hit)
{
	return hit > 0 || it->cost_count == 0;
}

/* Whether a critical fault that cost no outage has just left only a risk or a record behind. */
static bool recurrence_is_left_standing(const struct live_incident *it)
{
	return it->phase == LIVE_STANDING && it->served_ms < 0 && it->severity < it->peak;
}

void recurrence_follow(const struct incident_update *update, struct live_incident *it)
{
	const bool was_failing = it->outage_count > 0 && it->served_ms < 0;
	if (it->phase == LIVE_FAILING && !was_failing &&
	    recurrence_is_outage(it, live_incident_count_hit(it))) {
		it->outage_count++;
		it->outage_ms = update->now_ms;
		it->served_ms = -1;
	} else if (was_failing ? it->phase != LIVE_FAILING : recurrence_is_left_standing(it)) {
		it->served_ms = update->now_ms;
	}
}

void recurrence_merge(struct live_incident *into, const struct live_incident *from)
{
	if (into->outage_count > 0)
		return;
	into->outage_count = from->outage_count;
	into->outage_ms = from->outage_ms;
	into->served_ms = from->served_ms;
}

void recurrence_close_earlier(struct incident_update *update, struct incident_draft *draft,
			      size_t hit)
{
	struct live_incident *it = &draft->it;
	/* A risk, or the record of an old failure, can stand for days before its first outage. */
	if (it->phase == LIVE_STANDING && it->peak < SEVERITY_CRITICAL && it->outage_count == 0 &&
	    !incident_is_within(update, it->seen_ms, INCIDENT_SPREAD_MS))
		it->began_ms = update->now_ms;
	if (it->served_ms < 0 || incident_is_within(update, it->served_ms, INCIDENT_REOPEN_MS) ||
	    !recurrence_is_outage(it, hit))
		return;
	struct incident_draft *closed = &update->drafts[update->count++];
	*closed = (struct incident_draft){ .it = live_incident_in_hindsight(it) };
	closed->it.phase = LIVE_OVER;
	closed->it.severity = SEVERITY_OK;
	closed->it.ended_ms = closed->it.active_ms = it->served_ms;
	closed->it.better_ms = -1;
	closed->it.empty_ms = update->now_ms;

	it->id = arena_printf(update->scratch, "%s:%s-%" PRId64, it->cause.code, it->cause.subject,
			      update->now_ms / 1000);
	it->began_ms = it->seen_ms = it->rose_ms = update->now_ms;
	it->is_from_start = it->has_main_cause = false;
	it->peak = it->severity;
	it->cost_count = it->fencing_count = it->outage_count = it->relapses = 0;
	it->action = NULL;
	it->outage_ms = it->served_ms = -1;
	it->unseen_ms = 0;
}

void recurrence_note_missed(struct incident_update *update, struct incident_draft *draft)
{
	recurrence_close_earlier(update, draft, 1);
	/* Otherwise it is failing already, for the same reason. */
	if (draft->it.phase == LIVE_FAILING)
		return;
	draft->it.outage_count++;
	draft->it.outage_ms = draft->it.served_ms = update->now_ms;
}
