/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What was observed at a problem's daemons: new log records, and what has changed or is unlike the
 * peers. Every output shows the same lines. Pure. */

#pragma once

#include "model/problem.h"

struct observation {
	bool is_log; /* else it is a difference */
	const char *text; /* "11:02:07 node1 and node2: MESSAGE" */
};

/* The log records first, each kind from best to worst. */
struct observations {
	const struct observation *items;
	size_t count;
};

/* Whether a quote is about the problem. Its list also has the unrelated ones. */
bool observations_has_quote(const struct problem *problem);

/* Up to three that are about the problem, without a record that its statement quotes. */
struct observations observations_best(const struct problem *problem, int64_t now_ms,
				      struct arena *arena);

/* All, with the sources of the records, and the searches that found nothing. */
struct observations observations_all(const struct problem *problem, int64_t now_ms,
				     struct arena *arena);

/* "log" or "differs"; "" for a further line of that kind. */
const char *observations_label(const struct observations *all, size_t index);

/* The best ones after `lead`, which may be NULL, as one text with semicolons. */
const char *observations_append(const char *lead, const struct problem *problem, int64_t now_ms,
				struct arena *arena);
