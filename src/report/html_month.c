/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The last 30 days of a service on the page: a bar, its availability and its longest outage. */

#include "report/html_parts.h"

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/clock.h"
#include "model/day.h"
#include "report/html.h"
#include "report/html_links.h"

/* In units of the viewBox; the style sets the size on the page. */
#define PIECE  10
#define GAP    2 /* after each piece */
#define HEIGHT 12

#define LISTED_MOST 10

/* A day of the bar, in UTC. */
struct html_month_day {
	int64_t ms[DAY_STATE_COUNT];
	int64_t length_ms; /* less for today */
	const struct day_span *worst; /* interruption, or NULL */
};

/* Outages and planned interruptions also differ in height, not only in colour. */
static const struct {
	const char *class;
	const char *word;
	int height;
} shapes[] = {
	[DAY_DOWN] = { "down", "down", HEIGHT },
	[DAY_PLANNED] = { "planned", "planned downtime", 9 },
	[DAY_UNKNOWN] = { "gap", "no data", HEIGHT },
};
_Static_assert(ARRAY_SIZE(shapes) == DAY_STATE_COUNT, "each state has its shape");

static const struct day_thing *html_month_find(const struct day *month, const char *kind,
					       const char *name)
{
	for (size_t i = 0; month != NULL && kind != NULL && i < month->thing_count; i++) {
		const struct day_thing *thing = &month->things[i];
		if (strcmp(thing->kind, kind) == 0 && strcmp(thing->name, name) == 0)
			return thing;
	}
	return NULL;
}

static int64_t html_month_length(const struct day_span *span)
{
	return span->to_ms - span->from_ms;
}

/* An outage is worse than a planned interruption, and a long one worse than a short one. */
static bool html_month_is_worse(const struct day_span *span, const struct day_span *other)
{
	if (other == NULL || span->state != other->state)
		return other == NULL || span->state == DAY_DOWN;
	return html_month_length(span) > html_month_length(other);
}

/* Adds each span to the days that it overlaps. `first_ms` is the beginning of the first day. */
static void html_month_add(struct html_month_day days[static DAY_MONTH],
			   const struct day_spans *spans, int64_t first_ms)
{
	for (size_t i = 0; i < spans->count; i++) {
		const struct day_span *span = &spans->items[i];
		for (int d = 0; d < DAY_MONTH; d++) {
			const int64_t day_ms = first_ms + d * DAY_LENGTH_MS;
			const int64_t end_ms = day_ms + DAY_LENGTH_MS;
			const int64_t from_ms = MAX(span->from_ms, day_ms);
			const int64_t to_ms = MIN(span->to_ms, end_ms);
			if (to_ms < from_ms || span->from_ms >= end_ms)
				continue;
			days[d].ms[span->state] += to_ms - from_ms;
			if (span->state != DAY_UNKNOWN && html_month_is_worse(span, days[d].worst))
				days[d].worst = span;
		}
	}
}

/* A thing may be newer than the month: counts all but its last `known_ms` as unknown. */
static void html_month_add_before(struct html_month_day days[static DAY_MONTH], int64_t known_ms)
{
	for (int d = DAY_MONTH; d-- > 0;) {
		int64_t day_ms = days[d].length_ms - days[d].ms[DAY_UNKNOWN];
		day_ms = day_ms < 0 ? 0 : day_ms > known_ms ? known_ms : day_ms;
		days[d].ms[DAY_UNKNOWN] = days[d].length_ms - day_ms;
		known_ms -= day_ms;
	}
}

/* Returns the state of the day's worst interruption, DAY_UNKNOWN if most of the day is unknown, or DAY_STATE_COUNT for a good day. */
static enum day_state html_month_state(const struct html_month_day *day)
{
	if (day->worst != NULL)
		return day->worst->state;
	return day->ms[DAY_UNKNOWN] > day->length_ms / 2 ? DAY_UNKNOWN : DAY_STATE_COUNT;
}

/* "Tue 24 Nov" */
static const char *html_month_date(int64_t day_ms, char out[static 64])
{
	clock_local(day_ms, CLOCK_DATE_MINUTES, out, 64);
	*strrchr(out, ' ') = '\0';
	return out;
}

/* Writes the piece of a day, or one piece for several unknown days in a row. Returns the next day. */
static int html_month_put_day(FILE *out, const struct html_links *links,
			      const struct html_month_day days[static DAY_MONTH], int first,
			      int64_t day_ms)
{
	const struct html_month_day *day = &days[first];
	const enum day_state state = html_month_state(day);
	int end = first + 1;
	char date[64];
	if (state == DAY_STATE_COUNT)
		return end;
	while (state == DAY_UNKNOWN && end < DAY_MONTH &&
	       html_month_state(&days[end]) == DAY_UNKNOWN)
		end++;
	const bool leads = day->worst != NULL && html_incident(out, links, day->worst->from_ms);
	fprintf(out, "<rect class=\"%s\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\">",
		shapes[state].class, first * PIECE, HEIGHT - shapes[state].height,
		(end - first) * PIECE - GAP, shapes[state].height);
	fprintf(out, "<title>%s", html_month_date(day_ms, date));
	if (end > first + 1)
		fprintf(out, " to %s",
			html_month_date(day_ms + (end - first - 1) * DAY_LENGTH_MS, date));
	fprintf(out, ": %s", shapes[state].word);
	if (state != DAY_UNKNOWN)
		fprintf(out, " for %s", CLOCK_DURATION(day->ms[state]));
	fprintf(out, "</title></rect>%s", leads ? "</a>" : "");
	return end;
}

