/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on resources that are down or unpromoted on purpose: by their target-role, since nobody manages them, or since their
 * node was shut down. */

#include "base/same.h"
#include "base/text.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/dependencies.h"
#include "diagnosis/rules/down_resources.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/no_node.h"
#include "diagnosis/rules/resource_facts.h"
#include "model/cib.h"
#include "model/fencing.h"
#include "model/pacemaker.h"
#include "model/placement/placement.h"

static bool kept_stopped_is_disabled_leaf(const struct pcmk_resource *leaf)
{
	return pcmk_is_disabled(leaf) != 0;
}

/* The outermost resource that a person has stopped with this leaf. A stopped group is reported as one, even if a member has
 * a target-role of its own: that does not run without the others. */
static size_t kept_stopped_disabled_whole(const struct rule_context *ctx, size_t leaf)
{
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	size_t whole = resource_facts_whole(ctx->pacemaker, leaf, kept_stopped_is_disabled_leaf);
	for (int32_t up = all[whole].parent; up >= 0; up = all[up].parent) {
		if (all[up].disabled == TRI_TRUE &&
		    placement_role(ctx->cluster, (size_t)up, NULL) == PCMK_ROLE_STOPPED)
			whole = (size_t)up;
	}
	return whole;
}

/* Adds the evidence of the target-role of a leaf, with the place in the CIB where it is set, and the command that changes
 * it there. Started allows promotion, too. */
static void kept_stopped_offer_start(struct rule_context *ctx, struct problem *p, size_t whole,
				     size_t leaf)
{
	const struct cib_resource *r = ctx->cluster->resources[leaf].cib;
	const char *id = ctx->pacemaker->resources[whole].id;
	const char *place = "";
	if (r != NULL && cib_pair_find(&r->meta, "target-role") != NULL) {
		const struct cib_resource *from =
			cib_meta_set_on(ctx->cluster->cib, r, "target-role");
		place = from == NULL ? "; cib: set in rsc_defaults"
				     : rules_text(ctx, "; cib: set on %s %s",
						  cib_kind_name(from->kind), from->id);
		if (from != NULL && from->kind != CIB_TEMPLATE)
			id = from->id;
	}
	p->evidence = rules_text(ctx, "pacemaker: %s target_role=%s%s", p->subject,
				 ctx->pacemaker->resources[leaf].target_role, place);
	p->advice.first = rules_with_tool(ctx, REMEDY_DO(ctx->arena, DO_START, id), "crm_resource",
					  "--meta", "-r", id, "-p", "target-role", "-v", "Started");
}

/* The first known address of the leaves that are down, or NULL. */
static const char *kept_stopped_missed_address(struct rule_context *ctx, size_t whole, size_t end)
{
	for (size_t i = whole; i < end; i++) {
		const char *address = down_resources_address(ctx, i);
		if (address != NULL && !pcmk_is_running(&ctx->pacemaker->resources[i]))
			return address;
	}
	return NULL;
}

/* A running resource with the target-role Stopped is being stopped, unless Pacemaker does not act on it. */
static struct statement kept_stopped_describe_running(struct rule_context *ctx, size_t whole,
						      size_t end)
{
	const char *id = resource_facts_id(&ctx->pacemaker->resources[whole]);
	const char *address = NULL;
	bool managed =
		!rules_has(ctx, PROBLEM_MAINTENANCE_MODE) && !rules_has(ctx, PROBLEM_NO_QUORUM);
	for (size_t i = whole; i < end; i++) {
		managed = managed && ctx->pacemaker->resources[i].managed != TRI_FALSE;
		address = text_or(address, down_resources_address(ctx, i));
	}
	if (!managed)
		return (struct statement){ .name = id,
					   .verb = VERB_IS,
					   .state = "still running despite target-role=Stopped" };
	return (struct statement){
		.name = id,
		.verb = VERB_IS,
		.state = "being stopped",
		.why = "target-role=Stopped",
		.then = address == NULL ? NULL : rules_words(ctx, "users will lose ", address)
	};
}

/* A connection has the name of its remote node. Users miss the node, so the node's problem gets the command. */
static void kept_stopped_explain_connection(struct rule_context *ctx, struct problem *p)
{
	size_t lost = hops_on(ctx, HOP_NODE, p->subject, ANY_NODE_LOSS);
	if (lost == PROBLEM_NO_CAUSE)
		return;
	hops_relate(ctx, p->hop, CONNECTS, HOP_NODE, p->subject);
	ctx->items[lost].advice.first = p->advice.first;
}

