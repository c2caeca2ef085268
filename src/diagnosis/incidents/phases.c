/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The course of one incident. A better explanation or a worse state shows at once. An improvement
 * shows once it has lasted. */

#include <sys/param.h>

#include "base/arena.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/incidents/claim.h"
#include "diagnosis/incidents/fault_place.h"
#include "diagnosis/incidents/update.h"
#include "model/reason.h"
#include "model/running_transition.h"

/* After a node or the cluster is back, its daemons get this long to start. */
#define BOOT_MS 60000

/* corosync's links are read every 5s, and a recovery needs a second reading. */
#define LINK_QUIET_MS 6000

/* An incident ends no sooner after its last problem, by the number of its relapses. */
static const int64_t quiet_ms[] = { 1500, 20000, INCIDENT_REOPEN_MS };

static bool phases_is_cause(const struct live_incident *it, const struct incident_root *root)
{
	return root->problem->id == it->cause.id &&
	       same_text(root->problem->subject, it->cause.subject);
}

/* By depth, then by severity, then by what is known. Among equals, the cause stays the lead. */
static bool phases_leads(const struct live_incident *it, const struct incident_root *root,
			 const struct incident_root *other)
{
	const unsigned strength = fault_place_strength(&root->place);
	/* A setting explains nothing but the redundancy that it costs. */
	if ((root->place.depth == DEPTH_SETUP) != (other->place.depth == DEPTH_SETUP))
		return root->place.depth == DEPTH_SETUP;
	const bool are_peers = root->place.depth == other->place.depth &&
			       root->place.is_passing == other->place.is_passing;
	if (are_peers && root->problem->severity != other->problem->severity)
		return root->problem->severity > other->problem->severity;
	/* A fault, or what is left of it, says more than a move that met or repaired it. */
	const bool is_move = root->problem->id == PROBLEM_LEFTOVER_CONSTRAINT;
	if (are_peers && is_move != (other->problem->id == PROBLEM_LEFTOVER_CONSTRAINT))
		return !is_move;
	if (strength != fault_place_strength(&other->place))
		return strength > fault_place_strength(&other->place);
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
	if (root->problem->id != PROBLEM_RESOURCE_STOPPED || root->place.is_passing)
		return false;
	for (size_t i = root->index, end = problem_effects_end(problems, i); i < end; i++) {
		if (problems->items[i].id == PROBLEM_FAIL_COUNT_BAN)
			return true;
	}
	return false;
}

/* Whether the lead takes the place of the cause, which may be an earlier state of itself. */
static bool phases_is_new_cause(const struct incident_update *update,
				const struct incident_draft *draft,
				const struct incident_root *lead)
{
	const struct live_incident *it = &draft->it;
	const struct fault_place *place = &lead->place;
	const int64_t aftermath_ms = it->place.depth >= DEPTH_HOST ? BOOT_MS : INCIDENT_SPREAD_MS;
	if (draft->is_new || !update->is_continuous || place->is_primary ||
	    it->place.depth <= DEPTH_MARGIN)
		return true;
	const struct running_transition *transition =
		running_transition_of(update->problems, lead->index);
	if (transition != NULL && transition->awaited.is_overdue)
		return true;
	if (transition == NULL && phases_is_given_up(update->problems, lead))
		return true;
	/* An outage with a reason of its own does not end by waiting. */
	if (lead->problem->severity == SEVERITY_CRITICAL && place->depth == DEPTH_DAEMON &&
	    place->is_explained && !place->is_passing && transition == NULL)
		return true;
	if (it->cause_gone_ms >= 0 && !incident_is_within(update, it->active_ms, aftermath_ms))
		return true;
	if (place->is_passing && !it->place.is_passing &&
	    (it->place.is_explained || it->place.depth >= DEPTH_FRONT))
		return place->depth >= DEPTH_HOST && place->depth > it->place.depth;
	return phases_is_cause(it, lead) || place->depth >= it->place.depth;
}

/* Whether the cause's place is just as broken as before, and the lead has no reason to add. */
static bool phases_is_equivalent(const struct live_incident *it, const struct incident_root *lead)
{
	const struct fault_place *place = &lead->place;
	if (place->depth <= DEPTH_MARGIN || place->is_explained ||
	    !claim_is_same_place(&it->place, place))
		return false;
	return lead->problem->severity == it->cause.severity && place->depth == it->place.depth &&
	       place->is_standing == it->place.is_standing &&
	       place->is_passing == it->place.is_passing;
}

