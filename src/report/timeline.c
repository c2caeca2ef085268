/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes the timeline of `holter events` as text, HTML, JSON or a table. */

#include "report/timeline.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/clock.h"
#include "base/mem.h"
#include "base/text.h"
#include "diagnosis/wording/configured.h"
#include "history/incident/incidents.h"
#include "history/timeline/event_group.h"
#include "history/timeline/events_wire.h"
#include "history/timeline/timeline.h"
#include "report/doc.h"
#include "report/grid.h"
#include "report/json.h"
#include "report/report.h"

#define LINE_SIZE 1024

/* Writes the day of a time and its zone into `last`. Returns false if they are the same as before. */
static bool timeline_begins_day(int64_t at_ms, char *last, size_t size)
{
	char date[64];
	clock_local(at_ms, CLOCK_DATE, date, sizeof(date));
	/* "Tue 24 Nov 21:15:46 CET" */
	char *time = strchr(date, ':');
	char *zone = strrchr(date, ' ');
	if (time == NULL || zone == NULL || time < date + 3)
		return false;
	char day[64];
	snprintf(day, sizeof(day), "%.*s,%s", (int)(time - date - 3), date, zone);
	if (strcmp(day, last) == 0)
		return false;
	snprintf(last, size, "%s", day);
	return true;
}

/* Returns the source that covers a span: a node's log, or the states and their operations. */
static const char *timeline_covered_by(const struct timeline_cover *cover)
{
	return text_or(cover->node, "saved cluster states");
}

static void timeline_put_event(struct report_doc *doc, const struct timeline *t, size_t at,
			       const char *text, bool follows)
{
	const struct timeline_event *e = &t->events[at];
	if (e->within_ms >= 2000)
		text = report_doc_text(doc, "%s (time ±%s)", text,
				       CLOCK_DURATION(e->within_ms / 1000 * 1000));
	struct report_doc_line *line = report_doc_line(doc, e->at_ms, "%s", text);
	line->mark = follows ? MARK_NONE : severity_event_mark(incident_event_severity(e));
	line->source = follows ? t->sources[e->source] : NULL;
	line->follows = follows;
}

static bool timeline_is_shown(const struct incidents *incidents, size_t at)
{
	return incidents->shown == NULL || incidents->shown[at];
}

/* Writes the root of a group with a summary of all of it, and below that its other events, in order. */
static void timeline_put_group(struct report_doc *doc, const struct incidents *incidents,
			       size_t root)
{
	const struct timeline *t = incidents->timeline;
	const struct event_groups *groups = &incidents->groups;
	char phrase[LINE_SIZE];
	timeline_put_event(doc, t, root,
			   incident_group_line(incidents, root, phrase, sizeof(phrase)), false);
	struct vec lines = event_group_lines(t, groups, root);
	VEC_FOREACH (const struct event_group_line, line, &lines) {
		const char *text = t->events[line->at].text;
		if (!timeline_is_shown(incidents, line->at))
			continue;
		if (line->times > 1)
			text = report_doc_text(doc, "%s, %zu times", text, line->times);
		timeline_put_event(doc, t, line->at, text, true);
	}
	vec_done(&lines);
}

static const char *timeline_heading(struct report_doc *doc, const char *title)
{
	return doc->is_text ? report_doc_text(doc, "%s:", title) : title;
}

