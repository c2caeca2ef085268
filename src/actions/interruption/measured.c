/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Sums up the outages that fall within an action, compares them with its preview, and tells which
 * resources it has left down. */

#include "actions/interruption/measured.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "actions/interruption/durations.h"
#include "actions/interruption/forecast.h"
#include "actions/interruption/services.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/incidents/levels.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/wording/tcp_services.h"
#include "model/cluster.h"
#include "model/live_incident.h"
#include "model/names.h"

/* The most services in a text. */
#define NAMED 3

/* The text mentions a time that is outside of the expected range by more than this. */
#define FAR_MS 1000

/* Pacemaker's status can lose a resource for a moment, as when a new DC does not know a node yet. */
#define FLICKER_MS 50

/* What the roles of its resources have shown of a service. */
enum watched_state { WATCHED_UP, WATCHED_DOWN, WATCHED_BACK, WATCHED_DOWN_AGAIN };

struct watched_service {
	const char *location; /* where it served last; NULL: it has not served yet */
	enum watched_state state;
	struct downtime_edge stopped; /* for the last time */
	bool is_on_path; /* a service of the path needs it, and so has its outages */
};

/* The outages of a service that have ended. */
struct seen_service {
	const char *name;
	struct vec outages; /* struct downtime: its own, and those of the group or VIP behind it */
	struct span total;
};

struct measured {
	struct arena *arena;
	struct used_services services;
	struct watched_service *watched; /* one for each */
	struct vec seen; /* struct seen_service, the longest downtime first */
	struct map earlier; /* operations that are older than the action: "vip n1 start 12" */
	struct map had_failed; /* the services that had an outage when it began */
	int64_t begun_ms; /* wall clock */
	int64_t looked_ms; /* wall clock: the last reading */
	int64_t taken_ms; /* wall clock: the outages that had ended by then are in `seen` */
	int64_t counted; /* look.failed_total at the last reading */
	int64_t failed; /* failed requests since the start */
	bool reprobes;
};

/* Whether an instance serves. An address answers until its stop has ended. */
static bool measured_serves(const struct pcmk_resource *r, const struct service_use *use)
{
	if (use->promoted)
		return r->role == PCMK_ROLE_PROMOTED;
	return r->role == PCMK_ROLE_STOPPING ? use->address
					     : pcmk_is_running(r) && r->role != PCMK_ROLE_STARTING;
}

static bool measured_is_online(const struct cluster *cluster, size_t node)
{
	return pacemaker_node_is_working(cluster->nodes[node].pcmk);
}

/* Counts the parts that each node has of a service. */
static void measured_count_parts(const struct measured *w, const struct cluster *cluster,
				 size_t leaf, uint32_t **parts, bool **found)
{
	const struct pcmk_resource *r = cluster->resources[leaf].pcmk;
	const struct service_use *uses = w->services.uses.items;
	for (size_t i = name_find_instance(&w->services.uses_of, r->id); i != MAP_NONE;
	     i = uses[i].next) {
		const struct service_use *use = &uses[i];
		for (size_t n = 0; measured_serves(r, use) && n < r->node_count; n++) {
			size_t node = map_get(&cluster->names, r->nodes[n]);
			if (node == MAP_NONE || !measured_is_online(cluster, node))
				continue;
			bool *has = &found[use->service][use->part * cluster->node_count + node];
			parts[use->service][node] += !*has;
			*has = true;
		}
	}
}

/* Whether a service needs a resource. MAP_NONE stands for any service that has been down. */
static bool measured_needs(const struct measured *w, size_t service, const char *resource)
{
	const struct service_use *uses = w->services.uses.items;
	for (size_t i = name_find_instance(&w->services.uses_of, resource); i != MAP_NONE;
	     i = uses[i].next) {
		if (service == MAP_NONE ? w->watched[uses[i].service].state != WATCHED_UP
					: uses[i].service == service)
			return true;
	}
	return false;
}

static const char *measured_operation_key(const struct pcmk_history *history,
					  const struct pcmk_operation *op, char *out, size_t size)
{
	snprintf(out, size, "%s %s %s %d", history->resource, history->node, op->task, op->call);
	return out;
}

