/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The latest search for HAProxy's and keepalived's processes, which all parts of the network
 * document share. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "helpers/proc/daemons.h"
#include "model/network/facts.h"

/* The kernel has the start of a process in ticks. */
#define HOST_SCAN_START_TICK_MS 20

struct host_scan {
	int argc; /* of this program */
	char **argv;
	int64_t begun_ms; /* monotonic: when it started */
	struct arena *arena; /* freed by the next search */
	struct daemons daemons;
	bool sees_processes;
	int64_t searched_ms; /* monotonic */
};

/* Searches again if the last search is this old, or a process has exited. True if it did. */
bool host_scan_refresh(struct host_scan *scan, int64_t max_age_ms);

/* The state of a daemon; `pid` is 0 if the search did not find it. */
enum network_process host_scan_process(const struct host_scan *scan, pid_t pid,
				       struct arena *arena);

/* See as_root(). */
void host_scan_as_root(const struct host_scan *scan);
