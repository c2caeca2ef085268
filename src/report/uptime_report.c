/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/uptime_report.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "account/account.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "incident/incidents.h"
#include "model/day.h"
#include "report/grid.h"
#include "report/json.h"
#include "report/list.h"
#include "report/report.h"
#include "report/worst_incident.h"
#include "timeline/audit_read.h"
#include "timeline/timeline.h"

/* Longer sentences are cut. */
#define WORDS_SIZE 1024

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

static int uptime_by_time(const void *a, const void *b)
{
	const struct period *x = a;
	const struct period *y = b;
	if (x->from_ms != y->from_ms)
		return x->from_ms < y->from_ms ? -1 : 1;
	if (x->thing == NULL || y->thing == NULL)
		return (x->thing != NULL) - (y->thing != NULL);
	if (x->thing->kind != y->thing->kind)
		return x->thing->kind < y->thing->kind ? -1 : 1;
	return strcmp(x->thing->name, y->thing->name);
}

static void uptime_list_interruptions(const struct account_thing *thing, struct vec *list)
{
	VEC_FOREACH (const struct account_outage, outage, &thing->outages) {
		VEC_ADD(list, struct period, .thing = thing, .from_ms = outage->from_ms,
			.to_ms = outage->to_ms, .how = outage->planned ? PLANNED : UNPLANNED,
			.open = outage->open,
			/* The begin of a node's outage, or of the first state, is often unknown. */
			.exactness =
				words_exactness(MAX(outage->from_within_ms, 0), outage->at_most),
			.cause = outage->cause);
	}
}

static void uptime_list_blind(const struct account *account, struct vec *list)
{
	VEC_FOREACH (const struct account_unknown, blind, &account->blind)
		VEC_ADD(list, struct period, .from_ms = blind->from_ms, .to_ms = blind->to_ms,
			.how = NOT_KNOWN, .cause = "nothing was recorded");
}

static void uptime_list_unknown(const struct vec *unknown, const struct account_thing *thing,
				struct vec *list)
{
	VEC_FOREACH (const struct account_unknown, span, unknown)
		VEC_ADD(list, struct period, .thing = thing, .from_ms = span->from_ms,
			.to_ms = span->to_ms, .how = NOT_KNOWN, .cause = span->cause);
}

