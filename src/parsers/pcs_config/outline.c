/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses the indented text of `pcs config` into a tree of lines. */

#include "parsers/pcs_config/outline.h"

#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/text.h"
#include "base/vec.h"

#define DEPTH_MAX 32
#define TAB_WIDTH 8

/* On a terminal, pcs 0.11 indents the rest of a long line by this. Its other steps are 1 or 2. */
#define WRAP_INDENT 4

struct outline {
	struct arena *arena;
	const struct outline_grammar *grammar;
	struct outline_line *open[DEPTH_MAX]; /* the root, a heading, and so on */
	size_t depth;
	struct outline_line *last;
	struct bytes held; /* the text of `last`, while it may continue */
};

/* Copies a line without the characters that XML cannot have. Returns its indentation. */
static size_t outline_clean(const char *s, struct bytes *out)
{
	size_t indent = 0;
	uint32_t code;
	for (; *s == ' ' || *s == '\t'; s++)
		indent += *s == '\t' ? TAB_WIDTH - indent % TAB_WIDTH : 1;
	bytes_reset(out);
	bytes_append_string(out, "");
	for (size_t len; (len = text_next(s, &code)) > 0; s += len) {
		char encoded[4];
		code = code == '\r' ? ' ' : text_clean_code(code);
		bytes_append(out, encoded, text_encode(code, encoded));
	}
	while (out->len > 0 && out->data[out->len - 1] == ' ')
		bytes_truncate(out, out->len - 1);
	return indent;
}

static void outline_flush(struct outline *o)
{
	if (o->held.len > 0)
		o->last->text = arena_strdup(o->arena, o->held.data);
	bytes_reset(&o->held);
}

/* Whether pcs or a mail program has wrapped the held line before this text. */
static bool outline_continues(const struct outline *o, const char *text, size_t indent)
{
	if (o->held.len == 0 || o->last->is_heading || o->last->parent == o->open[0])
		return false;
	const char *end = o->held.data + o->held.len;
	if (end[-1] == ':')
		return o->held.len > strlen("(id:") && strcmp(end - strlen("(id:"), "(id:") == 0;
	if (indent == 0)
		return text[0] == '(' || text[strcspn(text, " =")] == '=';
	return indent == o->last->indent + WRAP_INDENT;
}

enum outline_role {
	OUTLINE_HEADING,
	OUTLINE_ENTRY,
	OUTLINE_REMARK, /* it does not end the section that it interrupts */
};

static void outline_add(struct outline *o, size_t number, size_t indent, enum outline_role role)
{
	const bool is_heading = role == OUTLINE_HEADING;
	const bool is_remark = role == OUTLINE_REMARK;
	struct outline_line *line = arena_alloc(o->arena, sizeof(*line));
	*line = (struct outline_line){ .number = number,
				       .indent = indent,
				       .is_heading = is_heading };
	if (is_heading)
		o->depth = 1;
	while (!is_remark && o->depth > 2 &&
	       (o->depth == DEPTH_MAX || o->open[o->depth - 1]->indent >= indent))
		o->depth--;
	struct outline_line *parent = o->open[is_remark ? 0 : o->depth - 1];
	if (!is_remark)
		o->open[o->depth++] = line;
	line->parent = parent;
	if (parent->child == NULL)
		parent->child = line;
	else
		parent->last_child->sibling = line;
	parent->last_child = line;
	o->last->next = line;
	o->last = line;
}

/* Adds the heading that a line implies, if it needs one. Returns the line's own role. */
static enum outline_role outline_place(struct outline *o, const char *text, size_t number,
				       size_t indent)
{
	if (o->depth > 1 && indent > o->open[1]->indent)
		return OUTLINE_ENTRY;
	const char *heading =
		o->grammar->imply_heading == NULL ? NULL : o->grammar->imply_heading(text);
	if (heading == NULL)
		return OUTLINE_REMARK;
	outline_add(o, number, indent, OUTLINE_HEADING);
	o->last->text = heading;
	return OUTLINE_ENTRY;
}

static void outline_take_line(struct outline *o, const char *text, size_t number, size_t indent)
{
	if (text[0] == '\0' || (indent == 0 && text_has_prefix_of("#|$", text))) {
		outline_flush(o);
		return;
	}
	const bool is_heading = o->grammar->is_heading(text);
	if (is_heading || !outline_continues(o, text, indent)) {
		outline_flush(o);
		outline_add(o, number, indent,
			    is_heading ? OUTLINE_HEADING : outline_place(o, text, number, indent));
	} else if (o->held.data[o->held.len - 1] != '-') {
		bytes_append_string(&o->held, " ");
	}
	bytes_append_string(&o->held, text);
}

