/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Escapes text for Markdown, and writes code spans and tables. */

#include "report/markdown.h"

#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "base/ascii.h"
#include "base/bytes.h"
#include "base/secret.h"
#include "base/short_names.h"
#include "base/text.h"
#include "report/grid.h"

#define DIGITS "0123456789"

/* Appends the text, masked and cleaned, without blanks at its ends. Returns it. */
static const char *markdown_clean(const char *text, struct bytes *out)
{
	struct bytes masked = { 0 };
	char piece[5];
	text = secret_mask_output(text, &masked);
	for (size_t taken; (taken = text_clean_next(text, piece)) > 0; text += taken) {
		if (out->len > 0 || piece[0] != ' ')
			bytes_append_string(out, piece);
	}
	bytes_done(&masked);
	while (out->len > 0 && out->data[out->len - 1] == ' ')
		out->data[--out->len] = '\0';
	return text_or(out->data, "");
}

/* Whether a colon begins a URL or the code of an emoji. The minutes of a time are none. */
static bool markdown_is_active_colon(const char *colon)
{
	const size_t len = strspn(colon + 1, "abcdefghijklmnopqrstuvwxyz_+-" DIGITS);
	return colon[1] == '/' ||
	       (len > 0 && colon[1 + len] == ':' && (len != 2 || strspn(colon + 1, DIGITS) != 2));
}

/* Whether a hyphen makes a reference to an issue, as in GitHub's "GH-12" and GitLab's "GL-12". */
static bool markdown_is_active_hyphen(const char *word, const char *hyphen)
{
	if (hyphen - word < 2 || strspn(hyphen + 1, DIGITS) == 0)
		return false;
	const char *prefix = hyphen - 2;
	return (prefix == word || !ascii_is_alnum(prefix[-1])) &&
	       (strncasecmp(prefix, "gh", 2) == 0 || strncasecmp(prefix, "gl", 2) == 0);
}

/* Whether a renderer could make more than text of the character at `s`, in a word that begins at
 * `word`. */
static bool markdown_is_active(const char *word, const char *s)
{
	switch (*s) {
	case '_': return s == word || !ascii_is_alnum(s[-1]) || !ascii_is_alnum(s[1]);
	case ':': return markdown_is_active_colon(s);
	case '-': return markdown_is_active_hyphen(word, s);
	case '.': return s - word >= 3 && strncasecmp(s - 3, "www", 3) == 0;
	/* Entities, and GitLab's references. */
	case '&':
	case '!':
	case '%': return ascii_is_alnum(s[1]) || s[1] == '"';
	default: return strchr("\\`*[]<>#~@$", *s) != NULL;
	}
}

/* Writes code between more backticks than it has in a row. */
static void markdown_put_span(FILE *out, const char *text, size_t len)
{
	const char *pad = text[0] == '`' || text[len - 1] == '`' ? " " : "";
	size_t longest = 0;
	for (size_t i = 0, run = 0; i < len; i++) {
		run = text[i] == '`' ? run + 1 : 0;
		longest = MAX(longest, run);
	}
	for (size_t i = 0; i <= longest; i++)
		fputc('`', out);
	fprintf(out, "%s%.*s%s", pad, (int)len, text, pad);
	for (size_t i = 0; i <= longest; i++)
		fputc('`', out);
}

/* A word with an active character becomes code. A backslash would not do: trackers find mentions
 * and references after they have removed it, and chats show it. */
static void markdown_put_word(FILE *out, const char *word, size_t len, bool is_first)
{
	/* At the start of a line, GitLab runs "/close". */
	bool is_active = is_first && word[0] == '/';
	for (size_t i = 0; i < len && !is_active; i++)
		is_active = markdown_is_active(word, word + i);
	if (!is_active) {
		fwrite(word, 1, len, out);
		return;
	}
	const size_t from = strspn(word, "(");
	size_t to = len;
	/* The sentence's punctuation stays outside, but not the end of ":smile:". */
	const char *punctuation = word[from] == ':' ? ",;)" : ",;):";
	while (to > from + 1 && strchr(punctuation, word[to - 1]) != NULL)
		to--;
	fwrite(word, 1, from, out);
	markdown_put_span(out, word + from, to - from);
	fwrite(word + to, 1, len - to, out);
}

/* Writes the first word of a line if it would begin a list, a rule or an underline. Returns the
 * bytes that it took. */
static size_t markdown_put_block_start(FILE *out, const char *text)
{
	const size_t len = strcspn(text, " ");
	const size_t digits = strspn(text, DIGITS);
	const bool is_number =
		digits > 0 && digits + 1 == len && strchr(".)", text[digits]) != NULL;
	if (len == 0 || (!is_number && strspn(text, "-+=") < len))
		return 0;
	fprintf(out, "%.*s\\%.*s", (int)digits, text, (int)(len - digits), text + digits);
	return len;
}

static void markdown_put(FILE *out, const char *text, bool is_cell)
{
	struct bytes shorter = { 0 };
	struct bytes clean = { 0 };
	const char *start = markdown_clean(short_names_apply(text, &shorter), &clean);
	for (const char *s = start + (is_cell ? 0 : markdown_put_block_start(out, start));
	     *s != '\0';) {
		/* Renderers disagree about a pipe in the code of a table, so it stays outside. */
		const size_t len = strcspn(s, " |");
		if (len > 0)
			markdown_put_word(out, s, len, s == start && !is_cell);
		else
			fputs(*s == '|' ? "\\|" : " ", out);
		s += MAX(len, 1);
	}
	bytes_done(&clean);
	bytes_done(&shorter);
}

void markdown_text(FILE *out, const char *before, const char *text, const char *after)
{
	if (text == NULL)
		return;
	fputs(before, out);
	markdown_put(out, text, false);
	fputs(after, out);
}

void markdown_code(FILE *out, const char *before, const char *text, const char *after)
{
	struct bytes clean = { 0 };
	if (text != NULL && markdown_clean(text, &clean)[0] != '\0') {
		fputs(before, out);
		markdown_put_span(out, clean.data, clean.len);
		fputs(after, out);
	}
	bytes_done(&clean);
}

static void markdown_put_cell(FILE *out, enum mark mark, const char *text)
{
	fputs("| ", out);
	if (mark != MARK_NONE)
		fprintf(out, "%s ", mark_glyph(mark, false));
	if (text_is_empty(text))
		return;
	markdown_put(out, text, true);
	fputc(' ', out);
}

static void markdown_put_rows(FILE *out, const struct grid *grid)
{
	const bool *known = grid_known_columns(grid);
	for (size_t i = 0; i < grid->column_count; i++) {
		if (known[i])
			markdown_put_cell(out, MARK_NONE, grid->columns[i].title);
	}
	fputs("|\n", out);
	for (size_t i = 0; i < grid->column_count; i++) {
		if (known[i])
			fputs(grid->columns[i].is_number ? "|--:" : "|---", out);
	}
	fputs("|\n", out);
	for (size_t row = 0; row < grid->rows.count; row++) {
		for (size_t i = 0; i < grid->column_count; i++) {
			if (known[i])
				markdown_put_cell(out, grid_mark(grid, row, i),
						  grid_cells(grid, row)[i]);
		}
		fputs("|\n", out);
	}
}

void markdown_table(FILE *out, const struct grid *grid)
{
	if (grid->rows.count > 0)
		markdown_put_rows(out, grid);
	else
		fputs("None.\n", out);
	markdown_text(out, "\n", grid->note, "\n");
}
