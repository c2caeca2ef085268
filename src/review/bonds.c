/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Expands colocations and orders into pairs of resources, and finds paths through them. */

#include "base/arena.h"
#include "base/vec.h"
#include "model/pacemaker.h"
#include "review/check.h"

/* Two sets are expanded to all pairs up to this many; in larger ones each member is paired with the first one of the other set. */
#define PAIRS_MOST 1024
/* Steps of all searches together: some hundredths of a second. */
#define STEPS_MOST 4000000

#define NO_EDGE UINT32_MAX

void bonds_add_named(const struct review *review, const char *id, struct vec *resources)
{
	size_t count;
	const char *const *ids = cib_expand(&review->cib->tags, &id, &count);
	for (size_t i = 0; i < count; i++) {
		size_t at = map_get(&review->cib->resource_ids, ids[i]);
		if (at != MAP_NONE)
			VEC_PUSH(resources, uint32_t, (uint32_t)at);
	}
}

void bonds_mark_named(const struct review *review, const char *id, uint8_t *tops)
{
	struct vec named = { 0 };
	bonds_add_named(review, id, &named);
	VEC_FOREACH (const uint32_t, resource, &named)
		tops[review->tops[*resource]] = 1;
	vec_done(&named);
}

/* Adds a bond for each pair of members of two lists. */
static void bonds_bind(struct vec *bonds, const struct vec *first, const struct vec *then,
		       struct bond like)
{
	const uint32_t *a = first->items;
	const uint32_t *b = then->items;
	bool all = first->count * then->count <= PAIRS_MOST;
	for (size_t i = 0; i < first->count; i++) {
		for (size_t k = 0; k < then->count && (all || i == 0 || k == 0); k++) {
			if (a[i] == b[k])
				continue;
			struct bond *bond = vec_push(bonds, sizeof(*bond));
			*bond = like;
			bond->first = a[i];
			bond->then = b[k];
		}
	}
}

static void bonds_bind_named(const struct review *review, struct vec *bonds, const char *first,
			     const char *then, struct bond like)
{
	struct vec a = { 0 };
	struct vec b = { 0 };
	bonds_add_named(review, first, &a);
	bonds_add_named(review, then, &b);
	bonds_bind(bonds, &a, &b, like);
	vec_done(&a);
	vec_done(&b);
}

/* In a colocation, the role Started means the same as no role. */
static const char *bonds_role(const char *role)
{
	return value_role(role) == PCMK_ROLE_STARTED ? NULL : role;
}

static struct bond bonds_between_sets(const struct cib_constraint *c, const struct cib_set *first,
				      const struct cib_set *then, int32_t score)
{
	bool order = c->kind == CIB_ORDER;
	return (struct bond){ .constraint = c,
			      .first_role = order ? first->action : bonds_role(first->role),
			      .then_role = order ? then->action : bonds_role(then->role),
			      .score = score };
}

static void bonds_bind_sets(const struct review *review, struct vec *bonds,
			    const struct cib_constraint *c, int32_t constraint_score)
{
	for (size_t s = 0; s < c->set_count; s++) {
		const struct cib_set *set = &c->sets[s];
		bool order = c->kind == CIB_ORDER;
		int32_t score =
			order || set->score == NULL ? constraint_score : value_score(set->score);
		struct vec members = { 0 };
		struct vec next = { 0 };
		/* In a colocation, a member runs with the one before it. */
		for (size_t i = 1; set->sequential != TRI_FALSE && i < set->resource_count; i++)
			bonds_bind_named(review, bonds, set->resources[order ? i - 1 : i],
					 set->resources[order ? i : i - 1],
					 bonds_between_sets(c, set, set, score));
		for (size_t i = 0; i < set->resource_count; i++)
			bonds_add_named(review, set->resources[i], &members);
		for (size_t i = 0; s + 1 < c->set_count && i < set[1].resource_count; i++)
			bonds_add_named(review, set[1].resources[i], &next);
		if (s + 1 < c->set_count)
			bonds_bind(bonds, &members, &next,
				   bonds_between_sets(c, set, &set[1], score));
		vec_done(&members);
		vec_done(&next);
	}
}

static struct bonds bonds_find_kind(struct review *review, enum cib_constraint_kind kind)
{
	struct vec found = { 0 };
	for (size_t i = 0; i < review->cib->constraint_count; i++) {
		const struct cib_constraint *c = &review->cib->constraints[i];
		bool order = kind == CIB_ORDER;
		int32_t score = order ? cib_is_mandatory(c->score) : value_score(c->score);
		if (c->kind != kind)
			continue;
		if (c->resource != NULL && c->with != NULL)
			bonds_bind_named(
				review, &found, c->resource, c->with,
				(struct bond){ .constraint = c,
					       .first_role = order ? c->role : bonds_role(c->role),
					       .then_role = order ? c->with_role
								  : bonds_role(c->with_role),
					       .score = score });
		else
			bonds_bind_sets(review, &found, c, score);
	}
	struct bonds bonds = { .count = found.count };
	bonds.items = vec_give(&found, sizeof(struct bond), review->arena);
	return bonds;
}

static uint32_t bonds_root(uint32_t *together, uint32_t at)
{
	while (together[at] != at) {
		together[at] = together[together[at]];
		at = together[at];
	}
	return at;
}

/* Also lists the orders that begin at each outermost resource, and joins those that colocations keep on one node. */
void bonds_find(struct review *review)
{
	size_t count = review->cib->resource_count;
	review->colocations = bonds_find_kind(review, CIB_COLOCATION);
	review->orders = bonds_find_kind(review, CIB_ORDER);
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
		const struct bond *bond = &review->colocations.items[i];
		if (bond->score > 0)
			bonds_join(review, bond->first, bond->then);
	}
}

bool bonds_has_path(struct review *review, uint32_t from, uint32_t to)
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

void bonds_join(struct review *review, uint32_t a, uint32_t b)
{
	a = bonds_root(review->together, review->tops[a]);
	review->together[a] = bonds_root(review->together, review->tops[b]);
}

bool bonds_keep_together(const struct review *review, uint32_t a, uint32_t b)
{
	return bonds_root(review->together, review->tops[a]) ==
	       bonds_root(review->together, review->tops[b]);
}
