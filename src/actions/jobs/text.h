/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Describes jobs for a person: their plan, their progress, and the state of the node where they stopped. Lines are cleaned. */

#pragma once

#include <stddef.h>

#include "base/vec.h"

struct arena;
struct cluster;
struct job;
struct job_state;
struct job_values;

/* Lists the stages of a job with the values of this state in `lines` (of const char *). Stages that are repeated for each node are listed
 * once. */
void job_plan_lines(const struct job *job, const struct job_state *state,
		    const struct cluster *cluster, struct arena *arena, struct vec *lines);

/* Adds a line for each source that has failed. `cluster` may be NULL. */
void job_unread_lines(const struct cluster *cluster, struct arena *arena, struct vec *lines);

/* The warning, to be appended to a node's description, that the job reboots the node on which it runs; or "". */
const char *job_reboot_warning(const struct job *job, const struct job_values *values,
			       const char *node);

/* Describes a stage: "evacuate node1", "wait until the node is online". In the arena. */
const char *job_stage_text(const struct job *job, size_t stage, const struct job_state *state,
			   struct arena *arena);

/* Describes the progress of a job: its owner and start, or why it stopped; the nodes done and to come. `job` NULL: its
 * stages are unknown here. */
void job_state_lines(const struct job *job, const struct job_state *state, struct arena *arena,
		     struct vec *lines);

/* The state in which the round's node was left: "node1 is in standby, and nothing runs there"; NULL: nothing special. `cluster` may be
 * NULL. */
const char *job_left_text(const struct job_state *state, const struct cluster *cluster,
			  struct arena *arena);
