/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/uptime_report.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "incident/incidents.h"
#include "model/day.h"
#include "outages/account.h"
#include "report/grid.h"
#include "report/json.h"
#include "report/paper.h"
#include "report/report.h"
#include "report/timeline.h"
#include "timeline/audit_read.h"
#include "timeline/timeline.h"

/* Longer sentences are cut. */
#define WORDS_SIZE 1024

#define NO_OUTCOME "no outcome recorded"

/* A time in which a thing was interrupted, or its state is unknown. */
struct period {
	const struct account_thing *thing; /* NULL: all things */
	int64_t from_ms;
	int64_t to_ms;
	enum { UNPLANNED = 0, PLANNED, NOT_KNOWN } how;
	bool open;
	const char *exactness;
	const char *cause;
};

enum {
	PERIOD_OUTAGE = 1 << 0,
	PERIOD_UNKNOWN = 1 << 1, /* the state of one thing */
	PERIOD_NOT_RECORDED = 1 << 2,
	PERIOD_NO_ANSWER = 1 << 3, /* from a source */
};

static int uptime_by_kind(const void *a, const void *b)
{
	const struct account_thing *x = *(const struct account_thing *const *)a;
	const struct account_thing *y = *(const struct account_thing *const *)b;
	return x->kind != y->kind ? (x->kind < y->kind ? -1 : 1) : strcmp(x->name, y->name);
}

static int uptime_by_time(const void *a, const void *b)
{
	const struct period *x = a;
	const struct period *y = b;
	if (x->from_ms != y->from_ms)
		return x->from_ms < y->from_ms ? -1 : 1;
	if (x->thing == NULL || y->thing == NULL)
		return (x->thing != NULL) - (y->thing != NULL);
	return uptime_by_kind(&x->thing, &y->thing);
}

static void uptime_add_outages(struct vec *list, const struct account_thing *thing)
{
	VEC_FOREACH (const struct account_outage, outage, &thing->outages)
		VEC_ADD(list, struct period, .thing = thing, .from_ms = outage->from_ms,
			.to_ms = outage->to_ms, .how = outage->planned ? PLANNED : UNPLANNED,
			.open = outage->open,
			/* The begin of a node's outage, or of the first state, is often unknown. */
			.exactness =
				words_exactness(MAX(outage->from_within_ms, 0), outage->at_most),
			.cause = outage->cause);
}

/* `cause`: NULL takes that of each span. */
static void uptime_add_unknown(struct vec *list, const struct vec *unknown,
			       const struct account_thing *thing, const char *cause)
{
	VEC_FOREACH (const struct account_unknown, span, unknown)
		VEC_ADD(list, struct period, .thing = thing, .from_ms = span->from_ms,
			.to_ms = span->to_ms, .how = NOT_KNOWN,
			.cause = text_or(cause, span->cause));
}

/* Returns the periods of some kinds (PERIOD_…) in the order of time. The caller calls vec_done(). */
static struct vec uptime_list_periods(const struct account *account, unsigned kinds)
{
	struct vec list = { 0 };
	VEC_FOREACH (const struct account_thing, thing, &account->things) {
		if (kinds & PERIOD_OUTAGE)
			uptime_add_outages(&list, thing);
		if (kinds & PERIOD_UNKNOWN)
			uptime_add_unknown(&list, &thing->unknown, thing, NULL);
	}
	if (kinds & PERIOD_NOT_RECORDED)
		uptime_add_unknown(&list, &account->blind, NULL, "nothing was recorded");
	if (kinds & PERIOD_NO_ANSWER)
		uptime_add_unknown(&list, &account->silent, NULL, NULL);
	vec_sort(&list, sizeof(struct period), uptime_by_time);
	return list;
}

/* Returns the things in the order of a report, without those that never existed. The caller frees. */
static const struct account_thing **uptime_list_things(const struct account *account, size_t *count)
{
	const struct account_thing **list =
		xcalloc(account->things.count, sizeof(const struct account_thing *));
	*count = 0;
	VEC_FOREACH (const struct account_thing, thing, &account->things) {
		if (thing->known_ms > 0 || thing->outages.count > 0 || thing->unknown.count > 0)
			list[(*count)++] = thing;
	}
	qsort(list, *count, sizeof(*list), uptime_by_kind);
	return list;
}

