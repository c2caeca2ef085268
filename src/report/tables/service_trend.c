/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Combines a service's request counts, outages and the operators' actions into its trend. */

#include "report/tables/service_trend.h"

#include <string.h>
#include <sys/param.h>

#include "base/map.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/changes/history.h"
#include "model/day.h"
#include "model/live_incident.h"

static void service_trend_mark_costs(struct trend *trend, const struct service_cost *costs,
				     size_t count, const char *service, enum trend_mark mark,
				     int64_t now_ms)
{
	for (size_t i = 0; i < count; i++) {
		if (costs[i].down_from_ms > 0 && strcmp(costs[i].service, service) == 0)
			trend_mark(trend, costs[i].down_from_ms, MIN(costs[i].down_to_ms, now_ms),
				   mark);
	}
}

/* The recording has the outages from before the start, and lags behind the live ones. */
void service_trend_mark_outages(struct trend *trend, const struct world_cluster *wc,
				const char *service, int64_t now_ms)
{
	const struct live_incidents *all = live_incident_list(wc->problems);
	const struct day_entity *entity = day_find(wc->day, "service", service);
	for (size_t i = 0; entity != NULL && i < entity->spans.count; i++) {
		const struct day_span *span = &entity->spans.items[i];
		if (span->state != DAY_UNKNOWN)
			trend_mark(trend, span->from_ms, span->to_ms,
				   span->state == DAY_DOWN ? TREND_DOWN : TREND_PLANNED);
	}
	for (size_t i = 0; i < all->count; i++)
		service_trend_mark_costs(trend, all->items[i].costs, all->items[i].cost_count,
					 service, TREND_DOWN, now_ms);
	service_trend_mark_costs(trend, all->unclaimed, all->unclaimed_count, service,
				 TREND_PLANNED, now_ms);
}

static bool service_trend_overlaps(const struct day_span *span, int64_t from_ms, int64_t to_ms)
{
	return from_ms < span->to_ms && MAX(to_ms - 1, from_ms) >= span->from_ms;
}

static void service_trend_find_costs(struct map *down, const struct day_span *during,
				     const struct service_cost *costs, size_t count, int64_t now_ms)
{
	for (size_t i = 0; i < count; i++) {
		if (costs[i].down_from_ms > 0 &&
		    service_trend_overlaps(during, costs[i].down_from_ms,
					   MIN(costs[i].down_to_ms, now_ms)))
			map_add(down, costs[i].service, 0);
	}
}

static bool service_trend_was_down(const struct day_entity *entity, const struct day_span *during)
{
	for (size_t i = 0; i < entity->spans.count; i++) {
		const struct day_span *span = &entity->spans.items[i];
		if (span->state != DAY_UNKNOWN &&
		    service_trend_overlaps(during, span->from_ms, span->to_ms))
			return true;
	}
	return false;
}

void service_trend_find_down(struct map *down, const struct world_cluster *wc, int64_t from_ms,
			     int64_t to_ms, int64_t now_ms)
{
	const struct live_incidents *all = live_incident_list(wc->problems);
	const struct day_span during = { .from_ms = from_ms, .to_ms = to_ms };
	for (size_t i = 0; wc->day != NULL && i < wc->day->entity_count; i++) {
		const struct day_entity *entity = &wc->day->entities[i];
		if (strcmp(entity->kind, "service") == 0 && service_trend_was_down(entity, &during))
			map_add(down, entity->name, 0);
	}
	for (size_t i = 0; i < all->count; i++)
		service_trend_find_costs(down, &during, all->items[i].costs,
					 all->items[i].cost_count, now_ms);
	service_trend_find_costs(down, &during, all->unclaimed, all->unclaimed_count, now_ms);
}

/* The recording has what this process has not seen. `own` and `recorded` may be NULL. */
static void service_trend_add_counts(struct trend *trend, const struct trend *own,
				     const struct trend *recorded)
{
	if (own != NULL)
		trend_merge(trend, own);
	for (int i = 0; recorded != NULL && i < recorded->count; i++) {
		const int64_t from_ms = recorded->from_ms + i * recorded->step_ms;
		const int at = own == NULL || own->count == 0 ? -1 : trend_find(own, from_ms);
		if (at < 0 || at == own->count || own->buckets[at].counts.seen_ms <= 0)
			trend_add(trend, from_ms, from_ms + recorded->step_ms,
				  recorded->buckets[i].counts);
	}
}

void service_trend_count(struct trend *trend, const struct world_cluster *wc, const char *service,
			 int64_t now_ms)
{
	const struct request_meter *meter =
		wc->history == NULL ? NULL : request_meters_find(wc->history, HAP_BACKEND, service);
	service_trend_add_counts(trend, meter == NULL ? NULL : &meter->log.trend,
				 wc->day == NULL ? NULL
						 : day_find_trend(&wc->day->recent, service));
	if (meter != NULL && now_ms - meter->log.read_ms <= TREND_GAP_MS)
		trend->current = meter->log.trend.current;
	/* The last seconds can be from before an outage, whose requests may never reach HAProxy. */
	const struct service_level *level =
		live_incidents_level(live_incident_list(wc->problems), service);
	if (level != NULL && level->health == HEALTH_DOWN && trend->current.failed == 0)
		trend->current = (struct trend_counts){ 0 };
}

void service_trend_fill(struct trend *trend, const struct world_cluster *wc, const char *service,
			int64_t now_ms)
{
	service_trend_count(trend, wc, service, now_ms);
	service_trend_mark_outages(trend, wc, service, now_ms);
}

void service_trend_mark_actions(struct trend *trend, const struct world_cluster *wc)
{
	for (size_t i = 0; i < event_rows_count(wc->events); i++) {
		const struct event_row row = event_rows_at(wc->events, i);
		if (row.part != EVENT_BELOW && row.event->wall_ms < trend->from_ms)
			break;
		if (row.event->logged == TIMELINE_ACTION)
			trend_mark(trend, row.event->wall_ms, row.event->wall_ms, TREND_ACTION);
	}
}
