/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Scans a saved history from change to change, as the console would have seen it: finds the worst
 * severity of each moment, the events, and a history for the rules. Works in slices, so that keys
 * need not wait. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/vec.h"
#include "config/cluster.h"
#include "diagnosis/rules/problems.h"
#include "history/archives/saved_history.h"
#include "model/world.h"

struct events;
struct history;
struct scan;

/* Documents within this time are one moment: sources are read one after the other. */
#define SCAN_MOMENT_MS 500

/* The rules hold back for this long what may be a moment of a change. */
#define SCAN_SETTLE_MS (problem_limits_default.stopped_ms)

/* Scans from the state at `from_ms` to the last moment before `to_ms`. All arguments are borrowed. */
struct scan *scan_new(const struct saved_history *saved, const struct cluster_settings *cluster,
		      int64_t from_ms, int64_t to_ms);
void scan_free(struct scan *scan); /* or NULL */

/* Goes on with the state at `at_ms`, unless the scan is past it. */
void scan_skip_to(struct scan *scan, int64_t at_ms);

/* Works for about `budget_us` microseconds (at least a piece). True: more to do. */
bool scan_step(struct scan *scan, int64_t budget_us);

/* The moments found so far, by time. Valid until the next step. */
const struct world_moment *scan_moments(const struct scan *scan, size_t *count);

const struct events *scan_events(const struct scan *scan);

/* Hands the history over to the caller. The scan can only be freed after that. */
struct history *scan_take_history(struct scan *scan);

/* The moments of a saved history at which something can have changed: a source reports something,
 * falls silent or answers again. */

/* Finds those from `from_ms` on and before `to_ms`, as int64_t, sorted and unique. The caller has vec_done(). */
struct vec scan_moments_find(const struct saved_history *saved, int64_t from_ms, int64_t to_ms);
