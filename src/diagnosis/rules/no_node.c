/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Explains why no node can run or promote a resource, such as bans on all the online ones. */

#include "diagnosis/rules/no_node.h"

#include <string.h>

#include "base/arena.h"
#include "base/text.h"
#include "diagnosis/listing/phrase.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/resource_facts.h"
#include "diagnosis/wording/sentence.h"

/* Whether a node lacks only a resource that this one needs, and that runs elsewhere: it does not move for this one. */
static bool no_node_is_lonely(const struct rule_context *ctx, size_t i, size_t n,
			      const struct placement_verdict *verdict)
{
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	size_t needed = cluster_resource_first(ctx->cluster, verdict->what);
	if (verdict->reason != PLACEMENT_FOLLOWS || needed == CLUSTER_NONE)
		return false;
	return all[i].parent >= 0 && all[needed].parent == all[i].parent
		       ? pcmk_is_running(&all[needed])
		       : placement_follows_elsewhere(ctx->cluster, i,
						     ctx->cluster->nodes[n].name) != CLUSTER_NONE;
}

/* Whether a node cannot run another instance of a clone that has too few: it has one already. */
static bool no_node_has_its_share(const struct rule_context *ctx, size_t n,
				  const struct placement_verdict *verdict)
{
	size_t clone = cluster_resource_first(ctx->cluster, verdict->what);
	return verdict->reason == PLACEMENT_TOO_FEW && clone != CLUSTER_NONE &&
	       placement_role(ctx->cluster, clone, ctx->cluster->nodes[n].name) !=
		       PCMK_ROLE_STOPPED;
}

/* The reason why a node does not take a resource, whether or not Pacemaker manages it. */
static struct placement_verdict no_node_find_refusal(const struct rule_context *ctx, size_t i,
						     size_t n)
{
	return placement_judge_after(ctx->cluster, i, n, PLACEMENT_RUNNING, PLACEMENT_UNMANAGED);
}

/* Whether a group member waits for an earlier one that has no place on a node. */
static bool no_node_is_held_up(const struct rule_context *ctx, size_t i, size_t n)
{
	for (size_t k = resource_facts_first_member(ctx, i); k < i; k++) {
		enum placement_reason own = no_node_find_refusal(ctx, k, n).reason;
		if (!pcmk_is_running(&ctx->pacemaker->resources[k]) && own != PLACEMENT_OPEN &&
		    own <= PLACEMENT_FAILED)
			return true;
	}
	return false;
}

/* Whether a node takes a resource as soon as its only problem has ended. It does not if it is also unhealthy, if the
 * resource has failed or finds no room there, or if a resource that it needs is missing. */
static bool no_node_has_one_cause(const struct rule_context *ctx, size_t i, size_t n)
{
	const struct placement_verdict own = no_node_find_refusal(ctx, i, n);
	if ((own.reason != PLACEMENT_OPEN && own.reason <= PLACEMENT_FAILED) ||
	    no_node_is_lonely(ctx, i, n, &own) ||
	    placement_is_kept_apart(ctx->cluster, i, ctx->cluster->nodes[n].name) ||
	    no_node_has_its_share(ctx, n, &own) || no_node_is_held_up(ctx, i, n) ||
	    placement_judge_after(ctx->cluster, i, n, PLACEMENT_RUNNING, PLACEMENT_UNHEALTHY)
			    .reason == PLACEMENT_NO_ROOM)
		return false;
	return (hops_node_has(ctx, n, ANY_NODE_LOSS)) +
		       (hops_node_has(ctx, n, PROBLEM_NODE_STANDBY)) +
		       (hops_node_has(ctx, n, PROBLEM_NODE_MAINTENANCE)) +
		       (hops_node_has(ctx, n, PROBLEM_NODE_HEALTH)) ==
	       1;
}

/* A guest that is down with its container does not count as a node. */
static bool no_node_is_away_on_purpose(const struct pcmk_node *node)
{
	return node->type == PCMK_NODE_GUEST && node->online == TRI_FALSE;
}

