/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "rules/no_node.h"

#include <string.h>

#include "base/arena.h"
#include "base/text.h"
#include "listing/phrase.h"
#include "rules/resource_facts.h"
#include "wording/sentence.h"

/* The problem that keeps all resources off a node, or PROBLEM_NO_CAUSE. */
static size_t no_node_cause(const struct rule_context *j, size_t n)
{
	const size_t causes[] = { j->node_lost[n], j->node_standby[n], j->node_maintenance[n],
				  j->node_health[n] };
	for (size_t i = 0; i < ARRAY_SIZE(causes); i++) {
		if (causes[i] != PROBLEM_NO_CAUSE)
			return causes[i];
	}
	return PROBLEM_NO_CAUSE;
}

/* Whether a node lacks only a resource that this one needs, and that runs elsewhere: it does not move for this one. */
static bool no_node_is_lonely(const struct rule_context *j, size_t i, size_t n,
			      const struct place *place)
{
	const struct pcmk_resource *all = j->pacemaker->resources;
	size_t needed = cluster_resource_first(j->cluster, place->what);
	if (place->reason != PLACE_FOLLOWS || needed == CLUSTER_NONE)
		return false;
	return all[i].parent >= 0 && all[needed].parent == all[i].parent
		       ? pcmk_is_running(&all[needed])
		       : placement_follows_elsewhere(j->cluster, i, j->cluster->nodes[n].name) !=
				 CLUSTER_NONE;
}

/* Whether a node cannot run another instance of a clone that has too few: it has one already. */
static bool no_node_has_its_share(const struct rule_context *j, size_t n, const struct place *place)
{
	size_t clone = cluster_resource_first(j->cluster, place->what);
	return place->reason == PLACE_TOO_FEW && clone != CLUSTER_NONE &&
	       placement_role(j->cluster, clone, j->cluster->nodes[n].name) != PCMK_ROLE_STOPPED;
}

/* The reason why a node does not take a resource, whether or not Pacemaker manages it. */
static struct place no_node_find_refusal(const struct rule_context *j, size_t i, size_t n)
{
	return place_judge_after(j->cluster, i, n, PLACE_RUNNING, PLACE_UNMANAGED);
}

/* Whether a group member waits for an earlier one that has no place on a node. */
static bool no_node_is_held_up(const struct rule_context *j, size_t i, size_t n)
{
	for (size_t k = rules_first_member(j, i); k < i; k++) {
		enum place_reason own = no_node_find_refusal(j, k, n).reason;
		if (!pcmk_is_running(&j->pacemaker->resources[k]) && own != PLACE_OPEN &&
		    own <= PLACE_FAILED)
			return true;
	}
	return false;
}

/* Whether a node takes a resource as soon as its only problem has ended. It does not if it is also unhealthy, if the
 * resource has failed or finds no room there, or if a resource that it needs is missing. */
static bool no_node_has_one_cause(const struct rule_context *j, size_t i, size_t n)
{
	const struct place own = no_node_find_refusal(j, i, n);
	if ((own.reason != PLACE_OPEN && own.reason <= PLACE_FAILED) ||
	    no_node_is_lonely(j, i, n, &own) ||
	    placement_is_kept_apart(j->cluster, i, j->cluster->nodes[n].name) ||
	    no_node_has_its_share(j, n, &own) || no_node_is_held_up(j, i, n) ||
	    place_judge_after(j->cluster, i, n, PLACE_RUNNING, PLACE_UNHEALTHY).reason ==
		    PLACE_NO_ROOM)
		return false;
	return (j->node_lost[n] != PROBLEM_NO_CAUSE) + (j->node_standby[n] != PROBLEM_NO_CAUSE) +
		       (j->node_maintenance[n] != PROBLEM_NO_CAUSE) +
		       (j->node_health[n] != PROBLEM_NO_CAUSE) ==
	       1;
}

/* A guest that is down with its container does not count as a node. */
static bool no_node_is_away_on_purpose(const struct pcmk_node *node)
{
	return node->type == PCMK_NODE_GUEST && node->online == TRI_FALSE;
}

