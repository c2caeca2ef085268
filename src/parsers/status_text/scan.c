/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A word scanner for the lines of a text status. */

#include "parsers/status_text/scan.h"

#include <string.h>
#include <strings.h>

#include "base/num.h"
#include "model/pacemaker.h"

static void scan_advance(const char **s, size_t len)
{
	*s += len + ((*s)[len] == ' ');
}

bool scan_take(const char **s, const char *words)
{
	size_t len = strlen(words);
	if (strncasecmp(*s, words, len) != 0)
		return false;
	scan_advance(s, len);
	return true;
}

struct slice scan_until(const char **s, const char *stops)
{
	const struct slice span = { *s, strcspn(*s, stops) };
	scan_advance(s, span.len);
	return span;
}

struct slice scan_parentheses(const char **s)
{
	const char *open = *s;
	size_t depth = 0;
	for (size_t i = 0; open[0] == '(' && open[i] != '\0'; i++) {
		depth += open[i] == '(';
		if (open[i] == ')' && --depth == 0) {
			scan_advance(s, i + 1);
			return (struct slice){ open + 1, i - 1 };
		}
	}
	return (struct slice){ NULL, 0 };
}

int32_t scan_number(const char **s)
{
	int64_t number;
	size_t len = strspn(*s, "0123456789");
	if (!num_i64_bytes(*s, len, 0, INT32_MAX, &number))
		return -1;
	scan_advance(s, len);
	return (int32_t)number;
}

struct slice scan_value(const char *s, const char *key)
{
	const char *value = strstr(s, key);
	if (value == NULL)
		return (struct slice){ NULL, 0 };
	value += strlen(key);
	if (*value != '\'' && *value != '"')
		return (struct slice){ value, strcspn(value, ", )") };
	const char *end = strchr(value + 1, *value);
	if (end == NULL)
		return (struct slice){ NULL, 0 };
	return (struct slice){ value + 1, (size_t)(end - value - 1) };
}

int32_t scan_value_number(const char *s, const char *key)
{
	struct slice value = scan_value(s, key);
	if (value.s == NULL)
		return -1;
	return scan_is(value, "INFINITY") ? PCMK_INFINITY : scan_number(&value.s);
}

bool scan_is(struct slice span, const char *word)
{
	return span.s != NULL && span.len == strlen(word) &&
	       strncasecmp(span.s, word, span.len) == 0;
}

bool scan_ends_with(const char *s, const char *end)
{
	return slice_ends(slice_of(s), end);
}

const char *scan_find_last(const char *s, const char *words)
{
	const char *last = NULL;
	for (; (s = strstr(s, words)) != NULL; s++)
		last = s;
	return last;
}