/* Whether a resource can never run on a node, whatever its state. */
static bool no_node_is_no_candidate(const struct rule_context *ctx, size_t i, size_t n)
{
	const struct pcmk_node *node = ctx->cluster->nodes[n].pcmk;
	return node == NULL || !placement_hosts(ctx->cluster, node, i) || rules_is_trace(ctx, n);
}

/* If any node has opted in to a resource, those that have not are no reason why it is down. */
static bool no_node_has_opted_in(const struct rule_context *ctx, size_t i)
{
	for (size_t n = 0; n < ctx->cluster->node_count; n++) {
		if (!no_node_is_no_candidate(ctx, i, n) &&
		    no_node_find_refusal(ctx, i, n).reason != PLACEMENT_NOT_LET)
			return true;
	}
	return false;
}

/* Whether constraints allow a resource only on guests that are down. */
static bool no_node_needs_guest(const struct rule_context *ctx, size_t i)
{
	for (size_t n = 0; n < ctx->cluster->node_count; n++) {
		const struct cluster_node *node = &ctx->cluster->nodes[n];
		if (!no_node_is_no_candidate(ctx, i, n) &&
		    !no_node_is_away_on_purpose(node->pcmk) &&
		    placement_ban(ctx->cluster, i, node->name, false) == NULL)
			return false;
	}
	return true;
}

/* The problem that keeps a guest down with its container, if a constraint wants the resource on it, or the resource needs a
 * guest (`needed`); else PROBLEM_NO_CAUSE. */
static size_t no_node_guest_cause(const struct rule_context *ctx, size_t i, size_t n, bool needed)
{
	const struct cluster_node *node = &ctx->cluster->nodes[n];
	size_t container = ctx->resources.node_container[n];
	if (node->pcmk == NULL || !no_node_is_away_on_purpose(node->pcmk) ||
	    container == CLUSTER_NONE ||
	    (!needed && !placement_is_preferred(ctx->cluster, i, node->name)))
		return PROBLEM_NO_CAUSE;
	return hops_on(ctx, HOP_RESOURCE,
		       resource_facts_base(ctx, ctx->pacemaker->resources[container].id),
		       PROBLEM_TARGET_ROLE_STOPPED);
}

/* Whether a node that takes other resources refuses one until the configuration or the node changes. Constraints and
 * failures have problems of their own. */
static bool no_node_is_held(enum placement_reason reason)
{
	static const bool holds[PLACEMENT_REASON_COUNT] = {
		[PLACEMENT_NO_FENCING] = true,    [PLACEMENT_NOT_LET] = true,
		[PLACEMENT_MISCONFIGURED] = true, [PLACEMENT_NO_ROOM] = true,
		[PLACEMENT_NOT_UNFENCED] = true,  [PLACEMENT_TOO_FEW] = true,
	};
	return holds[reason];
}

struct blocker {
	struct placement_verdict
		verdict; /* PLACEMENT_OPEN: for no lasting reason, but for `cause` */
	size_t cause; /* the problem that keeps all resources off the node, or PROBLEM_NO_CAUSE */
	bool lonely; /* a resource that this one needs runs elsewhere */
};

/* `needed`: no_node_needs_guest() */
static struct blocker no_node_find_blocker(const struct rule_context *ctx, size_t i, size_t n,
					   bool needed)
{
	struct blocker blocker = { .verdict = no_node_find_refusal(ctx, i, n),
				   .cause = PROBLEM_NO_CAUSE };
	bool takes = placement_is_open(ctx->cluster, ctx->cluster->nodes[n].pcmk, i);
	blocker.lonely = takes && no_node_is_lonely(ctx, i, n, &blocker.verdict);
	if (blocker.verdict.reason == PLACEMENT_BANNED ||
	    blocker.verdict.reason == PLACEMENT_NOT_LET)
		return blocker;
	if (takes) {
		/* Only a lasting reason counts. The problem has the result of a probe as its reason. */
		enum placement_reason reason = blocker.verdict.reason;
		if (!blocker.lonely && !no_node_is_held(reason) && reason != PLACEMENT_APART &&
		    reason != PLACEMENT_FAILED &&
		    placement_refusal(ctx->cluster, i, ctx->cluster->nodes[n].name) == NULL)
			blocker.verdict.reason = PLACEMENT_OPEN;
		return blocker;
	}
	blocker.cause = hops_on_node(ctx, n, ANY_NODE_CLOSED);
	if (blocker.cause == PROBLEM_NO_CAUSE)
		blocker.cause = no_node_guest_cause(ctx, i, n, needed);
	if (blocker.verdict.reason != PLACEMENT_APART)
		blocker.verdict.reason = PLACEMENT_OPEN;
	return blocker;
}

