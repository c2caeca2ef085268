/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Summarizes the order of an action's stops and starts, such as "haproxy stops on 3 nodes". */

#include "actions/interruption/order_text.h"

#include <string.h>
#include <sys/param.h>

#include "actions/interruption/services.h"
#include "base/arena.h"
#include "base/map.h"
#include "base/name_list.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/bundle.h"

/* A start this soon after a stop belongs to it. */
#define AT_ONCE_MS 100

/* The most names and deeds in a line. */
#define NAMED 3
#define DEEDS 3

/* An event of a service, on a node or between two. */
struct deed {
	const char *name;
	enum work work; /* MIGRATE_TO: any kind of move */
	const char *node;
	const char *to; /* target of a move; the same node: a restart */
	int64_t begin_ms;
	bool guessed; /* when it begins */
	int64_t end_ms;
	bool described;
};

struct deeds {
	struct arena *arena;
	struct vec items; /* of struct deed */
	const struct cluster *cluster;
	struct map known; /* "web start node1" */
	struct map stopped; /* resources */
};

/* Returns the service that the resource itself belongs to, or NULL. */
static const char *order_find_service(const struct used_services *services, const char *resource)
{
	const struct service_use *uses = services->uses.items;
	const struct used_service *all = services->services.items;
	for (size_t i = map_get(&services->uses_of, resource); i != MAP_NONE; i = uses[i].next) {
		if (uses[i].own)
			return all[uses[i].service].name;
	}
	return NULL;
}

/* Merges the members of a group on one node into one deed. */
static void order_add_deed(struct deeds *deeds, const char *name, const struct transition_action *a,
			   const struct graph_run_step *step)
{
	const char *node = bundle_host(deeds->cluster, a->node);
	const char *key =
		arena_printf(deeds->arena, "%s %s %s", name, transition_work_name(a->work), node);
	size_t i = map_add_or_get(&deeds->known, key, deeds->items.count);
	if (i == deeds->items.count)
		VEC_ADD(&deeds->items, struct deed, .name = name, .work = a->work, .node = node,
			.begin_ms = INT64_MAX, .end_ms = INT64_MIN);
	struct deed *deed = (struct deed *)deeds->items.items + i;
	if (step->begin_ms < deed->begin_ms) {
		deed->begin_ms = step->begin_ms;
		deed->guessed = step->begin_guessed;
	}
	deed->end_ms = MAX(deed->end_ms, step->end.ms);
}

/* Notes which resources stop. A resource of no service is listed only if it starts without having stopped, since the
 * person then probably wants just that. A fencing device that moves is not. */
static void order_note_stops(struct deeds *deeds, const struct transition *transition)
{
	for (size_t i = 0; i < transition->count; i++) {
		const struct transition_action *a = &transition->actions[i];
		if (a->work == WORK_STOP && a->resource != NULL)
			map_add_or_get(&deeds->stopped, a->resource, 0);
	}
}

static void order_add_transition(struct deeds *deeds, const struct used_services *services,
				 const struct run_transition *run)
{
	for (size_t i = 0; i < run->transition->count; i++) {
		const struct transition_action *a = &run->transition->actions[i];
		bool counts = (a->work >= WORK_START && a->work <= WORK_MIGRATE_TO) ||
			      a->work == WORK_FENCE;
		if (a->joins || !counts || !run->steps[i].ran || a->node == NULL)
			continue;
		const char *name =
			a->work == WORK_FENCE ? a->node : order_find_service(services, a->resource);
		if (name == NULL && a->work == WORK_START &&
		    map_get(&deeds->stopped, a->resource) == MAP_NONE)
			name = a->resource;
		if (name != NULL)
			order_add_deed(deeds, name, a, &run->steps[i]);
	}
}

static int order_by_service(const void *a, const void *b)
{
	const struct deed *x = a;
	const struct deed *y = b;
	int names = strcmp(x->name, y->name);
	return names != 0 ? names : num_cmp(&x->begin_ms, &y->begin_ms);
}

