/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/io/main_loop.h"

#include <signal.h>

void main_loop_init(struct main_loop *loop, bool read_only)
{
	*loop = (struct main_loop){ .qb = qb_loop_create() };
	loop->io = io_new(loop->qb, read_only);
}

void main_loop_done(struct main_loop *loop)
{
	io_free(loop->io);
	qb_loop_destroy(loop->qb);
}

static int32_t main_loop_on_signal(int32_t signal, void *user)
{
	struct main_loop *loop = user;
	loop->signal = signal;
	qb_loop_stop(loop->qb);
	return 0;
}

void main_loop_stop_on_signals(struct main_loop *loop, bool hangup)
{
	qb_loop_signal_add(loop->qb, QB_LOOP_HIGH, SIGTERM, loop, main_loop_on_signal, NULL);
	qb_loop_signal_add(loop->qb, QB_LOOP_HIGH, SIGINT, loop, main_loop_on_signal, NULL);
	if (hangup)
		qb_loop_signal_add(loop->qb, QB_LOOP_HIGH, SIGHUP, loop, main_loop_on_signal, NULL);
}

void main_loop_call_on_signals(struct main_loop *loop, qb_loop_signal_dispatch_fn handler,
			       void *user)
{
	qb_loop_signal_add(loop->qb, QB_LOOP_HIGH, SIGTERM, user, handler, NULL);
	qb_loop_signal_add(loop->qb, QB_LOOP_HIGH, SIGINT, user, handler, NULL);
	qb_loop_signal_add(loop->qb, QB_LOOP_HIGH, SIGHUP, user, handler, NULL);
}
