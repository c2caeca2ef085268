/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on promotable resources: no instance is promoted, so that a database takes no writes, or fewer than promoted-max. */

#include <string.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "placement/place.h"
#include "rules/context.h"
#include "rules/dependencies.h"
#include "rules/list.h"
#include "rules/no_node.h"
#include "rules/resource_facts.h"
#include "wording/sentence.h"

/* The instances of a promotable clone or bundle. */
struct leaders {
	size_t promoted;
	size_t promoting;
	size_t able; /* unpromoted, and nothing keeps them from being promoted */
	size_t follower; /* an unpromoted leaf, or CLUSTER_NONE */
	bool kept_unpromoted; /* the target-role keeps one unpromoted */
	bool left; /* one is not managed */
};

static bool promoted_may_lead(const struct rule_context *j, size_t leaf)
{
	const struct pcmk_resource *r = &j->pacemaker->resources[leaf];
	for (uint32_t n = 0; n < r->node_count; n++) {
		const struct cluster_node *node = cluster_node_find(j->cluster, r->nodes[n]);
		if (node == NULL)
			return false;
		bool inner = node->pcmk != NULL && node->pcmk->type == PCMK_NODE_BUNDLE;
		if ((!inner && !placement_is_open(j->cluster, node->pcmk, leaf)) ||
		    placement_ban(j->cluster, leaf, r->nodes[n], true) != NULL)
			return false;
	}
	return r->node_count > 0;
}

static void promoted_count_leaf(const struct rule_context *j, struct leaders *leaders, size_t i)
{
	const struct pcmk_resource *r = &j->pacemaker->resources[i];
	leaders->promoted += r->role == PCMK_ROLE_PROMOTED && !rules_is_lost(j, r);
	leaders->promoting += r->role == PCMK_ROLE_PROMOTING;
	leaders->kept_unpromoted = leaders->kept_unpromoted || pcmk_is_told_to_follow(r);
	leaders->left = leaders->left || r->managed == TRI_FALSE;
	if (r->role != PCMK_ROLE_UNPROMOTED)
		return;
	leaders->able += promoted_may_lead(j, i);
	if (leaders->follower == CLUSTER_NONE)
		leaders->follower = i;
}

/* If the instances are groups, the first member that has such a role stands for its group. */
static struct leaders promoted_count_leaders(const struct rule_context *j, size_t unit)
{
	struct leaders leaders = { .follower = CLUSTER_NONE };
	const struct pcmk_resource *all = j->pacemaker->resources;
	size_t end = pcmk_subtree_end(j->pacemaker, unit);
	size_t done = 0; /* resources below this index belong to an instance that is counted */
	for (size_t i = unit; i < end; i++) {
		if (!pcmk_is_leaf(&all[i]) || i < done)
			continue;
		promoted_count_leaf(j, &leaders, i);
		bool leads = all[i].role == PCMK_ROLE_PROMOTED ||
			     all[i].role == PCMK_ROLE_UNPROMOTED ||
			     all[i].role == PCMK_ROLE_PROMOTING;
		if (leads && all[i].parent >= 0 && all[all[i].parent].kind == PCMK_GROUP)
			done = pcmk_subtree_end(j->pacemaker, (size_t)all[i].parent);
	}
	return leaders;
}

/* The number of instances that should be promoted: "Pacemaker Explained", promotable clones. */
static size_t promoted_wanted_leaders(const struct rule_context *j, size_t unit)
{
	const struct cib_resource *cib = rules_cib_resource(j, unit);
	int64_t most;
	if (cib == NULL)
		return 1;
	const char *max =
		cib->kind == CIB_BUNDLE ? cib->promoted_max : cib_value(&cib->meta, "promoted-max");
	if (max == NULL)
		max = cib_value(&cib->meta, "master-max");
	return num_i64(max, 0, INT32_MAX, &most) ? (size_t)most : 1;
}

static const struct pcmk_failure *promoted_promotion_failure(const struct rule_context *j,
							     size_t leaf)
{
	const struct pcmk_failure *failure =
		rules_failure(j, j->pacemaker->resources[leaf].id, NULL);
	return failure != NULL && same_text(failure->task, "promote") ? failure : NULL;
}

