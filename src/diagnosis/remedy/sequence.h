/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Remembers which steps have been taken, for whoever leads through them. Steps are found anew with each reading, and a problem may
 * turn into another one on the way, so a step is recognized by what it does and not by its position. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/vec.h"
#include "model/problem.h"
#include "model/remedy.h"

struct cluster;

/* Zero-initialize. */
struct remedy_sequence {
	struct vec taken;
};

void sequence_done(struct remedy_sequence *sequence);

/* Identifies a step across readings. */
uint64_t sequence_key(const struct remedy_step *step);

void sequence_take(struct remedy_sequence *sequence, uint64_t key, int64_t now_ms);

/* The index of the first step of a problem that has not been taken, or the number of its steps. */
size_t sequence_next(const struct remedy_sequence *sequence, const struct problem *problem);

/* Forgets the steps of a problem, to begin again. */
void sequence_restart(struct remedy_sequence *sequence, const struct problem *problem);

/* Forgets steps that no problem has had for a while: if they come back, it is for a new failure. */
void sequence_expire(struct remedy_sequence *sequence, const struct problems *problems,
		     int64_t now_ms);

/* Whether a goal about a node, resource, server or file holds (TRI_*). */
int8_t sequence_judge_state(const struct cluster *cluster, enum remedy_goal goal,
			    const char *subject);

/* The same for any goal. `problem` is the one that had the step, or NULL if that is gone. */
int8_t sequence_judge_goal(const struct cluster *cluster, const struct problem *problem,
			   enum remedy_goal goal, const char *subject);

/* What is not so yet, for a goal that does not hold: "node2 is not responding". */
const char *sequence_goal_text(enum remedy_goal goal, const char *subject, struct arena *arena);
