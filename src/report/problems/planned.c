/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Shows a running action's expected downtime as progress, instead of as new problems. */

#include "report/problems/planned.h"

#include <sys/param.h>

#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/incidents/event_summaries.h"
#include "diagnosis/incidents/predicted.h"
#include "diagnosis/wording/age.h"
#include "model/action_note.h"
#include "model/network/action_note_list.h"
#include "report/tables/verdict.h"

/* Incidents end this soon after their services are back. */
#define AFTERMATH_MS 30000

#define NAMED_MOST 2

/* No preview predicts these, even if they are listed as an effect of the action. */
static bool planned_is_failure(enum problem_code code)
{
	return code == PROBLEM_RESOURCE_FAILED || code == PROBLEM_FAILED_ACTION ||
	       code == PROBLEM_RESOURCE_BLOCKED || code == PROBLEM_NODE_UNCLEAN ||
	       code == PROBLEM_FENCING_FAILED || code == PROBLEM_NO_QUORUM;
}

bool planned_covers(const struct action_note *note, const struct world_cluster *wc,
		    const struct item *item)
{
	const struct live_incident *incident = item->incident;
	if (note == NULL || (incident != NULL && !predicted_has_cost(note, incident)))
		return false;
	/* What remains after the action is a problem like any other. */
	if (note->outcome != NOTE_OPEN &&
	    (incident == NULL || item->is_standing || (item->is_current && !incident->is_served) ||
	     (incident->cost_count == 0 && item->is_current)))
		return false;
	if (item->lead == PROBLEM_NO_CAUSE)
		return predicted_has_problem(note, wc->cluster, item->cause);
	ITEM_FOREACH_ROOT (root, item) {
		if (!predicted_has_problem(note, wc->cluster, &item->problems->items[root]))
			return false;
	}
	return true;
}

/* How long a service has been down, at most since the action began. -1: it is served. */
static int64_t planned_down_ms(const struct action_note *note, const struct live_incident *incident,
			       int64_t now_ms)
{
	if (incident == NULL || incident->is_served || live_incident_count_hit(incident) == 0)
		return -1;
	return MAX(now_ms - MAX(incident->outage_ms, note->id), 0);
}

static bool planned_is_on_course(const struct action_note *note, const struct world_cluster *wc,
				 int64_t now_ms)
{
	const bool is_open = note->outcome == NOTE_OPEN;
	bool has_effects = false;
	if ((!is_open && note->outcome != NOTE_DONE) || note->is_abandoned ||
	    now_ms < note->id - PREDICTED_SLACK_MS ||
	    now_ms > note->id + action_note_span_ms(note) + (is_open ? 0 : AFTERMATH_MS))
		return false;
	for (size_t i = 0; i < wc->problems->count; i++) {
		const struct problem *p = &wc->problems->items[i];
		if (planned_is_failure(p->id) &&
		    (p->since_ms < 0 || p->since_ms >= note->id - PREDICTED_SLACK_MS))
			return false;
	}
	ITEM_FOREACH (item, wc->problems) {
		if (item.severity <= SEVERITY_INFO)
			continue;
		if (planned_covers(note, wc, &item)) {
			has_effects = true;
			if (planned_down_ms(note, item.incident, now_ms) >
			    predicted_downtime_ms(note))
				return false;
			continue;
		}
		const bool is_new = item.incident != NULL && item.incident->began_ms >= note->id;
		const bool is_risk =
			item.is_standing ||
			(item.incident != NULL && item.incident->location.depth == DEPTH_MARGIN);
		if (item.severity == SEVERITY_CRITICAL || (is_new && !is_risk))
			return false;
	}
	return is_open || has_effects;
}

const struct action_note *planned_find(const struct world_cluster *wc, int64_t now_ms,
				       struct arena *arena)
{
	if (wc == NULL || wc->cluster == NULL || wc->problems == NULL)
		return NULL;
	const struct action_notes notes = action_note_list(wc->cluster, arena);
	for (size_t i = 0; i < notes.count; i++) {
		if (planned_is_on_course(&notes.items[i], wc, now_ms))
			return &notes.items[i];
	}
	return NULL;
}

bool planned_covers_sources(const struct action_note *note, const struct world_cluster *wc,
			    int64_t now_ms)
{
	/* No action explains a missing login. */
	for (size_t i = 0; note != NULL && i < wc->problems->count; i++) {
		if (wc->problems->items[i].is_barred)
			return false;
	}
	for (size_t i = 0; note != NULL && i < wc->snapshot->source_count; i++) {
		const struct snapshot_source *source = &wc->snapshot->sources[i];
		if (source_is_lost(source, now_ms) &&
		    !predicted_has_source(note, wc->cluster, source))
			return false;
	}
	return note != NULL;
}

