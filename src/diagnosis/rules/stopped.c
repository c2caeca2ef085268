/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds resources that are down and should run. Only the scheduler knows where an instance may run. An instance of a clone
 * or bundle that runs elsewhere is therefore reported on a node only if it has run there before: most clones without an
 * instance on some node have none because somebody wanted it so. Without an operation history every node counts, except in an
 * opt-in cluster (symmetric-cluster=false). */

#include "base/arena.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/path/resource_health.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/dependencies.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/next_step.h"
#include "diagnosis/rules/no_node.h"
#include "diagnosis/rules/resource_facts.h"
#include "diagnosis/rules/service_path.h"
#include "diagnosis/transition/awaited.h"
#include "model/bundle.h"
#include "model/cib.h"
#include "model/pacemaker.h"
#include "model/placement/placement.h"

/* A clone or bundle with a stopped instance. */
struct partial {
	size_t unit;
	size_t leaf; /* the first wanted instance that is stopped */
	size_t running;
	bool has_incomplete_part; /* a replica or group runs only in part */
};

/* An operation is reported after this time, and twice its timeout. Most starts and stops take seconds. */
#define MOVE_MS INT64_C(600000)

static bool stopped_runs(const struct rule_context *ctx, const struct pcmk_resource *r)
{
	return pcmk_is_running(r) && resource_facts_lost_container(ctx, r) == CLUSTER_NONE;
}

static bool stopped_is_incomplete(const struct rule_context *ctx, size_t part)
{
	size_t running = 0;
	size_t leaves = 0;
	size_t end = pcmk_subtree_end(ctx->pacemaker, part);
	for (size_t i = part + 1; i < end; i++) {
		leaves += pcmk_is_leaf(&ctx->pacemaker->resources[i]) != 0;
		running += stopped_runs(ctx, &ctx->pacemaker->resources[i]);
	}
	return running > 0 && running < leaves;
}

static struct partial stopped_inspect_unit(const struct rule_context *ctx, size_t unit, size_t leaf)
{
	struct partial partial = { .unit = unit, .leaf = leaf };
	const size_t end = pcmk_subtree_end(ctx->pacemaker, unit);
	for (size_t i = unit; i < end; i++) {
		const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
		if (r->kind == PCMK_GROUP || r->kind == PCMK_REPLICA)
			partial.has_incomplete_part =
				partial.has_incomplete_part || stopped_is_incomplete(ctx, i);
		partial.running += pcmk_is_leaf(r) && stopped_runs(ctx, r) &&
				   !placement_carries(ctx->cluster, i);
	}
	return partial;
}

/* Whether a resource has failed on a node that may run it: resources that depend on it are then reported there, too. */
static bool stopped_has_failed_on(const struct rule_context *ctx, size_t resource, const char *node)
{
	size_t end = pcmk_subtree_end(ctx->pacemaker, resource);
	for (size_t i = resource; i < end; i++) {
		const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
		if (pcmk_is_leaf(r) && resource_facts_failure(ctx, r->id, node) != NULL)
			return placement_ban(ctx->cluster, i, node, false) == NULL;
	}
	return false;
}

/* The first node that takes resources and lacks an instance of a unit that runs elsewhere, or CLUSTER_NONE. */
static size_t stopped_missing_on(const struct rule_context *ctx, const struct partial *partial)
{
	const struct cluster *cluster = ctx->cluster;
	bool *homes = arena_array(ctx->scratch, cluster->node_count, sizeof(*homes));
	placement_find_homes(cluster, partial->unit, homes);
	for (size_t n = 0; partial->running > 0 && n < cluster->node_count; n++) {
		const struct cluster_node *node = &cluster->nodes[n];
		size_t needed;
		if (homes[n] && placement_is_open(cluster, node->pcmk, partial->leaf) &&
		    !placement_is_full(cluster, partial->leaf, node) &&
		    (!placement_is_barred(cluster, partial->leaf, node->name, &needed) ||
		     (needed != CLUSTER_NONE && stopped_has_failed_on(ctx, needed, node->name))))
			return n;
	}
	return CLUSTER_NONE;
}

