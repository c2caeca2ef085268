/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps many timers in a binary heap on top of a single libqb timer. */

#include "base/io/timer.h"

#include <string.h>
#include <sys/param.h>

#include "base/clock.h"
#include "base/io/state.h"
#include "base/mem.h"

/* Longer than any deadline; the loop counts in nanoseconds and must not overflow. */
#define TIMER_MAX_MS (INT64_C(366) * 24 * 3600 * 1000)

/* io.timers is a binary heap: no timer fires before the one at half of its place. */
static struct timer **timer_at(const struct io *io, size_t heap_index)
{
	return &((struct timer **)io->timers.items)[heap_index - 1];
}

static bool timer_is_before(const struct timer *a, const struct timer *b)
{
	return a->due_us != b->due_us ? a->due_us < b->due_us : a->number < b->number;
}

static void timer_put(struct timer *timer, size_t heap_index)
{
	*timer_at(timer->io, heap_index) = timer;
	timer->heap_index = heap_index;
}

/* Puts a timer at a free place, or moves it from there to where it belongs. */
static void timer_sort(struct timer *timer, size_t heap_index)
{
	const struct io *io = timer->io;
	for (; heap_index > 1 && timer_is_before(timer, *timer_at(io, heap_index / 2));
	     heap_index /= 2)
		timer_put(*timer_at(io, heap_index / 2), heap_index);
	for (size_t next = 2 * heap_index; next <= io->timers.count; next = 2 * heap_index) {
		if (next < io->timers.count &&
		    timer_is_before(*timer_at(io, next + 1), *timer_at(io, next)))
			next++;
		if (timer_is_before(timer, *timer_at(io, next)))
			break;
		timer_put(*timer_at(io, next), heap_index);
		heap_index = next;
	}
	timer_put(timer, heap_index);
}

static void timer_fire_next(void *user);

/* Starts the loop's timer for the first of ours. If it already runs for an earlier time, it stays, and finds nothing to do then. */
static void timer_arm(struct io *io)
{
	const struct timer *first = io->timers.count == 0 ? NULL : *timer_at(io, 1);
	if (first == NULL)
		return;
	int64_t due_us = first->due_us;
	if (io->timer_handle != 0 && io->timer_due_us <= due_us)
		return;
	if (io->timer_handle != 0)
		qb_loop_timer_del(io->loop, io->timer_handle);
	int64_t left_us = due_us - clock_mono_us();
	int32_t rc =
		qb_loop_timer_add(io->loop, QB_LOOP_MED, left_us > 0 ? (uint64_t)left_us * 1000 : 0,
				  io, timer_fire_next, &io->timer_handle);
	if (rc < 0)
		die("cannot start a timer: %s", strerror(-rc));
	io->timer_due_us = due_us;
}

/* Fires one timer in each turn of the loop, so that a key never waits for many. */
static void timer_fire_next(void *user)
{
	struct io *io = user;
	io->timer_handle = 0;
	struct timer *first = io->timers.count == 0 ? NULL : *timer_at(io, 1);
	if (first != NULL && first->due_us > clock_mono_us())
		first = NULL;
	if (first != NULL)
		timer_stop(first);
	timer_arm(io);
	if (first != NULL)
		first->fire(first->user);
}

void timer_start(struct io *io, struct timer *timer, int64_t delay_ms, void (*fire)(void *user),
		 void *user)
{
	timer_stop(timer);
	delay_ms = MAX(delay_ms, 0);
	*timer = (struct timer){
		.io = io,
		.due_us = clock_mono_us() + MIN(delay_ms, TIMER_MAX_MS) * 1000,
		.number = io->timers_started++,
		.fire = fire,
		.user = user,
	};
	vec_push(&io->timers, sizeof(struct timer *));
	timer_sort(timer, io->timers.count);
	timer_arm(io);
}

bool timer_runs(const struct timer *timer)
{
	return timer->heap_index != 0;
}

void timer_stop(struct timer *timer)
{
	if (timer->heap_index == 0)
		return;
	struct timer *last = *timer_at(timer->io, timer->io->timers.count--);
	if (last != timer)
		timer_sort(last, timer->heap_index);
	timer->heap_index = 0;
}

int64_t timer_backoff_ms(int64_t first_ms, int64_t most_ms, unsigned failures)
{
	int64_t pause_ms = first_ms;
	for (unsigned i = 1; i < failures && pause_ms < most_ms; i++)
		pause_ms *= 2;
	return MIN(pause_ms, most_ms);
}

void timers_done(struct io *io)
{
	if (io->timer_handle != 0)
		qb_loop_timer_del(io->loop, io->timer_handle);
	vec_done(&io->timers);
}
