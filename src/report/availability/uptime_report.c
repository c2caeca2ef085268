/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes the availability report as JSON or tables, and dispatches to its other formats. */

#include "report/availability/uptime_report.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"
#include "history/incident/incidents.h"
#include "history/outages/availability.h"
#include "history/timeline/audit_read.h"
#include "history/timeline/timeline.h"
#include "model/day.h"
#include "report/availability/uptime_figures.h"
#include "report/availability/uptime_page.h"
#include "report/availability/uptime_text.h"
#include "report/grid.h"
#include "report/json.h"
#include "report/report.h"
#include "report/timeline.h"

/* Longer sentences are cut. */
#define TEXT_SIZE 1024

/* Tables. */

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
	{ "target_met", "Target met", false },
	{ "budget_s", "Error budget s", true },
	{ "budget_used_s", "Budget used s", true },
};

/* The last of these exist only with a target. */
#define TARGET_COLUMNS 3

static const struct grid_column interruption_columns[] = {
	{ "from", "From", false }, { "to", "To", false },       { "seconds", "Seconds", true },
	{ "kind", "Kind", false }, { "name", "Name", false },   { "planned", "Planned", false },
	{ "over", "Over", false }, { "cause", "Cause", false },
};

/* They come last, so that all other columns keep their released positions. */
static const struct grid_column request_columns[] = {
	{ "served_percent", "Served %", true },
	{ "requests", "Requests", true },
	{ "requests_failed", "Failed", true },
	{ "requests_unreached", "Unreached (estimated)", true },
};

static void uptime_add_columns(struct grid *grid, const struct grid_column *more, size_t count)
{
	if (grid->arena == NULL)
		grid->arena = arena_new();
	struct grid_column *columns =
		arena_array(grid->arena, grid->column_count + count, sizeof(*columns));
	memcpy(columns, grid->columns, grid->column_count * sizeof(*columns));
	memcpy(columns + grid->column_count, more, count * sizeof(*columns));
	grid->column_count += count;
	grid->columns = columns;
}

/* Appends the column "bundle" if a row needs it, so that other reports keep their columns. */
static void uptime_add_bundle_column(struct grid *grid, const struct availability *availability)
{
	bool is_needed = false;
	VEC_FOREACH (const struct availability_entity, entity, &availability->entities)
		is_needed = is_needed || entity->bundle != NULL;
	if (is_needed)
		uptime_add_columns(grid, &(struct grid_column){ "bundle", "Bundle", false }, 1);
}

static void uptime_skip_to(struct grid *grid, size_t column)
{
	while (grid->filled < column)
		grid_put(grid, NULL);
}

/* `entity` may be NULL. `end`: the number of columns up to "bundle". */
static void uptime_put_bundle(struct grid *grid, const struct availability_entity *entity,
			      size_t end)
{
	if (entity == NULL || entity->bundle == NULL)
		return;
	uptime_skip_to(grid, end - 1);
	grid_put(grid, entity->bundle);
}

static void uptime_put_requests(struct grid *grid, const struct availability_entity *entity,
				size_t first)
{
	char percent[48];
	if (entity->requests == 0)
		return;
	uptime_skip_to(grid, first);
	grid_put(grid, uptime_percent(uptime_served_ppm(entity), percent));
	grid_putf(grid, "%" PRId64, entity->requests);
	grid_putf(grid, "%" PRId64, entity->failed);
	grid_putf(grid, "%" PRId64, uptime_estimate_unreached(entity));
}

static void uptime_put_seconds(struct grid *grid, int64_t ms)
{
	grid_putf(grid, "%" PRId64 ".%03" PRId64, ms / 1000, ms % 1000);
}

/* Puts the cells "from", "to" and "seconds". */
static void uptime_put_period(struct grid *grid, const struct uptime_period *period)
{
	grid_put_time(grid, period->from_ms);
	grid_put_time(grid, period->to_ms);
	uptime_put_seconds(grid, period->to_ms - period->from_ms);
}

static void uptime_put_budget(struct grid *grid, struct uptime_budget budget)
{
	if (budget.met == TRI_UNKNOWN)
		return;
	grid_put(grid, budget.met == TRI_TRUE ? "yes" : "no");
	uptime_put_seconds(grid, budget.allowed_ms);
	uptime_put_seconds(grid, budget.used_ms);
}

