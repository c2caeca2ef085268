/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "diagnosis/rules/dependencies.h"

#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/same.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/rules/resource_facts.h"
#include "model/pacemaker.h"
#include "model/placement/place.h"

/* Resources that need a ticket stop within this time after its loss. */
#define STOPPED_MS INT64_C(600000)

/* `needing` cannot run without `needed`. */
struct dependency {
	const char *needing;
	const char *needed;
	size_t next; /* with the same `needed`, or MAP_NONE */
};

struct dependencies {
	struct dependency *items;
	size_t count;
	size_t cap;
	struct map first; /* by `needed` */
	struct map known; /* keys that are no resource's id */
	const char **reached; /* buffer for a walk through them */
};

const char *dependencies_promoted_key(const struct rule_context *ctx, const char *id)
{
	return cluster_promoted_key(ctx->scratch, id);
}

static void dependencies_add_need(struct rule_context *ctx, struct dependencies *needs,
				  const char *needing, const char *needed)
{
	needs->items = arena_grow(ctx->scratch, needs->items, needs->count, &needs->cap,
				  sizeof(*needs->items));
	needs->items[needs->count] = (struct dependency){ .needing = needing,
							  .needed = needed,
							  .next = map_get(&needs->first, needed) };
	map_set(&needs->first, needed, needs->count++);
}

/* A promoted resource needs its own start. */
static void dependencies_add_start(struct rule_context *ctx, struct dependencies *needs,
				   const char *key)
{
	const char *end = strchr(key, '\n');
	if (end != NULL && map_add(&needs->known, key, 0))
		dependencies_add_need(ctx, needs, key,
				      arena_strndup(ctx->scratch, key, (size_t)(end - key)));
}

/* The key of a resource in a role: promoted, or just running. */
static const char *dependencies_key(struct rule_context *ctx, struct dependencies *needs,
				    const char *id, enum pcmk_role role)
{
	const char *key = role == PCMK_ROLE_PROMOTED ? dependencies_promoted_key(ctx, id) : id;
	dependencies_add_start(ctx, needs, key);
	return key;
}

/* The only resource that a tie names, or a key that stands for all of them, since other ties name the same ones. */
static const char *dependencies_needed_key(struct rule_context *ctx, struct dependencies *needs,
					   const struct cluster_tie *tie)
{
	if (tie->with_count == 1)
		return dependencies_key(ctx, needs, tie->with[0], tie->role);
	const char *all = arena_printf(ctx->scratch, "\n%p %d", (const void *)tie->with, tie->role);
	bool is_new = map_add(&needs->known, all, 0);
	for (size_t i = 0; is_new && i < tie->with_count; i++)
		dependencies_add_need(ctx, needs, all,
				      dependencies_key(ctx, needs, tie->with[i], tie->role));
	return all;
}

static void dependencies_find_needs(struct rule_context *ctx, struct dependencies *needs)
{
	for (size_t i = 0; i < ctx->cluster->tie_count; i++) {
		const struct cluster_tie *tie = &ctx->cluster->ties[i];
		if (tie->apart || tie->role == PCMK_ROLE_UNPROMOTED)
			continue;
		dependencies_add_start(ctx, needs, tie->of);
		dependencies_add_need(ctx, needs, tie->of,
				      dependencies_needed_key(ctx, needs, tie));
	}
	needs->reached = arena_array(ctx->scratch, needs->count + 1, sizeof(*needs->reached));
}

static void dependencies_free(struct dependencies *needs)
{
	map_done(&needs->first);
	map_done(&needs->known);
}

/* Resources that need `id` wait for the same reason, and so do those that need them. */
static void dependencies_spread(struct rule_context *ctx, const struct dependencies *needs,
				const char *id, size_t cause)
{
	const char **reached = needs->reached;
	size_t count = 0;
	reached[count++] = id;
	while (count > 0) {
		const char *needed = reached[--count];
		for (size_t n = map_get(&needs->first, needed); n != MAP_NONE;
		     n = needs->items[n].next) {
			if (map_add(&ctx->causes.waiting, needs->items[n].needing, cause))
				reached[count++] = needs->items[n].needing;
		}
	}
}