/* The problem of a ticket that the other site has: here the resource stays unpromoted. */
static size_t promoted_ticket_for(const struct rule_context *j, size_t leaf)
{
	const struct pcmk_resource *all = j->pacemaker->resources;
	for (int32_t up = (int32_t)leaf; up >= 0 && j->waiting.used > 0; up = all[up].parent) {
		const char *id = rules_base(j, all[up].id);
		size_t cause = id == NULL ? PROBLEM_NO_CAUSE
					  : rules_find(&j->waiting, rules_promoted_key(j, id));
		/* An unpromoted resource that needs the ticket even to run is frozen. */
		if (cause == PROBLEM_NO_CAUSE)
			cause = rules_find(&j->waiting, id);
		if (cause != PROBLEM_NO_CAUSE)
			return cause;
	}
	return promoted_promotion_failure(j, leaf) == NULL
		       ? rules_possible_ticket(j, leaf, PLACE_PROMOTED)
		       : PROBLEM_NO_CAUSE;
}

static void promoted_describe_waiting(struct rule_context *j, struct problem *p, size_t cause)
{
	const char *needed = j->items[cause].subject;
	bool ticket = rules_has_code(j, cause, PROBLEM_TICKET_NOT_GRANTED);
	rules_concern_subject_of(j, p, cause);
	p->severity = SEVERITY_WARNING;
	p->said = (struct statement){ .name = p->subject,
				      .verb = VERB_IS_NOT,
				      .state = "promoted here" };
	if (rules_cib(j) == NULL)
		p->said.why =
			rules_words(j, "it may need ticket ", needed, " (unknown without the CIB)");
	else
		p->said.why = rules_words(j, "it needs ", ticket ? "ticket " : "", needed);
	p->command = rules_command(j, "crm_resource", "--constraints", "-r", p->subject);
	rules_set_cause(j, p, cause);
}

/* Constraints forbid promotion on all nodes where the resource runs, as those that DRBD adds while its peer is away. */
static void promoted_explain_ban(struct rule_context *j, struct problem *p,
				 const struct no_place *why)
{
	if (why->cause != PROBLEM_NO_CAUSE)
		p->said.why = sentence_head(&j->items[why->cause].said, j->arena);
	rules_concern_subject_of(j, p, why->cause);
	if (why->ban != NULL) {
		const char *name = rules_ban_name(j, why->ban);
		p->said.why = p->said.why == NULL
				      ? rules_words(j, "constraint ", name, " prevents promotion")
				      : rules_words(j, p->said.why, "; constraint ", name,
						    " prevents promotion on other nodes");
		p->evidence = rules_text(j, "%s; constraint %s: %s not promoted on %s", p->evidence,
					 name, why->ban->resource, why->ban->node);
		p->command = rules_command(j, "crm_resource", "--constraints", "-r", p->subject);
	}
	/* A constraint that forbids promotion on all other nodes is seldom wrong: the node that may promote is missing. */
	if (why->easiest != PROBLEM_NO_CAUSE && j->items[why->easiest].command != NULL)
		p->command = j->items[why->easiest].command;
	rules_set_cause(j, p, why->cause);
}

/* Resources that need a promoted instance are stopped with it, whichever of its names their constraints use. */
static void promoted_note_not(struct rule_context *j, size_t leaf)
{
	const struct pcmk_resource *all = j->pacemaker->resources;
	for (int32_t up = (int32_t)leaf; up >= 0; up = all[up].parent) {
		if (all[up].id != NULL && all[up].kind != PCMK_REPLICA)
			map_add(&j->not_promoted, rules_base(j, all[up].id), rules_last(j));
	}
}

/* Whether the agent allows the promotion of an instance. TRI_UNKNOWN: it is in a container, or no attribute was read. */
static int8_t promoted_has_score(const struct rule_context *j, const struct pcmk_resource *r)
{
	const char *name = arena_printf(j->scratch, "master-%s", rules_base(j, r->id));
	size_t at = map_get(&j->cluster->names, rules_node_of(r));
	const struct pcmk_node *node = at == MAP_NONE ? NULL : j->cluster->nodes[at].pcmk;
	bool read = node != NULL && (node->attribute_count > 0 || rules_cib(j) != NULL);
	if (!read || node->type == PCMK_NODE_BUNDLE)
		return TRI_UNKNOWN;
	for (size_t i = 0; i < node->attribute_count; i++) {
		const struct pcmk_attribute *a = &node->attributes[i];
		/* "master-db:0" for a unique clone, and up to 1.1.7 for each */
		if (a->name != NULL && text_has_prefix(a->name, name) &&
		    (a->name[strlen(name)] == '\0' || a->name[strlen(name)] == ':'))
			return a->value != NULL && a->value[0] != '-' ? TRI_TRUE : TRI_FALSE;
	}
	return TRI_FALSE;
}

