/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Copies, orders and queries the incidents that holter is tracking. */

#include "model/live_incident.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "model/reason.h"
#include "model/trait.h"

/* The hosts report within this time what a backend is for, or that it is unused. */
#define LEARNING_MS 15000

#define EARLIER_OUTAGES 2

/* Servers leave or enter the rotation within this time, while some requests fail. */
#define ROTATION_MS 15000

struct live_incidents *live_incidents_new(void)
{
	struct arena *arena = arena_new();
	struct live_incidents *all = arena_alloc(arena, sizeof(*all));
	all->arena = arena;
	return live_incidents_ref(all);
}

struct live_incidents *live_incidents_ref(struct live_incidents *all)
{
	if (all != NULL)
		all->references++;
	return all;
}

void live_incidents_unref(struct live_incidents *all)
{
	if (all != NULL && --all->references == 0)
		arena_free(all->arena);
}

bool live_incident_was_mostly_down(const struct service_cost *cost)
{
	return cost->was_down &&
	       cost->spared_ms <= MAX(live_incident_downtime_ms(cost), ROTATION_MS);
}

static void live_incident_shift_cost(struct service_cost *cost, int64_t by_ms)
{
	if (cost->down_from_ms <= 0)
		return;
	cost->down_from_ms += by_ms;
	if (cost->down_to_ms < CLOCK_END_MS)
		cost->down_to_ms += by_ms;
}

void live_incidents_clock_set(struct live_incidents *all, int64_t by_ms)
{
	if (all == NULL)
		return;
	all->updated_ms += by_ms;
	/* The costs have what has passed, and the next update finds the rest again. */
	all->outages.count = 0;
	for (size_t i = 0; i < all->unclaimed_count; i++)
		live_incident_shift_cost(&all->unclaimed[i], by_ms);
	for (size_t i = 0; i < all->level_count; i++) {
		if (all->levels[i].better_ms >= 0)
			all->levels[i].better_ms += by_ms;
	}
	for (size_t i = 0; i < all->count; i++) {
		struct live_incident *it = &all->items[i];
		int64_t *const times[] = {
			&it->began_ms,  &it->seen_ms,        &it->ended_ms,
			&it->active_ms, &it->cause_gone_ms,  &it->better_ms,
			&it->empty_ms,  &it->cause.since_ms, &it->main_cause.since_ms,
			&it->rose_ms,   &it->outage_ms,      &it->served_ms,
			&it->unseen_ms
		};
		for (size_t k = 0; k < ARRAY_SIZE(times); k++) {
			if (*times[k] > 0)
				*times[k] += by_ms;
		}
		for (size_t k = 0; k < it->cost_count; k++)
			live_incident_shift_cost(&it->costs[k], by_ms);
	}
}

static struct names live_incident_copy_names(struct names names, struct arena *arena)
{
	const char **items = arena_array(arena, names.count, sizeof(*items));
	for (size_t i = 0; i < names.count; i++)
		items[i] = arena_strdup(arena, names.items[i]);
	return (struct names){ items, names.count };
}

static struct entity live_incident_copy_entity(struct entity entity, struct arena *arena)
{
	entity.name = arena_strdup(arena, entity.name);
	entity.node = arena_strdup(arena, entity.node);
	entity.proxy = arena_strdup(arena, entity.proxy);
	return entity;
}

static struct statement live_incident_copy_statement(struct statement statement,
						     struct arena *arena)
{
	const char **const texts[] = { &statement.kind,  &statement.kinds,    &statement.name,
				       &statement.state, &statement.states,   &statement.past,
				       &statement.from,  &statement.location, &statement.reason,
				       &statement.why,   &statement.whys,     &statement.then };
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++)
		*texts[i] = arena_strdup(arena, *texts[i]);
	statement.missed = live_incident_copy_names(statement.missed, arena);
	statement.also = live_incident_copy_names(statement.also, arena);
	statement.also_on = live_incident_copy_names(statement.also_on, arena);
	return statement;
}

static const struct reason *live_incident_copy_reason(const struct reason *reason,
						      struct arena *arena)
{
	if (reason == NULL)
		return NULL;
	const struct reason copy = {
		.kind = reason->kind,
		.subject = arena_strdup(arena, reason->subject),
		.text = arena_strdup(arena, reason->text),
		.node = arena_strdup(arena, reason->node),
		.name = arena_strdup(arena, reason->name),
		.log_line = arena_strdup(arena, reason->log_line),
		.healthy = reason->healthy,
		.gap = reason->gap,
		.gap_detail = arena_strdup(arena, reason->gap_detail),
	};
	return arena_copy(arena, &copy, 1, sizeof(copy));
}