/* Writes clues in logs, like "ada on venus: pcs node standby mars", and the sources. */
static void timeline_put_sources(struct report_doc *doc, const struct timeline *t)
{
	report_doc_part(doc, timeline_heading(doc, "Evidence"), NULL);
	for (size_t i = 0; i < t->clue_count; i++) {
		const struct timeline_clue *clue = &t->clues[i];
		struct report_doc_line *line =
			report_doc_line(doc, clue->at_ms, "%s%s%s%s%s", text_or(clue->user, ""),
					clue->user == NULL ? "" : " on ", text_or(clue->node, ""),
					clue->node == NULL ? "" : ": ", clue->text);
		line->source =
			report_doc_text(doc, "%s:%u", t->sources[clue->source], clue->quote.number);
		line->code = clue->quote.line;
	}
	report_doc_part(doc, timeline_heading(doc, "Coverage"), NULL);
	for (size_t i = 0; i < t->cover_count; i++)
		report_doc_line(doc, 0, "%s: %s to %s", timeline_covered_by(&t->covers[i]),
				CLOCK_LOCAL(t->covers[i].from_ms, CLOCK_STAMP),
				CLOCK_LOCAL(t->covers[i].to_ms, CLOCK_STAMP));
	report_doc_list(doc, timeline_heading(doc, "Corrections"), t->corrections,
			t->correction_count);
	report_doc_list(doc, timeline_heading(doc, "Missing data"), t->notes, t->note_count);
	timeline_put_zone(doc, t);
}

static void timeline_fill_doc(struct report_doc *doc, const void *data)
{
	const struct incidents *incidents = data;
	const struct timeline *t = incidents->timeline;
	const struct event_groups *groups = &incidents->groups;
	char day[64] = "";
	doc->title = doc->is_text ? NULL : "Events";
	doc->lead = "No events found.";
	for (size_t i = 0; i < t->count; i++) {
		if (groups->roots[i] != i || !timeline_is_shown(incidents, i))
			continue;
		doc->lead = NULL;
		if (timeline_begins_day(t->events[i].at_ms, day, sizeof(day)))
			report_doc_day(doc, day);
		timeline_put_group(doc, incidents, i);
	}
	timeline_put_sources(doc, t);
}

static void timeline_emit_clue(struct emitter *e, const struct timeline *t,
			       const struct timeline_clue *clue)
{
	char time[CLOCK_MOMENT_SIZE];
	emit_text(e, "time", clock_moment(clue->at_ms, time));
	emit_text(e, "kind", clue_kind_name(clue->kind));
	emit_text(e, "node", clue->node);
	emit_text(e, "user", clue->user);
	emit_text(e, "text", clue->text);
	emit_text(e, "line", clue->quote.line);
	emit_text(e, "source", t->sources[clue->source]);
	emit_number(e, "number", clue->quote.number);
	emit_number(e, "times", clue->count);
}

#define X(column, name, title, is_number) { name, title, is_number },
static const struct grid_column columns[] = { EVENTS_WIRE_COLUMNS(X) };
#undef X

static void timeline_put_cells(struct grid *grid, const char *const cells[static EVENTS_WIRE_COUNT])
{
	grid_row(grid, MARK_NONE);
	for (size_t i = 0; i < EVENTS_WIRE_COUNT; i++)
		grid_put(grid, cells[i]);
}

/* Adds a row that is no event: see history/timeline/events_wire.h. */
static void timeline_put_wire(struct grid *grid, const char *kind, const char *time,
			      const char *subject, const char *text, const char *reason)
{
	const char *const cells[EVENTS_WIRE_COUNT] = {
		[EVENTS_WIRE_KIND] = kind,       [EVENTS_WIRE_TIME] = time,
		[EVENTS_WIRE_SUBJECT] = subject, [EVENTS_WIRE_TEXT] = text,
		[EVENTS_WIRE_REASON] = reason,
	};
	timeline_put_cells(grid, cells);
}

static void timeline_put_settings(struct grid *grid, const char *settings)
{
	static const enum events_wire_column order[] = { EVENTS_WIRE_CHANGED, EVENTS_WIRE_RESOURCE,
							 EVENTS_WIRE_ID,      EVENTS_WIRE_SUBJECT,
							 EVENTS_WIRE_TEXT,    EVENTS_WIRE_REASON };
	char *text = xstrdup(settings);
	char *rest = text;
	const char *author = strsep(&rest, CONFIGURED_END);
	for (char *setting;
	     (setting = strsep(&rest, CONFIGURED_END)) != NULL && *setting != '\0';) {
		const char *cells[EVENTS_WIRE_COUNT] = {
			[EVENTS_WIRE_KIND] = EVENTS_WIRE_SETTING, [EVENTS_WIRE_SOURCE] = author
		};
		for (size_t i = 0; i < ARRAY_SIZE(order); i++)
			cells[order[i]] = strsep(&setting, CONFIGURED_CELL);
		timeline_put_cells(grid, cells);
	}
	free(text);
}

