/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Passes an engine's polls and diagnoses to the recorder. */

#include "engine/recording_writer.h"

#include <stdlib.h>
#include <unistd.h>

#include "base/bytes.h"
#include "base/clock.h"
#include "base/clock_watch.h"
#include "base/files/decode.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "collectors/source.h"
#include "config.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/recorded/pace.h"
#include "engine/engine.h"
#include "history/recording/cib.h"
#include "history/recording/recorder.h"

#define TICK_MS 1000
/* Sources are polled at least this often: a longer pause of the process is a gap. */
#define PAUSE_MS 5000

/* Names of sources in the recording. */
#define CIB_NAME       "cib"
#define DIAGNOSIS_NAME "diagnosis"

/* Maximum size of a saved document, unpacked. */
#define DOCUMENT_MAX ((size_t)256 << 20)

struct recording_writer {
	struct recorder *recorder;
	struct engine *engine;
	struct clock_watch clock;
	int64_t ahead_ms; /* for clock_was_set() */
	int64_t ticked_ms; /* monotonic; 0: never */
	/* The last times when its status changed: the next CIB belongs to one of them. */
	struct record_time last;
	struct record_time before;
	struct record_time own; /* last time of a CIB without a status: after a failure */
	bool has_cib; /* false: too large to be recorded, and not read for each status */
	struct pace pace;
	uint64_t judged; /* history.note_turn at the last diagnosis */
	struct record_time news; /* of the last document since then, or zero */
};

static struct record_time recording_writer_now(void)
{
	return (struct record_time){ .wall_ms = clock_wall_ms(), .mono_ms = clock_mono_ms() };
}

static bool recording_writer_form(enum section_kind kind, enum recording_form *form)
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
static void recording_writer_save_cib(struct recording_writer *writer,
				      const struct section *section, const char *text, size_t len)
{
	struct record_time time =
		writer->last.mono_ms <= section->begun_mono_ms ? writer->last : writer->before;
	if (time.wall_ms == 0 || time.mono_ms <= writer->own.mono_ms)
		time = writer->own = recording_writer_now();
	writer->has_cib = len <= RECORDED_CIB_MAX;
	recorder_document(writer->recorder, time, RECORDING_CIB, CIB_NAME, text, len);
}

bool recording_writer_take_document(struct recording_writer *writer, const struct source *source,
				    const struct section *section, const char *text, size_t len)
{
	enum recording_form form;
	struct bytes plain = { 0 };
	struct error err;
	if (source->section == SECTION_CIB)
		recording_writer_save_cib(writer, section, text, len);
	if (source->section == SECTION_SERVER_STATES)
		recorder_set_addresses(writer->recorder, source->name, section->data.server_states);
	if (!recording_writer_form(source->section, &form))
		return false;
	bool saved = source->kind == SOURCE_FILE || source->kind == SOURCE_EXEC;
	if (saved && decode_whole(text, len, DOCUMENT_MAX, &plain, &err)) {
		text = text_or(plain.data, "");
		len = plain.len;
	}
	const struct record_time time = recording_writer_now();
	bool is_new = recorder_document(writer->recorder, time, form, source->name, text, len);
	bytes_done(&plain);
	if (is_new) {
		writer->news = time;
		pace_hurry(&writer->pace);
	}
	if (!is_new || form != RECORDING_STATUS)
		return false;
	writer->before = writer->last;
	writer->last = time;
	return writer->has_cib;
}

static void recording_writer_on_round(void *user, const struct request_meter *meter)
{
	recorder_round(user, recording_writer_now(), meter);
}

static void recording_writer_on_drop(void *user, const struct request_meter *meter)
{
	recorder_forget_meter(user, meter);
}

/* A diagnosis gets the time of the document that led to it, so that a replay shows both together.
 * The history notes none until each source has responded or failed. */
static void recording_writer_save_diagnosis(struct recording_writer *writer,
					    const struct world_cluster *wc)
{
	if (wc->problems == NULL || wc->history->note_turn == 0)
		return;
	const bool is_new = wc->history->note_turn != writer->judged;
	const struct record_time now = recording_writer_now();
	const bool follows = is_new && llabs(now.wall_ms - writer->news.wall_ms) < TICK_MS;
	const bool is_due = pace_update(&writer->pace, wc->problems, is_new, now.mono_ms);
	if (is_due)
		recorder_document(writer->recorder, follows ? writer->news : now,
				  RECORDING_DIAGNOSIS, DIAGNOSIS_NAME, writer->pace.document.data,
				  writer->pace.document.len);
	if (is_new || is_due)
		writer->news = (struct record_time){ 0 };
	writer->judged = wc->history->note_turn;
}

static enum record_off recording_writer_classify_off(const struct fetch_status *status)
{
	if (!snapshot_lacks_stats(status))
		return RECORD_OFF_RETIRED;
	return status->failure == FAILURE_NO_STATS ? RECORD_OFF_NO_STATS
						   : RECORD_OFF_PAGE_ELSEWHERE;
}

static void recording_writer_save_failure(struct recorder *recorder, struct record_time now,
					  enum recording_form form,
					  const struct snapshot_source *source)
{
	const struct fetch_status *status = &source->status;
	char text[sizeof(status->reason) + 32];
	const bool is_stopped =
		(form == RECORDING_STATUS || form == RECORDING_CIB) && status->stopped_hosts > 0;
	recorder_lost(recorder, now, form, source->name,
		      is_stopped ? record_format_stopped(status->stopped_hosts, status->reason,
							 text, sizeof(text))
				 : status->reason);
}

