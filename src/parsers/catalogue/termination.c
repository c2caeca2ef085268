/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the termination state, such as "SC--", in a line of HAProxy's access log. */

#include "parsers/catalogue/termination.h"

#include <ctype.h>
#include <stdbool.h>

/* In HTTP mode, two letters about the persistence cookie follow. */
#define HTTP_STATE_LEN 4

/* Whether the five connection counts begin here: "2/2/0/0/+3". */
static bool termination_has_counts(const char *s, const char *end)
{
	size_t slashes = 0;
	for (; s < end && (isdigit((unsigned char)*s) || *s == '/' || *s == '+'); s++)
		slashes += *s == '/';
	return slashes == 4;
}

const char *termination_find(const char *text, size_t len)
{
	const char *end = text + len;
	const char *word = text;
	/* Captured headers and the request are the client's text. */
	for (const char *s = text; s < end && *s != '{' && *s != '"'; s++) {
		if (*s != ' ')
			continue;
		const bool fits = s - word == TERMINATION_LEN || s - word == HTTP_STATE_LEN;
		if (fits && isalpha((unsigned char)word[0]) &&
		    (isupper((unsigned char)word[1]) || word[1] == '-') &&
		    word[s - word - 2] != '/' && termination_has_counts(s + 1, end))
			return word;
		word = s + 1;
	}
	return NULL;
}