/* A resource is down since its last failure, unless it stopped much later: then it had survived that one. */
static int64_t stopped_since_ms(const struct cluster_resource *r,
				const struct pcmk_failure *failure)
{
	const int64_t failed_ms = failure->last_change.ms;
	return failed_ms >= 0 && r->since_ms > failed_ms + MOVE_MS ? r->since_ms : failed_ms;
}

/* Returns why a resource is down on a node (NULL: anywhere), and sets the next command. */
static const char *stopped_find_reason(struct rule_context *ctx, struct problem *p, size_t i,
				       const struct pcmk_failure *failure, const char *node)
{
	const struct cluster_bar *probe =
		failure == NULL ? placement_refusal(ctx->cluster, i, node) : NULL;
	const char *id = resource_facts_base(ctx, ctx->pacemaker->resources[i].id);
	p->advice.first = resource_facts_next_step(ctx, id, failure != NULL);
	if (failure != NULL)
		p->since_ms = stopped_since_ms(&ctx->cluster->resources[i], failure);
	if (probe == NULL)
		return resource_facts_failure_reason(ctx, failure);
	/* Pacemaker probes again after a refresh. */
	p->advice.first = rules_refresh(ctx, id, node);
	return rules_words(ctx, "probe: ", probe->result);
}

/* Puts what helps before a cleanup, and before a refresh: Pacemaker probes again then, with the same result. */
static void stopped_offer_step(struct rule_context *ctx, struct problem *p, size_t i,
			       const struct pcmk_failure *failure, const char *node)
{
	const struct cluster_bar *probe =
		failure == NULL ? placement_refusal(ctx->cluster, i, node) : NULL;
	struct pcmk_failure refusal = { .task = "probe" };
	if (probe != NULL) {
		refusal.resource = probe->history->resource;
		refusal.node = probe->history->node;
		refusal.key = rules_words(ctx, refusal.resource, "_monitor_0");
		refusal.rc = probe->operation->rc;
		refusal.last_change = probe->operation->last_change;
		refusal.exit_reason =
			cib_refusal_reason(ctx->cluster->cib, refusal.resource, refusal.node);
		failure = &refusal;
	}
	if (failure != NULL)
		next_step_offer_fix(ctx, p, failure->resource, failure->node, failure);
}

/* The nodes on which a start failed: "node1", "node1 and node2", "3 nodes", "any node"; NULL: no start failed. */
static const char *stopped_start_failed_on(struct rule_context *ctx, struct problem *p,
					   const struct pcmk_failure *failure)
{
	/* The status may lack this node, such as one inside a bundle. */
	const char *nodes[2] = { failure == NULL ? NULL : failure->node };
	size_t count = 0;
	bool everywhere = true;
	if (failure == NULL || !same_text(failure->task, "start"))
		return NULL;
	for (size_t n = 0; n < ctx->cluster->node_count; n++) {
		const struct cluster_node *node = &ctx->cluster->nodes[n];
		const struct pcmk_failure *f =
			resource_facts_failure(ctx, failure->resource, node->name);
		bool failed = f != NULL && same_text(f->task, "start");
		everywhere = everywhere && (failed || !pacemaker_node_is_member(node->pcmk));
		if (failed && count < ARRAY_SIZE(nodes))
			nodes[count] = node->name;
		if (failed)
			rules_concern(ctx, p, ENTITY_NODE, node->name);
		count += failed;
	}
	if (count > ARRAY_SIZE(nodes))
		return everywhere ? "any node" : rules_text(ctx, "%zu nodes", count);
	if (count == 2)
		return rules_text(ctx, "%s and %s", nodes[0], nodes[1]);
	const char *host = bundle_host(ctx->cluster, nodes[0]);
	if (host != nodes[0])
		p->node = host;
	return host;
}