static void timeline_put_incident(struct grid *grid, const struct incidents *incidents,
				  const struct incident *incident)
{
	char text[LINE_SIZE];
	char reason[LINE_SIZE];
	char began[CLOCK_MOMENT_SIZE];
	struct incident_missed missed;
	timeline_put_wire(grid, EVENTS_WIRE_HEADLINE, clock_moment(incident->from_ms, began), NULL,
			  incident_headline(incidents, incident, text, sizeof(text)),
			  incident_explanation(incidents, incident, reason, sizeof(reason)));
	if (incident->to_ms != CLOCK_UNKNOWN) {
		snprintf(text, sizeof(text), "%lld",
			 (long long)(incident->to_ms - incident->from_ms));
		timeline_put_wire(grid, EVENTS_WIRE_ENDED, NULL, NULL, text, NULL);
	}
	incident_list_missed(incident, &missed);
	for (size_t i = 0; i < missed.count; i++)
		timeline_put_wire(grid, EVENTS_WIRE_OUTAGE, NULL, NULL, missed.items[i], NULL);
}

/* The rows that only another holter gets below an event. `incident`: the one whose main event this is, or NULL. */
static void timeline_put_notes(struct grid *grid, const struct incidents *incidents,
			       const struct timeline_event *event, const struct incident *incident)
{
	if (incident_event_severity(event) > event->severity)
		timeline_put_wire(grid, EVENTS_WIRE_GRAVE, NULL, NULL, NULL, NULL);
	if ((event->flags & TIMELINE_DID_NOT_STOP) != 0)
		timeline_put_wire(grid, EVENTS_WIRE_FATAL, NULL, NULL, NULL, NULL);
	if (incident != NULL)
		timeline_put_incident(grid, incidents, incident);
	timeline_put_settings(grid, event->settings);
}

/* For programs that fold events, the first event of a group and the main one of an incident have words for all of it. */
static struct grid timeline_grid(const struct incidents *incidents, bool is_wire)
{
	struct grid grid = GRID("events", "Events", columns);
	const struct timeline *t = incidents->timeline;
	const struct event_groups *groups = &incidents->groups;
	for (size_t i = 0; i < t->count; i++) {
		const struct timeline_event *event = &t->events[i];
		const struct incident *incident = incidents->of[i] == INCIDENT_NONE
							  ? NULL
							  : &incidents->items[incidents->of[i]];
		const struct incident *led =
			incident != NULL && incident->main == i ? incident : NULL;
		char text[LINE_SIZE];
		if (!timeline_is_shown(incidents, i))
			continue;
		grid_row(&grid, severity_event_mark(incident_event_severity(event)));
		grid_put(&grid, clock_moment(event->at_ms, text));
		grid_put(&grid, change_kind_name(event->kind));
		grid_put(&grid, severity_name(event->severity));
		grid_put(&grid, event->node);
		grid_put(&grid, event->resource);
		grid_put(&grid, text_if_empty(event->subject, "cluster"));
		grid_put(&grid, event->text);
		grid_put(&grid, t->sources[event->source]);
		grid_put(&grid, event->id);
		grid_put(&grid,
			 event->cause == TIMELINE_NO_CAUSE ? NULL : t->events[event->cause].id);
		grid_putf(&grid, "%lld", (long long)event->within_ms);
		grid_put(&grid, t->events[groups->roots[i]].id);
		grid_put(&grid, groups->roots[i] != i
					? NULL
					: incident_group_line(incidents, i, text, sizeof(text)));
		grid_put(&grid, event->changed);
		grid_put(&grid, incident == NULL ? NULL : t->events[incident->main].id);
		grid_put(&grid,
			 led == NULL ? NULL : incident_line(incidents, led, text, sizeof(text)));
		grid_put(&grid, event->detail);
		if (is_wire)
			timeline_put_notes(&grid, incidents, event, led);
	}
	return grid;
}

