/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides what to record for a cluster and when, starts new segments, and survives write errors. */

#include "history/recording/recorder.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/bytes.h"
#include "base/hash.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/changes/request_meters.h"
#include "history/recording/cib.h"
#include "history/recording/fencings.h"
#include "history/recording/haproxy_state.h"
#include "history/recording/operations.h"
#include "history/recording/request_log.h"
#include "history/recording/segments.h"
#include "history/recording/traffic.h"

#define MARK_MS 60000
/* Each attempt to begin a segment packs all documents. */
#define RETRY_MS 1000
/* A poll is judged within this time. */
#define JUDGED_MS 30000

struct kept_source {
	enum recording_form form;
	char *name;
	uint16_t number;
	struct bytes steady; /* its last document, normalised */
	struct haproxy_state_memory table;
	struct traffic_memory traffic[TRAFFIC_PART_COUNT];
	struct operations_memory operations;
	struct fencings_memory fencings;
	bool lost;
	enum record_off off; /* if it is lost */
};

/* A time in which nothing can be written. The writer still gets each document, so the segment that ends the gap has the current ones. */
struct recorder_gap {
	bool open;
	int64_t since_ms; /* monotonic */
	int64_t tried_ms; /* monotonic: the last attempt to end it */
	int64_t step_ms; /* by how much the wall clock was set meanwhile */
};

struct recorder {
	struct segments *segments;
	struct writer *writer;
	char *about;
	enum traffic_part first_part; /* of those that are recorded */
	struct vec sources; /* struct kept_source */
	struct request_log requests;
	struct bytes out; /* records to be written */
	int64_t marked_ms; /* monotonic */
	int64_t opened_ms; /* monotonic */
	int64_t begun_ms; /* of the current segment, monotonic */
	bool unsynced;
	struct record_time
		latest; /* of all calls: a CIB comes with the earlier time of its status */
	struct record_time ticked;
	struct recorder_gap gap;
	struct error error; /* "": none */
};

static void recorder_put_number(struct recorder *recorder, struct record_time now,
				enum record_kind kind, int64_t number)
{
	char text[32];
	snprintf(text, sizeof(text), "%" PRId64, number);
	writer_note(recorder->writer, now, kind, 0, text, strlen(text), &recorder->out);
}

/* A clock that is set in a gap is recorded at its end. Until then, records have the old time. */
static struct record_time recorder_recorded_time(const struct recorder *recorder,
						 struct record_time now)
{
	return (struct record_time){ now.wall_ms - recorder->gap.step_ms, now.mono_ms };
}

/* Adds what readers have missed in the gap besides documents. */
static void recorder_put_gap(struct recorder *recorder)
{
	const struct record_time end = recorder_recorded_time(recorder, recorder->latest);
	VEC_FOREACH (const struct kept_source, source, &recorder->sources) {
		if (source->number != 0 && !source->lost && source->form != RECORDING_CIB)
			writer_note(recorder->writer, end, RECORD_BACK, source->number, NULL, 0,
				    &recorder->out);
	}
	recorder_put_number(recorder, end, RECORD_GAP, end.mono_ms - recorder->gap.since_ms);
	if (recorder->gap.step_ms != 0)
		recorder_put_number(recorder, recorder->latest, RECORD_CLOCK,
				    recorder->gap.step_ms);
}

static void recorder_open_gap(struct recorder *recorder)
{
	if (!recorder->gap.open)
		recorder->gap =
			(struct recorder_gap){ .open = true, .since_ms = recorder->latest.mono_ms };
}

