/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the lines of a log around a fault: some from before it, its beginning, and the log's end.
 * The cost does not depend on the size of the log. */

#pragma once

#include "base/vec.h"
#include "model/statement.h"

/* The caller sets the first two members, and frees the lines. */
struct log_read {
	struct arena *arena;
	int64_t from_ms; /* when the fault began at the earliest */
	struct vec lines; /* struct excerpt_line, unmasked; each function appends to them */
};

/* Takes an open regular file, or -1, and closes it. One that is older than the fault is skipped. */
void log_read_file(struct log_read *log, int fd);

/* The same for a path (helpers/log_access.h). If it has little from before the fault, the file
 * that it was rotated to comes first. */
void log_read_path(struct log_read *log, const char *path);

/* `matches`: journalctl's arguments that select the entries. */
void log_read_journal(struct log_read *log, struct names matches);

void log_read_container(struct log_read *log, const char *engine, const char *container);
