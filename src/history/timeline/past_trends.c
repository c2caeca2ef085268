/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Spreads recorded request counts over the buckets of a trend. A count covers a minute or more, but
 * an alarm is exact to a poll, so the failures are placed by the alarms. */

#include "history/timeline/past_trends.h"

#include <stdlib.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/map.h"
#include "base/same.h"
#include "history/archives/saved_history.h"
#include "history/recording/request_log.h"

/* Without a series, each HAProxy's counters were recorded this often. */
#define WINDOW_MS (5 * CLOCK_MINUTE_MS)

/* A count or an alarm. */
struct past_span {
	int64_t from_ms;
	int64_t to_ms;
	double requests;
	double failed;
	int64_t response_ms; /* the mean; -1: unknown */
};

struct past_proxy {
	const char *name;
	struct vec
		counts; /* struct past_span; those of earlier releases overlap, one for each HAProxy */
	struct vec alarms; /* struct past_span */
	struct vec stops; /* int64_t: the ends of counts with requests that have no successor */
	const char *stopped; /* the HAProxy of the last count, if that is in `stops`; borrowed */
};

struct past_reading {
	struct arena *arena;
	struct map indexes;
	struct vec proxies; /* struct past_proxy */
};

static struct past_proxy *past_trends_get(struct past_reading *reading, const char *name)
{
	const size_t at = map_get(&reading->indexes, name);
	if (at != MAP_NONE)
		return (struct past_proxy *)reading->proxies.items + at;
	struct past_proxy *proxy = vec_add(&reading->proxies, sizeof(*proxy));
	proxy->name = arena_strdup(reading->arena, name);
	map_add(&reading->indexes, proxy->name, reading->proxies.count - 1);
	return proxy;
}

/* The counts of one HAProxy arrive together, in order of time. */
static void past_trends_note_stop(struct past_proxy *proxy, const char *haproxy,
				  const struct traffic *row)
{
	struct vec *stops = &proxy->stops;
	if (row->era == TRAFFIC_WITH_SERIES)
		return;
	if (same_text(proxy->stopped, haproxy) &&
	    llabs(*(int64_t *)vec_last(stops, sizeof(int64_t)) - row->from_ms) <= CLOCK_SECOND_MS)
		stops->count--;
	proxy->stopped = row->counts[TRAFFIC_ENDED] > 0 ? haproxy : NULL;
	if (proxy->stopped != NULL)
		VEC_PUSH(stops, int64_t, row->to_ms);
}

static void past_trends_take_counts(void *user, const char *haproxy, const struct traffic *rows,
				    size_t count)
{
	for (const struct traffic *row = rows; row < rows + count; row++) {
		struct past_proxy *proxy = past_trends_get(user, row->proxy);
		VEC_ADD(&proxy->counts, struct past_span, row->from_ms, row->to_ms,
			(double)row->counts[TRAFFIC_ENDED], (double)row->counts[TRAFFIC_FAILED],
			row->counts[TRAFFIC_RESPONSE_MS]);
		past_trends_note_stop(proxy, haproxy, row);
	}
}

static void past_trends_take_alarm(void *user, UNUSED const char *haproxy,
				   const struct failed_requests *alarm)
{
	VEC_ADD(&past_trends_get(user, alarm->proxy)->alarms, struct past_span, alarm->from_ms,
		alarm->to_ms, (double)MAX(alarm->requests, alarm->failed), (double)alarm->failed,
		-1);
}

static int past_trends_compare(const void *a, const void *b)
{
	const struct past_span *x = a, *y = b;
	return (x->from_ms > y->from_ms) - (x->from_ms < y->from_ms);
}

static float past_trends_scale(double amount, const struct past_span *of, int64_t ms)
{
	return (float)(amount * (double)ms / (double)MAX(of->to_ms - of->from_ms, 1));
}

/* Adds the failures of the alarms during a count, at their share of its requests. Returns those that
 * the alarms do not explain. */
