/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs queries through the mysql client program when the server requires TLS. */

#include "helpers/datastores/mysql_batch.h"

#include <string.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/text.h"
#include "helpers/datastores/mysql_wire.h"

/* The client prints nothing for an empty result, so a second query marks the end of each. */
#define END_COLUMN "holter_end"
#define END_QUERY  "SELECT 1 AS " END_COLUMN ";\n"

/* The client's own errors. */
enum {
	CR_MIN_ERROR = 2000,
	CR_SSL_CONNECTION_ERROR = 2026,
	CR_AUTH_PLUGIN_CANNOT_LOAD = 2059,
	CR_MAX_ERROR = 2999,
};

/* "ERROR 1227 (42000) at line 3: ...". SQL_OK for any other line. */
static enum sql_outcome mysql_batch_judge_line(const char *line)
{
	int64_t code;
	if (!text_has_prefix(line, "ERROR "))
		return SQL_OK;
	line += strlen("ERROR ");
	if (!num_i64_bytes(line, strcspn(line, " :"), 0, UINT16_MAX, &code))
		return SQL_NO_RESPONSE;
	if (code == CR_SSL_CONNECTION_ERROR)
		return SQL_UNSUPPORTED;
	if (code == CR_AUTH_PLUGIN_CANNOT_LOAD)
		return SQL_DENIED;
	if (code >= CR_MIN_ERROR && code <= CR_MAX_ERROR)
		return SQL_NO_RESPONSE;
	return mysql_wire_judge_error((uint64_t)code);
}

/* False unless it is as wide as the first. */
static bool mysql_batch_add_row(char *line, struct arena *arena, struct sql_table *table)
{
	const size_t before = table->count;
	for (const char *cell; (cell = strsep(&line, "\t")) != NULL;) {
		const size_t len = strcmp(cell, "NULL") == 0 ? 0 : strlen(cell);
		sql_take_cell(&(struct sql_message){ .data = cell, .len = len }, len, table, arena);
	}
	if (before == 0)
		table->width = table->count;
	return table->count - before == table->width;
}

static enum sql_outcome mysql_batch_run(struct login_client *client, struct datastore_link *server,
					const char *input, struct arena *arena,
					struct sql_table *out)
{
	enum sql_outcome outcome = SQL_OK;
	bool is_table = true;
	char *line;
	link_begin(&client->streams, LINK_LIMIT_MS);
	if (!link_send(&client->streams, input, strlen(input)))
		return SQL_NO_RESPONSE;
	while ((line = login_client_take_line(client, server, arena)) != NULL &&
	       strcmp(line, END_COLUMN) != 0) {
		if (outcome == SQL_OK)
			outcome = mysql_batch_judge_line(line);
		if (out != NULL && is_table)
			is_table = mysql_batch_add_row(line, arena, out);
	}
	const bool has_end = line != NULL && login_client_take_line(client, server, arena) != NULL;
	return outcome == SQL_OK && !(has_end && is_table) ? SQL_NO_RESPONSE : outcome;
}

enum sql_outcome mysql_batch_log_in(struct login_client *client, struct datastore_link *server,
				    struct arena *arena)
{
	const enum sql_outcome outcome = mysql_batch_run(client, server, END_QUERY, arena, NULL);
	link_begin(server, LINK_LIMIT_MS);
	return outcome == SQL_NO_RESPONSE ? SQL_INTERRUPTED : outcome;
}

enum sql_outcome mysql_batch_query(struct login_client *client, struct datastore_link *server,
				   const char *query, struct arena *arena, struct sql_table *out)
{
	*out = (struct sql_table){ 0 };
	return mysql_batch_run(client, server, arena_printf(arena, "%s;\n" END_QUERY, query), arena,
			       out);
}
