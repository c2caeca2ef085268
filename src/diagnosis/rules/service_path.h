/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds the service path for the rules, and adds what only they know. */

#pragma once

#include "diagnosis/rules/context.h"

/* Builds the path, before the rules. */
void service_path_prepare(struct rule_context *ctx);

/* Adds lost requests, and dependencies that follow from timing. Then arranges the problems by the
 * path. Runs after all rules. */
void service_path_conclude(struct rule_context *ctx);

/* Whether each route that clients take to a service is known, and works. A fault in another HAProxy does not affect them. */
bool service_path_is_served(const struct rule_context *ctx, const char *service);

/* Lowers the problem of a resource that is down to a warning if the path shows that its clients are served: it is a replica that they can
 * do without, or a VIP that has stayed on its node. */
void service_path_grade_resource(struct rule_context *ctx, struct problem *problem, size_t leaf);

/* The hop that has the failed requests of a problem's proxy: its service, if it is one. */
uint32_t service_path_hop_of(struct rule_context *ctx, const struct problem *problem);

/* Notes that the service or other proxy of a problem loses requests, and returns its hop. */
uint32_t service_path_mark_losing(struct rule_context *ctx, const struct problem *problem,
				  enum severity severity);

/* Gives the path the failed requests that a problem has counted. The path then grades it. */
void service_path_count_loss(struct rule_context *ctx, struct problem *problem,
			     const struct served_loss *loss);

/* Whether a problem is about a part of the requests to a service that is up. */
static inline bool service_path_loses_requests(const struct problem *problem)
{
	return problem->kind == PROBLEM_LOSS && !problem->over &&
	       (problem->of_clients || problem->about.kind == ENTITY_SERVER);
}

/* Whether a service fails as one does that lacks its database: clients reach it, it runs, and it
 * returns errors. */
bool service_path_fails_inside(const struct path *path, uint32_t service);

/* Two parts of service_path_conclude(). The first returns whether the path has changed. */
bool service_path_mark_all_errors(struct rule_context *ctx);
void service_path_rate_backends(struct rule_context *ctx);

/* For each problem, whether it is the root cause of a service that is down or loses requests. */
const bool *service_path_find_harmful(struct rule_context *ctx);

/* Fills path.service_causes. `indexes` has the final index of each problem. */
void service_path_note_causes(struct rule_context *ctx, const size_t *indexes);

/* The node that has the address of a VIP resource that is down, or NULL. */
const char *service_path_find_stray_vip(const struct rule_context *ctx, size_t leaf);
