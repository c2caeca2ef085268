/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The connection with a host that sends a recording (`follow =`). If it ends or falls silent, holter connects again,
 * after growing pauses that differ for each cluster, and continues where the recording ended. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/io/request.h"

struct follow;
struct io;
struct link;
struct stream;

struct link_options {
	struct io *io; /* all are borrowed */
	const struct follow *follow;
	const char *target; /* one of its addresses */
	struct stream *stream; /* gets the data */
	/* Called from the loop for each piece when this connection has the state, and when it has ended. */
	void (*changed)(void *user);
	void *user;
};

struct link *link_open(const struct link_options *options);
void link_free(struct link *link); /* NULL is fine; ends the connection without a callback */

/* Connects now, unless there is a connection. */
void link_start(struct link *link);

/* Lets the next link connect, if this one has the state. Call it when the state has been parsed. NULL is fine. */
void link_end_turn(struct link *link);

/* Connects if a pause is over; call it each second. */
void link_tick(struct link *link);

/* Ends the connection for good. */
void link_stop(struct link *link);

/* Why there is no connection; NULL: there is one, or the first one is being made. */
const char *link_error(const struct link *link);

/* Requests to a host that sends a recording, and its errors. */

/* Limit for an answer that is no recording, in bytes. */
#define FOLLOW_WORDS_MAX ((size_t)1024)

/* Makes the request for `target`, which is borrowed. It fails if no data comes for a while. */
struct request link_request(const struct follow *follow, const char *target);

/* Sets `out` to the reason why there is no recording, from the status and text of the answer. */
void link_set_error(const struct follow *follow, int status, const char *text, size_t len,
		    struct error *out);

/* As link_error(), but only if this host is the cause. */
const char *link_own_fault(const struct link *link);
