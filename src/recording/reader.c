/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "recording/reader.h"

#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/vec.h"
#include "recording/pack.h"

/* The heads of records are close together, so many are read at once. */
#define WINDOW ((size_t)64 << 10)

/* The last text that was read of a source. */
struct recent {
	uint16_t source;
	uint32_t number;
	struct bytes text;
};

struct reader {
	struct reader_input input;
	struct unpacker *unpacker; /* NULL: not used since reader_trim() */
	struct vec records; /* struct reader_record */
	struct vec recent; /* struct recent */
	uint64_t lost_bytes;
	/* A piece of the input; NULL after reader_trim(). */
	unsigned char *window;
	uint64_t window_at;
	size_t window_len;
};

/* Loads at least `want` bytes from `at` on, or all that there are. Returns their number. */
static size_t reader_load(struct reader *reader, uint64_t at, size_t want,
			  const unsigned char **out)
{
	uint64_t end = reader->window_at + reader->window_len;
	if (reader->window == NULL)
		reader->window = xreallocarray(NULL, WINDOW, 1);
	if (at < reader->window_at || at + want > end) {
		reader->window_len =
			reader->input.read(reader->input.user, at, reader->window, WINDOW);
		reader->window_at = at;
	}
	*out = reader->window + (at - reader->window_at);
	return reader->window_len - (size_t)(at - reader->window_at);
}

static bool reader_has_payload(struct reader *reader, uint64_t at, size_t len)
{
	const unsigned char *last;
	return len == 0 || reader_load(reader, at + len - 1, 1, &last) > 0;
}

static bool reader_is_sane(const struct record *record, uint32_t last_number)
{
	return record->number > last_number && record->base < record->number &&
	       record->wall_ms >= 0 && record->wall_ms < CLOCK_END_MS &&
	       record->raw <= RECORD_RAW_MAX && record->stored <= RECORD_RAW_MAX &&
	       (record->codec != CODEC_PLAIN || record->raw == record->stored);
}

/* Returns the next place from `at` on where a record may begin, or the end. */
static uint64_t reader_search(struct reader *reader, uint64_t at)
{
	const unsigned char *data;
	size_t len;
	while ((len = reader_load(reader, at, RECORD_HEAD_SIZE, &data)) >= RECORD_HEAD_SIZE) {
		size_t found = record_search(data, len, 0);
		if (found < len)
			return at + found;
		at += len - (RECORD_HEAD_SIZE - 1);
	}
	return at + len;
}

static void reader_find_records(struct reader *reader)
{
	uint64_t at = RECORDING_HEAD_LEN;
	uint32_t last_number = 0;
	const unsigned char *head;
	size_t len;
	while ((len = reader_load(reader, at, RECORD_HEAD_SIZE, &head)) >= RECORD_HEAD_SIZE) {
		struct reader_record found = { .at = at + RECORD_HEAD_SIZE };
		if (record_decode(head, &found.record) &&
		    reader_is_sane(&found.record, last_number) &&
		    reader_has_payload(reader, found.at, found.record.stored)) {
			VEC_PUSH(&reader->records, struct reader_record, found);
			last_number = found.record.number;
			at = found.at + found.record.stored;
			continue;
		}
		uint64_t next = reader_search(reader, at + 1);
		reader->lost_bytes += next - at;
		at = next;
	}
	reader->lost_bytes += len;
}

struct reader *reader_open(const struct reader_input *input, struct error *err)
{
	char head[RECORDING_HEAD_LEN];
	size_t len = input->read(input->user, 0, head, sizeof(head));
	if (len < RECORDING_NAME_LEN || memcmp(head, RECORDING_HEAD, RECORDING_NAME_LEN) != 0)
		return error_null(err, "it is not a holter recording");
	if (len < RECORDING_HEAD_LEN || memcmp(head, RECORDING_HEAD, RECORDING_HEAD_LEN) != 0)
		return error_null(
			err, "it was recorded by a newer holter: this holter reads only version 1");
	struct reader *reader = xcalloc(1, sizeof(*reader));
	reader->input = *input;
	reader_find_records(reader);
	return reader;
}

void reader_trim(struct reader *reader)
{
	VEC_FOREACH (struct recent, recent, &reader->recent)
		bytes_done(&recent->text);
	vec_done(&reader->recent);
	pack_unpacker_free(reader->unpacker);
	reader->unpacker = NULL;
	free(reader->window);
	reader->window = NULL;
	reader->window_len = 0;
}