struct outline_line *outline_read(const char *text, size_t len,
				  const struct outline_grammar *grammar, struct arena *arena)
{
	struct outline_line *root = arena_alloc(arena, sizeof(*root));
	*root = (struct outline_line){ .text = "", .is_read = true };
	struct outline o = {
		.arena = arena, .grammar = grammar, .open = { root }, .depth = 1, .last = root
	};
	struct bytes copy = { 0 };
	struct bytes clean = { 0 };
	bytes_append(&copy, text, len);
	bytes_replace_nul(&copy);
	char *rest = copy.data;
	size_t number = 0;
	for (const char *line; (line = strsep(&rest, "\n")) != NULL;) {
		const size_t indent = outline_clean(line, &clean);
		outline_take_line(&o, clean.data, ++number, indent);
	}
	outline_flush(&o);
	bytes_done(&o.held);
	bytes_done(&copy);
	bytes_done(&clean);
	return root;
}

const char *outline_after(const char *text, const char *labels)
{
	for (size_t len; *labels != '\0'; labels += len + (labels[len] == '|')) {
		len = strcspn(labels, "|");
		if (strncmp(text, labels, len) == 0)
			return text + len + strspn(text + len, " ");
	}
	return NULL;
}

/* Reads up to one of `ends`. pcs escapes a quote only in a text that has both kinds. */
static const char *outline_scan(const char **at, const char *ends, struct arena *arena)
{
	struct bytes out = { 0 };
	const char *s = *at;
	const char quote = *s;
	if (quote != '"' && quote != '\'') {
		*at += strcspn(s, ends);
		return arena_strndup(arena, s, (size_t)(*at - s));
	}
	for (s++; *s != '\0' && *s != quote; s++) {
		s += s[0] == '\\' && s[1] == '"' && quote == '"';
		bytes_append(&out, s, 1);
	}
	s += *s == quote;
	*at = s + (*s == ',');
	return arena_take(arena, &out);
}

static struct outline_word outline_scan_word(const char **at, bool is_in_parentheses,
					     struct arena *arena)
{
	struct outline_word word = { .is_in_parentheses = is_in_parentheses };
	word.value = outline_scan(at, is_in_parentheses ? " =:)" : " =", arena);
	const char sign = **at;
	if (sign != '=' && (sign != ':' || !is_in_parentheses))
		return word;
	*at += 1 + (sign == ':' ? strspn(*at + 1, " ") : 0);
	word.name = word.value;
	word.value = outline_scan(at, is_in_parentheses ? " )" : " ", arena);
	return word;
}

struct outline_words outline_split(const char *text, struct arena *arena)
{
	struct vec items = { 0 };
	struct outline_words words = { .count = 0 };
	bool is_in_parentheses = false;
	while (*text != '\0') {
		const char *inside = outline_after(text, "(Options:|(");
		if (inside != NULL) {
			is_in_parentheses = true;
			text = inside;
		} else if (*text == ' ' || (*text == ')' && is_in_parentheses)) {
			is_in_parentheses = is_in_parentheses && *text == ' ';
			text++;
		} else {
			const struct outline_word word =
				outline_scan_word(&text, is_in_parentheses, arena);
			VEC_PUSH(&items, struct outline_word, word);
		}
	}
	words.count = items.count;
	words.items = vec_give(&items, sizeof(*words.items), arena);
	while (words.plain < words.count && words.items[words.plain].name == NULL &&
	       !words.items[words.plain].is_in_parentheses)
		words.plain++;
	return words;
}

const char *outline_take(struct outline_words *words)
{
	if (words->count == 0 || words->items->name != NULL || words->items->is_in_parentheses)
		return NULL;
	words->count--;
	words->plain -= words->plain > 0;
	return words->items++->value;
}

bool outline_take_choice(struct outline_words *words, const char *choices)
{
	return words->count > 0 && text_is_choice(choices, words->items->value) &&
	       outline_take(words) != NULL;
}

const char *outline_take_joined(struct outline_words *words, const char *stop,
				const char *separator, struct arena *arena)
{
	struct bytes out = { 0 };
	for (const char *word; (stop == NULL || !outline_take_choice(words, stop)) &&
			       (word = outline_take(words)) != NULL;)
		bytes_join(&out, separator, "%s", word);
	return arena_take(arena, &out);
}
