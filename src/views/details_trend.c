/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Plots a service's requests, errors and latency on its page and in an incident's summary. */

#include "base/arena.h"
#include "base/map.h"
#include "diagnosis/changes/events.h"
#include "model/live_incident.h"
#include "report/tables/list.h"
#include "report/tables/service_trend.h"
#include "report/tables/tile.h"
#include "report/tables/trend_plot.h"
#include "views/details_page.h"

/* A narrower page has half as many buckets, beside their label and figures. */
#define WIDE_LEAST 102

/* Of an incident's services. The others have plots on their own pages. */
#define PLOTS_MOST 3

void details_trend(struct details *d, const char *title, const char *service, int64_t span_ms)
{
	const int count = d->page->width >= WIDE_LEAST ? TREND_BUCKETS : TREND_BUCKETS / 2;
	struct trend_plot_line lines[TREND_PLOT_LINES];
	struct trend trend;
	if (!trend_plot_find(&trend, d->wc, service, d->now_ms, span_ms, count))
		return;
	details_section(d, title, span_ms > TREND_SPAN_MS ? "last 24 hours" : "last 30 minutes");
	const int line_count = trend_plot_lines(&trend, d->ascii, d->arena, lines);
	for (int i = 0; i < line_count; i++)
		details_rowf(d, lines[i].label, lines[i].label[0] == '\0' ? ROLE_DIM : ROLE_TEXT,
			     "%s  %s", lines[i].cells, lines[i].note);
}

static void details_trend_since(struct details *d, const char *service, int64_t since_ms)
{
	details_trend(d, arena_printf(d->arena, "Traffic of %s", service), service,
		      d->now_ms - since_ms < TREND_SPAN_MS ? TREND_SPAN_MS : CLOCK_DAY_MS);
}

void details_trend_of_incident(struct details *d, const struct live_incident *incident)
{
	for (size_t i = 0; i < incident->cost_count && i < PLOTS_MOST; i++)
		details_trend_since(d, incident->costs[i].service, incident->seen_ms);
}

/* An event has its outages only as text, so this takes the services that were down during it. */
void details_trend_of_event(struct details *d, const struct subject *subject)
{
	const size_t row = table_find_subject(&events_table, d->wc, subject);
	if (d->brief || row == event_rows_count(d->wc->events))
		return;
	const struct event *event = event_rows_at(d->wc->events, row).event;
	if (event->part != EVENT_SUMMARY)
		return;
	/* Without a duration, it may still go on: its first minute stands for it. */
	const int64_t lasted_ms = event->lasted_ms > 0 ? event->lasted_ms : CLOCK_MINUTE_MS;
	const struct tile_set services = tile_services(d->wc, d->now_ms, d->arena);
	struct map down = { 0 };
	service_trend_find_down(&down, d->wc, event->wall_ms, event->wall_ms + lasted_ms,
				d->now_ms);
	for (size_t i = 0, count = 0; i < services.count && count < PLOTS_MOST; i++) {
		if (map_get(&down, services.items[i].name) == MAP_NONE)
			continue;
		details_trend_since(d, services.items[i].name, event->wall_ms);
		count++;
	}
	map_done(&down);
}
