/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "parsers/sanitize/keepalived_conf.h"

#include <ctype.h>
#include <string.h>

#include "base/bytes.h"
#include "base/text.h"

static const char added_lines[] = "global_defs { dynamic_interfaces\nscript_user root }\n";

static const char host_keywords[] = "include|config_save_dir|tmp_config_directory|net_namespace|"
				    "script_user|user |user\t";

/* keepalived expands only those that the file defines, and its own, which begin with "_". */
static bool keepalived_conf_has_parameters(const char *s, const char *end)
{
	for (; s < end; s++) {
		if (*s != '$' && *s != '~')
			continue;
		const char *after = s + 1;
		while (isalnum((unsigned char)*after) || *after == '_')
			after++;
		if (text_has_prefix_of("$_|${_|~SEQ|~LST", s) ||
		    (*s == '$' && after[strspn(after, " \t")] == '='))
			return true;
	}
	return false;
}

/* The length of a statement, with its comment. */
static size_t keepalived_conf_statement_len(const char *s)
{
	bool in_quotes = false;
	size_t len = 0;
	for (; strchr(in_quotes ? "\n" : "\n{}#!", s[len]) == NULL; len++)
		in_quotes = in_quotes != (s[len] == '"');
	if (s[len] == '#' || s[len] == '!')
		len += strcspn(s + len, "\n");
	return len;
}

static bool keepalived_conf_needs_host(const char *s)
{
	s += strspn(s, " \t");
	if (*s == '@')
		s += strcspn(s, " \t\n{}");
	return text_has_prefix_of(host_keywords, s + strspn(s, " \t"));
}

bool keepalived_conf_copy(const char *text, size_t len, struct bytes *copy)
{
	bytes_append_string(copy, added_lines);
	bytes_append(copy, text, len);
	char *const end = copy->data + copy->len;
	char *const start = end - len;
	for (char *s = start; s < end;) {
		const size_t size = keepalived_conf_statement_len(s);
		if (keepalived_conf_needs_host(s))
			memset(s, ' ', size);
		s += size + 1;
	}
	/* keepalived may see a statement where we do not, as when it splits a long line. */
	for (char *s = start; (s = memmem(s, (size_t)(end - s), "include", 7)) != NULL;)
		*s = 'I';
	return !keepalived_conf_has_parameters(start, end);
}
