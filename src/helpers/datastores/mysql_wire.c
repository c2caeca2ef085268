/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A minimal client for the MySQL wire protocol. */

#include "helpers/datastores/mysql_wire.h"

#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "helpers/datastores/link.h"
#include "model/network/mysql_protocol.h"

/* The capabilities that a client may keep. Others would change the form of queries or results:
 * LONG_PASSWORD, PROTOCOL_41, SECURE_CONNECTION, PLUGIN_AUTH, CONNECT_ATTRS and
 * PLUGIN_AUTH_LENENC_CLIENT_DATA. MariaDB has more of them after the character set. */
#define LOGIN_CAPABILITIES UINT32_C(0x388201)
#define LOGIN_RESERVED_AT  9

/* A row can begin with the same byte as an EOF packet, but is longer then. */
#define EOF_SIZE_MAX 8

/* In a column's definition: the catalog, the schema, the table's alias and the table. */
#define FIELDS_BEFORE_NAME 4

/* The first byte of a length that is not the length itself. */
enum { LENGTH_NULL = 0xfb, LENGTH_IN_2, LENGTH_IN_3, LENGTH_IN_8 };

struct packet {
	uint8_t sequence;
	uint8_t type; /* the first byte of the body */
	struct sql_message body;
};

static uint64_t mysql_wire_take_number(struct sql_message *body, size_t size)
{
	const char *number = sql_take(body, size);
	return number == NULL ? 0 : bytes_word(number, size);
}

static size_t mysql_wire_take_length(struct sql_message *body)
{
	const uint64_t first = mysql_wire_take_number(body, 1);
	switch (first) {
	case LENGTH_NULL: return 0;
	case LENGTH_IN_2: return mysql_wire_take_number(body, 2);
	case LENGTH_IN_3: return mysql_wire_take_number(body, 3);
	case LENGTH_IN_8: return mysql_wire_take_number(body, 8);
	default: return first;
	}
}

static enum sql_outcome mysql_wire_give_up(struct datastore_link *link)
{
	link_close(link);
	return SQL_NO_RESPONSE;
}

enum sql_outcome mysql_wire_judge_error(uint64_t code)
{
	static const struct {
		uint64_t code;
		enum sql_outcome outcome;
	} errors[] = {
		{ ER_CON_COUNT_ERROR, SQL_FULL },
		{ ER_UNKNOWN_COM_ERROR, SQL_NOT_READY },
		{ ER_SERVER_SHUTDOWN, SQL_NOT_READY },
		{ ER_CONNECTION_KILLED, SQL_NOT_READY },
		{ ER_OUT_OF_RESOURCES, SQL_NO_RESPONSE },
		{ ER_CANT_CREATE_THREAD, SQL_NO_RESPONSE },
		{ ER_TOO_MANY_USER_CONNECTIONS, SQL_NO_RESPONSE },
		{ ER_USER_LIMIT_REACHED, SQL_NO_RESPONSE },
		{ ER_QUERY_INTERRUPTED, SQL_NO_RESPONSE },
		{ ER_STATEMENT_TIMEOUT, SQL_NO_RESPONSE },
		{ ER_ACCESS_DENIED_ERROR, SQL_DENIED },
		{ ER_ACCESS_DENIED_NO_PASSWORD_ERROR, SQL_DENIED },
		{ ER_ACCOUNT_BLOCKED_BY_PASSWORD_LOCK, SQL_DENIED },
	};
	for (size_t i = 0; i < ARRAY_SIZE(errors); i++) {
		if (errors[i].code == code)
			return errors[i].outcome;
	}
	return SQL_REFUSED;
}

static enum sql_outcome mysql_wire_read_packet(struct datastore_link *link, struct arena *arena,
					       struct packet *out)
{
	char header[MYSQL_HEADER_SIZE];
	if (!link_read(link, header, sizeof(header)))
		return SQL_NO_RESPONSE;
	const size_t len = bytes_word(header, 3);
	const char *body = link_take(link, len, arena);
	if (body == NULL || len == 0)
		return mysql_wire_give_up(link);
	*out = (struct packet){ (uint8_t)header[3],
				(uint8_t)body[0],
				{ .data = body, .len = len } };
	return SQL_OK;
}

