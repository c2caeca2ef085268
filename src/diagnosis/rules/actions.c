/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on failed actions, fail counts, fencing and tickets. */

#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/next_step.h"
#include "diagnosis/rules/resource_facts.h"
#include "model/bundle.h"
#include "model/cib.h"
#include "model/fencing.h"
#include "model/placement/placement.h"

/* The reason of a failure that is over: "monitor: not running" would contradict that. */
static const char *actions_past_reason(struct rule_context *ctx, const struct pcmk_failure *f)
{
	bool stopped = same_text(f->task, "monitor") &&
		       strcasecmp(pcmk_failure_result(f), "not running") == 0;
	return stopped && resource_facts_exit_reason(f) == NULL
		       ? "found stopped"
		       : resource_facts_failure_reason(ctx, f);
}

/* Whether a resource runs. It may have recovered from one failure, and be down by another. */
static bool actions_is_running(const struct rule_context *ctx, const char *resource)
{
	size_t i = cluster_resource_first(ctx->cluster, resource);
	return i == CLUSTER_NONE || placement_role(ctx->cluster, i, NULL) != PCMK_ROLE_STOPPED;
}

/* The number of failures of the resource on the node since its last cleanup; 1 if that is not known. */
static int32_t actions_count_failures(const struct rule_context *ctx, const struct pcmk_failure *f)
{
	size_t i = cluster_resource_first(ctx->cluster, f->resource);
	const struct cluster_resource *r = i == CLUSTER_NONE ? NULL : &ctx->cluster->resources[i];
	for (size_t k = 0; r != NULL && k < r->fail_count_count; k++) {
		const struct pcmk_history *h = r->fail_counts[k];
		if (same_text(h->node, f->node))
			return h->fail_count < PCMK_INFINITY ? h->fail_count : 1;
	}
	return 1;
}

/* A resource that fails every minute also recovers every minute: the count tells it from one that failed once. */
static void actions_describe_recovery(struct rule_context *ctx, struct problem *p,
				      const struct pcmk_failure *f)
{
	int32_t count = actions_count_failures(ctx, f);
	p->over = true;
	p->statement.why = "recovered";
	p->statement.is_effect = true;
	if (count < 2)
		return;
	p->statement.why = rules_text(ctx, "recovered (fail count %d)", count);
	p->statement.whys = rules_text(ctx, "recovered (fail count %d each)", count);
}

/* A failure can put its node into standby (on-fail=standby), until it is cleaned up. */
static void actions_explain_standby(struct rule_context *ctx, const struct problem *p,
				    const struct pcmk_failure *f)
{
	size_t node = map_get(&ctx->cluster->names, f->node);
	size_t resource = cluster_resource_first(ctx->cluster, f->resource);
	if (node == MAP_NONE || resource == CLUSTER_NONE ||
	    !hops_node_has(ctx, node, PROBLEM_NODE_STANDBY) || rules_cib(ctx) == NULL ||
	    ctx->cluster->nodes[node].pcmk->standby_onfail != TRI_TRUE ||
	    !fencing_is_on_fail(ctx->cluster->resources[resource].cib, f, "standby"))
		return;
	struct problem *standby = &ctx->items[hops_on_node(ctx, node, PROBLEM_NODE_STANDBY)];
	standby->statement.state = rules_words(ctx, "in standby after a failure of ", f->resource);
	standby->statement.states = "in standby after failures";
	rules_concern(ctx, standby, ENTITY_RESOURCE, f->resource);
	hops_attach(ctx, p, standby->hop);
}

/* An instance that was restarted has not recovered while its clone still lacks its promotion, as when a Galera node rejoins. */
static bool actions_explain_unpromoted(struct rule_context *ctx, struct problem *p,
				       const struct pcmk_failure *f)
{
	const size_t first = cluster_resource_first(ctx->cluster, f->resource);
	if (first == CLUSTER_NONE || f->node == NULL)
		return false;
	const size_t unit = pcmk_unit(ctx->pacemaker, first);
	const struct pcmk_resource *clone = &ctx->pacemaker->resources[unit];
	if (clone->promotable != TRI_TRUE ||
	    placement_role(ctx->cluster, unit, f->node) != PCMK_ROLE_UNPROMOTED ||
	    !hops_has(ctx, HOP_RESOURCE, clone->id, PROBLEM_PROMOTED_TOO_FEW))
		return false;
	p->statement.why = "restarted, but not promoted again yet";
	hops_attach_resource(ctx, p, unit);
	return true;
}