static void dependencies_wait_for(struct rule_context *ctx, const struct dependencies *needs,
				  const char *id, size_t cause)
{
	if (map_add(&ctx->causes.waiting, id, cause) && needs->count > 0)
		dependencies_spread(ctx, needs, id, cause);
}

/* Whether an unmanaged leaf keeps running, or stays promoted, though it should not: resources that need it can start. */
static bool dependencies_keeps_running(const struct rule_context *ctx, size_t leaf,
				       const struct map *kept)
{
	const struct pcmk_resource *r = &ctx->pacemaker->resources[leaf];
	return r->managed == TRI_FALSE &&
	       (kept == &ctx->causes.unpromoted ? r->role == PCMK_ROLE_PROMOTED
						: pcmk_is_running(r));
}

/* Notes a leaf that is kept stopped or unpromoted, and the resources around it: they do not run as a whole either. */
static void dependencies_note_kept(struct rule_context *ctx, const struct dependencies *needs,
				   size_t leaf, const struct map *kept)
{
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	size_t cause = PROBLEM_NO_CAUSE;
	for (int32_t up = (int32_t)leaf; up >= 0; up = all[up].parent) {
		size_t own = rules_find(kept, all[up].id);
		cause = own == PROBLEM_NO_CAUSE ? cause : own;
	}
	for (int32_t up = (int32_t)leaf; up >= 0 && cause != PROBLEM_NO_CAUSE;
	     up = all[up].parent) {
		const char *id = resource_facts_base(ctx, all[up].id);
		if (id == NULL)
			continue;
		if (kept == &ctx->causes.unpromoted)
			dependencies_wait_for(ctx, needs, dependencies_promoted_key(ctx, id),
					      cause);
		else if (map_add(&ctx->causes.kept_down, id, cause) && needs->count > 0)
			dependencies_spread(ctx, needs, id, cause);
	}
}

/* With loss-policy=stop a resource does not even run without a ticket that it needs only to be promoted. */
static void dependencies_wait_for_ticket(struct rule_context *ctx, const struct dependencies *needs,
					 const struct cib_constraint *c, const char *id,
					 const char *role, size_t cause)
{
	enum pcmk_role wanted =
		value_same(c->loss_policy, "stop") ? PCMK_ROLE_STARTED : value_role_named(role);
	if (wanted == PCMK_ROLE_STARTED)
		dependencies_wait_for(ctx, needs, id, cause);
	else if (wanted == PCMK_ROLE_PROMOTED)
		dependencies_wait_for(ctx, needs, dependencies_promoted_key(ctx, id), cause);
}

/* Whether a resource was still running long after a ticket was seen to be missing: it does not need that ticket, whose loss
 * would have stopped it at once. */
static bool dependencies_ran_without(const struct rule_context *ctx, size_t leaf,
				     const char *ticket)
{
	int64_t since_ms = rules_since_ms(ctx, PROBLEM_TICKET_NOT_GRANTED, ticket);
	for (size_t h = cluster_history_first(ctx->cluster, leaf);
	     since_ms != CLOCK_UNKNOWN && h != CLUSTER_NONE;
	     h = cluster_history_next(ctx->cluster, h)) {
		const struct pcmk_history *history = &ctx->pacemaker->history[h];
		for (size_t i = 0; i < history->operation_count; i++) {
			const struct pcmk_operation *o = &history->operations[i];
			if (same_text(o->task, "stop") && o->last_change.ms != CLOCK_UNKNOWN &&
			    o->last_change.ms > since_ms + STOPPED_MS)
				return true;
		}
	}
	return false;
}

