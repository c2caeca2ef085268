/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on promotable resources: no instance is promoted, so that a database takes no writes, or fewer than promoted-max. */

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/dependencies.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/no_node.h"
#include "diagnosis/rules/resource_facts.h"
#include "diagnosis/wording/sentence.h"
#include "model/bundle.h"
#include "model/placement/placement.h"

/* The instances of a promotable clone or bundle. */
struct promotion_counts {
	size_t promoted;
	size_t promoting;
	size_t able; /* unpromoted, and nothing keeps them from being promoted */
	size_t follower; /* an unpromoted leaf, or CLUSTER_NONE */
	bool kept_unpromoted; /* the target-role keeps one unpromoted */
	bool left; /* one is not managed */
};

static bool promoted_may_lead(const struct rule_context *ctx, size_t leaf)
{
	const struct pcmk_resource *r = &ctx->pacemaker->resources[leaf];
	for (uint32_t n = 0; n < r->node_count; n++) {
		const struct cluster_node *node = cluster_node_find(ctx->cluster, r->nodes[n]);
		if (node == NULL)
			return false;
		bool inner = bundle_is_guest(node);
		if ((!inner && !placement_is_open(ctx->cluster, node->pcmk, leaf)) ||
		    placement_ban(ctx->cluster, leaf, r->nodes[n], true) != NULL)
			return false;
	}
	return r->node_count > 0;
}

static void promoted_count_leaf(const struct rule_context *ctx, struct promotion_counts *leaders,
				size_t i)
{
	const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
	leaders->promoted += r->role == PCMK_ROLE_PROMOTED && !resource_facts_is_lost(ctx, r);
	leaders->promoting += r->role == PCMK_ROLE_PROMOTING;
	leaders->kept_unpromoted = leaders->kept_unpromoted || pcmk_is_told_to_follow(r);
	leaders->left = leaders->left || r->managed == TRI_FALSE;
	if (r->role != PCMK_ROLE_UNPROMOTED)
		return;
	/* A disabled instance is demoted before it stops. */
	if (pcmk_is_kept_stopped(ctx->pacemaker, i))
		leaders->kept_unpromoted = true;
	leaders->able += promoted_may_lead(ctx, i);
	if (leaders->follower == CLUSTER_NONE)
		leaders->follower = i;
}

/* If the instances are groups, the first member that has such a role stands for its group. */
static struct promotion_counts promoted_count_leaders(const struct rule_context *ctx, size_t unit)
{
	struct promotion_counts leaders = { .follower = CLUSTER_NONE };
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	size_t end = pcmk_subtree_end(ctx->pacemaker, unit);
	size_t done = 0; /* resources below this index belong to an instance that is counted */
	for (size_t i = unit; i < end; i++) {
		if (!pcmk_is_leaf(&all[i]) || i < done)
			continue;
		promoted_count_leaf(ctx, &leaders, i);
		bool leads = all[i].role == PCMK_ROLE_PROMOTED ||
			     all[i].role == PCMK_ROLE_UNPROMOTED ||
			     all[i].role == PCMK_ROLE_PROMOTING;
		if (leads && all[i].parent >= 0 && all[all[i].parent].kind == PCMK_GROUP)
			done = pcmk_subtree_end(ctx->pacemaker, (size_t)all[i].parent);
	}
	return leaders;
}

static size_t promoted_wanted_leaders(const struct rule_context *ctx, size_t unit)
{
	return cib_promoted_max(resource_facts_cib(ctx, unit));
}

static const struct pcmk_failure *promoted_promotion_failure(const struct rule_context *ctx,
							     size_t leaf)
{
	const struct pcmk_failure *failure =
		resource_facts_failure(ctx, ctx->pacemaker->resources[leaf].id, NULL);
	return failure != NULL && same_text(failure->task, "promote") ? failure : NULL;
}

