/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The fencing history, newest first. */

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/text.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/table.h"

ROWS(event_at, struct pcmk_fencing, table_pacemaker(wc), fencing, fencing_count)

static const char *key(const struct world_cluster *wc, size_t row, char *scratch)
{
	const struct pcmk_fencing *e = event_at(wc, row);
	const char *when = text_or(e->completed.text, "pending");
	snprintf(scratch, SCRATCH_SIZE, "%s %s %s", text_or(e->target, ""), when,
		 text_or(e->client, ""));
	return scratch;
}

static enum mark mark(const struct world_cluster *wc, size_t row)
{
	switch (event_at(wc, row)->outcome) {
	case PCMK_FENCING_FENCED:
	case PCMK_FENCING_CONFIRMED:
	case PCMK_FENCING_UNFENCED: return MARK_OK;
	case PCMK_FENCING_FAILED: return MARK_CRITICAL;
	case PCMK_FENCING_PENDING: return MARK_BUSY;
	case PCMK_FENCING_UNKNOWN: break;
	}
	return MARK_UNKNOWN;
}

CELL_IS(get_target, cell_text(event_at(wc, row)->target))
CELL_IS(get_action, cell_text(event_at(wc, row)->action))
CELL_IS(get_status, cell_text_as(event_at(wc, row)->status, mark_severity(mark(wc, row))))
CELL_IS(get_delegate, cell_text(event_at(wc, row)->delegate))
CELL_IS(get_client, cell_text(event_at(wc, row)->client))
CELL_IS(get_origin, cell_text(event_at(wc, row)->origin))
CELL_IS(get_when, cell_stamp(&event_at(wc, row)->completed, scratch))
CELL_IS(get_age, cell_age(&event_at(wc, row)->completed, now_ms))
CELL_IS(get_reason, cell_text(event_at(wc, row)->exit_reason))

static const struct column columns[] = {
	{ "target", "TARGET", 8, 40, 2, 1, ALIGN_LEFT, get_target, NULL },
	{ "action", "ACTION", 6, 8, 0, 2, ALIGN_LEFT, get_action, NULL },
	{ "status", "STATUS", 7, 10, 0, 1, ALIGN_LEFT, get_status, NULL },
	{ "when", "WHEN", 19, 25, 0, 2, ALIGN_LEFT, get_when, NULL },
	{ "age", "AGO", 9, 14, 0, 5, ALIGN_RIGHT, get_age, NULL },
	{ "delegate", "BY", 6, 30, 1, 3, ALIGN_LEFT, get_delegate, NULL },
	{ "client", "CLIENT", 8, 40, 2, 4, ALIGN_LEFT, get_client, "ASKED BY" },
	{ "origin", "ORIGIN", 6, 30, 1, 6, ALIGN_LEFT, get_origin, "FROM" },
	{ "reason", "REASON", 12, 0, 4, 3, ALIGN_PROSE, get_reason, NULL },
};

/* An age says it sooner. A time of an unknown zone has none. */
static bool column_is_idle(const struct world_cluster *wc, size_t column)
{
	bool idle = columns[column].get == get_when;
	for (size_t row = 0; idle && row < count(wc); row++) {
		const struct stamp *stamp = &event_at(wc, row)->completed;
		idle = stamp->ms != CLOCK_UNKNOWN || stamp->text == NULL;
	}
	return idle;
}

const struct table fencing_table = {
	.name = "fencing",
	.title = "Fencing",
	.columns = columns,
	.column_count = ARRAY_SIZE(columns),
	.count = count,
	.key = key,
	.newest_first = true,
	.kind = SUBJECT_FENCING,
	.mark = mark,
	.layer = LAYER_PACEMAKER,
	.column_is_idle = column_is_idle,
};
