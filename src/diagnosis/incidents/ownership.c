/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides which incident owns each root cause. */

#include <stdlib.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "diagnosis/incidents/claim.h"
#include "diagnosis/incidents/fault_location.h"
#include "diagnosis/incidents/levels.h"
#include "diagnosis/incidents/update.h"
#include "diagnosis/path/graph.h"
#include "model/cluster.h"
#include "model/reason.h"
#include "model/running_transition.h"

/* Only so many incidents are asked whether they explain something, to keep the cost linear. */
#define CLAIMANTS_MAX 64

static int ownership_compare_roots(const void *left, const void *right)
{
	const struct incident_root *a = left;
	const struct incident_root *b = right;
	const int stronger = (int)fault_location_strength(&b->location) -
			     (int)fault_location_strength(&a->location);
	return stronger != 0 ? stronger : (a->index > b->index) - (a->index < b->index);
}

/* The best explanations come first, so that they can claim the rest. */
static struct incident_root *ownership_find_roots(const struct incident_update *update,
						  size_t *count)
{
	const struct problems *problems = update->problems;
	struct incident_root *roots =
		arena_array_raw(update->scratch, problems->count, sizeof(*roots));
	*count = 0;
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		if (p->cause != PROBLEM_NO_CAUSE || p->severity <= SEVERITY_INFO)
			continue;
		roots[(*count)++] = (struct incident_root){
			.index = i,
			.problem = p,
			.key = arena_printf(update->scratch, "%s:%s", p->code, p->subject),
			.location = fault_location_of(problems, i),
		};
	}
	qsort(roots, *count, sizeof(*roots), ownership_compare_roots);
	return roots;
}

static void ownership_add(struct incident_update *update, struct incident_draft *draft,
			  struct incident_root *root)
{
	root->next = NULL;
	if (draft->first == NULL)
		draft->first = root;
	else
		draft->last->next = root;
	draft->last = root;
	update->owners[root->index] = draft;
}

static bool ownership_is_timely(const struct incident_update *update,
				const struct incident_draft *draft)
{
	return incident_is_within(update, draft->it.active_ms, INCIDENT_SPREAD_MS);
}

/* Counters that are read again have the failures of all the time out of sight. They return one
 * by one, and can do so before Pacemaker's status. */
static bool ownership_is_back_in_sight(const struct incident_update *update,
				       const struct live_incident *it)
{
	return incident_is_within(update, it->unseen_ms, INCIDENT_SPREAD_MS) &&
	       live_incident_in_hindsight(it).location.depth >= DEPTH_FRONT &&
	       (!live_incident_floor(update->after, it).is_unseen ||
		levels_is_blind(update->problems->path->cluster->snapshot, SECTION_PACEMAKER));
}

/* A risk that remains after a fault is gone would keep that incident open forever. So would a host
 * that holter cannot read again, once it has had its time to start. */
static bool ownership_outlasts(const struct incident_update *update,
			       const struct incident_draft *draft, const struct incident_root *root)
{
	const struct live_incident *it = &draft->it;
	if (draft->first != NULL || it->cause_gone_ms < 0)
		return false;
	if (root->location.depth == DEPTH_VIEW)
		return it->phase == LIVE_RECOVERING && it->location.depth > DEPTH_VIEW &&
		       !incident_is_within(update, it->active_ms, incident_aftermath_ms(it));
	return root->location.is_standing && root->location.depth == DEPTH_MARGIN &&
	       !incident_is_within(update, it->active_ms, INCIDENT_CONFIRM_MS);
}

/* A missing login shares an incident only with its like, and with other trouble of its source. */
static bool ownership_is_foreign(const struct live_incident *it, const struct problem *p)
{
	return it->cause.is_barred != p->is_barred &&
	       !(it->cause.kind == PROBLEM_UNREAD && p->kind == PROBLEM_UNREAD &&
		 same_text(it->cause.subject, p->subject));
}

/* The servers of backends that were down return one by one, and the last ones look like a fault of
 * their node. They are then judged like the first of them. */
static struct fault_location ownership_locate(const struct incident_update *update,
					      const struct live_incident *it,
					      const struct incident_root *root)
{
	const size_t effect = root->index + 1;
	if (it->cause.id != PROBLEM_BACKEND_DOWN ||
	    root->problem->id != PROBLEM_NODE_SERVERS_DOWN || root->location.is_primary ||
	    problem_effects_end(update->problems, root->index) == effect)
		return root->location;
	return fault_location_of(update->problems, effect);
}

