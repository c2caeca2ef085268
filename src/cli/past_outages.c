/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Computes the outages in a recording or archive, for the commands that report on them. */

#include "cli/past_outages.h"

#include <stdio.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/text.h"
#include "config/settings.h"
#include "engine/replay/indexer.h"
#include "engine/replay/replay_state.h"
#include "engine/replay/uptime_scan.h"
#include "history/archives/saved_history.h"
#include "history/incident/attach.h"
#include "history/incident/first_start.h"
#include "history/incident/logged_uptime.h"
#include "history/index/index_counters.h"
#include "history/index/index_events.h"
#include "history/index/index_incidents.h"
#include "history/index/index_transitions.h"
#include "history/outages/availability_causes.h"
#include "history/outages/watched_outages.h"
#include "history/recording/request_log.h"
#include "history/timeline/past_requests.h"
#include "model/day.h"
#include "model/purpose.h"

/* So few periods are indexed in a moment. */
#define QUIET_PERIODS 4

/* A running recorder writes each minute. */
#define UNRECORDED_MS (2 * CLOCK_MINUTE_MS)

static void past_outages_show_progress(size_t done, size_t all)
{
	static const char bar[] = "##############################";
	const int width = (int)sizeof(bar) - 1;
	if (all <= QUIET_PERIODS)
		return;
	if (done == all)
		fprintf(stderr, "\r%70s\r", "");
	else
		fprintf(stderr, "\rholter: indexing the recording [%-*.*s] %2zu%%", width,
			(int)(done * (size_t)width / all), bar, done * 100 / all);
}

/* Extends `to_ms`, since logs may end after the last saved state. Returns the end of the data. */
static int64_t past_outages_find_end(struct past_outages *outages,
				     const struct saved_history *saved,
				     const struct timeline_span *span)
{
	const bool is_open = span->until_ms == CLOCK_UNKNOWN;
	int64_t end_ms = timeline_end_ms(outages->timeline, is_open ? INT64_MAX : outages->to_ms);
	if (end_ms == INT64_MAX)
		end_ms = outages->to_ms == CLOCK_UNKNOWN ? clock_wall_ms() : outages->to_ms;
	outages->to_ms = MAX(outages->to_ms, end_ms);
	/* After its last state a recorder goes on to note that nothing has changed. */
	return saved->until_ms > end_ms ? MIN(saved->until_ms, outages->to_ms) : end_ms;
}

static struct past_requests past_outages_requests(const struct past_outages *outages,
						  const struct cluster_settings *cluster)
{
	return (struct past_requests){ index_counters_source(&outages->index), cluster->purposes,
				       cluster->purpose_count };
}

/* Makes the timeline and the availability record from a recording's index. Returns the end of the
 * data. */
static int64_t past_outages_read_index(struct past_outages *outages,
				       const struct saved_history *saved,
				       const struct cluster_settings *cluster,
				       const struct timeline_span *span)
{
	struct cluster_settings recorded = *cluster;
	/* For a live cluster, `tz` only affects how times are shown. */
	if (replay_state_find_zone(saved, cluster->zone) != cluster->zone)
		recorded.zone = NULL;
	outages->index = indexer_open(saved, &recorded, span->since_ms - TIMELINE_COUNTERS_MS,
				      outages->to_ms,
				      isatty(STDERR_FILENO) ? past_outages_show_progress : NULL);
	const struct past_requests requests = past_outages_requests(outages, cluster);
	const struct timeline_index events = { index_events_read, &outages->index, &requests };
	outages->timeline = timeline_make_indexed(saved, span, recorded.zone, &events);
	const int64_t end_ms = past_outages_find_end(outages, saved, span);
	if (outages->from_ms < saved->from_ms)
		outages->from_ms = MIN(saved->from_ms, outages->to_ms);
	index_transitions_read(&outages->index, outages->from_ms, outages->to_ms,
			       &outages->availability);
	availability_end(&outages->availability, outages->to_ms);
	uptime_scan_note_silences(saved, outages->from_ms, outages->to_ms, &outages->availability);
	return end_ms;
}

