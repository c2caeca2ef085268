/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Groups of clusters, by the label that world.group_by names: how many clusters of each site are well. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "model/severity.h"
#include "model/world.h"

struct arena;

struct cluster_group {
	const char *name; /* "berlin"; without the label "others", or "all clusters" */
	size_t count;
	size_t wrong; /* with a problem, or in an unknown state */
	size_t unread; /* that have not answered yet */
	enum mark mark; /* of the worst cluster */
	size_t worst; /* index of that cluster */
	bool is_down; /* a named group with so many wrong clusters that it counts as down */
};

struct cluster_groups {
	struct cluster_group *items; /* sorted by name */
	size_t count;
	size_t *of; /* by cluster: the index of its group */
};

/* `marks`: the state of each cluster. */
struct cluster_groups groups_find(const struct world *world, const enum mark *marks,
				  struct arena *arena);

/* Whether any cluster has the label. If none has, all are one group. */
bool groups_are_named(const struct world *world);

/* "120 OK", "118 of 120 OK", "none of 120 OK", "80 of 120 OK, 40 not read yet" */
const char *groups_text(const struct cluster_group *group, struct arena *arena);
