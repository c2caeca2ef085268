/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which of what is shown is old: its source is late, or has failed. */

#include <stdio.h>
#include <string.h>

#include "base/clock.h"
#include "report/tables/table.h"
#include "report/tables/verdict.h"

static bool is_of(const struct snapshot_source *source, enum layer layer)
{
	if (source->status.state == FETCH_OFF)
		return false;
	switch (layer) {
	case LAYER_PACEMAKER:
	case LAYER_HISTORY: return source->section_kind == SECTION_PACEMAKER;
	case LAYER_COROSYNC: return source->section_kind == SECTION_COROSYNC;
	case LAYER_HAPROXY: return source->section_kind == SECTION_HAPROXY;
	default: return false;
	}
}

static bool is_history_older(const struct cluster *cluster)
{
	return cluster != NULL && cluster->pacemaker != NULL &&
	       cluster->pacemaker->history_of != NULL;
}

/* How many sources a layer has, how many of them are late, and the first of these. */
static size_t count_late(const struct world_cluster *wc, enum layer layer, int64_t now_ms,
			 size_t *total, const struct snapshot_source **first)
{
	size_t late = 0;
	*total = 0;
	*first = NULL;
	if (layer == LAYER_NONE)
		return 0;
	for (size_t i = 0; i < wc->snapshot->source_count; i++) {
		const struct snapshot_source *source = &wc->snapshot->sources[i];
		if (!is_of(source, layer))
			continue;
		++*total;
		bool older = layer == LAYER_HISTORY && is_history_older(wc->cluster);
		if (!older && !source_is_lost(source, now_ms))
			continue;
		if (late++ == 0)
			*first = source;
	}
	return late;
}

bool layer_is_late(const struct world_cluster *wc, enum layer layer, int64_t now_ms)
{
	size_t total;
	const struct snapshot_source *first;
	size_t late = count_late(wc, layer, now_ms, &total, &first);
	return late > 0 && late == total;
}

const char *layer_late_words(const struct world_cluster *wc, enum layer layer, int64_t now_ms,
			     char *out, size_t size)
{
	size_t total;
	const struct snapshot_source *first;
	size_t late = count_late(wc, layer, now_ms, &total, &first);
	if (late == 0)
		return NULL;
	int64_t age_ms = fetch_age_ms(&first->status, now_ms);
	char age[32];
	if (total > 1)
		snprintf(out, size, "%zu of %zu stale", late, total);
	else if (age_ms < 0)
		snprintf(out, size, "unreadable");
	else
		snprintf(out, size, "stale %s",
			 clock_duration(age_ms / 1000 * 1000, age, sizeof(age)));
	return out;
}

static bool instance_is_late(const struct world_cluster *wc, const char *instance, int64_t now_ms)
{
	for (size_t i = 0; i < wc->snapshot->source_count; i++) {
		const struct snapshot_source *source = &wc->snapshot->sources[i];
		if (source->instance != NULL && is_of(source, LAYER_HAPROXY) &&
		    strcmp(source->instance, instance) == 0)
			return source_is_lost(source, now_ms);
	}
	return false;
}

bool table_row_is_late(const struct table *table, const struct world_cluster *wc, size_t row,
		       int64_t now_ms)
{
	const char *instance = table->instance == NULL ? NULL : table->instance(wc, row);
	if (instance != NULL)
		return instance_is_late(wc, instance, now_ms);
	return layer_is_late(wc, table->layer, now_ms);
}

bool table_cell_is_late(const struct table *table, const struct world_cluster *wc, size_t row,
			size_t column, int64_t now_ms)
{
	if (table->column_layer != NULL)
		return layer_is_late(wc, table->column_layer(column), now_ms);
	return table_row_is_late(table, wc, row, now_ms);
}

uint64_t table_epoch(const struct world_cluster *wc)
{
	uint64_t answered = 0;
	if (wc->cluster == NULL)
		return 0;
	const struct snapshot *snapshot = wc->cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++)
		answered += snapshot->sources[i].section != NULL;
	return 1 + answered;
}
