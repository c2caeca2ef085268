/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds which resources may run, or be promoted, only where others run, or only where they do not: by colocations with an infinite score;
 * and which ones start only after others: by mandatory orders. Source: "Pacemaker Explained", constraints and clones; tried with
 * crm_simulate. */

#include <string.h>

#include "base/arena.h"
#include "base/text.h"
#include "model/join/steps.h"
#include "model/pacemaker.h"

/* `role`: the one in which the resource is tied. Only started and promoted resources are tied, and only to such. */
static void hard_constraints_add(struct cluster_join *join, const char *id, enum pcmk_role role,
				 struct hard_constraint constraint)
{
	if (id == NULL || constraint.with_count == 0 || constraint.role < PCMK_ROLE_STARTED ||
	    (role != PCMK_ROLE_STARTED && role != PCMK_ROLE_PROMOTED))
		return;
	if (role == PCMK_ROLE_PROMOTED)
		id = cluster_promoted_key(join->arena, id);
	constraint.of = id;
	constraint.next =
		join_link(&join->cluster->hard_constraints_of, id, join->hard_constraint_count);
	join->hard_constraints =
		arena_grow(join->arena, join->hard_constraints, join->hard_constraint_count,
			   &join->hard_constraint_cap, sizeof(constraint));
	join->hard_constraints[join->hard_constraint_count++] = constraint;
}

static void hard_constraints_add_named(struct cluster_join *join, const char *const *id,
				       enum pcmk_role role, const char *const *with,
				       struct hard_constraint constraint)
{
	size_t count;
	const char *const *needing = cib_expand(&join->cluster->cib->tags, id, &count);
	constraint.with = cib_expand(&join->cluster->cib->tags, with, &constraint.with_count);
	for (size_t i = 0; i < count; i++)
		hard_constraints_add(join, needing[i], role, constraint);
}

/* The role in which an order ties its second resource. If it has no second action, that is the first one; a resource that cannot be
 * promoted is started then. Interleaved instances do not wait for the one on their node that is never promoted. */
static enum pcmk_role hard_constraints_second_role(const struct cluster_join *join,
						   const struct cib_constraint *c)
{
	const struct cluster *cluster = join->cluster;
	enum pcmk_role role = value_role_named(text_or(c->with_role, c->role));
	size_t then = cluster_resource_first(cluster, c->with);
	if (role != PCMK_ROLE_PROMOTED || c->with_role != NULL || then == CLUSTER_NONE)
		return role;
	const struct cib_resource *clone = cib_resource_find(cluster->cib, c->with);
	bool is_interleaved =
		clone != NULL && value_true(cib_meta(cib_top(cluster->cib, clone), "interleave"));
	return cluster->pacemaker->resources[pcmk_unit(cluster->pacemaker, then)].promotable ==
				       TRI_TRUE ||
			       is_interleaved
		       ? role
		       : PCMK_ROLE_STARTED;
}

static void hard_constraints_add_pair(struct cluster_join *join, const struct cib_constraint *c)
{
	int together = pcmk_infinity(c->score);
	if (c->kind == CIB_COLOCATION && together != 0) {
		const struct hard_constraint constraint = { .role = value_role_named(c->with_role),
							    .apart = together < 0 };
		hard_constraints_add_named(join, &c->resource, value_role_named(c->role), &c->with,
					   constraint);
	} else if (c->kind == CIB_ORDER && cib_is_mandatory(c->score)) {
		const struct hard_constraint constraint = { .role = value_role_named(c->role),
							    .order = true,
							    .constraint = c };
		hard_constraints_add_named(join, &c->with, hard_constraints_second_role(join, c),
					   &c->resource, constraint);
	}
}

/* A set of a colocation needs the next set; a set of an order needs the one before it. */
static void hard_constraints_add_sets(struct cluster_join *join, const struct cib_constraint *c)
{
	bool order = c->kind == CIB_ORDER;
	for (size_t s = 0; s < c->set_count; s++) {
		const struct cib_set *set = &c->sets[s];
		int together = pcmk_infinity(text_or(set->score, c->score));
		enum pcmk_role role = value_role_named(order ? set->action : set->role);
		struct hard_constraint constraint = { .role = role,
						      .apart = !order && together < 0,
						      .order = order,
						      .constraint = c,
						      .of_set = true };
		if ((order ? !cib_is_mandatory(c->score) : together == 0))
			continue;
		/* Ties the members of a sequential set: each to the one before it, or away from all before it. */
		for (size_t i = 1; i < set->resource_count && set->sequential != TRI_FALSE; i++) {
			constraint.with =
				constraint.apart ? set->resources : &set->resources[i - 1];
			constraint.with_count = constraint.apart ? i : 1;
			hard_constraints_add(join, set->resources[i], constraint.role, constraint);
		}
		const struct cib_set *needed =
			order ? (s > 0 ? &c->sets[s - 1] : NULL)
			      : (s + 1 < c->set_count ? &c->sets[s + 1] : NULL);
		if (needed == NULL || (order && needed->require_all == TRI_FALSE))
			continue;
		constraint.role = value_role_named(order ? needed->action : needed->role);
		/* Ties the members of a set to those of another one. In sequential sets, the first member needs the last one of the other set. */
		bool all = needed->sequential == TRI_FALSE;
		size_t count = set->sequential == TRI_FALSE ? set->resource_count : 1;
		if (needed->resource_count == 0)
			continue;
		constraint.with =
			all ? needed->resources : &needed->resources[needed->resource_count - 1];
		constraint.with_count = all ? needed->resource_count : 1;
		for (size_t i = 0; i < count && i < set->resource_count; i++)
			hard_constraints_add(join, set->resources[i], role, constraint);
	}
}

bool join_hard_constraints(struct cluster_join *join)
{
	const struct cib *cib = join->cluster->cib;
	size_t count = cib == NULL ? 0 : cib->constraint_count;
	for (size_t n = 0; n < JOIN_SLICE && join->cursor < count; n++) {
		const struct cib_constraint *c = &cib->constraints[join->cursor++];
		if (c->kind != CIB_COLOCATION && c->kind != CIB_ORDER)
			continue;
		if (c->resource != NULL && c->with != NULL)
			hard_constraints_add_pair(join, c);
		else
			hard_constraints_add_sets(join, c);
	}
	join->cluster->hard_constraints = join->hard_constraints;
	join->cluster->hard_constraint_count = join->hard_constraint_count;
	return join->cursor < count;
}
