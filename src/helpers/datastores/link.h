/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The one connection to a server. Successive calls share a deadline. Any failure closes the
 * connection and sets errno: ETIMEDOUT at the deadline, and ECONNRESET if the server has closed. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "helpers/datastores/target.h"

struct arena;

/* A poll reads no more than this in all. */
#define LINK_READ_MAX ((size_t)1 << 20)

/* link_begin() extends each limit for a long --timeout. */
#define LINK_LIMIT_MS 2000

/* Once a user is named, leaving can count as a failed login. This is MySQL's connect_timeout. */
#define LINK_LOGIN_LIMIT_MS 10000

struct datastore_link {
	int fd; /* -1: closed */
	int abandoned; /* a released one, until the server closes it too; 0: none */
	int64_t deadline_ms; /* monotonic */
	size_t received; /* in this poll */
	size_t begin; /* of what is unread in `buffer` */
	size_t end;
	char buffer[8192];
};

/* Sets a new deadline. */
void link_begin(struct datastore_link *link, int64_t limit_ms);

bool link_is_open(const struct datastore_link *link);
void link_close(struct datastore_link *link);

/* Closes it, and waits briefly for the server to free its slot. No other opens until it has. */
void link_release(struct datastore_link *link);

/* Waits until `link` has input, and meanwhile sends it whatever arrives from `client`. */
bool link_relay(struct datastore_link *link, struct datastore_link *client);

/* Waits until `output` has input, and meanwhile passes bytes both ways between `link` and `client`. */
bool link_bridge(struct datastore_link *link, struct datastore_link *client,
		 struct datastore_link *output);

/* Both replace an open connection. This one connects to the loopback address for a wildcard. */
bool link_open_tcp(struct datastore_link *link, const struct datastore_target *target,
		   const struct network_socket *socket);

/* The server sees `uid` as its peer. Fails with EPERM if that takes root, or if the socket is not
 * the server's. */
bool link_open_unix(struct datastore_link *link, const struct datastore_target *target,
		    const char *path, uid_t uid);

bool link_send(struct datastore_link *link, const void *data, size_t len);

/* Reads exactly `len` bytes. */
bool link_read(struct datastore_link *link, void *out, size_t len);

/* The same into the arena, with a NUL after them; NULL on failure. `len` can be untrusted. */
char *link_take(struct datastore_link *link, size_t len, struct arena *arena);

/* Reads a line, and drops its "\n" or "\r\n"; NULL on failure. */
char *link_take_line(struct datastore_link *link, struct arena *arena);
