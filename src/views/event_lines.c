/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "views/event_lines.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/bytes.h"
#include "base/clock.h"
#include "base/text.h"
#include "model/day.h"
#include "model/problem.h"
#include "ui/keymap.h"
#include "ui/page.h"
#include "views/parts.h"

#define AGE_WIDTH    13
#define IMPACT_WIDTH 7
#define LINES_WANTED 5

/* A recording that ended so long ago gets a note that nothing later is known. */
#define UNRECORDED_MS 3600000

/* An incident has the time of its first event; the sources may show it as critical a little earlier or later. */
#define INCIDENT_SLACK_MS 60000

static bool event_lines_has(const struct event_lines *lines, const struct event *event)
{
	/* A story says in its own line what it consists of. */
	return event->part != EVENT_BELOW && event->severity >= lines->least &&
	       (lines->kinds & EVENT_KIND(event->kind)) != 0;
}

enum rank { RANK_OUTAGE = 0, RANK_CRITICAL, RANK_REST, RANK_COUNT };

static enum rank event_lines_rank(const struct event_lines *lines, const struct event *event)
{
	if (!lines->is_ranked)
		return RANK_REST;
	return event->outage_count > 0                            ? RANK_OUTAGE
	       : event_shown_severity(event) == SEVERITY_CRITICAL ? RANK_CRITICAL
								  : RANK_REST;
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
			if (event_lines_has(lines, event) && event_lines_rank(lines, event) == rank)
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

/* A line for each outage of a list; the first is the one that matters most. */
static void event_lines_write_outages(const struct event_incident *incident, struct page *page)
{
	page_pair(page, ROLE_DIM, 0, "impact", ROLE_STRONG, IMPACT_WIDTH, incident->outages[0]);
	for (size_t i = 1; i < incident->outage_count; i++)
		page_pair(page, ROLE_DIM, 0, "", ROLE_TEXT, IMPACT_WIDTH, incident->outages[i]);
}

/* The time line has no counts of requests. A service that lost a server during the incident is the one to suspect. */
static void event_lines_write_doubt(const struct events *events, const struct event *incident,
				    struct page *page)
{
	char words[2 * EVENT_SUBJECT_SIZE] = "some requests may have failed";
	for (size_t i = 0; i < events_count(events); i++) {
		const struct event *event = events_newest(events, i);
		const int64_t after_ms = event->wall_ms - incident->wall_ms;
		char backend[EVENT_SUBJECT_SIZE];
		if (after_ms < -INCIDENT_SLACK_MS)
			break;
		if (event->kind == EVENT_PROXY && event->severity >= SEVERITY_WARNING &&
		    event_member(event) != NULL &&
		    after_ms <= incident->lasted_ms + INCIDENT_SLACK_MS)
			snprintf(words, sizeof(words), "requests to %s may have failed",
				 event_owner(event, backend));
	}
	page_pair(page, ROLE_DIM, 0, "impact", ROLE_STRONG, IMPACT_WIDTH, words);
}

/* The effect on people has lines of its own, as it has below a problem, if these fit into `height`. */
static void event_lines_write(const struct events *events, const struct event *event, int height,
			      struct page *page)
{
	const struct event_incident incident = event_incident(event);
	const bool has_outages = incident.outage_count > 0;
	const bool has_reason = incident.reason[0] != '\0';
	if (height == 1 || (!has_outages && !event_may_have_hit(event))) {
		page_add(page, ROLE_TEXT, 0, event->text);
		return;
	}
	/* Only an outage has a colour. Without one, the reason gets a line of its own, so that the bold line only says what has failed. */
	if (has_outages)
		page_addf(page, role_of_severity(event_shown_severity(event)), 0, "%s%s%s",
			  incident.headline, has_reason ? ": " : "", incident.reason);
	else
		page_add(page, ROLE_STRONG, 0, incident.headline);
	char ended[64];
	if (event->lasted_ms >= 1000) {
		snprintf(ended, sizeof(ended), "ended after %s",
			 CLOCK_DURATION(event->lasted_ms / 1000 * 1000));
		page_tail(page, ROLE_DIM, ended);
	}
	if (has_reason && !has_outages)
		page_add(page, ROLE_TEXT, 0, incident.reason);
	page_limit(page, (size_t)height - 1);
	if (has_outages)
		event_lines_write_outages(&incident, page);
	else
		event_lines_write_doubt(events, event, page);
}

/* An event that has found room in a pane. */
struct entry {
	const struct event *event;
	int height;
};

/* The text of an event in at most `height` lines of a pane so wide. */
static void event_lines_make_page(struct page *page, const struct events *events,
				  const struct event *event, int width, int height)
{
	page_begin(page, width - 2 - AGE_WIDTH);
	page_cut(page, height == 1);
	event_lines_write(events, event, height, page);
	page_limit(page, (size_t)height);
}

static void draw_event(const struct events *events, const struct event *event, int64_t now_ms,
		       struct surface *surface, struct rect line)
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
	struct page page = { 0 };
	event_lines_make_page(&page, events, event, line.width, line.height);
	page_draw(&page, surface,
		  (struct rect){ line.x + 2 + AGE_WIDTH, line.y, line.width - 2 - AGE_WIDTH,
				 line.height });
	page_done(&page);
}