/* Notes a problem that keeps all resources off a node, and whether its end brings this one there. A rival that must not run
 * beside the resource takes the first such node, and leaves the second to the resource. */
static void no_node_note_cause(const struct rule_context *ctx, size_t i, size_t n, size_t cause,
			       struct no_node_reasons *why)
{
	bool by_person = rules_has_code(ctx, cause, PROBLEM_NODE_STANDBY) ||
			 rules_has_code(ctx, cause, PROBLEM_NODE_MAINTENANCE);
	if (why->cause == PROBLEM_NO_CAUSE ||
	    ctx->items[cause].severity > ctx->items[why->cause].severity)
		why->cause = cause;
	if ((!by_person && why->easiest != PROBLEM_NO_CAUSE) || !no_node_has_one_cause(ctx, i, n))
		return;
	if (by_person && placement_has_rival(ctx->cluster, i, ctx->cluster->nodes[n].name))
		why->both[why->both[0] != PROBLEM_NO_CAUSE] = cause;
	else if (why->easiest == PROBLEM_NO_CAUSE ||
		 cause == hops_on_node(ctx, n, PROBLEM_NODE_STANDBY)) {
		why->easiest = cause;
		why->by_person = by_person;
	}
}

static void no_node_note_blocker(const struct rule_context *ctx, size_t i, size_t n,
				 const struct blocker *blocker, struct no_node_reasons *why)
{
	enum placement_reason reason = blocker->verdict.reason;
	why->kept_apart = why->kept_apart || reason == PLACEMENT_APART;
	if (reason == PLACEMENT_BANNED && why->ban == NULL)
		why->ban = blocker->verdict.ban;
	if (no_node_is_held(reason) && why->held == PLACEMENT_OPEN) {
		why->held = reason;
		why->held_on = n;
	}
	if (blocker->cause == PROBLEM_NO_CAUSE)
		return;
	if (blocker->cause == hops_on_node(ctx, n, ANY_NODE_CLOSED)) {
		no_node_note_cause(ctx, i, n, blocker->cause, why);
		return;
	}
	why->cause = why->cause == PROBLEM_NO_CAUSE ? blocker->cause : why->cause;
	why->easiest = why->easiest == PROBLEM_NO_CAUSE ? blocker->cause : why->easiest;
}

/* Whether no node can promote a running instance. */
static bool no_node_has_no_leader(const struct rule_context *ctx, size_t i,
				  struct no_node_reasons *why)
{
	size_t unit = pcmk_unit(ctx->pacemaker, i);
	for (size_t n = 0; n < ctx->cluster->node_count; n++) {
		const struct cluster_node *node = &ctx->cluster->nodes[n];
		if (no_node_is_no_candidate(ctx, i, n))
			continue;
		const struct pcmk_ban *ban = placement_ban(ctx->cluster, i, node->name, true);
		if (ban != NULL) {
			why->ban = why->ban == NULL ? ban : why->ban;
			continue;
		}
		size_t cause = hops_on_node(ctx, n, ANY_NODE_CLOSED);
		if (placement_is_open(ctx->cluster, node->pcmk, i)
			    ? placement_role(ctx->cluster, unit, node->name) != PCMK_ROLE_STOPPED
			    : cause == PROBLEM_NO_CAUSE && !no_node_is_away_on_purpose(node->pcmk))
			return false;
		if (cause != PROBLEM_NO_CAUSE)
			no_node_note_cause(ctx, i, n, cause, why);
	}
	return why->ban != NULL || why->cause != PROBLEM_NO_CAUSE;
}

