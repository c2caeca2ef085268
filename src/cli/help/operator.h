/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The help of one operator command. Its examples are made from the kinds of its arguments, so a new command needs none of its own. */

#pragma once

struct command;

/* `name`, `usage` and `summary` are those of the command, or of the alias by which it was called. */
void help_print_operator(const struct command *command, const char *name, const char *usage,
			 const char *summary);