/* Returns the availability in millionths of the time in which the thing's state is known; -1: there is no such time. With an
 * interruption, it is never all of it. */
static int64_t uptime_available_ppm(const struct account_thing *thing)
{
	const int64_t all = 1000000;
	if (thing->known_ms <= 0)
		return -1;
	int64_t ppm = (int64_t)((double)thing->up_ms / (double)thing->known_ms * (double)all);
	return ppm == all && thing->outages.count > 0 ? all - 1 : ppm;
}

/* The same as a percentage; "" if unknown. */
static char *uptime_available(const struct account_thing *thing, char out[static 48])
{
	int64_t ppm = uptime_available_ppm(thing);
	out[0] = '\0';
	if (ppm >= 0)
		snprintf(out, 48, "%" PRId64 ".%03" PRId64, ppm / 10000, ppm % 10000 / 10);
	return out;
}

static size_t uptime_count_planned(const struct account_thing *thing, bool planned)
{
	size_t count = 0;
	VEC_FOREACH (const struct account_outage, outage, &thing->outages)
		count += outage->planned == planned;
	return count;
}

/* Tables, and the page that is made of them. */

static const struct grid_column availability_columns[] = {
	{ "kind", "Kind", false },
	{ "name", "Name", false },
	{ "available_percent", "Available %", true },
	{ "recorded_s", "Recorded s", true },
	{ "unplanned_s", "Unplanned s", true },
	{ "unplanned_count", "Unplanned", true },
	{ "planned_s", "Planned s", true },
	{ "planned_count", "Planned", true },
	{ "failovers", "Failovers", true },
	{ "moves", "Moves", true },
	{ "unknown_s", "Unknown s", true },
};

static const struct grid_column interruption_columns[] = {
	{ "from", "From", false }, { "to", "To", false },       { "seconds", "Seconds", true },
	{ "kind", "Kind", false }, { "name", "Name", false },   { "planned", "Planned", false },
	{ "over", "Over", false }, { "cause", "Cause", false },
};

static const struct grid_column unknown_columns[] = {
	{ "from", "From", false },
	{ "to", "To", false },
	{ "seconds", "Seconds", true },
	{ "cause", "Cause", false },
};

static void uptime_put_seconds(struct grid *grid, int64_t ms)
{
	grid_putf(grid, "%" PRId64 ".%03" PRId64, ms / 1000, ms % 1000);
}

/* Puts the cells "from", "to" and "seconds". */
static void uptime_put_period(struct grid *grid, const struct period *period)
{
	grid_put_time(grid, period->from_ms);
	grid_put_time(grid, period->to_ms);
	uptime_put_seconds(grid, period->to_ms - period->from_ms);
}

static struct grid uptime_availability_grid(const void *data)
{
	const struct account *account = ((const struct uptime_report *)data)->account;
	struct grid grid = GRID("availability", "Availability", availability_columns);
	size_t count;
	const struct account_thing **things = uptime_list_things(account, &count);
	for (size_t i = 0; i < count; i++) {
		char percent[48];
		size_t unplanned = uptime_count_planned(things[i], false);
		grid_row(&grid, unplanned > 0 ? MARK_WARNING : MARK_OK);
		grid_put(&grid, account_kind_word(things[i]->kind));
		grid_put(&grid, things[i]->name);
		grid_put(&grid, uptime_available(things[i], percent));
		uptime_put_seconds(&grid, things[i]->known_ms);
		uptime_put_seconds(&grid, account_lost_ms(things[i], false));
		grid_putf(&grid, "%zu", unplanned);
		uptime_put_seconds(&grid, account_lost_ms(things[i], true));
		grid_putf(&grid, "%zu", uptime_count_planned(things[i], true));
		grid_putf(&grid, "%zu", things[i]->failovers);
		grid_putf(&grid, "%zu", things[i]->moves);
		uptime_put_seconds(&grid, account_unknown_ms(account, things[i]));
	}
	free(things);
	return grid;
}

