/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes a cluster's status or one incident as Markdown for a ticket or a chat. */

#include "report/summary.h"

#include <limits.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/incidents/event_summaries.h"
#include "diagnosis/wording/headline.h"
#include "diagnosis/wording/observations.h"
#include "model/node_names.h"
#include "model/problem_root.h"
#include "report/doc.h"
#include "report/list.h"
#include "report/markdown.h"
#include "report/node_grid.h"
#include "report/problems/card_rows.h"
#include "report/problems/planned.h"
#include "report/problems/status_head.h"
#include "report/report.h"
#include "report/tables/list.h"
#include "report/tables/verdict.h"

#define OTHERS_MOST   8
#define CLUSTERS_MOST 30 /* rows of their table */
#define CARDS_MOST    5 /* of several clusters */
#define LINES_MOST    20 /* of an incident's impact, and of its events */

static void summary_put_card(struct report_doc *doc, const struct world_cluster *wc,
			     const struct item *item, int64_t now_ms)
{
	const struct card_rows rows = card_rows_find(wc, item, false, now_ms, doc->arena);
	if (rows.title[0] != '\0')
		report_doc_line(doc, 0, "%s", rows.title)->label = "Problem";
	for (size_t i = 0; i < rows.count; i++) {
		const struct card_row *row = &rows.items[i];
		const char *text = row->is_log ? NULL : row->text;
		/* A condition is read before its command. */
		struct report_doc_line *line =
			row->note != NULL ? report_doc_line(doc, 0, "(%s)", row->note)
					  : report_doc_line(doc, 0, "%s", text_or(text, ""));
		line->label = row->label;
		line->code = row->is_log ? row->text : row->command;
	}
}

static const char *summary_name(const struct world_cluster *wc)
{
	return text_or(wc->label, wc->name);
}

static const char *summary_demo_note(struct report_doc *doc, const struct world_cluster *wc)
{
	return wc->demo ? report_doc_text(doc, " (%s: a sandbox, not a real cluster)",
					  text_or(wc->demo_text, "DEMO"))
			: "";
}

/* The status. */

static const char *summary_headline(struct report_doc *doc, const struct status_head *head)
{
	return report_doc_text(doc, "%s: %s%s%s", head->state, head->subject, head->age,
			       head->impact);
}

static void summary_put_answer(struct report_doc *doc, const struct world_cluster *wc,
			       const struct status_head *head, int64_t now_ms)
{
	if (head->first.cause != NULL)
		summary_put_card(doc, wc, &head->first, now_ms);
	if (!snapshot_has_source(wc->snapshot))
		report_doc_line(doc, 0, VERDICT_NO_SOURCE)->label = "Next";
	for (size_t i = 0; i < head->caveat_count; i++)
		report_doc_line(doc, 0, "%s", head->caveats[i].text)->label =
			i == 0 ? "Caveat" : "";
}

static void summary_put_planned(struct report_doc *doc, const char *line)
{
	if (line != NULL)
		report_doc_line(doc, 0, "%s", line);
}

static void summary_put_others(struct report_doc *doc, const struct world_cluster *wc,
			       const struct status_head *head, int64_t now_ms)
{
	size_t count = 0;
	const bool has_problem = wc->problems != NULL && item_worst(wc->problems) > SEVERITY_INFO;
	report_doc_part(doc, has_problem ? "Other problems" : "Notices", NULL);
	ITEM_FOREACH (item, wc->problems) {
		if (status_head_lists(head, &item) && count++ < OTHERS_MOST)
			report_doc_line(doc, 0, "%s%s", item_text(&item, doc->arena),
					AGE_NOTE(item.age, now_ms))
				->label = has_problem ? severity_name(item.severity) : NULL;
	}
	if (count > OTHERS_MOST)
		report_doc_more(doc, "%zu more: holter status", count - OTHERS_MOST);
}

