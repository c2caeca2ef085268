/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Problems that the simulations show: the actions of Pacemaker's scheduler on a copy of the CIB
 * while a node was lost, and when it came back. */

#include <string.h>

#include "base/arena.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/review/list.h"
#include "model/names.h"

/* The resource of a simulation, or NULL. The scheduler adds the number of an instance to its
 * name. */
static const struct cib_resource *
simulations_find_resource(const struct review *review, const struct review_simulation *simulation)
{
	size_t at = name_find_instance(&review->cib->resource_ids, simulation->resource);
	return at == MAP_NONE ? NULL : &review->cib->resources[at];
}

/* The location constraint of a resource, or of one that contains it, or NULL. `ban`: only one that forbids a node. */
static const struct cib_constraint *simulations_find_location(const struct review *review,
							      const struct cib_resource *resource,
							      bool ban)
{
	for (size_t i = 0; i < review->cib->constraint_count; i++) {
		const struct cib_constraint *c = &review->cib->constraints[i];
		if (c->kind == CIB_LOCATION && (!ban || pcmk_infinity(c->score) < 0) &&
		    cib_is_within(review->cib, resource,
				  cib_resource_find(review->cib, c->resource)))
			return c;
	}
	return NULL;
}

/* The scheduler's action, with its reason if it gave one. */
static const char *simulations_evidence(struct review *review, const char *action,
					const char *resource, const char *reason)
{
	return reason == NULL
		       ? review_text(review, "scheduler: %s %s", action, resource)
		       : review_text(review, "scheduler: %s %s (%s)", action, resource, reason);
}

void simulations_check_failover(struct review *review)
{
	VEC_FOREACH (const struct review_simulation, simulation, &review->simulations) {
		const struct cib_resource *r = simulations_find_resource(review, simulation);
		if (simulation->outcome != REVIEW_NOWHERE || r == NULL || cib_is_fencing(r) ||
		    review_find_clone(review, r) != NULL || cib_connected_node(r) != NULL)
			continue;
		const struct cib_constraint *c = simulations_find_location(review, r, true);
		struct finding *finding =
			review_add(review, r->id, "%s cannot fail over if %s is lost", r->id,
				   simulation->node);
		finding->evidence = simulations_evidence(review, "stop", r->id, simulation->reason);
		finding->command =
			c == NULL ? NULL : fix_command_delete(review, "rsc_location", c->id);
		finding->remedy = c == NULL ? "allow it on another node, or accept the risk" : NULL;
	}
}

/* Reports the resources that restart, or those that move, when a node comes back. */
static void simulations_check_return(struct review *review, size_t first,
				     enum review_outcome outcome)
{
	const struct review_simulation *simulations = review->simulations.items;
	const char *node = simulations[first].node;
	const char **names = arena_array(review->arena, review->simulations.count, sizeof(*names));
	const char *reason = NULL;
	size_t count = 0;
	for (size_t i = first;
	     i < review->simulations.count && strcmp(simulations[i].node, node) == 0; i++) {
		const struct cib_resource *r = simulations_find_resource(review, &simulations[i]);
		if (simulations[i].outcome != outcome || r == NULL || cib_is_fencing(r) ||
		    review_is_reported(review, "not-interleaved", cib_top(review->cib, r)->id) ||
		    simulations_find_location(review, r, false) != NULL)
			continue;
		reason = text_or(reason, simulations[i].reason);
		if (count == 0 || strcmp(names[count - 1], r->id) != 0)
			names[count++] = r->id;
	}
	if (count == 0)
		return;
	bool moves = outcome == REVIEW_MOVES;
	struct finding *finding = review_add(review, node, "when %s rejoins, %s %s%s", node,
					     review_names(review, names, count),
					     moves ? "move" : "restart", count == 1 ? "s" : "");
	finding->severity = moves ? SEVERITY_INFO : SEVERITY_WARNING;
	finding->evidence =
		simulations_evidence(review, moves ? "move" : "restart", names[0], reason);
	finding->command = moves ? fix_command_default(review, FIX_COMMAND_DEFAULTS,
						       "resource-stickiness", "100")
				 : NULL;
	finding->remedy =
		moves ? NULL : "check the order and colocation constraints of these resources";
}

void simulations_check_failback(struct review *review)
{
	const struct review_simulation *simulations = review->simulations.items;
	for (size_t i = 0; i < review->simulations.count; i++) {
		if (i > 0 && strcmp(simulations[i].node, simulations[i - 1].node) == 0)
			continue;
		simulations_check_return(review, i, REVIEW_RESTARTS);
		simulations_check_return(review, i, REVIEW_MOVES);
	}
}
