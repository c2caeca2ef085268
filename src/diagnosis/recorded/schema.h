/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The keys of a diagnosis document, and the members that they stand for. Keys and words are stored
 * in recordings: add to them, and never change one. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#define SCHEMA_HEAD "holter-diagnosis 1\n"

enum schema_type {
	SCHEMA_TEXT,
	SCHEMA_WORD, /* an enum */
	SCHEMA_FLAG,
	SCHEMA_NUMBER, /* int64_t */
	SCHEMA_TIME, /* the same; -1: none */
	SCHEMA_COUNT, /* size_t */
	SCHEMA_CAUSE, /* the same; PROBLEM_NO_CAUSE: none */
	SCHEMA_THING,
	/* These have a line for each item. */
	SCHEMA_THINGS,
	SCHEMA_NAMES,
};

struct schema_words {
	const char *const *items; /* by enumerator; only the first may be NULL */
	size_t count;
};

struct schema_member {
	const char *key;
	size_t offset;
	struct schema_words words;
	enum schema_type type;
	bool is_fact; /* part of DIAGNOSIS_FACTS */
};

/* Each list ends with a NULL key. The line of its first member begins a section. */
extern const struct schema_member schema_cluster[]; /* of struct diagnosis */
extern const struct schema_member schema_problem[]; /* of struct diagnosed_problem */
extern const struct schema_member schema_service[]; /* of struct diagnosed_service */
