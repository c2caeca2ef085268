/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reports the resources that the loss of a node would stop, as the scheduler computes it. */

#include "model/loss.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/list.h"
#include "model/application.h"

/* Whether the scheduler's answer is about the present cluster. A node that is lost by now has its own problem; and if one
 * more loss would have ended quorum, the answer is wrong as soon as the missing votes are back. */
static bool loss_is_valid(const struct rule_context *ctx, const struct loss *loss)
{
	const struct cluster_node *node = cluster_node_find(ctx->cluster, loss->node);
	if (node == NULL || !pacemaker_node_is_online(node->pcmk))
		return false;
	return !loss->ends_quorum || loss_turns_quorum(ctx->cluster, node);
}

/* Whether an answer for an earlier state of the cluster is still reported: it raises no new problem, but does not end one
 * either before the next answer arrives. */
static bool loss_is_kept(const struct rule_context *ctx, const struct loss *loss)
{
	enum losses_state state = ctx->cluster->snapshot->losses.state;
	return (state == LOSSES_KNOWN || state == LOSSES_OUTDATED) &&
	       rules_was_reported(ctx, ctx->rule->id, loss->node);
}

/* Whether the node's successor is still getting ready: a replica is catching up, or a node has not
 * pinged yet. That has a problem of its own if it lasts. */
static bool loss_awaits_successor(const struct cluster *cluster, const char *node)
{
	for (size_t i = 0; i < cluster->application_count; i++) {
		const struct application *a = &cluster->applications[i];
		const struct application_node *part =
			a->class == APPLICATION_TRANSITIONAL ? application_part(a, node) : NULL;
		if (part != NULL && (part->role == APPLICATION_PRIMARY || a->agent == AGENT_PING))
			return true;
	}
	return false;
}

void rule_node_loss(struct rule_context *ctx)
{
	const struct losses *losses = &ctx->cluster->snapshot->losses;
	/* In maintenance mode nothing is recovered, whatever is lost: that has its own problem. */
	if (ctx->pacemaker == NULL || ctx->starting || rules_has(ctx, PROBLEM_MAINTENANCE_MODE))
		return;
	/* A round that was cut short is right about the nodes that it has reached. */
	const bool current = losses_are_current(ctx->cluster) ||
			     (losses->state == LOSSES_FAILED && losses->count > 0 &&
			      losses->key == loss_key(ctx->cluster));
	for (size_t i = 0; i < losses->count; i++) {
		const struct loss *loss = &losses->items[i];
		struct problem *p = NULL;
		if (loss->stops > 0 && loss_is_valid(ctx, loss) &&
		    (current || loss_is_kept(ctx, loss)) &&
		    (loss->ends_quorum || !loss_awaits_successor(ctx->cluster, loss->node)))
			p = rules_add(ctx, ENTITY_NODE, loss->node);
		if (p == NULL)
			continue;
		p->statement = (struct statement){
			.kind = "losing",
			.name = loss->node,
			.either = true,
			.verb = VERB_WOULD,
			.state = loss->ends_quorum ? "lose quorum"
						   : rules_words(ctx, "stop ", loss->names),
			.is_effect = true,
			.why = loss->ends_quorum ? rules_words(ctx, "this would stop ", loss->names)
						 : NULL,
		};
		p->evidence = rules_text(ctx, "crm_simulate: node-fail=%s stops %zu resource%s%s",
					 loss->node, loss->stops, text_plural(loss->stops),
					 loss->ends_quorum ? "; the cluster loses quorum" : "");
		p->advice.first = rules_look(ctx, "crm_simulate", "--live-check", "--run",
					     "--node-fail", loss->node);
	}
}
