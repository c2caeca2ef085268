/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Whether a cluster is getting somewhere. Between two operations of a failover none may be visible, because Pacemaker does not record
 * notifications, and takes its time for the next transition. Only a state that a resource has not been in before counts, so a resource
 * that keeps failing and restarting makes no progress. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/map.h"
#include "model/cluster.h"

struct arena;

/* Zero-initialize. */
struct progress {
	struct arena *arena; /* of the keys */
	struct map states; /* the last look of a resource's first stay in a state */
	size_t looks;
};

/* The online node where a resource has an operation that has not ended, or NULL. */
const char *progress_busy_node(const struct cluster *cluster, const struct pcmk_resource *r);

/* Whether a resource is in a new state since the last look, or still in an operation that was new. */
bool progress_look(struct progress *progress, const struct cluster *cluster);

void progress_done(struct progress *progress);
