/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/text.h"

#include <assert.h>
#include <ctype.h>
#include <inttypes.h>
#include <string.h>
#include <wchar.h>

#include "base/bytes.h"
#include "base/num.h"
#include "base/secret.h"
#include "base/short_names.h"

#define REPLACEMENT 0xFFFDu
#define WORD_SIZE   256 /* longer words are cut before they are shortened */

size_t text_next(const char *s, uint32_t *code)
{
	const unsigned char *b = (const unsigned char *)s;
	static const uint32_t smallest[] = { 0, 0, 0x80, 0x800, 0x10000 };
	size_t len;

	*code = b[0];
	if (b[0] == 0)
		return 0;
	if (b[0] < 0x80)
		return 1;
	if ((b[0] & 0xE0) == 0xC0)
		len = 2;
	else if ((b[0] & 0xF0) == 0xE0)
		len = 3;
	else if ((b[0] & 0xF8) == 0xF0)
		len = 4;
	else
		goto bad;

	uint32_t value = b[0] & (0x7Fu >> len);
	for (size_t i = 1; i < len; i++) {
		if ((b[i] & 0xC0) != 0x80)
			goto bad;
		value = value << 6 | (b[i] & 0x3Fu);
	}
	if (value < smallest[len] || value > 0x10FFFF || (value >= 0xD800 && value <= 0xDFFF))
		goto bad;
	*code = value;
	return len;
bad:
	*code = REPLACEMENT;
	return 1;
}

size_t text_encode(uint32_t code, char out[static 4])
{
	if (code < 0x80) {
		out[0] = (char)code;
		return 1;
	}
	if (code < 0x800) {
		out[0] = (char)(0xC0 | code >> 6);
		out[1] = (char)(0x80 | (code & 0x3F));
		return 2;
	}
	if (code < 0x10000) {
		out[0] = (char)(0xE0 | code >> 12);
		out[1] = (char)(0x80 | (code >> 6 & 0x3F));
		out[2] = (char)(0x80 | (code & 0x3F));
		return 3;
	}
	out[0] = (char)(0xF0 | code >> 18);
	out[1] = (char)(0x80 | (code >> 12 & 0x3F));
	out[2] = (char)(0x80 | (code >> 6 & 0x3F));
	out[3] = (char)(0x80 | (code & 0x3F));
	return 4;
}

bool text_code_is_unsafe(uint32_t code)
{
	return code < 0x20 || (code >= 0x7F && code < 0xA0) || code == 0xAD || code == 0x61C ||
	       code == 0x180E || (code >= 0x200B && code <= 0x200F) ||
	       (code >= 0x2028 && code <= 0x202E) || (code >= 0x2060 && code <= 0x206F) ||
	       code == 0xFEFF || (code >= 0xFFF9 && code <= 0xFFFB) ||
	       (code >= 0xE0000 && code <= 0xE0FFF) || (code & 0xFFFE) == 0xFFFE ||
	       (code >= 0xFDD0 && code <= 0xFDEF);
}

int text_code_width(uint32_t code)
{
	if (code < 0x80 || text_code_is_unsafe(code))
		return 1;
	int width = wcwidth((wchar_t)code);
	return width < 0 ? 1 : width;
}

/* Columns of the first `len` bytes. */
static int width_of(const char *s, size_t len)
{
	int width = 0;
	uint32_t code;
	const unsigned char *b = (const unsigned char *)s;
	for (size_t n, done = 0; done < len && b[done] != 0; done += n) {
		bool plain = b[done] < 0x80; /* as most are */
		n = plain ? 1 : text_next(s + done, &code);
		width += plain ? 1 : text_code_width(code);
	}
	return width;
}

int text_width(const char *s)
{
	struct bytes shorter = { 0 };
	const int width = width_of(short_names_apply(s, &shorter), SIZE_MAX);
	bytes_done(&shorter);
	return width;
}

uint32_t text_clean_code(uint32_t code)
{
	if (code >= ' ' && code <= '~') /* as most are */
		return code;
	if (code == '\n' || code == '\t' || code == '\r')
		return ' ';
	return text_code_is_unsafe(code) ? REPLACEMENT : code;
}

char *text_clean(const char *s, char *out, size_t size)
{
	assert(size > 0);
	size_t len = 0;
	uint32_t code;
	struct bytes masked = { 0 };
	s = secret_mask_output(s, &masked);
	for (size_t n; (n = text_next(s, &code)) > 0; s += n) {
		char utf8[4];
		size_t bytes = text_encode(text_clean_code(code), utf8);
		if (len + bytes >= size)
			break;
		memcpy(out + len, utf8, bytes);
		len += bytes;
	}
	out[len] = '\0';
	bytes_done(&masked);
	return out;
}

size_t text_clean_next(const char *s, char out[static 5])
{
	uint32_t code;
	size_t taken = text_next(s, &code);
	out[taken == 0 ? 0 : text_encode(text_clean_code(code), out)] = '\0';
	return taken;
}

