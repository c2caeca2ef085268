/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/stores/postgresql_wire.h"

#include <string.h>

#include "base/bytes.h"
#include "base/text.h"
#include "helpers/stores/link.h"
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
	return SQL_DENIED;
}

static enum sql_outcome postgresql_wire_judge_authentication(struct sql_message *body)
{
	switch (postgresql_wire_take_number(body, sizeof(uint32_t))) {
	case AUTHENTICATION_OK: return SQL_OK;
	case AUTHENTICATION_MD5:
	case AUTHENTICATION_SASL: return SQL_UNSUPPORTED;
	default: return SQL_DENIED;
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
static enum sql_outcome postgresql_wire_read(struct store_link *link, char *type,
					     struct arena *arena, struct sql_table *table)
{
	uint32_t length;
	if (!link_read(link, type, 1) || !link_read(link, &length, sizeof(length)) ||
	    be32toh(length) < sizeof(length))
		return SQL_NO_RESPONSE;
	struct sql_message body = { .len = be32toh(length) - sizeof(length) };
	body.data = link_take(link, body.len, arena);
	if (body.data == NULL)
		return SQL_NO_RESPONSE;
	switch (*type) {
	case MESSAGE_AUTHENTICATION: return postgresql_wire_judge_authentication(&body);
	case MESSAGE_ERROR: return postgresql_wire_judge_error(&body);
	case MESSAGE_COLUMNS: return postgresql_wire_take_columns(&body, arena, table);
	case MESSAGE_ROW: return postgresql_wire_take_row(&body, arena, table);
	default: return SQL_OK;
	}
}

/* Frees the request. */
static enum sql_outcome postgresql_wire_exchange(struct store_link *link, struct bytes *request,
						 struct arena *arena, struct sql_table *out)
{
	*out = (struct sql_table){ 0 };
	enum sql_outcome outcome =
		link_send(link, request->data, request->len) ? SQL_OK : SQL_NO_RESPONSE;
	bytes_done(request);
	for (char type = '\0'; outcome == SQL_OK && type != MESSAGE_READY;)
		outcome = postgresql_wire_read(link, &type, arena, out);
	if (outcome != SQL_OK)
		link_close(link);
	return outcome;
}

enum sql_outcome postgresql_wire_log_in(struct store_link *link, const char *user,
					struct arena *arena)
{
	struct bytes request = { 0 };
	struct sql_table unused;
	postgresql_write_startup(user, "postgres", &request);
	return postgresql_wire_exchange(link, &request, arena, &unused);
}

enum sql_outcome postgresql_wire_query(struct store_link *link, const char *query,
				       struct arena *arena, struct sql_table *out)
{
	const size_t size = strlen(query) + 1;
	const uint32_t length = htobe32((uint32_t)(sizeof(length) + size));
	struct bytes request = { 0 };
	bytes_append(&request, &(char){ MESSAGE_QUERY }, 1);
	bytes_append(&request, &length, sizeof(length));
	bytes_append(&request, query, size);
	return postgresql_wire_exchange(link, &request, arena, out);
}

void postgresql_wire_quit(struct store_link *link)
{
	static const char message[] = { MESSAGE_TERMINATE, 0, 0, 0, sizeof(uint32_t) };
	if (link_is_open(link))
		link_send(link, message, sizeof(message));
	link_close(link);
}
