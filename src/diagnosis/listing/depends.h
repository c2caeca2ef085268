/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a resource depends on, and what depends on it, through orders, colocations and groups. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "model/placement/constraint_pair.h"

enum depends_direction { DEPENDS_ON, DEPENDS_NEEDED_BY };

/* A resource in a tree. Its children follow it with a greater depth. */
struct dependency {
	const struct cib_resource *resource;
	int depth; /* from 0 */
	bool is_last; /* of its siblings */
	bool is_cut; /* the tree is too deep to go on here */
	const struct cib_resource *group; /* that ties it to its parent in the tree, or NULL */
	const struct constraint_pair *pairs; /* that do */
	size_t pair_count;
};

#define DEPENDS_DEPTH_MAX 12

struct dependencies {
	const struct dependency *items;
	size_t count;
};

/* Each constraint pair is in the tree once, and a resource has children only in one place: so a
 * cycle ends, too. */
struct dependencies depends_tree(const struct cib *cib, const struct cib_resource *root,
				 enum depends_direction direction, struct arena *arena);