static bool measured_has_new_stop(const struct measured *w, const struct pcmk_history *history)
{
	char key[512];
	for (size_t i = 0; i < history->operation_count; i++) {
		const struct pcmk_operation *op = &history->operations[i];
		if (text_is_choice("stop|demote", op->task) &&
		    map_get(&w->earlier, measured_operation_key(history, op, key, sizeof(key))) ==
			    MAP_NONE)
			return true;
	}
	return false;
}

/* Whether a service that has served on a node is seen to have stopped or failed there. */
static bool measured_has_stopped(const struct measured *w, const struct cluster *cluster,
				 size_t service, const char *location)
{
	const struct pacemaker *p = cluster->pacemaker;
	size_t node = map_get(&cluster->names, location);
	if (node == MAP_NONE || !measured_is_online(cluster, node))
		return true;
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (r->id == NULL || !pcmk_is_leaf(r) || !measured_needs(w, service, r->id))
			continue;
		if ((r->failed == TRI_TRUE || r->role >= PCMK_ROLE_STARTING) &&
		    pcmk_is_on(r, location))
			return true;
		for (size_t h = cluster_history_first(cluster, i); h != CLUSTER_NONE;
		     h = cluster_history_next(cluster, h)) {
			if (same_text(p->history[h].node, location) &&
			    measured_has_new_stop(w, &p->history[h]))
				return true;
		}
	}
	return false;
}

/* The first node that has all parts of a service; NULL: none. */
static const char *measured_find_server(const struct cluster *cluster, const uint32_t *parts,
					uint32_t needed)
{
	for (size_t n = 0; n < cluster->node_count; n++) {
		if (parts[n] == needed)
			return cluster->nodes[n].name;
	}
	return NULL;
}

/* For each service, the first node that has all of its parts, or NULL. */
static const char **measured_find_servers(const struct measured *w, const struct cluster *cluster,
					  struct arena *arena)
{
	const struct used_service *services = w->services.services.items;
	const size_t count = w->services.services.count;
	uint32_t **parts = arena_array(arena, count + 1, sizeof(*parts));
	bool **found = arena_array(arena, count + 1, sizeof(*found));
	for (size_t i = 0; i < count; i++) {
		parts[i] = arena_array(arena, cluster->node_count + 1, sizeof(**parts));
		found[i] = arena_array(arena, services[i].parts * cluster->node_count + 1,
				       sizeof(**found));
	}
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (r->id != NULL && pcmk_is_leaf(r))
			measured_count_parts(w, cluster, i, parts, found);
	}
	const char **nodes = arena_array(arena, count + 1, sizeof(*nodes));
	for (size_t i = 0; i < count; i++)
		nodes[i] = measured_find_server(cluster, parts[i], services[i].parts);
	return nodes;
}

static int measured_longest_first(const void *a, const void *b)
{
	const struct seen_service *x = a;
	const struct seen_service *y = b;
	int64_t x_ms = x->total.likely_ms;
	int64_t y_ms = y->total.likely_ms;
	return x_ms != y_ms ? num_cmp(&y_ms, &x_ms) : strcmp(x->name, y->name);
}

static void measured_add_outage(struct measured *w, const char *name, struct downtime outage)
{
	struct seen_service *all = w->seen.items;
	struct seen_service *seen = FIND_BY(all, w->seen.count, name, name);
	if (seen == NULL) {
		seen = vec_add(&w->seen, sizeof(*seen));
		seen->name = arena_strdup(w->arena, name);
	}
	VEC_PUSH(&seen->outages, struct downtime, outage);
	seen->outages.count = downtime_merge(seen->outages.items, seen->outages.count);
	seen->total = (struct span){ 0 };
	VEC_FOREACH (const struct downtime, o, &seen->outages) {
		seen->total.least_ms += MAX(o->ended.from_ms - o->began.to_ms, 0);
		seen->total.likely_ms += o->ended.to_ms - o->began.to_ms;
		seen->total.most_ms += o->ended.to_ms - o->began.from_ms;
	}
}

static bool measured_is_down(const struct watched_service *watched)
{
	return watched->state == WATCHED_DOWN || watched->state == WATCHED_DOWN_AGAIN;
}

