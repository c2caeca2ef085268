/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the output of `sudo -l`, from sudo 1.9 or sudo-rs. For a single command, sudo reports
 * whether a rule matches, but not whether it needs a password. Pure. */

#pragma once

#include <stdbool.h>

enum sudo_grant {
	SUDO_GRANT_NONE = 0,
	SUDO_GRANT_PASSWORD, /* with any arguments, but never without a password */
	SUDO_GRANT_MAY_WAIVE, /* some call may work without one */
};

/* How the user may run a program as root. `list` is one that sudo gave without a password. */
enum sudo_grant sudo_list_judge(const char *list, const char *program);

/* Whether a rule may allow any program, with or without a password. */
bool sudo_list_grants_all(const char *list);

/* Whether a rule has a negated path or regular expression. */
bool sudo_list_denies_any(const char *list);
