/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The catalogue of messages of resource agents and programs, with their meaning and helpful steps. Its rows are files
 * that a person can read and extend; doc/formats/messages.md describes them. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "parsers/catalogue/row.h"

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

/* Reads the rows of all files NAME.messages in these directories, up to a NULL. The last directory
 * is the site's: its rows have priority. A directory that does not exist is empty. The catalogue is
 * in the arena. */
const struct catalogue *catalogue_read(const char *const *dirs, struct arena *arena);

/* Fewer fixed characters do not identify a message of an agent for which the row was not written … */
#define CATALOGUE_DISTINCT 16
/* … and fewer than these do not identify its sender as well. */
#define CATALOGUE_UNIQUE 22

enum catalogue_sender {
	CATALOGUE_EXIT_REASON = 0, /* `agent` gave it as the reason of a failure */
	CATALOGUE_LOGGED, /* `agent` or `program` logged it */
	CATALOGUE_SOME_AGENT, /* Pacemaker quotes an agent without naming it */
	CATALOGUE_ANYONE,
};

struct catalogue_query {
	enum catalogue_sender sender;
	bool only_clues; /* rows without the field `clue` are ignored */
	bool is_request; /* a line of an access log, whose text a client has chosen */
	bool is_cut; /* only for the search itself: a pager has dropped its end */
	const char *agent; /* "ocf:heartbeat:IPaddr2"; NULL: it is from no agent */
	const char *operation; /* "start"; or NULL */
	int32_t code; /* its exit code; -1: not known */
	const char *
		program; /* the program that logs it, "pacemaker" for any of its daemons; NULL: none */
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
	const struct catalogue_row *cause; /* the kind of an error that the text omits; or NULL */
	struct catalogue_part parts[CATALOGUE_PARTS_MAX]; /* in order; unused ones are zero */
	const char *text; /* of the row that matches; NULL: the exit code does */
	size_t words; /* its length without the gaps */
	bool is_suspect; /* with or without a row: the message has a word that suggests an error */
	bool has_clue; /* a row with a clue matches, although it may not be the best */
};

/* Finds the row of a message. Rows that name the agent or program have priority, then those of the site, then the one with
 * the longest text. If the sender is unknown, the text must be one that only one sender has. Such a text is also found
 * under another program's name, which may be a log tag or a container. False if there is no row. */
bool catalogue_find(const struct catalogue *catalogue, const struct catalogue_query *query,
		    struct catalogue_found *found);

/* The row whose steps help. A message's own are meant for its usual cause. */
static inline const struct catalogue_row *catalogue_steps_row(const struct catalogue_found *found)
{
	return found->cause != NULL && found->cause->step_count > 0 ? found->cause : found->row;
}

/* Returns the text of this row that matches a message, whoever sent it; NULL if there is none. */
const char *catalogue_text_of(const struct catalogue *catalogue, const struct catalogue_row *row,
			      const char *message);

/* The directories of this program for catalogue_read(): its own, which is next to it where it was
 * built, and the site's. */
const char *const *catalogue_dirs(struct arena *arena);

/* Sets the directories of catalogue_shared(), which are borrowed. Without any it is empty. */
void catalogue_share(const char *const *dirs);

/* One catalogue for the process. It is read on its first use: most clusters do not need it. */
const struct catalogue *catalogue_shared(void);
