/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds a daemon's processes, and the traits that the kernel has of them. Reads only /proc, /sys
 * and the user table. */

#pragma once

#include "helpers/trait_target.h"

/* Sets `processes`, `pid` and `users` of each struct trait_target, and adds to its traits. */
void trait_processes_examine(const struct vec *targets, struct arena *arena);
