/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes the availability report as a printable HTML page. */

#include "report/availability/uptime_page.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/order.h"
#include "base/text.h"
#include "history/incident/incidents.h"
#include "history/outages/availability.h"
#include "history/timeline/audit_read.h"
#include "history/timeline/timeline.h"
#include "report/availability/uptime_phrases.h"
#include "report/doc.h"
#include "report/html.h"

/* Further rows are folded. */
#define SERVICES_MOST  20
#define INCIDENTS_MOST 10
#define PLANNED_MOST   4

/* A timeline has so many steps. An outage takes at least one, however short it is. */
#define STEPS 160

/* Longer sentences are cut. */
#define TEXT_SIZE 512

/* clang-format off */
static const char style[] =
	"html{background:#fff;color-scheme:light}\n"
	"body{margin:0 auto;padding:2.5rem 1.5rem;max-width:68rem;font:.9375rem/1.45 system-ui,sans-serif;color:#1c2128}\n"
	"header{padding-bottom:.8em;border-bottom:2px solid #1c2128}\n"
	"h1{margin:0;font-size:1.9em;line-height:1.2}\n"
	"header p{margin:.2em 0 0;font-size:1.15em}\n"
	"h2{margin:1.7em 0 .3em;font-size:1.15em}\n"
	".summary{margin:1.1em 0 0;font-size:1.08em;line-height:1.55}\n"
	".dim,th,footer,summary{color:#59636e}\n"
	".rows{overflow-x:auto}\n"
	"table{width:100%;border-collapse:collapse;font-size:.92em;font-variant-numeric:tabular-nums}\n"
	"th,td{padding:.3em 1em .3em 0;border-bottom:1px solid #dde1e6;text-align:left;vertical-align:top;white-space:nowrap}\n"
	"th{border-color:#8c959f;font-size:.9em;font-weight:600;vertical-align:bottom;white-space:normal}\n"
	"tr>:last-child{padding-right:0}\n"
	".number{text-align:right}\n"
	".prose{white-space:normal}\n"
	".name{font-weight:600}\n"
	".met{color:#1a7f37;font-weight:600}\n"
	".missed{color:#b3261e;font-weight:600}\n"
	".bar{width:40%;min-width:7em;vertical-align:middle}\n"
	".axis{display:flex;justify-content:space-between;gap:1em;font-weight:400}\n"
	".axis>:last-child{text-align:right}\n"
	"svg{display:block;width:100%;height:1em;shape-rendering:crispEdges}\n"
	".legend{margin:.5em 0 0;font-size:.85em}\n"
	".legend svg{display:inline-block;width:1em;margin:0 .3em -.15em 0}\n"
	".legend span{margin-right:1.2em;white-space:nowrap}\n"
	".up{fill:#a9d8b6}\n"
	".down{fill:#b3261e}\n"
	".planned{fill:#2f74c0}\n"
	/* In a narrow bar, one step is less than a pixel. */
	".bar .down{stroke:#b3261e}\n"
	".bar .planned{stroke:#2f74c0}\n"
	".bar rect{stroke-width:2;vector-effect:non-scaling-stroke}\n"
	".gap{fill:#e4e7eb}\n"
	"details{margin-top:.5em}\n"
	"summary{cursor:pointer}\n"
	"footer{margin-top:1.7em;font-size:.85em}\n"
	"footer p{margin:.2em 0}\n"
	/* On a phone, a service's figures are lines below its name, each with its title. */
	"@media screen and (max-width:48rem){\n"
	"body{padding:1rem .75rem}\n"
	"table:has(.bar),table:has(.bar)>*{display:block}\n"
	"table:has(.bar) tr{display:flex;flex-wrap:wrap;padding:.3em 0;border-bottom:1px solid #dde1e6}\n"
	"table:has(.bar) th:not(:has(.axis)){display:none}\n"
	"table:has(.bar) th,table:has(.bar) .bar{flex:0 0 100%;padding-right:0}\n"
	"table:has(.bar) tr>*{border:0;padding-block:.15em}\n"
	"table:has(.bar) td:first-child{flex:1;white-space:normal;overflow-wrap:anywhere}\n"
	"[data-title]::before{content:attr(data-title) \": \";color:#59636e;font-weight:400}\n"
	"}\n"
	"@page{margin:15mm}\n"
	"@media print{\n"
	"body{padding:0;max-width:none;font-size:9pt;line-height:1.3}\n"
	".rows{overflow:visible}\n"
	"tr{break-inside:avoid}\n"
	"h2{break-after:avoid}\n"
	HTML_UNFOLDED
	".appendix{break-before:page}\n"
	"}\n";