static void summary_put_cluster(struct report_doc *doc, const struct world_cluster *wc,
				int64_t now_ms)
{
	const struct status_head head = status_head_find(wc, now_ms, doc->arena);
	doc->title = summary_headline(doc, &head);
	doc->span = report_doc_text(doc, "Cluster %s%s at %s", summary_name(wc),
				    summary_demo_note(doc, wc), CLOCK_LOCAL(now_ms, CLOCK_STAMP));
	report_doc_part(doc, NULL, NULL);
	summary_put_answer(doc, wc, &head, now_ms);
	summary_put_planned(doc, planned_line(PLANNED_LABEL, wc, now_ms, doc->arena));
	report_doc_part(doc, NULL, NULL);
	report_doc_table(doc, node_grid_make(wc, NODE_GRID_COLUMNS_MOST, NULL, now_ms, doc->arena));
	summary_put_others(doc, wc, &head, now_ms);
	report_doc_part(doc, "Recent incidents", NULL);
	LIVE_INCIDENT_FOREACH_ENDED (ended, item_last_incident(wc->problems), wc->problems)
		report_doc_line(doc, 0, "%s", item_summary(ended, doc->arena));
}

static void summary_put_list(struct report_doc *doc, const struct world *world, const size_t *order)
{
	static const struct grid_column columns[] = { { "cluster", "Cluster", false },
						      { "state", "Status", false },
						      { "text", "Summary", false } };
	struct grid grid = GRID("clusters", "Clusters", columns);
	for (size_t i = 0; i < MIN(world->count, CLUSTERS_MOST); i++) {
		const struct world_cluster *wc = &world->clusters[order[i]];
		const struct status_head head = status_head_find(wc, world->now_ms, doc->arena);
		grid_row(&grid, head.mark == MARK_OK ? MARK_NONE : head.mark);
		grid_putf(&grid, "%s%s", wc->name, summary_demo_note(doc, wc));
		grid_put(&grid, head.state);
		grid_putf(&grid, "%s%s%s", head.text, head.others[0] == '\0' ? "" : " · ",
			  head.others);
	}
	if (world->count > CLUSTERS_MOST)
		grid.note = report_doc_text(doc, "%zu more, none of them worse",
					    world->count - CLUSTERS_MOST);
	report_doc_part(doc, NULL, NULL);
	report_doc_table(doc, grid);
}

static void summary_put_clusters(struct report_doc *doc, const struct world *world)
{
	const struct verdict all = verdict_of_all(world, doc->arena);
	size_t *order = arena_array(doc->arena, world->count, sizeof(*order));
	world_sort(world->clusters, world->count, order);
	doc->title = report_doc_text(doc, "%s: %s", all.word, all.text);
	doc->span = report_doc_text(doc, "%zu clusters at %s", world->count,
				    CLOCK_LOCAL(world->now_ms, CLOCK_STAMP));
	summary_put_list(doc, world, order);
	report_doc_part(doc, NULL, NULL);
	summary_put_planned(doc, planned_line_of_all(PLANNED_LABEL, world, doc->arena));
	for (size_t i = 0; i < MIN(world->count, CARDS_MOST); i++) {
		const struct world_cluster *wc = &world->clusters[order[i]];
		const struct status_head head = status_head_find(wc, world->now_ms, doc->arena);
		report_doc_part(doc, wc->name, NULL);
		summary_put_answer(doc, wc, &head, world->now_ms);
	}
}

static void summary_fill_status(struct report_doc *doc, const void *data)
{
	const struct world *world = data;
	if (world->count == 1)
		summary_put_cluster(doc, &world->clusters[0], world->now_ms);
	else
		summary_put_clusters(doc, world);
}

static bool summary_write_status(const struct world *world, FILE *out, struct error *err)
{
	const struct report_content content = { .data = world, .fill_doc = summary_fill_status };
	node_names_begin(world->clusters, world->count);
	report_doc_write_markdown(&content, out);
	short_names_end();
	return report_flush(out, err);
}

