/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the commands and jobs that an operator may mean by some words, in any order: "node1
 * reboot", "take out web/app1", or pcs's "resource disable web". Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct arena;
struct cluster;
struct error;
struct job;

#define SUGGEST_WORDS_MAX 12

/* A command of the caller's own. Its suggestion has no arguments and no help, and is never exact,
 * so that any name with that word comes first. */
struct suggest_verb {
	const char *name;
	const char *synonyms; /* "save|ticket" */
};

struct suggest_query {
	const char *const *words;
	size_t count;
	bool is_typing; /* the last word may be only a beginning */
	const struct cluster *cluster; /* NULL: any word can be a name */
	const struct job *jobs; /* of the configuration */
	size_t job_count;
	const struct suggest_verb *verbs;
	size_t verb_count;
};

struct suggestion {
	const char *name; /* "move", "job patch" */
	const char *line; /* with the arguments that the words supply: "move web node2" */
	const char *help;
	int score;
	bool is_job;
	bool is_complete; /* no argument is missing */
	bool is_final; /* it can destroy data, or cannot be undone */
	bool is_exact; /* no word was taken as a beginning */
};

/* Returns their number. The best is first, and all are in the arena. */
size_t suggest_find(const struct suggest_query *query, struct arena *arena,
		    const struct suggestion **out);

/* Whether some command or job has this word among its synonyms, or as the type of its target. */
bool suggest_is_keyword(const char *word);

/* For a command line whose first word is no `what` ("command", "job"): sets `err` to the lines that
 * may be meant. Returns false, and leaves `err` alone, if there are none. */
bool suggest_instead(const char *what, const char *const *words, size_t count, struct error *err);
