/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A step of decode.h: empties lines with a shell's prompt and command, or a fence of Markdown. */

#include "base/files/decode_steps.h"

#include <string.h>

#include "base/ascii.h"
#include "base/lines.h"
#include "base/text.h"

/* Maximum length of a prompt with its command. */
#define LINE_MAX_BYTES ((size_t)1024)

static const char fence[] = "```";

static bool prompt_begins(const char *s, size_t len, const char *words)
{
	size_t n = strlen(words);
	return memcmp(s, words, len < n ? len : n) == 0;
}

/* Length of the user's or host's name at `s`. */
static size_t prompt_name_len(const char *s, size_t len)
{
	size_t n = 0;
	while (n < len && ascii_is_name(s[n]))
		n++;
	return n;
}

/* Whether a line begins like a prompt: "[root@node1 ~]# ", "root@node1:~# ", or "node1:~ # " of SUSE. Returns the length of the
 * checked part, or 0. */
static size_t prompt_begin_len(const char *s, size_t len)
{
	size_t n = len > 0 && s[0] == '[';
	bool has_user = n > 0;
	n += prompt_name_len(s + n, len - n);
	if (n < len && s[n] == '@')
		n += 1 + prompt_name_len(s + n + 1, len - n - 1);
	else if (n < len && has_user)
		return 0;
	if (n == len)
		return len;
	if (s[0] == '[')
		return s[n] == ' ' || s[n] == ']' ? n : 0;
	return n > 0 && s[n] == ':' && (n + 1 == len || s[n + 1] == '~' || s[n + 1] == '/') ? n : 0;
}

/* Whether a line must be emptied: a fence, or a prompt that ends with a sign and a blank, or with the line. */
static bool prompt_is(const char *s, size_t len)
{
	if (len >= LINE_MAX_BYTES)
		return false;
	if (len >= strlen(fence) && prompt_begins(s, len, fence))
		return true;
	size_t n = prompt_begin_len(s, len);
	if (n == 0 || n == len)
		return false;
	for (; n < len; n++) {
		bool ends = n + 1 == len || s[n + 1] == ' ' || s[n + 1] == '\r';
		if (strchr("#$%>", s[n]) != NULL && s[n] != '\0' && ends)
			return true;
	}
	return false;
}

/* Whether an incomplete line may become such a line. */
static bool prompt_may_be_prompt(const char *s, size_t len)
{
	return len < LINE_MAX_BYTES &&
	       (prompt_begins(s, len, fence) || prompt_begin_len(s, len) > 0);
}

/* Adds the rest of the held line; returns its length. */
static size_t prompt_complete_held(struct decode_prompt *prompt, const char *data, size_t len,
				   bool end)
{
	struct bytes *held = &prompt->held;
	const char *newline = memchr(data, '\n', len);
	size_t more = newline == NULL ? len : (size_t)(newline - data);
	bytes_append(held, data, more);
	if (newline == NULL && !end && prompt_may_be_prompt(held->data, held->len))
		return more;
	const bool is_whole = newline != NULL || end;
	if (!is_whole || !prompt_is(held->data, held->len))
		bytes_append(&prompt->out, held->data, held->len);
	prompt->in_line = newline == NULL;
	bytes_reset(held);
	return more;
}

/* Takes the line at `data`, or its first part; returns whether it is left out. */
static bool prompt_check_line(struct decode_prompt *prompt, const char *data, size_t len,
			      bool whole)
{
	if (prompt->in_line)
		return false;
	if (whole)
		return prompt_is(data, len);
	if (len > 0 && prompt_may_be_prompt(data, len)) {
		bytes_append(&prompt->held, data, len);
		return true;
	}
	return false;
}

void prompt_cut(struct decode_prompt *prompt, const char **data, size_t *len, bool end)
{
	const char *at = *data;
	const char *last = at + *len;
	bytes_reset(&prompt->out);
	if (prompt->held.len > 0)
		at += prompt_complete_held(prompt, at, *len, end);
	const char *kept = at; /* from here on nothing is in `out` */
	for (struct slice rest = slice_between(at, last), line; lines_next(&rest, &line);) {
		const bool is_complete = lines_is_complete(line, rest);
		if (prompt_check_line(prompt, line.s, line.len, is_complete || end)) {
			bytes_append(&prompt->out, kept, (size_t)(line.s - kept));
			kept = line.s + line.len;
		}
		prompt->in_line = !is_complete && prompt->held.len == 0;
	}
	if (prompt->out.len == 0 && kept == *data)
		return;
	bytes_append(&prompt->out, kept, (size_t)(last - kept));
	*data = text_or(prompt->out.data, "");
	*len = prompt->out.len;
}

void prompt_done(struct decode_prompt *prompt)
{
	bytes_done(&prompt->held);
	bytes_done(&prompt->out);
}