size_t dependencies_possible_ticket(const struct rule_context *ctx, size_t leaf,
				    enum place_kind kind)
{
	struct no_place why;
	if (rules_cib(ctx) != NULL || ctx->causes.tickets.used == 0 ||
	    ctx->causes.no_quorum != PROBLEM_NO_CAUSE ||
	    ctx->causes.node_unclean != PROBLEM_NO_CAUSE || no_node_can_take(ctx, leaf, kind, &why))
		return PROBLEM_NO_CAUSE;
	for (size_t i = 0; i < ctx->pacemaker->ticket_count; i++) {
		const char *ticket = ctx->pacemaker->tickets[i].id;
		size_t cause = rules_find(&ctx->causes.tickets, ticket);
		if (cause != PROBLEM_NO_CAUSE && !dependencies_ran_without(ctx, leaf, ticket))
			return cause;
	}
	return PROBLEM_NO_CAUSE;
}

static void dependencies_note_ticket(struct rule_context *ctx, const struct dependencies *needs,
				     const struct cib_constraint *c)
{
	size_t cause = rules_find(&ctx->causes.tickets, c->ticket);
	if (c->kind != CIB_TICKET || cause == PROBLEM_NO_CAUSE)
		return;
	if (c->resource != NULL)
		dependencies_wait_for_ticket(ctx, needs, c, c->resource, c->role, cause);
	for (size_t s = 0; s < c->set_count; s++) {
		for (size_t i = 0; i < c->sets[s].resource_count; i++)
			dependencies_wait_for_ticket(ctx, needs, c, c->sets[s].resources[i],
						     c->sets[s].role, cause);
	}
}

void dependencies_prepare_waiting(struct rule_context *ctx)
{
	const struct cib *cib = rules_cib(ctx);
	const struct map *const kept[] = { &ctx->causes.disabled, &ctx->causes.unpromoted };
	struct dependencies needs = { 0 };
	if (cib != NULL &&
	    ctx->causes.disabled.used + ctx->causes.unpromoted.used + ctx->causes.tickets.used > 0)
		dependencies_find_needs(ctx, &needs);
	for (size_t m = 0; m < ARRAY_SIZE(kept); m++) {
		for (size_t k = 0; k < ctx->resources.abnormal_count && kept[m]->used > 0; k++) {
			if (!dependencies_keeps_running(ctx, ctx->resources.abnormal[k], kept[m]))
				dependencies_note_kept(ctx, &needs, ctx->resources.abnormal[k],
						       kept[m]);
		}
	}
	for (size_t i = 0; cib != NULL && ctx->causes.tickets.used > 0 && i < cib->constraint_count;
	     i++)
		dependencies_note_ticket(ctx, &needs, &cib->constraints[i]);
	dependencies_free(&needs);
}

/* The members of a group start in order and on the same node, unless both are switched off. */
static bool dependencies_is_in_order(const struct cluster *cluster, size_t group)
{
	const struct cib_resource *cib = cluster->resources[group].cib;
	return cib == NULL || value_tri(cib_value(&cib->meta, "ordered")) != TRI_FALSE ||
	       value_tri(cib_value(&cib->meta, "collocated")) != TRI_FALSE;
}

static void dependencies_add_groups(struct rule_context *ctx, struct dependencies *needs)
{
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	for (size_t i = 0; i + 1 < ctx->pacemaker->resource_count; i++) {
		int32_t group = all[i].parent;
		if (group >= 0 && all[group].kind == PCMK_GROUP && all[i + 1].parent == group &&
		    dependencies_is_in_order(ctx->cluster, (size_t)group))
			dependencies_add_need(ctx, needs, resource_facts_base(ctx, all[i + 1].id),
					      resource_facts_base(ctx, all[i].id));
	}
}