/* `seen` is when whatever this reading shows has happened. */
static void measured_note_roles(struct measured *w, size_t service, bool serves,
				struct downtime_edge seen)
{
	/* By the state, and by whether it serves now. */
	static const enum watched_state next[][2] = {
		[WATCHED_UP] = { WATCHED_DOWN, WATCHED_UP },
		[WATCHED_DOWN] = { WATCHED_DOWN, WATCHED_BACK },
		[WATCHED_BACK] = { WATCHED_DOWN_AGAIN, WATCHED_BACK },
		[WATCHED_DOWN_AGAIN] = { WATCHED_DOWN_AGAIN, WATCHED_BACK },
	};
	const struct used_service *services = w->services.services.items;
	struct watched_service *watched = &w->watched[service];
	if (!measured_is_down(watched))
		watched->stopped = seen;
	if (serves && !watched->is_on_path && seen.to_ms - watched->stopped.to_ms >= FLICKER_MS)
		measured_add_outage(
			w, services[service].name,
			(struct downtime){ watched->stopped, seen, DOWNTIME_BY_PACEMAKER });
	watched->state = next[watched->state][serves];
}

static void measured_follow_roles(struct measured *w, const struct measured_look *look)
{
	const struct cluster *cluster = look->cluster;
	struct arena *arena = arena_new();
	const char **nodes = measured_find_servers(w, cluster, arena);
	for (size_t i = 0; i < w->services.services.count; i++) {
		struct watched_service *watched = &w->watched[i];
		/* A service that has not served yet is not interrupted. */
		if (nodes[i] == NULL &&
		    (watched->location == NULL ||
		     (w->reprobes && !measured_has_stopped(w, cluster, i, watched->location))))
			continue;
		if (nodes[i] != NULL && !same_text(nodes[i], watched->location))
			watched->location = arena_strdup(w->arena, nodes[i]);
		measured_note_roles(w, i, nodes[i] != NULL,
				    (struct downtime_edge){ w->looked_ms, look->wall_ms });
	}
	w->looked_ms = look->wall_ms;
	arena_free(arena);
}

/* An outage is dated by the last success, which can be older than the action that caused it. */
static bool measured_is_earlier(const struct measured *w, const struct live_outage *outage)
{
	return outage->time.began.to_ms < w->begun_ms &&
	       map_get(&w->had_failed, outage->service) != MAP_NONE;
}

/* Takes the outages that were first seen during the action, and have just ended. That of a group or
 * VIP behind a backend goes by the backend's name. */
static void measured_take_outages(struct measured *w, const struct measured_look *look)
{
	const struct live_outages *outages = &look->incidents->outages;
	if (outages->count == 0)
		return;
	struct map aliases = levels_find_aliases(look->path);
	for (size_t i = 0; i < outages->count; i++) {
		const struct live_outage *outage = &outages->items[i];
		const struct downtime time = outage->time;
		/* An end that is dated back was charged until it was seen. */
		const int64_t seen_ms = MAX(time.ended.to_ms, outage->charged_ms);
		if (!outage->was_down || measured_is_earlier(w, outage) ||
		    seen_ms == DOWNTIME_OPEN || seen_ms <= w->taken_ms)
			continue;
		const size_t backend = map_get(&aliases, outage->service);
		measured_add_outage(w,
				    backend == MAP_NONE
					    ? outage->service
					    : levels_name(look->path, (uint32_t)backend),
				    time);
	}
	map_done(&aliases);
	w->taken_ms = look->incidents->updated_ms;
}

void measured_update(struct measured *w, const struct measured_look *look)
{
	w->failed += MAX(MIN(look->failed_total - w->counted, look->failed_recent), 0);
	w->counted = look->failed_total;
	measured_follow_roles(w, look);
	measured_take_outages(w, look);
	vec_sort(&w->seen, sizeof(struct seen_service), measured_longest_first);
}

