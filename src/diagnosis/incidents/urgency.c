/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rates how urgent an open incident is for notifications. */

#include "diagnosis/incidents/urgency.h"

#include <sys/param.h>

#include "diagnosis/incidents/fault_location.h"
#include "model/problem_alerting.h"

static enum urgency_harm urgency_find_harm(const struct live_incident *incident,
					   struct names outage)
{
	if (outage.count > 0)
		return URGENCY_OUTAGE;
	/* A resource can be down without a service that shows it. A node's problem lists those. */
	const bool is_node_alone = incident->location.depth == DEPTH_NODE &&
				   incident->cause.kind != PROBLEM_LOSS &&
				   incident->cause.statement.missed.count == 0;
	if (incident->phase == LIVE_FAILING && incident->severity == SEVERITY_CRITICAL &&
	    live_incident_count_hit(incident) == 0 && !is_node_alone)
		return URGENCY_OUTAGE;
	return incident->location.depth == DEPTH_VIEW ? URGENCY_LOST_VISIBILITY : URGENCY_FAULT;
}

/* The worst root cause that is worth a message, or NULL. */
static const struct problem *urgency_find_worst(const struct problems *problems,
						const struct live_incident *incident,
						int64_t now_ms)
{
	const struct problem *worst = NULL;
	for (size_t i = 0; i < incident->root_count; i++) {
		const struct problem *p = &problems->items[incident->roots[i]];
		if (problem_alerting(p) == ALERTING_NEVER || p->acked_until_ms > now_ms ||
		    (p->of_clients && p->over))
			continue;
		if (worst == NULL || p->severity > worst->severity)
			worst = p;
	}
	return worst;
}

static bool urgency_awaits_cleanup(const struct problems *problems,
				   const struct live_incident *incident)
{
	for (size_t i = 0; i < incident->root_count; i++) {
		if (!problems->items[incident->roots[i]].over)
			return false;
	}
	return incident->phase == LIVE_STANDING && incident->cause.over;
}

static struct urgency_level urgency_find_current(const struct urgency *urgency,
						 enum severity severity)
{
	const struct live_floor *floor = &urgency->floor;
	const bool is_improving = floor->held == SEVERITY_CRITICAL
					  ? floor->current < floor->held
					  : urgency->incident->better_ms >= 0;
	if (severity == SEVERITY_CRITICAL && !is_improving)
		return urgency->held;
	return (struct urgency_level){ .severity = severity,
				       .harm = MIN(urgency->held.harm, URGENCY_FAULT) };
}

struct urgency urgency_of(const struct problems *problems, const struct live_incident *incident,
			  int64_t now_ms, struct arena *arena)
{
	const struct names outage = live_incident_outage(problems->incidents, incident, arena);
	const struct problem *worst = urgency_find_worst(problems, incident, now_ms);
	enum severity severity = worst == NULL ? SEVERITY_OK : worst->severity;
	struct urgency urgency = {
		.incident = incident,
		.cause = &incident->cause,
		.lead = &incident->cause,
		.floor = live_incident_floor(problems->incidents, incident),
		.held = { incident->severity, urgency_find_harm(incident, outage), outage },
		.awaits_cleanup = urgency_awaits_cleanup(problems, incident),
	};
	if (incident->lead != PROBLEM_NO_CAUSE)
		urgency.lead = &problems->items[incident->lead];
	const bool is_acked = incident->is_acked || urgency.lead->acked_until_ms > now_ms;
	/* Nobody is paged about a cause that is gone, and has left only its effects. */
	if (is_acked ||
	    (severity == SEVERITY_CRITICAL && incident->cause_gone_ms >= 0 &&
	     fault_location_of(problems, incident->lead).depth < incident->location.depth))
		urgency.cause = urgency.lead = worst;
	if (!is_acked)
		severity = severity_worse(severity, urgency.floor.current);
	if (severity <= SEVERITY_INFO)
		urgency.cause = NULL;
	urgency.current = urgency_find_current(&urgency, severity);
	return urgency;
}

bool urgency_is_fading(const struct urgency *urgency, enum severity severity)
{
	if (urgency->floor.current >= severity)
		return false;
	if (severity == SEVERITY_CRITICAL)
		return urgency->incident->better_ms >= 0;
	return urgency->incident->root_count == 0;
}
