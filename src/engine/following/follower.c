/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Turns a recording that is streamed from another host into live snapshots. */

#include "engine/following/follower.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/io/work.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "base/zone.h"
#include "collectors/collector.h"
#include "collectors/document.h"
#include "config/cluster.h"
#include "config/follow.h"
#include "diagnosis/recorded/stored.h"
#include "engine/following/link.h"
#include "history/recording/normalize.h"
#include "history/recording/record.h"
#include "history/recording/stream.h"
#include "history/timeline/state_read.h"
#include "model/pacemaker.h"

/* The kind of a followed source, in the list of sources. */
#define KIND "follow"

/* Marks come each minute. After SILENT_MS without one, nothing is being recorded. The server
 * reports that much sooner, unless it or the recorder is a release without heartbeats. */
#define MARK_MS   ((int64_t)60000)
#define SILENT_MS ((int64_t)125000)

/* Smaller differences between the clocks of two hosts are ignored, the time of transmission included. */
#define CLOCKS_MS ((int64_t)2000)

/* Bytes that are parsed at once. */
#define PIECE ((size_t)65536)

/* A source that is shown. */
struct shown_source {
	size_t index; /* in the recording; SIZE_MAX: it is not there */
	const struct stream *read_of; /* the stream of `section` … */
	uint64_t read; /* … and its version there */
	struct source source; /* for its parser */
	struct section *section; /* NULL: nothing was read */
	struct error error; /* why its last document cannot be read; "": it can */
	struct fetch_status status;
};

/* A document that is parsed in pieces: a large one takes longer than a key may wait. */
struct parsing {
	size_t source; /* in `sources` */
	const struct stream *stream; /* that it comes from */
	uint64_t version;
	int64_t received_ms;
	struct bytes text;
	size_t parsed; /* bytes that are parsed */
	struct document *document;
};

struct follower {
	struct follower_options options;
	struct arena *arena; /* names of sources, for snapshots */
	struct stream *stream;
	struct link *link;
	/* The whole answers of its HAProxys, which come beside the recording while the cluster is open in a console or browser; NULL: it is not.
	 * If the other host's holter does not send them, the state stays as it is recorded. */
	struct stream *answers;
	struct link *counts;
	/* struct shown_source: Pacemaker, corosync, the CIB, the file systems, then each HAProxy */
	struct vec sources;
	struct bytes diagnosis; /* the recorder's, if it is current and has incidents */
	struct parsing parsing;
	struct work *work; /* NULL: nothing is to be parsed */
	int64_t ahead_ms; /* how far our clock is ahead of the recorder's */
	uint64_t caught_up; /* stream_caught_up() at the last look */
	uint64_t changes; /* stream_changes() at the last look */
	bool silent; /* there is no data of any source */
	char no_action[300];
	bool given_up;
	char given_up_why[256];
};

enum { PACEMAKER = 0, COROSYNC, CIB, MOUNTS, FIRST_HAPROXY };

static struct shown_source *follower_source_at(const struct follower *follower, size_t index)
{
	return (struct shown_source *)follower->sources.items + index;
}

static struct shown_source *follower_add(struct follower *follower, enum section_kind section,
					 const char *name)
{
	static const char prefix[] = "haproxy:";
	struct shown_source *shown = vec_add(&follower->sources, sizeof(*shown));
	const char *own = arena_strdup(follower->arena, name);
	shown->index = SIZE_MAX;
	shown->source = (struct source){
		.kind = section == SECTION_CIB ? SOURCE_CIB : SOURCE_FILE,
		.section = section,
		.name = own,
		.spec = own,
		.zone = follower->options.cluster->zone,
	};
	if (section == SECTION_HAPROXY)
		shown->source.instance = text_has_prefix(own, prefix) ? own + strlen(prefix) : own;
	shown->status = (struct fetch_status){
		.changed_ms = CLOCK_UNKNOWN,
		.confirmed_ms = CLOCK_UNKNOWN,
		.tried_mono_ms = CLOCK_UNKNOWN,
		.took_ms = -1,
		.interval_ms = MARK_MS,
		.pushed = true,
	};
	return shown;
}