/* Whether a resource can never run on a node, whatever its state. */
static bool no_node_is_no_candidate(const struct rule_context *j, size_t i, size_t n)
{
	const struct pcmk_node *node = j->cluster->nodes[n].pcmk;
	return node == NULL || !placement_hosts(j->cluster, node, i) || rules_is_trace(j, n);
}

/* Whether constraints allow a resource only on guests that are down. */
static bool no_node_needs_guest(const struct rule_context *j, size_t i)
{
	for (size_t n = 0; n < j->cluster->node_count; n++) {
		const struct cluster_node *node = &j->cluster->nodes[n];
		if (!no_node_is_no_candidate(j, i, n) && !no_node_is_away_on_purpose(node->pcmk) &&
		    placement_ban(j->cluster, i, node->name, false) == NULL)
			return false;
	}
	return true;
}

/* The problem that keeps a guest down with its container, if a constraint wants the resource on it, or the resource needs a
 * guest (`needed`); else PROBLEM_NO_CAUSE. */
static size_t no_node_guest_cause(const struct rule_context *j, size_t i, size_t n, bool needed)
{
	const struct cluster_node *node = &j->cluster->nodes[n];
	size_t container = j->node_container[n];
	if (node->pcmk == NULL || !no_node_is_away_on_purpose(node->pcmk) ||
	    container == CLUSTER_NONE ||
	    (!needed && !placement_is_preferred(j->cluster, i, node->name)))
		return PROBLEM_NO_CAUSE;
	return rules_find(&j->kept_down, rules_base(j, j->pacemaker->resources[container].id));
}

/* Whether a node that takes other resources refuses one until the configuration or the node changes. Constraints and
 * failures have problems of their own. */
static bool no_node_is_held(enum place_reason reason)
{
	return reason == PLACE_NO_FENCING || reason == PLACE_NOT_LET ||
	       reason == PLACE_MISCONFIGURED || reason == PLACE_NO_ROOM ||
	       reason == PLACE_NOT_UNFENCED || reason == PLACE_TOO_FEW;
}

struct blocker {
	struct place place; /* PLACE_OPEN: for no lasting reason, but for `cause` */
	size_t cause; /* the problem that keeps all resources off the node, or PROBLEM_NO_CAUSE */
	bool lonely; /* a resource that this one needs runs elsewhere */
};

/* `needed`: no_node_needs_guest() */
static struct blocker no_node_find_blocker(const struct rule_context *j, size_t i, size_t n,
					   bool needed)
{
	struct blocker blocker = { .place = no_node_find_refusal(j, i, n),
				   .cause = PROBLEM_NO_CAUSE };
	bool takes = placement_is_open(j->cluster, j->cluster->nodes[n].pcmk, i);
	blocker.lonely = takes && no_node_is_lonely(j, i, n, &blocker.place);
	if (blocker.place.reason == PLACE_BANNED || blocker.place.reason == PLACE_NOT_LET)
		return blocker;
	if (takes) {
		/* Only a lasting reason counts. The problem has the result of a probe as its reason. */
		enum place_reason reason = blocker.place.reason;
		if (!blocker.lonely && !no_node_is_held(reason) && reason != PLACE_APART &&
		    reason != PLACE_FAILED &&
		    placement_refusal(j->cluster, i, j->cluster->nodes[n].name) == NULL)
			blocker.place.reason = PLACE_OPEN;
		return blocker;
	}
	blocker.cause = no_node_cause(j, n);
	if (blocker.cause == PROBLEM_NO_CAUSE)
		blocker.cause = no_node_guest_cause(j, i, n, needed);
	if (blocker.place.reason != PLACE_APART)
		blocker.place.reason = PLACE_OPEN;
	return blocker;
}

/* Notes a problem that keeps all resources off a node, and whether its end brings this one there. A rival that must not run
 * beside the resource takes the first such node, and leaves the second to the resource. */
