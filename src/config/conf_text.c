/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "config/conf_text.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "base/contents.h"
#include "base/files/decode.h"
#include "base/text.h"

#define MAX_BYTES ((size_t)512 * 1024)

#define BLANKS " \t"

/* Overwrites the text before `end` with blanks, except newlines. */
static char *conf_text_blank(char *from, const char *end)
{
	for (; from < end; from++) {
		if (*from != '\n')
			*from = ' ';
	}
	return from;
}

/* Returns the end of the quoted string that begins at `s`; NULL: it is not closed. */
static char *conf_text_skip_quoted(char *s)
{
	char quote = *s++;
	while (*s != '\0' && *s != quote)
		s += s[0] == '\\' && s[1] != '\0' ? 2 : 1;
	return *s == '\0' ? NULL : s + 1;
}

/* Overwrites comments (#… and //… to the end of the line, and C's) with blanks, except in quotes. The line numbers stay. */
static void conf_text_blank_comments(char *text)
{
	for (char *s = text; !text_is_empty(s);) {
		if (*s == '"' || *s == '\'') {
			s = conf_text_skip_quoted(s);
		} else if (*s == '#' || (s[0] == '/' && s[1] == '/')) {
			s = conf_text_blank(s, s + strcspn(s, "\n"));
		} else if (s[0] == '/' && s[1] == '*') {
			const char *close = strstr(s + 2, "*/");
			s = conf_text_blank(s, close == NULL ? s + strlen(s) : close + 2);
		} else {
			s++;
		}
	}
}

/* Refuses values that libconfuse would misread: an address without quotes, whose // begins a comment, and typographic quotes.
 * Skips comments and quoted strings. */
static bool conf_text_check_quotes(const char *path, char *text, struct error *err)
{
	int line = 1;
	for (char *s = text; *s != '\0';) {
		char *next = s + 1;
		if (*s == '"' || *s == '\'')
			next = conf_text_skip_quoted(s);
		else if (*s == '#')
			next = s + strcspn(s, "\n");
		else if (s[0] == '/' && s[1] == '*')
			next = strstr(s + 2, "*/");
		else if (s[0] == '/' && s[1] == '/' && s > text && s[-1] == ':')
			return error_set(err,
					 "%s:%d: a URL must be quoted, because // starts a comment",
					 path, line);
		else if (s[0] == '/' && s[1] == '/')
			next = s + strcspn(s, "\n");
		else if (strncmp(s, "\xe2\x80\x9c", 3) == 0 || strncmp(s, "\xe2\x80\x9d", 3) == 0 ||
			 strncmp(s, "\xe2\x80\x9e", 3) == 0)
			return error_set(err, "%s:%d: typographic quotes are not allowed: use \"",
					 path, line);
		if (next == NULL)
			return true; /* not closed: conf_text_find_unclosed() reports that */
		for (; s < next; s++)
			line += *s == '\n';
	}
	return true;
}

bool conf_text_has_blank_value(const char *text, int line)
{
	while (--line > 0 && text != NULL) {
		text = strchr(text, '\n');
		text = text == NULL ? NULL : text + 1;
	}
	const char *value = text == NULL ? NULL : strpbrk(text, "=\n");
	if (value == NULL || *value == '\n')
		return false;
	value += 1 + strspn(value + 1, " \t");
	size_t len = strcspn(value, "\n");
	/* Two words, and the second one begins no other option. */
	size_t word = strcspn(value, " \t\n");
	size_t gap = strspn(value + word, " \t");
	return memchr(value, '"', len) == NULL && memchr(value, '\'', len) == NULL &&
	       memchr(value, '{', len) == NULL && memchr(value, '=', len) == NULL && word < len &&
	       word + gap < len && strchr("}\r", value[word + gap]) == NULL;
}

struct opened {
	char sign;
	int line; /* 0: nothing is open */
};

/* Finds a quote that is not closed, or the last such {. libconfuse takes the end of the file for its end, and prints characters
 * that it cannot parse. */
