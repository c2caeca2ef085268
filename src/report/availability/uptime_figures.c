/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Computes an availability report's numbers: uptime percentages, outages and the error budget. */

#include "report/availability/uptime_figures.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/mem.h"
#include "base/order.h"
#include "base/text.h"
#include "history/incident/incidents.h"
#include "history/outages/availability.h"
#include "history/timeline/timeline.h"

/* Polls give the length of an outage to within this. */
#define OUTAGE_ERROR_MS 3000

/* Health checks follow a stop within this time. */
#define CHECK_LAG_MS 10000

/* Chance exceeds so many standard deviations in about 1 of 400 counts. */
#define SCATTER_SIGMAS 3

static int uptime_by_kind(const void *a, const void *b)
{
	const struct availability_entity *x = *(const struct availability_entity *const *)a;
	const struct availability_entity *y = *(const struct availability_entity *const *)b;
	if (x->kind != y->kind)
		return order_of(x->kind, y->kind);
	return strcmp(x->name, y->name);
}

static int uptime_by_time(const void *a, const void *b)
{
	const struct uptime_period *x = a;
	const struct uptime_period *y = b;
	if (x->from_ms != y->from_ms)
		return order_of(x->from_ms, y->from_ms);
	if (x->entity == NULL || y->entity == NULL)
		return (x->entity != NULL) - (y->entity != NULL);
	return uptime_by_kind(&x->entity, &y->entity);
}

/* The backend that a group or VIP serves, if there is data on that; else NULL. */
static const struct availability_entity *
uptime_find_backend(const struct availability *availability,
		    const struct availability_entity *entity)
{
	if (entity->backend == NULL)
		return NULL;
	const struct availability_entity *backend =
		availability_find(availability, AVAILABILITY_SERVICE, entity->backend);
	return backend != NULL && backend->known_ms > 0 ? backend : NULL;
}

/* Whether a backend has this outage of its group too. It lacks one that passed between two health
 * checks, or while HAProxy could not be read. */
static bool uptime_is_shared(const struct availability_entity *backend,
			     const struct availability_outage *outage)
{
	int64_t shared_ms = 0;
	AVAILABILITY_FOREACH_DURING (own, &backend->outages, outage->from_ms, outage->to_ms) {
		shared_ms += MIN(own->to_ms, outage->to_ms) - MAX(own->from_ms, outage->from_ms);
	}
	return shared_ms > MAX(outage->to_ms - outage->from_ms - CHECK_LAG_MS, 0);
}

static bool uptime_is_repeat(const struct availability *availability,
			     const struct availability_entity *entity)
{
	const struct availability_entity *backend = uptime_find_backend(availability, entity);
	if (backend == NULL)
		return entity->bundle != NULL;
	VEC_FOREACH (const struct availability_outage, outage, &entity->outages) {
		if (!uptime_is_shared(backend, outage))
			return false;
	}
	return true;
}

/* Leaves out those that `backend` has too, unless that is NULL. */
static void uptime_add_outages(struct vec *list, const struct availability_entity *entity,
			       const struct availability_entity *backend)
{
	VEC_FOREACH (const struct availability_outage, outage, &entity->outages) {
		if (backend != NULL && uptime_is_shared(backend, outage))
			continue;
		VEC_ADD(list, struct uptime_period, .entity = entity, .from_ms = outage->from_ms,
			.to_ms = outage->to_ms,
			.how = outage->planned ? UPTIME_PLANNED : UPTIME_UNPLANNED,
			.open = availability_is_ongoing(entity, outage), .outage = outage,
			.cause = outage->cause);
	}
}

const char *uptime_format_length(const struct uptime_period *period, struct arena *arena)
{
	static const struct availability_outage exact;
	const struct availability_outage *outage = period->outage == NULL ? &exact : period->outage;
	/* The start of a node's outage, or of the first state, is often unknown. */
	return incident_text_length(period->to_ms - period->from_ms, MAX(outage->from_within_ms, 0),
				    outage->at_most, outage->error,
				    arena_alloc(arena, INCIDENT_LENGTH_SIZE));
}

/* `cause`: NULL takes that of each span. */
static void uptime_add_unknown(struct vec *list, const struct vec *unknown,
			       const struct availability_entity *entity, const char *cause)
{
	VEC_FOREACH (const struct availability_unknown, span, unknown)
		VEC_ADD(list, struct uptime_period, .entity = entity, .from_ms = span->from_ms,
			.to_ms = span->to_ms, .how = UPTIME_UNKNOWN,
			.cause = text_or(cause, span->cause));
}

static void uptime_add_silences(struct vec *list, const struct availability *availability)
{
	VEC_FOREACH (const struct availability_unknown, silence, &availability->silent) {
		struct vec parts = { 0 };
		availability_subtract(silence, &availability->stopped, &parts);
		uptime_add_unknown(list, &parts, NULL, silence->cause);
		vec_done(&parts);
	}
}

