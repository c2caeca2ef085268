/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Services that are down while Pacemaker moves or restarts a resource. Nothing has failed, but clients are not served. */

#include "diagnosis/path/graph.h"
#include "diagnosis/rules/causality.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/resource_facts.h"
#include "model/network/network.h"

/* A VIP moves in less, and a client's retransmission bridges that. */
#define UNNOTICED_MS 2000

/* What is stopped this soon after a fencing was lost with the node. */
#define RECOVERY_MS 60000

bool interrupted_is_noticed(struct rule_context *ctx, const char *subject)
{
	return !rules_looks_again(ctx, ctx->limits->stopped_ms) ||
	       rules_lasts(ctx, subject, UNNOTICED_MS);
}

/* `subject` is the resource of the hop, or its group. */
static void interrupted_add(struct rule_context *ctx, uint32_t root, const char *subject)
{
	const struct hop *hop = path_hop(ctx->path, root);
	struct problem *p = rules_add_about(
		ctx, subject, (struct entity){ .kind = ENTITY_RESOURCE, .name = hop->name });
	if (p == NULL)
		return;
	p->statement = path_statement(ctx->path, root);
	p->statement.location = p->node = path_node_name(ctx->path, root);
	p->statement.is_effect = true;
	p->statement.why = "clients are not served until Pacemaker has finished";
	p->evidence =
		rules_words(ctx, "pacemaker: ", hop->name, " is ", path_fault_word(hop->fault));
	p->under_way = true;
	hops_attach_resource(ctx, p, hop->at);
}

static void interrupted_check(struct rule_context *ctx, uint32_t root)
{
	const struct hop *hop = path_hop(ctx->path, root);
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	/* The members of a group take turns as the root cause of one interruption. */
	const int32_t group = all[hop->at].parent;
	const char *subject = group < 0 ? hop->name : all[group].id;
	if (subject == NULL)
		return;
	/* A resource also looks stopped while it is probed again, so only an operation begins an interruption. */
	const bool is_pause =
		hop->fault == FAULT_STOPPED && rules_was_reported(ctx, ctx->rule->id, subject);
	if ((!path_is_in_transition(ctx->path, root) && !is_pause) ||
	    causality_problem_of(ctx, root) != PROBLEM_NO_CAUSE) {
		rules_hold_problem(ctx, subject); /* keeps the clock running */
		return;
	}
	if (interrupted_is_noticed(ctx, subject))
		interrupted_add(ctx, root, subject);
}

static void interrupted_follow(struct rule_context *ctx, uint32_t index)
{
	const struct hop *hop = path_hop(ctx->path, index);
	if (!path_is_surely_down(hop))
		return;
	const struct hop *root = path_hop(ctx->path, hop->root);
	if (root->kind == HOP_RESOURCE &&
	    (root->fault == FAULT_STOPPED || path_is_in_transition(ctx->path, hop->root)))
		interrupted_check(ctx, hop->root);
}

void interrupted_report(struct rule_context *ctx)
{
	if (!ctx->pacemaker_now)
		return;
	VEC_FOREACH (const uint32_t, service, &ctx->path->services)
		interrupted_follow(ctx, *service);
	if (ctx->cluster->service_count > 0)
		return;
	/* If HAProxy is not monitored, its VIPs stand for the services. */
	VEC_FOREACH (const struct path_entry, entry, &ctx->path->entries)
		interrupted_follow(ctx, entry->vip);
}

static bool interrupted_is_unheld(const struct cluster *c, size_t leaf)
{
	const struct network *network = network_of(c);
	for (size_t i = 0; i < network->vip_count; i++) {
		const struct network_vip *vip = &network->vips[i];
		if (vip->vip != CLUSTER_NONE && c->vips[vip->vip].resource == leaf)
			return vip->holding == HOLDING_NONE;
	}
	return false;
}

bool interrupted_is_vip_lost(const struct rule_context *ctx, size_t leaf)
{
	const struct pcmk_resource *r = &ctx->pacemaker->resources[leaf];
	if (ctx->history == NULL || !cib_is_address_agent(r->agent))
		return false;
	const struct pcmk_fencing *fenced = pcmk_last_fenced(ctx->pacemaker, NULL);
	if (fenced != NULL && ctx->status_ms >= 0 &&
	    fenced->completed.ms >= ctx->status_ms - RECOVERY_MS)
		return true;
	const int64_t seen_ms = rules_seen_ms(ctx, resource_facts_id(r));
	return seen_ms >= 0 && ctx->now_ms - seen_ms >= UNNOTICED_MS &&
	       interrupted_is_unheld(ctx->cluster, leaf);
}
