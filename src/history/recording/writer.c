/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Serializes documents into records, as deltas where possible. */

#include "history/recording/writer.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/bytes.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/text.h"
#include "base/vec.h"
#include "history/recording/pack.h"

/* Packing makes shorter texts no smaller. */
#define PLAIN_MAX 64
/* Half of a reader's limit, so that the last document of a chain can be read at once. */
#define CHAIN_BYTES (RECORD_CHAIN_BYTES / 2)

struct written {
	char *label; /* "FORM NAME" */
	struct bytes last; /* its last document */
	int64_t received_ms; /* when that came, by the wall clock; -1: there is none */
	int64_t received_mono_ms;
	struct record_chain chain; /* of that document, in this segment */
	struct bytes lost; /* why it does not answer; empty: it does */
};

struct writer {
	struct packer *packer;
	struct vec sources; /* struct written */
	uint32_t number;
};

struct writer *writer_new(void)
{
	struct writer *writer = xcalloc(1, sizeof(*writer));
	writer->packer = pack_new();
	return writer;
}

void writer_free(struct writer *writer)
{
	if (writer == NULL)
		return;
	VEC_FOREACH (struct written, source, &writer->sources) {
		free(source->label);
		bytes_done(&source->last);
		bytes_done(&source->lost);
	}
	vec_done(&writer->sources);
	pack_free(writer->packer);
	free(writer);
}

/* Appends a record, and sets its number. */
static void writer_put(struct writer *writer, struct record *record, struct record_time now,
		       const char *payload, size_t len, struct bytes *out)
{
	unsigned char head[RECORD_HEAD_SIZE];
	record->number = ++writer->number;
	record->stored = (uint32_t)len;
	record->payload_sum = record_sum(payload, len);
	record->wall_ms = now.wall_ms;
	record->mono_ms = now.mono_ms;
	record_encode(record, head);
	bytes_append(out, head, sizeof(head));
	bytes_append(out, payload, len);
}

/* Appends a record with a text, packed if that helps. */
static void writer_put_text(struct writer *writer, struct record *record, struct record_time now,
			    const struct bytes *before, const char *text, size_t len,
			    struct bytes *out)
{
	struct bytes packed = { 0 };
	record->raw = (uint32_t)len;
	if (len <= PLAIN_MAX) {
		record->codec = CODEC_PLAIN;
		record->base = 0;
		writer_put(writer, record, now, text, len, out);
		return;
	}
	pack_text(writer->packer, before, text, len, &packed);
	record->codec = before == NULL ? CODEC_ZSTD : CODEC_ZSTD_AFTER;
	writer_put(writer, record, now, packed.data, packed.len, out);
	bytes_done(&packed);
}

void writer_note(struct writer *writer, struct record_time now, enum record_kind kind,
		 uint16_t source, const char *text, size_t len, struct bytes *out)
{
	struct written *sources = writer->sources.items;
	struct record record = { .kind = kind, .source = source };
	writer_put_text(writer, &record, now, NULL, text_or(text, ""), len, out);
	if (source == 0 || (kind != RECORD_LOST && kind != RECORD_BACK))
		return;
	bytes_reset(&sources[source - 1].lost);
	if (kind == RECORD_LOST)
		bytes_append(&sources[source - 1].lost, text, len);
}

static void writer_put_source(struct writer *writer, struct record_time now, size_t index,
			      struct bytes *out)
{
	const struct written *source = (struct written *)writer->sources.items + index;
	writer_note(writer, now, RECORD_SOURCE, (uint16_t)(index + 1), source->label,
		    strlen(source->label), out);
}

/* Appends the source's last document, as the difference to `before` unless that is NULL. */
static void writer_put_last(struct writer *writer, struct record_time now, size_t index,
			    const struct bytes *before, struct bytes *out)
{
	struct written *source = (struct written *)writer->sources.items + index;
	struct record record = {
		.kind = RECORD_DOCUMENT,
		.source = (uint16_t)(index + 1),
		.base = before == NULL ? 0 : source->chain.number,
	};
	writer_put_text(writer, &record, now, before, source->last.data, source->last.len, out);
	record_chain_add(&source->chain, &record, NULL);
}

void writer_begin(struct writer *writer, struct record_time now, const char *about,
		  struct bytes *out)
{
	struct written *sources = writer->sources.items;
	writer->number = 0;
	bytes_append_string(out, RECORDING_HEAD);
	writer_note(writer, now, RECORD_BEGIN, 0, about, strlen(about), out);
	for (size_t i = 0; i < writer->sources.count; i++) {
		writer_put_source(writer, now, i, out);
		sources[i].chain.number = 0;
		/* With its original time, since ages are counted from that. */
		const struct record_time received = { sources[i].received_ms, now.mono_ms };
		if (received.wall_ms != -1)
			writer_put_last(writer, received, i, NULL, out);
		if (sources[i].lost.len > 0) {
			struct record lost = { .kind = RECORD_LOST, .source = (uint16_t)(i + 1) };
			writer_put_text(writer, &lost, now, NULL, sources[i].lost.data,
					sources[i].lost.len, out);
		}
	}
}

void writer_set_clock(struct writer *writer, struct record_time now)
{
	VEC_FOREACH (struct written, source, &writer->sources) {
		const int64_t ms = now.wall_ms - (now.mono_ms - source->received_mono_ms);
		/* Readers recognize a copy by its exact time, so rounding must not change it. */
		if (source->received_ms != -1 && llabs(ms - source->received_ms) >= CLOCK_SECOND_MS)
			source->received_ms = MAX(ms, 0);
	}
}

uint16_t writer_source(struct writer *writer, struct record_time now, const char *form,
		       const char *name, struct bytes *out)
{
	struct written *sources = writer->sources.items;
	struct bytes label = { 0 };
	bytes_printf(&label, "%s %s", form, name);
	for (size_t i = 0; i < writer->sources.count; i++) {
		if (strcmp(sources[i].label, label.data) == 0) {
			bytes_done(&label);
			return (uint16_t)(i + 1);
		}
	}
	if (writer->sources.count == RECORD_SOURCES_MAX) {
		bytes_done(&label);
		return 0;
	}
	struct written *source = vec_add(&writer->sources, sizeof(*source));
	source->label = label.data;
	source->received_ms = -1;
	writer_put_source(writer, now, writer->sources.count - 1, out);
	return (uint16_t)writer->sources.count;
}

void writer_document(struct writer *writer, struct record_time now, uint16_t number,
		     const char *text, size_t len, struct bytes *out)
{
	struct written *source = (struct written *)writer->sources.items + (number - 1);
	bool whole = source->chain.number == 0 || source->last.len <= PLAIN_MAX ||
		     source->chain.differences >= RECORD_CHAIN_MAX ||
		     source->chain.bytes + len > CHAIN_BYTES;
	struct bytes before = source->last;
	source->last = (struct bytes){ 0 };
	bytes_append(&source->last, text, len);
	source->received_ms = now.wall_ms;
	source->received_mono_ms = now.mono_ms;
	bytes_reset(&source->lost);
	writer_put_last(writer, now, (size_t)number - 1, whole ? NULL : &before, out);
	bytes_done(&before);
}
