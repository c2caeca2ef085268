/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Simulates a HAProxy: the API services of an OpenStack control plane, each with one server on every controller, with
 * sessions, rates and health checks that behave like those of HAProxy 2.6. Pure: time and faults are given, and the
 * same seed and calls give the same bytes. It answers as the statistics socket does to "show info;show stat". */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "cli/demo/random.h"
#include "model/trend.h"

#define BALANCER_NODES 3
#define BALANCER_BINDS 2

/* Why a server does not answer its checks. */
enum balancer_fault {
	FAULT_NONE = 0,
	FAULT_REFUSED, /* nothing listens there: L4CON */
	FAULT_NO_ROUTE, /* the host is gone: L4CON */
	FAULT_UNAVAILABLE, /* it answers 503: L7STS; for HTTP checks only */
	FAULT_REPLICA, /* Redis never sends "role:master": L7TOUT */
};

/* The state that a person sets for a server, whatever its checks find. */
enum balancer_order {
	ORDER_READY = 0,
	ORDER_DRAIN, /* no new clients */
	ORDER_MAINT, /* the same, and no checks */
};

/* How a service is related to the cluster. */
struct balancer_service {
	const char *name; /* of frontend and backend: "nova_api" */
	/* the Pacemaker resource whose promoted instances serve; NULL: a systemd unit */
	const char *resource;
	bool is_database; /* without it, the APIs return errors while their checks pass */
	const char *vips[BALANCER_BINDS]; /* that it binds; the second may be NULL */
	bool http_check; /* FAULT_UNAVAILABLE is possible */
};

/* From TripleO's haproxy.cfg: "check fall 5 inter 2000 rise 2", mysql "inter 1s". */
#define BALANCER_RISE 2
#define BALANCER_FALL 5
/* health of a server that passes all checks */
#define BALANCER_FULL       (BALANCER_RISE + BALANCER_FALL - 1)
#define BALANCER_MAXCONN    4096
#define BALANCER_GLOBAL_MAX 20480

enum balancer_check { CHECK_NONE = 0, CHECK_HTTP, CHECK_TCP, CHECK_CONVERSATION };

/* How a service is configured and used. */
struct balancer_spec {
	struct balancer_service service;
	bool http; /* mode http */
	bool backup; /* all servers are backups: one at a time gets all sessions */
	bool needs_database;
	bool servers; /* false: only HAProxy's own statistics page */
	enum balancer_check check;
	int check_interval_s;
	const char *algorithm;
	int port;
	int per_100s; /* new sessions in 100 s, all servers together */
	int duration_ms; /* of a session */
	int response_ms;
	int bytes_in; /* of a session */
	int bytes_out;
	int errors; /* 5xx per 1000 requests while it is healthy */
};

/* HAProxy's counters of a frontend, a backend and a server. Totals only grow. */
struct balancer_counts {
	int64_t scur_milli, smax, rate, rate_max;
	int64_t stot, bin, bout, econ, wretr, connect;
	int64_t responses[5]; /* 2xx to 5xx at 1 to 4; 1xx at 0 */
	int64_t aborts;
	int64_t response_us; /* the moving average; 0: there was no response yet */
	int64_t last_error_s; /* uptime at the last 5xx of a server, or 0 */
	int64_t last_session_s; /* uptime at the last session, or -1 */
};

struct balancer_server {
	struct balancer_counts counts;
	enum balancer_fault fault; /* the result of the next check */
	enum balancer_fault seen; /* the result of the last check */
	enum balancer_order order;
	int health; /* 0 … BALANCER_FULL; up from BALANCER_RISE on */
	bool up;
	int64_t changed_s; /* uptime at the last change between up and down; may be negative */
	int64_t downtime_s;
	int64_t check_failures;
	int64_t downs;
	int check_ms;
};

/* Whether it gets new sessions. */
static inline bool balancer_in_use(const struct balancer_server *server)
{
	return server->up && server->order == ORDER_READY;
}

#define BALANCER_FAILURES 128 /* that a proxy remembers */

