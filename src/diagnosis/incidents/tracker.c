/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Groups each poll's problems into incidents, and carries those over from poll to poll. */

#include "diagnosis/incidents/tracker.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/incidents/claim.h"
#include "diagnosis/incidents/fault_location.h"
#include "diagnosis/incidents/group_similar.h"
#include "diagnosis/incidents/incident_facts.h"
#include "diagnosis/incidents/levels.h"
#include "diagnosis/incidents/live_states.h"
#include "diagnosis/incidents/update.h"
#include "diagnosis/path/graph.h"
#include "model/cluster.h"
#include "model/reason.h"

/* Of the incidents that are over, so many are kept, for at most a day. */
#define ENDED_KEPT 16

#define TOUCHED_MAX 64

/* Numbers the problems by the current order of the drafts. Returns whether a line spans two. */
static bool tracker_number(const struct incident_update *update)
{
	const struct problems *problems = update->problems;
	bool is_split = false;
	for (size_t n = 0; n < update->count; n++) {
		for (const struct incident_root *root = update->drafts[n].first; root != NULL;
		     root = root->next) {
			const size_t end = problem_effects_end(problems, root->index);
			const size_t leader = problem_group_leader(problems, root->index);
			for (size_t i = root->index; i < end; i++)
				update->items[i].incident = (uint32_t)n + 1;
			if (leader != PROBLEM_NO_CAUSE &&
			    update->owners[leader] != update->owners[root->index])
				is_split = true;
		}
	}
	return is_split;
}

static void tracker_touch(struct entities *touched, struct entity at, struct arena *arena)
{
	for (size_t i = 0; i < touched->count; i++) {
		if (fault_location_overlaps(&touched->items[i], &at))
			return;
	}
	subject_add_thing(touched, at, arena);
}

static bool tracker_is_failing_in_any(const struct incident_update *update, const struct entity *at)
{
	for (size_t i = 0; i < MIN(update->count, TOUCHED_MAX); i++) {
		const struct live_incident *it = &update->drafts[i].it;
		if (it->phase == LIVE_FAILING && claim_has_touched(it, at))
			return true;
	}
	return false;
}

/* Remembers what the rules have traced to the cause, since that can outlast it. */
static void tracker_note_effects(const struct incident_update *update, struct incident_draft *draft)
{
	const struct problems *problems = update->problems;
	struct live_incident *it = &draft->it;
	if (it->lead == PROBLEM_NO_CAUSE || it->is_waiting)
		return;
	const size_t end = problem_effects_end(problems, it->lead);
	it->touched.cap = it->touched.count; /* adding one must copy the last state's array */
	for (const struct incident_root *root = draft->first; root != NULL; root = root->next) {
		const bool is_duplicate =
			claim_is_same_daemon(&it->location.at, &root->location.at);
		if ((root->location.at.kind == ENTITY_UNIT || is_duplicate) &&
		    it->touched.count < TOUCHED_MAX)
			tracker_touch(&it->touched, root->location.at, update->scratch);
	}
	/* One transition can restart the resources of several faults. */
	const bool is_shared = problems->items[it->lead].id == PROBLEM_TRANSITION_RUNNING;
	for (size_t i = it->lead;
	     i < end && i < it->lead + TOUCHED_MAX && it->touched.count < TOUCHED_MAX; i++) {
		const struct entity at =
			fault_location_subject(problems->path, &problems->items[i]);
		if (!is_shared || !tracker_is_failing_in_any(update, &at))
			tracker_touch(&it->touched, at, update->scratch);
	}
}

static void tracker_list_roots(const struct incident_update *update, struct incident_draft *draft)
{
	struct live_incident *it = &draft->it;
	size_t count = 0;
	for (const struct incident_root *root = draft->first; root != NULL; root = root->next)
		count++;
	size_t *roots = arena_array(update->scratch, count, sizeof(*roots));
	const char **keys = arena_array(update->scratch, count, sizeof(*keys));
	size_t next = 1;
	for (const struct incident_root *root = draft->first; root != NULL; root = root->next) {
		const size_t at = root->index == it->lead ? 0 : next++;
		roots[at] = root->index;
		keys[at] = root->key;
	}
	it->roots = roots;
	it->root_count = count;
	/* A problem that misses one poll returns to the same incident. */
	if (count > 0 || it->phase == LIVE_OVER)
		it->members = (struct names){ keys, count };
}

/* A restart now would interrupt what is recovering by itself. */
void tracker_advise_waiting(const struct incident_update *update, const struct live_incident *it)
{
	const bool is_explained =
		it->is_waiting || (it->has_main_cause && incident_is_late_effect(it));
	for (size_t i = 0; is_explained && i < it->root_count; i++) {
		struct problem *p = &update->items[it->roots[i]];
		problem_with_steps(p);
		if (p->reason != NULL && p->reason->kind == REASON_UNKNOWN)
			p->reason = NULL;
		if (!it->is_waiting)
			continue;
		if (p->steps.count > 0 && p->steps.items[0].kind == REMEDY_WAIT) {
			p->steps.count = 1;
			continue;
		}
		p->on_demand = NULL;
		p->advice = (struct advice){ 0 };
		p->steps = (struct remedy){ 0 };
		remedy_add(&p->steps, update->problems->arena,
			   remedy_wait(GOAL_PROBLEM_GONE, NULL, "wait for the recovery to finish"));
	}
}

