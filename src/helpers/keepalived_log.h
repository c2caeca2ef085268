/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the log of the running keepalived. A search of the journal can take many seconds, so it
 * runs in the background. A second journalctl follows the log, and shows when to search again. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/bytes.h"
#include "base/vec.h"
#include "helpers/proc/output_read.h"

struct arena;

/* Zero-initialize it. It lives until the process exits. */
struct keepalived_log {
	struct bytes text; /* the last complete one */
	pid_t pid; /* of the keepalived that wrote it */
	struct output_job search;
	struct output_job follower;
	pid_t newest_pid; /* of the processes that it follows */
	int64_t due_ms; /* of the next search, monotonic; 0: at once */
	int64_t begun_ms; /* of the last one */
	bool is_read;
};

/* `processes`: struct daemon_process. Blocks for a moment at most. */
void keepalived_log_refresh(struct keepalived_log *log, const struct vec *processes,
			    struct arena *arena);

/* Whether the text is missing or outdated, because the journal has not responded. */
bool keepalived_log_is_late(const struct keepalived_log *log);