/* Whether the lead has the reason that the clients' failures already have, as a restarted server
 * does until it logs again. */
static bool phases_repeats_reason(const struct live_incident *it, const struct incident_root *lead)
{
	const struct reason *known = it->cause.reason;
	const struct reason *reason = lead->problem->reason;
	return known != NULL && reason != NULL && same_text(known->text, reason->text);
}

/* Whether servers fail their checks long after clients began to fail, as when they are restarted. */
static bool phases_is_late(const struct incident_update *update, const struct live_incident *it,
			   const struct incident_root *lead)
{
	return it->place.depth == DEPTH_CLIENTS && lead->place.depth == DEPTH_SERVERS &&
	       (!lead->place.is_explained || phases_repeats_reason(it, lead)) &&
	       !incident_is_within(update, it->seen_ms, INCIDENT_SPREAD_MS);
}

/* Whether the lead only puts the same trouble in other words. Symptoms follow each other quickly at
 * the start of a fault, codes of equal rank can alternate, as timeouts and errors do, and a problem
 * often turns milder just before it ends. */
static bool phases_is_rewording(const struct incident_update *update,
				const struct live_incident *it, const struct incident_root *lead)
{
	const struct fault_place *place = &lead->place;
	if (!update->is_continuous || lead->problem->severity > it->cause.severity ||
	    place->is_primary || place->depth >= DEPTH_NODE)
		return false;
	if (phases_is_cause(it, lead) && lead->problem->severity == it->cause.severity)
		return false;
	const bool is_late = phases_is_late(update, it, lead);
	const bool is_symptom =
		it->place.depth <= DEPTH_VIEW || place->depth == DEPTH_HOST || is_late;
	if (!is_symptom &&
	    (place->depth != it->place.depth || place->is_explained > it->place.is_explained))
		return false;
	const bool adds_nothing = phases_is_equivalent(it, lead) || (is_late && place->is_passing);
	const int64_t hold_ms = adds_nothing ? INCIDENT_SPREAD_MS : INCIDENT_CONFIRM_MS;
	return it->cause_gone_ms < 0 || incident_is_within(update, it->cause_gone_ms, hold_ms);
}

static enum severity phases_worst(const struct incident_draft *draft)
{
	enum severity worst = MIN(draft->it.severity, SEVERITY_WARNING);
	for (const struct incident_root *root = draft->first; root != NULL; root = root->next)
		worst = root == draft->first ? root->problem->severity
					     : severity_worse(worst, root->problem->severity);
	return worst;
}

/* Whether the cause has just turned milder, or gone from some of its nodes. It may be about to end. */
static bool phases_is_shrinking(const struct incident_update *update,
				const struct live_incident *it, const struct incident_root *lead)
{
	const struct statement *said = problem_statement(update->problems, lead->index);
	if (!update->is_continuous || !phases_is_cause(it, lead) ||
	    lead->problem->severity > it->cause.severity)
		return false;
	if (lead->problem->severity == it->cause.severity &&
	    said->also_on.count >= it->cause.said.also_on.count)
		return false;
	return it->cause_gone_ms < 0 ||
	       incident_is_within(update, it->cause_gone_ms, INCIDENT_CONFIRM_MS);
}

/* Whether the lead is an improvement that phases_grade() has yet to confirm. It must not be shown
 * with the impact of the worse cause. */
static bool phases_is_unconfirmed(const struct incident_update *update,
				  const struct incident_draft *draft,
				  const struct incident_root *lead)
{
	const struct live_incident *it = &draft->it;
	if (!update->is_continuous || phases_worst(draft) >= it->severity ||
	    lead->problem->severity >= it->cause.severity ||
	    fault_place_strength(&lead->place) > fault_place_strength(&it->place))
		return false;
	return it->better_ms < 0 || incident_is_within(update, it->better_ms, INCIDENT_CONFIRM_MS);
}

/* Whether a problem is the move or ban that has ended an outage. If the resource was only stopped,
 * the constraint may be the reason instead. */
static bool phases_is_override(const struct problem *p, const struct problem *cause)
{
	return p->id == PROBLEM_LEFTOVER_CONSTRAINT && p->severity < cause->severity &&
	       cause->id != p->id && cause->id != PROBLEM_RESOURCE_STOPPED;
}

