/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A service's requests, errors, latency and outages over a period, in equal buckets. The overview,
 * the wall and the live page draw it. Pure, and times are wall clock. */

#pragma once

#include <stdint.h>

#include "base/clock.h"

#define TREND_BUCKETS 60
#define TREND_SPAN_MS (30 * CLOCK_MINUTE_MS) /* of a log */

/* Counters that were not read for longer say nothing about any moment in between. */
#define TREND_GAP_MS (2 * CLOCK_MINUTE_MS)

enum trend_measure {
	TREND_REQUESTS, /* per second */
	TREND_ERRORS, /* percent of the requests */
	TREND_LATENCY, /* the mean, in milliseconds */
	TREND_MEASURE_COUNT
};

/* In rising order of precedence. */
enum trend_mark { TREND_UNMARKED, TREND_ACTION, TREND_PLANNED, TREND_DOWN };

/* Sums, so that any number of them can be added up. Zero-initialize. */
struct trend_counts {
	float seen_ms; /* in which the requests were counted; 0: unknown, which is not "none" */
	float requests;
	float failed;
	float timed; /* the requests with a response time … */
	float response_ms; /* … and the sum of those times */
};

struct trend_bucket {
	struct trend_counts counts;
	enum trend_mark mark;
};

struct trend {
	int64_t from_ms;
	int64_t step_ms;
	int count;
	struct trend_bucket buckets[TREND_BUCKETS];
	struct trend_counts current; /* the seconds before its end */
};

/* The last TREND_SPAN_MS of a running holter. Zero-initialize. */
struct trend_log {
	struct trend trend;
	struct trend_counts
		newest; /* the part of `trend.current` that stays when the rest expires */
	int64_t read_ms; /* of the last counts */
};

/* An empty trend of 1 to TREND_BUCKETS buckets, the last of which has `to_ms`. They begin at whole
 * steps, so a picture changes only in its last column until it moves on by one. */
struct trend trend_make(int64_t to_ms, int64_t span_ms, int count);

/* The index of the bucket with this time. It is outside of 0 to `count` - 1 if there is none. */
int trend_find(const struct trend *trend, int64_t at_ms);

/* Spreads counts evenly over their time. The part outside of the trend is dropped. */
void trend_add(struct trend *trend, int64_t from_ms, int64_t to_ms, struct trend_counts counts);

/* Adds the counts of another trend, whatever its steps. */
void trend_merge(struct trend *trend, const struct trend *more);

/* Marks each bucket that the time touches, however briefly. */
void trend_mark(struct trend *trend, int64_t from_ms, int64_t to_ms, enum trend_mark mark);

/* Negative if it is unknown. */
double trend_value(struct trend_counts counts, enum trend_measure measure);

/* The highest value of any bucket; negative if none is known. */
double trend_peak(const struct trend *trend, enum trend_measure measure);

/* "212/s", "0.4%", "8ms" or "1.2s", in at most TREND_VALUE_WIDTH columns; "" if the value is
 * negative. Returns `out`. */
#define TREND_VALUE_WIDTH 6
const char *trend_format(double value, enum trend_measure measure, char out[static 32]);

/* Adds the counts of the `seen_ms` before `read_ms`. */
void trend_log_add(struct trend_log *log, int64_t read_ms, struct trend_counts counts);

/* Moves it after the wall clock was set by this much. */
void trend_log_shift(struct trend_log *log, int64_t by_ms);
