/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes the availability report as plain text. */

#include "report/availability/uptime_text.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/text.h"
#include "history/incident/incidents.h"
#include "history/outages/availability.h"
#include "history/timeline/audit_read.h"
#include "history/timeline/timeline.h"
#include "report/availability/uptime_phrases.h"
#include "report/doc.h"
#include "report/incident.h"
#include "report/timeline.h"

#define LINE_WIDTH 80

/* Longer sentences are cut. */
#define TEXT_SIZE 1024

/* Longer names are shortened. */
#define NAME_MOST 40

#define TICKET_SERVICES_MOST  20
#define TICKET_INCIDENTS_MOST 10

/* Entities that were only unknown for a while have their own lines if a kind has at most this many;
 * else they are counted. */
#define UNKNOWN_NAMED_MAX 5

static bool uptime_is_eventful(const struct availability_entity *entity)
{
	return entity->outages.count > 0 || entity->failovers + entity->moves > 0;
}

/* Whether an entity has a line of its own. `names_unknown`: for each kind, whether entities that
 * were only unknown for a while have one. */
static bool uptime_has_line(const struct availability_entity *entity,
			    const bool names_unknown[AVAILABILITY_KIND_COUNT])
{
	return uptime_is_eventful(entity) ||
	       (entity->unknown.count > 0 && names_unknown[entity->kind]);
}

static char *uptime_shown_name(const char *name, char out[static 256])
{
	char clean[256];
	text_clean(name, clean, sizeof(clean));
	text_shorten(clean, NAME_MOST, false, out, 256);
	return out;
}

/* "-", "4 s", or "2 min in 3" for several interruptions. */
static const char *uptime_lost_text(struct report_doc *doc,
				    const struct availability_entity *entity, bool planned)
{
	size_t count = uptime_count_planned(entity, planned);
	const char *span = CLOCK_DURATION(availability_lost_ms(entity, planned));
	return count > 1 ? report_doc_text(doc, "%s (%zu times)", span, count)
			 : report_doc_text(doc, "%s", count == 0 ? "-" : span);
}

static void uptime_put_entity(struct report_doc *doc, const struct availability *availability,
			      const struct availability_entity *entity, int columns)
{
	char name[256];
	char percent[48];
	int64_t unknown_ms = availability_unknown_ms(availability, entity);
	uptime_shown_name(entity->name, name);
	const char *unknown = unknown_ms > 0 ? CLOCK_DURATION(unknown_ms) : "-";
	uptime_available(entity, percent);
	report_doc_line(doc, 0, "%-12s %s%*s %9s%s  %-18s  %-18s  %-12s  %9zu  %5zu",
			availability_kind_word(entity->kind), name, columns - text_width(name), "",
			percent[0] == '\0' ? "?" : percent, percent[0] == '\0' ? " " : "%",
			uptime_lost_text(doc, entity, false), uptime_lost_text(doc, entity, true),
			unknown, entity->failovers, entity->moves);
}

/* Writes one line for the entities of a kind that have none of their own. */
static void uptime_put_others(struct report_doc *doc, enum availability_kind kind, size_t others,
			      bool any_listed, int64_t unknown_ms)
{
	report_doc_line(doc, 0, "%-12s %zu %s: 100%% available%s%s", availability_kind_word(kind),
			others, any_listed ? "more" : "in total",
			unknown_ms > 0 ? ", with no data for up to " : "",
			unknown_ms > 0 ? CLOCK_DURATION(unknown_ms) : "");
}

static void uptime_put_components(struct report_doc *doc, const struct availability *availability)
{
	size_t count;
	bool names_unknown[AVAILABILITY_KIND_COUNT];
	const struct availability_entity **all = uptime_list_entities(availability, &count);
	const struct availability_entity **entities = all;
	for (; count > 0 && entities[0]->kind == AVAILABILITY_SERVICE; count--)
		entities++;
	size_t of_kind[AVAILABILITY_KIND_COUNT] = { 0 };
	for (size_t i = 0; i < count; i++)
		of_kind[entities[i]->kind] +=
			!uptime_is_eventful(entities[i]) && entities[i]->unknown.count > 0;
	for (size_t kind = 0; kind < AVAILABILITY_KIND_COUNT; kind++)
		names_unknown[kind] = of_kind[kind] <= UNKNOWN_NAMED_MAX;
	int columns = 8; /* width of the column of names */
	for (size_t i = 0; i < count; i++) {
		char name[256];
		if (!uptime_has_line(entities[i], names_unknown))
			continue;
		int width = text_width(uptime_shown_name(entities[i]->name, name));
		columns = MAX(columns, width);
	}
	report_doc_part(doc, "Components", NULL);
	if (count > 0)
		report_doc_line(doc, 0,
				"%-12s %-*s  available  %-18s  %-18s  %-12s  failovers  moves", "",
				columns, "", "unplanned", "planned", "unknown");
	/* They are sorted by kind. */
	for (size_t first = 0, end; first < count; first = end) {
		size_t others = 0;
		int64_t unknown_ms = 0;
		for (end = first; end < count && entities[end]->kind == entities[first]->kind;
		     end++) {
			int64_t own_ms = availability_unknown_ms(availability, entities[end]);
			if (uptime_has_line(entities[end], names_unknown)) {
				uptime_put_entity(doc, availability, entities[end], columns);
				continue;
			}
			others++;
			unknown_ms = MAX(own_ms, unknown_ms);
		}
		if (others > 0)
			uptime_put_others(doc, entities[first]->kind, others, others < end - first,
					  unknown_ms);
	}
	free(all);
}

