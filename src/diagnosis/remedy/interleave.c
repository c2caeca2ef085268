/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Protects the healthy nodes from a repair. When a clone gains an instance, Pacemaker restarts every
 * instance of a clone that is ordered after it, unless that one is interleaved. */

#include <sys/param.h>

#include "diagnosis/remedy/finder.h"
#include "model/placement/placement.h"

/* More clones are not listed: the steps are found again once these are interleaved. */
#define CLONES_LISTED 4

/* False if the step lets no instance start. */
static bool interleave_find_repair(const struct cluster *c, const struct remedy_step *step,
				   struct placement_repair *out)
{
	*out = (struct placement_repair){
		.unit = CLUSTER_NONE,
		.node = step->node,
		/* A node may start Pacemaker when it boots. */
		.opens_node = step->task == MANUAL_POWER_ON || step->action == DO_PACEMAKER_START ||
			      step->action == DO_UNSTANDBY,
		.lifts_bans = step->action == DO_CLEAR,
	};
	if (out->opens_node || step->action == DO_NODE_CLEANUP)
		return cluster_pacemaker_node(c, step->node) != NULL;
	if (step->action != DO_CLEANUP && step->action != DO_CLEAR)
		return false;
	const size_t resource = cluster_resource_first(c, step->target);
	if (resource == CLUSTER_NONE)
		return false;
	out->unit = pcmk_unit(c->pacemaker, resource);
	return !pcmk_is_leaf(&c->pacemaker->resources[out->unit]);
}

static void interleave_put_change(struct remedy_finder *f, const char *clone)
{
	const struct remedy *steps = &f->problem->steps;
	struct remedy_step step = REMEDY_DO(f->arena, DO_SET_META, clone, "interleave", "true");
	for (size_t i = 0; i < steps->count; i++) {
		if (remedy_is_same(&steps->items[i], &step))
			return;
	}
	step.text =
		remedy_text(f,
			    "set interleave=true on %s permanently, so that the repair does not "
			    "restart it on healthy nodes",
			    clone);
	step.overrules = false;
	remedy_set_goal(&step, GOAL_NONE, NULL);
	remedy_put(f, step);
}

/* Adds the changes that must precede `step`, and notes in it what they cannot prevent. */
static void interleave_prepare(struct remedy_finder *f, struct remedy_step *step)
{
	const struct cluster *c = f->cluster;
	struct placement_repair repair;
	if (!interleave_find_repair(c, step, &repair))
		return;
	size_t listed = 0;
	for (size_t i = 0; i < c->resource_count && listed < CLONES_LISTED;
	     i = pcmk_subtree_end(c->pacemaker, i)) {
		const char *id = c->pacemaker->resources[i].id;
		if (!placement_is_restarted_by(c, i, &repair))
			continue;
		step->risk = MAX(step->risk, REMEDY_RISK_STOPS);
		if (placement_can_interleave(c, i)) {
			interleave_put_change(f, id);
			listed++;
		} else if (step->note == NULL) {
			step->note = remedy_text(f, "restarts %s on all nodes", id);
			step->text = remedy_text(f, "%s (%s)", step->text, step->note);
		}
	}
}

void remedy_guard_clones(struct remedy_finder *f)
{
	const struct remedy steps = f->problem->steps;
	if (f->cluster->hard_constraint_count == 0 || f->cluster->pacemaker == NULL)
		return;
	f->problem->steps = (struct remedy){ 0 };
	for (size_t i = 0; i < steps.count; i++) {
		struct remedy_step step = steps.items[i];
		interleave_prepare(f, &step);
		remedy_put(f, step);
	}
}