bool no_node_can_take(const struct rule_context *ctx, size_t i, enum placement_kind kind,
		      struct no_node_reasons *why)
{
	*why = (struct no_node_reasons){ .cause = PROBLEM_NO_CAUSE,
					 .easiest = PROBLEM_NO_CAUSE,
					 .both = { PROBLEM_NO_CAUSE, PROBLEM_NO_CAUSE } };
	if (kind == PLACEMENT_PROMOTED)
		return no_node_has_no_leader(ctx, i, why);
	bool needed = no_node_needs_guest(ctx, i);
	int8_t has_opted_in = TRI_UNKNOWN;
	for (size_t n = 0; n < ctx->cluster->node_count; n++) {
		if (no_node_is_no_candidate(ctx, i, n))
			continue;
		const struct blocker blocker = no_node_find_blocker(ctx, i, n, needed);
		if (blocker.verdict.reason == PLACEMENT_NOT_LET && has_opted_in == TRI_UNKNOWN)
			has_opted_in = tri_of(no_node_has_opted_in(ctx, i));
		if (blocker.verdict.reason == PLACEMENT_NOT_LET && has_opted_in == TRI_TRUE)
			continue;
		if (blocker.verdict.reason == PLACEMENT_OPEN && blocker.cause == PROBLEM_NO_CAUSE &&
		    !blocker.lonely && !no_node_is_away_on_purpose(ctx->cluster->nodes[n].pcmk))
			return false;
		no_node_note_blocker(ctx, i, n, &blocker, why);
	}
	return why->ban != NULL || why->kept_apart || why->held != PLACEMENT_OPEN ||
	       why->cause != PROBLEM_NO_CAUSE;
}

/* The reason that is the same on all nodes, whatever else is wrong with them; NULL: there is none. */
static const char *no_node_general_text(struct rule_context *ctx, size_t i)
{
	char text[256];
	bool let = ctx->pacemaker->summary.symmetric != TRI_FALSE;
	for (size_t n = 0; n < ctx->cluster->node_count; n++) {
		if (no_node_is_no_candidate(ctx, i, n))
			continue;
		const struct placement_verdict verdict = no_node_find_refusal(ctx, i, n);
		if (verdict.reason == PLACEMENT_NO_FENCING ||
		    verdict.reason == PLACEMENT_MISCONFIGURED)
			return rules_words(ctx, "Pacemaker ",
					   placement_describe(&verdict, text, sizeof(text)));
		let = let || verdict.reason != PLACEMENT_NOT_LET;
	}
	return let ? NULL : "symmetric-cluster=false, and no constraint allows it on any node";
}

/* The statement has no state if the problem has this as its reason already. */
static struct statement no_node_describe(struct rule_context *ctx, size_t n,
					 const struct blocker *blocker, const char *it)
{
	char state[256];
	const struct placement_verdict *verdict = &blocker->verdict;
	if (verdict->reason == PLACEMENT_BANNED)
		return (struct statement){ .name = it,
					   .verb = VERB_IS,
					   .state = "banned",
					   .location = ctx->cluster->nodes[n].name };
	if (blocker->cause != PROBLEM_NO_CAUSE)
		return ctx->items[blocker->cause].statement;
	if (!no_node_is_held(verdict->reason) && verdict->reason != PLACEMENT_APART &&
	    !blocker->lonely)
		return (struct statement){ .state = NULL };
	return (struct statement){ .name = ctx->cluster->nodes[n].name,
				   .verb = placement_verb(verdict),
				   .state = rules_words(
					   ctx, placement_state(verdict, state, sizeof(state))) };
}

