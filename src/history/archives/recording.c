/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads recordings of `holter record`: the directory of a cluster, the directory above it if it has
 * only one cluster, or one segment. */

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/text.h"
#include "history/archives/store.h"
#include "history/recording/haproxy_state.h"
#include "history/recording/normalize.h"
#include "history/recording/numbers.h"
#include "history/recording/reader.h"
#include "history/recording/retime.h"
#include "history/recording/segments.h"

/* The recorder writes a mark each minute: a longer gap was not recorded. */
#define GAP_MS ((int64_t)125000)
/* A smaller clock step is worth neither a gap nor a note. */
#define STEP_MS 5000
/* Maximum number of gaps with a note of their own. */
#define GAP_NOTES_MAX 20

/* Maximum number of open segments: 90 days have more than a process should hold. */
#define SEGMENTS_OPEN 4

struct segment {
	const char *path;
	struct reader *reader;
	int fd; /* -1: closed */
	bool follows_hole; /* segments are missing before it */
	uint64_t read; /* value of recording.reads when it was last read */
	int64_t numbers_from_ms; /* the times of its records of numbers */
	int64_t numbers_to_ms;
};

#define NO_RECORD UINT32_MAX

/* The position of a document. */
struct position {
	uint32_t segment;
	uint32_t record; /* NO_RECORD: the document is empty */
	enum recording_form form;
	uint32_t checksum; /* of its payload */
	int64_t at_ms; /* in the record */
	int64_t moved_ms; /* how much later the document counts */
};

/* Whether a source answers. Its name is the same in all segments. */
struct source_status {
	const char *name;
	int64_t silent_ms; /* since when it does not answer; CLOCK_UNKNOWN: it does */
	const char *reason; /* … and why, or NULL */
	bool awaited; /* a new recorder has not heard from it yet */
};

struct recording {
	struct vec segments; /* struct segment * */
	struct retimer *retimer; /* only while segments are being added */
	uint64_t reads;
	uint64_t failed_opens;
	struct vec positions; /* struct position */
	struct vec last; /* struct position: time of the last document of each source */
	int64_t seen_ms; /* time of the last record; CLOCK_UNKNOWN: there is none */
	size_t gap; /* index of the last gap among the silences, plus 1; 0: there is none */
	bool gap_is_inferred; /* from missing records: it may have begun later */
	bool skipped; /* segments are missing before the next record */
	struct vec statuses; /* struct voice */
	struct bytes recorder; /* text of the last BEGIN: it differs between processes */
	const char *diagnosis; /* the name of that source, if this recorder has it */
	bool ended; /* the last record is an END */
	const char *from; /* source of a segment that was not recorded live, or NULL */
};

static void recording_close_segment(struct segment *segment)
{
	if (segment->fd == -1)
		return;
	reader_trim(segment->reader);
	close(segment->fd);
	segment->fd = -1;
}

/* Opens the file of a segment. If too many are open, closes the one that was read longest ago. */
static bool recording_open_segment(struct recording *recording, struct segment *segment,
				   struct error *err)
{
	struct segment **segments = recording->segments.items;
	struct segment *oldest = NULL;
	size_t open_count = 0;
	segment->read = ++recording->reads;
	if (segment->fd != -1)
		return true;
	for (size_t i = 0; i < recording->segments.count; i++) {
		if (segments[i]->fd == -1)
			continue;
		open_count++;
		if (oldest == NULL || segments[i]->read < oldest->read)
			oldest = segments[i];
	}
	if (open_count >= SEGMENTS_OPEN)
		recording_close_segment(oldest);
	segment->fd = open(segment->path, O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY);
	recording->failed_opens += segment->fd == -1;
	return segment->fd != -1 ||
	       error_set(err, "cannot open %s: %s", segment->path, strerror(errno));
}