/* Interruptions, and unknown times, which may hide some. */
static struct grid uptime_interruption_grid(const void *data)
{
	static const char *const planned[] = {
		[UNPLANNED] = "no", [PLANNED] = "yes", [NOT_KNOWN] = "unknown"
	};
	static const enum mark marks[] = {
		[UNPLANNED] = MARK_WARNING, [PLANNED] = MARK_NONE, [NOT_KNOWN] = MARK_UNKNOWN
	};
	const struct uptime_report *report = data;
	struct grid grid = GRID("interruptions", "Downtime", interruption_columns);
	struct vec list = uptime_list_periods(report->account,
					      PERIOD_OUTAGE | PERIOD_UNKNOWN | PERIOD_NOT_RECORDED);
	VEC_FOREACH (const struct period, period, &list) {
		const struct account_thing *thing = period->thing;
		grid_row(&grid, marks[period->how]);
		uptime_put_period(&grid, period);
		grid_put(&grid, thing == NULL ? "cluster" : account_kind_word(thing->kind));
		grid_put(&grid, thing == NULL ? report->cluster : thing->name);
		grid_put(&grid, planned[period->how]);
		grid_put(&grid, period->open ? "no" : "yes");
		grid_put(&grid, period->cause);
	}
	vec_done(&list);
	return grid;
}

static struct grid uptime_unknown_grid(const struct account *account)
{
	struct grid grid = GRID("not_recorded", "No data", unknown_columns);
	struct vec list = uptime_list_periods(account, PERIOD_NOT_RECORDED | PERIOD_NO_ANSWER);
	VEC_FOREACH (const struct period, period, &list) {
		grid_row(&grid, MARK_UNKNOWN);
		uptime_put_period(&grid, period);
		grid_put(&grid, period->cause);
	}
	vec_done(&list);
	return grid;
}

/* Returns the next unplanned incident, or NULL. */
static const struct incident *uptime_next_incident(const struct uptime_report *report, size_t *at)
{
	while (report->incidents != NULL && *at < report->incidents->count) {
		const struct incident *incident = &report->incidents->items[(*at)++];
		if (!incident->planned && incident->from_ms >= report->from_ms &&
		    incident->from_ms < report->to_ms)
			return incident;
	}
	return NULL;
}

static struct grid uptime_incident_grid(const struct uptime_report *report)
{
	static const struct grid_column columns[] = {
		{ "from", "From", false },
		{ "to", "To", false },
		{ "text", "What happened", false },
	};
	struct grid grid = GRID("incidents", "Incidents", columns);
	char words[WORDS_SIZE];
	const struct incident *incident;
	for (size_t i = 0; (incident = uptime_next_incident(report, &i)) != NULL;) {
		grid_row(&grid, mark_of_severity(incident->shown));
		grid_put_time(&grid, incident->from_ms);
		grid_put_time(&grid, incident->to_ms);
		grid_put(&grid, incident_line(report->incidents, incident, words, sizeof(words)));
	}
	return grid;
}

/* `no_outcome` stands for an outcome that is not recorded; or NULL. */
static struct grid uptime_action_grid(const struct uptime_report *report, const char *no_outcome)
{
	static const struct grid_column columns[] = {
		{ "time", "Time", false },
		{ "command", "Actions run with holter", false },
		{ "outcome", "Outcome", false },
		{ "by", "By", false },
	};
	struct grid grid = GRID("actions", "Actions run with holter", columns);
	VEC_FOREACH (const struct audit_action, action, &report->actions) {
		grid_row(&grid, MARK_NONE);
		grid_put_time(&grid, action->at_ms);
		grid_put(&grid, action->command);
		grid_put(&grid, text_or(action->outcome, no_outcome));
		grid_put(&grid, action->user);
	}
	return grid;
}

/* Whether everything was recorded, and there was no unplanned interruption. */
static bool uptime_was_well(const struct account *account)
{
	const struct account_thing *things = account->things.items;
	bool well = account->things.count > 0 && account->blind.count + account->silent.count == 0;
	for (size_t i = 0; well && i < account->things.count; i++)
		well = things[i].unknown.count == 0 && uptime_count_planned(&things[i], false) == 0;
	return well;
}

/* How long people could not use something, which matters more than the time until all was as before. */
static int64_t uptime_missed_ms(const struct incident *incident)
{
	return incident->outage_count == 0 ? 0 : incident->outages[0].lost_ms;
}