/* A request that HAProxy logs as failed. */
struct balancer_failure {
	int64_t uptime_s;
	int node; /* of its server; -1: none was available */
	int status; /* 0 in mode tcp */
	bool is_unconnected;
};

struct balancer_proxy {
	const struct balancer_spec *spec;
	struct balancer_counts front;
	struct balancer_counts back;
	struct balancer_server servers[BALANCER_NODES];
	bool up;
	int64_t changed_s;
	int64_t downtime_s;
	int64_t downs;
	int64_t carry_milli; /* part of a session that is due */
	int level; /* load of this service, 1000 is usual */
	unsigned turn; /* round robin */
	struct balancer_failure failures[BALANCER_FAILURES]; /* a ring */
	size_t failure_count; /* of all time */
	int share; /* percent of the service's clients, by the VIPs on this node */
};

struct balancer {
	size_t node; /* that it runs on */
	int pid;
	struct random random;
	const char *names[BALANCER_NODES];
	const char *addresses[BALANCER_NODES];
	struct balancer_proxy *proxies;
	size_t proxy_count;
	int64_t uptime_s;
	int64_t bytes_out_rate;
	/* number of sessions that one simulated session counts as: long times pass in long steps */
	int64_t stands_for;
	int usual; /* mean of `load` */
	int load; /* of everything, 1000 is usual */
};

struct arena;
struct bytes;
struct clients_question;
struct names;
struct network_proxy;

/* A balancer that has run for some days, with all servers up and all VIPs. `names` and `addresses` are the controllers',
 * borrowed. */
struct balancer *balancer_new(uint64_t seed, size_t node, const char *const names[BALANCER_NODES],
			      const char *const addresses[BALANCER_NODES]);
void balancer_free(struct balancer *balancer); /* NULL is fine */

/* The services, in the order of the configuration. */
size_t balancer_service_count(void);
const struct balancer_service *balancer_service(size_t service);

/* Sets the fault that a server's checks find from now on; the server goes down or up by them. */
void balancer_set_fault(struct balancer *balancer, size_t service, size_t node,
			enum balancer_fault fault);

/* Sets the VIPs on its node. Only their clients come to this HAProxy. */
void balancer_set_vips(struct balancer *balancer, const struct names *vips);

/* Makes each server up or down by its fault at once, as if it had been so since the start. */
void balancer_settle(struct balancer *balancer);

/* Replaces the process, which loses its counters and the states that were set on its socket. */
void balancer_restart(struct balancer *balancer);

/* The sections of its haproxy.cfg: balancer_service_count() of them, in `arena`. */
const struct network_proxy *balancer_configuration(struct arena *arena);

/* The address of a server as in "show stat"; false if the service has no servers. */
bool balancer_address(const struct balancer *balancer, size_t service, size_t node, char *out,
		      size_t size);

/* Runs a line of the runtime socket: "set server BACKEND/SERVER state ready|drain|maint", "… health down". False with
 * HAProxy's message if that fails or the line is unknown. */
bool balancer_tell(struct balancer *balancer, const char *line, struct error *err);

/* Simulates that many seconds; more than ten minutes only roughly, so that days are quick. */
void balancer_run(struct balancer *balancer, int64_t seconds);

/* Simulates the span of a trend before `now_ms` on a balancer of its own, and passes each backend's
 * counts to `take`, the oldest first. */
typedef void balancer_take_fn(void *user, const char *backend, int64_t end_ms,
			      struct trend_counts counts);
void balancer_run_past(uint64_t seed, int64_t now_ms, balancer_take_fn *take, void *user);

/* Sets the mean load: 1000 at first, and less at night. */
void balancer_set_usual(struct balancer *balancer, int load);

/* Appends "show info" and "show stat" with their empty lines. `now_ms`: wall clock, for Start_time_sec. */
void balancer_write(const struct balancer *balancer, int64_t now_ms, struct bytes *out);

/* Appends "show sess", "show table NAME" or the request log, as source.simulate does. */
void balancer_write_clients(const void *simulation, const struct clients_question *question,
			    int64_t now_ms, struct bytes *out);
