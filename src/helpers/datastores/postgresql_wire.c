/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A minimal client for the PostgreSQL wire protocol. */

#include "helpers/datastores/postgresql_wire.h"

#include <string.h>

#include "base/bytes.h"
#include "base/text.h"
#include "helpers/datastores/link.h"
#include "model/network/postgresql.h"

/* After a column's name: its NUL, origin, type and format. */
#define COLUMN_TAIL_SIZE 19

#define NULL_LENGTH UINT32_MAX

enum {
	MESSAGE_AUTHENTICATION = 'R',
	MESSAGE_COLUMNS = 'T',
	MESSAGE_ERROR = 'E',
	MESSAGE_QUERY = 'Q',
	MESSAGE_READY = 'Z',
	MESSAGE_ROW = 'D',
	MESSAGE_TERMINATE = 'X',
};

enum { AUTHENTICATION_OK = 0, AUTHENTICATION_MD5 = 5, AUTHENTICATION_SASL = 10 };

static uint32_t postgresql_wire_take_number(struct sql_message *body, size_t size)
{
	const char *bytes = sql_take(body, size);
	uint32_t number = 0;
	for (size_t i = 0; bytes != NULL && i < size; i++)
		number = number << 8 | (uint8_t)bytes[i];
	return number;
}

/* Each field begins with a letter, and C is the SQLSTATE. */
static enum sql_outcome postgresql_wire_judge_error(struct sql_message *body)
{
	const char *field = sql_take_string(body);
	while (field[0] != '\0' && field[0] != 'C')
		field = sql_take_string(body);
	if (strcmp(field, "C53300") == 0)
		return SQL_FULL;
	/* A startup or shutdown, or a conflict with recovery. */
	if (text_has_prefix_of("C57P|C40", field))
		return SQL_NOT_READY;
	/* A lack of resources, a timeout, or an I/O error. */
	if (text_has_prefix_of("C53|C55P03|C57|C58", field))
		return SQL_NO_RESPONSE;
	if (text_is_choice("C3D000|C55000", field))
		return SQL_NO_DATABASE;
	return strcmp(field, "C28P01") == 0 ? SQL_DENIED : SQL_REFUSED;
}

static enum sql_outcome postgresql_wire_judge_authentication(struct sql_message *body)
{
	switch (postgresql_wire_take_number(body, sizeof(uint32_t))) {
	case AUTHENTICATION_OK: return SQL_OK;
	case AUTHENTICATION_MD5:
	case AUTHENTICATION_SASL: return SQL_NEEDS_PASSWORD;
	default: return SQL_DENIED; /* PAM or LDAP may count a client that leaves */
	}
}

static enum sql_outcome postgresql_wire_take_columns(struct sql_message *body, struct arena *arena,
						     struct sql_table *table)
{
	*table = (struct sql_table){ .width = postgresql_wire_take_number(body, sizeof(uint16_t)) };
	for (size_t i = 0; i < table->width && !body->is_short; i++) {
		sql_take_cell(body, strnlen(body->data, body->len), table, arena);
		sql_take(body, COLUMN_TAIL_SIZE);
	}
	return body->is_short ? SQL_NO_RESPONSE : SQL_OK;
}

static enum sql_outcome postgresql_wire_take_row(struct sql_message *body, struct arena *arena,
						 struct sql_table *table)
{
	if (postgresql_wire_take_number(body, sizeof(uint16_t)) != table->width)
		return SQL_NO_RESPONSE;
	for (size_t i = 0; i < table->width && !body->is_short; i++) {
		const uint32_t len = postgresql_wire_take_number(body, sizeof(uint32_t));
		sql_take_cell(body, len == NULL_LENGTH ? 0 : len, table, arena);
	}
	return body->is_short ? SQL_NO_RESPONSE : SQL_OK;
}

/* A message is its type, a length that includes itself, and its body. */
static bool postgresql_wire_read_body(struct datastore_link *link, struct arena *arena,
				      struct sql_message *out)
{
	uint32_t length;
	if (!link_read(link, &length, sizeof(length)) || be32toh(length) < sizeof(length))
		return false;
	*out = (struct sql_message){ .len = be32toh(length) - sizeof(length) };
	out->data = link_take(link, out->len, arena);
	return out->data != NULL;
}

static void postgresql_wire_write(char type, const char *body, size_t len, struct bytes *out)
{
	const uint32_t length = htobe32((uint32_t)(sizeof(length) + len));
	bytes_append(out, &type, 1);
	bytes_append(out, &length, sizeof(length));
	bytes_append(out, body, len);
}

