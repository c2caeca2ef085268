/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/interruption/predicted.h"

#include "actions/interruption/services.h"
#include "base/arena.h"
#include "base/map.h"
#include "base/num.h"
#include "base/vec.h"
#include "history/outages/account.h"
#include "model/cluster.h"
#include "model/names.h"

/* Changes of a resource on a node. */
enum turn {
	TURN_UP = 0,
	TURN_LEADS,
	TURN_LEADS_NO_MORE,
	TURN_STOPS,
	TURN_IS_STOPPED,
	TURN_LOST, /* the whole node */
};

struct event {
	struct moment at;
	uint32_t order; /* order of events at the same time */
	enum turn turn;
	uint32_t node;
	size_t use; /* the first use of the resource; LOST: none */
};

struct sweep {
	struct arena *arena;
	const struct used_services *services;
	struct map nodes; /* names to numbers */
	size_t node_count;
	struct vec events; /* of struct event */
	/* For each service: instances of each part on each node, parts on each node, and nodes that have all parts. */
	uint32_t **instances;
	uint32_t **parts;
	uint32_t *serving;
	struct account account; /* of the services */
	struct predicted *out;
};

static uint32_t predicted_node_number(struct sweep *w, const char *name)
{
	size_t number = map_add_or_get(&w->nodes, name, w->node_count);
	w->node_count += number == w->node_count;
	return (uint32_t)number;
}

static void predicted_add_event(struct sweep *w, struct moment at, enum turn turn, const char *node,
				size_t use)
{
	uint32_t order = (uint32_t)w->events.count;
	uint32_t number = predicted_node_number(w, node);
	VEC_ADD(&w->events, struct event, at, order, turn, number, use);
}

static void predicted_add_action(struct sweep *w, const struct transition_action *a,
				 const struct course_step *step)
{
	const struct moment begin = { step->begin_ms, step->end.guessed_ms };
	size_t use = map_get(&w->services->uses_of, a->resource);
	if (!step->ran || a->joins || a->node == NULL)
		return;
	if (a->work == WORK_FENCE)
		predicted_add_event(w, begin, TURN_LOST, a->node, 0);
	if (use == MAP_NONE)
		return;
	switch (a->work) {
	case WORK_STOP:
		predicted_add_event(w, begin, TURN_STOPS, a->node, use);
		predicted_add_event(w, step->end, TURN_IS_STOPPED, a->node, use);
		break;
	case WORK_START:
	case WORK_MIGRATE_FROM: predicted_add_event(w, step->end, TURN_UP, a->node, use); break;
	case WORK_DEMOTE: predicted_add_event(w, begin, TURN_LEADS_NO_MORE, a->node, use); break;
	case WORK_PROMOTE: predicted_add_event(w, step->end, TURN_LEADS, a->node, use); break;
	default: break;
	}
}

/* Adds the resources that run already, as if they had just started. */
static void predicted_add_running(struct sweep *w, const struct cluster *cluster)
{
	const struct moment before = { -1, -1 };
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (r->id == NULL || !pcmk_is_leaf(r) || !pcmk_is_running(r))
			continue;
		size_t use = name_find_instance(&w->services->uses_of, r->id);
		for (size_t n = 0; use != MAP_NONE && n < r->node_count; n++) {
			predicted_add_event(w, before, TURN_UP, r->nodes[n], use);
			if (r->role == PCMK_ROLE_PROMOTED)
				predicted_add_event(w, before, TURN_LEADS, r->nodes[n], use);
		}
	}
}

static void predicted_set_state(struct sweep *w, size_t service, struct moment at,
				enum account_state state)
{
	const struct used_service *services = w->services->services.items;
	account_set_time(&w->account, at.ms, 0);
	account_set(&w->account, ACCOUNT_SERVICE, services[service].name, state, NULL, NULL);
	const struct account_thing *thing =
		account_find(&w->account, ACCOUNT_SERVICE, services[service].name);
	if (state != ACCOUNT_UP || thing->outages.count == 0)
		return;
	/* The length of a gap is guessed if a guessed action ended within it. */
	const struct account_outage *last = vec_last(&thing->outages, sizeof(*last));
	struct predicted *gaps = &w->out[service];
	gaps->guessed = gaps->guessed || (last->to_ms == at.ms && at.ms > last->from_ms &&
					  at.guessed_ms > last->from_ms);
}

