/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes the list of incidents, or a postmortem page for one of them. */

#include "report/incident.h"

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/text.h"
#include "diagnosis/wording/headline.h"
#include "diagnosis/wording/observations.h"
#include "diagnosis/wording/tcp_services.h"
#include "history/incident/client_errors.h"
#include "history/incident/fold.h"
#include "history/incident/incident_link.h"
#include "history/incident/incidents.h"
#include "history/outages/incident_log.h"
#include "history/timeline/timeline.h"
#include "model/cluster_log.h"
#include "model/profile_names.h"
#include "model/remedy.h"
#include "report/doc.h"
#include "report/json.h"
#include "report/report.h"
#include "report/timeline.h"

/* Limits of the page: events, actions of people, and lines of each other part but the
 * impact, which no other command lists. */
#define EVENTS_MAX  10
#define PERSONS_MAX 8
#define LINES_MAX   8
/* An action up to this long before an incident may be its reason. */
#define EARLIER_MS ((int64_t)2 * 60 * 1000)
#define TEXT_SIZE  1024

/* The end of an incident, or of the report if the incident is not over. */
static int64_t incident_end_ms(const struct incident_report *report,
			       const struct incident *incident)
{
	return incident->to_ms == CLOCK_UNKNOWN ? report->now_ms : incident->to_ms;
}

/* The list */

const char *incident_own_time(struct report_doc *doc, const struct incidents *incidents,
			      const struct incident *incident)
{
	if (incident == incidents->items || incident[-1].from_ms / 1000 != incident->from_ms / 1000)
		return "";
	const struct incident_link link = incident_link_of_name(
		incident->from_ms, incidents->timeline->events[incident->main].id);
	return report_doc_text(doc, " (TIME: %s)", INCIDENT_LINK_TEXT(link));
}

static void incident_list(struct report_doc *doc, const struct incident_report *report)
{
	const struct incidents *incidents = report->incidents;
	char text[2 * TEXT_SIZE];
	char lasted[64];
	bool any = false;
	bool unread = incidents->timeline->count == 0 && incidents->timeline->cover_count == 0;
	doc->title = report->cluster;
	report_doc_span(doc, report->from_ms, report->now_ms);
	report_doc_part(doc, "Incidents", unread ? "Unknown; see below." : "No incidents found.");
	for (size_t i = 0; i < incidents->count; i++) {
		const struct incident *incident = &incidents->items[i];
		if (!focus_has_incident(&report->focus, incidents, incident))
			continue;
		any = true;
		incident_line(incidents, incident, text, sizeof(text));
		report_doc_line(doc, incident->from_ms, "%s: %s%s",
				incident_lasted(incident, report->now_ms, lasted, sizeof(lasted)),
				text, incident_own_time(doc, incidents, incident))
			->mark = severity_event_mark(incident->shown);
	}
	if (any)
		report_doc_more(doc, "For details: holter incident TIME%s",
				arena_prefixed(doc->arena, " ", report->path));
}

/* The page */

/* What its card said once it was over; "" if that was not recorded. */
static const char *incident_describe_costs(struct report_doc *doc, const struct incident *incident)
{
	const struct incident_log_entry *entry = incident->recorded;
	if (entry == NULL || entry->to_ms == CLOCK_UNKNOWN || entry->is_cut ||
	    !incident_log_has_outages(entry))
		return "";
	const size_t count = entry->services.count;
	const struct live_incident card = {
		.location.depth = entry->depth,
		.costs = arena_copy(doc->arena, entry->costs, count, sizeof(*entry->costs)),
		.cost_count = count,
	};
	return headline_costs(&card, doc->arena);
}

