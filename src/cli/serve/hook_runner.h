/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A hook runner runs the on-problem command for each message of a cluster, and retries with growing
 * pauses, also after a restart. Messages about one incident keep their order. Those about other
 * incidents wait neither for a retry nor for a command that hangs. */

#pragma once

#include <stdint.h>

struct io;
struct hook_runner;
struct world_cluster;

struct hook_runner_options {
	struct io *io;
	const char *const *argv; /* the command, NULL-terminated; borrowed */
	int64_t settle_ms; /* how long a change has to last before it is reported */
	int64_t warning_ms; /* the same, at least, for a warning without client impact */
};

/* Its state is stored under the name `cluster`. */
struct hook_runner *hook_runner_new(const struct hook_runner_options *options, const char *cluster,
				    const char *state_name);
void hook_runner_free(struct hook_runner *m); /* NULL is fine */

const char *hook_runner_cluster(const struct hook_runner *m);

/* Compares the current incidents with the reported ones, and sends the messages that are due; call it each second. */
void hook_runner_run(struct hook_runner *m, const struct world_cluster *wc, int64_t now_ms);

/* Why a queued message could not be sent, or NULL if none has failed. */
const char *hook_runner_fault(const struct hook_runner *m);
