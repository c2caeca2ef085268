/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Sums a service's requests into buckets of time, and derives the values that graphs show. */

#include "model/trend.h"

#include <stdio.h>
#include <sys/param.h>

/* The current values cover between one and two of these. */
#define CURRENT_MS 5000

static void trend_sum(struct trend_counts *sum, struct trend_counts more, float share)
{
	sum->seen_ms += share * more.seen_ms;
	sum->requests += share * more.requests;
	sum->failed += share * more.failed;
	sum->timed += share * more.timed;
	sum->response_ms += share * more.response_ms;
}

struct trend trend_make(int64_t to_ms, int64_t span_ms, int count)
{
	const int64_t step_ms = MAX(span_ms / count, 1);
	return (struct trend){ .from_ms = (to_ms / step_ms + 1 - count) * step_ms,
			       .step_ms = step_ms,
			       .count = count };
}

int trend_find(const struct trend *trend, int64_t at_ms)
{
	if (at_ms < trend->from_ms)
		return -1;
	return (int)MIN((at_ms - trend->from_ms) / trend->step_ms, trend->count);
}

void trend_add(struct trend *trend, int64_t from_ms, int64_t to_ms, struct trend_counts counts)
{
	for (int i = MAX(trend_find(trend, from_ms), 0); i < trend->count; i++) {
		const int64_t begin_ms = trend->from_ms + i * trend->step_ms;
		const int64_t ms = MIN(to_ms, begin_ms + trend->step_ms) - MAX(from_ms, begin_ms);
		if (ms <= 0)
			break;
		trend_sum(&trend->buckets[i].counts, counts, (float)ms / (float)(to_ms - from_ms));
	}
}

void trend_merge(struct trend *trend, const struct trend *more)
{
	for (int i = 0; i < more->count; i++) {
		const int64_t from_ms = more->from_ms + i * more->step_ms;
		trend_add(trend, from_ms, from_ms + more->step_ms, more->buckets[i].counts);
	}
}

void trend_mark(struct trend *trend, int64_t from_ms, int64_t to_ms, enum trend_mark mark)
{
	const int last = MIN(trend_find(trend, MAX(to_ms - 1, from_ms)), trend->count - 1);
	for (int i = MAX(trend_find(trend, from_ms), 0); i <= last; i++)
		trend->buckets[i].mark = MAX(trend->buckets[i].mark, mark);
}

double trend_value(struct trend_counts counts, enum trend_measure measure)
{
	if (counts.seen_ms <= 0)
		return -1;
	switch (measure) {
	case TREND_REQUESTS: return 1000.0 * counts.requests / counts.seen_ms;
	case TREND_ERRORS:
		/* A request can begin in one bucket and fail in the next. */
		return counts.failed <= 0
			       ? 0
			       : 100.0 * counts.failed / MAX(counts.requests, counts.failed);
	case TREND_LATENCY:
	case TREND_MEASURE_COUNT: break;
	}
	return counts.timed > 0 ? counts.response_ms / counts.timed : -1;
}

double trend_peak(const struct trend *trend, enum trend_measure measure)
{
	double peak = -1;
	for (int i = 0; i < trend->count; i++) {
		const double value = trend_value(trend->buckets[i].counts, measure);
		peak = MAX(peak, value);
	}
	return peak;
}

const char *trend_format(double value, enum trend_measure measure, char out[static 32])
{
	/* The first one that is not exceeded applies. */
	static const struct trend_unit {
		double below;
		double divisor;
		int decimals;
		const char *name;
	} units[TREND_MEASURE_COUNT][4] = {
		[TREND_REQUESTS] = { { 0.95, 1, 1, "/s" },
				     { 9999.5, 1, 0, "/s" },
				     { 999500, 1e3, 0, "k/s" },
				     { 0, 1e6, 0, "M/s" } },
		[TREND_ERRORS] = { { 9.95, 1, 1, "%" }, { 0, 1, 0, "%" } },
		[TREND_LATENCY] = { { 999.5, 1, 0, "ms" },
				    { 9950, 1e3, 1, "s" },
				    { 0, 1e3, 0, "s" } },
	};
	const struct trend_unit *unit = units[measure];
	while (unit->below > 0 && value >= unit->below)
		unit++;
	out[0] = '\0';
	/* A little is never rounded to none. */
	if (value > 0)
		snprintf(out, 32, "%.*f%s", unit->decimals, MAX(value / unit->divisor, 0.1),
			 unit->name);
	else if (value == 0)
		snprintf(out, 32, "0%s", unit->name);
	return out;
}

/* Makes the bucket of this time the last one. */
static void trend_log_move(struct trend_log *log, int64_t to_ms)
{
	struct trend moved = trend_make(to_ms, TREND_SPAN_MS, TREND_BUCKETS);
	trend_merge(&moved, &log->trend);
	moved.current = log->trend.current;
	log->trend = moved;
}

void trend_log_add(struct trend_log *log, int64_t read_ms, struct trend_counts counts)
{
	if (counts.seen_ms <= 0 || counts.seen_ms > TREND_GAP_MS)
		return;
	const int64_t from_ms = read_ms - (int64_t)counts.seen_ms;
	if (log->trend.count == 0 || trend_find(&log->trend, read_ms) != TREND_BUCKETS - 1)
		trend_log_move(log, read_ms);
	trend_add(&log->trend, from_ms, read_ms, counts);
	if (from_ms - log->read_ms > CURRENT_MS || counts.seen_ms >= CURRENT_MS) {
		log->trend.current = log->newest = (struct trend_counts){ 0 };
	} else if (log->newest.seen_ms >= CURRENT_MS) {
		log->trend.current = log->newest;
		log->newest = (struct trend_counts){ 0 };
	}
	trend_sum(&log->trend.current, counts, 1);
	trend_sum(&log->newest, counts, 1);
	log->read_ms = read_ms;
}

void trend_log_shift(struct trend_log *log, int64_t by_ms)
{
	log->trend.from_ms += by_ms;
	log->read_ms += by_ms;
	trend_log_move(log, log->read_ms);
}
