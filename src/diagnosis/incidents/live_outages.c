/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps each service's latest outage, whether or not an incident explains it. */

#include <sys/param.h>

#include "base/arena.h"
#include "diagnosis/changes/request_meters.h"
#include "diagnosis/incidents/levels.h"
#include "diagnosis/incidents/outage_start.h"
#include "diagnosis/incidents/update.h"
#include "diagnosis/path/impact.h"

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

/* Health checks fail only some time after the group or VIP behind them has stopped. */
static void live_outages_join(struct incident_update *update, struct downtime behind,
			      const char *backend)
{
	struct live_outage *outage = live_outages_get(update, backend);
	struct downtime seen[] = { behind, outage->time };
	if (outage->time.ended.to_ms == DOWNTIME_OPEN)
		outage->time.began = seen[downtime_merge(seen, ARRAY_SIZE(seen)) - 1].began;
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
	}
	for (size_t i = 0; i < all->outages.count; i++) {
		const size_t backend = map_get(aliases, all->outages.items[i].service);
		if (backend != MAP_NONE)
			live_outages_join(update, all->outages.items[i].time,
					  levels_name(update->problems->path, (uint32_t)backend));
	}
}

/* Whether most clients are served although the alarm lasts: fewer than half fail, or their failures
 * have ended and the detector waits for more evidence. */
static bool live_outages_is_partial(const struct incident_update *update,
				    const struct live_outage *outage)
{
	const struct service_level *level = live_incidents_level(update->after, outage->service);
	const struct request_meter_signs *signs =
		request_meters_find_signs(update->history, outage->service);
	if (level == NULL || signs->served_ms == 0 ||
	    signs->served_ms < MAX(signs->failed_ms, outage->time.began.to_ms))
		return false;
	const struct request_meter *meter =
		request_meters_find(update->history, HAP_BACKEND, outage->service);
	const double share = request_sum_share(meter->series.failures.verdict.current);
	return (level->health == HEALTH_DEGRADED && share < 0.5) ||
	       (level->witness == SEEN_IN_REQUESTS && !signs->is_waiting &&
		signs->served_ms > signs->failed_ms &&
		signs->failed_ms >= outage->time.began.from_ms);
}

void live_outages_charge(struct incident_update *update, struct service_cost *cost, int64_t seen_ms)
{
	struct live_outage *outage = live_outages_get(update, cost->service);
	/* A notice can be days old when it turns into a fault. */
	const int64_t began_ms =
		MAX(MIN(outage->time.began.to_ms, seen_ms), update->last_ms - INCIDENT_SPREAD_MS);
	const int64_t from_ms = MAX(began_ms, outage->charged_ms);
	const int64_t ms = MAX(update->now_ms - from_ms, 0);
	outage->charged_ms = update->now_ms;
	cost->failing_ms += ms;
	if (live_outages_is_partial(update, outage)) {
		cost->partial_ms += ms;
	} else if (ms > 0) {
		if (from_ms > cost->down_to_ms)
			cost->down_from_ms = from_ms;
		cost->down_to_ms = update->now_ms;
	}
	/* An hour of a few errors before an outage is no downtime. */
	if (cost->was_down) {
		cost->failing_ms -= cost->partial_ms;
		cost->partial_ms = 0;
	}
}
