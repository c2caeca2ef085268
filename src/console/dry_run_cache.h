/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps the dry run that a details page shows, and repeats it when the cluster changes. */

#pragma once

#include <stdbool.h>

#include "actions/jobs/dry_run.h"

struct dry_run_cache;

/* `changed` is called when there is a reason to draw again. */
struct dry_run_cache *dry_run_cache_new(struct io *io, void (*changed)(void *user), void *user);
void dry_run_cache_free(struct dry_run_cache *cache); /* NULL is fine */

/* Call it after each frame, with what that has needed. It starts nothing, so it delays no key. */
void dry_run_cache_want(struct dry_run_cache *cache, const struct dry_run_query *query);

/* Call it before each frame. Returns the result for the wanted query, valid until the next call
 * of either function; NULL while it is not ready. */
const struct dry_run_result *dry_run_cache_update(struct dry_run_cache *cache,
						  const struct engine *engine);

/* Whether a preview is borrowing the engine. */
bool dry_run_cache_is_busy(const struct dry_run_cache *cache);
