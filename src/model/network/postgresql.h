/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The start of a session in PostgreSQL's protocol, as far as a probe needs it. No password and no query is sent. Pure. */
#pragma once

#include <stddef.h>

struct bytes;

/* Appends the startup message. */
void postgresql_write_startup(const char *user, const char *database, struct bytes *out);

enum postgresql_verdict {
	POSTGRESQL_UNDECIDED = 0, /* more of the response is needed */
	POSTGRESQL_ACCEPTS, /* it is ready, or asks for a password */
	POSTGRESQL_FAILS,
};

/* Judges the response so far. POSTGRESQL_FAILS comes with a reason: the server's error, or that it is read-only. */
enum postgresql_verdict postgresql_judge(const char *response, size_t len, char *reason,
					 size_t size);
