/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Escapes untrusted `crm configure show` output, so that crmsh can convert it safely. */

#include "parsers/sanitize/crm_show.h"

#include <ctype.h>
#include <stdbool.h>
#include <string.h>

#include "base/bytes.h"
#include "base/num.h"
#include "base/text.h"

/* A byte is encoded as MARK and two hexadecimal digits. NOTHING stands for no byte. */
#define MARK    "H0LT"
#define NOTHING MARK "00"

static const char keywords[] = "node|primitive|group|clone|ms|master|bundle|rsc_template|location|"
			       "colocation|collocation|order|"
			       "rsc_ticket|property|rsc_defaults|op_defaults|fencing_topology|tag|"
			       "alert|role|user|acl_target|"
			       "acl_group";

struct crm_statement {
	struct bytes keyword;
	size_t words;
};

static bool crm_show_is_plain(const char *s, size_t at, bool is_quoted)
{
	if (text_has_prefix(s + at, MARK) || (s[at] == '.' && s[at + 1] == '.'))
		return false;
	return (isascii(s[at]) && isalnum((unsigned char)s[at])) ||
	       strchr("_.,:=@+-", s[at]) != NULL || (s[at] == '#' && at == 0 && !is_quoted);
}

static void crm_show_put_encoded(const char *s, size_t len, bool is_quoted, bool is_agent,
				 struct bytes *out)
{
	if (len == 0 || (is_agent && memchr(s, ':', len) == NULL))
		bytes_append_string(out, NOTHING);
	for (size_t i = 0; i < len; i++) {
		if (crm_show_is_plain(s, i, is_quoted))
			bytes_append(out, s + i, 1);
		else
			bytes_printf(out, MARK "%02x", (unsigned char)s[i]);
		if (is_agent && s[i] == ':')
			bytes_append_string(out, NOTHING);
	}
}

/* `word` is without its quotes. */
static void crm_show_put_word(const struct crm_statement *statement, const struct bytes *word,
			      bool is_quoted, struct bytes *out)
{
	const char *s = word->data;
	bool is_third = statement->words == 2;
	bool is_agent = text_is_choice("primitive|rsc_template", statement->keyword.data) &&
			s[0] != '@' && (is_third || strcspn(s, ":") < strcspn(s, "="));
	bool is_pattern = is_third && strcmp(statement->keyword.data, "location") == 0 &&
			  word->len > 2 && s[0] == '/' && s[word->len - 1] == '/';
	/* The priority of a set of parameters, "2:", is no agent. */
	is_agent = is_agent && (is_third || !isdigit((unsigned char)s[0]));
	if (!is_quoted && text_is_choice("(|)|[|]|{|}", s)) {
		bytes_append_string(out, s);
	} else if (is_pattern) {
		bytes_append_string(out, "/");
		crm_show_put_encoded(s + 1, word->len - 2, true, false, out);
		bytes_append_string(out, "/");
	} else {
		size_t dollar = !is_agent && text_has_prefix_of("$id=|$id-ref=|$role=", s);
		bytes_append(out, s, dollar);
		crm_show_put_encoded(s + dollar, word->len - dollar, is_quoted, is_agent, out);
		if (word->len > 0 && s[word->len - 1] == '=')
			bytes_append_string(out, NOTHING);
	}
}

/* Reads a word as a shell does, up to the end of its line at most. Returns whether it had quotes. */
static bool crm_show_scan_word(const char **at, const char *end, struct bytes *word)
{
	char quote = '\0';
	bool is_quoted = false;
	const char *s = *at;
	bytes_reset(word);
	bytes_append_string(word, "");
	for (; s < end && *s != '\n' && (quote != '\0' || !isspace((unsigned char)*s)); s++) {
		if (quote == '"' && *s == '\\' && s + 1 < end && (s[1] == '"' || s[1] == '\\')) {
			bytes_append(word, ++s, 1);
		} else if (quote == '\0' ? *s == '"' || *s == '\'' : *s == quote) {
			quote = (char)(quote == '\0' ? *s : '\0');
			is_quoted = true;
		} else if (*s != '\0') {
			bytes_append(word, s, 1);
		}
	}
	*at = s;
	return is_quoted;
}

/* Copies the statement at `*at` as one line. A backslash at the end of a line continues it. */
static void crm_show_copy_statement(const char **at, const char *end,
				    struct crm_statement *statement, struct bytes *out)
{
	struct bytes word = { 0 };
	bool continues = false;
	while (*at < end && (**at != '\n' || continues)) {
		if (isspace((unsigned char)**at)) {
			(*at)++;
			continue;
		}
		bool is_quoted = crm_show_scan_word(at, end, &word);
		continues = !is_quoted && strcmp(word.data, "\\") == 0;
		if (continues)
			continue;
		if (statement->words == 0)
			bytes_append_string(&statement->keyword, word.data);
		else
			bytes_append(out, " ", 1);
		crm_show_put_word(statement, &word, is_quoted, out);
		statement->words++;
	}
	bytes_append(out, "\n", 1);
	bytes_done(&word);
}

size_t crm_show_encode(const char *text, size_t len, struct bytes *out)
{
	size_t raw = 0;
	for (const char *at = text, *end = text + len; at < end; at += at < end) {
		struct crm_statement statement = { .words = 0 };
		size_t before = out->len;
		crm_show_copy_statement(&at, end, &statement, out);
		raw += text_is_choice("xml", statement.keyword.data);
		if (statement.words < 2 || !text_is_choice(keywords, statement.keyword.data))
			bytes_truncate(out, before);
		bytes_done(&statement.keyword);
	}
	return raw;
}

void crm_show_decode(const char *xml, struct bytes *out)
{
	const char *mark;
	while ((mark = strstr(xml, MARK)) != NULL) {
		bytes_append(out, xml, (size_t)(mark - xml));
		xml = mark + strlen(MARK);
		if (num_hex(xml[0]) < 0 || num_hex(xml[1]) < 0)
			continue;
		const unsigned char byte = (unsigned char)(num_hex(xml[0]) << 4 | num_hex(xml[1]));
		xml += 2;
		if (byte >= ' ' && strchr("<>&\"'", byte) != NULL)
			bytes_printf(out, "&#%u;", byte);
		else if (byte >= ' ')
			bytes_append(out, &byte, 1);
		else if (byte != 0)
			bytes_append(out, " ", 1);
	}
	bytes_append_string(out, xml);
}
