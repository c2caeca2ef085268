/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides which messages about problems to send: one when a problem begins, one when it gets worse, one when it ends. There is none
 * for a problem that another one causes, that is acknowledged or that is only for information; but if the beginning of a problem was
 * reported, so is its end. One that becomes informational has ended. Pure: time is an argument.
 *
 * A change is reported when it has lasted for `settle_ms`. A problem that has come back must be gone for longer before its end is
 * reported: the first time 12 times, later 120 times as long. So a problem that comes and goes is reported once. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "cli/serve/message.h"

struct problems;

enum notification_filter_state {
	TOLD_NOT_YET = 0, /* has to last first */
	TOLD_BEGUN,
	TOLD_ENDED, /* remembered for a while, since it may come back */
	TOLD_STATE_COUNT
};

struct notification_filter_problem {
	struct message
		message; /* with the current texts, and the worst severity that was reported */
	enum notification_filter_state state;
	int64_t back_ms; /* since when it exists */
	int64_t gone_ms; /* since when it is gone, -1: it exists */
	int64_t worse_ms; /* since when it is worse than reported, -1: it is not */
	unsigned returns; /* how often it came back */
	bool seen; /* by this process; else it is only known from a file */
	bool there; /* existed at the last call */
	uint32_t key; /* a hash of code and subject */
};

/* Zero-initialise all but the first two fields. */
struct notification_filter {
	const char *cluster;
	int64_t settle_ms;
	struct notification_filter_problem *problems;
	size_t count;
	size_t cap;
};

/* Compares the problems with the reported ones, and calls `send` for each message. `done`: the cluster's reaction to the
 * first problem, or NULL. `whole`: all sources were read, so that a missing problem is gone. */
void notification_filter_run(struct notification_filter *filter, const struct problems *problems,
			     const char *done, bool whole, int64_t now_ms,
			     void (*send)(void *user, const struct message *message), void *user);

/* Shifts all times after the wall clock was set by this much, so that durations stay right. */
void notification_filter_clock_set(struct notification_filter *filter, int64_t by_ms);

/* Adds a problem from a file, and takes ownership of the message. Valid until the next call. */
struct notification_filter_problem *notification_filter_add(struct notification_filter *filter,
							    struct message *message);

void notification_filter_done(struct notification_filter *filter);
