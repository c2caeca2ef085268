/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Chooses the one name that a node has in a picture: the shortest that tells it from the others. It
 * loses its domain, and the words that all members begin with: "lb02" for
 * "ams-ops-lb02.dc1.example.com". */

#pragma once

#include "base/short_names.h"
#include "base/vec.h"
#include "model/world.h"

/* Shows the names for a picture of these clusters, until short_names_end(). */
void node_names_begin(const struct world_cluster *clusters, size_t count);

/* Keeps the names from frame to frame. Zero-initialize. */
struct node_names_cache {
	struct short_names *names;
	struct vec origins; /* what they were chosen from, for each cluster */
};

/* Like node_names_begin(), but chooses the names only if a cluster has new data or problems. The
 * cache must not be in use by an outer picture. */
void node_names_begin_cached(struct node_names_cache *cache, const struct world_cluster *clusters,
			     size_t count);
void node_names_cache_done(struct node_names_cache *cache);