/* Whether a failed start keeps a resource off its node, as far as a status without fail counts
 * shows. With start-failure-is-fatal=false, Pacemaker would have tried again there. */
static bool actions_implies_ban(const struct rule_context *ctx, const struct pcmk_failure *f)
{
	const size_t first = cluster_resource_first(ctx->cluster, f->resource);
	return ctx->pacemaker->has_history == TRI_FALSE && same_text(f->task, "start") &&
	       first != CLUSTER_NONE &&
	       placement_role(ctx->cluster, pcmk_unit(ctx->pacemaker, first), f->node) ==
		       PCMK_ROLE_STOPPED;
}

/* One problem for a resource on a node: its latest failed action there. */
static void actions_add_failed_action(struct rule_context *ctx, size_t i)
{
	const struct pcmk_failure *f = &ctx->pacemaker->failures[i];
	const struct pcmk_failure *latest = resource_facts_failure(ctx, f->resource, f->node);
	if (latest != NULL && latest != f)
		return;
	const char *name = pcmk_failed_name(f);
	struct problem *p = rules_add_on_node(ctx, text_or(name, ""), f->node);
	if (p == NULL)
		return;
	bool old = ctx->resources.failure_old[i] != 0;
	bool well = old && name != NULL && actions_is_running(ctx, f->resource);
	p->statement = (struct statement){
		.name = text_or(name, "an operation"),
		.verb = VERB_FAILED,
		.location = text_or(f->node, "?"),
		.reason =
			well ? actions_past_reason(ctx, f) : resource_facts_failure_reason(ctx, f),
		.then = name == NULL ? "this version of Pacemaker does not report the resource"
				     : NULL,
	};
	p->evidence = rules_text(ctx, "pacemaker: failure %s node=%s exitcode=%d status=%s",
				 text_or(f->key, "?"), text_or(f->node, "?"), f->rc,
				 text_or(f->status, "?"));
	if (f->resource != NULL && f->node != NULL)
		p->advice.first = rules_cleanup(ctx, f->resource, f->node);
	/* A cleanup deletes the failure, so the user looks for the reason first. */
	if (!old)
		next_step_offer_fix(ctx, p, f->resource, f->node, f);
	else if (p->advice.first != NULL)
		next_step_offer_look(ctx, p, f);
	p->since_ms = f->last_change.ms;
	if (well && !actions_explain_unpromoted(ctx, p, f))
		actions_describe_recovery(ctx, p, f);
	if (actions_implies_ban(ctx, f)) {
		p->statement.why = rules_words(ctx, "by default, it cannot run on ", f->node,
					       " until a cleanup");
		p->statement.whys = "by default, they cannot run there until a cleanup";
		p->statement.is_effect = true;
	}
	/* Pacemaker tries one container of a bundle after the other on a node. */
	struct replica replica;
	if (!old && bundle_replica(ctx->pacemaker,
				   cluster_resource_first(ctx->cluster, f->resource), &replica))
		hops_relate(ctx, p->hop, PART_OF, HOP_RESOURCE,
			    ctx->pacemaker->resources[replica.bundle].id);
	if (same_text(f->task, "promote"))
		hops_relate(ctx, p->hop, NEEDS, HOP_RESOURCE, f->resource);
	actions_explain_standby(ctx, p, f);
}

static void actions_find_failed(struct rule_context *ctx, bool old)
{
	if (ctx->pacemaker == NULL)
		return;
	for (size_t i = 0; i < ctx->pacemaker->failure_count; i++) {
		if ((ctx->resources.failure_old[i] != 0) == old)
			actions_add_failed_action(ctx, i);
	}
}

void rule_failed_action(struct rule_context *ctx)
{
	actions_find_failed(ctx, false);
}

/* A node can be back within seconds, and Pacemaker has then forgotten why it was fenced. */
static void actions_add_fatal(struct rule_context *ctx, const struct pcmk_node *node)
{
	if (!pacemaker_node_is_working(node))
		return;
	const struct pcmk_failure *f =
		nodes_fatal_failure(&ctx->acks->nodes, ctx->cluster, node->name);
	if (f == NULL ||
	    ctx->now_ms - pcmk_fenced_ms(ctx->pacemaker, node->name, INT64_MAX) > CLOCK_HOUR_MS)
		return;
	const char *resource = arena_strdup(ctx->arena, f->resource);
	struct problem *p = rules_add_on_node(ctx, resource, node->name);
	if (p == NULL)
		return;
	p->statement = (struct statement){
		.name = resource,
		.state = fencing_failure_text(f),
		.location = node->name,
		.reason = resource_facts_failure_reason(ctx, f),
		.why = "the node was fenced for that and has rejoined",
	};
	p->evidence = rules_text(ctx, "pacemaker: failure %s node=%s, before the fencing",
				 text_or(f->key, "?"), node->name);
	p->over = true;
	p->since_ms = f->last_change.ms;
	p->advice.first = rules_log_step(ctx, node->name, resource, f->key);
	p->advice.then = rules_if(ctx, "once the cause is fixed, clear the record",
				  rules_run(ctx, REMEDY_RISK_LOW, NULL, "stonith_admin",
					    "--cleanup", "--history", node->name));
}

