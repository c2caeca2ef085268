/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Opens the index of a recording (history/index/index.h), and builds the periods that it lacks. */

#pragma once

#include "history/index/index.h"

struct cluster_settings;

/* Called before each period that must be built, and at the end with `done` equal to `all`. */
typedef void indexer_progress_fn(size_t done, size_t all);

/* New periods are also stored, if the recording is writable. `progress` may be NULL. The caller
 * calls index_done(). */
struct recording_index indexer_open(const struct saved_history *saved,
				    const struct cluster_settings *cluster, int64_t from_ms,
				    int64_t to_ms, indexer_progress_fn *progress);
