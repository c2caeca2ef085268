/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on resources that are down or unpromoted on purpose: by their target-role, since nobody manages them, or since their
 * node was shut down. */

#include "base/same.h"
#include "base/text.h"
#include "model/cib.h"
#include "model/pacemaker.h"
#include "placement/place.h"
#include "rules/context.h"
#include "rules/dependencies.h"
#include "rules/down_addresses.h"
#include "rules/list.h"
#include "rules/no_node.h"
#include "rules/resource_facts.h"

static bool kept_stopped_is_disabled_leaf(const struct pcmk_resource *leaf)
{
	return pcmk_is_disabled(leaf) != 0;
}

/* The outermost resource that a person has stopped with this leaf. A stopped group is reported as one, even if a member has
 * a target-role of its own: that does not run without the others. */
static size_t kept_stopped_disabled_whole(const struct rule_context *j, size_t leaf)
{
	const struct pcmk_resource *all = j->pacemaker->resources;
	size_t whole = rules_whole(j->pacemaker, leaf, kept_stopped_is_disabled_leaf);
	for (int32_t up = all[whole].parent; up >= 0; up = all[up].parent) {
		if (all[up].disabled == TRI_TRUE &&
		    placement_role(j->cluster, (size_t)up, NULL) == PCMK_ROLE_STOPPED)
			whole = (size_t)up;
	}
	return whole;
}

/* Adds the evidence of the target-role of a leaf, with the place in the CIB where it is set, and the command that changes
 * it there. Started allows promotion, too. */
static void kept_stopped_offer_start(struct rule_context *j, struct problem *p, size_t whole,
				     size_t leaf)
{
	const struct cib_resource *r = j->cluster->resources[leaf].cib;
	const char *id = j->pacemaker->resources[whole].id;
	const char *place = "";
	if (r != NULL && cib_pair_find(&r->meta, "target-role") != NULL) {
		const struct cib_resource *from =
			cib_meta_set_on(j->cluster->cib, r, "target-role");
		place = from == NULL ? "; cib: set in rsc_defaults"
				     : rules_text(j, "; cib: set on %s %s",
						  cib_kind_name(from->kind), from->id);
		if (from != NULL && from->kind != CIB_TEMPLATE)
			id = from->id;
	}
	p->evidence = rules_text(j, "pacemaker: %s target_role=%s%s", p->subject,
				 j->pacemaker->resources[leaf].target_role, place);
	p->command = rules_command(j, "crm_resource", "--meta", "-r", id, "-p", "target-role", "-v",
				   "Started");
}

/* Notes which leaves are down. Returns the first known address of these, which users miss, or NULL. */
static const char *kept_stopped_missed_address(struct rule_context *j, size_t whole, size_t end)
{
	const char *first = NULL;
	for (size_t i = whole; i < end; i++) {
		if (pcmk_is_running(&j->pacemaker->resources[i]))
			continue;
		rules_note_down(j, i);
		if (first == NULL)
			first = rules_address(j, i);
	}
	return first;
}

/* A running resource with the target-role Stopped is being stopped, unless Pacemaker does not act on it. */
static struct statement kept_stopped_describe_running(struct rule_context *j, size_t whole,
						      size_t end)
{
	const char *id = rules_id(&j->pacemaker->resources[whole]);
	const char *address = NULL;
	bool managed = j->maintenance_mode == PROBLEM_NO_CAUSE && j->no_quorum == PROBLEM_NO_CAUSE;
	for (size_t i = whole; i < end; i++) {
		managed = managed && j->pacemaker->resources[i].managed != TRI_FALSE;
		address = text_or(address, rules_address(j, i));
	}
	if (!managed)
		return (struct statement){ .name = id,
					   .verb = VERB_IS,
					   .state = "still running despite target-role=Stopped" };
	return (struct statement){ .name = id,
				   .verb = VERB_IS,
				   .state = "being stopped",
				   .why = "target-role=Stopped",
				   .then = address == NULL
						   ? NULL
						   : rules_words(j, "users will lose ", address) };
}

