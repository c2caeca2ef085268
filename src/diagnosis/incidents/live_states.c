/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Derives the state of each service, resource and node from the open incidents and alarm levels. */

#include "diagnosis/incidents/live_states.h"

#include <stdlib.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/vec.h"
#include "diagnosis/incidents/levels.h"
#include "diagnosis/incidents/update.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/wording/headline.h"
#include "diagnosis/wording/rated.h"

bool live_states_is_recovering(const struct problems *problems,
			       const struct live_incident *incident)
{
	for (size_t i = 0; i < incident->root_count; i++) {
		if (problems->items[incident->roots[i]].severity == SEVERITY_CRITICAL)
			return false;
	}
	if (incident->health != HEALTH_OK)
		return incident->health == HEALTH_RECOVERING;
	/* A fault that hit no service, such as a VIP on two nodes, has a hold too. */
	return headline_is_recovery(incident) ||
	       (incident->is_waiting && incident->severity == SEVERITY_CRITICAL);
}

/* The name of the backend that a group or VIP serves, if that is among `names`; else NULL. */
static const char *live_states_find_backend(const struct path *path, const struct map *aliases,
					    const struct map *names, const char *service)
{
	const size_t hop = map_get(aliases, service);
	const char *backend = hop == MAP_NONE ? NULL : levels_name(path, (uint32_t)hop);
	return backend != NULL && map_get(names, backend) != MAP_NONE ? backend : NULL;
}

static void live_states_mark_aliases(const struct path *path, const struct map *aliases,
				     struct live_incident *incident)
{
	struct map hit = { 0 };
	for (size_t i = 0; i < incident->cost_count; i++) {
		if (live_incident_was_hit(&incident->costs[i]))
			map_add(&hit, incident->costs[i].service, i);
	}
	for (size_t i = 0; i < incident->cost_count; i++) {
		struct service_cost *cost = &incident->costs[i];
		cost->is_alias |=
			live_states_find_backend(path, aliases, &hit, cost->service) != NULL;
	}
	map_done(&hit);
}

/* Adds the states of an incident's services, and lists each service once. */
static void live_states_add_services(const struct live_incidents *all, const struct path *path,
				     const struct map *aliases, struct live_incident *incident,
				     struct vec *out)
{
	const size_t count = live_incident_count_hit(incident);
	const char **services = arena_array(all->arena, count, sizeof(*services));
	struct map hit = { 0 };
	incident->services = (struct names){ services, 0 };
	for (size_t i = 0; i < count; i++)
		map_add(&hit, live_incident_hit(incident, i), i);
	for (size_t i = 0; i < count; i++) {
		struct live_state state = live_incident_hit_state(all, incident, i);
		VEC_PUSH(out, struct live_state, state);
		const char *backend = live_states_find_backend(path, aliases, &hit, state.name);
		if (backend == NULL) {
			services[incident->services.count++] = state.name;
			continue;
		}
		state.name = live_incident_hit(incident, map_get(&hit, backend));
		VEC_PUSH(out, struct live_state, state);
	}
	map_done(&hit);
}

static struct live_state live_states_of_cause(const struct live_incident *incident)
{
	const struct entity *at = &incident->location.at;
	const enum severity severity =
		MIN(incident->cause.severity, live_incident_shown_severity(incident));
	return (struct live_state){
		.kind = at->kind == ENTITY_APPLICATION ? ENTITY_RESOURCE : at->kind,
		.name = at->name,
		.severity = headline_is_recovery(incident) ? SEVERITY_OK : severity,
		.is_cause = true,
	};
}

static void live_states_add_cause_and_costs(const struct live_incident *incident, struct vec *out)
{
	/* A risk, a setting or a source that holter cannot read has broken nothing. */
	if (incident->location.at.name != NULL && incident->location.depth > DEPTH_MARGIN &&
	    incident->phase != LIVE_STANDING)
		VEC_PUSH(out, struct live_state, live_states_of_cause(incident));
	for (size_t i = 0; i < incident->cost_count; i++) {
		const struct service_cost *cost = &incident->costs[i];
		const struct live_state state = { .kind = ENTITY_BACKEND,
						  .name = cost->service,
						  .was_hit = true };
		/* An outage that is only found after its end must not move a healthy row up. */
		if (cost->was_listed)
			VEC_PUSH(out, struct live_state, state);
	}
}

static void live_states_merge(struct live_state *into, const struct live_state *from)
{
	into->severity = severity_worse(into->severity, from->severity);
	/* An observed state counts for more than the same one inferred. */
	if (2 * from->health - from->is_inferred > 2 * into->health - into->is_inferred) {
		into->health = from->health;
		into->is_inferred = from->is_inferred;
	}
	into->was_hit |= from->was_hit;
	into->is_cause |= from->is_cause;
}

static void live_states_sort_services(struct live_incidents *all, struct live_incident *incident)
{
	const struct problems owner = { .incidents = all };
	struct incident_services lists[HEALTH_COUNT][2] = { 0 };
	for (size_t i = 0; i < incident->services.count; i++) {
		const char *name = incident->services.items[i];
		const struct live_state *state = live_incidents_state(&owner, ENTITY_BACKEND, name);
		struct incident_services *list = &lists[state->health][state->is_inferred];
		list->items =
			arena_grow(all->arena, list->items, list->count, &list->cap, sizeof(name));
		list->items[list->count++] = name;
		incident->by_health[state->health][state->is_inferred] =
			(struct names){ list->items, list->count };
	}
}

void live_states_update(struct live_incidents *all, const struct problems *problems)
{
	struct map aliases = levels_find_aliases(problems->path);
	struct vec found = { 0 };
	struct problems tracked = *problems;
	tracked.incidents = all;
	for (size_t i = 0; aliases.used > 0 && i < all->count; i++)
		live_states_mark_aliases(problems->path, &aliases, &all->items[i]);
	for (size_t i = 0; i < all->open_count; i++) {
		struct live_incident *incident = &all->items[i];
		const struct live_floor floor = live_incident_floor(all, incident);
		incident->health = floor.worst;
		incident->best_health = floor.best;
		incident->has_inferred = floor.is_inferred;
		incident->is_recovering = live_states_is_recovering(problems, incident);
		incident->raised_line = rated_find_raised_line(&tracked, incident);
		live_states_add_services(all, problems->path, &aliases, incident, &found);
		live_states_add_cause_and_costs(incident, &found);
	}
	map_done(&aliases);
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
	for (size_t i = 0; i < all->open_count; i++)
		live_states_sort_services(all, &all->items[i]);
	vec_done(&found);
}