static void no_node_note_cause(const struct rule_context *j, size_t i, size_t n, size_t cause,
			       struct no_place *why)
{
	bool by_person = cause == j->node_standby[n] || cause == j->node_maintenance[n];
	if (why->cause == PROBLEM_NO_CAUSE ||
	    j->items[cause].severity > j->items[why->cause].severity)
		why->cause = cause;
	if (!no_node_has_one_cause(j, i, n))
		return;
	if (by_person && placement_has_rival(j->cluster, i, j->cluster->nodes[n].name))
		why->both[why->both[0] != PROBLEM_NO_CAUSE] = cause;
	else if (why->easiest == PROBLEM_NO_CAUSE || cause == j->node_standby[n]) {
		why->easiest = cause;
		why->by_person = by_person;
	}
}

static void no_node_note_blocker(const struct rule_context *j, size_t i, size_t n,
				 const struct blocker *blocker, struct no_place *why)
{
	enum place_reason reason = blocker->place.reason;
	why->kept_apart = why->kept_apart || reason == PLACE_APART;
	if (reason == PLACE_BANNED && why->ban == NULL)
		why->ban = blocker->place.ban;
	if (no_node_is_held(reason) && why->held == PLACE_OPEN) {
		why->held = reason;
		why->held_on = n;
	}
	if (blocker->cause == PROBLEM_NO_CAUSE)
		return;
	if (blocker->cause == no_node_cause(j, n)) {
		no_node_note_cause(j, i, n, blocker->cause, why);
		return;
	}
	why->cause = why->cause == PROBLEM_NO_CAUSE ? blocker->cause : why->cause;
	why->easiest = why->easiest == PROBLEM_NO_CAUSE ? blocker->cause : why->easiest;
}

/* Whether no node can promote a running instance. */
static bool no_node_has_no_leader(const struct rule_context *j, size_t i, struct no_place *why)
{
	size_t unit = pcmk_unit(j->pacemaker, i);
	for (size_t n = 0; n < j->cluster->node_count; n++) {
		const struct cluster_node *node = &j->cluster->nodes[n];
		if (no_node_is_no_candidate(j, i, n))
			continue;
		const struct pcmk_ban *ban = placement_ban(j->cluster, i, node->name, true);
		if (ban != NULL) {
			why->ban = why->ban == NULL ? ban : why->ban;
			continue;
		}
		size_t cause = no_node_cause(j, n);
		if (placement_is_open(j->cluster, node->pcmk, i)
			    ? placement_role(j->cluster, unit, node->name) != PCMK_ROLE_STOPPED
			    : cause == PROBLEM_NO_CAUSE && !no_node_is_away_on_purpose(node->pcmk))
			return false;
		if (cause != PROBLEM_NO_CAUSE)
			no_node_note_cause(j, i, n, cause, why);
	}
	return why->ban != NULL || why->cause != PROBLEM_NO_CAUSE;
}

bool rules_lacks_node(const struct rule_context *j, size_t i, enum place_kind kind,
		      struct no_place *why)
{
	*why = (struct no_place){ .cause = PROBLEM_NO_CAUSE,
				  .easiest = PROBLEM_NO_CAUSE,
				  .both = { PROBLEM_NO_CAUSE, PROBLEM_NO_CAUSE } };
	if (kind == PLACE_PROMOTED)
		return no_node_has_no_leader(j, i, why);
	bool needed = no_node_needs_guest(j, i);
	for (size_t n = 0; n < j->cluster->node_count; n++) {
		if (no_node_is_no_candidate(j, i, n))
			continue;
		const struct blocker blocker = no_node_find_blocker(j, i, n, needed);
		if (blocker.place.reason == PLACE_OPEN && blocker.cause == PROBLEM_NO_CAUSE &&
		    !blocker.lonely && !no_node_is_away_on_purpose(j->cluster->nodes[n].pcmk))
			return false;
		no_node_note_blocker(j, i, n, &blocker, why);
	}
	return why->ban != NULL || why->kept_apart || why->held != PLACE_OPEN ||
	       why->cause != PROBLEM_NO_CAUSE;
}