/* Attaches a target-role to the leaves that obey it. An unmanaged one keeps its role, so what needs it can start. */
static void kept_stopped_attach(struct rule_context *ctx, struct problem *p, size_t whole,
				size_t end)
{
	p->has_no_effect = true;
	for (size_t i = whole; i < end; i++) {
		const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
		const bool has_role = p->id == PROBLEM_TARGET_ROLE_STOPPED
					      ? pcmk_is_running(r)
					      : r->role == PCMK_ROLE_PROMOTED;
		if (!pcmk_is_leaf(r) || (r->managed == TRI_FALSE && has_role))
			continue;
		p->has_no_effect = false;
		hops_attach_resource(ctx, p, i);
	}
}

void rule_target_role_stopped(struct rule_context *ctx)
{
	size_t done = 0; /* resources below this index are checked */
	for (size_t k = 0; k < ctx->resources.abnormal_count; k++) {
		size_t i = ctx->resources.abnormal[k];
		if (i < done || !kept_stopped_is_disabled_leaf(&ctx->pacemaker->resources[i]))
			continue;
		size_t whole = kept_stopped_disabled_whole(ctx, i);
		done = pcmk_subtree_end(ctx->pacemaker, whole);
		const struct pcmk_resource *r = &ctx->pacemaker->resources[whole];
		struct problem *p = rules_add(ctx, ENTITY_RESOURCE, resource_facts_id(r));
		if (p == NULL)
			continue;
		const char *address = kept_stopped_missed_address(ctx, whole, done);
		if (placement_role(ctx->cluster, whole, NULL) != PCMK_ROLE_STOPPED)
			p->statement = kept_stopped_describe_running(ctx, whole, done);
		else if (address != NULL)
			p->statement = (struct statement){
				.kind = "VIP",
				.name = address,
				.verb = VERB_IS,
				.state = "down",
				.is_down = true,
				.why = rules_words(
					ctx, r->kind == PCMK_GROUP ? "group " : "resource ",
					resource_facts_id(r), " is disabled (target-role)"),
			};
		else
			p->statement =
				(struct statement){ .name = resource_facts_id(r),
						    .verb = VERB_IS,
						    .state = "disabled (target-role=Stopped)" };
		kept_stopped_offer_start(ctx, p, whole, i);
		kept_stopped_attach(ctx, p, whole, done);
		kept_stopped_explain_connection(ctx, p);
	}
}

/* Whether a leaf can be promoted: for others this target-role has no effect. */
static bool kept_stopped_is_in_promotable(const struct pacemaker *pacemaker, size_t leaf)
{
	enum pcmk_role role = pacemaker->resources[leaf].role;
	return pacemaker->resources[pcmk_unit(pacemaker, leaf)].promotable == TRI_TRUE ||
	       role == PCMK_ROLE_UNPROMOTED || role == PCMK_ROLE_PROMOTED;
}

void rule_target_role_unpromoted(struct rule_context *ctx)
{
	size_t done = 0; /* resources below this index are checked */
	for (size_t k = 0; k < ctx->resources.abnormal_count; k++) {
		size_t i = ctx->resources.abnormal[k];
		if (i < done || !pcmk_is_told_to_follow(&ctx->pacemaker->resources[i]) ||
		    !kept_stopped_is_in_promotable(ctx->pacemaker, i))
			continue;
		size_t whole = resource_facts_whole(ctx->pacemaker, i, pcmk_is_told_to_follow);
		done = pcmk_subtree_end(ctx->pacemaker, whole);
		const struct pcmk_resource *r = &ctx->pacemaker->resources[whole];
		struct problem *p = rules_add(ctx, ENTITY_RESOURCE, resource_facts_id(r));
		if (p == NULL)
			continue;
		bool leads = placement_role(ctx->cluster, whole, NULL) == PCMK_ROLE_PROMOTED;
		p->statement = (struct statement){
			.name = resource_facts_id(r),
			.verb = VERB_IS,
			.state = "limited to the Unpromoted role by target-role",
			.then = leads ? "not demoted yet" : NULL,
		};
		kept_stopped_offer_start(ctx, p, whole, i);
		kept_stopped_attach(ctx, p, whole, done);
	}
}

/* Whether a leaf has stopped, should run, and is not managed by Pacemaker. */
static bool kept_stopped_is_left_down(const struct pcmk_resource *leaf)
{
	return leaf->managed == TRI_FALSE && leaf->role == PCMK_ROLE_STOPPED &&
	       !pcmk_is_running(leaf) && !pacemaker_is_fence_device(leaf) &&
	       leaf->orphaned != TRI_TRUE && leaf->locked_to == NULL && !pcmk_is_disabled(leaf);
}

