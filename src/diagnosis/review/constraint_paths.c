/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds paths through the colocations and orders between resources. */

#include "base/arena.h"
#include "base/vec.h"
#include "diagnosis/review/check.h"
#include "model/pacemaker.h"

/* Steps of all searches together: some hundredths of a second. */
#define STEPS_MOST 4000000

#define NO_EDGE UINT32_MAX

void constraint_paths_mark_named(const struct review *review, const char *id, uint8_t *tops)
{
	struct vec named = { 0 };
	constraint_pair_add_named(review->cib, id, &named);
	VEC_FOREACH (const uint32_t, resource, &named)
		tops[review->tops[*resource]] = 1;
	vec_done(&named);
}

static uint32_t constraint_paths_root(uint32_t *together, uint32_t at)
{
	while (together[at] != at) {
		together[at] = together[together[at]];
		at = together[at];
	}
	return at;
}

/* Also lists the orders that begin at each outermost resource, and joins those that colocations keep on one node. */
void constraint_paths_find(struct review *review)
{
	size_t count = review->cib->resource_count;
	review->colocations = constraint_pair_expand(review->cib, CIB_COLOCATION, review->arena);
	review->orders = constraint_pair_expand(review->cib, CIB_ORDER, review->arena);
	review->edges = arena_array(review->arena, count, sizeof(uint32_t));
	review->next_edge = arena_array(review->arena, review->orders.count, sizeof(uint32_t));
	review->together = arena_array(review->arena, count, sizeof(uint32_t));
	review->seen = arena_array(review->arena, count, sizeof(uint32_t));
	for (uint32_t i = 0; i < count; i++) {
		review->edges[i] = NO_EDGE;
		review->together[i] = i;
	}
	for (uint32_t i = 0; i < review->orders.count; i++) {
		uint32_t from = review->tops[review->orders.items[i].first];
		review->next_edge[i] = review->edges[from];
		review->edges[from] = i;
	}
	for (size_t i = 0; i < review->colocations.count; i++) {
		const struct constraint_pair *pair = &review->colocations.items[i];
		if (pair->score > 0)
			constraint_paths_join(review, pair->first, pair->then);
	}
}

bool constraint_paths_exist(struct review *review, uint32_t from, uint32_t to)
{
	struct vec todo = { 0 };
	bool found = false;
	from = review->tops[from];
	to = review->tops[to];
	review->search++;
	VEC_PUSH(&todo, uint32_t, from);
	while (todo.count > 0 && !found) {
		uint32_t at = ((const uint32_t *)todo.items)[--todo.count];
		found = at == to || review->steps > STEPS_MOST;
		if (review->seen[at] == review->search)
			continue;
		review->seen[at] = review->search;
		for (uint32_t e = review->edges[at]; e != NO_EDGE; e = review->next_edge[e]) {
			VEC_PUSH(&todo, uint32_t, review->tops[review->orders.items[e].then]);
			review->steps++;
		}
	}
	vec_done(&todo);
	return found;
}

void constraint_paths_join(struct review *review, uint32_t a, uint32_t b)
{
	a = constraint_paths_root(review->together, review->tops[a]);
	review->together[a] = constraint_paths_root(review->together, review->tops[b]);
}

bool constraint_paths_keep_together(const struct review *review, uint32_t a, uint32_t b)
{
	return constraint_paths_root(review->together, review->tops[a]) ==
	       constraint_paths_root(review->together, review->tops[b]);
}
