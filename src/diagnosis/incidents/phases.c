/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Moves an incident through its phases. A better explanation or a worse state shows at once. An
 * improvement shows once it has lasted, and never takes the incident below the levels of its
 * services (levels.h). */

#include <sys/param.h>

#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/incidents/claim.h"
#include "diagnosis/incidents/fault_location.h"
#include "diagnosis/incidents/levels.h"
#include "diagnosis/incidents/update.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/wording/age.h"
#include "diagnosis/wording/headline.h"
#include "diagnosis/wording/observations.h"
#include "model/cluster.h"
#include "model/reason.h"
#include "model/running_transition.h"

/* corosync's links are read every 5s, and a recovery needs a second reading. */
#define LINK_HOLD_MS 6000

/* A fault's cause shows within this time. What shows later may be a stage of its repair. */
#define DIAGNOSIS_MS 30000

static bool phases_is_cause(const struct live_incident *it, const struct incident_root *root)
{
	return root->problem->id == it->cause.id &&
	       same_text(root->problem->subject, it->cause.subject);
}

/* By depth, then by severity, then by what is known. Among equals, the cause stays the lead. */
static bool phases_leads(const struct live_incident *it, const struct incident_root *root,
			 const struct incident_root *other)
{
	const unsigned strength = fault_location_strength(&root->location);
	/* A setting explains nothing but the redundancy that it costs. */
	if ((root->location.depth == DEPTH_SETUP) != (other->location.depth == DEPTH_SETUP))
		return root->location.depth == DEPTH_SETUP;
	const bool are_peers = root->location.depth == other->location.depth &&
			       root->location.is_passing == other->location.is_passing;
	if (are_peers && root->problem->severity != other->problem->severity)
		return root->problem->severity > other->problem->severity;
	if (strength != fault_location_strength(&other->location))
		return strength > fault_location_strength(&other->location);
	return phases_is_cause(it, root);
}

/* NULL without a problem. */
static const struct incident_root *phases_choose_lead(const struct incident_draft *draft)
{
	const struct incident_root *lead = draft->first;
	for (const struct incident_root *root = lead; root != NULL; root = root->next) {
		if (phases_leads(&draft->it, root, lead))
			lead = root;
	}
	return lead;
}

/* Whether a fail count keeps a resource stopped, so that no wait will start it. */
static bool phases_is_given_up(const struct problems *problems, const struct incident_root *root)
{
	if (root->problem->id != PROBLEM_RESOURCE_STOPPED || root->location.is_passing)
		return false;
	for (size_t i = root->index, end = problem_effects_end(problems, i); i < end; i++) {
		if (problems->items[i].id == PROBLEM_FAIL_COUNT_BAN)
			return true;
	}
	return false;
}

/* Whether holter would still see the cause if it were there. */
static bool phases_can_see_cause(const struct incident_update *update,
				 const struct live_incident *it)
{
	const enum section_kind source =
		it->location.depth <= DEPTH_SERVERS ? SECTION_HAPROXY : SECTION_PACEMAKER;
	return !live_incident_floor(update->after, it).is_unseen &&
	       !levels_is_blind(update->problems->path->cluster->snapshot, source);
}

static enum severity phases_worst(const struct incident_draft *draft)
{
	if (draft->first == NULL)
		return MIN(draft->it.severity, SEVERITY_WARNING);
	enum severity worst = SEVERITY_OK;
	for (const struct incident_root *root = draft->first; root != NULL; root = root->next)
		worst = severity_worse(worst, root->problem->severity);
	return worst;
}

/* Whether a problem has a reason of its own, so that it will not end by waiting. */
static bool phases_is_fault(const struct problems *problems, const struct incident_root *root)
{
	const struct running_transition *transition = running_transition_of(problems, root->index);
	const struct fault_location *location = &root->location;
	if (location->is_primary)
		return true;
	if (transition != NULL)
		return transition->awaited.is_overdue;
	return phases_is_given_up(problems, root) ||
	       (root->problem->severity == SEVERITY_CRITICAL && location->depth == DEPTH_DAEMON &&
		location->is_explained && !location->is_passing);
}

