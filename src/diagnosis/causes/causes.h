/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds to problems what an operator would look up next: the change that was made just before, with the step that reverts it, and what
 * the failing service has logged. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/problem.h"

struct arena;
struct cluster;
struct history;

/* Problems that the rules have found and linked to their causes, before their texts are made. */
struct causes {
	const struct cluster *cluster;
	const struct history *history; /* or NULL */
	struct problem *problems;
	size_t count;
	int64_t now_ms;
	struct arena *arena; /* of the problems */
	struct arena *scratch;
};

/* blame.c: finds the change behind each root cause, and behind each manual override. */
void causes_blame_changes(const struct causes *causes);

/* Whether a change of the CIB can be behind a problem, so that earlier versions of it are worth reading. */
bool causes_may_be_in_cib(const struct problem *problem);

/* evidence.c: adds the last error of each service that runs, but fails requests. */
void causes_quote_logs(const struct causes *causes);

/* Whether a problem is about such a service: a server, or all servers of a backend. */
bool causes_wants_log(const struct problem *problem);
