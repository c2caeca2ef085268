/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Notes the stopgaps of an action (diagnosis/changes/stopgap.h), so that a rule reports them if they stay. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct plan;
struct stopgap_notes;
struct world_cluster;

/* Finds the stopgaps among the steps of a plan, from the cluster as it is before they run. The plan is borrowed. */
struct stopgap_notes *stopgap_notes_new(const struct plan *plan, const struct world_cluster *world);

/* Saves what a step has begun (engine/stored/stopgaps.h), since the process may be killed before the action ends. */
void stopgap_notes_step_done(struct stopgap_notes *notes, size_t step);

/* Notes that a step which removes a constraint was left out. */
void stopgap_notes_step_skipped(struct stopgap_notes *notes, size_t step);

/* Saves what remains after the first `steps_done` steps. `is_verified`: the action has had its result. */
void stopgap_notes_save(struct stopgap_notes *notes, size_t steps_done, bool is_verified);

void stopgap_notes_free(struct stopgap_notes *notes); /* NULL is fine */