/* The reason that is the same on all nodes, whatever else is wrong with them; NULL: there is none. */
static const char *no_node_general_words(struct rule_context *j, size_t i)
{
	char words[256];
	bool let = j->pacemaker->summary.symmetric != TRI_FALSE;
	for (size_t n = 0; n < j->cluster->node_count; n++) {
		if (no_node_is_no_candidate(j, i, n))
			continue;
		const struct place place = no_node_find_refusal(j, i, n);
		if (place.reason == PLACE_NO_FENCING || place.reason == PLACE_MISCONFIGURED)
			return rules_words(j, "Pacemaker ",
					   placement_describe(&place, words, sizeof(words)));
		let = let || place.reason != PLACE_NOT_LET;
	}
	return let ? NULL : "symmetric-cluster=false, and no constraint allows it on any node";
}

/* The statement has no state if the problem has this as its reason already. */
static struct statement no_node_describe(struct rule_context *j, size_t n,
					 const struct blocker *blocker, const char *it)
{
	char state[256];
	const struct place *place = &blocker->place;
	if (place->reason == PLACE_BANNED)
		return (struct statement){ .name = it,
					   .verb = VERB_IS,
					   .state = "banned",
					   .place = j->cluster->nodes[n].name };
	if (blocker->cause != PROBLEM_NO_CAUSE)
		return j->items[blocker->cause].said;
	if (!no_node_is_held(place->reason) && place->reason != PLACE_APART && !blocker->lonely)
		return (struct statement){ .state = NULL };
	return (struct statement){ .name = j->cluster->nodes[n].name,
				   .verb = placement_verb(place),
				   .state = rules_words(
					   j, placement_state(place, state, sizeof(state))) };
}

/* A constraint for one node explains itself, but a rule hides why it applies. */
static const char *no_node_rule_words(struct rule_context *j, const struct pcmk_ban *ban)
{
	const struct cib_constraint *constraint;
	const struct cib_rule *rule =
		ban == NULL ? NULL : cib_rule_find(rules_cib(j), ban->id, &constraint);
	if (rule == NULL || constraint->node != NULL)
		return "";
	return rules_text(j, " (constraint %s: %s)", rules_ban_name(j, ban),
			  phrase_rule(rule, j->arena));
}

/* Reasons that are written out before the rest is counted. */
#define REASONS_MOST 3

const char *rules_no_place_words(struct rule_context *j, struct problem *p, size_t i,
				 const struct no_place *why, const char *it)
{
	struct statement *reasons = arena_array(j->arena, j->cluster->node_count, sizeof(*reasons));
	size_t count = 0;
	bool needed = no_node_needs_guest(j, i);
	const char *general = why->held != PLACE_OPEN ? no_node_general_words(j, i) : NULL;
	if (general != NULL)
		return general;
	for (size_t n = 0; n < j->cluster->node_count; n++) {
		if (no_node_is_no_candidate(j, i, n))
			continue;
		const struct blocker blocker = no_node_find_blocker(j, i, n, needed);
		reasons[count] = no_node_describe(j, n, &blocker, it);
		if (reasons[count].state == NULL)
			continue;
		count++;
		if (p == NULL)
			continue;
		rules_concern(j, p, THING_NODE, j->cluster->nodes[n].name);
		if (blocker.lonely || blocker.place.reason == PLACE_APART ||
		    blocker.place.reason == PLACE_TOO_FEW)
			rules_concern(j, p, THING_RESOURCE, blocker.place.what);
	}
	if (count == 0)
		return "no node can run it now";
	return rules_words(j, sentence_join(reasons, count, REASONS_MOST, j->arena),
			   no_node_rule_words(j, why->ban));
}

const char *rules_no_place_command(struct rule_context *j, const struct no_place *why,
				   const char *id)
{
	if (why->ban != NULL || why->kept_apart || why->held == PLACE_NOT_LET)
		return rules_command(j, "crm_resource", "--constraints", "-r", id);
	if (why->held == PLACE_NO_ROOM)
		return rules_command(j, "crm_simulate", "--live-check", "--show-utilization");
	return why->held == PLACE_NOT_UNFENCED
		       ? rules_command(j, "stonith_admin", "--history",
				       j->cluster->nodes[why->held_on].name, "--verbose")
		       : NULL;
}