/* Returns the gravest incident, and of equals the one with the longest outage; or NULL. */
static const struct incident *uptime_find_worst(const struct uptime_report *report)
{
	const struct incident *worst = NULL;
	const struct incident *incident;
	for (size_t i = 0; (incident = uptime_next_incident(report, &i)) != NULL;) {
		if (worst == NULL || incident->severity > worst->severity ||
		    (incident->severity == worst->severity &&
		     uptime_missed_ms(incident) > uptime_missed_ms(worst)))
			worst = incident;
	}
	return worst;
}

static void uptime_put_worst(FILE *out, const struct incidents *incidents,
			     const struct incident *incident, int64_t now_ms)
{
	char words[WORDS_SIZE];
	enum mark mark = mark_of_severity(incident->shown);
	fprintf(out, "<section class=\"now %s\">\n<p class=\"verdict %s\"><strong>%s %s</strong> ",
		html_class(mark), html_class(mark), mark_glyph(mark, false),
		CLOCK_LOCAL(incident->from_ms, CLOCK_STAMP));
	fprintf(out, "<span class=\"dim\">for %s</span></p>\n<p class=\"what\"><strong>",
		incident_lasted(incident, now_ms, words, sizeof(words)));
	html_text(out, incident_what(incidents, incident, words, sizeof(words)));
	fputs("</strong></p>\n<dl>\n", out);
	if (incident_missed(incident, words, sizeof(words))[0] != '\0')
		html_between(out, "<dt>Impact</dt><dd>", words, "</dd>\n");
	if (incident_effects(incidents, incident, words, sizeof(words))[0] != '\0')
		html_between(out, "<dt>Effects</dt><dd>", words, "</dd>\n");
	fputs("</dl>\n</section>\n", out);
}

static void uptime_html(FILE *out, const void *data)
{
	const struct uptime_report *report = data;
	const struct incident *worst = uptime_find_worst(report);
	char title[256];
	snprintf(title, sizeof(title), "%s from %s to %s", report->cluster,
		 CLOCK_LOCAL(report->from_ms, CLOCK_STAMP),
		 CLOCK_LOCAL(report->to_ms, CLOCK_STAMP));
	html_begin(out, title);
	if (worst != NULL)
		uptime_put_worst(out, report->incidents, worst, report->to_ms);
	else if (report->incidents != NULL && uptime_was_well(report->account))
		fputs("<section class=\"now ok\">\n"
		      "<p class=\"what\"><strong>no incident</strong></p>\n</section>\n",
		      out);
	grid_html(out, uptime_availability_grid(report));
	grid_html(out, uptime_incident_grid(report));
	grid_html(out, uptime_interruption_grid(report));
	grid_html(out, uptime_action_grid(report, NO_OUTCOME));
	grid_html(out, uptime_unknown_grid(report->account));
	if (report->timeline != NULL && report->timeline->assumed.is_used) {
		fputs("<p>Assumed: ", out);
		html_text(out, time_zones_describe(&report->timeline->assumed));
		fputs("</p>\n", out);
	}
	html_end(out);
}

/* JSON. */

static void uptime_emit_interruptions(struct emitter *e, const struct account_thing *thing)
{
	const struct account_outage *outages = thing->outages.items;
	for (size_t i = json_list(e, "interruptions"); json_next(e, &i, thing->outages.count);) {
		emit_time(e, "from", outages[i].from_ms);
		emit_time(e, "to", outages[i].to_ms);
		emit_number(e, "ms", outages[i].to_ms - outages[i].from_ms);
		emit_truth(e, "planned", outages[i].planned);
		emit_truth(e, "over", !outages[i].open);
		emit_truth(e, "at_most", outages[i].at_most);
		emit_number(e, "within_ms", outages[i].from_within_ms);
		emit_text(e, "cause", outages[i].cause);
	}
}

static void uptime_emit_unknown(struct emitter *e, const char *key, const struct vec *unknown)
{
	const struct account_unknown *items = unknown->items;
	for (size_t i = json_list(e, key); json_next(e, &i, unknown->count);) {
		emit_time(e, "from", items[i].from_ms);
		emit_time(e, "to", items[i].to_ms);
		emit_number(e, "ms", items[i].to_ms - items[i].from_ms);
		emit_text(e, "cause", items[i].cause);
	}
}

