/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects haproxy.cfg directives that run code or write files even during `haproxy -c`. */

#include "parsers/sanitize/haproxy_effects.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/text.h"
#include "parsers/haproxy_conf.h"

/* Prefixes of the directives that run code or write a file while HAProxy parses them. */
static const char directives[] = "lua-load|module-load|ssl-engine|ssl-provider|ssl-passphrase-cmd|"
				 "backing-file|shm-stats-file|acme";

/* These load plug-ins. */
static const char filters[] = "opentracing|opentelemetry";

/* Cuts off the next word as it is written; "" at the end of the line. */
static const char *haproxy_effects_take_word(char **rest)
{
	char *word = *rest + strspn(*rest, " \t");
	char *end = word + haproxy_conf_word_len(word);
	*rest = end + (*end == ' ' || *end == '\t');
	*end = '\0';
	return word;
}

/* Whether a word has one of the prefixes, or could once HAProxy has expanded it. */
static bool haproxy_effects_may_be(const char *prefixes, const char *word)
{
	return text_has_prefix_of(prefixes, word) || strpbrk(word, "\"'\\") != NULL;
}

static bool haproxy_effects_are_in_line(char *line)
{
	const char *word = haproxy_effects_take_word(&line);
	/* HAProxy reports a misplaced modifier, and still applies the directive. */
	if (text_is_choice("no|default", word))
		word = haproxy_effects_take_word(&line);
	if (strcmp(word, "filter") == 0)
		return haproxy_effects_may_be(filters, haproxy_effects_take_word(&line));
	return haproxy_effects_may_be(directives, word);
}

bool haproxy_effects_are_possible(const char *text)
{
	char *copy = xstrdup(text);
	/* Some releases take these for blanks. */
	for (char *at = copy; (at = strpbrk(at, "\r\v\f")) != NULL;)
		*at = ' ';
	char *rest = copy;
	bool has_effects = false;
	for (char *line; !has_effects && (line = strsep(&rest, "\n")) != NULL;)
		has_effects = haproxy_effects_are_in_line(line);
	free(copy);
	return has_effects;
}
