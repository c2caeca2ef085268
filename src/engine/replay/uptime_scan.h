/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Scans a past and adds up for how long each thing was up, while a time line is made of the same past. */

#pragma once

#include <stdint.h>

#include "history/outages/account.h"
#include "history/timeline/state_read.h"

struct cluster_settings;
struct past;
struct uptime_scan;

/* Both times are included. All arguments are borrowed until the end. */
struct uptime_scan *uptime_scan_begin(const struct past *past,
				      const struct cluster_settings *cluster, int64_t from_ms,
				      int64_t to_ms, struct account *account);

/* Lets the scan follow a time line, which reads the states for both. Without it the scan reads them itself at the end. */
struct state_watcher uptime_scan_watcher(struct uptime_scan *scan);

/* Ends the scan at `to_ms`, which is not before the one that it began with. Returns when the report begins: not before the past does. */
int64_t uptime_scan_end(struct uptime_scan *scan, int64_t to_ms);