/* clang-format on */

struct uptime_page {
	FILE *out;
	const struct uptime_report *report;
	struct arena *arena;
};

/* A later one covers an earlier one. */
enum step { STEP_UP = 0, STEP_UNKNOWN, STEP_PLANNED, STEP_DOWN, STEP_COUNT };

static const struct {
	const char *class;
	const char *word;
	int top; /* of 4: they differ in height, too, for a monochrome printer */
} shapes[STEP_COUNT] = {
	[STEP_UP] = { "up", "available", 0 },
	[STEP_UNKNOWN] = { "gap", "no data", 0 },
	[STEP_PLANNED] = { "planned", "planned downtime", 2 },
	[STEP_DOWN] = { "down", "unplanned outage", 0 },
};

/* `class` may be NULL. */
static void uptime_page_cell(const struct uptime_page *page, const char *class, const char *text)
{
	if (class == NULL)
		fputs("<td>", page->out);
	else
		fprintf(page->out, "<td class=\"%s\">", class);
	html_between(page->out, "", text, "</td>");
}

static void uptime_page_time(const struct uptime_page *page, int64_t at_ms)
{
	uptime_page_cell(page, NULL, CLOCK_LOCAL(at_ms, CLOCK_DAY));
}

/* A cell of a service or component, which a phone shows with the title of its column. */
static void uptime_page_figure(const struct uptime_page *page, const char *title, const char *class,
			       const char *text)
{
	fprintf(page->out, "<td data-title=\"%s\" class=\"%s\">", title, class);
	html_between(page->out, "", text, "</td>");
}

static void uptime_page_duration(const struct uptime_page *page, const char *title, int64_t ms)
{
	uptime_page_figure(page, title, ms > 0 ? "number" : "number dim",
			   uptime_phrase_duration(ms, page->arena));
}

/* `titles` is HTML. */
static void uptime_page_begin_table(const struct uptime_page *page, const char *titles)
{
	fprintf(page->out, "<div class=\"rows\"><table>\n<thead><tr>%s</tr></thead>\n<tbody>\n",
		titles);
}

static void uptime_page_end_table(const struct uptime_page *page)
{
	fputs("</tbody></table></div>\n", page->out);
}

static void uptime_page_begin_fold(const struct uptime_page *page, const char *title, size_t count)
{
	fprintf(page->out, "<details><summary>%s (%zu)</summary>\n", title, count);
}

static void uptime_page_end_fold(const struct uptime_page *page)
{
	uptime_page_end_table(page);
	fputs("</details>\n", page->out);
}

/* The timeline. */

static void uptime_page_mark(const struct uptime_report *report, enum step steps[static STEPS],
			     int64_t from_ms, int64_t to_ms, enum step step)
{
	const int64_t length_ms = report->to_ms - report->from_ms;
	if (length_ms <= 0 || to_ms < report->from_ms)
		return;
	const int64_t first = MAX(from_ms - report->from_ms, 0) * STEPS / length_ms;
	const int64_t last = MAX(first, (to_ms - 1 - report->from_ms) * STEPS / length_ms);
	for (int64_t i = MIN(first, STEPS - 1); i <= last && i < STEPS; i++)
		steps[i] = MAX(steps[i], step);
}