/* Adds that no node could run an unmanaged resource, even if Pacemaker managed it. */
static void kept_stopped_add_no_node(struct rule_context *ctx, struct problem *p, size_t leaf)
{
	struct no_node_reasons nowhere;
	if (!no_node_can_take(ctx, leaf, PLACEMENT_RUNNING, &nowhere))
		return;
	p->statement.why = rules_words(ctx, p->statement.why, " and no node can run it: ",
				       no_node_text(ctx, p, leaf, &nowhere, "it"));
	p->statement.whys = rules_words(ctx, p->statement.whys, " and no node can run them: ",
					no_node_text(ctx, NULL, leaf, &nowhere, "each"));
	const struct remedy_step *shown = no_node_step(ctx, &nowhere, p->subject);
	if (nowhere.by_person)
		rules_in_turn(p, p->advice.first, ctx->items[nowhere.easiest].advice.first);
	else if (nowhere.cause != PROBLEM_NO_CAUSE)
		p->advice.first = ctx->items[nowhere.cause].advice.first;
	else if (shown != NULL)
		p->advice.first = shown;
	no_node_relate(ctx, p, &nowhere);
}

/* Whether a failed monitor keeps a leaf stopped until it is cleaned up. Pacemaker lists no such failure for unmanaged
 * resources. */
static bool kept_stopped_needs_cleanup(const struct rule_context *ctx, size_t leaf)
{
	const struct cib_resource *r = resource_facts_cib(ctx, leaf);
	if (!fencing_is_on_fail(r, NULL, "stop") && !fencing_is_on_fail(r, NULL, "block"))
		return false;
	for (size_t h = cluster_history_first(ctx->cluster, leaf); h != CLUSTER_NONE;
	     h = cluster_history_next(ctx->cluster, h)) {
		const struct pcmk_history *history = &ctx->pacemaker->history[h];
		for (size_t i = 0; i < history->operation_count; i++) {
			const struct pcmk_operation *o = &history->operations[i];
			if (same_text(o->task, "monitor") && o->rc != 0 && o->rc != 8)
				return true;
		}
	}
	return false;
}

/* Whether failures that Pacemaker remembers keep a leaf from a node. */
static bool kept_stopped_has_failed_too_often(const struct rule_context *ctx, size_t leaf)
{
	for (size_t n = 0; n < ctx->cluster->node_count; n++) {
		if (placement_judge_after(ctx->cluster, leaf, n, PLACEMENT_RUNNING,
					  PLACEMENT_UNABLE)
			    .reason == PLACEMENT_FAILED)
			return true;
	}
	return false;
}

/* An abridged clone has no agent. If it is of a fence device, no service is down. */
static bool kept_stopped_may_be_fence_device(const struct pacemaker *pacemaker, size_t leaf)
{
	return pacemaker->is_text && pacemaker->resources[leaf].agent == NULL &&
	       !kept_stopped_is_in_promotable(pacemaker, leaf);
}

static void kept_stopped_add_left_down(struct rule_context *ctx, size_t whole, size_t leaf)
{
	const char *id = resource_facts_id(&ctx->pacemaker->resources[whole]);
	const char *failed = resource_facts_base(ctx, ctx->pacemaker->resources[leaf].id);
	const struct pcmk_failure *failure = resource_facts_failure(ctx, failed, NULL);
	bool all = rules_has(ctx, PROBLEM_MAINTENANCE_MODE);
	struct problem *p = rules_add(ctx, ENTITY_RESOURCE, id);
	if (p == NULL)
		return;
	p->statement = (struct statement){
		.name = id,
		.verb = VERB_IS,
		.state = "down",
		.is_down = true,
		.reason = resource_facts_failure_reason(ctx, failure),
		.why = all ? "Pacemaker will not start it in maintenance mode" : "it is unmanaged",
		.whys = all ? "Pacemaker will not start them in maintenance mode"
			    : "they are unmanaged",
	};
	hops_attach_resource(ctx, p, leaf);
	if (kept_stopped_may_be_fence_device(ctx->pacemaker, leaf)) {
		grade_note(p, GRADE_UNCONFIRMED);
		p->statement.state = "stopped";
		p->statement.is_down = false;
		p->statement.why = rules_words(ctx, p->statement.why,
					       ", and the status does not show its agent");
		p->statement.whys = rules_words(ctx, p->statement.whys,
						", and the status does not show their agents");
	}
	p->evidence = rules_text(ctx, "pacemaker: %s role=Stopped managed=false", id);
	p->advice.first = all ? ctx->items[rules_first(ctx, PROBLEM_MAINTENANCE_MODE)].advice.first
			      : resource_facts_manage_step(ctx, whole);
	const struct remedy_step *cleanup = resource_facts_next_step(ctx, failed, true);
	if (failure != NULL || kept_stopped_has_failed_too_often(ctx, leaf) ||
	    kept_stopped_needs_cleanup(ctx, leaf))
		rules_in_turn(p, p->advice.first, cleanup);
	else if (!all)
		kept_stopped_add_no_node(ctx, p, leaf);
}

