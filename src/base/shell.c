/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Quotes command lines for a shell, and splits them back into words. */

#include "base/shell.h"

#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/error.h"
#include "base/host.h"
#include "base/text.h"

static bool shell_is_clean(const char *const *words, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (words[i] == NULL || !text_is_clean(words[i]))
			return false;
	}
	return true;
}

/* A node without a known name goes by its corosync id, and ssh would take "1" for the address 0.0.0.1. */
static bool shell_is_host(const char *host)
{
	return shell_is_clean(&host, 1) && host_check(host, strlen(host), NULL) &&
	       host[strspn(host, "0123456789")] != '\0';
}

bool shell_can_write(const char *host, const char *const *words, size_t count)
{
	return (host == NULL || shell_is_host(host)) && shell_is_clean(words, count);
}

const char *shell_command_on(struct arena *arena, const char *host, const char *const *words,
			     size_t count)
{
	if (!shell_is_host(host) || !shell_is_clean(words, count))
		return NULL;
	struct bytes line = { 0 };
	bytes_append_string(&line, "ssh ");
	bytes_append_quoted(&line, host);
	if (count > 0) {
		bytes_append_string(&line, " ");
		bytes_append_remote(&line, words, count);
	}
	return arena_take(arena, &line);
}

const char *shell_command(struct arena *arena, const char *const *words, size_t count)
{
	if (!shell_is_clean(words, count))
		return NULL;
	struct bytes line = { 0 };
	for (size_t i = 0; i < count; i++) {
		bytes_append_string(&line, i == 0 ? "" : " ");
		bytes_append_quoted(&line, words[i]);
	}
	return arena_take(arena, &line);
}

/* Reads one word into `word`; returns what follows it, or NULL where a quote does not end. `*any` says
 * whether there was one: '' is a word, a continued line is none. */
static const char *shell_take_word(const char *s, struct bytes *word, bool *any)
{
	char quote = '\0';
	bytes_reset(word);
	*any = false;
	for (; *s != '\0' && (quote != '\0' || strchr(" \t\n", *s) == NULL); s++) {
		bool escape = *s == '\\' && (quote == '\0' || (quote == '"' && s[1] != '\0' &&
							       strchr("\"\\$`\n", s[1]) != NULL));
		if (escape && *++s == '\0')
			return NULL;
		if (escape && *s == '\n')
			continue;
		*any = true;
		if (escape || (quote == '\0' ? *s != '\'' && *s != '"' : *s != quote))
			bytes_append(word, s, 1);
		else
			quote = quote == '\0' ? *s : '\0';
	}
	return quote == '\0' ? s : NULL;
}

const char *const *shell_split(const char *line, struct arena *arena, struct error *err)
{
	const char **words = NULL;
	size_t count = 0;
	size_t cap = 0;
	struct bytes word = { 0 };
	bool any;

	for (line += strspn(line, " \t\n"); *line != '\0'; line += strspn(line, " \t\n")) {
		line = shell_take_word(line, &word, &any);
		if (line == NULL)
			break;
		if (!any)
			continue;
		words = arena_grow(arena, words, count, &cap, sizeof(*words));
		words[count++] = arena_strndup(arena, text_or(word.data, ""), word.len);
	}
	bytes_done(&word);
	if (line == NULL)
		return error_null(err, "unterminated quote or trailing backslash in the command");
	if (count == 0 || words[0][0] == '\0')
		return error_null(err, "the command is missing");
	words = arena_grow(arena, words, count, &cap, sizeof(*words));
	words[count] = NULL;
	return words;
}
