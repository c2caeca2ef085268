/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists the documents in the files of a directory or an archive. A file can hold several: a report
 * of supportconfig contains the CIB, logs and configurations, and crm report appends the XML of
 * crm_mon to its text. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/vec.h"
#include "history/archives/document.h"
#include "history/archives/parts_found.h"
#include "history/archives/store.h"
#include "parsers/detect/detect.h"

struct bytes;

/* The documents of a store: document.number is an index into `pieces`. Zero-initialise all but `list`. */
struct intake {
	struct saved_list *list; /* only used while documents are added */
	struct vec pieces; /* struct intake_piece */
};

struct intake_piece {
	size_t file; /* its number in the store */
	size_t begin; /* offset in the unpacked text */
	size_t len; /* SIZE_MAX: the whole text … */
	bool is_xml; /* … and of that only the last XML document */
};

struct intake_file {
	struct part part;
	size_t number;
	int64_t modified_ms;
	const char *data; /* packed or not; only needed if intake_needs_data() is true */
	size_t len;
};

void intake_done(struct intake *intake);

/* Whether the contents of a file are needed to list it: XML contains its time, and a report several documents. */
bool intake_needs_data(const struct part *part);

/* Adds the documents of a file, or a note if it is unreadable. */
void intake_add_file(struct intake *intake, const struct intake_file *given);

/* Appends the text of a piece of `data`, its file's contents. False with `err` if damaged: `out` has the lines before that.
 * `packed`: a piece that is a whole file stays packed. */
bool intake_read_piece(const struct intake_piece *piece, bool packed, const char *data, size_t len,
		       struct bytes *out, struct error *err);

/* Files with unknown names: their contents determine their type. Pure. */

/* Maximum of such files that are checked in a directory or an archive. */
#define UNNAMED_MAX 64

/* Notes how many were beyond that limit, if any. */
void intake_note_skipped(struct saved_list *list, size_t count);

/* The kinds of files that make a saved history on their own. */
#define INTAKE_DATED (FILE_CIB | FILES_STATUS | FILE_LOG)

/* The form in which a file of these kinds is listed. False if there is none. A status is listed
 * with the log that surrounds it. */
bool intake_choose_form(unsigned kinds, enum saved_form *form);

/* The kinds of files with known names that exist. */
struct unnamed_known {
	bool has_log;
	bool has_state;
};

struct unnamed_known intake_find_known(const struct saved_list *list);

/* Whether a file with an unknown name is useful, and its type: a state or a log if there is none yet, or the log of a cluster
 * daemon. */
bool intake_is_useful(const struct unnamed_known *known, const char *path, const char *data,
		      size_t len, enum saved_form *form);

/* As intake_read_piece() without a copy, for a log of 100 MB: moves the file's bytes to an empty `out`. False, and nothing has changed, if
 * the piece is not the whole file as it stands. */
bool intake_adopt_piece(const struct intake_piece *piece, struct bytes *file, struct bytes *out);
