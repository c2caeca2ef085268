/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter record`: records the states of clusters and their diagnosis until it is stopped. */

#include "cli/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/clock_watch.h"
#include "base/files/decode.h"
#include "base/io/main_loop.h"
#include "base/io/timer.h"
#include "base/log.h"
#include "base/program.h"
#include "base/text.h"
#include "base/vec.h"
#include "collectors/cluster_name.h"
#include "collectors/source.h"
#include "config.h"
#include "config/settings.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/recorded/pace.h"
#include "engine/fleet.h"
#include "engine/new_route.h"
#include "engine/replay/resume.h"
#include "engine/source_log.h"
#include "engine/stored/owners.h"
#include "engine/stored/recordings.h"
#include "history/recording/cib.h"
#include "history/recording/keeper.h"
#include "history/recording/segments.h"

#define TICK_MS      1000
#define DISCOVERY_MS 30000
/* Sources are polled at least this often: a longer pause of the process is a gap. */
#define PAUSE_MS   5000
#define EARLIER_MS ((int64_t)3600 * 1000)
/* A period is indexed this long after its end, when its last CIB has been recorded. */
#define INDEX_DELAY_MS CLOCK_MINUTE_MS

/* Names of sources in the recording. */
#define CIB_NAME       "cib"
#define DIAGNOSIS_NAME "diagnosis"

/* Maximum size of a saved document, unpacked. */
#define DOCUMENT_MAX ((size_t)256 << 20)

enum { EXIT_NOT_WRITTEN = 2 };

struct recorded_cluster {
	struct keeper *keeper;
	const char *path; /* of the recording; NULL: there is no place for it */
	struct site_id site; /* as it was last saved */
	bool is_named; /* by the configuration, or its own name has been seen */
	const char *link; /* its own name, if that is a link to the recording; else NULL */
	bool troubled; /* the failure to write was reported */
	/* The last times when its status changed: the next CIB belongs to one of them. */
	struct record_time last;
	struct record_time before;
	struct record_time own; /* last time of a CIB without a status: after a failure */
	bool has_cib; /* false: too large to be recorded, and not read for each status */
	struct pace pace;
	uint64_t judged; /* history.note_turn at the last diagnosis */
	struct record_time news; /* of the last document since then, or zero */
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
	int64_t ahead_ms; /* for clock_was_set() */
	int64_t ticked_ms; /* monotonic */
	int64_t discovered_ms;
	bool is_indexing;
	struct arena *arena;
	struct timer tick_timer;
};

static struct record_time record_now(void)
{
	return (struct record_time){ .wall_ms = clock_wall_ms(), .mono_ms = clock_mono_ms() };
}

static bool record_form(enum section_kind kind, enum recording_form *form)
{
	switch (kind) {
	case SECTION_NETWORK: *form = RECORDING_NETWORK; return true;
	case SECTION_PACEMAKER: *form = RECORDING_STATUS; return true;
	case SECTION_COROSYNC: *form = RECORDING_COROSYNC; return true;
	case SECTION_HAPROXY: *form = RECORDING_HAPROXY; return true;
	case SECTION_MOUNTS: *form = RECORDING_MOUNTS; return true;
	default: return false;
	}
}

/* Records a CIB with the time of its status. A status that came while the CIB was read has another one. If the CIB could not be
 * read since its status, it gets the current time: with an earlier one, the failure would hide it. */
static void record_save_cib(struct recorded_cluster *cluster, const struct section *section,
			    const char *text, size_t len)
{
	struct record_time time =
		cluster->last.mono_ms <= section->begun_mono_ms ? cluster->last : cluster->before;
	if (time.wall_ms == 0 || time.mono_ms <= cluster->own.mono_ms)
		time = cluster->own = record_now();
	cluster->has_cib = len <= RECORDED_CIB_MAX;
	keeper_document(cluster->keeper, time, RECORDING_CIB, CIB_NAME, text, len);
}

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
	enum recording_form form;
	struct bytes plain = { 0 };
	struct error err;
	if (source->section == SECTION_CIB)
		record_save_cib(cluster, section, text, len);
	if (source->section == SECTION_SERVER_STATES)
		keeper_set_addresses(cluster->keeper, source->name, section->data.server_states);
	record_learn_name(recorder, cluster, section);
	if (!record_form(source->section, &form))
		return;
	bool saved = source->kind == SOURCE_FILE || source->kind == SOURCE_EXEC;
	if (saved && decode_whole(text, len, DOCUMENT_MAX, &plain, &err)) {
		text = plain.data == NULL ? "" : plain.data;
		len = plain.len;
	}
	const struct record_time time = record_now();
	bool is_new = keeper_document(cluster->keeper, time, form, source->name, text, len);
	bytes_done(&plain);
	if (is_new) {
		cluster->news = time;
		pace_hurry(&cluster->pace);
	}
	if (!is_new || form != RECORDING_STATUS)
		return;
	cluster->before = cluster->last;
	cluster->last = time;
	if (cluster->has_cib)
		engine_read_cib(fleet_engine(recorder->fleet, index));
}

static void record_on_round(void *user, const struct course *course)
{
	keeper_round(user, record_now(), course);
}

static void record_on_drop(void *user, const struct course *course)
{
	keeper_forget_course(user, course);
}

/* A diagnosis gets the time of the document that led to it, so that a replay shows both together.
 * The history notes none until each source has responded or failed. */
static void record_save_diagnosis(struct recorded_cluster *cluster, const struct world_cluster *wc)
{
	if (wc->problems == NULL || wc->history->note_turn == 0)
		return;
	const bool is_new = wc->history->note_turn != cluster->judged;
	const struct record_time now = record_now();
	const bool follows = is_new && llabs(now.wall_ms - cluster->news.wall_ms) < TICK_MS;
	const bool is_due = pace_update(&cluster->pace, wc->problems, is_new, now.mono_ms);
	if (is_due)
		keeper_document(cluster->keeper, follows ? cluster->news : now, RECORDING_DIAGNOSIS,
				DIAGNOSIS_NAME, cluster->pace.document.data,
				cluster->pace.document.len);
	if (is_new || is_due)
		cluster->news = (struct record_time){ 0 };
	cluster->judged = wc->history->note_turn;
}

static enum record_off record_classify_off(const struct fetch_status *status)
{
	if (!snapshot_lacks_stats(status))
		return RECORD_OFF_RETIRED;
	return status->failure == FAILURE_NO_STATS ? RECORD_OFF_NO_STATS
						   : RECORD_OFF_PAGE_ELSEWHERE;
}

static void record_save_status(struct keeper *keeper, enum recording_form form,
			       const struct snapshot_source *source)
{
	const struct fetch_status *status = &source->status;
	const struct record_time now = record_now();
	const bool is_silent_haproxy = form == RECORDING_HAPROXY && snapshot_is_silent(source);
	/* Readers take a stale or late HAProxy for a hung one, and only the first reason is kept. */
	if (is_silent_haproxy && status->is_delay_ours) {
		if (status->state == FETCH_FAILED)
			keeper_lost(keeper, now, form, source->name,
				    "it could not be queried in time");
		return;
	}
	if (is_silent_haproxy && status->confirmed_ms != CLOCK_UNKNOWN)
		keeper_late(keeper, now, form, source->name, fetch_age_ms(status, clock_wall_ms()));
	else if (status->state == FETCH_FAILED)
		keeper_lost(keeper, now, form, source->name, status->reason);
	else if (status->state == FETCH_STALE)
		keeper_lost(keeper, now, form, source->name, "its data is stale");
	else if (status->state == FETCH_OK)
		keeper_back(keeper, now, form, source->name);
	else if (status->state == FETCH_OFF && form == RECORDING_HAPROXY)
		keeper_off(keeper, now, source->name, record_classify_off(status), status->reason);
}

/* Records which sources fail and which respond, and the diagnosis. */
static void record_on_changed(void *user)
{
	struct recorder *recorder = user;
	const struct world world = fleet_world(recorder->fleet);
	for (size_t i = 0; i < world.count; i++) {
		const struct snapshot *snapshot = world.clusters[i].snapshot;
		struct keeper *keeper = recorder->clusters[i].keeper;
		const struct record_time now = record_now();
		/* A CIB without text means that the last one may be outdated. */
		if (snapshot->cib_status.state == FETCH_FAILED &&
		    keeper_document(keeper, now, RECORDING_CIB, CIB_NAME, NULL, 0))
			recorder->clusters[i].own = now;
		for (size_t k = 0; k < snapshot->source_count; k++) {
			const struct snapshot_source *source = &snapshot->sources[k];
			enum recording_form form;
			if (!record_form(source->section_kind, &form))
				continue;
			/* The hosts may turn out to have neither Pacemaker nor corosync. */
			if (form != RECORDING_HAPROXY && source->section == NULL &&
			    !engine_has_survey(fleet_engine(recorder->fleet, i)))
				continue;
			record_save_status(keeper, form, source);
		}
		record_save_diagnosis(&recorder->clusters[i], &world.clusters[i]);
		if (site_update(&recorder->clusters[i].site, world.clusters[i].site))
			recordings_note_owner(recorder->clusters[i].path,
					      &recorder->clusters[i].site);
	}
}

/* Reports trouble once: a disk may be full for a whole night. */
static void record_report_trouble(struct recorder *recorder, size_t index)
{
	const char *trouble = keeper_trouble(recorder->clusters[index].keeper);
	if ((trouble != NULL) == recorder->clusters[index].troubled)
		return;
	recorder->clusters[index].troubled = trouble != NULL;
	fprintf(stderr, "holter: %s: %s\n", fleet_name(recorder->fleet, index),
		trouble != NULL ? trouble : "recording continues");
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
	const struct record_time time = record_now();
	timer_start(recorder->loop.io, &recorder->tick_timer, TICK_MS, record_tick, recorder);
	int64_t step_ms = clock_watch(&recorder->clock, time.wall_ms, time.mono_ms);
	if (step_ms != 0)
		fleet_clock_set(recorder->fleet);
	/* The monotonic clock stops during a suspend, which therefore looks like a step. */
	const bool was_set = clock_was_set(&recorder->ahead_ms) != 0;
	const int64_t suspended_ms = step_ms > 0 && !was_set ? step_ms : 0;
	const int64_t paused_ms = time.mono_ms - recorder->ticked_ms + suspended_ms;
	recorder->ticked_ms = time.mono_ms;
	fleet_tick(recorder->fleet);
	source_log_update(&recorder->source_log, recorder->fleet);
	for (size_t i = 0; i < recorder->count; i++) {
		if (step_ms != 0)
			keeper_clock_set(recorder->clusters[i].keeper, time, step_ms);
		if (paused_ms > PAUSE_MS)
			keeper_paused(recorder->clusters[i].keeper, time, paused_ms);
		const struct world_cluster wc = engine_world(fleet_engine(recorder->fleet, i));
		record_save_diagnosis(&recorder->clusters[i], &wc);
		keeper_tick(recorder->clusters[i].keeper, record_now());
		record_restore_names(&recorder->clusters[i]);
		record_report_trouble(recorder, i);
		record_index_if_due(recorder, &recorder->clusters[i]);
	}
	if (time.mono_ms - recorder->discovered_ms >= DISCOVERY_MS) {
		recorder->discovered_ms = time.mono_ms;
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

static struct keeper *record_open_keeper(const struct settings *settings, const char *cluster,
					 const char *path, struct arena *arena, struct error *err)
{
	char host[256] = "";
	char begun[CLOCK_MOMENT_SIZE]; /* in ms: readers tell processes apart by it */
	gethostname(host, sizeof(host) - 1);
	const struct keeper_options options = {
		.folder = path,
		.about = arena_printf(
			arena,
			"program %s\ncluster %s\nhost %s\nbegun %s\n" RECORD_BEGIN_LOCK
			" 1\n" RECORD_BEGIN_SERIES " 1\n",
			PACKAGE_VERSION, cluster, host, clock_moment(clock_wall_ms(), begun)),
		.max_bytes = (uint64_t)settings_number(settings, OPT_KEEP_MB) * 1000 * 1000,
		.max_age_ms = settings_ms(settings, OPT_KEEP, 0),
	};
	if (options.folder == NULL)
		return NULL;
	struct keeper *keeper = keeper_open(&options, record_now(), err);
	if (keeper != NULL && cluster_settings_is_unnamed(cluster))
		fprintf(stderr, "holter: recording to %s\n", options.folder);
	else if (keeper != NULL)
		fprintf(stderr, "holter: recording %s to %s\n", cluster, options.folder);
	return keeper;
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
	const char *folder = cluster->path;
	const char *const first[] = { program_self(), "report", "--format=csv", folder };
	struct vec files = { 0 };
	if (first[0] == NULL || folder == NULL)
		return;
	const char *const *argv =
		settings_pass_on(settings, FOR_REPORT, settings->clusters[index].config, first,
				 ARRAY_SIZE(first), recorder->arena);
	cluster->indexer = request_in_background(argv, CLOCK_HOUR_MS, DOCUMENT_MAX);
	cluster->indexed = record_current_period();
	if (segments_list(folder, &files, NULL) && files.count > 0) {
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
	const char *folder = recorder->clusters[index].path;
	if (folder != NULL)
		fleet_history(recorder->fleet, index)->incidents =
			resume_incidents(folder, RESUME_MS, clock_wall_ms());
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
		struct keeper *keeper = record_open_keeper(settings, fleet_name(recorder.fleet, i),
							   path, recorder.arena, &err);
		ok = keeper != NULL;
		recorder.clusters[i] = (struct recorded_cluster){
			.keeper = keeper,
			.path = path,
			.site = known,
			.is_named = settings->clusters[i].name != NULL,
			.has_cib = true,
		};
		fleet_history(recorder.fleet, i)->course_tap =
			(struct course_tap){ record_on_round, record_on_drop, keeper };
		record_resume(&recorder, i);
		record_plan_indexing(&recorder, i);
	}
	if (ok) {
		record_start_earlier(&recorder, settings);
		recorder.ticked_ms = recorder.discovered_ms = clock_mono_ms();
		fleet_start(recorder.fleet);
		record_tick(&recorder);
		main_loop_run(&recorder.loop);
	} else {
		error_tell(&err, EXIT_USAGE);
	}
	source_log_done(&recorder.source_log);
	fleet_free(recorder.fleet);
	for (size_t i = 0; i < recorder.count; i++) {
		pace_done(&recorder.clusters[i].pace);
		keeper_close(recorder.clusters[i].keeper, record_now(),
			     recorder.loop.signal == 0 ? NULL : strsignal(recorder.loop.signal));
	}
	main_loop_done(&recorder.loop);
	arena_free(recorder.arena);
	return ok ? EXIT_SUCCESS : EXIT_NOT_WRITTEN;
}
