/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Data of a recording besides the states: the outages of each entity in the last day or month, and
 * HAProxy's counters. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/clock.h"
#include "model/severity.h"
#include "model/trend.h"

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

/* The entity was available outside of these spans. */
struct day_entity {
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

struct day_trend {
	const char *service;
	struct trend trend;
};

struct day_trends {
	struct day_trend *items;
	size_t count;
};

struct day {
	int64_t to_ms; /* its end */
	int64_t length_ms; /* CLOCK_DAY_MS or DAY_MONTH_MS */
	struct day_spans not_recorded; /* nothing was recorded */
	struct day_entity *entities;
	size_t entity_count;
	int64_t from_ms; /* start of `sessions`, since the recording may be younger than the day */
	const struct day_sessions *sessions; /* of all services together, or NULL */
	struct day_trends trends; /* of a day; a month has none */
	struct day_trends recent; /* the same for its last TREND_SPAN_MS */
};

static inline int64_t day_span_ms(const struct day_span *span)
{
	return span->to_ms - span->from_ms;
}

/* Sorts the entities and trends by name, which the two searches need. */
void day_sort(struct day *day);

/* NULL if it was not recorded. `day` and `kind` may be NULL. */
const struct day_entity *day_find(const struct day *day, const char *kind, const char *name);

/* NULL if the service has none. */
const struct trend *day_find_trend(const struct day_trends *trends, const char *service);

/* "99.985%", "100%"; "" if it is unknown. Returns `out`. */
const char *day_availability(const struct day_entity *entity, char out[static 32]);

struct day_piece {
	int64_t ms[DAY_STATE_COUNT];
	int64_t length_ms; /* less for the first and the last one */
	const struct day_span *worst; /* interruption, or NULL */
};

#define DAY_PIECES_MAX 48

/* A period in equal pieces, for a bar on the web page or a strip in the console. */
struct day_bar {
	int64_t from_ms;
	int64_t first_ms; /* the start of the first piece, at or before `from_ms` */
	int64_t step_ms;
	int count;
	struct day_piece pieces[DAY_PIECES_MAX];
};

/* Fills the zeroed pieces of a bar whose other members are set. */
void day_fill_bar(struct day_bar *bar, const struct day *day, const struct day_entity *entity);

/* The state of the worst interruption, DAY_UNKNOWN if most of the piece is unknown, or
 * DAY_STATE_COUNT if the entity was available. */
enum day_state day_piece_state(const struct day_piece *piece);

/* HAProxy's counters and their columns: X(enumerator, column). */
#define TRAFFIC_COUNTS(X) \
	X(TRAFFIC_SESSIONS, "stot") \
	X(TRAFFIC_REQUESTS, "req_tot") \
	X(TRAFFIC_BYTES_IN, "bin") \
	X(TRAFFIC_BYTES_OUT, "bout") \
	X(TRAFFIC_ANSWERS_5XX, "hrsp_5xx") \
	X(TRAFFIC_CONNECTION_ERRORS, "econ") \
	X(TRAFFIC_RESPONSE_ERRORS, "eresp") \
	X(TRAFFIC_CUT_ANSWERS, "srv_abrt") \
	/* Of a backend's series, which covers all HAProxys. */ \
	X(TRAFFIC_ENDED, "ended") \
	X(TRAFFIC_FAILED, "failed") \
	X(TRAFFIC_RESPONSE_MS, "response_ms") /* a mean, and no sum */

#define X(id, column) id,
enum traffic_count { TRAFFIC_COUNTS(X) TRAFFIC_COUNT };
#undef X

/* A time in which the requests to a frontend or backend had an alarm. */
struct failed_requests {
	const char *proxy;
	int64_t from_ms;
	int64_t to_ms;
	int64_t requests;
	int64_t failed; /* of these; at least 1 */
	const char *code; /* of the problem that describes most of them; static, or NULL */
	enum severity level; /* SEVERITY_UNKNOWN: an earlier release has recorded no verdict */
	bool is_coarse; /* exact to a minute, and not to a poll */
	bool is_uncounted; /* `requests` is an estimate, or 0 if there is none */
	bool has_repeat; /* one failed request still hangs from the time before, which has counted it */
};

/* What else a recorder has stored about requests. Each includes those before it. */
enum traffic_era { TRAFFIC_ALONE = 0, TRAFFIC_WITH_DIAGNOSIS, TRAFFIC_WITH_SERIES };

/* HAProxy's counts for a proxy or server in a span of time. */
struct traffic {
	const char *proxy;
	const char *name; /* of a server; "FRONTEND" and "BACKEND" are the proxy itself */
	int64_t from_ms;
	int64_t to_ms;
	int64_t counts[TRAFFIC_COUNT]; /* -1: not reported */
	enum traffic_era era;
	bool is_partial; /* a reload of HAProxy has erased some of its requests */
};
