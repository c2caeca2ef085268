/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter incident` as JSON (doc/holter-incidents-1.md). */

#include "report/incident.h"

#include <string.h>

#include "base/clock.h"
#include "incident/client_errors.h"
#include "incident/incidents.h"
#include "model/cluster_log.h"
#include "report/json.h"
#include "report/report.h"
#include "timeline/timeline.h"

#define WORDS_SIZE 1024

static void incident_json_emit_reason(struct emitter *e, const struct timeline *t,
				      const struct incident_reason *why)
{
	const struct timeline_clue *clue = why->clue;
	emit_text(e, "text", why->text);
	emit_text(e, "kind", clue == NULL ? NULL : clue_kind_name(clue->kind));
	emit_time(e, "time", clue == NULL ? CLOCK_UNKNOWN : clue->at_ms);
	emit_text(e, "node", clue == NULL ? NULL : clue->node);
	emit_text(e, "user", clue == NULL ? NULL : clue->user);
	emit_text(e, "line", clue == NULL ? NULL : clue->quote.line);
	emit_text(e, "source", clue == NULL ? NULL : t->sources[clue->source]);
	emit_number(e, "number", clue == NULL ? -1 : (int64_t)clue->quote.number);
}

static void incident_json_emit_outage(struct emitter *e, const struct outage *outage)
{
	emit_text(e, "name", outage->name);
	emit_text(e, "kind",
		  outage->kind == ACCOUNT_SERVICE ? "backend" : account_kind_word(outage->kind));
	emit_time(e, "from", outage->from_ms);
	emit_time(e, "to", outage->to_ms);
	emit_number(e, "ms", outage->lost_ms);
	emit_truth(e, "at_most", outage->at_most);
	emit_number(e, "within_ms", outage->within_ms);
	emit_text(e, "cause", outage->cause);
}

static void incident_json_emit_incident(struct emitter *e, const struct incident_report *report,
					const struct incident *incident)
{
	const struct incidents *incidents = report->incidents;
	const struct timeline *t = incidents->timeline;
	char words[WORDS_SIZE];
	emit_open(e, NULL, '{', false);
	emit_text(e, "event", t->events[incident->main].id);
	emit_time(e, "from", incident->from_ms);
	emit_time(e, "to", incident->to_ms);
	emit_truth(e, "over", incident->to_ms != CLOCK_UNKNOWN);
	emit_truth(e, "planned", incident->planned);
	emit_text(e, "severity", severity_name(incident->severity));
	emit_text(e, "what", incident_what(incidents, incident, words, sizeof(words)));
	emit_text(e, "effects", incident_effects(incidents, incident, words, sizeof(words)));
	for (size_t i = json_list(e, "missed"); json_next(e, &i, incident->outage_count);)
		incident_json_emit_outage(e, &incident->outages[i]);
	for (size_t i = json_list(e, "why"); json_next(e, &i, incident->why_count);)
		incident_json_emit_reason(e, t, &incident->why[i]);
}

static struct emitter incident_json_begin(const struct incident_report *report, FILE *out)
{
	struct emitter e = json_begin(out, "holter-incidents/1");
	emit_text(&e, "cluster", report->cluster);
	emit_time(&e, "from", report->from_ms);
	emit_time(&e, "to", report->now_ms);
	emit_open(&e, "incidents", '[', false);
	return e;
}

static bool incident_json_finish(struct emitter *e, const struct incident_report *report,
				 struct error *err)
{
	const struct timeline *t = report->incidents->timeline;
	emit_texts(e, "missing", t->notes, t->note_count);
	emit_close(e);
	fputc('\n', e->out);
	return report_flush(e->out, err);
}

bool incident_json_list(const struct incident_report *report, FILE *out, struct error *err)
{
	struct emitter e = incident_json_begin(report, out);
	for (size_t i = 0; i < report->incidents->count; i++) {
		incident_json_emit_incident(&e, report, &report->incidents->items[i]);
		emit_close(&e);
	}
	emit_close(&e);
	return incident_json_finish(&e, report, err);
}

/* Writes the events of the incident, with the ids of `holter events --format=json`. */
static void incident_json_emit_events(struct emitter *e, const struct incident_report *report,
				      const struct incident *incident)
{
	const struct incidents *incidents = report->incidents;
	const struct timeline *t = incidents->timeline;
	char time[CLOCK_MOMENT_SIZE];
	char line[LOG_QUOTE_MAX];
	emit_open(e, "events", '[', false);
	INCIDENT_EVENTS(incidents, incident, i)
	{
		emit_open(e, NULL, '{', true);
		emit_text(e, "id", t->events[i].id);
		emit_text(e, "time", clock_moment(t->events[i].at_ms, time));
		emit_text(e, "kind", change_kind_name(t->events[i].kind));
		emit_text(e, "severity", severity_name(t->events[i].severity));
		emit_text(e, "text", t->events[i].text);
		emit_text(e, "source", t->sources[t->events[i].source]);
		const char *raw = t->events[i].raw.line;
		emit_text(e, "line",
			  raw == NULL ? NULL : log_mask(raw, strlen(raw), line, sizeof(line)));
		emit_close(e);
	}
	emit_close(e);
}

static void incident_json_emit_failed(struct emitter *e, const struct incident_report *report)
{
	emit_open(e, "failed", '[', false);
	VEC_FOREACH (const struct client_errors, failed, &report->failed) {
		emit_open(e, NULL, '{', false);
		emit_text(e, "name", failed->service);
		emit_text(e, "what", failed->requests ? "requests" : "connections");
		emit_number(e, "count", failed->count);
		emit_number(e, "fewer_sessions", failed->fewer);
		emit_close(e);
	}
	emit_close(e);
}

bool incident_json_page(const struct incident_report *report, const struct incident *incident,
			FILE *out, struct error *err)
{
	struct emitter e = incident_json_begin(report, out);
	const struct incident_open *open = report->open.items;
	incident_json_emit_incident(&e, report, incident);
	incident_json_emit_events(&e, report, incident);
	incident_json_emit_failed(&e, report);
	emit_close(&e);
	emit_close(&e);
	for (size_t i = json_list(&e, "open"); json_next(&e, &i, report->open.count);) {
		emit_text(&e, "text", open[i].text);
		emit_text(&e, "command", open[i].command);
	}
	return incident_json_finish(&e, report, err);
}
