/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The values of a job, which replace "{NAME}" in the words of its stages. They are saved with its state, so a resumed job has the same.
 * Pure. */

#pragma once

#include "base/error.h"
#include "base/vec.h"

struct arena;

/* Names that all jobs use. */
#define JOB_NODE  "node" /* EACH: the node of the round */
#define JOB_TODO  "todo" /* EACH: the nodes still to come, with blanks between them */
#define JOB_DONE  "done" /* EACH: the nodes that are done */
#define JOB_LATE  "late" /* set if a wait of this round reached its limit */
#define JOB_AGAIN "again" /* one letter more each time that programs may run again */
#define JOB_ENDED "ended" /* set after the last stage, until the state is removed */
/* EACH: applications whose old primary the job repairs, with blanks between them */
#define JOB_FIXES "mends"

struct job_value {
	const char *name;
	const char *value;
};

struct job_values {
	struct arena *arena; /* of the strings */
	struct vec items; /* of struct job_value */
};

void job_values_done(struct job_values *values);

/* The value of a name, or NULL. */
const char *job_value(const struct job_values *values, const char *name);

/* `value` NULL: removes it. */
void job_value_set(struct job_values *values, const char *name, const char *value);

/* Appends a word to a value of words with blanks between them. */
void job_value_add(struct job_values *values, const char *name, const char *word);

/* Replaces "{NAME}" by the values. NULL with `err` if one is missing. */
const char *job_values_fill(const char *text, const struct job_values *values, struct arena *arena,
			    struct error *err);

/* Words with blanks between them: add one; remove one. */
const char *job_words_add(const char *words, const char *name, struct arena *arena);
const char *job_words_without(const char *words, const char *name, struct arena *arena);