static void uptime_emit_thing(struct emitter *e, const struct account *account,
			      const struct account_thing *thing)
{
	emit_open(e, NULL, '{', false);
	emit_text(e, "kind", account_kind_word(thing->kind));
	emit_text(e, "name", thing->name);
	emit_number(e, "available_ppm", uptime_available_ppm(thing));
	emit_number(e, "recorded_ms", thing->known_ms);
	emit_number(e, "up_ms", thing->up_ms);
	emit_number(e, "unplanned_ms", account_lost_ms(thing, false));
	emit_number(e, "planned_ms", account_lost_ms(thing, true));
	emit_number(e, "failovers", (int64_t)thing->failovers);
	emit_number(e, "moves", (int64_t)thing->moves);
	uptime_emit_interruptions(e, thing);
	emit_number(e, "unknown_ms", account_unknown_ms(account, thing));
	uptime_emit_unknown(e, "unknown", &thing->unknown);
	emit_close(e);
}

/* For graphs: the number of sessions of each service, in equal pieces of the reported time. */
static void uptime_emit_sessions(struct emitter *e, const struct uptime_report *report)
{
	emit_open(e, "sessions", '[', false);
	VEC_FOREACH (const struct day_sessions, service, &report->sessions) {
		emit_open(e, NULL, '{', false);
		emit_text(e, "service", service->service);
		emit_open(e, "counts", '[', true);
		for (size_t k = 0; k < DAY_POINTS; k++)
			emit_number(e, NULL, service->counts[k]);
		emit_close(e);
		emit_close(e);
	}
	emit_close(e);
}

/* The next time at which many requests failed; NULL: there is none. */
static const struct timeline_event *uptime_next_failure(const struct uptime_report *report,
							size_t *at)
{
	const struct timeline *timeline = report->timeline;
	while (timeline != NULL && *at < timeline->count) {
		const struct timeline_event *event = &timeline->events[(*at)++];
		if (event->kind == TIMELINE_CLIENTS_FAILED)
			return event;
	}
	return NULL;
}

static void uptime_emit_failures(struct emitter *e, const struct uptime_report *report)
{
	const struct timeline_event *event;
	emit_open(e, "failed_requests", '[', false);
	for (size_t i = 0; (event = uptime_next_failure(report, &i)) != NULL;) {
		emit_open(e, NULL, '{', true);
		emit_time(e, "time", event->at_ms);
		emit_text(e, "service", event->subject);
		emit_text(e, "text", event->text);
		emit_close(e);
	}
	emit_close(e);
}

static void uptime_json(struct emitter *e, const void *data)
{
	const struct uptime_report *report = data;
	size_t count;
	const struct account_thing **things = uptime_list_things(report->account, &count);
	const struct account_unknown *span = report->account->blind.items;
	emit_text(e, "cluster", report->cluster);
	emit_time(e, "from", report->from_ms);
	emit_time(e, "to", report->to_ms);
	for (size_t i = json_list(e, "not_recorded");
	     json_next(e, &i, report->account->blind.count);) {
		emit_time(e, "from", span[i].from_ms);
		emit_time(e, "to", span[i].to_ms);
	}
	emit_open(e, "things", '[', false);
	for (size_t i = 0; i < count; i++)
		uptime_emit_thing(e, report->account, things[i]);
	emit_close(e);
	grid_emit(e, "incidents", uptime_incident_grid(report));
	grid_emit(e, "actions", uptime_action_grid(report, NULL));
	uptime_emit_sessions(e, report);
	uptime_emit_failures(e, report);
	uptime_emit_unknown(e, "not_answered", &report->account->silent);
	emit_texts(e, "notes", report->notes, report->note_count);
	timeline_emit_zone(e, report->timeline);
	free(things);
}

/* The paper: text. */

/* Longer names are shortened. */
#define NAME_MOST 40

/* Things that were only unknown for a while have their own lines if a kind has at most this many; else they are counted. */
#define UNKNOWN_NAMED_MAX 5

static bool uptime_is_eventful(const struct account_thing *thing)
{
	return thing->outages.count > 0 || thing->failovers + thing->moves > 0;
}

