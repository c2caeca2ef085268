/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The findings of a review of the configuration (review.h): not present problems, but future ones. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#include "model/problem.h"
#include "model/severity.h"

struct arena;

struct finding {
	const char *code; /* "no-monitor": never changes, since programs read it */
	/* CRITICAL: data is at risk, or a service fails at the next event. WARNING: it fails in a case that will come. INFO: worth
	 * knowing, and shown only on request. */
	enum severity severity;
	/* the thing to change: "vip", "totem.token"; with the code it is a key */
	const char *subject;
	const char *text; /* the mistake: a sentence without its full stop */
	const char *evidence; /* source and fact: "cib: ip=192.0.2.10 in vip and vip-old" */
	const char *effect; /* its effect in the future, in the same form */
	const char *command; /* fixes it; NULL: no single command does */
	const char *
		equivalent; /* the same with pcs, crmsh or Pacemaker's tools (--dialect), or NULL */
	const char *remedy; /* the remedy if the command is missing or not enough, or NULL */
	const char *remedy_command; /* with which `remedy` ends, or NULL; it has no preview */
	const char *source; /* the documentation of this */
	enum problem_code problem; /* of the rule that also reports it, or PROBLEM_NONE */
	/* The person who accepted the finding, and the reason; NULL: none. The end of that; 0: for good. */
	const char *accepted_by;
	const char *accepted_reason;
	int64_t accepted_until_ms;
};

/* Sorted by severity, the most dangerous first. */
struct findings {
	struct arena *arena;
	const struct finding *accepted; /* known, and not to be changed */
	size_t accepted_count;
	struct finding *items;
	size_t count;
	const char *const *untried; /* the checks that were left out, and why, in sentences */
	size_t untried_count;
	bool is_partial; /* a check that applies did not run to its end */
	const char *refuser; /* a daemon that refuses its file, or NULL */
};

/* The simulations of a review: on a copy of the CIB, Pacemaker's scheduler loses each node once,
 * and gets it back. */

enum review_outcome {
	REVIEW_NOWHERE, /* no other node ran it while the node was lost */
	REVIEW_RESTARTS, /* when the node came back */
	REVIEW_MOVES,
};

struct review_simulation {
	const char *node; /* the lost one */
	const char *resource; /* may have an instance number */
	const char *reason; /* of the scheduler, or NULL */
	enum review_outcome outcome;
};
