/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Protects the healthy nodes from a repair. When a clone gains an instance, Pacemaker restarts every
 * instance of a clone that is ordered after it, unless that one is interleaved. */

#include "diagnosis/remedy/finder.h"
#include "model/placement/place.h"

/* More clones are not listed: the steps are found again once these are interleaved. */
#define CLONES_LISTED 4

/* Whether a step lets Pacemaker start instances: of `*clone`, or with CLUSTER_NONE of any. */
static bool interleave_adds_instances(const struct cluster *c, const struct remedy_step *step,
				      size_t *clone)
{
	*clone = CLUSTER_NONE;
	if (step->action == DO_PACEMAKER_START || step->action == DO_UNSTANDBY ||
	    step->action == DO_NODE_CLEANUP)
		return true;
	if (step->action != DO_CLEANUP && step->action != DO_CLEAR)
		return false;
	const size_t resource = cluster_resource_first(c, step->target);
	if (resource == CLUSTER_NONE)
		return false;
	*clone = pcmk_unit(c->pacemaker, resource);
	return c->pacemaker->resources[*clone].kind == PCMK_CLONE;
}

/* Adds the steps that spare the clones behind `first`. Returns whether any would restart. */
static bool interleave_put_changes(struct remedy_finder *f, size_t first)
{
	const struct cluster *c = f->cluster;
	size_t found = 0;
	for (size_t i = 0; i < c->resource_count && found < CLONES_LISTED;
	     i = pcmk_subtree_end(c->pacemaker, i)) {
		const char *id = c->pacemaker->resources[i].id;
		if (!placement_restarts_with(c, i, first))
			continue;
		found++;
		if (!placement_can_interleave(c, i))
			continue;
		struct remedy_step *step = remedy_do(f, DO_SET_META, id, "interleave", "true");
		step->text = remedy_text(
			f, "interleave %s first, or Pacemaker restarts it on the other nodes", id);
		remedy_set_goal(step, GOAL_NONE, NULL);
	}
	return found > 0;
}

void remedy_guard_clones(struct remedy_finder *f)
{
	const struct remedy steps = f->problem->steps;
	size_t first = CLUSTER_NONE;
	size_t at = 0;
	if (f->cluster->tie_count == 0 || f->cluster->pacemaker == NULL)
		return;
	while (at < steps.count && !interleave_adds_instances(f->cluster, &steps.items[at], &first))
		at++;
	if (at == steps.count)
		return;
	/* A node may start Pacemaker when it boots. */
	while (at > 0 && steps.items[at - 1].task == MANUAL_POWER_ON)
		at--;

	bool restarts = false;
	f->problem->steps = (struct remedy){ 0 };
	for (size_t i = 0; i < steps.count; i++) {
		if (i == at)
			restarts = interleave_put_changes(f, first);
		struct remedy_step *step = remedy_put(f, steps.items[i]);
		size_t clone;
		if (restarts && step->risk < REMEDY_RISK_STOPS &&
		    interleave_adds_instances(f->cluster, step, &clone))
			step->risk = REMEDY_RISK_STOPS;
	}
}
