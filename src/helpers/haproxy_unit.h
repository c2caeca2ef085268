/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What systemd reports about the units that start HAProxy: with which files, and why one failed. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/vec.h"
#include "model/statement.h"

struct arena;

struct haproxy_unit {
	const char *name; /* without ".service" */
	struct names files; /* none: it starts a container */
	struct names environment; /* NAME=VALUE */
	int64_t pid; /* of its main process; 0: none */
	int64_t changed_ms; /* of its state, monotonic; 0: not since it was loaded */
	bool is_enabled;
	bool is_root; /* it has no other User= */
	bool has_failed;
	bool lacks_reload;
	int64_t signal; /* that ended its main process; 0: none did */
};

/* Appends the units, as struct haproxy_unit: first the one that was most recently in use. Those
 * that are not loaded take a query that shows their names (helpers/unit_show.h). */
void haproxy_unit_list(bool only_loaded, struct arena *arena, struct vec *out);

/* HAProxy's first alert when the unit failed, or else the signal that killed it; or NULL. */
const char *haproxy_unit_read_failure(const struct haproxy_unit *unit, struct arena *arena);