static void recording_free(void *user)
{
	struct recording *recording = user;
	VEC_FOREACH (struct segment *, segment, &recording->segments) {
		recording_close_segment(*segment);
		reader_free((*segment)->reader);
	}
	vec_done(&recording->segments);
	vec_done(&recording->positions);
	vec_done(&recording->last);
	vec_done(&recording->statuses);
	bytes_done(&recording->recorder);
	free(recording);
}

/* The forms that are recorded. Others are from a later version of holter. */
static const enum saved_form saved_forms[] = {
	[RECORDING_STATUS] = SAVED_STATUS,       [RECORDING_COROSYNC] = SAVED_COROSYNC,
	[RECORDING_HAPROXY] = SAVED_HAPROXY,     [RECORDING_CIB] = SAVED_CONFIGURATION,
	[RECORDING_MOUNTS] = SAVED_MOUNTS,       [RECORDING_NETWORK] = SAVED_NETWORK,
	[RECORDING_DIAGNOSIS] = SAVED_DIAGNOSIS,
};

/* The instance of a HAProxy source, or NULL. */
static const char *recording_instance(const struct reader_source *source)
{
	const char *colon = strchr(source->name, ':');
	return source->form == RECORDING_HAPROXY && colon != NULL ? colon + 1 : NULL;
}

/* Whether a document was read before: a segment begins with copies of the last documents of the one before. */
static bool recording_is_known(struct recording *recording, size_t segment,
			       const struct record *record)
{
	while (recording->last.count <= record->source)
		VEC_ADD(&recording->last, struct position, .at_ms = CLOCK_UNKNOWN);
	struct position *last = (struct position *)recording->last.items + record->source;
	/* Within a segment, a stream can bring two documents in one millisecond. */
	const bool known = last->at_ms == record->wall_ms && last->segment != segment;
	*last = (struct position){ .segment = (uint32_t)segment, .at_ms = record->wall_ms };
	return known;
}

/* The last gap if it lasts until `at_ms` or later, else NULL. */
static struct saved_silence *recording_find_gap(const struct recording *recording,
						struct saved_list *list, int64_t at_ms)
{
	if (recording->gap == 0)
		return NULL;
	struct saved_silence *gap =
		(struct saved_silence *)list->silences.items + recording->gap - 1;
	return gap->to_ms >= at_ms ? gap : NULL;
}

/* Adds a time in which nothing was recorded. Gaps that touch are one. */
static void recording_add_gap(struct recording *recording, struct saved_list *list, int64_t from_ms,
			      int64_t to_ms, bool is_inferred)
{
	struct saved_silence *last = recording_find_gap(recording, list, from_ms);
	if (from_ms >= to_ms)
		return;
	if (last != NULL && last->from_ms <= to_ms) {
		last->from_ms = MIN(last->from_ms, from_ms);
		last->to_ms = MAX(last->to_ms, to_ms);
		recording->gap_is_inferred = recording->gap_is_inferred && is_inferred;
		return;
	}
	store_add_silence(list, from_ms, to_ms, NULL, NULL);
	recording->gap = list->silences.count;
	recording->gap_is_inferred = is_inferred;
}

/* Notes the time of a record, and a gap if marks or segments are missing before it. */
static void recording_advance(struct recording *recording, struct saved_list *list, int64_t at_ms)
{
	if (recording->seen_ms != CLOCK_UNKNOWN && recording->from == NULL &&
	    (recording->skipped || at_ms - recording->seen_ms >= GAP_MS))
		recording_add_gap(recording, list, recording->seen_ms, at_ms, true);
	recording->skipped = false;
	/* A record can have the time of what it reports, which is no sign that the recorder paused since. */
	recording->seen_ms = MAX(recording->seen_ms, at_ms);
}

/* The time that the clock skipped is a gap, so that it lengthens no outage. */
static void recording_skip(struct recording *recording, struct saved_list *list, int64_t from_ms,
			   int64_t to_ms)
{
	recording_advance(recording, list, from_ms);
	recording_add_gap(recording, list, from_ms, to_ms, false);
	recording->seen_ms = to_ms;
}

