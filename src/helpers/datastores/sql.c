/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Result sets and error handling that the MySQL and PostgreSQL clients share. */

#include "helpers/datastores/sql.h"

#include <errno.h>
#include <string.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/text.h"

enum sql_outcome sql_judge_connect_error(int error)
{
	switch (error) {
	case ETIMEDOUT:
	case EAGAIN: return SQL_NO_RESPONSE;
	case ENOENT:
	case ECONNREFUSED: return SQL_NOT_READY;
	default: return SQL_UNSUPPORTED;
	}
}

enum datastore_access sql_to_access(enum sql_outcome outcome)
{
	switch (outcome) {
	case SQL_OK: return DATASTORE_CHECKED;
	case SQL_DENIED:
	case SQL_REFUSED:
	case SQL_NO_DATABASE: return DATASTORE_LOGIN_DENIED;
	case SQL_INTERRUPTED:
	case SQL_NO_RESPONSE: return DATASTORE_NO_RESPONSE;
	case SQL_NOT_READY: return DATASTORE_NOT_ASKED;
	case SQL_FULL: return DATASTORE_PARTLY_CHECKED;
	default: return DATASTORE_UNSUPPORTED;
	}
}

size_t sql_count_rows(const struct sql_table *table)
{
	if (table->width == 0 || table->count < table->width)
		return 0;
	return table->count / table->width - 1;
}

const char *sql_get_text(const struct sql_table *table, size_t row, const char *column)
{
	if (row >= sql_count_rows(table))
		return "";
	for (size_t i = 0; i < table->width; i++) {
		if (strcmp(table->cells[i], column) == 0)
			return table->cells[(row + 1) * table->width + i];
	}
	return "";
}

int64_t sql_get_number(const struct sql_table *table, size_t row, const char *column)
{
	int64_t number = 0;
	num_i64(sql_get_text(table, row, column), 0, INT64_MAX, &number);
	return number;
}

bool sql_cell_is(const struct sql_table *table, size_t row, const char *column, const char *value)
{
	return strcmp(sql_get_text(table, row, column), value) == 0;
}

const char *sql_take(struct sql_message *message, size_t len)
{
	if (message->is_short || len > message->len) {
		message->is_short = true;
		return NULL;
	}
	const char *taken = message->data;
	message->data += len;
	message->len -= len;
	return taken;
}

const char *sql_take_string(struct sql_message *message)
{
	return text_or(sql_take(message, strnlen(message->data, message->len) + 1), "");
}

void sql_take_cell(struct sql_message *message, size_t len, struct sql_table *table,
		   struct arena *arena)
{
	const char *text = sql_take(message, len);
	if (text == NULL)
		return;
	table->cells =
		arena_grow(arena, table->cells, table->count, &table->cap, sizeof(*table->cells));
	table->cells[table->count++] = arena_strndup(arena, text, len);
}