/* Whether a thing has a line of its own. `names_unknown`: for each kind, whether things that were only unknown for a while have one. */
static bool uptime_has_line(const struct account_thing *thing,
			    const bool names_unknown[ACCOUNT_KIND_COUNT])
{
	return uptime_is_eventful(thing) ||
	       (thing->unknown.count > 0 && names_unknown[thing->kind]);
}

static char *uptime_shown_name(const char *name, char out[static 256])
{
	char clean[256];
	text_clean(name, clean, sizeof(clean));
	text_shorten(clean, NAME_MOST, false, out, 256);
	return out;
}

/* "-", "4 s", or "2 min in 3" for several interruptions. */
static const char *uptime_lost_text(struct paper *paper, const struct account_thing *thing,
				    bool planned)
{
	size_t count = uptime_count_planned(thing, planned);
	const char *span = CLOCK_DURATION(account_lost_ms(thing, planned));
	return count > 1 ? paper_text(paper, "%s (%zu times)", span, count)
			 : paper_text(paper, "%s", count == 0 ? "-" : span);
}

static void uptime_put_thing(struct paper *paper, const struct account *account,
			     const struct account_thing *thing, int columns)
{
	char name[256];
	char percent[48];
	int64_t unknown_ms = account_unknown_ms(account, thing);
	uptime_shown_name(thing->name, name);
	const char *unknown = unknown_ms > 0 ? CLOCK_DURATION(unknown_ms) : "-";
	uptime_available(thing, percent);
	paper_line(paper, 0, "%-12s %s%*s %9s%s  %-18s  %-18s  %-12s  %9zu  %5zu",
		   account_kind_word(thing->kind), name, columns - text_width(name), "",
		   percent[0] == '\0' ? "?" : percent, percent[0] == '\0' ? " " : "%",
		   uptime_lost_text(paper, thing, false), uptime_lost_text(paper, thing, true),
		   unknown, thing->failovers, thing->moves);
}

/* Writes one line for the things of a kind that have none of their own. */
static void uptime_put_others(struct paper *paper, enum account_kind kind, size_t others,
			      bool any_listed, int64_t unknown_ms)
{
	paper_line(paper, 0, "%-12s %zu %s: 100%% available%s%s", account_kind_word(kind), others,
		   any_listed ? "more" : "in total",
		   unknown_ms > 0 ? ", with no data for up to " : "",
		   unknown_ms > 0 ? CLOCK_DURATION(unknown_ms) : "");
}

static void uptime_put_things(struct paper *paper, const struct account *account)
{
	size_t count;
	bool names_unknown[ACCOUNT_KIND_COUNT];
	const struct account_thing **things = uptime_list_things(account, &count);
	size_t of_kind[ACCOUNT_KIND_COUNT] = { 0 };
	for (size_t i = 0; i < count; i++)
		of_kind[things[i]->kind] +=
			!uptime_is_eventful(things[i]) && things[i]->unknown.count > 0;
	for (size_t kind = 0; kind < ACCOUNT_KIND_COUNT; kind++)
		names_unknown[kind] = of_kind[kind] <= UNKNOWN_NAMED_MAX;
	int columns = 8; /* width of the column of names */
	for (size_t i = 0; i < count; i++) {
		char name[256];
		if (!uptime_has_line(things[i], names_unknown))
			continue;
		int width = text_width(uptime_shown_name(things[i]->name, name));
		columns = MAX(columns, width);
	}
	paper_part(paper, NULL, NULL);
	if (count > 0)
		paper_line(paper, 0, "%-12s %-*s  available  %-18s  %-18s  %-12s  failovers  moves",
			   "", columns, "", "unplanned", "planned", "unknown");
	/* They are sorted by kind. */
	for (size_t first = 0, end; first < count; first = end) {
		size_t others = 0;
		int64_t unknown_ms = 0;
		for (end = first; end < count && things[end]->kind == things[first]->kind; end++) {
			int64_t own_ms = account_unknown_ms(account, things[end]);
			if (uptime_has_line(things[end], names_unknown)) {
				uptime_put_thing(paper, account, things[end], columns);
				continue;
			}
			others++;
			unknown_ms = MAX(own_ms, unknown_ms);
		}
		if (others > 0)
			uptime_put_others(paper, things[first]->kind, others, others < end - first,
					  unknown_ms);
	}
	free(things);
}

