/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A row of the catalogue, as doc/formats/messages.md describes it. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum catalogue_step_kind {
	CATALOGUE_LOOK, /* a program that changes nothing, with its arguments, to be run on the node */
	CATALOGUE_CHANGE, /* an operator command, as `holter do` takes it */
	CATALOGUE_ADVICE, /* a sentence */
	CATALOGUE_RUN, /* a program with which the operator carries out the advice just before it */
};

/* "{NAME}" in the words stands for a part of the message, or for a value of the cluster. */
struct catalogue_step {
	enum catalogue_step_kind kind;
	const char *words;
};

struct catalogue_texts {
	const char *const *items;
	size_t count;
};

enum catalogue_field {
	ROW_AGENT,
	ROW_PROGRAM,
	ROW_OPERATION,
	ROW_CODE,
	ROW_TEXT,
	ROW_BEGINS,
	ROW_KIND,
	ROW_PARAMETER,
	ROW_MEANS,
	ROW_EXPLAINS,
	ROW_LASTS,
	ROW_CLUE,
	ROW_REASON,
	ROW_LOOK,
	ROW_CHANGE,
	ROW_ADVICE,
	ROW_RUN,
	ROW_EXAMPLE,
	ROW_STATE,
	ROW_FIELD_COUNT
};

/* A line of a row as it was written, so that a mistake can be reported at its place. */
struct catalogue_line {
	enum catalogue_field field;
	unsigned number;
	const char *value;
};

/* The kinds that code treats specially. */
enum catalogue_role {
	CATALOGUE_FAULT = 0,
	CATALOGUE_HARMLESS, /* it only looks like trouble */
	CATALOGUE_ROUTINE, /* an exception from a wider row: nothing to report */
	CATALOGUE_RECOVERY, /* it ends the fault that has the same meaning */
	CATALOGUE_SUSPECT, /* words that suggest an error, but do not identify a message */
	CATALOGUE_FAILED_OPERATION,
	CATALOGUE_FAILED_FENCING,
};

/* Further steps are dropped: each row has a copy of its kind's steps. */
#define CATALOGUE_STEPS_MAX 32

/* A message, or a kind of messages. A row without a meaning or steps has those of its kind. */
struct catalogue_row {
	const char *agent; /* resource agents: "IPaddr2 ocf:linbit:drbd systemd:*"; NULL: any */
	const char *program; /* programs that log it: "kernel pacemaker-*"; NULL: any */
	const char *operation; /* "start monitor"; NULL: any */
	const char *code; /* exit codes: "5 6"; NULL: any */
	struct catalogue_texts
		texts; /* forms of the message; "{}" and "{NAME}" stand for any text. None: the row describes a kind */
	const char *kind;
	const char *parameter; /* the agent's parameter that the message is about; or NULL */
	const char *means;
	const char *explains; /* events that it can cause: "node-lost failure"; or NULL */
	int64_t lasts_ms; /* for this time after the message; 0: not given */
	const char *clue; /* the kind of evidence that it is: "out-of-memory"; or NULL */
	const char *reason; /* with `clue`: the phrase that an event gives as its reason */
	enum catalogue_role role;
	const struct catalogue_step *steps;
	size_t step_count;
	struct catalogue_texts examples;
	const struct catalogue_line *lines;
	size_t line_count;
	const char *path;
	const char *origin; /* "FILE:LINE" */
	bool is_left_out; /* its kind is unknown */
	bool is_sites; /* a site has added it */
	size_t kind_step_count; /* the last of `steps`, which are from its kind */
};
