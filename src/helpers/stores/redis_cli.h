/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries a server through redis-cli, for a port with TLS. */

#pragma once

#include "helpers/stores/login_client.h"

/* As login_client_start(). If logins are allowed, the client gets the server's certificate. */
bool redis_cli_start(struct login_client *client, const struct store_target *target,
		     struct arena *arena);

/* Runs an inline command. Returns INFO's text, "+STATUS" or "-ERROR"; or NULL with errno. */
char *redis_cli_call(struct login_client *client, struct store_link *server, const char *request,
		     struct arena *arena);

const char *redis_cli_write_auth(const char *password, struct arena *arena);