/* Whether an unpromoted instance has a score from its agent, or that is not known. Pacemaker promotes none without one. */
static bool promoted_may_have_score(const struct rule_context *j, size_t unit)
{
	size_t end = pcmk_subtree_end(j->pacemaker, unit);
	for (size_t i = unit; i < end; i++) {
		const struct pcmk_resource *r = &j->pacemaker->resources[i];
		if (pcmk_is_leaf(r) && r->role == PCMK_ROLE_UNPROMOTED &&
		    promoted_has_score(j, r) != TRI_FALSE)
			return true;
	}
	return false;
}

static void promoted_explain(struct rule_context *j, struct problem *p, size_t unit, size_t leaf)
{
	const struct pcmk_resource *r = &j->pacemaker->resources[leaf];
	if (promoted_may_have_score(j, unit))
		return;
	p->said.why = "its agent has not set a promotion score on any node";
	/* Only the agent knows why: it logs as "drbd(shop)". */
	p->command = rules_log_command(j, r->nodes[0], rules_base(j, r->id), NULL);
	/* A database that has to wait first reports for what. */
	for (size_t i = 0; i < j->cluster->application_count; i++) {
		const struct application *a = &j->cluster->applications[i];
		if (a->unit != unit || a->class != APPLICATION_TRANSITIONAL)
			continue;
		p->said.why = a->state;
		p->command = a->command == NULL ? p->command : a->command;
		return;
	}
}

static void promoted_add_not(struct rule_context *j, size_t unit, size_t leaf)
{
	const char *id = rules_id(&j->pacemaker->resources[unit]);
	const struct pcmk_failure *failure = promoted_promotion_failure(j, leaf);
	size_t ticket = promoted_ticket_for(j, leaf);
	struct no_place why;
	bool placeless =
		ticket == PROBLEM_NO_CAUSE && rules_lacks_node(j, leaf, PLACE_PROMOTED, &why);
	if (ticket == PROBLEM_NO_CAUSE && !placeless && rules_may_be_moving(j, id, failure))
		return;
	struct problem *p = rules_add(j, THING_RESOURCE, id);
	if (p == NULL)
		return;
	p->said = (struct statement){ .name = id,
				      .verb = VERB_HAS,
				      .state = "no promoted instance",
				      .reason = rules_failure_reason(j, failure) };
	p->evidence = rules_text(j, "pacemaker: no %s in %s has role=Promoted",
				 rules_id(&j->pacemaker->resources[leaf]), id);
	p->command = rules_command(j, "crm_simulate", "--live-check", "--show-scores");
	if (failure != NULL)
		p->since_ms = failure->last_change.ms;
	if (ticket != PROBLEM_NO_CAUSE)
		promoted_describe_waiting(j, p, ticket);
	else if (placeless)
		promoted_explain_ban(j, p, &why);
	else if (failure == NULL)
		promoted_explain(j, p, unit, leaf);
	size_t application = rules_find(&j->application_problems, id);
	/* If the ban on promotion is known, it explains why the application is down, and not the other way round. */
	if (placeless && application != PROBLEM_NO_CAUSE)
		rules_set_cause_to_last(j, application);
	else
		rules_set_cause(j, p, application);
	rules_set_cause(j, p, j->no_quorum);
	rules_set_cause(j, p, rules_find(&j->resource_problems, id));
	rules_set_cause(j, p, j->node_unclean);
	promoted_note_not(j, leaf);
}

