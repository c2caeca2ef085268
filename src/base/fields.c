/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Encodes and decodes the tab-separated lines of holter's state files. */

#include "base/fields.h"

#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/slice.h"
#include "base/text.h"

/* Returns the number of bytes at the start of a text that need no encoding. A blank at the end needs it, since editors
 * add and remove such blanks. */
static size_t fields_plain(const char *text)
{
	size_t len = 0;
	while ((unsigned char)text[len] >= ' ' && text[len] != '%' && text[len] != 0x7f &&
	       (text[len] != ' ' || text[len + 1] != '\0'))
		len++;
	return len;
}

void fields_put(FILE *out, const char *text)
{
	for (;; text++) {
		size_t len = fields_plain(text);
		fwrite(text, 1, len, out);
		text += len;
		if (*text == '\0')
			return;
		fprintf(out, "%%%02X", (unsigned)(unsigned char)*text);
	}
}

void fields_append(struct bytes *out, const char *text)
{
	for (;; text++) {
		size_t len = fields_plain(text);
		bytes_append(out, text, len);
		text += len;
		if (*text == '\0')
			return;
		bytes_printf(out, "%%%02X", (unsigned)(unsigned char)*text);
	}
}

void fields_put_line(struct bytes *out, const char *const *texts, size_t count,
		     const char *const *more)
{
	for (size_t i = 0; i < count; i++) {
		bytes_append_string(out, i == 0 ? "" : "\t");
		fields_append(out, text_or(texts[i], ""));
	}
	for (; more != NULL && *more != NULL; more++) {
		bytes_append_string(out, "\t");
		fields_append(out, *more);
	}
	bytes_append_string(out, "\n");
}

/* Decodes a field in place. */
static bool fields_decode(char *field)
{
	char *to = field;
	for (const char *s = field; *s != '\0';) {
		if (*s != '%') {
			*to++ = *s++;
			continue;
		}
		int high = num_hex(s[1]);
		int low = high < 0 ? -1 : num_hex(s[2]);
		if (low < 0 || high * 16 + low == 0)
			return false;
		*to++ = (char)(high * 16 + low);
		s += 3;
	}
	*to = '\0';
	return true;
}

bool fields_read(struct fields *fields, const char *line, size_t len)
{
	fields_done(fields);
	if (memchr(line, '\0', len) != NULL)
		return false;
	len = slice_trim_right((struct slice){ line, len }, " ").len;
	fields->line = xcalloc(len + 1, 1);
	memcpy(fields->line, line, len);
	for (char *rest = fields->line; rest != NULL;) {
		char *field = strsep(&rest, "\t");
		if (fields->count == FIELDS_MAX || !fields_decode(field))
			return false;
		fields->items[fields->count++] = field;
	}
	return true;
}

void fields_done(struct fields *fields)
{
	free(fields->line);
	fields->line = NULL;
	fields->count = 0;
}

bool fields_numbers(const struct fields *fields, size_t first, int64_t *out, size_t count)
{
	if (fields->count < first + count)
		return false;
	for (size_t i = 0; i < count; i++) {
		if (!num_i64(fields->items[first + i], -1, INT64_MAX, &out[i]))
			return false;
	}
	return true;
}