static bool phases_are_servers_returning(const struct live_incident *it,
					 const struct incident_root *lead)
{
	if (lead->place.depth != DEPTH_SERVERS || it->place.depth < DEPTH_SERVERS ||
	    lead->place.is_standing)
		return false;
	const bool has_shrunk = it->place.at.node == NULL && lead->place.at.node != NULL;
	return has_shrunk ||
	       (!phases_is_cause(it, lead) && lead->problem->severity < it->cause.severity);
}

/* A repair takes several steps. Meanwhile the outage remains the story, though what is left of it
 * keeps its own advice. */
static bool phases_is_ebbing(const struct incident_update *update, const struct live_incident *it,
			     const struct incident_root *lead)
{
	const bool is_new_override =
		!it->place.is_standing && phases_is_override(lead->problem, &it->main_cause);
	if (!update->is_continuous || !(is_new_override || phases_are_servers_returning(it, lead)))
		return false;
	return it->cause_gone_ms < 0 ||
	       incident_is_within(update, it->cause_gone_ms, INCIDENT_SPREAD_MS);
}

/* Whether a problem lacks the reason that was shown for it only because its host is silent. */
static bool phases_awaits_reason(const struct problem *now, const struct problem *known)
{
	return now->id == known->id && now->reason != NULL && now->reason->gap != REASON_GAP_NONE &&
	       known->reason != NULL && known->reason->text != NULL;
}

static void phases_set_cause(const struct incident_update *update, struct live_incident *it,
			     const struct incident_root *lead)
{
	const struct problems *problems = update->problems;
	const struct problem known = it->cause;
	const struct fault_place was = it->place;
	const bool has_changed =
		!phases_is_cause(it, lead) || lead->problem->severity != known.severity;
	if (has_changed && update->before != NULL)
		it->active_ms = update->now_ms;
	it->cause = *lead->problem;
	it->place = lead->place;
	it->cause_gone_ms = -1;
	const size_t line = MIN(problem_group_leader(problems, lead->index), lead->index);
	it->cause.said = *problem_statement(problems, line);
	it->cause.text = text_or(problem_group_words(problems, line), it->cause.text);
	if (!claim_is_same_place(&was, &it->place) && !claim_is_same_daemon(&was.at, &it->place.at))
		return;
	it->place.is_lost_node |= was.is_lost_node && it->cause.id == PROBLEM_NODE_OFFLINE;
	/* A host that stops answering takes its reason along, but the reason still holds. */
	if (was.is_explained && !it->place.is_explained) {
		it->place.is_explained = true;
		if (phases_awaits_reason(&it->cause, &known)) {
			it->cause.said.reason = known.said.reason;
			it->cause.said.then = known.said.then;
		}
		it->cause.reason = known.reason;
		it->cause.said.why = text_or(known.said.why, it->cause.said.why);
	}
}

static size_t phases_extent(const struct problem *p)
{
	return p->said.also.count + p->said.also_on.count;
}

/* Whether requests now fail on one node only, after the whole service was down. */
static bool phases_has_narrowed(const struct live_incident *it)
{
	if (it->main_place.depth != DEPTH_CLIENTS || it->main_place.at.node != NULL ||
	    it->place.at.node == NULL || it->place.is_explained > it->main_place.is_explained)
		return false;
	const struct live_toll *toll =
		FIND_BY(it->tolls, it->toll_count, service, it->place.at.name);
	return toll != NULL && toll->was_down;
}

/* Whether the cause is only what is left of the main one, and no better account of it. */
static bool phases_is_remainder(const struct live_incident *it)
{
	const struct problem *former = &it->main_cause;
	if (it->cause.severity > former->severity || it->place.depth > it->main_place.depth ||
	    (it->place.is_primary && !it->main_place.is_primary))
		return false;
	if (it->cause.id == former->id && phases_extent(&it->cause) < phases_extent(former))
		return true;
	if (phases_is_override(&it->cause, former) || phases_has_narrowed(it))
		return true;
	/* A node's later codes say what became of it, and harmless planned work is no fault. */
	if (it->place.depth >= DEPTH_NODE ||
	    (it->main_place.is_standing && former->severity < SEVERITY_CRITICAL) ||
	    fault_place_strength(&it->place) > fault_place_strength(&it->main_place))
		return false;
	return it->cause.id != former->id || it->cause.severity < former->severity;
}

/* Whether more effects are to be expected. Nearly everything is behind a node or a VIP, so their
 * steady outage must not count: it would hide every second fault. */