/* Begins a segment with the current documents. That ends a gap; a failure opens one. */
static void recorder_begin_segment(struct recorder *recorder)
{
	struct error err = { "" };
	bool ok = segments_begin(recorder->segments, recorder->latest, &err);
	if (ok) {
		writer_begin(recorder->writer, recorder_recorded_time(recorder, recorder->latest),
			     recorder->about, &recorder->out);
		if (recorder->gap.open)
			recorder_put_gap(recorder);
		ok = segments_write(recorder->segments, recorder->out.data, recorder->out.len,
				    &err);
		bytes_reset(&recorder->out);
	}
	if (ok) {
		if (recorder_error(recorder) != NULL)
			log_notice("recording continues");
		if (recorder->gap.step_ms != 0)
			writer_set_clock(recorder->writer, recorder->latest);
		recorder->begun_ms = recorder->latest.mono_ms;
		recorder->requests.is_overtaken = true;
		recorder->gap = (struct recorder_gap){ .open = false };
		recorder->error = (struct error){ "" };
		recorder->unsynced = true;
	} else {
		if (recorder_error(recorder) == NULL)
			log_error("%s", err.text);
		recorder_open_gap(recorder);
		recorder->gap.tried_ms = recorder->latest.mono_ms;
		recorder->error = err;
	}
	segments_set_writing(recorder->segments, ok);
}

/* Writes the records in `out`. If that fails another segment is begun, since later records would be differences to the missing ones. */
static void recorder_flush(struct recorder *recorder)
{
	struct error err;
	recorder->requests.is_overtaken |= recorder->out.len > 0;
	bool failed =
		!recorder->gap.open && recorder->out.len > 0 &&
		!segments_write(recorder->segments, recorder->out.data, recorder->out.len, &err);
	bytes_reset(&recorder->out);
	if (!failed)
		return;
	recorder_open_gap(recorder);
	recorder_begin_segment(recorder);
}

/* Begins another segment if that is due. */
static void recorder_prepare_segment(struct recorder *recorder, struct record_time now)
{
	if (now.mono_ms >= recorder->latest.mono_ms)
		recorder->latest = now;
	if (recorder->gap.open ? recorder->latest.mono_ms - recorder->gap.tried_ms >= RETRY_MS
			       : segments_is_full(recorder->segments, recorder->latest.wall_ms))
		recorder_begin_segment(recorder);
}

/* Writes a record that is no document. */
static void recorder_note(struct recorder *recorder, struct record_time now, enum record_kind kind,
			  uint16_t source, const char *text, size_t len)
{
	recorder_prepare_segment(recorder, now);
	writer_note(recorder->writer, now, kind, source, text, len, &recorder->out);
	recorder_flush(recorder);
}

static void recorder_put_numbers(struct recorder *recorder, struct record_time now,
				 const struct kept_source *source, const struct bytes *text)
{
	if (text->len > 0)
		recorder_note(recorder, now, RECORD_NUMBERS, source->number, text->data, text->len);
}

/* A record about all HAProxys goes to the first one. */
static void recorder_put_requests(void *user, uint64_t haproxy, const struct bytes *text)
{
	struct recorder *recorder = user;
	const struct kept_source *found = NULL;
	VEC_FOREACH (const struct kept_source, source, &recorder->sources) {
		const char *colon = strchr(source->name, ':');
		if (source->form != RECORDING_HAPROXY || source->steady.data == NULL)
			continue;
		if (found == NULL || (colon != NULL && hash_text(1, colon + 1) == haproxy))
			found = source;
	}
	if (found != NULL)
		recorder_put_numbers(recorder, recorder->ticked, found, text);
}

void recorder_round(struct recorder *recorder, struct record_time now,
		    const struct request_meter *meter)
{
	/* A busy host judges a poll late. Any other age comes from a step of the wall clock. */
	const int64_t age_ms = now.wall_ms - meter->seen_ms;
	request_log_add(&recorder->requests, meter,
			now.mono_ms - (age_ms > 0 && age_ms < JUDGED_MS ? age_ms : 0));
}

void recorder_forget_meter(struct recorder *recorder, const struct request_meter *meter)
{
	request_log_forget(&recorder->requests, meter);
}

