/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Measures each service's actual downtime while an action runs, by watching its resources stop and
 * start. The result is a range when the exact times are unknown. */

#include "actions/interruption/measured.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "actions/interruption/durations.h"
#include "actions/interruption/forecast.h"
#include "actions/interruption/services.h"
#include "base/arena.h"
#include "base/find_text.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/live_incident.h"
#include "model/names.h"
#include "model/profile_agents.h"
#include "model/snapshot.h"

/* The most services in a text. */
#define NAMED 3

/* A time that is known this exactly is shown as one number, else as a range. */
#define EXACT_MS 500

/* Shorter interruptions are left out: they would be "0.0 s", such as when a new DC does not know a node for a moment. */
#define SHOWN_MS 50

/* The text mentions a time that is outside of the expected range by more than this. */
#define FAR_MS 1000

/* A unit or container serves up to this long before Pacemaker reports its start. Pacemaker polls
 * systemd every 2s, and on a busy host the first poll can be too early. */
#define UNIT_LAG_MS 4000

/* What the readings have shown of a service. */
struct watched_service {
	const char *location; /* where it served last; NULL: it has not served yet */
	int64_t starting_ms; /* since when it may have lacked only the end of a unit's start; else 0 */
	struct downtime latest; /* by the roles of its resources; zeroed: it has not been down */
	struct vec others; /* struct downtime: the earlier ones, and those of its backends */
};

/* The interruptions of a service. */
struct seen_service {
	const char *name;
	bool gone; /* interrupted now */
	struct span total; /* of all interruptions that have ended */
};

struct measured {
	struct arena *arena;
	struct used_services services;
	struct watched_service *watched; /* one for each */
	struct map earlier; /* operations that are older than the action: "vip n1 start 12" */
	int64_t begun_ms;
	int64_t read_ms; /* when the last reading began */
	int64_t taken_ms; /* wall clock: the backends' outages that had ended by then are noted */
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

/* systemd and container agents do not know when their daemon is ready. */
static bool measured_may_serve(const struct pcmk_resource *r, const struct service_use *use)
{
	if (r->role != PCMK_ROLE_STARTING || r->agent == NULL)
		return measured_serves(r, use);
	return text_has_prefix_of("systemd:|service:", r->agent) ||
	       (profile_agents_find_stock(r->agent)->flags & AGENT_CONTAINER) != 0;
}

typedef bool (*measured_serves_fn)(const struct pcmk_resource *r, const struct service_use *use);

static bool measured_is_online(const struct cluster *cluster, size_t node)
{
	const struct pcmk_node *p = cluster->nodes[node].pcmk;
	return p != NULL && p->online == TRI_TRUE && p->unclean != TRI_TRUE;
}

/* Counts the parts that each node has of a service. */
static void measured_count_parts(const struct measured *w, const struct cluster *cluster,
				 size_t leaf, measured_serves_fn serves, uint32_t **parts,
				 bool **found)
{
	const struct pcmk_resource *r = cluster->resources[leaf].pcmk;
	const struct service_use *uses = w->services.uses.items;
	for (size_t i = name_find_instance(&w->services.uses_of, r->id); i != MAP_NONE;
	     i = uses[i].next) {
		const struct service_use *use = &uses[i];
		for (size_t n = 0; serves(r, use) && n < r->node_count; n++) {
			size_t node = map_get(&cluster->names, r->nodes[n]);
			if (node == MAP_NONE || !measured_is_online(cluster, node))
				continue;
			bool *has = &found[use->service][use->part * cluster->node_count + node];
			parts[use->service][node] += !*has;
			*has = true;
		}
	}
}

static struct seen_service measured_service(const struct measured *w, size_t service,
					    struct arena *arena)
{
	const struct used_service *services = w->services.services.items;
	const struct watched_service *watched = &w->watched[service];
	struct seen_service seen = { .name = services[service].name,
				     .gone = watched->latest.ended.to_ms == DOWNTIME_OPEN };
	struct downtime *outages = arena_array(arena, watched->others.count + 1, sizeof(*outages));
	size_t count = 0;
	outages[count++] = watched->latest;
	VEC_FOREACH (const struct downtime, other, &watched->others)
		outages[count++] = *other;
	/* The open one is the last. */
	count = downtime_merge(outages, count) - seen.gone;
	for (const struct downtime *o = outages; o < outages + count; o++) {
		seen.total.least_ms += MAX(o->ended.from_ms - o->began.to_ms, 0);
		seen.total.likely_ms += o->ended.to_ms - o->began.to_ms;
		seen.total.most_ms += o->ended.to_ms - o->began.from_ms;
	}
	return seen;
}

/* Returns the window in which the changes since the last reading happened: at this reading if a helper reports them, else at
 * any time since the last one began. */
static struct downtime_edge measured_find_window(struct measured *w, const struct cluster *cluster,
						 int64_t now_ms)
{
	struct downtime_edge window = { now_ms, now_ms };
	const struct snapshot *snapshot = cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		const struct section *section = source->section;
		if (source->section_kind != SECTION_PACEMAKER || section == NULL ||
		    section->begun_mono_ms < 0)
			continue;
		bool pushed = source->status.polled[0] == '\0';
		window.to_ms = section->begun_mono_ms + (pushed ? 0 : section->took_ms);
		window.from_ms = pushed || w->read_ms < 0 ? window.to_ms : w->read_ms;
		w->read_ms = section->begun_mono_ms;
	}
	return window;
}

