/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Arena-allocated lists, name-value pairs and sorting for the CIB parser. */

#include "parsers/cib_document/list.h"

#include <string.h>

#include "base/attr.h"
#include "base/hash.h"
#include "base/same.h"
#include "model/pacemaker.h"

/* Up to this many names are compared one by one. */
#define FEW ((size_t)12)

/* The slot of a name in the table, or the free one for it. */
static uint32_t *list_slot_find(const struct pairs *pairs, const char *name)
{
	size_t at = hash_bytes(name, strlen(name)) & pairs->mask;
	while (pairs->slots[at] != 0 && strcmp(pairs->items[pairs->slots[at] - 1].name, name) != 0)
		at = (at + 1) & pairs->mask;
	return &pairs->slots[at];
}

static struct pair *list_pair_find(const struct pairs *pairs, const char *name)
{
	if (pairs->slots != NULL) {
		uint32_t slot = *list_slot_find(pairs, name);
		return slot == 0 ? NULL : &pairs->items[slot - 1];
	}
	for (size_t i = 0; i < pairs->count; i++) {
		if (strcmp(pairs->items[i].name, name) == 0)
			return &pairs->items[i];
	}
	return NULL;
}

/* Makes the table, or one that is larger. */
static void list_slots_make(struct pairs *pairs, struct arena *arena)
{
	size_t size = pairs->slots == NULL ? 64 : (pairs->mask + 1) * 4; /* a power of 2 */
	pairs->slots = arena_array(arena, size, sizeof(*pairs->slots));
	pairs->mask = size - 1;
	for (size_t i = 0; i < pairs->count; i++)
		*list_slot_find(pairs, pairs->items[i].name) = (uint32_t)i + 1;
}

const char *list_get(const struct pairs *pairs, const char *name)
{
	const struct pair *pair = list_pair_find(pairs, name);
	return pair == NULL ? NULL : pair->value;
}

void list_pairs_set(struct pairs *pairs, const char *name, const char *value, struct arena *arena)
{
	struct pair *pair = list_pair_find(pairs, name);
	if (pair != NULL) {
		pair->value = value;
		return;
	}
	pairs->items =
		arena_grow(arena, pairs->items, pairs->count, &pairs->cap, sizeof(*pairs->items));
	pairs->items[pairs->count++] = (struct pair){ name, value };
	if (pairs->slots != NULL)
		*list_slot_find(pairs, name) = (uint32_t)pairs->count;
	if (pairs->count > FEW && (pairs->slots == NULL || pairs->count * 2 > pairs->mask))
		list_slots_make(pairs, arena);
}

/* Compares two numbers, each of which may be missing (below 0). */
static int list_numbers_cmp(int64_t a, int64_t b)
{
	if (a >= 0 && a < b)
		return -1;
	return b >= 0 && a > b ? 1 : 0;
}

/* For an operation that has not ended: compares the runs of the scheduler, which are numbered, too. */
static int list_pending_cmp(const struct status_operation *a, const struct status_operation *b)
{
	const struct status_transition *x = &a->transition;
	const struct status_transition *y = &b->transition;
	if (x->uuid == NULL || y->uuid == NULL)
		return 0;
	if (x->number == y->number || !value_same(x->uuid, y->uuid))
		return b->call == -1 ? -1 : a->call == -1 ? 1 : 0;
	if (y->number == -1)
		return -1;
	return x->number == -1 ? 1 : list_numbers_cmp(x->number, y->number);
}

int list_cmp(const struct status_operation *a, const struct status_operation *b, bool is_same_node)
{
	if (a->node != NULL && b->node != NULL)
		is_same_node = value_same(a->node, b->node);
	bool is_same = a == b || same_text(a->id, b->id);
	if ((is_same_node && is_same) || (a->call == -1 && b->call == -1))
		return 0;
	int by_call = is_same_node ? list_numbers_cmp(a->call, b->call) : 0;
	if (by_call != 0)
		return by_call;
	return a->call >= 0 && b->call >= 0 ? list_numbers_cmp(a->changed_s, b->changed_s)
					    : list_pending_cmp(a, b);
}

static int list_on_one_node(const void *a, const void *b)
{
	return list_cmp(a, b, true);
}

void list_order_sort(struct list *operations, struct arena *arena)
{
	list_sort(operations, list_on_one_node, arena);
}

/* `spare` has room for half of the items. */
static void list_merge_sort(void **items, size_t count, list_order order, void **spare)
{
	if (count < 2)
		return;
	size_t half = count / 2;
	list_merge_sort(items, half, order, spare);
	list_merge_sort(items + half, count - half, order, spare);
	memcpy(spare, items, half * sizeof(*items));
	size_t a = 0;
	size_t b = half;
	size_t out = 0;
	while (a < half && b < count)
		items[out++] = order(spare[a], items[b]) <= 0 ? spare[a++] : items[b++];
	memcpy(items + out, spare + a, (half - a) * sizeof(*items));
}

void list_sort(struct list *list, list_order order, struct arena *arena)
{
	void *few[8];
	if (list->count < 2)
		return;
	size_t half = list->count / 2;
	void **spare = half <= ARRAY_SIZE(few) ? few : arena_array(arena, half, sizeof(*spare));
	list_merge_sort(list->items, list->count, order, spare);
}
