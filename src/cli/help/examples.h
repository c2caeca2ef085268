/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The examples and common options in each subcommand's help, and the manual page that has the details. */

#pragma once

void help_print_examples(const char *subcommand);

/* The names of the options that its help begins with, separated by "|". */
const char *help_common_options_of(const char *subcommand);

/* The name of its page in section 1. */
const char *help_manual_of(const char *subcommand);
