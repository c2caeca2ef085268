/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A step of decode.h: removes the numbers and names that tools write in front of lines. */

#include "base/files/decode_steps.h"

#include <string.h>

#include "base/ascii.h"
#include "base/num.h"
#include "base/slice.h"
#include "base/text.h"

/* Maximum length of what is in front of the text of a line. */
#define START_MAX ((size_t)64)

/* A document whose first line is longer has none of this. */
#define HELD_MAX ((size_t)64 * 1024)

static size_t line_prefixes_count_blanks(const char *s, size_t len)
{
	return len - slice_trim_left((struct slice){ s, len }, " \t").len;
}

/* Length of this number in front of a line, "     1\t", "1:"; 0: the line has another one, or none. */
static size_t line_prefixes_number_len(const char *line, size_t len, int64_t number)
{
	int64_t value;
	size_t begin = line_prefixes_count_blanks(line, len);
	size_t end = begin + slice_digits((struct slice){ line + begin, len - begin });
	if (!num_i64_bytes(line + begin, end - begin, number, number, &value))
		return 0;
	if (end < len && (line[end] == ':' || line[end] == ' ' || line[end] == '\t'))
		return end + 1;
	return end == len ? end : 0;
}

/* Length of a name in front of a line, "node1: " of clush, "pcmk-1  | " of compose, or of a frame, "| ", "│". */
static size_t line_prefixes_word_len(const char *line, size_t len)
{
	static const char frame[] = "│";
	size_t name = 0;
	while (name < len && ascii_is_name(line[name]))
		name++;
	size_t n = name + line_prefixes_count_blanks(line + name, len - name);
	if (name > 0 && name + 1 < len && line[name] == ':' && line[name + 1] == ' ')
		return name + 2;
	if (n < len && line[n] == '|')
		return n + 1 + (n + 1 < len && line[n + 1] == ' ');
	return slice_begins((struct slice){ line, len }, frame) ? strlen(frame) : 0;
}

/* Length of what is in front of this line, which may have its end. */
static size_t line_prefixes_len(const struct decode_prefixes *prefixes, const char *line,
				size_t len)
{
	const struct bytes *word = &prefixes->word;
	len = slice_trim_right((struct slice){ line, len }, "\r\n").len;
	if (word->len == 0)
		return line_prefixes_number_len(line, len, prefixes->number + 1);
	/* An empty line has no blank behind the name. */
	size_t most = len + 1 == word->len && word->data[len] == ' ' ? len : word->len;
	return len >= most && memcmp(line, word->data, most) == 0 ? most : 0;
}

/* Looks at the first two lines with text: both must begin alike. Returns whether they are there. */
static bool line_prefixes_seek(struct decode_prefixes *prefixes, const char *text, size_t text_len,
			       bool end)
{
	const char *at = text;
	const char *last = at + text_len;
	bytes_reset(&prefixes->word);
	prefixes->number = 0;
	for (int lines = 0; lines < 2;) {
		const char *newline = memchr(at, '\n', (size_t)(last - at));
		size_t len = (size_t)((newline == NULL ? last : newline) - at);
		if (newline == NULL && len < START_MAX && !end && text_len < HELD_MAX)
			return false;
		bool is_empty =
			line_prefixes_count_blanks(at, len) + (len > 0 && at[len - 1] == '\r') >=
			len;
		if (!is_empty && lines == 0 && line_prefixes_number_len(at, len, 1) == 0)
			bytes_append(&prefixes->word, at, line_prefixes_word_len(at, len));
		if (!is_empty && line_prefixes_len(prefixes, at, len) == 0)
			break;
		prefixes->number += !is_empty;
		lines += !is_empty;
		prefixes->are_there = lines == 2;
		if (newline == NULL && lines < 2 && !end && text_len < HELD_MAX)
			return false;
		if (newline == NULL)
			break;
		at = newline + 1;
	}
	prefixes->number = 0;
	return true;
}

/* Takes a line, or its first part, without what is in front of it. */
static void line_prefixes_take_line(struct decode_prefixes *prefixes, const char *line, size_t len)
{
	size_t cut = prefixes->in_line ? 0 : line_prefixes_len(prefixes, line, len);
	prefixes->number += cut > 0;
	bytes_append(&prefixes->out, line + cut, len - cut);
}

void line_prefixes_cut(struct decode_prefixes *prefixes, const char **data, size_t *len, bool end)
{
	struct bytes *held = &prefixes->held;
	/* Most documents come in one piece, and need no copy. */
	if (!prefixes->are_known && held->len == 0 && *len > 0)
		prefixes->are_known = line_prefixes_seek(prefixes, *data, *len, end);
	if (prefixes->are_known && !prefixes->are_there)
		return;
	if (*len > 0)
		bytes_append(held, *data, *len);
	bytes_reset(&prefixes->out);
	if (held->len == 0)
		return;
	if (!prefixes->are_known)
		prefixes->are_known = line_prefixes_seek(prefixes, held->data, held->len, end);
	const char *at = held->data;
	const char *last = at + held->len;
	while (prefixes->are_known && at < last) {
		const char *newline = memchr(at, '\n', (size_t)(last - at));
		const char *to = !prefixes->are_there || newline == NULL ? last : newline + 1;
		if (prefixes->are_there && newline == NULL && !prefixes->in_line && !end &&
		    (size_t)(last - at) < START_MAX)
			break;
		if (prefixes->are_there)
			line_prefixes_take_line(prefixes, at, (size_t)(to - at));
		else
			bytes_append(&prefixes->out, at, (size_t)(to - at));
		prefixes->in_line = newline == NULL;
		at = to;
	}
	bytes_consume(held, (size_t)(at - held->data));
	*data = text_or(prefixes->out.data, "");
	*len = prefixes->out.len;
}

void line_prefixes_done(struct decode_prefixes *prefixes)
{
	bytes_done(&prefixes->word);
	bytes_done(&prefixes->held);
	bytes_done(&prefixes->out);
}