void reader_free(struct reader *reader)
{
	if (reader == NULL)
		return;
	reader_trim(reader);
	vec_done(&reader->records);
	free(reader);
}

const struct reader_record *reader_records(const struct reader *reader, size_t *count)
{
	*count = reader->records.count;
	return reader->records.items;
}

uint64_t reader_lost_bytes(const struct reader *reader)
{
	return reader->lost_bytes;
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

static struct recent *reader_find_recent(struct reader *reader, uint16_t source)
{
	VEC_FOREACH (struct recent, recent, &reader->recent) {
		if (recent->source == source)
			return recent;
	}
	VEC_ADD(&reader->recent, struct recent, .source = source);
	return vec_last(&reader->recent, sizeof(struct recent));
}

/* Replaces `text`, which is that of the record's base, with the record's own text. */
static bool reader_unpack(struct reader *reader, const struct reader_record *one,
			  struct bytes *text, struct error *err)
{
	const struct record *record = &one->record;
	char *data = xreallocarray(NULL, record->stored, 1);
	struct bytes next = { 0 };
	if (reader->unpacker == NULL)
		reader->unpacker = pack_unpacker_new();
	bool ok = reader->input.read(reader->input.user, one->at, data, record->stored) ==
			  record->stored &&
		  record_sum(data, record->stored) == record->payload_sum;
	if (!ok)
		error_set(err, "record %u is damaged", record->number);
	else if (record->codec == CODEC_PLAIN)
		bytes_append(&next, data, record->stored);
	else if (record->codec == CODEC_ZSTD || record->codec == CODEC_ZSTD_AFTER)
		ok = pack_unpack(reader->unpacker, record->codec == CODEC_ZSTD ? NULL : text, data,
				 record->stored, record->raw, &next, err) ||
		     error_prefix(err, "record %u", record->number);
	else
		ok = error_set(err, "record %u is packed in a way that this holter does not know",
			       record->number);
	free(data);
	bytes_done(text);
	*text = next;
	return ok;
}

/* Finds the records that are needed to unpack this one, from it back to the last whole one, or to the one whose text is known
 * (`at_hand`). Returns their number; 0 with `err` if one is missing, or if there are more or longer ones than a writer makes. */
static size_t reader_find_chain(const struct reader *reader, size_t index, uint32_t at_hand,
				const struct reader_record *chain[static RECORD_CHAIN_MAX + 1],
				struct error *err)
{
	const struct reader_record *one = (struct reader_record *)reader->records.items + index;
	size_t count = 0;
	size_t needed = 0; /* of these, after `at_hand` */
	uint64_t bytes = 0;
	for (;;) {
		if (one == NULL || count > RECORD_CHAIN_MAX) {
			error_set(err, "this record needs an earlier record, which is missing");
			return 0;
		}
		chain[count++] = one;
		bytes += one->record.raw;
		if (one->record.codec != CODEC_ZSTD_AFTER)
			break;
		if (one->record.base == at_hand && at_hand != 0 && needed == 0)
			needed = count;
		one = reader_find_number(reader, index, one->record.base);
	}
	if (count > 1 && bytes > RECORD_CHAIN_BYTES) {
		error_set(err, "the texts that record %u depends on are too long",
			  chain[0]->record.number);
		return 0;
	}
	return needed > 0 ? needed : count;
}

bool reader_text(struct reader *reader, size_t index, struct bytes *out, struct error *err)
{
	const struct reader_record *one = (struct reader_record *)reader->records.items + index;
	const struct reader_record *chain[RECORD_CHAIN_MAX + 1];
	struct bytes alone = { 0 };
	if (one->record.kind != RECORD_DOCUMENT) {
		bool good = reader_unpack(reader, one, &alone, err);
		if (good)
			bytes_append(out, alone.data, alone.len);
		bytes_done(&alone);
		return good;
	}
	struct recent *recent = reader_find_recent(reader, one->record.source);
	bool ok = true;
	if (recent->number != one->record.number) {
		size_t count = reader_find_chain(reader, index, recent->number, chain, err);
		ok = count > 0;
		while (ok && count > 0)
			ok = reader_unpack(reader, chain[--count], &recent->text, err);
		recent->number = ok ? one->record.number : 0;
	}
	if (ok)
		bytes_append(out, recent->text.data, recent->text.len);
	return ok;
}
