/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Explains a stopped resource by what it waits for: another stopped resource or a ticket. */

#include "diagnosis/rules/dependencies.h"

#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/path/resource_health.h"
#include "diagnosis/rules/causality.h"
#include "diagnosis/rules/resource_facts.h"
#include "model/pacemaker.h"
#include "model/placement/placement.h"

/* Resources that need a ticket stop within this time after its loss. */
#define STOPPED_MS INT64_C(600000)

/* So many running resources are searched for the link between a stopped one and its cause. */
#define CHAIN_MAX 16

/* The start of a resource, by its key in cluster.hard_constraints_of. A promotion follows its own start. */
static uint32_t dependencies_start(struct rule_context *ctx, const char *key)
{
	const uint32_t hop = hops_get(ctx, HOP_START, key);
	const char *end = key == NULL ? NULL : strchr(key, '\n');
	if (end != NULL)
		path_relate(ctx->path,
			    hops_get(ctx, HOP_START,
				     arena_strndup(ctx->arena, key, (size_t)(end - key))),
			    ENABLES, hop);
	return hop;
}

static uint32_t dependencies_start_as(struct rule_context *ctx, const char *id, bool is_promoted)
{
	return dependencies_start(ctx, is_promoted ? cluster_promoted_key(ctx->arena, id) : id);
}

static const char *dependencies_set_key(struct rule_context *ctx,
					const struct hard_constraint *constraint)
{
	return arena_printf(ctx->arena, "%p %zu %d", (const void *)constraint->with,
			    constraint->with_count, constraint->role);
}

/* The hard constraints of a resource set share one hop for all that they follow, which keeps the
 * cost linear. */
static uint32_t dependencies_followed(struct rule_context *ctx,
				      const struct hard_constraint *constraint)
{
	const bool is_promoted = constraint->role == PCMK_ROLE_PROMOTED;
	if (constraint->with_count == 1)
		return dependencies_start_as(ctx, constraint->with[0], is_promoted);
	const size_t known = ctx->path->hops.count;
	const uint32_t set = hops_get(ctx, HOP_START, dependencies_set_key(ctx, constraint));
	for (size_t i = 0; set == known && i < constraint->with_count; i++)
		path_relate(ctx->path, dependencies_start_as(ctx, constraint->with[i], is_promoted),
			    ENABLES, set);
	return set;
}

/* Attaches a problem that holds a start back to all those that follow it. */
static void dependencies_spread(struct rule_context *ctx, uint32_t start, size_t hold)
{
	struct vec reached = { 0 };
	VEC_PUSH(&reached, uint32_t, start);
	for (size_t i = 0; i < reached.count; i++) {
		const uint32_t hop = ((const uint32_t *)reached.items)[i];
		if (i > 0 && path_hop(ctx->path, hop)->problems != 0)
			continue;
		if (i > 0)
			hops_attach(ctx, &ctx->items[hold], hop);
		PATH_FOREACH_ITEM (next, ctx->path, path_hop(ctx->path, hop)->relations)
			VEC_PUSH(&reached, uint32_t, next->value);
	}
	vec_done(&reached);
}

static void dependencies_hold(struct rule_context *ctx, const char *id, bool is_promoted,
			      size_t hold)
{
	if (hold == PROBLEM_NO_CAUSE)
		return;
	const uint32_t start = dependencies_start_as(ctx, id, is_promoted);
	hops_attach(ctx, &ctx->items[hold], start);
	dependencies_spread(ctx, start, hold);
}