/* The recorder knows better than its marks show when a gap began. */
static void recording_read_gap(struct recording *recording, struct saved_list *list,
			       int64_t from_ms, int64_t to_ms)
{
	struct saved_silence *last = recording_find_gap(recording, list, from_ms + 1);
	if (last != NULL && recording->gap_is_inferred && last->from_ms < from_ms &&
	    from_ms - last->from_ms < GAP_MS)
		last->from_ms = from_ms;
	recording_add_gap(recording, list, from_ms, to_ms, false);
}

static void recording_note_gaps(struct saved_list *list)
{
	size_t count = 0;
	VEC_FOREACH (const struct saved_silence, gap, &list->silences) {
		if (gap->source == NULL && ++count <= GAP_NOTES_MAX)
			store_note(list, "nothing was recorded from %s to %s",
				   CLOCK_LOCAL(gap->from_ms, CLOCK_DATE),
				   CLOCK_LOCAL(gap->to_ms, CLOCK_DATE));
	}
	if (count > GAP_NOTES_MAX)
		store_note(list, "nothing was recorded in %zu more periods", count - GAP_NOTES_MAX);
}

static struct source_status *recording_get_status(struct recording *recording, const char *name)
{
	struct source_status *status = FIND_BY((struct source_status *)recording->statuses.items,
					       recording->statuses.count, name, name);
	if (status != NULL)
		return status;
	status = vec_add(&recording->statuses, sizeof(*status));
	*status = (struct source_status){ .name = name, .silent_ms = CLOCK_UNKNOWN };
	return status;
}

static void recording_mark_silent(struct source_status *status, int64_t at_ms, const char *reason)
{
	if (status->silent_ms == CLOCK_UNKNOWN)
		status->silent_ms = at_ms;
	status->reason = text_or(reason, status->reason);
}

/* A brief silence of Pacemaker is mostly an election. One of HAProxy may be an outage, and so may
 * one in which Pacemaker was not running. */
static bool recording_may_hide_outage(const struct source_status *status)
{
	if (status->awaited)
		return false;
	if (text_has_prefix(status->name, "haproxy"))
		return true;
	return record_parse_stopped(status->reason).count > 0;
}

/* Until a new recorder has heard from a source, the last document of the old one proves nothing. */
static void recording_mark_answering(struct recording *recording, struct saved_list *list,
				     struct source_status *status, int64_t at_ms)
{
	const int64_t shortest_ms = recording_may_hide_outage(status) ? 1 : RECORDING_START_MS;
	if (status->silent_ms != CLOCK_UNKNOWN && at_ms - status->silent_ms >= shortest_ms)
		store_add_silence(list, status->silent_ms, at_ms, status->name, status->reason);
	else if (status->awaited)
		recording_add_gap(recording, list, status->silent_ms, at_ms, false);
	status->awaited = false;
	status->silent_ms = CLOCK_UNKNOWN;
	status->reason = NULL;
}

/* A source that has failed and then turns out to be retired has two silences. */
static void recording_mark_lost(struct recording *recording, struct saved_list *list,
				struct source_status *status, int64_t at_ms, const char *reason)
{
	if (status->reason != NULL && record_parse_off(status->reason) != record_parse_off(reason))
		recording_mark_answering(recording, list, status, at_ms);
	recording_mark_silent(status, at_ms, reason);
}

/* A copy of a value in the text of a BEGIN, or NULL. */
static const char *recording_copy_value(const struct bytes *about, const char *name,
					struct arena *arena)
{
	const char *value = record_find_value(about->data, name);
	return value == NULL ? NULL : arena_strndup(arena, value, strcspn(value, "\n"));
}

/* Call it where the next diagnosis may be missing: a record is lost, or another recorder begins,
 * which may be of a release that writes none. */