/* Describes a resource that is down everywhere. After a failed start it cannot start, for the reason that the agent gave. */
static struct statement stopped_describe_down(struct rule_context *ctx, struct problem *p,
					      const char *id, const struct pcmk_failure *failure,
					      const char *why)
{
	struct statement statement = {
		.name = id, .verb = VERB_IS, .state = "down", .is_down = true, .reason = why
	};
	const char *nodes = stopped_start_failed_on(ctx, p, failure);
	if (nodes == NULL)
		return statement;
	statement.verb = VERB_CANNOT;
	statement.state = "start";
	statement.location = nodes;
	statement.reason = resource_facts_exit_reason(failure);
	if (statement.reason == NULL)
		statement.reason =
			rules_words(ctx, pcmk_failure_result(failure), ", no exit reason");
	else if (same_text(statement.reason, "failed")) /* systemd's state of the unit */
		statement.reason = resource_facts_failure_reason(ctx, failure);
	return statement;
}

/* Fencing may take minutes, and the node's resources are down before it completes. */
#define FENCING_MS INT64_C(600000)
/* A resource that goes down later than this after the fencing has another cause. */
#define RECOVERY_MS INT64_C(60000)

/* Relates a resource to the node that was fenced when it went down. */
static void stopped_relate_fenced(struct rule_context *ctx, const struct problem *p)
{
	int64_t since_ms = rules_since_ms(ctx, ctx->rule->id, p->subject);
	for (size_t n = 0; since_ms >= 0 && n < ctx->cluster->node_count; n++) {
		const struct pcmk_fencing *f =
			!hops_node_has(ctx, n, ANY_NODE_LOSS)
				? NULL
				: pcmk_last_fenced(ctx->pacemaker, ctx->cluster->nodes[n].name);
		if (f != NULL && f->completed.ms >= 0 && since_ms > f->completed.ms - FENCING_MS &&
		    since_ms < f->completed.ms + RECOVERY_MS)
			path_relate(ctx->path, p->hop, NEEDS, hops_node(ctx, n));
	}
}

static void stopped_relate(struct rule_context *ctx, struct problem *p, bool failed)
{
	hops_relate(ctx, p->hop, NEEDS, HOP_QUORUM, "");
	/* Pacemaker recovers nothing before the node is fenced. */
	if (failed)
		return;
	hops_relate(ctx, p->hop, NEEDS, HOP_FENCING, "");
	stopped_relate_fenced(ctx, p);
}

/* Pacemaker starts the resource as soon as `needed` is ready: nobody has to act. */
static void stopped_describe_wait(struct rule_context *ctx, struct problem *p, size_t needed)
{
	p->statement.why = no_node_follows_text(ctx, needed);
	rules_concern(ctx, p, ENTITY_RESOURCE, ctx->pacemaker->resources[needed].id);
	p->under_way = true;
	p->advice.first = NULL;
}

/* Group members start in order and stop in reverse: one that is down delays those after it, and one
 * that does not stop those before it. */
static void stopped_relate_group(struct rule_context *ctx, const struct problem *p, size_t i)
{
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	const char *group = all[i].parent < 0 ? NULL : all[all[i].parent].id;
	const size_t first = hops_on(ctx, HOP_RESOURCE, group, ANY_RESOURCE_DOWN);
	if (first == PROBLEM_NO_CAUSE)
		return;
	const size_t member = cluster_resource_first(ctx->cluster, ctx->items[first].subject);
	if (member == CLUSTER_NONE || member < i || pcmk_is_running(&all[member]))
		hops_relate(ctx, p->hop, IN_GROUP, HOP_RESOURCE, group);
}