/* A connection has the name of its remote node. Users miss the node, so the node's problem gets the command. */
static void kept_stopped_explain_connection(struct rule_context *j, struct problem *p)
{
	size_t lost = rules_of_node(j, j->node_lost, p->subject);
	if (lost == PROBLEM_NO_CAUSE)
		return;
	j->items[lost].command = p->command;
	rules_set_cause(j, p, lost);
}

void rule_target_role_stopped(struct rule_context *j)
{
	size_t done = 0; /* resources below this index are checked */
	for (size_t k = 0; k < j->abnormal_count; k++) {
		size_t i = j->abnormal[k];
		if (i < done || !kept_stopped_is_disabled_leaf(&j->pacemaker->resources[i]))
			continue;
		size_t whole = kept_stopped_disabled_whole(j, i);
		done = pcmk_subtree_end(j->pacemaker, whole);
		const struct pcmk_resource *r = &j->pacemaker->resources[whole];
		struct problem *p = rules_add(j, THING_RESOURCE, rules_id(r));
		if (p == NULL)
			continue;
		const char *address = kept_stopped_missed_address(j, whole, done);
		if (placement_role(j->cluster, whole, NULL) != PCMK_ROLE_STOPPED)
			p->said = kept_stopped_describe_running(j, whole, done);
		else if (address != NULL)
			p->said = (struct statement){
				.kind = "VIP",
				.name = address,
				.verb = VERB_IS,
				.state = "down",
				.is_down = true,
				.why = rules_words(j,
						   r->kind == PCMK_GROUP ? "group " : "resource ",
						   rules_id(r), " is disabled (target-role)"),
			};
		else
			p->said = (struct statement){ .name = rules_id(r),
						      .verb = VERB_IS,
						      .state = "disabled (target-role=Stopped)" };
		kept_stopped_offer_start(j, p, whole, i);
		map_add(&j->disabled, rules_id(r), rules_last(j));
		kept_stopped_explain_connection(j, p);
	}
}

/* Whether a leaf can be promoted: for others this target-role has no effect. */
static bool kept_stopped_is_in_promotable(const struct pacemaker *pacemaker, size_t leaf)
{
	enum pcmk_role role = pacemaker->resources[leaf].role;
	return pacemaker->resources[pcmk_unit(pacemaker, leaf)].promotable == TRI_TRUE ||
	       role == PCMK_ROLE_UNPROMOTED || role == PCMK_ROLE_PROMOTED;
}

void rule_target_role_unpromoted(struct rule_context *j)
{
	size_t done = 0; /* resources below this index are checked */
	for (size_t k = 0; k < j->abnormal_count; k++) {
		size_t i = j->abnormal[k];
		if (i < done || !pcmk_is_told_to_follow(&j->pacemaker->resources[i]) ||
		    !kept_stopped_is_in_promotable(j->pacemaker, i))
			continue;
		size_t whole = rules_whole(j->pacemaker, i, pcmk_is_told_to_follow);
		done = pcmk_subtree_end(j->pacemaker, whole);
		const struct pcmk_resource *r = &j->pacemaker->resources[whole];
		struct problem *p = rules_add(j, THING_RESOURCE, rules_id(r));
		if (p == NULL)
			continue;
		bool leads = placement_role(j->cluster, whole, NULL) == PCMK_ROLE_PROMOTED;
		p->said = (struct statement){
			.name = rules_id(r),
			.verb = VERB_IS,
			.state = leads ? "still promoted despite target-role=Unpromoted"
				       : "kept unpromoted by target-role",
		};
		kept_stopped_offer_start(j, p, whole, i);
		map_add(&j->unpromoted, rules_id(r), rules_last(j));
	}
}

/* Whether a leaf has stopped, should run, and is not managed by Pacemaker. */
static bool kept_stopped_is_left_down(const struct pcmk_resource *leaf)
{
	return leaf->managed == TRI_FALSE && leaf->role == PCMK_ROLE_STOPPED &&
	       !pcmk_is_running(leaf) && !pacemaker_is_fence_device(leaf) &&
	       leaf->orphaned != TRI_TRUE && leaf->locked_to == NULL && !pcmk_is_disabled(leaf);
}