static const struct difference *live_incident_copy_differences(const struct problem *p,
							       struct arena *arena)
{
	struct difference *all =
		arena_copy(arena, p->differences, p->difference_count, sizeof(*all));
	for (size_t i = 0; i < p->difference_count; i++) {
		struct difference *d = &all[i];
		const char **const texts[] = { &d->host,  &d->daemon, &d->name,
					       &d->value, &d->before, &d->on_peers };
		for (size_t k = 0; k < ARRAY_SIZE(texts); k++)
			*texts[k] = arena_strdup(arena, *texts[k]);
	}
	return all;
}

static struct quotes live_incident_copy_quotes(struct quotes quotes, struct arena *arena)
{
	struct quote *all = arena_copy(arena, quotes.items, quotes.count, sizeof(*all));
	for (size_t i = 0; i < quotes.count; i++) {
		all[i].text = arena_strdup(arena, all[i].text);
		all[i].source = arena_strdup(arena, all[i].source);
		all[i].host = arena_strdup(arena, all[i].host);
	}
	return (struct quotes){ all, quotes.count };
}

static struct problem live_incident_copy_cause(const struct problem *p, struct arena *arena)
{
	return (struct problem){
		.severity = p->severity,
		.id = p->id,
		.about = live_incident_copy_entity(p->about, arena),
		.service = arena_strdup(arena, p->service),
		.node = arena_strdup(arena, p->node),
		.code = arena_strdup(arena, text_or(p->code, problem_code_name(p->id))),
		.subject = arena_strdup(arena, p->subject),
		.kind = p->kind,
		.hop = UINT32_MAX,
		.statement = live_incident_copy_statement(p->statement, arena),
		.text = arena_strdup(arena, p->text),
		.short_title = arena_strdup(arena, p->short_title),
		.evidence = arena_strdup(arena, p->evidence),
		.reason = live_incident_copy_reason(p->reason, arena),
		.differences = live_incident_copy_differences(p, arena),
		.difference_count = p->difference_count,
		.quotes = live_incident_copy_quotes(p->quotes, arena),
		.since_ms = p->since_ms,
		.of_clients = p->of_clients,
		.still_runs = p->still_runs,
		.over = p->over,
		.by_person = p->by_person,
		.is_barred = p->is_barred,
		.is_departure_known = p->is_departure_known,
		.basis = p->basis,
		.cause = PROBLEM_NO_CAUSE,
	};
}

void live_incident_detach(struct live_incident *incident, struct arena *arena)
{
	const struct entities touched = incident->touched;
	incident->id = arena_strdup(arena, incident->id);
	incident->merged_into = arena_strdup(arena, incident->merged_into);
	incident->cause = live_incident_copy_cause(&incident->cause, arena);
	if (incident->has_main_cause) {
		incident->main_cause = live_incident_copy_cause(&incident->main_cause, arena);
		incident->main_location.at =
			live_incident_copy_entity(incident->main_location.at, arena);
	}
	incident->location.at = live_incident_copy_entity(incident->location.at, arena);
	incident->roots = arena_copy(arena, incident->roots, incident->root_count, sizeof(size_t));
	incident->down = live_incident_copy_names(incident->down, arena);
	incident->failing = live_incident_copy_names(incident->failing, arena);
	/* These are derived after each update, and only for an open incident. */
	incident->services = (struct names){ 0 };
	memset(incident->by_health, 0, sizeof(incident->by_health));
	incident->is_recovering = false;
	incident->members = live_incident_copy_names(incident->members, arena);
	incident->costs = arena_copy(arena, incident->costs, incident->cost_count,
				     sizeof(struct service_cost));
	for (size_t i = 0; i < incident->cost_count; i++)
		incident->costs[i].service = arena_strdup(arena, incident->costs[i].service);
	incident->fencings = arena_copy(arena, incident->fencings, incident->fencing_count,
					sizeof(struct live_fencing));
	for (size_t i = 0; i < incident->fencing_count; i++)
		incident->fencings[i].node = arena_strdup(arena, incident->fencings[i].node);
	incident->action = arena_strdup(arena, incident->action);
	incident->uncounted = live_incident_copy_names(incident->uncounted, arena);
	incident->stages = arena_copy(arena, incident->stages, incident->stage_count,
				      sizeof(struct live_stage));
	for (size_t i = 0; i < incident->stage_count; i++) {
		struct live_stage *stage = &incident->stages[i];
		stage->subject = arena_strdup(arena, stage->subject);
		stage->location.at = live_incident_copy_entity(stage->location.at, arena);
	}
	incident->acks =
		arena_copy(arena, incident->acks, incident->ack_count, sizeof(struct live_ack));
	incident->touched = (struct entities){ 0 };
	for (size_t i = 0; i < touched.count; i++)
		subject_add_thing(&incident->touched,
				  live_incident_copy_entity(touched.items[i], arena), arena);
}

