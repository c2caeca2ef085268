/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Predicts how long each service will be interrupted, and the order of events, from Pacemaker's transitions and known
 * durations. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "actions/interruption/durations.h"
#include "actions/interruption/order_text.h"
#include "actions/interruption/pace.h"
#include "model/statement.h"

struct arena;
struct cluster;

/* HAProxy's default for the time between two checks, which its statistics do not have. */
#define FORECAST_CHECK_MS 2000

/* All interruptions of one service. */
struct interruption {
	const char *service;
	const char *title; /* "vip (to HAProxy)" */
	bool is_uncertain; /* its clients may use only the VIPs that stay up */
	bool is_partial; /* one of its VIPs keeps working */
	bool is_inherited; /* from a service that it needs */
	bool leader; /* only its leader is missing; other instances may serve readers */
	struct span span; /* in total */
	int64_t begin_ms; /* of the first interruption */
	uint32_t count; /* number of interruptions */
	bool lasts; /* the service does not come back */
	bool is_unbounded; /* it ends, but after all that was simulated */
	bool known; /* false: there is no history, and `span.most_ms` is the timeout */
};

/* Whether it ends by itself, within a time that has a limit. */
static inline bool interruption_is_bounded(const struct interruption *item)
{
	return !item->lasts && !item->is_unbounded;
}

/* Whether it ends by itself, after a time that can be estimated. */
static inline bool interruption_is_timed(const struct interruption *item)
{
	return item->known && !item->lasts;
}

struct forecast {
	const struct interruption *items; /* permanent ones first, then the longest first */
	size_t count;
	const struct order_line *order;
	size_t order_count;
};

/* All of `out` lives in `arena`. */
void forecast_compute(const struct forecast_input *input, struct arena *arena,
		      struct forecast *out);

/* How long HAProxy takes to use a server again after a gap: once `fall` checks have failed, `rise`
 * must succeed. */
int64_t forecast_checks_ms(int64_t fall, int64_t rise, int64_t gap_ms, enum pace pace);

/* Compares two interruptions, for qsort(). */
int forecast_longest_first(const void *a, const void *b);

/* Whether it is known to end within seconds, and not minutes. */
bool interruption_is_short(const struct interruption *interruption);

/* Whether two are equally long once rounded, and equally certain. */
bool interruption_is_alike(const struct interruption *a, const struct interruption *b);

/* The interruption of a service, or NULL. */
const struct interruption *forecast_find(const struct forecast *forecast, const char *service);

/* "about 4s (1s to 8s)". Returns `out`. */
char *interruption_duration(const struct interruption *interruption, char *out, size_t size);

/* "for about 4s (1s to 8s)". Returns `out`. */
char *interruption_time(const struct interruption *interruption, char *out, size_t size);

/* The same without the range: "for about 4s". */
char *interruption_likely_time(const struct interruption *interruption, char *out, size_t size);

/* "is down", "accepts no writes", "is stopped" */
const char *interruption_verb(const struct interruption *interruption);

/* "web is down for about 4s (1s to 8s)". Returns `out`. */
char *interruption_text(const struct interruption *interruption, char *out, size_t size);
