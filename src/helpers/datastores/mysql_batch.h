/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries a server through `mysql --batch --force --unbuffered`, for a connection with TLS. */

#pragma once

#include "helpers/datastores/login_client.h"
#include "helpers/datastores/sql.h"

/* Waits for the client's login. SQL_UNSUPPORTED: TLS has failed, so no password was sent. */
enum sql_outcome mysql_batch_log_in(struct login_client *client, struct datastore_link *server,
				    struct arena *arena);

/* As mysql_wire_query(). Tabs, newlines and backslashes in a cell stay escaped. */
enum sql_outcome mysql_batch_query(struct login_client *client, struct datastore_link *server,
				   const char *query, struct arena *arena, struct sql_table *out);
