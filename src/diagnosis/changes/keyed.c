/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A map from string keys to structs that keeps the order of insertion. */

#include "diagnosis/changes/keyed.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"

void *keyed_find(const struct keyed *list, const char *key)
{
	size_t index = map_get(&list->indexes, key);
	return index == MAP_NONE ? NULL : list->items[index];
}

void *keyed_add(struct keyed *list, char *key, size_t size)
{
	if (list->count == list->cap) {
		list->cap = list->cap * 2 + 8;
		list->items = xreallocarray(list->items, list->cap, sizeof(*list->items));
	}
	char **item = xcalloc(1, size);
	*item = key;
	map_add(&list->indexes, key, list->count);
	return list->items[list->count++] = item;
}

void keyed_drop(struct keyed *list, size_t index)
{
	free(*(char **)list->items[index]);
	free(list->items[index]);
	list->items[index] = NULL;
}

void keyed_compact(struct keyed *list)
{
	size_t kept = 0;
	for (size_t i = 0; i < list->count; i++) {
		if (list->items[i] != NULL)
			list->items[kept++] = list->items[i];
	}
	if (kept == list->count)
		return;
	list->count = kept;
	map_done(&list->indexes);
	for (size_t i = 0; i < kept; i++)
		map_add(&list->indexes, *(char **)list->items[i], i);
}

void keyed_done(struct keyed *list)
{
	for (size_t i = 0; i < list->count; i++)
		keyed_drop(list, i);
	free(list->items);
	map_done(&list->indexes);
}

char *keyed_join(const char *first, char separator, const char *second)
{
	size_t len = strlen(second);
	char *key = xcalloc(strlen(first) + len + 2, 1);
	char *end = stpcpy(key, first);
	*end = separator;
	memcpy(end + 1, second, len + 1);
	return key;
}