static void measured_keep_operations(struct measured *w, const struct pacemaker *p)
{
	char key[512];
	for (size_t i = 0; p != NULL && i < p->history_count; i++) {
		const struct pcmk_history *history = &p->history[i];
		for (size_t k = 0; k < history->operation_count; k++) {
			measured_operation_key(history, &history->operations[k], key, sizeof(key));
			map_set(&w->earlier, arena_strdup(w->arena, key), 0);
		}
	}
}

static void measured_mark_path(struct measured *w, const struct path *path)
{
	for (uint32_t i = 0; path != NULL && i < path->hops.count - path->hops.aside; i++) {
		const struct hop *hop = path_hop(path, i);
		if (hop->kind != HOP_RESOURCE || hop->at == PATH_NONE)
			continue;
		const struct pcmk_resource *all = path->cluster->pacemaker->resources;
		/* The hop of a clone or a bundle stands for all of it, but a group's member has its own. */
		const int32_t group = all[hop->at].parent;
		const size_t service =
			map_get(&w->services.units, all[group < 0 ? hop->at : (uint32_t)group].id);
		if (service != MAP_NONE)
			w->watched[service].is_on_path = true;
	}
}

struct measured *measured_new(const struct measured_look *look, bool reprobes)
{
	const struct cluster *cluster = look->cluster;
	struct measured *w = xcalloc(1, sizeof(*w));
	w->arena = arena_new();
	w->begun_ms = w->looked_ms = look->wall_ms;
	w->reprobes = reprobes;
	w->counted = look->failed_total;
	service_find_used(&w->services, cluster, w->arena);
	w->watched = arena_array(w->arena, w->services.services.count + 1, sizeof(*w->watched));
	measured_mark_path(w, look->path);
	measured_keep_operations(w, cluster->pacemaker);
	const struct live_outages *outages = &look->incidents->outages;
	for (size_t i = 0; i < outages->count; i++)
		map_add(&w->had_failed, arena_strdup(w->arena, outages->items[i].service), 0);
	measured_update(w, look);
	return w;
}

void measured_free(struct measured *w)
{
	if (w == NULL)
		return;
	VEC_FOREACH (struct seen_service, seen, &w->seen)
		vec_done(&seen->outages);
	vec_done(&w->seen);
	map_done(&w->earlier);
	map_done(&w->had_failed);
	service_free_used(&w->services);
	arena_free(w->arena);
	free(w);
}

/* Rounded as on an incident's card. */
static const char *measured_seconds(int64_t ms, struct arena *arena)
{
	return arena_strdup(arena, CLOCK_DURATION(MAX((ms + 500) / 1000, 1) * 1000));
}

/* "1s to 8s", or "1s" */
static const char *measured_range(const struct span *span, struct arena *arena)
{
	const char *least = measured_seconds(span->least_ms, arena);
	const char *most = measured_seconds(span->most_ms, arena);
	return same_text(least, most) ? most : arena_printf(arena, "%s to %s", least, most);
}

/* Returns by how much an operation exceeded the usual maximum, or 0. */
static int64_t measured_find_excess(const struct durations *durations, const char *resource,
				    const struct pcmk_operation *op)
{
	const struct transition_action action = {
		.work = transition_work_of(op->task, strlen(op->task), op->interval_ms > 0),
		.resource = resource,
		.timeout_ms = -1,
	};
	struct span usual;
	bool counts = action.work >= WORK_START && action.work <= WORK_DEMOTE;
	if (!counts || !durations_estimate(durations, &action, -1, &usual) ||
	    op->exec_ms <= usual.most_ms)
		return 0;
	return op->exec_ms - usual.most_ms;
}

/* The operation that explains most of an overrun: ": web start on n2 took 9s"; or "". */
static const char *measured_find_reason(const struct measured *w, const struct cluster *cluster,
					const struct durations *durations, int64_t overrun_ms,
					struct arena *arena)
{
	const struct pacemaker *p = cluster->pacemaker;
	const char *reason = "";
	int64_t worst_ms = overrun_ms / 2;
	char key[512];
	for (size_t i = 0; p != NULL && i < p->history_count; i++) {
		const struct pcmk_history *h = &p->history[i];
		for (size_t k = 0;
		     measured_needs(w, MAP_NONE, h->resource) && k < h->operation_count; k++) {
			const struct pcmk_operation *op = &h->operations[k];
			measured_operation_key(h, op, key, sizeof(key));
			int64_t excess_ms =
				map_get(&w->earlier, key) != MAP_NONE
					? 0
					: measured_find_excess(durations, h->resource, op);
			if (excess_ms <= worst_ms)
				continue;
			worst_ms = excess_ms;
			reason = arena_printf(arena, ": %s %s on %s took %s", h->resource, op->task,
					      h->node, measured_seconds(op->exec_ms, arena));
		}
	}
	return reason;
}

