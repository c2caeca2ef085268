/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps each service's latest outage, whether or not an incident explains it. */

#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/same.h"
#include "diagnosis/changes/request_meters.h"
#include "diagnosis/incidents/levels.h"
#include "diagnosis/incidents/outage_start.h"
#include "diagnosis/incidents/update.h"
#include "diagnosis/path/impact.h"
#include "model/cluster.h"

/* Each change of an outage is recorded, so one that grows by a share does so in steps. */
#define PARTIAL_STEP_MS 10000

/* So many requests do not stay away by chance. */
#define MISSING_LEAST 10

static const enum downtime_source sources[] = {
	[SEEN_IN_CHECKS] = DOWNTIME_BY_CHECKS,
	[SEEN_IN_REQUESTS] = DOWNTIME_BY_REQUESTS,
	[SEEN_IN_PACEMAKER] = DOWNTIME_BY_PACEMAKER,
	[SEEN_IN_MOVE] = DOWNTIME_BY_PACEMAKER,
};

static struct live_outage *live_outages_get(struct incident_update *update, const char *service)
{
	struct live_outages *all = &update->after->outages;
	const size_t at = map_add_or_get(&update->outage_indexes, service, all->count);
	if (at == all->count) {
		all->items = arena_grow(update->after->arena, all->items, all->count, &all->cap,
					sizeof(*all->items));
		all->items[all->count++] = (struct live_outage){
			.service = arena_strdup(update->after->arena, service),
			.time.began.to_ms = update->now_ms,
			.weight = 1,
		};
	}
	return &all->items[at];
}

/* Carries over what is not over, or may still turn out to be the start of an incident. An open
 * outage ends now, unless it is seen again. */
static void live_outages_keep(struct incident_update *update, struct live_outage old)
{
	old.time.ended.to_ms = MIN(old.time.ended.to_ms, update->now_ms);
	if (!incident_is_within(update, old.time.ended.to_ms, INCIDENT_SPREAD_MS))
		return;
	struct live_outage *kept = live_outages_get(update, old.service);
	old.service = kept->service;
	*kept = old;
}

struct live_outage *live_outages_observe(struct incident_update *update, const char *service)
{
	struct live_outage *outage = live_outages_get(update, service);
	if (outage->time.ended.to_ms < update->now_ms) {
		outage->time.began = outage_start_find(update, service);
		outage->was_down = false;
		outage->weight = 1;
	}
	outage->time.ended = (struct downtime_edge){
		request_meters_find_signs(update->history, service)->read_ms, DOWNTIME_OPEN
	};
	return outage;
}

bool live_outages_is_failing(const struct incident_update *update, const char *service)
{
	const struct service_level *level = live_incidents_level(update->after, service);
	const uint32_t hop = path_service(update->problems->path, service);
	if (level == NULL || level->better_ms < 0)
		return level == NULL || level->health != HEALTH_UNKNOWN;
	return hop != PATH_NONE && path_impact_is_hit(path_hop(update->problems->path, hop));
}

/* Health checks fail only some time after the group or VIP behind them has stopped. After a
 * short move, that is about when it is back, and which of the two a poll shows first is chance. */
static void live_outages_join(struct incident_update *update, struct downtime behind,
			      const char *backend)
{
	struct live_outage *outage = live_outages_get(update, backend);
	behind.ended.to_ms = MIN(behind.ended.to_ms, update->now_ms) + INCIDENT_CONFIRM_MS;
	struct downtime seen[] = { behind, outage->time };
	if (outage->time.ended.to_ms == DOWNTIME_OPEN)
		outage->time.began = seen[downtime_merge(seen, ARRAY_SIZE(seen)) - 1].began;
}

/* How much of the present counts as downtime: see live_incident_downtime_ms(). */
static double live_outages_weigh(const struct incident_update *update,
				 const struct live_outage *outage,
				 const struct service_level *level)
{
	const struct request_meter_signs *signs =
		request_meters_find_signs(update->history, outage->service);
	if (level->health != HEALTH_DEGRADED)
		return 1;
	if (level->severity < SEVERITY_CRITICAL)
		return 0;
	if (signs->served_ms < MAX(signs->failed_ms, outage->time.began.to_ms))
		return 1;
	const struct request_meter *meter =
		request_meters_find(update->history, HAP_BACKEND, outage->service);
	const double share = request_sum_share(meter->series.failures.verdict.current);
	return share < 0.5 ? share : 1;
}