struct recorder *recorder_open(const struct recorder_options *options, struct record_time now,
			       struct error *err)
{
	struct segments *segments =
		segments_open(options->dir, options->max_bytes, options->max_age_ms, err);
	if (segments == NULL)
		return NULL;
	struct recorder *recorder = xcalloc(1, sizeof(*recorder));
	recorder->segments = segments;
	recorder->writer = writer_new();
	recorder->about = xstrdup(options->about);
	/* A series has the failed requests. Only the demo's generated days lack one. */
	const bool has_series = record_find_value(options->about, RECORD_BEGIN_SERIES) != NULL;
	recorder->first_part = has_series ? TRAFFIC_PROXIES : TRAFFIC_ERRORS;
	recorder->opened_ms = now.mono_ms;
	recorder->marked_ms = now.mono_ms;
	recorder->requests.begun_ms = now.mono_ms;
	recorder->latest = now;
	recorder_begin_segment(recorder);
	if (!recorder->gap.open)
		return recorder;
	if (err != NULL)
		*err = recorder->error;
	recorder_close(recorder, now, NULL);
	return NULL;
}

void recorder_close(struct recorder *recorder, struct record_time now, const char *reason)
{
	if (recorder == NULL)
		return;
	/* A last attempt, however recent the one before. */
	recorder->gap.tried_ms -= RETRY_MS;
	recorder->ticked = now;
	request_log_end(&recorder->requests, now.mono_ms, recorder_put_requests, recorder);
	if (reason != NULL)
		recorder_note(recorder, now, RECORD_END, 0, reason, strlen(reason));
	VEC_FOREACH (struct kept_source, source, &recorder->sources) {
		free(source->name);
		bytes_done(&source->steady);
		haproxy_state_memory_done(&source->table);
		for (size_t part = 0; part < TRAFFIC_PART_COUNT; part++)
			traffic_memory_done(&source->traffic[part]);
		operations_memory_done(&source->operations);
		fencings_memory_done(&source->fencings);
	}
	vec_done(&recorder->sources);
	bytes_done(&recorder->out);
	writer_free(recorder->writer);
	segments_close(recorder->segments);
	free(recorder->about);
	free(recorder);
}

static struct kept_source *recorder_find_source(struct recorder *recorder, enum recording_form form,
						const char *name)
{
	VEC_FOREACH (struct kept_source, source, &recorder->sources) {
		if (source->form == form && strcmp(source->name, name) == 0)
			return source;
	}
	struct kept_source *source = vec_add(&recorder->sources, sizeof(*source));
	source->form = form;
	source->name = xstrdup(name);
	return source;
}

/* Makes sure that the source has a number. False if there are too many. */
static bool recorder_prepare_source(struct recorder *recorder, struct record_time now,
				    struct kept_source *source)
{
	recorder_prepare_segment(recorder, now);
	if (source->number == 0)
		source->number =
			writer_source(recorder->writer, now, recording_form_word(source->form),
				      source->name, &recorder->out);
	return source->number != 0;
}

/* Notes that a lost source is back, with the same document. */
static void recorder_note_back(struct recorder *recorder, struct record_time now,
			       struct kept_source *source)
{
	if (!source->lost || !recorder_prepare_source(recorder, now, source))
		return;
	writer_note(recorder->writer, now, RECORD_BACK, source->number, NULL, 0, &recorder->out);
	source->lost = false;
	recorder_flush(recorder);
}

/* Makes the short form of an answer. False if there is none. */
static bool recorder_shorten(struct kept_source *source, struct record_time now, const char *text,
			     size_t len, struct bytes *out)
{
	struct error err;
	if (source->form == RECORDING_HAPROXY) {
		if (haproxy_state_keep(&source->table, text, len, now.wall_ms, out))
			return true;
		log_warning("%s: the response contains no table to record", source->name);
		return false;
	}
	bytes_reset(&source->operations.fresh);
	/* The previous CIB is no longer valid. */
	if (len == 0) {
		bytes_append_string(out, RECORDED_CIB_NOT_KNOWN "\n");
	} else if (!cib_shorten(text, len, &source->operations, out, &err)) {
		log_warning("%s: cannot record the CIB: %s", source->name, err.text);
		bytes_reset(out);
		bytes_printf(out, RECORDED_CIB_NOT_KNOWN ": %s\n", err.text);
	}
	return true;
}