/* Whether an instance is promoted and has not failed. */
static bool dependencies_is_promoted(const struct rule_context *ctx, size_t unit)
{
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	for (size_t i = unit; i < pcmk_subtree_end(ctx->pacemaker, unit); i++) {
		if (pcmk_is_leaf(&all[i]) && all[i].role == PCMK_ROLE_PROMOTED &&
		    all[i].failed != TRI_TRUE)
			return true;
	}
	return false;
}

/* The problem that no instance is promoted, or that the resource does not run. */
static size_t dependencies_problem(const struct rule_context *ctx, const char *key)
{
	const char *end = strchr(key, '\n');
	if (end == NULL || end == key)
		return rules_find(&ctx->causes.resource_problems, key);
	const char *id = arena_strndup(ctx->scratch, key, (size_t)(end - key));
	size_t problem = rules_find(&ctx->causes.not_promoted, id);
	size_t resource = map_get(&ctx->cluster->resource_ids, id);
	return problem == PROBLEM_NO_CAUSE && resource != MAP_NONE &&
			       !dependencies_is_promoted(ctx, resource)
		       ? rules_find(&ctx->causes.resource_problems, id)
		       : problem;
}

/* The failure after which a needed resource was restarted. A resource that was stopped before that still waits for it. */
static size_t dependencies_restarted_by(const struct rule_context *ctx, const char *needing,
					const char *needed)
{
	size_t waits = cluster_resource_first(ctx->cluster, needing);
	size_t runs = cluster_resource_first(ctx->cluster, needed);
	if (ctx->causes.action_problems.used == 0 || waits == CLUSTER_NONE || runs == CLUSTER_NONE)
		return PROBLEM_NO_CAUSE;
	const struct cluster_resource *first = &ctx->cluster->resources[runs];
	int64_t stopped_ms = ctx->cluster->resources[waits].since_ms;
	return first->pcmk->node_count == 0 || stopped_ms < 0 || first->since_ms < stopped_ms
		       ? PROBLEM_NO_CAUSE
		       : rules_find(&ctx->causes.action_problems,
				    arena_printf(ctx->scratch, "%s@%s", needed,
						 first->pcmk->nodes[0]));
}

/* The problem of an unmanaged or restarted resource is as grave as those that it causes. */
static void dependencies_explain_by(struct rule_context *ctx, size_t stopped,
				    const struct dependency *need)
{
	size_t cause = rules_find(&ctx->causes.unattended, need->needed);
	bool holds = cause != PROBLEM_NO_CAUSE;
	if (cause == PROBLEM_NO_CAUSE)
		cause = dependencies_problem(ctx, need->needed);
	if (cause == PROBLEM_NO_CAUSE) {
		cause = dependencies_restarted_by(ctx, need->needing, need->needed);
		holds = cause != PROBLEM_NO_CAUSE;
	}
	if (cause == stopped)
		return;
	if (holds) {
		ctx->items[cause].severity =
			severity_worse(ctx->items[cause].severity, ctx->items[stopped].severity);
		ctx->items[cause].over = false;
	}
	rules_set_cause(ctx, &ctx->items[stopped], cause);
	/* The resource runs again only when the cause is fixed. */
	if (cause != PROBLEM_NO_CAUSE && ctx->items[stopped].cause == cause)
		rules_copy_steps(&ctx->items[stopped], &ctx->items[cause]);
}

/* Does the same for a key that stands for all members of a set: each of them may be the cause. */
static void dependencies_explain_by_each(struct rule_context *ctx, const struct dependencies *needs,
					 size_t stopped, const struct dependency *need)
{
	/* No resource id begins with a newline. */
	if (need->needed[0] != '\n') {
		dependencies_explain_by(ctx, stopped, need);
		return;
	}
	for (size_t i = 0; i < needs->count; i++) {
		if (strcmp(needs->items[i].needing, need->needed) == 0)
			dependencies_explain_by(
				ctx, stopped,
				&(struct dependency){ .needing = need->needing,
						      .needed = needs->items[i].needed });
	}
}