/* Returns the sentence on what people missed, without its full stop. */
static const char *incident_describe_loss(struct report_doc *doc,
					  const struct incident_report *report,
					  const struct incident *incident)
{
	const char **tcp = arena_array(doc->arena, report->failed.count, sizeof(*tcp));
	struct names uncounted = { tcp, 0 };
	int64_t count = 0;
	bool requests = false;
	VEC_FOREACH (const struct client_errors, item, &report->failed) {
		count += item->count;
		requests |= item->requests;
		if (item->is_tcp)
			tcp[uncounted.count++] = item->service;
	}
	const char *caveat = count == 0 ? "" : tcp_services_caveat(uncounted, doc->arena);
	const char *costs = incident_describe_costs(doc, incident);
	if (costs[0] != '\0')
		return report_doc_text(doc, "Impact: %s%s", costs, caveat);
	char missed[TEXT_SIZE];
	const char *failed =
		report_doc_text(doc, "%" PRId64 " %s%s failed%s", count,
				requests ? "request" : "connection", text_plural(count), caveat);
	if (incident_missed(incident, missed, sizeof(missed))[0] != '\0')
		return report_doc_text(doc, "Impact: %s%s%s", missed, count == 0 ? "" : "; ",
				       count == 0 ? "" : failed);
	return count == 0 ? "No known downtime"
			  : report_doc_text(doc, "No service is known to have been down, but %s",
					    failed);
}

/* Returns a few sentences: the event and its reason, the unavailable entities, the end, and the
 * effects. */
static const char *incident_summary(struct report_doc *doc, const struct incident_report *report,
				    const struct incident *incident)
{
	const struct incidents *incidents = report->incidents;
	char what[TEXT_SIZE];
	char why[TEXT_SIZE];
	char effects[TEXT_SIZE];
	incident_drop_full_stop(incident_what(incidents, incident, what, sizeof(what)));
	incident_drop_full_stop(incident_why(incidents, incident, why, sizeof(why)));
	incident_drop_full_stop(incident_effects(incidents, incident, effects, sizeof(effects)));
	bool over = incident->to_ms != CLOCK_UNKNOWN;
	int64_t ms = incident_end_ms(report, incident) - incident->from_ms;
	const char *lasted = CLOCK_DURATION(ms < 1000 ? 1000 : ms / 1000 * 1000);
	return report_doc_text(doc, "%s%s%s. %s. %s%s%s%s.", what,
			       why[0] != '\0' ? "; possible cause: "
			       : incident->why_count > 0
				       ? ""
				       : "; cause not found in the available logs",
			       why, incident_describe_loss(doc, report, incident),
			       over           ? "Resolved after "
			       : report->live ? "Still ongoing after "
					      : "Still ongoing when the data ends, after ",
			       lasted, effects[0] == '\0' ? "" : ". Effects: ", effects);
}

/* "failing for 9s, which counts as ", if only some requests of a service failed; else "". A report
 * counts their share of that time as downtime. */
static const char *incident_describe_partial(struct report_doc *doc, const struct outage *outage)
{
	const struct service_cost *cost = outage->cost;
	if (cost == NULL || live_incident_was_mostly_down(cost) ||
	    cost->failing_ms <= outage->lost_ms + 500)
		return "";
	return report_doc_text(doc, "failing for %s, which counts as ",
			       EVENT_GROUP_SECONDS(cost->failing_ms + 500));
}

