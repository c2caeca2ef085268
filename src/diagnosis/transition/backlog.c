/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Infers which starts and promotions Pacemaker has yet to run in the current transition. */

#include "diagnosis/transition/backlog.h"

#include <sys/param.h>

#include "diagnosis/changes/history.h"
#include "model/bundle.h"
#include "model/placement/placement.h"

/* Bounds the length of a chain, and the resources that are examined for one unit. */
#define SEARCH_MAX 64

/* The search through what one unit needs. */
struct needs {
	struct unit_work *of;
	unsigned depth;
	unsigned count;
	bool are_coming; /* Pacemaker has not finished with one of them */
	bool are_blocked; /* one is down, and will stay so */
};

static void backlog_judge(struct pacemaker_work *work, size_t unit, unsigned depth);

static void backlog_need_unit(struct pacemaker_work *work, struct needs *needs, size_t unit,
			      enum pcmk_role role)
{
	const struct unit_work *needed = &work->units[unit];
	needs->count++;
	backlog_judge(work, unit, needs->depth + 1);
	/* An order and a colocation often point in opposite directions. */
	if (!needed->is_judged) {
		needs->are_coming = true;
		return;
	}
	needs->of->is_involved |= needed->is_involved;
	if (needs->of->behind == NULL)
		needs->of->behind = needed->behind;
	if (needs->of->failure == NULL)
		needs->of->failure = needed->failure;
	if (work_is_left(needed))
		needs->are_coming = true;
	else if (!needed->is_up || (role == PCMK_ROLE_PROMOTED && !needed->is_promoted))
		needs->are_blocked = true;
}

static void backlog_need_constraint(struct pacemaker_work *work, struct needs *needs,
				    const struct hard_constraint *constraint)
{
	const struct pacemaker *pacemaker = work->cluster->pacemaker;
	for (size_t i = 0;
	     !constraint->apart && i < constraint->with_count && needs->count < SEARCH_MAX; i++) {
		const size_t needed = cluster_resource_first(work->cluster, constraint->with[i]);
		/* The last member of a group needs all others. */
		if (needed != CLUSTER_NONE)
			backlog_need_unit(
				work, needs,
				pcmk_unit(pacemaker, pcmk_subtree_end(pacemaker, needed) - 1),
				constraint->role);
	}
}

static struct needs backlog_find_needs(struct pacemaker_work *work, size_t unit, unsigned depth)
{
	const struct cluster *c = work->cluster;
	const struct pcmk_resource *all = c->pacemaker->resources;
	struct needs needs = { .of = &work->units[unit], .depth = depth };
	if (all[unit].parent >= 0 && (size_t)all[unit].parent + 1 < unit)
		backlog_need_unit(work, &needs, pcmk_unit(c->pacemaker, unit - 1),
				  PCMK_ROLE_STARTED);
	for (int32_t up = (int32_t)pcmk_subtree_end(c->pacemaker, unit) - 1; up >= 0;
	     up = all[up].parent) {
		for (size_t i = map_get(&c->hard_constraints_of, all[up].id) + 1; i != 0;
		     i = c->hard_constraints[i - 1].next)
			backlog_need_constraint(work, &needs, &c->hard_constraints[i - 1]);
	}
	return needs;
}

/* Whether all that keeps a leaf off a node will end by itself. */
static bool backlog_will_open(const struct cluster *c, size_t leaf, size_t node,
			      const struct needs *needs)
{
	for (enum placement_reason reason = PLACEMENT_OPEN;;) {
		reason = placement_judge_after(c, leaf, node, PLACEMENT_RUNNING, reason).reason;
		if (reason == PLACEMENT_OPEN || reason == PLACEMENT_PENDING)
			return true;
		const bool is_turn = reason == PLACEMENT_WAITS || reason == PLACEMENT_TOO_FEW ||
				     reason == PLACEMENT_FOLLOWS;
		if (!is_turn || !needs->are_coming)
			return false;
	}
}

static uint32_t backlog_count_starts(const struct cluster *c, size_t unit,
				     const struct needs *needs)
{
	size_t first = CLUSTER_NONE;
	uint32_t unplaced = 0;
	uint32_t starts = 0;
	for (size_t i = unit, end = pcmk_subtree_end(c->pacemaker, unit); i < end; i++) {
		const struct pcmk_resource *r = c->resources[i].pcmk;
		struct replica replica;
		if (!pcmk_is_leaf(r) || r->role != PCMK_ROLE_STOPPED || r->orphaned == TRI_TRUE ||
		    c->resources[i].is_support || pcmk_is_kept_stopped(c->pacemaker, i))
			continue;
		const bool is_replica = bundle_replica(c->pacemaker, i, &replica);
		if (is_replica && replica.host != NULL) {
			starts += placement_is_open(c, pcmk_node_find(c->pacemaker, replica.host),
						    replica.container);
			continue;
		}
		unplaced++;
		first = MIN(first, is_replica ? replica.container : i);
	}
	for (size_t n = 0; first != CLUSTER_NONE && unplaced > 0 && n < c->node_count; n++) {
		if (!placement_is_full(c, first, &c->nodes[n]) &&
		    backlog_will_open(c, first, n, needs)) {
			unplaced--;
			starts++;
		}
	}
	return starts;
}