void live_outages_update(struct incident_update *update, const struct map *aliases)
{
	const struct live_incidents *all = update->after;
	for (size_t i = 0; update->before != NULL && i < update->before->outages.count; i++)
		live_outages_keep(update, update->before->outages.items[i]);
	for (size_t i = 0; i < all->level_count; i++) {
		const struct service_level *level = &all->levels[i];
		if (!live_outages_is_failing(update, level->service))
			continue;
		struct live_outage *outage = live_outages_observe(update, level->service);
		outage->time.source = sources[level->witness];
		outage->was_down |= level->was_down;
		outage->weight = live_outages_weigh(update, outage, level);
	}
	for (size_t i = 0; i < all->outages.count; i++) {
		const size_t backend = map_get(aliases, all->outages.items[i].service);
		if (backend != MAP_NONE)
			live_outages_join(update, all->outages.items[i].time,
					  levels_name(update->problems->path, (uint32_t)backend));
	}
}

/* Whether the alarm outlasts a failure of most requests, while the detector waits for more evidence.
 * With a lower share, a poll without failures means nothing. */
static bool live_outages_has_ended(const struct incident_update *update,
				   const struct live_outage *outage)
{
	const struct service_level *level = live_incidents_level(update->after, outage->service);
	const struct request_meter_signs *signs =
		request_meters_find_signs(update->history, outage->service);
	return outage->weight >= 1 && level != NULL && level->witness == SEEN_IN_REQUESTS &&
	       !signs->is_waiting && signs->served_ms > signs->failed_ms &&
	       signs->served_ms >= outage->time.began.to_ms &&
	       signs->failed_ms >= outage->time.began.from_ms;
}

/* Adds a cost's unplaced downtime to its latest outage, or to a new one that ends now. */
static void live_outages_place(const struct incident_update *update, struct service_cost *cost,
			       bool continues)
{
	if (!continues)
		cost->down_from_ms = cost->down_to_ms = update->now_ms - cost->unplaced_ms;
	cost->down_to_ms += cost->unplaced_ms;
	cost->unplaced_ms = 0;
}

void live_outages_charge(struct incident_update *update, struct service_cost *cost, int64_t seen_ms)
{
	struct live_outage *outage = live_outages_get(update, cost->service);
	/* A notice can be days old when it turns into a fault. */
	const int64_t began_ms =
		MAX(MIN(outage->time.began.to_ms, seen_ms), update->last_ms - INCIDENT_SPREAD_MS);
	const int64_t ms = live_outages_has_ended(update, outage)
				   ? 0
				   : MAX(update->now_ms - MAX(began_ms, outage->charged_ms), 0);
	const int64_t down_ms = (int64_t)((double)ms * outage->weight);
	outage->charged_ms = update->now_ms;
	cost->failing_ms += ms;
	cost->spared_ms += ms - down_ms;
	cost->unplaced_ms += down_ms;
	if (outage->weight >= 1 && ms > 0)
		live_outages_place(update, cost,
				   cost->down_to_ms >= update->now_ms - cost->unplaced_ms);
}

/* When the last of a service's VIPs had started, or 0. Pacemaker cuts off the second's fraction. */
static int64_t live_outages_find_vip_start(const struct path *path, uint32_t service)
{
	const struct cluster *c = path->cluster;
	int64_t started_ms = 0;
	PATH_FOREACH_LINK (route, path, service) {
		const uint32_t vip = path_needed(path, route->to, HOP_VIP);
		const uint32_t at = vip == PATH_NONE ? PATH_NONE : path_hop(path, vip)->at;
		const size_t resource = at == PATH_NONE ? CLUSTER_NONE : c->vips[at].resource;
		if (resource == CLUSTER_NONE)
			continue;
		for (size_t h = cluster_history_first(c, resource); h != CLUSTER_NONE;
		     h = cluster_history_next(c, h)) {
			const struct pcmk_history *history = &c->pacemaker->history[h];
			for (size_t i = 0; i < history->operation_count; i++) {
				const struct pcmk_operation *op = &history->operations[i];
				if (same_text(op->task, "start"))
					started_ms = MAX(started_ms,
							 pcmk_done_ms(op) + CLOCK_SECOND_MS / 2);
			}
		}
	}
	return started_ms;
}

