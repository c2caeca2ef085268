/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses a live recording as it arrives from `holter serve`. */

#include "history/recording/stream.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "history/recording/pack.h"
#include "history/recording/record.h"

struct known_source {
	enum recording_form form;
	char *name;
	uint16_t number; /* in this segment; 0: not named yet */
	bool named; /* by this recorder */
	uint64_t version;
	int64_t received_ms;
	char *lost; /* why it does not answer; NULL: it does */
	/* The last document, plain or packed. */
	struct bytes text;
	struct bytes packed;
	size_t raw; /* length of the plain text */
	struct record_chain chain; /* of that document, in this segment */
};

struct stream {
	struct bytes pending; /* an incomplete record, or an incomplete first line */
	uint64_t skip; /* bytes left of a record that is not needed */
	uint64_t total; /* bytes taken so far, for errors */
	struct unpacker *unpacker; /* NULL after stream_trim() */
	struct vec sources; /* struct known_source */
	size_t texts; /* length of all last documents */
	bool begun; /* a segment has begun */
	uint32_t segment; /* its number; 0: not known yet */
	uint32_t number; /* of its last record */
	char *about; /* text of the last BEGIN, or NULL */
	int64_t begun_ms; /* when this recorder had begun */
	char host[256];
	char *ended; /* why the recorder has ended; NULL: it has not */
	bool idle; /* by the last RECORD_NOW */
	bool has_heartbeat; /* likewise */
	int64_t seen_ms;
	int64_t now_ms;
	uint64_t caught_up;
	uint64_t changes;
};

struct stream *stream_new(void)
{
	struct stream *stream = xcalloc(1, sizeof(*stream));
	stream->seen_ms = CLOCK_UNKNOWN;
	stream->now_ms = CLOCK_UNKNOWN;
	return stream;
}

void stream_free(struct stream *stream)
{
	if (stream == NULL)
		return;
	VEC_FOREACH (struct known_source, source, &stream->sources) {
		free(source->name);
		free(source->lost);
		bytes_done(&source->text);
		bytes_done(&source->packed);
	}
	vec_done(&stream->sources);
	bytes_done(&stream->pending);
	free(stream->about);
	free(stream->ended);
	pack_unpacker_free(stream->unpacker);
	free(stream);
}

/* Replaces a text by a copy of another one, which may be NULL. */
static void stream_set_text(char **text, const char *value)
{
	free(*text);
	*text = xstrdup(value);
}

static struct unpacker *stream_get_unpacker(struct stream *stream)
{
	if (stream->unpacker == NULL)
		stream->unpacker = pack_unpacker_new();
	return stream->unpacker;
}

/* Returns the last document of a source, unpacked. */
static const struct bytes *stream_unpack(struct stream *stream, struct known_source *source)
{
	if (source->packed.len == 0)
		return &source->text;
	struct error err;
	if (!pack_unpack(stream_get_unpacker(stream), NULL, source->packed.data, source->packed.len,
			 source->raw, &source->text, &err))
		die("cannot decompress the stream: %s", err.text);
	bytes_done(&source->packed);
	return &source->text;
}

void stream_text(struct stream *stream, size_t index, struct bytes *out)
{
	const struct bytes *text =
		stream_unpack(stream, (struct known_source *)stream->sources.items + index);
	bytes_append(out, text->data, text->len);
}

void stream_trim(struct stream *stream)
{
	struct packer *packer = NULL;
	VEC_FOREACH (struct known_source, source, &stream->sources) {
		if (source->text.len == 0)
			continue;
		if (packer == NULL)
			packer = pack_new();
		struct bytes packed = { 0 };
		pack_text(packer, NULL, source->text.data, source->text.len, &packed);
		/* A copy has no unused capacity. */
		source->packed = (struct bytes){ 0 };
		bytes_append(&source->packed, packed.data, packed.len);
		bytes_done(&packed);
		bytes_done(&source->text);
	}
	pack_free(packer);
	vec_trim(&stream->sources, sizeof(struct known_source));
	pack_unpacker_free(stream->unpacker);
	stream->unpacker = NULL;
	if (stream->pending.len == 0)
		bytes_done(&stream->pending);
}

