/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The start of a session in PostgreSQL's protocol, as far as a probe needs it. No password and no query is sent. Pure. */
#pragma once

#include <stddef.h>

struct bytes;

/* Appends the startup message. */
void postgresql_write_startup(const char *user, const char *database, struct bytes *out);

/* The SSLRequest message, and the byte with which a server agrees. */
#define POSTGRESQL_TLS_REQUEST "\0\0\0\x08\x04\xd2\x16\x2f"
#define POSTGRESQL_TLS_AGREED  'S'

enum postgresql_verdict {
	POSTGRESQL_UNDECIDED = 0, /* more of the response is needed */
	POSTGRESQL_ACCEPTS, /* it is ready, or asks for a password */
	POSTGRESQL_FAILS,
	POSTGRESQL_REJECTS, /* this kind of connection, as by pg_hba.conf; TLS may change that */
};

/* Judges the response so far. A failure comes with a reason: the server's error, or that it is read-only. */
enum postgresql_verdict postgresql_judge(const char *response, size_t len, char *reason,
					 size_t size);