bool text_is_clean(const char *s)
{
	uint32_t code;
	while (*s >= ' ' && *s <= '~') /* most names are nothing else */
		s++;
	for (size_t n; (n = text_next(s, &code)) > 0; s += n) {
		if (text_clean_code(code) != code || (code == REPLACEMENT && n == 1))
			return false;
	}
	return true;
}

size_t text_head_bytes(const char *s, int columns)
{
	size_t len = 0;
	uint32_t code;
	for (size_t n; (n = text_next(s + len, &code)) > 0; len += n) {
		columns -= text_code_width(code);
		if (columns < 0)
			break;
	}
	return len;
}

/* Bytes to leave out at the start of `s` so that the rest fits into `columns`. */
static size_t skip_bytes(const char *s, int columns)
{
	size_t skip = 0;
	int width = width_of(s, SIZE_MAX);
	uint32_t code;
	for (size_t n; (n = text_next(s + skip, &code)) > 0; skip += n) {
		if (width <= columns && text_code_width(code) > 0)
			break;
		width -= text_code_width(code);
	}
	return skip;
}

char *text_shorten(const char *s, int columns, bool ascii, char *out, size_t size)
{
	assert(size > 0);
	out[0] = '\0';
	if (columns <= 0)
		return out;

	struct bytes shorter = { 0 };
	s = short_names_apply(s, &shorter);
	int width = width_of(s, SIZE_MAX);
	size_t head = strlen(s);
	const char *mark = "";
	const char *tail = "";
	if (width > columns) {
		int left = columns / 2;
		head = text_head_bytes(s, left);
		mark = ascii ? "~" : "\xE2\x80\xA6";
		tail = s + skip_bytes(s, columns - 1 - left);
		if (columns == 1)
			head = 0;
	}
	size_t len = 0;
	const char *parts[] = { s, mark, tail };
	size_t lens[] = { head, strlen(mark), strlen(tail) };
	for (size_t i = 0; i < 3; i++) {
		size_t n = lens[i] < size - 1 - len ? lens[i] : size - 1 - len;
		memcpy(out + len, parts[i], n);
		len += n;
	}
	out[len] = '\0';
	text_trim_partial(out);
	bytes_done(&shorter);
	return out;
}

static char *text_drop_words(const char *s, int columns, bool ascii, char *out, size_t size)
{
	const char *end = s + strlen(s);
	const char *blank = strrchr(s, ' ');
	int64_t more = 0;
	char count[24] = "";
	if (text_width(s) <= columns || blank == NULL)
		return text_shorten(s, columns, ascii, out, size);
	if (blank[1] == '+' && num_i64(blank + 2, 1, INT32_MAX, &more))
		end = blank;

	int width;
	do {
		while (end > s && end[-1] != ' ')
			end--;
		while (end > s && end[-1] == ' ')
			end--;
		more++;
		snprintf(count, sizeof(count), " +%" PRId64, more);
		width = width_of(s, (size_t)(end - s));
	} while (end > s && width + text_width(count) > columns);
	if (end > s) {
		snprintf(out, size, "%.*s%s", (int)(end - s), s, count);
		return out;
	}
	/* Not even the first fits beside the count of the others. */
	size_t first = strcspn(s, " ");
	snprintf(count, sizeof(count), " +%" PRId64, more - 1);
	char word[WORD_SIZE];
	snprintf(word, sizeof(word), "%.*s", (int)(first < WORD_SIZE ? first : WORD_SIZE - 1), s);
	text_trim_partial(word);
	if (columns - text_width(count) <= 0)
		return text_shorten(count + 1, columns, ascii, out, size);
	text_shorten(word, columns - text_width(count), ascii, out, size);
	size_t len = strlen(out);
	snprintf(out + len, size - len, "%s", count);
	return out;
}

char *text_shorten_words(const char *s, int columns, bool ascii, char *out, size_t size)
{
	struct bytes shorter = { 0 };
	text_drop_words(short_names_apply(s, &shorter), columns, ascii, out, size);
	bytes_done(&shorter);
	return out;
}

void text_trim_partial(char *s)
{
	size_t len = strlen(s);
	size_t start = len;
	while (start > 0 && len - start < 4 && ((unsigned char)s[start - 1] & 0xC0) == 0x80)
		start--;
	if (start == 0)
		return;
	unsigned char lead = (unsigned char)s[start - 1];
	size_t need = lead >= 0xF0 ? 4 : lead >= 0xE0 ? 3 : lead >= 0xC0 ? 2 : 1;
	if (need > 1 && len - (start - 1) < need)
		s[start - 1] = '\0';
}

bool text_has_word(const char *words, const char *word)
{
	size_t len = strlen(word);
	for (const char *at = words; len > 0 && at != NULL; at = strchr(at, ' ')) {
		at += strspn(at, " ");
		if (strncmp(at, word, len) == 0 && (at[len] == ' ' || at[len] == '\0'))
			return true;
	}
	return false;
}

