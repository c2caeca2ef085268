/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads HAProxy's counters for clients that follow a cluster: a recording does not have them. */

#include "cli/serve/streams.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/queue.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/vec.h"
#include "cli/serve/server.h"
#include "config/chosen.h"
#include "config/settings.h"
#include "engine/fleet.h"
#include "history/recording/normalize.h"
#include "history/recording/writer.h"
#include "model/visibility.h"

#define TICK_MS ((int64_t)1000)

/* A new segment begins after this many bytes. Readers continue with the newest one, so a slow reader keeps only one old segment
 * in memory. */
#define SEGMENT_BYTES ((size_t)1 << 20)

/* A part of the stream that can be read alone, like a file of a recording. */
struct segment {
	unsigned references;
	struct bytes text;
};

/* A cluster whose HAProxys are read for clients. */
struct counted {
	LIST_ENTRY(counted) entry;
	struct arena *arena; /* of `configured`: the cluster can leave the lists meanwhile */
	const struct cluster_settings *configured;
	struct settings settings; /* with only this cluster, and of that only its HAProxys */
	struct cluster_settings cluster;
	bool ended; /* the cluster is gone or has changed */
	struct fleet *fleet;
	struct writer *writer;
	struct segment *last;
	struct vec lost; /* bool, by the number of a source: its failure was reported */
	size_t readers;
	bool changed; /* since the last RECORD_NOW */
	int64_t ticked_ms; /* monotonic */
	int64_t noted_ms; /* monotonic time of the last RECORD_NOW */
};

struct counters {
	struct io *io;
	const struct settings *settings;
	const struct fleet *fleet; /* all clusters of the service */
	LIST_HEAD(, counted) open;
};

struct counters_reader {
	struct counted *counted;
	struct segment *segment;
	size_t at;
};

struct counters *counters_new(struct io *io, const struct settings *settings,
			      const struct fleet *fleet)
{
	struct counters *counters = xcalloc(1, sizeof(*counters));
	*counters = (struct counters){ .io = io, .settings = settings, .fleet = fleet };
	return counters;
}

/* Segments. */

static void counters_segment_drop(struct segment *segment)
{
	if (segment == NULL || --segment->references > 0)
		return;
	bytes_done(&segment->text);
	free(segment);
}

static struct record_time counters_now(void)
{
	return (struct record_time){ .wall_ms = clock_wall_ms(), .mono_ms = clock_mono_ms() };
}

/* Begins a segment with the last answer of each HAProxy. */
static void counters_begin_segment(struct counted *counted)
{
	struct segment *segment = xcalloc(1, sizeof(*segment));
	segment->references = 1;
	writer_begin(counted->writer, counters_now(), "", &segment->text);
	counters_segment_drop(counted->last);
	counted->last = segment;
}

/* Reading. */

static uint16_t counters_source_number(struct counted *counted, const char *name)
{
	uint16_t number =
		writer_source(counted->writer, counters_now(),
			      recording_form_word(RECORDING_ANSWER), name, &counted->last->text);
	while (counted->lost.count <= number)
		VEC_PUSH(&counted->lost, bool, false);
	return number;
}

static void counters_on_document(void *user, size_t cluster UNUSED, const struct source *source,
				 const struct section *section UNUSED, const char *text, size_t len)
{
	struct counted *counted = user;
	if (source->section != SECTION_HAPROXY)
		return;
	if (counted->last->text.len > SEGMENT_BYTES)
		counters_begin_segment(counted);
	uint16_t number = counters_source_number(counted, source->name);
	if (number == 0)
		return;
	writer_document(counted->writer, counters_now(), number, text, len, &counted->last->text);
	((bool *)counted->lost.items)[number] = false;
	counted->changed = true;
}

/* Reports once that a HAProxy does not answer. */
static void counters_on_changed(void *user)
{
	struct counted *counted = user;
	if (counted->fleet == NULL)
		return;
	const struct snapshot *snapshot = fleet_world(counted->fleet).clusters[0].snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind != SECTION_HAPROXY ||
		    (!visibility_has_failed(source) && !snapshot_lacks_stats(&source->status)))
			continue;
		uint16_t number = counters_source_number(counted, source->name);
		if (number == 0 || ((bool *)counted->lost.items)[number])
			continue;
		writer_note(counted->writer, counters_now(), RECORD_LOST, number,
			    source->status.reason, strlen(source->status.reason),
			    &counted->last->text);
		((bool *)counted->lost.items)[number] = true;
		counted->changed = true;
	}
}

/* Clusters that are open. */

static const struct cluster_settings *counters_find_settings(const struct fleet *fleet,
							     const char *name)
{
	for (size_t i = 0; i < fleet_count(fleet); i++) {
		if (strcmp(fleet_name(fleet, i), name) == 0)
			return fleet_settings(fleet, i);
	}
	return NULL;
}