/* The application of a resource, if it starts or is taken over; NULL: none. */
static const struct application *dependencies_changing(const struct rule_context *ctx,
						       const char *id)
{
	size_t resource = cluster_resource_first(ctx->cluster, id);
	for (size_t i = 0; resource != CLUSTER_NONE && i < ctx->cluster->application_count; i++) {
		const struct application *a = &ctx->cluster->applications[i];
		if (a->class == APPLICATION_TRANSITIONAL &&
		    a->unit == pcmk_unit(ctx->pacemaker, resource))
			return a;
	}
	return NULL;
}

/* An address or a service that waits for a takeover has no fault of its own: its cause is the problem that began the
 * takeover, or that it lasts too long. */
static void dependencies_follow_change(struct rule_context *ctx, size_t stopped,
				       const struct application *a)
{
	struct problem *p = &ctx->items[stopped];
	p->severity = SEVERITY_WARNING;
	p->said = (struct statement){ .name = p->subject,
				      .verb = VERB_IS_NOT,
				      .state = "running yet",
				      .why = rules_words(ctx, a->title, " must be available first"),
				      .then = a->text };
	rules_concern(ctx, p, THING_APPLICATION, a->resource);
	rules_set_cause(ctx, p,
			rules_find(&ctx->causes.application_problems,
				   resource_facts_id(&ctx->pacemaker->resources[a->unit])));
	for (size_t i = 0; i < a->node_count; i++) {
		if (a->nodes[i].role == APPLICATION_OFFLINE)
			rules_set_cause(
				ctx, p,
				rules_of_node(ctx, ctx->causes.node_lost, a->nodes[i].node));
	}
}

/* An address follows its promoted database by a score that is seldom INFINITY: SUSE's is 2000. */
static void dependencies_follow_changes(struct rule_context *ctx, const struct cib *cib)
{
	for (size_t i = 0; i < cib->constraint_count && ctx->causes.resource_problems.used > 0;
	     i++) {
		const struct cib_constraint *c = &cib->constraints[i];
		if (c->kind != CIB_COLOCATION || c->resource == NULL || c->with == NULL ||
		    c->score == NULL || c->score[0] == '-' || strcmp(c->score, "0") == 0)
			continue;
		size_t stopped = rules_find(&ctx->causes.resource_problems, c->resource);
		const struct application *a = dependencies_changing(ctx, c->with);
		if (a != NULL && rules_has_code(ctx, stopped, PROBLEM_RESOURCE_STOPPED) &&
		    ctx->items[stopped].cause == PROBLEM_NO_CAUSE &&
		    resource_facts_failure(ctx, c->resource, NULL) == NULL)
			dependencies_follow_change(ctx, stopped, a);
	}
}

void dependencies_set_causes(struct rule_context *ctx)
{
	const struct cib *cib = rules_cib(ctx);
	struct dependencies needs = { 0 };
	if (cib == NULL)
		return;
	dependencies_follow_changes(ctx, cib);
	size_t others = ctx->causes.unattended.used + ctx->causes.action_problems.used;
	if (ctx->causes.resource_problems.used + ctx->causes.not_promoted.used + others < 2)
		return;
	dependencies_find_needs(ctx, &needs);
	if (others > 0)
		dependencies_add_groups(ctx, &needs);
	for (size_t i = 0; i < needs.count; i++) {
		const char *needing = needs.items[i].needing;
		size_t stopped = dependencies_problem(ctx, needing);
		if ((rules_has_code(ctx, stopped, PROBLEM_RESOURCE_STOPPED) ||
		     rules_has_code(ctx, stopped, PROBLEM_RESOURCE_NOT_PROMOTED)) &&
		    resource_facts_failure(ctx, needing, NULL) == NULL)
			dependencies_explain_by_each(ctx, &needs, stopped, &needs.items[i]);
	}
	dependencies_free(&needs);
}

