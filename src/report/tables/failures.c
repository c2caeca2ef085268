/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Failed actions, as Pacemaker's status lists them. */

#include <inttypes.h>
#include <stdio.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/text.h"
#include "model/bundle.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/table.h"

ROWS(failure_at, struct pcmk_failure, table_pacemaker(wc), failures, failure_count)

static const char *key(const struct world_cluster *wc, size_t row, char *scratch)
{
	const struct pcmk_failure *f = failure_at(wc, row);
	snprintf(scratch, SCRATCH_SIZE, "%s %s %d", text_or(f->key, "?"), text_or(f->node, ""),
		 (int)f->call);
	return scratch;
}

static enum mark mark(const struct world_cluster *wc, size_t row)
{
	assert(row < count(wc));
	return MARK_WARNING;
}

CELL_IS(get_resource, cell_text(pcmk_failed_name(failure_at(wc, row))))

/* "monitor 10s": the task with the interval of a recurring one. */
CELL(get_operation)
{
	const struct pcmk_failure *f = failure_at(wc, row);
	if (f->task == NULL || f->interval_ms <= 0)
		return cell_text(f->task);
	if (f->interval_ms % 1000 == 0)
		snprintf(scratch, SCRATCH_SIZE, "%s %" PRId64 "s", f->task, f->interval_ms / 1000);
	else
		snprintf(scratch, SCRATCH_SIZE, "%s %" PRId64 "ms", f->task, f->interval_ms);
	return cell_text(scratch);
}

CELL_IS(get_node, cell_text(failure_at(wc, row)->node))
CELL_IS(get_result, cell_text_as(pcmk_failure_result(failure_at(wc, row)), SEVERITY_WARNING))
CELL_IS(get_rc, cell_count(failure_at(wc, row)->rc))
CELL_IS(get_reason, cell_text(failure_at(wc, row)->exit_reason))
CELL_IS(get_when, cell_stamp(&failure_at(wc, row)->last_change, scratch))
CELL_IS(get_age, cell_age(&failure_at(wc, row)->last_change, now_ms))
CELL_IS(get_exec, cell_number(FIELD_DURATION, failure_at(wc, row)->exec_ms))
CELL_IS(get_call, cell_count(failure_at(wc, row)->call))

static const struct column columns[] = {
	{ "resource", "RESOURCE", 12, 40, 3, 1, ALIGN_LEFT, get_resource, NULL },
	{ "operation", "OPERATION", 9, 20, 1, 2, ALIGN_LEFT, get_operation, NULL },
	{ "node", "NODE", 6, 30, 2, 1, ALIGN_LEFT, get_node, NULL },
	{ "result", "RESULT", 9, 24, 1, 1, ALIGN_LEFT, get_result, NULL },
	{ "when", "WHEN", 19, 25, 0, 4, ALIGN_LEFT, get_when, NULL },
	{ "age", "AGO", 9, 14, 0, 3, ALIGN_RIGHT, get_age, NULL },
	{ "reason", "REASON", 12, 0, 4, 2, ALIGN_PROSE, get_reason, NULL },
	{ "rc", "RC", 3, 4, 0, 6, ALIGN_RIGHT, get_rc, NULL },
	{ "exec", "TOOK", 8, 12, 0, 7, ALIGN_RIGHT, get_exec, NULL },
	{ "call", "CALL", 4, 8, 0, 8, ALIGN_RIGHT, get_call, NULL },
};

/* An age says it sooner. A time of an unknown zone has none. */
static bool column_is_idle(const struct world_cluster *wc, size_t column)
{
	bool idle = columns[column].get == get_when;
	for (size_t row = 0; idle && row < count(wc); row++) {
		const struct stamp *stamp = &failure_at(wc, row)->last_change;
		idle = stamp->ms != CLOCK_UNKNOWN || stamp->text == NULL;
	}
	return idle;
}

/* A replica's host stands for its guest node. */
static struct field failures_screen_cell(const struct world_cluster *wc, size_t row, size_t column,
					 int64_t now_ms, char *scratch)
{
	const char *node = failure_at(wc, row)->node;
	if (columns[column].get == get_node && node != NULL)
		return cell_text(bundle_host(wc->cluster, node));
	return columns[column].get(wc, row, now_ms, scratch);
}

const struct table failures_table = {
	.name = "failures",
	.title = "Failed actions",
	.columns = columns,
	.column_count = ARRAY_SIZE(columns),
	.count = count,
	.key = key,
	.kind = SUBJECT_FAILURE,
	.mark = mark,
	.screen_cell = failures_screen_cell,
	.layer = LAYER_PACEMAKER,
	.column_is_idle = column_is_idle,
};
