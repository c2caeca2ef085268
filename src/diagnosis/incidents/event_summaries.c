/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps one summary line in the event list for each incident and action. */

#include "diagnosis/incidents/event_summaries.h"

#include <inttypes.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/wording/headline.h"
#include "model/action_note.h"
#include "model/cluster.h"
#include "model/live_incident.h"
#include "model/network/action_note_list.h"

/* The sources show one fault at different polls. */
#define SLACK_MS 10000

/* The operator's clock may be ahead by this much. */
#define SKEW_MS 3000

/* HAProxy and the incidents follow an action within this time. */
#define AFTERMATH_MS 30000

/* Resources that are down for longer were not just moving off a stopped node. */
#define MOVE_MS 30000

/* Only so many of the newest events can still get a summary. */
#define RECENT_MOST 2000

/* One diagnosis. */
struct summary_context {
	struct events *events;
	const struct cluster *cluster;
	const struct live_incidents *all;
	struct action_notes actions; /* those that are running, or have just ended */
	int64_t now_ms;
	struct arena *arena;
};

/* The index of the summary with this id, or the number of summaries. */
static size_t event_summaries_find(const struct events *events, const char *id)
{
	const uint64_t digest = hash_text(1, id);
	for (size_t i = events->summaries.count; i-- > 0;) {
		if (((const struct event *)ring_get(&events->summaries, i))->digest == digest)
			return i;
	}
	return events->summaries.count;
}

static uint64_t event_summaries_number(const struct events *events, const char *id)
{
	const struct event *summary =
		ring_get(&events->summaries, event_summaries_find(events, id));
	return summary == NULL ? 0 : summary->number;
}

static const char *event_summaries_action_id(const struct summary_context *t,
					     const struct action_note *action)
{
	return arena_printf(t->arena, "%s@%" PRId64, action->user, action->id);
}

static struct event event_summaries_make(const struct summary_context *t, const char *id,
					 const char *subject, struct event_incident parts,
					 const struct live_incident *incident)
{
	const struct live_incident listed = headline_without_aliases(incident, t->arena);
	const size_t count = listed.cost_count;
	parts.outage_count = MIN(count, EVENT_OUTAGES_MAX);
	for (size_t i = 0; i < parts.outage_count; i++)
		parts.outages[i] =
			arena_printf(t->arena, "%s: %s", listed.costs[i].service,
				     headline_service_cost(incident, &listed.costs[i], t->arena));
	if (count > EVENT_OUTAGES_MAX)
		parts.outages[EVENT_OUTAGES_MAX - 1] =
			arena_printf(t->arena, "and %zu more", count - EVENT_OUTAGES_MAX + 1);

	struct event_list list = { 0 };
	struct event summary =
		*event_list_add(&list, EVENT_CLUSTER, SEVERITY_INFO, subject, "%s", parts.headline);
	event_list_done(&list);
	event_set_incident(&summary, &parts);
	summary.part = EVENT_SUMMARY;
	summary.digest = hash_text(1, id);
	return summary;
}

/* Adds a summary, or replaces the one with its id. Returns whether the rows have changed. */
static bool event_summaries_put(struct events *events, const char *id, struct event summary)
{
	struct event *old = ring_edit(&events->summaries, event_summaries_find(events, id));
	if (old == NULL) {
		summary.number = ++events->last_number;
		ring_push(&events->summaries, &summary);
		return true;
	}
	const bool has_moved = old->wall_ms != summary.wall_ms;
	summary.number = old->number;
	*old = summary;
	return has_moved;
}

/* A clean stop is planned work once its resources have moved, whatever alarm that raised. So is a
 * standby that has hit nothing, for which `incident` has no page to link to. */
static enum severity event_summaries_severity(const struct live_incident *incident)
{
	if (live_incident_in_hindsight(incident).cause.id == PROBLEM_NODE_STANDBY &&
	    incident->cost_count == 0 && incident->peak < SEVERITY_CRITICAL)
		return SEVERITY_INFO;
	bool is_planned = headline_is_clean_stop(incident) && incident->phase < LIVE_FAILING;
	for (size_t i = 0; i < incident->cost_count; i++)
		is_planned &= incident->costs[i].failing_ms < MOVE_MS;
	return is_planned ? MIN(incident->peak, SEVERITY_WARNING) : incident->peak;
}

