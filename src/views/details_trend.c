/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Plots a service's requests, errors and latency on its page and in an incident's summary. */

#include "base/arena.h"
#include "report/tables/trend_plot.h"
#include "views/details_page.h"

/* A narrower page has half as many buckets, beside their label and figures. */
#define WIDE_LEAST 102

void details_trend(struct details *d, const char *title, const char *service, int64_t span_ms)
{
	const int count = d->page->width >= WIDE_LEAST ? TREND_BUCKETS : TREND_BUCKETS / 2;
	struct trend_plot_line lines[TREND_PLOT_LINES];
	struct trend trend;
	if (!trend_plot_find(&trend, d->wc, service, d->now_ms, span_ms, count))
		return;
	details_section(d, title, span_ms > TREND_SPAN_MS ? "last 24 hours" : "last 30 minutes");
	const int line_count = trend_plot_lines(&trend, d->ascii, d->arena, lines);
	for (int i = 0; i < line_count; i++)
		details_rowf(d, lines[i].label, lines[i].label[0] == '\0' ? ROLE_DIM : ROLE_TEXT,
			     "%s  %s", lines[i].cells, lines[i].note);
}
