/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The conditions that stages of jobs check: one table with a name, the kind of its subject and a pure function each. A condition that does
 * not hold gives the reason in words for a person. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

struct cluster;
struct cluster_node;
struct job_values;
struct path;

/* The input of the conditions. */
struct job_view {
	const struct cluster *cluster;
	const struct path *path; /* of that cluster */
	const struct job_values *values;
	int64_t since_ms; /* wall clock: only later failures and fencings count; -1: none */
	const char *boot; /* the present boot_id of the round's node; NULL: unknown */
};

struct job_verdict {
	int8_t holds; /* TRI_UNKNOWN: data is missing */
	bool hopeless; /* waiting does not help */
	char why[400]; /* the reason if it does not hold or is unknown; else "" */
};

enum job_subject { JOB_SUBJECT_NONE = 0, JOB_SUBJECT_NODE, JOB_SUBJECT_RESOURCE };

struct job_condition {
	const char *name;
	const char *help; /* a phrase with the condition */
	enum job_subject subject;
	/* `subject` is the word after the name; `node` is the node of that name, if a node is expected. */
	void (*judge)(const struct job_view *view, const char *subject,
		      const struct cluster_node *node, struct job_verdict *out);
};

size_t job_condition_count(void);
const struct job_condition *job_condition_at(size_t index);

/* Checks the names and the number of words in "idle; others-well {node}". False with `err`. */
bool job_conditions_check(const char *conditions, struct error *err);

/* Returns the first condition that does not hold, else the first that is unknown. */
struct job_verdict job_conditions_judge(const struct job_view *view, const char *conditions);

bool job_conditions_have(const char *conditions, const char *name);

/* The conditions for a node to leave its cluster for a while: for jobs, and for `holter job ok-to-stop`. */
#define JOB_MAY_LEAVE(node) \
	"others-well " node "; quorum-without " node "; no-failures; fencing-works " node \
	"; copies-elsewhere " node "; servers-elsewhere " node "; idle"