static enum sql_outcome postgresql_wire_read(struct datastore_link *link, char *type,
					     struct arena *arena, struct sql_table *table)
{
	struct sql_message body;
	if (!link_read(link, type, 1) || !postgresql_wire_read_body(link, arena, &body))
		return SQL_NO_RESPONSE;
	switch (*type) {
	case MESSAGE_AUTHENTICATION: return postgresql_wire_judge_authentication(&body);
	case MESSAGE_ERROR: return postgresql_wire_judge_error(&body);
	case MESSAGE_COLUMNS: return postgresql_wire_take_columns(&body, arena, table);
	case MESSAGE_ROW: return postgresql_wire_take_row(&body, arena, table);
	default: return SQL_OK;
	}
}

static enum sql_outcome postgresql_wire_read_result(struct datastore_link *link,
						    struct arena *arena, struct sql_table *out)
{
	enum sql_outcome outcome = SQL_OK;
	*out = (struct sql_table){ 0 };
	for (char type = '\0'; outcome == SQL_OK && type != MESSAGE_READY;)
		outcome = postgresql_wire_read(link, &type, arena, out);
	if (outcome != SQL_OK)
		link_close(link);
	return outcome;
}

/* Frees the message. */
static bool postgresql_wire_send(struct datastore_link *link, struct bytes *message)
{
	const bool is_sent = link_send(link, message->data, message->len);
	bytes_done(message);
	return is_sent;
}

/* Passes each challenge to the client, until the server has decided. */
static enum sql_outcome postgresql_wire_relay(struct datastore_link *link,
					      struct datastore_link *client, struct arena *arena)
{
	for (bool is_challenged = false;; is_challenged = true) {
		struct sql_message body;
		struct bytes challenge = { 0 };
		char type;
		if (!link_relay(link, client) || !link_read(link, &type, 1) ||
		    !postgresql_wire_read_body(link, arena, &body))
			return is_challenged ? SQL_INTERRUPTED : SQL_NO_RESPONSE;
		if (type != MESSAGE_AUTHENTICATION) {
			/* PAM and LDAP reject a password with a general error. */
			const enum sql_outcome outcome = postgresql_wire_judge_error(&body);
			return is_challenged && outcome == SQL_REFUSED ? SQL_DENIED : outcome;
		}
		struct sql_message method = body;
		if (postgresql_wire_judge_authentication(&method) == SQL_OK)
			return SQL_OK;
		postgresql_wire_write(type, body.data, body.len, &challenge);
		if (!postgresql_wire_send(client, &challenge))
			return SQL_INTERRUPTED;
		if (!is_challenged)
			link_begin(link, LINK_LOGIN_LIMIT_MS);
	}
}

enum sql_outcome postgresql_wire_log_in(struct datastore_link *link, struct datastore_link *client,
					const char *user, const char *database, struct arena *arena)
{
	struct bytes request = { 0 };
	struct sql_message replaced; /* the client's own startup message, which has no type */
	struct sql_table unused;
	if (client != NULL) {
		link_begin(client, LINK_LIMIT_MS);
		if (!postgresql_wire_read_body(client, arena, &replaced))
			return SQL_NO_RESPONSE;
	}
	postgresql_write_startup(user, database, &request);
	if (!postgresql_wire_send(link, &request))
		return SQL_NO_RESPONSE;
	const enum sql_outcome outcome =
		client == NULL ? SQL_OK : postgresql_wire_relay(link, client, arena);
	link_begin(link, LINK_LIMIT_MS);
	return outcome == SQL_OK ? postgresql_wire_read_result(link, arena, &unused) : outcome;
}

enum sql_outcome postgresql_wire_query(struct datastore_link *link, const char *query,
				       struct arena *arena, struct sql_table *out)
{
	struct bytes request = { 0 };
	postgresql_wire_write(MESSAGE_QUERY, query, strlen(query) + 1, &request);
	if (!postgresql_wire_send(link, &request))
		return SQL_NO_RESPONSE;
	return postgresql_wire_read_result(link, arena, out);
}

void postgresql_wire_quit(struct datastore_link *link)
{
	static const char message[] = { MESSAGE_TERMINATE, 0, 0, 0, sizeof(uint32_t) };
	if (link_is_open(link))
		link_send(link, message, sizeof(message));
	link_close(link);
}
