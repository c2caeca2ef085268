/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/past_outages.h"

#include <stdio.h>
#include <sys/param.h>

#include "base/clock.h"
#include "base/text.h"
#include "config/settings.h"
#include "engine/replay/uptime_scan.h"
#include "history/archives/past.h"

/* `recorded`: the outages of services, if a recording has them; else NULL. */
static struct past_outages past_outages_make(struct past *past, const struct account *recorded,
					     const struct cluster_settings *cluster,
					     const struct timeline_span *span, int64_t now_ms)
{
	struct past_outages outages = { .from_ms = span->since_ms };
	const bool is_open = span->until_ms == CLOCK_UNKNOWN;
	struct uptime_scan *scan = NULL;
	struct state_watcher watcher;
	past_settle(past, -1);
	outages.to_ms = !is_open                  ? span->until_ms
			: now_ms != CLOCK_UNKNOWN ? now_ms
						  : past->until_ms;
	if (past->from_ms != CLOCK_UNKNOWN) {
		scan = uptime_scan_begin(past, cluster, span->since_ms, outages.to_ms,
					 &outages.account);
		watcher = uptime_scan_watcher(scan);
	}
	outages.timeline =
		timeline_make(past, span, clock_shown_zone(), scan == NULL ? NULL : &watcher);
	/* Logs may begin before the first saved state, and end after the last. */
	int64_t end_ms = timeline_end_ms(outages.timeline, is_open ? INT64_MAX : outages.to_ms);
	if (end_ms == INT64_MAX)
		end_ms = outages.to_ms == CLOCK_UNKNOWN ? clock_wall_ms() : outages.to_ms;
	outages.to_ms = MAX(outages.to_ms, end_ms);
	/* After its last state a recorder goes on to note that nothing has changed. */
	if (past->until_ms > end_ms)
		end_ms = MIN(past->until_ms, outages.to_ms);
	if (scan != NULL)
		outages.from_ms = uptime_scan_end(scan, outages.to_ms);
	const struct account *services = recorded == NULL ? &outages.account : recorded;
	incidents_add_service_events(outages.timeline, services);
	outages.incidents =
		incidents_make(outages.timeline, now_ms == CLOCK_UNKNOWN ? end_ms : outages.to_ms,
			       &outages.account, services);
	account_correct(&outages.account, &outages.incidents.account, span->since_ms);
	for (size_t i = 0; i < outages.timeline->count; i++) {
		const struct timeline_event *event = &outages.timeline->events[i];
		if (event->kind == TIMELINE_CLIENTS_FAILED &&
		    (event->failures.is_exact || outages.incidents.of[i] != INCIDENT_NONE))
			account_add_failures(&outages.account, event->subject, event->at_ms,
					     event->at_ms + event->failures.span_ms,
					     event->failures.lost_ms, event->text);
	}
	return outages;
}

struct past_outages past_outages_read(struct past *past, const struct cluster_settings *cluster,
				      const struct timeline_span *span, int64_t now_ms)
{
	return past_outages_make(past, NULL, cluster, span, now_ms);
}

struct past_outages past_outages_read_live(struct past *past, struct past *recording,
					   const struct cluster_settings *cluster,
					   const struct timeline_span *span, int64_t now_ms)
{
	if (recording == NULL || !recording->watched || recording->until_ms <= span->since_ms)
		return past_outages_read(past, cluster, span, now_ms);
	struct past_outages recorded = past_outages_read(recording, cluster, span, CLOCK_UNKNOWN);
	incidents_done(&recorded.incidents);
	timeline_free(recorded.timeline);
	struct past_outages outages =
		past_outages_make(past, &recorded.account, cluster, span, now_ms);
	outages.recorded = recorded.account;
	return outages;
}

/* States add only the events of services, which scheduler inputs and logs do not have. */
static bool past_outages_may_add_events(const struct past *past)
{
	bool may = past->watched;
	for (size_t i = 0; !may && i < past->document_count; i++)
		may = past_is_state(&past->documents[i]) && past->documents[i].form != PAST_CIB;
	return may;
}

struct past_outages past_outages_read_events(struct past *past,
					     const struct cluster_settings *cluster,
					     const struct timeline_span *span, int64_t now_ms)
{
	if (past_outages_may_add_events(past))
		return past_outages_read(past, cluster, span, now_ms);
	struct past_outages outages = { .from_ms = span->since_ms };
	outages.timeline = timeline_make(past, span, clock_shown_zone(), NULL);
	outages.to_ms = timeline_end_ms(outages.timeline, clock_wall_ms());
	outages.incidents =
		incidents_make(outages.timeline, outages.to_ms, &outages.account, &outages.account);
	return outages;
}

void past_outages_done(struct past_outages *outages)
{
	incidents_done(&outages->incidents);
	timeline_free(outages->timeline);
	account_done(&outages->account);
	account_done(&outages->recorded);
}

struct focus past_outages_focus(const struct past_outages *outages, const struct settings *settings)
{
	char shown[256];
	const struct focus focus = { .resource = settings_text(settings, OPT_RESOURCE),
				     .node = settings_text(settings, OPT_NODE) };
	const char *nearest = focus_suggest(&focus, &outages->incidents, settings->arena);
	if (nearest != NULL)
		fprintf(stderr, "holter: no event has that name; did you mean %s?\n",
			text_clean(nearest, shown, sizeof(shown)));
	return focus;
}
