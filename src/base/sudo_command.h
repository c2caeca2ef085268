/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How holter's commands and scripts call sudo. Pure. */

#pragma once

#include <stdbool.h>

struct arena;

/* Even `sudo -n` can count toward a lockout. So where it would fail, these variables turn the calls
 * in a script into `false`: all of them, or those that need unrestricted rights. */
#define SUDO_ANY_VARIABLE  "HOLTER_SUDO"
#define SUDO_FULL_VARIABLE "HOLTER_FULL_SUDO"
#define SUDO_ANY           "${" SUDO_ANY_VARIABLE ":+false} sudo -n"
#define SUDO_FULL          "${" SUDO_FULL_VARIABLE ":+false} sudo -n"

/* sudo's own message. */
#define SUDO_NEEDS_PASSWORD "sudo: a password is required"

/* Whether the errors of `sudo -n` say so. */
bool sudo_command_needs_password(const char *errors);

/* The equivalent of "sudo PROGRAM..." or "sh -c 'sudo A && sudo B'" for a process that sudo has
 * already made root. It still obeys the user's rules, and runs to its end if `outlives`.
 * NULL if any part of the command is meant to run without sudo. */
const char *const *sudo_command_as_root(const char *const *argv, bool outlives,
					struct arena *arena);