/* From a node's first event in an incident until it has rejoined; 0 if that is unknown. */
static int64_t event_summaries_away_ms(const struct events *events, const char *node,
				       int64_t from_ms)
{
	int64_t back_ms = -1;
	int64_t away_ms = 0;
	for (size_t i = 0; i < MIN(events_count(events), RECENT_MOST); i++) {
		const struct event *event = events_newest(events, i);
		if (event->part != EVENT_SEEN || event->wall_ms < from_ms)
			break;
		if (event->kind != EVENT_NODE || !same_text(event->subject, node))
			continue;
		if (event->severity == SEVERITY_OK)
			back_ms = event->wall_ms;
		else if (back_ms >= 0)
			away_ms = back_ms - event->wall_ms;
	}
	return away_ms;
}

/* An incident outlasts a reboot, since the node's recovery has to be confirmed. */
static const char *event_summaries_in_past(const struct summary_context *t,
					   const struct live_incident *incident)
{
	const struct live_incident main = live_incident_in_hindsight(incident);
	const bool is_reboot = headline_is_clean_stop(incident) && incident->cost_count == 0 &&
			       main.cause.statement.also.count == 0;
	const int64_t away_ms = is_reboot
					? event_summaries_away_ms(t->events, main.location.at.name,
								  incident->seen_ms - SLACK_MS)
					: 0;
	if (away_ms == 0)
		return headline_so_far(incident, t->arena);
	struct live_incident unended = *incident;
	unended.ended_ms = -1;
	return arena_printf(t->arena, "%s; back after %s", headline_summary(&unended, t->arena),
			    CLOCK_DURATION(MAX((away_ms + 500) / 1000, 1) * 1000));
}

static struct event event_summaries_of_incident(const struct summary_context *t,
						const struct live_incident *incident)
{
	const bool is_over = incident->phase == LIVE_OVER;
	const bool is_past = is_over ||
			     (incident->cost_count > 0 && incident->phase < LIVE_FAILING) ||
			     headline_is_recovery(incident) || headline_is_clean_stop(incident) ||
			     incident->cause.id == PROBLEM_NODE_RECOVERING;
	const struct live_incident main = live_incident_in_hindsight(incident);
	const struct event_incident parts = {
		.headline = is_past ? event_summaries_in_past(t, incident)
				    : headline_text(t->all, incident, t->arena),
		.reason = text_or(main.cause.text, ""),
	};
	struct event summary = event_summaries_make(
		t, incident->id, text_or(main.location.at.name, ""), parts, incident);
	event_set_location(&summary, main.location.at.node);
	summary.severity = event_summaries_severity(incident);
	summary.wall_ms = incident->began_ms >= 0 ? incident->began_ms : incident->seen_ms;
	summary.lasted_ms =
		is_over ? MAX(MIN(incident->ended_ms, t->now_ms) - summary.wall_ms, 1) : 0;
	return summary;
}

static struct event event_summaries_of_action(const struct summary_context *t,
					      const struct action_note *action)
{
	static const struct live_incident no_outage;
	const char *impact = action_note_impact(action, t->arena);
	const bool is_running = action_note_is_running(action, t->now_ms);
	const char *text =
		is_running ? arena_printf(t->arena, "%s%s", action_note_deed(action, t->arena),
					  action_note_reason(action, t->arena))
			   : action_note_summary(action, t->arena);
	if (impact != NULL)
		text = arena_printf(t->arena, "%s; the action reported %s", text, impact);
	const char *command = is_running ? action_note_author(action, NULL, t->arena)
					 : action_note_sentence(action, t->arena);
	struct event summary = event_summaries_make(
		t, event_summaries_action_id(t, action), text_or(action->node, ""),
		(struct event_incident){ .headline = text, .reason = "" }, &no_outage);
	event_set_statement(&summary, &(struct statement){ .state = command });
	summary.logged = TIMELINE_ACTION;
	summary.wall_ms = MIN(action->id, t->now_ms);
	summary.lasted_ms = action->outcome == NOTE_OPEN ? 0 : action->took_ms;
	return summary;
}

