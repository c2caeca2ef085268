/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds invisible characters in a configuration file that would confuse its daemon. */

#include "parsers/sanitize/damage.h"

#include <string.h>

#include "base/attr.h"

static const char *damage_name_character(const char *s, size_t len)
{
	static const struct {
		const char *bytes;
		const char *what;
	} characters[] = {
		{ "\xFF\xFE", "UTF-16 encoding" },        { "\xFE\xFF", "UTF-16 encoding" },
		{ "\xEF\xBB\xBF", "a byte order mark" },  { "\xC2\xA0", "a no-break space" },
		{ "\xE2\x80\x87", "a no-break space" },   { "\xE2\x80\xAF", "a no-break space" },
		{ "\xA0", "a no-break space" }, /* Windows-1252 */
		{ "\xE2\x80\x8B", "a zero-width space" }, { "\xE2\x81\xA0", "a zero-width space" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(characters); i++) {
		const size_t size = strlen(characters[i].bytes);
		if (size <= len && memcmp(s, characters[i].bytes, size) == 0)
			return characters[i].what;
	}
	return NULL;
}

static bool damage_is_ascii(char c)
{
	return (unsigned char)c < 0x80;
}

struct damage damage_find(const char *data, size_t len, const char *comments)
{
	struct damage damage = { .line = 1 };
	bool in_comment = false;
	bool in_quotes = false;
	for (size_t i = 0; i < len && damage.what == NULL; i++) {
		const char c = data[i];
		if (c == '\n') {
			damage.line++;
			in_comment = in_quotes = false;
		} else if (c == '\0') {
			damage.what = "a NUL byte";
		} else if (c == '\r' && i + 1 < len && data[i + 1] != '\n' && data[i + 1] != '\r') {
			damage.what = "a carriage return without a line feed";
		} else if (damage_is_ascii(c)) {
			in_quotes = in_quotes != (c == '"');
			in_comment = in_comment || (!in_quotes && strchr(comments, c) != NULL);
		} else if (!in_comment && !in_quotes && (i == 0 || damage_is_ascii(data[i - 1]))) {
			damage.what = damage_name_character(data + i, len - i);
		}
	}
	return damage;
}

static size_t damage_skip_invisible(const char *s, size_t at, size_t len)
{
	while (at < len && (!damage_is_ascii(s[at]) || s[at] <= ' '))
		at++;
	return at;
}

bool damage_is_visible(const char *a, size_t a_len, const char *b, size_t b_len)
{
	for (size_t i = 0, k = 0;; i++, k++) {
		i = damage_skip_invisible(a, i, a_len);
		k = damage_skip_invisible(b, k, b_len);
		if (i == a_len || k == b_len)
			return i < a_len || k < b_len;
		if (a[i] != b[k])
			return true;
	}
}
