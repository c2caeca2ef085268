/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads a recording that comes in pieces over a network, as `holter serve` sends it (doc/formats/holter-recording-1.md, "The stream"), and keeps the
 * last document of each source. The bytes are not trusted: if they are damaged, or more than a cluster has, the error names the position. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "history/recording/normalize.h"

struct bytes;
struct stream;

/* Limits. No cluster needs more. */
#define STREAM_SOURCES_MAX 1024
#define STREAM_TEXT_MAX    ((size_t)64 << 20) /* one document */
#define STREAM_TEXTS_MAX   ((size_t)128 << 20) /* the last documents of all sources */
#define STREAM_NOTE_MAX    ((size_t)64 << 10) /* any other text */

/* A source of the recording. Strings are borrowed until the next piece is fed. */
struct stream_source {
	enum recording_form form; /* RECORDING_FORM_COUNT: unknown to this holter */
	const char *name; /* the same for the stream's life */
	uint64_t version; /* changes with each new document; 0: there is none */
	int64_t received_ms; /* when this document was new, by the recorder's clock */
	const char *lost; /* why it does not answer; NULL: it does */
	bool awaited; /* the document is that of an earlier recorder */
	bool gone; /* the recorder does not ask it any more */
};

struct stream *stream_new(void);
void stream_free(struct stream *stream); /* NULL is fine */

/* Takes the next piece, of any size. False with `err`: the rest cannot be used; begin again after
 * stream_reset_position(). */
bool stream_feed(struct stream *stream, const char *data, size_t len, struct error *err);

/* Call this when the connection has ended: forgets an incomplete record. Another connection continues after the last
 * complete one. */
void stream_disconnected(struct stream *stream);

/* Lets the next connection begin with the state, as the first one did. The documents stay until then. */
void stream_reset_position(struct stream *stream);

/* Writes the position to continue from, "SEGMENT-RECORD"; false: the beginning. */
#define STREAM_POSITION_SIZE 24
bool stream_position(const struct stream *stream, char out[static STREAM_POSITION_SIZE]);

/* How often the stream has caught up with the recorder (RECORD_NOW). */
uint64_t stream_caught_up(const struct stream *stream);

/* Grows with each record of the recorder, and when it becomes idle or resumes. */
uint64_t stream_changes(const struct stream *stream);

/* The other host's time in the last RECORD_NOW; CLOCK_UNKNOWN: there was none. */
int64_t stream_now_ms(const struct stream *stream);

/* When the recorder last wrote, by its clock: all last documents were still valid then. CLOCK_UNKNOWN: never. */
int64_t stream_seen_ms(const struct stream *stream);

/* The host that records; "": not known. */
const char *stream_host(const struct stream *stream);

/* Why the recorder has ended; NULL: it has not. */
const char *stream_end_reason(const struct stream *stream);

/* Whether the recorder was killed, is hung, or cannot write. */
bool stream_is_idle(const struct stream *stream);

/* Whether the server has promised to send something every RECORD_HEARTBEAT_MS. */
bool stream_has_heartbeat(const struct stream *stream);

/* The sources, in the order of their arrival. */
size_t stream_source_count(const struct stream *stream);
struct stream_source stream_source(const struct stream *stream, size_t index);

/* Appends the last document of a source, as it was recorded. */
void stream_text(struct stream *stream, size_t index, struct bytes *out);

/* Frees the memory that is only needed while records come, and packs the documents, since most clusters are calm. */
void stream_trim(struct stream *stream);
