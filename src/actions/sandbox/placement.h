/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tracks where the instances of resources run in a preview. Pure; for src/actions/sandbox only. */

#pragma once

#include <stdbool.h>

#include "actions/commands/condition.h"
#include "base/map.h"
#include "base/vec.h"

struct arena;
struct cluster;
struct simulated;

/* An instance of a resource on a node. */
struct placed_instance {
	const char *id; /* without instance number */
	const char *node;
	bool promoted;
};

struct placement {
	struct arena *arena;
	struct vec instances; /* of struct placement_entry */
	struct map latest; /* ids to their last entry */
	struct map guests; /* of bundles, to their index in `containers` */
	struct vec containers; /* const char *: ids */
};

/* Begins with the cluster's current places; all strings are copied. */
void placement_init(struct placement *placement, struct arena *arena,
		    const struct cluster *cluster);
void placement_done(struct placement *placement);

/* Appends the current places to `instances`. */
void placement_copy(const struct placement *placement, struct vec *instances);

/* Removes all instances from a node. */
void placement_clear(struct placement *placement, const char *node);

/* Adds the stopped instances, as places without a node. */
void placement_add_stopped(const struct placement *placement, const struct cluster *cluster,
			   struct vec *instances);

/* Applies the scheduler's actions. */
void placement_apply(struct placement *placement, const struct simulated *simulated);

/* bundle_host() at this point of the preview. `node` may be NULL. */
const char *placement_host(const struct placement *placement, const char *node);

/* Returns the places of a resource as a condition, with hosts for the guests of bundles. */
struct condition placement_condition(const struct placement *placement, const char *resource);