/* Finds the shown source for one of the stream. A cluster has one Pacemaker, whatever its name in the recording. */
static struct shown_source *follower_find(struct follower *follower,
					  const struct stream_source *source)
{
	switch (source->form) {
	case RECORDING_STATUS: return follower_source_at(follower, PACEMAKER);
	case RECORDING_COROSYNC: return follower_source_at(follower, COROSYNC);
	case RECORDING_CIB: return follower_source_at(follower, CIB);
	case RECORDING_MOUNTS: return follower_source_at(follower, MOUNTS);
	case RECORDING_ANSWER:
	case RECORDING_DIAGNOSIS:
	case RECORDING_FORM_COUNT: return NULL;
	case RECORDING_NETWORK:
	case RECORDING_HAPROXY: break;
	}
	for (size_t i = FIRST_HAPROXY; i < follower->sources.count; i++) {
		if (strcmp(follower_source_at(follower, i)->source.name, source->name) == 0)
			return follower_source_at(follower, i);
	}
	return follower_add(follower,
			    source->form == RECORDING_NETWORK ? SECTION_NETWORK : SECTION_HAPROXY,
			    source->name);
}

/* Whether HAProxy's counters have come, or cannot come. */
static bool follower_counts_are_answered(const struct follower *follower)
{
	return follower->counts == NULL || link_error(follower->counts) != NULL ||
	       stream_caught_up(follower->answers) > 0;
}

/* Returns the stream that now has a source, and its index there; NULL: none has. Prefers HAProxy's counters, which come with its state. */
static struct stream *follower_find_stream(const struct follower *follower,
					   const struct shown_source *shown, size_t *index)
{
	bool counted = shown->source.section == SECTION_HAPROXY && shown->index != SIZE_MAX &&
		       follower->counts != NULL && link_error(follower->counts) == NULL;
	for (size_t i = 0; counted && i < stream_source_count(follower->answers); i++) {
		const struct stream_source source = stream_source(follower->answers, i);
		if (source.form != RECORDING_ANSWER || source.version == 0 || source.lost != NULL ||
		    strcmp(source.name, shown->source.name) != 0)
			continue;
		*index = i;
		return follower->answers;
	}
	*index = shown->index;
	return shown->index == SIZE_MAX ? NULL : follower->stream;
}

/* Returns why there is no data of any source; NULL: there is. */
static const char *follower_find_error(const struct follower *follower, int64_t now_ms,
				       char out[static 256])
{
	const char *host = follower->options.cluster->follow->host;
	const char *error = link_error(follower->link);
	int64_t seen_ms = stream_seen_ms(follower->stream) + follower->ahead_ms;
	if (error != NULL)
		return error;
	if (follower->given_up)
		return follower->given_up_why;
	if (follower->caught_up == 0 || now_ms - seen_ms <= SILENT_MS)
		return NULL;
	snprintf(out, 256,
		 "%.100s has not recorded anything since then (systemctl start holter-record)",
		 host);
	return out;
}

static void follower_fail(struct fetch_status *status, const char *reason)
{
	status->state = FETCH_FAILED;
	status->failure = FAILURE_OTHER;
	snprintf(status->reason, sizeof(status->reason), "%.*s", (int)sizeof(status->reason) - 1,
		 reason);
}

static void follower_take_loss(struct fetch_status *status, const char *lost)
{
	const enum record_off off = record_parse_off(lost);
	follower_fail(status, record_parse_stopped(lost + strlen(record_off_prefix(off))).reason);
	if (off == RECORD_NOT_OFF)
		return;
	status->state = FETCH_OFF;
	if (off != RECORD_OFF_RETIRED)
		status->failure =
			off == RECORD_OFF_NO_STATS ? FAILURE_NO_STATS : FAILURE_PAGE_ELSEWHERE;
}