void rule_failed_action_old(struct rule_context *ctx)
{
	actions_find_failed(ctx, true);
	if (ctx->acks == NULL || ctx->pacemaker == NULL || ctx->pacemaker->fencing_count == 0)
		return;
	for (size_t i = 0; i < ctx->pacemaker->node_count; i++)
		actions_add_fatal(ctx, &ctx->pacemaker->nodes[i]);
}

/* The number of failures in words, and the lag of the history if it is older than the rest. */
static const char *actions_times_text(struct rule_context *ctx, const struct pcmk_history *h)
{
	char lag[64];
	const char *old = pcmk_history_lag(ctx->pacemaker, lag, sizeof(lag));
	if (h->fail_count >= PCMK_INFINITY)
		return rules_words(ctx, "fail count INFINITY", old);
	return rules_text(ctx, "fail count %d%s", h->fail_count, old);
}

static void actions_add_fail_count(struct rule_context *ctx, const struct cluster_resource *r,
				   const struct pcmk_history *h, bool reached)
{
	char lag[64];
	struct problem *p = rules_add_on_node(ctx, h->resource, h->node);
	if (p == NULL)
		return;
	const struct pcmk_failure *failure = resource_facts_failure(ctx, h->resource, h->node);
	p->statement = (struct statement){ .name = h->resource,
					   .verb = VERB_CANNOT,
					   .state = "run",
					   .location = h->node,
					   .why = actions_times_text(ctx, h),
					   .then = resource_facts_expiry_text(ctx, r->cib, failure,
									      h->last_failure.ms) };
	if (reached) {
		p->advice.first = rules_cleanup(ctx, h->resource, h->node);
		next_step_offer_fix(ctx, p, h->resource, h->node, failure);
	} else {
		p->statement.verb = VERB_HAS;
		p->statement.state =
			rules_text(ctx, "fail count %d/%d%s", h->fail_count, h->migration_threshold,
				   pcmk_history_lag(ctx->pacemaker, lag, sizeof(lag)));
		p->statement.is_effect = true;
		p->statement.why = "the next failure bans it there";
		p->statement.whys = "the next failure bans them there";
		p->advice.first = rules_look(ctx, "crm_mon", "-1", "--failcounts");
	}
	p->evidence = rules_text(ctx, "pacemaker: %s on %s fail-count=%d migration-threshold=%d%s",
				 h->resource, h->node, h->fail_count, h->migration_threshold,
				 pcmk_history_lag(ctx->pacemaker, lag, sizeof(lag)));
	p->since_ms = h->last_failure.ms;
}

/* Whether a fail count is from before a cleanup, which has removed its failed action. */
static bool actions_is_cleaned_up(const struct rule_context *ctx, const struct pcmk_history *h)
{
	const struct pacemaker *earlier = ctx->pacemaker->history_of;
	if (earlier == NULL || resource_facts_failure(ctx, h->resource, h->node) != NULL)
		return false;
	for (size_t i = 0; i < earlier->failure_count; i++) {
		const struct pcmk_failure *f = &earlier->failures[i];
		if (same_text(f->resource, h->resource) && same_text(f->node, h->node))
			return true;
	}
	return false;
}

/* Reports each fail count that has reached its threshold, or else is one below it. */
void rule_fail_count(struct rule_context *ctx)
{
	const bool reached = ctx->rule->id == PROBLEM_FAIL_COUNT_BAN;
	for (size_t i = 0; i < ctx->cluster->fail_counted_count; i++) {
		const struct cluster_resource *r =
			&ctx->cluster->resources[ctx->cluster->fail_counted[i]];
		for (size_t k = 0; k < r->fail_count_count; k++) {
			const struct pcmk_history *h = r->fail_counts[k];
			bool endless = h->migration_threshold >= PCMK_INFINITY;
			if (h->migration_threshold <= 0 || h->orphaned == TRI_TRUE ||
			    h->node == NULL)
				continue;
			bool near = !endless && h->fail_count == h->migration_threshold - 1;
			if ((reached ? pcmk_is_given_up(h) : near) &&
			    !actions_is_cleaned_up(ctx, h))
				actions_add_fail_count(ctx, r, h, reached);
		}
	}
}