bool text_is_choice(const char *choices, const char *word)
{
	size_t len = word == NULL ? 0 : strlen(word);
	for (const char *c = choices; len > 0 && c != NULL; c = strchr(c, '|')) {
		if (*c == '|')
			c++;
		if (strcspn(c, "|") == len && strncmp(c, word, len) == 0)
			return true;
	}
	return false;
}

bool text_has_prefix_of(const char *prefixes, const char *s)
{
	size_t len;
	for (const char *p = prefixes; (len = strcspn(p, "|")) > 0; p += len + (p[len] == '|')) {
		if (strncmp(p, s, len) == 0)
			return true;
	}
	return false;
}

void text_copy_words(const char *line, size_t len, char *out, size_t size)
{
	size_t used = 0;
	for (size_t i = 0; i < len && line[i] != '#' && used + 2 < size; i++) {
		if (isspace((unsigned char)line[i]))
			continue;
		if (used > 0 && isspace((unsigned char)line[i - 1]))
			out[used++] = ' ';
		out[used++] = line[i];
	}
	out[used] = '\0';
}

bool text_is_among(const char *const *texts, size_t count, const char *text)
{
	for (size_t i = 0; i < count; i++) {
		if (strcmp(texts[i], text) == 0)
			return true;
	}
	return false;
}

bool text_is_costly_pattern(const char *pattern)
{
	enum { LENGTH_MAX = 256, PLUS_MAX = 4 };
	size_t plus = 0;
	for (const char *s = strchr(pattern, '+'); s != NULL; s = strchr(s + 1, '+'))
		plus++;
	return plus > PLUS_MAX || strlen(pattern) > LENGTH_MAX || strpbrk(pattern, "{\\") != NULL;
}

bool text_has_prefix(const char *s, const char *prefix)
{
	return s != NULL && strncmp(s, prefix, strlen(prefix)) == 0;
}

bool text_contains(const char *s, const char *part)
{
	return s != NULL && strstr(s, part) != NULL;
}

#define NEAREST_LONGEST  63
#define NEAREST_DISTANCE 2

/* Optimal string alignment distance of two short words. */
static size_t distance(const char *a, const char *b)
{
	size_t rows[3][NEAREST_LONGEST + 1];
	size_t la = strlen(a);
	size_t lb = strlen(b);
	if (la > NEAREST_LONGEST || lb > NEAREST_LONGEST)
		return NEAREST_LONGEST;

	for (size_t j = 0; j <= lb; j++)
		rows[0][j] = j;
	for (size_t i = 1; i <= la; i++) {
		size_t *now = rows[i % 3];
		const size_t *before = rows[(i - 1) % 3];
		const size_t *twice = rows[(i + 1) % 3];
		now[0] = i;
		for (size_t j = 1; j <= lb; j++) {
			size_t best = before[j - 1] + (a[i - 1] != b[j - 1]);
			if (before[j] + 1 < best)
				best = before[j] + 1;
			if (now[j - 1] + 1 < best)
				best = now[j - 1] + 1;
			if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1] &&
			    twice[j - 2] + 1 < best)
				best = twice[j - 2] + 1;
			now[j] = best;
		}
	}
	return rows[la % 3][lb];
}

const char *text_nearest(const char *word, const char *const *list)
{
	const char *nearest = NULL;
	size_t best = NEAREST_DISTANCE + 1;
	for (; *list != NULL; list++) {
		size_t d = distance(word, *list);
		if (d < best && d < strlen(word) && d < strlen(*list)) {
			best = d;
			nearest = *list;
		}
	}
	return nearest;
}

/* Of a longer line the rest is no help to a person. */
#define LINE_SIZE 400

char *text_one_line(const char *text, size_t len, char *out, size_t size)
{
	char line[LINE_SIZE];
	size_t used = 0;
	struct bytes masked = { 0 };
	secret_mask(&masked, text, len, NULL);
	text = masked.data;
	len = masked.len;
	out[0] = '\0';
	while (len > 0) {
		const char *newline = memchr(text, '\n', len);
		size_t whole = newline == NULL ? len : (size_t)(newline - text) + 1;
		size_t end = whole;
		size_t start = 0;
		while (start < end && strchr(" \t\r\n", text[start]) != NULL)
			start++;
		while (end > start && strchr(" \t\r\n", text[end - 1]) != NULL)
			end--;

		size_t keep = end - start < sizeof(line) - 1 ? end - start : sizeof(line) - 1;
		memcpy(line, text + start, keep);
		line[keep] = '\0';
		const char *joint = used > 0 ? "; " : "";
		if (keep > 0 && used + strlen(joint) + 4 < size) {
			memcpy(out + used, joint, strlen(joint) + 1);
			used += strlen(joint);
			text_clean(line, out + used, size - used);
			used += strlen(out + used);
		}
		text += whole;
		len -= whole;
	}
	bytes_done(&masked);
	return out;
}