static void recording_writer_save_status(struct recorder *recorder, enum recording_form form,
					 const struct snapshot_source *source)
{
	const struct fetch_status *status = &source->status;
	const struct record_time now = recording_writer_now();
	const bool is_silent_haproxy =
		form == RECORDING_HAPROXY &&
		(snapshot_is_silent(source) ||
		 (status->state == FETCH_STALE && !same_text(source->kind, "file")));
	/* Readers take a stale or late HAProxy for a hung one, and only the first reason is kept. */
	if (is_silent_haproxy && status->is_delay_ours) {
		if (status->state == FETCH_FAILED)
			recorder_lost(recorder, now, form, source->name,
				      "it could not be queried in time");
		return;
	}
	if (is_silent_haproxy && status->confirmed_ms != CLOCK_UNKNOWN)
		recorder_late(recorder, now, form, source->name,
			      fetch_age_ms(status, clock_wall_ms()));
	else if (status->state == FETCH_FAILED)
		recording_writer_save_failure(recorder, now, form, source);
	else if (status->state == FETCH_STALE)
		recorder_lost(recorder, now, form, source->name, "its data is stale");
	else if (status->state == FETCH_OK)
		recorder_back(recorder, now, form, source->name);
	else if (status->state == FETCH_OFF && form == RECORDING_HAPROXY)
		recorder_off(recorder, now, source->name, recording_writer_classify_off(status),
			     status->reason);
}

void recording_writer_note_state(struct recording_writer *writer)
{
	const struct world_cluster wc = engine_world(writer->engine);
	const struct snapshot *snapshot = wc.snapshot;
	const struct record_time now = recording_writer_now();
	/* A CIB without text means that the last one may be outdated. */
	if (snapshot->cib_status.state == FETCH_FAILED &&
	    recorder_document(writer->recorder, now, RECORDING_CIB, CIB_NAME, NULL, 0))
		writer->own = now;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		enum recording_form form;
		if (!recording_writer_form(source->section_kind, &form))
			continue;
		/* The hosts may turn out to have neither Pacemaker nor corosync. */
		if (form != RECORDING_HAPROXY && source->section == NULL &&
		    !engine_has_discovery(writer->engine))
			continue;
		recording_writer_save_status(writer->recorder, form, source);
	}
	recording_writer_save_diagnosis(writer, &wc);
}

void recording_writer_tick(struct recording_writer *writer)
{
	const struct record_time time = recording_writer_now();
	const int64_t step_ms = clock_watch(&writer->clock, time.wall_ms, time.mono_ms);
	/* The monotonic clock stops during a suspend or a prompt, which therefore looks like a step. */
	const bool was_set = clock_was_set(&writer->ahead_ms) != 0;
	const int64_t suspended_ms = step_ms > 0 && !was_set ? step_ms : 0;
	const int64_t paused_ms = time.mono_ms - writer->ticked_ms + suspended_ms;
	if (step_ms != 0)
		recorder_clock_set(writer->recorder, time, step_ms);
	if (writer->ticked_ms != 0 && paused_ms > PAUSE_MS)
		recorder_paused(writer->recorder, time, paused_ms);
	writer->ticked_ms = time.mono_ms;
	const struct world_cluster wc = engine_world(writer->engine);
	recording_writer_save_diagnosis(writer, &wc);
	recorder_tick(writer->recorder, recording_writer_now());
}

void recording_writer_mark(struct recording_writer *writer)
{
	recorder_mark(writer->recorder, recording_writer_now());
}

const char *recording_writer_error(const struct recording_writer *writer)
{
	return recorder_error(writer->recorder);
}

struct recording_writer *recording_writer_open(const struct recording_writer_options *options,
					       struct error *err)
{
	char host[256] = "";
	char begun[CLOCK_MOMENT_SIZE]; /* in ms: readers tell processes apart by it */
	struct bytes about = { 0 };
	gethostname(host, sizeof(host) - 1);
	bytes_printf(&about,
		     "program %s\ncluster %s\nhost %s\nbegun %s\n" RECORD_BEGIN_LOCK
		     " 1\n" RECORD_BEGIN_SERIES " 1\n",
		     PACKAGE_VERSION, options->cluster, host, clock_moment(clock_wall_ms(), begun));
	const struct recorder_options kept = { .dir = options->dir,
					       .about = about.data,
					       .max_bytes = options->max_bytes,
					       .max_age_ms = options->max_age_ms };
	struct recorder *recorder = recorder_open(&kept, recording_writer_now(), err);
	bytes_done(&about);
	if (recorder == NULL)
		return NULL;
	struct recording_writer *writer = xcalloc(1, sizeof(*writer));
	writer->recorder = recorder;
	writer->has_cib = true;
	return writer;
}

void recording_writer_attach(struct recording_writer *writer, struct engine *engine)
{
	writer->engine = engine;
	engine_history(engine)->meter_tap =
		(struct request_meter_tap){ recording_writer_on_round, recording_writer_on_drop,
					    writer->recorder };
}

void recording_writer_detach(struct recording_writer *writer)
{
	engine_history(writer->engine)->meter_tap = (struct request_meter_tap){ 0 };
}

void recording_writer_close(struct recording_writer *writer, const char *reason)
{
	if (writer == NULL)
		return;
	pace_done(&writer->pace);
	recorder_close(writer->recorder, recording_writer_now(), reason);
	free(writer);
}