/* The problem of an earlier group member that this one waits for, or PROBLEM_NO_CAUSE. */
static size_t dependencies_find_before(struct rule_context *ctx, size_t i)
{
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	size_t first = resource_facts_first_member(ctx, i);
	if (first == i || !dependencies_is_in_order(ctx->cluster, (size_t)all[i].parent))
		return PROBLEM_NO_CAUSE;
	for (size_t before = first; before < i; before++) {
		const char *id = resource_facts_base(ctx, all[before].id);
		size_t cause = rules_find(&ctx->causes.kept_down, id);
		cause = cause == PROBLEM_NO_CAUSE ? rules_find(&ctx->causes.waiting, id) : cause;
		if (cause != PROBLEM_NO_CAUSE)
			return cause;
	}
	return PROBLEM_NO_CAUSE;
}

size_t dependencies_waits_for(struct rule_context *ctx, size_t i)
{
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	for (int32_t up = (int32_t)i; up >= 0; up = all[up].parent) {
		size_t cause =
			rules_find(&ctx->causes.waiting, resource_facts_base(ctx, all[up].id));
		if (cause != PROBLEM_NO_CAUSE)
			return cause;
	}
	size_t cause = dependencies_find_before(ctx, i);
	size_t machine = resource_facts_configured(ctx, i);
	return cause != PROBLEM_NO_CAUSE || machine == i
		       ? cause
		       : rules_find(&ctx->causes.kept_down,
				    resource_facts_base(ctx, all[machine].id));
}

/* The missing step for a ticket: one that is granted to this site may be in standby. */
static const char *dependencies_ticket_words(const struct rule_context *ctx, const char *id)
{
	for (size_t i = 0; i < ctx->pacemaker->ticket_count; i++) {
		const struct pcmk_ticket *ticket = &ctx->pacemaker->tickets[i];
		if (ticket->standby == TRI_TRUE && same_text(ticket->id, id) &&
		    same_text(ticket->status, "granted"))
			return " must be activated first";
	}
	return " must be granted first";
}

bool dependencies_add_waiting(struct rule_context *ctx, size_t leaf, size_t unit, const char *node)
{
	size_t cause = dependencies_waits_for(ctx, leaf);
	bool guessed =
		cause == PROBLEM_NO_CAUSE &&
		resource_facts_failure(ctx, ctx->pacemaker->resources[leaf].id, NULL) == NULL;
	if (guessed)
		cause = dependencies_possible_ticket(ctx, leaf, PLACE_RUNNING);
	if (cause == PROBLEM_NO_CAUSE)
		return false;
	const char *id = resource_facts_id(&ctx->pacemaker->resources[unit]);
	struct problem *p = rules_add(ctx, THING_RESOURCE, id);
	if (p == NULL)
		return true;
	const struct problem *why = &ctx->items[cause];
	bool ticket = why->id == PROBLEM_TICKET_NOT_GRANTED;
	bool unpromoted = why->id == PROBLEM_TARGET_ROLE_UNPROMOTED;
	p->severity = SEVERITY_WARNING;
	p->said = (struct statement){
		.name = id,
		.verb = VERB_IS_NOT,
		.state = "running",
		.place = node,
		.why = guessed ? rules_words(ctx, "possibly because of ticket ", why->subject,
					     " (unknown without the CIB)")
			       : rules_words(ctx, ticket ? "ticket " : "", why->subject,
					     ticket ? dependencies_ticket_words(ctx, why->subject)
					     : unpromoted ? " must be promoted first"
							  : " must start first"),
	};
	rules_concern_subject_of(ctx, p, cause);
	p->evidence = rules_text(ctx, "pacemaker: %s role=Stopped", id);
	p->advice.first = rules_look(
		ctx, "crm_resource", "--constraints", "-r",
		resource_facts_id(
			&ctx->pacemaker->resources[resource_facts_configured(ctx, unit)]));
	rules_set_cause(ctx, p, cause);
	resource_facts_note_problem(ctx, leaf);
	return true;
}
