/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Whether clients want a backend that is down. They do if requests for it fail, or if it had steady
 * traffic until it went down and its routing has not changed. Demand ends when the other backends
 * have had requests for a while and this one has had none, so a quiet site changes nothing.
 *
 * All times are by the wall clock, and 0 if there is none. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "model/haproxy.h"
#include "model/network/facts.h"

/* What HAProxy's counters do not show, or lose in a reload. It rarely changes while the backend
 * works, so it is cheap to store. */
struct demand {
	int64_t routing; /* as in struct network_proxy */
	int64_t refused; /* the requests that found no server, as last counted */
	int64_t gap_ms; /* between requests, rounded up; 0: no steady traffic */
	int64_t worked_ms; /* the day on which a server last worked */
	int64_t routed_ms; /* when `routing` changed; earlier requests no longer count */
	int64_t wanted_ms; /* while it is down: the last request */
	bool has_failed; /* a request has, since it went down */
	bool is_down;
};

/* One poll of a backend. */
struct demand_reading {
	const struct haproxy *haproxy;
	const struct hap_row *row; /* among the rows of `haproxy` */
	enum network_route route;
	int64_t routing;
	int64_t at_ms;
	int64_t site_ms; /* the last request to any backend of the cluster */
};

/* When a backend last passed a request to a server, from a poll at `at_ms`. */
int64_t demand_last_request_ms(const struct hap_row *backend, int64_t at_ms);

/* The demand for a backend that was in use at `now_ms`, with unknown traffic. */
struct demand demand_presume(int64_t now_ms);

bool demand_is_same(const struct demand *a, const struct demand *b);

/* Takes a reading into account; doing so again changes nothing. A new `demand` is all zero.
 * Returns whether the backend is idle: down, and not wanted. */
bool demand_update(struct demand *demand, const struct demand_reading *reading);
