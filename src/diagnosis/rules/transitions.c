/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds out why Pacemaker is moving or restarting resources. While it does, they are down without a fault of their own, and the first
 * problem would otherwise be whichever one it happens to be working on. */

#include <sys/param.h>

#include "base/clock.h"
#include "base/same.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/rules/causality.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/resource_facts.h"
#include "diagnosis/transition/trigger.h"

/* Two times that are this close describe the same event. */
#define MOMENT_MS INT64_C(5000)

/* A stop that is older belongs to an earlier transition, and so does a fencing. */
#define TRANSITION_MS INT64_C(600000)

/* What stops this long after a failure, or is still down this long after its node has rejoined, has another cause. */
#define RECOVERY_MS INT64_C(60000)

/* What a node's loss has left behind shows within this time after it has rejoined. */
#define SETTLE_MS INT64_C(10000)

/* The resource of a problem that only says that it is down everywhere, without a failure; else CLUSTER_NONE. */
static size_t transitions_find_waiting(const struct rule_context *ctx, const struct problem *p)
{
	if (p->id != PROBLEM_RESOURCE_STOPPED || p->still_runs ||
	    p->about.kind != ENTITY_RESOURCE ||
	    resource_facts_failure(ctx, p->about.name, NULL) != NULL)
		return CLUSTER_NONE;
	return cluster_resource_first(ctx->cluster, p->about.name);
}

/* Where and when the current transition has stopped a resource. */
struct departure {
	const char *node; /* NULL: it has not */
	int64_t ms;
};

/* The last operation of a kind that has ended since a time. */
static struct departure transitions_find_operation(const struct rule_context *ctx, size_t resource,
						   const char *task, int64_t since_ms)
{
	struct departure last = { .ms = since_ms };
	for (size_t h = cluster_history_first(ctx->cluster, resource); h != CLUSTER_NONE;
	     h = cluster_history_next(ctx->cluster, h)) {
		const struct pcmk_history *history = &ctx->pacemaker->history[h];
		for (size_t i = 0; i < history->operation_count; i++) {
			const struct pcmk_operation *o = &history->operations[i];
			if (same_text(o->task, task) && pcmk_done_ms(o) >= last.ms)
				last = (struct departure){ history->node, pcmk_done_ms(o) };
		}
	}
	return last;
}

static struct departure transitions_find_departure(const struct rule_context *ctx, size_t resource)
{
	const struct departure start = transitions_find_operation(ctx, resource, "start", 0);
	/* The operations can be older than the status, and lack the stop. */
	if (start.node != NULL && ctx->pacemaker->resources[resource].role != PCMK_ROLE_STARTING &&
	    transitions_find_operation(ctx, resource, "stop", start.ms).node == NULL)
		return (struct departure){ start.node, ctx->status_ms };
	const int64_t span_ms = ctx->work.transition != NULL ? TRANSITION_MS : MOMENT_MS;
	return transitions_find_operation(ctx, resource, "stop", ctx->status_ms - span_ms);
}

/* The failure of a member makes Pacemaker stop the others. That member may be running again. */
static void transitions_relate_members(struct rule_context *ctx, uint32_t hop, size_t group,
				       const struct departure *left)
{
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	const size_t end = pcmk_subtree_end(ctx->pacemaker, group);
	for (size_t i = group + 1; i < end; i++) {
		const struct pcmk_failure *failure =
			resource_facts_failure(ctx, all[i].id, left->node);
		if (failure == NULL || failure->last_change.ms < left->ms - RECOVERY_MS)
			continue;
		if (all[group].kind != PCMK_GROUP)
			hops_relate(ctx, hop, RECOVERS_WITH, HOP_RESOURCE, all[group].id);
		hops_relate(ctx, hop, RECOVERS_WITH, HOP_RESOURCE, all[i].id);
		path_relate(ctx->path, hop, RECOVERS_WITH,
			    hops_get_instance(ctx, all[i].id, left->node));
		return;
	}
}

/* What follows a clone or bundle leaves the node where that has failed, though it runs elsewhere. */
static void transitions_relate_followed(struct rule_context *ctx, const struct problem *p,
					const struct departure *left)
{
	const struct cluster *c = ctx->cluster;
	for (size_t i = map_get(&c->hard_constraints_of, p->about.name) + 1; i != 0;
	     i = c->hard_constraints[i - 1].next) {
		const struct hard_constraint *constraint = &c->hard_constraints[i - 1];
		if (constraint->apart || constraint->with_count != 1 ||
		    constraint->role == PCMK_ROLE_PROMOTED)
			continue;
		const size_t followed = cluster_resource_first(c, constraint->with[0]);
		if (followed != CLUSTER_NONE && c->resources[followed].pcmk->kind != PCMK_GROUP)
			transitions_relate_members(ctx, p->hop, followed, left);
	}
}

