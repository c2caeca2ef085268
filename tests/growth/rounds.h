/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Stands in for the commands that run until they are stopped, whose cost depends on the number of polls and frames. Each does one
 * round of its work without a terminal, a port or a timer, and prints the result. */

#pragma once

/* Selects the round of `command`, if it has one. Returns the command to run in its place, which takes the same sources. */
char *rounds_select(char *command);