static enum sql_outcome mysql_wire_read(struct datastore_link *link, struct arena *arena,
					struct packet *out)
{
	const enum sql_outcome outcome = mysql_wire_read_packet(link, arena, out);
	if (outcome != SQL_OK || out->type != MYSQL_PACKET_ERROR)
		return outcome;
	sql_take(&out->body, 1);
	return mysql_wire_judge_error(mysql_wire_take_number(&out->body, 2));
}

/* Frees the request. */
static enum sql_outcome mysql_wire_exchange(struct datastore_link *link, struct bytes *request,
					    struct arena *arena, struct packet *response)
{
	const bool is_sent = link_send(link, request->data, request->len);
	bytes_done(request);
	return is_sent ? mysql_wire_read(link, arena, response) : SQL_NO_RESPONSE;
}

enum sql_outcome mysql_wire_read_greeting(struct datastore_link *link, struct arena *arena,
					  struct mysql_greeting *out)
{
	struct packet packet = { 0 };
	const enum sql_outcome outcome = mysql_wire_read(link, arena, &packet);
	if (outcome != SQL_OK)
		return outcome;
	out->body = packet.body;
	sql_take(&packet.body, 1);
	out->version = sql_take_string(&packet.body);
	return packet.type == MYSQL_PACKET_GREETING ? SQL_OK : SQL_UNSUPPORTED;
}

static enum sql_outcome mysql_wire_end_login(struct datastore_link *link, enum sql_outcome outcome)
{
	if (!link_is_open(link))
		return SQL_INTERRUPTED;
	if (outcome != SQL_OK)
		link_close(link);
	link_begin(link, LINK_LIMIT_MS);
	return outcome;
}

enum sql_outcome mysql_wire_log_in(struct datastore_link *link, const char *user,
				   struct arena *arena)
{
	struct packet packet = { 0 };
	struct bytes request = { 0 };
	enum sql_outcome outcome;
	link_begin(link, LINK_LOGIN_LIMIT_MS);
	mysql_protocol_write_login(user, &request);
	while ((outcome = mysql_wire_exchange(link, &request, arena, &packet)) == SQL_OK &&
	       packet.type != MYSQL_PACKET_OK) {
		sql_take(&packet.body, 1);
		const char *plugin = sql_take_string(&packet.body);
		if (!mysql_protocol_write_no_password(plugin, packet.sequence + 1, &request))
			mysql_protocol_write_packet(packet.sequence + 1, "", 0, &request);
	}
	return mysql_wire_end_login(link, outcome);
}

static bool mysql_wire_forward(struct datastore_link *to, int sequence, struct sql_message body)
{
	struct bytes packet = { 0 };
	mysql_protocol_write_packet(sequence, body.data, body.len, &packet);
	const bool is_sent = link_send(to, packet.data, packet.len);
	bytes_done(&packet);
	return is_sent;
}

/* Puts our capabilities and the user into the client's login packet. A name such as "mysql"
 * or "haproxy" cannot be among the client's arguments, and is no part of a password's proof. */
static bool mysql_wire_rewrite_login(struct packet packet, const char *user, struct bytes *out)
{
	char head[MYSQL_LOGIN_HEAD_SIZE] = { 0 };
	const char *given = sql_take(&packet.body, sizeof(head));
	sql_take_string(&packet.body);
	if (given == NULL || packet.body.is_short)
		return false;
	const uint32_t capabilities =
		htole32((uint32_t)bytes_word(given, sizeof(uint32_t)) & LOGIN_CAPABILITIES);
	memcpy(head, given, LOGIN_RESERVED_AT);
	memcpy(head, &capabilities, sizeof(capabilities));
	struct bytes body = { 0 };
	bytes_append(&body, head, sizeof(head));
	bytes_append(&body, user, strlen(user) + 1);
	bytes_append(&body, packet.body.data, packet.body.len);
	mysql_protocol_write_packet(packet.sequence, body.data, body.len, out);
	bytes_done(&body);
	return true;
}

