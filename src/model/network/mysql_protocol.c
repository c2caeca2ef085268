/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds the MySQL packets that the probe and the node reader both send. */

#include "model/network/mysql_protocol.h"

#include <string.h>

#include "base/bytes.h"
#include "base/text.h"

#define MYSQL_NATIVE_PASSWORD "mysql_native_password"

#define ED25519_SIGNATURE_SIZE 64

void mysql_protocol_write_packet(int sequence, const void *body, size_t len, struct bytes *out)
{
	const char header[MYSQL_HEADER_SIZE] = { (char)len, (char)(len >> 8), (char)(len >> 16),
						 (char)sequence };
	bytes_append(out, header, sizeof(header));
	bytes_append(out, body, len);
}

/* The server treats an unknown user like one of its real accounts, which can have any plug-in.
 * Without CLIENT_PLUGIN_AUTH, that would be a handshake error. */
void mysql_protocol_write_login(const char *user, struct bytes *out)
{
	static const char head[MYSQL_LOGIN_HEAD_SIZE] =
		"\x01\x82\x08\0" /* LONG_PASSWORD, PROTOCOL_41, SECURE_CONNECTION, PLUGIN_AUTH */
		"\0\0\0\x01" /* the largest packet */
		"\x21"; /* utf8; the rest is reserved */
	struct bytes body = { 0 };
	bytes_append(&body, head, sizeof(head));
	bytes_append(&body, user, strlen(user) + 1);
	bytes_append(&body, "", 1); /* the length of the proof */
	bytes_append(&body, MYSQL_NATIVE_PASSWORD, sizeof(MYSQL_NATIVE_PASSWORD));
	mysql_protocol_write_packet(1, body.data, body.len, out);
	bytes_done(&body);
}

bool mysql_protocol_write_no_password(const char *plugin, int sequence, struct bytes *out)
{
	static const char signature[ED25519_SIGNATURE_SIZE] = { 0 };
	if (strcmp(plugin, "client_ed25519") == 0)
		mysql_protocol_write_packet(sequence, signature, sizeof(signature), out);
	else if (text_is_choice(MYSQL_NATIVE_PASSWORD "|caching_sha2_password|sha256_password",
				plugin))
		mysql_protocol_write_packet(sequence, "", 0, out);
	else
		return false;
	return true;
}
