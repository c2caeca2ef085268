/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The only code that sets the severity of a problem (tests/style/check-grades.sh). A rule states
 * facts, and the path says what is down. Three limits always hold:
 *
 * - An inference is never critical.
 * - A missing answer is never OK.
 * - Planned work is not critical while clients are served. */

#pragma once

#include "diagnosis/path/graph.h"
#include "diagnosis/rules/rule.h"

/* Whether a rule reports outages. Only the path makes these critical: by grade_by_hop(), or as
 * the cause of a service that is down. */
bool grade_is_outage(const struct problem_rule *rule);

/* Grades a new problem: an outage as a warning, and anything else by its rule. */
void grade_begin(struct problem *p, const struct problem_rule *rule);

/* These grade a problem again. Their order does not matter. */
void grade_note(struct problem *p, enum grade_fact fact);
void grade_set_basis(struct problem *p, enum basis basis);
void grade_by_hop(struct problem *p, const struct path *path, uint32_t hop);

/* The severity of a solved hop's state. */
enum severity grade_hop(const struct hop *hop);

/* For causality.c. The first two also raise the causes of `all[cause]`. */
void grade_raise_for_effect(struct problem *all, size_t cause, const struct problem *effect);
void grade_raise_for_outage(struct problem *all, size_t cause);
void grade_cap_at_cause(struct problem *effect, const struct problem *cause);
