/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on resources that have failed, are blocked, run more than once, are not managed, or are no longer configured.
 * stopped.c has the rule on those that are down. */

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/next_step.h"
#include "diagnosis/rules/resource_facts.h"
#include "diagnosis/rules/service_path.h"
#include "model/bundle.h"
#include "model/placement/placement.h"

#define NODES_NAMED 8

static void resources_attach(struct rule_context *ctx, const struct problem *p, size_t leaf)
{
	const struct pcmk_resource *r = &ctx->pacemaker->resources[leaf];
	struct replica replica;
	hops_attach_resource(ctx, p, leaf);
	if (bundle_replica(ctx->pacemaker, leaf, &replica))
		hops_attach(ctx, p, hops_get(ctx, HOP_RESOURCE, replica.name));
	for (uint32_t i = 0; i < r->node_count; i++)
		hops_relate(ctx, p->hop, ON_NODE, HOP_NODE, r->nodes[i]);
}

/* The time at which Pacemaker retries a blocked resource without a cleanup, in words; or NULL. */
static const char *resources_blocked_until(struct rule_context *ctx, size_t i,
					   const struct pcmk_failure *failure)
{
	if (failure == NULL)
		return NULL;
	return resource_facts_expiry_text(ctx, resource_facts_cib(ctx, i), failure,
					  failure->last_change.ms);
}

/* A container that dies is mostly noticed by its connection first. */
static const struct pcmk_failure *resources_find_failure(const struct rule_context *ctx,
							 size_t leaf)
{
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	const char *node = pacemaker_first_node(&all[leaf]);
	const struct pcmk_failure *own = resource_facts_failure(ctx, all[leaf].id, node);
	struct replica replica;
	if (own != NULL || !bundle_replica(ctx->pacemaker, leaf, &replica) ||
	    leaf != replica.container || replica.connection == CLUSTER_NONE)
		return own;
	return resource_facts_failure(ctx, all[replica.connection].id, node);
}

/* When a container or its connection fails, Pacemaker marks all parts of the replica as failed.
 * Returns the container that a leaf has failed with, or NULL. */
static const struct pcmk_resource *resources_failed_container(const struct rule_context *ctx,
							      size_t leaf)
{
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	struct replica replica;
	if (!bundle_replica(ctx->pacemaker, leaf, &replica) || replica.container == CLUSTER_NONE ||
	    leaf == replica.container || all[replica.container].failed != TRI_TRUE)
		return NULL;
	if (leaf != replica.connection && resources_find_failure(ctx, leaf) != NULL)
		return NULL;
	return &all[replica.container];
}

/* `down`: another problem reports that the resource is down, and this is only a sign of it. */
static void resources_add_failed(struct rule_context *ctx, size_t i, bool down)
{
	const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
	struct problem *p = resource_facts_add_leaf(ctx, i);
	if (p == NULL)
		return;
	const struct pcmk_failure *failure = resources_find_failure(ctx, i);
	bool ignored = r->failure_ignored == TRI_TRUE;
	if (ignored)
		grade_note(p, GRADE_IGNORED);
	/* A replica that did not start had no clients. */
	if (failure != NULL && same_text(failure->task, "start") &&
	    resource_facts_other_replica_serves(ctx, i))
		grade_note(p, GRADE_SERVED);
	resource_facts_grade_fence_device(p, r);
	p->node = pacemaker_first_node(r);
	p->statement =
		(struct statement){ .name = resource_facts_id(r),
				    .verb = VERB_HAS,
				    .state = "failed",
				    .location = p->node,
				    .reason = resource_facts_failure_reason(ctx, failure),
				    .then = ignored ? "its failures are ignored"
					    : r->blocked == TRI_TRUE && !down
						    ? resources_blocked_until(ctx, i, failure)
						    : NULL };
	p->evidence = rules_text(ctx, "pacemaker: %s failed=true%s role=%s", resource_facts_id(r),
				 ignored ? " failure_ignored=true" : "", pcmk_role_name(r->role));
	p->advice.first = resource_facts_next_step(ctx, r->id, true);
	next_step_offer_fix(ctx, p, r->id, pacemaker_first_node(r), failure);
	if (failure != NULL)
		p->since_ms = failure->last_change.ms;
	service_path_grade_resource(ctx, p, i);
	const struct pcmk_resource *container = resources_failed_container(ctx, i);
	if (container != NULL)
		hops_relate(ctx, p->hop, RUNS_IN, HOP_RESOURCE, container->id);
	if (down || container != NULL) {
		p->kind = PROBLEM_SIGN;
		p->has_no_effect = true;
		return;
	}
	resources_attach(ctx, p, i);
}

