/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* When a unit or container was stopped on request. Crashes and restarts do not count. If that recurs, a timer, a configuration
 * management tool or an operator is at work, and starting it again cannot help. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct arena;

#define STOPS_KEPT 3

/* How far back stops are looked for: three runs of an hourly job. */
#define STOPS_WINDOW_MS INT64_C(10800000)

/* Zero-initialize it. */
struct stops {
	int64_t at_ms[STOPS_KEPT]; /* by the node's wall clock, the newest first */
	size_t count;
};

/* Adds a stop that is newer than the others. */
void stops_add(struct stops *stops, int64_t at_ms);

/* Reads the output of `journalctl --output=short-unix`, which has a line for each stop. */
struct stops stops_read_journal(const char *text);

/* Whether the stops came in quick succession or on a schedule, and the next one is not overdue. */
bool stops_recur(const struct stops *stops, int64_t now_ms);

/* "about every 30m", for stops that recur. */
const char *stops_pace_text(const struct stops *stops, struct arena *arena);
