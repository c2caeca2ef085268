/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Notices a full or read-only file system under the files that a daemon has open for writing, or
 * under a database's data directory. It holds no file open, and touches no remote file system. */

#pragma once

#include <stdint.h>

#include "base/vec.h"
#include "model/network/facts.h"

struct datastore_watch;

/* Zero-initialize it. */
struct disk_watch {
	struct vec writers;
	int64_t due_ms; /* monotonic */
};

/* Checks these processes (int64_t; 0 is skipped) if that is due. */
void disk_watch_refresh(struct disk_watch *watch, const struct vec *pids,
			const struct datastore_watch *datastores);

/* Sets the daemon's `unwritable` members, which are valid until the next refresh. */
void disk_watch_report(const struct disk_watch *watch, int64_t pid, struct network_daemon *daemon);

/* Whether a process has too many connections or files to examine them all. */
bool disk_watch_is_partial(const struct disk_watch *watch, int64_t pid);
