/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lines of at most 80 columns on a stream; only commands are longer. All text is cleaned on its way, so that nothing from a
 * cluster can do more than be read; with `ascii` nothing but ASCII is written. Lines have no blanks at
 * their end. A no-break space is a blank at which lines are not broken. */

#pragma once

#include <stdbool.h>
#include <stdio.h>

#include "base/attr.h"
#include "report/tables/table.h"

#define SHEET_WIDTH 80

/* Longer texts are cut. */
#define SHEET_TEXT_SIZE 4096

/* Zero-initialise but for `out` and `ascii`. */
struct sheet {
	FILE *out;
	bool ascii;
	int column; /* where the next character stands, from 0 */
	int blanks; /* of which the last are still to be written */
	bool full; /* a text took more than its place: what follows stands on the next line */
	char text[SHEET_TEXT_SIZE]; /* what is being written */
	char cut[SHEET_TEXT_SIZE];
};

/* Ends the line. */
void sheet_end(struct sheet *sheet);

/* Goes to a column of this line, if it is not there yet. */
void sheet_to(struct sheet *sheet, int column);

/* Writes on this line, shortened in the middle to what is left of it. */
void sheet_put(struct sheet *sheet, const char *text);

/* Writes in `width` columns (or what is left of the line) and goes to their end. What is longer is never cut, since it may be a
 * name that somebody copies: it takes the room that it needs, and what follows stands below, in its columns. */
void sheet_cell(struct sheet *sheet, const char *text, int width, enum column_align align);

/* Writes words separated by blanks, in `width` columns; those that do not fit are counted: "+12". A last
 * word "+N" counts N more. The first word is never cut. */
void sheet_list(struct sheet *sheet, const char *text, int width);

/* Writes a glyph and a blank. */
void sheet_mark(struct sheet *sheet, enum mark mark);

/* Writes words from here on, on as many lines as they need, which begin at column `indent`. Does not
 * end the last line. */
void sheet_wrap(struct sheet *sheet, int indent, const char *text);

/* Writes a shell command from here on, and ends the line. It is never broken or cut, so that it can be pasted: the terminal wraps it. */
void sheet_command(struct sheet *sheet, const char *command);

/* Goes to column `indent`, writes words as sheet_wrap() does, and ends the line. */
void sheet_line(struct sheet *sheet, int indent, const char *fmt, ...) PRINTF_LIKE(3, 4);

/* Writes a label at a column, and goes to where its text begins. */
void sheet_label(struct sheet *sheet, int column, const char *label, int text_column);

/* Begins a line at a column with a severity: "✗ critical  ". What follows stands 11 columns behind. */
void sheet_severity(struct sheet *sheet, int column, enum severity severity);

/* An empty line and a line with a title and a rule to the end. */
void sheet_heading(struct sheet *sheet, const char *fmt, ...) PRINTF_LIKE(2, 3);
