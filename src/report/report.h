/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The formats of all reports. A new one is a `struct report_format` in a file, and a row in list.h. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

#include "base/error.h"
#include "model/world.h"

/* Longer texts are cut. */
#define REPORT_TEXT_SIZE 2048

struct emitter;
struct grid;
struct report_doc;

/* A report other than the snapshot, as the functions that describe it. Each one gets `data`. A format calls only the one that it
 * needs. */
struct report_content {
	const void *data;
	const char *schema;
	void (*json)(struct emitter *e, const void *data); /* the members after "schema" */
	bool no_empty_line; /* after the JSON, as released */
	struct grid (*table)(const void *data);
	void (*fill_doc)(struct report_doc *doc,
			 const void *data); /* for text, Markdown and HTML */
	/* Layouts that a document cannot have; NULL: the document is written. A report with both
	 * needs no document. */
	void (*text)(FILE *out, const void *data);
	void (*html)(FILE *out, const void *data);
};

/* A format has one or more of the functions. */
struct report_format {
	const char *name; /* --format=NAME */
	bool includes_events; /* what has changed lately is in it: worth some seconds to find out */
	bool is_metrics; /* what only metrics tell is in it */
	/* Writes the whole world. False with `err` where writing failed; `out` is then useless. */
	bool (*write)(const struct world *world, FILE *out, struct error *err);
	void (*write_content)(const struct report_content *content, FILE *out);
	/* Writes a line with the names of the columns, then the rows. False with `err` if the format cannot hold them. */
	bool (*write_table)(const struct grid *grid, FILE *out, struct error *err);
};

/* A format of several commands is listed several times. */
extern const struct report_format *const report_formats[];
extern const size_t report_format_count;

/* The format of this name, or NULL. */
const struct report_format *report_format_find(const char *name);

/* Writes a report in the format of this name, which its command must offer. False with `err` if writing fails. */
bool report_write(const struct report_content *content, const char *format, FILE *out,
		  struct error *err);

/* The same for a grid, in a format that has `write_table`. Frees the grid. */
bool report_write_table(struct grid grid, const char *format, FILE *out, struct error *err);

/* Whether it is one of TABLE_FORMATS, which hold nothing but a table for programs. */
bool report_is_table(const char *format);

/* False with `err` if --table is given, and the format cannot write a table. */
bool report_check_table(const char *format, const char *table, struct error *err);

/* Writes a cleaned text between two unchanged ones; nothing if it is NULL. */
void report_put(FILE *out, const char *before, const char *text, const char *after);

/* Ends writing: false with `err` where something written so far did not arrive. For formats. If the reader of standard output has
 * left, as head does, the text of `err` is empty: a filter ends silently. */
bool report_flush(FILE *out, struct error *err);
