/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Times the actions of a plan's transitions, with their least, likely or longest durations. */

#pragma once

#include "actions/interruption/durations.h"
#include "actions/interruption/graph_run.h"

struct arena;
struct cluster;

struct forecast_input {
	const struct cluster *cluster; /* before the action */
	const struct transition *const *transitions; /* in order */
	size_t transition_count;
	const struct durations *durations;
	const char *const *lost; /* nodes that are lost at the start */
	size_t lost_count;
	/* A person fences a working node. Corosync then delivers nothing to the others until it has
	 * noticed that one is missing. */
	bool fences;
	struct span notice; /* time until the cluster notices a lost node */
};

/* Which durations a simulation takes. */
enum pace { PACE_LEAST = 0, PACE_LIKELY, PACE_MOST, PACE_COUNT };

int64_t pace_pick(const struct span *span, enum pace pace);

/* The times of the actions of each transition. */
struct run_transition *pace_run_all(const struct forecast_input *input, enum pace pace,
				    struct arena *arena);
