/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Searches an array of structs that are sorted by a time. */

#pragma once

#include <stddef.h>
#include <stdint.h>

/* The index of the first item whose int64_t at `offset` is at least `at_ms`, or `count`. */
static inline size_t by_time_find(const void *items, size_t count, size_t size, size_t offset,
				  int64_t at_ms)
{
	size_t low = 0;
	while (low < count) {
		const size_t middle = low + (count - low) / 2;
		const void *time = (const char *)items + middle * size + offset;
		if (*(const int64_t *)time < at_ms)
			low = middle + 1;
		else
			count = middle;
	}
	return low;
}

#define BY_TIME_FIND(items, count, type, member, at_ms) \
	by_time_find(items, count, sizeof(type), offsetof(type, member), at_ms)
