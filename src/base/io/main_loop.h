/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A command's event loop, its io, and the signals that end it: SIGTERM, SIGINT and SIGHUP.
 *
 * Signal N ends the process at once, whatever it is doing, with status 128 + N. Unlike the default
 * action, that first ends its children and removes its private directories. Both can outlast
 * main_loop_run(), so this applies from the first main_loop_init() on.
 *
 * A command that has something to finish uses a graceful loop instead. */

#pragma once

#include <stdbool.h>

#include <qb/qbloop.h>

#include "base/io/io.h"

/* How a graceful loop takes a signal. Output to a full pipe is discarded from then on. The process
 * still ends at once if a long computation keeps it from its loop, after 10s, or if it tries to
 * create another loop. */
struct main_loop_shutdown {
	/* Called from the loop, which it must stop now or soon. NULL: the loop stops. */
	void (*begin)(void *user, int signal);
	void *user;
	void (*abandon)(void); /* or NULL; runs in a signal handler if the process ends at once */
	bool is_service; /* a signal ends it with status 0, but SIGHUP only on a terminal */
};

struct main_loop {
	qb_loop_t *qb;
	struct io *io;
	int signal; /* that began the shutdown of a graceful loop, or 0 */
};

void main_loop_init(struct main_loop *loop, bool read_only);

/* There can be only one graceful loop at a time, and it must not be moved. */
void main_loop_init_graceful(struct main_loop *loop, bool read_only,
			     const struct main_loop_shutdown *shutdown);

void main_loop_done(struct main_loop *loop);

/* Runs until main_loop_stop(), and can then be run again. */
void main_loop_run(struct main_loop *loop);
void main_loop_stop(struct main_loop *loop);

/* For the time in which a child has the terminal, and so Ctrl-C, as in system(3). */
void main_loop_ignore_sigint(bool ignore);

/* Whether this module handles the signal. */
bool main_loop_owns_signal(int signal);
