/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Checks whether colocation or order constraints (cluster.hard_constraints) keep a resource off a
 * node. */

#include "base/num.h"
#include "model/cluster.h"
#include "model/inventory/vips.h"
#include "model/pacemaker.h"
#include "model/placement/placement.h"
#include "model/placement/preference.h"
#include "model/placement/question.h"

const struct hard_constraint *placement_next_hard_constraint(const struct cluster *cluster,
							     int32_t *up, uint32_t *next)
{
	if (!placement_find_list(cluster, &cluster->hard_constraints_of, up, next))
		return NULL;
	const struct hard_constraint *constraint = &cluster->hard_constraints[*next - 1];
	*next = constraint->next;
	return constraint;
}

bool placement_has_role(const struct cluster *cluster, size_t i, const char *node,
			enum pcmk_role role)
{
	enum pcmk_role here = placement_role(cluster, i, node);
	return role == PCMK_ROLE_STARTED ? here != PCMK_ROLE_STOPPED : here == role;
}

int64_t placement_clone_min(const struct cluster *cluster, size_t i)
{
	const struct cib_resource *clone = cluster->resources[pcmk_unit(cluster->pacemaker, i)].cib;
	int64_t least;
	return num_i64(cib_meta(clone, "clone-min"), 1, INT32_MAX, &least) ? least : 0;
}

/* Whether an order applies on each node separately: both are clones, the later one is interleaved, and clone-min is not set or the order is
 * of a set. */
static bool colocation_is_ordered_by_node(const struct cluster *cluster,
					  const struct hard_constraint *constraint, size_t later,
					  size_t first)
{
	const struct pacemaker *pacemaker = cluster->pacemaker;
	const struct cib_resource *clone = cluster->resources[later].cib;
	return pacemaker->resources[later].kind == PCMK_CLONE &&
	       value_true(cib_meta(clone, "interleave")) &&
	       pacemaker->resources[pcmk_unit(pacemaker, first)].kind == PCMK_CLONE &&
	       (constraint->of_set || placement_clone_min(cluster, first) == 0);
}

/* How a constraint can keep a resource off a node. */
enum conflict {
	CONFLICT_APART, /* a resource that it must not run with is there */
	CONFLICT_ELSEWHERE, /* a resource that it must run with runs, but elsewhere */
	CONFLICT_ALONE, /* a resource that it must run with is not there, whether it runs or not */
	CONFLICT_TOO_EARLY, /* a resource that must start first runs nowhere */
	CONFLICT_TOO_FEW, /* a clone that must start first has too few instances */
	/* a resource that it must not run with waits for that node, and is placed first */
	CONFLICT_RIVAL,
};

/* Whether a resource, or one more instance of it, can still start on a node. */
static bool colocation_can_still_start(const struct cluster *cluster, size_t i, const char *node)
{
	const struct pacemaker *pacemaker = cluster->pacemaker;
	size_t unit = pcmk_unit(pacemaker, i);
	bool waits = false;
	for (size_t k = unit; !waits && k < pcmk_subtree_end(pacemaker, unit); k++)
		waits = pcmk_is_leaf(&pacemaker->resources[k]) &&
			pacemaker->resources[k].role == PCMK_ROLE_STOPPED;
	return waits && !placement_has_role(cluster, unit, node, PCMK_ROLE_STARTED) &&
	       !pcmk_is_kept_stopped(pacemaker, i) &&
	       placement_ban(cluster, i, node, false) == NULL;
}

static bool colocation_has_started(enum pcmk_role role)
{
	return role != PCMK_ROLE_STOPPED && role != PCMK_ROLE_STARTING;
}

static bool colocation_has_too_few(const struct cluster *cluster, size_t i)
{
	const struct pacemaker *pacemaker = cluster->pacemaker;
	size_t first = pcmk_unit(pacemaker, i);
	size_t end = pcmk_subtree_end(pacemaker, first);
	int64_t least = placement_clone_min(cluster, i);
	int64_t running = 0;
	while (first + 1 < end && !pcmk_is_leaf(&pacemaker->resources[first]))
		first++;
	/* In a cloned group, only the first member is counted. */
	for (size_t k = first; least > 0 && k < end; k++)
		running += cluster->resources[k].head == cluster->resources[first].head &&
			   colocation_has_started(pacemaker->resources[k].role);
	return running < least;
}

