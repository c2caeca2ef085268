/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Follows a log file or a unit's journal. It reads a sample of the past once, and then only new
 * lines, up to a limit in each call. */

#pragma once

#include <sys/stat.h>

#include "helpers/log_read.h"
#include "helpers/proc/output_read.h"
#include "model/units/log_search.h"

enum log_follow_stage {
	LOG_FOLLOW_PAST = 0, /* the first lines of the period that is sampled */
	LOG_FOLLOW_LATEST, /* its last ones */
	LOG_FOLLOW_LIVE,
};

/* Set the first two members, and zero the rest. */
struct log_follow {
	enum log_form form; /* LOG_FILE or LOG_JOURNAL */
	const char *name; /* its path or unit */

	enum log_follow_stage stage;
	bool is_readable;
	int64_t due_ms; /* monotonic: the end of a pause */
	int64_t retry_ms; /* the last pause after a failure; 0: it has been read since */
	struct bytes text; /* read, but not split yet */
	struct output_job job; /* journalctl */
	size_t sampled; /* bytes of its output */
	int64_t last_ms; /* the time of the last line */
	int64_t seen_ms; /* this job repeats the lines until then; 0: it is past them */
	struct stat file; /* its size is where the next line begins */
};

/* Appends the lines since the last call to `log`, whose `from_ms` is where the sample begins. Each has
 * a time. It works on the sample until a monotonic deadline, and never waits for new lines. */
void log_follow_read(struct log_follow *follow, int64_t deadline_ms, struct log_read *log);

/* Ends its program. Another read continues where this one has stopped. */
void log_follow_done(struct log_follow *follow);