/* Whether an event is the first one below the outages. It gets a heading. */
static bool event_lines_begins_rest(const struct event *before, const struct event *event)
{
	return before->outage_count > 0 && event->outage_count == 0;
}

/* The first of the events that were found, as many as have room: struct entry. The caller has vec_done(). */
static struct vec event_lines_choose(const struct event_lines *lines, const struct events *all,
				     const struct vec *found, struct rect place)
{
	const struct event *const *events = found->items;
	struct vec chosen = { 0 };
	struct page page = { 0 };
	place.height -= lines->step != NULL;
	for (size_t i = 0; place.height > 0 && i < found->count; i++) {
		/* The last line counts those that are left. The first event gets a line even if the count then has none. */
		const bool is_last = i + 1 == found->count;
		place.height -= lines->is_ranked && i > 0 &&
				event_lines_begins_rest(events[i - 1], events[i]);
		const int room = place.height - !is_last;
		const int most = 1 + lines->more_lines;
		/* Only the first and the last are cut to the room that is left. */
		event_lines_make_page(&page, all, events[i], place.width,
				      i == 0 || is_last ? MAX(MIN(room, most), 1) : most);
		if (i > 0 && (int)page.count > room)
			break;
		VEC_ADD(&chosen, struct entry, .event = events[i],
			.height = MAX((int)page.count, 1));
		place.height -= MAX((int)page.count, 1);
	}
	page_done(&page);
	return chosen;
}

/* How many events are critical, from this one on. */
static size_t event_lines_count_critical(const struct vec *found, size_t first)
{
	const struct event *const *events = found->items;
	size_t count = 0;
	for (size_t i = first; i < found->count; i++)
		count += event_shown_severity(events[i]) == SEVERITY_CRITICAL;
	return count;
}

/* Returns the lines that the next step takes. */
static int event_lines_draw_step(const struct event_lines *lines, struct surface *surface,
				 struct rect place, int y)
{
	if (lines->step == NULL)
		return 0;
	int x = place.x + 2;
	x += surface_text(surface, place, x, place.y + y, -1, ROLE_DIM, "next  ");
	x += surface_text(surface, place, x, place.y + y, -1, ROLE_COMMAND, lines->step);
	surface_text(surface, place, x + 2, place.y + y, -1, ROLE_DIM, lines->step_note);
	return 1;
}

int event_lines_draw(const struct event_lines *lines, const struct world_cluster *wc,
		     int64_t now_ms, struct surface *surface, struct rect rect)
{
	struct vec found = event_lines_find(lines, wc, now_ms);
	if (found.count == 0 || rect.height < 2 + (lines->step != NULL)) {
		vec_done(&found);
		return 0;
	}
	const struct rect place = parts_section(surface, rect, lines->title);
	struct vec chosen = event_lines_choose(lines, wc->events, &found, place);
	const struct entry *entries = chosen.items;
	bool has_rest = false;
	int y = 0;
	for (size_t i = 0; i < chosen.count; y += entries[i++].height) {
		if (lines->is_ranked && i > 0 &&
		    event_lines_begins_rest(entries[i - 1].event, entries[i].event)) {
			y += event_lines_draw_step(lines, surface, place, y);
			surface_text(surface, place, place.x, place.y + y++, -1, ROLE_SECTION,
				     "Other incidents");
			has_rest = true;
		}
		draw_event(wc->events, entries[i].event, now_ms, surface,
			   (struct rect){ place.x, place.y + y, place.width, entries[i].height });
	}
	y += has_rest ? 0 : event_lines_draw_step(lines, surface, place, y);
	const bool are_minor =
		lines->is_ranked && event_lines_count_critical(&found, chosen.count) == 0;
	if (chosen.count < found.count && y < place.height)
		surface_printf(surface, place, place.x + 2, place.y + y++, ROLE_DIM,
			       "… and %zu more%s; press 7 for all", found.count - chosen.count,
			       are_minor ? ", none critical" : "");
	vec_done(&chosen);
	vec_done(&found);
	return 1 + y;
}

