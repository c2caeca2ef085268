/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Flattens colocation and order constraints, including resource sets, into pairs of resources. */

#include "model/placement/constraint_pair.h"

#include "base/vec.h"
#include "model/pacemaker.h"

/* Two sets are expanded to all pairs up to this many; in larger ones each member is paired with the first one of the other set. */
#define PAIRS_MOST 1024

void constraint_pair_add_named(const struct cib *cib, const char *id, struct vec *resources)
{
	size_t count;
	const char *const *ids = cib_expand(&cib->tags, &id, &count);
	for (size_t i = 0; i < count; i++) {
		size_t at = map_get(&cib->resource_ids, ids[i]);
		if (at != MAP_NONE)
			VEC_PUSH(resources, uint32_t, (uint32_t)at);
	}
}

/* Pairs each member of one list with each of the other. */
static void constraint_pair_bind(struct vec *pairs, const struct vec *first, const struct vec *then,
				 struct constraint_pair like)
{
	const uint32_t *a = first->items;
	const uint32_t *b = then->items;
	bool all = first->count * then->count <= PAIRS_MOST;
	for (size_t i = 0; i < first->count; i++) {
		for (size_t k = 0; k < then->count && (all || i == 0 || k == 0); k++) {
			if (a[i] == b[k])
				continue;
			struct constraint_pair *pair = vec_push(pairs, sizeof(*pair));
			*pair = like;
			pair->first = a[i];
			pair->then = b[k];
		}
	}
}

static void constraint_pair_bind_named(const struct cib *cib, struct vec *pairs, const char *first,
				       const char *then, struct constraint_pair like)
{
	struct vec a = { 0 };
	struct vec b = { 0 };
	constraint_pair_add_named(cib, first, &a);
	constraint_pair_add_named(cib, then, &b);
	constraint_pair_bind(pairs, &a, &b, like);
	vec_done(&a);
	vec_done(&b);
}

/* In a colocation, the role Started means the same as no role. */
static const char *constraint_pair_role(const char *role)
{
	return value_role(role) == PCMK_ROLE_STARTED ? NULL : role;
}

static struct constraint_pair constraint_pair_between_sets(const struct cib_constraint *c,
							   const struct cib_set *first,
							   const struct cib_set *then,
							   int32_t score)
{
	bool order = c->kind == CIB_ORDER;
	return (struct constraint_pair){
		.constraint = c,
		.first_role = order ? first->action : constraint_pair_role(first->role),
		.then_role = order ? then->action : constraint_pair_role(then->role),
		.score = score
	};
}

static void constraint_pair_bind_sets(const struct cib *cib, struct vec *pairs,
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
			constraint_pair_bind_named(
				cib, pairs, set->resources[order ? i - 1 : i],
				set->resources[order ? i : i - 1],
				constraint_pair_between_sets(c, set, set, score));
		for (size_t i = 0; i < set->resource_count; i++)
			constraint_pair_add_named(cib, set->resources[i], &members);
		for (size_t i = 0; s + 1 < c->set_count && i < set[1].resource_count; i++)
			constraint_pair_add_named(cib, set[1].resources[i], &next);
		if (s + 1 < c->set_count)
			constraint_pair_bind(pairs, &members, &next,
					     constraint_pair_between_sets(c, set, &set[1], score));
		vec_done(&members);
		vec_done(&next);
	}
}

struct constraint_pairs constraint_pair_expand(const struct cib *cib, enum cib_constraint_kind kind,
					       struct arena *arena)
{
	struct vec found = { 0 };
	for (size_t i = 0; i < cib->constraint_count; i++) {
		const struct cib_constraint *c = &cib->constraints[i];
		bool order = kind == CIB_ORDER;
		int32_t score = order ? cib_is_mandatory(c->score) : value_score(c->score);
		if (c->kind != kind)
			continue;
		if (c->resource != NULL && c->with != NULL)
			constraint_pair_bind_named(
				cib, &found, c->resource, c->with,
				(struct constraint_pair){
					.constraint = c,
					.first_role =
						order ? c->role : constraint_pair_role(c->role),
					.then_role = order ? c->with_role
							   : constraint_pair_role(c->with_role),
					.score = score });
		else
			constraint_pair_bind_sets(cib, &found, c, score);
	}
	struct constraint_pairs pairs = { .count = found.count };
	pairs.items = vec_give(&found, sizeof(struct constraint_pair), arena);
	return pairs;
}
