/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The recordings of consoles (engine/watched.h). They are in the user's state directory, apart
 * from those of `holter record`. */

#pragma once

#include "base/clock.h"
#include "engine/stored/owners.h"

/* For each cluster. */
#define WATCHED_FILES_BYTES  ((uint64_t)32 * 1000 * 1000)
#define WATCHED_FILES_AGE_MS (7 * CLOCK_DAY_MS)

/* Its directory is NULL if there is no place for state. */
struct owners_slot watched_files_slot(const struct cluster_settings *cluster, struct arena *arena);

/* The directory for a name from that slot, or NULL. */
const char *watched_files_path(const char *name, struct arena *arena);

/* The directory in which consoles have recorded a cluster, or NULL. */
const char *watched_files_find(const struct cluster_settings *cluster, const struct site_id *site,
			       struct arena *arena);

/* Removes what is too old, also of clusters that nobody watches any more. */
void watched_files_expire(void);
