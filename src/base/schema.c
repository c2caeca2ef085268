/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Table-driven serialization of structs to and from tab-separated lines. */

#include "base/schema.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/error.h"
#include "base/fields.h"
#include "base/lines.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"

/* Members are copied through this, since only their size is known. */
union schema_value {
	const char *text;
	int8_t i8;
	uint16_t u16;
	int32_t i32;
	int64_t i64;
};

static union schema_value schema_load(const struct schema_field *field, const char *owner)
{
	union schema_value value = { .i64 = 0 };
	memcpy(&value, owner + field->offset, field->size);
	return value;
}

static int64_t schema_load_integer(const struct schema_field *field, const char *owner)
{
	const union schema_value value = schema_load(field, owner);
	switch (field->size) {
	case sizeof(int8_t): return value.i8;
	case sizeof(uint16_t): return value.u16;
	case sizeof(int32_t): return value.i32;
	default: return value.i64;
	}
}

static void schema_store_integer(const struct schema_field *field, int64_t number, char *owner)
{
	union schema_value value;
	switch (field->size) {
	case sizeof(int8_t): value.i8 = (int8_t)number; break;
	case sizeof(uint16_t): value.u16 = (uint16_t)number; break;
	case sizeof(int32_t): value.i32 = (int32_t)number; break;
	default: value.i64 = number; break;
	}
	memcpy(owner + field->offset, &value, field->size);
}

/* NULL unless the field is an enum that grows. */
static const struct schema_vocabulary *schema_find_vocabulary(const struct schema *schema,
							      const struct schema_field *field)
{
	const struct schema_vocabulary *vocabulary = schema->vocabularies;
	if (field->type != SCHEMA_ENUM || vocabulary == NULL)
		return NULL;
	while (vocabulary->words != NULL && vocabulary->words != field->words)
		vocabulary++;
	return vocabulary->words == NULL ? NULL : vocabulary;
}

/* Writing. */

static bool schema_has_value(const struct schema_field *field, const char *owner)
{
	if (field->type == SCHEMA_STRING)
		return schema_load(field, owner).text != NULL;
	const int64_t number = schema_load_integer(field, owner);
	return number >= field->min && number != field->none;
}

static void schema_write_field(const struct schema *schema, const struct schema_field *field,
			       const char *owner, struct bytes *out)
{
	if (field->type == SCHEMA_STRING) {
		struct bytes copy = { 0 };
		const char *text = text_or(schema_load(field, owner).text, "");
		fields_append(out, schema->mask == NULL ? text : schema->mask(text, &copy));
		bytes_done(&copy);
		return;
	}
	const int64_t number = schema_load_integer(field, owner);
	if (field->type == SCHEMA_INTEGER) {
		bytes_printf(out, "%" PRId64, number);
		return;
	}
	const char *word = number >= 0 && number <= field->max ? field->words[number] : NULL;
	fields_append(out, text_or(word, "?")); /* no enum has that word */
}

static void schema_write_lines(const struct schema *schema, const struct schema_line *lines,
			       const char *owner, struct bytes *out);

static void schema_write_item(const struct schema *schema, const struct schema_line *line,
			      const void *item, struct bytes *out)
{
	bytes_append_string(out, line->key);
	for (const struct schema_field *f = line->fields; f->type != SCHEMA_NO_FIELD; f++) {
		bytes_append_string(out, "\t");
		schema_write_field(schema, f, item, out);
	}
	bytes_append_string(out, "\n");
	if (line->lines != NULL)
		schema_write_lines(schema, line->lines, item, out);
}

static void schema_write_list(const struct schema *schema, const struct schema_line *list,
			      const char *owner, struct bytes *out)
{
	const char *items;
	size_t count;
	memcpy(&items, owner + list->offset, sizeof(items));
	memcpy(&count, owner + list->count_offset, sizeof(count));
	for (size_t i = 0; i < count; i++)
		schema_write_item(schema, list, items + i * list->item_size, out);
}

static void schema_write_lines(const struct schema *schema, const struct schema_line *lines,
			       const char *owner, struct bytes *out)
{
	for (const struct schema_line *line = lines; line->key != NULL; line++) {
		if (schema->is_brief && !line->is_essential)
			continue;
		switch (line->shape) {
		case SCHEMA_SINGLE:
			if (line->is_mandatory || schema_has_value(line->fields, owner))
				schema_write_item(schema, line, owner, out);
			break;
		case SCHEMA_MARK:
			if (*(const bool *)(owner + line->offset))
				FIELDS_PUT(out, NULL, line->key);
			break;
		case SCHEMA_ARRAY:
		case SCHEMA_VECTOR: schema_write_list(schema, line, owner, out); break;
		case SCHEMA_CUSTOM: line->write(owner, out); break;
		}
	}
}