/* With loss-policy=stop a resource does not even run without a ticket that it needs only to be promoted. */
static void dependencies_wait_for_ticket(struct rule_context *ctx, const struct cib_constraint *c,
					 const char *id, const char *role, size_t ticket)
{
	const enum pcmk_role wanted =
		value_same(c->loss_policy, "stop") ? PCMK_ROLE_STARTED : value_role_named(role);
	if (wanted == PCMK_ROLE_STARTED || wanted == PCMK_ROLE_PROMOTED)
		dependencies_hold(ctx, id, wanted == PCMK_ROLE_PROMOTED, ticket);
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
				    enum placement_kind kind)
{
	struct no_node_reasons why;
	if (rules_cib(ctx) != NULL || !rules_has(ctx, PROBLEM_TICKET_NOT_GRANTED) ||
	    rules_has(ctx, PROBLEM_NO_QUORUM) ||
	    hops_has(ctx, HOP_FENCING, "", PROBLEM_NODE_UNCLEAN) ||
	    no_node_can_take(ctx, leaf, kind, &why))
		return PROBLEM_NO_CAUSE;
	for (size_t i = 0; i < ctx->pacemaker->ticket_count; i++) {
		const char *ticket = ctx->pacemaker->tickets[i].id;
		size_t cause = hops_on(ctx, HOP_TICKET, ticket, PROBLEM_TICKET_NOT_GRANTED);
		if (cause != PROBLEM_NO_CAUSE && !dependencies_ran_without(ctx, leaf, ticket))
			return cause;
	}
	return PROBLEM_NO_CAUSE;
}

static void dependencies_note_ticket(struct rule_context *ctx, const struct cib_constraint *c)
{
	size_t cause = hops_on(ctx, HOP_TICKET, c->ticket, PROBLEM_TICKET_NOT_GRANTED);
	if (c->kind != CIB_TICKET || cause == PROBLEM_NO_CAUSE)
		return;
	if (c->resource != NULL)
		dependencies_wait_for_ticket(ctx, c, c->resource, c->role, cause);
	for (size_t s = 0; s < c->set_count; s++) {
		for (size_t i = 0; i < c->sets[s].resource_count; i++)
			dependencies_wait_for_ticket(ctx, c, c->sets[s].resources[i],
						     c->sets[s].role, cause);
	}
}

void dependencies_prepare_waiting(struct rule_context *ctx)
{
	const struct cib *cib = rules_cib(ctx);
	if (cib == NULL || ctx->families[PROBLEM_TARGET_ROLE_STOPPED].end +
					   ctx->families[PROBLEM_TARGET_ROLE_UNPROMOTED].end +
					   ctx->families[PROBLEM_TICKET_NOT_GRANTED].end ==
				   0)
		return;
	for (size_t i = 0; i < ctx->cluster->hard_constraint_count; i++) {
		const struct hard_constraint *constraint = &ctx->cluster->hard_constraints[i];
		if (!constraint->apart && constraint->role != PCMK_ROLE_UNPROMOTED)
			path_relate(ctx->path, dependencies_followed(ctx, constraint), ENABLES,
				    dependencies_start(ctx, constraint->of));
	}
	for (uint32_t i = 0; i < ctx->path->hops.count; i++) {
		const struct hop *hop = path_hop(ctx->path, i);
		if (hop->kind != HOP_RESOURCE)
			continue;
		const size_t disabled = hops_at(ctx, i, CODES(PROBLEM_TARGET_ROLE_STOPPED));
		if (disabled != PROBLEM_NO_CAUSE)
			dependencies_spread(ctx, dependencies_start(ctx, hop->name), disabled);
		dependencies_hold(ctx, hop->name, true,
				  hops_at(ctx, i, CODES(PROBLEM_TARGET_ROLE_UNPROMOTED)));
	}
	for (size_t i = 0; i < cib->constraint_count; i++)
		dependencies_note_ticket(ctx, &cib->constraints[i]);
}

/* The members of a group start in order and on the same node, unless both are switched off. */
static bool dependencies_is_in_order(const struct cluster *cluster, size_t group)
{
	const struct cib_resource *cib = cluster->resources[group].cib;
	return value_tri(cib_meta(cib, "ordered")) != TRI_FALSE ||
	       value_tri(cib_meta(cib, "collocated")) != TRI_FALSE;
}

/* Relates a problem of resource `waiting` to one that it follows, if that has a problem. */
static void dependencies_follow(struct rule_context *ctx, const struct problem *p, size_t waiting,
				const char *id, enum pcmk_role role)
{
	const uint32_t hop = hops_lookup(ctx, HOP_RESOURCE, id);
	const size_t followed = cluster_resource_first(ctx->cluster, id);
	if (hop == PATH_NONE || followed == CLUSTER_NONE)
		return;
	if (role == PCMK_ROLE_PROMOTED) {
		if (resource_health_of(ctx->cluster, followed).promoted == 0)
			path_relate(ctx->path, p->hop, FOLLOWS | FOLLOWS_PRIMARY, hop);
		return;
	}
	path_relate(ctx->path, p->hop, FOLLOWS, hop);
	/* What was stopped before the other one restarted after a failure still waits for it. */
	const struct cluster_resource *r = &ctx->cluster->resources[followed];
	const int64_t stopped_ms = ctx->cluster->resources[waiting].since_ms;
	if (stopped_ms >= 0 && r->since_ms >= stopped_ms)
		path_relate(ctx->path, p->hop, FOLLOWS,
			    hops_get_instance(ctx, id, pacemaker_first_node(r->pcmk)));
}

