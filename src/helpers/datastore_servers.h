/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the running databases and brokers among this host's listeners. */

#pragma once

#include <stdbool.h>

#include "base/vec.h"
#include "helpers/datastores/driver.h"

struct arena;

/* Lists have the form "a|b", and may be NULL. */
struct datastore_kind {
	const struct datastore_driver *driver;
	const char *profile; /* its name in model/profile.h */
	const char *programs; /* the names of its listening process */
	const char *required; /* its command line has one of these words, */
	const char *excluded; /* and none of these */
	const char *peer_ports; /* on which it never serves clients */
};

struct datastore_server {
	const struct datastore_kind *kind;
	pid_t pid;
	bool is_published; /* it has a network namespace of its own */
	const struct network_socket *sockets; /* on the host; the one for clients first */
	size_t socket_count;
};

/* Appends a struct datastore_server for each one that belongs to the site.
 * `listeners`: examined ones, as struct listener. */
void datastore_servers_find(const struct vec *listeners, struct arena *arena, struct vec *out);

/* Whether root would learn more about the databases among these listeners. */
bool datastore_servers_need_root(const struct vec *listeners);

/* False if it has exited, or does not listen for clients. */
bool datastore_servers_describe(const struct datastore_server *server, struct arena *arena,
				struct datastore_target *out);
