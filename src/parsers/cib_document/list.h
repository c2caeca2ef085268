/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A growing list of pointers in an arena, used while a status is worked out. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "parsers/cib_document/document.h"

struct list {
	void **items;
	size_t count;
	size_t cap;
};

static inline void cib_document_list_add(struct list *list, void *item, struct arena *arena)
{
	list->items = arena_grow(arena, list->items, list->count, &list->cap, sizeof(*list->items));
	list->items[list->count++] = item;
}

static inline bool list_has(const struct list *list, const void *item)
{
	for (size_t i = 0; i < list->count; i++) {
		if (list->items[i] == item)
			return true;
	}
	return false;
}

/* Compares two items; 0: they keep their order. It need not be a strict order. */
typedef int (*list_order)(const void *a, const void *b);

/* Sorts in the same way as GLib's lists, in halves of n / 2 first: if an order is not strict, the way decides the result. */
void list_sort(struct list *list, list_order order, struct arena *arena);

/* Which of two operations is the later one. */

/* Below 0, 0 or above 0 if `a` is earlier, neither, or later. Operations on one node are numbered; for two nodes there are only the times.
 * This is no strict order: see list_sort(). */
int list_cmp(const struct status_operation *a, const struct status_operation *b, bool is_same_node);

/* Sorts the operations of one entry, the earliest first. */
void list_order_sort(struct list *operations, struct arena *arena);

/* Values by name, in the order in which they were added. Names and values are borrowed. */

struct arena;

struct pair {
	const char *name;
	const char *value; /* NULL: removed */
};

/* Zero-initialise to begin. */
struct pairs {
	struct pair *items;
	size_t count;
	size_t cap;
	uint32_t *slots; /* a hash table once they are many: index of the item + 1; 0: free */
	size_t mask;
};

/* The value of a name, or NULL. */
const char *list_get(const struct pairs *pairs, const char *name);

/* Sets or replaces a value; NULL removes it. */
void list_pairs_set(struct pairs *pairs, const char *name, const char *value, struct arena *arena);