static void recording_end_diagnosis(struct recording *recording, struct saved_list *list)
{
	if (recording->diagnosis == NULL)
		return;
	const struct saved_document empty = { .at_ms = recording->seen_ms + 1,
					      .form = SAVED_DIAGNOSIS,
					      .source = recording->diagnosis,
					      .number = recording->positions.count };
	store_add_kept(list, &empty);
	VEC_ADD(&recording->positions, struct position, .record = NO_RECORD,
		.form = RECORDING_DIAGNOSIS, .at_ms = empty.at_ms);
	recording->diagnosis = NULL;
}

/* Nothing was recorded between two processes, and the new one has no answers yet; the same process continues in the next segment. */
static void recording_read_begin(struct recording *recording, struct saved_list *list,
				 struct reader *reader, size_t index, int64_t at_ms)
{
	struct bytes text = { 0 };
	bool same = reader_text(reader, index, &text, NULL) &&
		    text.len == recording->recorder.len &&
		    (text.len == 0 || memcmp(text.data, recording->recorder.data, text.len) == 0);
	if (!same) {
		recording_end_diagnosis(recording, list);
		if (recording->seen_ms != CLOCK_UNKNOWN)
			recording_add_gap(recording, list, recording->seen_ms, at_ms, false);
		VEC_FOREACH (struct source_status, status, &recording->statuses) {
			recording_mark_silent(status, at_ms, NULL);
			status->awaited = true;
		}
	}
	bytes_done(&recording->recorder);
	recording->recorder = text;
	recording->from = recording_copy_value(&text, "from", list->arena);
	const char *cluster = recording_copy_value(&text, "cluster", list->arena);
	/* A cluster without a name is recorded as "local". */
	list->cluster = cluster == NULL || strcmp(cluster, "local") == 0 ? NULL : cluster;
}

/* The last state of a segment made from scheduler inputs holds until the live recording begins: that is no gap. */
static void recording_end_segment(struct recording *recording, struct saved_list *list)
{
	if (recording->from == NULL)
		return;
	store_note(list, "history before %s is available only from %s",
		   CLOCK_LOCAL(recording->seen_ms, CLOCK_DATE), recording->from);
	recording->from = NULL;
	recording->seen_ms = CLOCK_UNKNOWN;
}

/* Sets the end of the recording and adds the silences that last. A running recorder wrote a mark within the last minute. */
static void recording_end_silences(struct recording *recording, struct saved_list *list,
				   bool is_idle)
{
	int64_t since_ms = clock_wall_ms() - recording->seen_ms;
	if (recording->seen_ms == CLOCK_UNKNOWN)
		return;
	list->until_ms = recording->seen_ms;
	if (recording->ended || is_idle || since_ms >= GAP_MS || since_ms < -GAP_MS)
		store_add_silence(list, recording->seen_ms, INT64_MAX, NULL, NULL);
	VEC_FOREACH (const struct source_status, status, &recording->statuses) {
		if (status->silent_ms != CLOCK_UNKNOWN)
			store_add_silence(list, status->silent_ms, INT64_MAX, status->name,
					  status->reason);
	}
}

/* Returns NULL if the record has no text. */
static const char *recording_read_text(struct reader *reader, size_t index, struct arena *arena)
{
	struct bytes text = { 0 };
	const char *kept = reader_text(reader, index, &text, NULL) && text.len > 0
				   ? arena_strndup(arena, text.data, text.len)
				   : NULL;
	bytes_done(&text);
	return kept;
}

/* `status`: of the source that the record is about, or NULL. */
static void recording_add_note(struct recording *recording, struct saved_list *list,
			       struct reader *reader, size_t index, const struct record *record,
			       struct source_status *status)
{
	const int64_t at_ms = record->wall_ms;
	int64_t by_ms;
	if (record->kind == RECORD_BEGIN)
		recording_read_begin(recording, list, reader, index, at_ms);
	recording_advance(recording, list, at_ms);
	if (record->kind == RECORD_BEGIN)
		recording->seen_ms = at_ms;
	recording->ended = record->kind == RECORD_END;
	if (record->kind == RECORD_GAP &&
	    num_i64(recording_read_text(reader, index, list->arena), 0, at_ms, &by_ms))
		recording_read_gap(recording, list, at_ms - by_ms, at_ms);
	else if (record->kind == RECORD_LOST && status != NULL)
		recording_mark_lost(recording, list, status, at_ms,
				    recording_read_text(reader, index, list->arena));
	else if (record->kind == RECORD_BACK && status != NULL)
		recording_mark_answering(recording, list, status, at_ms);
}