/* "What went wrong before, in 24 h: 2 critical, 1 warning, all ended" */
static void event_lines_write_summary(struct bytes *title, bool is_day, size_t critical,
				      size_t warnings)
{
	bytes_printf(title, "Earlier incidents%s: ", is_day ? " (last 24h)" : "");
	if (critical > 0)
		bytes_printf(title, "%zu critical, ", critical);
	if (warnings > 0)
		bytes_printf(title, "%zu warning%s, ", warnings, text_plural(warnings));
	bytes_append_string(title, "all resolved");
}

/* Counts the presses of the key for the previous critical moment that lead to an incident. 0: they lead past it. */
static size_t event_lines_count_presses(const struct world *world, const struct event *incident)
{
	const struct world_past *past = world->past;
	size_t presses = 0;
	int64_t reached_ms = INT64_MAX;
	for (size_t i = past->moment_count;
	     i-- > 0 && past->moments[i].at_ms >= incident->wall_ms - INCIDENT_SLACK_MS;) {
		if (past->moments[i].at_ms >= world->now_ms ||
		    !world_turns_critical(past->moments, i))
			continue;
		presses++;
		reached_ms = past->moments[i].at_ms;
	}
	return !past->searching && reached_ms <= incident->wall_ms + INCIDENT_SLACK_MS ? presses
										       : 0;
}

/* "press { twice to go back to this incident (02:21)" */
static void event_lines_write_step(struct bytes *step, const struct world *world,
				   const struct event *incident)
{
	const size_t presses = event_lines_count_presses(world, incident);
	bytes_printf(step, "press %s",
		     binding_key_label(BINDING_RED_BEFORE, (char[KEY_NAME_SIZE]){ 0 }));
	if (presses == 2)
		bytes_append_string(step, " twice");
	else if (presses > 2)
		bytes_printf(step, " %zu times", presses);
	if (presses == 0)
		bytes_append_string(step, " to step back to each critical moment");
	else
		bytes_printf(step, " to go back to this incident (%s)",
			     CLOCK_LOCAL(incident->wall_ms, CLOCK_MINUTES));
}

int event_lines_before(const struct world_cluster *wc, const struct world *world,
		       struct surface *surface, struct rect rect)
{
	struct event_lines before = {
		.kinds = EVENT_KINDS_ALL,
		.newer_than_ms = CLOCK_DAY_MS,
		.least = SEVERITY_WARNING,
		.more_lines = 4,
		.is_ranked = true,
	};
	if (wc->problems == NULL || wc->problems->verdict > SEVERITY_INFO)
		return 0;
	/* The strip above shows a day. Older events would be taken for last night's, and stand here only if that was calm. */
	const bool is_day = event_lines_height(&before, wc, world->now_ms) > 0;
	before.newer_than_ms = is_day ? CLOCK_DAY_MS : EVENT_LINES_ANY_AGE;
	struct vec found = event_lines_find(&before, wc, world->now_ms);
	const size_t critical = event_lines_count_critical(&found, 0);
	struct bytes title = { 0 };
	event_lines_write_summary(&title, is_day, critical, found.count - critical);
	before.title = title.data;
	struct bytes step = { 0 };
	if (critical > 0)
		event_lines_write_step(&step, world, *(const struct event *const *)found.items);
	before.step = step.data;
	/* "All ended" says nothing of the time between the end of a recording and now. */
	const bool is_end =
		world->now_ms >= world->past->to_ms && clock_stands_back_ms() >= UNRECORDED_MS;
	before.step_note = is_end ? "(no later data)" : "";
	rect.height = rect.height * 2 / 3 + (before.step != NULL);
	const int lines = event_lines_draw(&before, wc, world->now_ms, surface, rect);
	bytes_done(&step);
	bytes_done(&title);
	vec_done(&found);
	return lines == 0 ? 0 : lines + 1;
}
