/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* HAProxy counts a TCP session as served even if its server refuses the work. This turns the new
 * errors in that server's log into failed sessions, while they come at a real share of them. Pure. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

/* Fewer errors per session are left to the log: stray clients cause new ones all day. */
#define LOGGED_REAL_SHARE 0.1

/* One poll of a server, and its daemon's log at that time. */
struct logged_reading {
	int64_t ms; /* since the last poll */
	double sessions; /* that began in this time */
	double others; /* the same for the daemon's other ports, and from other HAProxys */
	uint64_t log; /* identifies it; 0: none is followed */
	int64_t count; /* as in struct network_log */
	int64_t rate;
	bool is_single; /* the log was read only once, so its count shows no increase */
	bool is_known; /* the error is a well-known one, which stray clients do not cause */
};

/* A server in one HAProxy. Zero-initialize it. Each sum is of its whole daemon, and older polls
 * weigh less. */
struct logged_errors {
	uint64_t log; /* this and the next are from the last reading */
	int64_t count;
	double ms;
	double sessions;
	double errors;
	double usual_ms; /* this and the next are from polls without failures */
	double usual_successes;
	double owed; /* the server's own errors that have not been counted as failures yet */
	bool is_failing;
};

struct logged_outcome {
	int64_t failed;
	int64_t unknown; /* sessions of a failing server whose log is out of sight */
};

struct logged_outcome logged_errors_add(struct logged_errors *state,
					const struct logged_reading *reading);
