/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The pcs or crmsh command that has the same result as a step. It is derived from the step's typed change or call, never from its
 * arguments. Where a shell has no such command, or its command would also change something else, there is none, and Pacemaker's is shown.
 * tests/cli/test_dialect.py compares each with the real shell. Pure. */

#pragma once

#include "config/dialect.h"

struct arena;
struct cluster;
struct plan;
struct step;

/* How to show steps. All zero: as holter runs them. */
struct equivalents {
	enum dialect dialect;
	const struct cluster *cluster; /* that the steps are for; NULL: unknown */
};

/* The arguments, NULL-terminated and in `arena`; NULL: there is no equivalent. */
const char *const *equivalent_argv(const struct equivalents *in, const struct step *step,
				   struct arena *arena);

/* A copy of the step to show, which has the equivalent's arguments if there is one. Never run it. */
struct step equivalent_step(const struct equivalents *in, const struct step *step,
			    struct arena *arena);

/* A whole plan as one line to paste, in its arena. NULL unless it consists of Pacemaker's tools alone, without waits or checks, and at least
 * one has an equivalent. */
const char *equivalent_line(const struct equivalents *in, const struct plan *plan);