void transitions_relate_moves(struct rule_context *ctx)
{
	for (size_t i = 0; ctx->pacemaker_now && ctx->status_ms >= 0 && i < ctx->count; i++) {
		const struct problem *p = &ctx->items[i];
		if (p->id == PROBLEM_VIP_WITHOUT_PROXY)
			transitions_relate_followed(ctx, p,
						    &(struct departure){ p->node, ctx->status_ms });
		const size_t resource = transitions_find_waiting(ctx, p);
		if (resource == CLUSTER_NONE)
			continue;
		const struct departure left = transitions_find_departure(ctx, resource);
		if (left.node == NULL || causality_predict(ctx, p) != PROBLEM_NO_CAUSE)
			continue;
		const int32_t group = ctx->pacemaker->resources[resource].parent;
		hops_relate(ctx, p->hop, HAS_LEFT, HOP_NODE, left.node);
		if (ctx->pacemaker->failure_count == 0)
			continue;
		if (group >= 0)
			transitions_relate_members(ctx, p->hop, (size_t)group, &left);
		transitions_relate_followed(ctx, p, &left);
	}
}

/* A node that has rejoined. */

/* Whether an application lacks its copy on a node, and will get it back without an operator. */
static bool transitions_lacks_copy(const struct rule_context *ctx, const struct problem *p,
				   const char *node)
{
	for (size_t i = 0; i < ctx->cluster->application_count; i++) {
		const struct application *a = &ctx->cluster->applications[i];
		for (size_t k = 0; same_text(a->resource, p->about.name) && k < a->node_count;
		     k++) {
			if (same_text(a->nodes[k].node, node))
				return a->nodes[k].note != NULL && !a->nodes[k].needs_person &&
				       resource_facts_failure(ctx, a->resource, node) == NULL;
		}
	}
	return false;
}

/* Whether an orderly stop took a resource down, and not the loss of its node. A fencing erases the operations on that node, so the last
 * stop may be that of an earlier move. */
static bool transitions_was_stopped(const struct rule_context *ctx, const struct problem *p,
				    size_t resource, const char *fenced)
{
	const int64_t stopped_ms = ctx->cluster->resources[resource].since_ms;
	const int64_t down_ms = rules_since_ms(ctx, p->id, p->subject);
	/* A pending start has replaced the record of any stop. */
	if (ctx->pacemaker->resources[resource].role == PCMK_ROLE_STARTING && down_ms >= 0 &&
	    down_ms <= pcmk_fenced_ms(ctx->pacemaker, fenced, INT64_MAX) + MOMENT_MS)
		return false;
	return stopped_ms >= 0 && stopped_ms + MOMENT_MS >= down_ms;
}

struct comeback {
	const char *node;
	int64_t fenced_ms; /* -1: it was not fenced lately */
	bool is_recent;
};

/* Whether a problem is one that the loss of a node leaves behind until all has started again. */
static bool transitions_fits_loss(const struct rule_context *ctx, const struct problem *p,
				  const struct comeback *back)
{
	const char *node = back->node;
	switch (p->id) {
	case PROBLEM_NODE_PENDING:
	case PROBLEM_NODE_SERVERS_DOWN:
	case PROBLEM_NODE_UNSTABLE:
	case PROBLEM_MEMBERSHIP_DIFFERS: return same_text(p->about.name, node);
	case PROBLEM_SOURCE_FAILED:
	case PROBLEM_SOURCE_STALE: return same_text(p->about.node, node);
	case PROBLEM_DATA_UNPROTECTED:
	case PROBLEM_REPLICATION_DEGRADED: return transitions_lacks_copy(ctx, p, node);
	case PROBLEM_RESOURCE_STOPPED:
	case PROBLEM_RESOURCE_NOT_PROMOTED: break;
	default: return false;
	}
	const size_t resource = cluster_resource_first(ctx->cluster, p->about.name);
	/* A fencing erases what ran on the node, so the transition cannot tell what was lost. */
	if (resource == CLUSTER_NONE || back->fenced_ms < 0 || !back->is_recent)
		return false;
	const size_t end = pcmk_subtree_end(ctx->pacemaker, resource);
	for (size_t i = resource; i < end; i++) {
		if (resource_facts_failure(ctx, ctx->pacemaker->resources[i].id, NULL) != NULL)
			return false;
	}
	if (p->still_runs)
		return same_text(p->node, node);
	return p->id == PROBLEM_RESOURCE_NOT_PROMOTED ||
	       !transitions_was_stopped(ctx, p, resource, node);
}

