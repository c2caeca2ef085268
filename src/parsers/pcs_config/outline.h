/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The lines of `pcs config` as a tree, by their indentation, and the words of a line. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct arena;

struct outline_line {
	const char *text; /* valid UTF-8, trimmed, and joined again if it was wrapped */
	size_t number; /* from 1 */
	size_t indent;
	bool is_heading;
	bool is_read; /* set by whoever has understood all of it */
	struct outline_line *parent;
	struct outline_line *child; /* the first */
	struct outline_line *last_child;
	struct outline_line *sibling;
	struct outline_line *next; /* in the text */
};

#define OUTLINE_FOREACH(line, parent) \
	for (struct outline_line *line = (parent)->child; line != NULL; line = line->sibling)

struct outline_grammar {
	bool (*is_heading)(const char *text);
	/* The heading that a line implies if it is under none, or NULL. Optional. */
	const char *(*imply_heading)(const char *text);
};

/* Returns the root, whose children are the headings and the lines that are under none. The depth of
 * the tree is limited. */
struct outline_line *outline_read(const char *text, size_t len,
				  const struct outline_grammar *grammar, struct arena *arena);

/* The text after the first of the labels "A:|B:" that it begins with, or NULL. */
const char *outline_after(const char *text, const char *labels);

struct outline_word {
	const char *name; /* of "NAME=VALUE" or "(NAME:VALUE)"; NULL: it is a plain word */
	const char *value; /* without quotes */
	bool is_in_parentheses;
};

struct outline_words {
	const struct outline_word *items;
	size_t count;
	size_t plain; /* the plain words at the beginning, outside of parentheses */
};

struct outline_words outline_split(const char *text, struct arena *arena);

/* Takes the first word if it is a plain one. NULL otherwise. */
const char *outline_take(struct outline_words *words);

/* Takes the first word if it is one of "a|b". */
bool outline_take_choice(struct outline_words *words, const char *choices);

/* Takes the plain words up to `stop`, which may be NULL, and joins them with `separator`. */
const char *outline_take_joined(struct outline_words *words, const char *stop,
				const char *separator, struct arena *arena);