void live_outages_date_end(struct incident_update *update, struct service_cost *cost)
{
	const uint32_t service = path_service(update->problems->path, cost->service);
	const struct request_meter_signs *signs =
		request_meters_find_signs(update->history, cost->service);
	if (service == PATH_NONE || cost->down_to_ms != update->now_ms || signs->served_ms == 0)
		return;
	const int64_t started_ms = live_outages_find_vip_start(update->problems->path, service);
	/* Clients may find the address later, and that node's clock may be behind. */
	const int64_t quiet_ms =
		signs->lulls.used_ms > started_ms ? signs->lulls.to_ms : signs->read_ms;
	const int64_t ended_ms = MIN(MAX(started_ms, quiet_ms), update->now_ms);
	if (!incident_is_within(update, started_ms, update->hold_ms) ||
	    started_ms <= cost->down_from_ms || signs->failed_ms > started_ms)
		return;
	struct downtime_edge *ended = &live_outages_get(update, cost->service)->time.ended;
	if (ended->to_ms != update->now_ms)
		return;
	*ended = (struct downtime_edge){ MIN(ended->from_ms, ended_ms), ended_ms };
	cost->failing_ms -= update->now_ms - ended_ms;
	cost->down_to_ms = ended_ms;
}

void live_outages_place_share(struct incident_update *update, struct service_cost *cost)
{
	if (cost->unplaced_ms > (cost->is_failing ? PARTIAL_STEP_MS : 0))
		live_outages_place(
			update, cost,
			cost->down_to_ms >
				live_outages_get(update, cost->service)->time.began.to_ms);
}

struct service_cost live_outages_take_missed(struct incident_update *update, const char *service,
					     int64_t failed_ms)
{
	const struct lulls *lull = &request_meters_find_signs(update->history, service)->lulls;
	if (!lull->is_unusual ||
	    !incident_is_within(update, lull->resumed_ms, INCIDENT_SPREAD_MS) ||
	    failed_ms < lull->from_ms - INCIDENT_CONFIRM_MS ||
	    failed_ms > lull->resumed_ms + INCIDENT_CONFIRM_MS)
		return (struct service_cost){ 0 };
	/* If HAProxy was out of sight after the lull, nothing tells when that ended. */
	if (lull->resumed_ms - lull->to_ms > update->hold_ms)
		return (struct service_cost){ 0 };
	const struct recent_requests *usual =
		&request_meters_find(update->history, HAP_BACKEND, service)->series.successes;
	struct live_outage *outage = live_outages_get(update, service);
	if (recent_requests_expect(usual, lull->to_ms - lull->from_ms) < MISSING_LEAST ||
	    outage->charged_ms > lull->from_ms || outage->time.ended.to_ms == DOWNTIME_OPEN)
		return (struct service_cost){ 0 };
	/* One that a poll has seen too briefly for an incident is recorded with its own start. */
	if (outage->time.ended.to_ms <= lull->from_ms)
		outage->time.began = (struct downtime_edge){ lull->from_ms, lull->from_ms };
	const int64_t from_ms = MIN(outage->time.began.to_ms, lull->to_ms);
	outage->time.ended = (struct downtime_edge){ lull->to_ms, lull->resumed_ms };
	outage->time.source = DOWNTIME_BY_REQUESTS;
	outage->was_down = true;
	outage->charged_ms = lull->resumed_ms;
	return (struct service_cost){ .service = service,
				      .failing_ms = lull->resumed_ms - from_ms,
				      .down_from_ms = from_ms,
				      .down_to_ms = lull->resumed_ms };
}

void live_outages_list_unclaimed(const struct incident_update *update)
{
	struct live_incidents *all = update->after;
	all->unclaimed = arena_array(all->arena, all->outages.count, sizeof(*all->unclaimed));
	for (size_t i = 0; i < all->outages.count; i++) {
		const struct live_outage *outage = &all->outages.items[i];
		const struct service_cost rest = {
			.service = outage->service,
			.down_from_ms = MAX(outage->time.began.to_ms, outage->charged_ms),
			.down_to_ms = MIN(outage->time.ended.to_ms, CLOCK_END_MS),
		};
		if (outage->was_down && rest.down_from_ms < MIN(rest.down_to_ms, update->now_ms))
			all->unclaimed[all->unclaimed_count++] = rest;
	}
}