/* Whether the cause was seen to end, and all that is left should end by itself. A cause that gives
 * way to an outage or a critical problem has not ended: all hosts may have followed the first. Only
 * a node's return is read from the membership, and its daemons need time to start. */
static bool phases_is_aftermath(const struct incident_update *update,
				const struct incident_draft *draft,
				const struct incident_root *lead)
{
	const struct live_incident *it = &draft->it;
	const bool is_bad = draft->does_harm || phases_worst(draft) == SEVERITY_CRITICAL;
	const bool may_boot = it->location.depth == DEPTH_NODE && lead != NULL &&
			      (it->cause_gone_ms < 0 ||
			       incident_is_within(update, it->cause_gone_ms, INCIDENT_BOOT_MS));
	if ((is_bad && !may_boot) || !phases_can_see_cause(update, it))
		return false;
	if (lead == NULL)
		return true;
	if (!update->is_continuous || it->location.depth <= DEPTH_MARGIN ||
	    it->cause.kind == PROBLEM_UNREAD || phases_is_fault(update->problems, lead))
		return false;
	if (it->cause_gone_ms >= 0 &&
	    !incident_is_within(update, it->active_ms, incident_aftermath_ms(it)))
		return false;
	return !draft->is_new && !phases_is_cause(it, lead) &&
	       lead->location.depth < it->location.depth;
}

static size_t phases_extent(const struct statement *statement)
{
	return statement->also.count + statement->also_on.count;
}

/* Whether a count of failed servers may be too low: a new HAProxy checks them one by one. */
static bool phases_is_recounting(const struct incident_update *update, const struct problem *p,
				 int64_t span_ms)
{
	if (update->history == NULL ||
	    (p->id != PROBLEM_NODE_SERVERS_DOWN && p->id != PROBLEM_BACKEND_DEGRADED))
		return false;
	for (size_t i = 0; i < update->history->instances.count; i++) {
		const struct history_instance *instance = update->history->instances.items[i];
		if (instance->reloaded_ms >= 0 &&
		    incident_is_within(update, instance->reloaded_ms, span_ms))
			return true;
	}
	return false;
}

/* Whether the lead takes the place of the cause now. One that is neither worse nor a better
 * explanation waits, as any improvement does. */
static bool phases_replaces_cause(const struct incident_update *update,
				  const struct incident_draft *draft,
				  const struct incident_root *lead)
{
	const struct live_incident *it = &draft->it;
	const enum severity severity = lead->problem->severity;
	if (draft->is_new || update->hold_ms == 0 || severity > it->cause.severity)
		return true;
	if (lead->location.depth > DEPTH_MARGIN &&
	    fault_location_strength(&lead->location) > fault_location_strength(&it->location))
		return true;
	/* A milder cause must not show with the severity of the worse one. */
	if (severity < it->cause.severity && phases_worst(draft) < it->severity) {
		const struct live_floor floor = live_incident_floor(update->after, it);
		return it->better_ms >= 0 &&
		       (floor.held <= severity || floor.current > SEVERITY_OK) &&
		       !incident_is_within(update, it->better_ms, update->hold_ms);
	}
	const bool is_same = phases_is_cause(it, lead);
	if (is_same && phases_is_recounting(update, lead->problem, update->hold_ms))
		return false;
	if (severity == it->cause.severity && (is_same || lead->location.depth >= DEPTH_NODE))
		return true;
	/* An invalid haproxy.cfg explains the failed resource that was seen before it. */
	if (lead->location.is_primary && !is_same)
		return true;
	return it->cause_gone_ms >= 0 &&
	       !incident_is_within(update, it->cause_gone_ms, update->hold_ms);
}

/* Whether a problem lacks the reason that was shown for it only because its host is silent. */
static bool phases_awaits_reason(const struct problem *now, const struct problem *known)
{
	return now->id == known->id && now->reason != NULL && now->reason->gap != REASON_GAP_NONE &&
	       known->reason != NULL && known->reason->text != NULL;
}

