/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tracks when nodes, resources and services were removed, so that this time is not downtime. */

#include "history/outages/removals.h"

void removals_done(struct removals *removals)
{
	VEC_FOREACH (struct vec, history, &removals->histories)
		vec_done(history);
	vec_done(&removals->histories);
	vec_done(&removals->all);
	for (size_t i = 0; i < AVAILABILITY_KIND_COUNT; i++)
		map_done(&removals->names[i]);
}

static struct removal *removals_search(const struct removals *removals, enum availability_kind kind,
				       const char *name, int64_t at_ms)
{
	const size_t at = map_get(&removals->names[kind], name);
	if (at == MAP_NONE)
		return NULL;
	const struct vec *history = (const struct vec *)removals->histories.items + at;
	const size_t *indexes = history->items;
	struct removal *all = removals->all.items;
	size_t low = 0;
	size_t high = history->count;
	while (low < high) {
		const size_t middle = low + (high - low) / 2;
		if (all[indexes[middle]].to_ms <= at_ms)
			low = middle + 1;
		else
			high = middle;
	}
	return low < history->count ? &all[indexes[low]] : NULL;
}

void removals_begin(struct removals *removals, enum availability_kind kind, const char *name,
		    int64_t at_ms)
{
	if (removals_search(removals, kind, name, at_ms) != NULL)
		return;
	const size_t at = map_add_or_get(&removals->names[kind], name, removals->histories.count);
	if (at == removals->histories.count)
		vec_add(&removals->histories, sizeof(struct vec));
	struct vec *history = (struct vec *)removals->histories.items + at;
	VEC_PUSH(history, size_t, removals->all.count);
	VEC_ADD(&removals->all, struct removal, kind, name, at_ms, INT64_MAX);
}

void removals_end(struct removals *removals, enum availability_kind kind, const char *name,
		  int64_t at_ms)
{
	struct removal *current = removals_search(removals, kind, name, at_ms);
	if (current != NULL)
		current->to_ms = at_ms;
}

const struct removal *removals_find(const struct removals *removals, enum availability_kind kind,
				    const char *name, int64_t at_ms)
{
	return removals_search(removals, kind, name, at_ms);
}
