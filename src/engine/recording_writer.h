/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes what one engine reads and concludes to a recording. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

struct engine;
struct recording_writer;
struct section;
struct source;

struct recording_writer_options {
	const char *dir;
	const char *cluster; /* its name */
	uint64_t max_bytes;
	int64_t max_age_ms;
};

/* NULL with `err` if it cannot write there, or another process does. */
struct recording_writer *recording_writer_open(const struct recording_writer_options *options,
					       struct error *err);

/* Call it before any of the following. */
void recording_writer_attach(struct recording_writer *writer, struct engine *engine);

/* Ends the recording, with the reason unless that is NULL. An engine that goes on must be detached
 * first. NULL is fine. */
void recording_writer_close(struct recording_writer *writer, const char *reason);
void recording_writer_detach(struct recording_writer *writer);

/* Takes a document from the engine's hook. True if it is a new status, whose CIB is worth reading. */
bool recording_writer_take_document(struct recording_writer *writer, const struct source *source,
				    const struct section *section, const char *text, size_t len);

/* Records which sources fail and which respond, and the diagnosis. */
void recording_writer_note_state(struct recording_writer *writer);

/* Call it each second. */
void recording_writer_tick(struct recording_writer *writer);

/* Lets the recording reach up to now, for a reader that is about to open it. */
void recording_writer_mark(struct recording_writer *writer);

/* Why the last record could not be written; NULL: it was. */
const char *recording_writer_error(const struct recording_writer *writer);
