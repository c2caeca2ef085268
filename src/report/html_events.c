/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The events on the page, each group folded into a line. */

#include "report/html_parts.h"

#include <string.h>
#include <sys/param.h>

#include "base/clock.h"
#include "diagnosis/changes/events.h"
#include "model/field.h"
#include "report/html.h"
#include "report/html_links.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "report/text_table.h"

#define GROUPS_MOST  60
#define GROUPS_FIRST 5 /* visible at once; the others are folded */
#define BELOW_MOST   30 /* lines below a group */

/* Events that were seen at most APART_MS apart are one group, which spans GROUP_SPAN_MS at most. */
#define APART_MS      ((int64_t)15000)
#define GROUP_SPAN_MS ((int64_t)300000)

/* Returns the sources of the events and their start, or why earlier ones are unknown: an empty list must not look as if
 * nothing had happened. */
static const char *html_events_cover_note(const struct world_cluster *wc, struct arena *arena)
{
	const struct event_cover *cover = wc->events == NULL ? NULL : &wc->events->cover;
	if (cover == NULL || cover->text[0] == '\0')
		return NULL;
	if (cover->since_ms == CLOCK_UNKNOWN)
		return arena_printf(arena, "Earlier events are unavailable: %s", cover->text);
	const char *since = CLOCK_LOCAL(cover->since_ms, CLOCK_DAY);
	return events_count(wc->events) == 0
		       ? arena_printf(arena, "No changes since %s (source: %s)", since, cover->text)
		       : arena_printf(arena, "Events since %s (source: %s)", since, cover->text);
}

/* Writes the day of an event, "Tue 24 Nov", as a line of its own if the line above is of another day. */
static void html_events_put_day(FILE *out, int64_t wall_ms, char day[static 64])
{
	char moment[64];
	clock_local(wall_ms, CLOCK_DATE_MINUTES, moment, sizeof(moment));
	*strrchr(moment, ' ') = '\0';
	if (strcmp(moment, day) == 0)
		return;
	memcpy(day, moment, sizeof(moment));
	fprintf(out, "<li class=\"day\">%s</li>\n", day);
}

static void html_events_put_event(FILE *out, const struct world_cluster *wc,
				  const struct html_links *links, size_t row, bool is_head,
				  int64_t now_ms)
{
	char scratch[SCRATCH_SIZE];
	const struct field text =
		table_column(&events_table, "text")->get(wc, row, now_ms, scratch);
	const struct event *event = event_rows_at(wc->events, row).event;
	/* With a recording, a problem has a page of its own. */
	const bool leads = is_head && wc->month != NULL &&
			   mark_is_wrong(events_table.mark(wc, row)) &&
			   html_incident(out, links, incident_link_of_event(event));
	fprintf(out, "<time>%s</time>%s ", CLOCK_LOCAL(event->wall_ms, CLOCK_MINUTES),
		leads ? "</a>" : "");
	html_mark(out, events_table.mark(wc, row));
	struct arena *arena = arena_new();
	html_linked(out, html_links_of_event(links, event, arena), text.text);
	arena_free(arena);
}

/* A group: the rows from `row` to `end`, newest first. `head` is the row that sums it up. */
struct event_fold {
	size_t row;
	size_t end;
	size_t head;
};

/* Whether the next older event belongs to the group: it was shortly before, as the links and servers of a lost node, or has the
 * same subject, as a server that is down before it is up. */
static bool html_events_belongs_to_group(const struct world_cluster *wc,
					 const struct event_fold *group)
{
	const struct event *event = event_rows_at(wc->events, group->end).event;
	const struct event *next = event_rows_at(wc->events, group->end - 1).event;
	return event_rows_at(wc->events, group->end).part == EVENT_SEEN &&
	       (next->wall_ms - event->wall_ms <= APART_MS ||
		strcmp(next->subject, event->subject) == 0) &&
	       event_rows_at(wc->events, group->row).event->wall_ms - event->wall_ms <=
		       GROUP_SPAN_MS;
}

/* What holter could read is no change of the cluster. */
static bool html_events_is_own(const struct world_cluster *wc, size_t row)
{
	return event_rows_at(wc->events, row).event->kind == EVENT_SOURCE;
}

