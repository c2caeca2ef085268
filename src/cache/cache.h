/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Results that took long to compute, in $XDG_CACHE_HOME/holter (else ~/.cache/holter). An entry is found only by the build of holter
 * that stored it, and with exactly the same key: so the key must hold everything that the result depends on. A cache that is missing,
 * damaged, not writable or another user's is no error. It has CACHE_ENTRIES files at most, and a new entry may replace any other. */

#pragma once

#include <stdbool.h>

struct bytes;

#define CACHE_ENTRIES 32

/* Appends the result to `out`. False if there is none. */
bool cache_get(const struct bytes *key, struct bytes *out);

void cache_put(const struct bytes *key, const struct bytes *result);
