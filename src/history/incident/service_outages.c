/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Attaches the service outages of the availability report to their incidents. */

#include <stdlib.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/same.h"
#include "history/incident/attach.h"
#include "history/incident/incidents.h"
#include "history/outages/incident_log.h"
#include "history/timeline/sorted.h"
#include "history/timeline/timeline.h"

/* Clocks of nodes differ by this much. */
#define SLACK_MS 2000
/* The event that explains an outage is usually this close to its start: monitors lag. */
#define BEFORE_MS 5000
#define AFTER_MS  60000
/* So many earlier incidents are searched for one that is still open. */
#define RECORDED_TRIED 64

static int service_outages_compare_starts(const void *a, const void *b)
{
	return num_cmp(&((const struct incident *)a)->from_ms,
		       &((const struct incident *)b)->from_ms);
}

/* The main event of the incident that the recorder blamed for an outage. If that is not known, it
 * is the last one to begin before it, or else the first one after. TIMELINE_NO_CAUSE if there is
 * none. `hit` has the services of each incident. */
static size_t service_outages_find_recorded(const struct incidents *incidents,
					    const struct map *hit, const char *service,
					    const struct availability_outage *outage)
{
	const struct incident last = { .from_ms = MIN(outage->to_ms + BEFORE_MS,
						      outage->from_ms + AFTER_MS) };
	const size_t end = sorted_find(&last, incidents->items, incidents->count, sizeof(last),
				       service_outages_compare_starts);
	const struct incident *found = NULL;
	for (size_t i = end; i-- > 0 && end - i <= RECORDED_TRIED;) {
		const struct incident *incident = &incidents->items[i];
		const struct incident_log_entry *entry = incident->recorded;
		if (entry == NULL || incident_log_until_ms(entry) <= outage->from_ms ||
		    map_get(&hit[i], service) == MAP_NONE)
			continue;
		if (same_text(entry->id, outage->incident))
			return incident->main;
		if (incident->planned == outage->planned &&
		    (found == NULL || found->from_ms > outage->from_ms + BEFORE_MS))
			found = incident;
	}
	return found == NULL ? TIMELINE_NO_CAUSE : found->main;
}

/* The event of an incident that took an entity down during an outage; or TIMELINE_NO_CAUSE. */
static size_t service_outages_find_shared(const struct incidents *incidents,
					  enum availability_kind kind, const char *name,
					  const struct availability_outage *outage)
{
	const struct availability_entity *entity =
		availability_find(&incidents->availability, kind, name);
	if (entity == NULL)
		return TIMELINE_NO_CAUSE;
	AVAILABILITY_FOREACH_DURING (down, &entity->outages, outage->from_ms + 1,
				     MIN(outage->to_ms, outage->from_ms + AFTER_MS)) {
		if (incidents->of[down->event] != INCIDENT_NONE)
			return down->event;
	}
	return TIMELINE_NO_CAUSE;
}

/* The first event of an incident that is about the service, or else the one closest to the start. */
static size_t service_outages_find_near(const struct incidents *incidents, const char *service,
					const struct availability_outage *outage)
{
	const struct timeline *t = incidents->timeline;
	const int64_t until_ms = outage->to_ms + SLACK_MS;
	size_t closest = TIMELINE_NO_CAUSE;
	int64_t closest_ms = INT64_MAX;
	for (size_t i = timeline_first_since(t, outage->from_ms - BEFORE_MS);
	     i < t->count && t->events[i].at_ms <= until_ms; i++) {
		const struct timeline_event *event = &t->events[i];
		if (closest != TIMELINE_NO_CAUSE && event->at_ms > outage->from_ms + AFTER_MS)
			break;
		if (incidents->of[i] == INCIDENT_NONE ||
		    KIND_IN(event->kind, KIND(SERVER_UP) | KIND(BACKEND_UP)))
			continue;
		if (same_text(event->subject, service) || same_text(event->backend, service))
			return i;
		if (llabs(event->at_ms - outage->from_ms) < closest_ms) {
			closest = i;
			closest_ms = llabs(event->at_ms - outage->from_ms);
		}
	}
	return closest;
}

