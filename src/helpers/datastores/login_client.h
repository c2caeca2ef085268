/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs a database's own client, which knows its authentication methods, for one login. The client
 * connects to us. We relay its handshake over a connection whose peer we have verified, and then
 * use that connection ourselves. With TLS, only the client has the keys, so it also runs our queries.
 * It runs without root's rights, and under a neutral name. */

#pragma once

#include "helpers/datastores/link.h"

struct login_program {
	const char *names; /* a glob pattern */
	const char *directories; /* patterns that come before PATH, separated by colons */
	bool can_use_container; /* the server's container is searched before the host */
	const char *socket; /* to which it connects, in its working directory */
	const char *const *arguments; /* from LOGIN_CLIENT_NAME on; both lists end with NULL */
	const char *const *environment;
};

#define LOGIN_CLIENT_NAME "holter-login"

/* For its environment: loading the system's CA certificates takes longer than a whole session. */
#define LOGIN_CLIENT_NO_AUTHORITIES "SSL_CERT_FILE=/dev/null"

struct login_client {
	pid_t pid;
	struct datastore_link link;
	struct datastore_link streams; /* its standard input, output and error */
};

/* Waits until it has connected. Otherwise sets errno: ETIMEDOUT, or ENOEXEC if none can run. */
bool login_client_start(struct login_client *client, const struct login_program *program,
			const struct datastore_target *target, struct arena *arena);

/* The next line that it prints while it is talking to `server`; NULL at its end or the deadline. */
char *login_client_take_line(struct login_client *client, struct datastore_link *server,
			     struct arena *arena);

/* Ends its input, and lets it log out. */
void login_client_finish(struct login_client *client, struct datastore_link *server,
			 struct arena *arena);

void login_client_stop(struct login_client *client);