static void recording_add_record(struct recording *recording, struct saved_list *list,
				 size_t segment, size_t index, const struct reader_record *one)
{
	struct reader *reader = ((struct segment **)recording->segments.items)[segment]->reader;
	const struct record *record = &one->record;
	const struct reader_source source = reader_source(reader, record->source);
	const bool is_named = source.name != NULL && source.form < ARRAY_SIZE(saved_forms);
	/* These belong to the status before them, and do not prove that a source answered. */
	const bool is_extra = source.form == RECORDING_MOUNTS || source.form == RECORDING_NETWORK ||
			      source.form == RECORDING_DIAGNOSIS;
	struct source_status *status = is_named && source.form != RECORDING_CIB && !is_extra
					       ? recording_get_status(recording, source.name)
					       : NULL;
	if (record->kind != RECORD_DOCUMENT) {
		recording_add_note(recording, list, reader, index, record, status);
		return;
	}
	/* Several CIBs can have the time of one status: the last one counts. */
	if (!is_named || (status != NULL && recording_is_known(recording, segment, record)))
		return;
	if (status != NULL) {
		recording_advance(recording, list, record->wall_ms);
		recording_mark_answering(recording, list, status, record->wall_ms);
	} else if (is_extra && record->wall_ms > recording->seen_ms) {
		recording_advance(recording, list, record->wall_ms);
	}
	if (source.form == RECORDING_DIAGNOSIS)
		recording->diagnosis = source.name;
	const struct saved_document document = {
		.at_ms = record->wall_ms,
		.moved_ms = one->moved_ms,
		.form = saved_forms[source.form],
		.node = recording_instance(&source),
		.source = source.name,
		.number = recording->positions.count,
	};
	store_add_kept(list, &document);
	VEC_ADD(&recording->positions, struct position, .segment = (uint32_t)segment,
		.record = (uint32_t)index, .form = source.form,
		.at_ms = record->wall_ms - one->moved_ms, .moved_ms = one->moved_ms,
		.checksum = record->payload_sum);
}

static bool recording_add_segment(struct recording *recording, struct saved_list *list,
				  const char *path, bool follows_hole, struct error *err)
{
	struct segment *segment = arena_alloc(list->arena, sizeof(*segment));
	*segment = (struct segment){ .path = arena_strdup(list->arena, path),
				     .fd = -1,
				     .follows_hole = follows_hole };
	if (!recording_open_segment(recording, segment, err))
		return false;
	const struct scanner_input input = { segments_read_file, &segment->fd };
	struct reader *reader = segment->reader = reader_open(&input, err);
	if (reader == NULL) {
		close(segment->fd);
		return error_prefix(err, "%s", path);
	}
	VEC_PUSH(&recording->segments, struct segment *, segment);
	retime_add(recording->retimer, reader);
	return true;
}