/* Failed resources have a problem already. */
void kept_stopped_find_left_down(struct rule_context *ctx)
{
	size_t done = 0; /* resources below this index are checked */
	for (size_t k = 0; k < ctx->resources.abnormal_count; k++) {
		size_t i = ctx->resources.abnormal[k];
		if (i < done || !kept_stopped_is_left_down(&ctx->pacemaker->resources[i]) ||
		    pcmk_is_kept_stopped(ctx->pacemaker, i) ||
		    placement_serves(ctx->cluster, pcmk_unit(ctx->pacemaker, i)))
			continue;
		size_t whole = resource_facts_whole(ctx->pacemaker, i, kept_stopped_is_left_down);
		done = pcmk_subtree_end(ctx->pacemaker, whole);
		if (hops_has(ctx, HOP_RESOURCE, ctx->pacemaker->resources[whole].id,
			     ANY_RESOURCE_DOWN))
			continue;
		/* Pacemaker would not start it even if it managed it. */
		if (dependencies_waits_for(ctx, i) != PROBLEM_NO_CAUSE) {
			dependencies_add_waiting(ctx, i, whole, NULL);
			continue;
		}
		kept_stopped_add_left_down(ctx, whole, i);
	}
}

static bool kept_stopped_is_locked(const struct pcmk_resource *leaf)
{
	return leaf->locked_to != NULL;
}

void rule_shutdown_lock(struct rule_context *ctx)
{
	size_t done = 0; /* resources below this index are checked */
	for (size_t k = 0; k < ctx->resources.abnormal_count; k++) {
		size_t i = ctx->resources.abnormal[k];
		const struct pcmk_resource *leaf = &ctx->pacemaker->resources[i];
		if (i < done || !kept_stopped_is_locked(leaf) || pcmk_is_running(leaf))
			continue;
		size_t whole = resource_facts_whole(ctx->pacemaker, i, kept_stopped_is_locked);
		done = pcmk_subtree_end(ctx->pacemaker, whole);
		const char *id = resource_facts_id(&ctx->pacemaker->resources[whole]);
		struct problem *p = rules_add(ctx, ENTITY_RESOURCE, id);
		if (p == NULL)
			continue;
		p->statement = (struct statement){
			.name = id,
			.verb = VERB_IS,
			.state = "down",
			.is_down = true,
			.why = rules_words(ctx, "a shutdown lock ties it to ", leaf->locked_to,
					   ", which was shut down"),
			.whys = rules_words(ctx, "a shutdown lock ties them to ", leaf->locked_to,
					    ", which was shut down")
		};
		p->evidence = rules_text(ctx, "pacemaker: %s role=Stopped locked_to=%s",
					 resource_facts_id(leaf), leaf->locked_to);
		p->advice.first = rules_refresh(ctx, leaf->id, leaf->locked_to);
		rules_concern(ctx, p, ENTITY_NODE, leaf->locked_to);
		hops_attach_resource(ctx, p, i);
	}
}

void rule_resource_disabled(struct rule_context *ctx)
{
	size_t done = 0;
	for (size_t k = 0; k < ctx->resources.abnormal_count; k++) {
		size_t i = ctx->resources.abnormal[k];
		if (i < done || !kept_stopped_is_disabled_leaf(&ctx->pacemaker->resources[i]))
			continue;
		size_t whole = kept_stopped_disabled_whole(ctx, i);
		done = pcmk_subtree_end(ctx->pacemaker, whole);
		size_t count = 0;
		for (size_t l = whole; l < done; l++)
			count += pcmk_is_leaf(&ctx->pacemaker->resources[l]) &&
				 !pcmk_is_running(&ctx->pacemaker->resources[l]);
		const struct pcmk_resource *r = &ctx->pacemaker->resources[whole];
		const char *id = resource_facts_id(r);
		struct problem *p = count == 0 ? NULL : rules_add(ctx, ENTITY_RESOURCE, id);
		if (p == NULL)
			continue;
		/* A backend often has the name of the group that serves it, and is up. */
		p->statement = (struct statement){
			.kind = r->kind == PCMK_GROUP ? "group" : NULL,
			.name = id,
			.verb = VERB_IS,
			.state = "disabled",
			.why = rules_text(ctx, "%zu instance%s stopped", count,
					  count == 1 ? " is" : "s are"),
		};
		p->evidence = rules_text(ctx, "pacemaker: %s target_role=%s", id,
					 ctx->pacemaker->resources[i].target_role);
	}
}