void schema_write(const struct schema *schema, const void *owner, struct bytes *out)
{
	schema_write_lines(schema, schema->lines, owner, out);
	if (schema->end != NULL)
		FIELDS_PUT(out, NULL, schema->end);
}

/* Reading. */

/* A struct whose lines are being read: the document, or the last item of a list. */
struct schema_scope {
	struct schema_scope *outer;
	const struct schema_line *lines;
	char *owner; /* NULL: the item was dropped, and so are its lines */
	struct vec lists[]; /* one for each of `lines` */
};

struct schema_reader {
	const struct schema *schema;
	struct arena *arena;
	struct schema_scope *scope; /* the innermost */
	struct fields line;
};

static void schema_open_scope(struct schema_reader *r, const struct schema_line *lines, char *owner)
{
	size_t count = 0;
	while (lines[count].key != NULL)
		count++;
	struct schema_scope *scope = xcalloc(1, sizeof(*scope) + count * sizeof(struct vec));
	scope->outer = r->scope;
	scope->lines = lines;
	scope->owner = owner;
	r->scope = scope;
}

static void schema_store_list(const struct schema_line *line, struct vec *list, struct arena *arena,
			      char *owner)
{
	if (line->shape == SCHEMA_VECTOR) {
		memcpy(owner + line->offset, list, sizeof(*list));
		return;
	}
	memcpy(owner + line->count_offset, &list->count, sizeof(list->count));
	const void *items = vec_give(list, line->item_size, arena);
	memcpy(owner + line->offset, &items, sizeof(items));
}

/* Closes the scopes inside `outer`; NULL closes all. */
static void schema_close_scopes(struct schema_reader *r, const struct schema_scope *outer)
{
	while (r->scope != NULL && r->scope != outer) {
		struct schema_scope *scope = r->scope;
		for (size_t i = 0; scope->owner != NULL && scope->lines[i].key != NULL; i++) {
			if (scope->lists[i].items != NULL)
				schema_store_list(&scope->lines[i], &scope->lists[i], r->arena,
						  scope->owner);
		}
		r->scope = scope->outer;
		free(scope);
	}
}

static bool schema_parse_integer(const struct schema_field *field, const char *text, int64_t *out)
{
	if (field->type == SCHEMA_INTEGER)
		return num_i64(text, field->min, field->max, out);
	for (int64_t i = 0; i <= field->max; i++) {
		if (same_text(field->words[i], text)) {
			*out = i;
			return true;
		}
	}
	return false;
}

/* The true word of the field at a position from 1 to 9. Releases 1.0.0 and 1.1.0 stored a new word as
 * its stand-in, and again in an extra field "POSITION=WORD". */
static const char *schema_find_word(const struct schema_reader *r, const struct schema_line *line,
				    int position)
{
	size_t count = 0;
	while (line->fields[count].type != SCHEMA_NO_FIELD)
		count++;
	for (size_t i = count + 1; i < r->line.count; i++) {
		const char *extra = r->line.items[i];
		if (extra[0] == '0' + position && extra[1] == '=')
			return extra + 2;
	}
	return r->line.items[position];
}

/* Parses a number or a word. False if it is invalid. */
static bool schema_read_integer(const struct schema_reader *r, const struct schema_line *line,
				const struct schema_field *field, char *owner, int64_t *out)
{
	const int position = (int)(field - line->fields) + 1;
	const struct schema_vocabulary *vocabulary = schema_find_vocabulary(r->schema, field);
	if (vocabulary == NULL)
		return schema_parse_integer(field, r->line.items[position], out);
	const char *word = schema_find_word(r, line, position);
	if (schema_parse_integer(field, word, out))
		return true;
	if (*word == '\0' || word[strspn(word, "abcdefghijklmnopqrstuvwxyz0123456789- ")] != '\0')
		return false;
	if (line->spelling != 0) {
		word = arena_strdup(r->arena, word);
		memcpy(owner + line->spelling, &word, sizeof(word));
	}
	*out = vocabulary->stand_in;
	return true;
}