static size_t ownership_line(const struct incident_update *update, const struct incident_root *root)
{
	return MIN(problem_group_leader(update->problems, root->index), root->index);
}

/* A node that has returned does not explain a daemon that fails on other nodes as well. */
static bool ownership_is_wider(const struct incident_update *update, const struct live_incident *it,
			       const struct incident_root *root)
{
	return it->location.depth == DEPTH_NODE && it->phase == LIVE_RECOVERING &&
	       root->location.depth == DEPTH_DAEMON &&
	       problem_statement(update->problems, ownership_line(update, root))->also_on.count > 0;
}

static bool ownership_claims(const struct incident_update *update,
			     const struct incident_draft *draft, const struct incident_root *root)
{
	const struct live_incident *it = &draft->it;
	if (it->merged_into != NULL || ownership_is_foreign(it, root->problem) ||
	    ownership_outlasts(update, draft, root) || ownership_is_wider(update, it, root))
		return false;
	if (root->location.depth == DEPTH_CLIENTS && ownership_is_back_in_sight(update, it))
		return true;
	/* What Pacemaker restarts belongs to the fault that it is recovering from. */
	if (root->location.is_passing && draft->first != NULL &&
	    running_transition_of(update->problems, draft->first->index) != NULL)
		return true;
	/* One change can cost each node the same margin. */
	if (it->phase != LIVE_OVER && root->location.depth == DEPTH_MARGIN &&
	    root->problem->id == it->cause.id && ownership_is_timely(update, draft))
		return true;
	/* Probes that start failing in the same poll probably share a cause. */
	if (root->problem->id == PROBLEM_PROBE_FAILED && it->cause.id == PROBLEM_PROBE_FAILED &&
	    draft->is_new && update->is_continuous && !it->is_from_start)
		return true;
	const struct fault_location location = ownership_locate(update, it, root);
	if (it->phase != LIVE_OVER)
		return claim_explains(update->problems->path, it, &location,
				      ownership_is_timely(update, draft));
	/* A fault that flaps is one incident. A later outage would be split off with the id, which
	 * links and messages already use for this one. */
	return update->is_continuous && !it->location.is_standing && !root->location.is_standing &&
	       claim_is_same_location(&it->location, &root->location) &&
	       incident_is_within(update, incident_over_ms(it), INCIDENT_REOPEN_MS);
}

/* Whether a root is about the lost servers of a service that is still critical. */
static bool ownership_is_of_outage(const struct incident_update *update,
				   const struct incident_root *root)
{
	const struct service_level *level =
		live_incidents_level(update->after, root->location.at.name);
	return (root->problem->id == PROBLEM_BACKEND_DEGRADED ||
		root->problem->id == PROBLEM_BACKEND_WAS_DOWN) &&
	       !root->location.is_primary && level != NULL && level->severity == SEVERITY_CRITICAL;
}

/* The incident that had a root, or MAP_NONE. The servers of a backend that was down return one by
 * one, so its last problems continue that one. */
static size_t ownership_find_former(const struct incident_update *update, const struct map *former,
				    const struct incident_root *root)
{
	const size_t was = map_get(former, root->key);
	if (was != MAP_NONE || !ownership_is_of_outage(update, root))
		return was;
	return map_get(former, arena_printf(update->scratch, "%s:%s",
					    problem_code_name(PROBLEM_BACKEND_DOWN),
					    root->location.at.name));
}

/* Whether a root stays where it was. An incident that has no better one always keeps it. */
static bool ownership_keeps(const struct incident_update *update,
			    const struct incident_draft *draft, const struct incident_root *root)
{
	if (ownership_is_foreign(&draft->it, root->problem) ||
	    ownership_outlasts(update, draft, root))
		return false;
	if (draft->first == NULL || (draft->it.cause_gone_ms >= 0 && !root->location.is_primary) ||
	    root->location.depth <= DEPTH_MARGIN)
		return true;
	return root->problem->id == draft->first->problem->id ||
	       ownership_is_of_outage(update, root) || ownership_claims(update, draft, root);
}

static struct incident_draft *ownership_find_claimant(const struct incident_update *update,
						      const struct incident_root *root)
{
	struct incident_draft *best = NULL;
	for (size_t i = 0; i < MIN(update->count, CLAIMANTS_MAX); i++) {
		struct incident_draft *draft = &update->drafts[i];
		if (!ownership_claims(update, draft, root))
			continue;
		if (draft->it.phase != LIVE_OVER &&
		    claim_is_same_location(&draft->it.location, &root->location))
			return draft;
		if (best == NULL || (best->it.phase == LIVE_OVER && draft->it.phase != LIVE_OVER))
			best = draft;
	}
	return best;
}

