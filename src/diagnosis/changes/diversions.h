/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A request can be lost before it reaches its service: in a frontend, or in a backend that serves
 * nothing, such as a maintenance page. HAProxy does not count whose it was. So while such a sink has
 * an outage, each service whose traffic fell at its start is charged with its missing requests.
 * Those are an estimate, so together the services count no more than the sinks have. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

struct cluster;
struct cluster_proxy;
struct request_meter;
struct history;

#define DIVERSION_INSTANCES 16

/* The sink whose outage began last. Zero-initialize it. */
struct diversion_sink {
	uint64_t name; /* a hash */
	const void *meter; /* only to compare; NULL: there is none */
	uint64_t turn; /* the last observation that had its outage */
	uint64_t
		onset_turn; /* the last one in which any frontend may have been about to have one */
	int64_t span_ms; /* of that outage */
	int64_t unclaimed; /* failures in the outages of all sinks that no service has counted */
	uint64_t
		instances[DIVERSION_INSTANCES]; /* hashes of the HAProxys that have it; 0: unused */
	uint64_t backend; /* a hash of a frontend's default backend, or of ""; 0: unknown */
	bool is_frontend;
	bool is_tcp;
	bool has_servers; /* so its failed requests are already counted as a service's */
	bool has_takers; /* services get the requests again */
};

/* The time in which a backend has had less than half of its requests. Zero-initialize it. */
struct diversion_lull {
	int64_t ms; /* 0: it has them */
	double rate; /* per ms, before that */
	double missing; /* requests that are still to be charged */
	int64_t owed; /* charged ones that no sink has counted yet */
	bool is_charged;
	bool is_refused; /* by its own frontend, so the sink has no part in it */
};

/* What a backend's frontend has served beside the backend's alarm. Zero-initialize it. */
struct diversion_exit {
	const struct request_meter *frontend; /* NULL: unknown */
	int64_t counted; /* its `successes` when the backend last had a request */
	int64_t idle_ms; /* since then */
	double ms; /* the time before that; older rounds weigh less */
	double requests; /* of the backend in that time */
	double successes; /* of the frontend */
};

/* Whether an alarmed backend with servers gets no more requests, and its frontend serves about as
 * many more than before. Call it once per round, before that is judged. */
bool diversions_follow_exit(const struct history *history, struct request_meter *backend);

/* Whether a backend without servers is the sink, gets no more requests, and services get them. */
bool diversions_is_left(const struct history *history, const struct request_meter *page);

/* Call it after a frontend or backend has been judged. */
void diversions_note_sink(struct history *history, struct request_meter *meter,
			  const struct cluster *cluster, const struct cluster_proxy *proxy,
			  bool has_servers, bool is_error_page);

/* Call it before a service's round is judged. Returns whether its first charge is in the round. */
bool diversions_charge(struct history *history, struct request_meter *service,
		       const struct cluster *cluster, const struct cluster_proxy *proxy);

/* Whether a frontend that may lead to a service has begun to refuse all of its clients. */
bool diversions_may_cut_off(const struct history *history, const struct request_meter *service);

/* `history` may be NULL. */
bool diversions_is_sink(const struct history *history, const char *proxy);