static struct opened conf_text_find_unclosed(char *text)
{
	struct opened nothing = { .line = 0 };
	int opened[16] = { 0 };
	size_t depth = 0;
	int line = 1;
	for (char *s = text; *s != '\0';) {
		bool quote = *s == '"' || *s == '\'';
		char *next = quote ? conf_text_skip_quoted(s) : s + 1;
		if (next == NULL)
			return (struct opened){ *s, line };
		if (*s == '{' && depth < sizeof(opened) / sizeof(opened[0]))
			opened[depth++] = line;
		else if (*s == '}' && depth > 0)
			depth--;
		for (; s < next; s++)
			line += *s == '\n';
	}
	return depth > 0 ? (struct opened){ '{', opened[depth - 1] } : nothing;
}

/* Moves the quotes of a value over the blanks at its ends, because no value has any there. `end` is behind the last quote. */
static void conf_text_trim_quoted(char *s, char *end)
{
	char quote = *s;
	char *first = s + 1 + strspn(s + 1, BLANKS);
	char *last = end - 1;
	if (first >= last)
		return; /* a value of blanks may be a key */
	while (strchr(BLANKS, last[-1]) != NULL)
		last--;
	if (last[-1] == '\\')
		return; /* an escaped blank is intended */
	*s = ' ';
	end[-1] = ' ';
	first[-1] = quote;
	*last = quote;
}

static void conf_text_trim_values(char *text)
{
	for (char *s = text; *s != '\0';) {
		if (*s != '"' && *s != '\'') {
			s++;
			continue;
		}
		char *end = conf_text_skip_quoted(s);
		if (end == NULL)
			return; /* not closed: conf_text_find_unclosed() reports that */
		conf_text_trim_quoted(s, end);
		s = end;
	}
}

/* Whether a line begins something other than a value: "NAME =", "NAME {", 'NAME "TITLE"' or "}". */
static bool conf_text_begins_option(const char *s)
{
	size_t name = strcspn(s, BLANKS "\r\n={}\"'(");
	const char *next = s + name + strspn(s + name, BLANKS);
	return name == 0 ? *s == '}' || *s == '\0'
			 : *next != '\0' && strchr("={\"'", *next) != NULL;
}

/* Returns the line of an option without a value, or 0. libconfuse would take the next word as its value. */
static int conf_text_find_valueless(char *text)
{
	int line = 1;
	for (char *s = text; *s != '\0';) {
		char *next = *s == '"' || *s == '\'' ? conf_text_skip_quoted(s) : s + 1;
		if (next == NULL)
			return 0;
		const char *value = next + strspn(next, BLANKS "\r\n");
		if (*s == '=' && memchr(next, '\n', (size_t)(value - next)) != NULL &&
		    conf_text_begins_option(value))
			return line;
		for (; s < next; s++)
			line += *s == '\n';
	}
	return 0;
}

static bool conf_text_refuse_size(const char *path, struct error *err)
{
	return error_set(err, "%s: configuration file is larger than %zu KiB", path,
			 MAX_BYTES / 1024);
}

bool conf_text_read(const char *path, struct bytes *out, bool *missing, struct error *err)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	if (missing != NULL)
		*missing = fd == -1 && (errno == ENOENT || errno == ENOTDIR);
	if (fd == -1)
		return error_set(err, "cannot open %s: %s", path, strerror(errno));

	const bool is_read = contents_read(fd, MAX_BYTES, out);
	const int saved_errno = errno;
	close(fd);
	if (!is_read && saved_errno == EFBIG)
		return conf_text_refuse_size(path, err);
	if (!is_read)
		return error_set(err, "cannot read %s: %s", path, strerror(saved_errno));
	struct bytes raw = *out;
	*out = (struct bytes){ 0 };
	bytes_append(out, "", 0);
	bool decoded = decode_whole(text_or(raw.data, ""), raw.len, MAX_BYTES, out, err);
	bytes_done(&raw);
	if (!decoded)
		return error_prefix(err, "%s", path);
	if (out->len > MAX_BYTES)
		return conf_text_refuse_size(path, err);
	if (strlen(out->data) != out->len)
		return error_set(err, "%s: not a text file", path);
	if (!conf_text_check_quotes(path, out->data, err))
		return false;
	conf_text_blank_comments(out->data);
	struct opened opened = conf_text_find_unclosed(out->data);
	if (opened.line > 0)
		return error_set(err, "%s:%d: the %c opened here is never closed", path,
				 opened.line, opened.sign);
	int valueless = conf_text_find_valueless(out->data);
	if (valueless > 0)
		return error_set(err, "%s:%d: missing value after =", path, valueless);
	conf_text_trim_values(out->data);
	return true;
}