static int order_by_time(const void *a, const void *b)
{
	const struct deed *x = a;
	const struct deed *y = b;
	return x->begin_ms != y->begin_ms ? num_cmp(&x->begin_ms, &y->begin_ms)
					  : strcmp(x->name, y->name);
}

/* Merges a stop and a start into one deed, in the place of the stop. */
static void order_join(struct deed *stop, struct deed *start)
{
	stop->work = WORK_MIGRATE_TO;
	stop->to = start->node;
	stop->end_ms = start->end_ms;
	start->name = NULL;
}

/* Merges the stops of a service with the starts that follow at once: first those on the same node, since the
 * instances of a clone stop and start together, then a move. */
static void order_join_service(struct deed *deeds, size_t first, size_t starts, size_t end)
{
	int64_t stopped_ms = INT64_MIN;
	struct deed *stop = NULL;
	struct deed *start = NULL;
	size_t left = 0;
	for (size_t i = first; i < starts; i++)
		stopped_ms = MAX(stopped_ms, deeds[i].end_ms);
	if (deeds[starts].begin_ms - stopped_ms > AT_ONCE_MS)
		return;
	for (size_t i = first; i < starts; i++) {
		for (size_t k = starts; k < end && deeds[i].work == WORK_STOP; k++) {
			if (deeds[k].name != NULL && strcmp(deeds[i].node, deeds[k].node) == 0)
				order_join(&deeds[i], &deeds[k]);
		}
	}
	for (size_t i = first; i < end; i++) {
		struct deed *deed = &deeds[i];
		if (deed->name == NULL || deed->work == WORK_MIGRATE_TO)
			continue;
		*(deed->work == WORK_STOP ? &stop : &start) = deed;
		left++;
	}
	if (left == 2 && stop != NULL && start != NULL)
		order_join(stop, start);
}

/* Returns the end of the deeds from `i` on that are this work of this service. */
static size_t order_end_of_work(const struct vec *items, size_t i, const char *name, enum work work)
{
	const struct deed *deeds = items->items;
	while (i < items->count && deeds[i].work == work && strcmp(deeds[i].name, name) == 0)
		i++;
	return i;
}

static void order_join_moves(struct vec *items)
{
	vec_sort(items, sizeof(struct deed), order_by_service);
	struct deed *deeds = items->items;
	size_t count = 0;
	for (size_t i = 0; i < items->count;) {
		size_t starts = order_end_of_work(items, i, deeds[i].name, WORK_STOP);
		size_t end = order_end_of_work(items, starts, deeds[i].name, WORK_START);
		if (starts > i && end > starts)
			order_join_service(deeds, i, starts, end);
		i = MAX(end, i + 1);
	}
	for (size_t i = 0; i < items->count; i++) {
		if (deeds[i].name != NULL)
			deeds[count++] = deeds[i];
	}
	items->count = count;
	vec_sort(items, sizeof(*deeds), order_by_time);
}

static const struct {
	const char *one;
	const char *many;
} verbs[] = {
	[WORK_START] = { "starts", "start" },
	[WORK_STOP] = { "stops", "stop" },
	[WORK_PROMOTE] = { "is promoted", "are promoted" },
	[WORK_DEMOTE] = { "is demoted", "are demoted" },
	[WORK_MIGRATE_TO] = { "moves", "move" },
};

static bool order_is_restart(const struct deed *deed)
{
	return deed->work == WORK_MIGRATE_TO && same_text(deed->to, deed->node);
}

/* "moves from node1 to node2"; `many`: "move from …" */
static const char *order_describe_deed(struct arena *arena, const struct deed *deed, bool many)
{
	if (deed->work == WORK_FENCE)
		return many ? "are fenced" : "is fenced";
	if (deed->work == WORK_MIGRATE_TO && deed->to == NULL)
		return arena_printf(arena, "%s live from %s", many ? "move" : "moves", deed->node);
	if (order_is_restart(deed))
		return arena_printf(arena, "%s on %s", many ? "restart" : "restarts", deed->node);
	const char *verb = many ? verbs[deed->work].many : verbs[deed->work].one;
	return deed->work == WORK_MIGRATE_TO
		       ? arena_printf(arena, "%s from %s to %s", verb, deed->node, deed->to)
		       : arena_printf(arena, "%s on %s", verb, deed->node);
}

