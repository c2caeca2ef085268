/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter fix`: leads through the steps of the current problems. It reads the cluster again after each step, and carries out actions
 * as `holter do` does. */

#pragma once

struct inputs;
struct settings;

/* Exit status: 0 no problem is left, or previewed; 1 wrong usage, or not confirmed; 2 a step failed; 3 all steps were taken, and a
 * problem remains; 4 an operator is needed; 128 + the signal that ended it. */
int fix_main(const struct settings *settings);

/* The same with an argument, which is a problem's code or a file. */
int fix_with_argument(const struct settings *settings, struct inputs *inputs);
