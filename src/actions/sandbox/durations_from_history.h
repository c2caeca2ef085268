/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Learns how long operations took, from what this machine has kept: a CIB has only the last operation of each resource on
 * each node, and loses them when the node restarts. Nothing waits for this. */

#pragma once

#include <stdbool.h>

struct durations;
struct earlier;
struct io;
struct recorded;

#define EARLIER_DIR "/var/lib/pacemaker/pengine"

/* From Pacemaker's saved scheduler inputs: reads the newest, then one that is twice as old each time. All arguments are
 * borrowed. */
struct earlier *durations_from_inputs_new(struct io *io, const char *dir,
					  struct durations *durations);
bool durations_from_inputs_is_done(const struct earlier *earlier);

/* NULL is fine */
void durations_from_inputs_free(struct earlier *earlier);

/* From the cluster's recording, the newest days first. `dir` may be NULL: there is none. All arguments are borrowed. */
struct recorded *durations_from_recording_new(const char *dir, struct durations *durations);
void durations_from_recording_free(struct recorded *recorded); /* NULL is fine */

/* Reads for a few milliseconds. Call it after each start of another program, to use the time in which that runs. */
void durations_from_recording_continue(struct recorded *recorded);
