/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Helpers for the resource rules: a resource's configuration, failures and intended state. */

#include "diagnosis/rules/resource_facts.h"

#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/path/resource_health.h"
#include "model/bundle.h"
#include "model/fencing.h"
#include "model/names.h"
#include "model/pacemaker.h"
#include "model/placement/placement.h"

size_t resource_facts_whole(const struct pacemaker *pacemaker, size_t i,
			    bool (*has)(const struct pcmk_resource *leaf))
{
	const struct pcmk_resource *all = pacemaker->resources;
	size_t whole = i;
	for (int32_t up = all[i].parent; up >= 0; up = all[up].parent) {
		size_t end = pcmk_subtree_end(pacemaker, (size_t)up);
		for (size_t k = (size_t)up + 1; k < end; k++) {
			if (pcmk_is_leaf(&all[k]) && !has(&all[k]))
				return whole;
		}
		/* Users do not know replicas by name. */
		if (all[up].kind != PCMK_REPLICA)
			whole = (size_t)up;
	}
	return whole;
}

const char *resource_facts_id(const struct pcmk_resource *resource)
{
	return text_or(resource->id, "?");
}

const char *resource_facts_unit_id(const struct rule_context *ctx, size_t i)
{
	return resource_facts_id(&ctx->pacemaker->resources[pcmk_unit(ctx->pacemaker, i)]);
}

size_t resource_facts_first_member(const struct rule_context *ctx, size_t i)
{
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	int32_t group = all[i].parent;
	return group >= 0 && all[group].kind == PCMK_GROUP ? (size_t)group + 1 : i;
}

const struct cib_resource *resource_facts_cib(const struct rule_context *ctx, size_t i)
{
	return rules_cib(ctx) == NULL ? NULL : ctx->cluster->resources[i].cib;
}

void resource_facts_grade_fence_device(struct problem *p, const struct pcmk_resource *r)
{
	if (!pacemaker_is_fence_device(r))
		return;
	grade_note(p, GRADE_SERVED);
	p->kind = PROBLEM_RISK;
}

const char *resource_facts_instance(struct rule_context *ctx, size_t i)
{
	const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
	if (pcmk_unit(ctx->pacemaker, i) == i || r->node_count == 0)
		return resource_facts_id(r);
	return arena_printf(ctx->arena, "%s@%s", resource_facts_id(r), r->nodes[0]);
}

struct problem *resource_facts_add_leaf(struct rule_context *ctx, size_t i)
{
	const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
	const struct entity about = {
		.kind = ENTITY_RESOURCE,
		.name = resource_facts_id(r),
		.node = pcmk_unit(ctx->pacemaker, i) == i ? NULL : pacemaker_first_node(r),
	};
	return rules_add_about(ctx, resource_facts_instance(ctx, i), about);
}

static bool resource_facts_is_later(const struct pcmk_failure *a, const struct pcmk_failure *b)
{
	if (a->last_change.ms >= 0 && b->last_change.ms >= 0 &&
	    a->last_change.ms != b->last_change.ms)
		return a->last_change.ms > b->last_change.ms;
	return a->call > b->call;
}

const char *resource_facts_base(const struct rule_context *ctx, const char *id)
{
	if (id == NULL)
		return NULL;
	size_t len = name_base_len(id);
	return id[len] == '\0' ? id : arena_strndup(ctx->scratch, id, len);
}

const struct pcmk_failure *resource_facts_failure(const struct rule_context *ctx,
						  const char *resource, const char *node)
{
	const struct pcmk_failure *latest = NULL;
	for (size_t i = map_get(&ctx->resources.failures, resource_facts_base(ctx, resource));
	     i != MAP_NONE; i = ctx->resources.failure_next[i]) {
		const struct pcmk_failure *f = &ctx->pacemaker->failures[i];
		if (!same_or_any(node, f->node))
			continue;
		if (latest == NULL || resource_facts_is_later(f, latest))
			latest = f;
	}
	return latest;
}

bool resource_facts_is_connection(const struct rule_context *ctx, const char *id)
{
	size_t node = map_get(&ctx->cluster->names, id);
	return node != MAP_NONE && (ctx->resources.node_container[node] != CLUSTER_NONE ||
				    ctx->resources.node_connection[node] != CLUSTER_NONE);
}

