/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The part of the action lock that needs no lease: flock(1) on a directory of the DC, and on that of each HAProxy's runtime socket.
 * A lock lasts as long as a small process there, which exits when holter or its connection does. */

#pragma once

#include "actions/lock_attempt.h"

struct arena;
struct engine;
struct io;
struct io_gate;
struct plan;
struct socket_locks;
struct source;

#define SOCKET_LOCKS_DC_DIRECTORY "/var/lib/pacemaker"

/* The command that locks a directory as model/lock_wire.h describes. `source` is what the lock is
 * for, or NULL. */
const char *const *socket_locks_command(const char *directory, const struct source *source,
					struct arena *arena);

/* The directory to lock for a HAProxy; NULL if it has none, or `source` is NULL. */
const char *socket_locks_directory(const struct source *source, struct arena *arena);

/* For the HAProxys that the plan sends commands to, or all load balancers if it acts on a host's
 * daemons. The plan is borrowed for the call. */
struct socket_locks *socket_locks_new(struct io *io, const struct engine *engine,
				      const struct plan *plan, lock_attempt_fn attempted,
				      void *user);

/* Adds Pacemaker's state directory on this node, which takes root, sudo or haclient. If it cannot be locked, `attempted` gets the
 * reason along with LOCK_TAKEN. */
void socket_locks_add_node(struct socket_locks *locks, const char *node, struct io_gate *gate);

/* Tries to take the locks that are missing, and calls `attempted` from the loop. A HAProxy that is reached by TCP, or whose host cannot
 * lock, is skipped. If one is busy, all are released, so that two processes never wait for each other. */
void socket_locks_try(struct socket_locks *locks);

/* Releases them. NULL is fine. */
void socket_locks_free(struct socket_locks *locks);