static bool measured_needs(const struct measured *w, const char *service, const char *resource)
{
	const struct service_use *uses = w->services.uses.items;
	const struct used_service *services = w->services.services.items;
	for (size_t i = name_find_instance(&w->services.uses_of, resource); i != MAP_NONE;
	     i = uses[i].next) {
		if (strcmp(services[uses[i].service].name, service) == 0)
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
				 const char *service, const char *location)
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
					  measured_serves_fn serves, struct arena *arena)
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
			measured_count_parts(w, cluster, i, serves, parts, found);
	}
	const char **nodes = arena_array(arena, count + 1, sizeof(*nodes));
	for (size_t i = 0; i < count; i++)
		nodes[i] = measured_find_server(cluster, parts[i], services[i].parts);
	return nodes;
}

/* `node`: where it serves, or NULL. */
static void measured_note_roles(struct watched_service *watched, const char *node, bool may_serve,
				struct downtime_edge window)
{
	struct downtime *latest = &watched->latest;
	const bool was_down = latest->ended.to_ms == DOWNTIME_OPEN;
	if (node == NULL && !was_down) {
		VEC_PUSH(&watched->others, struct downtime, *latest);
		*latest = (struct downtime){ window,
					     { DOWNTIME_OPEN, DOWNTIME_OPEN },
					     DOWNTIME_BY_PACEMAKER };
	} else if (node != NULL && was_down) {
		latest->ended = window;
		if (watched->starting_ms != 0)
			latest->ended.from_ms =
				MAX(watched->starting_ms, window.from_ms - UNIT_LAG_MS);
	}
	if (node != NULL || !may_serve)
		watched->starting_ms = 0;
	else if (watched->starting_ms == 0)
		watched->starting_ms = window.from_ms;
}

/* Takes what a backend's clients have lost while the service behind it was interrupted. A server
 * that fails before the action, or after the service is back, is another matter. */
static void measured_note_backend(struct measured *w, const struct measured_look *look,
				  const struct live_outage *outage)
{
	const struct cluster *cluster = look->cluster;
	const struct downtime *time = &outage->time;
	if (!outage->was_down || time->ended.to_ms == DOWNTIME_OPEN ||
	    time->ended.to_ms <= w->taken_ms)
		return;
	const struct cluster_service *backend =
		FIND_BY(cluster->services, cluster->service_count, backend, outage->service);
	if (backend == NULL || backend->resource == CLUSTER_NONE)
		return;
	const struct pcmk_resource *resources = cluster->pacemaker->resources;
	const struct pcmk_resource *top = &resources[backend->resource];
	while (top->parent >= 0)
		top = &resources[top->parent];
	const size_t service = map_get(&w->services.units, top->id);
	const int64_t by_ms = look->now_ms - look->wall_ms;
	const struct downtime own = { { time->began.from_ms + by_ms, time->began.to_ms + by_ms },
				      { time->ended.from_ms + by_ms, time->ended.to_ms + by_ms },
				      time->source };
	if (service != MAP_NONE && own.began.to_ms >= w->begun_ms &&
	    own.began.to_ms <= w->watched[service].latest.ended.to_ms)
		VEC_PUSH(&w->watched[service].others, struct downtime, own);
}