/* Failing clients come first, then other faults, then what holter cannot see, then standing risks,
 * and last a missing login. */
static int tracker_rank(const struct live_incident *it)
{
	int group = 2;
	if (it->phase == LIVE_OVER)
		return 0;
	if (it->phase == LIVE_FAILING)
		group = 3;
	else if (it->cause.is_barred && it->severity < SEVERITY_CRITICAL)
		return 1;
	else if (it->phase == LIVE_STANDING)
		group = 0;
	else if (it->location.depth == DEPTH_VIEW && it->severity < SEVERITY_CRITICAL)
		group = 1;
	return group * SEVERITY_COUNT + (int)it->severity;
}

static int tracker_compare(const void *left, const void *right)
{
	const struct incident_draft *a = left;
	const struct incident_draft *b = right;
	const int64_t differences[] = {
		tracker_rank(&b->it) - tracker_rank(&a->it),
		b->it.ended_ms - a->it.ended_ms,
		/* An outage that is only held must not hide one that continues. */
		(a->it.health == HEALTH_RECOVERING) - (b->it.health == HEALTH_RECOVERING),
		a->it.is_acked - b->it.is_acked,
		(int64_t)b->it.cost_count - (int64_t)a->it.cost_count,
		/* Risks are found as the sources answer, so their age means little. */
		a->it.phase == LIVE_STANDING ? 0 : b->it.seen_ms - a->it.seen_ms,
		(a->it.lead > b->it.lead) - (a->it.lead < b->it.lead),
	};
	for (size_t i = 0; i < ARRAY_SIZE(differences); i++) {
		if (differences[i] != 0)
			return differences[i] < 0 ? -1 : 1;
	}
	return 0;
}

/* The first incident is the headline, which must not be a recovery while another is critical. */
static void tracker_lead_with_critical(struct incident_update *update)
{
	struct incident_draft *drafts = update->drafts;
	for (size_t i = 1;
	     i < update->count && live_states_is_recovering(update->problems, &drafts[0].it); i++) {
		if (drafts[i].it.severity < SEVERITY_CRITICAL ||
		    live_states_is_recovering(update->problems, &drafts[i].it))
			continue;
		const struct incident_draft critical = drafts[i];
		memmove(drafts + 1, drafts, i * sizeof(*drafts));
		drafts[0] = critical;
	}
}

static bool tracker_is_kept(const struct incident_update *update,
			    const struct incident_draft *draft)
{
	const struct live_incidents *all = update->after;
	if (draft->it.phase != LIVE_OVER)
		return true;
	return !draft->is_new && all->count - all->open_count < ENDED_KEPT &&
	       incident_is_within(update, draft->it.ended_ms, CLOCK_DAY_MS);
}

static void tracker_publish(struct incident_update *update, struct problems *problems)
{
	struct live_incidents *all = update->after;
	qsort(update->drafts, update->count, sizeof(*update->drafts), tracker_compare);
	tracker_lead_with_critical(update);
	tracker_number(update);
	all->updated_ms = update->now_ms;
	all->items = arena_array_raw(all->arena, update->count, sizeof(*all->items));
	for (size_t i = 0; i < update->count; i++) {
		if (!tracker_is_kept(update, &update->drafts[i]))
			continue;
		struct live_incident *it = &all->items[all->count++];
		*it = update->drafts[i].it;
		live_incident_detach(it, all->arena);
		tracker_advise_waiting(update, it);
		all->open_count += it->phase != LIVE_OVER;
		problems->verdict = severity_worse(problems->verdict, it->severity);
	}
	live_states_update(all, problems);
	problems->incidents = all;
}

void tracker_update(struct problems *problems, struct problem *items, const struct history *history,
		    int64_t now_ms)
{
	struct incident_update update = {
		.problems = problems,
		.items = items,
		.history = history,
		.before = history == NULL ? NULL : history->incidents,
		.after = live_incidents_new(),
		.is_continuous = history != NULL && history->is_continuous,
		.now_ms = now_ms,
		.scratch = arena_new(),
	};
	update.last_ms = update.before == NULL ? now_ms : update.before->updated_ms;
	if (update.is_continuous)
		update.hold_ms = levels_hold_ms(problems->path->cluster->snapshot);
	levels_update(&update);
	group_similar_find(problems, problems->arena);
	ownership_assign(&update);
	if (tracker_number(&update))
		group_similar_find(problems, problems->arena);
	costs_count(&update);
	for (size_t i = 0; i < update.count; i++) {
		phases_advance(&update, &update.drafts[i]);
		tracker_list_roots(&update, &update.drafts[i]);
		acknowledgment_follow(&update, &update.drafts[i]);
		tracker_note_effects(&update, &update.drafts[i]);
	}
	incident_facts_follow(&update);
	tracker_publish(&update, problems);
	arena_free(update.scratch);
}

struct live_incidents *tracker_follow(const struct problems *problems,
				      struct live_incidents *before, int64_t now_ms)
{
	struct problems copy = *problems;
	copy.arena = arena_new();
	struct problem *items =
		arena_copy(copy.arena, problems->items, problems->count, sizeof(*items));
	copy.items = items;
	for (size_t i = 0; i < copy.count; i++) {
		items[i].incident = 0;
		items[i].on_demand = NULL; /* its finder only knows the originals */
	}
	tracker_update(&copy, items,
		       &(struct history){ .incidents = before, .is_continuous = true }, now_ms);
	arena_free(copy.arena);
	return copy.incidents;
}