bool resource_facts_is_lost_node(const struct rule_context *ctx, size_t n)
{
	const struct pcmk_node *node = ctx->cluster->nodes[n].pcmk;
	size_t container = ctx->resources.node_container[n];
	if (node == NULL || node->online == TRI_TRUE)
		return false;
	return node->unclean == TRI_TRUE ||
	       (container != CLUSTER_NONE && node->online == TRI_FALSE &&
		ctx->pacemaker->resources[container].role == PCMK_ROLE_STOPPED &&
		!pcmk_is_running(&ctx->pacemaker->resources[container]));
}

bool resource_facts_is_lost(const struct rule_context *ctx, const struct pcmk_resource *r)
{
	size_t at = r->node_count != 1 ? MAP_NONE : map_get(&ctx->cluster->names, r->nodes[0]);
	return at != MAP_NONE && resource_facts_is_lost_node(ctx, at);
}

size_t resource_facts_lost_container(const struct rule_context *ctx, const struct pcmk_resource *r)
{
	return resource_facts_is_lost(ctx, r)
		       ? ctx->resources.node_container[map_get(&ctx->cluster->names, r->nodes[0])]
		       : CLUSTER_NONE;
}

const char *resource_facts_expiry_text(struct rule_context *ctx, const struct cib_resource *r,
				       const struct pcmk_failure *failure, int64_t failed_ms)
{
	int64_t timeout_ms = cib_failure_timeout_ms(r);
	if (timeout_ms < 0 || failed_ms == CLOCK_UNKNOWN ||
	    /* With on-fail=block no failure expires. */
	    fencing_is_on_fail(r, failure, "block"))
		return NULL;
	int64_t left_ms = failed_ms + timeout_ms - ctx->now_ms;
	if (left_ms <= 0)
		return "the failure expires soon";
	return rules_text(ctx, "the failure expires in %s", CLOCK_DURATION(left_ms));
}

const struct remedy_step *resource_facts_recovery_step(struct rule_context *ctx,
						       const char *resource, const char *node)
{
	if (!ctx->resources.recoveries_known)
		ctx->resources.recoveries = recovery_find(ctx->cluster, ctx->arena);
	ctx->resources.recoveries_known = true;
	const struct recovery *due =
		recovery_for(&ctx->resources.recoveries, resource_facts_base(ctx, resource), node);
	if (due == NULL)
		return NULL;
	/* That job repairs the replication of a server that can start. These are the agents' words. */
	const struct pcmk_failure *failure =
		due->kind == RECOVERY_MYSQL ? resource_facts_failure(ctx, due->resource, due->node)
					    : NULL;
	if (failure != NULL && text_contains(failure->exit_reason, "server failed to start"))
		return NULL;
	/* After a split brain a person chooses the node to recover. */
	return due->kind == RECOVERY_DRBD ? rules_do(ctx, DO_JOB_RECOVER, due->resource)
					  : rules_do(ctx, DO_JOB_RECOVER, due->resource, due->node);
}

const struct remedy_step *resource_facts_next_step(struct rule_context *ctx, const char *resource,
						   bool failed)
{
	return failed ? rules_cleanup(ctx, resource, NULL)
		      : rules_look(ctx, "crm_simulate", "--live-check", "--show-scores");
}

/* The configuration of a resource, with what it inherits: that of its first leaf, unless a bundle has created that. */
static const struct cib_resource *resource_facts_configuration(const struct rule_context *ctx,
							       size_t i)
{
	const struct pacemaker *pacemaker = ctx->pacemaker;
	size_t leaf = i;
	while (!pcmk_is_leaf(&pacemaker->resources[leaf]) &&
	       leaf + 1 < pcmk_subtree_end(pacemaker, i))
		leaf++;
	const struct cib_resource *r = resource_facts_cib(ctx, leaf);
	return r != NULL ? r : resource_facts_cib(ctx, i);
}

bool resource_facts_is_in_maintenance(const struct rule_context *ctx, size_t i)
{
	const struct cib_resource *r = resource_facts_configuration(ctx, i);
	/* The status also reports this for resources on a node in maintenance. */
	return r != NULL ? value_true(cib_value(&r->meta, "maintenance"))
			 : ctx->pacemaker->resources[i].maintenance == TRI_TRUE;
}

