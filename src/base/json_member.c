/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A minimal JSON scanner that extracts one member of an object without a library. */

#include "base/json_member.h"

#include <stdbool.h>
#include <string.h>

#include "base/arena.h"
#include "base/slice.h"

#define SPACE       " \t\r\n"
#define PUNCTUATION "{}[]:,"

struct token {
	char kind; /* one of PUNCTUATION, or of the following */
	const char *text;
	size_t len;
};

enum { TOKEN_END = 0, TOKEN_SCALAR };

static struct token json_member_next(const char **rest, const char *end)
{
	const char *at = *rest;
	while (at < end && strchr(SPACE, *at) != NULL)
		at++;
	if (at == end)
		return (struct token){ .kind = TOKEN_END };
	const char *start = at++;
	*rest = at;
	if (strchr(PUNCTUATION, *start) != NULL)
		return (struct token){ *start, start, 1 };
	if (*start != '"') {
		while (at < end && strchr(SPACE PUNCTUATION, *at) == NULL)
			at++;
		*rest = at;
		return (struct token){ TOKEN_SCALAR, start, (size_t)(at - start) };
	}
	while (at < end && *at != '"')
		at += *at == '\\' && at + 1 < end ? 2 : 1;
	if (at == end)
		return (struct token){ .kind = TOKEN_END };
	*rest = at + 1;
	return (struct token){ TOKEN_SCALAR, start + 1, (size_t)(at - start - 1) };
}

const char *json_member(const char *text, size_t len, const char *name, struct arena *arena)
{
	const char *end = text + len;
	const char *value = NULL;
	bool is_wanted = false;
	struct token token = json_member_next(&text, end);
	if (token.kind != '{')
		return NULL;
	for (size_t depth = 1; depth > 0;) {
		const bool is_value = token.kind == ':';
		token = json_member_next(&text, end);
		if (token.kind == TOKEN_END)
			return NULL;
		depth += token.kind == '{' || token.kind == '[';
		depth -= token.kind == '}' || token.kind == ']';
		if (token.kind != TOKEN_SCALAR || depth != 1)
			continue;
		if (!is_value)
			is_wanted = slice_is((struct slice){ token.text, token.len }, name);
		else if (is_wanted)
			value = arena_strndup(arena, token.text, token.len);
	}
	return value;
}
