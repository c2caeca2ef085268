/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A rule, and the limits from which it reports a problem. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "model/problem.h"
#include "model/severity.h"

/* The limits from which a state that lasts, grows or repeats is a problem. Times are milliseconds. */
struct problem_limits {
	int64_t differ_ms; /* two sources are read at different times */
	int64_t node_pending_ms;
	int64_t operation_pending_ms;
	int64_t stopped_ms; /* a resource that moves is stopped for a moment */
	int64_t reload_ms; /* the HAProxys of a cluster get a new configuration one by one */
	int64_t unread_ms; /* nobody can read the configuration while a DC is elected */
	int64_t queue_ms; /* a server's maxconn exists to queue bursts */
	unsigned queue_readings; /* in a row, each with a longer queue */
	int64_t news_ms; /* how long a reload is reported */
	int64_t drain_lost_ms; /* how long a lost drain is reported */
};

struct rule_context;

/* A rule of the table, for help and manual. A single problem may get a lower severity, as the help says. */
struct problem_rule {
	enum problem_code id;
	enum severity severity;
	enum problem_kind kind;
	const char *short_title; /* in capitals: at most 16, which fit on a row of 80 columns */
	/* Optional variants of "NODE LOST": what follows a name ("LOST"), and the form for several
	 * entities ("NODES LOST"). */
	const char *short_state;
	const char *short_plural;
	const char *help;
	/* Adds the problems that it finds; called again until its list is done (base/slices.h). */
	void (*find)(struct rule_context *context);
	const char *option; /* the settings with which a person causes it, as "a|b"; or NULL */
	bool needs_causes; /* it runs once the problems of the others have theirs */
	bool needs_history; /* skipped without one */
	bool of_pacemaker; /* not listed as skipped where only HAProxy is monitored */
	bool needs_scheduler; /* skipped if it was not asked */
	bool is_hazard; /* a loss that is critical even while every hop is up, like two primaries */
	bool is_leftover; /* somebody has caused the state, and not undone it */
	bool takes_view_rounds; /* snapshot.view_rounds can stand in for its history */
};
