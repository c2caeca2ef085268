/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tells what an action sets off from what the cluster is doing beside it. */

#include "actions/sandbox/reach.h"

#include "actions/commands/lookup.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "model/bundle.h"
#include "model/names.h"
#include "model/placement/constraint_pair.h"

static void reach_add_run(struct vec *runs, const struct cluster *c, const char *id,
			  const char *host, bool is_probe)
{
	const size_t leaf = cluster_resource_first(c, id);
	if (leaf != CLUSTER_NONE && host != NULL)
		VEC_ADD(runs, struct agent_run, leaf, host, is_probe);
}

/* Adds a probe if it is within `scope`, whose resource stands for all of its group or clone. */
static void reach_add_probe(struct vec *runs, const struct cluster *c,
			    const struct step_call *scope, const char *id, const char *node)
{
	const size_t leaf = cluster_resource_first(c, id);
	if (leaf == CLUSTER_NONE || node == NULL)
		return;
	const char *whole = c->resources[lookup_outermost(c, leaf)].pcmk->id;
	const char *host = bundle_host(c, node);
	if ((scope->resource == NULL || lookup_is_within(c, scope->resource, whole)) &&
	    (scope->node == NULL || same_text(bundle_host(c, scope->node), host)))
		reach_add_run(runs, c, id, host, true);
}

static void reach_add_probes(struct vec *runs, const struct cluster *c,
			     const struct step_call *scope)
{
	const struct pacemaker *p = c->pacemaker;
	for (size_t i = 0; scope->kind == STEP_CALL_CLEANUP && i < p->failure_count; i++)
		reach_add_probe(runs, c, scope, p->failures[i].resource, p->failures[i].node);
	for (size_t i = 0; scope->kind == STEP_CALL_REFRESH && i < p->resource_count; i++) {
		for (size_t n = 0; n < p->resources[i].node_count; n++)
			reach_add_probe(runs, c, scope, p->resources[i].id,
					p->resources[i].nodes[n]);
	}
}

struct vec reach_find_runs(const struct preview *preview, const struct plan *plan,
			   const struct cluster *c)
{
	struct vec runs = { 0 };
	VEC_FOREACH (const struct preview_change, change, &preview->changes) {
		const struct simulated_action *a = &change->action;
		if (change->anyway || a->blocked)
			continue;
		reach_add_run(&runs, c, a->resource, text_or(change->from_host, a->from), false);
		reach_add_run(&runs, c, a->resource, text_or(change->to_host, a->to), false);
	}
	VEC_FOREACH (const struct step, step, &plan->steps)
		reach_add_probes(&runs, c, &step->call);
	/* The end of a maintenance resumes the monitors. */
	VEC_FOREACH (const struct condition, expected, &plan->expected) {
		if (expected->kind == CONDITION_WELL)
			reach_add_probes(&runs, c,
					 &(struct step_call){ .kind = STEP_CALL_REFRESH,
							      .node = expected->place });
	}
	return runs;
}

/* `reached` is by outermost resource. Returns whether that of `id`, which may be NULL, is new. */
static bool reach_mark(bool *reached, const struct cluster *c, const char *id)
{
	const size_t index = cluster_resource_first(c, id);
	if (index == CLUSTER_NONE || reached[lookup_outermost(c, index)])
		return false;
	return reached[lookup_outermost(c, index)] = true;
}

static bool reach_follow(bool *reached, const struct cluster *c, uint32_t needed,
			 uint32_t dependent)
{
	const size_t index = cluster_resource_first(c, c->cib->resources[needed].id);
	return index != CLUSTER_NONE && reached[lookup_outermost(c, index)] &&
	       reach_mark(reached, c, c->cib->resources[dependent].id);
}

static void reach_mark_dependents(bool *reached, const struct cluster *c, struct arena *arena)
{
	const struct constraint_pairs with = constraint_pair_expand(c->cib, CIB_COLOCATION, arena);
	const struct constraint_pairs after = constraint_pair_expand(c->cib, CIB_ORDER, arena);
	for (bool spreads = true; spreads;) {
		spreads = false;
		for (size_t i = 0; i < with.count; i++)
			spreads |=
				reach_follow(reached, c, with.items[i].then, with.items[i].first);
		for (size_t i = 0; i < after.count; i++)
			spreads |=
				reach_follow(reached, c, after.items[i].first, after.items[i].then);
	}
}

void reach_find_bystanders(struct preview *preview, const struct plan *plan,
			   const struct cluster *c, const struct vec *runs)
{
	struct arena *scratch = arena_new();
	bool *reached = arena_array(scratch, c->resource_count + 1, sizeof(*reached));
	const struct condition *named = plan->expected.items;
	VEC_FOREACH (const struct agent_run, run, runs)
		reached[lookup_outermost(c, run->leaf)] = true;
	VEC_FOREACH (const struct condition, watched, &preview->watched)
		reach_mark(reached, c, watched->name);
	VEC_FOREACH (const struct condition, expected, &plan->expected) {
		if (!condition_is_of_haproxy(expected))
			reach_mark(reached, c, expected->name);
	}
	/* After an interrupted standby, what leaves the node does so without the plan. */
	VEC_FOREACH (const struct preview_change, change, &preview->changes) {
		if (!change->anyway ||
		    FIND_BY(named, plan->expected.count, name, change->action.from) != NULL)
			reach_mark(reached, c, change->action.resource);
	}
	if (c->cib != NULL)
		reach_mark_dependents(reached, c, scratch);
	for (size_t i = 0; i < c->resource_count; i++) {
		const char *id = c->resources[i].pcmk->id;
		if (id != NULL && !reached[lookup_outermost(c, i)])
			map_add(&preview->bystanders,
				arena_strndup(preview->arena, id, name_base_len(id)), 0);
	}
	arena_free(scratch);
}
