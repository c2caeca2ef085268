/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The recorded part of the last 30 days of a service on the page: a bar, its availability and its longest outage. */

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

#define PIECES_MOST DAY_MONTH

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

/* Makes an empty bar with the shortest pieces of which it has room for all. */
static struct day_bar html_month_make_bar(const struct day *month)
{
	static const int minutes[] = { 1, 2, 5, 10, 15, 30, 60, 120, 180, 240, 360, 720, 1440 };
	const int64_t oldest_ms = (month->to_ms / CLOCK_DAY_MS - (DAY_MONTH - 1)) * CLOCK_DAY_MS;
	struct day_bar bar = { .from_ms = MIN(MAX(month->from_ms, oldest_ms), month->to_ms) };
	for (size_t i = 0; i < ARRAY_SIZE(minutes); i++) {
		bar.step_ms = minutes[i] * CLOCK_MINUTE_MS;
		bar.count = (int)(month->to_ms / bar.step_ms - bar.from_ms / bar.step_ms) + 1;
		if (bar.count <= PIECES_MOST)
			break;
	}
	bar.first_ms = bar.from_ms / bar.step_ms * bar.step_ms;
	return bar;
}

/* When a piece begins: "Tue 24 Nov", with the time if it is shorter than a day. */
static const char *html_month_date(const struct day_bar *bar, int piece, char out[static 64])
{
	clock_local(bar->first_ms + piece * bar->step_ms, CLOCK_DATE_MINUTES, out, 64);
	char *time = strrchr(out, ' ');
	if (time != NULL && bar->step_ms == CLOCK_DAY_MS)
		*time = '\0';
	return out;
}

/* Writes a piece, or several unknown ones in a row as one. Returns the next piece. */
static int html_month_put_piece(FILE *out, const struct html_links *links, const char *name,
				const struct day_bar *bar, int first)
{
	const struct day_piece *piece = &bar->pieces[first];
	const enum day_state state = day_piece_state(piece);
	int end = first + 1;
	char date[64];
	if (state == DAY_STATE_COUNT)
		return end;
	while (state == DAY_UNKNOWN && end < bar->count &&
	       day_piece_state(&bar->pieces[end]) == DAY_UNKNOWN)
		end++;
	const bool leads =
		piece->worst != NULL &&
		html_incident(out, links, incident_link_of_name(piece->worst->from_ms, name));
	fprintf(out, "<rect class=\"%s\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\">",
		shapes[state].class, first * PIECE, HEIGHT - shapes[state].height,
		(end - first) * PIECE - GAP, shapes[state].height);
	fprintf(out, "<title>%s", html_month_date(bar, first, date));
	if (end > first + 1)
		fprintf(out, " to %s", html_month_date(bar, end - 1, date));
	fprintf(out, ": %s", shapes[state].word);
	if (state != DAY_UNKNOWN)
		fprintf(out, " for %s", CLOCK_DURATION(piece->ms[state]));
	fprintf(out, "</title></rect>%s", leads ? "</a>" : "");
	return end;
}

/* The time that a percentage covers: "30 days", "5 h". */
static const char *html_month_period(int64_t known_ms, char out[32])
{
	const int64_t days = (known_ms + CLOCK_DAY_MS / 2) / CLOCK_DAY_MS;
	if (days < 2)
		return clock_duration(known_ms, out, 32);
	snprintf(out, 32, "%" PRId64 " days", days);
	return out;
}

static int64_t html_month_longest(const struct day_entity *entity, enum day_state state)
{
	int64_t longest_ms = 0;
	for (size_t i = 0; i < entity->spans.count; i++) {
		const struct day_span *span = &entity->spans.items[i];
		if (span->state == state && day_span_ms(span) > longest_ms)
			longest_ms = day_span_ms(span);
	}
	return longest_ms;
}

static void html_month_put_numbers(FILE *out, const struct day_entity *entity)
{
	const int64_t down_ms = html_month_longest(entity, DAY_DOWN);
	const int64_t planned_ms = html_month_longest(entity, DAY_PLANNED);
	char text[32];
	if (entity->available_ppm < 0)
		return;
	fprintf(out, "<p>%s", day_availability(entity, text));
	fprintf(out, " over %s", html_month_period(entity->known_ms, text));
	if (down_ms > 0)
		fprintf(out, ", longest outage %s", CLOCK_DURATION(down_ms));
	else if (planned_ms > 0)
		fprintf(out, ", planned downtime %s", CLOCK_DURATION(planned_ms));
	fputs("</p>", out);
}

void html_month(FILE *out, const struct day *month, const struct html_links *links,
		const struct day_entity *entity)
{
	if (entity == NULL)
		return;
	struct day_bar bar = html_month_make_bar(month);
	day_fill_bar(&bar, month, entity);
	/* One dashed line draws all good pieces. */
	fprintf(out,
		"<svg class=\"month\" viewBox=\"0 0 %d %d\" preserveAspectRatio=\"none\" "
		"role=\"img\" aria-label=\"the recorded period\"><path d=\"M0 8h%d\"></path>",
		bar.count * PIECE, HEIGHT, bar.count * PIECE);
	for (int i = 0; i < bar.count;)
		i = html_month_put_piece(out, links, entity->name, &bar, i);
	fputs("</svg>", out);
	html_month_put_numbers(out, entity);
}

void html_month_legend(FILE *out, const struct day *month)
{
	if (month == NULL)
		return;
	const struct day_bar bar = html_month_make_bar(month);
	fprintf(out,
		"<p class=\"legend dim\">Since %s, in steps of %s. Tall red: outage. "
		"Medium blue: planned downtime. Empty: no data.</p>\n",
		CLOCK_LOCAL(bar.from_ms, CLOCK_DAY), CLOCK_DURATION(bar.step_ms));
}

void html_month_list(FILE *out, const struct day *month, const struct html_links *links,
		     const char *kind, const char *name)
{
	const struct day_entity *entity = day_find(month, kind, name);
	size_t count = 0;
	for (size_t i = entity == NULL ? 0 : entity->spans.count; i-- > 0 && count < LISTED_MOST;) {
		const struct day_span *span = &entity->spans.items[i];
		if (span->state == DAY_UNKNOWN)
			continue;
		fputs(count++ == 0 ? "<h4>Interruptions</h4><ul><li>" : "<li>", out);
		const bool leads =
			html_incident(out, links, incident_link_of_name(span->from_ms, name));
		fprintf(out, "%s%s for ", CLOCK_LOCAL(span->from_ms, CLOCK_DATE_MINUTES),
			leads ? "</a>" : "");
		fputs(CLOCK_DURATION(day_span_ms(span)), out);
		html_between(out, span->state == DAY_PLANNED ? ", planned: " : ": ", span->cause,
			     "</li>");
	}
	fputs(count > 0 ? "</ul>" : "", out);
}
