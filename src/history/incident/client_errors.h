/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Counts the failures that clients of a service had, from HAProxy's own counters. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/vec.h"

struct arena;
struct service_cost;
struct traffic;

/* Counts from this long before a span show how many sessions are usual. */
#define FAILED_BEFORE_MS ((int64_t)3600000)

/* The errors of a backend, in all HAProxys together. */
struct client_errors {
	const char *service;
	int64_t count; /* of failed requests, or of failed connections */
	bool requests;
	bool is_tcp; /* it has had sessions, and HAProxy saw no request in them */
	int64_t fewer; /* sessions than in the hour before; 0: by chance, or unknown */
};

/* Finds the errors from `from_ms` to `to_ms`, to the minute, of each service that was counted then: struct client_errors, the most first.
 * The caller has vec_done(). */
struct vec client_errors_find(const struct traffic *items, size_t count, int64_t from_ms,
			      int64_t to_ms);

/* Replaces those counts with the ones that a recorder charged to the incident. Counters go by the
 * minute, and cannot tell overlapping incidents apart. The names are borrowed. */
void client_errors_take_costs(struct vec *found, const struct service_cost *costs, size_t count);

/* "412 requests failed", "412 requests failed, about 300 sessions fewer than usual"; in the arena. NULL: nothing failed. */
const char *client_errors_text(const struct client_errors *failed, struct arena *arena);
