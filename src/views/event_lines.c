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

enum rank { RANK_OUTAGE = 0, RANK_CRITICAL, RANK_REST, RANK_COUNT };

static enum rank event_lines_rank(const struct event_lines *lines, const struct event *event,
				  int64_t age_ms)
{
	if (lines->critical_first_ms == 0 || age_ms >= lines->critical_first_ms ||
	    event_shown_severity(event) != SEVERITY_CRITICAL)
		return RANK_REST;
	return strstr(event->text, CHANGE_PEOPLE) != NULL ? RANK_OUTAGE : RANK_CRITICAL;
}

/* The events of the pane, in its order: const struct event *. The caller has vec_done(). */
static struct vec event_lines_find(const struct event_lines *lines, const struct world_cluster *wc,
				   int64_t now_ms)
{
	struct vec found = { 0 };
	for (enum rank rank = RANK_OUTAGE; rank < RANK_COUNT; rank++) {
		for (size_t at = 0; at < events_count(wc->events); at++) {
			const struct event *event = events_newest(wc->events, at);
			int64_t age_ms = now_ms - event->wall_ms;
			if (age_ms >= lines->newer_than_ms)
				break;
			if (event_lines_has(lines, event) &&
			    event_lines_rank(lines, event, age_ms) == rank)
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

/* Whether a critical incident names no outage. A text that is cut may have named one. */
static bool event_lines_is_harmless(const struct event *event)
{
	return event->part == EVENT_STORY && event_shown_severity(event) == SEVERITY_CRITICAL &&
	       strlen(event->text) + CUT_MOST < sizeof(event->text);
}

/* A line for each outage of a list; the first is the one that matters most. */
static void event_lines_write_outages(const char *list, struct page *page)
{
	char item[2 * EVENT_TEXT_SIZE];
	for (bool first = true; list != NULL; first = false) {
		const char *comma = strstr(list, ", ");
		int len = comma == NULL ? (int)strlen(list) : (int)(comma - list) + 1;
		snprintf(item, sizeof(item), "%s%.*s", first ? "missed " : "", len, list);
		page_pair(page, ROLE_DIM, 0, first ? "users" : "", first ? ROLE_STRONG : ROLE_TEXT,
			  USERS_WIDTH, item);
		list = comma == NULL ? NULL : comma + strlen(", ");
	}
}

/* The effect on people has lines of its own, as it has below a problem, if these fit into `height`. */
static void event_lines_write(const struct event *event, int height, struct page *page)
{
	const char *people = strstr(event->text, CHANGE_PEOPLE);
	if (height == 1 || (people == NULL && !event_lines_is_harmless(event))) {
		page_add(page, ROLE_TEXT, 0, event->text);
		return;
	}
	int len = people == NULL ? (int)strlen(event->text) : (int)(people - event->text);
	page_addf(page, role_of_severity(event_shown_severity(event)), 0, "%.*s", len, event->text);
	page_limit(page, (size_t)height - 1);
	if (people != NULL)
		event_lines_write_outages(people + strlen(CHANGE_PEOPLE), page);
	else /* the time line has no counts of requests */
		page_pair(page, ROLE_DIM, 0, "users", ROLE_STRONG, USERS_WIDTH,
			  "no outage is known; some requests may have failed");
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
	page_limit(&page, (size_t)line.height);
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
				       "… and %zu more; press 7 for all", count - i);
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
	surface_printf(surface, line, x, line.y, ROLE_COMMAND,
		       "press %s to step back through the critical moments",
		       binding_key_label(BINDING_RED_BEFORE, key));
}

int event_lines_before(const struct world_cluster *wc, int64_t now_ms, struct surface *surface,
		       struct rect rect)
{
	static const struct event_lines before = {
		.title = "What went wrong before (all of it is over)",
		.kinds = EVENT_KINDS_ALL,
		.newer_than_ms = EVENT_LINES_ANY_AGE,
		.least = SEVERITY_WARNING,
		.more_lines = 4,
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