static bool summary_write_table(const struct grid *grid, FILE *out, UNUSED struct error *err)
{
	markdown_table(out, grid);
	return true;
}

const struct report_format markdown_report = {
	.name = "markdown",
	.write = summary_write_status,
	.write_content = report_doc_write_markdown,
	.write_table = summary_write_table,
};

/* An incident. */

static const struct live_incident *summary_find_live(const struct world_cluster *wc,
						     const struct subject *subject)
{
	const struct problems *problems = wc->problems;
	if (problems != NULL && subject->kind == SUBJECT_PROBLEM) {
		size_t at = table_find_subject(&problems_table, wc, subject);
		if (at >= problems->count)
			return NULL;
		at = problem_root(problems->items, at);
		return live_incident_of(problems, &problems->items[at]);
	}
	const struct live_incident *live = subject->kind == SUBJECT_INCIDENT
						   ? live_incident_find(problems, subject->key)
						   : NULL;
	return live != NULL && live->merged_into != NULL
		       ? live_incident_find(problems, live->merged_into)
		       : live;
}

/* The row of the event that sums up the subject's, or the number of rows. */
static size_t summary_find_row(const struct world_cluster *wc, const struct subject *subject)
{
	const size_t count = event_rows_count(wc->events);
	size_t row = table_find_subject(&events_table, wc, subject);
	while (row > 0 && row < count && event_rows_at(wc->events, row).part == EVENT_BELOW)
		row--;
	return row < count && event_rows_at(wc->events, row).part == EVENT_SUMMARY ? row : count;
}

bool summary_find_incident(const struct world_cluster *wc, const struct subject *subject,
			   int64_t now_ms, struct summary_incident *out)
{
	const struct live_incidents *all = live_incident_list(wc->problems);
	const size_t count = event_rows_count(wc->events);
	*out = (struct summary_incident){ .wc = wc, .now_ms = now_ms };
	if (subject->kind == SUBJECT_EVENT) {
		out->row = summary_find_row(wc, subject);
		if (out->row == count)
			return false;
		const struct event *event = event_rows_at(wc->events, out->row).event;
		for (size_t i = 0; i < all->count; i++) {
			if (event_summaries_is_of(event, &all->items[i]))
				out->live = &all->items[i];
		}
		out->began_ms = event->wall_ms;
		return true;
	}
	out->live = summary_find_live(wc, subject);
	if (out->live == NULL)
		return false;
	while (out->row < count &&
	       !event_summaries_is_of(event_rows_at(wc->events, out->row).event, out->live))
		out->row++;
	out->began_ms = out->live->began_ms >= 0 ? out->live->began_ms : out->live->seen_ms;
	return true;
}

static void summary_put_cause(struct report_doc *doc, const struct summary_incident *incident)
{
	const struct problem cause = live_incident_in_hindsight(incident->live).cause;
	const struct observations seen = observations_best(&cause, incident->now_ms, doc->arena);
	if (cause.text != NULL)
		report_doc_line(doc, 0, "%s", cause.text)->label = "Cause";
	for (size_t i = 0; i < seen.count; i++) {
		const struct observation *one = &seen.items[i];
		struct report_doc_line *line =
			report_doc_line(doc, 0, "%s", one->is_log ? "" : one->text);
		line->label = one->is_log ? "Log" : "Differs";
		line->code = one->is_log ? one->text : NULL;
	}
}