static struct known_source *stream_find_number(struct stream *stream, uint16_t number)
{
	VEC_FOREACH (struct known_source, source, &stream->sources) {
		if (source->number == number && number != 0)
			return source;
	}
	return NULL;
}

static bool stream_on_source(struct stream *stream, uint16_t number, const char *text,
			     struct error *err)
{
	enum recording_form form;
	const char *name = recording_split_label(text, &form);
	if (name == NULL || number == 0)
		return error_set(err, "missing source name");
	struct known_source *sources = stream->sources.items;
	struct known_source *source = NULL;
	for (size_t i = 0; i < stream->sources.count && source == NULL; i++) {
		if (sources[i].form == form && strcmp(sources[i].name, name) == 0)
			source = &sources[i];
	}
	if (source == NULL && stream->sources.count == STREAM_SOURCES_MAX)
		return error_set(err, "there are more than %d sources", STREAM_SOURCES_MAX);
	if (source == NULL) {
		source = vec_add(&stream->sources, sizeof(*source));
		source->form = form;
		source->name = xstrdup(name);
	}
	struct known_source *other = stream_find_number(stream, number);
	if (other != NULL)
		other->number = 0;
	source->number = number;
	source->named = true;
	return true;
}

static bool stream_on_document(struct stream *stream, const struct record *record,
			       const char *payload, struct error *err)
{
	struct known_source *source = stream_find_number(stream, record->source);
	struct bytes text = { 0 };
	if (source == NULL)
		return error_set(err, "unknown source");
	if (stream->texts - source->raw + record->raw > STREAM_TEXTS_MAX)
		return error_set(err, "the recorded data exceeds %zu MiB", STREAM_TEXTS_MAX >> 20);
	const struct bytes *before = stream_unpack(stream, source);
	if (!record_chain_add(&source->chain, record, err) ||
	    !pack_read_record(stream_get_unpacker(stream), record, payload, before, &text, err))
		return false;
	/* A segment begins with the last documents of the previous one. */
	bool same = source->version > 0 && source->received_ms == record->wall_ms &&
		    text.len == before->len &&
		    (text.len == 0 || memcmp(text.data, before->data, text.len) == 0);
	source->version += !same;
	source->received_ms = record->wall_ms;
	stream_set_text(&source->lost, NULL);
	stream->texts += text.len - source->raw;
	source->raw = text.len;
	bytes_done(&source->text);
	source->text = text;
	return true;
}

/* A new recorder names its sources again; the same one continues in the next segment. */
static void stream_on_begin(struct stream *stream, const char *about, int64_t at_ms)
{
	if (same_text(stream->about, about))
		return;
	VEC_FOREACH (struct known_source, source, &stream->sources)
		source->named = false;
	stream->begun_ms = at_ms;
	stream_set_text(&stream->about, about);
	const char *host = text_or(record_find_value(about, "host"), "");
	snprintf(stream->host, sizeof(stream->host), "%.*s", (int)strcspn(host, "\n"), host);
}

/* Adjusts times after the recorder's clock was set, so that documents keep their age. */
static void stream_on_clock(struct stream *stream, const char *text)
{
	int64_t by_ms = 0;
	num_i64(text, -CLOCK_END_MS, CLOCK_END_MS, &by_ms);
	VEC_FOREACH (struct known_source, source, &stream->sources)
		source->received_ms += by_ms;
}

/* "[segment N [idle]] [heartbeat]" */
static void stream_on_now(struct stream *stream, const struct record *record, const char *text)
{
	static const char word[] = "segment ";
	int64_t segment = 0;
	if (text_has_prefix(text, word))
		num_i64_bytes(text + strlen(word), strspn(text + strlen(word), "0123456789"), 1,
			      UINT32_MAX, &segment);
	stream->segment = (uint32_t)segment;
	const bool idle = strstr(text, RECORD_NOW_IDLE) != NULL;
	stream->changes += idle != stream->idle;
	stream->idle = idle;
	stream->has_heartbeat = strstr(text, RECORD_NOW_HEARTBEAT) != NULL;
	stream->now_ms = record->wall_ms;
	stream->caught_up++;
}

