/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Where each top-level resource has run in the span of a trend (model/trend.h). Pure, and times are
 * wall clock. */

#pragma once

#include <stdint.h>

#include "base/vec.h"
#include "diagnosis/changes/keyed.h"

struct cluster;
struct slices;

enum run_state { RUN_UNKNOWN, RUN_STOPPED, RUN_STARTED };

/* It lasts until the next one begins. */
struct run {
	int64_t from_ms;
	enum run_state state;
	uint32_t copies; /* of a clone without a promoted one; else 1 if it is started */
	char *node; /* if there is one copy; else NULL */
};

struct run_log {
	char *id; /* of the resource */
	uint64_t turn; /* the last observation that had it */
	struct vec runs; /* struct run, the oldest first */
};

/* A step of an observation, for a list of struct run_log. */
void runs_observe(struct keyed *logs, const struct cluster *cluster, struct slices *slices,
		  uint64_t turn, int64_t now_ms);

/* Moves them after the wall clock was set by this much. */
void runs_shift(struct keyed *logs, int64_t by_ms);

/* `to` must be empty. */
void runs_copy(struct keyed *to, const struct keyed *from);

void runs_done(struct keyed *logs);

/* The run at a time, or NULL if it is before the first. `log` may be NULL. */
const struct run *runs_find(const struct run_log *log, int64_t at_ms);
