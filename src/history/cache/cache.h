/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Results that took long to compute, in $XDG_CACHE_HOME/holter (else ~/.cache/holter). An entry is found only by the build of holter
 * that stored it, and with exactly the same key: so the key must hold everything that the result depends on. A cache that is missing,
 * damaged, not writable or another user's is no error. */

#pragma once

#include <stdbool.h>

#include "base/bytes.h"
#include "history/cache/stash.h"

/* Final results share this many files: a new one may replace any other. */
#define CACHE_ENTRIES 32

/* Appends the result to `out`. False if there is none. */
bool cache_get(const struct bytes *key, struct bytes *out);

void cache_put(const struct bytes *key, const struct bytes *result);

/* Intermediate results, in the subdirectory "parts". */
struct cache_parts {
	struct stash stash;
	struct bytes context; /* what they all depend on, besides their keys; the caller fills it */
	bool has_grown;
};

/* `parts` must not move. */
void cache_parts_begin(struct cache_parts *parts);

/* If parts were added, deletes those that were written more than 40 days ago, and the oldest ones beyond 256 MiB. */
void cache_parts_end(struct cache_parts *parts);
