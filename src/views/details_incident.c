/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The summary of a live incident: its cause, its times, and what it has cost each service. */

#include <sys/param.h>

#include "base/clock.h"
#include "diagnosis/wording/headline.h"
#include "report/tables/list.h"
#include "views/details_page.h"

static void details_incident_add_time(struct details *d, const char *label, int64_t wall_ms)
{
	if (wall_ms >= 0)
		details_row(d, label, ROLE_TEXT, CLOCK_LOCAL(wall_ms, CLOCK_STAMP));
}

static void details_incident_add_times(struct details *d, const struct live_incident *incident)
{
	const int64_t end_ms = incident->phase == LIVE_OVER ? incident->ended_ms : d->now_ms;
	const bool is_dated = incident->began_ms >= 0;
	const int64_t begin_ms = is_dated ? incident->began_ms : incident->seen_ms;
	char span[32];
	details_section(d, "Times", "as seen by holter");
	details_incident_add_time(d, is_dated ? "began" : "first seen", begin_ms);
	details_incident_add_time(d, "ended", incident->ended_ms);
	details_rowf(d, "duration", ROLE_TEXT, "%s%s", is_dated ? "" : "at least ",
		     details_age(MAX(end_ms - begin_ms, 0), span, sizeof(span)));
	if (incident->relapses > 0)
		details_rowf(d, "relapses", ROLE_TEXT, "%u", incident->relapses);
}

static void details_incident_add_cost(struct details *d, const struct live_incident *incident,
				      const struct service_cost *cost)
{
	details_row(d, cost->service, ROLE_TEXT, headline_service_cost(incident, cost, d->arena));
	details_link(d, SUBJECT_PATH, cost->service);
}

void details_incident(struct details *d, const struct subject *subject)
{
	const struct problems *problems = d->wc->problems;
	const struct live_incident *incident = live_incident_find(problems, subject->key);
	if (incident != NULL && incident->merged_into != NULL)
		incident = live_incident_find(problems, incident->merged_into);
	if (incident == NULL) {
		details_gone(d, subject);
		return;
	}
	details_title(d, mark_of_severity(incident->severity), "Incident", "%s",
		      live_incident_phase_word(incident->phase));
	details_row(d, "summary", ROLE_STRONG,
		    incident->phase == LIVE_OVER
			    ? headline_summary(incident, d->arena)
			    : headline_text(problems->incidents, incident, d->arena));
	const struct problem cause = live_incident_in_hindsight(incident).cause;
	details_row(d, "cause", ROLE_TEXT, cause.text);
	details_observations(d, observations_best(&cause, d->now_ms, d->arena));
	details_row(d, "evidence", ROLE_TEXT, cause.evidence);
	details_row(d, "peak severity", ROLE_TEXT, severity_name(incident->peak));
	for (size_t i = 0; i < incident->root_count; i++) {
		const struct problem *root = &problems->items[incident->roots[i]];
		details_marked(d, mark_of_severity(root->severity), i == 0 ? "problems" : "",
			       root->text);
		details_link_row(d, &problems_table, incident->roots[i]);
	}
	details_section(d, "Impact", "as seen by holter");
	const struct live_incident listed = headline_without_aliases(incident, d->arena);
	for (size_t i = 0; i < listed.cost_count; i++)
		details_incident_add_cost(d, incident, &listed.costs[i]);
	if (incident->cost_count == 0)
		details_say(d, ROLE_DIM, "No service was seen to fail.");
	details_incident_add_times(d, incident);
	details_trend_of_incident(d, &listed);
}
