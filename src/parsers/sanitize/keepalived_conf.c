/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Makes a copy of an untrusted keepalived.conf that is safe to pass to `keepalived -t`. */

#include "parsers/sanitize/keepalived_conf.h"

#include <ctype.h>
#include <string.h>

#include "base/bytes.h"
#include "base/text.h"

static const char added_lines[] = "global_defs { dynamic_interfaces\nscript_user root }\n";

static const char host_keywords[] = "include|config_save_dir|tmp_config_directory|net_namespace|"
				    "script_user|user |user\t";

/* keepalived reads the rest of a longer line as a new one. */
#define LINE_LEN_MAX 1022

#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"

/* keepalived expands only those that the file defines, and its own, which begin with "_". */
static bool keepalived_conf_has_parameters(const char *s, const char *end)
{
	for (; s < end; s++) {
		if (*s != '$' && *s != '~')
			continue;
		const char *after = s + 1 + strspn(s + 1, NAME_CHARACTERS);
		if (text_has_prefix_of("$_|${_|~SEQ|~LST", s) ||
		    (*s == '$' && after[strspn(after, " \t")] == '='))
			return true;
	}
	return false;
}

/* Whether parameters could spell "include" or read the environment. Expansion joins words and
 * never splits one, so the file would need a word with which one of these names begins. */
static bool keepalived_conf_may_escape(const char *s, const char *end)
{
	for (const char *line = s; s < end; s++) {
		const size_t len = strspn(s, NAME_CHARACTERS);
		if (len > 0 && (strncmp(s, "include", len) == 0 || strncmp(s, "_ENV", len) == 0))
			return true;
		s += len;
		if (s - line > LINE_LEN_MAX)
			return true;
		if (*s == '\n')
			line = s + 1;
	}
	return false;
}

/* The length of a statement, without its comment. */
static size_t keepalived_conf_statement_len(const char *s)
{
	bool in_quotes = false;
	size_t len = 0;
	for (; strchr(in_quotes ? "\n" : "\n{}#!", s[len]) == NULL; len++) {
		in_quotes = in_quotes != (s[len] == '"');
		/* The braces of "${NAME}" are no block. */
		const size_t name = text_has_prefix(s + len, "${")
					    ? 2 + strspn(s + len + 2, NAME_CHARACTERS " ")
					    : 0;
		if (s[len + name] == '}')
			len += name;
	}
	return len;
}

static const char *keepalived_conf_keyword(const char *s)
{
	s += strspn(s, " \t");
	if (*s == '@')
		s += strcspn(s, " \t\n{}");
	return s + strspn(s, " \t");
}

bool keepalived_conf_is_top_level(const char *line)
{
	line += strspn(line, " \t");
	if (*line == '$')
		return isalpha((unsigned char)line[1]) || line[1] == '{' || line[1] == '_';
	return text_has_prefix_of(
		"@|~SEQ|~LST|include|global_defs|vrrp_|virtual_server|static_|track_|"
		"bfd_|garp_|linkbeat_|interface_|net_namespace|namespace_|instance "
		"|use_pid_dir|child_wait_time|SSL",
		line);
}

enum keepalived_copy keepalived_conf_copy(const char *text, size_t len, struct bytes *copy)
{
	bytes_append_string(copy, added_lines);
	bytes_append(copy, text, len);
	char *const end = copy->data + copy->len;
	char *const start = end - len;
	/* Comments are then removed, so that their words need not be judged. */
	const bool may_expand = keepalived_conf_has_parameters(start, end);
	bool includes = false;
	bool includes_in_block = false;
	bool uses_parameters = false;
	int depth = 0;
	for (char *s = start; s < end; s++) {
		const size_t size = keepalived_conf_statement_len(s);
		const char *keyword = keepalived_conf_keyword(s);
		if (text_has_prefix(keyword, "include")) {
			includes = true;
			includes_in_block |= depth > 0;
		}
		if (text_has_prefix_of(host_keywords, keyword))
			memset(s, ' ', size);
		uses_parameters |= memchr(s, '$', size) != NULL;
		s += size;
		const size_t comment = *s == '#' || *s == '!' ? strcspn(s, "\n") : 0;
		if (may_expand)
			memset(s, ' ', comment);
		s += comment;
		depth += (*s == '{') - (*s == '}');
	}
	/* keepalived may see a statement where we do not, as when it splits a long line. */
	for (char *s = start; (s = memmem(s, (size_t)(end - s), "include", 7)) != NULL;)
		*s = 'I';
	if (keepalived_conf_has_parameters(start, end) && keepalived_conf_may_escape(start, end))
		return KEEPALIVED_UNSAFE;
	return includes_in_block || (includes && uses_parameters) ? KEEPALIVED_PARTIAL
								  : KEEPALIVED_WHOLE;
}
