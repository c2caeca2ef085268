/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries on a problem, and the two-line form of its steps, for outputs that do not list them all. */

#include "model/problem.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/same.h"
#include "base/text.h"
#include "model/remedy.h"

struct sequel {
	const char *text; /* NULL: nothing follows */
	const struct remedy_step *step; /* whose command the text leads up to, or NULL */
	bool is_task; /* the text is to be done before the command */
	bool is_fallback; /* the first command may be enough */
	bool is_generic; /* as in remedy_step, and it leads to no command */
};

bool problem_has_subject(const struct problem *problem, const char *subject)
{
	return same_or_any(subject, problem->subject) ||
	       text_is_among(problem->aliases, problem->alias_count, subject);
}

int64_t problem_failing_percent(const struct problem *problem)
{
	const struct statement *s = &problem->statement;
	return problem->of_clients && s->all > 0 ? (int64_t)MIN(s->some * 100 / s->all, 100) : 0;
}

/* It must have doubled, and grown by 10 points. */
bool problem_fails_much_more(int64_t percent, int64_t acked_percent)
{
	return acked_percent > 0 && percent >= MAX(2 * acked_percent, acked_percent + 10);
}

const struct remedy_step *problem_command_step(const struct problem *problem)
{
	const struct remedy *steps = &problem_with_steps(problem)->steps;
	return steps->count > 0 && steps->items[0].words.count > 0 ? &steps->items[0] : NULL;
}

const char *problem_command(const struct problem *problem)
{
	const struct remedy_step *first = problem_command_step(problem);
	return first == NULL ? NULL : first->command;
}

static bool problem_begins_as_advised(const struct problem *p, const struct remedy_step *first)
{
	/* The rule does not know of the change, so the steps decide: an undo may come first. */
	if (first == NULL && p->change != NULL && p->steps.count > 0)
		return false;
	if (first == NULL || p->advice.first == NULL)
		return first == p->advice.first;
	return remedy_is_same(first, p->advice.first);
}

static struct sequel problem_find_sequel(const struct problem *p)
{
	const struct remedy_step *first = problem_command_step(p);
	const struct remedy_step *advised = p->advice.then;
	const bool has_task_command = advised != NULL && advised->task_command != NULL;
	/* The rule knows more of the circumstances. */
	if (advised != NULL && !has_task_command && problem_begins_as_advised(p, first)) {
		if (advised->command == NULL)
			return (struct sequel){ .text = advised->text };
		return (struct sequel){ text_or(advised->lead_in, "then"), advised,
					.is_task = advised->is_lead_in_task };
	}
	const size_t i = first == NULL ? 0 : 1;
	if (i == p->steps.count)
		return (struct sequel){ .text = NULL };
	const struct remedy_step *next = &p->steps.items[i];
	if (next->command != NULL)
		return (struct sequel){ next->kind == REMEDY_MANUAL ? next->text : "then",
					.step = next };
	if (first != NULL && first->kind == REMEDY_ACT)
		return (struct sequel){ next->text, .is_fallback = true,
					.is_generic = next->is_generic };
	if (i + 1 < p->steps.count && next[1].kind == REMEDY_ACT && next->kind == REMEDY_WAIT &&
	    next->is_generic)
		return (struct sequel){ "if it continues", .step = &next[1] };
	if (i + 1 < p->steps.count && next[1].kind == REMEDY_ACT)
		return (struct sequel){ next->text, &next[1], .is_task = true };
	if (i + 1 < p->steps.count && has_task_command && next[1].task == MANUAL_RUN_COMMAND)
		return (struct sequel){ next->text, .step = &next[1] };
	return (struct sequel){ .text = next->text, .is_generic = next->is_generic };
}

bool problem_otherwise_is_generic(const struct problem *problem)
{
	return problem_find_sequel(problem).is_generic;
}

const char *problem_otherwise(const struct problem *problem, char *out, size_t size)
{
	const struct sequel sequel = problem_find_sequel(problem);
	if (sequel.text == NULL)
		return NULL;
	snprintf(out, size, "%s%s%s", sequel.is_fallback ? "if that is not enough, " : "",
		 sequel.text, sequel.is_task ? ", then" : "");
	return out;
}

const struct remedy_step *problem_otherwise_step(const struct problem *problem)
{
	return problem_find_sequel(problem).step;
}

const char *problem_otherwise_command(const struct problem *problem)
{
	const struct remedy_step *step = problem_otherwise_step(problem);
	return step == NULL ? NULL : step->command;
}
