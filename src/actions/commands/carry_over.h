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

/* Adds the steps for the process that will start behind `to`. False if it would refuse them. */
bool carry_over_add(const struct cluster *cluster, struct plan *plan,
		    const struct snapshot_source *from, const struct snapshot_source *to);

/* Whether an HAProxy has any such setting now. */
bool carry_over_is_needed(const struct cluster *cluster, const char *instance);

/* What happens without those steps, or NULL if the plan leaves no server out of rotation. */
const char *carry_over_describe_loss(const struct cluster *cluster, const struct plan *plan,
				     const char *instance, struct arena *arena);

/* The same for the weights, or NULL if none was set. */
const char *carry_over_describe_weights(const struct cluster *cluster, const char *instance,
					struct arena *arena);

/* Gives such a step the names that the new process uses. Returns why it does not apply, or NULL. */
const char *carry_over_aim(const struct cluster *cluster, struct step *step, struct arena *arena);