static void follower_update_status(const struct follower *follower, struct shown_source *shown,
				   const char *silence)
{
	struct fetch_status *status = &shown->status;
	size_t index;
	const struct stream *stream = follower_find_stream(follower, shown, &index);
	struct stream_source source;
	memset(&source, 0, sizeof(source));
	if (stream != NULL)
		source = stream_source(stream, index);
	const char *ended = stream_end_reason(follower->stream);
	if (stream != follower->stream && stream != NULL)
		ended = silence = NULL;
	if (stream == NULL && follower->caught_up > 0) {
		status->state = FETCH_OFF;
		status->failure = FAILURE_OTHER;
		snprintf(status->reason, sizeof(status->reason), "not recorded");
	} else if (silence != NULL && link_own_fault(follower->link) != NULL) {
		follower_fail(status, link_own_fault(follower->link));
		status->failure = FAILURE_OWN_HOST;
	} else if (silence != NULL) {
		follower_fail(status, silence);
	} else if (follower->caught_up == 0) {
		status->state = FETCH_NEVER;
	} else if (ended != NULL) {
		follower_fail(status, "recording has stopped (systemctl start holter-record)");
	} else if (stream == follower->stream && stream_is_idle(stream)) {
		follower_fail(status, "the recorder has exited, is hung or cannot write (systemctl "
				      "status holter-record)");
	} else if (source.awaited) {
		follower_fail(status, "the recorder has just started");
	} else if (source.lost != NULL) {
		follower_take_loss(status, source.lost);
	} else if (shown->error.text[0] != '\0') {
		follower_fail(status, shown->error.text);
	} else if (shown->section == NULL) {
		status->state = FETCH_NEVER;
	} else {
		int64_t seen_ms = stream_seen_ms(stream);
		status->state = FETCH_OK;
		status->reason[0] = '\0';
		status->changed_ms = shown->section->taken_wall_ms;
		status->confirmed_ms = MAX(seen_ms, source.received_ms) + follower->ahead_ms;
	}
}

/* Names the recorder's own host, since the address may be that of a tunnel. */
static void follower_name_host(struct follower *follower)
{
	char clean[128];
	const char *host = stream_host(follower->stream);
	text_clean(text_if_empty(host, follower->options.cluster->follow->host), clean,
		   sizeof(clean));
	snprintf(follower->no_action, sizeof(follower->no_action),
		 "this console only follows the cluster; to make changes, log in to %s", clean);
}

/* Whether the recorder is running, and this side does not describe the cluster in its own way. */
static bool follower_takes_diagnosis(const struct follower *follower)
{
	const struct cluster_settings *own = follower->options.cluster;
	return !follower->silent && follower->caught_up > 0 &&
	       stream_end_reason(follower->stream) == NULL && !stream_is_idle(follower->stream) &&
	       own->alias_count + own->purpose_count + own->application_count == 0;
}

static void follower_read_diagnosis(struct follower *follower)
{
	bytes_done(&follower->diagnosis);
	if (!follower_takes_diagnosis(follower))
		return;
	for (size_t i = 0; i < stream_source_count(follower->stream); i++) {
		const struct stream_source source = stream_source(follower->stream, i);
		if (source.form == RECORDING_DIAGNOSIS && source.version > 0 && !source.awaited &&
		    !source.gone && follower->diagnosis.len == 0)
			stream_text(follower->stream, i, &follower->diagnosis);
	}
	stream_trim(follower->stream);
	struct live_incidents *incidents = stored_read(&follower->diagnosis);
	if (incidents == NULL)
		bytes_done(&follower->diagnosis);
	live_incidents_unref(incidents);
}

bool follower_copy_diagnosis(const struct follower *follower, struct bytes *copy, int64_t *shift_ms)
{
	*shift_ms = follower->ahead_ms;
	if (same_or_none(copy->data, follower->diagnosis.data))
		return false;
	bytes_done(copy);
	if (follower->diagnosis.len > 0)
		bytes_append(copy, follower->diagnosis.data, follower->diagnosis.len);
	return true;
}

/* Sets the status of each source, and publishes them. */
static void follower_update(struct follower *follower)
{
	char text[256];
	const char *silence = follower_find_error(follower, clock_wall_ms(), text);
	VEC_FOREACH (struct shown_source, shown, &follower->sources)
		follower_update_status(follower, shown, silence);
	follower->silent = silence != NULL;
	follower_read_diagnosis(follower);
	follower_name_host(follower);
	follower->options.changed(follower->options.user);
}