static bool transitions_is_aftermath(const struct rule_context *ctx, const struct problem *p,
				     const struct comeback *back)
{
	return !p->over && !p->is_barred && transitions_fits_loss(ctx, p, back) &&
	       causality_predict(ctx, p) == PROBLEM_NO_CAUSE;
}

static void transitions_describe_comeback(struct rule_context *ctx, struct problem *p,
					  const struct comeback *back)
{
	if (back->fenced_ms < 0 || nodes_is_past_fencing(ctx, back->node)) {
		p->statement = (struct statement){ .name = back->node,
						   .verb = VERB_IS,
						   .state = "back and recovering" };
		p->evidence = rules_words(ctx, "pacemaker: ", back->node, " has rejoined");
		return;
	}
	p->statement = (struct statement){ .name = back->node,
					   .verb = VERB_WAS,
					   .state = "fenced and has just rejoined",
					   .states = "fenced and have just rejoined",
					   .past = "fenced" };
	p->evidence = rules_words(ctx, "pacemaker: ", back->node, " was fenced ",
				  CLOCK_DURATION(MAX(ctx->status_ms - back->fenced_ms, 0)),
				  " ago, and has rejoined");
	p->advice.first = rules_look(ctx, "stonith_admin", "--history", back->node, "--verbose");
	p->since_ms = back->fenced_ms;
}

static bool transitions_was_missed(const struct rule_context *ctx, const char *node)
{
	return ctx->history != NULL && (rules_was_reported(ctx, PROBLEM_NODE_OFFLINE, node) ||
					rules_was_reported(ctx, PROBLEM_NODE_RECOVERING, node));
}

/* Whether holter saw a node rejoin, and has since seen it without any aftermath. */
static bool transitions_has_recovered(const struct rule_context *ctx, const char *node)
{
	if (ctx->history == NULL || transitions_was_missed(ctx, node))
		return false;
	const int64_t came_ms = nodes_came_ms(&ctx->history->nodes, node);
	const int64_t fenced_ms = pcmk_fenced_ms(ctx->pacemaker, node, INT64_MAX);
	return came_ms > fenced_ms && ctx->history->judged_ms - came_ms >= SETTLE_MS;
}

static void transitions_check_node(struct rule_context *ctx, const struct cluster_node *node)
{
	const struct running_transition *t = ctx->work.transition;
	const bool is_trigger = t != NULL && t->trigger.kind == TRIGGER_NODE_JOINED &&
				same_text(t->trigger.node, node->name);
	const int64_t came_ms = trigger_rejoined_ms(&ctx->work, node);
	const int64_t fenced_ms = pcmk_fenced_ms(ctx->pacemaker, node->name, INT64_MAX);
	const struct comeback back = {
		.node = node->name,
		.fenced_ms = fenced_ms >= ctx->status_ms - TRANSITION_MS ? fenced_ms : -1,
		.is_recent = came_ms >= 0 && ctx->status_ms - came_ms <= RECOVERY_MS,
	};
	if (!is_trigger && !back.is_recent)
		return;
	/* Once its incident is over, a resource that restarts there has another reason. */
	const bool is_awaited = rules_is_joining(ctx, node) ||
				(is_trigger && same_text(t->awaited.node, node->name) &&
				 !nodes_is_past_fencing(ctx, node->name));
	if (!is_awaited && transitions_has_recovered(ctx, node->name))
		return;
	/* A node that is merely joining is no problem, unless holter knows that it was gone. */
	if (back.fenced_ms < 0 && !transitions_was_missed(ctx, node->name) &&
	    rules_is_joining(ctx, node))
		return;
	size_t first = 0;
	while (first < ctx->count && !transitions_is_aftermath(ctx, &ctx->items[first], &back))
		first++;
	if (first == ctx->count && !is_trigger && !rules_is_joining(ctx, node))
		return;
	struct problem *p = rules_add(ctx, ENTITY_NODE, node->name);
	if (p == NULL)
		return;
	transitions_describe_comeback(ctx, p, &back);
	for (size_t i = first; i < ctx->count; i++) {
		if (transitions_is_aftermath(ctx, &ctx->items[i], &back))
			hops_attach(ctx, p, ctx->items[i].hop);
	}
}

void rule_node_recovering(struct rule_context *ctx)
{
	if (!ctx->pacemaker_now || ctx->starting || ctx->status_ms < 0)
		return;
	for (size_t i = 0; i < ctx->cluster->node_count; i++) {
		const struct cluster_node *node = &ctx->cluster->nodes[i];
		if (node->pcmk != NULL && !hops_node_has(ctx, i, ANY_NODE_EMPTIED))
			transitions_check_node(ctx, node);
	}
}
