/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Whether a server has a connection of its own to another host, as each Redis replica has to its
 * master. It reads only the kernel's tables. */

#pragma once

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

struct arena;

/* The last search for one process. Zero-initialize it. */
struct upstream {
	int64_t fd; /* of the connection */
	int64_t inode; /* 0: there was none */
	bool is_missing;
	int64_t since_ms; /* monotonic: when it was first missing */
	int64_t due_ms;
};

/* False also if that is unknown: without root, or in another network namespace. On a busy host, it
 * searches less often, unless the connection has just closed. */
bool upstream_is_missing(struct upstream *last, pid_t pid, struct arena *arena);