/* The problem of a ticket that the other site has: here the resource stays unpromoted. */
static size_t promoted_ticket_for(const struct rule_context *ctx, size_t leaf)
{
	const size_t hold = dependencies_promotion_waits_for(ctx, leaf);
	if (hold != PROBLEM_NO_CAUSE || promoted_promotion_failure(ctx, leaf) != NULL)
		return hold;
	return dependencies_possible_ticket(ctx, leaf, PLACEMENT_PROMOTED);
}

static void promoted_describe_waiting(struct rule_context *ctx, struct problem *p, size_t cause)
{
	const char *needed = ctx->items[cause].subject;
	bool ticket = rules_has_code(ctx, cause, PROBLEM_TICKET_NOT_GRANTED);
	rules_concern_subject_of(ctx, p, cause);
	grade_note(p, GRADE_PLANNED);
	p->statement = (struct statement){ .name = p->subject,
					   .verb = VERB_IS_NOT,
					   .state = "promoted here" };
	if (rules_cib(ctx) == NULL)
		p->statement.why = rules_words(ctx, "it may need ticket ", needed,
					       " (unknown without the CIB)");
	else
		p->statement.why = rules_words(ctx, "it needs ", ticket ? "ticket " : "", needed);
	p->advice.first = rules_look(ctx, "crm_resource", "--constraints", "-r", p->subject);
}

/* Constraints forbid promotion on all nodes where the resource runs, as those that DRBD adds while its peer is away. */
static void promoted_explain_ban(struct rule_context *ctx, struct problem *p,
				 const struct no_node_reasons *why)
{
	if (why->cause != PROBLEM_NO_CAUSE)
		p->statement.why = sentence_head(&ctx->items[why->cause].statement, ctx->arena);
	rules_concern_subject_of(ctx, p, why->cause);
	if (why->ban != NULL) {
		const char *name = no_node_ban_name(ctx, why->ban);
		p->statement.why =
			p->statement.why == NULL
				? rules_words(ctx, "constraint ", name, " prevents promotion")
				: rules_words(ctx, p->statement.why, "; constraint ", name,
					      " prevents promotion on other nodes");
		p->evidence = rules_text(ctx, "%s; constraint %s: %s not promoted on %s",
					 p->evidence, name, why->ban->resource, why->ban->node);
		p->advice.first =
			rules_look(ctx, "crm_resource", "--constraints", "-r", p->subject);
	}
	/* A constraint that forbids promotion on all other nodes is seldom wrong: the node that may promote is missing. */
	if (why->easiest != PROBLEM_NO_CAUSE && ctx->items[why->easiest].advice.first != NULL)
		p->advice.first = ctx->items[why->easiest].advice.first;
	no_node_relate(ctx, p, why);
}

/* Whether the agent allows the promotion of an instance. TRI_UNKNOWN: it is in a container, or no attribute was read. */
static int8_t promoted_has_score(const struct rule_context *ctx, const struct pcmk_resource *r)
{
	const char *name = arena_printf(ctx->scratch, "master-%s", resource_facts_base(ctx, r->id));
	const struct pcmk_node *node =
		cluster_pacemaker_node(ctx->cluster, pacemaker_first_node(r));
	bool read = node != NULL && (node->attribute_count > 0 || rules_cib(ctx) != NULL);
	if (!read || node->type == PCMK_NODE_BUNDLE)
		return TRI_UNKNOWN;
	for (size_t i = 0; i < node->attribute_count; i++) {
		const struct pcmk_attribute *a = &node->attributes[i];
		/* "master-db:0" for a unique clone, and up to 1.1.7 for each */
		if (text_has_prefix(a->name, name) &&
		    (a->name[strlen(name)] == '\0' || a->name[strlen(name)] == ':'))
			return tri_of(a->value != NULL && a->value[0] != '-');
	}
	return TRI_FALSE;
}

/* Whether an unpromoted instance has a score from its agent, or that is not known. Pacemaker promotes none without one. */
static bool promoted_may_have_score(const struct rule_context *ctx, size_t unit)
{
	size_t end = pcmk_subtree_end(ctx->pacemaker, unit);
	for (size_t i = unit; i < end; i++) {
		const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
		if (pcmk_is_leaf(r) && r->role == PCMK_ROLE_UNPROMOTED &&
		    promoted_has_score(ctx, r) != TRI_FALSE)
			return true;
	}
	return false;
}

