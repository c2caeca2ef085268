/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A client of PostgreSQL's protocol 3.0, with simple queries. Any failure closes the connection. */

#pragma once

#include "helpers/stores/sql.h"

struct store_link;

/* Logs in to the database postgres on a new connection, without a password. SQL_UNSUPPORTED: the
 * server wants one for MD5 or SCRAM, where it neither logs nor counts a client that leaves. */
enum sql_outcome postgresql_wire_log_in(struct store_link *link, const char *user,
					struct arena *arena);

/* Of several statements, `out` has the last result. */
enum sql_outcome postgresql_wire_query(struct store_link *link, const char *query,
				       struct arena *arena, struct sql_table *out);

/* Ends the session, if there is one. */
void postgresql_wire_quit(struct store_link *link);
