/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "views/event_lines.h"

#include <stdio.h>
#include <sys/param.h>

#include "base/clock.h"
#include "model/problem.h"
#include "ui/page.h"
#include "views/parts.h"

#define AGE_WIDTH    13
#define LINES_WANTED 5

/* The first event from this one on that the pane has; the count of all where there is none. */
static size_t next_event(const struct event_lines *lines, const struct world_cluster *wc,
			 int64_t now_ms, size_t at)
{
	size_t count = events_count(wc->events);
	for (; at < count; at++) {
		const struct event *event = events_newest(wc->events, at);
		if (now_ms - event->wall_ms >= lines->newer_than_ms)
			return count;
		/* A story says in its own line what it consists of. */
		if (event->part != EVENT_BELOW && event->severity >= lines->least &&
		    (lines->kinds & EVENT_KIND(event->kind)) != 0)
			return at;
	}
	return count;
}

static size_t count_events(const struct event_lines *lines, const struct world_cluster *wc,
			   int64_t now_ms)
{
	size_t count = 0;
	size_t all = events_count(wc->events);
	for (size_t at = next_event(lines, wc, now_ms, 0); at < all;
	     at = next_event(lines, wc, now_ms, at + 1))
		count++;
	return count;
}

int event_lines_height(const struct event_lines *lines, const struct world_cluster *wc,
		       int64_t now_ms)
{
	size_t count = count_events(lines, wc, now_ms);
	if (count == 0)
		return 0;
	return 1 + (count < LINES_WANTED ? (int)count : LINES_WANTED);
}

/* Takes at most the lines of `line`, and returns their number. */
static int draw_event(const struct event *event, int64_t now_ms, struct surface *surface,
		      struct rect line)
{
	enum mark mark = mark_of_severity(event->severity);
	char when[48];
	int64_t age_ms = now_ms - event->wall_ms;
	if (event->severity > SEVERITY_INFO)
		surface_sign(surface, line, line.x, line.y, mark, false);
	/* In the past the times are those of the strip above. */
	if (clock_stands())
		clock_local(event->wall_ms, CLOCK_DAY, when, sizeof(when));
	else if (age_ms < 1000)
		snprintf(when, sizeof(when), "now");
	else
		snprintf(when, sizeof(when), "%s ago", CLOCK_AGO(age_ms));
	surface_text(surface, line, line.x + 2, line.y, AGE_WIDTH - 1, ROLE_DIM, when);
	struct rect place = { line.x + 2 + AGE_WIDTH, line.y, line.width - 2 - AGE_WIDTH,
			      line.height };
	struct page page = { 0 };
	page_begin(&page, place.width);
	page_cut(&page, line.height == 1);
	page_add(&page, ROLE_TEXT, 0, event->text);
	page_limit(&page, (size_t)line.height);
	page_draw(&page, surface, place);
	int height = MAX((int)page.count, 1);
	page_done(&page);
	return height;
}

int event_lines_draw(const struct event_lines *lines, const struct world_cluster *wc,
		     int64_t now_ms, struct surface *surface, struct rect rect)
{
	size_t count = count_events(lines, wc, now_ms);
	int y = 0;
	if (count == 0 || rect.height < 2)
		return 0;
	struct rect place = parts_section(surface, rect, lines->title);
	for (size_t i = 0, at = 0; y < place.height && i < count; i++, at++) {
		/* The last line counts those that are left. One line is for the newest: how many there are says less. */
		int room = place.height - y - (i + 1 < count);
		if (i > 0 && room < (i + 1 < count ? 1 + lines->more_lines : 1)) {
			surface_printf(surface, place, place.x + 2, place.y + y++, ROLE_DIM,
				       "… and %zu more; 7 shows all", count - i);
			break;
		}
		at = next_event(lines, wc, now_ms, at);
		y += draw_event(events_newest(wc->events, at), now_ms, surface,
				(struct rect){ place.x, place.y + y, place.width,
					       MAX(MIN(room, 1 + lines->more_lines), 1) });
	}
	return 1 + y;
}

int event_lines_before(const struct world_cluster *wc, int64_t now_ms, struct surface *surface,
		       struct rect rect)
{
	static const struct event_lines before = {
		.title = "What went wrong before",
		.kinds = EVENT_KINDS_ALL,
		.newer_than_ms = EVENT_LINES_ANY_AGE,
		.least = SEVERITY_WARNING,
		.more_lines = 2,
	};
	if (wc->problems == NULL || wc->problems->verdict > SEVERITY_INFO)
		return 0;
	rect.height = rect.height * 2 / 3;
	int lines = event_lines_draw(&before, wc, now_ms, surface, rect);
	return lines > 0 ? lines + 1 : 0;
}
