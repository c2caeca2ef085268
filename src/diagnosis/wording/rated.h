/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The problems and their severities as scripts get them. If only its services' levels give an
 * incident its severity, its cause has that severity too, and is listed even if no rule reports it
 * any more. The rules' own severities stay as they are, because the alarm must not feed on itself.
 * Pure. */

#pragma once

#include "model/problem.h"

struct live_incident;

struct rated_problem {
	const struct problem *problem;
	enum severity severity;
	size_t index; /* in the problems; PROBLEM_NO_CAUSE: only its incident has it */
	size_t cause; /* its position in this list, or PROBLEM_NO_CAUSE */
	const struct live_incident *held; /* whose severity its line has taken, or NULL */
	bool is_bearer; /* it stands for that incident, and does not only share its line */
};

/* The worst come first, and effects directly after their cause. */
struct rated_list {
	struct rated_problem *items;
	size_t count;
	size_t *positions; /* of each of the problems */
	size_t lines[SEVERITY_COUNT]; /* as in struct problems */
};

/* Whether alerts may skip it. For a held incident's cause, all of that must be acknowledged. */
bool rated_is_acked(const struct rated_problem *rated);

/* The line that takes an open incident's severity, as 1 + the index of its first problem; or 0. That
 * is too slow for each row of a table, so the tracker stores it for rated_severity(). */
uint32_t rated_find_raised_line(const struct problems *problems, const struct live_incident *it);

enum severity rated_severity(const struct problems *problems, size_t index);

/* Borrows from the problems, which may be NULL. */
struct rated_list rated_list(const struct problems *problems, struct arena *arena);

/* The same with each problem's own severity, as a recording has stored it. */
struct rated_list rated_list_as_stored(const struct problems *problems, struct arena *arena);
