/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An io whose requests never leave the process, on a clock that moves only when the test says so.
 * Timers, deadlines, size limits and background work are the real ones, so an hour of an engine
 * takes milliseconds, with the same result under any load. Only one can exist at a time. */

#pragma once

#include "base/io/io.h"

/* The wall clock at the start: 2026-03-02T10:00:00Z. */
#define FAKE_IO_START_MS INT64_C(1772445600000)

/* As a delay: no response. */
#define FAKE_IO_NEVER (-1)

struct fake_reply {
	const char *output; /* borrowed, or NULL. A stream sends it as a frame, and stays open */
	int64_t delay_ms;
	int exit_status;
	const char *error_output;
	const char *failure; /* of the transport, such as "connection refused"; or NULL */
	bool hangs; /* after its output */
};

struct fake_io;

struct fake_io *fake_io_new(void);
void fake_io_free(struct fake_io *fake); /* also restores the real clock */

struct io *fake_io_get(const struct fake_io *fake);

/* Sets the reply to requests that match a shell pattern anywhere in "HOST: ARGUMENTS TARGET
 * PAYLOAD", where this host is "local". The newest match wins; without one, a request fails. */
void fake_io_reply(struct fake_io *fake, const char *pattern, struct fake_reply reply);

/* Sends a frame on each open stream that matches; "" is a heartbeat. */
void fake_io_push(struct fake_io *fake, const char *pattern, const char *frame);

/* The oldest running request that matches. Without one, this and the next fail the test. */
const struct request *fake_io_request(const struct fake_io *fake, const char *pattern);

/* Gives that request this reply instead, and advances by its delay. */
void fake_io_finish(struct fake_io *fake, const char *pattern, struct fake_reply reply);

/* Runs all that is due within this time, each at its moment. */
void fake_io_advance(struct fake_io *fake, int64_t ms);

/* Steps the wall clock alone. */
void fake_io_step_clock(struct fake_io *fake, int64_t by_ms);

/* The matching requests that were started so far, and those that are still running. */
size_t fake_io_count(const struct fake_io *fake, const char *pattern);
size_t fake_io_running(const struct fake_io *fake, const char *pattern);

/* Advances until the next matching request starts, and returns the milliseconds until then. */
int64_t fake_io_await(struct fake_io *fake, const char *pattern);
