/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The functions behind placement_judge(): each decides whether one reason holds for a resource and a node. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "model/cluster.h"
#include "model/names.h"
#include "model/placement/list.h"

struct placement_verdict;

struct question {
	const struct cluster *cluster;
	size_t whole; /* the resource in question, index into cluster.resources */
	size_t leaf; /* the leaf of it to judge, or itself */
	const struct cluster_node *node; /* `pcmk` is set */
	bool promoted; /* whether it may be promoted, not only run */
};

/* Walks the lists that a map has for a resource and its parents: if `*next` is 0, moves `*up` to the next resource that has one, and sets
 * `*next` to its first item, plus 1. False: there are no more items. */
static inline bool placement_find_list(const struct cluster *cluster, const struct map *lists,
				       int32_t *up, uint32_t *next)
{
	const struct pcmk_resource *all = cluster->pacemaker->resources;
	while (*next == 0 && *up >= 0 && lists->used > 0) {
		size_t first = name_find_instance(lists, all[*up].id);
		*next = first == MAP_NONE ? 0 : (uint32_t)first + 1;
		*up = all[*up].parent;
	}
	return *next != 0;
}

/* Whether a resource has this role on a node. PCMK_ROLE_STARTED stands for any in which it runs. */
bool placement_has_role(const struct cluster *cluster, size_t i, const char *node,
			enum pcmk_role role);

/* clone-min: how many instances must run before what is ordered after the clone starts; or 0. */
int64_t placement_clone_min(const struct cluster *cluster, size_t i);

/* The next hard constraint of a resource or its parents, as placement_next_claim(). */
const struct hard_constraint *placement_next_hard_constraint(const struct cluster *cluster,
							     int32_t *up, uint32_t *next);

/* Each sets only the details of its reason in `verdict`, and may rely on what the reasons before it have ruled out. */
#define X(reason, find, ...) bool find(const struct question *q, struct placement_verdict *verdict);
PLACEMENT_REASONS(X)
#undef X