/* The recent failure of a member of a leaf's group, or NULL. Pacemaker then restarts the others, and that is no move. */
static const struct pcmk_failure *stopped_find_recovered(const struct rule_context *ctx,
							 size_t leaf)
{
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	const int32_t group = all[leaf].parent;
	if (group < 0 || ctx->pacemaker->failure_count == 0 || ctx->status_ms < 0)
		return NULL;
	const size_t end = pcmk_subtree_end(ctx->pacemaker, (size_t)group);
	for (size_t i = (size_t)group + 1; i < end; i++) {
		const struct pcmk_failure *failure = resource_facts_failure(ctx, all[i].id, NULL);
		if (failure != NULL && failure->last_change.ms >= ctx->status_ms - RECOVERY_MS)
			return failure;
	}
	return NULL;
}

static void stopped_add(struct rule_context *ctx, size_t i)
{
	const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
	if (dependencies_add_waiting(ctx, i, i, NULL))
		return;
	const struct pcmk_failure *failure = resource_facts_failure(ctx, r->id, NULL);
	struct no_node_reasons nowhere;
	size_t needed = failure == NULL ? no_node_follows(ctx, i) : CLUSTER_NONE;
	bool has_no_node =
		needed == CLUSTER_NONE && no_node_can_take(ctx, i, PLACEMENT_RUNNING, &nowhere);
	if (!has_no_node && stopped_find_recovered(ctx, i) == NULL &&
	    !interrupted_is_vip_lost(ctx, i) &&
	    resource_facts_may_be_moving(ctx, resource_facts_id(r), failure))
		return;
	struct problem *p = rules_add(ctx, ENTITY_RESOURCE, resource_facts_id(r));
	if (p == NULL)
		return;
	resource_facts_grade_fence_device(p, r);
	const char *why = stopped_find_reason(ctx, p, i, failure, NULL);
	p->statement = stopped_describe_down(ctx, p, resource_facts_id(r), failure, why);
	stopped_offer_step(ctx, p, i, failure, NULL);
	p->evidence = rules_text(ctx, "pacemaker: %s role=Stopped", resource_facts_id(r));
	if (needed != CLUSTER_NONE)
		stopped_describe_wait(ctx, p, needed);
	else if (!has_no_node)
		no_node_explain_circle(ctx, p, i);
	/* A fence device is usually banned from the node that it fences. */
	else if (failure == NULL || nowhere.ban == NULL || !pacemaker_is_fence_device(r))
		no_node_explain(ctx, p, i, &nowhere, failure != NULL);
	service_path_grade_resource(ctx, p, i);
	stopped_relate_group(ctx, p, i);
	/* The connection of a guest or remote node has the node's name. */
	path_relate(ctx->path, p->hop, CONNECTS, hops_lookup(ctx, HOP_NODE, r->id));
	stopped_relate(ctx, p, failure != NULL);
	if (needed != CLUSTER_NONE)
		hops_relate(ctx, p->hop, NEEDS, HOP_RESOURCE, resource_facts_unit_id(ctx, needed));
	hops_attach_resource(ctx, p, i);
}

/* The leaf that explains why a clone or bundle is down on a node (NULL: anywhere). In a cloned group, another member may
 * have failed than the first stopped one. */
static size_t stopped_find_failed(const struct rule_context *ctx, const struct partial *partial,
				  const char *node)
{
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	size_t end = pcmk_subtree_end(ctx->pacemaker, partial->unit);
	if (resource_facts_failure(ctx, all[partial->leaf].id, node) != NULL)
		return partial->leaf;
	for (size_t i = partial->unit; i < end; i++) {
		const struct pcmk_failure *failure =
			pcmk_is_leaf(&all[i]) && all[i].role == PCMK_ROLE_STOPPED
				? resource_facts_failure(ctx, all[i].id, node)
				: NULL;
		if (failure != NULL &&
		    ctx->resources.failure_old[failure - ctx->pacemaker->failures] == 0)
			return i;
	}
	return partial->leaf;
}

