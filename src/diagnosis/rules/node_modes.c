/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on nodes that are online but not fully in use: in standby, in maintenance, joining or
 * unhealthy. */

#include "base/text.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/guests.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/resource_facts.h"
#include "model/cib.h"
#include "model/placement/placement.h"

void rule_node_standby(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->cluster->node_count && !ctx->starting; i++) {
		const struct cluster_node *node = &ctx->cluster->nodes[i];
		/* Pacemaker reports a joining node as pending and in standby. */
		if (node->pcmk == NULL || node->pcmk->pending == TRI_TRUE)
			continue;
		bool by_failure = node->pcmk->standby_onfail == TRI_TRUE;
		if (!by_failure && node->pcmk->standby != TRI_TRUE)
			continue;
		struct problem *p = rules_add(ctx, ENTITY_NODE, node->name);
		if (p == NULL)
			continue;
		p->statement =
			(struct statement){ .name = node->name,
					    .verb = VERB_IS,
					    .state = by_failure ? "in standby after a failure"
								: "in standby" };
		nodes_add_effect(ctx, p, node);
		p->evidence = rules_text(ctx, "pacemaker: %s standby%s=true", node->name,
					 by_failure ? "_onfail" : "");
		if (by_failure)
			p->advice.first = rules_with_tool(
				ctx, REMEDY_DO(ctx->arena, DO_NODE_CLEANUP, node->name),
				"crm_resource", "--cleanup", "-N", node->name);
		else
			p->advice.first = rules_with_tool(
				ctx, REMEDY_DO(ctx->arena, DO_UNSTANDBY, node->name), "crm_standby",
				"--delete", "-N", node->name);
		/* Without the standby, the job would continue with a node that is not empty. */
		if (jobs_is_working_on(ctx, node->name)) {
			p->statement.then = "a holter job is running there";
			p->advice.first = rules_show(ctx, DO_JOB_SHOW);
		}
	}
}

/* Sets the command that ends the maintenance of a node. It can be set in the configuration, in the status (until the node
 * leaves), or in both. Remote and guest nodes have that of their connection or container. */
static void node_modes_end_maintenance(struct rule_context *ctx, struct problem *p, size_t i)
{
	const struct cluster_node *node = &ctx->cluster->nodes[i];
	size_t resource = guests_carrier(ctx, i);
	if (resource != CLUSTER_NONE && ctx->pacemaker->resources[resource].managed == TRI_FALSE) {
		p->advice.first =
			resource_facts_manage_step(ctx, pcmk_unit(ctx->pacemaker, resource));
		return;
	}
	const struct remedy_step end =
		REMEDY_DO(ctx->arena, DO_NODE_MAINTENANCE, "off", node->name);
	const struct remedy_step *lasting = rules_with_tool(ctx, end, "crm_attribute", "--delete",
							    "-N", node->name, "-n", "maintenance");
	const struct remedy_step *passing =
		rules_with_tool(ctx, end, "crm_attribute", "--delete", "-N", node->name, "-n",
				"maintenance", "-l", "reboot");
	if (rules_cib(ctx) == NULL)
		p->advice.first = lasting;
	else if (node->cib == NULL || cib_pair_find(&node->cib->attributes, "maintenance") == NULL)
		p->advice.first = passing;
	else
		rules_in_turn(p, lasting, node->cib->is_maintained ? passing : NULL);
}

/* The problem that puts a remote or guest node into maintenance, too: maintenance mode, or the maintenance of its host. */
static size_t node_modes_maintained_with(const struct rule_context *ctx, size_t i)
{
	size_t resource = guests_carrier(ctx, i);
	if (resource == CLUSTER_NONE)
		return PROBLEM_NO_CAUSE;
	if (rules_has(ctx, PROBLEM_MAINTENANCE_MODE))
		return rules_first(ctx, PROBLEM_MAINTENANCE_MODE);
	return hops_on(ctx, HOP_NODE, pacemaker_first_node(&ctx->pacemaker->resources[resource]),
		       PROBLEM_NODE_MAINTENANCE);
}