void follower_tick(struct follower *follower)
{
	char text[256];
	link_tick(follower->link);
	if (follower->counts != NULL)
		link_tick(follower->counts);
	if (!follower->silent && follower_find_error(follower, clock_wall_ms(), text) != NULL)
		follower_update(follower);
}

static struct snapshot_source follower_snapshot_source(const struct follower *follower,
						       const struct shown_source *shown)
{
	const bool one = shown->source.section != SECTION_HAPROXY;
	return (struct snapshot_source){
		.name = shown->source.name,
		.kind = KIND,
		.instance = shown->source.instance,
		.host = one ? follower->options.cluster->follow->host : NULL,
		.section_kind = shown->source.section,
		.section =
			snapshot_lacks_stats(&shown->status) ? NULL : section_ref(shown->section),
		.status = shown->status,
	};
}

struct snapshot *follower_snapshot(const struct follower *follower)
{
	const struct shown_source *cib = follower_source_at(follower, CIB);
	const struct shown_source *mounts = follower_source_at(follower, MOUNTS);
	/* These two are no sources of a snapshot. */
	struct snapshot *snapshot = snapshot_new(follower->sources.count - 2);
	snapshot->source_count = 0;
	for (size_t i = 0; i < follower->sources.count; i++) {
		const struct shown_source *shown = follower_source_at(follower, i);
		if (shown->source.section == SECTION_NETWORK) {
			snapshot_add_network(snapshot, shown->source.name, NULL,
					     shown->status.state == FETCH_OK ? shown->section
									     : NULL);
			continue;
		}
		/* A HAProxy that was removed is not missing. */
		bool gone = i >= FIRST_HAPROXY && shown->status.state == FETCH_OFF &&
			    !snapshot_lacks_stats(&shown->status);
		if (i != CIB && i != MOUNTS && !gone)
			snapshot->sources[snapshot->source_count++] =
				follower_snapshot_source(follower, shown);
	}
	if (mounts->status.state == FETCH_OK)
		snapshot->mounts = section_ref(mounts->section);
	snapshot->cib = section_ref(cib->section);
	snapshot->cib_status = cib->status;
	snprintf(snapshot->losses.reason, sizeof(snapshot->losses.reason),
		 "a recorder does not simulate");
	/* The CIB is no source that can fail: the others show that nothing comes. */
	if (cib->status.state == FETCH_FAILED)
		snapshot->cib_status.state = FETCH_OFF;
	return snapshot;
}

static void follower_drop_parsing(struct parsing *parsing)
{
	document_drop(parsing->document);
	bytes_done(&parsing->text);
	*parsing = (struct parsing){ 0 };
}

/* Stores a parsed document; NULL: it could not be parsed because of `err`. */
static void follower_set_section(struct follower *follower, struct section *section,
				 const struct error *err)
{
	const struct parsing *parsing = &follower->parsing;
	struct shown_source *shown = follower_source_at(follower, parsing->source);
	shown->read_of = parsing->stream;
	shown->read = parsing->version;
	shown->error = section == NULL ? *err : (struct error){ "" };
	if (section != NULL) {
		section->taken_wall_ms = parsing->received_ms + follower->ahead_ms;
		section->took_ms = 0;
	} else if (shown->source.section != SECTION_CIB) {
		return;
	}
	/* An outdated configuration must not be shown beside a newer status. */
	section_unref(shown->section);
	shown->section = section;
}

/* Begins to parse the next new document. False if there is none. */
static bool follower_begin_next(struct follower *follower)
{
	struct parsing *parsing = &follower->parsing;
	for (size_t i = 0; i < follower->sources.count; i++) {
		struct shown_source *shown = follower_source_at(follower, i);
		size_t index;
		struct stream *stream = follower_find_stream(follower, shown, &index);
		if (stream == NULL)
			continue;
		const struct stream_source source = stream_source(stream, index);
		struct bytes kept = { 0 };
		struct error err = { "" };
		if (stream == shown->read_of && source.version == shown->read)
			continue;
		*parsing = (struct parsing){ .source = i,
					     .stream = stream,
					     .version = source.version,
					     .received_ms = source.received_ms };
		stream_text(stream, index, &kept);
		bool restored = recording_restore(source.form, &kept, source.received_ms,
						  &parsing->text, &err);
		bytes_done(&kept);
		if (restored)
			parsing->document = document_begin(collector_for(shown->source.section),
							   &shown->source);
		else
			follower_set_section(follower, NULL, &err);
		return true;
	}
	return false;
}