static void uptime_page_rect(FILE *out, enum step step, int x, int width)
{
	fprintf(out, "<rect class=\"%s\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\"></rect>",
		shapes[step].class, x, shapes[step].top, width, 4 - shapes[step].top);
}

static void uptime_page_timeline(const struct uptime_page *page,
				 const struct availability_entity *entity)
{
	const struct uptime_report *report = page->report;
	const struct availability *availability = report->availability;
	enum step steps[STEPS] = { STEP_UP };
	VEC_FOREACH (const struct availability_unknown, span, &availability->blind)
		uptime_page_mark(report, steps, span->from_ms, span->to_ms, STEP_UNKNOWN);
	VEC_FOREACH (const struct availability_unknown, span, &entity->unknown)
		uptime_page_mark(report, steps, span->from_ms, span->to_ms, STEP_UNKNOWN);
	VEC_FOREACH (const struct availability_outage, outage, &entity->outages)
		uptime_page_mark(report, steps, outage->from_ms, outage->to_ms,
				 outage->planned ? STEP_PLANNED : STEP_DOWN);
	/* It may have been added or removed in the period. */
	const int64_t step_ms = (report->to_ms - report->from_ms) / STEPS;
	if (entity->seen_to_ms != 0 && entity->seen_from_ms - report->from_ms > step_ms)
		uptime_page_mark(report, steps, report->from_ms, entity->seen_from_ms,
				 STEP_UNKNOWN);
	if (entity->seen_to_ms != 0 && report->to_ms - entity->seen_to_ms > step_ms)
		uptime_page_mark(report, steps, entity->seen_to_ms, report->to_ms, STEP_UNKNOWN);
	fprintf(page->out,
		"<td class=\"bar\"><svg viewBox=\"0 0 %d 4\" preserveAspectRatio=\"none\" "
		"role=\"img\" aria-label=\"timeline\">",
		STEPS);
	for (int first = 0, end; first < STEPS; first = end) {
		for (end = first + 1; end < STEPS && steps[end] == steps[first];)
			end++;
		uptime_page_rect(page->out, steps[first], first, end - first);
	}
	fputs("</svg></td>", page->out);
}

static void uptime_page_legend(const struct uptime_page *page)
{
	fputs("<p class=\"legend dim\">", page->out);
	for (int step = 0; step < STEP_COUNT; step++) {
		fputs("<span><svg viewBox=\"0 0 4 4\" aria-hidden=\"true\">", page->out);
		uptime_page_rect(page->out, (enum step)step, 0, 4);
		fprintf(page->out, "</svg>%s</span> ", shapes[step].word);
	}
	fputs("</p>\n", page->out);
}

/* Services and components. */

/* `last` is the HTML of further titles. */
static void uptime_page_begin_entities(const struct uptime_page *page, const char *first,
				       const char *last)
{
	const struct uptime_report *report = page->report;
	uptime_page_begin_table(
		page,
		arena_printf(page->arena,
			     "<th>%s</th><th class=\"number\">Available</th>"
			     "<th><div class=\"axis\"><span>%s</span> <span>%s</span></div></th>"
			     "<th class=\"number\">Unplanned</th><th class=\"number\">Longest "
			     "outage</th>"
			     "<th class=\"number\">Planned</th>%s",
			     first, CLOCK_LOCAL(report->from_ms, CLOCK_DAY),
			     CLOCK_LOCAL(report->to_ms, CLOCK_DAY), last));
}

/* Writes the cells behind the name. */
static void uptime_page_figures(const struct uptime_page *page,
				const struct availability_entity *entity)
{
	uptime_page_figure(page, "Available", "number name",
			   uptime_phrase_available(entity, page->arena));
	uptime_page_timeline(page, entity);
	uptime_page_duration(page, "Unplanned", availability_lost_ms(entity, false));
	uptime_page_duration(page, "Longest outage", uptime_longest_ms(entity));
	uptime_page_duration(page, "Planned", availability_lost_ms(entity, true));
}

