/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Encodes and decodes the fields of holter's private node attributes. */

#include "model/note_field.h"

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/lines.h"
#include "base/num.h"
#include "base/text.h"

void note_field_put(struct bytes *out, const char *text, size_t size)
{
	char clean[NOTE_FIELD_SIZE_MAX];
	for (const char *at = text_clean(text, clean, size); *at != '\0'; at++) {
		if (*at == ' ')
			bytes_append_string(out, ",");
		else if (strchr(NOTE_FIELD_CHARS, *at) != NULL)
			bytes_append(out, at, 1);
		else
			bytes_printf(out, "%%%02X", (unsigned)(unsigned char)*at);
	}
	bytes_append_string(out, "/");
}

/* Half of a name could be that of something else. */
void note_field_put_list(struct bytes *out, const char *list, size_t size)
{
	char whole[NOTE_FIELD_SIZE_MAX];
	if (snprintf(whole, size, "%s", list) >= (int)size) {
		char *blank = strrchr(whole, ' ');
		*(blank == NULL ? whole : blank) = '\0';
	}
	note_field_put(out, whole, size);
}

const char *note_field_next(const char **rest, char *out, size_t size)
{
	char raw[NOTE_FIELD_SIZE_MAX];
	size_t len = 0;
	const char *end = strchr(*rest, '/');
	for (const char *at = *rest; end != NULL && at < end && len + 1 < sizeof(raw); at++) {
		const int high = *at == '%' ? num_hex(at[1]) : -1;
		const int low = high < 0 ? -1 : num_hex(at[2]);
		raw[len++] = (char)(low >= 0 ? high * 16 + low : *at == ',' ? ' ' : *at);
		at += low >= 0 ? 2 : 0;
	}
	raw[len] = '\0';
	*rest = end == NULL ? "" : end + 1;
	return text_clean(raw, out, size);
}

const char *note_field_next_text(const char **rest, size_t size, struct arena *arena)
{
	char text[NOTE_FIELD_SIZE_MAX];
	return arena_strdup(arena, note_field_next(rest, text, size));
}

int64_t note_field_next_number(const char **rest, int64_t most)
{
	char text[32];
	int64_t number;
	return num_i64(note_field_next(rest, text, sizeof(text)), 0, most, &number) ? number : 0;
}

struct slice note_field_host(struct slice line)
{
	return slice_before(slice_after(line, " host=\""), "\"");
}

struct slice note_field_value(struct slice line)
{
	return slice_before(slice_after(line, " value=\""), "\"");
}

const char *note_field_find_value(const struct bytes *answer, const char *node, struct arena *arena)
{
	for (struct slice rest = slice_of_bytes(answer), line; lines_next(&rest, &line);) {
		const struct slice value = note_field_value(line);
		if (value.len > 0 && slice_is(note_field_host(line), node))
			return arena_strndup(arena, value.s, value.len);
	}
	return NULL;
}