static void uptime_put_incidents(struct paper *paper, const struct uptime_report *report)
{
	char lasted[64];
	char words[WORDS_SIZE];
	bool any = false;
	const struct incident *incident;
	paper_part(paper, "Incidents", NULL);
	for (size_t i = 0; (incident = uptime_next_incident(report, &i)) != NULL; any = true)
		paper_line(paper, incident->from_ms, "%-12s %s",
			   incident_lasted(incident, report->to_ms, lasted, sizeof(lasted)),
			   incident_line(report->incidents, incident, words, sizeof(words)));
	if (any)
		paper_line(paper, 0, "For details: holter incident TIME%s%s",
			   report->path == NULL ? "" : " ", text_or(report->path, ""));
}

static void uptime_put_interruptions(struct paper *paper, const struct account *account)
{
	struct vec list = uptime_list_periods(account, PERIOD_OUTAGE);
	paper_part(paper, "Downtime", NULL);
	VEC_FOREACH (const struct period, period, &list) {
		const char *took = paper_text(paper, "%s%s", period->exactness,
					      CLOCK_DURATION(period->to_ms - period->from_ms));
		paper_line(paper, period->from_ms, "%-12s %-9s  %s %s%s%s%s", took,
			   period->how == PLANNED ? "planned" : "unplanned",
			   account_kind_word(period->thing->kind), period->thing->name,
			   period->cause[0] == '\0' ? "" : ": ", period->cause,
			   period->open ? " (ongoing when the data ends)" : "");
	}
	vec_done(&list);
}

static void uptime_put_silences(struct paper *paper, const struct account *account)
{
	struct vec list = uptime_list_periods(account, PERIOD_NOT_RECORDED | PERIOD_NO_ANSWER);
	paper_part(paper, "No data (excluded from availability)", NULL);
	VEC_FOREACH (const struct period, period, &list)
		paper_line(paper, 0, "%s to %s  %-12s %s",
			   CLOCK_LOCAL(period->from_ms, CLOCK_STAMP),
			   CLOCK_LOCAL(period->to_ms, CLOCK_STAMP),
			   CLOCK_DURATION(period->to_ms - period->from_ms), period->cause);
	vec_done(&list);
}

static void uptime_paper(struct paper *paper, const void *data)
{
	const struct uptime_report *report = data;
	const struct timeline_event *event;
	int64_t recorded_ms = report->to_ms - report->from_ms - account_blind_ms(report->account);
	paper->no_marks = true;
	paper->title = report->cluster;
	paper_span(paper, report->from_ms, report->to_ms);
	paper->span =
		paper_text(paper, "%s, %s recorded", paper->span, CLOCK_DURATION(recorded_ms));
	uptime_put_things(paper, report->account);
	uptime_put_incidents(paper, report);
	uptime_put_interruptions(paper, report->account);
	paper_part(paper, "Failed requests", NULL);
	for (size_t i = 0; (event = uptime_next_failure(report, &i)) != NULL;)
		paper_line(paper, event->at_ms, "%s", event->text);
	paper_part(paper, "Actions run with holter", NULL);
	VEC_FOREACH (const struct audit_action, action, &report->actions)
		paper_line(paper, action->at_ms, "%s (%s), by %s", action->command,
			   text_or(action->outcome, NO_OUTCOME), action->user);
	uptime_put_silences(paper, report->account);
	paper_list(paper, "Notes", report->notes, report->note_count);
	timeline_put_zone(paper, report->timeline);
}

bool uptime_report_write(const struct uptime_report *report, const char *format, const char *table,
			 FILE *out, struct error *err)
{
	const bool interruptions = same_text(table, "interruptions");
	const struct report_content content = {
		.data = report,
		.schema = "holter-report/1",
		.json = uptime_json,
		.table = interruptions ? uptime_interruption_grid : uptime_availability_grid,
		.paper = uptime_paper,
		.html = uptime_html,
	};
	if (!report_check_table(format, table, err))
		return false;
	if (table != NULL && !interruptions && strcmp(table, "availability") != 0)
		return error_set(err, "--table: expected availability or interruptions, not '%s'",
				 table);
	return report_write(&content, format, out, err);
}
