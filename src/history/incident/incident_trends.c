/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Chooses the period and the services of an incident's plots, and marks its events on them. */

#include "history/incident/incident_trends.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/find_text.h"
#include "history/incident/client_errors.h"
#include "history/incident/incidents.h"
#include "history/timeline/past_trends.h"
#include "history/timeline/timeline.h"

#define SERVICES_MOST 3
#define BUCKETS       45 /* with their label and figures, they fit into 80 columns */

/* The incident is within the middle third. One that outlasts a day is shown from just before its start. */
static struct trend incident_trends_make(int64_t from_ms, int64_t to_ms, int64_t now_ms)
{
	const int64_t ms = to_ms - from_ms;
	const int64_t span_ms = MIN((3 * ms / TREND_SPAN_MS + 1) * TREND_SPAN_MS, CLOCK_DAY_MS);
	const int64_t begin_ms = from_ms - MAX((span_ms - ms) / 2, span_ms / 24);
	return trend_make(MIN(begin_ms + span_ms, now_ms), span_ms, BUCKETS);
}

static void incident_trends_add(struct day_trends *chosen, const struct day_trends *all,
				const char *service)
{
	if (chosen->count == SERVICES_MOST ||
	    FIND_BY(chosen->items, chosen->count, service, service) != NULL)
		return;
	const struct day_trend *found = FIND_BY(all->items, all->count, service, service);
	if (found == NULL)
		return;
	chosen->items[chosen->count] = *found;
	chosen->items[chosen->count++].trend.current = (struct trend_counts){ 0 };
}

static void incident_trends_mark(struct day_trend *own, const struct timeline *timeline,
				 const struct incident *incident, int64_t to_ms)
{
	for (size_t i = 0; i < incident->outage_count; i++) {
		const struct outage *outage = &incident->outages[i];
		if (strcmp(outage->name, own->service) == 0)
			trend_mark(&own->trend, outage->from_ms,
				   outage->to_ms == CLOCK_UNKNOWN ? to_ms : outage->to_ms,
				   incident->planned ? TREND_PLANNED : TREND_DOWN);
	}
	for (size_t i = 0; i < timeline->count; i++) {
		const struct timeline_event *event = &timeline->events[i];
		if (event->kind == TIMELINE_ACTION)
			trend_mark(&own->trend, event->at_ms, event->at_ms, TREND_ACTION);
	}
}

struct day_trends incident_trends_read(const struct saved_history *saved,
				       const struct incidents *incidents,
				       const struct incident *incident, const struct vec *failed,
				       int64_t now_ms, struct arena *arena)
{
	const int64_t to_ms = incident->to_ms == CLOCK_UNKNOWN ? now_ms : incident->to_ms;
	const struct trend empty = incident_trends_make(incident->from_ms, to_ms, now_ms);
	const struct numbers_source counters = past_trends_source(saved);
	const struct day_trends all =
		past_trends_read(&counters, &empty, empty.from_ms + empty.step_ms * BUCKETS, arena);
	struct day_trends chosen = { arena_array(arena, SERVICES_MOST, sizeof(*chosen.items)), 0 };
	for (size_t i = 0; i < incident->outage_count; i++)
		incident_trends_add(&chosen, &all, incident->outages[i].name);
	VEC_FOREACH (const struct client_errors, errors, failed)
		incident_trends_add(&chosen, &all, errors->service);
	for (size_t i = 0; i < chosen.count; i++)
		incident_trends_mark(&chosen.items[i], incidents->timeline, incident, to_ms);
	return chosen;
}
