/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Searches an incident's events, the changes before it and the logs for its reasons. */

#include <string.h>

#include "base/map.h"
#include "base/same.h"
#include "base/text.h"
#include "history/incident/incident_rank.h"
#include "history/incident/incidents.h"
#include "history/outages/incident_log.h"
#include "history/timeline/sorted.h"
#include "history/timeline/timeline.h"

/* Clocks of nodes differ by this much. */
#define CLOCKS_MS 2000
/* A clue for an incident is at most this much older than its first event … */
#define EARLIER_MS ((int64_t)2 * 60 * 1000)
/* … or logged this much later: a machine that went down has to boot first. */
#define BOOT_MS ((int64_t)15 * 60 * 1000)

static void incident_reasons_add(struct incident *incident, struct incident_reason reason)
{
	if (incident->why_count < INCIDENT_REASONS)
		incident->why[incident->why_count++] = reason;
}

/* Finds the nodes that had a problem in the incident. */
static struct map incident_reasons_find_hit(const struct incidents *incidents,
					    const struct incident *incident)
{
	struct map hit = { 0 };
	INCIDENT_EVENTS(incidents, incident, i)
	{
		const struct timeline_event *event = &incidents->timeline->events[i];
		/* Reporters of a server or link that is down are not hit. But if only links are down, both ends are. */
		bool is_hit =
			event->kind == TIMELINE_LINK_DOWN
				? incidents->timeline->events[incident->main].kind == event->kind
				: incident_rank(event) >= RANK_OF_FAULT &&
					  event->kind != TIMELINE_BACKEND_DOWN;
		if (is_hit && event->node != NULL)
			map_add(&hit, event->node, i);
	}
	return hit;
}

/* Whether several nodes report such an event, or are part of it. */
static bool incident_reasons_is_shared(enum timeline_kind kind)
{
	return KIND_IN(kind, KIND(LINK_DOWN) | KIND(QUORUM_LOST) | KIND(SERVER_DOWN) |
				     KIND(BACKEND_DOWN));
}

/* Whether the clue can explain the event. If a resource was stopped on request, only a command can. */
static bool incident_reasons_explains(const struct timeline_clue *clue,
				      const struct timeline_event *event)
{
	if (event->kind == TIMELINE_STOP && event->severity < SEVERITY_WARNING)
		return clue->kind == CLUE_COMMAND;
	if (clue->kind == CLUE_LOAD && (event->flags & TIMELINE_TIMED_OUT) == 0)
		return false;
	if ((clue->kind == CLUE_KILLED && event->exit_reason != NULL) ||
	    clue_is_other_backend(clue, event->backend))
		return false;
	const unsigned begins = TIMELINE_DID_NOT_START | TIMELINE_NOT_PROMOTED;
	return clue_explains(clue, (event->flags & begins) != 0 ? TIMELINE_START : event->kind);
}

/* Whether the clue can be the reason for the incident. Trouble on another node at the same time is no reason; but a
 * command for the cluster can be typed on any node, and names its target. */
static bool incident_reasons_is_relevant(const struct timeline_event *main, const struct map *hit,
					 const struct timeline_clue *clue)
{
	bool command = clue->kind == CLUE_COMMAND;
	bool near = clue->node == NULL || same_text(clue->node, main->node) ||
		    ((command || incident_reasons_is_shared(main->kind)) &&
		     map_get(hit, clue->node) != MAP_NONE);
	/* "pcs cluster stop --all", "pcs node standby --all"; but "drbdadm adjust --all" is for one node. */
	bool named =
		command && ((strstr(clue->text, " --all") != NULL &&
			     (strstr(clue->text, " cluster ") != NULL ||
			      strstr(clue->text, " node ") != NULL)) ||
			    (main->node != NULL && text_has_word(clue->text, main->node)) ||
			    (main->resource != NULL && text_has_word(clue->text, main->resource)));
	return incident_reasons_explains(clue, main) && (near || named);
}

/* When the node of the event, or a daemon there, was last back before it; 0: not within the time of clues. */
static int64_t incident_reasons_back_ms(const struct timeline *t, size_t at)
{
	const struct timeline_event *event = &t->events[at];
	for (size_t i = at; i-- > 0 && event->at_ms - t->events[i].at_ms <= EARLIER_MS;) {
		if (KIND_IN(t->events[i].kind, KIND(NODE_JOINED) | KIND(PACEMAKER_STARTED)) &&
		    same_text(t->events[i].node, event->node))
			return t->events[i].at_ms;
	}
	return 0;
}

static bool incident_reasons_states_detail(const struct timeline_event *main)
{
	return main->kind != TIMELINE_NODE_LOST && main->detail != NULL;
}

/* If the main event's detail, which is the first reason, is just this clue, it gets the log line. */
static void incident_reasons_add_clue(struct incident *incident, const struct timeline_event *main,
				      const struct timeline_clue *clue)
{
	const bool is_quoted = timeline_event_quotes(main, clue);
	if (is_quoted && main->has_only_reasons && main->reasons.items[1] == NULL &&
	    incident_reasons_states_detail(main))
		incident->why[0].clue = clue;
	else
		incident_reasons_add(incident,
				     (struct incident_reason){ clue->text, clue, is_quoted });
}

