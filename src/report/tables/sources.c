/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>

#include "base/attr.h"
#include "base/short_names.h"
#include "model/source_title.h"
#include "model/visibility.h"
#include "report/tables/cell.h"
#include "report/tables/freshness.h"
#include "report/tables/list.h"
#include "report/tables/table.h"

#define TOOK_GRAIN_MS 10

ROWS(source_at, struct snapshot_source, wc->snapshot, sources, source_count)

static const char *key(const struct world_cluster *wc, size_t row, UNUSED char *scratch)
{
	return source_at(wc, row)->name;
}

static enum mark mark(const struct world_cluster *wc, size_t row)
{
	static const enum mark of[] = {
		[FETCH_NEVER] = MARK_BUSY,    [FETCH_OK] = MARK_OK,
		[FETCH_STALE] = MARK_WARNING, [FETCH_FAILED] = MARK_CRITICAL,
		[FETCH_OFF] = MARK_OFF,
	};
	_Static_assert(ARRAY_SIZE(of) == FETCH_STATE_COUNT, "each state has its mark");
	const struct snapshot_source *source = source_at(wc, row);
	assert(source->status.state < FETCH_STATE_COUNT);
	return snapshot_was_denied(&source->status) || visibility_barrier(source) != BARRIER_NONE
		       ? MARK_UNKNOWN
		       : of[source->status.state];
}

CELL(sources_get_name)
{
	const char *name = source_at(wc, row)->name;
	snprintf(scratch, SCRATCH_SIZE, "%s", SOURCE_TITLE(name));
	return (struct field){ .type = FIELD_TEXT, .text = scratch, .plain = name };
}

CELL_IS(get_state, cell_text_as(fetch_state_name(source_at(wc, row)->status.state),
				mark_severity(mark(wc, row))))

/* Over ssh also the host that is asked now. */
CELL(get_kind)
{
	const struct snapshot_source *source = source_at(wc, row);
	if (source->host == NULL)
		return cell_text(source->kind);
	snprintf(scratch, SCRATCH_SIZE, "%s %s", source->kind, source->host);
	return cell_text(short_names_keep(scratch)); /* "ssh HOST" can be typed */
}

/* A source that answers in time is live, or polled where it could tell of its changes: its age would only tick. */
CELL(get_age)
{
	const struct fetch_status *status = &source_at(wc, row)->status;
	if (freshness_is_timely(status, now_ms))
		return cell_text(status->polled[0] != '\0' ? "polling" : "live");
	return cell_number(FIELD_DURATION, fetch_age_ms(status, now_ms));
}

/* Rounded up: single milliseconds differ from reading to reading and say nothing. */
CELL(get_took)
{
	int64_t took_ms = source_at(wc, row)->status.took_ms;
	int64_t grains = took_ms <= 0 ? 1 : (took_ms + TOOK_GRAIN_MS - 1) / TOOK_GRAIN_MS;
	return took_ms < 0 ? cell_none() : cell_number(FIELD_DURATION, grains * TOOK_GRAIN_MS);
}

CELL(get_interval)
{
	const struct fetch_status *status = &source_at(wc, row)->status;
	int64_t interval = status->state == FETCH_OFF ? 0 : status->interval_ms;
	return interval == 0 ? cell_none() : cell_number(FIELD_DURATION, interval);
}

CELL_IS(get_reason, cell_text(source_at(wc, row)->status.reason))

CELL(get_notes)
{
	const struct snapshot_source *source = source_at(wc, row);
	const char *cib_error = snapshot_cib_error(wc->snapshot, source);
	scratch[0] = '\0';
	if (source->section != NULL)
		cell_list(source->section->notes, source->section->note_count, scratch);
	if (cib_error != NULL) {
		cell_append(scratch, SCRATCH_SIZE, "; ", "configuration: ");
		cell_append(scratch, SCRATCH_SIZE, "", cib_error);
	}
	for (size_t i = 0; i < wc->snapshot->unanswered_count; i++) {
		if (wc->snapshot->unanswered[i].source == source)
			cell_append(scratch, SCRATCH_SIZE, "; ", wc->snapshot->unanswered[i].note);
	}
	return scratch[0] == '\0' ? cell_none() : cell_text(scratch);
}

static const struct column columns[] = {
	{ "name", "SOURCE", 9, 40, 2, 1, ALIGN_LEFT, sources_get_name, NULL },
	{ "state", "STATE", 6, 8, 0, 1, ALIGN_LEFT, get_state, NULL },
	{ "age", "AGE", 10, 14, 0, 1, ALIGN_RIGHT, get_age, NULL },
	{ "took", "TOOK", 8, 12, 0, 3, ALIGN_RIGHT, get_took, NULL },
	{ "kind", "VIA", 5, 30, 0, 4, ALIGN_LEFT, get_kind, "BY" },
	{ "interval", "INTERVAL", 8, 12, 0, 5, ALIGN_RIGHT, get_interval, "EVERY" },
	{ "reason", "REASON", 12, 0, 5, 2, ALIGN_LEFT, get_reason, NULL },
	{ "notes", "NOTES", 8, 40, 1, 4, ALIGN_LIST, get_notes, NULL },
};

const struct table sources_table = {
	.name = "sources",
	.title = "Sources",
	.columns = columns,
	.column_count = ARRAY_SIZE(columns),
	.count = count,
	.key = key,
	.kind = SUBJECT_SOURCE,
	.mark = mark,
};