/* Whether another problem reports the resource as down, with the nodes on which it cannot start. Pacemaker lists a container
 * as failed until its guest is back, and so the resources that were in a bundle's. */
static bool resources_is_reported_down(const struct rule_context *ctx, size_t i)
{
	size_t container = resource_facts_lost_container(ctx, &ctx->pacemaker->resources[i]);
	if (container != CLUSTER_NONE)
		return pcmk_unit(ctx->pacemaker, container) == pcmk_unit(ctx->pacemaker, i);
	return !rules_has(ctx, PROBLEM_MAINTENANCE_MODE) &&
	       !rules_has(ctx, PROBLEM_STOP_ALL_RESOURCES) && !ctx->starting &&
	       resource_facts_is_wanted(ctx, i);
}

void rule_resource_failed(struct rule_context *ctx)
{
	for (size_t k = 0; k < ctx->resources.abnormal_count; k++) {
		const size_t i = ctx->resources.abnormal[k];
		const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
		if (r->failed != TRI_TRUE || resource_facts_is_unseen_replica(ctx, i))
			continue;
		const bool down = resources_is_reported_down(ctx, i);
		if (!down || resource_facts_failure(ctx, r->id, NULL) != NULL)
			resources_add_failed(ctx, i, down);
	}
}

/* The problem of the ticket whose loss has frozen a resource: Pacemaker leaves it as it is until the ticket is granted
 * again. */
static size_t resources_frozen_by(const struct rule_context *ctx, size_t i)
{
	int32_t up = (int32_t)i;
	uint32_t next = 0;
	const struct cluster_claim *claim;
	while (rules_cib(ctx) != NULL && rules_has(ctx, PROBLEM_TICKET_NOT_GRANTED) &&
	       (claim = placement_next_claim(ctx->cluster, &up, &next)) != NULL) {
		size_t ticket = hops_on(ctx, HOP_TICKET, claim->constraint->ticket,
					PROBLEM_TICKET_NOT_GRANTED);
		if (ticket != PROBLEM_NO_CAUSE &&
		    same_text(claim->constraint->loss_policy, "freeze"))
			return ticket;
	}
	return PROBLEM_NO_CAUSE;
}

static void resources_describe_frozen(struct rule_context *ctx, struct problem *p, size_t i,
				      size_t ticket)
{
	const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
	grade_note(p, GRADE_PLANNED);
	p->node = pacemaker_first_node(r);
	p->statement =
		(struct statement){ .name = resource_facts_id(r),
				    .verb = VERB_IS,
				    .state = "frozen",
				    .location = p->node,
				    .why = rules_words(ctx, "ticket ", ctx->items[ticket].subject,
						       " must be granted again") };
	p->advice.first = rules_look(ctx, "crm_mon", "-1", "--tickets");
	rules_concern_subject_of(ctx, p, ticket);
}

/* Pacemaker leaves the resource running more than once: a person has to decide which instance is right. */
static void resources_suggest_stop(struct rule_context *ctx, struct problem *p,
				   const struct pcmk_resource *r)
{
	const struct remedy_step *again = rules_refresh(ctx, r->id, NULL);
	p->advice.first = rules_look(ctx, "crm_resource", "--locate", "-r", r->id);
	if (again == NULL)
		return;
	p->advice.then = rules_after(ctx, "stop it manually on all but one of these nodes", again);
}

