/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the problems of a cluster, with their cause, evidence and next step. One table of rules feeds the screen, the
 * reports and the manual. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "diagnosis/rules/rule.h"
#include "model/cluster.h"
#include "model/problem.h"

extern const struct problem_limits problem_limits_default;

struct rule_context;
struct history;

/* Checks a cluster at a given time (wall clock). `history` has observed this cluster, or is NULL; `limits` NULL means the
 * default. Pure. The caller frees the result. */
struct problems *problems_judge(const struct cluster *cluster, const struct history *history,
				int64_t now_ms, const struct problem_limits *limits);

/* The same in slices. problems_begin() borrows the cluster and the history until the end. problems_step() works for about
 * `budget_us` microseconds (at least a piece); true: more to do. problems_end() ends a run whose step returned false; the
 * caller owns the problems. problems_cancel() drops a run that is not wanted any more. */
struct rule_context *problems_begin(const struct cluster *cluster, const struct history *history,
				    int64_t now_ms, const struct problem_limits *limits);
bool problems_step(struct rule_context *context, int64_t budget_us);
struct problems *problems_end(struct rule_context *context);
void problems_cancel(struct rule_context *context);

/* Finds leftovers among the problems: bans and preferences of a person, standby, maintenance, and resources or servers that
 * are unmanaged, stopped on purpose or drained. Runs in each check; the list is in the arena. */
struct arena;
void problems_find_leftovers(struct problems *problems, struct arena *arena);

void problems_free(struct problems *problems); /* NULL is fine */

/* The table, `count` rows. */
const struct problem_rule *problem_rules(size_t *count);

/* The rule of a code; NULL for PROBLEM_NONE. */
const struct problem_rule *problem_rule_of(enum problem_code id);

/* The rule with a code that a user has typed, or NULL. */
const struct problem_rule *problem_rule_find(const char *code);
