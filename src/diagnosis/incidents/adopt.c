/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Resumes the incidents from a recording or from before a restart. */

#include "diagnosis/incidents/adopt.h"

#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/incidents/fault_location.h"
#include "diagnosis/incidents/group_similar.h"
#include "diagnosis/incidents/live_states.h"
#include "diagnosis/incidents/update.h"

static const char *adopt_key(const struct problem *p, struct arena *arena)
{
	return arena_printf(arena, "%s:%s", p->code, p->subject);
}

static void adopt_add_open(struct live_incidents *all, const struct live_incident *it,
			   struct map *owners)
{
	for (size_t i = 0; i < it->members.count; i++)
		map_add(owners, it->members.items[i], all->count);
	all->items[all->count++] = *it;
	all->open_count = all->count;
}

/* Adds the open ones of `own` that `all` lacks. Returns the index of each member's incident. */
static struct map adopt_merge(struct live_incidents *all, const struct live_incidents *own)
{
	const struct live_incidents recorded = *all;
	struct map owners = { 0 };
	all->items = arena_array(all->arena, all->count + own->open_count, sizeof(*all->items));
	all->count = 0;
	for (size_t i = 0; i < recorded.open_count; i++)
		adopt_add_open(all, &recorded.items[i], &owners);
	for (size_t i = 0; i < own->open_count; i++) {
		struct live_incident it = own->items[i];
		if (it.root_count == 0)
			continue;
		const size_t owner = map_get(&owners, it.members.items[0]);
		for (size_t k = 0; owner != MAP_NONE && k < it.members.count; k++)
			map_add(&owners, it.members.items[k], owner);
		if (owner != MAP_NONE)
			continue;
		live_incident_detach(&it, all->arena);
		adopt_add_open(all, &it, &owners);
	}
	for (size_t i = recorded.open_count; i < recorded.count; i++)
		all->items[all->count++] = recorded.items[i];
	return owners;
}

/* Numbers the problems, and returns the roots of each open incident. */
static struct vec *adopt_number(const struct incident_update *update, const struct map *owners)
{
	struct vec *roots = arena_array(update->scratch, update->after->open_count, sizeof(*roots));
	for (size_t i = 0; i < update->problems->count; i++) {
		struct problem *p = &update->items[i];
		if (p->cause != PROBLEM_NO_CAUSE) {
			p->incident = update->items[p->cause].incident;
			continue;
		}
		const size_t owner = map_get(owners, adopt_key(p, update->scratch));
		p->incident = 0;
		if (owner == MAP_NONE || p->severity <= SEVERITY_INFO)
			continue;
		p->incident = (uint32_t)owner + 1;
		VEC_PUSH(&roots[owner], size_t, i);
	}
	return roots;
}

/* The first member is the lead. */
static void adopt_set_roots(const struct incident_update *update, struct live_incident *it,
			    struct vec *found)
{
	it->root_count = found->count;
	size_t *roots = vec_give(found, sizeof(*roots), update->after->arena);
	it->roots = roots;
	it->lead = PROBLEM_NO_CAUSE;
	for (size_t i = 0; i < it->root_count; i++) {
		const size_t root = roots[i];
		const struct problem *p = &update->items[root];
		if (same_text(adopt_key(p, update->scratch), it->members.items[0])) {
			roots[i] = roots[0];
			roots[0] = root;
		}
		it->lead = roots[0];
	}
}

static bool adopt_has_shared_member(const struct live_incident *a, const struct live_incident *b)
{
	for (size_t i = 0; i < a->members.count; i++) {
		if (text_is_among(b->members.items, b->members.count, a->members.items[i]))
			return true;
	}
	return false;
}

/* The incident that this one continues, or NULL. After a second outage, it has another id and may
 * have another cause. */
static const struct live_incident *adopt_find_former(const struct incident_update *update,
						     const struct live_incident *it)
{
	const struct live_incidents *before =
		live_incident_list(&(struct problems){ .incidents = update->history->incidents });
	for (size_t i = 0; i < before->open_count; i++) {
		const struct live_incident *known = &before->items[i];
		if (known->ack_count > 0 &&
		    (same_text(known->id, it->id) || adopt_has_shared_member(it, known)))
			return known;
	}
	return NULL;
}

/* Acknowledgments are made on this side. */
static void adopt_acknowledge(const struct incident_update *update, struct live_incident *it)
{
	struct incident_draft draft = { .it = *it };
	const struct live_incident *known = adopt_find_former(update, it);
	if (known != NULL) {
		draft.it.acks = known->acks;
		draft.it.ack_count = known->ack_count;
	}
	struct incident_root *roots = arena_array(update->scratch, it->root_count, sizeof(*roots));
	for (size_t i = it->root_count; i-- > 0;) {
		const size_t index = it->roots[i];
		roots[i] = (struct incident_root){
			.index = index,
			.problem = &update->items[index],
			.key = adopt_key(&update->items[index], update->scratch),
			.location = fault_location_of(update->problems, index),
			.next = draft.first
		};
		draft.first = &roots[i];
	}
	acknowledgment_follow(update, &draft);
	it->is_acked = draft.it.is_acked;
	it->ack_count = draft.it.ack_count;
	it->acks =
		arena_copy(update->after->arena, draft.it.acks, it->ack_count, sizeof(*it->acks));
}

void adopt_recorded(struct problems *problems, struct problem *items,
		    struct live_incidents *recorded, const struct history *history, int64_t now_ms)
{
	const struct incident_update update = { .problems = problems,
						.items = items,
						.history = history,
						.before = history->incidents,
						.after = recorded,
						.is_continuous = history->is_continuous,
						.now_ms = now_ms,
						.scratch = arena_new() };
	/* An earlier release records no levels. */
	if (recorded->level_count == 0)
		live_incidents_set_levels(recorded, problems->incidents->levels,
					  problems->incidents->level_count);
	struct map owners = adopt_merge(recorded, problems->incidents);
	struct vec *roots = adopt_number(&update, &owners);
	for (size_t i = 0; i < recorded->open_count; i++) {
		struct live_incident *it = &recorded->items[i];
		adopt_set_roots(&update, it, &roots[i]);
		adopt_acknowledge(&update, it);
		tracker_advise_waiting(&update, it);
		problems->verdict = severity_worse(problems->verdict, it->severity);
	}
	group_similar_find(problems, problems->arena);
	map_done(&owners);
	arena_free(update.scratch);
	live_incidents_unref(problems->incidents);
	recorded->updated_ms = now_ms;
	live_states_update(recorded, problems);
	problems->incidents = recorded;
}

void adopt_after_restart(struct live_incidents *all, int64_t written_ms, int64_t stopped_ms,
			 int64_t now_ms)
{
	all->updated_ms = now_ms - MAX(stopped_ms - written_ms, 0);
	for (size_t i = 0; i < all->open_count; i++) {
		struct live_incident *it = &all->items[i];
		it->empty_ms = it->better_ms = stopped_ms;
		if (live_incident_count_hit(it) > 0)
			it->unseen_ms = stopped_ms;
	}
}
