/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The kinds of jobs, each in a file of its own, and the other functions of these files that io.c needs. */

#pragma once

#include <stdbool.h>
#include <sys/types.h>

#include "base/error.h"
#include "base/io/request.h"
#include "base/reader_state.h"

struct host_access;
struct http;
struct io;
struct io_job;
struct job_kind;

/* A child whose standard output is the answer. */
extern const struct job_kind command_kind;

/* A child that keeps running and prints frames: a decimal length, a newline, that many bytes. */
extern const struct job_kind stream_kind;

/* Queues input for a stream. False if it is not running. */
bool stream_send(struct io_job *job, const char *data, size_t len);

/* The same at once and without a copy, for at most PIPE_BUF bytes. False if none was written. */
bool stream_write(struct io_job *job, const char *data, size_t len);

/* The process of a stream on this host; -1 if it could not be started. */
pid_t stream_pid(const struct io_job *job);

/* Sends an empty frame to each stream that `needs_heartbeat`, while the loop is not running. */
void stream_keep_all_alive(struct io *io);

/* Passes the whole frames in a piece of output to the job, and keeps the rest in `buffer`. False:
 * the job is freed. */
bool stream_split(struct io_job *job, struct bytes *buffer, const char *data, size_t len);

/* Checks a request of one of these two kinds. */
bool command_check(const struct request *request, struct error *err);

/* One question and one answer over a UNIX or TCP socket. */
extern const struct job_kind socket_kind;

/* A file, or standard input, read to its end. */
extern const struct job_kind file_kind;

/* One GET, by libcurl on the engine's loop. */
extern const struct job_kind http_kind;

/* Closes the connections that were kept for the next request. No job may be left. NULL is fine. */
void http_free(struct http *http);

/* Requests for other hosts. Jobs wait until the host is connected, and then go through ssh as ordinary jobs. Each host
 * has one connection, held by a child of ours (an ssh master) whose standard input is a pipe: it ends with this
 * process, however that ends, and the commands on the host end with it. */
extern const struct job_kind remote_kind;

/* A command with a query. The host's channel answers it if it can; otherwise the command runs. */
extern const struct job_kind channel_kind;

/* No job may be left. */
void channel_free_all(struct io *io);

/* A command or stream on any host. It runs in the host's session if it has a `reader` and holter
 * can send one; otherwise it goes on as one of the kinds above. */
extern const struct job_kind session_kind;

/* stream_send() for a stream that began as that kind. */
bool session_send(struct io_job *job, const char *data, size_t len);

/* See io_reader_state(). */
enum reader_state session_state(const struct io *io, const char *host);
const char *session_detail(const struct io *io, const char *host);

/* No job may be left. */
void session_free_all(struct io *io);

/* Whether another host has to finish trying this host's password first. */
bool session_awaits_first_attempt(const struct io *io, const struct host_access *access);

/* A command or stream that may have to wait for sudo. It goes on as a session_kind. */
extern const struct job_kind sudo_kind;

/* No job may be left. */
void sudo_free_all(struct io *io);

/* Requests that wait for their gate, and then go on as one of the other kinds. */
extern const struct job_kind gate_kind;

/* See io_host_connection(). */
unsigned ssh_connection(const struct io *io, const char *host);

/* Whether the first attempt to connect to some host is under way. */
bool ssh_has_first_login_pending(const struct io *io);

/* Closes all connections. No job may be left. */
void ssh_free(struct io *io);

/* Closes the connection to a host if its local sockets are gone. The next request reconnects. */
void ssh_drop_if_unusable(struct io *io, const char *host);
