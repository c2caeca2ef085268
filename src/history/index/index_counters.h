/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The backends' sessions and requests, and all errors. A recording names their rows only by number, so
 * reading them there takes each of HAProxy's tables. Pure. */

#pragma once

#include "history/index/index.h"
#include "history/recording/numbers.h"

struct cluster;

/* Returns the part. `cluster`: at the end of the period, or NULL. */
struct bytes index_counters_write(const struct saved_history *saved,
				  const struct index_period *period, const struct cluster *cluster);

/* Borrows the index. */
struct numbers_source index_counters_source(const struct recording_index *index);