/* The same finding at several locations at once is one fault, as when a deployment breaks them
 * all. */
static bool ownership_began_with(const struct incident_update *update,
				 const struct incident_draft *alike,
				 const struct incident_root *root)
{
	if (alike == NULL || ownership_is_foreign(&alike->it, root->problem))
		return false;
	return alike->is_new || root->location.is_standing ||
	       incident_is_within(update, alike->it.seen_ms, INCIDENT_CONFIRM_MS);
}

/* When a cause goes, its effects become roots. Its incident must be able to claim them. */
static void ownership_note_vanished(struct incident_update *update,
				    const struct incident_root *roots, size_t count)
{
	struct map present = { 0 };
	for (size_t i = 0; i < count; i++)
		map_add(&present, roots[i].key, i);
	for (size_t i = 0; update->is_continuous && i < update->count; i++) {
		struct live_incident *it = &update->drafts[i].it;
		if (it->members.count > 0 && it->cause_gone_ms < 0 &&
		    map_get(&present, it->members.items[0]) == MAP_NONE)
			it->active_ms = update->now_ms;
	}
	map_done(&present);
}

/* Whether a root only repeats the reason of a deeper fault on its node. The servers of a repaired
 * daemon still have its last error until it has started. */
static bool ownership_is_echo(const struct incident_update *update,
			      const struct incident_root *root)
{
	const struct reason *reason = root->problem->reason;
	for (size_t i = 0; reason != NULL && i < MIN(update->count, CLAIMANTS_MAX); i++) {
		const struct live_incident *it = &update->drafts[i].it;
		if (it->phase != LIVE_OVER && it->location.depth > root->location.depth &&
		    it->cause.reason != NULL && it->cause.reason->kind == reason->kind &&
		    same_text(it->cause.reason->node, reason->node) &&
		    ownership_is_timely(update, &update->drafts[i]))
			return true;
	}
	return false;
}

/* The incident of each line of similar risks, by problem. A risk that a fault has masked at one
 * location returns to it. */
static struct incident_draft **ownership_find_lines(const struct incident_update *update,
						    const struct incident_root *roots, size_t count,
						    const struct map *former)
{
	struct incident_draft **lines = arena_array(update->scratch, update->problems->count,
						    sizeof(struct incident_draft *));
	for (const struct incident_root *root = roots; root < roots + count; root++) {
		const size_t was = map_get(former, root->key);
		if (was != MAP_NONE && root->location.is_standing &&
		    update->drafts[was].it.phase == LIVE_STANDING)
			lines[ownership_line(update, root)] = &update->drafts[was];
	}
	return lines;
}

/* Whether an incident's node is to be fenced although it was online, as after a failed stop. */
static bool ownership_is_condemned(const struct live_incident *it)
{
	return it->cause.id == PROBLEM_NODE_UNCLEAN && !it->location.is_lost_node;
}

static void ownership_assign_roots(struct incident_update *update, struct incident_root *roots,
				   size_t count)
{
	struct map former = { 0 };
	for (size_t i = 0; i < update->count; i++) {
		const struct live_incident *it = &update->drafts[i].it;
		/* One without a problem still lists its last ones, which another may have by now. */
		for (size_t k = 0; k < it->members.count; k++) {
			if (!map_add(&former, it->members.items[k], i) && it->root_count > 0)
				map_set(&former, it->members.items[k], i);
		}
	}
	ownership_note_vanished(update, roots, count);
	struct incident_draft **lines = ownership_find_lines(update, roots, count, &former);
	for (struct incident_root *root = roots; root < roots + count; root++) {
		const size_t line = ownership_line(update, root);
		struct incident_draft *draft = NULL;
		if (root->location.is_primary && root->location.depth == DEPTH_SERVERS)
			root->location.is_primary = !ownership_is_echo(update, root);
		const size_t was = ownership_find_former(update, &former, root);
		if (was != MAP_NONE && ownership_keeps(update, &update->drafts[was], root))
			draft = &update->drafts[was];
		else if (ownership_began_with(update, lines[line], root))
			draft = lines[line];
		else
			draft = ownership_find_claimant(update, root);
		if (draft == NULL)
			draft = opening_for_root(update, root);
		/* Such a node goes offline because of its fencing. */
		root->location.is_lost_node &= !ownership_is_condemned(&draft->it);
		ownership_add(update, draft, root);
		lines[line] = draft;
	}
	map_done(&former);
}

