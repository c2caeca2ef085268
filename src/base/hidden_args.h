/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps daemons' names and files out of the process list. Health checks and resource agents search
 * it: "pgrep haproxy" must not find holter, or keepalived keeps the VIP on a host whose HAProxy is
 * dead. Any word can be the one that a site searches for, so nothing here has a list of names. */

#pragma once

#include <stdbool.h>

struct arena;
struct bytes;

/* Erases the arguments of main() from argv[first] on. Returns a copy of all that lives until the
 * process exits. Call it once. */
char **hidden_args_erase(char **argv, int first);

/* sudo, ssh and login shells show their arguments for as long as their command runs. A split word
 * has at most two letters or digits in a row. It matches no search, but stays legible in a log. */

/* Returns "--split" and the split arguments, such as "ha_pr_ox_y". Both lists end with NULL. */
const char *const *hidden_args_split(const char *const *arguments, struct arena *arena);

/* Undoes that in place, if the arguments after argv[0] are split. Returns the new argc. */
int hidden_args_join(int argc, char **argv);

/* Appends a blank and a split word that sh, csh and fish join themselves: ha""pr""ox""y. */
void hidden_args_append_word(struct bytes *line, const char *word);

/* Whether a word is one of holter's own directories or names, and has no daemon's. */
bool hidden_args_is_neutral(const char *word);

/* A pattern that matches only this unit, or the same ones as this pattern: "ha[p]ro[x]y.service". */
const char *hidden_args_match_unit(const char *unit, struct arena *arena);

/* The same as an option of journalctl, which fails if its journal has none of the units. */
const char *hidden_args_select_unit(const char *unit, struct arena *arena);

/* A unit's object path on D-Bus, with every character escaped. */
const char *hidden_args_locate_unit(const char *unit, struct arena *arena);

/* Whether a command is "sh -c SCRIPT...". */
bool hidden_args_is_script(const char *const *argv);

/* Goes in front of such a command, or of "timeout 5 sh -c SCRIPT...". It moves the script and its
 * arguments into the environment, and then replaces itself with the command. Ends with NULL. */
extern const char *const hidden_args_wrapper[];

/* Returns the command behind that wrapper if it is a script, and otherwise as it is. */
const char *const *hidden_args_wrap(const char *const *argv, struct arena *arena);

/* Returns "sh -c SCRIPT NAME ARGUMENT..." in split words, because ssh shows it in spite of the wrapper. */
const char *const *hidden_args_split_script(const char *const *argv, struct arena *arena);

/* Defines "with FILE COMMAND...", which runs the command with the file as its input. If it cannot
 * open the file, it fails with a message like cat's. One line, for csh. */
#define HIDDEN_ARGS_WITH_SHELL \
	"with() { [ -r \"$1\" ] && { (shift; exec \"$@\") <\"$1\"; return; }; " \
	"e=$( (exec <\"$1\") 2>&1); " \
	"printf '%s: %s: %s\\n' \"$2\" \"$1\" \"${e##*: }\" >&2; return 1; }; "

/* The argv[0] of a daemon that is run only to check a file. */
#define HIDDEN_ARGS_CHECK_NAME "holter-check"

/* Returns the path of a copy of a program in memory, for a process that is about to run it. A new
 * name would not do, because pidof also compares /proc/PID/exe. Returns `path` on failure. A policy
 * can forbid running the copy. */
const char *hidden_args_copy_program(const char *path, struct arena *arena);
