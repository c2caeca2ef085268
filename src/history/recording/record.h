/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The records of a recording (doc/formats/holter-recording-1.md), and the rules that hold for them in a file and in a stream. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

/* The start of a segment: the format and its version. */
#define RECORDING_HEAD "holter-recording 1\n"

#define RECORDING_HEAD_LEN (sizeof(RECORDING_HEAD) - 1)
/* The length of the format's name, without its version. */
#define RECORDING_NAME_LEN (sizeof("holter-recording ") - 1)

/* The sources of a new recorder answer within this time. */
#define RECORDING_START_MS 10000

/* A line of a RECORD_BEGIN: segments_is_idle() holds for this recorder. */
#define RECORD_BEGIN_LOCK "lock"

/* Another one: the recorder stores its request series (request_log.h). */
#define RECORD_BEGIN_SERIES "series"

/* The server has found the recording idle. */
#define RECORD_NOW_IDLE " idle"

/* The server promises to send something every RECORD_HEARTBEAT_MS. Earlier releases take 15s. */
#define RECORD_NOW_HEARTBEAT "heartbeat"
#define RECORD_HEARTBEAT_MS  ((int64_t)4000)

/* A record of kind RECORD_LOST begins with this and a number of seconds if the source has not responded for that long. */
#define RECORD_LOST_LATE "timed out after "

/* A record of kind RECORD_LOST can also say that an HAProxy is off, and its last document void. */
enum record_off {
	RECORD_NOT_OFF = 0,
	RECORD_OFF_RETIRED,
	RECORD_OFF_NO_STATS,
	RECORD_OFF_PAGE_ELSEWHERE,
	RECORD_OFF_COUNT
};

/* What precedes the reason in such a record, and the reverse. `text` may be NULL. */
const char *record_off_prefix(enum record_off off);
enum record_off record_parse_off(const char *text);

/* Bytes before a record's payload. */
#define RECORD_HEAD_SIZE 48

/* Limit for an unpacked payload, the same as for a document of the saved history. */
#define RECORD_RAW_MAX ((size_t)256 << 20)

/* More sources than a cluster has. */
#define RECORD_SOURCES_MAX 4096

/* A document is written whole again after this many differences … */
#define RECORD_CHAIN_MAX 100
/* … or when a reader would have to unpack this many bytes for the last of them. */
#define RECORD_CHAIN_BYTES ((size_t)64 << 20)

/* These numbers are in the file. Readers skip the ones that they do not know. */
enum record_kind {
	RECORD_BEGIN = 1, /* text: the recorder and its cluster, in lines of "NAME VALUE" */
	RECORD_SOURCE = 2, /* text: "FORM NAME", for the source's number */
	RECORD_DOCUMENT = 3, /* the new document of a source */
	RECORD_MARK = 4, /* the recorder is running: all last documents are still valid */
	RECORD_CLOCK = 5, /* text: by how many ms the wall clock was set */
	RECORD_LOST = 6, /* text: why the source does not answer any more */
	RECORD_BACK = 7, /* the source answers again, and its last document is valid */
	RECORD_NUMBERS = 8, /* numbers that belong to the source's last document */
	RECORD_END = 9, /* text: why the recording ended */
	/* only in a stream: everything recorded by now was sent; text: "segment N", then RECORD_NOW_IDLE or nothing */
	RECORD_NOW = 11,
	RECORD_GAP = 12, /* text: for how many ms until now nothing was recorded */
};

enum record_codec {
	CODEC_PLAIN = 0,
	CODEC_ZSTD = 1,
	CODEC_ZSTD_AFTER = 2, /* with the record `base` as its prefix */
};

struct record_time {
	int64_t wall_ms;
	int64_t mono_ms;
};

struct record {
	enum record_kind kind;
	enum record_codec codec;
	uint16_t source; /* 0: none */
	uint32_t number; /* in its segment, from 1 on */
	uint32_t base; /* CODEC_ZSTD_AFTER: the record that it is a difference to; 0: none */
	uint32_t stored; /* bytes of the payload */
	uint32_t raw; /* … and unpacked */
	uint32_t payload_sum; /* the payload's CRC-32 */
	int64_t wall_ms; /* since 1970 */
	int64_t mono_ms; /* monotonic */
};

/* The records that the last document of a source needs: a whole one, and the differences after it. Zero: there is none. */
struct record_chain {
	uint32_t number; /* of its last record */
	size_t differences;
	size_t bytes; /* of all its texts */
};

/* Checks the start of a segment, of which `len` bytes are there. */
bool record_check_segment(const char *head, size_t len, struct error *err);

/* Whether these `len` bytes can be the start of a segment or a record. */
bool record_is_start(const char *data, size_t len);

/* Writes the head of a record. */
void record_encode(const struct record *record, unsigned char out[static RECORD_HEAD_SIZE]);

/* Reads the head of a record. False if it is none, or damaged. */
bool record_decode(const unsigned char in[static RECORD_HEAD_SIZE], struct record *out);

/* A record's time by both clocks. An impossible monotonic time becomes 0. */
struct record_time record_time_of(const struct record *record);

/* The CRC-32 of a payload. */
uint32_t record_sum(const void *data, size_t len);

/* Checks the time, the source and the lengths of a record, whose text may have `most` bytes. */
bool record_check(const struct record *record, size_t most, struct error *err);

/* Continues the chain with a difference, or begins it anew with a whole document. False with `err` if the record needs another
 * chain, or makes this one longer than a writer does. */
bool record_chain_add(struct record_chain *chain, const struct record *record, struct error *err);

/* The value of a line in the text of a RECORD_BEGIN, up to the next newline; NULL if the line is missing. */
const char *record_find_value(const char *about, const char *name);

/* The first offset from `from` on at which a record may begin; `len` if there is none. */
size_t record_search(const unsigned char *data, size_t len, size_t from);

/* A RECORD_LOST of Pacemaker begins with the number of hosts on which it was not running, if any. */
struct record_stopped {
	size_t count;
	bool may_be_more; /* an earlier release has truncated its list of the hosts' responses */
	const char *reason; /* the rest of the text */
};

char *record_format_stopped(size_t count, const char *reason, char *out, size_t size);

/* `text` may be NULL. */
struct record_stopped record_parse_stopped(const char *text);

/* Counts them in the prose of an earlier release. */
struct record_stopped record_parse_old_stopped(const char *text);

/* Whether the text of a RECORD_LOST says that the source did not respond in time. Sets for how long, or 0 if it does not say. */
bool record_is_late(const char *text, int64_t *late_ms);