/* Whether the rules now list the cause of `part` below a problem of `whole`. */
static bool ownership_has_become_effect(const struct incident_update *update,
					const struct incident_draft *whole,
					const struct incident_draft *part)
{
	const struct problems *problems = update->problems;
	const struct problem *cause = &part->it.cause;
	for (const struct incident_root *root = whole->first; root != NULL; root = root->next) {
		const size_t end = problem_effects_end(problems, root->index);
		for (size_t i = root->index + 1; i < end; i++) {
			if (problems->items[i].id == cause->id &&
			    same_text(problems->items[i].subject, cause->subject))
				return true;
		}
	}
	return false;
}

/* A fault that returns, as when a node is lost again, has its first symptoms again. */
static bool ownership_began_together(const struct incident_draft *whole,
				     const struct incident_draft *part)
{
	const int64_t seen_ms = part->it.seen_ms;
	return MIN(llabs(whole->it.seen_ms - seen_ms), llabs(whole->it.rose_ms - seen_ms)) <
	       INCIDENT_SPREAD_MS;
}

/* Whether holter first learns of a node's trouble after its fencing, as when it had lost access. */
static bool ownership_is_unseen_fencing(const struct incident_draft *whole,
					const struct live_incident *part)
{
	const struct live_incident *it = &whole->it;
	const bool is_late =
		part->health == HEALTH_UNKNOWN || it->began_ms < it->seen_ms - INCIDENT_CONFIRM_MS;
	return whole->is_new && is_late && it->location.depth == DEPTH_NODE &&
	       !it->location.is_lost_node && !it->location.is_standing &&
	       same_text(it->location.at.node, part->location.at.node);
}

/* Otherwise it was an earlier fault, which the new one only masks. A daemon's fault can take
 * minutes to show, as when its start times out, and so can the fencing for a stop that does. The loss
 * of a node cannot. */
static bool ownership_was_symptom(const struct incident_update *update,
				  const struct incident_draft *whole,
				  const struct incident_draft *part)
{
	const struct fault_location *location = &part->it.location;
	if (ownership_began_together(whole, part) || claim_is_own_view(location, &whole->it.cause))
		return true;
	/* It has lost its services a poll earlier if the fencing first showed as a failed source. */
	const bool has_escalated =
		(ownership_is_condemned(&whole->it) ||
		 ownership_is_unseen_fencing(whole, &part->it)) &&
		(part->it.phase == LIVE_FAILING ||
		 incident_is_within(update, part->it.served_ms, INCIDENT_SPREAD_MS));
	if (has_escalated)
		return !location->is_standing;
	/* One cleanup can restart the resources of several faults. */
	if (whole->first->problem->id == PROBLEM_TRANSITION_RUNNING && whole->it.cost_count > 0)
		return false;
	return whole->it.location.depth < DEPTH_NODE && !part->it.is_waiting &&
	       !location->is_standing;
}

/* Sources are read one by one, so the first explanation of an outage can rest on half of the facts.
 * It goes within seconds, while its service is still down for another reason. */
static bool ownership_was_mistaken(const struct incident_update *update,
				   const struct incident_draft *whole,
				   const struct incident_draft *part)
{
	return part->first == NULL && part->it.phase == LIVE_FAILING && part->it.down.count > 0 &&
	       incident_is_within(update, part->it.seen_ms, INCIDENT_CONFIRM_MS) &&
	       ownership_began_together(whole, part) &&
	       costs_find_owner(update, part->it.down.items[0]) == whole;
}

static bool ownership_is_part(const struct incident_update *update,
			      const struct incident_draft *whole, const struct incident_draft *part)
{
	if (whole == part || whole->first == NULL || part->is_new || part->it.phase == LIVE_OVER)
		return false;
	if (part->first == NULL && ownership_has_become_effect(update, whole, part))
		return true;
	if (ownership_is_foreign(&whole->it, &part->it.cause))
		return false;
	if (!ownership_is_timely(update, whole) || part->it.active_ms < 0 ||
	    fault_location_strength(&whole->it.location) <
		    fault_location_strength(&part->it.location))
		return false;
	/* The record of an older failure may be all that is left of it. */
	const bool has_ended =
		part->first == NULL || (part->first->location.is_standing &&
					ownership_is_unseen_fencing(whole, &part->it));
	return (ownership_began_together(whole, part) || has_ended) &&
	       claim_explains(update->problems->path, &whole->it, &part->it.location, true);
}

