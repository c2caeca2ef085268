/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A page of text that is longer than its place: lines with roles, wrapped at words, that scroll. It is made
 * anew for each frame. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/vec.h"
#include "model/subject.h"
#include "ui/key.h"
#include "ui/surface.h"

#define PAGE_SEARCH_SIZE 64

struct page_line {
	size_t text; /* offsets into the page's text */
	size_t left;
	size_t tail; /* behind the text; 0: nothing */
	enum role role;
	enum role tail_role;
	enum role left_role;
	enum role
		sign_role; /* of the text's first character, where that is a sign; else ROLE_TEXT */
	int indent; /* of the text */
	int left_indent;
	size_t link; /* index into the page's links, or PAGE_NO_LINK */
	size_t first_span; /* index into the page's spans */
	size_t span_count;
};

#define PAGE_NO_LINK ((size_t)-1)

/* Zero-initialise to begin; `top` stays when the page is made anew. */
struct page {
	struct bytes text;
	struct page_line *lines;
	size_t count;
	size_t capacity;
	int width; /* of a line */
	int columns; /* beside each other in which it is drawn: lines go on in the next one */
	bool cut; /* lines that are wider are cut instead of wrapped */
	bool is_dense; /* page_gap() adds nothing; stays when the page is made anew */
	size_t top; /* the first line that is seen */
	int height; /* lines that were seen last */
	char search[PAGE_SEARCH_SIZE]; /* what is searched for; "" for nothing */
	size_t found; /* the line that the search is at */
	size_t added; /* the first line of what was added last */
	struct vec spans; /* see page_paint() */
	struct vec links; /* struct subject */
	struct subject linked; /* the one that is selected; SUBJECT_NONE: none */
	size_t linked_line; /* where it stood last */
};

void page_done(struct page *page);

/* Empties the page for lines of so many columns, which are wrapped. */
void page_begin(struct page *page, int width);

/* The same for a place so wide, which has two columns where that makes lines that are read with ease. */
void page_begin_wide(struct page *page, int width);

/* Whether from here on lines that are too wide are cut instead. A command (ROLE_COMMAND, ROLE_KEY)
 * still wraps, with backslashes, since such a page may also lose its last lines. */
void page_cut(struct page *page, bool cut);

/* An empty line, if the page is not empty. */
void page_gap(struct page *page);

/* A line, or more where the text is wider. What follows the first begins at `indent` too. */
void page_add(struct page *page, enum role role, int indent, const char *text);
void page_addf(struct page *page, enum role role, int indent, const char *fmt, ...)
	PRINTF_LIKE(4, 5);

/* A word at `left_indent` and a text beside it at `indent`. */
void page_pair(struct page *page, enum role left_role, int left_indent, const char *left,
	       enum role role, int indent, const char *text);

/* The same for a daemon's words or settings, in which nodes keep their real names (base/short_names.h). */
void page_quote(struct page *page, enum role left_role, int left_indent, const char *left,
		enum role role, int indent, const char *text);

/* Puts a note behind the text that was added last, or below it where it has no room there. */
void page_tail(struct page *page, enum role role, const char *note);

/* The text that was added last begins with a sign of this role. */
void page_sign(struct page *page, enum role role);

/* Gives some columns of the last line another role. */
void page_paint(struct page *page, int x, int width, enum role role);

/* Takes back the lines from this one on, of which none leads anywhere. */
void page_drop(struct page *page, size_t from);

/* Takes back the lines behind the first ones, of which the last then says that there is more. */
void page_limit(struct page *page, size_t lines);

/* What was added last leads to this thing: Up and Down go from one such line to the next as far as they are seen. */
void page_link(struct page *page, const struct subject *subject);

/* Where the selected line leads. False where none is selected. */
bool page_linked(const struct page *page, struct subject *out);

/* Selects none, on a page of something else. */
void page_unlink(struct page *page);

void page_draw(struct page *page, struct surface *surface, struct rect rect);

/* Searches for a text, whatever its case, from the first line that is seen on; "" ends that. Where it stands is
 * shown on each line. False where it stands nowhere. */
bool page_search(struct page *page, const char *text);

/* Scrolls: arrows, j and k, PgUp, PgDn, Home, End, g and G, the wheel; n and N go to the next place where what is
 * searched for stands and to the one before. False for any other key. */
bool page_key(struct page *page, const struct key *key);
