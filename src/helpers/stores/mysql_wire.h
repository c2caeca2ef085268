/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A client of the MySQL and MariaDB protocol, version 4.1, with text results. */

#pragma once

#include "helpers/stores/sql.h"

struct store_link;

/* Logs in on a new connection, by the peer's user ID or mysql_native_password. A failure closes it. */
enum sql_outcome mysql_wire_log_in(struct store_link *link, const char *user, const char *password,
				   struct arena *arena);

/* The connection stays open after an error that the server reports. */
enum sql_outcome mysql_wire_query(struct store_link *link, const char *query, struct arena *arena,
				  struct sql_table *out);

/* Closes the connection so that the server does not log it as aborted. */
void mysql_wire_quit(struct store_link *link);
