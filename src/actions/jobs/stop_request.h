/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Ends a job's process while its state cannot be removed yet (idle_wait.h). The request is a private node attribute, which aborts no
 * transition. It names the state's owner, so it needs no cleanup: a resumed job has another one. */

#pragma once

struct engine;
struct io;
struct stop_request;

struct stop_request_options {
	struct io *io;
	struct engine *engine;
	const char *owner; /* as in struct job_state; it is copied */
	/* Called from the loop, when the cluster has the request. `failure` is NULL unless it could not be sent, or
	 * cannot be watched for now; a watch then goes on. */
	void (*done)(void *user, const char *failure);
	void *user;
};

struct stop_request *stop_request_send(const struct stop_request_options *options);

/* Looks for a request every second, with a long pause after a refused query. */
struct stop_request *stop_request_watch(const struct stop_request_options *options);

void stop_request_free(struct stop_request *stop); /* NULL is fine */
