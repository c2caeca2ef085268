/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recognizes the problems and downtime that an action's preview announced. */

#include "diagnosis/incidents/predicted.h"

#include <sys/param.h>

#include "base/clock.h"
#include "base/same.h"

/* A wrong or forged note must not explain a long outage. */
#define DOWNTIME_MOST_MS (5 * CLOCK_MINUTE_MS)

/* Whether a problem is no more than the absence of something, which an action can cause. */
static bool predicted_is_absence(enum problem_code code)
{
	switch (code) {
	case PROBLEM_APPLICATION_DOWN:
	case PROBLEM_BACKEND_DEGRADED:
	case PROBLEM_BACKEND_DOWN:
	case PROBLEM_BACKEND_MARGIN:
	case PROBLEM_BACKEND_WAS_DOWN:
	case PROBLEM_HAPROXY_DOWN:
	case PROBLEM_HAPROXY_RELOADED:
	case PROBLEM_LEFTOVER_CONSTRAINT:
	case PROBLEM_NODE_MAINTENANCE:
	case PROBLEM_NODE_OFFLINE:
	case PROBLEM_NODE_PENDING:
	case PROBLEM_NODE_SERVERS_DOWN:
	case PROBLEM_NODE_STANDBY:
	case PROBLEM_PROBE_FAILED:
	case PROBLEM_PROMOTED_TOO_FEW:
	case PROBLEM_RESOURCE_NOT_PROMOTED:
	case PROBLEM_RESOURCE_STOPPED:
	case PROBLEM_SERVER_CHECKS_FAIL:
	case PROBLEM_SERVER_DOWN:
	case PROBLEM_SERVER_DRAIN:
	case PROBLEM_SERVER_MAINT:
	case PROBLEM_SERVER_UP_ON_STANDBY_NODE:
	case PROBLEM_SOURCE_FAILED:
	case PROBLEM_SOURCE_STALE:
	case PROBLEM_TARGET_ROLE_STOPPED:
	case PROBLEM_TRAFFIC_STOPPED:
	case PROBLEM_TRANSITION_RUNNING:
	case PROBLEM_VIP_UNHELD:
	case PROBLEM_VIP_UNREACHABLE:
	case PROBLEM_VIP_WITHOUT_PROXY: return true;
	default: return false;
	}
}

bool predicted_has_source(const struct action_note *note, const struct cluster *cluster,
			  const struct snapshot_source *source)
{
	if (source == NULL || source->section_kind != SECTION_HAPROXY)
		return false;
	const size_t node = cluster_source_node(cluster, source);
	return node != CLUSTER_NONE &&
	       action_note_has(note->effects, ACTION_NOTE_HAPROXY, cluster->nodes[node].name);
}

/* A preview names primitives, and a problem may be about the group or clone around them. */
static bool predicted_has_resource(const struct action_note *note, const struct pacemaker *status,
				   const struct entity *entity)
{
	const struct pcmk_resource *all = status->resources;
	for (size_t i = 0; i < status->resource_count; i++) {
		if (!same_text(all[i].id, entity->name))
			continue;
		for (size_t k = i;
		     k < status->resource_count && (k == i || all[k].depth > all[i].depth); k++) {
			if (action_note_has(note->effects, "", all[k].id))
				return true;
		}
	}
	return false;
}

bool predicted_has_problem(const struct action_note *note, const struct cluster *cluster,
			   const struct problem *p)
{
	const struct entity *about = &p->about;
	const bool is_of_service = action_note_has(note->services, "", about->proxy);
	if (is_of_service && p->kind == PROBLEM_LOSS &&
	    (about->kind == ENTITY_BACKEND || about->kind == ENTITY_FRONTEND))
		return true;
	if (!predicted_is_absence(p->id))
		return false;
	if (action_note_has(note->changed, "", p->subject))
		return true;
	switch (about->kind) {
	case ENTITY_CLUSTER: return p->id == PROBLEM_TRANSITION_RUNNING;
	case ENTITY_SOURCE:
		return predicted_has_source(
			note, cluster, snapshot_source_find(cluster->snapshot, about->name, 0));
	case ENTITY_HAPROXY:
		return action_note_has(note->effects, ACTION_NOTE_HAPROXY, about->node);
	case ENTITY_RESOURCE:
	case ENTITY_APPLICATION: return predicted_has_resource(note, cluster->pacemaker, about);
	case ENTITY_SERVER:
		return action_note_has(note->changed, ACTION_NOTE_SERVER, about->name) ||
		       (action_note_has(note->effects, "", about->proxy) &&
			action_note_has(note->effects, ACTION_NOTE_SERVERS, about->node));
	default: return action_note_has(note->effects, "", about->name);
	}
}

int64_t predicted_downtime_ms(const struct action_note *note)
{
	return MIN(note->most_ms, DOWNTIME_MOST_MS) + PREDICTED_SLACK_MS;
}

bool predicted_has_cost(const struct action_note *note, const struct live_incident *incident)
{
	int64_t began_ms = MAX(incident->began_ms, incident->outage_ms);
	if (incident->is_from_start)
		began_ms = incident->cause.since_ms;
	if (began_ms >= 0 && (began_ms < note->id - PREDICTED_SLACK_MS ||
			      began_ms > note->id + action_note_span_ms(note) + PREDICTED_SLACK_MS))
		return false;
	for (size_t i = 0; i < incident->cost_count; i++) {
		if (!action_note_has(note->services, "", incident->costs[i].service) ||
		    incident->costs[i].failing_ms > predicted_downtime_ms(note))
			return false;
	}
	for (size_t i = 0; i < live_incident_count_hit(incident); i++) {
		if (!action_note_has(note->services, "", live_incident_hit(incident, i)))
			return false;
	}
	return true;
}

bool predicted_has_incident(const struct action_note *note, const struct cluster *cluster,
			    const struct live_incident *incident)
{
	if (incident->began_ms < 0 || !predicted_has_cost(note, incident))
		return false;
	const struct live_incident main = live_incident_in_hindsight(incident);
	return predicted_has_problem(note, cluster, &main.cause);
}