static bool colocation_conflicts(const struct cluster *cluster,
				 const struct hard_constraint *constraint, size_t unit, size_t with,
				 const char *node, enum conflict conflict)
{
	/* For the role Unpromoted, any instance elsewhere counts. */
	enum pcmk_role elsewhere =
		constraint->role == PCMK_ROLE_UNPROMOTED ? PCMK_ROLE_STARTED : constraint->role;
	bool by_node = !constraint->order ||
		       colocation_is_ordered_by_node(cluster, constraint, unit, with);
	if (constraint->apart != (conflict == CONFLICT_APART || conflict == CONFLICT_RIVAL) ||
	    by_node == (conflict == CONFLICT_TOO_EARLY || conflict == CONFLICT_TOO_FEW))
		return false;
	switch (conflict) {
	case CONFLICT_APART: return placement_has_role(cluster, with, node, constraint->role);
	case CONFLICT_ELSEWHERE:
		return !placement_has_role(cluster, with, node, constraint->role) &&
		       placement_has_role(cluster, with, NULL, elsewhere);
	case CONFLICT_ALONE: return !placement_has_role(cluster, with, node, constraint->role);
	case CONFLICT_TOO_EARLY:
		return !placement_has_role(cluster, with, NULL, constraint->role) ||
		       !colocation_has_started(placement_role(cluster, with, NULL));
	case CONFLICT_TOO_FEW: return !constraint->of_set && colocation_has_too_few(cluster, with);
	case CONFLICT_RIVAL: return colocation_can_still_start(cluster, with, node);
	}
	return false;
}

/* A resource that starts after a group, or beside it, needs all of it. Returns its first member that is down, else `with`. */
static size_t colocation_needed_part(const struct cluster *cluster, size_t with)
{
	const struct pcmk_resource *all = cluster->pacemaker->resources;
	size_t end = pcmk_subtree_end(cluster->pacemaker, with);
	size_t part = with;
	if (all[with].kind != PCMK_GROUP)
		return with;
	while (part < end && (part == with || all[part].role != PCMK_ROLE_STOPPED))
		part++;
	return part < end ? part : with;
}

/* The resource that keeps `i` off a node by a constraint on `i` or a parent; CLUSTER_NONE: none. */
static size_t colocation_find_blocker(const struct cluster *cluster, size_t i, const char *node,
				      enum conflict conflict)
{
	size_t unit = pcmk_unit(cluster->pacemaker, i);
	int32_t up = (int32_t)i;
	uint32_t next = 0;
	const struct hard_constraint *constraint;
	while ((constraint = placement_next_hard_constraint(cluster, &up, &next)) != NULL) {
		for (size_t k = 0; k < constraint->with_count; k++) {
			size_t with = cluster_resource_first(cluster, constraint->with[k]);
			if (with == CLUSTER_NONE || pcmk_unit(cluster->pacemaker, with) == unit)
				continue;
			if (conflict == CONFLICT_ALONE || conflict == CONFLICT_TOO_EARLY)
				with = colocation_needed_part(cluster, with);
			if (colocation_conflicts(cluster, constraint, unit, with, node, conflict))
				return with;
		}
	}
	return CLUSTER_NONE;
}

bool placement_is_kept_apart(const struct cluster *cluster, size_t resource, const char *node)
{
	return colocation_find_blocker(cluster, resource, node, CONFLICT_APART) != CLUSTER_NONE;
}

bool placement_has_rival(const struct cluster *cluster, size_t resource, const char *node)
{
	return colocation_find_blocker(cluster, resource, node, CONFLICT_RIVAL) != CLUSTER_NONE;
}

size_t placement_follows_elsewhere(const struct cluster *cluster, size_t resource, const char *node)
{
	return colocation_find_blocker(cluster, resource, node, CONFLICT_ELSEWHERE);
}

/* Whether an id of a constraint stands for the outermost resource `whole`, or a part of it. */
static bool colocation_names(const struct cluster *cluster, const char *const *id, size_t whole)
{
	size_t count = 0;
	const char *const *ids = *id == NULL ? NULL : cib_expand(&cluster->cib->tags, id, &count);
	for (size_t i = 0; i < count; i++) {
		const size_t named = cluster_resource_first(cluster, ids[i]);
		if (named != CLUSTER_NONE && pacemaker_top(cluster->pacemaker, named) == whole)
			return true;
	}
	return false;
}

/* A failed instance still runs on its node, but the scheduler does not count that node as equal. */
static bool colocation_has_failed(const struct cluster *cluster, const char *id)
{
	const size_t first = cluster_resource_first(cluster, id);
	if (first == CLUSTER_NONE)
		return false;
	const size_t whole = pacemaker_top(cluster->pacemaker, first);
	const size_t end = pcmk_subtree_end(cluster->pacemaker, whole);
	for (size_t i = whole; i < end; i++) {
		if (cluster->pacemaker->resources[i].failed == TRI_TRUE)
			return true;
	}
	return false;
}

const char *placement_find_influence(const struct cluster *cluster, size_t whole)
{
	for (size_t i = 0; i < cluster->cib->constraint_count; i++) {
		const struct cib_constraint *c = &cluster->cib->constraints[i];
		if (c->kind != CIB_COLOCATION)
			continue;
		const int64_t score = value_score(c->score);
		const bool is_tie = (score >= PCMK_INFINITY || score <= -PCMK_INFINITY) &&
				    cib_pair_find(&c->others, "node-attribute") == NULL;
		bool counts = colocation_names(cluster, &c->with, whole) ||
			      (colocation_names(cluster, &c->resource, whole) &&
			       (!is_tie || colocation_has_failed(cluster, c->with)));
		for (size_t s = 0; s < c->set_count; s++) {
			for (size_t k = 0; k < c->sets[s].resource_count; k++)
				counts |=
					colocation_names(cluster, &c->sets[s].resources[k], whole);
		}
		if (counts)
			return c->id;
	}
	return NULL;
}

