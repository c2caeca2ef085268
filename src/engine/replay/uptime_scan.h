/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Diagnoses each moment of a saved history, for an availability record or an index, while a
 * timeline is made of it. */

#pragma once

#include <stdint.h>

#include "history/outages/availability.h"
#include "history/timeline/state_read.h"

struct cluster_settings;
struct saved_history;
struct transitions_writer;
struct uptime_scan;

/* Both times are included. All arguments are borrowed until the end. */
struct uptime_scan *uptime_scan_begin(const struct saved_history *saved,
				      const struct cluster_settings *cluster, int64_t from_ms,
				      int64_t to_ms, struct availability *availability);

/* Lets the scan follow a time line, which reads the states for both. Without it the scan reads them itself at the end. */
struct state_watcher uptime_scan_watcher(struct uptime_scan *scan);

/* Ends the scan at `to_ms`, which is not before the one that it began with. Returns when the report
 * begins: not before the saved history does. */
int64_t uptime_scan_end(struct uptime_scan *scan, int64_t to_ms);

/* A scan for the index. It has no end, and needs a timeline to drive it. */
struct uptime_scan *uptime_scan_begin_index(const struct saved_history *saved,
					    const struct cluster_settings *cluster, int64_t from_ms,
					    struct transitions_writer *writer);
void uptime_scan_free(struct uptime_scan *scan); /* NULL is fine */

/* Makes this the next moment, with a whole sample. All earlier ones must have been read. */
void uptime_scan_begin_period(struct uptime_scan *scan, int64_t from_ms);

/* The cluster at the last moment, or NULL. */
const struct cluster *uptime_scan_cluster(const struct uptime_scan *scan);

/* Adds the times in which a source was not responding, as uptime_scan_end() does. */
void uptime_scan_note_silences(const struct saved_history *saved, int64_t from_ms, int64_t to_ms,
			       struct availability *availability);
