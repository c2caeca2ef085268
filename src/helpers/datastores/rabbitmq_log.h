/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Follows the log file that a broker has open, across rotations. Wherever lines may be missing, it
 * forgets the state, because one of them may have cleared an alarm. */

#pragma once

#include <limits.h>
#include <sys/types.h>

#include "helpers/datastores/rabbitmq_state.h"

struct arena;
struct datastore_target;

/* One poll reads no more than this of a file, from its end. */
#define RABBITMQ_LOG_MAX ((off_t)16 << 20)

/* Zero it to begin. */
struct rabbitmq_log {
	struct rabbitmq_state state;
	char stem[PATH_MAX]; /* its path up to ".log", which rotation keeps; "": unknown */
	bool was_deleted; /* at the last poll, so the broker writes no more to it */
	bool was_full; /* its file system, at the last poll */
	int64_t broker_fd; /* the broker's descriptor for it */
	off_t offset; /* of the next line */
	char head[32]; /* the first line's time, which identifies the content */
	int64_t started_ms;
	int64_t next_search_ms; /* monotonic */
};

/* Brings `state` up to date. No file stays open, because it would keep its file system busy. */
void rabbitmq_log_follow(struct rabbitmq_log *log, const struct datastore_target *target,
			 struct arena *arena);