bool resource_facts_is_left_multiple(const struct rule_context *ctx, size_t i)
{
	const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
	return r->blocked == TRI_TRUE && r->failed != TRI_TRUE &&
	       cluster_active_count(ctx->cluster, i) > 1;
}

/* The resource on which a meta attribute is set: itself or one around it, else one inside, which crm_resource changes along
 * with it. */
static const char *resource_facts_meta_owner(const struct rule_context *ctx, size_t i,
					     const char *name)
{
	const struct cib_resource *const places[] = { ctx->cluster->resources[i].cib,
						      resource_facts_configuration(ctx, i) };
	for (size_t k = 0; k < ARRAY_SIZE(places) && rules_cib(ctx) != NULL; k++) {
		const struct cib_resource *from =
			places[k] == NULL ? NULL : cib_meta_set_on(rules_cib(ctx), places[k], name);
		if (from != NULL && from->kind != CIB_TEMPLATE)
			return from->id;
	}
	return ctx->pacemaker->resources[i].id;
}

size_t resource_facts_configured(const struct rule_context *ctx, size_t i)
{
	size_t node = map_get(&ctx->cluster->names, ctx->pacemaker->resources[i].id);
	size_t machine = node == MAP_NONE ? CLUSTER_NONE : ctx->resources.node_container[node];
	return machine == CLUSTER_NONE ? i : machine;
}

const struct remedy_step *resource_facts_manage_step(struct rule_context *ctx, size_t i)
{
	i = resource_facts_configured(ctx, i);
	const bool maintenance = resource_facts_is_in_maintenance(ctx, i);
	const char *name = maintenance ? "maintenance" : "is-managed";
	const char *id = resource_facts_meta_owner(ctx, i, name);
	return rules_with_tool(ctx, REMEDY_DO(ctx->arena, DO_MANAGE, id), "crm_resource", "--meta",
			       "-r", id, "-p", name, "-v", maintenance ? "false" : "true");
}

const char *resource_facts_exit_reason(const struct pcmk_failure *failure)
{
	return text_if_empty(failure->exit_reason, NULL);
}

const char *resource_facts_failure_reason(struct rule_context *ctx,
					  const struct pcmk_failure *failure)
{
	if (failure == NULL)
		return NULL;
	const char *reason = resource_facts_exit_reason(failure);
	return rules_words(ctx, text_or(failure->task, "an action"), ": ",
			   pcmk_failure_result(failure),
			   arena_prefixed(ctx->scratch, ", ", reason));
}

static bool resource_facts_is_abnormal(const struct pcmk_resource *r)
{
	return r->failed == TRI_TRUE || r->blocked == TRI_TRUE || r->orphaned == TRI_TRUE ||
	       r->managed == TRI_FALSE || r->role == PCMK_ROLE_STOPPED ||
	       r->role >= PCMK_ROLE_STARTING || r->nodes_running_on > 1 || r->node_count > 1 ||
	       r->target_role != NULL;
}

void resource_facts_prepare_leaves(struct rule_context *ctx)
{
	const struct pacemaker *pacemaker = ctx->pacemaker;
	if (pacemaker == NULL)
		return;
	ctx->resources.abnormal = arena_array(ctx->scratch, pacemaker->resource_count,
					      sizeof(*ctx->resources.abnormal));
	for (size_t i = 0; i < pacemaker->resource_count; i++) {
		const struct pcmk_resource *r = &pacemaker->resources[i];
		ctx->resources.leaf_count += pcmk_is_leaf(r) != 0;
		if (pcmk_is_leaf(r) && resource_facts_is_abnormal(r))
			ctx->resources.abnormal[ctx->resources.abnormal_count++] = (uint32_t)i;
		/* Inside another resource, which only a broken document has, it is a part of that one. */
		if (r->parent >= 0 || !pacemaker_has_instances(r->kind))
			continue;
		ctx->resources.units =
			arena_grow(ctx->scratch, ctx->resources.units, ctx->resources.unit_count,
				   &ctx->resources.unit_cap, sizeof(*ctx->resources.units));
		ctx->resources.units[ctx->resources.unit_count++] = (uint32_t)i;
	}
}