/* A constraint for one node explains itself, but a rule hides why it applies. */
static const char *no_node_rule_text(struct rule_context *ctx, const struct pcmk_ban *ban)
{
	const struct cib_constraint *constraint;
	const struct cib_rule *rule =
		ban == NULL ? NULL : cib_rule_find(rules_cib(ctx), ban->id, &constraint);
	if (rule == NULL || constraint->node != NULL)
		return "";
	return rules_text(ctx, " (constraint %s: %s)", no_node_ban_name(ctx, ban),
			  phrase_rule(rule, ctx->arena));
}

/* Reasons that are written out before the rest is counted. */
#define REASONS_MOST 3

const char *no_node_text(struct rule_context *ctx, struct problem *p, size_t i,
			 const struct no_node_reasons *why, const char *it)
{
	struct statement *reasons =
		arena_array(ctx->arena, ctx->cluster->node_count, sizeof(*reasons));
	size_t count = 0;
	bool needed = no_node_needs_guest(ctx, i);
	const bool has_opted_in = no_node_has_opted_in(ctx, i);
	const char *general = why->held != PLACEMENT_OPEN ? no_node_general_text(ctx, i) : NULL;
	if (general != NULL)
		return general;
	for (size_t n = 0; n < ctx->cluster->node_count; n++) {
		if (no_node_is_no_candidate(ctx, i, n))
			continue;
		const struct blocker blocker = no_node_find_blocker(ctx, i, n, needed);
		if (has_opted_in && blocker.verdict.reason == PLACEMENT_NOT_LET)
			continue;
		reasons[count] = no_node_describe(ctx, n, &blocker, it);
		if (reasons[count].state == NULL)
			continue;
		count++;
		if (p == NULL)
			continue;
		rules_concern(ctx, p, ENTITY_NODE, ctx->cluster->nodes[n].name);
		if (blocker.lonely || blocker.verdict.reason == PLACEMENT_APART ||
		    blocker.verdict.reason == PLACEMENT_TOO_FEW)
			rules_concern(ctx, p, ENTITY_RESOURCE, blocker.verdict.what);
	}
	if (count == 0)
		return "no node can run it now";
	return rules_words(ctx, sentence_join(reasons, count, REASONS_MOST, ctx->arena),
			   no_node_rule_text(ctx, why->ban));
}

const struct remedy_step *no_node_step(struct rule_context *ctx, const struct no_node_reasons *why,
				       const char *id)
{
	if (why->ban != NULL || why->kept_apart || why->held == PLACEMENT_NOT_LET)
		return rules_look(ctx, "crm_resource", "--constraints", "-r", id);
	if (why->held == PLACEMENT_NO_ROOM)
		return rules_look(ctx, "crm_simulate", "--live-check", "--show-utilization");
	return why->held == PLACEMENT_NOT_UNFENCED
		       ? rules_look(ctx, "stonith_admin", "--history",
				    ctx->cluster->nodes[why->held_on].name, "--verbose")
		       : NULL;
}

/* A constraint whose hours and days only the scheduler evaluates, in the time zone of its host; NULL: none. */
static const char *no_node_timed_constraint(const struct rule_context *ctx, size_t i)
{
	return rules_cib(ctx) == NULL ? NULL : placement_timed_constraint(ctx->cluster, i);
}

void no_node_relate(struct rule_context *ctx, const struct problem *p,
		    const struct no_node_reasons *why)
{
	if (why->cause != PROBLEM_NO_CAUSE)
		path_relate(ctx->path, p->hop, PLACED_ON, ctx->items[why->cause].hop);
}

