/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The commands of the user's configuration, which are previewed, confirmed and run like all others. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "model/subject.h"

struct console_actions;
struct key;
struct own_command;
struct world;

/* Returns the command of this key, or NULL. */
const struct own_command *user_command_find(const struct own_command *commands, size_t count,
					    const struct key *key);

/* Whether the command can run for these entities now. */
bool user_command_is_possible(const struct console_actions *act, const struct world *world,
			      const struct own_command *command, const struct subject *subjects,
			      size_t count);

/* Shows the plan, which runs the command for each of the entities, or reports why it cannot run. */
void user_command_begin(struct console_actions *act, const struct world *world,
			const struct own_command *command, const struct subject *subjects,
			size_t count);