static const char *planned_time(int64_t ms, int64_t rounding_ms, struct arena *arena)
{
	const struct rounded_time time = age_round_estimate(ms, rounding_ms);
	return arena_printf(arena, "%lld%s", (long long)MAX(time.number, 1), time.unit);
}

/* ": shop and wiki down 6s of about 12s", or "". */
static const char *planned_progress(const struct action_note *note, const struct world_cluster *wc,
				    int64_t now_ms, size_t named, struct arena *arena)
{
	struct vec hit = { 0 };
	int64_t down_ms = -1;
	bool was_down = false;
	ITEM_FOREACH (item, wc->problems) {
		const struct live_incident *incident = item.incident;
		if (incident == NULL || !planned_covers(note, wc, &item))
			continue;
		const int64_t ms = planned_down_ms(note, incident, now_ms);
		was_down = was_down || incident->cost_count > 0;
		down_ms = MAX(down_ms, ms);
		for (size_t i = 0; ms >= 0 && i < live_incident_count_hit(incident); i++)
			VEC_PUSH(&hit, const char *, live_incident_hit(incident, i));
	}
	const struct names names = { hit.items, hit.count };
	const char *who = hit.count <= named ? statement_list_names(&names, named, arena)
					     : arena_printf(arena, "%zu service%s", hit.count,
							    hit.count == 1 ? "" : "s");
	vec_done(&hit);
	if (down_ms < 0)
		return was_down ? ": confirming the recovery" : "";
	const bool is_likely = down_ms <= note->likely_ms;
	return arena_printf(arena, ": %s down %s of %s %s", who, planned_time(down_ms, 500, arena),
			    is_likely ? "about" : "up to",
			    is_likely ? planned_time(note->likely_ms, 500, arena)
				      : planned_time(note->most_ms, 999, arena));
}

const char *planned_sentence(const struct action_note *note, const struct world_cluster *wc,
			     int64_t now_ms, struct arena *arena)
{
	return arena_printf(arena, "%s%s%s", action_note_deed(note, arena),
			    action_note_reason(note, arena),
			    planned_progress(note, wc, now_ms, NAMED_MOST, arena));
}

const char *planned_line(const struct action_note *note, const struct world_cluster *wc,
			 int64_t now_ms, int columns, struct arena *arena)
{
	size_t others = 0;
	ITEM_FOREACH (item, wc->problems)
		others += item.severity > SEVERITY_INFO && !planned_covers(note, wc, &item);
	const char *more = others == 0 ? ""
				       : arena_printf(arena, " · %zu other problem%s", others,
						      others == 1 ? "" : "s");
	const char *deed = action_note_deed(note, arena);
	const char *line = arena_printf(arena, PLANNED_STATE "  %s%s",
					planned_sentence(note, wc, now_ms, arena), more);
	if (text_width(line) <= columns)
		return line;
	line = arena_printf(arena, PLANNED_STATE "  %s%s%s", deed,
			    planned_progress(note, wc, now_ms, NAMED_MOST, arena), more);
	if (text_width(line) <= columns)
		return line;
	char brief[512];
	const char *progress = planned_progress(note, wc, now_ms, 0, arena);
	const int room = columns - text_width(PLANNED_STATE "  ") - text_width(progress);
	return arena_printf(arena, PLANNED_STATE "  %s%s",
			    text_shorten_words(deed, MAX(room, 1), false, brief, sizeof(brief)),
			    progress);
}

const char *planned_summary(const struct world_cluster *wc, const struct live_incident *incident,
			    struct arena *arena)
{
	const struct action_notes notes = action_note_list(wc->cluster, arena);
	for (size_t i = 0; i < notes.count; i++) {
		const struct action_note *note = &notes.items[i];
		if (note->outcome != NOTE_DONE ||
		    !predicted_has_incident(note, wc->cluster, incident))
			continue;
		const char **services =
			arena_array(arena, incident->cost_count + 1, sizeof(*services));
		int64_t down_ms = 0;
		for (size_t k = 0; k < incident->cost_count; k++) {
			services[k] = incident->costs[k].service;
			down_ms = MAX(down_ms, incident->costs[k].failing_ms);
		}
		const struct names names = { services, incident->cost_count };
		const char *sentence = arena_printf(
			arena, "%s %s%s", CLOCK_LOCAL(incident->began_ms, CLOCK_MINUTES),
			action_note_deed(note, arena), action_note_reason(note, arena));
		if (names.count == 0)
			return sentence;
		return arena_printf(arena, "%s; %s down for %s, as planned", sentence,
				    statement_list_names(&names, NAMED_MOST, arena),
				    planned_time(down_ms, 500, arena));
	}
	/* The cluster keeps only the last note of a login. */
	const struct event *action = event_summaries_of_cause(wc->events, incident);
	if (action == NULL)
		return item_summary(incident, arena);
	return arena_printf(arena, "%s %s", CLOCK_LOCAL(action->wall_ms, CLOCK_MINUTES),
			    action->text);
}