/* The event that ties an outage to its incident, or TIMELINE_NO_CAUSE. */
static size_t service_outages_find_event(const struct incidents *incidents, const struct map *hit,
					 const struct availability *availability,
					 const struct availability_entity *service,
					 const struct availability_outage *outage)
{
	const size_t recorded =
		service_outages_find_recorded(incidents, hit, service->name, outage);
	if (recorded != TIMELINE_NO_CAUSE)
		return recorded;
	/* A move that ends the outage of a hung HAProxy is not its incident. */
	if (outage->is_unlogged && !outage->of_vip)
		return service_outages_find_near(incidents, service->name, outage);
	size_t first =
		service_outages_find_shared(incidents, AVAILABILITY_SERVICE, service->name, outage);
	VEC_FOREACH (const struct availability_need, need, &service->needs) {
		const char *id = availability_entity_at(availability, need->resource)->name;
		const size_t stopped =
			service_outages_find_shared(incidents, AVAILABILITY_RESOURCE, id, outage);
		const size_t demoted =
			service_outages_find_shared(incidents, AVAILABILITY_PROMOTED, id, outage);
		first = MIN(first, MIN(stopped, demoted));
	}
	return first != TIMELINE_NO_CAUSE
		       ? first
		       : service_outages_find_near(incidents, service->name, outage);
}

/* Keeps those that only logs have, such as from before the recording. */
static void service_outages_drop_replaced(struct vec *missed,
					  const struct availability *availability)
{
	struct outage *items = missed->items;
	size_t kept = 0;
	for (size_t i = 0; i < missed->count; i++) {
		const struct outage *old = &items[i];
		const struct availability_entity *entity =
			availability_find(availability, old->kind, old->name);
		if (entity == NULL || old->kind != AVAILABILITY_SERVICE ||
		    availability_find_during(&entity->outages, old->from_ms,
					     old->from_ms + old->lost_ms) == NULL)
			items[kept++] = *old;
	}
	missed->count = kept;
}

static void service_outages_add(struct incidents *incidents, const struct map *hit,
				const struct availability *availability,
				const struct availability_entity *service)
{
	size_t event = TIMELINE_NO_CAUSE;
	int64_t ended_ms = 0;
	VEC_FOREACH (const struct availability_outage, o, &service->outages) {
		const size_t own =
			service_outages_find_event(incidents, hit, availability, service, o);
		const size_t former = event;
		/* One that continues another needs no event of its own. */
		if (own != TIMELINE_NO_CAUSE || o->from_ms - ended_ms > SLACK_MS)
			event = own;
		ended_ms = o->to_ms;
		if (event == TIMELINE_NO_CAUSE)
			continue;
		const bool is_same = former != TIMELINE_NO_CAUSE &&
				     incidents->of[former] == incidents->of[event];
		/* The end of an earlier one was only not seen. */
		const bool is_ongoing = availability_is_ongoing(service, o);
		const size_t times = is_same && availability_is_continued(service, o) ? 0 : 1;
		const size_t incident = incidents->of[event];
		const size_t cost = map_get(&hit[incident], service->name);
		VEC_ADD(&incidents->missed, struct outage, .kind = AVAILABILITY_SERVICE,
			.name = service->name, .from_ms = o->from_ms,
			.to_ms = is_ongoing ? CLOCK_UNKNOWN : o->to_ms,
			.lost_ms = o->to_ms - o->from_ms, .times = times,
			.within_ms = MAX(o->from_within_ms, 0), .error = o->error,
			.cause = arena_strdup(incidents->arena, o->cause), .at_most = o->at_most,
			.is_recorded = true, .backend = service->backend, .event = event,
			.cost = cost == MAP_NONE
					? NULL
					: &incidents->items[incident].recorded->costs[cost]);
	}
}

/* An incident lasts as long as its services are down, and keeps its place in the order. One whose
 * outages were recorded begins when its card said. */
static void service_outages_extend(struct incidents *incidents)
{
	int64_t earliest_ms = 0;
	VEC_FOREACH (struct incident, incident, &incidents->found) {
		for (size_t i = 0; i < incident->outage_count; i++) {
			const struct outage *outage = &incident->outages[i];
			incident->from_ms =
				MIN(incident->from_ms, MAX(outage->from_ms, earliest_ms));
			if (incident->to_ms != CLOCK_UNKNOWN)
				incident->to_ms = MAX(incident->to_ms, outage->to_ms);
		}
		if (incident->recorded != NULL && incident_log_has_outages(incident->recorded))
			incident->from_ms = incident->recorded->from_ms;
		earliest_ms = incident->from_ms + CLOCK_SECOND_MS;
	}
}

void service_outages_assign(struct incidents *incidents, const struct availability *availability)
{
	struct map *hit = xcalloc(incidents->count, sizeof(*hit));
	for (size_t i = 0; i < incidents->count; i++)
		hit[i] = attach_index_services(incidents->items[i].recorded);
	service_outages_drop_replaced(&incidents->missed, availability);
	VEC_FOREACH (const struct availability_entity, entity, &availability->entities) {
		if (entity->kind == AVAILABILITY_SERVICE)
			service_outages_add(incidents, hit, availability, entity);
	}
	for (size_t i = 0; i < incidents->count; i++)
		map_done(&hit[i]);
	free(hit);
	incidents_assign_outages(incidents);
	service_outages_extend(incidents);
}
