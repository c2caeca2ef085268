/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tells on-problem what the screen shows, each time after a change has lasted for `settle_ms`.
 *
 * An incident that turns critical, and an outage, begin an alert of their own under the code of
 * their cause. It gets worse when the outage spreads, and ends when the incident is no longer that
 * bad. Whatever remains then has its own alert. Every beginning gets an end with the same code and
 * subject. Flapping delays only the end, and only for repeats of one cause. An alert also gets worse
 * when a wait for the cluster gives way to a step for the operator. Pure: time is an argument. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "cli/serve/alert.h"

struct world_cluster;

/* Since when each service has been in an outage, whichever incident or alert has had it. */
struct outage_onsets {
	struct arena *arena;
	struct map services; /* to indices into `at_ms` */
	int64_t *at_ms;
};

/* Zero-initialize all but the first three fields. */
struct notification_filter {
	const char *cluster;
	int64_t settle_ms;
	int64_t warning_ms; /* the least delay of a warning without client impact */
	struct alert *alerts; /* the oldest first */
	size_t count;
	size_t cap;
	struct outage_onsets onsets;
	int64_t planned_from_ms,
		planned_until_ms; /* what begins in between follows an operator's action */
};

/* Compares the incidents of a judged cluster with the alerts, and calls `send` for each message.
 * Returns whether a reported incident has a new cause, which a restart needs to recognize it. */
bool notification_filter_run(struct notification_filter *filter, const struct world_cluster *wc,
			     int64_t now_ms,
			     void (*send)(void *user, const struct message *message), void *user);

/* Shifts all times after the wall clock was set by this much, so that durations stay right. */
void notification_filter_clock_set(struct notification_filter *filter, int64_t by_ms);

/* Adds a pending alert, and takes ownership of the message. Valid until the next call. */
struct alert *notification_filter_add(struct notification_filter *filter, struct message *message);

void notification_filter_done(struct notification_filter *filter);