struct vec uptime_list_periods(const struct availability *availability, unsigned kinds)
{
	const bool has_repeats = (kinds & PERIOD_REPEATS) != 0;
	struct vec list = { 0 };
	VEC_FOREACH (const struct availability_entity, entity, &availability->entities) {
		if (!has_repeats && uptime_is_repeat(availability, entity))
			continue;
		if (kinds & PERIOD_OUTAGE)
			uptime_add_outages(&list, entity,
					   has_repeats ? NULL
						       : uptime_find_backend(availability, entity));
		if (kinds & PERIOD_UNKNOWN)
			uptime_add_unknown(&list, &entity->unknown, entity, NULL);
	}
	if (kinds & PERIOD_NOT_RECORDED)
		uptime_add_unknown(&list, &availability->blind, NULL, "nothing was recorded");
	if (kinds & PERIOD_NO_ANSWER)
		uptime_add_silences(&list, availability);
	vec_sort(&list, sizeof(struct uptime_period), uptime_by_time);
	return list;
}

const struct availability_entity **uptime_list_rows(const struct availability *availability,
						    size_t *count)
{
	const struct availability_entity **list =
		xcalloc(availability->entities.count, sizeof(const struct availability_entity *));
	*count = 0;
	VEC_FOREACH (const struct availability_entity, entity, &availability->entities) {
		if (entity->known_ms > 0 || entity->outages.count > 0 || entity->unknown.count > 0)
			list[(*count)++] = entity;
	}
	qsort(list, *count, sizeof(*list), uptime_by_kind);
	return list;
}

const struct availability_entity **uptime_list_entities(const struct availability *availability,
							size_t *count)
{
	size_t all;
	const struct availability_entity **list = uptime_list_rows(availability, &all);
	*count = 0;
	for (size_t i = 0; i < all; i++) {
		if (!uptime_is_repeat(availability, list[i]))
			list[(*count)++] = list[i];
	}
	return list;
}

int64_t uptime_available_ppm(const struct availability_entity *entity)
{
	const int64_t all = UPTIME_ALL_PPM;
	if (entity->known_ms <= 0)
		return -1;
	int64_t ppm = (int64_t)((double)entity->up_ms / (double)entity->known_ms * (double)all);
	return ppm == all && entity->outages.count > 0 ? all - 1 : ppm;
}

char *uptime_available(const struct availability_entity *entity, char out[static 48])
{
	return uptime_percent(uptime_available_ppm(entity), out);
}

/* The requests that a service gets in a time, by its average while it could be reached. */
static double uptime_expect_requests(const struct availability_entity *entity, int64_t ms)
{
	const int64_t reached_ms = entity->known_ms - availability_unreached_ms(entity);
	return reached_ms <= 0 ? 0 : (double)entity->requests * (double)ms / (double)reached_ms;
}

/* Its sum with the counted ones must not overflow. */
static int64_t uptime_limit_estimate(const struct availability_entity *entity, double count)
{
	const int64_t room = (INT64_MAX - entity->requests) / 2;
	return (int64_t)fmin(fmax(count, 0), (double)room);
}

int64_t uptime_estimate_unreached(const struct availability_entity *entity)
{
	return uptime_limit_estimate(
		entity, uptime_expect_requests(entity, availability_unreached_ms(entity)));
}

/* How far a count can be from the expected one by chance, which also affects the average. */
static double uptime_find_scatter(const struct availability_entity *entity, double expected)
{
	return SCATTER_SIGMAS * sqrt(expected * (1 + expected / (double)entity->requests));
}

struct uptime_range uptime_bound_unreached(const struct availability_entity *entity)
{
	int64_t least_ms = 0;
	int64_t most_ms = 0;
	VEC_FOREACH (const struct availability_outage, outage, &entity->outages) {
		const int64_t ms = MAX(outage->to_ms - outage->from_ms - outage->reached_ms, 0);
		if (!outage->is_unreached)
			continue;
		least_ms += outage->at_most ? 0 : MAX(ms - OUTAGE_ERROR_MS, 0);
		most_ms += ms + OUTAGE_ERROR_MS;
	}
	const double least = uptime_expect_requests(entity, least_ms);
	const double most = uptime_expect_requests(entity, most_ms);
	return (struct uptime_range){
		uptime_limit_estimate(entity, least - uptime_find_scatter(entity, least)),
		uptime_limit_estimate(entity, most + uptime_find_scatter(entity, most)),
	};
}

int64_t uptime_served_ppm(const struct availability_entity *entity)
{
	if (entity->requests <= 0)
		return -1;
	const int64_t served = entity->requests - entity->failed;
	const int64_t all = entity->requests + uptime_estimate_unreached(entity);
	if (served == all)
		return UPTIME_ALL_PPM;
	return MIN((int64_t)((double)served * UPTIME_ALL_PPM / (double)all), UPTIME_ALL_PPM - 1);
}

bool uptime_has_requests(const struct availability *availability)
{
	VEC_FOREACH (const struct availability_entity, entity, &availability->entities) {
		if (entity->requests > 0)
			return true;
	}
	return false;
}