static bool order_is_alike(const struct deed *a, const struct deed *b)
{
	return a->work == b->work && same_or_none(a->to, b->to) &&
	       (a->work == WORK_FENCE || strcmp(a->node, b->node) == 0);
}

/* Whether the same happens to an instance on another node. */
static bool order_is_elsewhere(const struct deed *deed, const struct deed *like)
{
	return !deed->described && deed != like && deed->work == like->work &&
	       (deed->work != WORK_MIGRATE_TO ||
		(order_is_restart(deed) && order_is_restart(like))) &&
	       deed->work != WORK_FENCE && strcmp(deed->name, like->name) == 0;
}

/* "haproxy stops on 3 nodes"; NULL: it stops on one only. */
static const char *order_describe_nodes(struct deed *deeds, size_t first, size_t end,
					struct arena *arena)
{
	size_t nodes = 0;
	struct deed *like = &deeds[first];
	for (size_t i = first; i < end; i++) {
		if (order_is_elsewhere(&deeds[i], like)) {
			deeds[i].described = true;
			nodes++;
		}
	}
	if (nodes == 0)
		return NULL;
	like->described = true;
	return arena_printf(arena, "%s %s on %zu nodes", like->name,
			    order_is_restart(like) ? "restarts" : verbs[like->work].one, nodes + 1);
}

/* "web, mail and 3 more stop on node1": all deeds before `end` that are like the first. */
static const char *order_describe_alike(struct deed *deeds, size_t first, size_t end,
					struct arena *arena)
{
	const char *of_nodes = order_describe_nodes(deeds, first, end, arena);
	if (of_nodes != NULL)
		return of_nodes;
	struct name_list names = name_list_new(NAMED, " and ");
	const struct deed *like = &deeds[first];
	for (size_t i = first; i < end; i++) {
		struct deed *deed = &deeds[i];
		if (deed->described || !order_is_alike(deed, like))
			continue;
		deed->described = true;
		name_list_add(&names, deed->name);
	}
	const char *what = order_describe_deed(arena, like, names.count > 1);
	return arena_printf(arena, "%s %s", name_list_take(&names, arena), what);
}

static const char *order_describe_line(struct deed *deeds, size_t first, size_t end,
				       struct arena *arena)
{
	const char *text = "";
	size_t count = 0;
	size_t left = 0;
	for (size_t i = first; i < end; i++) {
		if (deeds[i].described)
			continue;
		if (count++ < DEEDS)
			text = arena_join(arena, text, ", ",
					  order_describe_alike(deeds, i, end, arena));
		else
			left++;
	}
	return left == 0 ? text
			 : arena_printf(arena, "%s, and %zu more change%s", text, left,
					text_plural(left));
}

void order_describe(const struct cluster *cluster, const struct used_services *services,
		    const struct run_transition *runs, size_t run_count, struct arena *arena,
		    struct vec *lines)
{
	struct deeds deeds = { .cluster = cluster, .arena = arena_new() };
	for (size_t i = 0; i < run_count; i++)
		order_note_stops(&deeds, runs[i].transition);
	for (size_t i = 0; i < run_count; i++)
		order_add_transition(&deeds, services, &runs[i]);
	order_join_moves(&deeds.items);
	struct deed *items = deeds.items.items;
	for (size_t i = 0, line = 1; i < deeds.items.count; line++) {
		/* Deeds that overlap share a line, and the last line has all that are left. */
		size_t end = i + 1;
		int64_t until_ms = items[i].end_ms;
		for (; end < deeds.items.count; end++) {
			if (line < ORDER_LINES_MAX && items[end].begin_ms >= until_ms)
				break;
			until_ms = MIN(until_ms, items[end].end_ms);
		}
		VEC_ADD(lines, struct order_line,
			.at_ms = items[i].guessed ? -1 : items[i].begin_ms,
			.text = order_describe_line(items, i, end, arena));
		i = end;
	}
	vec_done(&deeds.items);
	map_done(&deeds.known);
	map_done(&deeds.stopped);
	arena_free(deeds.arena);
}
