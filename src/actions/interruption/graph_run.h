/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Simulates how Pacemaker's controller runs a transition graph: each action begins when its inputs have ended, up to
 * the cluster's limit. An agent that writes new scores aborts the graph: only urgent actions begin until all running
 * ones have ended, and the scheduler computes the rest again. Source: daemons/controld/controld_te_actions.c and
 * lib/pacemaker/pcmk_graph_consumer.c of Pacemaker. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "actions/interruption/transition.h"

/* How long an action takes. */
struct taking {
	int64_t ms;
	bool guessed; /* no such action is in the history */
};

struct moment {
	int64_t ms;
	int64_t guessed_ms; /* end of the guessed action that it depends on, or -1 */
};

#define MOMENT_NOW ((struct moment){ 0, -1 })

struct graph_run_step {
	int64_t begin_ms;
	bool begin_guessed; /* depends on a guessed duration */
	struct moment end;
	bool ran; /* false: it waits for an action that never ends */
};

/* Sets the begin and the end of each action, from `begin` on. Returns the time at which all have ended. */
struct moment graph_run(const struct transition *transition, const struct taking *takings,
			struct moment begin, struct graph_run_step *steps);

/* A transition with the times of its actions. */
struct run_transition {
	const struct transition *transition;
	const struct graph_run_step *steps;
};
