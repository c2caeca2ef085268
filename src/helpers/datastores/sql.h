/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the wire protocols of MySQL and PostgreSQL have in common. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/datastores/datastore.h"

struct arena;

/* Of a login or a query. An error's text can quote data, so it is never read. */
enum sql_outcome {
	SQL_OK,
	SQL_NO_RESPONSE, /* or a malformed one */
	SQL_NOT_READY, /* the server is starting or stopping */
	SQL_FULL, /* too many connections */
	SQL_DENIED, /* a failed login that can count toward a lockout */
	SQL_INTERRUPTED, /* a login that ended without a verdict */
	SQL_REFUSED, /* any other error, which may pass */
	SQL_NO_DATABASE, /* it does not exist, or allows no connections */
	SQL_NEEDS_PASSWORD, /* and the server has counted no failure */
	SQL_ENCRYPTED, /* the client has begun TLS, so only it can report the outcome */
	SQL_UNSUPPORTED, /* we lack the means to attempt a login */
};

/* The outcome for the errno of link_open_unix(). */
enum sql_outcome sql_judge_connect_error(int error);

/* The access of a poll that ends with this outcome. */
enum datastore_access sql_to_access(enum sql_outcome outcome);

/* The result of a query. Zero-initialize it. */
struct sql_table {
	size_t width;
	const char **cells; /* the column names, and then each row; SQL's NULL is "" */
	size_t count;
	size_t cap;
};

size_t sql_count_rows(const struct sql_table *table);

/* "", 0 and false if there is no such cell. */
const char *sql_get_text(const struct sql_table *table, size_t row, const char *column);
int64_t sql_get_number(const struct sql_table *table, size_t row, const char *column);
bool sql_cell_is(const struct sql_table *table, size_t row, const char *column, const char *value);

/* The unread part of a message. Reading past its end sets `is_short`, and yields NULL or "". */
struct sql_message {
	const char *data;
	size_t len;
	bool is_short;
};

const char *sql_take(struct sql_message *message, size_t len);
const char *sql_take_string(struct sql_message *message);

/* Moves `len` bytes into the table's next cell. */
void sql_take_cell(struct sql_message *message, size_t len, struct sql_table *table,
		   struct arena *arena);