static struct grid uptime_availability_grid(const void *data)
{
	const struct uptime_report *report = data;
	const struct availability *availability = report->availability;
	struct grid grid = GRID("availability", "Availability", availability_columns);
	if (report->target_ppm == 0)
		grid.column_count -= TARGET_COLUMNS;
	uptime_add_bundle_column(&grid, availability);
	const size_t before_requests = grid.column_count;
	if (uptime_has_requests(availability))
		uptime_add_columns(&grid, request_columns, ARRAY_SIZE(request_columns));
	size_t count;
	const struct availability_entity **entities = uptime_list_rows(availability, &count);
	for (size_t i = 0; i < count; i++) {
		char percent[48];
		size_t unplanned = uptime_count_planned(entities[i], false);
		grid_row(&grid, unplanned > 0 ? MARK_WARNING : MARK_OK);
		grid_put(&grid, availability_kind_word(entities[i]->kind));
		grid_put(&grid, entities[i]->name);
		grid_put(&grid, uptime_available(entities[i], percent));
		uptime_put_seconds(&grid, entities[i]->known_ms);
		uptime_put_seconds(&grid, availability_lost_ms(entities[i], false));
		grid_putf(&grid, "%zu", unplanned);
		uptime_put_seconds(&grid, availability_lost_ms(entities[i], true));
		grid_putf(&grid, "%zu", uptime_count_planned(entities[i], true));
		grid_putf(&grid, "%zu", entities[i]->failovers);
		grid_putf(&grid, "%zu", entities[i]->moves);
		uptime_put_seconds(&grid, availability_unknown_ms(availability, entities[i]));
		uptime_put_budget(&grid, uptime_find_budget(entities[i], report->target_ppm));
		uptime_put_bundle(&grid, entities[i], before_requests);
		uptime_put_requests(&grid, entities[i], before_requests);
	}
	free(entities);
	return grid;
}

/* Interruptions, and unknown times, which may hide some. */
static struct grid uptime_interruption_grid(const void *data)
{
	static const char *const planned[] = {
		[UPTIME_UNPLANNED] = "no", [UPTIME_PLANNED] = "yes", [UPTIME_UNKNOWN] = "unknown"
	};
	static const enum mark marks[] = { [UPTIME_UNPLANNED] = MARK_WARNING,
					   [UPTIME_PLANNED] = MARK_NONE,
					   [UPTIME_UNKNOWN] = MARK_UNKNOWN };
	const struct uptime_report *report = data;
	struct grid grid = GRID("interruptions", "Downtime", interruption_columns);
	uptime_add_bundle_column(&grid, report->availability);
	struct vec list = uptime_list_periods(report->availability, PERIOD_OUTAGE | PERIOD_UNKNOWN |
									    PERIOD_NOT_RECORDED |
									    PERIOD_REPEATS);
	VEC_FOREACH (const struct uptime_period, period, &list) {
		const struct availability_entity *entity = period->entity;
		grid_row(&grid, marks[period->how]);
		uptime_put_period(&grid, period);
		grid_put(&grid, entity == NULL ? "cluster" : availability_kind_word(entity->kind));
		grid_put(&grid, entity == NULL ? report->cluster : entity->name);
		grid_put(&grid, planned[period->how]);
		grid_put(&grid, period->open ? "no" : "yes");
		grid_put(&grid, period->cause);
		uptime_put_bundle(&grid, entity, grid.column_count);
	}
	vec_done(&list);
	return grid;
}

static struct grid uptime_incident_grid(const struct uptime_report *report)
{
	static const struct grid_column columns[] = {
		{ "from", "From", false },
		{ "to", "To", false },
		{ "text", "What happened", false },
	};
	struct grid grid = GRID("incidents", "Incidents", columns);
	char text[TEXT_SIZE];
	const struct incident *incident;
	for (size_t i = 0; (incident = uptime_next_incident(report, false, &i)) != NULL;) {
		grid_row(&grid, mark_of_severity(incident->shown));
		grid_put_time(&grid, incident->from_ms);
		grid_put_time(&grid, incident->to_ms);
		grid_put(&grid, incident_line(report->incidents, incident, text, sizeof(text)));
	}
	return grid;
}

static struct grid uptime_action_grid(const struct uptime_report *report)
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
		grid_put(&grid, action->outcome);
		grid_put(&grid, action->user);
	}
	return grid;
}

/* JSON. */

static void uptime_emit_interruptions(struct emitter *e, const struct availability_entity *entity)
{
	const struct availability_outage *outages = entity->outages.items;
	for (size_t i = json_list(e, "interruptions"); json_next(e, &i, entity->outages.count);) {
		emit_time(e, "from", outages[i].from_ms);
		emit_time(e, "to", outages[i].to_ms);
		emit_number(e, "ms", outages[i].to_ms - outages[i].from_ms);
		emit_truth(e, "planned", outages[i].planned);
		emit_truth(e, "over", !availability_is_ongoing(entity, &outages[i]));
		emit_truth(e, "at_most", outages[i].at_most);
		emit_number(e, "within_ms", outages[i].from_within_ms);
		emit_text(e, "cause", outages[i].cause);
	}
}

static void uptime_emit_unknown(struct emitter *e, const char *key, const struct vec *unknown)
{
	const struct availability_unknown *items = unknown->items;
	for (size_t i = json_list(e, key); json_next(e, &i, unknown->count);) {
		emit_time(e, "from", items[i].from_ms);
		emit_time(e, "to", items[i].to_ms);
		emit_number(e, "ms", items[i].to_ms - items[i].from_ms);
		emit_text(e, "cause", items[i].cause);
	}
}

