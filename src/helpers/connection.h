/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The connections to a running corosync. All calls but connection_dispatch() may block for as long as
 * corosync is stopped; nothing here limits that, which is why this is a process of its own. */

#pragma once

#include <poll.h>
#include <stddef.h>

#include "base/error.h"
#include "helpers/reading.h"

struct connection;

enum answer {
	ANSWER_OK = 0,
	ANSWER_AGAIN, /* corosync is busy: ask later (CS_ERR_TRY_AGAIN) */
	ANSWER_GONE, /* corosync went away: close the connection */
	ANSWER_REFUSED, /* of connection_open(): corosync does not answer this user */
};

#define CONNECTION_FDS 4

/* Call this first. Fails if corosync is not installed, or is older than 3.1.1. */
bool connection_load_libraries(struct error *err);

/* Connects to what there is. ANSWER_OK gives a connection; otherwise `why` says in words what is wrong. */
enum answer connection_open(struct connection **out, char *why, size_t size);
void connection_close(struct connection *connection); /* NULL is fine */

/* Fills in what to poll for; returns how many. */
size_t connection_fds(const struct connection *connection, struct pollfd fds[CONNECTION_FDS]);

/* Takes what corosync has pushed. Never blocks. */
enum answer connection_dispatch(struct connection *connection);

/* Reads all that a record says. `reading` is an empty one from reading_init(). */
enum answer connection_read(struct connection *connection, struct reading *reading);
