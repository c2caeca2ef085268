/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Every screen lists the same items: the open incidents in their order, and then the notices.
 * A missing login is no item: it has a line of its own (diagnosis/wording/login.h). */

#pragma once

#include "diagnosis/wording/age.h"
#include "model/live_incident.h"

struct item {
	const struct problems *problems;
	const struct live_incident *incident; /* NULL for a notice, or for one problem on its own */
	const struct problem *cause; /* may be a remembered one, without steps; NULL: no item */
	size_t lead; /* the problem whose steps and evidence apply, or PROBLEM_NO_CAUSE */
	enum severity severity; /* on screens */
	struct age age; /* of its statement */
	bool is_current; /* `lead` is the cause */
	bool is_first; /* `problems->impact` is about it */
	bool is_acked;
	bool is_standing;
	bool is_recovering; /* the cause is gone, and clients are served */
	bool is_alone; /* it stands for no root but `lead` */
};

/* Without another item, the result has no `cause`. `problems` may be NULL. */
struct item item_first(const struct problems *problems);
struct item item_next(const struct item *item);

/* The cluster's status on screens: without a missing login, and without the hold of a recovery. */
enum severity item_worst(const struct problems *problems);

/* Whether screens call it RECOVERING, even if a mild cause remains. */
bool item_has_recovery(const struct item *item);

#define ITEM_FOREACH(it, problems) \
	for (struct item it = item_first(problems); (it).cause != NULL; (it) = item_next(&(it)))

struct item item_of_incident(const struct problems *problems, const struct live_incident *incident);
struct item item_of_problem(const struct problems *problems, size_t index);

/* The incident that ended last, as long as no fault of the cluster is open; or NULL. */
const struct live_incident *item_last_incident(const struct problems *problems);

/* "22:42 controller-1 was lost; 11 services were down for 8s" */
const char *item_summary(const struct live_incident *incident, struct arena *arena);

/* Visits the index of each of its root causes, `lead` first. */
#define ITEM_FOREACH_ROOT(root, item) \
	for (size_t visited = 1, root = (item)->lead; (root) != PROBLEM_NO_CAUSE; \
	     (root) = item_next_root(item, root, visited++))
size_t item_next_root(const struct item *item, size_t root, size_t visited);

/* Whether its statement covers a root. The others are folded below it. */
bool item_covers(const struct item *item, size_t root);

/* Whether its statement covers several. */
bool item_is_group(const struct item *item);

/* What Pacemaker is doing about it, unless its statement says so; or NULL. */
const char *item_activity(const struct item *item, struct arena *arena);

/* What is wrong and why, for all problems that share its line. */
struct statement item_statement(const struct item *item);
const char *item_text(const struct item *item, struct arena *arena);

/* What broke, as the headline says it. */
struct statement item_subject(const struct item *item);

/* What `statement`, which is its statement or a part of it, adds to its subject; or "". */
const char *item_detail(const struct item *item, const struct statement *statement,
			struct arena *arena);

/* The shortest form of `statement`, if that says more than its headline; or "". */
const char *item_title_below_headline(const struct item *item, const struct statement *statement,
				      struct arena *arena);

/* The end of the cluster's headline while this item leads it: "2 of 3 services down"; or NULL. */
const char *item_headline_impact(const struct item *item, struct arena *arena);

/* That headline. To fit, it loses names of a list, the impact, and then words, but never part of one. */
const char *item_headline(const struct item *item, int columns, struct arena *arena);

/* "2 critical, 1 warning", or "" if there are only notices. `shown` is left out ("1 more critical"),
 * and may be NULL. */
const char *item_counts(const struct problems *problems, const struct item *shown,
			struct arena *arena);