/* Lists the contents of a segment whose times have been corrected. */
static void recording_list_segment(struct recording *recording, struct saved_list *list,
				   size_t number)
{
	size_t count;
	struct error err;
	struct segment *segment = ((struct segment **)recording->segments.items)[number];
	struct reader *reader = segment->reader;
	if (!recording_open_segment(recording, segment, &err)) {
		store_note(list, "%s", err.text);
		return;
	}
	recording->skipped = segment->follows_hole;
	const struct reader_record *records = reader_records(reader, &count);
	segment->numbers_from_ms = INT64_MAX;
	for (size_t i = 0; i < count; i++) {
		const struct record *record = &records[i].record;
		if (i > 0 && records[i].at - records[i - 1].at !=
				     (uint64_t)records[i - 1].record.stored + RECORD_HEAD_SIZE)
			recording_end_diagnosis(recording, list);
		if (records[i].skipped_ms > STEP_MS)
			recording_skip(recording, list, record->wall_ms - records[i].skipped_ms,
				       record->wall_ms);
		recording_add_record(recording, list, number, i, &records[i]);
		if (record->kind != RECORD_NUMBERS)
			continue;
		segment->numbers_from_ms = MIN(segment->numbers_from_ms, record->wall_ms);
		segment->numbers_to_ms = MAX(segment->numbers_to_ms, record->wall_ms);
	}
	if (reader_lost_bytes(reader) > 0)
		store_note(list, "%s: %" PRIu64 " bytes are damaged", segment->path,
			   reader_lost_bytes(reader));
	recording_end_segment(recording, list);
}

/* A later segment can show that the clock of an earlier one was wrong, so all are added first. */
static void recording_list_segments(struct recording *recording, struct saved_list *list)
{
	const struct record_time now = { clock_wall_ms() + clock_stands_back_ms(),
					 clock_mono_ms() };
	const int64_t moved_ms = retime_finish(recording->retimer, now);
	recording->retimer = NULL;
	if (moved_ms > STEP_MS)
		store_note(
			list,
			"the recorder's clock was stepped; timestamps were corrected by up to %s",
			CLOCK_DURATION(moved_ms + CLOCK_SECOND_MS / 2));
	for (size_t i = 0; i < recording->segments.count; i++)
		recording_list_segment(recording, list, i);
}

/* Reads the segments of a directory. Adds a note for each unreadable one. */
static bool recording_add_dir(struct recording *recording, struct saved_list *list, const char *dir,
			      struct error *err)
{
	struct vec files = { 0 };
	bool ok = segments_list(dir, &files, err);
	const struct segment_file *file = files.items;
	uint32_t number = 0;
	list->dir = arena_strdup(list->arena, dir);
	for (size_t i = 0; ok && i < files.count; i++) {
		char path[PATH_MAX];
		struct error own;
		/* The recorder could not write to it. */
		if (file[i].size == 0)
			continue;
		const bool follows_hole = file[i].number != number + 1;
		number = file[i].number;
		int len = snprintf(path, sizeof(path), "%s/%s", dir, file[i].name);
		if (len < 0 || (size_t)len >= sizeof(path))
			store_note(list, "%s: path too long", file[i].name);
		else if (!recording_add_segment(recording, list, path, follows_hole, &own))
			store_note(list, "%s", own.text);
	}
	vec_done(&files);
	return ok;
}

static void *recording_open(const char *path, struct saved_list *list, struct error *err)
{
	char dir[PATH_MAX];
	struct recording *recording = xcalloc(1, sizeof(*recording));
	recording->seen_ms = CLOCK_UNKNOWN;
	recording->retimer = retime_new();
	const bool is_folder = segments_find(path, dir);
	bool ok = is_folder ? recording_add_dir(recording, list, dir, err)
			    : recording_add_segment(recording, list, path, false, err);
	recording_list_segments(recording, list);
	const bool locks = record_find_value(recording->recorder.data, RECORD_BEGIN_LOCK) != NULL;
	recording_note_gaps(list);
	recording_end_silences(recording, list, is_folder && locks && segments_is_idle(dir));
	if (ok)
		return recording;
	recording_free(recording);
	return NULL;
}

static const struct position *recording_position(const struct recording *recording, size_t number)
{
	return (const struct position *)recording->positions.items + number;
}

/* The text of a document as it is recorded, valid until the next read. NULL with `err`. */
static const struct bytes *recording_peek_kept(struct recording *recording,
					       const struct position *position, struct error *err)
{
	static const struct bytes empty = { 0 };
	if (position->record == NO_RECORD)
		return &empty;
	struct segment *segment = ((struct segment **)recording->segments.items)[position->segment];
	if (!recording_open_segment(recording, segment, err))
		return NULL;
	return reader_peek(segment->reader, position->record, err);
}

