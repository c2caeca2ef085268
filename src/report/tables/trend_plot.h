/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A trend with its figures and its time axis, for a service's page and an incident's summary: the
 * words of every format, and the lines of those that are text. Pure. */

#pragma once

#include <stdbool.h>

#include "model/trend.h"
#include "model/world.h"

struct arena;

/* The last `span_ms` of a service: TREND_SPAN_MS from its counters, or CLOCK_DAY_MS from its recording.
 * False if none of its requests are known. */
bool trend_plot_find(struct trend *trend, const struct world_cluster *wc, const char *service,
		     int64_t now_ms, int64_t span_ms, int count);

/* "requests" */
const char *trend_plot_title(enum trend_measure measure);

/* "peak 240/s"; "" if nothing is known. */
const char *trend_plot_peak(const struct trend *trend, enum trend_measure measure,
			    struct arena *arena);

/* The times at the start, the middle and the end of the axis. */
#define TREND_PLOT_TICKS 3
const char *trend_plot_tick(const struct trend *trend, int tick, struct arena *arena);

/* The value at the top of a plot. */
double trend_plot_scale(const struct trend *trend, enum trend_measure measure);

/* One cell of a plot. `most` gives a full one, and a negative value is unknown. */
const char *trend_plot_bar(double value, double most, bool ascii);

struct trend_plot_line {
	const char *label;
	const char *cells; /* a column for each bucket */
	const char *note;
};

/* A line for each measure that is known, the axis with its marks, and its times. Returns their number. */
#define TREND_PLOT_LINES (TREND_MEASURE_COUNT + 2)
int trend_plot_lines(const struct trend *trend, bool ascii, struct arena *arena,
		     struct trend_plot_line lines[static TREND_PLOT_LINES]);
