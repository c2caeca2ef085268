/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds why a resource is stopped that is neither disabled nor broken: one that it needs is kept stopped, or a ticket is not
 * granted. The status shows this for groups and guests, the CIB for constraints. Source: "Pacemaker Explained", constraints and
 * multi-site clusters. */

#pragma once

#include "diagnosis/rules/context.h"
#include "diagnosis/rules/no_node.h"

/* Finds resources that need one that is kept stopped. Runs after the rules that report those. */
void dependencies_prepare_waiting(struct rule_context *ctx);

/* Relates stopped resources to those that they follow. Runs after all rules. */
void dependencies_relate(struct rule_context *ctx);

/* The problem that keeps leaf `i` from being promoted, or PROBLEM_NO_CAUSE. */
size_t dependencies_promotion_waits_for(const struct rule_context *ctx, size_t i);

/* The problem that keeps leaf `i` stopped though nobody has stopped it, or PROBLEM_NO_CAUSE. */
size_t dependencies_waits_for(struct rule_context *ctx, size_t i);

/* Adds a warning for a resource that waits for another one or for a ticket: somebody wants it so, or this is the passive
 * site. `node`: the only node on which it is down, or NULL. False: it waits for nothing. */
bool dependencies_add_waiting(struct rule_context *ctx, size_t leaf, size_t unit, const char *node);

/* The problem of a ticket that is not granted and may keep leaf `i` down, or PROBLEM_NO_CAUSE. Only for a cluster whose CIB
 * was not read, which has the resources that need a ticket, and only if no other reason is known. */
size_t dependencies_possible_ticket(const struct rule_context *ctx, size_t i,
				    enum placement_kind kind);