/* Writes the outages, and the failures that HAProxy counted for each service. */
static void incident_put_missed(struct report_doc *doc, const struct incident_report *report,
				const struct incident *incident)
{
	const struct client_errors *failed = report->failed.items;
	char name[256];
	report_doc_part(doc, "Impact", "None known.");
	report_doc_fold(doc, LINES_MAX);
	for (size_t i = 0; i < incident->outage_count; i++) {
		const struct outage *outage = &incident->outages[i];
		/* Services come first. The resource of one would give its name a second figure. */
		const struct outage *first = FIND_BY(incident->outages, i + 1, name, outage->name);
		if ((first != outage && first->is_recorded) ||
		    incident_text_is_repeat(incident, outage))
			continue;
		bool over = outage->to_ms != CLOCK_UNKNOWN;
		char length[INCIDENT_LENGTH_SIZE];
		report_doc_line(doc, outage->from_ms, "%s%s %sdown for %s%s%s%s%s",
				outage->is_recorded ? "service " : "",
				incident_text_outage_name(outage, name, sizeof(name)),
				incident_describe_partial(doc, outage),
				incident_text_downtime(outage, length),
				outage->times > 1
					? report_doc_text(doc, " (%zu times)", outage->times)
					: "",
				outage->kind == AVAILABILITY_SERVICE && !outage->is_recorded
					? ", according to HAProxy"
					: "",
				over ? ", until " : ", not yet recovered",
				over ? CLOCK_LOCAL(outage->to_ms, CLOCK_TIME) : "");
	}
	for (size_t i = 0; i < report->failed.count; i++) {
		const char *text = client_errors_text(&failed[i], doc->arena);
		if (text != NULL)
			report_doc_line(doc, 0, "%s: %s, according to HAProxy", failed[i].service,
					text);
	}
}

/* Returns the command that lists all events of the incident. */
static const char *incident_events_command(struct report_doc *doc,
					   const struct incident_report *report,
					   const struct incident *incident)
{
	int64_t to_ms = incident_end_ms(report, incident);
	return report_doc_text(doc, "holter events%s --since=%s --until=%s",
			       arena_prefixed(doc->arena, " ", report->path),
			       CLOCK_RFC3339(incident->from_ms), CLOCK_RFC3339(to_ms + 1000));
}

static void incident_put_events(struct report_doc *doc, const struct incident_report *report,
				const struct incident *incident, enum fold_part part)
{
	size_t left;
	struct vec lines =
		incident_fold(report->incidents, incident, part, EVENTS_MAX, doc->arena, &left);
	report_doc_part(doc, part == FOLD_CLUSTER ? "Cluster actions" : "What happened",
			part == FOLD_CLUSTER ? "None." : NULL);
	VEC_FOREACH (const struct folded, item, &lines)
		report_doc_line(doc, item->at_ms, "%s", item->text)->mark =
			severity_event_mark(item->severity);
	if (left > 0)
		report_doc_more(doc, "%zu more: %s", left,
				incident_events_command(doc, report, incident));
	vec_done(&lines);
}

/* Writes the actions of people: configuration changes and commands. */
static void incident_put_persons(struct report_doc *doc, const struct incident_report *report,
				 const struct incident *incident)
{
	const struct timeline *t = report->incidents->timeline;
	int64_t to_ms = incident_end_ms(report, incident);
	size_t count = 0;
	char text[TEXT_SIZE];
	report_doc_part(doc, "Operator actions", "None logged.");
	for (size_t i = 0; i < t->count && count < PERSONS_MAX; i++) {
		const struct timeline_event *event = &t->events[i];
		if (!KIND_IN(event->kind, KIND(CONFIGURATION) | KIND(ACTION)) ||
		    (event->flags & TIMELINE_BY_DRBD) != 0 ||
		    event->at_ms < incident->from_ms - EARLIER_MS || event->at_ms > to_ms)
			continue;
		report_doc_line(doc, event->at_ms, "%s", event->text);
		count++;
	}
	for (size_t i = 0; i < t->clue_count && count < PERSONS_MAX; i++) {
		const struct timeline_clue *clue = &t->clues[i];
		if (clue->kind != CLUE_COMMAND || clue->at_ms < incident->from_ms - EARLIER_MS ||
		    clue->at_ms > to_ms)
			continue;
		report_doc_line(doc, clue->at_ms, "%s",
				incident_text_clue(clue, text, sizeof(text)));
		count++;
	}
}

