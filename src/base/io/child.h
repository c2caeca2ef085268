/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A child of the engine: its pipes, its end, and its ending.
 *
 * Three things end a child, in any order: its output ends, it exits, and what it started lets go of its output. The last
 * gets a quarter of a second and is then ended, unless the command was to act. To give up a child, its process group gets
 * SIGTERM and SIGCONT, and SIGKILL a second later. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

#include "base/error.h"
#include "base/io/request.h"

struct child;
struct io;

struct child_calls {
	/* A piece of its standard output. False: the owner has released the child. */
	bool (*output)(void *owner, const char *data, size_t len);
	/* Nothing more will come; the owner releases it now or later. */
	void (*ended)(void *owner);
	/* Its standard error so far, which has grown. May be NULL. */
	void (*errors)(void *owner, const char *text);
};

/* Starts what request->argv says; of `request` argv, env, nice, effect and payload are used, the last until it is
 * released. Where `stream`, its
 * standard input is a pipe that closes when it is released, and a child that closes its output ends
 * although it lives. Otherwise it ends with its output and its exit. NULL with `err` and errno. */
struct child *child_start(struct io *io, const struct request *request, bool stream,
			  const struct child_calls *calls, void *owner, struct error *err);

/* Queues input for a stream. It is dropped if the child has closed its input. */
void child_send(struct child *child, const char *data, size_t len);

/* See stream_write(). */
bool child_write(struct child *child, const char *data, size_t len);

pid_t child_pid(const struct child *child);

/* Whether it has exited. */
bool child_exited(const struct child *child);

/* Writes exit status, signal and standard error. */
void child_outcome(const struct child *child, struct outcome *outcome);

/* Lets go of it. One that still runs gets SIGTERM, and SIGKILL a second later, with its process group;
 * so does what a reading child left behind in its group, if that holds its output open. No further
 * calls. NULL is fine. */
void child_release(struct child *child);

/* After SIGCHLD: collects those of ours that ended, and calls their owners. */
void children_reap(struct io *io);

/* Waits for all released children, with force after a second. Blocks; for the engine's end. */
void children_finish(struct io *io);

/* Ends all children of this process in the same way, except those that outlive it. For a process
 * that is about to exit; safe in a signal handler. */
void child_abandon_all(void);

/* Released children that still run. */
size_t children_pending(const struct io *io);

/* Names the socket of holter's own ssh agent. Only another holter inherits it. */
#define CHILD_AGENT_VARIABLE "HOLTER_SSH_AGENT"

/* Starting a program without a shell. */
struct spawn {
	const char *const
		*argv; /* argv[0] without a slash is looked up on PATH, but never here (".") */
	const char *const *env; /* "NAME=VALUE" over what we have and what is forced, or NULL */
	int nice; /* added to our own */
	bool outlives; /* a reader that has gone does not end it: it is to run on */
	bool isolated; /* as in struct request; it exits with 127 if that is not possible */
	bool has_no_terminal; /* it leads a new session */
	int in; /* -1: /dev/null */
	int out;
	int err;
	int loan; /* becomes PASSWORD_LOAN_FD (base/io/password_loan.h); 0 or -1: none */
};

/* Starts it in a process group of its own, with all signals as a program expects them (but SIGPIPE, ignored as by us, where it outlives us), no other
 * descriptor than these (which lie above 2), and our environment but for the language, which is
 * forced: LC_ALL=C.UTF-8, TZ=UTC, no LANGUAGE. False with errno, and `err` in plain words: "crm_mon: not found". */
bool spawn_start(const struct spawn *spawn, pid_t *pid, struct error *err);