static void uptime_page_service_table(const struct uptime_page *page,
				      const struct availability_entity *const *services,
				      size_t count)
{
	const int64_t target_ppm = page->report->target_ppm;
	const bool has_requests = uptime_has_requests(page->report->availability);
	const char *served = has_requests ? "<th class=\"number\">Requests served</th>" : "";
	const char *target =
		target_ppm > 0 ? "<th>Target</th><th class=\"number\">Error budget</th>" : "";
	uptime_page_begin_entities(page, "Service",
				   arena_printf(page->arena, "%s%s", served, target));
	for (size_t i = 0; i < count; i++) {
		const struct uptime_budget budget = uptime_find_budget(services[i], target_ppm);
		fputs("<tr>", page->out);
		uptime_page_cell(page, "name", services[i]->name);
		uptime_page_figures(page, services[i]);
		if (has_requests)
			uptime_page_figure(page, "Requests served", "number name",
					   uptime_phrase_served(services[i], page->arena));
		if (target_ppm > 0) {
			const char *met = uptime_phrase_met(budget);
			uptime_page_figure(page, "Target", budget.met == TRI_UNKNOWN ? "dim" : met,
					   met);
			uptime_page_figure(page, "Error budget", "number",
					   uptime_phrase_budget(budget, page->arena));
		}
		fputs("</tr>\n", page->out);
	}
}

static void uptime_page_services(const struct uptime_page *page)
{
	size_t count;
	const struct availability_entity **services =
		uptime_list_services(page->report->availability, &count);
	if (count > 0) {
		fputs("<h2>Services</h2>\n", page->out);
		uptime_page_service_table(page, services, MIN(count, SERVICES_MOST));
		uptime_page_end_table(page);
		uptime_page_legend(page);
	}
	if (count > SERVICES_MOST) {
		uptime_page_begin_fold(page, "Other services, none of them worse",
				       count - SERVICES_MOST);
		uptime_page_service_table(page, services + SERVICES_MOST, count - SERVICES_MOST);
		uptime_page_end_fold(page);
	}
	free(services);
}

static void uptime_page_components(const struct uptime_page *page)
{
	size_t count;
	size_t first = 0;
	const struct availability_entity **entities =
		uptime_list_entities(page->report->availability, &count);
	while (first < count && entities[first]->kind == AVAILABILITY_SERVICE)
		first++;
	if (first < count) {
		uptime_page_begin_fold(page, "Components", count - first);
		uptime_page_begin_entities(
			page, "Component",
			"<th class=\"number\">Failovers</th><th class=\"number\">Moves</th>");
	}
	for (size_t i = first; i < count; i++) {
		fprintf(page->out, "<tr><td><span class=\"dim\">%s</span> ",
			availability_kind_word(entities[i]->kind));
		html_between(page->out, "", entities[i]->name, "</td>");
		uptime_page_figures(page, entities[i]);
		fprintf(page->out,
			"<td data-title=\"Failovers\" class=\"number\">%zu</td>"
			"<td data-title=\"Moves\" class=\"number\">%zu</td></tr>\n",
			entities[i]->failovers, entities[i]->moves);
	}
	if (first < count)
		uptime_page_end_fold(page);
	free(entities);
}

/* Incidents. */

static int64_t uptime_page_downtime_ms(const struct incident *incident)
{
	return incident->outage_count == 0 ? 0 : incident->outages[0].lost_ms;
}

static int uptime_page_by_time(const void *a, const void *b)
{
	const struct incident *x = *(const struct incident *const *)a;
	const struct incident *y = *(const struct incident *const *)b;
	return (x > y) - (x < y); /* their array is in that order */
}