/* Returns whether the next step is a cleanup. */
static bool resources_describe_blocked(struct rule_context *ctx, struct problem *p, size_t i)
{
	const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
	size_t ticket = r->failed == TRI_TRUE ? PROBLEM_NO_CAUSE : resources_frozen_by(ctx, i);
	p->node = pacemaker_first_node(r);
	p->statement = (struct statement){
		.name = resource_facts_id(r),
		.verb = VERB_IS,
		.state = "blocked",
		.location = p->node,
		.why = "manual cleanup required",

		.then = resources_blocked_until(
			ctx, i, resource_facts_failure(ctx, r->id, pacemaker_first_node(r)))
	};
	p->evidence = rules_text(ctx, "pacemaker: %s blocked=true role=%s", resource_facts_id(r),
				 pcmk_role_name(r->role));
	p->advice.first = resource_facts_next_step(ctx, r->id, true);
	if (resource_facts_is_left_multiple(ctx, i)) {
		p->statement.why = "it is active on multiple nodes";
		p->statement.whys = "they are active on multiple nodes";
		resources_suggest_stop(ctx, p, r);
		return false;
	}
	if (ticket == PROBLEM_NO_CAUSE)
		return true;
	resources_describe_frozen(ctx, p, i, ticket);
	return false;
}

void rule_resource_blocked(struct rule_context *ctx)
{
	for (size_t k = 0; k < ctx->resources.abnormal_count; k++) {
		size_t i = ctx->resources.abnormal[k];
		const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
		if (r->blocked != TRI_TRUE)
			continue;
		struct problem *p = resource_facts_add_leaf(ctx, i);
		if (p == NULL)
			continue;
		resource_facts_grade_fence_device(p, r);
		const struct pcmk_failure *failure =
			resource_facts_failure(ctx, r->id, pacemaker_first_node(r));
		if (resources_describe_blocked(ctx, p, i))
			next_step_offer_fix(ctx, p, r->id, pacemaker_first_node(r), failure);
		else
			next_step_offer_known(ctx, p, r->id, pacemaker_first_node(r), failure);
		if (r->parent >= 0) /* a group waits for its member that is blocked */
			hops_relate(ctx, p->hop, IN_GROUP, HOP_RESOURCE,
				    ctx->pacemaker->resources[r->parent].id);
		resources_attach(ctx, p, i);
	}
}

/* The history of a node where a probe found the resource running, though Pacemaker has never started it there; or NULL. */
static const struct pcmk_history *resources_find_started_outside(const struct rule_context *ctx,
								 size_t resource)
{
	for (size_t i = cluster_history_first(ctx->cluster, resource); i != CLUSTER_NONE;
	     i = cluster_history_next(ctx->cluster, i)) {
		const struct pcmk_history *h = &ctx->pacemaker->history[i];
		bool found = false;
		bool started = false;
		for (size_t k = 0; k < h->operation_count; k++) {
			const struct pcmk_operation *op = &h->operations[k];
			bool probe = same_text(op->task, "probe");
			found = found || (probe && op->rc == 0);
			started = started ||
				  (op->task != NULL && !probe && strcmp(op->task, "monitor") != 0);
		}
		if (found && !started && pcmk_is_on(&ctx->pacemaker->resources[resource], h->node))
			return h;
	}
	return NULL;
}

/* If Pacemaker stops it now, it would run there again after the next boot. */
static void resources_explain_outside_start(struct rule_context *ctx, struct problem *p, size_t i)
{
	const struct pcmk_history *h = resources_find_started_outside(ctx, i);
	if (h == NULL)
		return;
	const struct pcmk_failure found = {
		.resource = ctx->pacemaker->resources[i].id,
		.node = h->node,
		.task = "probe",
		.exit_reason = NEXT_STEP_STARTED_OUTSIDE,
	};
	p->statement.then = rules_words(ctx, "it was started on ", h->node, " outside the cluster");
	p->evidence = rules_words(ctx, p->evidence, "; a probe found it on ", h->node);
	p->advice.first = rules_refresh(ctx, found.resource, NULL);
	next_step_offer_fix(ctx, p, found.resource, h->node, &found);
}