static double past_trends_add_alarms(struct trend *trend, const struct past_span *count,
				     const struct vec *alarms, int64_t until_ms)
{
	double left = count->failed;
	int64_t from_ms = count->from_ms;
	VEC_FOREACH (const struct past_span, alarm, alarms) {
		const int64_t to_ms = MIN(alarm->to_ms, count->to_ms);
		if (alarm->from_ms >= count->to_ms)
			break;
		from_ms = MAX(from_ms, alarm->from_ms);
		if (to_ms <= from_ms)
			continue;
		const int64_t end_ms = MIN(to_ms, until_ms);
		const double failed = count->requests * alarm->failed / alarm->requests;
		trend_add(trend, from_ms, end_ms,
			  (struct trend_counts){
				  .failed = past_trends_scale(failed, count, end_ms - from_ms) });
		left -= past_trends_scale(alarm->failed, alarm, to_ms - from_ms);
		from_ms = to_ms;
	}
	/* Less than one is only the rounding of an alarm that spans two counts. */
	return left < 1 ? 0 : left;
}

/* An HAProxy that is lost or reloaded takes its last requests with it. The counts of the others
 * would then show too few, or none. A longer bucket still has most of them. */
static void past_trends_clear_stops(struct trend *trend, const struct vec *stops)
{
	VEC_FOREACH (const int64_t, stop_ms, stops) {
		const int64_t from_ms = *stop_ms + trend->step_ms / 2;
		for (int i = MAX(trend_find(trend, from_ms), 0);
		     i < trend_find(trend, from_ms + WINDOW_MS); i++)
			trend->buckets[i].counts = (struct trend_counts){ 0 };
	}
}

static void past_trends_fill(struct trend *trend, const struct past_proxy *proxy, int64_t until_ms)
{
	int64_t seen_ms = INT64_MIN;
	VEC_FOREACH (const struct past_span, count, &proxy->counts) {
		const int64_t to_ms = MIN(count->to_ms, until_ms);
		const int64_t ms = to_ms - count->from_ms;
		if (ms <= 0 || to_ms <= trend->from_ms)
			continue;
		const double left = past_trends_add_alarms(trend, count, &proxy->alarms, until_ms);
		const float requests = past_trends_scale(count->requests, count, ms);
		const float timed = count->response_ms < 0 ? 0 : requests;
		trend_add(
			trend, count->from_ms, to_ms,
			(struct trend_counts){ .requests = requests,
					       .failed = past_trends_scale(left, count, ms),
					       .timed = timed,
					       .response_ms = timed * (float)count->response_ms });
		seen_ms = MAX(seen_ms, count->from_ms);
		trend_add(trend, seen_ms, to_ms,
			  (struct trend_counts){ .seen_ms = (float)(to_ms - seen_ms) });
		seen_ms = MAX(seen_ms, to_ms);
	}
	if (trend->step_ms <= WINDOW_MS)
		past_trends_clear_stops(trend, &proxy->stops);
}

struct day_trends past_trends_read(const struct numbers_source *counters, const struct trend *empty,
				   int64_t until_ms, struct arena *arena)
{
	struct past_reading reading = { .arena = arena };
	const struct numbers_taker taker = { past_trends_take_counts, past_trends_take_alarm,
					     .user = &reading };
	past_requests_read(&(struct past_requests){ .counters = *counters }, empty->from_ms,
			   until_ms + REQUEST_LOG_LATE_MS, &taker);
	struct day_trends all = { arena_array(arena, reading.proxies.count, sizeof(*all.items)),
				  0 };
	VEC_FOREACH (struct past_proxy, proxy, &reading.proxies) {
		struct day_trend *own = &all.items[all.count];
		struct trend moment = { until_ms - CLOCK_SECOND_MS, CLOCK_SECOND_MS, .count = 1 };
		*own = (struct day_trend){ proxy->name, *empty };
		vec_sort(&proxy->counts, sizeof(struct past_span), past_trends_compare);
		vec_sort(&proxy->alarms, sizeof(struct past_span), past_trends_compare);
		past_trends_fill(&own->trend, proxy, until_ms);
		past_trends_fill(&moment, proxy, until_ms);
		own->trend.current = moment.buckets[0].counts;
		all.count += trend_peak(&own->trend, TREND_REQUESTS) >= 0;
		vec_done(&proxy->counts);
		vec_done(&proxy->alarms);
		vec_done(&proxy->stops);
	}
	vec_done(&reading.proxies);
	map_done(&reading.indexes);
	return all;
}

static void past_trends_read_saved(const void *saved, int64_t from_ms, int64_t to_ms,
				   const struct numbers_taker *taker)
{
	struct numbers_taker backends = *taker;
	backends.backends_only = true;
	saved_history_read_numbers(saved, from_ms, to_ms, &backends);
}

struct numbers_source past_trends_source(const struct saved_history *saved)
{
	return (struct numbers_source){ past_trends_read_saved, saved };
}