static const char *actions_fencing_evidence(struct rule_context *ctx, const struct pcmk_fencing *f)
{
	return rules_text(ctx, "pacemaker: fence_event action=%s target=%s status=%s client=%s",
			  text_or(f->action, "?"), f->target, text_or(f->status, "?"),
			  text_or(f->client, "?"));
}

static void actions_add_fencing_failed(struct rule_context *ctx, const struct pcmk_fencing *f)
{
	struct problem *p = rules_add(ctx, ENTITY_NODE, f->target);
	if (p == NULL)
		return;
	const struct cluster_node *node = cluster_node_find(ctx->cluster, f->target);
	bool back = node != NULL && pacemaker_node_is_working(node->pcmk);
	const bool is_over = back || node == NULL;
	if (is_over)
		grade_note(p, GRADE_RECOVERED);
	p->statement = (struct statement){ .name = rules_words(ctx, "fencing of ", f->target),
					   .verb = VERB_HAS,
					   .state = "failed",
					   .reason = text_if_empty(f->exit_reason, NULL),
					   .then = back           ? "the node has rejoined"
						   : node == NULL ? "this node no longer exists"
								  : NULL };
	p->evidence = actions_fencing_evidence(ctx, f);
	if (is_over)
		p->advice.first =
			rules_with_tool(ctx, REMEDY_DO(ctx->arena, DO_FENCING_CLEANUP, f->target),
					"stonith_admin", "--cleanup", "--history", f->target);
	else
		p->advice.first =
			rules_look(ctx, "stonith_admin", "--history", f->target, "--verbose");
	p->since_ms = f->completed.ms;
}

/* The number of fencing events. If Pacemaker could not report them, the rule counts as skipped. */
static size_t actions_fencing_count(struct rule_context *ctx)
{
	if (ctx->pacemaker == NULL)
		return 0;
	if (ctx->pacemaker->fencing_unavailable == TRI_TRUE)
		rules_skip(ctx);
	return ctx->pacemaker->fencing_count;
}

/* The history has the newest first, so later events come before a failure. A person's confirmation that the node is off does
 * not prove that the device works. */
static bool actions_has_worked_since(const struct rule_context *ctx,
				     const struct pcmk_fencing *failed)
{
	for (const struct pcmk_fencing *f = ctx->pacemaker->fencing; f < failed; f++) {
		if (same_text(f->target, failed->target) && f->outcome == PCMK_FENCING_FENCED)
			return true;
	}
	return false;
}

void rule_fencing_failed(struct rule_context *ctx)
{
	size_t count = actions_fencing_count(ctx);
	for (size_t i = 0; i < count; i++) {
		const struct pcmk_fencing *f = &ctx->pacemaker->fencing[i];
		if (f->target != NULL && f->outcome == PCMK_FENCING_FAILED &&
		    !actions_has_worked_since(ctx, f))
			actions_add_fencing_failed(ctx, f);
	}
}

void rule_fencing_pending(struct rule_context *ctx)
{
	size_t count = actions_fencing_count(ctx);
	for (size_t i = 0; i < count; i++) {
		const struct pcmk_fencing *f = &ctx->pacemaker->fencing[i];
		if (f->target == NULL || f->outcome != PCMK_FENCING_PENDING)
			continue;
		struct problem *p = rules_add(ctx, ENTITY_NODE, f->target);
		if (p == NULL)
			continue;
		p->statement = (struct statement){
			.name = f->target,
			.verb = VERB_IS,
			.state = "being fenced",
			.then = f->action == NULL
					? NULL
					: rules_words(ctx, "the fence action is ", f->action)
		};
		p->under_way = true;
		p->evidence = actions_fencing_evidence(ctx, f);
		p->advice.first =
			rules_look(ctx, "stonith_admin", "--history", f->target, "--verbose");
	}
}

/* How a site without a ticket limits the resources that need it, the gravest last. */
enum without_ticket { WITHOUT_PROMOTION, WITHOUT_RECOVERY, WITHOUT_ALL };

/* The effect on a resource that needs a ticket in a role. One that needs it only to be promoted keeps running unpromoted. A
 * freeze applies to a ticket that was revoked, not to one in standby. Source: lib/pacemaker/pcmk_sched_tickets.c. */
