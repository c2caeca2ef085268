/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Explains an offline guest, bundle or remote node by the state of its container or connection. */

#include "diagnosis/rules/guests.h"

#include "base/same.h"
#include "base/text.h"
#include "diagnosis/rules/causality.h"
#include "diagnosis/rules/resource_facts.h"
#include "model/bundle.h"
#include "model/placement/placement.h"

size_t guests_carrier(const struct rule_context *ctx, size_t i)
{
	return pacemaker_node_is_inner(ctx->cluster->nodes[i].pcmk)
		       ? ctx->resources.node_container[i]
		       : ctx->resources.node_connection[i];
}

static const struct remedy_step *guests_why_step(struct rule_context *ctx, size_t resource)
{
	if (resource == CLUSTER_NONE)
		return NULL;
	const char *id = ctx->pacemaker->resources[resource].id;
	return resource_facts_next_step(ctx, id, resource_facts_failure(ctx, id, NULL) != NULL);
}

/* Names a bundle's guest by its workload and host. False for any other node. */
static bool guests_name_replica(struct rule_context *ctx, struct problem *p)
{
	struct replica replica;
	if (!bundle_replica_of_node(ctx->cluster, p->subject, &replica))
		return false;
	p->statement.kind = NULL;
	p->statement.name = resource_facts_base(ctx, replica.name);
	p->statement.location = p->node = text_or(p->node, replica.host);
	if (p->node == NULL)
		p->statement.name =
			rules_text(ctx, "%s replica %d", p->statement.name, replica.number);
	return true;
}

void guests_describe_unclean(struct rule_context *ctx, struct problem *p, size_t i)
{
	p->statement =
		(struct statement){ .kind = "guest",
				    .name = p->subject,
				    .verb = VERB_IS,
				    .state = "UNCLEAN",
				    .why = "waiting for Pacemaker to recover its container",
				    .whys = "waiting for Pacemaker to recover their containers" };
	guests_name_replica(ctx, p);
	p->advice.first = guests_why_step(ctx, ctx->resources.node_container[i]);
}

/* Describes a remote node that Pacemaker still lists after its resource was removed. */
static void guests_describe_trace(struct rule_context *ctx, struct problem *p,
				  const struct cluster_node *node)
{
	grade_note(p, GRADE_PLANNED);
	p->has_no_effect = true;
	p->statement = (struct statement){ .kind = "remote node",
					   .name = node->name,
					   .verb = VERB_IS,
					   .state = "orphaned",
					   .why = "its connection resource no longer exists",
					   .whys = "their connection resources no longer exist" };
	p->advice.first = rules_run(ctx, REMEDY_RISK_DATA, NULL, "crm_node", "--force", "--remove",
				    node->name);
}

/* Explains why the cluster cannot reach a remote node. The user fixes the node first, then cleans up the failure. */
static void guests_explain_connection(struct rule_context *ctx, struct problem *p, const char *node,
				      size_t connection)
{
	const struct pcmk_failure *failure =
		resource_facts_failure(ctx, ctx->pacemaker->resources[connection].id, NULL);
	const struct remedy_step *look =
		rules_look_on(ctx, node, "systemctl", "status", "pacemaker_remote");
	p->statement.reason = resource_facts_failure_reason(ctx, failure);
	if (failure != NULL && look != NULL)
		rules_put_first(ctx, p, look, "once the cause is fixed");
}

/* The bundle's own problem tells whether anything is down. Without a failure, Pacemaker is starting
 * or stopping the replica. */
static void guests_explain_container(struct rule_context *ctx, struct problem *p, size_t container)
{
	const char *id = resource_facts_id(&ctx->pacemaker->resources[container]);
	if (!guests_name_replica(ctx, p))
		p->statement.why = rules_words(ctx, "its container is ", id);
	else if (resource_facts_failure(ctx, p->subject, NULL) == NULL &&
		 resource_facts_failure(ctx, id, NULL) == NULL)
		grade_note(p, GRADE_IN_TRANSITION);
	else if (resource_facts_other_replica_serves(ctx, container))
		grade_note(p, GRADE_SERVED);
}

bool guests_is_missed(struct rule_context *ctx, size_t i)
{
	const struct cluster_node *node = &ctx->cluster->nodes[i];
	const size_t resource = guests_carrier(ctx, i);
	if (resource == CLUSTER_NONE)
		return true;
	if (pcmk_is_kept_stopped(ctx->pacemaker, resource))
		return !pacemaker_node_is_inner(node->pcmk);
	if (pacemaker_node_is_inner(node->pcmk))
		return !resource_facts_is_unseen_replica(ctx, resource);
	/* Pacemaker may be moving or re-probing its connection. */
	return !resource_facts_may_be_moving(ctx, node->name,
					     resource_facts_failure(ctx, node->name, NULL));
}

