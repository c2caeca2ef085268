/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Connects the problems with the service path (diagnosis/path/graph.h). The rules report what is wrong at one hop. The path decides which of
 * these is the root cause, how severe it is, and which services it takes down. */

#pragma once

#include "diagnosis/rules/context.h"

/* Builds the path, before the rules. */
void service_path_prepare(struct rule_context *ctx);

/* Adds what only the rules know to the path: lost requests, servers that are down by design, and dependencies that follow from timing.
 * Then arranges the problems by it. Runs after all rules. */
void service_path_conclude(struct rule_context *ctx);

/* The problem that reports the fault of a hop, or PROBLEM_NO_CAUSE. */
size_t service_path_problem_of(const struct rule_context *ctx, uint32_t hop);

/* The same, or else the problem of its root cause. */
size_t service_path_explain(const struct rule_context *ctx, uint32_t hop);

/* The first problem with this code about a thing, or PROBLEM_NO_CAUSE. */
size_t service_path_find(const struct rule_context *ctx, enum problem_code code, const char *name);

/* Makes one problem the cause of another that has none yet, and at least as severe. `cause` may be PROBLEM_NO_CAUSE. */
void service_path_set_cause(struct rule_context *ctx, size_t effect, size_t cause);

/* Whether each route that clients take to a service is known, and works. A fault in another HAProxy does not affect them. */
bool service_path_is_served(const struct rule_context *ctx, const char *service);

/* Lowers the problem of a resource that is down to a warning if the path shows that its clients are served: it is a replica that they can
 * do without, or a VIP that has stayed on its node. */
void service_path_grade_resource(struct rule_context *ctx, struct problem *problem, size_t leaf);

/* Whether a problem is about a part of the requests to a service that is up. */
static inline bool service_path_loses_requests(const struct problem *problem)
{
	return problem->kind == PROBLEM_LOSS && !problem->over &&
	       (problem->of_clients || problem->about.kind == THING_SERVER);
}
