/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Encodes, decodes and checksums the header of each record in a recording. */

#include "history/recording/record.h"

#include <endian.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include <lzma.h>
#include <zlib.h>

#include "base/clock.h"
#include "base/lines.h"
#include "base/num.h"
#include "base/text.h"

/* A packed text can be longer than the text by this. */
#define PACKED_MORE 8192

#define MAGIC_LEN 4

static const unsigned char magic[MAGIC_LEN] = { 'h', 'R', 'e', 'c' };
/* The head's checksum comes after the magic, and covers all that follows it. */
#define SUM_AT  4
#define BODY_AT 8

static void record_put32(unsigned char *out, uint32_t value)
{
	value = htole32(value);
	memcpy(out, &value, sizeof(value));
}

static void record_put64(unsigned char *out, int64_t value)
{
	uint64_t bits = htole64((uint64_t)value);
	memcpy(out, &bits, sizeof(bits));
}

static uint32_t record_get32(const unsigned char *in)
{
	uint32_t value;
	memcpy(&value, in, sizeof(value));
	return le32toh(value);
}

static int64_t record_get64(const unsigned char *in)
{
	uint64_t bits;
	memcpy(&bits, in, sizeof(bits));
	return (int64_t)le64toh(bits);
}

uint32_t record_sum(const void *data, size_t len)
{
	return (uint32_t)crc32_z(0, data, len);
}

/* The same CRC-32. Opening a recording checks every head, and zlib is slow for so few bytes. */
static uint32_t record_sum_head(const unsigned char head[static RECORD_HEAD_SIZE])
{
	return lzma_crc32(head + BODY_AT, RECORD_HEAD_SIZE - BODY_AT, 0);
}

bool record_check_segment(const char *head, size_t len, struct error *err)
{
	if (memcmp(head, RECORDING_HEAD, MIN(len, RECORDING_NAME_LEN)) != 0)
		return error_set(err, "it is not a holter recording");
	return memcmp(head, RECORDING_HEAD, MIN(len, RECORDING_HEAD_LEN)) == 0 ||
	       error_set(err,
			 "it was recorded by a newer holter: this holter reads only version 1");
}

bool record_is_start(const char *data, size_t len)
{
	return memcmp(data, RECORDING_HEAD, MIN(len, RECORDING_NAME_LEN)) == 0 ||
	       memcmp(data, magic, MIN(len, MAGIC_LEN)) == 0;
}

void record_encode(const struct record *record, unsigned char out[static RECORD_HEAD_SIZE])
{
	memcpy(out, magic, MAGIC_LEN);
	out[8] = (unsigned char)record->kind;
	out[9] = (unsigned char)record->codec;
	out[10] = (unsigned char)(record->source & 0xFF);
	out[11] = (unsigned char)(record->source >> 8);
	record_put32(out + 12, record->number);
	record_put32(out + 16, record->base);
	record_put32(out + 20, record->stored);
	record_put32(out + 24, record->raw);
	record_put32(out + 28, record->payload_sum);
	record_put64(out + 32, record->wall_ms);
	record_put64(out + 40, record->mono_ms);
	record_put32(out + SUM_AT, record_sum_head(out));
}

bool record_decode(const unsigned char in[static RECORD_HEAD_SIZE], struct record *out)
{
	if (memcmp(in, magic, MAGIC_LEN) != 0 || record_get32(in + SUM_AT) != record_sum_head(in))
		return false;
	*out = (struct record){
		.kind = in[8],
		.codec = in[9],
		.source = (uint16_t)(in[10] | in[11] << 8),
		.number = record_get32(in + 12),
		.base = record_get32(in + 16),
		.stored = record_get32(in + 20),
		.raw = record_get32(in + 24),
		.payload_sum = record_get32(in + 28),
		.wall_ms = record_get64(in + 32),
		.mono_ms = record_get64(in + 40),
	};
	return true;
}

struct record_time record_time_of(const struct record *record)
{
	const bool is_valid = record->mono_ms >= 0 && record->mono_ms < CLOCK_END_MS;
	return (struct record_time){ record->wall_ms, is_valid ? record->mono_ms : 0 };
}

