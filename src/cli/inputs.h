/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The FILE arguments of `holter`, `status`, `check` and `review`. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "base/vec.h"
#include "config/settings.h"
#include "parsers/detect/detect.h"

struct bytes;

/* A file, or one part of a paste with several kinds (parsers/detect/split.h). */
struct input {
	const char *word; /* as typed */
	const char *name; /* for messages */
	char *path; /* can be read again: for "-" or a pipe, it is a private copy */
	struct detected detected;
	bool is_part;
};

/* Zero-initialize. */
struct inputs {
	struct input items[SETTINGS_ARGS_MAX];
	size_t count;
	size_t word_count; /* of the words that were added */
	unsigned kinds; /* of all */
	struct folder *dir; /* of the copies, or NULL */
	struct arena *arena; /* for names and notes; NULL before the first file */
	struct vec notes; /* const char *: what a conversion has left out */
	struct vec remarks; /* const char *: the names of the lines between parts */
	bool has_excerpt; /* a converted CIB has only some resources or constraints */
};

/* `word` is borrowed. False with `err` if no command can read the file. */
bool inputs_add(struct inputs *inputs, const char *word, struct error *err);

/* Adds the words of the command line that have not been added yet. */
bool inputs_complete(struct inputs *inputs, const struct settings *settings, struct error *err);
void inputs_done(struct inputs *inputs);

/* Appends the decoded text of a file of up to 16 MiB. */
bool inputs_read_text(const struct input *input, struct bytes *text, struct error *err);

/* Puts a converted copy in the place of a file. */
bool inputs_replace(struct inputs *inputs, size_t index, const struct bytes *data,
		    struct error *err);

/* The number of files that have one of these kinds. */
size_t inputs_count(const struct inputs *inputs, unsigned kinds);

/* The first of them, or NULL. */
const struct input *inputs_find(const struct inputs *inputs, unsigned kinds);

/* Their names with commas between them, or NULL. */
const char *inputs_names(const struct inputs *inputs, unsigned kinds, struct arena *arena);

/* Opens them as one saved history; there must be at least one. NULL with `err`. */
struct saved_history *inputs_open_history(const struct inputs *inputs, unsigned kinds,
					  struct error *err);

/* For a command that reads these kinds: prints the command line for each other file on standard
 * error. False with `err` instead if no file is left. */
bool inputs_accept(const struct inputs *inputs, unsigned kinds, struct error *err);

/* The subcommand for `holter FILE...`. */
const char *inputs_command(const struct inputs *inputs);
