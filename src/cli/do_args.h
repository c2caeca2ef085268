/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What `holter do` takes beyond the table of commands: the names that pcs and crmsh use, and several resources at once. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "actions/commands/alias.h"
#include "actions/commands/command.h"

struct do_args {
	const struct alias *alias; /* NULL: the command has its own name */
	struct command_input input;
};

/* Finds the command for a name or alias. False with `err`. */
bool do_args_find(const char *name, struct do_args *out, struct error *err);

/* Reads the command's arguments, which stay borrowed. False with `err`. */
bool do_args_read(struct do_args *args, const char *const *arguments, size_t count,
		  struct error *err);

/* Decides what only the cluster shows: whether the last word of "cleanup web mail" is a node or one more resource, and whether a resource
 * can be promoted. False with `err`. */
bool do_args_resolve(struct do_args *args, const struct cluster *cluster, struct error *err);

/* Prints the commands and aliases for --help. */
void do_args_help(void);

/* Prints the help of one command or alias. False, with nothing printed, if there is none of this name. */
bool do_args_help_of(const char *name);