/* The recorder runs crm_mon in UTC, so `tz` applies only if it reads the status from elsewhere.
 * Returns whether this one must be parsed again, in the other zone. */
static bool follower_correct_zone(struct follower *follower, const struct section *section)
{
	struct source *source = &follower_source_at(follower, PACEMAKER)->source;
	const struct zone *zone = follower->options.cluster->zone;
	int64_t local_ms;
	if (section == NULL || section->kind != SECTION_PACEMAKER ||
	    !clock_parse(section->data.pacemaker->summary.last_update.text, &zone_utc, &local_ms))
		return false;
	if (state_read_is_utc(local_ms, follower->parsing.received_ms))
		zone = &zone_utc;
	const bool differs = source->zone != zone;
	source->zone = zone;
	return differs;
}

static void follower_parse_piece(struct follower *follower)
{
	static const struct outcome good = { .transport = TRANSPORT_OK };
	struct parsing *parsing = &follower->parsing;
	size_t len = MIN(parsing->text.len - parsing->parsed, PIECE);
	const char *text = parsing->text.data == NULL ? "" : parsing->text.data + parsing->parsed;
	struct error err = { "" };
	struct section *section = NULL;
	bool ok = document_feed(parsing->document, text, len, &err);
	parsing->parsed += len;
	if (ok && parsing->parsed < parsing->text.len)
		return;
	if (ok) {
		section = document_end(parsing->document, &good, 1, &err);
		parsing->document = NULL;
	}
	if (follower_correct_zone(follower, section))
		section_unref(section);
	else
		follower_set_section(follower, section, &err);
	follower_drop_parsing(parsing);
}

/* Frees what only parsing needs, and lets other clusters connect. */
static void follower_rest(struct follower *follower)
{
	stream_trim(follower->stream);
	link_end_turn(follower->link);
	link_end_turn(follower->counts);
}

static void follower_slice(void *user, int64_t budget_us)
{
	struct follower *follower = user;
	int64_t end_us = clock_mono_us() + budget_us;
	do {
		if (follower->parsing.document != NULL) {
			follower_parse_piece(follower);
		} else if (!follower_begin_next(follower)) {
			work_end(follower->work);
			follower->work = NULL;
			follower_rest(follower);
			follower_update(follower);
			return;
		}
	} while (clock_mono_us() < end_us);
}

/* Does nothing until the recorded state has come. */
static void follower_start_parsing(struct follower *follower)
{
	if (follower->caught_up > 0 && follower->work == NULL)
		follower->work = work_begin(follower->options.io, follower_slice, follower);
}

static struct link *follower_connect(struct follower *follower, const char *target,
				     struct stream *stream, void (*changed)(void *user))
{
	return link_open(&(struct link_options){
		.io = follower->options.io,
		.follow = follower->options.cluster->follow,
		.target = target,
		.stream = stream,
		.changed = changed,
		.user = follower,
	});
}

