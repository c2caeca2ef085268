/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the backends whose requests can fail although a server is ready for them, because HAProxy's
 * health checks lag behind an action. Pacemaker sees none of this. Whether a request does fail
 * depends on timing and on stick tables, so these outages are only possible. Pure. */

#pragma once

#include <stddef.h>
#include <stdint.h>

struct arena;
struct cluster;
struct map;
struct vec;

enum check_lag_cause {
	LAG_SERVER_STOPS, /* a server stops undrained, and its requests are not redispatched */
	LAG_ROLE_CHANGES, /* a server has passed the check for the primary, and becomes a replica */
	LAG_NEW_HAPROXY, /* a new process starts with all servers up */
};

struct check_lag {
	const char *backend;
	enum check_lag_cause cause;
	int64_t fall; /* the failed checks that end it; -1: unknown */
	int64_t check_ms; /* how long a failing check takes; -1: unknown */
};

/* Each backend is listed once. */
struct check_lags {
	const struct check_lag *items;
	size_t count;
};

struct check_lag_input {
	const struct cluster *cluster; /* before the action */
	const struct vec *transitions; /* of const struct transition *; NULL for an unknown one */
	const struct map *failing_over; /* the names of the backends with LAG_SERVER_STOPS */
	const char *renews; /* the HAProxy that a new process replaces, or NULL */
};

struct check_lags check_lag_find(const struct check_lag_input *input, struct arena *arena);

/* How long it lasts at HAProxy's default check interval. */
int64_t check_lag_estimate_ms(const struct check_lag *lag);

/* "redis: a new HAProxy process …" */
const char *check_lag_text(const struct check_lag *lag, struct arena *arena);
