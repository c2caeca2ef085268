/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The way from a failure to its reason in a log, for `holter events`, `holter explain` and the problems of a live cluster. Pacemaker often
 * logs only "error" as the result. The reason is in other lines shortly before it: of the resource agent, its output, a fence agent, or the
 * service itself. The first of them is usually the specific one, and the last one only sums up. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "history/timeline/log_line.h"

/* Pacemaker logs an agent's output at most this long before or after the result. */
#define FAILURE_OUTPUT_MS INT64_C(2000)

/* An agent may run on for this long after it has logged what is wrong. */
#define FAILURE_BEFORE_MS INT64_C(120000)

enum failure_line_kind {
	FAILURE_AGENT, /* a resource agent logs an error, or gives an exit reason */
	FAILURE_ALERT, /* its output has an alert of HAProxy, of which only the first counts */
	FAILURE_OUTPUT, /* its other output */
	FAILURE_FENCE_AGENT,
	FAILURE_SERVICE, /* any other program logs an error */
};

/* What a line contributes. The pieces are in the line. */
struct failure_line {
	enum failure_line_kind kind;
	struct slice speaker; /* the resource; for a fence agent or a service, its name */
	struct slice text;
	bool is_error; /* fence agents also print harmless warnings and their usage */
};

bool failure_lines_parse(const struct log_line *line, struct failure_line *out);

/* "1 (unknown error)" is "unknown error". */
struct slice failure_lines_plain(struct slice result);

/* The exit reason in "error (no answer)" or "error: no answer"; empty if there is none. */
struct slice failure_lines_exit_reason(struct slice result);

/* Whether a program or systemd unit can be the service of a resource. `agent` can be NULL. */
bool failure_lines_is_service(struct slice service, const char *resource, const char *agent);

struct failure_quote {
	char text[1024]; /* with its secrets; empty: none */
	int64_t at_ms;
	size_t tag; /* the caller's */
};

/* What one speaker has said during its last operation. */
struct failure_speaker {
	enum failure_line_kind kind; /* FAILURE_AGENT for all lines about a resource */
	char name[128];
	char host[64];
	char agent[64]; /* as it logs itself: "IPaddr2"; empty: unknown */
	char operation[16]; /* whose failure these words have explained; empty: none yet */
	int64_t at_ms;
	uint64_t turn; /* of its last line; 0: unused */
	struct failure_quote first;
	struct failure_quote last;
	struct failure_quote first_output; /* that reads like an error */
	struct failure_quote last_output;
};

/* At most this many resources and programs fail at once. */
#define FAILURE_SPEAKERS_MAX 16

/* The recent failure lines in one log. Zero-initialize. */
struct failure_lines {
	struct failure_speaker speakers[FAILURE_SPEAKERS_MAX];
	uint64_t turns;
};

/* Notes what a line contributes. False if it adds nothing to what its agent has just said. */
bool failure_lines_add(struct failure_lines *lines, const struct log_line *line,
		       const struct failure_line *parsed, int64_t at_ms, size_t tag);

struct failure_question {
	const char *operation; /* "start" */
	const char *resource; /* NULL: a fencing has failed */
	const char *agent; /* "stonith:fence_ipmilan"; NULL: unknown */
	const char *node; /* or NULL */
	struct slice host; /* that logs the result */
	struct slice result;
	int64_t at_ms;
};

/* Valid until the next line is added. All can be NULL. */
struct failure_answer {
	const struct failure_speaker
		*speaker; /* the fence agent or service, or else the resource */
	const char *agent; /* as it logs itself */
	const struct failure_quote *reason; /* stands in for an exit reason that the result lacks */
	const struct failure_quote *first; /* the first specific line, if it says something else */
	bool is_new; /* no earlier report of a failure had these words */
};

struct failure_answer failure_lines_find(struct failure_lines *lines,
					 const struct failure_question *question);