void rule_resource_multiple(struct rule_context *ctx)
{
	for (size_t k = 0; k < ctx->resources.abnormal_count; k++) {
		size_t i = ctx->resources.abnormal[k];
		const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
		/* During a live migration a resource is on two nodes. Each instance of a clone is a leaf of its own, and
		 * also runs once. */
		if (cluster_active_count(ctx->cluster, i) < 2 || r->role == PCMK_ROLE_MIGRATING ||
		    r->by_node == TRI_TRUE)
			continue;
		struct problem *p = rules_add(ctx, ENTITY_RESOURCE, resource_facts_id(r));
		if (p == NULL)
			continue;
		p->statement = (struct statement){
			.name = resource_facts_id(r),
			.verb = VERB_IS,
			.state = "active on multiple nodes",
			.why = r->node_count == 0
				       ? NULL
				       : rules_words(
						 ctx, "it is running on ",
						 statement_list_names(
							 &(struct names){ r->nodes, r->node_count },
							 NODES_NAMED, ctx->arena))
		};
		for (uint32_t n = 0; n < r->node_count; n++)
			rules_concern(ctx, p, ENTITY_NODE, r->nodes[n]);
		p->evidence = rules_text(ctx, "pacemaker: %s nodes_running_on=%d",
					 resource_facts_id(r), r->nodes_running_on);
		p->advice.first = rules_look(ctx, "crm_resource", "--locate", "-r", r->id);
		if (resource_facts_is_left_multiple(ctx, i))
			resources_suggest_stop(ctx, p, r);
		resources_explain_outside_start(ctx, p, i);
		hops_attach_resource(ctx, p, i);
	}
}

static bool resources_is_unmanaged(const struct pcmk_resource *leaf)
{
	return leaf->managed == TRI_FALSE;
}

/* The node in maintenance that a leaf is on, or CLUSTER_NONE. */
static size_t resources_maintained_node(const struct rule_context *ctx,
					const struct pcmk_resource *r)
{
	for (uint32_t i = 0; i < r->node_count; i++) {
		size_t node = map_get(&ctx->cluster->names, r->nodes[i]);
		if (node != MAP_NONE && hops_node_has(ctx, node, PROBLEM_NODE_MAINTENANCE))
			return node;
	}
	return CLUSTER_NONE;
}

/* For a cluster or node in maintenance one line has the number of its unmanaged resources. `node` NULL: the cluster. */
static void resources_add_unmanaged_count(struct rule_context *ctx, size_t count, const char *node)
{
	struct problem *p = count == 0 ? NULL
				       : rules_add(ctx, node == NULL ? ENTITY_CLUSTER : ENTITY_NODE,
						   text_or(node, ""));
	if (p == NULL)
		return;
	p->statement.state = rules_text(
		ctx, "%zu resource%s%s %s unmanaged as a result", count, text_plural(count),
		arena_prefixed(ctx->scratch, " on ", node), count == 1 ? "is" : "are");
	p->evidence = rules_text(ctx, "pacemaker: %zu resources managed=false", count);
	p->kind = PROBLEM_SIGN; /* of the maintenance, and adds nothing to it */
}

static void resources_describe_role(struct rule_context *ctx, struct problem *p, size_t whole)
{
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	enum pcmk_role role = placement_role(ctx->cluster, whole, NULL);
	bool leads_none = role == PCMK_ROLE_UNPROMOTED &&
			  all[pcmk_unit(ctx->pacemaker, whole)].promotable == TRI_TRUE;
	if (leads_none)
		p->statement.then = "no instance is promoted";
	else if (role == PCMK_ROLE_STOPPED)
		p->statement.then = "it is not running";
}

static bool resources_is_blocked(const struct pacemaker *pacemaker, size_t whole)
{
	for (size_t i = whole, end = pcmk_subtree_end(pacemaker, whole); i < end; i++) {
		if (pacemaker->resources[i].blocked == TRI_TRUE)
			return true;
	}
	return false;
}

/* The connection of a guest comes with its container, and is managed with it. */
static void resources_follow_container(struct rule_context *ctx, struct problem *p)
{
	size_t node = map_get(&ctx->cluster->names, p->subject);
	size_t container = node == MAP_NONE ? CLUSTER_NONE : ctx->resources.node_container[node];
	const struct problem *cause =
		container == CLUSTER_NONE
			? NULL
			: rules_added(ctx,
				      resource_facts_id(&ctx->pacemaker->resources[container]));
	if (cause == NULL)
		return;
	p->advice.first = cause->advice.first;
	path_relate(ctx->path, p->hop, RUNS_IN, cause->hop);
}