static void uptime_put_paragraph(struct report_doc *doc, const char *rest)
{
	report_doc_part(doc, NULL, NULL);
	while (*rest != '\0') {
		size_t len = strcspn(rest, " ");
		for (size_t end = len; end <= LINE_WIDTH; end += 1 + strcspn(rest + end + 1, " ")) {
			len = end;
			if (rest[end] == '\0')
				break;
		}
		report_doc_line(doc, 0, "%.*s", (int)len, rest);
		rest += len + (rest[len] == ' ');
	}
}

static void uptime_put_service(struct grid *grid, const struct uptime_report *report,
			       const struct availability_entity *service, bool has_requests,
			       struct arena *arena)
{
	const struct uptime_budget budget = uptime_find_budget(service, report->target_ppm);
	char name[256];
	grid_row(grid, MARK_NONE);
	grid_put(grid, uptime_shown_name(service->name, name));
	grid_put(grid, uptime_phrase_available(service, arena));
	grid_put(grid, has_requests ? uptime_phrase_served(service, arena) : NULL);
	grid_put(grid, uptime_phrase_duration(availability_lost_ms(service, false), arena));
	grid_put(grid, uptime_phrase_duration(uptime_longest_ms(service), arena));
	grid_put(grid, uptime_phrase_duration(availability_lost_ms(service, true), arena));
	if (report->target_ppm == 0)
		return;
	grid_put(grid, uptime_phrase_met(budget));
	grid_put(grid, uptime_phrase_budget(budget, arena));
}

static void uptime_put_services(struct report_doc *doc, const struct uptime_report *report)
{
	static const struct grid_column columns[] = {
		{ "name", "", false },          { "available", "available", true },
		{ "served", "served", true },   { "unplanned", "unplanned", true },
		{ "longest", "longest", true }, { "planned", "planned", true },
		{ "target", "target", false },  { "budget", "error budget", false },
	};
	size_t count;
	const struct availability_entity **services =
		uptime_list_services(report->availability, &count);
	const size_t shown = doc->is_text ? count : MIN(count, TICKET_SERVICES_MOST);
	const bool has_requests = uptime_has_requests(report->availability);
	struct grid grid = GRID("services", "Services", columns);
	for (size_t i = 0; i < shown; i++)
		uptime_put_service(&grid, report, services[i], has_requests, doc->arena);
	if (shown < count)
		grid.note = report_doc_text(doc, "%zu more, none of them worse", count - shown);
	report_doc_part(doc, "Services", NULL);
	report_doc_table(doc, grid);
	free(services);
}

static int64_t uptime_text_lasted_ms(const struct incident *incident)
{
	return incident->to_ms == CLOCK_UNKNOWN ? INT64_MAX : incident->to_ms - incident->from_ms;
}

/* An incident with an outage comes before one without, and then the longer before the shorter. */
static bool uptime_text_is_worse(const struct incident *a, const struct incident *b)
{
	if ((a->outage_count > 0) != (b->outage_count > 0))
		return a->outage_count > 0;
	if (uptime_text_lasted_ms(a) != uptime_text_lasted_ms(b))
		return uptime_text_lasted_ms(a) > uptime_text_lasted_ms(b);
	return a < b;
}

static bool uptime_text_fits_ticket(const struct uptime_report *report,
				    const struct incident *incident)
{
	const struct incident *other;
	size_t worse = 0;
	for (size_t i = 0; worse < TICKET_INCIDENTS_MOST &&
			   (other = uptime_next_incident(report, incident->planned, &i)) != NULL;)
		worse += uptime_text_is_worse(other, incident);
	return worse < TICKET_INCIDENTS_MOST;
}

