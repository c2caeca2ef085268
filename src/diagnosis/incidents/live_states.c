/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Derives the state of each service, resource and node from the open incidents and alarm levels. */

#include "diagnosis/incidents/live_states.h"

#include <stdlib.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/vec.h"
#include "diagnosis/wording/headline.h"

static struct live_state live_states_of_service(const struct live_incidents *all,
						const struct live_incident *incident, size_t index)
{
	const char *name = live_incident_hit(incident, index);
	const struct service_level *level = live_incidents_level(all, name);
	/* Without a level, it is behind a silent node, or listed until its recovery has lasted. */
	const bool is_better =
		level != NULL ? live_incident_is_improving(level) : incident->better_ms >= 0;
	struct live_state state = { .kind = ENTITY_BACKEND,
				    .name = name,
				    .severity =
					    level != NULL ? level->severity : incident->severity,
				    .outage = OUTAGE_RECOVERING };
	if (!is_better)
		state.outage = index < incident->down.count ? OUTAGE_DOWN : OUTAGE_FAILING;
	return state;
}

static struct live_state live_states_of_cause(const struct live_incident *incident)
{
	const struct entity *at = &incident->location.at;
	const enum severity severity = MIN(incident->cause.severity, incident->severity);
	return (struct live_state){
		.kind = at->kind == ENTITY_APPLICATION ? ENTITY_RESOURCE : at->kind,
		.name = at->name,
		.severity = headline_is_outdated(incident) ? SEVERITY_OK : severity,
		.is_cause = true,
	};
}

static void live_states_collect(const struct live_incidents *all,
				const struct live_incident *incident, struct vec *out)
{
	/* A risk, a setting or a source that holter cannot read has broken nothing. */
	if (incident->location.at.name != NULL && incident->location.depth > DEPTH_MARGIN &&
	    incident->phase != LIVE_STANDING)
		VEC_PUSH(out, struct live_state, live_states_of_cause(incident));
	for (size_t i = 0; i < live_incident_count_hit(incident); i++)
		VEC_PUSH(out, struct live_state, live_states_of_service(all, incident, i));
	for (size_t i = 0; i < incident->cost_count; i++) {
		const struct service_cost *cost = &incident->costs[i];
		const struct live_state state = { .kind = ENTITY_BACKEND,
						  .name = cost->service,
						  .outage = OUTAGE_OVER };
		if (cost->was_listed || cost->was_down || cost->failing_ms > 0)
			VEC_PUSH(out, struct live_state, state);
	}
}

static void live_states_merge(struct live_state *into, const struct live_state *from)
{
	into->severity = severity_worse(into->severity, from->severity);
	into->outage = MAX(into->outage, from->outage);
	into->is_cause |= from->is_cause;
}

void live_states_update(struct live_incidents *all)
{
	struct vec found = { 0 };
	for (size_t i = 0; i < all->open_count; i++) {
		struct live_incident *incident = &all->items[i];
		incident->is_served = live_incident_floor(all, incident).current == SEVERITY_OK;
		live_states_collect(all, incident, &found);
	}
	if (found.count > 1)
		qsort(found.items, found.count, sizeof(struct live_state),
		      live_incidents_compare_states);
	struct live_state *states = arena_array(all->arena, found.count, sizeof(*states));
	size_t count = 0;
	VEC_FOREACH (const struct live_state, state, &found) {
		if (count > 0 && live_incidents_compare_states(&states[count - 1], state) == 0)
			live_states_merge(&states[count - 1], state);
		else
			states[count++] = *state;
	}
	all->states = states;
	all->state_count = count;
	vec_done(&found);
}
