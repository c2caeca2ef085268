/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries a server through redis-cli, for a port with TLS. */

#pragma once

#include "helpers/datastores/login_client.h"

/* As login_client_start(). If logins are allowed, the client gets the server's certificate. */
bool redis_cli_start(struct login_client *client, const struct datastore_target *target,
		     struct arena *arena);

/* Runs an inline command. Returns INFO's text, "+STATUS" or "-ERROR"; or NULL with errno. */
char *redis_cli_call(struct login_client *client, struct datastore_link *server,
		     const char *request, struct arena *arena);

const char *redis_cli_write_auth(const char *password, struct arena *arena);
