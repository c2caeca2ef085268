/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The fencing levels that apply to a node. The levels of one target form a topology, and the fencer
 * uses only one: that of the node's name, or else the first match in its hash table, whose order
 * the CIB does not show. Source: find_topology_for_host() in Pacemaker's fenced_remote.c. Pure. */

#pragma once

#include <stdbool.h>

#include "base/vec.h"

struct cib;
struct cib_level;

struct topology_level {
	const struct cib_level *level;
	bool is_match; /* false: its target could not be evaluated */
	bool is_last; /* of its topology */
};

/* Returns a struct topology_level for each level of the topologies that the fencer may pick, sorted
 * by topology and index. Free it with vec_done(). */
struct vec topology_find_levels(const struct cib *cib, const char *node);