static bool stream_on_note(struct stream *stream, const struct record *record, const char *text,
			   struct error *err)
{
	struct known_source *source = stream_find_number(stream, record->source);
	switch (record->kind) {
	case RECORD_BEGIN: stream_on_begin(stream, text, record->wall_ms); break;
	case RECORD_SOURCE: return stream_on_source(stream, record->source, text, err);
	case RECORD_LOST:
	case RECORD_BACK:
		if (source != NULL)
			stream_set_text(&source->lost, record->kind == RECORD_LOST ? text : NULL);
		break;
	case RECORD_CLOCK: stream_on_clock(stream, text); break;
	case RECORD_NOW: stream_on_now(stream, record, text); break;
	case RECORD_END: stream_set_text(&stream->ended, text); break;
	default: break;
	}
	return true;
}

static bool stream_is_needed(const struct record *record)
{
	switch (record->kind) {
	case RECORD_BEGIN:
	case RECORD_SOURCE:
	case RECORD_DOCUMENT:
	case RECORD_CLOCK:
	case RECORD_LOST:
	case RECORD_BACK:
	case RECORD_END:
	case RECORD_NOW: return true;
	case RECORD_GAP:
	case RECORD_MARK:
	case RECORD_NUMBERS: break;
	}
	return false;
}

/* A record of the server itself has no number. */
static bool stream_is_sane(const struct stream *stream, const struct record *record,
			   struct error *err)
{
	size_t most = record->kind == RECORD_DOCUMENT ? STREAM_TEXT_MAX : STREAM_NOTE_MAX;
	if (record->kind != RECORD_NOW && record->number <= stream->number)
		return error_set(err, "invalid record number");
	return record_check(record, stream_is_needed(record) ? most : RECORD_RAW_MAX, err);
}

static void stream_count_record(struct stream *stream, const struct record *record)
{
	if (record->kind == RECORD_NOW)
		return;
	stream->changes++;
	stream->number = record->number;
	if (record->kind != RECORD_END && record->kind != RECORD_BEGIN)
		stream_set_text(&stream->ended, NULL);
	/* The documents at the start of a segment may be old. */
	if (record->wall_ms > stream->seen_ms || record->kind == RECORD_CLOCK ||
	    record->kind == RECORD_MARK)
		stream->seen_ms = record->wall_ms;
}

static bool stream_on_record(struct stream *stream, const struct record *record,
			     const char *payload, struct error *err)
{
	struct bytes note = { 0 };
	if (record->kind == RECORD_DOCUMENT)
		return stream_on_document(stream, record, payload, err);
	/* Heartbeats are too frequent to allocate a decompressor for each. */
	struct unpacker *unpacker =
		record->codec == CODEC_PLAIN ? NULL : stream_get_unpacker(stream);
	bool ok = pack_read_record(unpacker, record, payload, NULL, &note, err) &&
		  stream_on_note(stream, record, text_or(note.data, ""), err);
	bytes_done(&note);
	return ok;
}

static void stream_begin_segment(struct stream *stream)
{
	stream->begun = true;
	stream->segment = 0;
	stream->number = 0;
	VEC_FOREACH (struct known_source, source, &stream->sources) {
		source->number = 0;
		source->chain.number = 0;
	}
}

/* Takes the first line of a segment. Returns its length; 0: it is incomplete, or `err` has the mistake. */
static size_t stream_read_line(struct stream *stream, const char *data, size_t len,
			       struct error *err)
{
	if (!record_check_segment(data, len, err) || len < RECORDING_HEAD_LEN)
		return 0;
	stream_begin_segment(stream);
	return RECORDING_HEAD_LEN;
}

