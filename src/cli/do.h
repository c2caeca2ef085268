/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The subcommands do and job, for the table in main.c. */

#pragma once

#include <stdbool.h>

struct remedy_step;
struct settings;

/* holter do COMMAND [ARG]...: reads the cluster, then plans, previews, confirms, runs and verifies one operator command. Exit
 * status: 0 done and verified, or previewed; 1 wrong usage, or refused; 2 the tool failed; 3 done, but with another outcome
 * than expected; 128 + the signal that ended it. */
int do_run(const struct settings *settings);

/* The same for a step of a remedy, to which --yes applies only if its preview is harmless (cli/fix_guard.h). */
int do_run_unattended(const struct settings *settings, const struct remedy_step *step);

/* Prints the commands, for --help. */
void do_help(void);

/* holter job: guides a person through work of many steps, and checks whether a node may leave the cluster now. Exit status: 0
 * done, previewed, listed, or yes; 1 refused, stopped, or no; 2 wrong usage, or unknown; 128 + the signal that ended it. */
int job_main(const struct settings *settings);

/* Prints the jobs, for --help. */
void job_help(void);

/* `holter undo`: the same for the undo of the newest action in this user's journal that has one. */
int do_undo(const struct settings *settings);