/* Whether a colocation ties a resource or a parent to the outermost resource `whole`. */
static bool colocation_is_tied_to(const struct cluster *cluster, size_t i, size_t whole)
{
	int32_t up = (int32_t)i;
	uint32_t next = 0;
	const struct hard_constraint *constraint;
	while ((constraint = placement_next_hard_constraint(cluster, &up, &next)) != NULL) {
		for (size_t k = 0;
		     !constraint->apart && !constraint->order && k < constraint->with_count; k++) {
			size_t with = cluster_resource_first(cluster, constraint->with[k]);
			if (with != CLUSTER_NONE &&
			    pacemaker_top(cluster->pacemaker, with) == whole)
				return true;
		}
	}
	return false;
}

/* Whether a group or colocation keeps two resources together. */
static bool colocation_is_kept_with(const struct cluster *cluster, size_t resource, size_t other)
{
	size_t whole = pacemaker_top(cluster->pacemaker, resource);
	size_t other_whole = pacemaker_top(cluster->pacemaker, other);
	return whole == other_whole || colocation_is_tied_to(cluster, resource, other_whole) ||
	       colocation_is_tied_to(cluster, other, whole);
}

bool placement_is_kept_with_haproxy(const struct cluster *cluster, const struct cluster_vip *vip)
{
	for (size_t i = 0; vip->resource != CLUSTER_NONE && i < cluster->balancer_count; i++) {
		if (colocation_is_kept_with(cluster, vip->resource, cluster->balancers[i]))
			return true;
	}
	return false;
}

bool placement_leads_to_haproxy(const struct cluster *cluster, const struct cluster_vip *vip)
{
	return vip->proxy_count > 0 || vips_leads_to_haproxy(cluster, vip->address) ||
	       placement_is_kept_with_haproxy(cluster, vip);
}

static bool colocation_is_false(const struct cluster_resource *group, const char *name)
{
	return pacemaker_value_is_off(cib_meta(group->cib, name));
}

/* The previous member in a leaf's group: it starts first and on the same node, unless the group's meta attribute `unless` is false.
 * CLUSTER_NONE: there is none, or the question is about the whole group. */
static size_t colocation_previous_member(const struct question *q, const char *unless)
{
	const struct pcmk_resource *all = q->cluster->pacemaker->resources;
	int32_t group = all[q->leaf].parent;
	if (group < 0 || all[group].kind != PCMK_GROUP || q->whole != q->leaf ||
	    all[q->leaf - 1].parent != group ||
	    colocation_is_false(&q->cluster->resources[group], unless))
		return CLUSTER_NONE;
	return q->leaf - 1;
}

/* Names the resource that keeps the leaf off the node: `other`, or else one by a constraint. False: there is none. */
static bool colocation_set_blocker(const struct question *q, struct placement_verdict *verdict,
				   size_t other, enum conflict conflict)
{
	if (other == CLUSTER_NONE)
		other = colocation_find_blocker(q->cluster, q->leaf, q->node->name, conflict);
	if (other != CLUSTER_NONE)
		verdict->what = q->cluster->resources[other].pcmk->id;
	return other != CLUSTER_NONE;
}

bool find_first(const struct question *q, struct placement_verdict *verdict)
{
	size_t before = colocation_previous_member(q, "ordered");
	if (before != CLUSTER_NONE && pcmk_is_running(q->cluster->resources[before].pcmk))
		before = CLUSTER_NONE;
	return colocation_set_blocker(q, verdict, before, CONFLICT_TOO_EARLY);
}

bool find_too_few(const struct question *q, struct placement_verdict *verdict)
{
	size_t clone =
		colocation_find_blocker(q->cluster, q->leaf, q->node->name, CONFLICT_TOO_FEW);
	if (clone == CLUSTER_NONE)
		return false;
	verdict->what = q->cluster->resources[pcmk_unit(q->cluster->pacemaker, clone)].pcmk->id;
	verdict->needed = placement_clone_min(q->cluster, clone);
	return true;
}

bool find_apart(const struct question *q, struct placement_verdict *verdict)
{
	return colocation_set_blocker(q, verdict, CLUSTER_NONE, CONFLICT_APART);
}

bool find_follows(const struct question *q, struct placement_verdict *verdict)
{
	size_t before = colocation_previous_member(q, "collocated");
	if (before != CLUSTER_NONE && pcmk_is_on(q->cluster->resources[before].pcmk, q->node->name))
		before = CLUSTER_NONE;
	return colocation_set_blocker(q, verdict, before, CONFLICT_ALONE);
}
