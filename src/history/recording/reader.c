/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the records and documents of one segment file, and skips damaged parts. */

#include "history/recording/reader.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "base/vec.h"
#include "history/recording/pack.h"

struct source {
	enum recording_form form;
	char *name;
	struct bytes text; /* that was read last */
	struct record_chain chain; /* of that text */
};

struct reader {
	struct scanner_input input;
	struct unpacker *unpacker; /* NULL: not used since reader_trim() */
	struct vec records; /* struct reader_record */
	struct vec sources; /* struct source, by their numbers */
	uint64_t lost_bytes;
	uint64_t failed_reads;
};

static struct source *reader_get_source(struct reader *reader, uint16_t number)
{
	while (reader->sources.count <= number)
		vec_add(&reader->sources, sizeof(struct source));
	return (struct source *)reader->sources.items + number;
}

/* Names a source from the last record that was found. */
static void reader_name_source(struct reader *reader, uint16_t number)
{
	struct bytes label = { 0 };
	struct source *source = reader_get_source(reader, number);
	if (source->name == NULL && reader_text(reader, reader->records.count - 1, &label, NULL) &&
	    label.len > 0)
		source->name = xstrdup(recording_split_label(label.data, &source->form));
	bytes_done(&label);
}

struct reader *reader_open(const struct scanner_input *input, struct error *err)
{
	struct scanner scanner;
	struct record record;
	enum scanner_found found;
	if (!scanner_begin(&scanner, input, err))
		return NULL;
	struct reader *reader = xcalloc(1, sizeof(*reader));
	reader->input = *input;
	for (uint64_t at = scanner.at; (found = scanner_next(&scanner, &record)) != SCANNER_END;
	     at = scanner.at) {
		if (found == SCANNER_DAMAGE) {
			reader->lost_bytes += scanner.at - at;
			continue;
		}
		VEC_ADD(&reader->records, struct reader_record, .record = record,
			.at = at + RECORD_HEAD_SIZE);
		if (record.kind == RECORD_SOURCE)
			reader_name_source(reader, record.source);
	}
	scanner_trim(&scanner);
	return reader;
}

void reader_trim(struct reader *reader)
{
	VEC_FOREACH (struct source, source, &reader->sources) {
		bytes_done(&source->text);
		source->chain.number = 0;
	}
	pack_unpacker_free(reader->unpacker);
	reader->unpacker = NULL;
}

void reader_free(struct reader *reader)
{
	if (reader == NULL)
		return;
	reader_trim(reader);
	VEC_FOREACH (struct source, source, &reader->sources)
		free(source->name);
	vec_done(&reader->sources);
	vec_done(&reader->records);
	free(reader);
}

struct reader_source reader_source(const struct reader *reader, uint16_t number)
{
	if (number >= reader->sources.count)
		return (struct reader_source){ 0 };
	const struct source *source = (const struct source *)reader->sources.items + number;
	return (struct reader_source){ source->form, source->name };
}

const struct reader_record *reader_records(const struct reader *reader, size_t *count)
{
	*count = reader->records.count;
	return reader->records.items;
}

void reader_set_time(struct reader *reader, size_t index, int64_t wall_ms, int64_t skipped_ms)
{
	struct reader_record *one = (struct reader_record *)reader->records.items + index;
	one->moved_ms += wall_ms - one->record.wall_ms;
	one->record.wall_ms = wall_ms;
	one->skipped_ms = skipped_ms;
}

uint64_t reader_lost_bytes(const struct reader *reader)
{
	return reader->lost_bytes;
}

uint64_t reader_failed_reads(const struct reader *reader)
{
	return reader->failed_reads;
}

/* The record with this number, before `end`. */
static const struct reader_record *reader_find_number(const struct reader *reader, size_t end,
						      uint32_t number)
{
	const struct reader_record *records = reader->records.items;
	size_t low = 0;
	while (low < end) {
		size_t middle = low + (end - low) / 2;
		if (records[middle].record.number < number)
			low = middle + 1;
		else
			end = middle;
	}
	return low < reader->records.count && records[low].record.number == number ? &records[low]
										   : NULL;
}

/* Replaces `text`, which is that of the record's base, with the record's own text. */
static bool reader_unpack(struct reader *reader, const struct reader_record *one,
			  struct bytes *text, struct error *err)
{
	const struct record *record = &one->record;
	char *payload = xcalloc(record->stored + 1, 1);
	struct bytes next = { 0 };
	if (reader->unpacker == NULL)
		reader->unpacker = pack_unpacker_new();
	/* The checksum finds a payload that was cut short. */
	reader->input.read(reader->input.user, one->at, payload, record->stored);
	bool ok = pack_read_record(reader->unpacker, record, payload, text, &next, err);
	free(payload);
	bytes_done(text);
	*text = next;
	return ok || error_prefix(err, "record %" PRIu32, record->number);
}

/* Unpacks a record into the text of its source. Goes back to a whole document, or to the one whose text is there.
 * Other records have no base: a few bytes could make the reader unpack a long document again and again. */
static bool reader_unpack_chain(struct reader *reader, size_t index, struct source *source,
				struct error *err)
{
	const struct reader_record *links[RECORD_CHAIN_MAX + 1];
	const struct reader_record *one = (struct reader_record *)reader->records.items + index;
	size_t count = 0;
	while (one != NULL && one->record.number != source->chain.number &&
	       count < ARRAY_SIZE(links)) {
		links[count++] = one;
		one = one->record.kind == RECORD_DOCUMENT && one->record.codec == CODEC_ZSTD_AFTER
			      ? reader_find_number(reader, index, one->record.base)
			      : NULL;
	}
	/* The heads alone show a chain that is broken or too long. */
	bool ok = true;
	for (size_t i = count; ok && i-- > 0;)
		ok = record_chain_add(&source->chain, &links[i]->record, err) ||
		     error_prefix(err, "record %" PRIu32, links[i]->record.number);
	while (ok && count > 0)
		ok = reader_unpack(reader, links[--count], &source->text, err);
	if (!ok) {
		source->chain.number = 0;
		reader->failed_reads++;
	}
	return ok;
}

const struct bytes *reader_peek(struct reader *reader, size_t index, struct error *err)
{
	const struct reader_record *one = (struct reader_record *)reader->records.items + index;
	struct source *source = reader_get_source(reader, one->record.source);
	assert(one->record.kind == RECORD_DOCUMENT);
	return reader_unpack_chain(reader, index, source, err) ? &source->text : NULL;
}

bool reader_text(struct reader *reader, size_t index, struct bytes *out, struct error *err)
{
	const struct reader_record *one = (struct reader_record *)reader->records.items + index;
	struct source note = { 0 };
	struct source *source = one->record.kind == RECORD_DOCUMENT
					? reader_get_source(reader, one->record.source)
					: &note;
	bool ok = reader_unpack_chain(reader, index, source, err);
	if (ok)
		bytes_append(out, source->text.data, source->text.len);
	bytes_done(&note.text);
	return ok;
}