/* Pacemaker starts the instances of a clone one by one. Returns the one that is starting, or CLUSTER_NONE. */
static size_t stopped_find_starting(const struct rule_context *ctx, size_t unit)
{
	const size_t end = pcmk_subtree_end(ctx->pacemaker, unit);
	for (size_t i = unit; i < end; i++) {
		if (pcmk_is_leaf(&ctx->pacemaker->resources[i]) &&
		    ctx->pacemaker->resources[i].role == PCMK_ROLE_STARTING)
			return i;
	}
	return CLUSTER_NONE;
}

/* Why a member of a group stays down where the others run, and the command that shows more; else NULL. */
static const char *stopped_find_hold(struct rule_context *ctx, struct problem *p, size_t leaf)
{
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	for (size_t i = resource_facts_first_member(ctx, leaf); i < leaf; i++) {
		size_t n = map_get(&ctx->cluster->names, pacemaker_first_node(&all[i]));
		if (!pcmk_is_running(&all[i]) || n == MAP_NONE)
			continue;
		const char *held = no_node_explain_held(ctx, p, leaf, n);
		if (held != NULL)
			return held;
	}
	return NULL;
}

/* The other replicas serve while one is missing, or starts or stops in its several steps. */
static void stopped_describe_replica(struct rule_context *ctx, struct problem *p,
				     const struct partial *partial, bool has_failed)
{
	struct replica replica;
	if (!bundle_replica(ctx->pacemaker, partial->leaf, &replica))
		return;
	if (partial->has_incomplete_part && replica.host != NULL) {
		p->statement.why = rules_words(ctx, resource_facts_base(ctx, replica.name),
					       " is down on ", replica.host);
		rules_concern(ctx, p, ENTITY_NODE, replica.host);
		hops_relate(ctx, p->hop, PLACED_ON, HOP_NODE, replica.host);
	}
	if (!has_failed)
		grade_note(p, partial->has_incomplete_part ? GRADE_IN_TRANSITION : GRADE_SERVED);
	else if (resource_facts_other_replica_serves(ctx, partial->leaf))
		grade_note(p, GRADE_SERVED);
}

/* Describes a unit that runs elsewhere, and lacks an instance on node `n` or a part of one. `reason`: the failure there, or
 * NULL. */
static void stopped_describe_missing(struct rule_context *ctx, struct problem *p,
				     const struct partial *partial, size_t n, const char *reason)
{
	p->still_runs = true;
	if (partial->has_incomplete_part) {
		const struct pcmk_resource *leaf = &ctx->pacemaker->resources[partial->leaf];
		rules_concern(ctx, p, ENTITY_RESOURCE, leaf->id);
		const char *hold = reason == NULL ? stopped_find_hold(ctx, p, partial->leaf) : NULL;
		p->statement = (struct statement){
			.name = p->subject,
			.verb = VERB_IS,
			.state = "only partly running",
			.reason = reason,
			.why = rules_words(ctx, resource_facts_id(leaf),
					   " is down on at least one node",
					   arena_prefixed(ctx->scratch, ": ", hold))
		};
		return;
	}
	const char *held = reason == NULL ? no_node_explain_held(ctx, p, partial->leaf, n) : NULL;
	size_t starting = reason == NULL && held == NULL ? stopped_find_starting(ctx, partial->unit)
							 : CLUSTER_NONE;
	p->node = ctx->cluster->nodes[n].name;
	p->statement = (struct statement){ .name = p->subject,
					   .verb = VERB_IS,
					   .state = "down",
					   .is_down = true,
					   .location = p->node,
					   .reason = reason,
					   .why = text_or(held, "it should be running there"),
					   .whys = text_or(held, "they should be running there") };
	if (starting != CLUSTER_NONE) {
		p->statement.whys = NULL;
		stopped_describe_wait(ctx, p, starting);
	} else if (reason == NULL && held == NULL &&
		   pacemaker_omits(ctx->pacemaker, PCMK_OMITS_BANS)) {
		grade_note(p, GRADE_UNCONFIRMED);
		p->statement.state = "stopped";
		p->statement.is_down = false;
		p->statement.why = p->statement.whys =
			"the status does not show whether this is intended";
	}
}

