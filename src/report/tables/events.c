/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What has changed, newest first. */

#include <inttypes.h>
#include <stdio.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/text.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/wording/sentence.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/table.h"

/* Of an event of the last hours the day is known. */
#define TODAY_MS INT64_C(43200000)

static size_t count(const struct world_cluster *wc)
{
	return event_rows_count(wc->events);
}

static const struct event *event_at(const struct world_cluster *wc, size_t row)
{
	return event_rows_at(wc->events, row).event;
}

static enum event_part events_part_at(const struct world_cluster *wc, size_t row)
{
	return event_rows_at(wc->events, row).part;
}

static const char *key(const struct world_cluster *wc, size_t row, char *scratch)
{
	snprintf(scratch, SCRATCH_SIZE, "%" PRIu64, event_at(wc, row)->number);
	return scratch;
}

static enum mark mark(const struct world_cluster *wc, size_t row)
{
	return severity_event_mark(event_shown_severity(event_at(wc, row)));
}

/* Events that follow one another so closely have one cause. */
#define TOGETHER_MS 10000

/* In what this event is like the newer one before it. */
static enum likeness likeness(const struct world_cluster *wc, size_t row)
{
	if (row == 0 || row >= count(wc))
		return UNLIKE;
	const struct event *newer = event_at(wc, row - 1);
	const struct event *event = event_at(wc, row);
	if (events_part_at(wc, row - 1) != EVENT_SEEN || events_part_at(wc, row) != EVENT_SEEN ||
	    newer->kind != event->kind || newer->severity != event->severity ||
	    newer->wall_ms - event->wall_ms > TOGETHER_MS)
		return UNLIKE;
	const struct statement said = event_statement(event);
	const struct statement before = event_statement(newer);
	return sentence_compare(&before, &said);
}

/* Whether this event goes on as the newer one before it did. Of one that differs from that in its place, and from the next in its
 * name, no sentence would tell all three. */
static bool goes_on(const struct world_cluster *wc, size_t row)
{
	enum likeness like = likeness(wc, row);
	return like == ALIKE_BUT_FOR_NAME ||
	       (like == ALIKE_BUT_FOR_LOCATION && likeness(wc, row - 1) != ALIKE_BUT_FOR_NAME &&
		likeness(wc, row + 1) != ALIKE_BUT_FOR_NAME);
}

/* Those that go on as the one before, where they are enough for one line, stand below the newest. */
static int depth(const struct world_cluster *wc, size_t row)
{
	if (row < count(wc) && events_part_at(wc, row) != EVENT_SEEN)
		return events_part_at(wc, row) == EVENT_BELOW;
	return goes_on(wc, row) && (goes_on(wc, row - 1) || goes_on(wc, row + 1));
}

/* "21:15:46", or "23 Nov 21:15" where that is long ago. */
CELL(get_time)
{
	const struct event *event = event_at(wc, row);
	bool today = now_ms - event->wall_ms < TODAY_MS;
	return cell_text(
		clock_local(event->wall_ms, today ? CLOCK_TIME : CLOCK_DAY, scratch, SCRATCH_SIZE));
}

CELL(get_severity)
{
	const struct event *event = event_at(wc, row);
	return cell_text_as(severity_name(event->severity), event->severity);
}

CELL(get_subject)
{
	const struct event *event = event_at(wc, row);
	return cell_text(text_if_empty(event->subject, "cluster"));
}

/* What a row and those below it say together. */
static const char *words_of_all(const struct world_cluster *wc, size_t row, size_t all,
				struct arena *arena)
{
	struct statement *said = arena_array(arena, all, sizeof(*said));
	const struct statement **each = arena_array(arena, all, sizeof(const struct statement *));
	for (size_t i = 0; i < all; i++) {
		said[i] = event_statement(event_at(wc, row + i));
		each[i] = &said[i];
	}
	const struct statement together =
		sentence_merge(each, all, sentence_compare(each[0], each[1]), arena);
	return sentence_whole(&together, arena);
}

/* What happened; where others stand below it, what is true of all of them. */
CELL(get_text)
{
	const struct event *event = event_at(wc, row);
	enum severity severity =
		event->severity > SEVERITY_INFO ? event_shown_severity(event) : SEVERITY_OK;
	size_t all = 1;
	while (events_part_at(wc, row) == EVENT_SEEN && depth(wc, row) == 0 &&
	       depth(wc, row + all) > 0)
		all++;
	if (all == 1)
		return cell_text_as(event->text, severity);
	struct arena *arena = arena_new();
	scratch[0] = '\0';
	cell_append(scratch, SCRATCH_SIZE, "", words_of_all(wc, row, all, arena));
	arena_free(arena);
	return cell_text_as(scratch, severity);
}

CELL(get_age)
{
	/* What ticks says nothing. */
	int64_t age_ms = now_ms - event_at(wc, row)->wall_ms;
	return cell_number(FIELD_DURATION, clock_ago_ms(age_ms));
}

static const struct column columns[] = {
	{ "age", "AGO", 5, 14, 0, 1, ALIGN_LEFT, get_age, NULL },
	{ "time", "TIME", 8, 15, 0, 1, ALIGN_LEFT, get_time, NULL },
	{ "severity", "SEVERITY", 8, 8, 0, 7, ALIGN_LEFT, get_severity, NULL },
	{ "subject", "SUBJECT", 16, 32, 1, 6, ALIGN_LEFT, get_subject, NULL },
	{ "text", "EVENT", 24, 0, 6, 1, ALIGN_PROSE, get_text, "WHAT" },
};

const struct table events_table = {
	.name = "events",
	.title = "Events",
	.columns = columns,
	.column_count = ARRAY_SIZE(columns),
	.count = count,
	.key = key,
	.newest_first = true,
	.depth = depth,
	.folds = true,
	.kind = SUBJECT_EVENT,
	.mark = mark,
};