/* One server's unit explains nothing about another, while a resource takes its fault along. */
static bool phases_is_elsewhere(const struct problem *now, const struct problem *known)
{
	return now->about.kind == ENTITY_SERVER && now->about.node != NULL &&
	       known->reason != NULL && known->reason->node != NULL &&
	       !same_text(now->about.node, known->reason->node);
}

/* Whether the cause's clients were failing at the last update. A backend's incident can stay open
 * for the clients of another. */
static bool phases_was_failing(const struct incident_update *update, const struct live_incident *it)
{
	return it->phase == LIVE_FAILING && it->health > HEALTH_RECOVERING &&
	       (it->location.at.kind != ENTITY_BACKEND ||
		live_incidents_level(update->before, it->location.at.name) != NULL);
}

/* Whether the cause has been seen, and stated, all along. It may have missed a poll, or more while
 * its clients kept failing or reloads followed each other. */
static bool phases_has_stood(const struct incident_update *update,
			     const struct incident_draft *draft)
{
	const struct live_incident *it = &draft->it;
	const int64_t missed_ms = it->cause_gone_ms >= 0 ? it->cause_gone_ms : it->empty_ms;
	if (!update->is_continuous || draft->is_new || headline_is_recovery(it))
		return false;
	return missed_ms < 0 || phases_was_failing(update, it) ||
	       incident_is_within(update, missed_ms, 2 * update->hold_ms) ||
	       phases_is_recounting(update, &it->cause, 2 * update->hold_ms);
}

/* Since when the lead's line has been true. HAProxy forgets that when it is reloaded, so a statement
 * that holter has watched all along keeps its time. */
static int64_t phases_date_cause(const struct incident_update *update,
				 const struct incident_draft *draft,
				 const struct incident_root *lead,
				 const struct statement *statement)
{
	const struct live_incident *it = &draft->it;
	const struct problem *p = lead->problem;
	const struct problem *known = &it->cause;
	const int64_t since_ms = age_of_line(update->problems, lead->index).since_ms;
	if (update->before == NULL)
		return since_ms;
	if (phases_has_stood(update, draft) && phases_is_cause(it, lead) && !p->over &&
	    !known->over) {
		if (phases_extent(statement) > phases_extent(&known->statement))
			return update->now_ms;
		if (phases_extent(statement) == phases_extent(&known->statement) &&
		    same_text(statement->state, known->statement.state) && known->since_ms >= 0)
			return known->since_ms;
	}
	/* A notice can be days old when it turns into a fault. */
	if (since_ms >= 0)
		return it->seen_ms < update->now_ms ? since_ms : MAX(since_ms, it->began_ms);
	return history_seen_ms(update->history, p->code, p->subject) < 0 ? update->now_ms : -1;
}