/* The longest downtime first, then the most severe. */
static int uptime_page_by_impact(const void *a, const void *b)
{
	const struct incident *x = *(const struct incident *const *)a;
	const struct incident *y = *(const struct incident *const *)b;
	if (uptime_page_downtime_ms(x) != uptime_page_downtime_ms(y))
		return order_of(uptime_page_downtime_ms(y), uptime_page_downtime_ms(x));
	if (x->shown != y->shown)
		return order_of(y->shown, x->shown);
	return uptime_page_by_time(a, b);
}

static void uptime_page_incident(const struct uptime_page *page, const struct incident *incident)
{
	const struct incidents *incidents = page->report->incidents;
	char text[TEXT_SIZE];
	fputs("<tr>", page->out);
	uptime_page_time(page, incident->from_ms);
	uptime_page_cell(page, "number",
			 incident_lasted(incident, page->report->to_ms, text, sizeof(text)));
	html_between(page->out, "<td class=\"prose\"><span class=\"name\">",
		     incident_headline(incidents, incident, text, sizeof(text)), "</span>");
	if (incident_explanation(incidents, incident, text, sizeof(text))[0] != '\0')
		html_between(page->out, "<br><span class=\"dim\">", text, "</span>");
	fputs("</td>", page->out);
	if (incident_missed(incident, text, sizeof(text))[0] != '\0')
		uptime_page_cell(page, "prose", text);
	else
		uptime_page_cell(page, "dim", "no downtime");
	fputs("</tr>\n", page->out);
}

static void uptime_page_incident_table(const struct uptime_page *page, const struct incident **list,
				       size_t count)
{
	qsort(list, count, sizeof(*list), uptime_page_by_time);
	uptime_page_begin_table(
		page,
		"<th>Start</th><th class=\"number\">Duration</th><th>Cause</th><th>Impact</th>");
	for (size_t i = 0; i < count; i++)
		uptime_page_incident(page, list[i]);
}

static void uptime_page_incidents(const struct uptime_page *page, bool planned)
{
	const size_t most = planned ? PLANNED_MOST : INCIDENTS_MOST;
	const struct incident *incident;
	struct vec list = { 0 };
	if (page->report->incidents == NULL)
		return;
	for (size_t i = 0; (incident = uptime_next_incident(page->report, planned, &i)) != NULL;)
		VEC_PUSH(&list, const struct incident *, incident);
	fprintf(page->out, "<h2>%s</h2>\n", planned ? "Planned maintenance" : "Incidents");
	if (list.count == 0) {
		fputs("<p class=\"dim\">None recorded.</p>\n", page->out);
		return;
	}
	vec_sort(&list, sizeof(const struct incident *), uptime_page_by_impact);
	const struct incident **items = list.items;
	uptime_page_incident_table(page, items, MIN(list.count, most));
	uptime_page_end_table(page);
	if (list.count > most) {
		uptime_page_begin_fold(page, "Others, none with more downtime", list.count - most);
		uptime_page_incident_table(page, items + most, list.count - most);
		uptime_page_end_fold(page);
	}
	vec_done(&list);
}

/* The appendix. */

static void uptime_page_periods(const struct uptime_page *page, const char *title, unsigned kinds)
{
	struct vec list = uptime_list_periods(page->report->availability, kinds);
	if (list.count == 0)
		return;
	uptime_page_begin_fold(page, title, list.count);
	uptime_page_begin_table(
		page,
		"<th>Start</th><th class=\"number\">Duration</th><th>Affected</th><th>Cause</th>");
	VEC_FOREACH (const struct uptime_period, period, &list) {
		fputs("<tr>", page->out);
		uptime_page_cell(page, NULL, CLOCK_LOCAL(period->from_ms, CLOCK_STAMP));
		uptime_page_cell(page, "number",
				 arena_printf(page->arena, "%s%s",
					      uptime_format_length(period, page->arena),
					      period->open ? ", ongoing" : ""));
		uptime_page_cell(page, NULL, period->entity == NULL ? "-" : period->entity->name);
		uptime_page_cell(page, "prose",
				 arena_printf(page->arena, "%s%s",
					      period->how == UPTIME_PLANNED ? "planned: " : "",
					      period->cause));
		fputs("</tr>\n", page->out);
	}
	uptime_page_end_fold(page);
	vec_done(&list);
}