static bool phases_is_spreading(const struct incident_update *update,
				const struct incident_draft *draft)
{
	const struct live_incident *it = &draft->it;
	const struct running_transition *transition = update->problems->transition;
	const bool is_wide = it->place.depth >= DEPTH_HOST || it->place.depth == DEPTH_FRONT;
	if (transition != NULL && !transition->awaited.is_overdue &&
	    incident_is_within(update, it->active_ms, INCIDENT_SPREAD_MS))
		return true;
	if (it->is_waiting)
		return false;
	return is_wide ? draft->down.count != it->down.count && it->better_ms < 0
		       : draft->down.count > 0;
}

static void phases_explain(const struct incident_update *update, struct incident_draft *draft)
{
	struct live_incident *it = &draft->it;
	if (!it->has_main_cause) {
		it->main_cause = it->cause;
		it->main_place = it->place;
	}
	const bool was_standing = it->place.is_standing;
	const struct incident_root *lead = phases_choose_lead(draft);
	it->lead = lead == NULL ? PROBLEM_NO_CAUSE : lead->index;
	it->is_waiting = lead == NULL || !phases_is_new_cause(update, draft, lead);
	draft->is_ebbing = !it->is_waiting && phases_is_ebbing(update, it, lead);
	if (!it->is_waiting && !draft->is_ebbing && !phases_is_rewording(update, it, lead) &&
	    !phases_is_shrinking(update, it, lead) && !phases_is_unconfirmed(update, draft, lead))
		phases_set_cause(update, it, lead);
	else if (it->cause_gone_ms < 0)
		it->active_ms = it->cause_gone_ms = update->now_ms;
	/* A daemon's restart can cost as much as the fault that it repairs. */
	const bool is_same_daemon = it->main_place.at.kind == THING_UNIT &&
				    claim_is_same_place(&it->main_place, &it->place);
	const bool is_worse = it->cause.severity > (is_same_daemon ? it->peak : it->severity) ||
			      was_standing > it->place.is_standing;
	/* However bad its return is, the node's loss came first. */
	const bool is_return = it->cause.id == PROBLEM_NODE_RECOVERING &&
			       it->main_place.depth == DEPTH_NODE && !it->main_place.is_passing;
	it->has_main_cause =
		!draft->is_new && (is_return || (!is_worse && phases_is_remainder(it)));
	if (!it->is_waiting)
		it->is_cause_over = false;
	else if (draft->does_harm &&
		 !incident_is_within(update, it->cause_gone_ms, INCIDENT_CONFIRM_MS))
		it->is_cause_over = true;
	if (update->before != NULL && phases_is_spreading(update, draft))
		it->active_ms = update->now_ms;
}

static enum live_phase phases_observe(const struct incident_draft *draft)
{
	const struct live_incident *it = &draft->it;
	if (draft->does_harm)
		return LIVE_FAILING;
	if (draft->first == NULL && it->phase == LIVE_STANDING)
		return LIVE_STANDING;
	if (it->is_waiting || draft->is_ebbing || it->place.is_passing)
		return LIVE_RECOVERING;
	return it->place.is_standing ? LIVE_STANDING : LIVE_CONTAINED;
}

/* Whether Pacemaker is working on a thing, or a rule is waiting to see whether a finding about it
 * lasts. After a cleanup, nothing else shows that a start is about to time out again. */
static bool phases_is_unsettled(const struct problems *problems, const struct thing *at)
{
	if (at->kind == THING_RESOURCE && problems->transition != NULL &&
	    map_get(&problems->transition->resources, at->name) != MAP_NONE)
		return true;
	if (at->kind != THING_RESOURCE && at->kind != THING_BACKEND)
		return false;
	for (size_t i = 0; i < problems->held_count; i++) {
		if (problems->held[i].about.name == NULL)
			continue;
		const struct thing held =
			fault_place_whole(problems->path, &problems->held[i].about);
		if (fault_place_overlaps(&held, at))
			return true;
	}
	return false;
}

/* Whether an incident without a problem has been quiet for long enough. */
static bool phases_is_quiet(const struct incident_update *update, const struct live_incident *it)
{
	const bool has_failed = !it->place.is_standing || it->cause.id == PROBLEM_FAILED_ACTION_OLD;
	if (has_failed && phases_is_unsettled(update->problems, &it->place.at))
		return false;
	return !incident_is_within(update, it->empty_ms,
				   quiet_ms[MIN(it->relapses, ARRAY_SIZE(quiet_ms) - 1)]);
}

