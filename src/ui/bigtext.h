/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Text in block letters, as large as its place allows: two dots share a cell, one above the other, where the
 * terminal has block characters; in ASCII a dot is a cell or more. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "ui/bigfont.h"
#include "ui/surface.h"

#define BIGTEXT_LINES 4

struct bigtext {
	int width; /* in cells */
	int height;
	int columns; /* of a dot */
	int halves; /* half lines of a dot */
	bool narrow;
	const char *text; /* borrowed */
	size_t count;
	struct {
		size_t first; /* byte */
		size_t bytes;
	} lines[BIGTEXT_LINES];
};

/* Chooses the letters that cover most in which the text fits into width × height cells, broken at blanks into at most
 * `lines` lines. False, and `big` untouched, where the smallest do not fit or a character has no block letter:
 * then it is to be written as any other text. The text is borrowed. */
bool bigtext_fit(struct bigtext *big, const char *text, int width, int height, size_t lines,
		 bool ascii);

/* The same for one line, in narrow letters if the usual ones do not fit: they hold half as many again. `text` may be NULL. */
bool bigtext_squeeze(struct bigtext *big, const char *text, int width, int height, bool ascii);

/* The tallest of several forms of a text, or the first of these. Any of them may be NULL. */
bool bigtext_choose(struct bigtext *big, const char *const *forms, size_t count, int width,
		    int height, bool ascii);

/* The lines of the smallest letters. */
int bigtext_least_height(bool ascii);

#define BIGTEXT_PARTS 3

/* Texts on one line, in the same letters, and further apart than their words. */
struct bigtext_row {
	struct bigtext parts[BIGTEXT_PARTS];
	size_t count;
};

/* Texts that are NULL are left out. False if none remains, or they do not fit. */
bool bigtext_fit_row(struct bigtext_row *row, const char *const texts[BIGTEXT_PARTS], int width,
		     int height, bool ascii);

/* Spreads the parts over the width that they were fitted to. */
void bigtext_draw_row(const struct bigtext_row *row, struct surface *surface, struct rect rect,
		      enum role role);

void bigtext_draw(const struct bigtext *big, struct surface *surface, struct rect clip, int x,
		  int y, enum role role);