/* False if a value is invalid, and the line cannot do without it. */
static bool schema_read_fields(const struct schema_reader *r, const struct schema_line *line,
			       char *owner)
{
	const struct schema_field *fields = line->fields;
	for (const struct schema_field *field = fields; field->type != SCHEMA_NO_FIELD; field++) {
		const char *text = r->line.items[1 + (field - fields)];
		if (field->type == SCHEMA_STRING) {
			const char *copy = NULL;
			if (*text != '\0' || field->is_required)
				copy = arena_strdup(r->arena, text);
			memcpy(owner + field->offset, &copy, sizeof(copy));
			continue;
		}
		int64_t number = field->none;
		if (!schema_read_integer(r, line, field, owner, &number) &&
		    (field->is_required || r->schema->is_strict))
			return false;
		schema_store_integer(field, number, owner);
	}
	return true;
}

/* Returns the new item, or NULL if it is dropped. */
static char *schema_add_item(const struct schema_reader *r, const struct schema_line *line,
			     struct vec *list)
{
	if (r->schema->list_max > 0 && list->count == r->schema->list_max && !line->is_unlimited)
		return NULL;
	char *item = vec_add(list, line->item_size);
	if (line->blank != NULL)
		memcpy(item, line->blank, line->item_size);
	if (schema_read_fields(r, line, item))
		return item;
	list->count--;
	return NULL;
}

static bool schema_read_item(struct schema_reader *r, struct schema_scope *scope,
			     const struct schema_line *line)
{
	/* Before the list grows, and moves the item that is open. */
	if (line->lines != NULL)
		schema_close_scopes(r, scope);
	char *item = schema_add_item(r, line, &scope->lists[line - scope->lines]);
	if (line->lines != NULL)
		schema_open_scope(r, line->lines, item);
	return item != NULL;
}

static bool schema_read_known(struct schema_reader *r, struct schema_scope *scope,
			      const struct schema_line *line)
{
	const bool has_fields = line->shape != SCHEMA_MARK && line->shape != SCHEMA_CUSTOM;
	for (size_t i = 0; has_fields && line->fields[i].type != SCHEMA_NO_FIELD; i++) {
		if (i + 1 == r->line.count)
			return false;
	}
	if (scope->owner == NULL)
		return true;
	bool is_valid = true;
	switch (line->shape) {
	case SCHEMA_SINGLE: is_valid = schema_read_fields(r, line, scope->owner); break;
	case SCHEMA_MARK: *(bool *)(scope->owner + line->offset) = true; break;
	case SCHEMA_ARRAY:
	case SCHEMA_VECTOR: is_valid = schema_read_item(r, scope, line); break;
	case SCHEMA_CUSTOM: return line->read(scope->owner, &r->line);
	}
	return is_valid || !r->schema->is_strict;
}

/* False if the line is damaged. */
static bool schema_read_line(struct schema_reader *r)
{
	for (struct schema_scope *scope = r->scope; scope != NULL; scope = scope->outer) {
		const bool is_open = scope == r->scope || !r->schema->is_strict;
		for (const struct schema_line *line = scope->lines; line->key != NULL; line++) {
			if ((is_open || line->lines != NULL) &&
			    strcmp(line->key, r->line.items[0]) == 0)
				return schema_read_known(r, scope, line);
		}
	}
	return true;
}

static bool schema_read_text(struct schema_reader *r, const char *text, size_t len,
			     struct error *err)
{
	const struct schema *schema = r->schema;
	struct slice rest = { text, len };
	size_t number = 1;
	for (struct slice line; lines_next(&rest, &line); number++) {
		if (!lines_is_complete(line, rest))
			return error_set(err, "the %s was truncated", schema->title);
		if (!fields_read(&r->line, line.s, line.len) || !schema_read_line(r))
			return error_set(err, "line %zu of the %s is damaged", number,
					 schema->title);
		if (same_text(r->line.items[0], schema->end))
			return true;
	}
	return schema->end == NULL || error_set(err, "the %s was truncated", schema->title);
}

bool schema_read(const struct schema *schema, const char *text, size_t len, struct arena *arena,
		 void *owner, struct error *err)
{
	struct schema_reader reader = { .schema = schema, .arena = arena };
	schema_open_scope(&reader, schema->lines, owner);
	const bool ok = schema_read_text(&reader, text, len, err);
	schema_close_scopes(&reader, NULL);
	fields_done(&reader.line);
	return ok;
}