/* A constraint whose hours and days only the scheduler evaluates, in the time zone of its host; NULL: none. */
static const char *no_node_timed_constraint(const struct rule_context *j, size_t i)
{
	return rules_cib(j) == NULL ? NULL : placement_timed_constraint(j->cluster, i);
}

void rules_explain_no_place(struct rule_context *j, struct problem *p, size_t i,
			    const struct no_place *why, bool failed)
{
	/* Constraints name a bundle, not the resources that Pacemaker creates for it. */
	size_t asked = placement_carries(j->cluster, i) ? pcmk_unit(j->pacemaker, i)
							: rules_configured(j, i);
	const char *timed = why->ban == NULL ? NULL : no_node_timed_constraint(j, i);
	p->said.why = rules_no_place_words(j, p, i, why, "it");
	p->said.whys = rules_no_place_words(j, NULL, i, why, "each");
	if (timed != NULL && strcmp(rules_ban_name(j, why->ban), timed) == 0)
		p->said.then =
			rules_words(j, "constraint ", timed, " applies only at certain times");
	if (failed)
		return;
	const char *id = rules_base(j, j->pacemaker->resources[asked].id);
	p->command = text_or(rules_no_place_command(j, why, id), p->command);
	if (why->easiest != PROBLEM_NO_CAUSE && j->items[why->easiest].command != NULL)
		rules_copy_steps(p, &j->items[why->easiest]);
	else if (why->both[1] != PROBLEM_NO_CAUSE)
		rules_in_turn(p, j->items[why->both[0]].command, j->items[why->both[1]].command);
	rules_set_cause(j, p, why->cause);
}

const char *rules_explain_held(struct rule_context *j, struct problem *p, size_t i, size_t n)
{
	char words[256];
	const struct place place = place_judge(j->cluster, i, n, PLACE_RUNNING);
	if (!no_node_is_held(place.reason))
		return NULL;
	const struct no_place why = { .held = place.reason, .held_on = n };
	rules_concern(j, p, THING_NODE, j->cluster->nodes[n].name);
	p->command = text_or(rules_no_place_command(j, &why, p->subject), p->command);
	return rules_words(j, j->cluster->nodes[n].name, " ",
			   placement_describe(&place, words, sizeof(words)));
}

/* The resource that leaf `i` lacks on some node; CLUSTER_NONE: none. `there`: it must be on that node. */
static size_t no_node_find_needed(const struct rule_context *j, size_t i, bool *there)
{
	for (size_t n = 0; n < j->cluster->node_count; n++) {
		const struct place place = place_judge(j->cluster, i, n, PLACE_RUNNING);
		*there = place.reason == PLACE_FOLLOWS;
		if (place.reason == PLACE_WAITS || place.reason == PLACE_FOLLOWS ||
		    place.reason == PLACE_TOO_FEW)
			return cluster_resource_first(j->cluster, place.what);
	}
	return CLUSTER_NONE;
}

/* The longest chain of resources that wait for one another, as the members of a group do. */
#define NEEDS_MOST 16

/* Whether a resource is being started or moved, to a node where `follower` may run, which has to be with it (CLUSTER_NONE:
 * there is none). A running resource is only monitored again. */
static bool no_node_is_coming(const struct rule_context *j, size_t needed, size_t follower)
{
	const struct pcmk_resource *r = &j->pacemaker->resources[needed];
	if (!pcmk_is_under_way(r) || (r->role < PCMK_ROLE_STARTING && pcmk_is_running(r)))
		return false;
	for (uint32_t n = 0; n < r->node_count; n++) {
		if (follower == CLUSTER_NONE ||
		    placement_ban(j->cluster, follower, r->nodes[n], false) == NULL)
			return true;
	}
	return r->node_count == 0;
}

