/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Splits a paste into the parts that need different readers: each configuration, each kind of XML
 * document, and all other output, whose readers skip what is not theirs. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "parsers/detect/detect.h"

struct bytes;
struct vec;

/* A run of lines. The runs of a text follow each other without gaps. */
struct split_run {
	/* A configuration, FILE_CIB, FILE_STATUS_XML, SPLIT_OUTPUT, or FILE_UNKNOWN for the text
	 * between a configuration and the next part. */
	unsigned kind;
	size_t part; /* from 0; runs of one kind share it, unless they are configurations */
	size_t begin; /* offsets */
	size_t end;
	size_t first_line; /* from 1 */
	size_t last_line;
	bool has_remark; /* FILE_UNKNOWN: it has more than comments and prompts */
};

#define SPLIT_OUTPUT (FILE_STATUS_TEXT | FILE_STATISTICS | FILE_QUORUM | FILE_LOG)

/* Fills `runs` (struct split_run) for a decoded text, and returns the number of parts. */
size_t split_find(const char *text, size_t len, struct vec *runs);

/* Appends a part, with empty lines in place of the others, so that line numbers still hold. Returns
 * its kind, and the lines from its first run to its last. */
struct split_run split_copy(const char *text, const struct vec *runs, size_t part,
			    struct bytes *out);
