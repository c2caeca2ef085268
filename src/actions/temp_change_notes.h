/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Notes the temporary changes of an action (diagnosis/changes/temp_change.h), so that a rule
 * reports them if they stay. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct plan;
struct temp_change_notes;
struct world_cluster;

/* Finds the temporary changes among the steps of a plan, from the cluster as it is before they run.
 * The plan is borrowed. */
struct temp_change_notes *temp_change_notes_new(const struct plan *plan,
						const struct world_cluster *world);

/* Saves what a step has begun (engine/stored/temp_changes.h), since the process may be killed before the action ends. */
void temp_change_notes_step_done(struct temp_change_notes *notes, size_t step);

/* Notes that a step which removes a constraint was left out. */
void temp_change_notes_step_skipped(struct temp_change_notes *notes, size_t step);

/* Saves what remains after the first `steps_done` steps. `is_verified`: the action has had its result. */
void temp_change_notes_save(struct temp_change_notes *notes, size_t steps_done, bool is_verified);

void temp_change_notes_free(struct temp_change_notes *notes); /* NULL is fine */
