/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Assigns each problem its severity, from its impact and the strength of its evidence. */

#include "diagnosis/rules/grade.h"

#include <sys/param.h>

static void grade_set(struct problem *p, enum severity severity)
{
	if (p->basis == BASIS_INFERRED)
		severity = MIN(severity, SEVERITY_WARNING);
	if (p->basis == BASIS_UNKNOWN)
		severity = MAX(severity, SEVERITY_UNKNOWN);
	p->severity = severity;
}

bool grade_is_outage(const struct problem_rule *rule)
{
	return rule->severity == SEVERITY_CRITICAL && !rule->is_hazard &&
	       (rule->kind == PROBLEM_LOSS || rule->kind == PROBLEM_SIGN);
}

void grade_begin(struct problem *p, const struct problem_rule *rule)
{
	p->basis = rule->kind == PROBLEM_UNREAD ? BASIS_UNKNOWN : BASIS_OBSERVED;
	p->facts = rule->is_leftover ? GRADE_PLANNED : 0;
	grade_set(p, grade_is_outage(rule) ? SEVERITY_WARNING : rule->severity);
}

static enum severity grade_ceiling(const struct problem *p)
{
	if (problem_has_fact(p, GRADE_HARMLESS))
		return SEVERITY_INFO;
	if (problem_has_fact(p, GRADE_UNCHECKED))
		return SEVERITY_UNKNOWN;
	return SEVERITY_WARNING;
}

void grade_note(struct problem *p, enum grade_fact fact)
{
	p->facts |= (uint16_t)fact;
	grade_set(p, MIN(p->severity, grade_ceiling(p)));
}

void grade_set_basis(struct problem *p, enum basis basis)
{
	p->basis = basis;
	grade_set(p, p->severity);
}

void grade_by_hop(struct problem *p, const struct path *path, uint32_t hop)
{
	if (p->facts != 0 || hop == PATH_NONE)
		return;
	if ((path_is_observed_down(path, hop) && !path_hop(path, hop)->is_quiet) ||
	    path_hop(path, hop)->losing == SEVERITY_CRITICAL)
		grade_set(p, SEVERITY_CRITICAL);
}

enum severity grade_hop(const struct hop *hop)
{
	if (path_is_surely_down(hop) && !hop->is_quiet)
		return SEVERITY_CRITICAL;
	return hop->state >= HOP_DEGRADED ? SEVERITY_WARNING : SEVERITY_OK;
}

static void grade_raise(struct problem *all, size_t cause, enum severity severity, bool is_loss)
{
	for (; cause != PROBLEM_NO_CAUSE; cause = all[cause].cause) {
		struct problem *p = &all[cause];
		if (!is_loss && problem_has_fact(p, GRADE_PLANNED))
			severity = MIN(severity, SEVERITY_WARNING);
		grade_set(p, MAX(p->severity, severity));
		severity = p->severity;
	}
}

void grade_raise_for_effect(struct problem *all, size_t cause, const struct problem *effect)
{
	grade_raise(all, cause, effect->severity, effect->kind == PROBLEM_LOSS);
}

void grade_raise_for_outage(struct problem *all, size_t cause)
{
	grade_raise(all, cause, SEVERITY_CRITICAL, true);
}

void grade_cap_at_cause(struct problem *effect, const struct problem *cause)
{
	grade_set(effect, MIN(effect->severity, cause->severity));
}