static void resources_add_unmanaged(struct rule_context *ctx, size_t whole)
{
	const struct pcmk_resource *r = &ctx->pacemaker->resources[whole];
	struct problem *p = rules_add(ctx, ENTITY_RESOURCE, resource_facts_id(r));
	if (p == NULL)
		return;
	bool maintenance = resource_facts_is_in_maintenance(ctx, whole);
	/* After a failed stop, for example, nobody has configured that. */
	bool blocked = resources_is_blocked(ctx->pacemaker, whole);
	p->statement = (struct statement){
		.name = resource_facts_id(r),
		.verb = VERB_IS,
		.state = maintenance ? "in maintenance" : "unmanaged",
		.is_effect = true,
		.why = blocked ? "it is blocked" : "Pacemaker will not start, stop or recover it",
		.whys = blocked ? "they are blocked"
				: "Pacemaker will not start, stop or recover them"
	};
	p->evidence = rules_text(ctx, "pacemaker: %s managed=false%s", resource_facts_id(r),
				 maintenance ? " maintenance=true" : "");
	p->advice.first = resource_facts_manage_step(ctx, whole);
	size_t cause = hops_on(ctx, HOP_RESOURCE, r->id, ANY_RESOURCE_DOWN);
	const struct problem *down = cause == PROBLEM_NO_CAUSE ? NULL : &ctx->items[cause];
	/* A resource that is down may need more than to be managed. */
	if (down != NULL && p->advice.first != NULL &&
	    (blocked ||
	     (down->advice.first != NULL && remedy_is_same(down->advice.first, p->advice.first))))
		rules_copy_steps(p, down);
	resources_follow_container(ctx, p);
	resources_describe_role(ctx, p, whole);
}

void rule_resource_unmanaged(struct rule_context *ctx)
{
	size_t *on_node = arena_array(ctx->scratch, ctx->cluster->node_count, sizeof(*on_node));
	size_t in_all = 0;
	size_t done = 0; /* resources below this index are checked */
	for (size_t k = 0; k < ctx->resources.abnormal_count; k++) {
		size_t i = ctx->resources.abnormal[k];
		const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
		if (!resources_is_unmanaged(r) || r->orphaned == TRI_TRUE || i < done)
			continue;
		if (rules_has(ctx, PROBLEM_MAINTENANCE_MODE)) {
			in_all++;
			continue;
		}
		size_t node = resources_maintained_node(ctx, r);
		if (node != CLUSTER_NONE) {
			on_node[node]++;
			continue;
		}
		size_t whole = resource_facts_whole(ctx->pacemaker, i, resources_is_unmanaged);
		resources_add_unmanaged(ctx, whole);
		done = pcmk_subtree_end(ctx->pacemaker, whole);
	}
	resources_add_unmanaged_count(ctx, in_all, NULL);
	for (size_t n = 0; n < ctx->cluster->node_count; n++)
		resources_add_unmanaged_count(ctx, on_node[n], ctx->cluster->nodes[n].name);
}

void rule_resource_orphaned(struct rule_context *ctx)
{
	for (size_t k = 0; k < ctx->resources.abnormal_count; k++) {
		const struct pcmk_resource *r =
			&ctx->pacemaker->resources[ctx->resources.abnormal[k]];
		if (r->orphaned != TRI_TRUE ||
		    pcmk_is_spare(ctx->pacemaker, ctx->resources.abnormal[k]))
			continue;
		struct problem *p = rules_add(ctx, ENTITY_RESOURCE, resource_facts_id(r));
		if (p == NULL)
			continue;
		bool runs = pcmk_is_running(r);
		p->statement =
			(struct statement){ .name = resource_facts_id(r),
					    .verb = VERB_IS,
					    .state = runs ? "still running but no longer configured"
							  : "no longer configured",

					    .then = runs ? NULL
							 : "only the operation history remains" };
		p->evidence = rules_text(ctx, "pacemaker: %s orphaned=true", resource_facts_id(r));
		/* Since Pacemaker 2.0, --cleanup forgets failures alone. */
		p->advice.first = rules_refresh(ctx, r->id, NULL);
		if (runs && p->advice.first != NULL) {
			p->advice.then =
				rules_after(ctx, "stop it there manually", p->advice.first);
			p->advice.first = rules_look(ctx, "crm_resource", "--locate", "-r", r->id);
		}
	}
}
