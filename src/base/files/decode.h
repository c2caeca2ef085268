/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Converts the bytes of a file to text, and undoes the changes by people, mail programs, terminals, Windows and
 * spreadsheets:
 *
 * - unpacks gzip, bzip2, xz and zstd, which it recognises by the first bytes, also if it was packed twice;
 * - undoes the encodings of a saved mail and its parts (mail.c);
 * - converts UTF-16 (recognised by its byte-order mark or its zeros) and Windows-1252 (latin.c) to UTF-8;
 * - removes byte-order marks, spaces without a width, and a terminal's codes (colours); replaces no-break spaces with
 * blanks;
 * - ends lines with LF that end with CR alone (CR LF stays: every parser accepts it);
 * - removes the "> " that mail programs put in front of quoted lines;
 * - removes the numbers and names that tools write in front of lines (line_prefixes.c);
 * - removes blanks in front of all lines, and behind them up to the width of a terminal;
 * - empties lines with a shell's prompt and command, or a fence of Markdown (prompt_cut.c);
 * - joins rows of HAProxy's statistics that a terminal has broken (folded.c).
 *
 * Pure. Takes pieces of any size, and passes on plain UTF-8 without a copy. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "base/files/unpack.h"

struct bytes;
struct decode;

/* Text goes to `take`. More than `max` bytes of unpacked data are an error. */
struct decode *decode_new(size_t max, text_taker take, void *user);
void decode_free(struct decode *decode); /* NULL is fine */

/* Takes a piece of any size. False with `err` if it cannot be unpacked, or `take` fails. */
bool decode_feed(struct decode *decode, const char *data, size_t len, struct error *err);

/* Ends the text, and passes on the held rest. */
bool decode_end(struct decode *decode, struct error *err);

/* Whether a document in memory is its own text, so that it needs no copy. */
bool decode_is_text(const char *data, size_t len);

/* Appends the text of a document in memory to `out`. */
bool decode_whole(const char *data, size_t len, size_t max, struct bytes *out, struct error *err);

/* For a file of holter's own that a user may have edited: converts only its encoding and line ends, in place, because names in
 * it must not change. Control characters are escaped in these files. */
void decode_own_file(struct bytes *text);
