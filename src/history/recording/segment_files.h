/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Sends and receives the segments of a recording since a time, as `holter serve` answers requests
 * for the saved history: each after a line with its name and length
 * (doc/formats/holter-recording-1.md, "The stream"). */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

struct segment_files;

/* Finds the segments since that time. NULL with `err` if the directory cannot be read. */
struct segment_files *segment_files_open(const char *dir, int64_t since_ms, struct error *err);
void segment_files_free(struct segment_files *files); /* NULL is fine */

/* Copies the next bytes to `out`. Returns their number; 0 at the end, or if a file has become shorter. */
size_t segment_files_read(struct segment_files *files, char *out, size_t len);

/* Writes received segments to a directory. */
struct segment_receiver;

/* Limit for all segments, in bytes. */
#define SEGMENT_FILES_MAX ((uint64_t)512 << 20)

struct segment_receiver *segment_receiver_new(const char *dir); /* borrowed */

/* Takes a piece of any size. False with `err` if it has another format, or is too much. */
bool segment_receiver_feed(struct segment_receiver *taker, const char *data, size_t len,
			   struct error *err);

/* Frees the taker. False if the last file is not complete. */
bool segment_receiver_end(struct segment_receiver *taker);
