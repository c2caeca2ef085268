/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A string slice: borrowed bytes with a length, like HAProxy's ist. A slice has no terminating NUL,
 * and a NUL within it is an ordinary byte. Comparisons are case-sensitive. Print a slice with
 * "%.*s". */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <string.h>

#include "base/bytes.h"

struct slice {
	const char *s; /* may be NULL if `len` is 0, which some functions use for "not found" */
	size_t len;
};

/* The characters that isspace(3) accepts, for slice_trim(). */
#define SLICE_WHITESPACE " \t\n\v\f\r"

static inline struct slice slice_of(const char *text)
{
	return (struct slice){ text, strlen(text) };
}

/* Valid until `bytes` changes. */
static inline struct slice slice_of_bytes(const struct bytes *bytes)
{
	return (struct slice){ bytes->data == NULL ? "" : bytes->data, bytes->len };
}

static inline struct slice slice_between(const char *begin, const char *end)
{
	return (struct slice){ begin, (size_t)(end - begin) };
}

/* The first `most` bytes, or all of a shorter slice. */
static inline struct slice slice_head(struct slice text, size_t most)
{
	return (struct slice){ text.s, text.len < most ? text.len : most };
}

/* The slice without its first `len` bytes, which it must have. `text.s` must not be NULL. */
static inline struct slice slice_skip(struct slice text, size_t len)
{
	return (struct slice){ text.s + len, text.len - len };
}

static inline bool slice_is(struct slice text, const char *word)
{
	if (text.len == 0)
		return word[0] == '\0';
	/* Log lines are compared with lists of words, and the first letter rules out most. */
	return text.s[0] == word[0] && text.len == strlen(word) &&
	       memcmp(text.s, word, text.len) == 0;
}

static inline bool slice_begins(struct slice text, const char *prefix)
{
	return text.len >= strlen(prefix) && slice_is(slice_head(text, strlen(prefix)), prefix);
}

static inline bool slice_ends(struct slice text, const char *suffix)
{
	const size_t len = strlen(suffix);
	return len == 0 || (text.len >= len && slice_is(slice_skip(text, text.len - len), suffix));
}

/* As memmem(3), which fills a table for each search: that takes longer than searching a line. */
static inline const char *slice_find(struct slice text, const char *part, size_t len)
{
	if (len == 0 || len > text.len)
		return len == 0 ? text.s : NULL;
	size_t key = len > 1 && part[0] == ' '; /* a space is too common to search for */
	const char *end = text.s + (text.len - len) + key + 1;
	for (const char *s = text.s + key; (s = memchr(s, part[key], (size_t)(end - s))) != NULL;
	     s++) {
		if (bytes_are_same(s - key, part, len))
			return s - key;
	}
	return NULL;
}

static inline bool slice_has(struct slice text, const char *part)
{
	return slice_find(text, part, strlen(part)) != NULL;
}

/* The same tests for any entry of a list that ends with NULL. */
bool slice_is_one_of(struct slice text, const char *const *words);
bool slice_begins_one_of(struct slice text, const char *const *prefixes);
bool slice_has_one_of(struct slice text, const char *const *parts);

/* The number of digits at the beginning. */
static inline size_t slice_digits(struct slice text)
{
	size_t digits = 0;
	while (digits < text.len && text.s[digits] >= '0' && text.s[digits] <= '9')
		digits++;
	return digits;
}

/* The slice without these characters at its beginning, its end, or both. */
struct slice slice_trim_left(struct slice text, const char *characters);
struct slice slice_trim_right(struct slice text, const char *characters);
struct slice slice_trim(struct slice text, const char *characters);

/* What precedes the first `separator`; all of the text if it has none. */
struct slice slice_before(struct slice text, const char *separator);

/* What follows the first `separator`; { NULL, 0 } if the text has none. */
struct slice slice_after(struct slice text, const char *separator);

/* Returns what precedes the first `separator`, and moves `rest` past that separator. Without one,
 * returns all of `rest` and leaves it empty. */
static inline struct slice slice_take(struct slice *rest, char separator)
{
	if (rest->len == 0)
		return *rest;
	const char *found = memchr(rest->s, separator, rest->len);
	const struct slice part = found == NULL ? *rest : slice_between(rest->s, found);
	*rest = slice_skip(*rest, part.len + (found != NULL));
	return part;
}
