/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The options in a command's help: its own first, then those that it shares with most commands. */

#pragma once

#include "config/option.h"

enum help_group {
	HELP_OWN = 0,
	HELP_CLUSTER, /* they select the cluster and its sources */
	HELP_GENERAL,
};

void help_print_option(enum option_id id);

enum help_group help_group_of(enum option_id id);

/* Prints the heading and the options of one group for a subcommand (a FOR_ bit); nothing if it has none. */
void help_print_options(unsigned command, enum help_group group);