/* Finds the group that begins at `row`. Of events that were seen, the head is the gravest, and of equals the earliest. */
static struct event_fold html_events_find_group(const struct world_cluster *wc, size_t row,
						size_t count)
{
	struct event_fold group = { row, row + 1, row };
	if (event_rows_at(wc->events, row).part != EVENT_SEEN) {
		while (group.end < count &&
		       event_rows_at(wc->events, group.end).part == EVENT_BELOW)
			group.end++;
		return group;
	}
	for (; group.end < count && html_events_belongs_to_group(wc, &group); group.end++) {
		if (events_table.depth(wc, group.end) == 0 && !html_events_is_own(wc, group.end) &&
		    (html_events_is_own(wc, group.head) ||
		     event_rows_at(wc->events, group.end).event->severity >=
			     event_rows_at(wc->events, group.head).event->severity))
			group.head = group.end;
	}
	return group;
}

/* Writes the events below the head, the oldest first. Similar events share a line, so that the rows below that are left out. */
static void html_events_put_below(FILE *out, const struct world_cluster *wc,
				  const struct html_links *links, const struct event_fold *group,
				  int64_t now_ms)
{
	const bool seen = event_rows_at(wc->events, group->row).part == EVENT_SEEN;
	size_t count = 0;
	for (size_t i = group->row; i < group->end; i++) {
		const size_t row = seen ? group->end - 1 - (i - group->row) : i;
		if (row == group->head || html_events_is_own(wc, row) ||
		    (seen && events_table.depth(wc, row) > 0) || count++ >= BELOW_MOST)
			continue;
		fputs("<li>", out);
		html_events_put_event(out, wc, links, row, false, now_ms);
		fputs("</li>\n", out);
	}
	if (count > BELOW_MOST)
		fprintf(out, "<li class=\"dim\">and %zu more</li>\n", count - BELOW_MOST);
}

static bool html_events_has_below(const struct world_cluster *wc, const struct event_fold *group)
{
	for (size_t row = group->row; row < group->end; row++) {
		if (row != group->head && (event_rows_at(wc->events, row).part != EVENT_SEEN ||
					   events_table.depth(wc, row) == 0))
			return true;
	}
	return false;
}

/* This identifies a group, whose head and text change while it grows. */
static int64_t html_events_began_ms(const struct world_cluster *wc, const struct event_fold *group)
{
	return MIN(event_rows_at(wc->events, group->row).event->wall_ms,
		   event_rows_at(wc->events, group->end - 1).event->wall_ms);
}

static void html_events_put_group(FILE *out, const struct world_cluster *wc,
				  const struct html_links *links, const struct event_fold *group,
				  int64_t now_ms)
{
	fputs("<li>", out);
	if (!html_events_has_below(wc, group)) {
		html_events_put_event(out, wc, links, group->head, true, now_ms);
		fputs("</li>\n", out);
		return;
	}
	html_begin_fold(out, "", CLOCK_RFC3339(html_events_began_ms(wc, group)), false);
	html_events_put_event(out, wc, links, group->head, true, now_ms);
	fputs("</summary>\n<ul>\n", out);
	html_events_put_below(out, wc, links, group, now_ms);
	fputs("</ul></details></li>\n", out);
}

static void html_events_put_groups(FILE *out, const struct world_cluster *wc,
				   const struct html_links *links, int64_t now_ms)
{
	const size_t count = events_table.count(wc);
	char day[64] = "";
	size_t groups = 0;
	fputs("<ul class=\"past\">\n", out);
	for (size_t row = 0; row < count && groups < GROUPS_MOST;) {
		const struct event_fold group = html_events_find_group(wc, row, count);
		row = group.end;
		if (html_events_is_own(wc, group.head))
			continue;
		if (groups++ == GROUPS_FIRST) {
			fputs("</ul>\n", out);
			html_begin_fold(out, "earlier", "earlier events", false);
			fputs("Earlier</summary>\n<ul class=\"past\">\n", out);
		}
		html_events_put_day(out, event_rows_at(wc->events, group.head).event->wall_ms, day);
		html_events_put_group(out, wc, links, &group, now_ms);
	}
	fputs(groups > GROUPS_FIRST ? "</ul></details>\n" : "</ul>\n", out);
}

bool html_has_events(const struct world_cluster *wc)
{
	return events_count(wc->events) > 0 ||
	       (wc->events != NULL && wc->events->cover.text[0] != '\0');
}

void html_events(FILE *out, const struct world_cluster *wc, const struct html_links *links,
		 int64_t now_ms, struct arena *arena)
{
	const char *note = html_events_cover_note(wc, arena);
	fputs("<section><h2>Recent events</h2>\n", out);
	if (events_count(wc->events) > 0)
		html_events_put_groups(out, wc, links, now_ms);
	html_optional(out, "<p class=\"dim\">", note, "</p>\n");
	fputs("</section>\n", out);
}