/* Writes HAProxy's counters if that is due. */
static void recorder_put_traffic(struct recorder *recorder, struct record_time now,
				 struct kept_source *source, const char *answer, size_t len)
{
	struct bytes text = { 0 };
	if (source->number == 0)
		return;
	for (enum traffic_part part = recorder->first_part; part < TRAFFIC_PART_COUNT; part++) {
		bytes_reset(&text);
		if (traffic_keep(&source->traffic[part], part, answer, len, now.mono_ms, &text))
			recorder_put_numbers(recorder, now, source, &text);
	}
	bytes_done(&text);
}

bool recorder_document(struct recorder *recorder, struct record_time now, enum recording_form form,
		       const char *name, const char *text, size_t len)
{
	struct kept_source *source = recorder_find_source(recorder, form, name);
	struct bytes kept = { 0 };
	struct bytes steady = { 0 };
	const char *answer = text;
	const size_t answer_len = len;
	bool is_new = false;
	if (form == RECORDING_HAPROXY || form == RECORDING_CIB) {
		if (!recorder_shorten(source, now, text, len, &kept)) {
			bytes_done(&kept);
			return false;
		}
		text = kept.data;
		len = kept.len;
	}
	normalize_text(form, text, len, &steady);
	if (source->steady.data != NULL && source->steady.len == steady.len &&
	    memcmp(source->steady.data, steady.data, steady.len) == 0) {
		recorder_note_back(recorder, now, source);
	} else if (recorder_prepare_source(recorder, now, source)) {
		/* Exit reasons and node attributes can hold secrets. */
		if (form == RECORDING_STATUS) {
			secret_mask(&kept, answer, answer_len, NULL);
			text = kept.data;
			len = kept.len;
		}
		writer_document(recorder->writer, recorder_recorded_time(recorder, now),
				source->number, text, len, &recorder->out);
		source->lost = false;
		recorder_flush(recorder);
		recorder->unsynced = true;
		bytes_done(&source->steady);
		source->steady = steady;
		is_new = true;
	}
	if (!is_new)
		bytes_done(&steady);
	if (form == RECORDING_HAPROXY)
		recorder_put_traffic(recorder, now, source, answer, answer_len);
	if (form == RECORDING_CIB && is_new)
		recorder_put_numbers(recorder, now, source, &source->operations.fresh);
	if (form == RECORDING_STATUS && is_new) {
		fencings_keep(&source->fencings, now, answer, answer_len);
		recorder_put_numbers(recorder, now, source, &source->fencings.fresh);
	}
	bytes_done(&kept);
	return is_new;
}

void recorder_set_addresses(struct recorder *recorder, const char *name,
			    const struct server_states *states)
{
	haproxy_state_set_addresses(&recorder_find_source(recorder, RECORDING_HAPROXY, name)->table,
				    states);
}

static void recorder_note_lost(struct recorder *recorder, struct record_time now,
			       struct kept_source *source, enum record_off off, const char *reason)
{
	if ((source->lost && source->off == off) || !recorder_prepare_source(recorder, now, source))
		return;
	source->off = off;
	reason = text_if_empty(reason, "no response");
	writer_note(recorder->writer, now, RECORD_LOST, source->number, reason, strlen(reason),
		    &recorder->out);
	source->lost = true;
	recorder_flush(recorder);
	recorder->unsynced = true;
}

