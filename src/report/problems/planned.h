/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The line that tells other operators of a running action. Anyone who can write a note can claim an
 * action, and a real fault can begin during one. So it is only ever added to a status. */

#pragma once

#include <stdint.h>

struct arena;
struct world;
struct world_cluster;

/* The web page writes "Planned", like its other labels: there, capitals are the status. */
#define PLANNED_LABEL "PLANNED"

/* `PLANNED: oper is moving web to node2 (expected downtime about 12s): "new disk"`, or NULL if no
 * action is known to be running. `wc` may be NULL. */
const char *planned_line(const char *label, const struct world_cluster *wc, int64_t now_ms,
			 struct arena *arena);

/* The same for all clusters, in one line: "PLANNED in shop: … · PLANNED in mail: …" */
const char *planned_line_of_all(const char *label, const struct world *world, struct arena *arena);