static void uptime_put_incidents(struct report_doc *doc, const struct uptime_report *report,
				 bool planned)
{
	char lasted[64];
	char text[TEXT_SIZE];
	size_t count = 0;
	const struct incident *incident;
	report_doc_part(doc, planned ? "Planned maintenance" : "Incidents", NULL);
	for (size_t i = 0; (incident = uptime_next_incident(report, planned, &i)) != NULL;
	     count++) {
		if (doc->is_text || uptime_text_fits_ticket(report, incident))
			report_doc_line(
				doc, incident->from_ms, doc->is_text ? "%-12s %s%s" : "(%s) %s%s",
				incident_lasted(incident, report->to_ms, lasted, sizeof(lasted)),
				incident_line(report->incidents, incident, text, sizeof(text)),
				incident_own_time(doc, report->incidents, incident));
	}
	if (!doc->is_text && count > TICKET_INCIDENTS_MOST)
		report_doc_more(doc, "%zu more in the text and HTML formats",
				count - TICKET_INCIDENTS_MOST);
	else if (count > 0 && !planned)
		report_doc_more(doc, "For details: holter incident TIME%s",
				arena_prefixed(doc->arena, " ", report->path));
}

static void uptime_put_interruptions(struct report_doc *doc,
				     const struct availability *availability)
{
	struct vec list = uptime_list_periods(availability, PERIOD_OUTAGE);
	report_doc_part(doc, "Downtime", NULL);
	VEC_FOREACH (const struct uptime_period, period, &list) {
		const char *took = uptime_format_length(period, doc->arena);
		report_doc_line(doc, period->from_ms, "%-12s %-9s  %s %s%s%s%s", took,
				period->how == UPTIME_PLANNED ? "planned" : "unplanned",
				availability_kind_word(period->entity->kind), period->entity->name,
				period->cause[0] == '\0' ? "" : ": ", period->cause,
				period->open ? " (ongoing when the data ends)" : "");
	}
	vec_done(&list);
}

static void uptime_put_silences(struct report_doc *doc, const struct availability *availability)
{
	struct vec list = uptime_list_periods(availability, PERIOD_NOT_RECORDED | PERIOD_NO_ANSWER);
	report_doc_part(doc, "No data (excluded from availability)", NULL);
	VEC_FOREACH (const struct uptime_period, period, &list)
		report_doc_line(doc, 0, "%s to %s  %-12s %s",
				CLOCK_LOCAL(period->from_ms, CLOCK_STAMP),
				CLOCK_LOCAL(period->to_ms, CLOCK_STAMP),
				CLOCK_DURATION(period->to_ms - period->from_ms), period->cause);
	vec_done(&list);
}

/* What a ticket has no room for. */
static void uptime_put_details(struct report_doc *doc, const struct uptime_report *report)
{
	const struct timeline_event *event;
	uptime_put_components(doc, report->availability);
	uptime_put_interruptions(doc, report->availability);
	report_doc_part(doc, "Failed requests", NULL);
	for (size_t i = 0; (event = uptime_next_failure(report, &i)) != NULL;)
		report_doc_line(doc, event->at_ms, "%s", event->text);
	report_doc_part(doc, "Actions run with holter", NULL);
	VEC_FOREACH (const struct audit_action, action, &report->actions)
		report_doc_line(doc, action->at_ms, "%s (%s), by %s", action->command,
				text_or(action->outcome, UPTIME_NO_OUTCOME), action->user);
	uptime_put_silences(doc, report->availability);
	uptime_put_paragraph(doc, uptime_phrase_limits);
}

void uptime_text_fill(struct report_doc *doc, const void *data)
{
	const struct uptime_report *report = data;
	const char *summary = uptime_phrase_summary(report, doc->arena);
	doc->no_marks = true;
	doc->title = report_doc_text(doc, "%s availability report%s", report->cluster,
				     doc->is_text ? "," : "");
	doc->span = uptime_phrase_period(report, doc->arena);
	if (doc->is_text)
		uptime_put_paragraph(doc, summary);
	else
		doc->lead = summary;
	uptime_put_services(doc, report);
	uptime_put_incidents(doc, report, false);
	uptime_put_incidents(doc, report, true);
	if (doc->is_text)
		uptime_put_details(doc, report);
	report_doc_list(doc, "Notes", report->notes, report->note_count);
	timeline_put_zone(doc, report->timeline);
}
