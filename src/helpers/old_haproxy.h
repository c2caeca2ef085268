/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Counts the connections of the HAProxy processes that a reload has replaced. They finish their
 * sessions, but no stats socket leads to them anymore. */

#pragma once

#include "base/vec.h"
#include "model/network/facts.h"

/* Zero-initialize it. */
struct old_haproxy {
	struct arena *arena; /* of `found` */
	struct network_old found;
	int64_t newest; /* the PID of the current process; 0: none */
	int64_t due_ms; /* of the next count, monotonic */
	int64_t pause_ms;
	bool needs_root; /* to see their open files */
};

/* Updates `found` if that is due. `processes` has struct daemon_process, the oldest first; ours
 * have `file` as their first configuration file, and none does if it is NULL.
 * Without an old process, this reads nothing until there is a new one. */
void old_haproxy_refresh(struct old_haproxy *old, const struct vec *processes, const char *file);