static void incident_put_recorded(struct report_doc *doc, const struct incident_log_entry *entry)
{
	const struct problem cause = { .quotes = entry->quotes,
				       .differences = entry->differences,
				       .difference_count = entry->difference_count };
	const struct observations best = observations_best(&cause, entry->seen_ms, doc->arena);
	report_doc_line(doc, 0, "recorded as %s", entry->id);
	for (size_t i = 0; i < best.count; i++)
		report_doc_line(doc, 0, "%s", best.items[i].text);
}

/* Writes log lines, in which secrets are masked, below their places: "venus/messages:1204". */
static void incident_put_evidence(struct report_doc *doc, const struct incident_report *report,
				  const struct incident *incident)
{
	const struct timeline *t = report->incidents->timeline;
	const struct timeline_event *main = &t->events[incident->main];
	const char *raw = main->raw.line;
	char line[LOG_QUOTE_MAX];
	report_doc_part(doc, "Evidence", NULL);
	if (incident->recorded != NULL)
		incident_put_recorded(doc, incident->recorded);
	if (raw != NULL)
		report_doc_line(doc, 0, "%s:%u", t->sources[main->source], main->raw.number)->code =
			report_doc_text(doc, "%s",
					secret_mask_line(raw, strlen(raw), line, sizeof(line)));
	else if (main->kind != TIMELINE_PROBLEM)
		report_doc_line(doc, 0, "%s: %s", t->sources[main->source], main->text);
	for (size_t i = 0; i < incident->why_count; i++) {
		const struct timeline_clue *clue = incident->why[i].clue;
		if (clue != NULL)
			report_doc_line(doc, 0, "%s:%u", t->sources[clue->source],
					clue->quote.number)
				->code = clue->quote.line;
	}
}

/* The command that follows up on a clue about a node. */
static const char *incident_command(struct report_doc *doc, const struct logins *logins,
				    const struct timeline_clue *clue)
{
#define COMMAND(node, access, ...) \
	logins_command(logins, (node), (access), (struct names){ REMEDY_WORDS(__VA_ARGS__) }, \
		       doc->arena)
	switch (clue->kind) {
	case CLUE_STAYS:
		return COMMAND(clue->node, LOGIN_CHANGES, "systemctl", "start", "pacemaker");
	case CLUE_SPLIT: return COMMAND(clue->node, LOGIN_READS, "drbdadm", "status");
	case CLUE_DEAD: return COMMAND(clue->node, LOGIN_READS, "ipmitool", "sel", "elist");
	case CLUE_BARRED:
		return COMMAND(NULL, LOGIN_CHANGES, "crm_resource", "--cleanup",
			       report_doc_text(doc, "--resource=%s", clue->resource),
			       report_doc_text(doc, "--node=%s", clue->node));
	case CLUE_DEVICE:
	case CLUE_TRIED:
		return COMMAND(NULL, LOGIN_READS, "stonith_admin",
			       report_doc_text(doc, "--list=%s", clue->node));
	default: return NULL;
	}
#undef COMMAND
}

/* The remaining task after a clue in a log. */
struct follow_up {
	bool is_due;
	uint64_t ends; /* 1 << enum timeline_kind: later events of the node that settle it */
};

static const struct follow_up follow_ups[CLUE_KIND_COUNT] = {
	[CLUE_STAYS] = { true, KIND(PACEMAKER_STARTED) | KIND(NODE_JOINED) },
	[CLUE_DEVICE] = { true, KIND(FENCED) | KIND(NODE_JOINED) },
	[CLUE_TRIED] = { true, 0 },
	[CLUE_SPLIT] = { true, 0 },
};

static bool incident_is_over(const struct timeline *t, const struct timeline_clue *clue,
			     uint64_t ends)
{
	for (size_t i = 0; i < t->count && ends != 0; i++) {
		if (KIND_IN(t->events[i].kind, ends) && t->events[i].at_ms > clue->at_ms &&
		    same_text(t->events[i].node, clue->node))
			return true;
	}
	return false;
}