/* Called for each piece. A calm cluster only sends signs of life. */
static void follower_on_data(void *user)
{
	struct follower *follower = user;
	uint64_t caught_up = stream_caught_up(follower->stream);
	uint64_t changes = stream_changes(follower->stream);
	bool same = changes == follower->changes && !follower->silent && follower->caught_up > 0;
	if (caught_up != follower->caught_up) {
		/* Compares the clocks, since ages are counted by ours. */
		int64_t ahead_ms = clock_wall_ms() - stream_now_ms(follower->stream);
		if (llabs(ahead_ms - follower->ahead_ms) > CLOCKS_MS)
			follower->ahead_ms = ahead_ms;
	}
	follower->caught_up = caught_up;
	follower->changes = changes;
	if (link_error(follower->link) != NULL || caught_up == 0) {
		follower_update(follower);
		return;
	}
	if (follower->options.once)
		link_stop(follower->link);
	if (same) {
		/* A link that has reconnected still has its turn. */
		if (follower->work == NULL)
			follower_rest(follower);
		return;
	}
	/* Finds each shown source in the stream. */
	VEC_FOREACH (struct shown_source, shown, &follower->sources)
		shown->index = SIZE_MAX;
	for (size_t i = 0; i < stream_source_count(follower->stream); i++) {
		const struct stream_source source = stream_source(follower->stream, i);
		struct shown_source *shown = source.gone ? NULL : follower_find(follower, &source);
		if (shown != NULL)
			shown->index = i;
	}
	vec_trim(&follower->sources, sizeof(struct shown_source));
	follower_start_parsing(follower);
}

struct follower *follower_new(const struct follower_options *options)
{
	struct follower *follower = xcalloc(1, sizeof(*follower));
	follower->options = *options;
	follower->arena = arena_new();
	follower->stream = stream_new();
	follower->link = follower_connect(follower, options->cluster->follow->target,
					  follower->stream, follower_on_data);
	follower_add(follower, SECTION_PACEMAKER, "pacemaker");
	follower_add(follower, SECTION_COROSYNC, "corosync");
	follower_add(follower, SECTION_CIB, "cib");
	follower_add(follower, SECTION_MOUNTS, "mounts");
	vec_trim(&follower->sources, sizeof(struct shown_source));
	follower_name_host(follower);
	return follower;
}

static void follower_drop_counts(struct follower *follower)
{
	link_free(follower->counts);
	stream_free(follower->answers);
	follower->counts = NULL;
	follower->answers = NULL;
}

void follower_free(struct follower *follower)
{
	if (follower == NULL)
		return;
	link_free(follower->link);
	follower_drop_counts(follower);
	work_end(follower->work);
	follower_drop_parsing(&follower->parsing);
	VEC_FOREACH (struct shown_source, shown, &follower->sources)
		section_unref(shown->section);
	vec_done(&follower->sources);
	bytes_done(&follower->diagnosis);
	stream_free(follower->stream);
	arena_free(follower->arena);
	free(follower);
}

void follower_refresh(struct follower *follower)
{
	link_start(follower->link);
}

static void follower_on_counts(void *user)
{
	struct follower *follower = user;
	if (follower->options.once)
		link_stop(follower->counts);
	follower_start_parsing(follower);
}

void follower_open(struct follower *follower, bool open)
{
	if (open == (follower->counts != NULL) || follower->given_up)
		return;
	if (open) {
		follower->answers = stream_new();
		follower->counts =
			follower_connect(follower, follower->options.cluster->follow->counters,
					 follower->answers, follower_on_counts);
		link_start(follower->counts);
		return;
	}
	/* Goes back to the recorded state: old counters would look like current ones. */
	follower_drop_counts(follower);
	if (follower->parsing.stream != follower->stream)
		follower->parsing.stream = NULL;
	VEC_FOREACH (struct shown_source, shown, &follower->sources) {
		if (shown->read_of != follower->stream)
			shown->read_of = NULL;
	}
	follower_start_parsing(follower);
}

void follower_give_up(struct follower *follower, const char *reason)
{
	/* Missing counters are no reason to give up the state. */
	if (!follower_counts_are_answered(follower)) {
		follower_drop_counts(follower);
		follower_update(follower);
	}
	if (follower_is_answered(follower))
		return;
	link_stop(follower->link);
	work_end(follower->work);
	follower->work = NULL;
	follower->given_up = true;
	snprintf(follower->given_up_why, sizeof(follower->given_up_why), "%s", reason);
	follower_update(follower);
}

bool follower_is_answered(const struct follower *follower)
{
	bool failed = follower->given_up || link_error(follower->link) != NULL;
	return follower->work == NULL &&
	       (failed || (follower->caught_up > 0 && follower_counts_are_answered(follower)));
}

const char *follower_no_action(const struct follower *follower)
{
	return follower->no_action;
}
