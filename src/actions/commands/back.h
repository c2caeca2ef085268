/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Taking back what was done: steps that were kept, as a plan for the cluster as it is now. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "actions/commands/plan.h"

struct cluster;

/* What was done. */
struct back {
	const char *summary;
	const char *target; /* what was typed to confirm it; NULL: not known */
	const char *user; /* who did it; NULL: not known */
	int64_t done_ms; /* wall clock; 0: in this session */
	const struct step *undo;
	size_t undo_count;
	const struct condition *left; /* how it was left */
	size_t left_count;
};

/* Plans the undo. Risk, warnings and the expected outcome are those of a command with the same changes, plus a warning for what was
 * changed since. Steps for a HAProxy that is down (it may run on a node in standby) come last. The caller frees the plan. */
struct plan *back_plan(const struct back *back, const struct cluster *cluster, int64_t now_ms);

/* Whether the first of these steps moves something back, and the second removes the constraint of that once it is there. */
bool back_is_move(const struct step *steps, size_t count);

/* Whether a plan takes something back: of that there is no undo but to do the first action again. */
bool back_is(const struct plan *plan);

/* Whether an HAProxy has its servers' states from one that the action changed. */
bool back_is_successor(const struct cluster *cluster, const char *instance,
		       const struct back *back);
