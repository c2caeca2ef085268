/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The options in a command's help: the common ones, its other own ones, then those that it shares
 * with most commands. */

#pragma once

#include "config/option.h"

enum help_group {
	HELP_COMMON = 0,
	HELP_OWN,
	HELP_CLUSTER, /* they select the cluster and its sources */
	HELP_GENERAL,
};

void help_print_option(enum option_id id);

enum help_group help_group_of(const char *subcommand, enum option_id id);

/* Prints the heading and the options of one group for a subcommand, given by its name and its FOR_
 * bit; nothing if it has none. */
void help_print_options(const char *subcommand, unsigned command, enum help_group group);