/* The time that a percentage covers: "30 days", "5 h". */
static const char *html_month_period(int64_t known_ms, char out[32])
{
	const int64_t days = (known_ms + DAY_LENGTH_MS / 2) / DAY_LENGTH_MS;
	if (days < 2)
		return clock_duration(known_ms, out, 32);
	snprintf(out, 32, "%" PRId64 " days", days);
	return out;
}

static int64_t html_month_longest(const struct day_thing *thing, enum day_state state)
{
	int64_t longest_ms = 0;
	for (size_t i = 0; i < thing->spans.count; i++) {
		const struct day_span *span = &thing->spans.items[i];
		if (span->state == state && html_month_length(span) > longest_ms)
			longest_ms = html_month_length(span);
	}
	return longest_ms;
}

static void html_month_put_numbers(FILE *out, const struct day_thing *thing)
{
	const int64_t ppm = thing->available_ppm;
	const int64_t down_ms = html_month_longest(thing, DAY_DOWN);
	const int64_t planned_ms = html_month_longest(thing, DAY_PLANNED);
	char text[32];
	if (ppm < 0)
		return;
	if (ppm == 1000000)
		fputs("<p>100", out);
	else
		fprintf(out, "<p>%" PRId64 ".%03" PRId64, ppm / 10000, ppm % 10000 / 10);
	fprintf(out, "%% over %s", html_month_period(thing->known_ms, text));
	if (down_ms > 0)
		fprintf(out, ", longest outage %s", CLOCK_DURATION(down_ms));
	else if (planned_ms > 0)
		fprintf(out, ", planned downtime %s", CLOCK_DURATION(planned_ms));
	fputs("</p>", out);
}

void html_month(FILE *out, const struct day *month, const struct html_links *links,
		const char *kind, const char *name)
{
	const struct day_thing *thing = html_month_find(month, kind, name);
	struct html_month_day days[DAY_MONTH] = { 0 };
	if (thing == NULL)
		return;
	const int64_t last_ms = month->to_ms / DAY_LENGTH_MS * DAY_LENGTH_MS;
	const int64_t first_ms = last_ms - (DAY_MONTH - 1) * DAY_LENGTH_MS;
	for (int d = 0; d < DAY_MONTH; d++)
		days[d].length_ms = d + 1 < DAY_MONTH ? DAY_LENGTH_MS : month->to_ms - last_ms;
	html_month_add(days, &month->not_recorded, first_ms);
	html_month_add(days, &thing->spans, first_ms);
	html_month_add_before(days, thing->known_ms);
	/* One dashed line draws all good days. */
	fprintf(out,
		"<svg class=\"month\" viewBox=\"0 0 %d %d\" preserveAspectRatio=\"none\" "
		"role=\"img\" aria-label=\"the last 30 days\"><path d=\"M0 8h%d\"></path>",
		DAY_MONTH * PIECE, HEIGHT, DAY_MONTH * PIECE);
	for (int d = 0; d < DAY_MONTH;)
		d = html_month_put_day(out, links, days, d, first_ms + d * DAY_LENGTH_MS);
	fputs("</svg>", out);
	html_month_put_numbers(out, thing);
}

int64_t html_month_ppm(const struct day *month, const char *kind, const char *name)
{
	const struct day_thing *thing = html_month_find(month, kind, name);
	return thing == NULL ? -1 : thing->available_ppm;
}

void html_month_legend(FILE *out, const struct day *month)
{
	if (month != NULL)
		fputs("<p class=\"legend dim\">One bar per day, ending today. Tall red: outage. "
		      "Medium blue: planned downtime. Empty: no data.</p>\n",
		      out);
}

void html_month_list(FILE *out, const struct day *month, const struct html_links *links,
		     const char *kind, const char *name)
{
	const struct day_thing *thing = html_month_find(month, kind, name);
	size_t count = 0;
	for (size_t i = thing == NULL ? 0 : thing->spans.count; i-- > 0 && count < LISTED_MOST;) {
		const struct day_span *span = &thing->spans.items[i];
		if (span->state == DAY_UNKNOWN)
			continue;
		fputs(count++ == 0 ? "<h4>Interruptions</h4><ul><li>" : "<li>", out);
		const bool leads = html_incident(out, links, span->from_ms);
		fprintf(out, "%s%s for ", CLOCK_LOCAL(span->from_ms, CLOCK_DATE_MINUTES),
			leads ? "</a>" : "");
		fputs(CLOCK_DURATION(html_month_length(span)), out);
		html_between(out, span->state == DAY_PLANNED ? ", planned: " : ": ", span->cause,
			     "</li>");
	}
	fputs(count > 0 ? "</ul>" : "", out);
}
