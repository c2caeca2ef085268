/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds the missing periods of a recording's index by replaying them. */

#include "engine/replay/indexer.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/files/whole_file.h"
#include "base/hash.h"
#include "base/log.h"
#include "base/program.h"
#include "config/cluster.h"
#include "engine/replay/uptime_scan.h"
#include "history/archives/saved_history.h"
#include "history/index/index_counters.h"
#include "history/index/index_events.h"
#include "history/index/index_file.h"
#include "history/index/index_incidents.h"
#include "history/index/index_transitions.h"
#include "history/recording/segments.h"
#include "history/timeline/reported.h"
#include "history/timeline/timeline.h"
#include "model/application.h"

/* The readers start this long before a period, so that they know the recent operations. */
#define LEAD_MS (2 * CLOCK_MINUTE_MS)

struct indexer {
	const struct saved_history *saved;
	struct cluster_settings cluster;
	struct index_files files; /* without a directory, nothing is stored */
	struct assumed_zone assumed;
	/* These go on from one period to the next. */
	struct uptime_scan *scan;
	struct state_watcher watcher;
	struct timeline_maker *maker;
	struct transitions_writer transitions;
	uint64_t failed_reads; /* at the last seek */
};

static uint64_t indexer_hash_texts(uint64_t hash, const char *const *texts, size_t count)
{
	for (size_t i = 0; i < count; i++)
		hash = hash_text(hash, texts[i]);
	return hash_mix(hash, count);
}

/* Covers all that uptime_scan.c takes from the settings. */
static uint32_t indexer_hash_settings(const struct cluster_settings *cluster)
{
	uint64_t hash = hash_text(0, cluster->zone == NULL ? NULL : cluster->zone->name);
	for (size_t i = 0; i < cluster->alias_count; i++) {
		const struct cluster_alias *alias = &cluster->aliases[i];
		const char *const texts[] = { alias->backend, alias->server, alias->node,
					      alias->resource };
		hash = indexer_hash_texts(hash, texts, ARRAY_SIZE(texts));
	}
	for (size_t i = 0; i < cluster->purpose_count; i++) {
		const struct purpose_declaration *declared = &cluster->purposes[i];
		hash = hash_mix(hash_text(hash, declared->backend), declared->purpose);
		hash = hash_mix(hash, declared->servers_wanted);
		if (declared->tolerated > 0)
			hash = hash_mix(hash, (uint64_t)(declared->tolerated * 1e9));
	}
	for (size_t i = 0; i < cluster->application_count; i++) {
		const struct application_rule *rule = &cluster->applications[i];
		const char *const texts[] = { rule->name, rule->agent, rule->role, rule->sync };
		hash = indexer_hash_texts(hash, texts, ARRAY_SIZE(texts));
		hash = indexer_hash_texts(hash, rule->good, rule->good_count);
		hash = indexer_hash_texts(hash, rule->bad, rule->bad_count);
	}
	return (uint32_t)hash;
}

/* A recording of less than a period is not worth a file. */
static struct index_files indexer_find_files(const struct saved_history *saved,
					     const struct cluster_settings *cluster)
{
	const char *program = program_self();
	if (program == NULL || saved->until_ms - saved->from_ms < SEGMENTS_PERIOD_MS)
		return (struct index_files){ .dir = NULL };
	return (struct index_files){ saved->dir, indexer_hash_settings(cluster),
				     whole_file_stamp(program) };
}

static bool indexer_load(struct indexer *x, struct index_period *period)
{
	const struct bytes *zone = &period->parts[INDEX_ZONE];
	if (x->files.dir == NULL || !index_file_read(&x->files, period))
		return false;
	if (zone->len == 0 || strcmp(zone->data, time_zones_use(&x->assumed)->name) == 0)
		return true;
	index_clear_period(period);
	return false;
}

static void indexer_seek(struct indexer *x, int64_t at_ms)
{
	const int64_t since_ms = MAX(at_ms - LEAD_MS, 0);
	timeline_maker_free(x->maker);
	uptime_scan_free(x->scan);
	x->scan = uptime_scan_begin_index(x->saved, &x->cluster, since_ms, &x->transitions);
	x->failed_reads = saved_history_count_failed_reads(x->saved);
	x->watcher = uptime_scan_watcher(x->scan);
	x->maker = timeline_maker_new(x->saved, since_ms, &x->watcher);
	timeline_maker_read(x->maker, at_ms);
	struct bytes lead = index_transitions_end(&x->transitions);
	bytes_done(&lead);
}

/* Whether a damaged record was needed since the last seek, even one of an earlier period. It may yet
 * be restored from a backup, which changes no checksum. */
static bool indexer_has_damage(const struct indexer *x)
{
	return saved_history_count_failed_reads(x->saved) != x->failed_reads;
}

static void indexer_build(struct indexer *x, struct index_period *period)
{
	struct error err;
	struct reported *reported = timeline_maker_reported(x->maker);
	const struct events_mark mark = index_events_begin(reported);
	uptime_scan_begin_period(x->scan, period->from_ms);
	const struct vec *unreadable = timeline_maker_read(x->maker, period->to_ms);
	period->parts[INDEX_TRANSITIONS] = index_transitions_end(&x->transitions);
	period->parts[INDEX_EVENTS] = index_events_write(reported, mark, unreadable, period);
	period->parts[INDEX_COUNTERS] =
		index_counters_write(x->saved, period, uptime_scan_cluster(x->scan));
	period->parts[INDEX_INCIDENTS] = index_incidents_write(x->saved, period);
	if (reported->assumed.is_used)
		bytes_append_string(&period->parts[INDEX_ZONE], reported->assumed.zone->name);
	if (x->files.dir == NULL || indexer_has_damage(x))
		return;
	if (index_file_write(&x->files, period, &err))
		return;
	log_info("the index is not stored: %s", err.text);
	x->files.dir = NULL;
}

struct recording_index indexer_open(const struct saved_history *saved,
				    const struct cluster_settings *cluster, int64_t from_ms,
				    int64_t to_ms, indexer_progress_fn *progress)
{
	struct recording_index index = index_plan(saved, from_ms, to_ms);
	struct arena *arena = arena_new();
	struct indexer x = { .saved = saved,
			     .cluster = *cluster,
			     .files = indexer_find_files(saved, cluster),
			     .assumed = time_zones_assume(cluster->zone, arena) };
	/* The index has the cluster's own name, so that it also serves a report on its path. */
	x.cluster.name = NULL;
	struct index_period **missing =
		arena_array(arena, index.periods.count, sizeof(struct index_period *));
	size_t count = 0;
	VEC_FOREACH (struct index_period, period, &index.periods) {
		if (!indexer_load(&x, period))
			missing[count++] = period;
	}
	for (size_t i = 0; i < count; i++) {
		if (progress != NULL)
			progress(i, count);
		if (i == 0 || missing[i] != missing[i - 1] + 1 || indexer_has_damage(&x))
			indexer_seek(&x, missing[i]->from_ms);
		indexer_build(&x, missing[i]);
	}
	if (progress != NULL)
		progress(count, count);
	timeline_maker_free(x.maker);
	uptime_scan_free(x.scan);
	arena_free(arena);
	return index;
}
