/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The UNIX sockets through which this host's daemons call each other. A host has dozens of others,
 * so one counts as a listener only once it is followed. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

struct arena;
struct vec;

typedef void (*unix_sockets_fn)(void *user, const char *path, uint32_t inode);

struct unix_listener {
	const char *inode; /* of the socket, in decimal; NULL: none is known */
	const char *name; /* as it was bound; NULL: unknown */
};

/* What listens at a path, whatever name it was bound to. Outside of our network namespace, or
 * without unix_diag, it has no inode, and this connects to learn its name. */
struct unix_listener unix_sockets_find_listener(const char *path, struct arena *arena);

/* Visits the client's end of each connection to a socket file, with that file's current path.
 * False if time ran out. */
bool unix_sockets_visit_clients(unix_sockets_fn visit, void *user);

/* Whether a socket is a facility of the host, as those of the journal, D-Bus and the name services
 * are: it is root's, everyone may connect, and no unit of the site's own mentions it. */
bool unix_sockets_is_facility(const char *path, struct arena *arena);

/* Follows a path until the process exits. False if it is followed already, or cannot be. */
bool unix_sockets_follow(const char *path);

/* Changes when a path is followed, and when its socket is replaced or removed. */
uint64_t unix_sockets_stamp(void);

/* Appends the followed sockets that are listening, as struct listener without an owner. */
void unix_sockets_list(struct arena *arena, struct vec *out);
