/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A request while one of the transports carries it out. Only for src/base/io: others include base/io/io.h. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/error.h"
#include "base/io/callbacks.h"
#include "base/io/request.h"
#include "base/io/state.h"
#include "base/io/timer.h"

struct remote;

/* One way of carrying out a request: a static const struct in each transport's file. */
struct job_kind {
	const char *name; /* for the log */

	/* Called first. False with `err` if the request is malformed. */
	bool (*check)(const struct request *request, struct error *err);

	/* Must not end the job, because io_start() has not returned yet: after a failure it calls
	 * io_job_fail_soon(), and may leave job->state NULL. */
	void (*start)(struct io_job *job);

	/* Called once, before `done` or if the job is cancelled: releases what the transport has acquired
	 * since start(), in any state. */
	void (*stop)(struct io_job *job);
};

/* The part of ssh.c in the end of a job for another host. */
struct remote_end {
	/* Whether the job is tried again instead, for example because the host allows no further session. */
	bool (*goes_on)(struct io_job *job);

	/* Restores the original request, and adds the failure of the connection to the outcome. */
	void (*leave)(struct io_job *job);
};

struct io_job {
	struct io *io;
	struct io_job *prev;
	struct io_job *next;
	const struct job_kind *kind;
	const struct request *request;
	const struct io_callbacks *callbacks;
	void *user;
	void *state; /* the transport's own */
	struct request passed; /* the request with the host that its gate has chosen */
	char passed_host[320];
	unsigned passed_connection; /* for which that choice holds; 0: the next one */
	struct remote *remote; /* NULL: it is for this host */
	const struct remote_end *away; /* NULL: it is for this host */
	struct bytes greeting; /* output before the request's mark */
	bool begun; /* the mark was received */
	const char *doing; /* for the message at the deadline: "connecting"; or NULL */
	int64_t started_ms;
	struct timer timer; /* the deadline, or the end after io_job_fail_soon() */
	struct timer pulse; /* counts outcome.waited_ms */
	struct outcome outcome;
	bool in_callback;
	bool stopped;
	bool needs_heartbeat; /* a stream that exits without input */
	void (*note_end)(const struct io_job *job); /* called before `done`; or NULL */
};

/* Begins a request by this transport. NULL with `err` if it is malformed. */
struct io_job *io_job_begin(struct io *io, const struct job_kind *kind,
			    const struct request *request, const struct io_callbacks *callbacks,
			    void *user, struct error *err);

/* As io_cancel(). */
void io_job_cancel(struct io_job *job);

/* Passes received data, or a frame, to the callback. False: the job is freed, and the caller returns without using it. */
bool io_job_data(struct io_job *job, const char *data, size_t len);
bool io_job_frame(struct io_job *job, const char *data, size_t len);

/* Skips output up to the request's mark. False: the rest of this piece is empty, or the job is freed. */
bool io_job_skip_greeting(struct io_job *job, const char **data, size_t *len);

/* Ends a job: stops its transport, calls `done` and frees it. Not allowed in start(). */
void io_job_end(struct io_job *job);
void io_job_fail(struct io_job *job, enum transport transport, const char *fmt, ...)
	PRINTF_LIKE(3, 4);

/* As io_job_fail() with TRANSPORT_FAILED, in the next turn of the loop. */
void io_job_fail_soon(struct io_job *job, const char *fmt, ...) PRINTF_LIKE(2, 3);

/* The same because another job, on which this one depends, has failed. */
void io_job_fail_like(struct io_job *job, const struct outcome *end);

/* Ends a job in the next turn, as if its command had printed an error and exited with 1. */
void io_job_refuse_soon(struct io_job *job, const char *error);

/* Marks the coming failure as this host's own if `error`, an errno, is a lack of resources. */
void io_job_note_errno(struct io_job *job, int error);

/* As io_job_fail_soon(), right after child_start() has failed and set errno. */
void io_job_fail_unstarted(struct io_job *job, const struct error *err);

/* Milliseconds until the deadline, at least 0. */
int64_t io_job_time_left(const struct io_job *job);

/* A new path in the private directory, which must exist. */
const char *io_job_name_socket(struct io *io, struct arena *arena);
