/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Completes the steps of each problem: the remedy for its root cause, and what its rule has advised. Pure. */

#pragma once

#include <stddef.h>
#include <stdint.h>

struct arena;
struct path;
struct problem;
struct remedy_finder;

/* `problems` have their causes and severities; their steps go into `arena`. `scratch` must last until remedy_find_end(). */
struct remedy_finder *remedy_find_begin(struct problem *problems, size_t count,
					const struct path *path, int64_t now_ms,
					struct arena *arena, struct arena *scratch);

/* Sets the steps of one problem. Those of all but the first REMEDY_AT_ONCE problems of a
 * code are left to problem_with_steps(). */
#define REMEDY_AT_ONCE 16
void remedy_find_steps(struct remedy_finder *finder, size_t problem);

/* Gives a problem that the rules have not found here, such as a recorder's, a step that changes nothing. */
void remedy_find_fallback(struct remedy_finder *finder, struct problem *problem);

/* The problems have moved to their final array, which lives as long as the arena and the path. */
void remedy_find_end(struct remedy_finder *finder, struct problem *problems, size_t count);
