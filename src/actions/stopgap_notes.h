/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Notes the servers that an action takes out of rotation because of a fault, so that a rule reports them if they stay out. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct plan;
struct stopgap_notes;
struct world_cluster;

/* Finds the stopgaps among the steps of a plan, from the cluster as it is before they run. The plan is borrowed. */
struct stopgap_notes *stopgap_notes_new(const struct plan *plan, const struct world_cluster *world);

/* Updates the cluster's file (stored/stopgaps.h) after the first `steps_done` steps. `is_verified`: the action has had its result. */
void stopgap_notes_save(const struct stopgap_notes *notes, const char *cluster, size_t steps_done,
			bool is_verified);

void stopgap_notes_free(struct stopgap_notes *notes); /* NULL is fine */
