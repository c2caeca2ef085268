/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The examples in each subcommand's help, and the manual page that has the details. */

#pragma once

void help_print_examples(const char *subcommand);

/* The name of its page in section 1. */
const char *help_manual_of(const char *subcommand);
