/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Sends and receives the segments of a recording since a time, as `holter serve` answers requests for the past: each
 * after a line with its name and length (doc/formats/holter-recording-1.md, "The stream"). */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

struct past_files;

/* Finds the segments since that time. NULL with `err` if the directory cannot be read. */
struct past_files *past_files_open(const char *dir, int64_t since_ms, struct error *err);
void past_files_free(struct past_files *files); /* NULL is fine */

/* Copies the next bytes to `out`. Returns their number; 0 at the end, or if a file has become shorter. */
size_t past_files_read(struct past_files *files, char *out, size_t len);

/* Writes received segments to a directory. */
struct past_taker;

/* Limit for all segments, in bytes. */
#define PAST_FILES_MAX ((uint64_t)512 << 20)

struct past_taker *past_taker_new(const char *dir); /* borrowed */

/* Takes a piece of any size. False with `err` if it has another format, or is too much. */
bool past_taker_feed(struct past_taker *taker, const char *data, size_t len, struct error *err);

/* Frees the taker. False if the last file is not complete. */
bool past_taker_end(struct past_taker *taker);