void resource_facts_prepare_remotes(struct rule_context *ctx)
{
	const struct cluster *cluster = ctx->cluster;
	struct map containers = { 0 };
	struct map connections = { 0 };
	ctx->resources.node_container =
		arena_array(ctx->scratch, cluster->node_count, sizeof(size_t));
	ctx->resources.node_connection =
		arena_array(ctx->scratch, cluster->node_count, sizeof(size_t));
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct pcmk_node *node = cluster->nodes[i].pcmk;
		ctx->resources.node_container[i] = CLUSTER_NONE;
		ctx->resources.node_connection[i] = CLUSTER_NONE;
		if (node == NULL)
			continue;
		if (node->container != NULL)
			map_add(&containers, node->container, i);
		if (node->type == PCMK_NODE_REMOTE)
			map_add(&connections, cluster->nodes[i].name, i);
	}
	for (size_t i = 0; containers.used + connections.used > 0 && i < cluster->resource_count;
	     i++) {
		const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
		if (!pcmk_is_leaf(r))
			continue;
		size_t node = map_get(&containers, r->id);
		if (node != MAP_NONE)
			ctx->resources.node_container[node] = i;
		node = map_get(&connections, r->id);
		if (node != MAP_NONE)
			ctx->resources.node_connection[node] = i;
	}
	map_done(&containers);
	map_done(&connections);
}

/* Whether the agent found the resource well: for a promoted one it returns 8. */
static bool resource_facts_is_success(const struct pcmk_operation *op)
{
	return (op->rc == 0 || op->rc == 8) &&
	       text_is_choice("start|monitor|promote|demote|probe|migrate_from", op->task);
}

/* Whether a node's history has a success of the resource after the failure: on the same node by the number of the call;
 * elsewhere by time, and only if the resource runs once. */
static bool resource_facts_has_recovered(const struct pcmk_history *h, const struct pcmk_failure *f,
					 bool once)
{
	bool here = same_text(f->node, h->node);
	if (!here && !once)
		return false;
	for (size_t i = 0; i < h->operation_count; i++) {
		const struct pcmk_operation *op = &h->operations[i];
		if (!resource_facts_is_success(op))
			continue;
		if (here && f->call >= 0 && op->call > f->call)
			return true;
		bool timed = op->last_change.ms >= 0 && f->last_change.ms >= 0;
		if (!here && timed && op->last_change.ms > f->last_change.ms)
			return true;
	}
	return false;
}

/* Whether a failure is older than a success of the same resource. */
static bool resource_facts_is_old(const struct rule_context *ctx, const struct pcmk_failure *f,
				  size_t resource)
{
	size_t unit = pcmk_unit(ctx->pacemaker, resource);
	bool once = unit == resource;
	/* After a failed promotion the agent starts again, but still no instance is promoted. */
	if (same_text(f->task, "promote") &&
	    placement_role(ctx->cluster, unit, NULL) != PCMK_ROLE_PROMOTED)
		return false;
	for (size_t i = cluster_history_first(ctx->cluster, resource); i != CLUSTER_NONE;
	     i = cluster_history_next(ctx->cluster, i)) {
		if (resource_facts_has_recovered(&ctx->pacemaker->history[i], f, once))
			return true;
	}
	return false;
}

static const char *resource_facts_failure_key(struct rule_context *ctx,
					      const struct pcmk_failure *f)
{
	return arena_printf(ctx->scratch, "%s\n%s\n%d\n%lld", text_or(f->key, ""),
			    text_or(f->node, ""), f->call, (long long)f->last_change.ms);
}

/* A history that is older than the failures proves nothing about later ones: the numbers of calls restart with Pacemaker, so
 * that a higher one in the history may be from before the failure. */
static void resource_facts_keep_unknown(struct rule_context *ctx)
{
	const struct pacemaker *then = ctx->pacemaker->history_of;
	struct map known = { 0 };
	if (then == NULL)
		return;
	for (size_t i = 0; i < then->failure_count; i++)
		map_set(&known, resource_facts_failure_key(ctx, &then->failures[i]), i);
	for (size_t i = 0; i < ctx->pacemaker->failure_count; i++) {
		if (map_get(&known, resource_facts_failure_key(
					    ctx, &ctx->pacemaker->failures[i])) == MAP_NONE)
			ctx->resources.failure_old[i] = 0;
	}
	map_done(&known);
}

