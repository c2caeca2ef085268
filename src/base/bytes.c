/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/bytes.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/mem.h"

static void reserve(struct bytes *bytes, size_t extra)
{
	if (extra > SIZE_MAX / 4 - bytes->len)
		die("out of memory (%zu more bytes)", extra);
	size_t need = bytes->len + extra + 1;
	if (need <= bytes->cap)
		return;
	size_t cap = bytes->cap < 64 ? 64 : bytes->cap * 2;
	if (cap < need)
		cap = need;
	bytes->data = xreallocarray(bytes->data, cap, 1);
	bytes->cap = cap;
}

void bytes_append(struct bytes *bytes, const void *data, size_t len)
{
	reserve(bytes, len);
	if (len > 0)
		memcpy(bytes->data + bytes->len, data, len);
	bytes->len += len;
	bytes->data[bytes->len] = '\0';
}

void bytes_append_string(struct bytes *bytes, const char *s)
{
	bytes_append(bytes, s, strlen(s));
}

static void bytes_format(struct bytes *bytes, const char *fmt, va_list args) PRINTF_LIKE(2, 0);

static void bytes_format(struct bytes *bytes, const char *fmt, va_list args)
{
	char short_text[256]; /* most are, and formatting twice is slow */
	va_list copy;
	va_copy(copy, args);
	int len = vsnprintf(short_text, sizeof(short_text), fmt, copy);
	va_end(copy);
	if (len < 0)
		die("cannot format '%s'", fmt);
	if ((size_t)len < sizeof(short_text)) {
		bytes_append(bytes, short_text, (size_t)len);
		return;
	}

	reserve(bytes, (size_t)len);
	vsnprintf(bytes->data + bytes->len, (size_t)len + 1, fmt, args);
	bytes->len += (size_t)len;
}

void bytes_printf(struct bytes *bytes, const char *fmt, ...)
{
	va_list args;
	va_start(args, fmt);
	bytes_format(bytes, fmt, args);
	va_end(args);
}

void bytes_join(struct bytes *bytes, const char *separator, const char *fmt, ...)
{
	if (bytes->len > 0)
		bytes_append_string(bytes, separator);
	va_list args;
	va_start(args, fmt);
	bytes_format(bytes, fmt, args);
	va_end(args);
}

/* What a shell takes as it is, but for '#' in front. */
static bool is_plain(char c)
{
	return (c >= 'a' && c <= 'z') || (c >= '+' && c <= ':') || (c >= '@' && c <= 'Z') ||
	       c == '_' || c == '=' || c == '%' || c == '#';
}

/* What a shell interprets within double quotes; '!' only if it is interactive. */
#define ACTIVE_IN_DOUBLE_QUOTES "\"\\$`!"

static bool bytes_is_plain_word(const char *word)
{
	const char *end = word;
	while (is_plain(*end))
		end++;
	return word[0] != '\0' && word[0] != '#' && *end == '\0';
}

/* Each part gets the quotes that reach furthest, so nothing is escaped. */
static void bytes_append_in_quotes(struct bytes *bytes, const char *text)
{
	do {
		size_t len = strcspn(text, "'" ACTIVE_IN_DOUBLE_QUOTES);
		const char quote = text[len] == '\'' ? '"' : '\'';
		len += strcspn(text + len, quote == '"' ? ACTIVE_IN_DOUBLE_QUOTES : "'");
		bytes_append(bytes, &quote, 1);
		bytes_append(bytes, text, len);
		bytes_append(bytes, &quote, 1);
		text += len;
	} while (*text != '\0');
}

void bytes_append_quoted(struct bytes *bytes, const char *word)
{
	if (bytes_is_plain_word(word))
		bytes_append_string(bytes, word);
	else
		bytes_append_in_quotes(bytes, word);
}

/* Within double quotes, a backslash does not keep tcsh from running a command in backquotes. */
static void bytes_append_escaped(struct bytes *bytes, const char *word)
{
	for (const char *s = word; *s != '\0'; s++) {
		if (*s == '\n') {
			bytes_append_string(bytes, "'\n'");
			continue;
		}
		if ((!is_plain(*s) && (unsigned char)*s < 0x80) || *s == '#')
			bytes_append_string(bytes, "\\");
		bytes_append(bytes, s, 1);
	}
}