static bool recording_read_later(void *user, size_t number, int64_t at_ms, struct bytes *out,
				 struct error *err)
{
	const struct position *position = recording_position(user, number);
	const struct bytes *kept = recording_peek_kept(user, position, err);
	return kept != NULL &&
	       recording_restore(position->form, kept, at_ms - position->moved_ms, out, err);
}

static bool recording_read(void *user, size_t number, struct bytes *out, struct error *err)
{
	const struct position *position = recording_position(user, number);
	return recording_read_later(user, number, position->at_ms + position->moved_ms, out, err);
}

static const struct bytes *recording_peek(void *user, size_t number, struct bytes *room,
					  struct error *err)
{
	const struct position *position = recording_position(user, number);
	if (position->form == RECORDING_STATUS || position->form == RECORDING_CIB)
		return recording_peek_kept(user, position, err);
	return recording_read(user, number, room, err) ? room : NULL;
}

static bool recording_read_changes(void *user, size_t before, size_t number, struct bytes *out)
{
	const struct position *earlier = recording_position(user, before);
	const struct position *position = recording_position(user, number);
	struct bytes old = { 0 };
	struct bytes changes = { 0 };
	struct error ignored;
	/* After the clock was set, the ages of unchanged rows do not follow from the times of the documents. */
	if (position->form != RECORDING_HAPROXY || position->moved_ms != earlier->moved_ms)
		return false;
	const struct bytes *kept = recording_peek_kept(user, earlier, &ignored);
	if (kept == NULL)
		return false;
	bytes_append(&old, kept->data, kept->len);
	kept = recording_peek_kept(user, position, &ignored);
	const bool ok = kept != NULL && haproxy_state_find_changes(&old, kept, &changes);
	if (ok)
		haproxy_state_restore(changes.data, changes.len, position->at_ms, out);
	bytes_done(&changes);
	bytes_done(&old);
	return ok;
}

static void recording_list_checksums(void *user, saved_checksum_fn *take, void *taker)
{
	const struct recording *recording = user;
	VEC_FOREACH (const struct position, position, &recording->positions)
		take(taker, position->at_ms + position->moved_ms, position->checksum);
	VEC_FOREACH (struct segment *, segment, &recording->segments) {
		size_t count;
		const struct reader_record *records = reader_records((*segment)->reader, &count);
		for (size_t i = 0; i < count; i++) {
			const struct record *record = &records[i].record;
			if (record->kind == RECORD_NUMBERS)
				take(taker, record->wall_ms, record->payload_sum);
		}
	}
}

static uint64_t recording_count_failed_reads(void *user)
{
	const struct recording *recording = user;
	uint64_t count = recording->failed_opens;
	VEC_FOREACH (struct segment *, segment, &recording->segments)
		count += reader_failed_reads((*segment)->reader);
	return count;
}

static void recording_read_numbers(void *user, int64_t from_ms, int64_t to_ms,
				   const struct numbers_taker *taker)
{
	struct recording *recording = user;
	VEC_FOREACH (struct segment *, segment, &recording->segments) {
		if ((*segment)->numbers_from_ms <= to_ms && (*segment)->numbers_to_ms >= from_ms &&
		    recording_open_segment(recording, *segment, NULL))
			numbers_read_open((*segment)->reader, from_ms, to_ms, taker);
	}
}

const struct saved_store saved_store_recording = {
	.kind = FILE_RECORDING,
	.open = recording_open,
	.read = recording_read,
	.read_later = recording_read_later,
	.peek = recording_peek,
	.read_changes = recording_read_changes,
	.list_checksums = recording_list_checksums,
	.count_failed_reads = recording_count_failed_reads,
	.read_numbers = recording_read_numbers,
	.free = recording_free,
	.watched = true,
};
