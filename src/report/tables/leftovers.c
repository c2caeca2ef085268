/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What somebody did once and has not undone: those of the problems that are leftovers. */

#include <stdio.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/short_names.h"
#include "base/text.h"
#include "model/problem.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/table.h"

static size_t count(const struct world_cluster *wc)
{
	return wc->problems == NULL ? 0 : wc->problems->leftover_count;
}

static const struct problem *problem_at(const struct world_cluster *wc, size_t row)
{
	assert(row < count(wc));
	return &wc->problems->items[wc->problems->leftovers[row]];
}

static const char *key(const struct world_cluster *wc, size_t row, char *scratch)
{
	const struct problem *problem = problem_at(wc, row);
	subject_problem_key(problem->code, problem->subject, scratch, SCRATCH_SIZE);
	return scratch;
}

static enum mark mark(const struct world_cluster *wc, size_t row)
{
	return mark_of_severity(problem_at(wc, row)->severity);
}

CELL(get_subject)
{
	const struct problem *problem = problem_at(wc, row);
	return cell_text(text_if_empty(problem->subject, "cluster"));
}

CELL_IS(get_code, cell_text(problem_at(wc, row)->code))
CELL_IS(get_text, cell_text(problem_at(wc, row)->text))

CELL(get_age)
{
	int64_t since_ms = problem_at(wc, row)->since_ms;
	/* Whole seconds: milliseconds would tick and say nothing. */
	return since_ms == CLOCK_UNKNOWN
		       ? cell_none()
		       : cell_number(FIELD_DURATION, (now_ms - since_ms) / 1000 * 1000);
}

CELL_IS(get_command, cell_text(short_names_keep(problem_command(problem_at(wc, row)))))

static const struct column columns[] = {
	{ "subject", "SUBJECT", 10, 40, 2, 1, ALIGN_LEFT, get_subject, "ON" },
	{ "age", "FOR", 9, 14, 0, 2, ALIGN_RIGHT, get_age, NULL },
	{ "text", "OVERRIDE", 20, 0, 5, 1, ALIGN_PROSE, get_text, "WHAT" },
	{ "code", "PROBLEM", 12, 24, 0, 6, ALIGN_LEFT, get_code, NULL },
	{ "command", "NEXT", 16, 80, 3, 5, ALIGN_PROSE, get_command, NULL },
};

const struct table leftovers_table = {
	.name = "leftovers",
	.title = "Manual overrides",
	.columns = columns,
	.column_count = ARRAY_SIZE(columns),
	.count = count,
	.key = key,
	.kind = SUBJECT_PROBLEM,
	.mark = mark,
};
