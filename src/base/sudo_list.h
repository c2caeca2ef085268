/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the output of `sudo -l`. For a single command, sudo reports whether a rule matches, but not
 * whether it needs a password. Pure. */

#pragma once

#include <stdbool.h>

/* False if each rule that could match the program needs a password. */
bool sudo_list_may_waive_password(const char *list, const char *program);

/* Whether a rule has the command ALL, with or without a password. */
bool sudo_list_grants_all(const char *list);

/* Whether a rule has a negated path or regular expression. */
bool sudo_list_denies_any(const char *list);