static void uptime_page_actions(const struct uptime_page *page)
{
	const struct vec *actions = &page->report->actions;
	if (actions->count == 0)
		return;
	uptime_page_begin_fold(page, "Actions run with holter", actions->count);
	uptime_page_begin_table(page, "<th>Time</th><th>Action</th><th>Outcome</th><th>By</th>");
	VEC_FOREACH (const struct audit_action, action, actions) {
		fputs("<tr>", page->out);
		uptime_page_time(page, action->at_ms);
		uptime_page_cell(page, "prose", action->command);
		uptime_page_cell(page, "prose", text_or(action->outcome, UPTIME_NO_OUTCOME));
		uptime_page_cell(page, NULL, action->user);
		fputs("</tr>\n", page->out);
	}
	uptime_page_end_fold(page);
}

static void uptime_page_header(const struct uptime_page *page)
{
	const struct uptime_report *report = page->report;
	const char *period = uptime_phrase_period(report, page->arena);
	html_head_styled(
		page->out,
		arena_printf(page->arena, "Availability report: %s, %s", report->cluster, period),
		style);
	html_between(page->out, "<header><h1>Availability report</h1>\n<p>Cluster <b>",
		     report->cluster, "</b> · ");
	html_text(page->out, period);
	if (report->target_ppm > 0)
		html_between(page->out, " · target ",
			     uptime_phrase_target(report->target_ppm, page->arena), "");
	fputs("</p></header>\n", page->out);
	html_between(page->out, "<p class=\"summary\">", uptime_phrase_summary(report, page->arena),
		     "</p>\n");
}

static void uptime_page_footer(const struct uptime_page *page)
{
	const struct uptime_report *report = page->report;
	const char *assumed =
		report->timeline == NULL ? NULL : time_zones_describe(&report->timeline->assumed);
	fputs("<footer><p>Availability is the share of the recorded time in which a service "
	      "worked; "
	      "planned downtime counts against it. An incident lasts until everything has "
	      "recovered.",
	      page->out);
	if (uptime_has_requests(report->availability))
		fputs(" A target applies to both shares.", page->out);
	html_between(page->out, " ", uptime_phrase_limits, "");
	html_between(page->out, " Times are in ", report_doc_zone(page->arena), ".");
	fputs("</p>\n", page->out);
	if (assumed != NULL)
		html_between(page->out, "<p>Assumed: ", assumed, "</p>\n");
	if (report->note_count > 0) {
		uptime_page_begin_fold(page, "Notes on the data", report->note_count);
		for (size_t i = 0; i < report->note_count; i++)
			html_between(page->out, "<p>", report->notes[i], "</p>\n");
		fputs("</details>\n", page->out);
	}
	fputs("</footer>\n", page->out);
}

void uptime_page_write(FILE *out, const void *data)
{
	const struct uptime_page page = { .out = out, .report = data, .arena = arena_new() };
	uptime_page_header(&page);
	uptime_page_services(&page);
	uptime_page_incidents(&page, false);
	uptime_page_incidents(&page, true);
	fputs("<section class=\"appendix\"><h2>Details</h2>\n", out);
	uptime_page_components(&page);
	uptime_page_periods(&page, "All downtime", PERIOD_OUTAGE);
	uptime_page_periods(&page, "No data", PERIOD_NOT_RECORDED | PERIOD_NO_ANSWER);
	uptime_page_actions(&page);
	fputs("</section>\n", out);
	uptime_page_footer(&page);
	html_end(out);
	arena_free(page.arena);
}
