/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the engine waits for: descriptors.
 *
 * Descriptors are watched in an epoll set of our own, which is the one descriptor that the qb_loop sees.
 * So libqb's traps do not exist here: a poll entry that is deleted inside its own callback, a callback
 * that returns less than 0 and leaves its descriptor behind in the set (100 ms of sleep for each event),
 * a second entry for one descriptor, an error in the log for each regular file. And a turn of the loop
 * carries at most a few pieces of data, so that a flood never holds up a key. */

#pragma once

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "base/io/state.h"
#include "base/io/timer.h"

/* Makes an engine's epoll set and puts it on the loop. Dies where the system refuses. */
void wait_init(struct io *io);
void wait_done(struct io *io);

/* Calls `ready` from the loop while one of `events` (EPOLLIN, EPOLLOUT) or an error is there. The watch
 * must stay where it is until watch_del() or watch_close(), which `ready` may call itself.
 * 0, or a negative errno: -EPERM for what cannot be polled and is always ready (regular files). */
int watch_add(struct io *io, struct watch *watch, int fd, uint32_t events,
	      void (*ready)(void *user, int fd, uint32_t events), void *user);

/* Changes the events of a watched descriptor. */
void watch_set(struct io *io, struct watch *watch, uint32_t events);

/* Stops watching; the descriptor stays open. Nothing happens where nothing is watched. */
void watch_del(struct io *io, struct watch *watch);

/* Stops watching, in the right order, and closes. */
void watch_close(struct io *io, struct watch *watch);

/* As read(2), again after a signal. */
ssize_t read_some(int fd, void *buffer, size_t size);

/* Closes a descriptor where there is one, and sets it to -1. */
void close_fd(int *fd);

/* The same descriptor at a number above the standard three, with close-on-exec, so that a child's own
 * can be put into their places in any order. Closes `fd`. -1 with errno. */
int fd_above_standard(int fd);
