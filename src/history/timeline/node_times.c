/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps times by node, sorted for searches. */

#include "history/timeline/reported.h"

#include <string.h>

#include "base/order.h"
#include "history/timeline/sorted.h"

void node_times_add(struct vec *times, const char *node, int64_t at_ms, enum timeline_kind kind)
{
	size_t order = times->count;
	if (node != NULL)
		VEC_ADD(times, struct node_time, node, at_ms, kind, order);
}

static int node_times_by_node_and_time(const void *pa, const void *pb)
{
	const struct node_time *a = pa;
	const struct node_time *b = pb;
	int node = strcmp(a->node, b->node);
	if (node != 0)
		return node;
	if (a->at_ms != b->at_ms)
		return order_of(a->at_ms, b->at_ms);
	return order_of_unsigned(a->order, b->order);
}

void node_times_sort(struct vec *times)
{
	vec_sort(times, sizeof(struct node_time), node_times_by_node_and_time);
}

size_t node_times_find(const struct vec *times, const char *node, int64_t at_ms)
{
	const struct node_time wanted = { .node = node, .at_ms = at_ms };
	return sorted_find(&wanted, times->items, times->count, sizeof(wanted),
			   node_times_by_node_and_time);
}

const struct node_time *node_times_next(const struct vec *times, const char *node, int64_t at_ms)
{
	size_t i = node == NULL ? times->count : node_times_find(times, node, at_ms);
	const struct node_time *items = times->items;
	return i < times->count && strcmp(items[i].node, node) == 0 ? &items[i] : NULL;
}

const struct node_time *node_times_last(const struct vec *times, const char *node, int64_t at_ms)
{
	size_t i = node == NULL ? 0 : node_times_find(times, node, at_ms);
	const struct node_time *items = times->items;
	return i > 0 && strcmp(items[i - 1].node, node) == 0 ? &items[i - 1] : NULL;
}