/* The members of a resource set that stand for it as causes; NULL: there is none. */
struct culprits {
	const char *down; /* the first with the most severe problem */
	const char *unpromoted;
	const char *restarted; /* the last one after a failure */
};

static struct culprits dependencies_find_culprits(struct rule_context *ctx,
						  const struct hard_constraint *constraint)
{
	struct culprits found = { 0 };
	enum severity worst = SEVERITY_OK;
	int64_t last_ms = -1;
	for (size_t k = 0; k < constraint->with_count; k++) {
		const char *id = constraint->with[k];
		const size_t at = cluster_resource_first(ctx->cluster, id);
		if (at == CLUSTER_NONE || (constraint->role == PCMK_ROLE_PROMOTED &&
					   resource_health_of(ctx->cluster, at).promoted > 0))
			continue;
		const size_t down = hops_on(ctx, HOP_RESOURCE, id, ANY_RESOURCE_DOWN);
		if (down != PROBLEM_NO_CAUSE && ctx->items[down].severity > worst) {
			worst = ctx->items[down].severity;
			found.down = id;
		}
		if (found.unpromoted == NULL &&
		    hops_has(ctx, HOP_RESOURCE, id, PROBLEM_RESOURCE_NOT_PROMOTED))
			found.unpromoted = id;
		const struct cluster_resource *r = &ctx->cluster->resources[at];
		if (r->since_ms >= last_ms &&
		    resource_facts_failure(ctx, id, pacemaker_first_node(r->pcmk)) != NULL) {
			last_ms = r->since_ms;
			found.restarted = id;
		}
	}
	return found;
}

/* Each set is searched once, however many resources follow it. */
struct set_cache {
	struct map keys;
	struct vec culprits;
};

static void dependencies_follow_constraint(struct rule_context *ctx, struct set_cache *sets,
					   const struct problem *p, size_t waiting,
					   const struct hard_constraint *constraint)
{
	if (constraint->with_count == 1) {
		dependencies_follow(ctx, p, waiting, constraint->with[0], constraint->role);
		return;
	}
	const size_t at = map_add_or_get(&sets->keys, dependencies_set_key(ctx, constraint),
					 sets->culprits.count);
	if (at == sets->culprits.count)
		VEC_PUSH(&sets->culprits, struct culprits,
			 dependencies_find_culprits(ctx, constraint));
	const struct culprits *found = (const struct culprits *)sets->culprits.items + at;
	dependencies_follow(ctx, p, waiting, found->down, constraint->role);
	dependencies_follow(ctx, p, waiting, found->unpromoted, constraint->role);
	dependencies_follow(ctx, p, waiting, found->restarted, constraint->role);
}

/* Pacemaker stops a chain from its end, so a resource that it has yet to stop can be the link to one
 * that is down. */
static bool dependencies_may_be_link(const struct rule_context *ctx, const char *id)
{
	const size_t at = cluster_resource_first(ctx->cluster, id);
	return at != CLUSTER_NONE && ctx->pacemaker->resources[at].managed != TRI_FALSE &&
	       !hops_has(ctx, HOP_RESOURCE, id, ANY_RESOURCE_DOWN);
}

