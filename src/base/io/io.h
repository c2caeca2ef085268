/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The only way out of the process: children, sockets, HTTP, files, all on the qb_loop and all with a
 * deadline and a size limit. Nothing here blocks. Requests that ACT are refused by a read-only engine, and for a
 * read-only cluster. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include <qb/qbloop.h>

#include "base/error.h"
#include "base/io/callbacks.h"
#include "base/io/request.h"
#include "base/reader_state.h"

struct io;
struct io_job;

/* An engine on a loop, one for a process: it handles SIGCHLD (and waits only for children of its own)
 * and has SIGPIPE ignored, which its children do not inherit. `read_only` holds for its life. */
struct io *io_new(qb_loop_t *loop, bool read_only);

/* Makes a cluster known, which requests that ACT have to name. Returns its number, which is never 0. `read_only` holds
 * for the engine's life: nothing takes it back, whatever is asked for. */
unsigned io_add_cluster(struct io *io, bool read_only);

/* Whether requests that ACT on this cluster are carried out. */
bool io_may_act(const struct io *io, unsigned cluster);

/* Requests that name a host fail until this is called. */
void io_allow_ssh(struct io *io);

/* Until this is called, a request's `reader` is ignored. `directories` is static, ends with NULL,
 * and lists where a host may have the node package. If `may_send`, other hosts get the reader. */
void io_use_readers(struct io *io, const char *const *directories, bool may_send);

/* Lets commands try sudo even where it refuses to list its rules without a password. */
void io_expect_sudo(struct io *io);

/* The last verdict on a host (NULL: this one), which the first request with a `reader` brings. The
 * detail is the CPU for READER_NO_IMAGE, and otherwise an error message or "". */
enum reader_state io_reader_state(const struct io *io, const char *host);
const char *io_reader_detail(const struct io *io, const char *host);

/* Cancels what still runs, waits for its children (a second for those that heed SIGTERM, then they are
 * killed) and frees the engine. Before qb_loop_destroy(). */
void io_free(struct io *io); /* NULL is fine */

/* Starts a request. The request, its strings, `callbacks` and `user` must stay valid until the job is
 * gone. What goes wrong later (no such file, connection refused) comes as an outcome; NULL with `err`
 * only where the request is refused: ACT in a read-only engine, for a read-only cluster or for none, or a malformed one.
 *
 * COMMAND: done when the child exited and its output is at its end. Where something else holds the
 * output open after the child's end, that is waited for only a moment. A STREAM's end is the end of
 * its output; its frames are decimal length, newline, bytes. HTTP: no redirect is followed and no proxy
 * is used; the answer's status is in the outcome, whatever it is.
 *
 * With a host (COMMAND, STREAM, SOCKET of "unix:") it is asked there, by the person's own ssh: over one
 * connection for each host, which is made when the first request needs it and stays. Time spent waiting for it
 * counts. Where ssh fails, the outcome is TRANSPORT_FAILED in ssh's words. A cancelled command is not ended on
 * the host, but a READ ends there at its deadline. */
struct io_job *io_start(struct io *io, const struct request *request,
			const struct io_callbacks *callbacks, void *user, struct error *err);

/* Ends a job without a further callback: a child's process group gets SIGTERM, and SIGKILL a second
 * later, by the engine itself. NULL is fine. */
void io_cancel(struct io_job *job);

/* The was_sent and the waited_ms of its outcome so far. */
bool io_was_sent(const struct io_job *job);
int64_t io_waited_ms(const struct io_job *job);

/* Declares that all hosts are alike, so that requests wait only this long for a login that is much
 * slower than the others. ssh's own timeout does not cover a login that hangs. */
void io_set_login_wait(struct io *io, int64_t ms);

/* Whether there is a connection with this host now. */
bool io_host_is_up(const struct io *io, const char *host);

/* The number of that connection, which no later one with this host has; 0: there is none. */
unsigned io_host_connection(const struct io *io, const char *host);

/* Jobs and children that still run; a connection with a host is one. */
size_t io_pending(const struct io *io);

/* Requests that were refused because they ACT. */
size_t io_refused(const struct io *io);
