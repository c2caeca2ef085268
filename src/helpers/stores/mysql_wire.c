/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/stores/mysql_wire.h"

#include <string.h>

#include "base/bytes.h"
#include "helpers/stores/link.h"
#include "helpers/stores/sha1.h"
#include "model/network/mysql_protocol.h"

/* The greeting has the salt in two parts. */
#define SALT_SIZE      20
#define SALT_HEAD_SIZE 8
#define SALT_GAP_SIZE  19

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

static enum sql_outcome mysql_wire_give_up(struct store_link *link)
{
	link_close(link);
	return SQL_NO_RESPONSE;
}

static enum sql_outcome mysql_wire_judge_error(uint64_t code)
{
	switch (code) {
	case ER_CON_COUNT_ERROR: return SQL_FULL;
	case ER_UNKNOWN_COM_ERROR:
	case ER_SERVER_SHUTDOWN:
	case ER_CONNECTION_KILLED: return SQL_NOT_READY;
	case ER_OUT_OF_RESOURCES:
	case ER_CANT_CREATE_THREAD:
	case ER_TOO_MANY_USER_CONNECTIONS:
	case ER_USER_LIMIT_REACHED:
	case ER_QUERY_INTERRUPTED:
	case ER_STATEMENT_TIMEOUT: return SQL_NO_RESPONSE;
	default: return SQL_DENIED;
	}
}

static enum sql_outcome mysql_wire_read(struct store_link *link, struct arena *arena,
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
	if (out->type != MYSQL_PACKET_ERROR)
		return SQL_OK;
	sql_take(&out->body, 1);
	return mysql_wire_judge_error(mysql_wire_take_number(&out->body, 2));
}

/* Frees the request. */
static enum sql_outcome mysql_wire_exchange(struct store_link *link, struct bytes *request,
					    struct arena *arena, struct packet *response)
{
	const bool is_sent = link_send(link, request->data, request->len);
	bytes_done(request);
	return is_sent ? mysql_wire_read(link, arena, response) : SQL_NO_RESPONSE;
}

/* SHA1(password) XOR SHA1(salt, SHA1(SHA1(password))). Returns its length: 0 without a password. */
static uint8_t mysql_wire_prove(const char *password, const char *salt,
				uint8_t proof[static SHA1_SIZE])
{
	uint8_t hash[SHA1_SIZE];
	uint8_t salted[SALT_SIZE + SHA1_SIZE];
	sha1_digest(password, strlen(password), hash);
	memcpy(salted, salt, SALT_SIZE);
	sha1_digest(hash, sizeof(hash), salted + SALT_SIZE);
	sha1_digest(salted, sizeof(salted), proof);
	for (size_t i = 0; i < SHA1_SIZE; i++)
		proof[i] ^= hash[i];
	return password[0] == '\0' ? 0 : SHA1_SIZE;
}

/* This and the next function replace the packet with the server's next one. */
static enum sql_outcome mysql_wire_answer_greeting(struct store_link *link, struct packet *packet,
						   const char *user, const char *password,
						   struct arena *arena)
{
	sql_take_string(&packet->body); /* the versions */
	sql_take(&packet->body, sizeof(uint32_t)); /* the connection's ID */
	const char *parts = sql_take(&packet->body, SALT_SIZE + SALT_GAP_SIZE);
	if (packet->type != MYSQL_PACKET_GREETING || parts == NULL)
		return SQL_UNSUPPORTED;
	char salt[SALT_SIZE];
	memcpy(salt, parts, SALT_HEAD_SIZE);
	memcpy(salt + SALT_HEAD_SIZE, parts + SALT_HEAD_SIZE + SALT_GAP_SIZE,
	       SALT_SIZE - SALT_HEAD_SIZE);
	uint8_t proof[SHA1_SIZE];
	const uint8_t len = mysql_wire_prove(password, salt, proof);
	struct bytes request = { 0 };
	mysql_protocol_write_login(user, proof, len, &request);
	return mysql_wire_exchange(link, &request, arena, packet);
}

static enum sql_outcome mysql_wire_switch_plugin(struct store_link *link, struct packet *packet,
						 const char *password, struct arena *arena)
{
	sql_take(&packet->body, 1);
	const char *plugin = sql_take_string(&packet->body);
	const char *salt = sql_take(&packet->body, SALT_SIZE);
	if (strcmp(plugin, MYSQL_NATIVE_PASSWORD) != 0 || salt == NULL)
		return SQL_UNSUPPORTED;
	uint8_t proof[SHA1_SIZE];
	const uint8_t len = mysql_wire_prove(password, salt, proof);
	struct bytes request = { 0 };
	mysql_protocol_write_packet(packet->sequence + 1, proof, len, &request);
	return mysql_wire_exchange(link, &request, arena, packet);
}

enum sql_outcome mysql_wire_log_in(struct store_link *link, const char *user, const char *password,
				   struct arena *arena)
{
	struct packet packet = { 0 };
	enum sql_outcome outcome = mysql_wire_read(link, arena, &packet);
	if (outcome == SQL_OK)
		outcome = mysql_wire_answer_greeting(link, &packet, user, password, arena);
	if (outcome == SQL_OK && packet.type == MYSQL_PACKET_AUTH_SWITCH)
		outcome = mysql_wire_switch_plugin(link, &packet, password, arena);
	if (outcome == SQL_OK && packet.type != MYSQL_PACKET_OK)
		outcome = SQL_UNSUPPORTED;
	if (outcome != SQL_OK)
		link_close(link);
	return outcome;
}

/* Reads packets up to an EOF. Of each, it skips some fields and adds the next ones to the table. */
static enum sql_outcome mysql_wire_read_cells(struct store_link *link, size_t skipped, size_t added,
					      struct arena *arena, struct sql_table *table)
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

enum sql_outcome mysql_wire_query(struct store_link *link, const char *query, struct arena *arena,
				  struct sql_table *out)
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

void mysql_wire_quit(struct store_link *link)
{
	if (!link_is_open(link))
		return;
	struct bytes request = mysql_wire_write_command(MYSQL_PACKET_QUIT, "");
	link_send(link, request.data, request.len);
	bytes_done(&request);
	link_close(link);
}
