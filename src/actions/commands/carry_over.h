/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Gives a new HAProxy process the drains, maintenance and weights that were set at run time in the
 * one that it replaces. */

#pragma once

#include "actions/commands/command.h"
#include "actions/commands/plan.h"

/* Adds the steps, after those that start the new process. If its socket refuses changes, warns of
 * what is lost instead. */
void carry_over_plan(const struct command_input *input, struct plan *plan,
		     const struct snapshot_source *haproxy);

/* Only warns, for a process that may not come back on its host. */
void carry_over_warn(const struct cluster *cluster, struct plan *plan, const char *instance);

/* Why such a step no longer applies to the new process, or NULL. */
const char *carry_over_find_obstacle(const struct cluster *cluster, const struct step *step);
