/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Compares the intermittent failures and the lag of a server with those of the others in its
 * backend. */
#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "diagnosis/changes/intermittent_failures.h"

struct cluster;
struct history;

/* The intermittent failures of cluster->proxies[row]; 0 unless at least half of its peers are
 * steadier. */
size_t unstable_count_intermittent_failures(const struct history *history,
					    const struct cluster *cluster, size_t row);

/* Whether it has such intermittent failures, and they amount to flapping. */
bool unstable_flaps(const struct history *history, const struct cluster *cluster, size_t row);

/* Its readings, which are empty without a history. */
const struct intermittent_failures *unstable_find(const struct history *history,
						  const struct cluster *cluster, size_t row);

/* Whether it lags, and none of its peers does. */
bool unstable_lags(const struct history *history, const struct cluster *cluster, size_t row);

/* Whether a few more readings may show that a server in rotation is unstable. */
bool unstable_is_undecided(const struct history *history, const struct cluster *cluster,
			   size_t row);