#define THIRD_LEVEL_QUOTES 6

/* Whether a word has so many spaces that a third level of quotes is shorter than escapes. */
static bool bytes_is_script(const char *word)
{
	size_t spaces = 0;
	for (const char *s = word; *s != '\0'; s++)
		spaces += *s == ' ';
	return strchr(word, '\'') != NULL && spaces > THIRD_LEVEL_QUOTES;
}

static void bytes_append_inner(struct bytes *bytes, const char *word, bool is_in_single_quotes)
{
	if (strpbrk(word, bytes_is_script(word) ? ACTIVE_IN_DOUBLE_QUOTES
						: "'" ACTIVE_IN_DOUBLE_QUOTES) != NULL)
		bytes_append_escaped(bytes, word);
	else if (is_in_single_quotes && !bytes_is_plain_word(word))
		bytes_printf(bytes, "\"%s\"", word);
	else
		bytes_append_quoted(bytes, word);
}

void bytes_append_remote(struct bytes *bytes, const char *const *words, size_t count)
{
	struct bytes there = { 0 };
	bool is_plain_line = true;
	bool needs_single = false;
	for (size_t i = 0; i < count; i++) {
		is_plain_line = is_plain_line && bytes_is_plain_word(words[i]);
		needs_single = needs_single || strpbrk(words[i], ACTIVE_IN_DOUBLE_QUOTES) != NULL ||
			       bytes_is_script(words[i]);
	}
	for (size_t i = 0; i < count; i++) {
		bytes_append_string(&there, i == 0 ? "" : " ");
		bytes_append_inner(&there, words[i], needs_single);
	}
	if (is_plain_line)
		bytes_append(bytes, there.data, there.len);
	else if (needs_single)
		bytes_append_in_quotes(bytes, there.data);
	else /* its only backslashes precede characters before which double quotes keep them */
		bytes_printf(bytes, "\"%s\"", there.data);
	bytes_done(&there);
}

void bytes_append_base64(struct bytes *bytes, const char *text)
{
	static const char digits[] =
		"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
	for (size_t left = strlen(text); left > 0;) {
		size_t count = left < 3 ? left : 3;
		uint32_t bits = 0;
		char four[4] = { '=', '=', '=', '=' };
		for (size_t i = 0; i < 3; i++)
			bits = bits << 8 | (i < count ? (unsigned char)text[i] : 0);
		for (size_t i = 0; i <= count; i++)
			four[i] = digits[bits >> (18 - 6 * i) & 0x3F];
		bytes_append(bytes, four, sizeof(four));
		text += count;
		left -= count;
	}
}

void bytes_consume(struct bytes *bytes, size_t len)
{
	if (len >= bytes->len) {
		bytes_reset(bytes);
		return;
	}
	bytes->len -= len;
	memmove(bytes->data, bytes->data + len, bytes->len + 1);
}

void bytes_truncate(struct bytes *bytes, size_t len)
{
	if (len >= bytes->len)
		return;
	bytes->len = len;
	bytes->data[len] = '\0';
}

void bytes_reset(struct bytes *bytes)
{
	bytes->len = 0;
	if (bytes->data != NULL)
		bytes->data[0] = '\0';
}

void bytes_replace_nul(struct bytes *text)
{
	for (size_t i = 0; i < text->len; i++) {
		if (text->data[i] == '\0')
			text->data[i] = '\x1a';
	}
}

void bytes_done(struct bytes *bytes)
{
	free(bytes->data);
	*bytes = (struct bytes){ 0 };
}

bool bytes_take_line(struct bytes *line, size_t most, const char **data, size_t *len)
{
	if (*len == 0)
		return false;
	const char *newline = memchr(*data, '\n', *len);
	size_t piece = newline == NULL ? *len : (size_t)(newline - *data);
	size_t room = line->len < most ? most - line->len : 0;
	bytes_append(line, *data, piece < room ? piece : room);
	size_t taken = piece + (newline != NULL);
	*data += taken;
	*len -= taken;
	return newline != NULL;
}
