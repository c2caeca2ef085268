/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How strongly location constraints draw a resource to a node. */

#pragma once

#include <stddef.h>
#include <stdint.h>

struct cluster;

struct preference {
	int64_t score; /* the sum of the positive ones; negative scores are among the bans */
	const char *constraint; /* the id of the strongest, or NULL */
	const char
		*uncounted; /* the id of one whose score is unknown, or weakly negative; or NULL */
};

/* By the constraints on a resource and its parents, without those on the Promoted role. */
struct preference placement_preference(const struct cluster *cluster, size_t resource,
				       const char *node);

/* The id of a colocation that can draw an outermost resource to one of the nodes that it may run
 * on, or NULL. That is any but a mandatory one in which it is the dependent. */
const char *placement_find_influence(const struct cluster *cluster, size_t whole);