/* Writes a clue about a node, with the command that helps. Returns false if it is on the page already. */
static bool incident_put_clue(struct report_doc *doc, const struct timeline_clue *clue,
			      const char *command)
{
	const char *text = report_doc_text(doc, "%s: %s", clue->node, clue->text);
	const struct report_doc_line *lines = doc->lines.items;
	if (FIND_BY(lines, doc->lines.count, text, text) != NULL)
		return false;
	report_doc_line(doc, 0, "%s", text)->code = command;
	return true;
}

/* Writes the remaining tasks after clues from the time of the incident, or shortly after. */
static void incident_put_follow_ups(struct report_doc *doc, const struct incident_report *report,
				    const struct incident *incident)
{
	const struct timeline *t = report->incidents->timeline;
	int64_t to_ms = incident_end_ms(report, incident);
	for (size_t i = 0; i < t->clue_count; i++) {
		const struct timeline_clue *clue = &t->clues[i];
		const struct follow_up *task = &follow_ups[clue->kind];
		if (!task->is_due || clue->node == NULL || clue->at_ms < incident->from_ms ||
		    clue->at_ms > to_ms + INCIDENT_BEHIND_MS ||
		    incident_is_over(t, clue, task->ends))
			continue;
		incident_put_clue(doc, clue, incident_command(doc, &report->logins, clue));
	}
}

/* Whether `unit` is the resource or its clone. */
static bool incident_is_resource(const char *unit, const char *resource)
{
	return resource != NULL &&
	       (strcmp(unit, resource) == 0 || profile_names_is_clone_of(unit, resource));
}

/* Whether a command clears the failures of the resource `barred`: it names this one or none. A group or clone around it has no
 * events, so that its name is unknown here. */
static bool incident_clears(const struct timeline *t, const char *command, const char *barred)
{
	bool other = false;
	if (strstr(command, "cleanup") == NULL && strstr(command, "refresh") == NULL)
		return false;
	for (size_t i = 0; i < t->count; i++) {
		const char *resource = t->events[i].resource;
		if (resource == NULL || !log_names(command, strlen(command), resource))
			continue;
		if (incident_is_resource(barred, resource))
			return true;
		other = true;
	}
	return !other;
}

/* Whether the resource runs on the node again, or its failures were cleared. */
static bool incident_is_allowed_again(const struct timeline *t, const struct timeline_clue *barred)
{
	for (size_t i = 0; i < t->count; i++) {
		const struct timeline_event *event = &t->events[i];
		if (event->kind == TIMELINE_START && event->at_ms > barred->at_ms &&
		    same_text(event->node, barred->node) &&
		    incident_is_resource(barred->resource, event->resource))
			return true;
	}
	for (size_t i = 0; i < t->clue_count; i++) {
		const struct timeline_clue *clue = &t->clues[i];
		if (clue->kind == CLUE_COMMAND && clue->at_ms > barred->at_ms &&
		    incident_clears(t, clue->text, barred->resource))
			return true;
	}
	return false;
}

/* Writes the resources that failures keep off a node. With a configuration, the open problems include them. */
static void incident_put_barred(struct report_doc *doc, const struct incident_report *report,
				const struct incident *incident)
{
	const struct timeline *t = report->incidents->timeline;
	int64_t to_ms = incident_end_ms(report, incident);
	size_t count = 0;
	for (size_t i = 0; i < t->clue_count && count < LINES_MAX; i++) {
		const struct timeline_clue *clue = &t->clues[i];
		if (clue->kind != CLUE_BARRED || clue->at_ms < incident->from_ms ||
		    clue->at_ms > to_ms || incident_is_allowed_again(t, clue))
			continue;
		count += incident_put_clue(doc, clue, incident_command(doc, &report->logins, clue));
	}
}

/* A machine that died could not log why; its hardware or hypervisor may know. */
static void incident_put_hardware(struct report_doc *doc, const struct logins *logins,
				  const struct incident *incident)
{
	for (size_t i = 0; i < incident->why_count; i++) {
		const struct timeline_clue *clue = incident->why[i].clue;
		if (clue == NULL || clue->kind != CLUE_DEAD)
			continue;
		report_doc_line(doc, 0, "%s: check its hardware or hypervisor logs for the cause",
				clue->node)
			->code = incident_command(doc, logins, clue);
	}
}