/* The same from logs and saved states. */
static int64_t past_outages_scan(struct past_outages *outages, const struct saved_history *saved,
				 const struct cluster_settings *cluster,
				 const struct timeline_span *span)
{
	if (saved->from_ms == CLOCK_UNKNOWN) {
		outages->timeline = timeline_make(saved, span, clock_shown_zone(), NULL);
		int64_t first_ms = INT64_MAX;
		for (size_t i = 0; i < outages->timeline->cover_count; i++)
			first_ms = MIN(first_ms, outages->timeline->covers[i].from_ms);
		const int64_t end_ms = past_outages_find_end(outages, saved, span);
		outages->from_ms = MAX(outages->from_ms, MIN(first_ms, outages->to_ms));
		return end_ms;
	}
	struct uptime_scan *scan = uptime_scan_begin(saved, cluster, span->since_ms, outages->to_ms,
						     &outages->availability);
	const struct state_watcher watcher = uptime_scan_watcher(scan);
	outages->timeline = timeline_make(saved, span, clock_shown_zone(), &watcher);
	const int64_t end_ms = past_outages_find_end(outages, saved, span);
	outages->from_ms = uptime_scan_end(scan, outages->to_ms);
	return end_ms;
}

static void past_outages_add_failures(struct past_outages *outages)
{
	for (size_t i = 0; i < outages->timeline->count; i++) {
		const struct timeline_event *event = &outages->timeline->events[i];
		const size_t incident = outages->incidents.of[i];
		if (event->kind != TIMELINE_CLIENTS_FAILED ||
		    (!event->failures.is_exact && incident == INCIDENT_NONE))
			continue;
		const bool planned =
			incident != INCIDENT_NONE && outages->incidents.items[incident].planned;
		availability_add_failures(&outages->availability, event->subject, event->at_ms,
					  event->at_ms + event->failures.span_ms,
					  event->failures.lost_ms, planned, event->text);
	}
}

static void past_outages_read_incident_log(struct past_outages *outages,
					   const struct recording_index *index, int64_t since_ms)
{
	if (index->saved == NULL)
		return;
	index_incidents_read(index, &outages->incident_log);
	/* The logs of a live cluster go on after its recorder has stopped. */
	if (index != &outages->index && outages->to_ms - index->saved->until_ms > UNRECORDED_MS)
		incident_log_note(&outages->incident_log, index->saved->until_ms, NULL);
	since_ms = MAX(since_ms, index->saved->from_ms);
	incident_log_end(&outages->incident_log, since_ms, outages->to_ms);
	attach_add_events(outages->timeline, &outages->incident_log, since_ms);
}

/* `recorded`: a recording of the same time, for its incidents and services; or NULL. */
static struct past_outages past_outages_make(struct saved_history *saved,
					     const struct past_outages *recorded,
					     const struct cluster_settings *cluster,
					     const struct timeline_span *span, int64_t now_ms)
{
	struct past_outages outages = { .from_ms = span->since_ms, .to_ms = span->until_ms };
	saved_history_settle(saved, -1);
	if (outages.to_ms == CLOCK_UNKNOWN)
		outages.to_ms = now_ms != CLOCK_UNKNOWN ? now_ms : saved->until_ms;
	const int64_t end_ms = saved->watched && saved->from_ms != CLOCK_UNKNOWN
				       ? past_outages_read_index(&outages, saved, cluster, span)
				       : past_outages_scan(&outages, saved, cluster, span);
	if (span->since_ms < saved->from_ms)
		first_start_doubt(&outages.availability, outages.timeline);
	const struct availability *services =
		recorded == NULL ? &outages.availability : &recorded->availability;
	availability_causes_assign(&outages.availability);
	cluster_stops_add_events(outages.timeline, &outages.availability);
	incidents_add_service_events(outages.timeline, services);
	past_outages_read_incident_log(
		&outages, recorded == NULL ? &outages.index : &recorded->index, span->since_ms);
	outages.incidents =
		incidents_make(outages.timeline, now_ms == CLOCK_UNKNOWN ? end_ms : outages.to_ms,
			       &outages.availability, services, &outages.incident_log);
	if (saved->from_ms == CLOCK_UNKNOWN)
		logged_uptime_assume(&outages.availability, &outages.incidents.availability,
				     outages.timeline, outages.from_ms, outages.to_ms);
	availability_correct(&outages.availability, &outages.incidents.availability,
			     span->since_ms);
	past_outages_add_failures(&outages);
	availability_causes_assign(&outages.availability);
	watched_outages_apply(&outages.availability, &services->blind, &outages.incident_log);
	if (services->recorded)
		service_outages_assign(&outages.incidents, services);
	return outages;
}

