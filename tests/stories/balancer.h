/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* One HAProxy process, with a round-robin `listen` section for each service. Its counters move as
 * those of version 2.6 do. */

#pragma once

#include "base/bytes.h"
#include "stories/dice.h"
#include "stories/story.h"

#define BALANCER_INTER_S   2
#define BALANCER_FALL      3
#define BALANCER_RISE      2
#define BALANCER_RETRIES   3 /* a second apart */
#define BALANCER_TIMEOUT_S 10 /* timeout server */
#define BALANCER_SLOTS     (BALANCER_TIMEOUT_S * STORY_STEPS + 1)

enum app_state { APP_UP, APP_HANGING, APP_FROZEN, APP_REFUSING, APP_UNREACHABLE };

/* What is behind a server line. */
struct app {
	enum app_state state;
	double fault_share, noise_share; /* of 500s */
	bool is_in_maintenance;
};

/* What happens in front of a service's backend. */
struct door {
	bool fails_tls, denies;
	bool returns; /* the backend answers with 503 itself */
	double knocks; /* failed handshakes per second that are no client's */
};

/* The requests of one service in one second. */
struct traffic {
	int served, failed; /* by when they began */
	int counted; /* failures that a running HAProxy counted */
	int waiting_s; /* how long the failed ones take */
};

/* The counters have their columns' names. */
struct balancer_row {
	int64_t scur, smax, stot, econ, eresp, wretr, wredis, hrsp_2xx, hrsp_5xx, chkfail, chkdown,
		downtime, rate, rate_max, srv_abrt;
	int64_t returned; /* the part of `stot` that a rule has answered */
	int64_t earlier_stot;
	int changed_s, used_s;
	bool is_up;
};

struct balancer_server {
	struct balancer_row row;
	int health;
	int check_step; /* when the next check starts, or the running one times out */
	bool is_checking, was_checked, is_in_maintenance;
	enum app_state checked;
	int connecting[BALANCER_SLOTS],
		waiting[BALANCER_SLOTS]; /* by the step at which they fail */
};

struct balancer_backend {
	struct balancer_row row;
	struct balancer_server servers[STORY_NODES];
	int turn;
	int64_t failed_handshakes, denied; /* of its frontend */
};

struct balancer {
	const struct story *story;
	int node, pid, started_s;
	int64_t loaded; /* the requests that a former process has counted */
	int step; /* the caller keeps it current */
	struct balancer_backend backends[STORY_SERVICES_MAX];
};

/* Starts a new process. One that started before the story has had its usual traffic, if `is_used`. */
void balancer_start(struct balancer *balancer, int started_s, bool is_used);

/* Starts a new process, which loads the counters of the old one if the site has a `stats-file`. */
void balancer_reload(struct balancer *balancer, int now_s);

/* Runs a step's health checks and timeouts. `apps` has one entry for each node. */
void balancer_tick(struct balancer *balancer, int service, const struct app *apps,
		   struct traffic *traffic);

void balancer_serve(struct balancer *balancer, int service, const struct app *apps, int requests,
		    struct dice *dice, struct traffic *traffic);

/* Returns whether a handshake or a rule turns all clients away, and then counts these. */
bool balancer_refuse(struct balancer *balancer, int service, const struct door *door, int requests,
		     struct traffic *traffic);

/* The chance that a fault fails the next request. */
double balancer_risk(const struct balancer *balancer, int service, const struct app *apps);

/* Whether a server in the rotation accepts connections, and does not respond. */
bool balancer_stalls(const struct balancer *balancer, int service, const struct app *apps);

/* Appends the response to "show info; show stat". */
void balancer_print(const struct balancer *balancer, struct bytes *out);