/* Pacemaker promotes no unmanaged resource: the maintenance of its node or of the cluster has to end. */
static void promoted_add_left_unpromoted(struct rule_context *j, size_t unit, size_t leaf)
{
	const struct pcmk_resource *follower = &j->pacemaker->resources[leaf];
	const char *id = rules_id(&j->pacemaker->resources[unit]);
	size_t cause = rules_of_node(j, j->node_maintenance, rules_node_of(follower));
	if (j->maintenance_mode != PROBLEM_NO_CAUSE)
		cause = j->maintenance_mode;
	/* Nobody has configured that: the resource is blocked until its failure is cleaned up. */
	if (cause == PROBLEM_NO_CAUSE && follower->blocked == TRI_TRUE)
		cause = rules_find(&j->resource_problems, follower->id);
	struct problem *p = rules_add(j, THING_RESOURCE, id);
	if (p == NULL)
		return;
	p->said = (struct statement){
		.name = id,
		.verb = VERB_HAS,
		.state = "no promoted instance",
		.why = cause == PROBLEM_NO_CAUSE ? "it is unmanaged"
						 : sentence_head(&j->items[cause].said, j->arena)
	};
	p->evidence = rules_text(j, "pacemaker: no %s in %s has role=Promoted, managed=false",
				 rules_id(follower), id);
	p->command =
		cause == PROBLEM_NO_CAUSE ? rules_manage_command(j, unit) : j->items[cause].command;
	rules_concern_subject_of(j, p, cause);
	if (cause != PROBLEM_NO_CAUSE && cause != j->maintenance_mode)
		rules_set_cause(j, p, cause);
	promoted_note_not(j, leaf);
	rules_note_resource(j, leaf);
}

void rule_not_promoted(struct rule_context *j)
{
	if (j->pacemaker == NULL || j->starting)
		return;
	for (size_t k = 0; k < j->unit_count; k++) {
		size_t i = j->units[k];
		const struct pcmk_resource *r = &j->pacemaker->resources[i];
		struct leaders leaders = promoted_count_leaders(j, i);
		/* An instance that is being promoted does not count yet if there was none before. */
		bool on_its_way = leaders.promoting > 0 && !rules_was_down(j, rules_id(r));
		if (leaders.follower == CLUSTER_NONE || leaders.promoted > 0 || on_its_way ||
		    leaders.kept_unpromoted || promoted_wanted_leaders(j, i) == 0)
			continue;
		if (leaders.left && promoted_ticket_for(j, leaders.follower) == PROBLEM_NO_CAUSE)
			promoted_add_left_unpromoted(j, i, leaders.follower);
		else
			promoted_add_not(j, i, leaders.follower);
	}
}

static void promoted_add_too_few(struct rule_context *j, size_t unit, const struct leaders *leaders,
				 size_t wanted)
{
	const char *id = rules_id(&j->pacemaker->resources[unit]);
	const struct pcmk_failure *failure = promoted_promotion_failure(j, leaders->follower);
	if (rules_may_be_moving(j, id, failure))
		return;
	struct problem *p = rules_add(j, THING_RESOURCE, id);
	if (p == NULL)
		return;
	p->said = (struct statement){
		.name = id,
		.verb = VERB_HAS,
		.state = rules_text(j, "%zu of %zu instances promoted", leaders->promoted, wanted),
		.reason = rules_failure_reason(j, failure),
		.each = true,
	};
	p->evidence =
		rules_text(j, "pacemaker: %zu in %s with role=Promoted; cib: promoted-max=%zu",
			   leaders->promoted, id, promoted_wanted_leaders(j, unit));
	p->command = rules_command(j, "crm_simulate", "--live-check", "--show-scores");
	rules_set_cause(j, p, rules_find(&j->resource_problems, id));
}

void rule_promoted_too_few(struct rule_context *j)
{
	if (j->pacemaker == NULL || j->starting)
		return;
	for (size_t k = 0; k < j->unit_count; k++) {
		size_t i = j->units[k];
		size_t most = promoted_wanted_leaders(j, i);
		if (most < 2)
			continue;
		struct leaders leaders = promoted_count_leaders(j, i);
		size_t wanted = leaders.promoted + leaders.promoting + leaders.able;
		wanted = wanted < most ? wanted : most;
		if (leaders.promoted > 0 && leaders.promoted + leaders.promoting < wanted &&
		    !leaders.kept_unpromoted && !leaders.left)
			promoted_add_too_few(j, i, &leaders, wanted);
	}
}