static void stopped_add_unit(struct rule_context *ctx, const struct partial *partial, size_t n)
{
	const struct pcmk_resource *unit = &ctx->pacemaker->resources[partial->unit];
	const struct pcmk_resource *leaf = &ctx->pacemaker->resources[partial->leaf];
	/* Name the node only if the unit runs elsewhere. */
	const char *node =
		n == CLUSTER_NONE || partial->running == 0 || partial->has_incomplete_part
			? NULL
			: ctx->cluster->nodes[n].name;
	/* Unmanaged instances keep running while the others wait. */
	bool may_wait =
		partial->running == 0 ||
		(node != NULL && dependencies_waits_for(ctx, partial->leaf) != PROBLEM_NO_CAUSE);
	if (may_wait && dependencies_add_waiting(ctx, partial->leaf, partial->unit, node))
		return;
	size_t failed = stopped_find_failed(ctx, partial, node);
	const struct pcmk_failure *failure =
		resource_facts_failure(ctx, ctx->pacemaker->resources[failed].id, node);
	struct no_node_reasons nowhere;
	bool has_no_node = partial->running == 0 &&
			   no_node_can_take(ctx, partial->leaf, PLACEMENT_RUNNING, &nowhere);
	if (!has_no_node && resource_facts_may_be_moving(ctx, resource_facts_id(unit), failure))
		return;
	struct problem *p = rules_add(ctx, ENTITY_RESOURCE, resource_facts_id(unit));
	if (p == NULL)
		return;
	const char *why = stopped_find_reason(ctx, p, failed, failure, node);
	if (partial->running == 0)
		p->statement = stopped_describe_down(ctx, p, resource_facts_id(unit), failure, why);
	else
		stopped_describe_missing(ctx, p, partial, n, why);
	if (partial->running > 0)
		stopped_describe_replica(ctx, p, partial, why != NULL);
	stopped_offer_step(ctx, p, failed, failure, node);
	p->evidence = rules_text(ctx, "pacemaker: %s in %s role=Stopped", resource_facts_id(leaf),
				 resource_facts_id(unit));
	if (has_no_node)
		no_node_explain(ctx, p, partial->leaf, &nowhere, failure != NULL);
	else if (partial->running == 0)
		no_node_explain_circle(ctx, p, partial->leaf);
	else
		service_path_grade_resource(ctx, p, partial->leaf);
	stopped_relate(ctx, p, failure != NULL);
	hops_attach_resource(ctx, p, partial->leaf);
	hops_attach_resource(ctx, p, failed);
}

/* The operation in progress, by role. */
static const struct {
	const char *task;
	const char *noun;
} moves[PCMK_ROLE_COUNT] = {
	[PCMK_ROLE_STARTING] = { "start", "start" },
	[PCMK_ROLE_STOPPING] = { "stop", "stop" },
	[PCMK_ROLE_PROMOTING] = { "promote", "promotion" },
	[PCMK_ROLE_DEMOTING] = { "demote", "demotion" },
	[PCMK_ROLE_MIGRATING] = { "migrate_to", "migration" },
};

