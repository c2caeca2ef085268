/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds clocks of nodes that were wrong, to correct their times. An operation cannot be later than the CIB that contains it, and corosync
 * forms a membership on all of its nodes at once. Pure. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/vec.h"

struct arena;

/* Zero-initialise. */
struct clocks {
	struct vec samples; /* struct clock_sample */
	struct vec marks; /* struct clock_mark */
};

void clocks_done(struct clocks *clocks);

/* Notes an action of a node at `at_ms` by its own clock that happened between `from_ms` (INT64_MIN: no limit) and `to_ms` by
 * the cluster's. Nodes are compared by their pointers. */
void clocks_add_sample(struct clocks *clocks, const char *node, int64_t at_ms, int64_t from_ms,
		       int64_t to_ms);

/* Notes the time of an event that happened on several nodes at once, by the clock of one of them. */
void clocks_add_mark(struct clocks *clocks, const char *what, const char *node, int64_t at_ms);

/* Compares the noted times. False if all clocks were right. */
bool clocks_settle(struct clocks *clocks);

/* After clocks_settle(): by how much the clock of a node (or NULL) was ahead at a time by that clock; below 0: behind. */
int64_t clocks_off_ms(const struct clocks *clocks, const char *node, int64_t at_ms);

/* Adds a sentence (const char *) for each clock that was wrong. */
void clocks_list_wrong(const struct clocks *clocks, struct arena *arena, struct vec *sentences);
