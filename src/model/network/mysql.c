/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The MySQL handshake of a health probe. */

#include "model/network/mysql.h"

#include <stdint.h>
#include <string.h>

#include "base/bytes.h"

#define BODY_MAX 1024

void mysql_write_login(struct bytes *out)
{
	mysql_protocol_write_login(MYSQL_PROBE_USER, out);
}

static enum mysql_verdict mysql_judge_error(int code)
{
	switch (code) {
	case ER_CON_COUNT_ERROR: return MYSQL_IS_FULL;
	case ER_HOST_IS_BLOCKED: return MYSQL_BLOCKS;
	case ER_HANDSHAKE_ERROR:
	case ER_NOT_SUPPORTED_AUTH_MODE:
	case ER_SECURE_TRANSPORT_REQUIRED: return MYSQL_UNFINISHED;
	default: return MYSQL_RESPONDS;
	}
}

/* `len` is that of the body, at least 1. */
static enum mysql_verdict mysql_read_packet(struct mysql_handshake *handshake,
					    const uint8_t *packet, size_t len, struct bytes *reply)
{
	const uint8_t *body = packet + MYSQL_HEADER_SIZE;
	const uint8_t sequence = packet[3];
	if (body[0] == MYSQL_PACKET_ERROR && len >= 3)
		return mysql_judge_error(body[1] | body[2] << 8);
	if (!handshake->is_greeted) {
		if (body[0] != MYSQL_PACKET_GREETING || sequence != 0)
			return MYSQL_OTHER_PROTOCOL;
		handshake->is_greeted = true;
		mysql_write_login(reply);
		return MYSQL_UNDECIDED;
	}
	if (body[0] == MYSQL_PACKET_AUTH_SWITCH && memchr(body, '\0', len) != NULL &&
	    mysql_protocol_write_no_password((const char *)body + 1, sequence + 1, reply))
		return MYSQL_UNDECIDED;
	if (body[0] != MYSQL_PACKET_OK)
		return MYSQL_UNFINISHED;
	mysql_protocol_write_packet(0, &(char){ MYSQL_PACKET_QUIT }, 1, reply);
	return MYSQL_RESPONDS;
}

enum mysql_verdict mysql_advance(struct mysql_handshake *handshake, const char *response,
				 size_t len, struct bytes *reply)
{
	enum mysql_verdict verdict = MYSQL_UNDECIDED;
	while (verdict == MYSQL_UNDECIDED && len - handshake->consumed >= MYSQL_HEADER_SIZE) {
		const uint8_t *packet = (const uint8_t *)response + handshake->consumed;
		const size_t body_len = (size_t)(packet[0] | packet[1] << 8 | packet[2] << 16);
		if (body_len == 0 || body_len > BODY_MAX)
			return handshake->is_greeted ? MYSQL_UNFINISHED : MYSQL_OTHER_PROTOCOL;
		if (len - handshake->consumed < MYSQL_HEADER_SIZE + body_len)
			break;
		handshake->consumed += MYSQL_HEADER_SIZE + body_len;
		verdict = mysql_read_packet(handshake, packet, body_len, reply);
	}
	return verdict;
}