/* An instance of a part starts on a node, or stops. */
static void predicted_count_part(struct sweep *w, const struct service_use *use, uint32_t node,
				 bool up, struct moment at)
{
	const struct used_service *services = w->services->services.items;
	uint32_t needed = services[use->service].parts;
	uint32_t *instances = &w->instances[use->service][use->part * w->node_count + node];
	uint32_t *parts = &w->parts[use->service][node];
	uint32_t *serving = &w->serving[use->service];
	if (!up && *instances == 0)
		return;
	*instances += up ? 1 : UINT32_MAX;
	if (up && *instances == 1 && ++*parts == needed && ++*serving == 1)
		predicted_set_state(w, use->service, at, ACCOUNT_UP);
	else if (!up && *instances == 0 && (*parts)-- == needed && --*serving == 0)
		predicted_set_state(w, use->service, at, ACCOUNT_DOWN);
}

static void predicted_count_resource(struct sweep *w, const struct event *event)
{
	const struct service_use *uses = w->services->uses.items;
	for (size_t i = event->use; i != MAP_NONE; i = uses[i].next) {
		const struct service_use *use = &uses[i];
		bool counts = event->turn == TURN_LEADS || event->turn == TURN_LEADS_NO_MORE
				      ? use->promoted
			      : event->turn == TURN_UP         ? !use->promoted
			      : event->turn == TURN_IS_STOPPED ? use->address
							       : !use->address;
		if (counts)
			predicted_count_part(w, use, event->node,
					     event->turn == TURN_UP || event->turn == TURN_LEADS,
					     event->at);
	}
}

static void predicted_lose_node(struct sweep *w, const struct event *event)
{
	VEC_FOREACH (const struct service_use, use, &w->services->uses) {
		size_t at = use->part * w->node_count + event->node;
		while (w->instances[use->service][at] > 0)
			predicted_count_part(w, use, event->node, false, event->at);
	}
}

static int predicted_by_time(const void *a, const void *b)
{
	const struct event *x = a;
	const struct event *y = b;
	return x->at.ms != y->at.ms ? num_cmp(&x->at.ms, &y->at.ms)
				    : (x->order > y->order) - (x->order < y->order);
}

static void predicted_begin_services(struct sweep *w)
{
	const struct used_service *services = w->services->services.items;
	size_t count = w->services->services.count;
	w->instances = arena_array(w->arena, count + 1, sizeof(*w->instances));
	w->parts = arena_array(w->arena, count + 1, sizeof(*w->parts));
	w->serving = arena_array(w->arena, count + 1, sizeof(*w->serving));
	for (size_t i = 0; i < count; i++) {
		w->instances[i] = arena_array(w->arena, services[i].parts * w->node_count + 1,
					      sizeof(**w->instances));
		w->parts[i] = arena_array(w->arena, w->node_count + 1, sizeof(**w->parts));
		w->out[i] = (struct predicted){ .begin_ms = -1 };
	}
}

/* Sums up the gaps, except those without a length and those of services that have never run. */
static void predicted_end_services(struct sweep *w)
{
	const struct used_service *services = w->services->services.items;
	for (size_t i = 0; i < w->services->services.count; i++) {
		struct predicted *gaps = &w->out[i];
		const struct account_thing *thing =
			account_find(&w->account, ACCOUNT_SERVICE, services[i].name);
		const struct account_outage *outages = thing == NULL ? NULL : thing->outages.items;
		for (size_t k = 0; outages != NULL && k < thing->outages.count; k++) {
			if (!outages[k].open && outages[k].to_ms <= outages[k].from_ms)
				continue;
			gaps->begin_ms = gaps->count++ == 0 ? outages[k].from_ms : gaps->begin_ms;
			gaps->lasts = outages[k].open;
			gaps->total_ms += gaps->lasts ? 0 : outages[k].to_ms - outages[k].from_ms;
		}
	}
	account_done(&w->account);
}

void predicted_find(const struct cluster *cluster, const struct used_services *services,
		    const struct run_transition *runs, size_t run_count, const char *const *lost,
		    size_t lost_count, struct predicted *out)
{
	struct sweep w = { .arena = arena_new(), .services = services, .out = out };
	predicted_add_running(&w, cluster);
	for (size_t i = 0; i < lost_count; i++)
		predicted_add_event(&w, MOMENT_NOW, TURN_LOST, lost[i], 0);
	for (size_t r = 0; r < run_count; r++) {
		for (size_t i = 0; i < runs[r].transition->count; i++)
			predicted_add_action(&w, &runs[r].transition->actions[i],
					     &runs[r].steps[i]);
	}
	predicted_begin_services(&w);
	vec_sort(&w.events, sizeof(struct event), predicted_by_time);
	VEC_FOREACH (const struct event, event, &w.events) {
		if (event->turn == TURN_LOST)
			predicted_lose_node(&w, event);
		else
			predicted_count_resource(&w, event);
	}
	predicted_end_services(&w);
	vec_done(&w.events);
	map_done(&w.nodes);
	arena_free(w.arena);
}
