/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the JSON of `holter report` into a day. It has 4 kB for each backend, so it is read one
 * list item at a time, and can pause for keys. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct arena;
struct day;
struct day_reader;

/* Borrows the text. The day will be in `arena`. */
struct day_reader *day_reader_new(const char *text, size_t len, int64_t length_ms,
				  struct arena *arena);

/* Reads one item at least. True: there is more. */
bool day_reader_step(struct day_reader *reader, int64_t budget_us);

/* Frees the reader. NULL unless it has read a whole report. */
struct day *day_reader_end(struct day_reader *reader);
