/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reports the resources that the loss of a node would stop, as the scheduler computes it. */

#include "model/loss.h"
#include "changes/history.h"
#include "model/application.h"
#include "rules/context.h"
#include "rules/list.h"

/* Whether the scheduler's answer is about the present cluster. A node that is lost by now has its own problem; and if one
 * more loss would have ended quorum, the answer is wrong as soon as the missing votes are back. */
static bool loss_is_valid(const struct rule_context *j, const struct loss *loss)
{
	const struct cluster_node *node = cluster_node_find(j->cluster, loss->node);
	if (node == NULL || node->pcmk == NULL || node->pcmk->online != TRI_TRUE)
		return false;
	return !loss->ends_quorum || loss_turns_quorum(j->cluster, node);
}

/* Whether an answer for an earlier state of the cluster is still reported: it raises no new problem, but does not end one
 * either before the next answer arrives. */
static bool loss_is_kept(const struct rule_context *j, const struct loss *loss)
{
	enum losses_state state = j->cluster->snapshot->losses.state;
	return (state == LOSSES_KNOWN || state == LOSSES_OUTDATED) && j->history != NULL &&
	       rules_was_reported(j, j->rule->id, loss->node);
}

/* Whether the node has a primary whose replicas are still catching up. That has a problem of its own if it lasts. */
static bool loss_awaits_replica(const struct cluster *cluster, const char *node)
{
	for (size_t i = 0; i < cluster->application_count; i++) {
		const struct application *a = &cluster->applications[i];
		const struct application_node *part =
			a->class == APPLICATION_TRANSITIONAL ? application_part(a, node) : NULL;
		if (part != NULL && part->role == APPLICATION_PRIMARY)
			return true;
	}
	return false;
}

void rule_node_loss(struct rule_context *j)
{
	const struct losses *losses = &j->cluster->snapshot->losses;
	/* In maintenance mode nothing is recovered, whatever is lost: that has its own problem. */
	if (j->pacemaker == NULL || j->starting || j->maintenance_mode != PROBLEM_NO_CAUSE)
		return;
	bool current = losses_are_current(j->cluster);
	for (size_t i = 0; i < losses->count; i++) {
		const struct loss *loss = &losses->items[i];
		struct problem *p = NULL;
		if (loss->stops > 0 && loss_is_valid(j, loss) &&
		    (current || loss_is_kept(j, loss)) &&
		    (loss->ends_quorum || !loss_awaits_replica(j->cluster, loss->node)))
			p = rules_add(j, THING_NODE, loss->node);
		if (p == NULL)
			continue;
		p->said = (struct statement){
			.kind = "losing",
			.name = loss->node,
			.either = true,
			.verb = VERB_WOULD,
			.state = loss->ends_quorum ? "lose quorum"
						   : rules_words(j, "stop ", loss->names),
			.why = loss->ends_quorum ? rules_words(j, "this would stop ", loss->names)
						 : NULL,
		};
		p->evidence = rules_text(j, "crm_simulate: node-fail=%s stops %zu resource%s%s",
					 loss->node, loss->stops, loss->stops == 1 ? "" : "s",
					 loss->ends_quorum ? "; the cluster loses quorum" : "");
		p->command = rules_command(j, "crm_simulate", "--live-check", "--run",
					   "--node-fail", loss->node);
	}
}