void recorder_lost(struct recorder *recorder, struct record_time now, enum recording_form form,
		   const char *name, const char *reason)
{
	recorder_note_lost(recorder, now, recorder_find_source(recorder, form, name),
			   RECORD_NOT_OFF, reason);
}

void recorder_off(struct recorder *recorder, struct record_time now, const char *name,
		  enum record_off off, const char *reason)
{
	char text[512];
	struct kept_source *source = recorder_find_source(recorder, RECORDING_HAPROXY, name);
	if (off == RECORD_OFF_RETIRED && source->number == 0)
		return;
	snprintf(text, sizeof(text), "%s%s", record_off_prefix(off), reason);
	recorder_note_lost(recorder, now, source, off, text);
}

void recorder_late(struct recorder *recorder, struct record_time now, enum recording_form form,
		   const char *name, int64_t silent_ms)
{
	char reason[64];
	snprintf(reason, sizeof(reason), RECORD_LOST_LATE "%" PRId64 "s", silent_ms / 1000);
	recorder_lost(recorder, now, form, name, reason);
}

void recorder_back(struct recorder *recorder, struct record_time now, enum recording_form form,
		   const char *name)
{
	struct kept_source *source = recorder_find_source(recorder, form, name);
	if (source->steady.data != NULL)
		recorder_note_back(recorder, now, source);
}

void recorder_clock_set(struct recorder *recorder, struct record_time now, int64_t by_ms)
{
	recorder_prepare_segment(recorder, now);
	recorder_put_number(recorder, now, RECORD_CLOCK, by_ms);
	recorder_flush(recorder);
	if (recorder->gap.open)
		recorder->gap.step_ms += by_ms;
	else
		writer_set_clock(recorder->writer, now);
}

void recorder_paused(struct recorder *recorder, struct record_time now, int64_t for_ms)
{
	recorder_prepare_segment(recorder, now);
	recorder_put_number(recorder, now, RECORD_GAP, for_ms);
	recorder_flush(recorder);
	if (recorder->gap.open)
		recorder->gap.since_ms = MIN(recorder->gap.since_ms, now.mono_ms - for_ms);
}

/* The next segment begins with copies that can be days old. If the segments of those days are gone
 * too, the copies would pass for a time without outages. */
static int64_t recorder_lost_since_ms(const struct recorder *recorder)
{
	return segments_is_empty(recorder->segments) ? recorder->opened_ms : recorder->begun_ms;
}

/* Writes to a removed file still succeed. What it held becomes a gap, which a new segment ends. */
static void recorder_check_files(struct recorder *recorder, struct record_time now)
{
	const bool is_removed = segments_is_removed(recorder->segments);
	if (!is_removed && segments_is_locked(recorder->segments))
		return;
	log_warning("the recording's files were removed; starting a new segment");
	recorder->gap = (struct recorder_gap){
		.open = true,
		.since_ms = is_removed ? recorder_lost_since_ms(recorder) : now.mono_ms,
		.tried_ms = now.mono_ms - RETRY_MS,
	};
}

void recorder_mark(struct recorder *recorder, struct record_time now)
{
	recorder_note(recorder, now, RECORD_MARK, 0, NULL, 0);
	recorder->marked_ms = now.mono_ms;
}

void recorder_tick(struct recorder *recorder, struct record_time now)
{
	if (!recorder->gap.open)
		recorder_check_files(recorder, now);
	if (recorder->gap.open)
		recorder_prepare_segment(recorder, now);
	recorder->ticked = now;
	if (now.mono_ms - recorder->marked_ms >= MARK_MS)
		recorder_mark(recorder, now);
	request_log_tick(&recorder->requests, now.mono_ms, recorder_put_requests, recorder);
	if (recorder->unsynced)
		recorder->unsynced = !segments_sync(recorder->segments);
	segments_beat(recorder->segments, now.wall_ms);
}

const char *recorder_error(const struct recorder *recorder)
{
	return text_if_empty(recorder->error.text, NULL);
}
