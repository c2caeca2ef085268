/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the recording of a cluster while it grows, to send it as it is (doc/formats/holter-recording-1.md, "The stream"). Any
 * number of readers have their own places in the files. Nothing is unpacked, and only places are kept in memory. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

struct tail;
struct tail_reader;

/* `dir` is that of the cluster. NULL with `err` if it has no recording. */
struct tail *tail_open(const char *dir, struct error *err);
void tail_free(struct tail *tail); /* after its readers; NULL is fine */

enum tail_news {
	TAIL_SAME = 0,
	TAIL_NEWS, /* there is something for readers */
	TAIL_MORE, /* not all is scanned yet: call it again */
};

/* Scans the data written since the last call, for about a millisecond. */
enum tail_news tail_scan(struct tail *tail);

/* Makes a reader that begins after this record if that is still available; else, and for `number` 0, with the state. */
struct tail_reader *tail_reader_new(struct tail *tail, uint32_t segment, uint32_t number);
void tail_reader_free(struct tail_reader *reader); /* NULL is fine */

/* Copies the next bytes to `out`. Returns their number; 0: there are none yet. */
size_t tail_reader_read(struct tail_reader *reader, char *out, size_t len);

/* Sends one more RECORD_NOW after all other data, so that the other side knows that the connection lives. */
void tail_reader_heartbeat(struct tail_reader *reader);