static enum without_ticket actions_loss(const char *policy, const char *role, bool standby)
{
	if (value_same(policy, "freeze") && !standby)
		return WITHOUT_RECOVERY;
	bool stops = value_same(policy, "stop") || (value_same(policy, "fence") && !standby);
	return value_is_promoted(role) && !stops ? WITHOUT_PROMOTION : WITHOUT_ALL;
}

static enum without_ticket actions_without_ticket(const struct rule_context *ctx,
						  const char *ticket, bool standby)
{
	const struct cib *cib = rules_cib(ctx);
	enum without_ticket gravest = WITHOUT_PROMOTION;
	bool known = false;
	for (size_t i = 0; cib != NULL && i < cib->constraint_count; i++) {
		const struct cib_constraint *c = &cib->constraints[i];
		if (c->kind != CIB_TICKET || !same_text(c->ticket, ticket))
			continue;
		known = true;
		for (size_t s = 0; s < c->set_count || s == 0; s++) {
			const char *role = c->set_count == 0 ? c->role : c->sets[s].role;
			enum without_ticket loss = actions_loss(c->loss_policy, role, standby);
			gravest = loss > gravest ? loss : gravest;
		}
	}
	return known ? gravest : WITHOUT_ALL;
}

void rule_ticket(struct rule_context *ctx)
{
	static const char *const losses[] = {
		[WITHOUT_PROMOTION] = "dependent resources are not promoted",
		[WITHOUT_RECOVERY] = "dependent resources are not started or recovered",
		[WITHOUT_ALL] = "dependent resources cannot run",
	};
	for (size_t i = 0; ctx->pacemaker != NULL && i < ctx->pacemaker->ticket_count; i++) {
		const struct pcmk_ticket *ticket = &ctx->pacemaker->tickets[i];
		bool granted = ticket->status == NULL || strcmp(ticket->status, "granted") == 0;
		bool standby = ticket->standby == TRI_TRUE;
		if (ticket->id == NULL || (granted && !standby))
			continue;
		struct problem *p = rules_add(ctx, ENTITY_TICKET, ticket->id);
		if (p == NULL)
			continue;
		const char *loss = losses[actions_without_ticket(ctx, ticket->id, granted)];
		p->statement = (struct statement){ .kind = "ticket",
						   .name = ticket->id,
						   .verb = VERB_IS,
						   .state = granted ? "in standby" : "not granted",
						   .is_effect = true,
						   .why = loss };
		p->evidence =
			rules_text(ctx, "pacemaker: ticket %s status=%s standby=%s", ticket->id,
				   text_or(ticket->status, "?"), standby ? "true" : "false");
		/* Somebody at this site has put the ticket into standby, but who may grant it is not known here. */
		if (granted)
			p->advice.first = rules_with_tool(
				ctx, REMEDY_DO(ctx->arena, DO_TICKET, "grant", ticket->id),
				"crm_ticket", "--activate", "--ticket", ticket->id);
		else
			p->advice.first = rules_look(ctx, "crm_mon", "-1", "--tickets");
	}
}

/* If the ticket is revoked, its resources stop or their nodes are fenced. */
void rule_ticket_expired(struct rule_context *ctx)
{
	int64_t now_ms = ctx->status_ms;
	for (size_t i = 0; now_ms != CLOCK_UNKNOWN && i < ctx->pacemaker->ticket_count; i++) {
		const struct pcmk_ticket *ticket = &ctx->pacemaker->tickets[i];
		if (ticket->id == NULL || ticket->expires_ms <= 0 || ticket->expires_ms >= now_ms ||
		    hops_has(ctx, HOP_TICKET, ticket->id, PROBLEM_TICKET_NOT_GRANTED))
			continue;
		struct problem *p = rules_add(ctx, ENTITY_TICKET, ticket->id);
		if (p == NULL)
			continue;
		const char *age = CLOCK_DURATION(now_ms - ticket->expires_ms);
		p->statement = (struct statement){
			.kind = "ticket",
			.name = ticket->id,
			.state = rules_text(ctx, "expired %s ago and was not renewed", age),
			.states = rules_text(ctx, "expired %s ago and were not renewed", age),
			.is_dated = true,
			.is_effect = true,
			.why = "dependent resources may stop at any time",

		};
		p->evidence = rules_text(ctx, "pacemaker: ticket %s expires=%s", ticket->id,
					 CLOCK_RFC3339(ticket->expires_ms));
		p->since_ms = ticket->expires_ms;
		p->advice.first = rules_look(ctx, "booth", "list");
	}
}
