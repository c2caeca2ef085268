/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Logs when a source becomes unreadable, for services that have no screen. */

#include "engine/source_log.h"

#include <stdio.h>

#include "base/arena.h"
#include "base/text.h"
#include "engine/fleet.h"
#include "model/snapshot.h"
#include "model/source_title.h"

static void source_log_check(struct source_log *log, const char *cluster, const char *source,
			     const struct fetch_status *status)
{
	char key[512];
	char name[sizeof(key)];
	char reason[sizeof(status->reason)];
	const bool is_failing = status->state == FETCH_FAILED;
	if (!is_failing && status->state != FETCH_OK)
		return;
	snprintf(key, sizeof(key), "%s: %s", cluster, SOURCE_TITLE(source));
	const size_t before = map_get(&log->is_failing, key);
	if (is_failing == (before == 1))
		return;
	if (before == MAP_NONE)
		map_add(&log->is_failing, arena_strdup(log->keys, key), is_failing);
	else
		map_set(&log->is_failing, key, is_failing);
	text_clean(key, name, sizeof(name));
	if (is_failing)
		fprintf(stderr, "holter: %s cannot be read: %s\n", name,
			text_clean(status->reason, reason, sizeof(reason)));
	else
		fprintf(stderr, "holter: %s can be read again\n", name);
}

void source_log_update(struct source_log *log, struct fleet *fleet)
{
	const struct world world = fleet_world(fleet);
	if (log->keys == NULL)
		log->keys = arena_new();
	for (size_t i = 0; i < world.count; i++) {
		const struct snapshot *snapshot = world.clusters[i].snapshot;
		for (size_t k = 0; k < snapshot->source_count; k++)
			source_log_check(log, fleet_name(fleet, i), snapshot->sources[k].name,
					 &snapshot->sources[k].status);
	}
}

void source_log_done(struct source_log *log)
{
	map_done(&log->is_failing);
	arena_free(log->keys);
}