static void phases_set_cause(const struct incident_update *update, struct incident_draft *draft,
			     const struct incident_root *lead)
{
	struct live_incident *it = &draft->it;
	const struct problems *problems = update->problems;
	const struct problem known = it->cause;
	const struct fault_location was = it->location;
	const bool has_changed =
		!phases_is_cause(it, lead) || lead->problem->severity != known.severity;
	if (has_changed && update->before != NULL)
		it->active_ms = update->now_ms;
	const size_t line = MIN(problem_group_leader(problems, lead->index), lead->index);
	const struct statement *statement = problem_statement(problems, line);
	const int64_t since_ms = phases_date_cause(update, draft, lead, statement);
	it->cause = *lead->problem;
	it->location = lead->location;
	it->cause_gone_ms = -1;
	it->cause.statement = *statement;
	it->cause.since_ms = since_ms;
	it->cause.text = text_or(problem_group_text(problems, line), it->cause.text);
	if (!claim_is_same_location(&was, &it->location) &&
	    !claim_is_same_daemon(&was.at, &it->location.at))
		return;
	/* Once it is no longer UNCLEAN, nothing else says that an offline node was lost. */
	it->location.is_lost_node |= was.is_lost_node && it->cause.id == PROBLEM_NODE_OFFLINE &&
				     !it->location.is_standing;
	if (phases_is_elsewhere(&it->cause, &known))
		return;
	if (!observations_has_quote(&it->cause) && it->cause.difference_count == 0) {
		it->cause.quotes = known.quotes;
		it->cause.differences = known.differences;
		it->cause.difference_count = known.difference_count;
	}
	/* A host that stops answering takes its reason along, but the reason still holds. That of a
	 * setting or an old failure holds for no other problem. */
	if (was.is_explained && !it->location.is_explained && !(was.is_standing && has_changed)) {
		it->location.is_explained = true;
		if (phases_awaits_reason(&it->cause, &known)) {
			it->cause.statement.reason = known.statement.reason;
			it->cause.statement.then = known.statement.then;
		}
		it->cause.reason = known.reason;
		/* "Pacemaker cannot start it" is out of date once the start has begun. */
		const bool is_starting = known.id == PROBLEM_RESOURCE_STOPPED && !known.under_way &&
					 it->cause.under_way;
		if (known.statement.why != NULL && !is_starting) {
			it->cause.statement.why = known.statement.why;
			it->cause.statement.is_effect = known.statement.is_effect;
		}
	}
}

/* Whether the cause is a better account of the fault than the main one, which the summary names. */
static bool phases_is_main_cause(const struct incident_update *update,
				 const struct live_incident *it)
{
	const struct problem *former = &it->main_cause;
	const struct fault_location *was = &it->main_location;
	/* Once a lost node is fenced, it can look like one that was stopped. */
	if (was->is_lost_node && it->location.is_standing)
		return false;
	/* The record of a failure that was recovered from explains no later outage. */
	if (former->id == PROBLEM_FAILED_ACTION_OLD)
		return true;
	/* Resources move before their node leaves, and its own problem is milder than theirs. */
	if (was->is_passing && was->depth < DEPTH_NODE && it->cause.id == PROBLEM_NODE_OFFLINE)
		return true;
	if (it->location.is_passing != was->is_passing && was->depth > DEPTH_MARGIN)
		return was->is_passing && it->cause.severity >= former->severity;
	/* A node that is cut off reports lost quorum, which is still the loss of that node. */
	if (claim_is_own_view(was, &it->cause))
		return false;
	/* A node's later codes say what became of it. */
	if (it->cause.severity > former->severity ||
	    it->location.depth >= MAX(was->depth, DEPTH_NODE))
		return true;
	if (was->depth <= DEPTH_MARGIN ||
	    (was->is_standing && former->severity < SEVERITY_CRITICAL))
		return true;
	/* One server of a failing service may only be the last to be repaired. */
	const bool has_narrowed = it->location.depth <= DEPTH_SERVERS && was->at.node == NULL &&
				  it->location.at.node != NULL;
	if (it->cause.severity < former->severity || has_narrowed)
		return false;
	if (it->cause.id == former->id && same_text(it->cause.subject, former->subject))
		return phases_extent(&it->cause.statement) >= phases_extent(&former->statement);
	if (!incident_is_within(update, it->rose_ms, DIAGNOSIS_MS))
		return false;
	if (it->cause.id == former->id)
		return phases_extent(&it->cause.statement) >= phases_extent(&former->statement);
	return fault_location_strength(&it->location) > fault_location_strength(was);
}

/* Whether more effects are to be expected. Nearly everything is behind a node or a VIP, so their
 * steady outage must not count: it would hide every second fault. */
static bool phases_is_spreading(const struct incident_update *update,
				const struct incident_draft *draft)
{
	const struct live_incident *it = &draft->it;
	const struct running_transition *transition = update->problems->transition;
	const bool is_wide = it->location.depth >= DEPTH_HOST || it->location.depth == DEPTH_FRONT;
	/* Pacemaker starts one service after another, as when a node returns. */
	if (transition != NULL && !transition->awaited.is_overdue &&
	    incident_is_within(update, it->active_ms, INCIDENT_SPREAD_MS))
		return true;
	if (it->is_waiting)
		return false;
	return is_wide ? draft->down.count != it->down.count && it->better_ms < 0
		       : draft->down.count > 0;
}

