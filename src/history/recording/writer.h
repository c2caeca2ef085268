/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Makes the records of a recording. Pure: times are arguments, and the caller writes the bytes. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#include "history/recording/record.h"

struct bytes;
struct writer;

struct writer *writer_new(void);
void writer_free(struct writer *writer); /* NULL is fine */

/* Begins a segment. Each can be read alone, so it has all sources and their last documents whole. `about` is the text of its BEGIN. */
void writer_begin(struct writer *writer, struct record_time now, const char *about,
		  struct bytes *out);

/* Returns the number of a source, from 1 on; 0: there are too many. The first call also writes a record about it.
 * `form` is one word, `name` may be any text. */
uint16_t writer_source(struct writer *writer, struct record_time now, const char *form,
		       const char *name, struct bytes *out);

void writer_document(struct writer *writer, struct record_time now, uint16_t source,
		     const char *text, size_t len, struct bytes *out);

/* Call it after a RECORD_CLOCK, so that the copies in later segments keep their age. */
void writer_set_clock(struct writer *writer, struct record_time now);

/* Writes any other record. `text` may be NULL. `source` is 0 if it belongs to none. */
void writer_note(struct writer *writer, struct record_time now, enum record_kind kind,
		 uint16_t source, const char *text, size_t len, struct bytes *out);
