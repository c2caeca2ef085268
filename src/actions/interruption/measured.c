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
#include "base/hash.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "history/outages/availability.h"
#include "model/cluster.h"
#include "model/names.h"
#include "model/profile_agents.h"
#include "model/snapshot.h"
#include "model/visibility.h"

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

/* A change happened between these two times. */
struct window {
	int64_t from_ms;
	int64_t to_ms;
};

/* The evidence for the end of a service's latest interruption. A time of 0: there is none. */
struct comeback {
	int64_t starting_ms; /* since when it may have lacked only the end of a unit's start */
	struct window started; /* according to Pacemaker */
	int64_t refused_ms; /* when HAProxy last had no server for it */
	int64_t served_ms; /* when it had one again */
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
	struct availability availability; /* of these services */
	struct comeback *comebacks; /* one for each */
	struct map earlier; /* operations that are older than the action: "vip n1 start 12" */
	int64_t read_ms; /* when the last reading began */
	uint64_t processes; /* hash of the HAProxy processes that answered last; 0: not known */
	int64_t errors; /* failed requests in their statistics */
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

static struct seen_service measured_service(const struct measured *w, size_t service)
{
	const struct used_service *services = w->services.services.items;
	struct seen_service seen = { .name = services[service].name };
	const struct availability_entity *entity =
		availability_find(&w->availability, AVAILABILITY_SERVICE, seen.name);
	if (entity == NULL)
		return seen;
	const struct availability_range lost = availability_lost_range(entity);
	seen.gone = entity->state == AVAILABILITY_DOWN;
	seen.total = (struct span){ .least_ms = lost.least_ms,
				    .likely_ms = (lost.least_ms + lost.most_ms) / 2,
				    .most_ms = lost.most_ms };
	return seen;
}

/* Returns the window in which the changes since the last reading happened: at this reading if a helper reports them, else at
 * any time since the last one began. */
static struct window measured_find_window(struct measured *w, const struct cluster *cluster,
					  int64_t now_ms)
{
	struct window window = { now_ms, now_ms };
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

/* Counts the requests that reached no server or got no complete response. */
static int64_t measured_count_errors(const struct cluster *cluster)
{
	int64_t count = 0;
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct hap_row *row = cluster->proxies[i].row;
		int64_t errors = row->type == HAP_BACKEND  ? row->numbers[HAP_ECON]
				 : row->type == HAP_SERVER ? row->numbers[HAP_ERESP]
							   : 0;
		count += MAX(errors, 0);
	}
	return count;
}

/* Returns a hash of the HAProxy processes that have answered; 0: one has not reported its process ID. */
static uint64_t measured_find_processes(const struct cluster *cluster)
{
	uint64_t processes = 0;
	for (size_t i = 0; i < cluster->snapshot->source_count; i++) {
		const struct snapshot_source *source = &cluster->snapshot->sources[i];
		if (source->section_kind != SECTION_HAPROXY || source->section == NULL)
			continue;
		const struct hap_info *info = source->section->data.haproxy->info;
		if (info == NULL || info->pid < 0)
			return 0;
		processes = hash_mix(processes, (uint64_t)info->pid);
		processes = hash_mix(processes, (uint64_t)info->start_time_s);
	}
	return processes | 1;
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
				 const struct availability_entity *seen)
{
	const struct pacemaker *p = cluster->pacemaker;
	size_t node = map_get(&cluster->names, seen->location);
	if (node == MAP_NONE || !measured_is_online(cluster, node))
		return true;
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (r->id == NULL || !pcmk_is_leaf(r) || !measured_needs(w, seen->name, r->id))
			continue;
		if ((r->failed == TRI_TRUE || r->role >= PCMK_ROLE_STARTING) &&
		    pcmk_is_on(r, seen->location))
			return true;
		for (size_t h = cluster_history_first(cluster, i); h != CLUSTER_NONE;
		     h = cluster_history_next(cluster, h)) {
			if (same_text(p->history[h].node, seen->location) &&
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

/* What the HAProxys in sight show of a service's backends. */
struct rotation {
	struct window read; /* zeroed: it has none */
	bool has_server;
};

static struct rotation *measured_find_rotations(const struct measured *w,
						const struct cluster *cluster, int64_t now_ms,
						struct arena *arena)
{
	const struct snapshot *snapshot = cluster->snapshot;
	struct rotation *all = arena_array(arena, w->services.services.count + 1, sizeof(*all));
	for (size_t i = 0; i < cluster->service_count; i++) {
		const struct cluster_service *backend = &cluster->services[i];
		const size_t service = service_find_behind(&w->services, cluster, backend);
		if (service == MAP_NONE)
			continue;
		const struct snapshot_source *source = FIND_BY(
			snapshot->sources, snapshot->source_count, instance, backend->instance);
		if (source == NULL || source->section == NULL ||
		    visibility_of(source) != VISIBILITY_SEEN)
			continue;
		const int64_t begun_ms = source->section->begun_mono_ms;
		all[service].read = (struct window){ begun_ms < 0 ? now_ms : begun_ms, now_ms };
		all[service].has_server |= backend->servers_serving > 0;
	}
	return all;
}

static void measured_note_start(struct comeback *back, bool is_up, bool may_be_up,
				struct window window)
{
	if (!may_be_up)
		back->starting_ms = 0;
	else if (!is_up && back->starting_ms == 0)
		back->starting_ms = window.from_ms;
	if (!is_up || back->started.to_ms != 0)
		return;
	back->started = window;
	if (back->starting_ms != 0)
		back->started.from_ms = MAX(back->starting_ms, window.from_ms - UNIT_LAG_MS);
}

static void measured_note_rotation(struct comeback *back, const struct rotation *rotation)
{
	const bool has_started = back->started.to_ms != 0;
	/* Once both have the service back, a server that fails is another matter. */
	if (rotation->read.to_ms == 0 ||
	    (has_started && (back->refused_ms == 0 || back->served_ms != 0)))
		return;
	if (!rotation->has_server) {
		back->refused_ms = rotation->read.from_ms;
		back->served_ms = 0;
	} else if (back->refused_ms != 0 && back->served_ms == 0) {
		back->served_ms = rotation->read.to_ms;
	}
}

/* HAProxy's health checks narrow Pacemaker's window, or extend it to when clients were served again.
 * One that passes earlier proves nothing: a database listens while it is still recovering. */
static struct window measured_find_end(const struct comeback *back)
{
	struct window end = back->started;
	if (back->served_ms != 0)
		end.to_ms = MAX(back->served_ms, back->started.from_ms);
	end.from_ms = MAX(end.from_ms, MIN(back->refused_ms, back->started.to_ms));
	return end;
}

/* Updates the end of a service's last interruption. */
static void measured_correct_end(struct measured *w, const char *name, const struct comeback *back)
{
	struct availability_entity *entity =
		availability_find_or_add(&w->availability, AVAILABILITY_SERVICE, name);
	if (entity->state != AVAILABILITY_UP || entity->outages.count == 0)
		return;
	struct availability_outage *last = vec_last(&entity->outages, sizeof(*last));
	const struct window end = measured_find_end(back);
	last->to_ms = MAX(end.to_ms, last->from_ms);
	last->to_within_ms = end.to_ms - end.from_ms;
}

/* Each HAProxy process counts from 0, and an address that moves leads to another process. */
static void measured_note_errors(struct measured *w, const struct cluster *cluster)
{
	int64_t errors = measured_count_errors(cluster);
	uint64_t processes = measured_find_processes(cluster);
	if (processes != 0 && processes == w->processes && errors > w->errors)
		w->failed += errors - w->errors;
	w->processes = processes;
	w->errors = errors;
}

void measured_update(struct measured *w, const struct cluster *cluster, int64_t now_ms)
{
	const struct used_service *services = w->services.services.items;
	const struct window window = measured_find_window(w, cluster, now_ms);
	struct arena *arena = arena_new();
	const char **nodes = measured_find_servers(w, cluster, measured_serves, arena);
	const char **possible = measured_find_servers(w, cluster, measured_may_serve, arena);
	const struct rotation *rotations = measured_find_rotations(w, cluster, now_ms, arena);
	measured_note_errors(w, cluster);
	availability_set_time(&w->availability, window.to_ms, window.to_ms - window.from_ms);
	for (size_t i = 0; i < w->services.services.count; i++) {
		const char *name = services[i].name;
		const struct availability_entity *seen =
			availability_find(&w->availability, AVAILABILITY_SERVICE, name);
		struct comeback *back = &w->comebacks[i];
		const bool is_up = nodes[i] != NULL;
		/* A service that has not served yet is not interrupted. */
		if (!is_up &&
		    (seen == NULL || (w->reprobes && !measured_has_stopped(w, cluster, seen))))
			continue;
		if (!is_up && seen->state == AVAILABILITY_UP)
			*back = (struct comeback){ 0 };
		availability_set(&w->availability, AVAILABILITY_SERVICE, name,
				 is_up ? AVAILABILITY_UP : AVAILABILITY_DOWN, NULL, nodes[i]);
		measured_note_rotation(back, &rotations[i]);
		measured_note_start(back, is_up, possible[i] != NULL, window);
		measured_correct_end(w, name, back);
	}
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

struct measured *measured_new(const struct cluster *cluster, bool reprobes, int64_t now_ms)
{
	struct measured *w = xcalloc(1, sizeof(*w));
	w->arena = arena_new();
	w->read_ms = -1;
	w->reprobes = reprobes;
	w->processes = measured_find_processes(cluster);
	w->errors = measured_count_errors(cluster);
	service_find_used(&w->services, cluster, w->arena);
	w->comebacks = arena_array(w->arena, w->services.services.count + 1, sizeof(*w->comebacks));
	measured_keep_operations(w, cluster->pacemaker);
	measured_update(w, cluster, now_ms);
	return w;
}

void measured_free(struct measured *w)
{
	if (w == NULL)
		return;
	availability_done(&w->availability);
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
		const struct seen_service seen = measured_service(w, i);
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
		seen[i] = measured_service(w, i);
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
				    shown == NAMED + 1 ? "" : "s");
	const char *gone = measured_interrupted(w, expected->forecast, arena);
	if (gone != NULL)
		text = measured_join(text, gone, arena);
	if (w->failed > 0)
		text = measured_join(text,
				     arena_printf(arena, "%lld request%s failed meanwhile",
						  (long long)w->failed, w->failed == 1 ? "" : "s"),
				     arena);
	return text;
}
