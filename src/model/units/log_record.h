/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Joins the lines of a log into records. A message keeps its continuation, and a traceback becomes
 * its exception. Pure. */

#pragma once

#include "base/vec.h"
#include "model/excerpt.h"

/* Who wrote a record, from the closest to a fault to the farthest. */
enum log_sender {
	LOG_SENDER_DAEMON,
	LOG_SENDER_RELAYED, /* the output of a program that a resource agent ran */
	LOG_SENDER_AGENT,
	LOG_SENDER_SYSTEMD,
	LOG_SENDER_COUNT
};

struct log_record {
	int64_t at_ms; /* 0: unknown */
	const char *line; /* its first one, whole */
	const char *text; /* without "PROGRAM[PID]:" and what precedes that */
	enum log_sender sender;
};

/* Selects one resource's messages in Pacemaker's log. */
struct log_agent {
	const char *resource;
	const char *action; /* NULL: any */
	const char *fence_agent; /* or NULL. The fencer logs its output without the resource. */
};

/* Appends a struct log_record for each record in `lines` (struct excerpt_line). `agent` is NULL for
 * a daemon's own log. The texts are in the arena, or borrowed from the lines. */
void log_record_split(const struct vec *lines, const struct log_agent *agent, struct arena *arena,
		      struct vec *out);