/* Whether the connection or container of a remote or guest node is also unmanaged by itself. */
static bool node_modes_is_left_alone(const struct rule_context *ctx, size_t i)
{
	size_t resource = guests_carrier(ctx, i);
	int32_t up = resource == CLUSTER_NONE ? -1 : (int32_t)resource;
	for (; up >= 0; up = ctx->pacemaker->resources[up].parent) {
		const struct cib_resource *r = ctx->cluster->resources[up].cib;
		if (value_tri(cib_meta(r, "is-managed")) == TRI_FALSE)
			return true;
	}
	return false;
}

void rule_node_maintenance(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->cluster->node_count; i++) {
		const struct cluster_node *node = &ctx->cluster->nodes[i];
		if (node->pcmk == NULL || node->pcmk->maintenance != TRI_TRUE)
			continue;
		struct problem *p = rules_add(ctx, ENTITY_NODE, node->name);
		if (p == NULL)
			continue;
		p->statement =
			(struct statement){ .name = node->name,
					    .verb = VERB_IS,
					    .state = "in maintenance",
					    .is_effect = true,
					    .why = "new failures there will not be recovered" };
		p->evidence = rules_text(ctx, "pacemaker: %s maintenance=true", node->name);
		node_modes_end_maintenance(ctx, p, i);
		if (rules_has(ctx, PROBLEM_MAINTENANCE_MODE))
			p->kind = PROBLEM_SIGN;
	}
	for (size_t i = 0; i < ctx->cluster->node_count; i++) {
		size_t cause = !hops_node_has(ctx, i, PROBLEM_NODE_MAINTENANCE)
				       ? PROBLEM_NO_CAUSE
				       : node_modes_maintained_with(ctx, i);
		if (cause == PROBLEM_NO_CAUSE)
			continue;
		struct problem *p = &ctx->items[hops_on_node(ctx, i, PROBLEM_NODE_MAINTENANCE)];
		rules_in_turn(p, ctx->items[cause].advice.first,
			      node_modes_is_left_alone(ctx, i) ? p->advice.first : NULL);
	}
}

void rule_node_pending(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->cluster->node_count && !ctx->starting; i++) {
		const struct cluster_node *node = &ctx->cluster->nodes[i];
		if (!rules_is_joining(ctx, node))
			continue;
		struct problem *p = rules_add(ctx, ENTITY_NODE, node->name);
		if (p == NULL)
			continue;
		p->statement =
			(struct statement){ .name = node->name,
					    .verb = VERB_IS,
					    .state = pcmk_is_without_pacemaker(node->pcmk)
							     ? "joining the cluster, or Pacemaker "
							       "has just stopped there"
							     : "joining the cluster" };
		p->evidence = rules_text(ctx, "pacemaker: %s pending=true", node->name);
	}
}

void rule_node_health(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->cluster->node_count; i++) {
		const struct cluster_node *node = &ctx->cluster->nodes[i];
		if (node->pcmk == NULL || !text_is_choice("red|yellow", node->pcmk->health))
			continue;
		struct problem *p = rules_add(ctx, ENTITY_NODE, node->name);
		if (p == NULL)
			continue;
		p->statement = (struct statement){ .name = node->name,
						   .verb = VERB_HAS,
						   .state = rules_words(ctx, node->pcmk->health,
									" health") };
		p->evidence =
			rules_text(ctx, "pacemaker: %s health=%s", node->name, node->pcmk->health);
		for (size_t k = 0; node->cib != NULL && k < node->cib->attributes.count; k++) {
			const struct cib_pair *pair = &node->cib->attributes.items[k];
			if (text_has_prefix(pair->name, "#health"))
				p->evidence = rules_words(ctx, p->evidence, " ", pair->name, "=",
							  text_or(pair->value, ""));
		}
		p->advice.first = rules_look(ctx, "crm_mon", "-1", "-A");
		p->has_no_effect = !placement_is_unhealthy(ctx->cluster, node->pcmk, CLUSTER_NONE);
	}
}
