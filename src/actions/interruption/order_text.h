/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Describes in a few lines in what order services stop and start. */

#pragma once

#include <stddef.h>

#include "actions/interruption/graph_run.h"

struct arena;
struct cluster;
struct used_services;
struct vec;

/* Events that begin at about the same time. */
struct order_line {
	int64_t at_ms; /* -1: depends on a guess */
	const char *text; /* "web and mail move from node1 to node2" */
};

#define ORDER_LINES_MAX 3

/* Adds at most ORDER_LINES_MAX lines (of struct order_line); the last one says how many events are left out. A stop
 * and a start that follows at once are a move. Strings are put into `arena`. */
void order_describe(const struct cluster *cluster, const struct used_services *services,
		    const struct run_transition *runs, size_t run_count, struct arena *arena,
		    struct vec *lines);
