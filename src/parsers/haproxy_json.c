/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Converts HAProxy's JSON statistics to the plain format that the other parsers read. */

#include "parsers/haproxy_json.h"

#include <string.h>

#include <jansson.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/csv.h"
#include "base/map.h"
#include "base/text.h"
#include "base/vec.h"
#include "parsers/haproxy_table.h"

#define BLANKS " \t\r\n"

struct json_cell {
	size_t column;
	const char *text;
};

/* One response. A row omits its empty fields, so the columns are known only at the end. */
struct json_table {
	struct arena *arena;
	struct map columns; /* by name */
	struct bytes header;
	struct vec cells; /* struct json_cell; column 0, pxname, begins a row */
};

bool haproxy_json_detect(const char *text, size_t len)
{
	static const char *const keys[] = { "\"objType\":", "\"processNum\":", "\"field\":", NULL };
	for (size_t i = 0; keys[i] != NULL; i++) {
		if (memmem(text, len, keys[i], strlen(keys[i])) != NULL)
			return true;
	}
	return false;
}

static const char *haproxy_json_skip(const char *at, const char *end, const char *set)
{
	return slice_trim_left(slice_between(at, end), set).s;
}

static bool haproxy_json_add_field(struct json_table *table, const json_t *field, struct bytes *out,
				   struct error *err)
{
	const char *name =
		json_string_value(json_object_get(json_object_get(field, "field"), "name"));
	const json_t *value = json_object_get(json_object_get(field, "value"), "value");
	if (name == NULL)
		return error_set(err, "a field has no name");
	const char *text = arena_strdup(table->arena, text_or(json_string_value(value), ""));
	if (json_is_integer(value))
		text = arena_printf(table->arena, "%" JSON_INTEGER_FORMAT,
				    json_integer_value(value));
	if (json_object_get(field, "objType") == NULL) {
		bytes_printf(out, "%s: ", name);
		csv_append_cell(out, slice_of(text));
		bytes_append_string(out, "\n");
		return true;
	}
	size_t column = map_get(&table->columns, name);
	if (column == MAP_NONE) {
		column = table->columns.used;
		if (column == HAPROXY_CELLS_MAX - 1 || (column == 0 && strcmp(name, "pxname") != 0))
			return error_set(err, "these are not the fields of \"show stat json\"");
		map_add(&table->columns, arena_strdup(table->arena, name), column);
		csv_append_cell(&table->header, slice_of(name));
		bytes_append_string(&table->header, ",");
	}
	VEC_ADD(&table->cells, struct json_cell, column, text);
	return true;
}

static void haproxy_json_write(const struct json_table *table, struct bytes *out)
{
	const struct json_cell *cells = table->cells.items;
	const size_t count = table->columns.used;
	const char **row = arena_array(table->arena, count, sizeof(*row));
	if (count > 0)
		bytes_printf(out, "# %s\n", table->header.data);
	for (size_t i = 0; i < table->cells.count; i++) {
		row[cells[i].column] = cells[i].text;
		if (i + 1 < table->cells.count && cells[i + 1].column != 0)
			continue;
		for (size_t column = 0; column < count; column++) {
			const char *text = text_or(row[column], "");
			csv_append_cell(out, slice_of(text));
			bytes_append_string(out, ",");
			row[column] = NULL;
		}
		bytes_append_string(out, "\n");
	}
}

/* Parses the fields one by one: as a tree, a large response would take gigabytes. */
static bool haproxy_json_read(struct json_table *table, const char **at, const char *end,
			      struct bytes *out, struct error *err)
{
	size_t depth = 0;
	do {
		*at = haproxy_json_skip(*at, end, BLANKS ",");
		if (*at == end)
			return error_set(err, "it is truncated");
		if (**at == '[' || **at == ']') {
			depth = *(*at)++ == '[' ? depth + 1 : depth - 1;
			continue;
		}
		json_error_t why;
		json_t *field = json_loadb(*at, (size_t)(end - *at), JSON_DISABLE_EOF_CHECK, &why);
		if (field == NULL)
			return error_set(err, "it is truncated or damaged");
		const bool ok = haproxy_json_add_field(table, field, out, err);
		json_decref(field);
		if (!ok)
			return false;
		*at += why.position;
	} while (depth > 0);
	haproxy_json_write(table, out);
	return true;
}

static bool haproxy_json_convert_one(const char **at, const char *end, struct bytes *out,
				     struct error *err)
{
	struct json_table table = { .arena = arena_new() };
	const bool ok = haproxy_json_read(&table, at, end, out, err);
	map_done(&table.columns);
	bytes_done(&table.header);
	vec_done(&table.cells);
	arena_free(table.arena);
	return ok;
}

/* Whether "[{" or "[[{" is at `at`. */
static bool haproxy_json_begins(const char *at, const char *end)
{
	for (int depth = 0; depth < 2 && at < end && *at == '['; depth++) {
		at = haproxy_json_skip(at + 1, end, BLANKS);
		if (at < end && *at == '{')
			return true;
	}
	return false;
}

bool haproxy_json_convert(const char *text, size_t len, struct bytes *out, struct error *err)
{
	for (const char *at = text, *end = text + len; at < end;) {
		at = haproxy_json_skip(at, end, " \t");
		if (haproxy_json_begins(at, end)) {
			if (!haproxy_json_convert_one(&at, end, out, err))
				return error_prefix(err, "JSON at byte %zu", (size_t)(at - text));
			continue;
		}
		const char *newline = memchr(at, '\n', (size_t)(end - at));
		const char *next = newline == NULL ? end : newline + 1;
		if (haproxy_json_detect(at, (size_t)(next - at)))
			return error_set(err, "the beginning of the JSON is missing");
		bytes_append(out, at, (size_t)(next - at));
		at = next;
	}
	return true;
}