static void promoted_explain(struct rule_context *ctx, struct problem *p, size_t unit, size_t leaf)
{
	const struct pcmk_resource *r = &ctx->pacemaker->resources[leaf];
	if (promoted_may_have_score(ctx, unit))
		return;
	p->statement.why = "its agent has not set a usable promotion score on any node";
	/* Only the agent knows why: it logs as "drbd(shop)". */
	p->advice.first = rules_log_step(ctx, r->nodes[0], resource_facts_base(ctx, r->id), NULL);
	/* A database that has to wait first reports for what. */
	for (size_t i = 0; i < ctx->cluster->application_count; i++) {
		const struct application *a = &ctx->cluster->applications[i];
		if (a->unit != unit || a->class != APPLICATION_TRANSITIONAL)
			continue;
		p->statement.why = a->state;
		p->advice.first = advice_or(a->advice.first, p->advice.first);
		return;
	}
}

static void promoted_add_not(struct rule_context *ctx, size_t unit, size_t leaf)
{
	const char *id = resource_facts_id(&ctx->pacemaker->resources[unit]);
	const struct pcmk_failure *failure = promoted_promotion_failure(ctx, leaf);
	size_t ticket = promoted_ticket_for(ctx, leaf);
	struct no_node_reasons why;
	bool has_no_node =
		ticket == PROBLEM_NO_CAUSE && no_node_can_take(ctx, leaf, PLACEMENT_PROMOTED, &why);
	if (ticket == PROBLEM_NO_CAUSE && !has_no_node &&
	    resource_facts_may_be_moving(ctx, id, failure))
		return;
	struct problem *p = rules_add(ctx, ENTITY_RESOURCE, id);
	if (p == NULL)
		return;
	p->statement = (struct statement){ .name = id,
					   .verb = VERB_HAS,
					   .state = "no promoted instance",
					   .reason = resource_facts_failure_reason(ctx, failure) };
	p->evidence = rules_text(ctx, "pacemaker: no %s in %s has role=Promoted",
				 resource_facts_id(&ctx->pacemaker->resources[leaf]), id);
	p->advice.first = rules_look(ctx, "crm_simulate", "--live-check", "--show-scores");
	if (failure != NULL)
		p->since_ms = failure->last_change.ms;
	if (ticket != PROBLEM_NO_CAUSE)
		promoted_describe_waiting(ctx, p, ticket);
	else if (has_no_node)
		promoted_explain_ban(ctx, p, &why);
	else if (failure == NULL)
		promoted_explain(ctx, p, unit, leaf);
	/* A ban on promotion explains why the application is down, and not the other way around. */
	if (!has_no_node)
		hops_relate(ctx, p->hop, NEEDS, HOP_APPLICATION, id);
	hops_relate(ctx, p->hop, NEEDS, HOP_QUORUM, "");
	hops_relate(ctx, p->hop, NEEDS, HOP_RESOURCE, id);
	hops_relate(ctx, p->hop, NEEDS, HOP_FENCING, "");
	hops_attach_resource(ctx, p, leaf);
}

