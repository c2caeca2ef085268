/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Data of a recording besides the states: the outages of each thing in the last day or month, and HAProxy's counters. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#include "base/clock.h"

#define DAY_MONTH    30
#define DAY_MONTH_MS (DAY_MONTH * CLOCK_DAY_MS)

enum day_state {
	DAY_DOWN = 0,
	DAY_PLANNED, /* a person took it down */
	DAY_UNKNOWN, /* its source did not answer, or nothing was recorded */
	DAY_STATE_COUNT
};

struct day_span {
	int64_t from_ms;
	int64_t to_ms;
	enum day_state state;
	const char *cause; /* of an interruption; "": not known */
};

struct day_spans {
	struct day_span *items;
	size_t count;
};

/* The thing was available outside of these spans. */
struct day_thing {
	const char *kind; /* as in holter-report/1: "service", "application", "node", "resource" */
	const char *name;
	struct day_spans spans;
	int64_t known_ms; /* time for which its state is known … */
	int64_t available_ppm; /* … and the part of it in which it was available; -1: not known */
};

/* The sessions of a service, in equal parts of the time. */
#define DAY_POINTS 96
struct day_sessions {
	const char *service; /* a backend of HAProxy */
	int64_t counts[DAY_POINTS]; /* -1: not known */
};

struct day {
	int64_t to_ms; /* its end */
	int64_t length_ms; /* CLOCK_DAY_MS or DAY_MONTH_MS */
	struct day_spans not_recorded; /* nothing was recorded */
	struct day_thing *things;
	size_t thing_count;
	int64_t from_ms; /* start of `sessions`, since the recording may be younger than the day */
	struct day_sessions *sessions; /* by name */
	size_t session_count;
};

/* HAProxy's counters and their columns: X(enumerator, column). */
#define TRAFFIC_COUNTS(X) \
	X(TRAFFIC_SESSIONS, "stot") \
	X(TRAFFIC_REQUESTS, "req_tot") \
	X(TRAFFIC_BYTES_IN, "bin") \
	X(TRAFFIC_BYTES_OUT, "bout") \
	X(TRAFFIC_ANSWERS_5XX, "hrsp_5xx") \
	X(TRAFFIC_CONNECTION_ERRORS, "econ") \
	X(TRAFFIC_RESPONSE_ERRORS, "eresp") \
	X(TRAFFIC_CUT_ANSWERS, "srv_abrt")

#define X(id, column) id,
enum traffic_count { TRAFFIC_COUNTS(X) TRAFFIC_COUNT };
#undef X

/* A time in which many requests to a frontend or backend failed, exact to a poll. */
struct failed_requests {
	const char *proxy;
	int64_t from_ms;
	int64_t to_ms;
	int64_t requests;
	int64_t failed; /* of these; at least 1 */
};

/* HAProxy's counts for a proxy or server in a span of time. */
struct traffic {
	const char *proxy;
	const char *name; /* of a server; "FRONTEND" and "BACKEND" are the proxy itself */
	int64_t from_ms;
	int64_t to_ms;
	int64_t counts[TRAFFIC_COUNT]; /* -1: not reported */
};