static void summary_put_live(struct report_doc *doc, const struct summary_incident *incident)
{
	const struct live_incident *live = incident->live;
	const struct world_cluster *wc = incident->wc;
	const bool is_over = live->phase == LIVE_OVER;
	const int64_t ms = (is_over ? live->ended_ms : incident->now_ms) - incident->began_ms;
	const struct item item = item_of_incident(wc->problems, live);
	doc->title = is_over ? headline_summary(live, doc->arena)
			     : headline_text(wc->problems->incidents, live, doc->arena);
	doc->lead = report_doc_text(doc, "%s after %s%s.", is_over ? "Resolved" : "Still ongoing",
				    live->began_ms >= 0 ? "" : "at least ",
				    CLOCK_DURATION(MAX(ms / 1000, 1) * 1000));
	report_doc_part(doc, NULL, NULL);
	if (is_over)
		summary_put_cause(doc, incident);
	else
		summary_put_card(doc, wc, &item, incident->now_ms);
	report_doc_part(doc, "Impact by service", is_over ? "No service was seen to fail." : NULL);
	const struct live_incident listed = headline_without_aliases(live, doc->arena);
	for (size_t i = 0; i < MIN(listed.cost_count, LINES_MOST); i++)
		report_doc_line(doc, 0, "%s: %s", listed.costs[i].service,
				headline_service_cost(live, &listed.costs[i], doc->arena));
	if (listed.cost_count > LINES_MOST)
		report_doc_more(doc, "%zu more", listed.cost_count - LINES_MOST);
}

/* An action, or an incident from the logs or of long ago. */
static void summary_put_event(struct report_doc *doc, const struct event *event)
{
	const struct event_incident parts = event_incident(event);
	doc->title = parts.headline;
	if (event->lasted_ms > 0)
		doc->lead = report_doc_text(doc, "It lasted %s.",
					    CLOCK_DURATION(MAX(event->lasted_ms / 1000, 1) * 1000));
	report_doc_part(doc, NULL, NULL);
	for (size_t i = 0; i < parts.outage_count; i++)
		report_doc_line(doc, 0, "%s", parts.outages[i])->label = i == 0 ? "Impact" : "";
	if (parts.reason[0] != '\0')
		report_doc_line(doc, 0, "%s", parts.reason)->label = "Cause";
}

static void summary_put_events(struct report_doc *doc, const struct summary_incident *incident)
{
	const struct events *events = incident->wc->events;
	size_t count = 0;
	report_doc_part(doc, "What happened", NULL);
	for (size_t i = incident->row + 1;
	     i < event_rows_count(events) && event_rows_at(events, i).part == EVENT_BELOW; i++) {
		const struct event *event = event_rows_at(events, i).event;
		if (count++ < LINES_MOST)
			report_doc_line(doc, event->wall_ms, "%s", event->text)->mark =
				severity_event_mark(event_shown_severity(event));
	}
	if (count > LINES_MOST)
		report_doc_more(doc, "%zu more: holter events --since=%s", count - LINES_MOST,
				CLOCK_RFC3339(incident->began_ms));
}

static void summary_fill_incident(struct report_doc *doc, const void *data)
{
	const struct summary_incident *incident = data;
	const struct world_cluster *wc = incident->wc;
	doc->day_ms = incident->began_ms;
	doc->span = report_doc_text(doc, "Cluster %s%s at %s", summary_name(wc),
				    summary_demo_note(doc, wc),
				    CLOCK_LOCAL(incident->began_ms, CLOCK_STAMP));
	if (incident->live != NULL)
		summary_put_live(doc, incident);
	else
		summary_put_event(doc, event_rows_at(wc->events, incident->row).event);
	summary_put_events(doc, incident);
	if (!doc->is_text)
		return;
	/* A text has its span behind the title, and times in the reader's zone. */
	doc->lead = report_doc_text(
		doc, "Cluster %s%s, %s. %s", summary_name(wc), summary_demo_note(doc, wc),
		CLOCK_LOCAL(incident->began_ms, CLOCK_DATE), text_or(doc->lead, ""));
	doc->span = NULL;
}

bool summary_write_incident(const struct summary_incident *incident, const char *format, FILE *out,
			    struct error *err)
{
	const struct report_content content = { .data = incident,
						.fill_doc = summary_fill_incident };
	node_names_begin(incident->wc, 1);
	const bool ok = report_write(&content, format, out, err);
	short_names_end();
	return ok;
}
