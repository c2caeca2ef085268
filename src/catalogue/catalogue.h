/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The catalogue of messages of resource agents and programs, with their meaning and helpful steps. Its rows are files
 * that a person can read and extend; doc/messages.md describes them. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalogue/row.h"

struct arena;

#define CATALOGUE_PARTS_MAX 8

/* A file that is not a catalog at all has a mistake on every line. */
#define CATALOGUE_MISTAKES_MAX 100

struct catalogue {
	const struct catalogue_row *rows;
	size_t count;
	struct catalogue_texts errors; /* "FILE:LINE: MISTAKE": these rows are left out */
	const char *site_directory; /* NULL: there are no directories */
	const struct catalogue_index *index;
};

/* Reads the rows of all files NAME.messages in these folders, up to a NULL. The last folder is the site's: its rows have
 * priority. A folder that does not exist is empty. The catalogue is in the arena. */
const struct catalogue *catalogue_read(const char *const *folders, struct arena *arena);

struct catalogue_said {
	bool is_anyones; /* the message can be from any agent or program but `program`, which only quotes it */
	const char *agent; /* "ocf:heartbeat:IPaddr2"; NULL: it is from no agent */
	const char *operation; /* "start"; or NULL */
	int32_t code; /* its exit code; -1: not known */
	const char *program; /* the program that logs it; NULL: none */
	size_t program_len;
	const char *text;
	size_t len;
};

/* The text in a message for "{NAME}". */
struct catalogue_part {
	const char *name;
	size_t name_len;
	const char *s;
	size_t len;
};

struct catalogue_found {
	const struct catalogue_row *row;
	const struct catalogue_row *rival; /* matches as well, so that one is too vague; or NULL */
	struct catalogue_part parts[CATALOGUE_PARTS_MAX]; /* in order; unused ones are zero */
};

/* Finds the row of a message. Rows that name the agent or program have priority, then those of the site, then the one with
 * the longest text. False if there is none. */
bool catalogue_find(const struct catalogue *catalogue, const struct catalogue_said *said,
		    struct catalogue_found *found);

/* Returns the text of this row that matches a message, whoever sent it; NULL if there is none. */
const char *catalogue_text_of(const struct catalogue *catalogue, const struct catalogue_row *row,
			      const char *message);

/* The folders of this program for catalogue_read(): its own, which is next to it where it was built, and the site's. */
const char *const *catalogue_folders(struct arena *arena);

/* Sets the folders of catalogue_shared(), which are borrowed. Without any it is empty. */
void catalogue_share(const char *const *folders);

/* One catalogue for the process. It is read on its first use: most clusters do not need it. */
const struct catalogue *catalogue_shared(void);