void no_node_explain(struct rule_context *ctx, struct problem *p, size_t i,
		     const struct no_node_reasons *why, bool failed)
{
	/* Constraints name a bundle, not the resources that Pacemaker creates for it. */
	size_t asked = placement_carries(ctx->cluster, i) ? pcmk_unit(ctx->pacemaker, i)
							  : resource_facts_configured(ctx, i);
	const char *timed = why->ban == NULL ? NULL : no_node_timed_constraint(ctx, i);
	p->statement.why = no_node_text(ctx, p, i, why, "it");
	p->statement.whys = no_node_text(ctx, NULL, i, why, "each");
	if (timed != NULL && strcmp(no_node_ban_name(ctx, why->ban), timed) == 0)
		p->statement.then =
			rules_words(ctx, "constraint ", timed, " applies only at certain times");
	if (failed)
		return;
	const char *id = resource_facts_base(ctx, ctx->pacemaker->resources[asked].id);
	p->advice.first = advice_or(no_node_step(ctx, why, id), p->advice.first);
	if (why->easiest != PROBLEM_NO_CAUSE && ctx->items[why->easiest].advice.first != NULL)
		rules_copy_steps(p, &ctx->items[why->easiest]);
	else if (why->both[1] != PROBLEM_NO_CAUSE)
		rules_in_turn(p, ctx->items[why->both[0]].advice.first,
			      ctx->items[why->both[1]].advice.first);
	no_node_relate(ctx, p, why);
}

const char *no_node_explain_held(struct rule_context *ctx, struct problem *p, size_t i, size_t n)
{
	char text[256];
	const struct placement_verdict verdict =
		placement_judge(ctx->cluster, i, n, PLACEMENT_RUNNING);
	if (!no_node_is_held(verdict.reason))
		return NULL;
	const struct no_node_reasons why = { .held = verdict.reason, .held_on = n };
	rules_concern(ctx, p, ENTITY_NODE, ctx->cluster->nodes[n].name);
	p->advice.first = advice_or(no_node_step(ctx, &why, p->subject), p->advice.first);
	if (verdict.opt_in != NULL)
		p->advice.then = rules_do(ctx, DO_SET_ATTRIBUTE, ctx->cluster->nodes[n].name,
					  verdict.opt_in->attribute, verdict.opt_in->value);
	return rules_words(ctx, ctx->cluster->nodes[n].name, " ",
			   placement_describe(&verdict, text, sizeof(text)));
}

/* The resource that leaf `i` lacks on some node; CLUSTER_NONE: none. `there`: it must be on that node. */
static size_t no_node_find_needed(const struct rule_context *ctx, size_t i, bool *there)
{
	for (size_t n = 0; n < ctx->cluster->node_count; n++) {
		const struct placement_verdict verdict =
			placement_judge(ctx->cluster, i, n, PLACEMENT_RUNNING);
		*there = verdict.reason == PLACEMENT_FOLLOWS;
		if (verdict.reason == PLACEMENT_WAITS || verdict.reason == PLACEMENT_FOLLOWS ||
		    verdict.reason == PLACEMENT_TOO_FEW)
			return cluster_resource_first(ctx->cluster, verdict.what);
	}
	return CLUSTER_NONE;
}

/* The longest chain of resources that wait for one another, as the members of a group do. */
#define NEEDS_MOST 16

/* Whether a resource is being started or moved, to a node where `follower` may run, which has to be with it (CLUSTER_NONE:
 * there is none). A running resource is only monitored again. */
static bool no_node_is_coming(const struct rule_context *ctx, size_t needed, size_t follower)
{
	const struct pcmk_resource *r = &ctx->pacemaker->resources[needed];
	if (!pcmk_is_under_way(r) || (r->role < PCMK_ROLE_STARTING && pcmk_is_running(r)))
		return false;
	for (uint32_t n = 0; n < r->node_count; n++) {
		if (follower == CLUSTER_NONE ||
		    placement_ban(ctx->cluster, follower, r->nodes[n], false) == NULL)
			return true;
	}
	return r->node_count == 0;
}

/* The part of a resource that is being started or moved, such as one instance of a clone after the other; CLUSTER_NONE:
 * none. */
static size_t no_node_find_coming(const struct rule_context *ctx, size_t needed, size_t follower)
{
	for (size_t i = needed, end = pcmk_subtree_end(ctx->pacemaker, needed); i < end; i++) {
		if (pcmk_is_leaf(&ctx->pacemaker->resources[i]) &&
		    no_node_is_coming(ctx, i, follower))
			return i;
	}
	return CLUSTER_NONE;
}