/* Adds one clue of each kind: the one that the event quotes, else the first. The order is that of the kinds, in which a person's command
 * comes last. */
static void incident_reasons_find_clues(const struct incidents *incidents,
					struct incident *incident)
{
	const struct timeline *t = incidents->timeline;
	const struct timeline_event *main = &t->events[incident->main];
	const struct timeline_clue *first[CLUE_KIND_COUNT] = { NULL };
	struct map hit = incident_reasons_find_hit(incidents, incident);
	int64_t back_ms =
		incident_rank_is_of_node(main) ? incident_reasons_back_ms(t, incident->main) : 0;
	const struct timeline_clue from = { .at_ms = incident->from_ms - EARLIER_MS };
	for (size_t i = sorted_find(&from, t->clues, t->clue_count, sizeof(from), clues_by_time);
	     i < t->clue_count && t->clues[i].at_ms <= incident->from_ms + BOOT_MS; i++) {
		const struct timeline_clue *clue = &t->clues[i];
		bool in_time = clue->kind == CLUE_COMMAND
				       ? clue->at_ms <= incident->from_ms
				       : clue->at_ms > back_ms &&
						 clue->to_ms >= incident->from_ms - CLOCKS_MS;
		if (!in_time || clue->from_ms > main->at_ms + CLOCKS_MS)
			continue;
		const struct timeline_clue *known = first[clue->kind];
		bool better = known == NULL || (!timeline_event_quotes(main, known) &&
						timeline_event_quotes(main, clue));
		if (better && incident_reasons_is_relevant(main, &hit, clue))
			first[clue->kind] = clue;
	}
	map_done(&hit);
	clues_drop_effects(first);
	for (size_t i = 0; i < CLUE_KIND_COUNT; i++) {
		if (first[i] != NULL)
			incident_reasons_add_clue(incident, main, first[i]);
	}
}

/* A program that has ended without a word often says why when it cannot start again. */
static void incident_reasons_find_later(const struct incidents *incidents,
					struct incident *incident)
{
	const struct timeline_event *main = &incidents->timeline->events[incident->main];
	INCIDENT_EVENTS(incidents, incident, i)
	{
		const struct timeline_event *event = &incidents->timeline->events[i];
		if (incident->why_count == 0 && event->exit_reason != NULL &&
		    same_text(event->resource, main->resource) &&
		    same_text(event->node, main->node))
			incident_reasons_add(
				incident, (struct incident_reason){ .text = event->text,
								    .is_stated = event == main });
	}
}

/* The recorded cause replaces the main event's sentence, and with it the reasons stated there. */
static void incident_reasons_apply_recorded(struct incident *incident,
					    const struct timeline_event *main)
{
	const struct incident told = *incident;
	const char *why = incident->recorded->why;
	incident->why_count = 0;
	if (why != NULL)
		incident_reasons_add(incident, (struct incident_reason){ why, NULL, true });
	for (size_t i = 0; i < told.why_count; i++) {
		struct incident_reason reason = told.why[i];
		/* What happened to a backend does not explain its node. */
		if (reason.is_stated && main->backend != NULL &&
		    incident->recorded->depth >= DEPTH_NODE)
			continue;
		reason.is_stated = reason.is_stated && why != NULL &&
				   !KIND_IN(main->kind, KIND(CONFIGURATION) | KIND(ACTION));
		if (!reason.is_stated || reason.clue != NULL)
			incident_reasons_add(incident, reason);
	}
}

void incident_reasons_find(const struct incidents *incidents, struct incident *incident)
{
	const struct timeline_event *main = &incidents->timeline->events[incident->main];
	if (KIND_IN(main->kind, KIND(CONFIGURATION) | KIND(ACTION)))
		incident_reasons_add(incident, (struct incident_reason){ .text = main->text,
									 .is_stated = true });
	else if (incident_reasons_states_detail(main))
		incident_reasons_add(incident, (struct incident_reason){ .text = main->detail,
									 .is_stated = true });
	const struct timeline_event *change = incident_changed_find(incidents, incident);
	if (change != NULL && !KIND_IN(main->kind, KIND(CONFIGURATION) | KIND(ACTION)))
		incident_reasons_add(incident, (struct incident_reason){ .text = change->text });
	incident_reasons_find_clues(incidents, incident);
	incident_reasons_find_later(incidents, incident);
	/* Planned work keeps its own sentence. */
	if (incident->recorded != NULL && !incident->planned)
		incident_reasons_apply_recorded(incident, main);
	/* Nothing went wrong, and a person typed a command for it. */
	if (incident->severity == SEVERITY_OK && incident->why_count > 0 &&
	    incident->why[0].clue != NULL && incident->why[0].clue->kind == CLUE_COMMAND)
		incident->planned = true;
}
