/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A step of decode.h: converts Windows-1252 to UTF-8. */

#include "base/files/decode_steps.h"

#include "base/text.h"

/* Unicode characters of the bytes 0x80 to 0x9f; 0: none. For higher bytes, the values are the same. */
static const uint16_t windows[32] = {
	0x20ac, 0,      0x201a, 0x0192, 0x201e, 0x2026, 0x2020, 0x2021, 0x02c6, 0x2030, 0x0160,
	0x2039, 0x0152, 0,      0x017d, 0,      0,      0x2018, 0x2019, 0x201c, 0x201d, 0x2022,
	0x2013, 0x2014, 0x02dc, 0x2122, 0x0161, 0x203a, 0x0153, 0,      0x017e, 0x0178,
};

static size_t latin_count_ascii(const char *s, size_t len)
{
	size_t i = 0;
	for (; i + 8 <= len; i += 8) {
		if ((bytes_word(s + i, 8) & UINT64_C(0x8080808080808080)) != 0)
			break;
	}
	while (i < len && (unsigned char)s[i] < 0x80)
		i++;
	return i;
}

/* Length of the character at `s`; 1: it is not UTF-8. `*whole`: all of its bytes are there. */
static size_t latin_character_len(const char *s, size_t len, bool *whole)
{
	unsigned char c = (unsigned char)*s;
	size_t need = c >= 0xc2 && c < 0xe0   ? 2
		      : c >= 0xe0 && c < 0xf0 ? 3
		      : c >= 0xf0 && c < 0xf5 ? 4
					      : 1;
	*whole = true;
	for (size_t i = 1; i < need; i++) {
		if (i == len) {
			*whole = false;
			return need;
		}
		if (((unsigned char)s[i] & 0xc0) != 0x80)
			return 1;
	}
	return need;
}

/* The journal's export has binary numbers between its text. */
static bool latin_is_number(const char *next, const char *end)
{
	return next < end && (unsigned char)*next < ' ' && *next != '\t' && *next != '\n' &&
	       *next != '\r';
}

/* Converts text that begins with the held bytes. Holds an incomplete character at its end. */
static void latin_recode_text(struct latin *latin, const char *s, const char *last, bool end)
{
	while (s < last && !latin->is_utf8) {
		size_t ascii = latin_count_ascii(s, (size_t)(last - s));
		bytes_append(&latin->out, s, ascii);
		s += ascii;
		if (s == last)
			return;
		bool whole;
		size_t len = latin_character_len(s, (size_t)(last - s), &whole);
		if (!end && (!whole || last - s == 1)) {
			bytes_append(&latin->held, s, (size_t)(last - s));
			return;
		}
		latin->is_utf8 = !latin->changed && whole && len > 1;
		if (latin->is_utf8)
			break;
		if (latin_is_number(s + 1, last)) {
			bytes_append(&latin->out, s, 1);
		} else {
			unsigned char c = (unsigned char)*s;
			char text[4];
			uint32_t code = c < 0xa0 ? windows[c - 0x80] : c;
			latin->changed = true;
			bytes_append(&latin->out, text,
				     text_encode(code == 0 ? 0xfffd : code, text));
		}
		s++;
	}
	bytes_append(&latin->out, s, (size_t)(last - s));
}

/* Whether a text stays as it is: it is ASCII, or its first other character is UTF-8. */
static bool latin_is_plain(struct latin *latin, const char *s, size_t len)
{
	bool whole;
	size_t ascii = latin_count_ascii(s, len);
	if (ascii == len)
		return true;
	latin->is_utf8 =
		!latin->changed && latin_character_len(s + ascii, len - ascii, &whole) > 1 && whole;
	return latin->is_utf8;
}

void latin_recode(struct latin *latin, const char **data, size_t *len, bool end)
{
	struct bytes held = latin->held;
	if (held.len == 0 && (latin->is_utf8 || latin_is_plain(latin, *data, *len)))
		return;
	latin->held = (struct bytes){ 0 };
	if (held.len > 0) {
		bytes_append(&held, *data, *len);
		*data = held.data;
		*len = held.len;
	}
	bytes_reset(&latin->out);
	latin_recode_text(latin, *data, *data + *len, end);
	bytes_done(&held);
	*data = text_or(latin->out.data, "");
	*len = latin->out.len;
}

void latin_done(struct latin *latin)
{
	bytes_done(&latin->held);
	bytes_done(&latin->out);
}
