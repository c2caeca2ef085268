/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What an availability report is made from, and the figures and lists that all of its formats share. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/vec.h"
#include "model/day.h"
#include "model/tri.h"

#define UPTIME_ALL_PPM 1000000

struct availability;
struct availability_entity;
struct availability_outage;
struct arena;
struct incident;
struct incidents;
struct timeline;
struct timeline_event;

struct uptime_report {
	const char *cluster;
	/* the path of the data, quoted for a shell; NULL: the cluster's recording */
	const char *path;
	int64_t from_ms;
	int64_t to_ms;
	/* The calendar month that was asked for, of which the data may cover only a part; both 0: none. */
	int64_t month_from_ms;
	int64_t month_to_ms;
	int64_t target_ppm; /* the availability objective; 0: none */
	bool is_estimate; /* the data is no recording */
	const struct availability *availability; /* after availability_end() */
	const struct incidents *incidents; /* of this time; NULL: not searched for */
	const struct timeline *timeline; /* tells when many requests failed; or NULL */
	struct vec actions; /* struct audit_action: the actions with holter in this time */
	struct vec sessions; /* struct day_sessions, for JSON */
	struct day_trends trends; /* likewise */
	struct day_trends recent; /* likewise, for the last TREND_SPAN_MS */
	const char *const *notes; /* sentences on data that could not be read */
	size_t note_count;
};

/* A time in which an entity was interrupted, or its state is unknown. */
struct uptime_period {
	const struct availability_entity *entity; /* NULL: all entities */
	int64_t from_ms;
	int64_t to_ms;
	enum { UPTIME_UNPLANNED = 0, UPTIME_PLANNED, UPTIME_UNKNOWN } how;
	bool open;
	const struct availability_outage *outage; /* NULL: its state is unknown */
	const char *cause;
};

/* "about 5s", "3s to 23s" */
const char *uptime_format_length(const struct uptime_period *period, struct arena *arena);

enum {
	PERIOD_OUTAGE = 1 << 0,
	PERIOD_UNKNOWN = 1 << 1, /* the state of one entity */
	PERIOD_NOT_RECORDED = 1 << 2,
	PERIOD_NO_ANSWER = 1 << 3, /* from a source, unless the cluster was stopped */
	PERIOD_REPEATS = 1 << 4, /* also those that a bundle or a backend stands for */
};

/* Returns the periods of some kinds (PERIOD_…) in the order of time. The caller calls vec_done(). */
struct vec uptime_list_periods(const struct availability *availability, unsigned kinds);

/* Returns the entities in the order of a report, without those that never existed. The caller
 * frees. */
const struct availability_entity **uptime_list_rows(const struct availability *availability,
						    size_t *count);

/* The same for people, to whom a bundle stands for its containers, and a backend for its group or
 * VIP, unless that has had an outage of its own. */
const struct availability_entity **uptime_list_entities(const struct availability *availability,
							size_t *count);

/* The same for what clients use, the worst by time or by requests first: HAProxy's backends, or without any, applications and resources. */
const struct availability_entity **uptime_list_services(const struct availability *availability,
							size_t *count);

/* Returns the availability in millionths of the time in which the entity's state is known; -1:
 * there is no such time. With an interruption, it is never all of it. */
int64_t uptime_available_ppm(const struct availability_entity *entity);

/* The same as a percentage; "" if unknown. */
char *uptime_available(const struct availability_entity *entity, char out[static 48]);

/* An estimate of the requests that never reached a service's backend: as many as it usually got in
 * such a time. */
int64_t uptime_estimate_unreached(const struct availability_entity *entity);

struct uptime_range {
	int64_t least;
	int64_t most;
};

/* The bounds of that estimate, if the clients kept their average rate. Requests must have been
 * counted. */
struct uptime_range uptime_bound_unreached(const struct availability_entity *entity);

/* The share of all its requests, also of those, that were served, in millionths; -1: none were
 * counted. */
int64_t uptime_served_ppm(const struct availability_entity *entity);

/* Millionths as a percentage; "" for -1. */
char *uptime_percent(int64_t ppm, char out[static 48]);

/* Whether the requests of any service were counted. */
bool uptime_has_requests(const struct availability *availability);

size_t uptime_count_planned(const struct availability_entity *entity, bool planned);

/* The longest unplanned outage; 0: there was none. */
int64_t uptime_longest_ms(const struct availability_entity *entity);

/* The downtime that a target allows in the time in which an entity's state is known. Planned
 * downtime counts, as it does for the availability. The share of requests served must reach the
 * target too, unless the failures are tolerated. */
struct uptime_budget {
	int8_t met; /* TRI_UNKNOWN without a target or without data; the times are then -1 */
	int64_t allowed_ms;
	int64_t used_ms;
	int64_t excess_failures; /* the failed requests beyond those allowed */
	bool is_estimated; /* that number is */
	bool missed_by_plan; /* it would be met without the planned downtime */
};

struct uptime_budget uptime_find_budget(const struct availability_entity *entity,
					int64_t target_ppm);

/* Returns the next planned or unplanned incident from index `at` on, or NULL. */
const struct incident *uptime_next_incident(const struct uptime_report *report, bool planned,
					    size_t *at);

/* The next time at which many requests failed; NULL: there is none. */
const struct timeline_event *uptime_next_failure(const struct uptime_report *report, size_t *at);
