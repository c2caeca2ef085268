/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A drain belongs to its server, so it follows HAProxy when Pacemaker moves or restarts that. Only
 * a preview knows where HAProxy starts, so these steps join a plan afterward. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct cluster;
struct names;
struct plan;
struct preview;

struct successor_steps {
	size_t first;
	size_t count;
	bool loses_drains; /* or weights: the preview warns of some that no step keeps */
};

/* Adds the steps to the plan. If an HAProxy is out of reach, adds a warning to the preview.
 * A successor is taken to have the socket level of the HAProxy that it replaces. */
struct successor_steps successors_add(struct plan *plan, struct preview *preview,
				      const struct cluster *cluster,
				      const struct names *below_admin);

/* Takes them out again, so that the plan can be compared with a new one, or previewed again. */
void successors_remove(struct plan *plan, struct successor_steps *added);