void guests_describe_offline(struct rule_context *ctx, struct problem *p, size_t i)
{
	const struct cluster_node *node = &ctx->cluster->nodes[i];
	size_t resource = guests_carrier(ctx, i);
	if (rules_is_trace(ctx, i)) {
		guests_describe_trace(ctx, p, node);
		return;
	}
	bool on_purpose =
		resource != CLUSTER_NONE && pcmk_is_kept_stopped(ctx->pacemaker, resource);
	bool clean = resource == CLUSTER_NONE && node->pcmk->expected_up == TRI_FALSE;
	if (on_purpose || clean || rules_has(ctx, PROBLEM_MAINTENANCE_MODE))
		grade_note(p, GRADE_PLANNED);
	p->statement =
		(struct statement){ .kind = pacemaker_node_is_inner(node->pcmk) ? "guest"
										: "remote node",
				    .name = node->name,
				    .verb = VERB_IS,
				    .state = "offline" };
	if (on_purpose)
		p->statement.why = "its connection is disabled";
	else if (resource != CLUSTER_NONE && pacemaker_node_is_inner(node->pcmk))
		guests_explain_container(ctx, p, resource);
	if (resource != CLUSTER_NONE)
		rules_concern(ctx, p, ENTITY_RESOURCE, ctx->pacemaker->resources[resource].id);
	p->advice.first = guests_why_step(ctx, resource);
	if (!pacemaker_node_is_inner(node->pcmk) && !on_purpose && resource != CLUSTER_NONE)
		guests_explain_connection(ctx, p, node->name, resource);
}

/* The nodes that could host a bundle's stopped container. */
struct replica_hosts {
	size_t taken; /* by other replicas */
	size_t vacant;
	const char *last_vacant;
	bool is_any_open; /* a vacant one is neither lost nor in standby */
	size_t gravest; /* of the problems that have emptied the vacant ones */
};

static struct replica_hosts guests_find_hosts(const struct rule_context *ctx, size_t container)
{
	const size_t unit = pcmk_unit(ctx->pacemaker, container);
	struct replica_hosts hosts = { .gravest = PROBLEM_NO_CAUSE };
	size_t needed;
	for (size_t n = 0; n < ctx->cluster->node_count; n++) {
		const struct cluster_node *node = &ctx->cluster->nodes[n];
		if (!pacemaker_node_is_member(node->pcmk) ||
		    placement_is_barred(ctx->cluster, container, node->name, &needed) ||
		    placement_judge_after(ctx->cluster, container, n, PLACEMENT_RUNNING,
					  PLACEMENT_NOT_LEADING)
				    .reason == PLACEMENT_NOT_LET)
			continue;
		if (placement_role(ctx->cluster, unit, node->name) != PCMK_ROLE_STOPPED) {
			hosts.taken++;
			continue;
		}
		const size_t cause = hops_on_node(ctx, n, ANY_NODE_EMPTIED);
		hosts.vacant++;
		hosts.last_vacant = node->name;
		if (cause == PROBLEM_NO_CAUSE)
			hosts.is_any_open = true;
		else if (hosts.gravest == PROBLEM_NO_CAUSE ||
			 ctx->items[cause].severity > ctx->items[hosts.gravest].severity)
			hosts.gravest = cause;
	}
	return hosts;
}

/* A guest without a host is no graver than the problem that took the host away. */
static void guests_explain_by_host(struct rule_context *ctx, struct problem *p, size_t container)
{
	const struct pcmk_resource *r = &ctx->pacemaker->resources[container];
	if (r->node_count > 0)
		return;
	const struct replica_hosts hosts = guests_find_hosts(ctx, container);
	if (hosts.vacant == 1) {
		p->node = hosts.last_vacant;
		guests_name_replica(ctx, p);
		hops_relate(ctx, p->hop, RECOVERS_WITH, HOP_NODE, p->node);
	}
	if (hosts.is_any_open || causality_predict(ctx, p) != PROBLEM_NO_CAUSE ||
	    resource_facts_failure(ctx, r->id, NULL) != NULL)
		return;
	if (hosts.vacant > 0) {
		path_relate(ctx->path, p->hop, PLACED_ON, ctx->items[hosts.gravest].hop);
	} else if (hosts.taken > 0) {
		grade_note(p, GRADE_SERVED);
		p->statement.why = "no node is left for another replica";
		p->statement.whys = "no node is left for more replicas";
	}
}

