/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Examines the processes of a unit for evidence that the unit is the server on a port. It is if its main process has the
 * listening socket, or if the unit exists only to run the program that has it. */

#pragma once

#include <stdint.h>

#include "model/units/shared_unit.h"

struct arena;

/* `pids`: the processes of the socket's control group, one on each line; the text is cut. `inode`: of the listening socket, or NULL.
 * `main_pid`: 0 if unknown. Returns SHARED_UNIT_NONE if the unit is the server, or has no process to examine. */
enum shared_unit unit_processes_judge(const char *unit, int64_t main_pid, char *pids,
				      const char *inode, struct arena *arena);

/* The main process of a unit; 0: it has none. */
int64_t unit_processes_main(const char *unit, struct arena *arena);

/* The configuration file in the arguments of a unit that is a failover manager; NULL: unknown. */
const char *unit_processes_find_config(const char *unit, struct arena *arena);
