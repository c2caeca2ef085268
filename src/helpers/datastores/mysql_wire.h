/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A client of the MySQL and MariaDB protocol, version 4.1, with text results. */

#pragma once

#include "helpers/datastores/sql.h"

struct datastore_link;

struct mysql_greeting {
	const char *version;
	struct sql_message body;
};

enum sql_outcome mysql_wire_judge_error(uint64_t code);

/* The first step on a new connection. One of the two logins must follow. */
enum sql_outcome mysql_wire_read_greeting(struct datastore_link *link, struct arena *arena,
					  struct mysql_greeting *out);

/* Without a password, so usually by the peer's user ID. */
enum sql_outcome mysql_wire_log_in(struct datastore_link *link, const char *user,
				   struct arena *arena);

/* A real client proves the password (login_client.h). After SQL_ENCRYPTED, use mysql_batch.h. */
enum sql_outcome mysql_wire_relay_login(struct datastore_link *link, struct datastore_link *client,
					const struct mysql_greeting *greeting, const char *user,
					struct arena *arena);

/* The connection stays open after an error that the server reports. */
enum sql_outcome mysql_wire_query(struct datastore_link *link, const char *query,
				  struct arena *arena, struct sql_table *out);

/* Closes the connection so that the server does not log it as aborted. */
void mysql_wire_quit(struct datastore_link *link);
