/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* For checks of many clusters: one sentence reports a site if most of its clusters are not OK. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "model/severity.h"

struct arena;
struct world;

struct check_groups {
	const char **sentences; /* one per reported site */
	size_t count;
	bool *in_sentence; /* by cluster index: a sentence covers it */
	size_t cluster_count; /* number of covered clusters */
};

/* `marks`: the state of each cluster. */
struct check_groups check_groups_find(const struct world *world, const enum mark *marks,
				      struct arena *arena);
