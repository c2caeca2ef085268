/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Looks up an item of an array in a map from keys to its indexes. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#include "base/map.h"

/* The item of a key, or NULL. `key` may be NULL, and so may `items` if the map is empty. */
#define MAP_FIND(map, key, items) \
	((__typeof__(&(items)[0]))map_find(map, key, items, sizeof((items)[0])))

/* The same for items of `size` bytes, such as those of a vec. */
static inline void *map_find(const struct map *map, const char *key, const void *items, size_t size)
{
	const size_t at = map_get(map, key);

	return at == MAP_NONE ? NULL : (char *)(uintptr_t)items + at * size;
}