/* Reports an operation that hangs, or whose end was not recorded. False: it has only begun, or its start is not known. */
static bool stopped_add_lasting(struct rule_context *ctx, size_t i)
{
	const struct cluster_resource *r = &ctx->cluster->resources[i];
	const char *noun = moves[r->pcmk->role].noun;
	int64_t lasts_ms =
		r->since_ms < 0 || ctx->status_ms < 0 ? -1 : ctx->status_ms - r->since_ms;
	if (noun == NULL || lasts_ms <= MOVE_MS ||
	    lasts_ms / 2 <=
		    awaited_timeout_ms(ctx->cluster->cib, r->cib, moves[r->pcmk->role].task))
		return false;
	struct problem *p = rules_add(ctx, ENTITY_RESOURCE, resource_facts_unit_id(ctx, i));
	if (p == NULL)
		return true;
	p->node = pacemaker_first_node(r->pcmk);
	p->statement = (struct statement){
		.name = rules_words(ctx, "the ", noun, " of ", p->subject),
		.verb = VERB_HAS,
		.state = rules_words(ctx, "been pending for ", CLOCK_DURATION(lasts_ms)),
		.location = p->node,
	};
	p->evidence = rules_text(ctx, "pacemaker: a %s of %s is pending", moves[r->pcmk->role].task,
				 resource_facts_id(r->pcmk));
	p->advice.first = rules_look(ctx, "crm_resource", "--why", "-r",
				     resource_facts_base(ctx, r->pcmk->id));
	p->still_runs = r->pcmk->node_count > 0;
	p->since_ms = r->since_ms;
	hops_attach_resource(ctx, p, i);
	return true;
}

/* Reports the start of a resource that was reported down, or that others wait for: it may
 * fail. */
static void stopped_add_starting(struct rule_context *ctx, size_t i)
{
	const char *id = resource_facts_unit_id(ctx, i);
	const struct unit_work *work = work_unfinished(&ctx->work, id);
	if ((work == NULL || !work->is_awaited) && !rules_was_reported(ctx, ctx->rule->id, id))
		return;
	struct problem *p = rules_add(ctx, ENTITY_RESOURCE, id);
	if (p == NULL)
		return;
	p->statement = (struct statement){ .name = id,
					   .verb = VERB_WAS,
					   .state = "down and is starting",
					   .states = "down and are starting",
					   .past = "down" };
	p->was_lost = true;
	p->under_way = true;
	const size_t unit = pcmk_unit(ctx->pacemaker, i);
	const bool is_served = resource_health_of(ctx->cluster, unit).promoted > 0 ||
			       resource_facts_other_replica_serves(ctx, i);
	const bool has_peer = resource_health_of_peers(ctx->cluster, i).serves;
	if (is_served)
		grade_note(p, GRADE_SERVED);
	else if (has_peer)
		service_path_grade_resource(ctx, p, i);
	if (is_served || has_peer) {
		p->node = pacemaker_first_node(&ctx->pacemaker->resources[i]);
		p->statement.location = p->node;
		p->still_runs = true;
	}
	p->evidence = rules_text(ctx, "pacemaker: %s role=Starting",
				 resource_facts_id(&ctx->pacemaker->resources[i]));
	stopped_relate_fenced(ctx, p);
	hops_attach_resource(ctx, p, i);
}

/* Whether the whole unit of a leaf was on lost nodes, and should run. */
static bool stopped_is_lost_whole(const struct rule_context *ctx, size_t leaf)
{
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	size_t unit = pcmk_unit(ctx->pacemaker, leaf);
	if (pacemaker_is_fence_device(&all[leaf]) || all[leaf].failed == TRI_TRUE ||
	    resource_facts_is_connection(ctx, resource_facts_id(&all[unit])) ||
	    pcmk_is_kept_stopped(ctx->pacemaker, leaf))
		return false;
	const size_t end = pcmk_subtree_end(ctx->pacemaker, unit);
	for (size_t i = unit; i < end; i++) {
		if (pcmk_is_leaf(&all[i]) && pcmk_is_running(&all[i]) &&
		    !resource_facts_is_lost(ctx, &all[i]))
			return false;
	}
	return true;
}

