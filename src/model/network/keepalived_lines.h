/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Turns a keepalived.conf into the lines that keepalived parses on one host: it applies "@host",
 * "$NAME" and "include", and drops comments. Pure; accepts any text. Source: keepalived.conf(5). */
#pragma once

#include <stdbool.h>

#include "model/statement.h"

struct arena;
struct bytes;
struct vec;

struct keepalived_file {
	const char *path;
	const char *text;
};

/* Appends the files (struct keepalived_file) that match a pattern, in the order of their names.
 * False if it is unknown which ones do, or one cannot be read. */
typedef bool keepalived_find_fn(void *user, const char *pattern, struct vec *files);

struct keepalived_input {
	struct keepalived_file file; /* its path may be NULL */
	const char *id; /* the host's name, or keepalived's --config-id; NULL: unknown */
	keepalived_find_fn *find; /* NULL: no include can be resolved */
	void *user;
	struct bytes *as_written; /* if not NULL, it gets the original lines in the same order */
};

struct keepalived_lines {
	const char *text; /* what cannot be resolved is left as it was written */
	struct names ids; /* that the "@" lines name, each once */
	bool has_negation; /* a line begins with "@^" */
};

struct keepalived_lines keepalived_lines_expand(const struct keepalived_input *input,
						struct arena *arena);

/* Whether a word is "include" or a variant of it, such as "includer". */
bool keepalived_lines_is_include(const char *word);