char *uptime_percent(int64_t ppm, char out[static 48])
{
	out[0] = '\0';
	if (ppm >= 0)
		snprintf(out, 48, "%" PRId64 ".%03" PRId64, ppm / 10000, ppm % 10000 / 10);
	return out;
}

size_t uptime_count_planned(const struct availability_entity *entity, bool planned)
{
	size_t count = 0;
	VEC_FOREACH (const struct availability_outage, outage, &entity->outages)
		count += outage->planned == planned;
	return count;
}

/* The lower of its two figures. Without data, it is above all others. */
static uint64_t uptime_rank(const struct availability_entity *entity)
{
	if (entity->known_ms <= 0)
		return UINT64_MAX;
	return MIN((uint64_t)uptime_available_ppm(entity), (uint64_t)uptime_served_ppm(entity));
}

static int uptime_by_availability(const void *a, const void *b)
{
	const uint64_t x = uptime_rank(*(const struct availability_entity *const *)a);
	const uint64_t y = uptime_rank(*(const struct availability_entity *const *)b);
	if (x == y)
		return uptime_by_kind(a, b);
	return order_of_unsigned(x, y);
}

const struct availability_entity **uptime_list_services(const struct availability *availability,
							size_t *count)
{
	size_t all;
	const struct availability_entity **list = uptime_list_entities(availability, &all);
	const bool has_backends = all > 0 && list[0]->kind == AVAILABILITY_SERVICE;
	*count = 0;
	for (size_t i = 0; i < all; i++) {
		if (has_backends ? list[i]->kind == AVAILABILITY_SERVICE
				 : list[i]->kind != AVAILABILITY_NODE)
			list[(*count)++] = list[i];
	}
	qsort(list, *count, sizeof(*list), uptime_by_availability);
	return list;
}

int64_t uptime_longest_ms(const struct availability_entity *entity)
{
	int64_t longest_ms = 0;
	int64_t lasted_ms = 0;
	VEC_FOREACH (const struct availability_outage, outage, &entity->outages) {
		if (!availability_is_continued(entity, outage))
			lasted_ms = 0;
		lasted_ms += outage->to_ms - outage->from_ms;
		if (!outage->planned)
			longest_ms = MAX(longest_ms, lasted_ms);
	}
	return longest_ms;
}

/* In two parts, so that the product cannot overflow. */
static int64_t uptime_scale(int64_t whole, int64_t ppm)
{
	return whole / UPTIME_ALL_PPM * ppm + whole % UPTIME_ALL_PPM * ppm / UPTIME_ALL_PPM;
}

struct uptime_budget uptime_find_budget(const struct availability_entity *entity,
					int64_t target_ppm)
{
	struct uptime_budget budget = { .met = TRI_UNKNOWN, .allowed_ms = -1, .used_ms = -1 };
	if (target_ppm == 0 || entity->known_ms <= 0)
		return budget;
	const int64_t down_ppm = UPTIME_ALL_PPM - target_ppm;
	budget.allowed_ms = uptime_scale(entity->known_ms, down_ppm);
	budget.used_ms = MAX(entity->known_ms - entity->up_ms, 0);
	const int64_t failed_ppm =
		MAX(down_ppm, (int64_t)(entity->tolerated * UPTIME_ALL_PPM + 0.5));
	const int64_t unreached = uptime_estimate_unreached(entity);
	const int64_t requests = entity->requests + unreached;
	budget.excess_failures =
		MAX(entity->failed + unreached - uptime_scale(requests, failed_ppm), 0);
	budget.is_estimated = unreached > 0;
	const bool is_met = budget.used_ms <= budget.allowed_ms && budget.excess_failures == 0;
	budget.met = tri_of(is_met);
	/* Planned downtime accounts for at most the requests of its time. */
	const int64_t planned_ms = availability_lost_ms(entity, true);
	const double planned_requests =
		(double)requests * (double)planned_ms / (double)entity->known_ms;
	budget.missed_by_plan = budget.used_ms > budget.allowed_ms &&
				budget.used_ms - planned_ms <= budget.allowed_ms &&
				(double)budget.excess_failures <= planned_requests;
	return budget;
}

const struct incident *uptime_next_incident(const struct uptime_report *report, bool planned,
					    size_t *at)
{
	while (report->incidents != NULL && *at < report->incidents->count) {
		const struct incident *incident = &report->incidents->items[(*at)++];
		if (incident->planned == planned && incident->from_ms >= report->from_ms &&
		    incident->from_ms < report->to_ms)
			return incident;
	}
	return NULL;
}

const struct timeline_event *uptime_next_failure(const struct uptime_report *report, size_t *at)
{
	const struct timeline *timeline = report->timeline;
	while (timeline != NULL && *at < timeline->count) {
		const struct timeline_event *event = &timeline->events[(*at)++];
		if (event->kind == TIMELINE_CLIENTS_FAILED)
			return event;
	}
	return NULL;
}