size_t no_node_follows(const struct rule_context *ctx, size_t i)
{
	size_t needed = i;
	bool together = true;
	bool there = false;
	for (size_t k = 0; k < NEEDS_MOST && ctx->cluster->under_way > 0; k++) {
		needed = no_node_find_needed(ctx, needed, &there);
		together = together && there;
		if (needed == CLUSTER_NONE || needed == i)
			return CLUSTER_NONE;
		size_t coming = no_node_find_coming(ctx, needed, together ? i : CLUSTER_NONE);
		if (coming != CLUSTER_NONE)
			return coming;
	}
	return CLUSTER_NONE;
}

const char *no_node_follows_text(struct rule_context *ctx, size_t needed)
{
	static const char *const words[PCMK_ROLE_COUNT] = {
		[PCMK_ROLE_STARTING] = " is still starting",
		[PCMK_ROLE_STOPPING] = " is still stopping",
		[PCMK_ROLE_MIGRATING] = " is still moving",
		[PCMK_ROLE_PROMOTING] = " is still being promoted",
		[PCMK_ROLE_DEMOTING] = " is still being demoted",
	};
	const struct pcmk_resource *r = &ctx->pacemaker->resources[needed];
	return rules_words(ctx, resource_facts_id(r),
			   text_or(words[r->role], " is still being probed"));
}

/* Describes a resource that waits for itself through others: "it and web wait for one another"; else NULL. */
static const char *no_node_circle_text(struct rule_context *ctx, struct problem *p, size_t i)
{
	struct placement_circle circle;
	const char *names[PLACEMENT_CIRCLE_MOST + 1] = { "it" };
	if (!placement_find_circle(ctx->cluster, i, &circle))
		return NULL;
	for (size_t k = 0; k < circle.count; k++) {
		names[k + 1] = resource_facts_unit_id(ctx, circle.others[k]);
		rules_concern(ctx, p, ENTITY_RESOURCE, names[k + 1]);
	}
	rules_concern(ctx, p, ENTITY_NODE, circle.guest);
	if (circle.on_guest && circle.count == 1)
		return rules_words(ctx, "it is assigned to guest ", circle.guest, ", but ",
				   names[1], " is waiting for it");
	if (circle.guest != NULL && circle.count == 1)
		return rules_words(ctx, "it is waiting for ", names[1],
				   ", which would also run on its guest ", circle.guest);
	const struct names all = { names, circle.count + 1 };
	return rules_words(ctx, statement_list_names(&all, PLACEMENT_CIRCLE_MOST + 1, ctx->arena),
			   " are waiting for each other");
}

void no_node_explain_circle(struct rule_context *ctx, struct problem *p, size_t i)
{
	if (p->statement.reason != NULL)
		return;
	const char *why = no_node_circle_text(ctx, p, i);
	const char *timed = why == NULL ? no_node_timed_constraint(ctx, i) : NULL;
	if (timed != NULL)
		why = rules_words(ctx, "constraint ", timed,
				  " may currently prevent it from running");
	if (why == NULL)
		return;
	p->statement.why = why;
	p->advice.first = rules_look(ctx, "crm_resource", "--constraints", "-r", p->subject);
}

const char *no_node_ban_name(const struct rule_context *ctx, const struct pcmk_ban *ban)
{
	const struct cib_constraint *constraint;
	if (cib_rule_find(rules_cib(ctx), ban->id, &constraint) != NULL && constraint->id != NULL)
		return constraint->id;
	return text_or(ban->id, "?");
}

bool no_node_is_ban_by(const struct rule_context *ctx, const struct pcmk_ban *ban,
		       const char *attribute)
{
	const struct cib_constraint *constraint;
	const struct cib_rule *rule = cib_rule_find(rules_cib(ctx), ban->id, &constraint);
	return rule != NULL && cib_rule_asks_for(rule, attribute);
}
