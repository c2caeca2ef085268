/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/fake_clock.h"

#include <sys/param.h>

#include "base/io/state.h"
#include "base/io/timer.h"
#include "base/mem.h"

/* More turns than this at one moment are a busy loop. */
#define TURNS_MAX 1000000

static struct timer *fake_clock_next_timer(const struct io *io)
{
	return io->timers.count == 0 ? NULL : *(struct timer **)io->timers.items;
}

/* Runs the timers that are due and the background work, which takes no time. */
static void fake_clock_drain(struct io *io)
{
	for (int turn = 0; turn < TURNS_MAX; turn++) {
		struct timer *next = fake_clock_next_timer(io);
		if (next != NULL && next->due_us <= clock_mono_us()) {
			timer_stop(next);
			next->fire(next->user);
		} else if (!TAILQ_EMPTY(&io->works)) {
			io->work_watch.ready(io->work_watch.user, io->work_watch.fd, 0);
		} else {
			return;
		}
	}
	die("the loop never becomes idle");
}

void fake_clock_advance(struct clock_fake *clock, struct io *io, int64_t ms)
{
	const int64_t end_us = clock->mono_us + ms * 1000;
	fake_clock_drain(io);
	while (clock->mono_us < end_us) {
		const struct timer *next = fake_clock_next_timer(io);
		clock->mono_us = next == NULL ? end_us : MIN(next->due_us, end_us);
		fake_clock_drain(io);
	}
	/* The loop's timer runs in real time, so it is now late, and would hold up new ones. */
	if (io->timer_handle != 0)
		qb_loop_timer_del(io->loop, io->timer_handle);
	io->timer_handle = 0;
}
