/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes a struct as lines of fields (base/fields.h) and reads it back, from one table:
 *
 *	#define SCHEMA_OWNER struct zoo
 *	static const struct schema_line zoo_lines[] = {
 *		{ SCHEMA_LINE("zoo", NAME(city), NUMBER(founded)) },
 *		{ SCHEMA_FLAG("closed", is_closed) },
 *		{ SCHEMA_LIST("cage", cages, cage_count, WORD(kind, kinds)), .lines = cage_lines },
 *		{ .key = NULL },
 *	};
 *	#undef SCHEMA_OWNER
 *
 * A reader skips unknown keys and extra fields, and rejects a line that lacks fields. So a released
 * format grows by new lines. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/attr.h"
#include "base/clock.h"

struct arena;
struct bytes;
struct error;
struct fields;

enum schema_type { SCHEMA_NO_FIELD = 0, SCHEMA_STRING, SCHEMA_INTEGER, SCHEMA_ENUM };

struct schema_field {
	size_t offset;
	size_t size;
	const char *const *words; /* of an enum, from 0 to `max` */
	int64_t min;
	int64_t max;
	int64_t none; /* replaces an invalid value */
	enum schema_type type;
	bool is_required; /* a string is never read as NULL; an invalid number drops its line */
};

enum schema_shape {
	SCHEMA_SINGLE = 0, /* the fields are the owner's; omitted if the first one has no value */
	SCHEMA_MARK, /* only the key, if the bool at `offset` is true */
	SCHEMA_ARRAY, /* one line per item; read into the arena */
	SCHEMA_VECTOR, /* the same for a struct vec, which the caller frees, also after an error */
	SCHEMA_CUSTOM,
};

struct schema_line {
	const char *key; /* NULL ends a table */
	const struct schema_field *fields;
	size_t offset;
	size_t count_offset;
	size_t item_size;
	size_t spelling; /* offset of a string that gets an unknown word of this line; 0: none */
	const struct schema_line
		*lines; /* of each item; they follow it, up to the next such item */
	const void *blank; /* an item before it is read; NULL: zeros */
	void (*write)(const void *owner, struct bytes *out);
	bool (*read)(void *owner, const struct fields *line); /* false: it is damaged */
	enum schema_shape shape;
	bool is_mandatory; /* written even without a value */
	bool is_unlimited; /* exempt from schema.list_max */
	bool is_essential; /* see schema.is_brief */
};

/* An enum that grows. A reader that does not know a word takes the stand-in. */
struct schema_vocabulary {
	const char *const *words; /* as given to WORD(); NULL ends a table */
	int stand_in;
};

struct schema {
	const char *title; /* for errors: "network report" */
	const struct schema_line *lines;
	const struct schema_vocabulary *vocabularies; /* or NULL */
	const char *end; /* the key of the last line, or NULL */
	size_t list_max; /* a reader drops further items; 0: no limit */
	const char *(*mask)(const char *text, struct bytes *copy); /* filters written strings */
	bool is_brief; /* only essential lines are written */
	/* An invalid value is an error, and an item's lines are never taken for its owner's. */
	bool is_strict;
};

/* Appends the lines of `owner`. The caller writes and checks the line that names the format. */
void schema_write(const struct schema *schema, const void *owner, struct bytes *out);

/* Sets the members that have lines in the text. False with `err` if it is damaged or truncated. */
bool schema_read(const struct schema *schema, const char *text, size_t len, struct arena *arena,
		 void *owner, struct error *err);

/* Lines. */

#define SCHEMA_LINE(key_, ...) .key = (key_), SCHEMA_FIELDS(SCHEMA_OWNER, __VA_ARGS__)
#define SCHEMA_FLAG(key_, member) \
	.key = (key_), .shape = SCHEMA_MARK, .offset = offsetof(SCHEMA_OWNER, member)
#define SCHEMA_LIST(key_, items, count, ...) \
	SCHEMA_ITEMS(key_, SCHEMA_ARRAY, items, count, SCHEMA_ITEM(items)), \
		SCHEMA_FIELDS(SCHEMA_ITEM(items), __VA_ARGS__)

/* NOLINTBEGIN(bugprone-macro-parentheses): the arguments are types and member designators */
#define SCHEMA_VEC(key_, vec, type, ...) \
	SCHEMA_ITEMS(key_, SCHEMA_VECTOR, vec.items, vec.count, type), \
		SCHEMA_FIELDS(type, __VA_ARGS__)

/* Lists of plain values: strings in a struct with `items` and `count`, and integers. */
#define SCHEMA_NAMES(key_, names) \
	SCHEMA_VALUES(key_, names.items, names.count, .type = SCHEMA_STRING)