/* Adds the resources of a lost node. */
static void stopped_add_lost(struct rule_context *ctx, size_t n)
{
	const struct cluster_node *node = &ctx->cluster->nodes[n];
	size_t cause = hops_on_node(ctx, n, ANY_NODE_LOSS);
	for (size_t k = 0; resource_facts_is_lost_node(ctx, n) && k < node->instances; k++) {
		size_t i = ctx->cluster->placed[node->first_placed + k];
		const char *id = resource_facts_unit_id(ctx, i);
		struct problem *p =
			stopped_is_lost_whole(ctx, i) ? rules_add(ctx, ENTITY_RESOURCE, id) : NULL;
		if (p == NULL)
			continue;
		p->statement =
			(struct statement){ .name = id,
					    .verb = VERB_WAS,
					    .state = rules_words(ctx, "lost with ", node->name) };
		p->evidence = rules_text(ctx, "pacemaker: %s is on %s, which is %s", id, node->name,
					 node->pcmk->unclean == TRI_TRUE ? "unclean" : "offline");
		p->was_lost = true;
		rules_concern(ctx, p, ENTITY_NODE, node->name);
		p->advice.first = ctx->items[cause].advice.first;
		path_relate(ctx->path, p->hop, PLACED_ON, hops_node(ctx, n));
		hops_attach_resource(ctx, p, i);
	}
}

static void stopped_explain_turn(struct rule_context *ctx, struct problem *p)
{
	const struct unit_work *unit = waiting_unit(ctx, p);
	if (unit == NULL || p->under_way || problem_has_fact(p, GRADE_IN_TRANSITION))
		return;
	p->statement.reason = p->statement.whys = NULL;
	p->statement.why = "waiting for Pacemaker";
	if (unit->behind != NULL)
		stopped_describe_wait(ctx, p, (size_t)(unit->behind - ctx->pacemaker->resources));
}

void rule_resource_stopped(struct rule_context *ctx)
{
	if (ctx->pacemaker == NULL || ctx->starting || rules_has(ctx, PROBLEM_STOP_ALL_RESOURCES))
		return;
	dependencies_prepare_waiting(ctx);
	kept_stopped_find_left_down(ctx);
	for (size_t n = 0; n < ctx->cluster->node_count && !cluster_lacks_quorum(ctx->cluster);
	     n++) {
		if (hops_node_has(ctx, n, ANY_NODE_LOSS))
			stopped_add_lost(ctx, n);
	}
	if (rules_has(ctx, PROBLEM_MAINTENANCE_MODE))
		return;
	const size_t from = ctx->count;
	size_t done = 0; /* resources below this index are checked */
	for (size_t k = 0; k < ctx->resources.abnormal_count; k++) {
		size_t i = ctx->resources.abnormal[k];
		size_t unit = pcmk_unit(ctx->pacemaker, i);
		if (i < done || !resource_facts_is_wanted(ctx, i))
			continue;
		if (unit == i) {
			stopped_add(ctx, i);
			continue;
		}
		const struct partial partial = stopped_inspect_unit(ctx, unit, i);
		size_t node = stopped_missing_on(ctx, &partial);
		if (node != CLUSTER_NONE || partial.running == 0 || partial.has_incomplete_part)
			stopped_add_unit(ctx, &partial, node);
		done = pcmk_subtree_end(ctx->pacemaker, unit);
	}
	for (size_t i = from; i < ctx->count; i++)
		stopped_explain_turn(ctx, &ctx->items[i]);
	for (size_t k = 0; k < ctx->resources.abnormal_count; k++) {
		if (!stopped_add_lasting(ctx, ctx->resources.abnormal[k]) &&
		    ctx->pacemaker->resources[ctx->resources.abnormal[k]].role ==
			    PCMK_ROLE_STARTING)
			stopped_add_starting(ctx, ctx->resources.abnormal[k]);
	}
	size_t added = ctx->count;
	interrupted_report(ctx);
	for (; added < ctx->count; added++)
		stopped_relate(ctx, &ctx->items[added], false);
}
