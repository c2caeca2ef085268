/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Plots a trend as lines of text, and words its figures and its time axis. */

#include "report/tables/trend_plot.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "model/day.h"
#include "model/severity.h"
#include "report/tables/service_trend.h"

bool trend_plot_find(struct trend *trend, const struct world_cluster *wc, const char *service,
		     int64_t now_ms, int64_t span_ms, int count)
{
	*trend = trend_make(now_ms, span_ms, count);
	service_trend_count(trend, wc, service, now_ms);
	if (span_ms > TREND_SPAN_MS) {
		const struct trend *recorded =
			wc->day == NULL ? NULL : day_find_trend(&wc->day->trends, service);
		if (recorded == NULL)
			return false;
		/* The recording has the last half hour, too. */
		for (int i = 0; i < count; i++)
			trend->buckets[i].counts = (struct trend_counts){ 0 };
		trend->current = (struct trend_counts){ 0 };
		trend_merge(trend, recorded);
	}
	if (trend_peak(trend, TREND_REQUESTS) < 0)
		return false;
	service_trend_mark_outages(trend, wc, service, now_ms);
	service_trend_mark_actions(trend, wc);
	return true;
}

const char *trend_plot_title(enum trend_measure measure)
{
	static const char *const titles[TREND_MEASURE_COUNT] = {
		[TREND_REQUESTS] = "requests",
		[TREND_ERRORS] = "errors",
		[TREND_LATENCY] = "latency",
	};
	return titles[measure];
}

const char *trend_plot_peak(const struct trend *trend, enum trend_measure measure,
			    struct arena *arena)
{
	char text[32];
	/* A bucket is a mean, which the last seconds can exceed. */
	const double highest = trend_peak(trend, measure);
	const double now = trend_value(trend->current, measure);
	const double peak = MAX(highest, now);
	return peak < 0 ? "" : arena_printf(arena, "peak %s", trend_format(peak, measure, text));
}

const char *trend_plot_tick(const struct trend *trend, int tick, struct arena *arena)
{
	const int64_t span_ms = trend->step_ms * trend->count;
	const int64_t at_ms = trend->from_ms + span_ms * tick / (TREND_PLOT_TICKS - 1);
	const bool has_day = span_ms > CLOCK_DAY_MS / 2 && tick != 1;
	return arena_strdup(arena, CLOCK_LOCAL(at_ms, has_day ? CLOCK_DAY_MINUTES : CLOCK_MINUTES));
}

double trend_plot_scale(const struct trend *trend, enum trend_measure measure)
{
	/* A stray error, or 1ms more, must not look like an outage. */
	static const double least[TREND_MEASURE_COUNT] = {
		[TREND_REQUESTS] = 1, [TREND_ERRORS] = 10, [TREND_LATENCY] = 50
	};
	const double peak = trend_peak(trend, measure);
	return MAX(peak, least[measure]);
}

const char *trend_plot_bar(double value, double most, bool ascii)
{
	static const char *const bars[2][9] = {
		{ "·", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█" },
		{ ".", "_", ",", "-", ":", "=", "+", "*", "#" },
	};
	/* A little is never drawn as none. */
	return bars[ascii][value < 0 ? 0 : value == 0 ? 1 : 2 + (int)(6 * value / most + 0.5)];
}

static struct trend_plot_line trend_plot_measure(const struct trend *trend,
						 enum trend_measure measure, bool ascii,
						 struct arena *arena)
{
	const double most = trend_plot_scale(trend, measure);
	struct bytes cells = { 0 };
	char now[32];
	for (int i = 0; i < trend->count; i++)
		bytes_append_string(&cells,
				    trend_plot_bar(trend_value(trend->buckets[i].counts, measure),
						   most, ascii));
	trend_format(trend_value(trend->current, measure), measure, now);
	return (struct trend_plot_line){ trend_plot_title(measure), arena_take(arena, &cells),
					 arena_printf(arena, "%s%s%s", now, now[0] ? ", " : "",
						      trend_plot_peak(trend, measure, arena)) };
}

static struct trend_plot_line trend_plot_axis(const struct trend *trend, bool ascii,
					      struct arena *arena)
{
	static const struct {
		enum mark mark;
		const char *word;
	} marks[] = {
		[TREND_ACTION] = { MARK_BUSY, "action" },
		[TREND_PLANNED] = { MARK_OFF, "planned" },
		[TREND_DOWN] = { MARK_CRITICAL, "down" },
	};
	bool is_named[TREND_DOWN + 1] = { [TREND_UNMARKED] = true };
	struct bytes cells = { 0 };
	struct bytes legend = { 0 };
	for (int i = 0; i < trend->count; i++) {
		const enum trend_mark mark = trend->buckets[i].mark;
		const char *glyph = mark_glyph(marks[mark].mark, ascii);
		bytes_append_string(&cells, mark != TREND_UNMARKED ? glyph : ascii ? "-" : "─");
		if (!is_named[mark])
			bytes_join(&legend, " ", "%s %s", glyph, marks[mark].word);
		is_named[mark] = true;
	}
	return (struct trend_plot_line){ "", arena_take(arena, &cells),
					 arena_take(arena, &legend) };
}

static struct trend_plot_line trend_plot_times(const struct trend *trend, struct arena *arena)
{
	const char *middle = trend_plot_tick(trend, 1, arena);
	const int left = (trend->count - (int)strlen(middle) + 1) / 2;
	return (struct trend_plot_line){
		"",
		arena_printf(arena, "%-*s%s%*s", left, trend_plot_tick(trend, 0, arena), middle,
			     trend->count - left - (int)strlen(middle),
			     trend_plot_tick(trend, 2, arena)),
		arena_printf(arena, "%s steps", CLOCK_DURATION(trend->step_ms))
	};
}

int trend_plot_lines(const struct trend *trend, bool ascii, struct arena *arena,
		     struct trend_plot_line lines[static TREND_PLOT_LINES])
{
	int count = 0;
	for (enum trend_measure measure = 0; measure < TREND_MEASURE_COUNT; measure++) {
		if (trend_peak(trend, measure) >= 0)
			lines[count++] = trend_plot_measure(trend, measure, ascii, arena);
	}
	lines[count++] = trend_plot_axis(trend, ascii, arena);
	lines[count++] = trend_plot_times(trend, arena);
	return count;
}