/* Instances that have yet to start are counted as starts. */
static uint32_t backlog_count_promotions(const struct cluster *c, size_t unit)
{
	size_t missing = cib_promoted_max(c->resources[unit].cib);
	uint32_t able = 0;
	for (size_t i = unit, end = pcmk_subtree_end(c->pacemaker, unit); i < end; i++) {
		const struct pcmk_resource *r = c->resources[i].pcmk;
		if (missing > 0 &&
		    (r->role == PCMK_ROLE_PROMOTED || r->role == PCMK_ROLE_PROMOTING))
			missing--;
		able += r->role == PCMK_ROLE_UNPROMOTED && r->node_count > 0 &&
			r->managed != TRI_FALSE && !pcmk_is_told_to_follow(r) &&
			placement_ban(c, i, r->nodes[0], true) == NULL;
	}
	return (uint32_t)MIN(missing, able);
}

static bool backlog_is_leaving(const struct cluster *c, size_t leaf)
{
	const struct pcmk_resource *r = c->resources[leaf].pcmk;
	const struct pcmk_node *node = cluster_pacemaker_node(c, bundle_host(c, r->nodes[0]));
	if (r->managed == TRI_FALSE || r->blocked == TRI_TRUE || node == NULL)
		return false;
	return pcmk_is_kept_stopped(c->pacemaker, leaf) || node->standby == TRI_TRUE ||
	       node->shutdown == TRI_TRUE;
}

/* Notes what runs, and counts the stops that are certain to come. */
static void backlog_note_running(struct pacemaker_work *work, size_t unit)
{
	const struct cluster *c = work->cluster;
	for (size_t i = unit, end = pcmk_subtree_end(c->pacemaker, unit); i < end; i++) {
		const struct cluster_resource *r = &c->resources[i];
		if (!pcmk_is_leaf(r->pcmk) || r->pcmk->node_count == 0 || r->is_support ||
		    r->is_lost || r->pcmk->role >= PCMK_ROLE_STARTING ||
		    r->pcmk->blocked == TRI_TRUE)
			continue;
		work->units[unit].is_up |= !pcmk_is_kept_stopped(c->pacemaker, i);
		work->units[unit].is_promoted |= r->pcmk->role == PCMK_ROLE_PROMOTED;
		work->transition->total += backlog_is_leaving(c, i);
	}
}

/* A node's return or loss leaves no record on the resources that it concerns. */
static bool backlog_follows_node(const struct pacemaker_work *work, size_t unit)
{
	const struct pcmk_resource *r = work->cluster->resources[unit].pcmk;
	const enum trigger_kind trigger = work->transition->trigger.kind;
	if (work_has_gained_node(work))
		return !pcmk_is_leaf(r) && work->units[unit].is_up;
	if (trigger != TRIGGER_NODE_LEFT || work->history == NULL || r->id == NULL)
		return false;
	const enum problem_code code =
		work->units[unit].is_up ? PROBLEM_RESOURCE_NOT_PROMOTED : PROBLEM_RESOURCE_STOPPED;
	return history_seen_ms(work->history, problem_code_name(code), r->id) < 0 ||
	       work_includes(work, history_since_ms(work->history, problem_code_name(code), r->id));
}

/* What had stopped long before the resource that it needs has a reason of its own. */
static bool backlog_was_down_before(const struct pacemaker_work *work, size_t unit)
{
	const struct cluster *c = work->cluster;
	const struct unit_work *own = &work->units[unit];
	int64_t stopped_ms = -1;
	if (own->is_busy || own->behind == NULL || own->behind->role != PCMK_ROLE_STOPPING)
		return false;
	for (size_t i = unit, end = pcmk_subtree_end(c->pacemaker, unit); i < end; i++)
		stopped_ms = MAX(stopped_ms, c->resources[i].since_ms);
	return stopped_ms >= 0 && !work_includes(work, stopped_ms);
}

static void backlog_judge(struct pacemaker_work *work, size_t unit, unsigned depth)
{
	struct unit_work *own = &work->units[unit];
	if (own->is_entered || depth > SEARCH_MAX)
		return;
	own->is_entered = true;
	backlog_note_running(work, unit);
	const struct needs needs = backlog_find_needs(work, unit, depth);
	own->is_judged = true;
	if (needs.are_blocked || backlog_was_down_before(work, unit) ||
	    !(own->is_involved || backlog_follows_node(work, unit)))
		return;
	own->starts = backlog_count_starts(work->cluster, unit, &needs);
	own->promotions = own->is_up ? backlog_count_promotions(work->cluster, unit) : 0;
	work->transition->total += own->starts + own->promotions;
	if (own->starts > 0 && !own->is_up && !own->is_busy && own->behind != NULL)
		work_unit(work, (size_t)(own->behind - work->cluster->pacemaker->resources))
			->is_awaited = true;
}

void backlog_find(struct pacemaker_work *work)
{
	const struct pacemaker *pacemaker = work->cluster->pacemaker;
	for (size_t i = 0; i < pacemaker->resource_count; i++) {
		if (pcmk_is_leaf(&pacemaker->resources[i]))
			backlog_judge(work, pcmk_unit(pacemaker, i), 0);
	}
}
