/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The only code that gives a problem its cause. A cause has to be on a related hop and of a kind
 * that can have that effect, or lie further along the path of a broken service. */

#pragma once

#include "diagnosis/rules/hops.h"

/* Finds the causes on related hops, after all rules. */
void causality_follow_relations(struct rule_context *ctx);

/* Lists what still has no cause below the trigger of the transition that it waits for. */
void causality_follow_triggers(struct rule_context *ctx);

/* Finds those along the path when that is final, and makes the root cause of an outage critical. */
void causality_follow_path(struct rule_context *ctx);

/* The cause that a problem would get from those found so far, or PROBLEM_NO_CAUSE. */
size_t causality_predict(const struct rule_context *ctx, const struct problem *p);

/* The problem that reports the fault of a hop, or PROBLEM_NO_CAUSE. */
size_t causality_problem_of(const struct rule_context *ctx, uint32_t hop);

/* The same, or else the problem of its root cause. */
size_t causality_explain(const struct rule_context *ctx, uint32_t hop);
