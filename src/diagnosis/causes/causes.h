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
struct bytes;
struct cluster;
struct history;

/* Operators read the first problems only, and each costs a search. */
#define CAUSES_EXAMINED_MOST 32

/* Pacemaker's failed actions by resource. Each list is in their order, and ends with MAP_NONE. */
struct failure_index {
	const size_t *first; /* per resource; NULL: no action has failed */
	const size_t *next; /* per failed action */
};

/* Problems that the rules have found and linked to their causes, before their texts are made. */
struct causes {
	const struct cluster *cluster;
	const struct history *history; /* or NULL */
	struct failure_index failures;
	struct problem *problems;
	size_t count;
	int64_t now_ms;
	struct arena *arena; /* of the problems */
	struct arena *scratch;
};

/* change_cause.c: finds the change behind each root cause, and behind each manual override. */
void causes_find_changes(const struct causes *causes);

/* Whether a change of the CIB can be behind a problem, so that earlier versions of it are worth reading. */
bool causes_may_be_in_cib(const struct problem *problem);

/* reasons.c: gives the problems of servers, units and resources their reason, or "unknown". */
void causes_find_reasons(const struct causes *causes);

/* Once the problems have their quotes: a server that only passes on the failure of a daemon behind
 * it gives way to that one's error. */
void causes_deepen_reasons(const struct causes *causes);

/* Whether a problem is about a server, or all servers of a backend, that run but fail requests. */
bool causes_wants_log(const struct problem *problem);

/* differences.c: whether a problem is a root cause, whose daemons are examined. */
bool causes_wants_differences(const struct problem *problem);

/* Gives such problems the differences and new log records that the snapshot has for them. */
void causes_add_differences(const struct causes *causes);

/* excerpts.c: once the problems have their steps, replaces the first ones with the lines that they
 * would print from a log. */
void causes_add_excerpts(const struct causes *causes);

/* Masks a node's log line again, since the node does not know which parameters are private. */
const char *causes_mask_line(const struct cluster *cluster, const char *line, struct arena *arena);

/* A question to a node about a failed resource, or a unit without a server. */
struct evidence_query {
	const char *node;
	const char *name; /* of the resource or unit */
	const char *key; /* under which the node reports it (model/units/service_wire.h) */
	const char *question;
	const char *exit_reason; /* that the agent gave, or NULL */
	int64_t from_ms; /* the time in which a resource has failed; else both are 0 */
	int64_t until_ms;
	bool is_of_port; /* it is like the question about a server */
};

/* evidence_query.c: appends to a query of traits where a resource's program may have its files and logs. */
void causes_append_hints(const struct cluster *cluster, size_t resource, struct arena *arena,
			 struct bytes *question);

struct failure_index causes_index_failures(const struct cluster *cluster, struct arena *arena);

/* False if no node can add to a problem. The texts are in `arena` or the cluster. */
bool causes_find_evidence_query(const struct cluster *cluster, struct failure_index failures,
				const struct problem *problem, struct arena *arena,
				struct evidence_query *out);
