/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Draws the trends in the rows of the overview's and the wall's grid, with their time axis. */

#include "views/matrix_trends.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/changes/runs.h"
#include "report/tables/service_trend.h"
#include "ui/graph.h"

/* A full cell would merge with the row above it. */
#define LEVEL_MOST 7

/* The top of a scale is at least this multiple of the mean, so steady values stay low, and a change
 * has room in both directions. */
#define HEADROOM 2.0

#define LATENCY_TOP_LEAST 20 /* ms; below it, changes are noise */
#define ERRORS_LOUD       5 /* percent */
#define ERRORS_GRAVE      50 /* percent; critical whatever is usual (doc/alarms.md) */
#define AXIS_MIDDLE_LEAST 20 /* columns */

static const char *const headings[] = {
	[TREND_REQUESTS] = "REQUESTS", [TREND_ERRORS] = "ERRORS", [TREND_LATENCY] = "LATENCY"
};

/* A row's trend is kept until the matrix is rebuilt, because a large outage has many costs. */
static const struct trend *matrix_trends_get(const struct matrix *matrix, struct matrix_row *row,
					     const struct world_cluster *wc, int64_t now_ms,
					     int count)
{
	const struct trend empty = trend_make(now_ms, TREND_SPAN_MS, count);
	if (row->trend == NULL)
		row->trend = arena_alloc(matrix->arena, sizeof(*row->trend));
	else if (row->trend->from_ms == empty.from_ms && row->trend->count == count)
		return row->trend;
	const char *service = text_or(row->service, row->key);
	const char *counted = text_or(row->backend, service);
	*row->trend = empty;
	service_trend_fill(row->trend, wc, counted, now_ms);
	if (strcmp(counted, service) != 0)
		service_trend_mark_outages(row->trend, wc, service, now_ms);
	/* A past moment has its outages only once the day's report is ready. */
	if (row->health == HEALTH_DOWN && row->trend->buckets[count - 1].mark == TREND_UNMARKED)
		trend_mark(row->trend, now_ms, now_ms, TREND_DOWN);
	return row->trend;
}

static void matrix_trends_draw_marks(const struct trend *trend, struct surface *surface,
				     struct rect line)
{
	for (int i = 0; i < trend->count; i++) {
		const enum trend_mark mark = trend->buckets[i].mark;
		if (mark == TREND_DOWN)
			surface_text(surface, line, line.x + i, line.y, 1, ROLE_CRITICAL_TEXT, "×");
		else if (mark != TREND_UNMARKED)
			surface_text(surface, line, line.x + i, line.y, 1, ROLE_INFO,
				     mark_glyph(MARK_INFO, surface->ascii));
	}
}

/* A label is whole, or gives way to a mark. */
static void matrix_trends_draw_label(const struct trend *actions, int x, const char *label,
				     struct surface *surface, struct rect line)
{
	for (int i = x; i < x + text_width(label); i++) {
		if (actions->buckets[i].mark != TREND_UNMARKED)
			return;
	}
	surface_text(surface, line, line.x + x, line.y, -1, ROLE_DIM, label);
}

static void matrix_trends_draw_axis(const struct trend *actions, struct surface *surface,
				    struct rect line)
{
	surface_hline(surface, line, line.x, line.y, line.width, ROLE_BORDER);
	matrix_trends_draw_label(actions, 0, "-30m", surface, line);
	if (line.width >= AXIS_MIDDLE_LEAST)
		matrix_trends_draw_label(actions, line.width / 2 - 2, "-15m", surface, line);
	matrix_trends_draw_marks(actions, surface, line);
}

void matrix_trends_draw_header(const struct matrix *matrix, const struct matrix_layout *layout,
			       const struct world_cluster *wc, int64_t now_ms,
			       struct surface *surface)
{
	const struct rect clip = layout->rect;
	const bool has_axis = layout->header_height > 1;
	const char *end = wc->world != NULL && wc->world->past != NULL ? "then" : "now";
	struct trend actions = trend_make(now_ms, TREND_SPAN_MS, layout->trends[0].graph_width);
	service_trend_mark_actions(&actions, wc);
	assert(layout->trend_count <= ARRAY_SIZE(headings));
	for (size_t i = 0; i < layout->trend_count; i++) {
		const struct matrix_trend_column *column = &layout->trends[i];
		const char *heading = matrix->past == MATRIX_PAST_RUNS ? "RAN ON" : headings[i];
		const int x = matrix_layout_trend_x(layout, i);
		surface_printf(surface, clip, x, clip.y, ROLE_HEADING, "%s%s", heading,
			       has_axis || column->graph_width == 0 ? "" : " 30m");
		if (!has_axis)
			continue;
		if (column->graph_width > 0)
			matrix_trends_draw_axis(
				&actions, surface,
				rect_cut((struct rect){ x, clip.y + 1, column->graph_width, 1 },
					 clip));
		surface_fit_right(surface, clip, x + column->graph_width, clip.y + 1,
				  column->value_width, ROLE_DIM, end);
	}
}

/* The value of the highest level. */
static double matrix_trends_find_top(const struct trend *trend, enum trend_measure measure)
{
	double sum = 0;
	int known = 0;
	for (int i = 0; i < trend->count; i++) {
		const double value = trend_value(trend->buckets[i].counts, measure);
		sum += MAX(value, 0);
		known += value >= 0;
	}
	const double peak = trend_peak(trend, measure);
	const double top = MAX(peak, HEADROOM * sum / MAX(known, 1));
	return measure == TREND_LATENCY ? MAX(top, LATENCY_TOP_LEAST) : top;
}