/* " (expected 4s)", or how it differs from the expected range; "" if nothing is known. */
static const char *measured_compare(const struct measured *w, const struct cluster *cluster,
				    const struct seen_service *seen,
				    const struct measured_expected *expected, struct arena *arena)
{
	if (expected->forecast == NULL)
		return "";
	const struct interruption *item = forecast_find(&expected->of_clients, seen->name);
	if (item == NULL)
		item = forecast_find(expected->forecast, seen->name);
	if (item != NULL && item->is_unbounded)
		return "";
	int64_t most_ms = item == NULL ? 0 : item->span.most_ms;
	bool longer = (item == NULL || !item->lasts) && seen->total.least_ms > most_ms + FAR_MS;
	const char *reason = longer ? measured_find_reason(w, cluster, expected->durations,
							   seen->total.least_ms - most_ms, arena)
				    : "";
	if (item == NULL)
		return longer ? arena_printf(arena, ", which was not expected%s", reason) : "";
	if (longer)
		return arena_printf(arena, ", longer than expected (%s)%s",
				    measured_range(&item->span, arena), reason);
	if (!interruption_is_timed(item))
		return "";
	if (seen->total.most_ms + FAR_MS < item->span.least_ms)
		return arena_printf(arena, ", shorter than expected (%s)",
				    measured_range(&item->span, arena));
	return arena_printf(arena, " (expected %s)", measured_seconds(item->span.likely_ms, arena));
}

const char *measured_interrupted(const struct measured *w, const struct forecast *forecast,
				 struct arena *arena)
{
	const struct used_service *services = w->services.services.items;
	size_t first = 0;
	size_t count = 0;
	for (size_t i = 0; forecast != NULL && i < w->services.services.count; i++) {
		const struct interruption *item = forecast_find(forecast, services[i].name);
		if (!measured_is_down(&w->watched[i]) || (item != NULL && item->lasts))
			continue;
		first = count++ == 0 ? i : first;
	}
	if (count == 0)
		return NULL;
	if (count > 1)
		return arena_printf(arena, "%s and %zu more are still down", services[first].name,
				    count - 1);
	return arena_printf(arena, "%s is %s", services[first].name,
			    w->watched[first].state == WATCHED_DOWN ? "still down" : "down again");
}

const char *measured_text(const struct measured *w, const struct cluster *cluster,
			  const struct measured_expected *expected, struct arena *arena)
{
	const struct seen_service *seen = w->seen.items;
	const size_t count = w->seen.count;
	const char *text = NULL;
	for (size_t i = 0; i < MIN(count, NAMED); i++) {
		const char *part = arena_printf(
			arena, "%s %sfor %s%s", seen[i].name, i == 0 ? "was down " : "",
			measured_seconds(seen[i].total.likely_ms, arena),
			measured_compare(w, cluster, &seen[i], expected, arena));
		text = arena_join(arena, text, "; ", part);
	}
	if (count > NAMED)
		text = arena_printf(arena, "%s; %zu other%s for no longer", text, count - NAMED,
				    text_plural((int64_t)(count - NAMED)));
	const char *gone = measured_interrupted(w, expected->forecast, arena);
	if (gone != NULL)
		text = arena_join(arena, text, "; ", gone);
	if (w->failed == 0)
		return text;
	const char *caveat =
		tcp_services_caveat(tcp_services_find(cluster, HAP_STOT, arena), arena);
	return arena_join(arena, text, "; ",
			  arena_printf(arena, "%lld request%s failed meanwhile%s",
				       (long long)w->failed, text_plural(w->failed), caveat));
}
