/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Charts (SVG) of the services' requests, errors and latency. */

#include "report/html_parts.h"

#include "base/attr.h"
#include "model/day.h"
#include "report/html.h"
#include "report/tables/tile.h"
#include "report/tables/trend_plot.h"

/* Further services are folded, and beyond the limit only their details have charts. */
#define ROWS_FIRST 16
#define ROWS_MOST  100

/* In units of the viewBox; the style sets the size on the page. A bucket is two units wide. */
#define HEIGHT 40

static void html_trends_put_marks(FILE *out, const struct trend *trend)
{
	static const char *const classes[] = {
		[TREND_ACTION] = "action",
		[TREND_PLANNED] = "planned",
		[TREND_DOWN] = "down",
	};
	for (int first = 0, end; first < trend->count; first = end) {
		const enum trend_mark mark = trend->buckets[first].mark;
		for (end = first + 1; end < trend->count && trend->buckets[end].mark == mark;)
			end++;
		if (mark != TREND_UNMARKED)
			fprintf(out, "<path class=\"%s\" d=\"M%d -2h%dV%dH%dz\"></path>",
				classes[mark], 2 * first, 2 * (end - first), HEIGHT + 2, 2 * first);
	}
}

/* An unknown time ends the line, so that it does not look like 0. */
static void html_trends_put_lines(FILE *out, const struct trend *trend, enum trend_measure measure)
{
	const double most = trend_plot_scale(trend, measure);
	bool is_open = false;
	for (int i = 0; i <= trend->count; i++) {
		const double value =
			i < trend->count ? trend_value(trend->buckets[i].counts, measure) : -1;
		if (value < 0) {
			fputs(is_open ? "\"/>" : "", out);
			is_open = false;
			continue;
		}
		const int y = value == 0 ? HEIGHT : (int)(HEIGHT - HEIGHT * value / most);
		if (!is_open)
			fprintf(out, "<polyline points=\"%d,%d", 2 * i, y);
		fprintf(out, " %d,%d", 2 * i + 1, y);
		is_open = true;
	}
}

/* Writes the charts of a row, and ends it. */
static void html_trends_put_row(FILE *out, const struct trend *trend, struct arena *arena)
{
	for (enum trend_measure measure = 0; measure < TREND_MEASURE_COUNT; measure++) {
		char now[32];
		fprintf(out,
			"<figure><svg viewBox=\"0 -2 %d %d\" preserveAspectRatio=\"none\" "
			"role=\"img\" aria-label=\"%s\">",
			2 * trend->count, HEIGHT + 4, trend_plot_title(measure));
		html_trends_put_marks(out, trend);
		html_trends_put_lines(out, trend, measure);
		fprintf(out, "</svg><figcaption><b>%s</b> <small>%s</small></figcaption></figure>",
			trend_format(trend_value(trend->current, measure), measure, now),
			trend_plot_peak(trend, measure, arena));
	}
	fputs("</li>\n", out);
}

/* Begins a list of rows with the titles and times of its columns. */
static void html_trends_begin(FILE *out, const struct trend *axis, struct arena *arena)
{
	fputs("<ul class=\"trends\"><li class=\"axes\"><span></span>", out);
	for (enum trend_measure measure = 0; measure < TREND_MEASURE_COUNT; measure++) {
		fprintf(out, "<div><b>%s</b><p>", trend_plot_title(measure));
		for (int tick = 0; tick < TREND_PLOT_TICKS; tick++)
			fprintf(out, "<time>%s</time> ", trend_plot_tick(axis, tick, arena));
		fputs("</p></div>", out);
	}
	fputs("</li>\n", out);
}

static void html_trends_put_legend(FILE *out)
{
	fputs("<p class=\"legend dim\">Red: outage. Gray: planned downtime. Dashed: operator "
	      "action. "
	      "No line: no data.</p>\n",
	      out);
}

void html_trends_of(FILE *out, const struct day_trends *trends, struct arena *arena)
{
	if (trends->count == 0)
		return;
	html_trends_begin(out, &trends->items[0].trend, arena);
	for (size_t i = 0; i < trends->count; i++) {
		html_between(out, "<li><span>", trends->items[i].service, "</span>");
		html_trends_put_row(out, &trends->items[i].trend, arena);
	}
	fputs("</ul>\n", out);
	html_trends_put_legend(out);
}

void html_trends_of_service(FILE *out, const struct world_cluster *wc, const char *service,
			    int64_t now_ms, struct arena *arena)
{
	static const int64_t spans_ms[] = { TREND_SPAN_MS, CLOCK_DAY_MS };
	static const char *const titles[] = { "Last 30 minutes", "Last 24 hours" };
	for (size_t i = 0; i < ARRAY_SIZE(spans_ms); i++) {
		struct trend trend;
		if (!trend_plot_find(&trend, wc, service, now_ms, spans_ms[i], TREND_BUCKETS))
			continue;
		html_trends_begin(out, &trend, arena);
		fprintf(out, "<li><span>%s</span>", titles[i]);
		html_trends_put_row(out, &trend, arena);
		fputs("</ul>\n", out);
	}
}

void html_trends(FILE *out, const struct world_cluster *wc, const struct html_links *links,
		 int64_t now_ms, struct arena *arena)
{
	const struct tile_set services = tile_services(wc, now_ms, arena);
	size_t count = 0;
	for (size_t i = 0; i < services.count && count < ROWS_MOST; i++) {
		const struct tile *service = &services.items[i];
		struct trend trend;
		if (!trend_plot_find(&trend, wc, service->name, now_ms, TREND_SPAN_MS,
				     TREND_BUCKETS))
			continue;
		if (count == 0)
			fputs("<section class=\"traffic\"><h2>Traffic in the last 30 "
			      "minutes</h2>\n",
			      out);
		if (count == ROWS_FIRST) {
			fputs("</ul>", out);
			html_begin_fold(out, "earlier", "more traffic", false);
			fputs("More services</summary>\n", out);
		}
		if (count == 0 || count == ROWS_FIRST)
			html_trends_begin(out, &trend, arena);
		fputs("<li><span>", out);
		html_linked_names(out, links, HTML_SERVICE, service->name);
		fputs("</span>", out);
		html_trends_put_row(out, &trend, arena);
		count++;
	}
	if (count == 0)
		return;
	fputs(count > ROWS_FIRST ? "</ul></details>\n" : "</ul>\n", out);
	html_trends_put_legend(out);
	fputs("</section>\n", out);
}
