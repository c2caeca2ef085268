/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "views/event_lines.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/clock.h"
#include "model/day.h"
#include "model/problem.h"
#include "ui/keymap.h"
#include "ui/page.h"
#include "views/parts.h"
#include "wording/change.h"

#define AGE_WIDTH    13
#define USERS_WIDTH  6
#define CUT_MOST     8 /* bytes by which a text that was cut may be shorter than its room */
#define LINES_WANTED 5

static bool event_lines_has(const struct event_lines *lines, const struct event *event)
{
	/* A story says in its own line what it consists of. */
	return event->part != EVENT_BELOW && event->severity >= lines->least &&
	       (lines->kinds & EVENT_KIND(event->kind)) != 0;
}

/* The events of the pane, in its order: const struct event *. The caller has vec_done(). */
static struct vec event_lines_find(const struct event_lines *lines, const struct world_cluster *wc,
				   int64_t now_ms)
{
	struct vec found = { 0 };
	for (int pass = 0; pass < 2; pass++) {
		for (size_t at = 0; at < events_count(wc->events); at++) {
			const struct event *event = events_newest(wc->events, at);
			int64_t age_ms = now_ms - event->wall_ms;
			if (age_ms >= lines->newer_than_ms)
				break;
			bool is_first = event_shown_severity(event) == SEVERITY_CRITICAL &&
					lines->critical_first_ms > 0 &&
					age_ms < lines->critical_first_ms;
			if (is_first == (pass == 0) && event_lines_has(lines, event))
				VEC_PUSH(&found, const struct event *, event);
		}
	}
	return found;
}

int event_lines_height(const struct event_lines *lines, const struct world_cluster *wc,
		       int64_t now_ms)
{
	struct vec found = event_lines_find(lines, wc, now_ms);
	int count = (int)MIN(found.count, LINES_WANTED);
	vec_done(&found);
	return count == 0 ? 0 : 1 + count;
}

/* What people lost by an event, or NULL. A red incident makes its reader expect an outage, so the lack of one is worth a line, unless
 * the text is cut. The time line has no counts of requests. */
static const char *event_lines_users(const struct event *event, const char *people)
{
	if (people != NULL)
		return people + strlen(CHANGE_PEOPLE);
	bool is_whole = strlen(event->text) + CUT_MOST < sizeof(event->text);
	return event->part == EVENT_STORY && is_whole &&
			       event_shown_severity(event) == SEVERITY_CRITICAL
		       ? "no outage is known; some requests may have failed"
		       : NULL;
}

/* The effect on people has lines of its own, as it has below a problem, if these fit into `height`. */
static void event_lines_write(const struct event *event, int height, struct page *page)
{
	const char *people = strstr(event->text, CHANGE_PEOPLE);
	const char *users = height > 1 ? event_lines_users(event, people) : NULL;
	if (users == NULL || people == NULL)
		page_add(page, ROLE_TEXT, 0, event->text);
	else
		page_addf(page, ROLE_TEXT, 0, "%.*s", (int)(people - event->text), event->text);
	if (users != NULL) {
		page_limit(page, (size_t)height - 1);
		page_pair(page, ROLE_DIM, 0, "users", ROLE_STRONG, USERS_WIDTH, users);
	}
	page_limit(page, (size_t)height);
}

/* Takes at most the lines of `line`, and returns their number. */
static int draw_event(const struct event *event, int64_t now_ms, struct surface *surface,
		      struct rect line)
{
	enum mark mark = mark_of_severity(event_shown_severity(event));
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
	event_lines_write(event, line.height, &page);
	page_draw(&page, surface, place);
	int height = MAX((int)page.count, 1);
	page_done(&page);
	return height;
}

int event_lines_draw(const struct event_lines *lines, const struct world_cluster *wc,
		     int64_t now_ms, struct surface *surface, struct rect rect)
{
	struct vec found = event_lines_find(lines, wc, now_ms);
	const struct event *const *events = found.items;
	const size_t count = found.count;
	int y = 0;
	if (count == 0 || rect.height < 2) {
		vec_done(&found);
		return 0;
	}
	struct rect place = parts_section(surface, rect, lines->title);
	for (size_t i = 0; y < place.height && i < count; i++) {
		/* The last line counts those that are left. One line is for the newest: how many there are says less. */
		int room = place.height - y - (i + 1 < count);
		if (i > 0 && room < (i + 1 < count ? 1 + lines->more_lines : 1)) {
			surface_printf(surface, place, place.x + 2, place.y + y++, ROLE_DIM,
				       "… and %zu more; 7 shows all", count - i);
			break;
		}
		y += draw_event(events[i], now_ms, surface,
				(struct rect){ place.x, place.y + y, place.width,
					       MAX(MIN(room, 1 + lines->more_lines), 1) });
	}
	vec_done(&found);
	return 1 + y;
}

static bool event_lines_has_critical(const struct event_lines *lines,
				     const struct world_cluster *wc, int64_t now_ms)
{
	struct vec found = event_lines_find(lines, wc, now_ms);
	const struct event *const *events = found.items;
	bool is_found = found.count > 0 && event_shown_severity(events[0]) == SEVERITY_CRITICAL;
	vec_done(&found);
	return is_found;
}

static void event_lines_draw_step(struct surface *surface, struct rect line)
{
	char key[KEY_NAME_SIZE];
	int x = line.x + 2;
	x += surface_text(surface, line, x, line.y, -1, ROLE_DIM, "next  ");
	x += surface_text(surface, line, x, line.y, -1, ROLE_STRONG, "press ");
	x += surface_text(surface, line, x, line.y, -1, ROLE_KEY,
			  binding_key_label(BINDING_RED_BEFORE, key));
	surface_text(surface, line, x, line.y, -1, ROLE_STRONG,
		     " to see the cluster at the last critical moment");
}

int event_lines_before(const struct world_cluster *wc, int64_t now_ms, struct surface *surface,
		       struct rect rect)
{
	static const struct event_lines before = {
		.title = "What went wrong before, and was over by then",
		.kinds = EVENT_KINDS_ALL,
		.newer_than_ms = EVENT_LINES_ANY_AGE,
		.least = SEVERITY_WARNING,
		.more_lines = 3,
		.critical_first_ms = DAY_LENGTH_MS,
	};
	if (wc->problems == NULL || wc->problems->verdict > SEVERITY_INFO)
		return 0;
	rect.height = rect.height * 2 / 3;
	int lines = event_lines_draw(&before, wc, now_ms, surface, rect);
	if (lines == 0)
		return 0;
	if (event_lines_has_critical(&before, wc, now_ms))
		event_lines_draw_step(surface,
				      (struct rect){ rect.x, rect.y + lines++, rect.width, 1 });
	return lines + 1;
}
