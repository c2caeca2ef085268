/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The page's charts of the sessions of HAProxy's backends. */

#include "report/html_parts.h"

#include <inttypes.h>
#include <sys/param.h>

#include "diagnosis/changes/history.h"
#include "model/day.h"
#include "report/html.h"

#define CHARTS_MOST 24

/* In units of the viewBox; the style sets the size on the page. */
#define WIDTH  (SERIES_LENGTH - 1)
#define HEIGHT 20

/* Adds a point to the line that is `open`, or begins one. A gap ends the line, so that it does not look like 0. */
static void html_charts_put_point(FILE *out, bool *open, bool is_gap, int64_t x, double y)
{
	if (*open == is_gap)
		fputs(is_gap ? "\"/>" : "<polyline points=\"", out);
	*open = !is_gap;
	if (!is_gap)
		fprintf(out, "%" PRId64 ",%.1f ", x, HEIGHT - y);
}

static void html_charts_begin(FILE *out, int width)
{
	fprintf(out,
		"</figcaption><svg viewBox=\"0 -1 %d %d\" preserveAspectRatio=\"none\" "
		"aria-hidden=\"true\">",
		width, HEIGHT + 2);
}

static void html_charts_end(FILE *out, bool open)
{
	fprintf(out, "%s</svg></figure>\n", open ? "\"/>" : "");
}

#define FEW 9 /* sessions; so few come and go: a chart of 1, 0 and 2 would look like trouble */

/* Whether the chart is not worth showing: there are always few sessions, or their number varies by at most a tenth. */
static bool html_charts_is_flat(const struct series *series)
{
	int32_t most = series_most(series);
	return most <= FEW || most - series_least(series) <= most / 10;
}

static void html_charts_put_chart(FILE *out, const struct cluster_proxy *proxy,
				  const struct series *series)
{
	int32_t most = series_most(series);
	int32_t now = series_at(series, series->count - 1u);
	bool open = false;
	html_between(out, "<figure><figcaption>", proxy->row->proxy, "");
	if (now != SERIES_GAP)
		fprintf(out, ": %d", now);
	fprintf(out, " (peak %d)", most);
	html_charts_begin(out, WIDTH);
	for (int i = 0; i < series->count; i++) {
		int32_t value = series_at(series, (size_t)i);
		html_charts_put_point(out, &open, value == SERIES_GAP,
				      SERIES_LENGTH - series->count + i,
				      (double)value * HEIGHT / most);
	}
	html_charts_end(out, open);
}

/* The last 24 hours, from the recording: a unit a minute. */

#define DAY_WIDTH 1440

/* Returns the highest count; 0 if the counts vary by at most a tenth, which needs no chart. */
static int64_t html_charts_find_most(const struct day_sessions *sessions)
{
	int64_t most = 0;
	int64_t least = INT64_MAX;
	for (size_t i = 0; i < DAY_POINTS; i++) {
		int64_t count = sessions->counts[i];
		most = MAX(count, most);
		least = count >= 0 && count < least ? count : least;
	}
	return most - least > most / 10 ? most : 0;
}

/* Writes a line for each run of known pieces of the day, with a point in the middle of each piece. */
static void html_charts_put_day_lines(FILE *out, const struct day *day,
				      const struct day_sessions *sessions, int64_t most)
{
	const int64_t begin_ms = day->to_ms - CLOCK_DAY_MS;
	bool open = false;
	html_charts_begin(out, DAY_WIDTH);
	for (int i = 0; i < DAY_POINTS; i++) {
		int64_t count = sessions->counts[i];
		int64_t at_ms =
			day->from_ms + (day->to_ms - day->from_ms) * (2 * i + 1) / (2 * DAY_POINTS);
		html_charts_put_point(out, &open, count < 0,
				      (at_ms - begin_ms) * DAY_WIDTH / CLOCK_DAY_MS,
				      (double)count * HEIGHT / (double)most);
	}
	html_charts_end(out, open);
}

/* Returns whether there was a chart to write. */
static bool html_charts_put_day(FILE *out, const struct day *day)
{
	size_t count = 0;
	for (size_t i = 0; day != NULL && i < day->session_count && count < CHARTS_MOST; i++) {
		const struct day_sessions *sessions = &day->sessions[i];
		const int64_t piece_ms = (day->to_ms - day->from_ms) / DAY_POINTS;
		int64_t most = html_charts_find_most(sessions);
		if (most == 0 || piece_ms <= 0)
			continue;
		if (count++ == 0) {
			html_begin_fold(out, "part", "sessions", false);
			fputs("<h2>Sessions in the last 24 hours</h2></summary>\n", out);
		}
		html_between(out, "<figure><figcaption>", sessions->service, " ");
		fprintf(out, "<span class=\"dim\">up to %" PRId64 "/min</span>",
			(most * 60000 + piece_ms - 1) / piece_ms);
		html_charts_put_day_lines(out, day, sessions, most);
	}
	if (count > 0)
		fputs("</details>\n", out);
	return count > 0;
}

void html_charts(FILE *out, const struct world_cluster *wc)
{
	size_t count = 0;
	if (html_charts_put_day(out, wc->day))
		return;
	for (size_t i = 0;
	     wc->cluster != NULL && wc->history != NULL && i < wc->cluster->proxy_count; i++) {
		const struct cluster_proxy *proxy = &wc->cluster->proxies[i];
		const struct history_row *row = proxy->row->type == HAP_BACKEND
							? history_proxy(wc->history, wc->cluster, i)
							: NULL;
		if (row == NULL || row->sessions == NULL || row->sessions->count < 2 ||
		    html_charts_is_flat(row->sessions) || count == CHARTS_MOST)
			continue;
		if (count++ == 0) {
			html_begin_fold(out, "part", "sessions", false);
			fputs("<h2>Recent sessions</h2></summary>\n", out);
		}
		html_charts_put_chart(out, proxy, row->sessions);
	}
	if (count > 0)
		fputs("</details>\n", out);
}