/* Failures of resources that the status no longer has: their history belongs to no resource. */
static void resource_facts_check_gone(struct rule_context *ctx)
{
	const struct pacemaker *pacemaker = ctx->pacemaker;
	for (size_t i = 0; i < pacemaker->history_count; i++) {
		const struct pcmk_history *h = &pacemaker->history[i];
		if (cluster_resource_first(ctx->cluster, h->resource) != CLUSTER_NONE)
			continue;
		size_t f = map_get(&ctx->resources.failures, resource_facts_base(ctx, h->resource));
		for (; f != MAP_NONE; f = ctx->resources.failure_next[f]) {
			if (resource_facts_has_recovered(h, &pacemaker->failures[f], false))
				ctx->resources.failure_old[f] = 1;
		}
	}
}

void resource_facts_prepare_failures(struct rule_context *ctx)
{
	const struct pacemaker *pacemaker = ctx->pacemaker;
	size_t count = pacemaker == NULL ? 0 : pacemaker->failure_count;
	if (count == 0)
		return;
	ctx->resources.failure_next =
		arena_array(ctx->scratch, count, sizeof(*ctx->resources.failure_next));
	ctx->resources.failure_old =
		arena_array(ctx->scratch, count, sizeof(*ctx->resources.failure_old));
	bool gone = false;
	for (size_t i = count; i-- > 0;) {
		const struct pcmk_failure *f = &pacemaker->failures[i];
		const char *base = resource_facts_base(ctx, f->resource);
		ctx->resources.failure_next[i] = map_get(&ctx->resources.failures, base);
		if (base != NULL)
			map_set(&ctx->resources.failures, base, i);
		size_t resource = cluster_resource_first(ctx->cluster, f->resource);
		if (resource == CLUSTER_NONE)
			gone = true;
		else
			ctx->resources.failure_old[i] = resource_facts_is_old(ctx, f, resource);
	}
	if (gone)
		resource_facts_check_gone(ctx);
	resource_facts_keep_unknown(ctx);
}

bool resource_facts_is_wanted(const struct rule_context *ctx, size_t i)
{
	const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
	if (r->role != PCMK_ROLE_STOPPED || pcmk_is_running(r) || r->managed == TRI_FALSE ||
	    r->orphaned == TRI_TRUE || r->locked_to != NULL ||
	    pcmk_is_kept_stopped(ctx->pacemaker, i))
		return false;
	for (int32_t up = (int32_t)i; up >= 0; up = ctx->pacemaker->resources[up].parent) {
		if (ctx->pacemaker->resources[up].maintenance == TRI_TRUE)
			return false;
	}
	return true;
}

bool resource_facts_was_down(const struct rule_context *ctx, const char *subject)
{
	static const enum problem_code codes[] = { PROBLEM_RESOURCE_STOPPED,
						   PROBLEM_RESOURCE_NOT_PROMOTED,
						   PROBLEM_RESOURCE_FAILED,
						   PROBLEM_RESOURCE_BLOCKED };
	for (size_t i = 0; i < ARRAY_SIZE(codes); i++) {
		if (rules_was_reported(ctx, codes[i], subject))
			return true;
	}
	return false;
}

bool resource_facts_may_be_moving(struct rule_context *ctx, const char *subject,
				  const struct pcmk_failure *failure)
{
	if (failure != NULL || resource_facts_was_down(ctx, subject) ||
	    rules_settles(ctx, subject, ctx->limits->stopped_ms))
		return false;
	rules_hold_for(ctx, (struct entity){ .kind = ENTITY_RESOURCE, .name = subject });
	return true;
}

bool resource_facts_other_replica_serves(const struct rule_context *ctx, size_t leaf)
{
	struct replica own;
	return bundle_replica(ctx->pacemaker, leaf, &own) &&
	       resource_health_of(ctx->cluster, own.bundle).serves;
}

bool resource_facts_is_unseen_replica(const struct rule_context *ctx, size_t leaf)
{
	struct replica replica;
	return cluster_lacks_quorum(ctx->cluster) &&
	       bundle_replica(ctx->pacemaker, leaf, &replica) &&
	       replica.container != CLUSTER_NONE &&
	       resource_facts_is_lost(ctx, &ctx->pacemaker->resources[replica.container]);
}
