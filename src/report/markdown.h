/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes text into CommonMark with GitHub's tables, so that it stays text: cleaned, masked, and with
 * no element, link, mention or emoji of its own. */

#pragma once

#include <stdio.h>

struct grid;

/* Writes a text between two unchanged pieces of Markdown; nothing if it is NULL. */
void markdown_text(FILE *out, const char *before, const char *text, const char *after);

/* The same for a command or a log line, as one code span with the nodes' real names. It must not be
 * in a table. */
void markdown_code(FILE *out, const char *before, const char *text, const char *after);

/* Writes the rows as a table without its empty columns, and then the note. */
void markdown_table(FILE *out, const struct grid *grid);
