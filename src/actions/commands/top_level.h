/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Changes settings of a whole (a group, clone or bundle) and of its members. A member's own value overrides that of
 * the whole, so each value that is in the way is changed, and restored, by a step of its own. For src/actions/commands only. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "actions/commands/command.h"
#include "actions/commands/plan.h"

/* Whether any part of resource `id` is meant to run now. */
bool top_level_can_stop(const struct cluster *cluster, const char *id);

/* Adds the steps that stop all of `id`. Returns how many. */
size_t top_level_stop(const struct command_input *input, struct plan *plan, const char *id);

/* Adds the steps that let `id` run. Other members with a target role of their own stay stopped, with a note. */
void top_level_start(const struct command_input *input, struct plan *plan, const char *id);

/* Adds the steps that make all of `id` managed, or unmanaged. */
void top_level_manage(const struct command_input *input, struct plan *plan, const char *id,
		      bool managed);

/* Whether a setting makes a part of `id` unmanaged. */
bool top_level_is_set_unmanaged(const struct cluster *cluster, const char *id);

/* Adds steps that undo the `count` steps from `first` on, newest first. */
void top_level_undo_settings(struct plan *plan, size_t first, size_t count, const char *id);

/* Puts a configured resource in maintenance or takes it out, also the members that have a value of their own. */
void top_level_maintain(const struct command_input *input, struct plan *plan, const char *id,
			bool on);