static void counters_start_reading(struct counted *counted, const struct counters *counters)
{
	static const struct need counts = { .kind = SECTION_HAPROXY, .subject = "" };
	const struct engine_options options = {
		.interval_ms = settings_ms(counters->settings, OPT_INTERVAL, -1),
		.timeout_ms = settings_ms(counters->settings, OPT_TIMEOUT, -1),
		.tap = { .document = counters_on_document, .user = counted },
		.changed = counters_on_changed,
		.user = counted,
	};
	counted->cluster = *counted->configured;
	counted->cluster.pacemaker.kind = SOURCE_OFF;
	counted->cluster.corosync.kind = SOURCE_OFF;
	counted->settings = *counters->settings;
	counted->settings.clusters = &counted->cluster;
	counted->settings.cluster_count = 1;
	counted->settings.choice = NULL;
	counted->fleet = fleet_new(counters->io, &counted->settings, NULL, &options);
	fleet_want(counted->fleet, 0, &counts, 1);
	fleet_start(counted->fleet);
}

static struct counted *counters_open_cluster(struct counters *counters, const char *name,
					     struct error *err)
{
	struct counted *counted;
	LIST_FOREACH (counted, &counters->open, entry) {
		if (!counted->ended &&
		    strcmp(cluster_settings_name(counted->configured), name) == 0)
			return counted;
	}
	const struct cluster_settings *cluster = counters_find_settings(counters->fleet, name);
	if (cluster == NULL || cluster->follow != NULL)
		return error_null(err, "this holter serve does not monitor HAProxy for %.100s",
				  name);
	struct arena *arena = arena_new();
	const struct cluster_settings *configured =
		counters->settings->choice == NULL
			? cluster /* of the command line, which stays */
			: chosen_copy(counters->settings->choice, cluster, arena, err);
	if (configured == NULL) {
		arena_free(arena);
		return NULL;
	}
	counted = xcalloc(1, sizeof(*counted));
	counted->arena = arena;
	counted->configured = configured;
	counted->writer = writer_new();
	counters_begin_segment(counted);
	counters_start_reading(counted, counters);
	LIST_INSERT_HEAD(&counters->open, counted, entry);
	return counted;
}

void counters_clusters_changed(struct counters *counters)
{
	struct counted *counted;
	LIST_FOREACH (counted, &counters->open, entry) {
		const struct cluster_settings *now = counters_find_settings(
			counters->fleet, cluster_settings_name(counted->configured));
		counted->ended = now == NULL || !cluster_settings_same(now, counted->configured);
	}
}

static void counters_close_cluster(struct counted *counted)
{
	LIST_REMOVE(counted, entry);
	fleet_free(counted->fleet);
	writer_free(counted->writer);
	counters_segment_drop(counted->last);
	vec_done(&counted->lost);
	arena_free(counted->arena);
	free(counted);
}

static bool counters_update_cluster(struct counted *counted)
{
	const int64_t now_ms = clock_mono_ms();
	if (now_ms - counted->ticked_ms >= TICK_MS) {
		counted->ticked_ms = now_ms;
		fleet_tick(counted->fleet);
	}
	if (!fleet_is_settled(counted->fleet) ||
	    (!counted->changed && now_ms - counted->noted_ms < RECORD_HEARTBEAT_MS))
		return false;
	/* Notes that all data that was read until now has been sent. */
	writer_note(counted->writer, counters_now(), RECORD_NOW, 0, RECORD_NOW_HEARTBEAT,
		    strlen(RECORD_NOW_HEARTBEAT), &counted->last->text);
	counted->changed = false;
	counted->noted_ms = clock_mono_ms();
	return true;
}

bool counters_update(struct counters *counters)
{
	struct counted *counted;
	bool news = false;
	LIST_FOREACH (counted, &counters->open, entry)
		news = counters_update_cluster(counted) || news;
	return news;
}

/* Readers. */

struct counters_reader *counters_reader_new(struct counters *counters, const char *cluster,
					    struct error *err)
{
	struct counted *counted = counters_open_cluster(counters, cluster, err);
	if (counted == NULL)
		return NULL;
	/* A new reader does not need the older data of the segment. */
	if (counted->readers++ > 0)
		counters_begin_segment(counted);
	counted->changed = true;
	counted->last->references++;
	struct counters_reader *reader = xcalloc(1, sizeof(*reader));
	*reader = (struct counters_reader){ counted, counted->last, 0 };
	return reader;
}

void counters_reader_free(struct counters_reader *reader)
{
	if (reader == NULL)
		return;
	counters_segment_drop(reader->segment);
	if (--reader->counted->readers == 0)
		counters_close_cluster(reader->counted);
	free(reader);
}

size_t counters_reader_read(struct counters_reader *reader, char *out, size_t len)
{
	struct segment *segment = reader->segment;
	if (reader->counted->ended)
		return SERVER_STREAM_ENDS;
	if (reader->at == segment->text.len && segment != reader->counted->last) {
		reader->segment = reader->counted->last;
		reader->segment->references++;
		reader->at = 0;
		counters_segment_drop(segment);
		segment = reader->segment;
	}
	size_t n = MIN(segment->text.len - reader->at, len);
	memcpy(out, segment->text.data + reader->at, n);
	reader->at += n;
	return n;
}
