/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>

#include "base/attr.h"
#include "base/short_names.h"
#include "base/text.h"
#include "diagnosis/wording/rated.h"
#include "model/problem.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/table.h"

ROWS(problem_at, struct problem, wc->problems, items, count)

static const char *key(const struct world_cluster *wc, size_t row, char *scratch)
{
	const struct problem *problem = problem_at(wc, row);
	subject_problem_key(problem->code, problem->subject, scratch, SCRATCH_SIZE);
	return scratch;
}

/* Consequences stand below their cause, which comes before them. */
static int depth(const struct world_cluster *wc, size_t row)
{
	int levels = 0;
	size_t cause = problem_at(wc, row)->cause;
	while (cause != PROBLEM_NO_CAUSE && cause < row) {
		levels++;
		row = cause;
		cause = problem_at(wc, row)->cause;
	}
	return levels;
}

static enum mark mark(const struct world_cluster *wc, size_t row)
{
	return mark_of_severity(rated_severity(wc->problems, row));
}

CELL(get_subject)
{
	const struct problem *problem = problem_at(wc, row);
	return cell_text(text_if_empty(problem->subject, "cluster"));
}

CELL(get_severity)
{
	const enum severity severity = rated_severity(wc->problems, row);
	return cell_text_as(severity_name(severity), severity);
}

CELL_IS(get_code, cell_text(problem_at(wc, row)->code))

CELL(get_text)
{
	return cell_text_as(problem_at(wc, row)->text, rated_severity(wc->problems, row));
}

CELL(get_since)
{
	const struct stamp since = { .ms = problem_at(wc, row)->since_ms };
	return cell_age(&since, now_ms);
}

CELL_IS(get_evidence, cell_text(problem_at(wc, row)->evidence))
CELL_IS(get_command, cell_text(short_names_keep(problem_command(problem_at(wc, row)))))

static const struct column columns[] = {
	{ "subject", "SUBJECT", 12, 40, 1, 1, ALIGN_LEFT, get_subject, NULL },
	{ "severity", "SEVERITY", 8, 8, 0, 3, ALIGN_LEFT, get_severity, NULL },
	{ "text", "PROBLEM", 24, 0, 4, 1, ALIGN_PROSE, get_text, NULL },
	{ "since", "FOR", 8, 12, 0, 2, ALIGN_RIGHT, get_since, NULL },
	{ "code", "CODE", 12, 24, 0, 6, ALIGN_LEFT, get_code, NULL },
	{ "command", "NEXT", 16, 60, 2, 4, ALIGN_PROSE, get_command, NULL },
	{ "evidence", "EVIDENCE", 16, 60, 2, 5, ALIGN_PROSE, get_evidence, NULL },
};

const struct table problems_table = {
	.name = "problems",
	.title = "Problems",
	.columns = columns,
	.column_count = ARRAY_SIZE(columns),
	.count = count,
	.key = key,
	.depth = depth,
	.kind = SUBJECT_PROBLEM,
	.mark = mark,
};
