/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter record`: records the states of clusters and their diagnosis until it is stopped. */

#include "cli/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/clock_watch.h"
#include "base/io/main_loop.h"
#include "base/io/timer.h"
#include "base/log.h"
#include "base/program.h"
#include "base/text.h"
#include "base/vec.h"
#include "collectors/cluster_name.h"
#include "collectors/source.h"
#include "config/settings.h"
#include "diagnosis/changes/history.h"
#include "engine/fleet.h"
#include "engine/new_route.h"
#include "engine/recording_writer.h"
#include "engine/replay/resume.h"
#include "engine/source_log.h"
#include "engine/stored/owners.h"
#include "engine/stored/recordings.h"
#include "history/recording/segments.h"

#define TICK_MS      1000
#define DISCOVERY_MS 30000
#define EARLIER_MS   ((int64_t)3600 * 1000)
/* A period is indexed this long after its end, when its last CIB has been recorded. */
#define INDEX_DELAY_MS CLOCK_MINUTE_MS

/* Limit for the indexer's output, in bytes. */
#define REPORT_MAX ((size_t)256 << 20)

enum { EXIT_NOT_WRITTEN = 2 };

struct recorded_cluster {
	struct recording_writer *writer;
	const char *path; /* of the recording; NULL: there is no place for it */
	struct site_id site; /* as it was last saved */
	bool is_named; /* by the configuration, or its own name has been seen */
	const char *link; /* its own name, if that is a link to the recording; else NULL */
	bool troubled; /* the failure to write was reported */
	/* Its process adds the time before the recording: it may read thousands of documents. */
	struct request earlier;
	struct request indexer; /* without `argv`, there is none */
	int64_t indexed; /* the number of the period in which it last ran */
};

struct recorder {
	const struct settings *settings;
	struct main_loop loop;
	struct fleet *fleet;
	struct source_log source_log;
	struct recorded_cluster *clusters;
	size_t count;
	struct clock_watch clock;
	int64_t discovered_ms;
	bool is_indexing;
	struct arena *arena;
	struct timer tick_timer;
};

/* A recording begins before the cluster's name is known, which may take until the cluster is started. */
static void record_learn_name(struct recorder *recorder, struct recorded_cluster *cluster,
			      const struct section *section)
{
	char shown[256];
	const char *name = cluster->is_named ? NULL : collector_cluster_name(section);
	if (name == NULL)
		return;
	cluster->is_named = true;
	const char *path = recordings_link(cluster->path, name, recorder->arena);
	if (path == NULL)
		return;
	cluster->link = arena_strdup(recorder->arena, name);
	fprintf(stderr, "holter: recording %s to %s\n", text_clean(name, shown, sizeof(shown)),
		path);
}

/* The link and the owner may have been removed with the recording. */
static void record_restore_names(const struct recorded_cluster *cluster)
{
	recordings_note_owner(cluster->path, &cluster->site);
	if (cluster->link == NULL)
		return;
	struct arena *arena = arena_new();
	recordings_link(cluster->path, cluster->link, arena);
	arena_free(arena);
}

static void record_on_document(void *user, size_t index, const struct source *source,
			       const struct section *section, const char *text, size_t len)
{
	struct recorder *recorder = user;
	struct recorded_cluster *cluster = &recorder->clusters[index];
	record_learn_name(recorder, cluster, section);
	if (recording_writer_take_document(cluster->writer, source, section, text, len))
		engine_read_cib(fleet_engine(recorder->fleet, index));
}

static void record_on_changed(void *user)
{
	struct recorder *recorder = user;
	for (size_t i = 0; i < recorder->count; i++) {
		struct recorded_cluster *cluster = &recorder->clusters[i];
		recording_writer_note_state(cluster->writer);
		if (site_update(&cluster->site, fleet_site(recorder->fleet, i)))
			recordings_note_owner(cluster->path, &cluster->site);
	}
}

/* Reports an error once: a disk may be full for a whole night. */
static void record_report_error(struct recorder *recorder, size_t index)
{
	const char *error = recording_writer_error(recorder->clusters[index].writer);
	if ((error != NULL) == recorder->clusters[index].troubled)
		return;
	recorder->clusters[index].troubled = error != NULL;
	fprintf(stderr, "holter: %s: %s\n", fleet_name(recorder->fleet, index),
		text_or(error, "recording continues"));
}

static int64_t record_current_period(void)
{
	return (clock_wall_ms() - INDEX_DELAY_MS) / SEGMENTS_PERIOD_MS;
}

static void record_index_done(void *user, const struct outcome *outcome)
{
	struct recorder *recorder = user;
	recorder->is_indexing = false;
	if (outcome->stderr_text[0] != '\0')
		log_warning("indexing: %s", outcome->stderr_text);
}

/* Indexes one cluster at a time. */
static void record_index_if_due(struct recorder *recorder, struct recorded_cluster *cluster)
{
	static const struct io_callbacks callbacks = { .done = record_index_done };
	const int64_t period = record_current_period();
	struct error err;
	if (recorder->is_indexing || cluster->indexed == period || cluster->indexer.argv == NULL)
		return;
	cluster->indexed = period;
	recorder->is_indexing =
		io_start(recorder->loop.io, &cluster->indexer, &callbacks, recorder, &err) != NULL;
	if (!recorder->is_indexing)
		log_warning("indexing: %s", err.text);
}

static void record_tick(void *user)
{
	struct recorder *recorder = user;
	const int64_t now_ms = clock_mono_ms();
	timer_start(recorder->loop.io, &recorder->tick_timer, TICK_MS, record_tick, recorder);
	if (clock_watch(&recorder->clock, clock_wall_ms(), now_ms) != 0)
		fleet_clock_set(recorder->fleet);
	fleet_tick(recorder->fleet);
	source_log_update(&recorder->source_log, recorder->fleet);
	for (size_t i = 0; i < recorder->count; i++) {
		recording_writer_tick(recorder->clusters[i].writer);
		record_restore_names(&recorder->clusters[i]);
		record_report_error(recorder, i);
		record_index_if_due(recorder, &recorder->clusters[i]);
	}
	if (now_ms - recorder->discovered_ms >= DISCOVERY_MS) {
		recorder->discovered_ms = now_ms;
		fleet_discover(recorder->fleet);
		/* Retries a CIB that could not be read, without waiting for the next change. */
		const struct world world = fleet_world(recorder->fleet);
		for (size_t i = 0; i < world.count; i++) {
			if (world.clusters[i].snapshot->cib_status.state == FETCH_FAILED)
				engine_read_cib(fleet_engine(recorder->fleet, i));
		}
	}
}

static bool record_check_settings(const struct settings *settings, struct error *err)
{
	if (settings_number(settings, OPT_KEEP_MB) < 1)
		return error_set(err, "--keep-mb: expected at least 1");
	for (size_t i = 0; i < settings->cluster_count; i++) {
		if (settings->clusters[i].follow != NULL)
			return error_set(err, "%s is followed from another host, which records it",
					 settings->clusters[i].name);
		if (settings->clusters[i].pacemaker.kind == SOURCE_CIB)
			return error_set(err, "a saved CIB never changes: to record a cluster, "
					      "specify another source with --pacemaker");
	}
	return true;
}

static struct recording_writer *record_open_scribe(const struct settings *settings,
						   const char *cluster, const char *path,
						   struct error *err)
{
	const struct recording_writer_options options = {
		.dir = path,
		.cluster = cluster,
		.max_bytes = (uint64_t)settings_number(settings, OPT_KEEP_MB) * 1000 * 1000,
		.max_age_ms = settings_ms(settings, OPT_KEEP, 0),
	};
	struct recording_writer *writer =
		path == NULL ? NULL : recording_writer_open(&options, err);
	if (writer != NULL && cluster_settings_is_unnamed(cluster))
		fprintf(stderr, "holter: recording to %s\n", path);
	else if (writer != NULL)
		fprintf(stderr, "holter: recording %s to %s\n", cluster, path);
	return writer;
}

static void record_earlier_done(UNUSED void *user, const struct outcome *outcome)
{
	if (outcome->stderr_text[0] != '\0')
		fprintf(stderr, "%.*s\n", (int)strcspn(outcome->stderr_text, "\n"),
			outcome->stderr_text);
}

/* Starts the processes that add the time before the recordings. */
static void record_start_earlier(struct recorder *recorder, const struct settings *settings)
{
	static const struct io_callbacks callbacks = { .done = record_earlier_done };
	const char *const first[] = { program_self(), "record", "--earlier" };
	for (size_t i = 0; i < recorder->count && first[0] != NULL; i++) {
		const struct source *pacemaker = &settings->clusters[i].pacemaker;
		struct request *request = &recorder->clusters[i].earlier;
		struct error err;
		if (pacemaker->kind != SOURCE_AUTO && !source_is_live(pacemaker))
			continue;
		const char *const *argv =
			settings_pass_on(settings, FOR_RECORD, settings->clusters[i].config, first,
					 ARRAY_SIZE(first), recorder->arena);
		*request = request_in_background(argv, EARLIER_MS, 1);
		if (io_start(recorder->loop.io, request, &callbacks, NULL, &err) == NULL)
			fprintf(stderr, "holter: earlier states were not recorded: %s\n", err.text);
	}
}

/* A report brings the last month's index up to date. In a process of its own, it can neither delay
 * nor crash the recorder. An older recording is due at once, since an upgrade voids its index. */
static void record_plan_indexing(struct recorder *recorder, size_t index)
{
	const struct settings *settings = recorder->settings;
	struct recorded_cluster *cluster = &recorder->clusters[index];
	const char *dir = cluster->path;
	const char *const first[] = { program_self(), "report", "--format=csv", dir };
	struct vec files = { 0 };
	if (first[0] == NULL || dir == NULL)
		return;
	const char *const *argv =
		settings_pass_on(settings, FOR_REPORT, settings->clusters[index].config, first,
				 ARRAY_SIZE(first), recorder->arena);
	cluster->indexer = request_in_background(argv, CLOCK_HOUR_MS, REPORT_MAX);
	cluster->indexed = record_current_period();
	if (segments_list(dir, &files, NULL) && files.count > 0) {
		const struct segment_file *oldest = files.items;
		if (clock_wall_ms() - oldest->begun_ms > SEGMENTS_PERIOD_MS)
			cluster->indexed--;
	}
	vec_done(&files);
}

/* After a longer pause, a fault may not be the same one. */
#define RESUME_MS CLOCK_HOUR_MS

static void record_resume(struct recorder *recorder, size_t index)
{
	const char *dir = recorder->clusters[index].path;
	if (dir != NULL)
		fleet_history(recorder->fleet, index)->incidents =
			resume_incidents(dir, RESUME_MS, clock_wall_ms());
}

int record_run(const struct settings *settings)
{
	struct error err;
	struct recorder recorder = { .settings = settings };
	if (settings_bool(settings, OPT_EARLIER))
		return earlier_run(settings);
	if (!record_check_settings(settings, &err))
		return error_tell(&err, EXIT_USAGE);
	struct owners_slot slot;
	const bool has_slot = recordings_get_slot(settings, &slot, settings->arena, &err);
	const struct site_id first = new_route_identify(settings, &slot, has_slot ? 1 : 0);
	main_loop_init_graceful(&recorder.loop, true,
				&(struct main_loop_shutdown){ .is_service = true });
	fleet_prepare_ssh(settings, recorder.loop.io);
	const struct engine_options options = {
		.records = true,
		.interval_ms = settings_ms(settings, OPT_INTERVAL, -1),
		.timeout_ms = settings_ms(settings, OPT_TIMEOUT, -1),
		.tap = { .document = record_on_document, .user = &recorder },
		.changed = record_on_changed,
		.user = &recorder,
	};
	recorder.fleet = fleet_new(recorder.loop.io, settings, NULL, &options);
	recorder.count = fleet_count(recorder.fleet);
	recorder.arena = arena_new();
	recorder.clusters = arena_array(recorder.arena, recorder.count, sizeof(*recorder.clusters));
	bool ok = true;
	for (size_t i = 0; ok && i < recorder.count; i++) {
		const struct site_id known = i == 0 ? first : owners_recall(&settings->clusters[i]);
		const char *path = recordings_claim(settings, &known, recorder.arena, &err);
		struct recording_writer *writer =
			record_open_scribe(settings, fleet_name(recorder.fleet, i), path, &err);
		ok = writer != NULL;
		recorder.clusters[i] = (struct recorded_cluster){
			.writer = writer,
			.path = path,
			.site = known,
			.is_named = settings->clusters[i].name != NULL,
		};
		if (ok)
			recording_writer_attach(writer, fleet_engine(recorder.fleet, i));
		record_resume(&recorder, i);
		record_plan_indexing(&recorder, i);
	}
	if (ok) {
		record_start_earlier(&recorder, settings);
		recorder.discovered_ms = clock_mono_ms();
		fleet_start(recorder.fleet);
		record_tick(&recorder);
		main_loop_run(&recorder.loop);
	} else {
		error_tell(&err, EXIT_USAGE);
	}
	source_log_done(&recorder.source_log);
	fleet_free(recorder.fleet);
	for (size_t i = 0; i < recorder.count; i++)
		recording_writer_close(recorder.clusters[i].writer,
				       recorder.loop.signal == 0 ? NULL
								 : strsignal(recorder.loop.signal));
	main_loop_done(&recorder.loop);
	arena_free(recorder.arena);
	return ok ? EXIT_SUCCESS : EXIT_NOT_WRITTEN;
}