bool record_check(const struct record *record, size_t most, struct error *err)
{
	if (record->wall_ms < 0 || record->wall_ms >= CLOCK_END_MS)
		return error_set(err, "invalid timestamp");
	if (record->source > RECORD_SOURCES_MAX)
		return error_set(err, "unknown source");
	if (record->raw > most || record->stored > (uint64_t)record->raw + PACKED_MORE)
		return error_set(err, "it is too long");
	return record->codec != CODEC_PLAIN || record->raw == record->stored ||
	       error_set(err, "invalid length");
}

bool record_chain_add(struct record_chain *chain, const struct record *record, struct error *err)
{
	if (record->codec != CODEC_ZSTD_AFTER) {
		*chain = (struct record_chain){ record->number, 0, record->raw };
		return true;
	}
	if (record->base == 0 || record->base != chain->number)
		return error_set(err, "it depends on record %" PRIu32 ", which is missing",
				 record->base);
	if (chain->differences >= RECORD_CHAIN_MAX ||
	    chain->bytes + record->raw > RECORD_CHAIN_BYTES)
		return error_set(err, "the records that it depends on are too many or too large");
	chain->number = record->number;
	chain->differences++;
	chain->bytes += record->raw;
	return true;
}

const char *record_find_value(const char *about, const char *name)
{
	const size_t len = strlen(name);
	for (const char *line = text_or(about, ""); *line != '\0'; line = lines_skip(line)) {
		if (strncmp(line, name, len) == 0 && line[len] == ' ')
			return line + len + 1;
	}
	return NULL;
}

size_t record_search(const unsigned char *data, size_t len, size_t from)
{
	if (from >= len)
		return len;
	const unsigned char *found = memmem(data + from, len - from, magic, MAGIC_LEN);
	return found == NULL ? len : (size_t)(found - data);
}

/* crm_mon's CRM_EX_DISCONNECT, as releases up to 1.0.0 have worded it. */
#define OLD_STOPPED "exit status 102"
#define OLD_LEN_MAX 511

#define STOPPED_END " stopped) "

struct record_stopped record_parse_old_stopped(const char *text)
{
	struct record_stopped stopped = { .reason = text,
					  .may_be_more = strlen(text) >= OLD_LEN_MAX };
	for (; (text = strstr(text, OLD_STOPPED)) != NULL; text++)
		stopped.count++;
	return stopped;
}

char *record_format_stopped(size_t count, const char *reason, char *out, size_t size)
{
	snprintf(out, size, "(%zu" STOPPED_END "%s", count, reason);
	text_trim_partial(out);
	return out;
}

struct record_stopped record_parse_stopped(const char *text)
{
	int64_t count;
	if (text == NULL)
		return (struct record_stopped){ 0 };
	const size_t len = text[0] == '(' ? strspn(text + 1, "0123456789") : 0;
	if (len == 0 || !text_has_prefix(text + 1 + len, STOPPED_END) ||
	    !num_i64_bytes(text + 1, len, 0, INT32_MAX, &count))
		return record_parse_old_stopped(text);
	return (struct record_stopped){ .count = (size_t)count,
					.reason = text + 1 + len + strlen(STOPPED_END) };
}

const char *record_off_prefix(enum record_off off)
{
	static const char *const prefixes[RECORD_OFF_COUNT] = {
		[RECORD_NOT_OFF] = "",
		[RECORD_OFF_RETIRED] = "(retired) ",
		[RECORD_OFF_NO_STATS] = "(no statistics) ",
		[RECORD_OFF_PAGE_ELSEWHERE] = "(standby) ",
	};
	return prefixes[off];
}

enum record_off record_parse_off(const char *text)
{
	for (enum record_off off = RECORD_OFF_RETIRED; text != NULL && off < RECORD_OFF_COUNT;
	     off++) {
		if (text_has_prefix(text, record_off_prefix(off)))
			return off;
	}
	return RECORD_NOT_OFF;
}

bool record_is_late(const char *text, int64_t *late_ms)
{
	int64_t seconds;
	*late_ms = 0;
	/* Earlier releases wrote these. */
	if (text_is_choice("its data is stale|its data is out of date", text))
		return true;
	if (!text_has_prefix(text, RECORD_LOST_LATE))
		return false;
	const char *number = text + strlen(RECORD_LOST_LATE);
	const size_t len = strspn(number, "0123456789");
	if (number[len + strspn(number + len, " ")] == 's' &&
	    num_i64_bytes(number, len, 0, INT32_MAX, &seconds))
		*late_ms = seconds * 1000;
	return true;
}