/* Whether each service that the incident names, has touched or has hit is served, whatever else may
 * affect it. A host's problem also disappears when the last servers of its backends go down. */
static bool phases_are_clients_served(const struct incident_update *update,
				      const struct incident_draft *draft)
{
	const struct live_incident *it = &draft->it;
	for (size_t i = 0; i < it->touched.count; i++) {
		if (incident_is_failing(update, draft, it->touched.items[i].name))
			return false;
	}
	return !draft->does_harm && costs_are_served(update, draft) &&
	       !incident_is_failing(update, draft, it->location.at.name) &&
	       !incident_is_failing(update, draft, text_or(it->cause.statement.name, ""));
}

static void phases_explain(const struct incident_update *update, struct incident_draft *draft)
{
	struct live_incident *it = &draft->it;
	if (!it->has_main_cause) {
		it->main_cause = it->cause;
		it->main_location = it->location;
	}
	const struct incident_root *lead = phases_choose_lead(draft);
	it->lead = lead == NULL ? PROBLEM_NO_CAUSE : lead->index;
	it->is_waiting = phases_is_aftermath(update, draft, lead);
	if (lead != NULL && !it->is_waiting && phases_replaces_cause(update, draft, lead))
		phases_set_cause(update, draft, lead);
	else if (it->cause_gone_ms < 0)
		it->active_ms = it->cause_gone_ms = update->now_ms;
	/* A second outage is a fault of its own, unless it is the restart that repairs the first. */
	const bool is_restart = it->main_location.at.kind == ENTITY_UNIT &&
				claim_is_same_location(&it->main_location, &it->location);
	const bool has_risen = it->cause.severity > (is_restart ? it->peak : it->severity) &&
			       !it->location.is_passing && it->cause_gone_ms < 0;
	if (has_risen)
		it->rose_ms = update->now_ms;
	it->has_main_cause = incident_is_late_effect(it) ||
			     (!draft->is_new && !has_risen && !phases_is_main_cause(update, it));
	if (update->before != NULL && phases_is_spreading(update, draft))
		it->active_ms = update->now_ms;
}

static enum live_phase phases_observe(const struct incident_update *update,
				      const struct incident_draft *draft)
{
	const struct live_incident *it = &draft->it;
	if (draft->does_harm)
		return LIVE_FAILING;
	/* The cleanup of an old failure is no recovery. */
	if (draft->first == NULL && it->phase == LIVE_STANDING)
		return LIVE_STANDING;
	if ((it->is_waiting || it->location.is_passing) && phases_are_clients_served(update, draft))
		return LIVE_RECOVERING;
	return it->location.is_standing ? LIVE_STANDING : LIVE_CONTAINED;
}

/* Whether Pacemaker is working on an entity, or a rule is waiting to see whether a finding about it
 * lasts. After a cleanup, nothing else shows that a start is about to time out again. */
static bool phases_is_unsettled(const struct problems *problems, const struct entity *at)
{
	if (at->kind == ENTITY_RESOURCE && problems->transition != NULL &&
	    map_get(&problems->transition->resources, at->name) != MAP_NONE)
		return true;
	if (at->kind != ENTITY_RESOURCE && at->kind != ENTITY_BACKEND)
		return false;
	for (size_t i = 0; i < problems->held_count; i++) {
		if (problems->held[i].about.name == NULL)
			continue;
		const struct entity held =
			fault_location_whole(problems->path, &problems->held[i].about);
		if (fault_location_overlaps(&held, at))
			return true;
	}
	return false;
}

