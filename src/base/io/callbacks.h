/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The callbacks of a request. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct outcome;

/* Called from the loop, never from inside io_start() or io_cancel(). A callback may start and cancel any job, its own
 * too, but not free the engine. */
struct io_callbacks {
	/* A piece of the answer (STREAM: not used). False ends the job at once; `done` is then not called and the job
	 * is gone. NULL if the request keeps the answer, or does not need it. */
	bool (*data)(void *user, const char *data, size_t len);
	/* STREAM: one whole frame; len 0 is a heartbeat. False and NULL as above. */
	bool (*frame)(void *user, const char *data, size_t len);
	/* The end, once. The job is gone afterwards. */
	void (*done)(void *user, const struct outcome *outcome);
	/* A STREAM that is a child: its standard error so far, whenever that grows. May be NULL. */
	void (*errors)(void *user, const char *text);
	/* Asked after any prompt, also inside io_start(), so it must not end a job. While it is false,
	 * a command or a request with a gate is not sent. May be NULL. */
	bool (*may_send)(void *user);
};