/* `key` is that of resource `waiting` in cluster.hard_constraints_of. The nearest resources come first. */
static void dependencies_follow_constraints(struct rule_context *ctx, struct set_cache *sets,
					    const struct problem *p, size_t waiting,
					    const char *key)
{
	const struct cluster *c = ctx->cluster;
	const char *chain[CHAIN_MAX] = { key };
	size_t count = 1;
	for (size_t k = 0; k < count; k++) {
		for (size_t i = map_get(&c->hard_constraints_of, chain[k]) + 1; i != 0;
		     i = c->hard_constraints[i - 1].next) {
			const struct hard_constraint *constraint = &c->hard_constraints[i - 1];
			if (constraint->apart || constraint->role == PCMK_ROLE_UNPROMOTED)
				continue;
			dependencies_follow_constraint(ctx, sets, p, waiting, constraint);
			if (count < CHAIN_MAX && constraint->with_count == 1 &&
			    !text_is_among(chain, count, constraint->with[0]) &&
			    dependencies_may_be_link(ctx, constraint->with[0]))
				chain[count++] = constraint->with[0];
		}
	}
}

/* Follows the constraints of the resource `id`, and the member before it in its group. */
static void dependencies_follow_all(struct rule_context *ctx, struct set_cache *sets,
				    const char *id, size_t problem)
{
	const struct cluster *c = ctx->cluster;
	const size_t waiting = cluster_resource_first(c, id);
	if (problem == PROBLEM_NO_CAUSE || waiting == CLUSTER_NONE ||
	    resource_facts_failure(ctx, id, NULL) != NULL)
		return;
	const struct problem *p = &ctx->items[problem];
	const char *key =
		p->id == PROBLEM_RESOURCE_STOPPED ? id : cluster_promoted_key(ctx->scratch, id);
	dependencies_follow_constraints(ctx, sets, p, waiting, key);
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	if (resource_facts_first_member(ctx, waiting) < waiting &&
	    dependencies_is_in_order(c, (size_t)all[waiting].parent))
		dependencies_follow(ctx, p, waiting, all[waiting - 1].id, PCMK_ROLE_STARTED);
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
	grade_note(p, GRADE_IN_TRANSITION);
	p->statement =
		(struct statement){ .name = p->subject,
				    .verb = VERB_IS_NOT,
				    .state = "running yet",
				    .why = rules_words(ctx, a->title, " must be available first"),
				    .then = a->text };
	rules_concern(ctx, p, ENTITY_APPLICATION, a->resource);
	hops_relate(ctx, p->hop, NEEDS, HOP_APPLICATION, a->resource);
	for (size_t i = 0; i < a->node_count; i++) {
		if (a->nodes[i].role == APPLICATION_OFFLINE)
			hops_relate(ctx, p->hop, NEEDS, HOP_NODE, a->nodes[i].node);
	}
}

/* An address follows its promoted database by a score that is seldom INFINITY: SUSE's is 2000. */
static void dependencies_follow_changes(struct rule_context *ctx, const struct cib *cib)
{
	for (size_t i = 0; i < cib->constraint_count; i++) {
		const struct cib_constraint *c = &cib->constraints[i];
		if (c->kind != CIB_COLOCATION || c->resource == NULL || c->with == NULL ||
		    c->score == NULL || c->score[0] == '-' || strcmp(c->score, "0") == 0)
			continue;
		size_t stopped = hops_on(ctx, HOP_RESOURCE, c->resource, ANY_RESOURCE_DOWN);
		const struct application *a = dependencies_changing(ctx, c->with);
		if (a != NULL && rules_has_code(ctx, stopped, PROBLEM_RESOURCE_STOPPED) &&
		    causality_predict(ctx, &ctx->items[stopped]) == PROBLEM_NO_CAUSE &&
		    resource_facts_failure(ctx, c->resource, NULL) == NULL)
			dependencies_follow_change(ctx, stopped, a);
	}
}

void dependencies_relate(struct rule_context *ctx)
{
	if (rules_cib(ctx) == NULL || (!rules_has(ctx, PROBLEM_RESOURCE_STOPPED) &&
				       !rules_has(ctx, PROBLEM_RESOURCE_NOT_PROMOTED)))
		return;
	dependencies_follow_changes(ctx, rules_cib(ctx));
	struct set_cache sets = { 0 };
	for (uint32_t i = 0; i < ctx->path->hops.count; i++) {
		const struct hop *hop = path_hop(ctx->path, i);
		if (hop->kind != HOP_RESOURCE || hop->problems == 0)
			continue;
		dependencies_follow_all(ctx, &sets, hop->name,
					hops_at(ctx, i, CODES(PROBLEM_RESOURCE_STOPPED)));
		dependencies_follow_all(ctx, &sets, hop->name,
					hops_at(ctx, i, CODES(PROBLEM_RESOURCE_NOT_PROMOTED)));
	}
	map_done(&sets.keys);
	vec_done(&sets.culprits);
}

