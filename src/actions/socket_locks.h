/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The part of the action lock for HAProxys without Pacemaker: flock(1) on the directory of each runtime socket, on that socket's host.
 * The lock lasts as long as a small process there, which exits when holter or its connection does. */

#pragma once

#include "actions/lock_attempt.h"

struct engine;
struct io;
struct plan;
struct socket_locks;

/* For the HAProxys that the plan sends commands to. The plan is borrowed for the call. */
struct socket_locks *socket_locks_new(struct io *io, const struct engine *engine,
				      const struct plan *plan, lock_attempt_fn attempted,
				      void *user);

/* Tries to take the locks that are missing, and calls `attempted` from the loop. A HAProxy that is reached by TCP, or whose host cannot
 * lock, is skipped. If one is busy, all are released, so that two processes never wait for each other. */
void socket_locks_try(struct socket_locks *locks);

/* Releases them. NULL is fine. */
void socket_locks_free(struct socket_locks *locks);