/* Takes the next record. Returns its length; 0: it is incomplete, or `err` has the mistake. */
static size_t stream_read_record(struct stream *stream, const char *data, size_t len,
				 struct error *err)
{
	struct record record;
	unsigned char head[RECORD_HEAD_SIZE];
	if (len < sizeof(head))
		return 0;
	memcpy(head, data, sizeof(head));
	if (!record_decode(head, &record))
		return error_set(err, "there is no record at byte %" PRIu64, stream->total);
	bool ok = stream_is_sane(stream, &record, err);
	bool needed = stream_is_needed(&record);
	if (ok && needed && len - sizeof(head) < record.stored)
		return 0;
	if (ok && needed)
		ok = stream_on_record(stream, &record, data + sizeof(head), err);
	if (!ok) {
		error_prefix(err, "segment %" PRIu32 ", record %" PRIu32 ", at byte %" PRIu64,
			     stream->segment, record.number, stream->total);
		return 0;
	}
	stream_count_record(stream, &record);
	stream->skip = needed ? 0 : record.stored;
	return sizeof(head) + (needed ? record.stored : 0);
}

/* The same for a record or a first line, since another segment may follow. Both begin with the same letter. */
static size_t stream_read_next(struct stream *stream, const char *data, size_t len,
			       struct error *err)
{
	if (len < 2)
		return 0;
	return !stream->begun || data[1] == RECORDING_HEAD[1]
		       ? stream_read_line(stream, data, len, err)
		       : stream_read_record(stream, data, len, err);
}

static size_t stream_skip(struct stream *stream, size_t len)
{
	size_t skipped = stream->skip < len ? (size_t)stream->skip : len;
	stream->skip -= skipped;
	stream->total += skipped;
	return skipped;
}

bool stream_feed(struct stream *stream, const char *data, size_t len, struct error *err)
{
	struct error own = { "" };
	size_t used = stream_skip(stream, len);
	size_t at = 0;
	bytes_append(&stream->pending, data + used, len - used);
	while (at < stream->pending.len) {
		size_t taken = stream_read_next(stream, stream->pending.data + at,
						stream->pending.len - at, &own);
		if (taken == 0)
			break;
		stream->total += taken;
		at += taken;
		at += stream_skip(stream, stream->pending.len - at);
	}
	bytes_consume(&stream->pending, at);
	if (own.text[0] == '\0')
		return true;
	return error_set(err, "%s", own.text);
}

void stream_disconnected(struct stream *stream)
{
	bytes_done(&stream->pending);
	stream->skip = 0;
	stream->total = 0;
}

void stream_reset_position(struct stream *stream)
{
	stream_disconnected(stream);
	stream_begin_segment(stream);
	stream->begun = false;
}

bool stream_position(const struct stream *stream, char out[static STREAM_POSITION_SIZE])
{
	snprintf(out, STREAM_POSITION_SIZE, "%" PRIu32 "-%" PRIu32, stream->segment,
		 stream->number);
	return stream->segment != 0 && stream->number != 0;
}

uint64_t stream_caught_up(const struct stream *stream)
{
	return stream->caught_up;
}

uint64_t stream_changes(const struct stream *stream)
{
	return stream->changes;
}

int64_t stream_now_ms(const struct stream *stream)
{
	return stream->now_ms;
}

int64_t stream_seen_ms(const struct stream *stream)
{
	return stream->seen_ms;
}

const char *stream_host(const struct stream *stream)
{
	return stream->host;
}

const char *stream_end_reason(const struct stream *stream)
{
	return stream->ended;
}

bool stream_is_idle(const struct stream *stream)
{
	return stream->idle && record_find_value(stream->about, RECORD_BEGIN_LOCK) != NULL;
}

bool stream_has_heartbeat(const struct stream *stream)
{
	return stream->has_heartbeat;
}

size_t stream_source_count(const struct stream *stream)
{
	return stream->sources.count;
}

struct stream_source stream_source(const struct stream *stream, size_t index)
{
	const struct known_source *source =
		(const struct known_source *)stream->sources.items + index;
	return (struct stream_source){
		.form = source->form,
		.name = source->name,
		.version = source->version,
		.received_ms = source->received_ms,
		.lost = source->lost,
		.awaited = !source->named,
		.gone = record_parse_off(source->lost) == RECORD_OFF_RETIRED ||
			(!source->named && stream->seen_ms - stream->begun_ms > RECORDING_START_MS),
	};
}