void measured_update(struct measured *w, const struct measured_look *look)
{
	const struct cluster *cluster = look->cluster;
	const struct used_service *services = w->services.services.items;
	const struct downtime_edge window = measured_find_window(w, cluster, look->now_ms);
	struct arena *arena = arena_new();
	const char **nodes = measured_find_servers(w, cluster, measured_serves, arena);
	const char **possible = measured_find_servers(w, cluster, measured_may_serve, arena);
	w->failed += MAX(MIN(look->failed_total - w->counted, look->failed_recent), 0);
	w->counted = look->failed_total;
	for (size_t i = 0; i < w->services.services.count; i++) {
		struct watched_service *watched = &w->watched[i];
		/* A service that has not served yet is not interrupted. */
		if (nodes[i] == NULL &&
		    (watched->location == NULL ||
		     (w->reprobes &&
		      !measured_has_stopped(w, cluster, services[i].name, watched->location))))
			continue;
		if (nodes[i] != NULL && !same_text(nodes[i], watched->location))
			watched->location = arena_strdup(w->arena, nodes[i]);
		measured_note_roles(watched, nodes[i], possible[i] != NULL, window);
	}
	const struct live_outages *outages = &look->incidents->outages;
	for (size_t i = 0; i < outages->count; i++)
		measured_note_backend(w, look, &outages->items[i]);
	w->taken_ms = look->incidents->updated_ms;
	arena_free(arena);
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

struct measured *measured_new(const struct measured_look *look, bool reprobes)
{
	const struct cluster *cluster = look->cluster;
	struct measured *w = xcalloc(1, sizeof(*w));
	w->arena = arena_new();
	w->begun_ms = look->now_ms;
	w->read_ms = -1;
	w->reprobes = reprobes;
	w->counted = look->failed_total;
	service_find_used(&w->services, cluster, w->arena);
	w->watched = arena_array(w->arena, w->services.services.count + 1, sizeof(*w->watched));
	measured_keep_operations(w, cluster->pacemaker);
	measured_update(w, look);
	return w;
}

void measured_free(struct measured *w)
{
	if (w == NULL)
		return;
	for (size_t i = 0; i < w->services.services.count; i++)
		vec_done(&w->watched[i].others);
	map_done(&w->earlier);
	service_free_used(&w->services);
	arena_free(w->arena);
	free(w);
}

static int measured_longest_first(const void *a, const void *b)
{
	const struct seen_service *x = a;
	const struct seen_service *y = b;
	int64_t x_ms = x->total.likely_ms;
	int64_t y_ms = y->total.likely_ms;
	return x_ms != y_ms ? num_cmp(&y_ms, &x_ms) : strcmp(x->name, y->name);
}

/* "3.8", "12" */
static const char *measured_number(int64_t ms, struct arena *arena)
{
	return ms < 10000 ? arena_printf(arena, "%.1f", (double)ms / 1000)
			  : arena_printf(arena, "%lld", (long long)(ms + 500) / 1000);
}

static const char *measured_seconds(int64_t ms, struct arena *arena)
{
	return arena_printf(arena, "%ss", measured_number(ms, arena));
}

/* "1.0s to 8.0s" */
static const char *measured_range(const struct span *span, struct arena *arena)
{
	return arena_printf(arena, "%ss to %ss", measured_number(span->least_ms, arena),
			    measured_number(span->most_ms, arena));
}

/* One number if the time is known exactly enough, else a range. */
static const char *measured_time(const struct span *span, struct arena *arena)
{
	int64_t open_ms = span->most_ms - span->least_ms;
	return open_ms <= EXACT_MS || open_ms <= span->likely_ms / 10
		       ? measured_seconds(span->likely_ms, arena)
		       : measured_range(span, arena);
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

/* Why a service was interrupted for longer: ": web start on n2 took 9.2s"; "": not known. */
static const char *measured_find_reason(const struct measured *w, const struct cluster *cluster,
					const char *service, const struct durations *durations,
					struct arena *arena)
{
	const struct pacemaker *p = cluster->pacemaker;
	const char *reason = "";
	int64_t worst_ms = 0;
	char key[512];
	for (size_t i = 0; p != NULL && i < p->history_count; i++) {
		const struct pcmk_history *h = &p->history[i];
		for (size_t k = 0;
		     measured_needs(w, service, h->resource) && k < h->operation_count; k++) {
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

/* " (expected 4.0s)", or how it differs from the expected range; "" if nothing is known. */
static const char *measured_compare(const struct measured *w, const struct cluster *cluster,
				    const struct seen_service *seen,
				    const struct measured_expected *expected, struct arena *arena)
{
	if (expected->forecast == NULL)
		return "";
	const struct interruption *item = forecast_find(expected->forecast, seen->name);
	if (item != NULL && item->is_unbounded)
		return "";
	int64_t most_ms = item == NULL ? 0 : item->span.most_ms;
	bool longer = (item == NULL || !item->lasts) && seen->total.least_ms > most_ms + FAR_MS;
	const char *reason =
		longer ? measured_find_reason(w, cluster, seen->name, expected->durations, arena)
		       : "";
	if (item == NULL)
		return longer ? arena_printf(arena, ", which was not expected%s", reason) : "";
	if (longer)
		return arena_printf(arena, ", longer than expected (%s)%s",
				    measured_range(&item->span, arena), reason);
	if (item->lasts || !item->known)
		return "";
	if (seen->total.most_ms + FAR_MS < item->span.least_ms)
		return arena_printf(arena, ", shorter than expected (%s)",
				    measured_range(&item->span, arena));
	return arena_printf(arena, " (expected %s)", measured_seconds(item->span.likely_ms, arena));
}

/* `text` may be NULL. */
static const char *measured_join(const char *text, const char *part, struct arena *arena)
{
	return text == NULL ? part : arena_printf(arena, "%s; %s", text, part);
}

const char *measured_interrupted(const struct measured *w, const struct forecast *forecast,
				 struct arena *arena)
{
	struct seen_service first = { 0 };
	size_t count = 0;
	for (size_t i = 0; forecast != NULL && i < w->services.services.count; i++) {
		const struct seen_service seen = measured_service(w, i, arena);
		const struct interruption *item = forecast_find(forecast, seen.name);
		if (!seen.gone || (item != NULL && item->lasts))
			continue;
		first = count++ == 0 ? seen : first;
	}
	if (count == 0)
		return NULL;
	if (count > 1)
		return arena_printf(arena, "%s and %zu more are still down", first.name, count - 1);
	return arena_printf(arena, "%s is %s", first.name,
			    first.total.most_ms > 0 ? "down again" : "still down");
}

const char *measured_text(const struct measured *w, const struct cluster *cluster,
			  const struct measured_expected *expected, struct arena *arena)
{
	size_t count = w->services.services.count;
	size_t shown = 0;
	const char *text = NULL;
	struct seen_service *seen = arena_array(arena, count + 1, sizeof(*seen));
	for (size_t i = 0; i < count; i++)
		seen[i] = measured_service(w, i, arena);
	qsort(seen, count, sizeof(*seen), measured_longest_first);
	for (; shown < count && seen[shown].total.likely_ms >= SHOWN_MS; shown++) {
		const struct seen_service *one = &seen[shown];
		if (shown >= NAMED)
			continue;
		const char *part = arena_printf(arena, "%s %sfor %s%s", one->name,
						shown == 0 ? "was down " : "",
						measured_time(&one->total, arena),
						measured_compare(w, cluster, one, expected, arena));
		text = measured_join(text, part, arena);
	}
	if (shown > NAMED)
		text = arena_printf(arena, "%s; %zu other%s recovered sooner", text, shown - NAMED,
				    text_plural((int64_t)(shown - NAMED)));
	const char *gone = measured_interrupted(w, expected->forecast, arena);
	if (gone != NULL)
		text = measured_join(text, gone, arena);
	if (w->failed > 0)
		text = measured_join(text,
				     arena_printf(arena, "%lld request%s failed meanwhile",
						  (long long)w->failed, text_plural(w->failed)),
				     arena);
	return text;
}
