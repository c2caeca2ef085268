/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Selects and formats the incidents and open items for a shift handover. */

#include "report/handover.h"

#include <stdlib.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/text.h"
#include "model/source_title.h"
#include "report/doc.h"
#include "report/grid.h"
#include "report/json.h"
#include "report/report.h"

static const struct {
	const char *word;
	const char *title;
	const char *none;
	size_t max; /* most items in the text for people */
	const char *more; /* command that lists the others */
} parts[] = {
#define X(id, word, title, none, max, more) [id] = { word, title, none, max, more },
	HANDOVER_PARTS(X)
#undef X
};

void handover_done(struct handover *handover)
{
	vec_done(&handover->items);
	vec_done(&handover->notes);
	arena_free(handover->arena);
}

static struct arena *handover_arena(struct handover *handover)
{
	if (handover->arena == NULL)
		handover->arena = arena_new();
	return handover->arena;
}

void handover_add(struct handover *handover, const struct handover_item *item)
{
	struct arena *arena = handover_arena(handover);
	struct handover_item *added = vec_push(&handover->items, sizeof(*added));
	*added = *item;
	added->shown = severity_worse(item->shown, item->severity);
	added->subject = arena_strdup(arena, text_or(item->subject, ""));
	added->text = arena_strdup(arena, text_or(item->text, ""));
	added->what = item->what == NULL ? added->text : arena_strdup(arena, item->what);
	added->by = arena_strdup(arena, item->by);
}

void handover_note(struct handover *handover, const char *fmt, ...)
{
	char text[640];
	TEXT_FORMAT(text, fmt);
	VEC_PUSH(&handover->notes, const char *, arena_strdup(handover_arena(handover), text));
}

void handover_silence(struct handover *handover, const char *source, const char *reason,
		      int64_t from_ms, int64_t to_ms)
{
	from_ms = MAX(from_ms, handover->from_ms);
	to_ms = MIN(to_ms, handover->to_ms);
	if (from_ms < to_ms)
		handover_note(handover, "%s%s from %s to %s%s%s",
			      source == NULL ? "nothing was recorded" : SOURCE_TITLE(source),
			      source == NULL ? "" : " did not respond",
			      CLOCK_LOCAL(from_ms, CLOCK_STAMP), CLOCK_LOCAL(to_ms, CLOCK_STAMP),
			      reason == NULL ? "" : ": ", text_or(reason, ""));
}

/* An event that happened several times is one line: the last time, and how often. */
struct again {
	size_t times; /* 0: counted in a later item */
	int64_t since_ms;
};

static struct again *handover_find_again(const struct handover *handover)
{
	const struct handover_item *items = handover->items.items;
	struct again *again = xcalloc(handover->items.count, sizeof(*again));
	struct map last = { 0 };
	for (size_t i = handover->items.count; i-- > 0;) {
		size_t at = items[i].part == HANDOVER_HAPPENED
				    ? map_add_or_get(&last, items[i].what, i)
				    : i;
		again[at].times++;
		again[at].since_ms = items[i].at_ms;
	}
	map_done(&last);
	return again;
}

static const char *handover_item_text(struct report_doc *doc, const struct handover_item *item,
				      const struct again *again)
{
	bool named = item->named || item->subject[0] == '\0';
	const char *by = item->by == NULL              ? ""
			 : item->part == HANDOVER_DONE ? ", by "
						       : ", acknowledged by ";
	bool until = item->by != NULL && item->until_ms > 0;
	const char *times = again->times < 2
				    ? ""
				    : report_doc_text(doc, ", %zu times since %s", again->times,
						      CLOCK_LOCAL(again->since_ms, CLOCK_STAMP));
	return report_doc_text(doc, "%s%s%s%s%s%s%s%s", named ? "" : item->subject,
			       named ? "" : ": ", item->text, by, text_or(item->by, ""),
			       until ? " until " : "",
			       until ? CLOCK_LOCAL(item->until_ms, CLOCK_STAMP) : "", times);
}

