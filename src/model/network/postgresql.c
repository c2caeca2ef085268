/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The PostgreSQL startup exchange of a health probe. */

#include "model/network/postgresql.h"

#include <arpa/inet.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"

#define PROTOCOL_3_0 0x30000

/* A message is its type, its length with these four bytes, and its body. */
#define LENGTH_SIZE sizeof(uint32_t)
#define HEADER_SIZE (1 + LENGTH_SIZE)
#define BODY_MOST   8192

void postgresql_write_startup(const char *user, const char *database, struct bytes *out)
{
	const char *const words[] = { "user",   user, "database", database, "application_name",
				      "holter", "" };
	size_t len = 2 * sizeof(uint32_t);
	for (size_t i = 0; i < ARRAY_SIZE(words); i++)
		len += strlen(words[i]) + 1;
	const uint32_t head[] = { htonl((uint32_t)len), htonl(PROTOCOL_3_0) };
	bytes_append(out, (const char *)head, sizeof(head));
	for (size_t i = 0; i < ARRAY_SIZE(words); i++)
		bytes_append(out, words[i], strlen(words[i]) + 1);
}

static uint32_t postgresql_read_number(const char *at)
{
	uint32_t number;
	memcpy(&number, at, sizeof(number));
	return ntohl(number);
}

/* The body of an ErrorResponse is fields, each a letter and a string. */
static enum postgresql_verdict postgresql_read_error(const char *body, size_t len, char *reason,
						     size_t size)
{
	snprintf(reason, size, "error without a message");
	for (size_t at = 0; at < len; at += strnlen(body + at, len - at) + 1) {
		if (body[at] == 'M')
			snprintf(reason, size, "%.*s", (int)strnlen(body + at + 1, len - at - 1),
				 body + at + 1);
	}
	/* PgBouncer has one code for all errors. */
	static const char unauthorized[] = "C28000";
	if (memmem(body, len, unauthorized, sizeof(unauthorized)) != NULL ||
	    strcmp(reason, "SSL required") == 0)
		return POSTGRESQL_REJECTS;
	return POSTGRESQL_FAILS;
}

/* The body of a ParameterStatus is a name and a value. A server reports this one from version 14 on. */
static bool postgresql_is_read_only(const char *body, size_t len)
{
	static const char setting[] = "default_transaction_read_only\0on";
	return len == sizeof(setting) && memcmp(body, setting, len) == 0;
}

static enum postgresql_verdict postgresql_judge_message(char type, const char *body, size_t len,
							char *reason, size_t size)
{
	if (type == 'E')
		return postgresql_read_error(body, len, reason, size);
	if (type == 'S' && postgresql_is_read_only(body, len)) {
		snprintf(reason, size, "default_transaction_read_only is on");
		return POSTGRESQL_FAILS;
	}
	/* Authentication request 0 says that none is needed. */
	const bool wants_password =
		type == 'R' && len >= LENGTH_SIZE && postgresql_read_number(body) != 0;
	return wants_password || type == 'Z' ? POSTGRESQL_ACCEPTS : POSTGRESQL_UNDECIDED;
}

enum postgresql_verdict postgresql_judge(const char *response, size_t len, char *reason,
					 size_t size)
{
	enum postgresql_verdict verdict = POSTGRESQL_UNDECIDED;
	for (size_t at = 0; verdict == POSTGRESQL_UNDECIDED && len - at >= HEADER_SIZE;) {
		const size_t length = postgresql_read_number(response + at + 1);
		if (length < LENGTH_SIZE || length > BODY_MOST) {
			snprintf(reason, size, "the response is not PostgreSQL's");
			return POSTGRESQL_FAILS;
		}
		if (len - at - 1 < length)
			break;
		verdict = postgresql_judge_message(response[at], response + at + HEADER_SIZE,
						   length - LENGTH_SIZE, reason, size);
		at += 1 + length;
	}
	return verdict;
}
