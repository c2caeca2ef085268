/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A page of parts with lines, which a report describes once. It is written as text, as Markdown for a ticket, or as HTML for a
 * mail. The function `fill_doc` of a report's content fills it:
 *
 *	doc->title = "Incident of 08:38:43";
 *	report_doc_part(doc, "Seen", "Nothing was found.");
 *	report_doc_line(doc, at_ms, "%s was lost", node)->code = line;
 *
 * Titles and code are borrowed. All texts are cleaned and escaped when they are written. */

#pragma once

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "base/attr.h"
#include "base/vec.h"
#include "model/severity.h"
#include "report/grid.h"

struct arena;
struct day_trends;
struct report_content;

struct report_doc_line {
	enum mark mark;
	int64_t at_ms; /* 0: no time; CLOCK_UNKNOWN: unknown time */
	const char *label; /* "Impact"; "": it continues the line before; or NULL */
	const char *text;
	const char *code; /* a command or a log line, which follows the text; or NULL */
	const char *source; /* where it was read; or NULL */
	bool follows; /* from the last line that does not: it stands below that */
};

struct report_doc {
	bool is_text; /* set by the format */
	const char *title; /* in a text, NULL: none */
	bool no_marks; /* in a text, lines begin without the column for a mark */
	/* After the title in a text, else below it. It gets the name of the zone; without a span, the
	 * content must name that. */
	const char *span;
	int64_t day_ms; /* lines of this day have times without the day; 0: all have it */
	const char *lead; /* introduction; or NULL */
	struct vec parts;
	struct vec lines;
	struct arena *arena; /* lives as long as the document */
};

/* The name of the zone that all times are in: the cluster's, or else the user's. */
const char *report_doc_zone(struct arena *arena);

/* Sets the time that the document covers. */
void report_doc_span(struct report_doc *doc, int64_t from_ms, int64_t to_ms);

/* Begins a part. `none` is its text if it gets no lines; NULL: it is left out then. `title` may be
 * NULL: the part is then only set off by an empty line. */
void report_doc_part(struct report_doc *doc, const char *title, const char *none);

/* Adds a part with a line for each sentence; without any, it is left out. */
void report_doc_list(struct report_doc *doc, const char *title, const char *const *sentences,
		     size_t count);

/* Begins a part of one day, whose lines have times without the day. Copies the title. */
void report_doc_day(struct report_doc *doc, const char *title);

/* Adds a line to the last part, with only a time and a text; a line before the first part is not written. Valid until the next call. */
struct report_doc_line *report_doc_line(struct report_doc *doc, int64_t at_ms, const char *fmt, ...)
	PRINTF_LIKE(3, 4);

/* Puts a table at the top of the last part, which must have no lines yet. Frees it later. */
void report_doc_table(struct report_doc *doc, struct grid grid);

/* Plots trends of one period in the last part, which has nothing else. They are borrowed. */
void report_doc_plot(struct report_doc *doc, const struct day_trends *trends);

/* In HTML, folds all but the first lines of the last part. None of them may follow from another. */
void report_doc_fold(struct report_doc *doc, size_t unfolded);

/* Copies a text that stands below the lines of the part. */
void report_doc_more(struct report_doc *doc, const char *fmt, ...) PRINTF_LIKE(2, 3);

/* Returns a text that lives as long as the document. */
const char *report_doc_text(struct report_doc *doc, const char *fmt, ...) PRINTF_LIKE(2, 3);

/* The function `write_content` of these formats. */
void report_doc_write_text(const struct report_content *content, FILE *out);
void report_doc_write_markdown(const struct report_content *content, FILE *out);
void report_doc_write_html(const struct report_content *content, FILE *out);
