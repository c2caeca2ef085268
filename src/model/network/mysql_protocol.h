/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The packets of MySQL and MariaDB, for the probe and the node reader. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct bytes;

/* A packet is its length in three little-endian bytes, a sequence number, and its body. */
#define MYSQL_HEADER_SIZE 4

/* The part of a login packet before the user's name. */
#define MYSQL_LOGIN_HEAD_SIZE 32

/* Finishes a handshake without risk to a real account. */
#define MYSQL_PROBE_USER "holter_probe"

/* The first byte of a body. */
enum {
	MYSQL_PACKET_OK = 0x00,
	MYSQL_PACKET_QUIT = 0x01,
	MYSQL_PACKET_QUERY = 0x03,
	MYSQL_PACKET_GREETING = 0x0a,
	MYSQL_PACKET_AUTH_SWITCH = 0xfe,
	MYSQL_PACKET_EOF = 0xfe,
	MYSQL_PACKET_ERROR = 0xff,
};

enum {
	ER_CON_COUNT_ERROR = 1040,
	ER_OUT_OF_RESOURCES = 1041,
	ER_HANDSHAKE_ERROR = 1043,
	ER_ACCESS_DENIED_ERROR = 1045,
	ER_UNKNOWN_COM_ERROR = 1047, /* also: Galera is not ready */
	ER_SERVER_SHUTDOWN = 1053,
	ER_HOST_IS_BLOCKED = 1129,
	ER_CANT_CREATE_THREAD = 1135,
	ER_TOO_MANY_USER_CONNECTIONS = 1203,
	ER_USER_LIMIT_REACHED = 1226,
	ER_NOT_SUPPORTED_AUTH_MODE = 1251,
	ER_QUERY_INTERRUPTED = 1317,
	ER_ACCESS_DENIED_NO_PASSWORD_ERROR = 1698,
	ER_CONNECTION_KILLED = 1927,
	ER_STATEMENT_TIMEOUT = 1969,
	ER_SECURE_TRANSPORT_REQUIRED = 3159,
	ER_ACCOUNT_BLOCKED_BY_PASSWORD_LOCK = 3955,
};

/* Appends a packet of less than 16 MiB. */
void mysql_protocol_write_packet(int sequence, const void *body, size_t len, struct bytes *out);

/* Appends the reply to a greeting, without a password. */
void mysql_protocol_write_login(const char *user, struct bytes *out);

/* Likewise, to a switch of the plug-in. False if that is unknown. */
bool mysql_protocol_write_no_password(const char *plugin, int sequence, struct bytes *out);
