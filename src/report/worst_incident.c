/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/worst_incident.h"

#include "base/clock.h"
#include "incident/incidents.h"
#include "report/html.h"

/* Longer sentences are cut. */
#define WORDS_SIZE 1024

/* How long people could not use something, which matters more than the time until all was as before. */
static int64_t worst_incident_missed_ms(const struct incident *incident)
{
	return incident->outage_count == 0 ? 0 : incident->outages[0].lost_ms;
}

static const struct incident *worst_incident_find_worst(const struct incidents *incidents,
							int64_t from_ms, int64_t to_ms)
{
	const struct incident *worst = NULL;
	for (size_t i = 0; i < incidents->count; i++) {
		const struct incident *incident = &incidents->items[i];
		if (incident->planned || incident->from_ms < from_ms || incident->from_ms >= to_ms)
			continue;
		if (worst == NULL || incident->severity > worst->severity ||
		    (incident->severity == worst->severity &&
		     worst_incident_missed_ms(incident) > worst_incident_missed_ms(worst)))
			worst = incident;
	}
	return worst;
}

static void worst_incident_put_row(FILE *out, const char *label, const char *before,
				   const char *text)
{
	if (text[0] == '\0')
		return;
	fprintf(out, "<dt>%s</dt><dd>%s", label, before);
	html_between(out, "", text, "</dd>\n");
}

static void worst_incident_put(FILE *out, const struct incidents *incidents,
			       const struct incident *incident, int64_t now_ms)
{
	char words[WORDS_SIZE];
	enum mark mark = mark_of_severity(incident->severity);
	fprintf(out, "<section class=\"now %s\">\n<p class=\"verdict %s\"><strong>%s %s</strong> ",
		html_class(mark), html_class(mark), mark_glyph(mark, false),
		CLOCK_LOCAL(incident->from_ms, CLOCK_STAMP));
	fprintf(out, "<span class=\"dim\">for %s</span></p>\n<p class=\"what\"><strong>",
		incident_lasted(incident, now_ms, words, sizeof(words)));
	html_text(out, incident_what(incidents, incident, words, sizeof(words)));
	fputs("</strong></p>\n<dl>\n", out);
	worst_incident_put_row(out, "Users", "could not use ",
			       incident_missed(incident, words, sizeof(words)));
	worst_incident_put_row(out, "Then", "",
			       incident_effects(incidents, incident, words, sizeof(words)));
	fputs("</dl>\n</section>\n", out);
}

void worst_incident_write(FILE *out, const struct incidents *incidents, int64_t from_ms,
			  int64_t to_ms, bool well)
{
	const struct incident *worst = worst_incident_find_worst(incidents, from_ms, to_ms);
	if (worst != NULL)
		worst_incident_put(out, incidents, worst, to_ms);
	else if (well)
		fputs("<section class=\"now ok\">\n<p class=\"what\"><strong>no "
		      "incident</strong></p>\n"
		      "</section>\n",
		      out);
}