/* Incidents that users noticed rank first, then other incidents, then the rest; each by severity. */
static int handover_rank(const struct handover_item *item)
{
	return (item->incident + item->missed) * SEVERITY_COUNT + (int)item->shown;
}

/* Sets `shown` for the items of a part that fit on a screen: by rank, and the latest of equals. Returns how many are left out. */
static size_t handover_choose(const struct handover *handover, size_t part,
			      const struct again *again, bool *shown)
{
	const struct handover_item *items = handover->items.items;
	size_t left = 0;
	size_t room = parts[part].max;
	for (size_t i = 0; i < handover->items.count; i++)
		left += items[i].part == part;
	for (int rank = 3 * SEVERITY_COUNT; rank >= 0 && room > 0; rank--) {
		for (size_t i = handover->items.count; i-- > 0 && room > 0;) {
			if (items[i].part != part || shown[i] || again[i].times == 0 ||
			    handover_rank(&items[i]) != rank)
				continue;
			shown[i] = true;
			room--;
			left -= again[i].times;
		}
	}
	return left;
}

static void handover_put_part(struct report_doc *doc, const struct handover *handover, size_t part)
{
	const struct handover_item *items = handover->items.items;
	bool *shown = xcalloc(handover->items.count, sizeof(*shown));
	struct again *again = handover_find_again(handover);
	size_t left = handover_choose(handover, part, again, shown);
	report_doc_part(doc, parts[part].title,
			handover->unknown[part] ? "Unknown; see below." : parts[part].none);
	for (size_t i = 0; i < handover->items.count; i++) {
		if (shown[i])
			report_doc_line(doc, items[i].at_ms, "%s",
					handover_item_text(doc, &items[i], &again[i]))
				->mark = severity_event_mark(items[i].shown);
	}
	if (left > 0)
		report_doc_more(doc, "%zu more: %s%s", left, parts[part].more,
				part != HANDOVER_HAPPENED ? "" : CLOCK_RFC3339(handover->from_ms));
	free(shown);
	free(again);
}

static void handover_fill_doc(struct report_doc *doc, const void *data)
{
	const struct handover *handover = data;
	doc->title = report_doc_text(doc, "%s%s", doc->is_text ? "" : "Handover for ",
				     handover->cluster);
	report_doc_span(doc, handover->from_ms, handover->to_ms);
	for (size_t part = 0; part < ARRAY_SIZE(parts); part++)
		handover_put_part(doc, handover, part);
	report_doc_list(doc, "Missing data", handover->notes.items, handover->notes.count);
}

static const struct grid_column columns[] = {
	{ "part", "Part", false },         { "time", "Time", false },
	{ "severity", "Severity", false }, { "subject", "Subject", false },
	{ "text", "Text", false },         { "by", "By", false },
	{ "until", "Until", false },
};

static struct grid handover_table(const void *data)
{
	const struct handover *handover = data;
	struct grid grid = GRID("handover", "Handover", columns);
	VEC_FOREACH (const struct handover_item, item, &handover->items) {
		grid_row(&grid, mark_of_severity(item->shown));
		grid_put(&grid, parts[item->part].word);
		grid_put_time(&grid, item->at_ms);
		grid_put(&grid, severity_name(item->severity));
		grid_put(&grid, item->subject);
		grid_put(&grid, item->text);
		grid_put(&grid, item->by);
		grid_put_time(&grid, item->until_ms == 0 ? CLOCK_UNKNOWN : item->until_ms);
	}
	return grid;
}

static void handover_json(struct emitter *e, const void *data)
{
	const struct handover *handover = data;
	emit_text(e, "cluster", handover->cluster);
	emit_time(e, "from", handover->from_ms);
	emit_time(e, "to", handover->to_ms);
	grid_emit(e, "items", handover_table(handover));
	emit_texts(e, "not_known", handover->notes.items, handover->notes.count);
}

bool handover_write(const struct handover *handover, const char *format, FILE *out,
		    struct error *err)
{
	const struct report_content content = {
		.data = handover,
		.schema = "holter-handover/1",
		.json = handover_json,
		.table = handover_table,
		.fill_doc = handover_fill_doc,
	};
	return report_write(&content, format, out, err);
}