size_t dependencies_promotion_waits_for(const struct rule_context *ctx, size_t i)
{
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	size_t hold = PROBLEM_NO_CAUSE;
	for (int32_t up = (int32_t)i; up >= 0 && hold == PROBLEM_NO_CAUSE; up = all[up].parent) {
		const char *id = resource_facts_base(ctx, resource_facts_id(&all[up]));
		hold = hops_on(ctx, HOP_START, cluster_promoted_key(ctx->scratch, id), ANY_HOLD);
		/* An unpromoted resource that needs a ticket even to run is frozen. */
		if (hold == PROBLEM_NO_CAUSE)
			hold = hops_on(ctx, HOP_START, id, ANY_HOLD);
	}
	return hold;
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
		size_t cause = hops_on(ctx, HOP_RESOURCE, id, PROBLEM_TARGET_ROLE_STOPPED);
		cause = cause == PROBLEM_NO_CAUSE ? hops_on(ctx, HOP_START, id, ANY_HOLD) : cause;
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
			hops_on(ctx, HOP_START, resource_facts_base(ctx, all[up].id), ANY_HOLD);
		if (cause != PROBLEM_NO_CAUSE)
			return cause;
	}
	size_t cause = dependencies_find_before(ctx, i);
	size_t machine = resource_facts_configured(ctx, i);
	return cause != PROBLEM_NO_CAUSE || machine == i
		       ? cause
		       : hops_on(ctx, HOP_RESOURCE, resource_facts_base(ctx, all[machine].id),
				 PROBLEM_TARGET_ROLE_STOPPED);
}

/* The missing step for a ticket: one that is granted to this site may be in standby. */
static const char *dependencies_ticket_text(const struct rule_context *ctx, const char *id)
{
	const struct pcmk_ticket *ticket =
		FIND_BY(ctx->pacemaker->tickets, ctx->pacemaker->ticket_count, id, id);
	return ticket != NULL && same_text(ticket->status, "granted") ? " must be activated first"
								      : " must be granted first";
}

bool dependencies_add_waiting(struct rule_context *ctx, size_t leaf, size_t unit, const char *node)
{
	size_t cause = dependencies_waits_for(ctx, leaf);
	bool guessed =
		cause == PROBLEM_NO_CAUSE &&
		resource_facts_failure(ctx, ctx->pacemaker->resources[leaf].id, NULL) == NULL;
	if (guessed)
		cause = dependencies_possible_ticket(ctx, leaf, PLACEMENT_RUNNING);
	if (cause == PROBLEM_NO_CAUSE)
		return false;
	const char *id = resource_facts_id(&ctx->pacemaker->resources[unit]);
	struct problem *p = rules_add(ctx, ENTITY_RESOURCE, id);
	if (p == NULL)
		return true;
	const struct problem *why = &ctx->items[cause];
	bool ticket = why->id == PROBLEM_TICKET_NOT_GRANTED;
	bool unpromoted = why->id == PROBLEM_TARGET_ROLE_UNPROMOTED;
	grade_note(p, GRADE_PLANNED);
	p->node = node;
	p->statement = (struct statement){
		.name = id,
		.verb = VERB_IS_NOT,
		.state = "running",
		.location = p->node,
		.why = guessed ? rules_words(ctx, "possibly because of ticket ", why->subject,
					     " (unknown without the CIB)")
			       : rules_words(ctx, ticket ? "ticket " : "", why->subject,
					     ticket ? dependencies_ticket_text(ctx, why->subject)
					     : unpromoted ? " must be promoted first"
							  : " must start first"),
	};
	rules_concern_subject_of(ctx, p, cause);
	p->evidence = rules_text(ctx, "pacemaker: %s role=Stopped", id);
	p->advice.first = rules_look(
		ctx, "crm_resource", "--constraints", "-r",
		resource_facts_id(
			&ctx->pacemaker->resources[resource_facts_configured(ctx, unit)]));
	hops_attach_resource(ctx, p, leaf);
	return true;
}