/* A remote node is unreachable while its connection is down: takes the reason from there. */
static void guests_explain_by_connection(struct rule_context *ctx, struct problem *p,
					 const char *connection)
{
	size_t stopped = hops_on(ctx, HOP_RESOURCE, connection, ANY_RESOURCE_DOWN);
	if (!rules_has_code(ctx, stopped, PROBLEM_RESOURCE_STOPPED) || p->statement.why != NULL ||
	    p->statement.reason != NULL)
		return;
	const struct problem *why = &ctx->items[stopped];
	p->statement.why = why->statement.why;
	p->statement.whys = why->statement.whys;
	p->advice.first = why->advice.first;
}

/* Whether the container of a guest was started, but Pacemaker found no pacemaker_remote in it. */
static bool guests_does_not_answer(const struct rule_context *ctx, size_t guest, size_t container)
{
	const struct pcmk_failure *f =
		resource_facts_failure(ctx, ctx->cluster->nodes[guest].name, NULL);
	return ctx->cluster->nodes[guest].pcmk->type == PCMK_NODE_GUEST && f != NULL &&
	       ctx->resources.failure_old[f - ctx->pacemaker->failures] == 0 &&
	       same_text(f->task, "start") &&
	       resource_facts_failure(ctx, ctx->pacemaker->resources[container].id, NULL) == NULL;
}

/* Pacemaker stops a container whose guest does not answer: the guest is the cause. */
static void guests_describe_no_answer(struct rule_context *ctx, struct problem *p, size_t guest,
				      size_t container)
{
	const char *name = ctx->cluster->nodes[guest].name;
	const struct pcmk_failure *f = resource_facts_failure(ctx, name, NULL);
	const char *id = resource_facts_id(&ctx->pacemaker->resources[container]);
	p->statement.verb = VERB_IS_NOT;
	p->statement.state = "responding";
	p->statement.why = rules_words(ctx, id, " starts, but its pacemaker_remote is unreachable");
	p->advice.first = rules_log_step(ctx, f->node, NULL, rules_words(ctx, name, "_start_0"));
	p->advice.then =
		rules_after(ctx,
			    rules_words(ctx, "start pacemaker_remote in ", id,
					", open port 3121, compare /etc/pacemaker/authkey"),
			    rules_cleanup(ctx, name, NULL));
	p->since_ms = f->last_change.ms;
	path_relate(ctx->path, hops_get(ctx, HOP_RESOURCE, id), CONNECTS, p->hop);
}

static void guests_relate_carrier(struct rule_context *ctx, size_t i, size_t carrier)
{
	const struct pcmk_resource *r = &ctx->pacemaker->resources[carrier];
	const uint32_t hop = hops_node(ctx, i);
	for (uint32_t n = 0; n < r->node_count; n++)
		hops_relate(ctx, hop, ON_NODE, HOP_NODE, r->nodes[n]);
	hops_relate(ctx, hop, RUNS_IN, HOP_RESOURCE, r->id);
	hops_relate(ctx, hop, RUNS_IN, HOP_RESOURCE, resource_facts_unit_id(ctx, carrier));
	if (r->node_count > 0)
		return;
	hops_relate(ctx, hop, NEEDS, HOP_QUORUM, "");
	hops_relate(ctx, hop, NEEDS, HOP_FENCING, "");
}

void guests_relate(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->cluster->node_count; i++) {
		const size_t carrier = guests_carrier(ctx, i);
		const size_t lost = hops_on_node(ctx, i, ANY_NODE_LOSS);
		if (carrier == CLUSTER_NONE)
			continue;
		if (lost != PROBLEM_NO_CAUSE && guests_does_not_answer(ctx, i, carrier)) {
			guests_describe_no_answer(ctx, &ctx->items[lost], i, carrier);
			continue;
		}
		guests_relate_carrier(ctx, i, carrier);
		const struct pcmk_node *node = ctx->cluster->nodes[i].pcmk;
		if (lost != PROBLEM_NO_CAUSE && node->type == PCMK_NODE_REMOTE)
			guests_explain_by_connection(ctx, &ctx->items[lost], node->name);
		else if (lost != PROBLEM_NO_CAUSE && node->type == PCMK_NODE_BUNDLE)
			guests_explain_by_host(ctx, &ctx->items[lost], carrier);
	}
}
