/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the periods in a simulated action when no host runs all the resources of a service. */

#include "actions/interruption/gaps.h"

#include "actions/interruption/schedule.h"
#include "actions/interruption/services.h"
#include "base/arena.h"

/* A part of a service comes up on a host, or goes down. */
struct edge {
	size_t tick;
	size_t host;
	uint32_t part;
	bool is_up;
};

static void gaps_add_edges(const struct track *track, const struct service_use *use,
			   struct vec *edges)
{
	const enum run_state needed = use->promoted ? STATE_PROMOTED : STATE_STARTED;
	for (const struct track_change *c = track->latest; c != NULL; c = c->earlier) {
		const bool was_up = c->earlier != NULL && c->earlier->state >= needed;
		if (was_up != (c->state >= needed))
			VEC_ADD(edges, struct edge, .tick = c->tick, .host = track->host_index,
				.part = use->part, .is_up = !was_up);
	}
}

/* Within a tick, ups come first, so that no count falls below zero. */
static int gaps_by_tick(const void *a, const void *b)
{
	const struct edge *x = a;
	const struct edge *y = b;
	return x->tick != y->tick ? (x->tick > y->tick) - (x->tick < y->tick) : y->is_up - x->is_up;
}

/* `end` is NULL if the service stays down. */
static void gaps_add(struct gaps *gaps, const struct tick *begin, const struct tick *end,
		     enum pace pace)
{
	const int64_t begin_ms = pace_pick(&begin->at, pace);
	const int64_t length_ms = end == NULL ? 0 : pace_pick(&end->at, pace) - begin_ms;
	if (end != NULL && length_ms <= 0)
		return;
	if (gaps->count++ == 0)
		gaps->begin_ms = begin_ms;
	gaps->total_ms += length_ms;
	gaps->lasts = end == NULL;
	gaps->guessed |= end != NULL && end->guessed_ms > begin_ms;
}

static struct gaps gaps_sweep(const struct schedule *s, const struct vec *edges, uint32_t needed,
			      enum pace pace)
{
	/* By host: the tracks that provide each part, and the parts that it has. */
	uint32_t *tracks = arena_array(s->arena, s->hosts.count * needed + 1, sizeof(*tracks));
	uint32_t *parts = arena_array(s->arena, s->hosts.count + 1, sizeof(*parts));
	size_t serving = 0;
	const struct tick *down = NULL;
	struct gaps gaps = { 0 };
	VEC_FOREACH (const struct edge, e, edges) {
		uint32_t *count = &tracks[e->host * needed + e->part];
		if (!e->is_up) {
			if (--*count == 0 && parts[e->host]-- == needed && --serving == 0)
				down = schedule_tick(s, e->tick);
		} else if (++*count == 1 && ++parts[e->host] == needed && ++serving == 1 &&
			   down != NULL) {
			gaps_add(&gaps, down, schedule_tick(s, e->tick), pace);
			down = NULL;
		}
	}
	if (down != NULL)
		gaps_add(&gaps, down, NULL, pace);
	return gaps;
}

struct gaps *gaps_find(const struct schedule *s, const struct used_services *services,
		       enum pace pace)
{
	const size_t count = services->services.count;
	const struct used_service *all = services->services.items;
	struct gaps *gaps = arena_array(s->arena, count + 1, sizeof(*gaps));
	struct vec *edges = arena_array(s->arena, count + 1, sizeof(*edges));
	VEC_FOREACH (const struct service_use, use, &services->uses) {
		const struct track *t = schedule_first(s, schedule_find_leaf(s, use->resource));
		for (; t != NULL; t = t->next)
			gaps_add_edges(t, use, &edges[use->service]);
	}
	for (size_t i = 0; i < count; i++) {
		vec_sort(&edges[i], sizeof(struct edge), gaps_by_tick);
		gaps[i] = gaps_sweep(s, &edges[i], all[i].parts, pace);
		vec_done(&edges[i]);
	}
	return gaps;
}