/* Moves the events of one summary to another or to none. */
static void event_summaries_move(struct events *events, uint64_t from, uint64_t to)
{
	for (size_t i = 0; i < events->ring.count; i++) {
		struct event *event = ring_edit(&events->ring, i);
		if (event->summary == from)
			event->summary = to;
	}
}

/* What was wrong before holter looked is in the logs' summaries, and a risk is no happening. An
 * incident is first seen as over if it is the earlier outage of one that has failed again. */
static bool event_summaries_is_news(const struct live_incident *incident, int64_t watched_ms)
{
	return !incident->is_from_start &&
	       (incident->phase > LIVE_STANDING ||
		(incident->phase == LIVE_OVER && incident->cost_count > 0 &&
		 incident->seen_ms >= watched_ms) ||
		(incident->phase == LIVE_STANDING && headline_is_clean_stop(incident))) &&
	       incident->location.depth > DEPTH_VIEW && incident->peak >= SEVERITY_WARNING;
}

/* Returns whether the rows have changed. */
static bool event_summaries_update(const struct summary_context *t,
				   const struct live_incident *incident)
{
	struct events *events = t->events;
	const size_t index = event_summaries_find(events, incident->id);
	const struct event *old = ring_get(&events->summaries, index);
	/* Requests that were still open at the end add to its costs afterward. */
	const bool is_final = incident->phase == LIVE_OVER && incident->cost_count == 0;
	if (old == NULL ? !event_summaries_is_news(incident, events->watched_ms)
			: old->lasted_ms > 0 && is_final)
		return false;
	const char *heir = incident->merged_into;
	if (heir == NULL && !live_incident_is_withdrawn(incident))
		return event_summaries_put(events, incident->id,
					   event_summaries_of_incident(t, incident));
	if (old == NULL)
		return false;
	event_summaries_move(events, old->number,
			     heir == NULL ? 0 : event_summaries_number(events, heir));
	ring_remove(&events->summaries, index);
	return true;
}

static bool event_summaries_is_about(const struct event *event, const struct entity *entity)
{
	return (entity->name != NULL && event_concerns(event, entity->name)) ||
	       (entity->node != NULL && event->kind != EVENT_PROXY &&
		event_concerns(event, entity->node));
}

enum event_fit { FIT_NONE, FIT_BY_TIME, FIT_BY_SUBJECT, FIT_BY_FENCING };

/* A fault can stay for days, so time alone ties an event only to an outage or a turn. */
static enum event_fit event_summaries_fit(const struct event *event,
					  const struct live_incident *incident)
{
	const int64_t at_ms = event->wall_ms;
	if (at_ms < incident->seen_ms - SLACK_MS ||
	    (incident->phase == LIVE_OVER && at_ms > incident->ended_ms + SLACK_MS))
		return FIT_NONE;
	bool is_about = event_summaries_is_about(event, &incident->location.at);
	/* Another fault on that node may be worse, but it is not why the node was fenced. */
	if (is_about && event->kind == EVENT_FENCING && incident->location.depth == DEPTH_NODE)
		return FIT_BY_FENCING;
	for (size_t i = 0; i < incident->touched.count && !is_about; i++)
		is_about = event_summaries_is_about(event, &incident->touched.items[i]);
	for (size_t i = 0; i < incident->cost_count && !is_about; i++)
		is_about = event_concerns(event, incident->costs[i].service);
	if (is_about)
		return FIT_BY_SUBJECT;
	const bool is_turn = at_ms <= incident->seen_ms + SLACK_MS ||
			     incident->phase == LIVE_RECOVERING || incident->phase == LIVE_OVER;
	const bool is_wide = incident->location.depth >= DEPTH_FRONT;
	/* Somebody's change stays visible, and so does another fault. */
	return is_turn && is_wide && event->kind != EVENT_CHANGE &&
			       (event->severity < SEVERITY_WARNING ||
				incident->location.depth >= DEPTH_HOST)
		       ? FIT_BY_TIME
		       : FIT_NONE;
}