#define SCHEMA_NUMBERS(key_, items, count, min_, max_) \
	SCHEMA_VALUES(key_, items, count, .type = SCHEMA_INTEGER, .min = (min_), .max = (max_))

/* Fields, which a line names without their prefix. An integer is a bool, int8_t, uint16_t, int,
 * int64_t or size_t. An empty TEXT is NULL, and an unknown WORD is the first one. */

#define SCHEMA_AS_NAME(member) member, .type = SCHEMA_STRING, .is_required = true
#define SCHEMA_AS_TEXT(member) member, .type = SCHEMA_STRING
#define SCHEMA_AS_WORD(member, list) \
	member, .type = SCHEMA_ENUM, .words = (list), .max = ARRAY_SIZE(list) - 1
#define SCHEMA_AS_RANGE(member, min_, max_, none_) \
	member, .type = SCHEMA_INTEGER, .min = (min_), .max = (max_), .none = (none_)
#define SCHEMA_AS_BOOL(member)   SCHEMA_AS_RANGE(member, 0, 1, 0)
#define SCHEMA_AS_TRI(member)    SCHEMA_AS_RANGE(member, 0, 1, -1)
#define SCHEMA_AS_COUNT(member)  SCHEMA_AS_RANGE(member, 0, INT32_MAX, 0)
#define SCHEMA_AS_NUMBER(member) SCHEMA_AS_RANGE(member, 0, INT32_MAX, -1)
#define SCHEMA_AS_TIME(member)   SCHEMA_AS_RANGE(member, 0, CLOCK_END_MS, -1), .is_required = true

/* The rest only serves the macros above: it pairs each of up to 11 fields with its struct. */

/* clang-format off */
#define SCHEMA_ITEM(items) __typeof__(*((SCHEMA_OWNER *)0)->items)
#define SCHEMA_ITEMS(key_, shape_, items, count, type) \
	.key = (key_), .shape = (shape_), .offset = offsetof(SCHEMA_OWNER, items), \
	.count_offset = offsetof(SCHEMA_OWNER, count), .item_size = sizeof(type)
#define SCHEMA_VALUES(key_, items, count, ...) \
	SCHEMA_ITEMS(key_, SCHEMA_ARRAY, items, count, SCHEMA_ITEM(items)), \
	.fields = (const struct schema_field[]){ \
		{ .size = sizeof(SCHEMA_ITEM(items)), .is_required = true, __VA_ARGS__ }, { 0 } }
#define SCHEMA_MEMBER(t, member, ...) \
	{ .offset = offsetof(t, member), .size = sizeof(((t *)0)->member), __VA_ARGS__ }
#define SCHEMA_EXPAND(t, ...) SCHEMA_MEMBER(t, __VA_ARGS__)
#define SCHEMA_1(t, field)      SCHEMA_EXPAND(t, SCHEMA_AS_##field)
#define SCHEMA_2(t, field, ...) SCHEMA_1(t, field), SCHEMA_1(t, __VA_ARGS__)
#define SCHEMA_3(t, field, ...) SCHEMA_1(t, field), SCHEMA_2(t, __VA_ARGS__)
#define SCHEMA_4(t, field, ...) SCHEMA_1(t, field), SCHEMA_3(t, __VA_ARGS__)
#define SCHEMA_5(t, field, ...) SCHEMA_1(t, field), SCHEMA_4(t, __VA_ARGS__)
#define SCHEMA_6(t, field, ...) SCHEMA_1(t, field), SCHEMA_5(t, __VA_ARGS__)
#define SCHEMA_7(t, field, ...) SCHEMA_1(t, field), SCHEMA_6(t, __VA_ARGS__)
#define SCHEMA_8(t, field, ...) SCHEMA_1(t, field), SCHEMA_7(t, __VA_ARGS__)
#define SCHEMA_9(t, field, ...) SCHEMA_1(t, field), SCHEMA_8(t, __VA_ARGS__)
#define SCHEMA_10(t, field, ...) SCHEMA_1(t, field), SCHEMA_9(t, __VA_ARGS__)
#define SCHEMA_11(t, field, ...) SCHEMA_1(t, field), SCHEMA_10(t, __VA_ARGS__)
#define SCHEMA_BY_COUNT(a, b, c, d, e, f, g, h, i, j, k, count, ...) SCHEMA_##count
#define SCHEMA_FIELDS(t, ...) .fields = (const struct schema_field[]){ \
	SCHEMA_BY_COUNT(__VA_ARGS__, 11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1, 0)(t, __VA_ARGS__), { 0 } }
/* clang-format on */
/* NOLINTEND(bugprone-macro-parentheses) */