struct live_incident live_incident_in_hindsight(const struct live_incident *incident)
{
	struct live_incident copy = *incident;
	if (copy.has_main_cause) {
		copy.cause = copy.main_cause;
		copy.location = copy.main_location;
	}
	return copy;
}

const struct live_incidents *live_incident_list(const struct problems *problems)
{
	static const struct live_incidents none;
	return problems == NULL || problems->incidents == NULL ? &none : problems->incidents;
}

static int live_incidents_compare_levels(const void *left, const void *right)
{
	const struct service_level *a = left;
	const struct service_level *b = right;
	return strcmp(a->service, b->service);
}

bool live_incidents_has_closed(const struct live_incidents *all, const char *node, int64_t at_ms)
{
	if (all == NULL)
		return false;
	for (size_t i = all->open_count; i < all->count; i++) {
		const struct live_incident past = live_incident_in_hindsight(&all->items[i]);
		if (past.merged_into == NULL && past.ended_ms >= at_ms &&
		    past.location.depth == DEPTH_NODE && same_text(past.location.at.node, node))
			return true;
	}
	return false;
}

void live_incidents_set_levels(struct live_incidents *all, const struct service_level *levels,
			       size_t count)
{
	all->levels = arena_copy(all->arena, levels, count, sizeof(*levels));
	all->level_count = count;
	for (size_t i = 0; i < count; i++)
		all->levels[i].service = arena_strdup(all->arena, levels[i].service);
	if (count > 1)
		qsort(all->levels, count, sizeof(*levels), live_incidents_compare_levels);
}

const struct service_level *live_incidents_level(const struct live_incidents *all,
						 const char *service)
{
	const struct service_level key = { .service = service };
	if (all == NULL || all->level_count == 0)
		return NULL;
	return bsearch(&key, all->levels, all->level_count, sizeof(key),
		       live_incidents_compare_levels);
}

int live_incidents_compare_states(const void *left, const void *right)
{
	const struct live_state *a = left;
	const struct live_state *b = right;
	return a->kind != b->kind ? (int)a->kind - (int)b->kind : strcmp(a->name, b->name);
}

const struct live_state *live_incidents_state(const struct problems *problems,
					      enum entity_kind kind, const char *name)
{
	static const struct live_state unaffected;
	const struct live_incidents *all = live_incident_list(problems);
	const struct live_state key = { .kind = kind, .name = name };
	if (name == NULL || all->state_count == 0)
		return &unaffected;
	const struct live_state *found = bsearch(&key, all->states, all->state_count, sizeof(key),
						 live_incidents_compare_states);
	return found == NULL ? &unaffected : found;
}

struct live_state live_incident_hit_state(const struct live_incidents *all,
					  const struct live_incident *incident, size_t index)
{
	struct live_state state = { .kind = ENTITY_BACKEND,
				    .name = live_incident_hit(incident, index),
				    .severity = incident->severity,
				    .health = HEALTH_DOWN,
				    .is_inferred = true,
				    .was_hit = true };
	const struct service_level *level = live_incidents_level(all, state.name);
	/* Its VIP is on a silent node that Pacemaker has yet to miss. */
	if (level == NULL)
		return state;
	state.health = level->health;
	state.is_inferred = level->health == HEALTH_DOWN && !level->was_down &&
			    level->witness != SEEN_IN_REQUESTS;
	state.severity = level->health == HEALTH_RECOVERING ? MIN(level->severity, SEVERITY_WARNING)
							    : level->severity;
	return state;
}

struct live_floor live_incident_floor(const struct live_incidents *all,
				      const struct live_incident *incident)
{
	struct live_floor floor = { 0 };
	for (size_t i = 0; i < live_incident_count_hit(incident); i++) {
		const struct live_state state = live_incident_hit_state(all, incident, i);
		const struct service_level *level = live_incidents_level(all, state.name);
		floor.best = i == 0 ? state.health : MIN(floor.best, state.health);
		floor.worst = MAX(floor.worst, state.health);
		floor.is_inferred |= state.is_inferred;
		if (level == NULL)
			continue;
		floor.held = severity_worse(floor.held, level->severity);
		floor.current = severity_worse(floor.current, level->current);
	}
	floor.is_unseen = floor.best == HEALTH_UNKNOWN && floor.worst == HEALTH_UNKNOWN;
	return floor;
}

