/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* One attempt to log in to an SQL server on its Unix socket, and to query it. */

#pragma once

#include "helpers/datastores/driver.h"
#include "helpers/datastores/login_client.h"
#include "helpers/datastores/sql.h"

struct sql_login {
	const char *socket;
	uid_t peer; /* the user that the server sees */
	const char *user;
	const char *database;
	const struct login_program *program; /* NULL: there is no password */
	bool may_lock_out; /* the server may count a broken handshake toward a lockout */
	size_t memory_size; /* see datastore_session */
	/* Runs without root's rights. `client` is the running program, or NULL. */
	enum sql_outcome (*talk)(struct datastore_poll *poll, const struct sql_login *login,
				 struct login_client *client);
};

/* Notes the outcome under a key of denials.h. SQL_DENIED if an earlier one forbids the attempt. */
enum sql_outcome sql_login_attempt(struct datastore_poll *poll, const struct sql_login *login,
				   uint64_t key);
