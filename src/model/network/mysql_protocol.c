/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/network/mysql_protocol.h"

#include <string.h>

#include "base/bytes.h"

void mysql_protocol_write_packet(int sequence, const void *body, size_t len, struct bytes *out)
{
	const char header[MYSQL_HEADER_SIZE] = { (char)len, (char)(len >> 8), (char)(len >> 16),
						 (char)sequence };
	bytes_append(out, header, sizeof(header));
	bytes_append(out, body, len);
}

/* The server treats an unknown user like one of its real accounts, which can have any plug-in.
 * Without CLIENT_PLUGIN_AUTH, that would be a handshake error. */
void mysql_protocol_write_login(const char *user, const void *proof, uint8_t len, struct bytes *out)
{
	static const char head[32] =
		"\x01\x82\x08\0" /* LONG_PASSWORD, PROTOCOL_41, SECURE_CONNECTION, PLUGIN_AUTH */
		"\0\0\0\x01" /* the largest packet */
		"\x21"; /* utf8; the rest is reserved */
	struct bytes body = { 0 };
	bytes_append(&body, head, sizeof(head));
	bytes_append(&body, user, strlen(user) + 1);
	bytes_append(&body, &len, sizeof(len));
	bytes_append(&body, proof, len);
	bytes_append(&body, MYSQL_NATIVE_PASSWORD, sizeof(MYSQL_NATIVE_PASSWORD));
	mysql_protocol_write_packet(1, body.data, body.len, out);
	bytes_done(&body);
}