struct names live_incident_outage(const struct live_incidents *all,
				  const struct live_incident *incident, struct arena *arena)
{
	const size_t count =
		incident->severity == SEVERITY_CRITICAL ? live_incident_count_hit(incident) : 0;
	const char **items = arena_array(arena, count, sizeof(*items));
	struct names services = { items, 0 };
	for (size_t i = 0; i < count; i++) {
		const char *service = live_incident_hit(incident, i);
		const struct service_level *level = live_incidents_level(all, service);
		if (level == NULL || level->severity != SEVERITY_WARNING)
			items[services.count++] = service;
	}
	return services;
}

bool live_incident_is_withdrawn(const struct live_incident *incident)
{
	return incident->is_from_start && incident->phase == LIVE_OVER &&
	       incident->ended_ms - incident->seen_ms < LEARNING_MS;
}

const struct live_incident *live_incident_first(const struct problems *problems)
{
	const struct live_incidents *all = live_incident_list(problems);
	return all->open_count > 0 ? &all->items[0] : NULL;
}

const struct live_incident *live_incident_last_ended(const struct problems *problems)
{
	const struct live_incidents *all = live_incident_list(problems);
	for (size_t i = all->open_count; i < all->count; i++) {
		const struct live_incident *incident = &all->items[i];
		/* A fault that Pacemaker has recovered from stands until it is cleaned up. */
		const bool was_fault = !live_incident_in_hindsight(incident).location.is_standing ||
				       incident->cause.over;
		if (incident->merged_into == NULL && !live_incident_is_withdrawn(incident) &&
		    ((was_fault && !incident->cause.is_barred) || incident->cost_count > 0))
			return incident;
	}
	return NULL;
}

const struct live_incident *live_incident_earlier_outage(const struct problems *problems,
							 const struct live_incident *later)
{
	const struct live_incidents *all = live_incident_list(problems);
	const struct live_incident *last = live_incident_last_ended(problems);
	if (last == NULL)
		return NULL;
	size_t count = 0;
	for (const struct live_incident *it = last + 1; it < all->items + all->count; it++) {
		/* A brief outage can end before its services are counted. */
		const bool was_outage = it->cost_count > 0 || (it->peak == SEVERITY_CRITICAL &&
							       it->location.depth > DEPTH_MARGIN);
		if (it->merged_into != NULL || !was_outage || live_incident_is_withdrawn(it))
			continue;
		if (++count > EARLIER_OUTAGES || last->ended_ms - it->ended_ms > CLOCK_HOUR_MS)
			break;
		if (it > later)
			return it;
	}
	return NULL;
}

const struct live_incident *live_incident_find(const struct problems *problems, const char *id)
{
	const struct live_incidents *all = live_incident_list(problems);
	return FIND_BY(all->items, all->count, id, id);
}

const struct live_incident *live_incident_of(const struct problems *problems,
					     const struct problem *problem)
{
	return problem->incident == 0 ? NULL : &problems->incidents->items[problem->incident - 1];
}

enum severity live_incident_severity_of(const struct problems *problems, size_t index)
{
	const struct problem *p = &problems->items[index];
	const struct live_incident *incident = live_incident_of(problems, p);
	if (incident == NULL || incident->lead != index || incident->is_waiting)
		return p->severity;
	return severity_worse(p->severity, live_incident_shown_severity(incident));
}

const size_t *live_incident_order(const struct problems *problems, struct arena *arena)
{
	const struct live_incidents *all = live_incident_list(problems);
	size_t *order = arena_array(arena, problems->count, sizeof(*order));
	size_t count = 0;
	for (size_t n = 0; n < all->open_count; n++) {
		for (size_t k = 0; k < all->items[n].root_count; k++) {
			const size_t root = all->items[n].roots[k];
			for (size_t i = root, end = problem_effects_end(problems, root); i < end;
			     i++)
				order[count++] = i;
		}
	}
	for (size_t i = 0; i < problems->count; i++) {
		if (problems->items[i].incident == 0)
			order[count++] = i;
	}
	return order;
}

const char *live_incident_phase_word(enum live_phase phase)
{
#define X(id, word) [id] = (word),
	static const char *const words[LIVE_PHASE_COUNT] = { LIVE_PHASES(X) };
#undef X
	return words[phase];
}

const char *live_incident_health_word(enum service_health health)
{
#define X(id, word) [id] = (word),
	static const char *const words[HEALTH_COUNT] = { SERVICE_HEALTHS(X) };
#undef X
	return words[health];
}