/* Adds that no node could run an unmanaged resource, even if Pacemaker managed it. */
static void kept_stopped_add_no_place(struct rule_context *j, struct problem *p, size_t leaf)
{
	struct no_place nowhere;
	if (!rules_lacks_node(j, leaf, PLACE_RUNNING, &nowhere))
		return;
	p->said.why = rules_words(j, p->said.why, " and no node can run it: ",
				  rules_no_place_words(j, p, leaf, &nowhere, "it"));
	p->said.whys = rules_words(j, p->said.whys, " and no node can run them: ",
				   rules_no_place_words(j, NULL, leaf, &nowhere, "each"));
	const char *shown = rules_no_place_command(j, &nowhere, p->subject);
	if (nowhere.by_person)
		rules_in_turn(p, p->command, j->items[nowhere.easiest].command);
	else if (nowhere.cause != PROBLEM_NO_CAUSE)
		p->command = j->items[nowhere.cause].command;
	else if (shown != NULL)
		p->command = shown;
	rules_set_cause(j, p, nowhere.cause);
}

/* Whether a failed monitor keeps a leaf stopped until it is cleaned up. Pacemaker lists no such failure for unmanaged
 * resources. */
static bool kept_stopped_needs_cleanup(const struct rule_context *j, size_t leaf)
{
	const struct cib_resource *r = rules_cib_resource(j, leaf);
	if (!rules_calls_for(r, NULL, "stop") && !rules_calls_for(r, NULL, "block"))
		return false;
	for (size_t h = cluster_history_first(j->cluster, leaf); h != CLUSTER_NONE;
	     h = cluster_history_next(j->cluster, h)) {
		const struct pcmk_history *history = &j->pacemaker->history[h];
		for (size_t i = 0; i < history->operation_count; i++) {
			const struct pcmk_operation *o = &history->operations[i];
			if (same_text(o->task, "monitor") && o->rc != 0 && o->rc != 8)
				return true;
		}
	}
	return false;
}

/* Whether failures that Pacemaker remembers keep a leaf from a node. */
static bool kept_stopped_has_failed_too_often(const struct rule_context *j, size_t leaf)
{
	for (size_t n = 0; n < j->cluster->node_count; n++) {
		if (place_judge_after(j->cluster, leaf, n, PLACE_RUNNING, PLACE_UNABLE).reason ==
		    PLACE_FAILED)
			return true;
	}
	return false;
}

static void kept_stopped_add_left_down(struct rule_context *j, size_t whole, size_t leaf)
{
	const char *id = rules_id(&j->pacemaker->resources[whole]);
	const char *failed = rules_base(j, j->pacemaker->resources[leaf].id);
	const struct pcmk_failure *failure = rules_failure(j, failed, NULL);
	bool all = j->maintenance_mode != PROBLEM_NO_CAUSE;
	struct problem *p = rules_add(j, THING_RESOURCE, id);
	if (p == NULL)
		return;
	p->said = (struct statement){
		.name = id,
		.verb = VERB_IS,
		.state = "down",
		.is_down = true,
		.reason = rules_failure_reason(j, failure),
		.why = all ? "Pacemaker will not start it in maintenance mode" : "it is unmanaged",
		.whys = all ? "Pacemaker will not start them in maintenance mode"
			    : "they are unmanaged",
	};
	p->evidence = rules_text(j, "pacemaker: %s role=Stopped managed=false", id);
	p->command = all ? j->items[j->maintenance_mode].command : rules_manage_command(j, whole);
	const char *cleanup = rules_next_command(j, failed, true);
	if (failure != NULL || kept_stopped_has_failed_too_often(j, leaf) ||
	    kept_stopped_needs_cleanup(j, leaf))
		rules_in_turn(p, p->command, cleanup);
	else if (!all)
		kept_stopped_add_no_place(j, p, leaf);
	if (!all && p->otherwise_command != NULL)
		p->manages_first = rules_manage_target(j, whole);
}