struct past_outages past_outages_read(struct saved_history *saved,
				      const struct cluster_settings *cluster,
				      const struct timeline_span *span, int64_t now_ms)
{
	return past_outages_make(saved, NULL, cluster, span, now_ms);
}

struct past_outages past_outages_read_live(struct saved_history *saved,
					   struct saved_history *recording,
					   const struct cluster_settings *cluster,
					   const struct timeline_span *span, int64_t now_ms)
{
	if (recording == NULL || !recording->watched || recording->until_ms <= span->since_ms)
		return past_outages_read(saved, cluster, span, now_ms);
	struct past_outages recorded = past_outages_read(recording, cluster, span, CLOCK_UNKNOWN);
	incidents_done(&recorded.incidents);
	timeline_free(recorded.timeline);
	incident_log_done(&recorded.incident_log);
	struct past_outages outages = past_outages_make(saved, &recorded, cluster, span, now_ms);
	outages.recorded = recorded.availability;
	outages.index = recorded.index;
	return outages;
}

/* States add only the events of services, which scheduler inputs and logs do not have. */
static bool past_outages_may_add_events(const struct saved_history *saved)
{
	bool may = saved->watched;
	for (size_t i = 0; !may && i < saved->document_count; i++)
		may = saved_history_is_state(&saved->documents[i]) &&
		      saved->documents[i].form != SAVED_CIB;
	return may;
}

struct past_outages past_outages_read_events(struct saved_history *saved,
					     const struct cluster_settings *cluster,
					     const struct timeline_span *span, int64_t now_ms)
{
	if (past_outages_may_add_events(saved))
		return past_outages_read(saved, cluster, span, now_ms);
	struct past_outages outages = { .from_ms = span->since_ms };
	outages.timeline = timeline_make(saved, span, clock_shown_zone(), NULL);
	outages.to_ms = timeline_end_ms(outages.timeline, clock_wall_ms());
	outages.incidents = incidents_make(outages.timeline, outages.to_ms, &outages.availability,
					   &outages.availability, &outages.incident_log);
	if (!outages.timeline->has_removals || outages.incidents.count == 0)
		return outages;
	/* Only the states show which of these incidents a removal has ended. */
	past_outages_done(&outages);
	return past_outages_read(saved, cluster, span, now_ms);
}

/* A record at either end of the span counts in proportion. */
static void past_outages_add_requests(void *user, UNUSED const char *haproxy,
				      const struct traffic *rows, size_t count)
{
	struct past_outages *outages = user;
	const struct saved_history *saved = outages->index.saved;
	const int64_t from_ms = MAX(rows->from_ms, saved->from_ms);
	const int64_t within_ms = MIN(rows->to_ms, outages->to_ms) - MAX(from_ms, outages->from_ms);
	if (within_ms <= 0)
		return;
	const double part = (double)within_ms / (double)(rows->to_ms - from_ms);
	for (size_t i = 0; i < count; i++)
		availability_add_requests(
			&outages->availability, rows[i].proxy,
			(int64_t)(part * (double)rows[i].counts[TRAFFIC_ENDED] + 0.5),
			(int64_t)(part * (double)rows[i].counts[TRAFFIC_FAILED] + 0.5));
}

void past_outages_count_requests(struct past_outages *outages,
				 const struct cluster_settings *cluster)
{
	const struct past_requests requests = past_outages_requests(outages, cluster);
	const struct numbers_taker taker = { .traffic = past_outages_add_requests,
					     .user = outages };
	past_requests_read(&requests, outages->from_ms - REQUEST_LOG_LATE_MS,
			   outages->to_ms + REQUEST_LOG_LATE_MS, &taker);
	VEC_FOREACH (struct availability_entity, entity, &outages->availability.entities) {
		entity->requests = MAX(entity->requests, entity->failed);
		entity->tolerated = purpose_find_tolerated(cluster->purposes,
							   cluster->purpose_count, entity->name);
	}
}

void past_outages_done(struct past_outages *outages)
{
	incidents_done(&outages->incidents);
	timeline_free(outages->timeline);
	availability_done(&outages->availability);
	availability_done(&outages->recorded);
	incident_log_done(&outages->incident_log);
	index_done(&outages->index);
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
