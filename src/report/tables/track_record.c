/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds a site's last outage, and the lowest availability of its services since midnight. */

#include "report/tables/track_record.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/moment.h"
#include "base/text.h"
#include "diagnosis/changes/events.h"
#include "model/day.h"
#include "model/live_incident.h"
#include "report/tables/verdict.h"

#define ALL_PPM 1000000

/* A figure for less of the day than this names the time that it covers. */
#define WHOLE_PERCENT 95

/* A figure for less time says nothing. */
#define KNOWN_LEAST_MS (5 * CLOCK_MINUTE_MS)

static bool track_record_is_service(const struct day_entity *entity)
{
	return strcmp(entity->kind, "service") == 0;
}

static int64_t track_record_last_watched_ms(const struct live_incidents *all)
{
	int64_t last_ms = 0;
	for (size_t i = 0; i < all->count; i++) {
		for (size_t k = 0; k < all->items[i].cost_count; k++)
			last_ms = MAX(last_ms, all->items[i].costs[k].down_to_ms);
	}
	return last_ms;
}

static int64_t track_record_last_recorded_ms(const struct day *day)
{
	int64_t last_ms = 0;
	for (size_t i = 0; day != NULL && i < day->entity_count; i++) {
		const struct day_spans *spans = &day->entities[i].spans;
		for (size_t k = 0; k < spans->count; k++) {
			if (spans->items[k].state == DAY_DOWN &&
			    track_record_is_service(&day->entities[i]))
				last_ms = MAX(last_ms, spans->items[k].to_ms);
		}
	}
	return last_ms;
}

/* The nodes' logs give only its start. */
static int64_t track_record_last_logged_ms(const struct events *events)
{
	for (size_t i = 0; i < events_count(events); i++) {
		if (event_has_hit(events_newest(events, i)))
			return events_newest(events, i)->wall_ms;
	}
	return 0;
}

/* Adds to the time in each state. */
static void track_record_sum(const struct day_spans *spans, int64_t from_ms,
			     int64_t ms[static DAY_STATE_COUNT])
{
	for (size_t i = 0; i < spans->count; i++) {
		const struct day_span *span = &spans->items[i];
		ms[span->state] += MAX(span->to_ms - MAX(span->from_ms, from_ms), 0);
	}
}

/* The least available service, with its figures since a time. It has no name if none is known. */
static struct day_entity track_record_find_worst(const struct day *day, int64_t from_ms)
{
	struct day_entity worst = { .available_ppm = ALL_PPM + 1 };
	int64_t missing[DAY_STATE_COUNT] = { 0 };
	track_record_sum(&day->not_recorded, from_ms, missing);
	for (size_t i = 0; i < day->entity_count; i++) {
		struct day_entity entity = day->entities[i];
		int64_t ms[DAY_STATE_COUNT] = { [DAY_UNKNOWN] = missing[DAY_UNKNOWN] };
		track_record_sum(&entity.spans, from_ms, ms);
		entity.known_ms = MIN(day->to_ms - from_ms - ms[DAY_UNKNOWN], entity.known_ms);
		if (entity.known_ms < KNOWN_LEAST_MS)
			continue;
		entity.available_ppm = MAX(entity.known_ms - ms[DAY_DOWN] - ms[DAY_PLANNED], 0) *
				       ALL_PPM / entity.known_ms;
		if (entity.available_ppm < worst.available_ppm && track_record_is_service(&entity))
			worst = entity;
	}
	return worst;
}

/* Appends a part whole or not at all. */
static const char *track_record_append(const char *text, const char *part, int columns,
				       struct arena *arena)
{
	const char *longer = arena_printf(arena, "%s%s", text, part);
	return text_width(longer) <= columns ? longer : text;
}

static const char *track_record_add_today(const char *text, const struct day *day, int64_t now_ms,
					  int columns, struct arena *arena)
{
	char percent[32];
	struct error err;
	int64_t midnight_ms;
	if (!moment_parse("today", now_ms, clock_shown_zone(), &midnight_ms, &err))
		return text;
	const int64_t from_ms = MAX(midnight_ms, day->to_ms - day->length_ms);
	const struct day_entity worst = track_record_find_worst(day, from_ms);
	if (worst.name == NULL)
		return text;
	const bool is_whole = worst.known_ms * 100 >= (day->to_ms - from_ms) * WHOLE_PERCENT;
	const char *figure = arena_printf(
		arena, " · %s available %s", day_availability(&worst, percent),
		is_whole ? "today"
			 : arena_printf(arena, "in %s recorded today", CLOCK_AGO(worst.known_ms)));
	const char *longer = track_record_append(text, figure, columns, arena);
	if (longer == text || worst.available_ppm == ALL_PPM)
		return longer;
	return track_record_append(longer, arena_printf(arena, " (%s)", worst.name), columns,
				   arena);
}

const char *track_record_text(const struct world_cluster *wc, int64_t now_ms, int columns,
			      struct arena *arena)
{
	const enum mark mark = verdict_mark(wc);
	const char *text = "";
	if ((mark != MARK_OK && mark != MARK_INFO) || clock_stands())
		return text;
	const int64_t watched_ms = track_record_last_watched_ms(live_incident_list(wc->problems));
	const int64_t recorded_ms = track_record_last_recorded_ms(wc->day);
	const int64_t logged_ms = track_record_last_logged_ms(wc->events);
	const int64_t last_ms = MAX(watched_ms, MAX(recorded_ms, logged_ms));
	if (last_ms > 0)
		text = track_record_append(text,
					   arena_printf(arena, " · last outage %s ago",
							CLOCK_AGO(MAX(now_ms - last_ms, 0))),
					   columns, arena);
	/* The day's summary lags, and must not contradict that outage. */
	if (wc->day == NULL || wc->day->to_ms < watched_ms)
		return text;
	return track_record_add_today(text, wc->day, now_ms, columns, arena);
}