/* A better explanation continues the incident of its first symptom. */
static void ownership_inherit(struct incident_draft *whole, struct incident_draft *part)
{
	const struct incident_draft heir = *whole;
	whole->is_new = false;
	whole->it.id = part->it.id;
	whole->it.seen_ms = part->it.seen_ms;
	whole->it.began_ms = part->it.began_ms;
	whole->it.relapses = part->it.relapses;
	const struct live_incident earlier = live_incident_in_hindsight(&part->it);
	whole->it.rose_ms = earlier.rose_ms;
	whole->it.has_main_cause = true;
	whole->it.main_cause = earlier.cause;
	whole->it.main_location = earlier.location;
	part->is_new = heir.is_new;
	part->it.id = heir.it.id;
	part->it.seen_ms = heir.it.seen_ms;
	part->it.began_ms = heir.it.began_ms;
}

/* Gives an incident the outages, identity and costs of its symptom. */
static void ownership_absorb(struct incident_update *update, struct incident_draft *whole,
			     struct incident_draft *part, size_t hit)
{
	if (part->it.outage_count > 0) {
		recurrence_close_earlier(update, whole, hit);
		recurrence_merge(&whole->it, &part->it);
	}
	if (whole->is_new || part->it.seen_ms < whole->it.seen_ms)
		ownership_inherit(whole, part);
	costs_merge(&whole->it, &part->it, update->scratch);
	whole->it.severity = severity_worse(whole->it.severity, part->it.severity);
	whole->it.peak = severity_worse(whole->it.peak, part->it.peak);
}

static void ownership_merge(struct incident_update *update, struct incident_draft *whole,
			    struct incident_draft *part)
{
	const bool was_symptom = ownership_was_symptom(update, whole, part);
	/* An earlier fault's outage would be told nowhere. It has no problem left, and ends by itself. */
	if (!was_symptom && part->it.cost_count > 0)
		return;
	const size_t hit = live_incident_count_hit(&whole->it) + live_incident_count_hit(&part->it);
	recurrence_close_earlier(update, part, hit);
	if (was_symptom)
		ownership_absorb(update, whole, part, hit);
	for (struct incident_root *root = part->first, *next; root != NULL; root = next) {
		next = root->next;
		ownership_add(update, whole, root);
	}
	part->first = part->last = NULL;
	part->it.merged_into = whole->it.id;
	part->it.phase = LIVE_OVER;
	part->it.severity = SEVERITY_OK;
	part->it.ended_ms = update->now_ms;
}

/* Unlike a symptom, a mistaken cause must not name the incident. */
static void ownership_correct(struct incident_update *update, struct incident_draft *whole,
			      struct incident_draft *part)
{
	ownership_merge(update, whole, part);
	whole->it.has_main_cause = false;
}

void ownership_assign(struct incident_update *update)
{
	size_t root_count;
	struct incident_root *roots = ownership_find_roots(update, &root_count);
	update->count = update->before == NULL ? 0 : update->before->count;
	/* Each former incident can close an outage, and so can a new one that continues it. */
	update->drafts = arena_array_raw(
		update->scratch, 3 * update->count + root_count + update->after->level_count,
		sizeof(*update->drafts));
	update->owners = arena_array(update->scratch, update->problems->count,
				     sizeof(struct incident_draft *));
	for (size_t i = 0; i < update->count; i++) {
		update->drafts[i] = (struct incident_draft){ .it = update->before->items[i] };
		if (update->drafts[i].it.health == HEALTH_UNKNOWN)
			update->drafts[i].it.unseen_ms = update->now_ms;
	}
	ownership_assign_roots(update, roots, root_count);
	for (size_t i = 0; i < update->count; i++) {
		for (size_t k = 0; k < MIN(update->count, CLAIMANTS_MAX); k++) {
			if (ownership_is_part(update, &update->drafts[i], &update->drafts[k]))
				ownership_merge(update, &update->drafts[i], &update->drafts[k]);
			else if (ownership_was_mistaken(update, &update->drafts[i],
							&update->drafts[k]))
				ownership_correct(update, &update->drafts[i], &update->drafts[k]);
		}
	}
}
