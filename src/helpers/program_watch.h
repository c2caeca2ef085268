/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Notices that a server program of a resource agent (model/profile.h) has no process on this host.
 * Pacemaker finds out only at its next monitor. */

#pragma once

#include <stdint.h>

#include "base/vec.h"

struct arena;
struct network_facts;

/* Zero-initialize it. It lives until the process exits. */
struct program_watch {
	struct vec items;
	int64_t searched_ms; /* monotonic, as are the next */
	int64_t changed_ms;
	int64_t idle_until_ms; /* on a host where Pacemaker was never seen */
};

/* Sets `absences`, which needs root and a running Pacemaker. */
void program_watch_report(struct program_watch *watch, struct arena *arena,
			  struct network_facts *facts);