/* The part of a resource that is being started or moved, such as one instance of a clone after the other; CLUSTER_NONE:
 * none. */
static size_t no_node_find_coming(const struct rule_context *j, size_t needed, size_t follower)
{
	for (size_t i = needed; i < pcmk_subtree_end(j->pacemaker, needed); i++) {
		if (pcmk_is_leaf(&j->pacemaker->resources[i]) && no_node_is_coming(j, i, follower))
			return i;
	}
	return CLUSTER_NONE;
}

size_t rules_follows(const struct rule_context *j, size_t i)
{
	size_t needed = i;
	bool together = true;
	bool there = false;
	for (size_t k = 0; k < NEEDS_MOST && j->cluster->under_way > 0; k++) {
		needed = no_node_find_needed(j, needed, &there);
		together = together && there;
		if (needed == CLUSTER_NONE || needed == i)
			return CLUSTER_NONE;
		size_t coming = no_node_find_coming(j, needed, together ? i : CLUSTER_NONE);
		if (coming != CLUSTER_NONE)
			return coming;
	}
	return CLUSTER_NONE;
}

const char *rules_follows_words(struct rule_context *j, size_t needed)
{
	static const char *const words[PCMK_ROLE_COUNT] = {
		[PCMK_ROLE_STARTING] = " is still starting",
		[PCMK_ROLE_STOPPING] = " is still stopping",
		[PCMK_ROLE_MIGRATING] = " is still moving",
	};
	const struct pcmk_resource *r = &j->pacemaker->resources[needed];
	return rules_words(j, rules_id(r), text_or(words[r->role], " is still being probed"));
}

/* Describes a resource that waits for itself through others: "it and web wait for one another"; else NULL. */
static const char *no_node_circle_words(struct rule_context *j, struct problem *p, size_t i)
{
	struct place_circle circle;
	const char *names[PLACE_CIRCLE_MOST + 1] = { "it" };
	if (!placement_find_circle(j->cluster, i, &circle))
		return NULL;
	for (size_t k = 0; k < circle.count; k++) {
		names[k + 1] = rules_unit_id(j, circle.others[k]);
		rules_concern(j, p, THING_RESOURCE, names[k + 1]);
	}
	rules_concern(j, p, THING_NODE, circle.guest);
	if (circle.on_guest && circle.count == 1)
		return rules_words(j, "it is assigned to guest ", circle.guest, ", but ", names[1],
				   " is waiting for it");
	if (circle.guest != NULL && circle.count == 1)
		return rules_words(j, "it is waiting for ", names[1],
				   ", which would also run on its guest ", circle.guest);
	const struct names all = { names, circle.count + 1 };
	return rules_words(j, sentence_names_words(&all, PLACE_CIRCLE_MOST + 1, j->arena),
			   " are waiting for each other");
}

void rules_explain_circle(struct rule_context *j, struct problem *p, size_t i)
{
	if (p->said.reason != NULL)
		return;
	const char *why = no_node_circle_words(j, p, i);
	const char *timed = why == NULL ? no_node_timed_constraint(j, i) : NULL;
	if (timed != NULL)
		why = rules_words(j, "constraint ", timed,
				  " may currently prevent it from running");
	if (why == NULL)
		return;
	p->said.why = why;
	p->command = rules_command(j, "crm_resource", "--constraints", "-r", p->subject);
}

const char *rules_ban_name(const struct rule_context *j, const struct pcmk_ban *ban)
{
	const struct cib_constraint *constraint;
	if (cib_rule_find(rules_cib(j), ban->id, &constraint) != NULL && constraint->id != NULL)
		return constraint->id;
	return text_or(ban->id, "?");
}

bool rules_is_ban_by(const struct rule_context *j, const struct pcmk_ban *ban,
		     const char *attribute)
{
	const struct cib_constraint *constraint;
	const struct cib_rule *rule = cib_rule_find(rules_cib(j), ban->id, &constraint);
	return rule != NULL && cib_rule_asks_for(rule, attribute);
}
