/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The order of strverscmp(3) ("node9" before "node10") for many strings: a number for each, made once, is
 * compared in place of the strings. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct table;
struct world_cluster;

struct sort_key {
	uint64_t high;
	uint64_t low;
};

/* The key of a string. Where the keys of two strings differ, they are ordered as these are; where they are the
 * same, which those of long strings with one beginning may be, strverscmp() has to say. */
struct sort_key sort_key(const char *s);

/* Less than 0, 0 or more than 0, as strverscmp() answers. */
static inline int sort_key_cmp(const struct sort_key *a, const struct sort_key *b)
{
	if (a->high != b->high)
		return a->high < b->high ? -1 : 1;
	return (a->low > b->low) - (a->low < b->low);
}

/* Whether a column has rates, counts or other amounts, which sort with the largest first. Names and
 * ages do not. */
bool sort_key_is_largest_first(const struct table *table, const struct world_cluster *wc,
			       size_t column, int64_t now_ms);