/* Writes the entities that were not back at the end of the logs. Without a configuration, only the
 * events show them. */
static void incident_put_missing(struct report_doc *doc, const struct incident_report *report,
				 const struct incident *incident)
{
	const struct incidents *incidents = report->incidents;
	size_t count = 0;
	INCIDENT_EVENTS(incidents, incident, i)
	{
		if (incidents->back[i] != CLOCK_UNKNOWN || count++ >= LINES_MAX)
			continue;
		report_doc_line(doc, 0, "%s had not recovered when the logs end",
				incidents->timeline->events[i].subject);
	}
	for (size_t i = 0; i < incident->outage_count && count < LINES_MAX; i++) {
		char name[256];
		if (incident->outages[i].to_ms != CLOCK_UNKNOWN)
			continue;
		report_doc_line(
			doc, 0, "%s had not recovered when the logs end",
			incident_text_outage_name(&incident->outages[i], name, sizeof(name)));
		count++;
	}
}

static void incident_put_open(struct report_doc *doc, const struct incident_report *report,
			      const struct incident *incident)
{
	const struct incident_open *open = report->open.items;
	report_doc_part(doc, "Open items",
			report->not_open == NULL
				? "None."
				: report_doc_text(doc, "Unknown: %s.", report->not_open));
	if (incident->why_count == 0)
		report_doc_line(doc, 0, "cause unknown; to list all events of this incident:")
			->code = incident_events_command(doc, report, incident);
	incident_put_hardware(doc, &report->logins, incident);
	incident_put_follow_ups(doc, report, incident);
	if (report->not_open != NULL) {
		incident_put_barred(doc, report, incident);
		incident_put_missing(doc, report, incident);
	}
	for (size_t i = 0; i < report->open.count && i < LINES_MAX; i++)
		report_doc_line(doc, 0, "%s", open[i].text)->code = open[i].command;
	if (report->open.count > LINES_MAX)
		report_doc_more(doc, "%zu more: holter handover", report->open.count - LINES_MAX);
}

static void incident_page(struct report_doc *doc, const struct incident_report *report,
			  const struct incident *incident)
{
	doc->day_ms = incident->from_ms;
	doc->title = report_doc_text(doc, "Incident of %s, %s", report->cluster,
				     CLOCK_LOCAL(incident->from_ms, CLOCK_DATE));
	doc->lead = incident_summary(doc, report, incident);
	incident_put_missed(doc, report, incident);
	report_doc_part(doc, "Traffic", NULL);
	report_doc_plot(doc, &report->trends);
	incident_put_events(doc, report, incident, FOLD_HAPPENED);
	incident_put_events(doc, report, incident, FOLD_CLUSTER);
	incident_put_persons(doc, report, incident);
	incident_put_evidence(doc, report, incident);
	incident_put_open(doc, report, incident);
}

static void incident_fill_doc(struct report_doc *doc, const void *data)
{
	const struct incident_report *report = data;
	const struct timeline *t = report->incidents->timeline;
	if (report->incident == NULL)
		incident_list(doc, report);
	else
		incident_page(doc, report, report->incident);
	report_doc_list(doc, "Missing data", t->notes, MIN(t->note_count, LINES_MAX));
	if (t->note_count > LINES_MAX)
		report_doc_more(doc, "%zu more: holter events", t->note_count - LINES_MAX);
	timeline_put_zone(doc, t);
}

/* JSON */

