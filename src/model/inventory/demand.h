/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How much a backend without a working server matters. Once it has worked, neither silence nor a
 * reload lowers that: only a server that works again, or the removal of its last route.
 *
 * All times are by the wall clock, and 0 if there is none. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "model/haproxy.h"
#include "model/network/facts.h"

/* Among several HAProxys, the highest one counts. */
enum demand_level {
	DEMAND_IDLE, /* it has never worked, has lost its routes, or runs only now and then */
	DEMAND_SERVED, /* it is not down */
	DEMAND_QUIET, /* it has worked, but no client is known to miss it */
	DEMAND_WANTED, /* its requests fail, it had steady traffic, or it is a default route */
};

/* What HAProxy's counters do not show, or lose in a reload. It rarely changes while the backend
 * works, so it is cheap to store. */
struct demand {
	int64_t routing; /* as in struct network_proxy */
	int64_t refused; /* the requests that found no server, as last counted */
	int64_t gap_ms; /* between requests, rounded up; 0: no steady traffic */
	int64_t worked_ms; /* the day on which a server last worked */
	int64_t routed_ms; /* when `routing` changed */
	int64_t failed_ms; /* the last failed request, if `has_failed` */
	bool has_failed; /* a request has, since it went down */
	bool is_down;
};

/* One poll of a backend. */
struct demand_reading {
	const struct haproxy *haproxy;
	const struct hap_row *row; /* among the rows of `haproxy` */
	enum network_route route;
	bool is_acme;
	int64_t routing;
	int64_t at_ms;
};

bool demand_is_same(const struct demand *a, const struct demand *b);

/* Takes a reading into account; doing so again changes nothing. A new `demand` is all zero. */
enum demand_level demand_update(struct demand *demand, const struct demand_reading *reading);