static int uptime_by_kind(const void *a, const void *b)
{
	const struct account_thing *x = *(const struct account_thing *const *)a;
	const struct account_thing *y = *(const struct account_thing *const *)b;
	return x->kind != y->kind ? (x->kind < y->kind ? -1 : 1) : strcmp(x->name, y->name);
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

/* Tables: CSV and HTML. */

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
	{ "unknown_s", "Not known s", true },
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

static struct grid uptime_availability_grid(const struct account *account)
{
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
static struct grid uptime_interruption_grid(const struct uptime_report *report)
{
	static const char *const planned[] = {
		[UNPLANNED] = "no", [PLANNED] = "yes", [NOT_KNOWN] = "unknown"
	};
	static const enum mark marks[] = {
		[UNPLANNED] = MARK_WARNING, [PLANNED] = MARK_NONE, [NOT_KNOWN] = MARK_UNKNOWN
	};
	struct grid grid = GRID("interruptions", "Interruptions", interruption_columns);
	const struct account_thing *things = report->account->things.items;
	struct vec list = { 0 };
	for (size_t i = 0; i < report->account->things.count; i++) {
		uptime_list_interruptions(&things[i], &list);
		uptime_list_unknown(&things[i].unknown, &things[i], &list);
	}
	uptime_list_blind(report->account, &list);
	vec_sort(&list, sizeof(struct period), uptime_by_time);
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

/* Returns the times in which nothing was recorded or a source did not answer. The caller calls vec_done(). */
static struct vec uptime_list_silences(const struct account *account)
{
	struct vec list = { 0 };
	uptime_list_blind(account, &list);
	uptime_list_unknown(&account->silent, NULL, &list);
	vec_sort(&list, sizeof(struct period), uptime_by_time);
	return list;
}

static struct grid uptime_unknown_grid(const struct account *account)
{
	struct grid grid = GRID("not_recorded", "Not known", unknown_columns);
	struct vec list = uptime_list_silences(account);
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
		grid_row(&grid, mark_of_severity(incident->severity));
		grid_put_time(&grid, incident->from_ms);
		grid_put_time(&grid, incident->to_ms);
		grid_put(&grid, incident_line(report->incidents, incident, words, sizeof(words)));
	}
	return grid;
}

/* Returns the result of an action, which includes how long it interrupted services. */
static const char *uptime_outcome(const struct audit_action *action)
{
	return text_or(action->outcome, "its end is not recorded");
}

static struct grid uptime_action_grid(const struct uptime_report *report)
{
	static const struct grid_column columns[] = {
		{ "time", "Time", false },
		{ "command", "Done with holter", false },
		{ "outcome", "Outcome", false },
		{ "by", "By", false },
	};
	struct grid grid = GRID("actions", "Done with holter", columns);
	VEC_FOREACH (const struct audit_action, action, &report->actions) {
		grid_row(&grid, MARK_NONE);
		grid_put_time(&grid, action->at_ms);
		grid_put(&grid, action->command);
		grid_put(&grid, uptime_outcome(action));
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

static bool uptime_write_html(const struct uptime_report *report, FILE *out, struct error *err)
{
	char title[256];
	struct grid grids[] = { uptime_availability_grid(report->account),
				uptime_incident_grid(report), uptime_interruption_grid(report),
				uptime_action_grid(report), uptime_unknown_grid(report->account) };
	snprintf(title, sizeof(title), "%s from %s to %s", report->cluster,
		 CLOCK_LOCAL(report->from_ms, CLOCK_STAMP),
		 CLOCK_LOCAL(report->to_ms, CLOCK_STAMP));
	html_begin(out, title);
	if (report->incidents != NULL)
		worst_incident_write(out, report->incidents, report->from_ms, report->to_ms,
				     uptime_was_well(report->account));
	for (size_t i = 0; i < ARRAY_SIZE(grids); i++) {
		grid_html(out, &grids[i]);
		grid_done(&grids[i]);
	}
	html_end(out);
	return report_flush(out, err);
}

/* JSON. */

static void uptime_emit_interruptions(struct emitter *e, const struct account_thing *thing)
{
	const struct account_outage *what = thing->outages.items;
	for (size_t i = json_list(e, "interruptions"); json_next(e, &i, thing->outages.count);) {
		emit_time(e, "from", what[i].from_ms);
		emit_time(e, "to", what[i].to_ms);
		emit_number(e, "ms", what[i].to_ms - what[i].from_ms);
		emit_truth(e, "planned", what[i].planned);
		emit_truth(e, "over", !what[i].open);
		emit_truth(e, "at_most", what[i].at_most);
		emit_number(e, "within_ms", what[i].from_within_ms);
		emit_text(e, "cause", what[i].cause);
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

static bool uptime_write_json(const struct uptime_report *report, FILE *out, struct error *err)
{
	struct emitter e = json_begin(out, "holter-report/1");
	size_t count;
	const struct account_thing **things = uptime_list_things(report->account, &count);
	const struct account_unknown *span = report->account->blind.items;
	const struct audit_action *actions = report->actions.items;
	struct grid incidents = uptime_incident_grid(report);
	emit_text(&e, "cluster", report->cluster);
	emit_time(&e, "from", report->from_ms);
	emit_time(&e, "to", report->to_ms);
	for (size_t i = json_list(&e, "not_recorded");
	     json_next(&e, &i, report->account->blind.count);) {
		emit_time(&e, "from", span[i].from_ms);
		emit_time(&e, "to", span[i].to_ms);
	}
	emit_open(&e, "things", '[', false);
	for (size_t i = 0; i < count; i++)
		uptime_emit_thing(&e, report->account, things[i]);
	emit_close(&e);
	grid_emit(&e, "incidents", &incidents);
	grid_done(&incidents);
	for (size_t i = json_list(&e, "actions"); json_next(&e, &i, report->actions.count);) {
		emit_time(&e, "time", actions[i].at_ms);
		emit_text(&e, "command", actions[i].command);
		emit_text(&e, "outcome", actions[i].outcome);
		emit_text(&e, "by", actions[i].user);
	}
	uptime_emit_sessions(&e, report);
	uptime_emit_failures(&e, report);
	uptime_emit_unknown(&e, "not_answered", &report->account->silent);
	emit_texts(&e, "notes", report->notes, report->note_count);
	emit_close(&e);
	fputc('\n', out);
	free(things);
	return report_flush(out, err);
}

/* Text. */

/* Longer names are shortened. */
#define NAME_MOST 40

/* Writes a line, cleaned. */
static PRINTF_LIKE(2, 3) void uptime_put_line(FILE *out, const char *fmt, ...)
{
	char text[2 * WORDS_SIZE];
	char clean[2 * WORDS_SIZE];
	TEXT_FORMAT(text, fmt);
	fprintf(out, "%s\n", text_clean(text, clean, sizeof(clean)));
}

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

static void uptime_put_lost(FILE *out, const struct account_thing *thing, bool planned)
{
	char text[64];
	size_t count = uptime_count_planned(thing, planned);
	const char *span = CLOCK_DURATION(account_lost_ms(thing, planned));
	if (count > 1)
		snprintf(text, sizeof(text), "%s in %zu", span, count);
	else
		snprintf(text, sizeof(text), "%s", count == 0 ? "-" : span);
	fprintf(out, "  %-18s", text);
}

static void uptime_put_thing(FILE *out, const struct account *account,
			     const struct account_thing *thing, int columns)
{
	char name[256];
	char percent[48];
	int64_t unknown_ms = account_unknown_ms(account, thing);
	uptime_shown_name(thing->name, name);
	const char *unknown = unknown_ms > 0 ? CLOCK_DURATION(unknown_ms) : "-";
	uptime_available(thing, percent);
	fprintf(out, "%-12s %s%*s %8s %s", account_kind_word(thing->kind), name,
		columns - text_width(name), "", percent[0] == '\0' ? "?" : percent,
		percent[0] == '\0' ? " " : "%");
	uptime_put_lost(out, thing, false);
	uptime_put_lost(out, thing, true);
	fprintf(out, "  %-12s  %9zu  %5zu\n", unknown, thing->failovers, thing->moves);
}

/* Writes one line for the things of a kind that have none of their own. */
static void uptime_put_others(FILE *out, enum account_kind kind, size_t others, bool any_listed,
			      int64_t unknown_ms)
{
	const char *verb = others == 1 ? "was" : "were";
	fprintf(out, "%-12s %zu %s%s always OK", account_kind_word(kind), others,
		!any_listed   ? ""
		: others == 1 ? "other "
			      : "others ",
		verb);
	if (unknown_ms > 0)
		fprintf(out, ", but not known for up to %s", CLOCK_DURATION(unknown_ms));
	fputc('\n', out);
}

static void uptime_put_things(FILE *out, const struct account *account)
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
	if (count > 0)
		fprintf(out, "%-12s %-*s  available  %-18s  %-18s  %-12s  failovers  moves\n", "",
			columns, "", "unplanned", "planned", "not known");
	/* They are sorted by kind. */
	for (size_t first = 0, end; first < count; first = end) {
		size_t others = 0;
		int64_t unknown_ms = 0;
		for (end = first; end < count && things[end]->kind == things[first]->kind; end++) {
			int64_t own_ms = account_unknown_ms(account, things[end]);
			if (uptime_has_line(things[end], names_unknown)) {
				uptime_put_thing(out, account, things[end], columns);
				continue;
			}
			others++;
			unknown_ms = MAX(own_ms, unknown_ms);
		}
		if (others > 0)
			uptime_put_others(out, things[first]->kind, others, others < end - first,
					  unknown_ms);
	}
	free(things);
}

static void uptime_put_incidents(FILE *out, const struct uptime_report *report)
{
	char lasted[64];
	char words[WORDS_SIZE];
	bool any = false;
	const struct incident *incident;
	for (size_t i = 0; (incident = uptime_next_incident(report, &i)) != NULL; any = true) {
		fputs(any ? "" : "\nIncidents\n", out);
		uptime_put_line(out, "%s  %-12s %s", CLOCK_LOCAL(incident->from_ms, CLOCK_STAMP),
				incident_lasted(incident, report->to_ms, lasted, sizeof(lasted)),
				incident_line(report->incidents, incident, words, sizeof(words)));
	}
	if (any)
		uptime_put_line(out, "One of them in full: holter incident TIME%s%s",
				report->path == NULL ? "" : " ", text_or(report->path, ""));
}

static void uptime_put_interruptions(FILE *out, const struct uptime_report *report)
{
	const struct account *account = report->account;
	struct vec list = { 0 };
	VEC_FOREACH (const struct account_thing, thing, &account->things)
		uptime_list_interruptions(thing, &list);
	vec_sort(&list, sizeof(struct period), uptime_by_time);
	const struct period *period = list.items;
	for (size_t i = 0; i < list.count; i++) {
		char took[48];
		snprintf(took, sizeof(took), "%s%s", period[i].exactness,
			 CLOCK_DURATION(period[i].to_ms - period[i].from_ms));
		fputs(i == 0 ? "\nInterruptions\n" : "", out);
		uptime_put_line(out, "%s  %-12s %s  %s %s%s%s%s",
				CLOCK_LOCAL(period[i].from_ms, CLOCK_STAMP), took,
				period[i].how == PLANNED ? "planned  " : "unplanned",
				account_kind_word(period[i].thing->kind), period[i].thing->name,
				period[i].cause[0] == '\0' ? "" : ": ", period[i].cause,
				period[i].open ? " (still not over at the last reading)" : "");
	}
	vec_done(&list);
}

static void uptime_put_failures(FILE *out, const struct uptime_report *report)
{
	const struct timeline_event *event;
	bool any = false;
	for (size_t i = 0; (event = uptime_next_failure(report, &i)) != NULL; any = true) {
		fputs(any ? "" : "\nFailed requests\n", out);
		uptime_put_line(out, "%s  %s", CLOCK_LOCAL(event->at_ms, CLOCK_STAMP), event->text);
	}
}

static void uptime_put_silences(FILE *out, const struct account *account)
{
	struct vec list = uptime_list_silences(account);
	const struct period *period = list.items;
	for (size_t i = 0; i < list.count; i++) {
		fputs(i == 0 ? "\nNot known (these times do not count)\n" : "", out);
		uptime_put_line(
			out, "%s to %s  %-12s %s", CLOCK_LOCAL(period[i].from_ms, CLOCK_STAMP),
			CLOCK_LOCAL(period[i].to_ms, CLOCK_STAMP),
			CLOCK_DURATION(period[i].to_ms - period[i].from_ms), period[i].cause);
	}
	vec_done(&list);
}

static bool uptime_write_text(const struct uptime_report *report, FILE *out, struct error *err)
{
	const struct audit_action *actions = report->actions.items;
	uptime_put_line(out, "%s from %s to %s, recorded for %s", report->cluster,
			CLOCK_LOCAL(report->from_ms, CLOCK_STAMP),
			CLOCK_LOCAL(report->to_ms, CLOCK_STAMP),
			CLOCK_DURATION(report->to_ms - report->from_ms -
				       account_blind_ms(report->account)));
	fputc('\n', out);
	uptime_put_things(out, report->account);
	uptime_put_incidents(out, report);
	uptime_put_interruptions(out, report);
	uptime_put_failures(out, report);
	for (size_t i = 0; i < report->actions.count; i++) {
		fputs(i == 0 ? "\nDone with holter\n" : "", out);
		uptime_put_line(out, "%s  %s (%s), by %s",
				CLOCK_LOCAL(actions[i].at_ms, CLOCK_STAMP), actions[i].command,
				uptime_outcome(&actions[i]), actions[i].user);
	}
	uptime_put_silences(out, report->account);
	for (size_t i = 0; i < report->note_count; i++) {
		fputs(i == 0 ? "\nNotes\n" : "", out);
		uptime_put_line(out, "%s", report->notes[i]);
	}
	return report_flush(out, err);
}

bool uptime_report_write(const struct uptime_report *report, const char *format, const char *table,
			 FILE *out, struct error *err)
{
	if (grid_has_format(format)) {
		bool interruptions = same_text(table, "interruptions");
		if (table != NULL && !interruptions && strcmp(table, "availability") != 0)
			return error_set(
				err, "--table: expected availability or interruptions, not '%s'",
				table);
		struct grid grid = interruptions ? uptime_interruption_grid(report)
						 : uptime_availability_grid(report->account);
		bool ok = grid_write(&grid, format, out, err);
		grid_done(&grid);
		return ok;
	}
	if (table != NULL)
		return error_set(err, "--table works only with --format=%s", &(GRID_CHOICES)[1]);
	if (strcmp(format, "json") == 0)
		return uptime_write_json(report, out, err);
	if (strcmp(format, "html") == 0)
		return uptime_write_html(report, out, err);
	return uptime_write_text(report, out, err);
}
