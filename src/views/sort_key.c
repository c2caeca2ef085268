/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "views/sort_key.h"

#include <stdbool.h>
#include <stddef.h>

#include "base/ascii.h"
#include "report/tables/table.h"

#define KEY_BYTES 16

/* A number of so many digits has their count behind its first byte; of more than COUNT_MAX no digit is taken. */
#define COUNTED   9
#define COUNT_MAX 200

/* Bytes that are ordered as strings are, up to as many as a key has room for. */
struct draft {
	unsigned char bytes[KEY_BYTES];
	size_t len;
};

static void put(struct draft *draft, int byte)
{
	if (draft->len < KEY_BYTES)
		draft->bytes[draft->len++] = (unsigned char)byte;
}

/* "007" is the fraction of a number: its digits are compared as letters are, and "00" comes before "01" and that
 * before "0". */
static void put_fraction(struct draft *draft, const char *s, size_t len)
{
	bool only_zeros = true;
	for (size_t i = 0; i < len; i++) {
		put(draft, s[i]);
		only_zeros = only_zeros && s[i] == '0';
	}
	if (only_zeros)
		put(draft, '9' + 1);
}

/* The longer number is the larger one. Its length stands where a digit would, so that what is no number compares
 * with it as with a digit. Returns whether what follows may be put behind it. */
static bool put_number(struct draft *draft, const char *s, size_t len)
{
	put(draft, '0' + (int)(len < COUNTED ? len : COUNTED));
	if (len >= COUNTED)
		put(draft, len > COUNT_MAX ? UINT8_MAX : (int)(len - COUNTED));
	for (size_t i = 0; i < len && len <= COUNT_MAX; i++)
		put(draft, s[i]);
	return len <= COUNT_MAX;
}

static uint64_t word(const unsigned char *bytes)
{
	uint64_t all = 0;
	for (size_t i = 0; i < sizeof(all); i++)
		all = all << 8 | bytes[i];
	return all;
}

struct sort_key sort_key(const char *s)
{
	struct draft draft = { .len = 0 };
	bool more = true;
	while (more && *s != '\0' && draft.len < KEY_BYTES) {
		size_t digits = 0;
		while (ascii_is_digit(s[digits]))
			digits++;
		if (digits == 0)
			put(&draft, (unsigned char)*s);
		else if (*s == '0')
			put_fraction(&draft, s, digits);
		else
			more = put_number(&draft, s, digits);
		s += digits > 0 ? digits : 1;
	}
	return (struct sort_key){ .high = word(draft.bytes), .low = word(draft.bytes + 8) };
}

bool sort_key_is_largest_first(const struct table *table, const struct world_cluster *wc,
			       size_t column, int64_t now_ms)
{
	char scratch[SCRATCH_SIZE];
	const size_t count = table->count(wc);
	if (table->columns[column].align != ALIGN_RIGHT)
		return false;
	for (size_t row = 0; row < count; row++) {
		const struct field field =
			table_screen_cell(table, wc, row, column, now_ms, scratch);
		if (field.type != FIELD_NONE)
			return field.type != FIELD_DURATION;
	}
	return true;
}