enum sql_outcome mysql_wire_relay_login(struct datastore_link *link, struct datastore_link *client,
					const struct mysql_greeting *greeting, const char *user,
					struct arena *arena)
{
	struct packet packet = { 0 };
	struct bytes request = { 0 };
	link_begin(link, LINK_LOGIN_LIMIT_MS);
	link_begin(client, LINK_LOGIN_LIMIT_MS);
	const bool has_packet = mysql_wire_forward(client, 0, greeting->body) &&
				mysql_wire_read_packet(client, arena, &packet) == SQL_OK;
	/* A request for TLS is a login packet that ends before the user. */
	if (has_packet && packet.body.len == MYSQL_LOGIN_HEAD_SIZE)
		return mysql_wire_forward(link, packet.sequence, packet.body) ? SQL_ENCRYPTED
									      : SQL_NO_RESPONSE;
	if (!has_packet || !mysql_wire_rewrite_login(packet, user, &request)) {
		mysql_wire_log_in(link, MYSQL_PROBE_USER, arena);
		mysql_wire_quit(link);
		return SQL_UNSUPPORTED;
	}
	enum sql_outcome outcome = mysql_wire_exchange(link, &request, arena, &packet);
	while (outcome == SQL_OK && packet.type != MYSQL_PACKET_OK) {
		/* A client leaves if it lacks the account's plug-in, and would do so again. */
		if (!mysql_wire_forward(client, packet.sequence, packet.body) ||
		    !link_relay(link, client))
			return link_is_open(client) ? SQL_INTERRUPTED : SQL_DENIED;
		outcome = mysql_wire_read(link, arena, &packet);
	}
	return mysql_wire_end_login(link, outcome);
}

/* Reads packets up to an EOF. Of each, it skips some fields and adds the next ones to the table. */
static enum sql_outcome mysql_wire_read_cells(struct datastore_link *link, size_t skipped,
					      size_t added, struct arena *arena,
					      struct sql_table *table)
{
	struct packet packet = { 0 };
	struct sql_message *body = &packet.body;
	enum sql_outcome outcome;
	while ((outcome = mysql_wire_read(link, arena, &packet)) == SQL_OK) {
		if (packet.type == MYSQL_PACKET_EOF && body->len <= EOF_SIZE_MAX)
			break;
		for (size_t i = 0; i < skipped; i++)
			sql_take(body, mysql_wire_take_length(body));
		for (size_t i = 0; i < added && !body->is_short; i++)
			sql_take_cell(body, mysql_wire_take_length(body), table, arena);
		if (body->is_short)
			return mysql_wire_give_up(link);
	}
	return outcome;
}

static struct bytes mysql_wire_write_command(char command, const char *argument)
{
	struct bytes body = { 0 };
	struct bytes packet = { 0 };
	bytes_printf(&body, "%c%s", command, argument);
	mysql_protocol_write_packet(0, body.data, body.len, &packet);
	bytes_done(&body);
	return packet;
}

enum sql_outcome mysql_wire_query(struct datastore_link *link, const char *query,
				  struct arena *arena, struct sql_table *out)
{
	*out = (struct sql_table){ 0 };
	struct bytes request = mysql_wire_write_command(MYSQL_PACKET_QUERY, query);
	struct packet packet = { 0 };
	enum sql_outcome outcome = mysql_wire_exchange(link, &request, arena, &packet);
	if (outcome != SQL_OK || packet.type == MYSQL_PACKET_OK)
		return outcome;
	out->width = mysql_wire_take_length(&packet.body);
	outcome = mysql_wire_read_cells(link, FIELDS_BEFORE_NAME, 1, arena, out);
	if (outcome != SQL_OK)
		return outcome;
	if (out->count != out->width)
		return mysql_wire_give_up(link);
	return mysql_wire_read_cells(link, 0, out->width, arena, out);
}

void mysql_wire_quit(struct datastore_link *link)
{
	if (!link_is_open(link))
		return;
	struct bytes request = mysql_wire_write_command(MYSQL_PACKET_QUIT, "");
	link_send(link, request.data, request.len);
	bytes_done(&request);
	link_close(link);
}
