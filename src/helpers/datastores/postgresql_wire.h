/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A client of PostgreSQL's protocol 3.0, with simple queries. Any failure closes the connection. */

#pragma once

#include "helpers/datastores/sql.h"

struct datastore_link;

/* Logs in on a new connection. `client` proves a password (login_client.h), or is NULL. Then a server
 * that wants one for MD5 or SCRAM neither logs nor counts our leaving: psql leaves too, to prompt. */
enum sql_outcome postgresql_wire_log_in(struct datastore_link *link, struct datastore_link *client,
					const char *user, const char *database,
					struct arena *arena);

/* Of several statements, `out` has the last result. */
enum sql_outcome postgresql_wire_query(struct datastore_link *link, const char *query,
				       struct arena *arena, struct sql_table *out);

/* Ends the session, if there is one. */
void postgresql_wire_quit(struct datastore_link *link);