/* All rows share one scale of errors, so that a stray one never looks like an outage. */
static int matrix_trends_error_level(double percent)
{
	static const double floors[LEVEL_MOST] = { 0, 1, ERRORS_LOUD, 10, 25, 50, 90 };
	int level = 0;
	while (percent > 0 && level < LEVEL_MOST && percent >= floors[level])
		level++;
	return level;
}

static enum role matrix_trends_role(double value, enum trend_measure measure, enum role usual)
{
	if (measure != TREND_ERRORS || value < ERRORS_LOUD)
		return usual;
	return value < ERRORS_GRAVE ? ROLE_WARNING : ROLE_CRITICAL_TEXT;
}

static void matrix_trends_draw_graph(const struct trend *trend, enum trend_measure measure,
				     struct surface *surface, struct rect line)
{
	const double top = matrix_trends_find_top(trend, measure);
	for (int i = 0; i < line.width; i++) {
		const double value = trend_value(trend->buckets[i].counts, measure);
		if (value < 0)
			continue;
		const int level = measure == TREND_ERRORS || value == 0
					  ? matrix_trends_error_level(value)
					  : MAX((int)(LEVEL_MOST * value / top + 0.5), 1);
		const enum role usual = measure == TREND_REQUESTS ? ROLE_BAR : ROLE_DIM;
		graph_draw_level(surface, line, line.x + i, level,
				 matrix_trends_role(value, measure, usual));
	}
}

/* Negative if it is unknown. */
static double matrix_trends_find_value(const struct matrix_row *row, enum trend_measure measure)
{
	const double value = row->is_stale ? -1 : trend_value(row->trend->current, measure);
	const bool is_down = row->health == HEALTH_DOWN;
	/* The last seconds can be from before an outage, and the first poll has none. HAProxy's own
	 * rate is of one second. */
	if (measure == TREND_REQUESTS)
		return value < 0 || is_down ? (double)row->rate : value;
	/* Requests that never reach HAProxy are not counted as errors. */
	return is_down && (measure == TREND_LATENCY || value < ERRORS_LOUD) ? -1 : value;
}

/* `line` is the whole column. */
static void matrix_trends_draw_value(const struct matrix_row *row, enum trend_measure measure,
				     struct surface *surface, struct rect line)
{
	char text[32];
	const double value = matrix_trends_find_value(row, measure);
	trend_format(value, measure, text);
	surface_text(surface, line, line.x + line.width - text_width(text), line.y, -1,
		     matrix_trends_role(value, measure, value > 0 ? ROLE_TEXT : ROLE_DIM), text);
}

/* Draws the columns from `from` to before `to`. A name is whole, or omitted. */
static void matrix_trends_draw_run(const struct run *run, int from, int to, struct surface *surface,
				   struct rect line)
{
	char copies[32];
	if (run == NULL || run->state == RUN_UNKNOWN)
		return;
	for (int x = from; x < to; x++)
		surface_text(surface, line, line.x + x, line.y, 1,
			     run->state == RUN_STOPPED ? ROLE_BAR_EMPTY : ROLE_BAR,
			     run->state == RUN_STOPPED ? "░" : (x == from && x > 0 ? "├" : "─"));
	snprintf(copies, sizeof(copies), "%u nodes", run->copies);
	const char *label = text_or(run->node, copies);
	const int spare = to - from - text_width(label) - 4;
	if (run->state == RUN_STARTED && spare >= 0)
		surface_printf(surface, line, line.x + from + 1 + spare / 2, line.y, ROLE_TEXT,
			       " %s ", label);
}

/* Each column has the run at its end. */
static void matrix_trends_draw_runs(const struct run_log *log, const struct trend *trend,
				    struct surface *surface, struct rect line)
{
	const struct run *shown = NULL;
	int from = 0;
	for (int x = 0; x < line.width; x++) {
		const struct run *run = runs_find(log, trend->from_ms + (x + 1) * trend->step_ms);
		if (run == shown)
			continue;
		matrix_trends_draw_run(shown, from, x, surface, line);
		shown = run;
		from = x;
	}
	matrix_trends_draw_run(shown, from, line.width, surface, line);
}

bool matrix_trends_draw_row(const struct matrix *matrix, const struct matrix_layout *layout,
			    size_t n, const struct world_cluster *wc, int64_t now_ms,
			    struct surface *surface)
{
	struct matrix_row *row = &matrix->rows[layout->rows[layout->top + n]];
	const struct run_log *log = keyed_find(&wc->history->runs, row->key);
	const bool has_traffic = row->backend != NULL || row->kind == MATRIX_SERVICE;
	if (matrix->past == MATRIX_PAST_RUNS ? log == NULL : !has_traffic)
		return false;
	const struct trend *trend =
		matrix_trends_get(matrix, row, wc, now_ms, layout->trends[0].graph_width);
	for (enum trend_measure i = 0; i < layout->trend_count; i++) {
		const struct matrix_trend_column *column = &layout->trends[i];
		struct rect line = { matrix_layout_trend_x(layout, i),
				     matrix_layout_row_y(layout, n), column->graph_width, 1 };
		if (matrix->past == MATRIX_PAST_RUNS)
			matrix_trends_draw_runs(log, trend, surface, line);
		else
			matrix_trends_draw_graph(trend, i, surface, line);
		if (i == 0)
			matrix_trends_draw_marks(trend, surface, line);
		line.width += column->value_width;
		/* A single trend's value gives its place to the row's state. */
		if (layout->trend_count > 1 || row->state == NULL || row->cell_count == 0)
			matrix_trends_draw_value(row, i, surface, line);
	}
	return true;
}