/* How long an improvement of this incident must last. */
static int64_t phases_hold_ms(const struct incident_update *update, const struct live_incident *it)
{
	/* A setting without effects has no aftermath. */
	if (!update->is_continuous || (it->phase == LIVE_STANDING && it->touched.count <= 1))
		return 0;
	if (it->location.at.kind == ENTITY_LINK && it->location.depth < DEPTH_HOST)
		return MAX(update->hold_ms, LINK_HOLD_MS);
	return update->hold_ms;
}

/* Whether an incident has had no problem for long enough, and none is about to show. */
static bool phases_is_over(const struct incident_update *update, const struct live_incident *it,
			   int64_t hold_ms)
{
	if (it->empty_ms < 0 || incident_is_within(update, it->empty_ms, hold_ms))
		return false;
	return hold_ms == 0 || !phases_is_unsettled(update->problems, &it->location.at);
}

static void phases_note_time(const struct incident_update *update, int64_t *since_ms, bool holds)
{
	if (!holds)
		*since_ms = -1;
	else if (*since_ms < 0)
		*since_ms = update->now_ms;
}

/* Lowers nothing that a service's level still holds. */
static void phases_apply_floor(const struct incident_update *update, struct incident_draft *draft)
{
	struct live_incident *it = &draft->it;
	it->down = (struct names){ draft->down.items, draft->down.count };
	it->failing = (struct names){ draft->failing.items, draft->failing.count };
	if (live_incident_count_hit(it) == 0)
		return;
	it->phase = LIVE_FAILING;
	it->severity = severity_worse(it->severity, live_incident_floor(update->after, it).held);
}

static void phases_grade(const struct incident_update *update, struct incident_draft *draft)
{
	struct live_incident *it = &draft->it;
	const enum live_phase phase = phases_observe(update, draft);
	const enum severity severity = phases_worst(draft);
	const int64_t hold_ms = phases_hold_ms(update, it);
	const bool is_empty = draft->first == NULL && !draft->does_harm;
	phases_note_time(update, &it->empty_ms, is_empty);
	phases_note_time(update, &it->better_ms,
			 is_empty || phase < it->phase || severity < it->severity);
	const bool is_confirmed = !incident_is_within(update, it->better_ms, hold_ms);
	it->phase = is_confirmed ? phase : MAX(it->phase, phase);
	it->severity = is_confirmed ? severity : severity_worse(it->severity, severity);
	phases_apply_floor(update, draft);
	it->health = live_incident_floor(update->after, it).worst;
	it->peak = severity_worse(it->peak, it->severity);
	if (is_confirmed && it->phase != LIVE_FAILING && phases_is_over(update, it, hold_ms)) {
		it->phase = LIVE_OVER;
		it->severity = SEVERITY_OK;
		it->ended_ms = it->empty_ms;
		it->better_ms = -1;
	} else if (!is_empty && it->phase == phase && it->severity == severity) {
		it->better_ms = -1;
	}
}

/* The fault is back, or one of its former problems is. */
static void phases_reopen(const struct incident_update *update, struct incident_draft *draft)
{
	struct live_incident *it = &draft->it;
	const struct incident_root *root = draft->first;
	it->phase = LIVE_RECOVERING;
	it->ended_ms = -1;
	if (root->location.is_passing || !claim_is_same_location(&it->location, &root->location))
		return;
	it->relapses++;
	it->has_main_cause = false;
	it->rose_ms = it->active_ms = update->now_ms;
	it->location = root->location; /* the last reason may not be this one's */
	phases_set_cause(update, draft, root);
}

void phases_advance(struct incident_update *update, struct incident_draft *draft)
{
	struct live_incident *it = &draft->it;
	if (it->phase == LIVE_OVER && draft->first != NULL)
		phases_reopen(update, draft);
	it->lead = PROBLEM_NO_CAUSE;
	if (it->phase == LIVE_OVER) {
		it->down = it->failing = (struct names){ 0 };
		it->health = HEALTH_OK;
		return;
	}
	phases_explain(update, draft);
	phases_grade(update, draft);
	recurrence_follow(update, it);
	if (it->phase != LIVE_OVER && (it->better_ms >= 0 || it->cause_gone_ms >= 0))
		update->after->is_settling = true;
}