static void uptime_emit_entity(struct emitter *e, const struct uptime_report *report,
			       const struct availability_entity *entity)
{
	const struct uptime_budget budget = uptime_find_budget(entity, report->target_ppm);
	emit_open(e, NULL, '{', false);
	emit_text(e, "kind", availability_kind_word(entity->kind));
	emit_text(e, "name", entity->name);
	if (entity->bundle != NULL)
		emit_text(e, "bundle", entity->bundle);
	emit_number(e, "available_ppm", uptime_available_ppm(entity));
	if (entity->requests > 0) {
		const struct uptime_range unreached = uptime_bound_unreached(entity);
		emit_number(e, "served_ppm", uptime_served_ppm(entity));
		emit_number(e, "requests", entity->requests);
		emit_number(e, "requests_failed", entity->failed);
		emit_number(e, "requests_unreached", uptime_estimate_unreached(entity));
		emit_number(e, "requests_unreached_min", unreached.least);
		emit_number(e, "requests_unreached_max", unreached.most);
	}
	emit_number(e, "recorded_ms", entity->known_ms);
	emit_number(e, "up_ms", entity->up_ms);
	emit_number(e, "unplanned_ms", availability_lost_ms(entity, false));
	emit_number(e, "planned_ms", availability_lost_ms(entity, true));
	emit_number(e, "failovers", (int64_t)entity->failovers);
	emit_number(e, "moves", (int64_t)entity->moves);
	uptime_emit_interruptions(e, entity);
	emit_number(e, "unknown_ms", availability_unknown_ms(report->availability, entity));
	uptime_emit_unknown(e, "unknown", &entity->unknown);
	if (report->target_ppm > 0) {
		emit_truth(e, "target_met", budget.met);
		emit_number(e, "budget_ms", budget.allowed_ms);
		emit_number(e, "budget_used_ms", budget.used_ms);
	}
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

static void uptime_emit_bucket(struct emitter *e, struct trend_counts counts)
{
	emit_open(e, NULL, '[', true);
	emit_number(e, NULL, (int64_t)(counts.seen_ms + 0.5));
	emit_number(e, NULL, (int64_t)(counts.requests + 0.5));
	emit_number(e, NULL, (int64_t)(counts.failed + 0.5));
	emit_number(e, NULL,
		    counts.timed > 0 ? (int64_t)(counts.response_ms / counts.timed + 0.5) : -1);
	emit_close(e);
}

static void uptime_emit_traffic(struct emitter *e, const char *key, const struct day_trends *trends)
{
	for (size_t i = json_list(e, key); json_next(e, &i, trends->count);) {
		const struct trend *trend = &trends->items[i].trend;
		emit_text(e, "service", trends->items[i].service);
		emit_time(e, "from", trend->from_ms);
		emit_number(e, "step_ms", trend->step_ms);
		emit_open(e, "steps", '[', true);
		for (int k = 0; k < trend->count; k++)
			uptime_emit_bucket(e, trend->buckets[k].counts);
		emit_close(e);
	}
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
	const struct availability_entity **entities =
		uptime_list_rows(report->availability, &count);
	const struct availability_unknown *span = report->availability->blind.items;
	emit_text(e, "cluster", report->cluster);
	emit_time(e, "from", report->from_ms);
	emit_time(e, "to", report->to_ms);
	emit_truth(e, "estimated", report->is_estimate);
	if (report->target_ppm > 0)
		emit_number(e, "target_ppm", report->target_ppm);
	for (size_t i = json_list(e, "not_recorded");
	     json_next(e, &i, report->availability->blind.count);) {
		emit_time(e, "from", span[i].from_ms);
		emit_time(e, "to", span[i].to_ms);
	}
	emit_open(e, "things", '[', false);
	for (size_t i = 0; i < count; i++)
		uptime_emit_entity(e, report, entities[i]);
	emit_close(e);
	grid_emit(e, "incidents", uptime_incident_grid(report));
	grid_emit(e, "actions", uptime_action_grid(report));
	uptime_emit_sessions(e, report);
	uptime_emit_traffic(e, "traffic", &report->trends);
	uptime_emit_traffic(e, "recent_traffic", &report->recent);
	uptime_emit_failures(e, report);
	uptime_emit_unknown(e, "not_answered", &report->availability->silent);
	emit_texts(e, "notes", report->notes, report->note_count);
	timeline_emit_zone(e, report->timeline);
	free(entities);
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
		.fill_doc = uptime_text_fill,
		.html = uptime_page_write,
	};
	if (!report_check_table(format, table, err))
		return false;
	if (table != NULL && !interruptions && strcmp(table, "availability") != 0)
		return error_set(err, "--table: expected availability or interruptions, not '%s'",
				 table);
	if (table != NULL)
		return report_write_table(content.table(report), format, out, err);
	return report_write(&content, format, out, err);
}