static struct grid timeline_table(const void *incidents)
{
	return timeline_grid(incidents, false);
}

static void timeline_json(struct emitter *e, const void *data)
{
	const struct incidents *incidents = data;
	const struct timeline *t = incidents->timeline;
	grid_emit(e, "events", timeline_table(incidents));
	for (size_t i = json_list(e, "evidence"); json_next(e, &i, t->clue_count);)
		timeline_emit_clue(e, t, &t->clues[i]);
	for (size_t i = json_list(e, "covered"); json_next(e, &i, t->cover_count);) {
		emit_text(e, "node", t->covers[i].node);
		emit_time(e, "from", t->covers[i].from_ms);
		emit_time(e, "to", t->covers[i].to_ms);
	}
	emit_texts(e, "missing", t->notes, t->note_count);
	emit_texts(e, "corrected", t->corrections, t->correction_count);
	timeline_emit_zone(e, t);
}

bool timeline_write_wire(const struct incidents *incidents, FILE *out, struct error *err)
{
	const struct timeline *t = incidents->timeline;
	struct grid grid = timeline_grid(incidents, true);
	char time[CLOCK_MOMENT_SIZE];
	for (size_t i = 0; i < t->cover_count; i++)
		timeline_put_wire(&grid, EVENTS_WIRE_COVERED,
				  clock_moment(t->covers[i].from_ms, time), NULL,
				  timeline_covered_by(&t->covers[i]), NULL);
	for (size_t i = 0; i < t->note_count; i++)
		timeline_put_wire(&grid,
				  i < t->note_count - t->late_note_count ? EVENTS_WIRE_MISSING
									 : EVENTS_WIRE_LATE,
				  NULL, NULL, t->notes[i], NULL);
	if (t->assumed.is_used)
		timeline_put_wire(&grid, EVENTS_WIRE_MISSING, NULL, NULL,
				  time_zones_describe(&t->assumed), NULL);
	return report_write_table(grid, "csv", out, err);
}

void timeline_write_cover(const struct timeline *t, FILE *out)
{
	int64_t from_ms = INT64_MAX;
	for (size_t i = 0; i < t->cover_count; i++)
		from_ms = MIN(t->covers[i].from_ms, from_ms);
	if (t->cover_count > 0)
		fprintf(out, "covered since %s:", CLOCK_RFC3339(from_ms));
	for (size_t i = 0; i < t->cover_count; i++)
		report_put(out, " ", timeline_covered_by(&t->covers[i]),
			   i + 1 < t->cover_count ? "," : "\n");
	for (size_t i = 0; i < t->correction_count; i++)
		report_put(out, "corrected: ", t->corrections[i], "\n");
	for (size_t i = 0; i < t->note_count; i++)
		report_put(out, "missing: ", t->notes[i], "\n");
	if (t->assumed.is_used)
		report_put(out, "assumed: ", time_zones_describe(&t->assumed), "\n");
}

void timeline_put_zone(struct report_doc *doc, const struct timeline *t)
{
	const char *sentence = t == NULL ? NULL : time_zones_describe(&t->assumed);
	report_doc_list(doc, "Assumed", &sentence, sentence != NULL);
}

void timeline_emit_zone(struct emitter *e, const struct timeline *t)
{
	if (t == NULL || !t->assumed.is_used) {
		emit_null(e, "assumed_zone");
		return;
	}
	emit_open(e, "assumed_zone", '{', true);
	emit_text(e, "name", t->assumed.zone->name);
	emit_text(e, "of", t->assumed.is_configured ? "cluster" : "user");
	emit_close(e);
}

bool timeline_write(const struct incidents *incidents, const char *format, FILE *out,
		    struct error *err)
{
	const struct report_content content = {
		.data = incidents,
		.schema = "holter-events/1",
		.json = timeline_json,
		.no_empty_line = true,
		.table = timeline_table,
		.fill_doc = timeline_fill_doc,
	};
	return report_write(&content, format, out, err);
}
