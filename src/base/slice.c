/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Compares, searches and trims strings that have a length instead of a terminating NUL. */

#include "base/slice.h"

bool slice_is_one_of(struct slice text, const char *const *words)
{
	while (*words != NULL && !slice_is(text, *words))
		words++;
	return *words != NULL;
}

bool slice_begins_one_of(struct slice text, const char *const *prefixes)
{
	while (*prefixes != NULL && !slice_begins(text, *prefixes))
		prefixes++;
	return *prefixes != NULL;
}

bool slice_has_one_of(struct slice text, const char *const *parts)
{
	while (*parts != NULL && !slice_has(text, *parts))
		parts++;
	return *parts != NULL;
}

/* strchr(3) alone would find a NUL in every set. */
static bool slice_is_in_set(char c, const char *characters)
{
	return c != '\0' && strchr(characters, c) != NULL;
}

struct slice slice_trim_left(struct slice text, const char *characters)
{
	while (text.len > 0 && slice_is_in_set(text.s[0], characters))
		text = slice_skip(text, 1);
	return text;
}

struct slice slice_trim_right(struct slice text, const char *characters)
{
	while (text.len > 0 && slice_is_in_set(text.s[text.len - 1], characters))
		text.len--;
	return text;
}

struct slice slice_trim(struct slice text, const char *characters)
{
	return slice_trim_right(slice_trim_left(text, characters), characters);
}

struct slice slice_before(struct slice text, const char *separator)
{
	const char *found = slice_find(text, separator, strlen(separator));
	return found == NULL ? text : slice_between(text.s, found);
}

struct slice slice_after(struct slice text, const char *separator)
{
	const size_t skipped = slice_before(text, separator).len + strlen(separator);
	return skipped > text.len ? (struct slice){ NULL, 0 } : slice_skip(text, skipped);
}