/* Pacemaker promotes no unmanaged resource: the maintenance of its node or of the cluster has to end. */
static void promoted_add_left_unpromoted(struct rule_context *ctx, size_t unit, size_t leaf)
{
	const struct pcmk_resource *follower = &ctx->pacemaker->resources[leaf];
	const char *id = resource_facts_id(&ctx->pacemaker->resources[unit]);
	size_t cause =
		hops_on(ctx, HOP_NODE, pacemaker_first_node(follower), PROBLEM_NODE_MAINTENANCE);
	if (rules_has(ctx, PROBLEM_MAINTENANCE_MODE))
		cause = rules_first(ctx, PROBLEM_MAINTENANCE_MODE);
	/* Nobody has configured that: the resource is blocked until its failure is cleaned up. */
	if (cause == PROBLEM_NO_CAUSE && follower->blocked == TRI_TRUE)
		cause = hops_on(ctx, HOP_RESOURCE, follower->id, ANY_RESOURCE_DOWN);
	struct problem *p = rules_add(ctx, ENTITY_RESOURCE, id);
	if (p == NULL)
		return;
	p->statement =
		(struct statement){ .name = id,
				    .verb = VERB_HAS,
				    .state = "no promoted instance",
				    .why = cause == PROBLEM_NO_CAUSE
						   ? "it is unmanaged"
						   : sentence_head(&ctx->items[cause].statement,
								   ctx->arena) };
	p->evidence = rules_text(ctx, "pacemaker: no %s in %s has role=Promoted, managed=false",
				 resource_facts_id(follower), id);
	p->advice.first = cause == PROBLEM_NO_CAUSE ? resource_facts_manage_step(ctx, unit)
						    : ctx->items[cause].advice.first;
	rules_concern_subject_of(ctx, p, cause);
	if (follower->blocked == TRI_TRUE)
		hops_relate(ctx, p->hop, NEEDS, HOP_RESOURCE, follower->id);
	hops_attach_resource(ctx, p, leaf);
}

void rule_not_promoted(struct rule_context *ctx)
{
	if (ctx->pacemaker == NULL || ctx->starting)
		return;
	for (size_t k = 0; k < ctx->resources.unit_count; k++) {
		size_t i = ctx->resources.units[k];
		const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
		struct promotion_counts leaders = promoted_count_leaders(ctx, i);
		/* An instance that is being promoted does not count yet if there was none before. */
		bool on_its_way = leaders.promoting > 0 &&
				  !resource_facts_was_down(ctx, resource_facts_id(r));
		if (leaders.follower == CLUSTER_NONE || leaders.promoted > 0 || on_its_way ||
		    leaders.kept_unpromoted || promoted_wanted_leaders(ctx, i) == 0)
			continue;
		if (leaders.left && promoted_ticket_for(ctx, leaders.follower) == PROBLEM_NO_CAUSE)
			promoted_add_left_unpromoted(ctx, i, leaders.follower);
		else
			promoted_add_not(ctx, i, leaders.follower);
	}
}

static void promoted_add_too_few(struct rule_context *ctx, size_t unit,
				 const struct promotion_counts *leaders, size_t wanted)
{
	const char *id = resource_facts_id(&ctx->pacemaker->resources[unit]);
	const struct pcmk_failure *failure = promoted_promotion_failure(ctx, leaders->follower);
	if (resource_facts_may_be_moving(ctx, id, failure))
		return;
	struct problem *p = rules_add(ctx, ENTITY_RESOURCE, id);
	if (p == NULL)
		return;
	p->statement = (struct statement){
		.name = id,
		.verb = VERB_HAS,
		.state =
			rules_text(ctx, "%zu of %zu instances promoted", leaders->promoted, wanted),
		.reason = resource_facts_failure_reason(ctx, failure),
		.each = true,
	};
	p->evidence =
		rules_text(ctx, "pacemaker: %zu in %s with role=Promoted; cib: promoted-max=%zu",
			   leaders->promoted, id, promoted_wanted_leaders(ctx, unit));
	p->advice.first = rules_look(ctx, "crm_simulate", "--live-check", "--show-scores");
}

void rule_promoted_too_few(struct rule_context *ctx)
{
	if (ctx->pacemaker == NULL || ctx->starting)
		return;
	for (size_t k = 0; k < ctx->resources.unit_count; k++) {
		size_t i = ctx->resources.units[k];
		size_t most = promoted_wanted_leaders(ctx, i);
		if (most < 2)
			continue;
		struct promotion_counts leaders = promoted_count_leaders(ctx, i);
		size_t wanted = leaders.promoted + leaders.promoting + leaders.able;
		wanted = wanted < most ? wanted : most;
		if (leaders.promoted > 0 && leaders.promoted + leaders.promoting < wanted &&
		    !leaders.kept_unpromoted && !leaders.left)
			promoted_add_too_few(ctx, i, &leaders, wanted);
	}
}
