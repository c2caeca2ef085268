/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Compares the stability of a server (diagnosis/requests/stability.h) with that of the others in its backend. */
#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "diagnosis/requests/stability.h"

struct cluster;
struct history;

/* `row` is an index into cluster.proxies. A server counts as steady unless at least half of its peers are steadier. */
enum stability_verdict unstable_judge(const struct history *history, const struct cluster *cluster,
				      size_t row);

/* Its readings, which are empty without a history. */
const struct stability *unstable_find(const struct history *history, const struct cluster *cluster,
				      size_t row);

/* Whether it lags, and none of its peers does. */
bool unstable_lags(const struct history *history, const struct cluster *cluster, size_t row);

/* Whether a few more readings may show that a server in rotation is unstable. */
bool unstable_is_undecided(const struct history *history, const struct cluster *cluster,
			   size_t row);
