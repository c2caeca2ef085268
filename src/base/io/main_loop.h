/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The loop of a subcommand that has no screen, with its io and its signals. */

#pragma once

#include <stdbool.h>

#include <qb/qbloop.h>

#include "base/io/io.h"

struct main_loop {
	qb_loop_t *qb;
	struct io *io;
	int signal; /* the signal that stopped it, or 0 */
};

void main_loop_init(struct main_loop *loop, bool read_only);
void main_loop_done(struct main_loop *loop);

/* SIGTERM and SIGINT stop the loop from now on, and with `hangup` SIGHUP does, too. The loop must stay where it is. */
void main_loop_stop_on_signals(struct main_loop *loop, bool hangup);

/* These three signals call `handler` instead. */
void main_loop_call_on_signals(struct main_loop *loop, qb_loop_signal_dispatch_fn handler,
			       void *user);
