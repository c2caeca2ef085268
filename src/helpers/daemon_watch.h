/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps the list of this host's daemons (network_facts.daemons). A search runs several programs, so
 * a tick only checks that the listening sockets and their processes are still the same. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/vec.h"
#include "model/network/facts.h"

struct arena;
struct disk_watch;

/* Zero-initialize it. */
struct daemon_watch {
	struct arena *arena;
	struct vec daemons; /* struct network_daemon; the running ones first */
	struct vec pids; /* int64_t: of each running one, or 0 */
	size_t remembered; /* how many of `daemons` were recalled or seen running */
	uint64_t stamp; /* of the sockets and keepalived at the last search */
	uint64_t stopped_stamp; /* stopped_daemons_stamp() at that time */
	int64_t searched_ms; /* monotonic */
	bool is_late; /* the last search ran out of time */
	bool is_complete;
	int64_t due_ms; /* of the next routine search, monotonic; 0: there was none yet */
	int64_t pause_ms;
	int64_t paid_ms; /* monotonic: when the searches so far are within their share of the CPU */
};

/* Adds a daemon of an earlier run, from facts_append_recall(). Skips an invalid one. */
void daemon_watch_recall(struct daemon_watch *watch, const char *text);

/* Searches if that is due. `keepalived`: its processes, as struct daemon_process. Returns whether
 * it did so because of a change. */
bool daemon_watch_refresh(struct daemon_watch *watch, const struct vec *keepalived);

/* The first daemon with this program that has not been removed, or NULL. */
const struct network_daemon *daemon_watch_find(const struct daemon_watch *watch,
					       const char *program);

/* The facts are valid until the next refresh. */
void daemon_watch_report(const struct daemon_watch *watch, const struct disk_watch *disks,
			 struct arena *arena, struct network_facts *facts);