/* Failed resources have a problem already. */
void rules_find_left_down(struct rule_context *j)
{
	size_t done = 0; /* resources below this index are checked */
	for (size_t k = 0; k < j->abnormal_count; k++) {
		size_t i = j->abnormal[k];
		if (i < done || !kept_stopped_is_left_down(&j->pacemaker->resources[i]) ||
		    pcmk_is_kept_stopped(j->pacemaker, i) ||
		    placement_serves(j->cluster, pcmk_unit(j->pacemaker, i)))
			continue;
		size_t whole = rules_whole(j->pacemaker, i, kept_stopped_is_left_down);
		done = pcmk_subtree_end(j->pacemaker, whole);
		if (rules_find(&j->resource_problems, j->pacemaker->resources[whole].id) !=
		    PROBLEM_NO_CAUSE)
			continue;
		/* Pacemaker would not start it even if it managed it. */
		if (rules_waits_for(j, i) != PROBLEM_NO_CAUSE) {
			rules_add_waiting(j, i, whole, NULL);
			continue;
		}
		kept_stopped_add_left_down(j, whole, i);
		rules_note_down(j, i);
		rules_note_resource(j, i);
	}
}

static bool kept_stopped_is_locked(const struct pcmk_resource *leaf)
{
	return leaf->locked_to != NULL;
}

void rule_shutdown_lock(struct rule_context *j)
{
	size_t done = 0; /* resources below this index are checked */
	for (size_t k = 0; k < j->abnormal_count; k++) {
		size_t i = j->abnormal[k];
		const struct pcmk_resource *leaf = &j->pacemaker->resources[i];
		if (i < done || !kept_stopped_is_locked(leaf) || pcmk_is_running(leaf))
			continue;
		size_t whole = rules_whole(j->pacemaker, i, kept_stopped_is_locked);
		done = pcmk_subtree_end(j->pacemaker, whole);
		const char *id = rules_id(&j->pacemaker->resources[whole]);
		struct problem *p = rules_add(j, THING_RESOURCE, id);
		if (p == NULL)
			continue;
		p->said = (struct statement){
			.name = id,
			.verb = VERB_IS,
			.state = "down",
			.is_down = true,
			.why = rules_words(j, "a shutdown lock ties it to ", leaf->locked_to,
					   ", which was shut down"),
			.whys = rules_words(j, "a shutdown lock ties them to ", leaf->locked_to,
					    ", which was shut down")
		};
		p->evidence = rules_text(j, "pacemaker: %s role=Stopped locked_to=%s",
					 rules_id(leaf), leaf->locked_to);
		p->command = rules_command(j, "crm_resource", "--refresh", "-r", leaf->id, "-N",
					   leaf->locked_to);
		rules_concern(j, p, THING_NODE, leaf->locked_to);
		rules_set_cause(j, p, rules_of_node(j, j->node_lost, leaf->locked_to));
		rules_note_resource(j, i);
	}
}

void rule_resource_disabled(struct rule_context *j)
{
	size_t done = 0;
	for (size_t k = 0; k < j->abnormal_count; k++) {
		size_t i = j->abnormal[k];
		if (i < done || !kept_stopped_is_disabled_leaf(&j->pacemaker->resources[i]))
			continue;
		size_t whole = kept_stopped_disabled_whole(j, i);
		done = pcmk_subtree_end(j->pacemaker, whole);
		size_t count = 0;
		for (size_t l = whole; l < done; l++)
			count += pcmk_is_leaf(&j->pacemaker->resources[l]) &&
				 !pcmk_is_running(&j->pacemaker->resources[l]);
		const struct pcmk_resource *r = &j->pacemaker->resources[whole];
		const char *id = rules_id(r);
		struct problem *p = count == 0 ? NULL : rules_add(j, THING_RESOURCE, id);
		if (p == NULL)
			continue;
		/* A backend often has the name of the group that serves it, and is up. */
		p->said = (struct statement){
			.kind = r->kind == PCMK_GROUP ? "group" : NULL,
			.name = id,
			.verb = VERB_IS,
			.state = "disabled",
			.why = rules_text(j, "%zu instance%s stopped", count,
					  count == 1 ? " is" : "s are"),
		};
		p->evidence = rules_text(j, "pacemaker: %s target_role=%s", id,
					 j->pacemaker->resources[i].target_role);
		rules_set_cause(j, p, rules_find(&j->disabled, id));
	}
}
