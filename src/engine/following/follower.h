/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The sources of a cluster that another host records (`follow =`). Their documents go through the parsers of the
 * ordinary collectors, and keep their real age. The recorder's mark, each minute, confirms that they are still valid. */

#pragma once

#include <stdbool.h>

#include "model/snapshot.h"

struct bytes;
struct cluster_settings;
struct follower;
struct io;

struct follower_options {
	struct io *io; /* borrowed */
	const struct cluster_settings *cluster; /* borrowed; has `follow` */
	bool once; /* read the state, and nothing after it */
	/* Called from the loop when something is to be published. */
	void (*changed)(void *user);
	void *user;
};

struct follower *follower_new(const struct follower_options *options);

/* Call this after the last snapshot is freed, since its strings are ours. NULL is fine. */
void follower_free(struct follower *follower);

/* Connects now, unless there is a connection. */
void follower_refresh(struct follower *follower);

/* Sets whether the cluster is open in a console or browser. HAProxy's counters are only asked for then. */
void follower_open(struct follower *follower, bool open);

/* Connects again if that is due, and notices that nothing comes any more. Call this each second. */
void follower_tick(struct follower *follower);

/* Fails the questions without an answer. */
void follower_give_up(struct follower *follower, const char *reason);

/* Whether the state has come, or cannot come. */
bool follower_is_answered(const struct follower *follower);

/* A new snapshot with the sources and the configuration. */
struct snapshot *follower_snapshot(const struct follower *follower);

/* Updates a copy of the recorder's diagnosis, and returns whether it has changed. It is empty while
 * the rules on this side must judge. `shift_ms` gets the difference between the clocks. */
bool follower_copy_diagnosis(const struct follower *follower, struct bytes *copy,
			     int64_t *shift_ms);

/* Why holter cannot act on the cluster from here, and which host to log in to instead. Valid until the loop runs again. */
const char *follower_no_action(const struct follower *follower);
