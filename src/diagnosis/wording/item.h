/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Every screen lists the same items: the open incidents in their order, and then the notices. */

#pragma once

#include "model/live_incident.h"

struct item {
	const struct problems *problems;
	const struct live_incident *incident; /* NULL for a notice, or for one problem on its own */
	const struct problem *cause; /* may be a remembered one, without steps; NULL: no item */
	size_t lead; /* the problem whose steps and evidence apply, or PROBLEM_NO_CAUSE */
	enum severity severity;
	int64_t since_ms; /* or -1 */
	bool is_current; /* `lead` is the cause */
	bool is_acked;
	bool is_standing;
	bool is_recovering; /* the cause is gone, so its words no longer apply */
	bool is_alone; /* it does not stand for similar problems */
};

/* Without another item, the result has no `cause`. `problems` may be NULL. */
struct item item_first(const struct problems *problems);
struct item item_next(const struct item *item);

#define ITEM_FOREACH(it, problems) \
	for (struct item it = item_first(problems); (it).cause != NULL; (it) = item_next(&(it)))

struct item item_of_incident(const struct problems *problems, const struct live_incident *incident);
struct item item_of_problem(const struct problems *problems, size_t index);

/* What is wrong and why, for all problems that share its line. */
struct statement item_statement(const struct item *item);

/* What broke, as the headline says it. */
struct statement item_subject(const struct item *item);

/* Its headline. To fit, it loses names of a list, the impact, and then words, but never part of one. */
const char *item_headline(const struct item *item, int columns, struct arena *arena);

/* "2 critical, 1 warning", or "" if there are only notices. `shown` is left out ("1 more critical"),
 * and may be NULL. */
const char *item_counts(const struct problems *problems, const struct item *shown,
			struct arena *arena);
