/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Orders and searches the lists of a time line. */

#pragma once

#include <stddef.h>
#include <string.h>

#include "base/text.h"

/* As strcmp(3); NULL equals "". */
static inline int sorted_compare_names(const char *a, const char *b)
{
	return a == b ? 0 : strcmp(text_or(a, ""), text_or(b, ""));
}

/* The index of the first item that is not less than `key`, or `count`. The items are sorted by `compare`. */
static inline size_t sorted_find(const void *key, const void *items, size_t count, size_t size,
				 int (*compare)(const void *, const void *))
{
	size_t low = 0;
	while (low < count) {
		size_t middle = low + (count - low) / 2;
		if (compare((const char *)items + middle * size, key) < 0)
			low = middle + 1;
		else
			count = middle;
	}
	return low;
}
