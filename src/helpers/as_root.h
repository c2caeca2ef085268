/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Gives a helper the rights that its user lacks. */

#pragma once

#include <stdbool.h>

/* Where root finds programs that a user has started by sudo: the user's PATH could lead elsewhere. */
#define AS_ROOT_PATH "/usr/sbin:/usr/bin:/sbin:/bin"

/* With this as its only argument, the program of a role does nothing and succeeds. */
#define AS_ROOT_PROBE "--probe"

/* Continues as root with the same arguments, if a rule of sudo allows exactly this call without a password. Returns if none
 * does, or if this is root already. Tries it only once: sudo logs each question.
 * A worker exits if its only rule would leave a daemon's name in sudo's arguments, so that holter
 * falls back to single queries. */
void as_root(int argc, char **argv);

/* Runs a command (NULL-terminated, its program without a directory) through the program of a role, in place of this one. Returns
 * if the user has no role that allows it without a password. */
void as_root_run(const char *const *words);

/* Runs a program as root if a sudo rule names it, and exits with its status. Returns if there is no such rule, or on status 1,
 * which is also sudo's refusal: the caller must be able to continue even if the program has run. */
void as_root_by_own_rule(const char *program, const char *const *arguments);

/* Whether the user who started this program is root without sudo. */
bool as_root_is_login(void);

/* Whether the sudo that started this program has these words in its command line, unsplit. */
bool as_root_shows(const char *words);

/* Whether the last attempt failed because sudoers has requiretty. */
bool as_root_needs_tty(void);

/* For a helper that runs programs: under sudo's noexec, they would all seem to deny access. */
void as_root_exit_if_noexec(void);

/* Removes the directories that have this program under the name "sudo" from the PATH, which then
 * leads to sudo itself. */
void as_root_leave_path(void);
