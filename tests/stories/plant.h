/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Plays a story's site and its clients. Nothing here depends on holter. */

#pragma once

#include "stories/balancer.h"
#include "stories/operator.h"

/* One second of one service in the clients' log. */
struct truth {
	struct traffic traffic;
	double least_risk, most_risk; /* the chance that a fault fails a request */
	int entry; /* the balancer that has its clients, or -1 */
	bool is_shown_down; /* by that balancer, or without one by Pacemaker */
	bool has_no_server; /* in one of the balancers */
	bool fails_tls; /* no handshake succeeds */
	bool is_denied; /* by a frontend's rule, which lets no request pass */
	bool is_aborted; /* TCP sessions time out, which HAProxy counts as aborts */
};

struct plant {
	const struct story *story;
	struct dice dice;
	struct dice strangers; /* for the requests that are no client's */
	struct door doors[STORY_SERVICES_MAX];
	int step;
	size_t first_event; /* those before it are over */
	uint32_t kinds; /* of the current events */
	struct app apps[STORY_SERVICES_MAX][STORY_NODES];
	struct crm crm;
	struct operator_log operator;
	struct balancer balancers[STORY_BALANCERS];
	bool is_running[STORY_BALANCERS];
};

/* `plant` must be zeroed. */
void plant_start(struct plant *plant, const struct story *story);

/* Plays one step, and adds it to the current second of each service. */
void plant_step(struct plant *plant, struct truth *truths);
