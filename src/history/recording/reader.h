/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads one segment of a recording. If it is damaged, reads the part before the damage, and the part after it unless it
 * depends on missing records. Pure: the caller provides the bytes. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "history/recording/normalize.h"
#include "history/recording/record.h"
#include "history/recording/scanner.h"

struct bytes;
struct reader;

struct reader_record {
	struct record record;
	uint64_t at; /* where its payload begins */
	int64_t moved_ms; /* how much later its time is than the one in the file */
	int64_t skipped_ms; /* the gap that a clock step left just before it */
};

struct reader_source {
	enum recording_form form;
	const char *
		name; /* NULL: its record is missing or damaged; else valid as long as the reader */
};

/* Finds the records and the sources. NULL with `err` if this is no segment of a recording, or one of another version. */
struct reader *reader_open(const struct scanner_input *input, struct error *err);
void reader_free(struct reader *reader); /* NULL is fine */

/* Frees the memory that is only needed while texts are read. */
void reader_trim(struct reader *reader);

/* The records, in the order in which they were written. */
const struct reader_record *reader_records(const struct reader *reader, size_t *count);

/* Replaces a record's wall clock time, in memory (retime.h). */
void reader_set_time(struct reader *reader, size_t index, int64_t wall_ms, int64_t skipped_ms);

struct reader_source reader_source(const struct reader *reader, uint16_t number);

/* Number of bytes outside of records: damaged ones, and an incomplete record of a killed writer. */
uint64_t reader_lost_bytes(const struct reader *reader);

/* How often the text of a record could not be read so far. */
uint64_t reader_failed_reads(const struct reader *reader);

/* Appends the text of a record. False with `err` if that, or a record that it depends on, is damaged. It is fastest to
 * read the documents of a source in order. */
bool reader_text(struct reader *reader, size_t index, struct bytes *out, struct error *err);

/* The same for a document, without a copy: the text is valid until the reader is used again. NULL with `err`. */
const struct bytes *reader_peek(struct reader *reader, size_t index, struct error *err);