static void incident_emit_reason(struct emitter *e, const struct timeline *t,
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

static void incident_emit_outage(struct emitter *e, const struct outage *outage)
{
	emit_text(e, "name", outage->name);
	emit_text(e, "kind",
		  outage->kind == AVAILABILITY_SERVICE ? "backend"
						       : availability_kind_word(outage->kind));
	emit_time(e, "from", outage->from_ms);
	emit_time(e, "to", outage->to_ms);
	emit_number(e, "ms", outage->lost_ms);
	emit_truth(e, "at_most", outage->at_most);
	emit_number(e, "within_ms", outage->within_ms);
	emit_text(e, "cause", outage->cause);
}

/* Writes the events of the incident, with the ids of `holter events --format=json`. */
static void incident_emit_events(struct emitter *e, const struct incident_report *report,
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
			  raw == NULL ? NULL
				      : secret_mask_line(raw, strlen(raw), line, sizeof(line)));
		emit_close(e);
	}
	emit_close(e);
}

static void incident_emit_failed(struct emitter *e, const struct incident_report *report)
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

static void incident_emit_recorded(struct emitter *e, const struct incident_log_entry *entry)
{
	static const struct incident_log_entry none;
	if (entry == NULL)
		entry = &none;
	emit_text(e, "id", entry->id);
	emit_text(e, "code", entry->code);
	emit_text(e, "subject", entry->subject);
	emit_text(e, "summary", entry->summary);
}

static void incident_emit(struct emitter *e, const struct incident_report *report,
			  const struct incident *incident)
{
	const struct incidents *incidents = report->incidents;
	const struct timeline *t = incidents->timeline;
	char text[TEXT_SIZE];
	emit_open(e, NULL, '{', false);
	emit_text(e, "event", t->events[incident->main].id);
	incident_emit_recorded(e, incident->recorded);
	emit_time(e, "from", incident->from_ms);
	emit_time(e, "to", incident->to_ms);
	emit_truth(e, "over", incident->to_ms != CLOCK_UNKNOWN);
	emit_truth(e, "planned", incident->planned);
	emit_text(e, "severity", severity_name(incident->severity));
	emit_text(e, "what", incident_what(incidents, incident, text, sizeof(text)));
	emit_text(e, "effects", incident_effects(incidents, incident, text, sizeof(text)));
	for (size_t i = json_list(e, "missed"); json_next(e, &i, incident->outage_count);)
		incident_emit_outage(e, &incident->outages[i]);
	for (size_t i = json_list(e, "why"); json_next(e, &i, incident->why_count);)
		incident_emit_reason(e, t, &incident->why[i]);
	if (incident == report->incident) {
		incident_emit_events(e, report, incident);
		incident_emit_failed(e, report);
	}
	emit_close(e);
}

static void incident_json(struct emitter *e, const void *data)
{
	const struct incident_report *report = data;
	const struct incidents *incidents = report->incidents;
	const struct incident_open *open = report->open.items;
	emit_text(e, "cluster", report->cluster);
	emit_time(e, "from", report->from_ms);
	emit_time(e, "to", report->now_ms);
	emit_open(e, "incidents", '[', false);
	for (size_t i = 0; i < incidents->count; i++) {
		const struct incident *incident = &incidents->items[i];
		if (report->incident == incident ||
		    (report->incident == NULL &&
		     focus_has_incident(&report->focus, incidents, incident)))
			incident_emit(e, report, incident);
	}
	emit_close(e);
	if (report->incident != NULL) {
		for (size_t i = json_list(e, "open"); json_next(e, &i, report->open.count);) {
			emit_text(e, "text", open[i].text);
			emit_text(e, "command", open[i].command);
		}
	}
	emit_texts(e, "missing", incidents->timeline->notes, incidents->timeline->note_count);
	timeline_emit_zone(e, incidents->timeline);
}

bool incident_write(const struct incident_report *report, const char *format, FILE *out,
		    struct error *err)
{
	const struct report_content content = {
		.data = report,
		.schema = "holter-incidents/1",
		.json = incident_json,
		.fill_doc = incident_fill_doc,
	};
	return report_write(&content, format, out, err);
}