/* A note may be wrong, so neither a fault nor a user's change is folded under it. */
static bool event_summaries_is_effect(const struct event *event, const struct action_note *action)
{
	char owner[EVENT_SUBJECT_SIZE];
	if (event->logged == TIMELINE_ACTION)
		return same_text(event->subject, action->command);
	if (event->wall_ms < action->id - SKEW_MS || event->kind == EVENT_CHANGE ||
	    event_shown_severity(event) > SEVERITY_INFO)
		return false;
	event_owner(event, owner);
	return action_note_has(action->effects, "", owner) ||
	       action_note_has(action->changed, "", owner) ||
	       (action->node[0] != '\0' && event_concerns(event, action->node));
}

/* The number of the summary that fits an event best, or 0. */
static uint64_t event_summaries_choose(const struct summary_context *t, const struct event *event)
{
	uint64_t chosen = 0;
	enum event_fit best = FIT_NONE;
	for (size_t i = 0; event->logged != TIMELINE_ACTION && i < t->all->count; i++) {
		const struct live_incident *incident = &t->all->items[i];
		const enum event_fit fit = event_summaries_fit(event, incident);
		if (fit <= best)
			continue;
		const uint64_t summary = event_summaries_number(t->events, incident->id);
		if (summary != 0) {
			chosen = summary;
			best = fit;
		}
	}
	for (size_t i = 0; best < FIT_BY_SUBJECT && i < t->actions.count; i++) {
		const struct action_note *action = &t->actions.items[i];
		if (event_summaries_is_effect(event, action))
			return event_summaries_number(t->events,
						      event_summaries_action_id(t, action));
	}
	return chosen;
}

static bool event_summaries_adopt(const struct summary_context *t)
{
	struct ring *ring = &t->events->ring;
	bool has_adopted = false;
	for (size_t i = ring->count; i > 0 && ring->count - i < RECENT_MOST; i--) {
		struct event *event = ring_edit(ring, i - 1);
		if (event->part != EVENT_SEEN || event->wall_ms < t->now_ms - SLACK_MS)
			break;
		if (event->summary != 0)
			continue;
		event->summary = event_summaries_choose(t, event);
		has_adopted |= event->summary != 0;
	}
	return has_adopted;
}

/* An action that had ended before holter looked is among the logs' summaries. */
static struct action_notes event_summaries_list_actions(const struct summary_context *t)
{
	struct action_notes notes = action_note_list(t->cluster, t->arena);
	size_t kept = 0;
	for (size_t i = 0; i < notes.count; i++) {
		const struct action_note *action = &notes.items[i];
		const int64_t end_ms = action->id + action_note_span_ms(action);
		if (end_ms >= t->events->watched_ms && t->now_ms <= end_ms + AFTERMATH_MS)
			notes.items[kept++] = *action;
	}
	notes.count = kept;
	return notes;
}

void event_summaries_follow(struct events *events, const struct cluster *cluster,
			    const struct problems *problems, int64_t now_ms)
{
	if (events->watched_ms == 0)
		events->watched_ms = now_ms;
	struct summary_context t = { .events = events,
				     .cluster = cluster,
				     .all = live_incident_list(problems),
				     .now_ms = now_ms,
				     .arena = arena_new() };
	t.actions = event_summaries_list_actions(&t);
	bool has_changed = false;
	for (size_t i = t.actions.count; i-- > 0;) {
		const struct action_note *action = &t.actions.items[i];
		has_changed |= event_summaries_put(events, event_summaries_action_id(&t, action),
						   event_summaries_of_action(&t, action));
	}
	for (size_t i = 0; i < t.all->count; i++)
		has_changed |= event_summaries_update(&t, &t.all->items[i]);
	if (event_summaries_adopt(&t) || has_changed)
		event_rows_update(events);
	arena_free(t.arena);
}

bool event_summaries_is_of(const struct event *event, const struct live_incident *incident)
{
	return event->part == EVENT_SUMMARY && event->digest == hash_text(1, incident->id);
}
