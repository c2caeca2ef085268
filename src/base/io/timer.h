/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Timers, of which there may be thousands: libqb searches all that run whenever one starts, so all of these share one of libqb's. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct io;

/* Zero-initialise it before the first start. */
struct timer {
	struct io *io;
	size_t heap_index; /* 1 + its index in io.timers; 0 while it does not run */
	int64_t due_us;
	uint64_t number; /* of timers that are due at once, the one with the lowest fires first */
	void (*fire)(void *user);
	void *user;
};

/* Calls `fire` once from the loop after `delay_ms` (0: in the next turn). A running timer starts anew. The timer must
 * stay where it is until it has fired or was stopped. */
void timer_start(struct io *io, struct timer *timer, int64_t delay_ms, void (*fire)(void *user),
		 void *user);

bool timer_runs(const struct timer *timer);

/* Does nothing if the timer does not run. */
void timer_stop(struct timer *timer);

/* The pause after this many failures in a row: `first_ms` after one, doubled with each further one, at most `most_ms`. */
int64_t timer_backoff_ms(int64_t first_ms, int64_t most_ms, unsigned failures);

/* For io_free(). */
void timers_done(struct io *io);
