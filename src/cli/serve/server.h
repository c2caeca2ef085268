/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The HTTP server of `holter serve`, on the program's loop and without threads. It answers GET and HEAD, and knows
 * nothing of clusters. No client delays another:
 * - a request must arrive within SERVER_REQUEST_MS, and its answer must be read within the same time;
 * - beyond SERVER_CLIENTS connections, each new one ends the one that has been silent for longest;
 * - a request may be SERVER_HEADER_BYTES long, and all clients share one copy of an answer;
 * - SERVER_LISTENERS clients may listen to streams, which have no end; one that takes nothing for SERVER_IDLE_S is
 * ended. */

#pragma once

#include <stdint.h>

#include <qb/qbloop.h>

#include "base/error.h"

#define SERVER_CLIENTS      200
#define SERVER_REQUEST_MS   30000
#define SERVER_HEADER_BYTES 16384
#define SERVER_LISTENERS    100
#define SERVER_IDLE_S       20u

#define SERVER_STREAM_ENDS SIZE_MAX

struct labels;
struct listen_address;
struct body;
struct server;

struct server_query {
	const char *path;
	const char *after; /* where to continue a stream; "": at its beginning */
	const char *since; /* start of the requested past, in ms; "": none */
	const char *incident; /* time of the requested incident; "": none */
	const char *details; /* the service whose page is requested; NULL: none */
	const struct labels *labels; /* the arguments that can be labels, like "?site=berlin" */
	const char *accept; /* header Accept; "" if missing */
	bool is_stranger; /* it has no login, and is not known to come from this user or root */
};

/* Answers that last as long as the client reads them. */
struct server_streams {
	/* Returns NULL with a status and `why` if there is no such stream, or with the status 0 if the path is not that of a stream. */
	void *(*open)(void *user, const struct server_query *query, unsigned *status,
		      struct error *why);
	/* Writes the next bytes to `out`. Returns their number; 0: none yet (server_wake()); SERVER_STREAM_ENDS: there are no more. */
	size_t (*read)(void *stream, char *out, size_t len);
	void (*close)(void *stream);
	void *user;
};

struct server_options {
	const struct listen_address *listen;
	const char *certificate; /* PEM; NULL: plain HTTP */
	const char *key;
	const char *login; /* access_login(), or NULL: everybody may ask */
	/* Returns a page, never NULL, and sets its status. The page is borrowed: the server takes a reference for as long as it
	 * needs it. */
	struct body *(*find)(void *user, const struct server_query *query, unsigned *status);
	void *user;
	struct server_streams streams; /* `open` is NULL if there are none */
};

/* Starts to listen. Borrows the options' address and strings for the server's life. Returns NULL with `err` on failure. */
struct server *server_new(qb_loop_t *loop, const struct server_options *options, struct error *err);
void server_free(struct server *server); /* NULL is fine */

/* Ends connections that have taken too long; call it each second. */
void server_tick(struct server *server);

/* Continues the streams that had no data. */
void server_wake(struct server *server);

/* "http://127.0.0.1:9664/" */
const char *server_url(const struct server *server);
