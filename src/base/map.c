/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/map.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/mem.h"

/* Small, since a large map is slow by what it takes of the processor's cache. */
struct map_slot {
	const char *key; /* NULL: free */
	uint32_t hash;
	int32_t value;
};

void map_done(struct map *map)
{
	free(map->slots);
	*map = (struct map){ 0 };
}

void map_give(struct map *map, struct arena *arena)
{
	if (map->slots != NULL)
		arena_adopt(arena, map->slots, (map->mask + 1) * sizeof(*map->slots));
}

static inline struct map_slot *slot_find(const struct map *map, const char *key, uint32_t hash)
{
	size_t at = hash & map->mask;
	while (map->slots[at].key != NULL && map->slots[at].key != key &&
	       (map->slots[at].hash != hash || strcmp(map->slots[at].key, key) != 0))
		at = (at + 1) & map->mask;
	return &map->slots[at];
}

static int32_t pack(size_t value)
{
	int32_t packed = (int32_t)value;
	assert((size_t)packed == value);
	return packed;
}

static void resize(struct map *map, size_t mask)
{
	struct map bigger = { .mask = mask, .used = map->used };
	bigger.slots = xcalloc(bigger.mask + 1, sizeof(*bigger.slots));
	for (size_t i = 0; map->slots != NULL && i <= map->mask; i++) {
		if (map->slots[i].key != NULL)
			*slot_find(&bigger, map->slots[i].key, map->slots[i].hash) = map->slots[i];
	}
	free(map->slots);
	*map = bigger;
}

static bool map_has_room(size_t mask, size_t count)
{
	return count * 4 <= (mask + 1) * 3;
}

void map_reserve(struct map *map, size_t count)
{
	size_t mask = map->slots == NULL ? 15 : map->mask;
	while (!map_has_room(mask, map->used + count))
		mask = mask * 2 + 1;
	if (map->slots == NULL || mask > map->mask)
		resize(map, mask);
}

/* The slot of a key, made where it is new: then `*is_new` is true. */
static struct map_slot *slot_add(struct map *map, const char *key, bool *is_new)
{
	if (!map_has_room(map->mask, map->used + 1))
		map_reserve(map, 1);
	uint32_t hash = hash_bytes(key, strlen(key));
	struct map_slot *slot = slot_find(map, key, hash);
	*is_new = slot->key == NULL;
	if (*is_new) {
		*slot = (struct map_slot){ .key = key, .hash = hash };
		map->used++;
	}
	return slot;
}

bool map_add(struct map *map, const char *key, size_t value)
{
	bool is_new;
	struct map_slot *slot = slot_add(map, key, &is_new);
	if (is_new)
		slot->value = pack(value);
	return is_new;
}

size_t map_add_or_get(struct map *map, const char *key, size_t value)
{
	bool is_new;
	struct map_slot *slot = slot_add(map, key, &is_new);
	if (is_new)
		slot->value = pack(value);
	return (size_t)slot->value;
}

void map_set(struct map *map, const char *key, size_t value)
{
	bool is_new;
	slot_add(map, key, &is_new)->value = pack(value);
}

size_t map_get(const struct map *map, const char *key)
{
	if (map->slots == NULL || key == NULL)
		return MAP_NONE;
	const struct map_slot *slot = slot_find(map, key, hash_bytes(key, strlen(key)));
	return slot->key == NULL ? MAP_NONE : (size_t)slot->value;
}
