/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Checks after an action that the services which it was to bring back, or to keep up, really work: a unit that has restarted and passes
 * its health check may still fail each request, or lack its database. */

#pragma once

#include <stdint.h>

struct engine;
struct io;
struct path;
struct plan;
struct preview;
struct service_verify;

/* Finds those services on the path as it is before the action. `preview` may be NULL. Returns NULL
 * if there are none. */
struct service_verify *service_verify_new(const struct path *path, const struct plan *plan,
					  const struct preview *preview);

/* Each member can be NULL. */
struct service_verify_result {
	const char *failure; /* the service that does not work, and its cause */
	const char *unseen; /* without a failure: why a service could not be checked */
	const char *held; /* one that only lacks what an operator has disabled */
};

struct service_verify_options {
	struct io *io;
	struct engine *engine;
	int64_t limit_ms; /* for starts and health checks that are still under way */
	/* Called once from the loop. The strings live as long as the verification. */
	void (*done)(void *user, const struct service_verify_result *result);
	void *user;
};

/* Call this once the action's own conditions hold. */
void service_verify_start(struct service_verify *verify,
			  const struct service_verify_options *options);

void service_verify_free(struct service_verify *verify); /* NULL is fine */

/* Counts responses before the start, for as long as Pacemaker is idle. Call it after each poll once
 * the remaining steps can move nothing. */
void service_verify_observe(struct service_verify *verify, const struct path *path);