/* Whether a backend has a server in maintenance or draining, as during its restart. */
static bool phases_has_disabled_server(const struct problems *problems, const struct thing *at)
{
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		if (p->id != PROBLEM_SERVER_MAINT && p->id != PROBLEM_SERVER_DRAIN)
			continue;
		const struct thing server = fault_place_whole(problems->path, &p->about);
		if (fault_place_overlaps(&server, at))
			return true;
	}
	return false;
}

/* A setting without effects has no aftermath. Unless its server was taken out, a partial loss of
 * requests ends only after many have succeeded, which is confirmation enough. */
static bool phases_needs_no_confirmation(const struct incident_update *update,
					 const struct incident_draft *draft)
{
	const struct live_incident *it = &draft->it;
	/* A first impression that the hosts' reports have corrected. */
	if (it->is_from_start && draft->first == NULL &&
	    incident_is_within(update, it->seen_ms, INCIDENT_SPREAD_MS))
		return true;
	if (it->phase == LIVE_STANDING)
		return it->touched.count <= 1;
	return draft->first == NULL && it->cause.of_clients && it->failing.count > 0 &&
	       it->down.count == 0 && it->relapses == 0 &&
	       !phases_has_disabled_server(update->problems, &it->place.at);
}

/* How long a fault can show no problem, and still be there. */
static int64_t phases_gap_ms(const struct fault_place *place)
{
	if (place->at.kind == THING_LINK && place->depth < DEPTH_HOST)
		return LINK_QUIET_MS;
	/* Requests are samples, and a slow one has yet to fail. */
	return place->depth == DEPTH_CLIENTS ? INCIDENT_CONFIRM_MS : quiet_ms[0];
}

static void phases_note_time(const struct incident_update *update, int64_t *since_ms, bool holds)
{
	if (!holds)
		*since_ms = -1;
	else if (*since_ms < 0)
		*since_ms = update->now_ms;
}

static void phases_grade(const struct incident_update *update, struct incident_draft *draft)
{
	struct live_incident *it = &draft->it;
	const enum live_phase phase = phases_observe(draft);
	const enum severity severity = phases_worst(draft);
	const bool is_empty = draft->first == NULL;
	const bool is_immediate =
		!update->is_continuous || phases_needs_no_confirmation(update, draft);
	phases_note_time(update, &it->empty_ms, is_empty);
	phases_note_time(update, &it->better_ms,
			 is_empty || phase < it->phase || severity < it->severity);
	const bool is_confirmed =
		is_immediate ||
		(!incident_is_within(update, it->better_ms, INCIDENT_CONFIRM_MS) &&
		 !incident_is_within(update, it->empty_ms, phases_gap_ms(&it->place)));
	if (is_empty && is_confirmed && (is_immediate || phases_is_quiet(update, it))) {
		it->phase = LIVE_OVER;
		it->severity = SEVERITY_OK;
		it->ended_ms = it->empty_ms;
		it->better_ms = -1;
		return;
	}
	it->phase = is_confirmed ? phase : MAX(it->phase, phase);
	it->severity = is_confirmed ? severity : severity_worse(it->severity, severity);
	it->peak = severity_worse(it->peak, it->severity);
	if (is_confirmed && !is_empty)
		it->better_ms = -1;
}

/* The fault is back, or its aftermath came late. */
static void phases_reopen(const struct incident_update *update, struct live_incident *it,
			  const struct incident_root *root)
{
	it->phase = LIVE_RECOVERING;
	it->ended_ms = -1;
	if (root->place.is_passing || !claim_is_same_place(&it->place, &root->place))
		return;
	it->relapses++;
	it->has_main_cause = false;
	it->active_ms = update->now_ms;
	it->place = root->place; /* the last reason may not be this one's */
	phases_set_cause(update, it, root);
}

void phases_advance(struct incident_update *update, struct incident_draft *draft)
{
	struct live_incident *it = &draft->it;
	if (it->phase == LIVE_OVER && draft->first != NULL)
		phases_reopen(update, it, draft->first);
	it->lead = PROBLEM_NO_CAUSE;
	if (it->phase != LIVE_OVER) {
		phases_explain(update, draft);
		phases_grade(update, draft);
	}
	if (draft->down.count + draft->failing.count > 0 || it->phase != LIVE_FAILING) {
		it->down = (struct names){ draft->down.items, draft->down.count };
		it->failing = (struct names){ draft->failing.items, draft->failing.count };
	}
	if (it->phase != LIVE_OVER && (it->better_ms >= 0 || it->cause_gone_ms >= 0))
		update->after->is_settling = true;
}
