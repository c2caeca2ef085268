/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Copies the world for a client of `holter serve` who must not see logs, files or parameters. */

#include "cli/serve/redacted.h"

#include <string.h>

#include "base/arena.h"
#include "base/text.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/wording/impact.h"
#include "diagnosis/wording/observations.h"
#include "diagnosis/wording/sentence.h"
#include "model/day.h"
#include "model/live_incident.h"
#include "model/reason.h"
#include "model/shared_state.h"
#include "model/units/error_text.h"

/* In place of the quote: the kinds that a log line can prove, in holter's own words. */
static const char *const reason_texts[REASON_KIND_COUNT] = {
	[REASON_DISK_FULL] = "disk full",
	[REASON_STORAGE] = "storage error",
	[REASON_FILE_LIMIT] = "too many open files",
	[REASON_NO_MEMORY] = "out of memory",
	[REASON_PORT_TAKEN] = "port in use",
	[REASON_NO_ADDRESS] = "cannot bind its address",
	[REASON_CONFIG] = "configuration error",
	[REASON_LOGIN] = "login refused",
	[REASON_ACCESS_RULE] = "denied by an access rule",
	[REASON_HOST_BLOCKED] = "host blocked",
	[REASON_READ_ONLY] = "read-only",
	[REASON_LOCKED] = "lock timeout",
};

/* Steps quote too, and some of them would be unsafe without the others. So this replaces all. */
static const struct remedy_step status_step = {
	.kind = REMEDY_MANUAL,
	.task = MANUAL_OTHER,
	.text = "run holter status for the evidence and the steps; holter serve shows them only "
		"with a login",
};

/* `reason` is a quote, and `then` can have another one, or a change with its values. The `why` of a
 * resource or guest node can come from the catalog, which fills in parameters and logged words. */
static struct statement redacted_statement(struct statement statement, enum entity_kind about)
{
	statement.reason = statement.then = NULL;
	if (about == ENTITY_RESOURCE || about == ENTITY_NODE)
		statement.why = statement.whys = NULL;
	return statement;
}

static void redacted_problem(struct problem *p, struct arena *arena)
{
	p->statement = redacted_statement(p->statement, p->about.kind);
	if (p->reason != NULL) {
		struct reason *reason = arena_copy(arena, p->reason, 1, sizeof(*reason));
		reason->text = p->statement.reason = reason_texts[reason->kind];
		reason->subject = reason->log_line = NULL;
		reason->unit = NULL;
		/* "The log does not say why" holds only beside its lines. */
		reason->healthy &= ~(1U << SUSPECT_LOG);
		p->reason = reason;
	}
	const char *logged = observations_has_quote(p)
				     ? reason_texts[error_text_kind(p->quotes.items[0].text)]
				     : NULL;
	if (p->statement.reason == NULL && logged != NULL)
		p->statement.reason = arena_printf(arena, "the log suggests: %s", logged);
	p->text = sentence_whole(&p->statement, arena);
	p->effect = NULL;
	p->evidence = "";
	p->quotes = (struct quotes){ 0 };
	p->excerpts = NULL;
	p->excerpt_count = 0;
	p->change = NULL;
	p->differences = NULL;
	p->difference_count = 0;
	p->steps =
		(struct remedy){ .items = arena_copy(arena, &status_step, 1, sizeof(status_step)),
				 .count = 1 };
	p->on_demand = NULL;
	p->advice = (struct advice){ 0 };
}

static const struct problem_group *redacted_groups(const struct problems *problems,
						   struct arena *arena)
{
	if (problems->groups == NULL)
		return NULL;
	struct problem_group *groups =
		arena_copy(arena, problems->groups, problems->count, sizeof(*groups));
	for (size_t i = 0; i < problems->count; i++) {
		if (groups[i].statement == NULL)
			continue;
		const struct statement statement =
			redacted_statement(*groups[i].statement, problems->items[i].about.kind);
		groups[i].statement = arena_copy(arena, &statement, 1, sizeof(statement));
		groups[i].words = sentence_whole(&statement, arena);
	}
	return groups;
}

static struct live_incidents *redacted_incidents(const struct live_incidents *whole,
						 struct arena *arena)
{
	struct live_incidents *all = arena_copy(arena, whole, 1, sizeof(*all));
	all->items = arena_copy(arena, all->items, all->count, sizeof(*all->items));
	for (size_t i = 0; i < all->count; i++) {
		redacted_problem(&all->items[i].cause, arena);
		if (all->items[i].has_main_cause)
			redacted_problem(&all->items[i].main_cause, arena);
	}
	return all;
}

/* An operator has typed a reason for the team, and may have quoted anything in it. */
static const struct shared_state *redacted_shared(const struct shared_state *whole,
						  struct arena *arena)
{
	if (whole == NULL)
		return NULL;
	struct shared_state *state = arena_copy(arena, whole, 1, sizeof(*state));
	state->entries = arena_copy(arena, whole->entries, whole->count, sizeof(*whole->entries));
	for (size_t i = 0; i < state->count; i++)
		state->entries[i].reason = "";
	return state;
}

static const struct problems *redacted_problems(const struct problems *whole, struct arena *arena)
{
	if (whole == NULL)
		return NULL;
	struct problems *problems = arena_copy(arena, whole, 1, sizeof(*problems));
	struct problem *items = arena_copy(arena, whole->items, whole->count, sizeof(*items));
	for (size_t i = 0; i < whole->count; i++)
		redacted_problem(&items[i], arena);
	problems->items = items;
	problems->shared = redacted_shared(whole->shared, arena);
	problems->groups = redacted_groups(whole, arena);
	problems->incidents = redacted_incidents(live_incident_list(whole), arena);
	problems->impact.cause = redacted_statement(whole->impact.cause, ENTITY_RESOURCE);
	problems->users = impact_sentence(&problems->impact, arena);
	return problems;
}

/* An event from logs or a recording has only a finished sentence, so its kind has to do. */
static void redacted_past_event(struct event *event)
{
	const struct statement statement = {
		.name = text_if_empty(event->subject, "cluster"),
		.verb = VERB_COLON,
		.state = event_is_logged(event) ? change_kind_name(event->logged) : "changed",
		.location = text_if_empty(event->location, NULL),
	};
	sentence_print(&statement, event->text, sizeof(event->text));
	event_set_statement(event, &statement);
	memset(event->pieces, 0, sizeof(event->pieces));
	event->is_incident = false;
	event->outage_count = 0;
}

/* What holter has seen itself is a change of state, and a headline has no quote. */
static const struct events *redacted_events(struct redacted *redacted, const struct events *whole)
{
	struct events *events = events_copy(whole);
	if (events == NULL)
		return NULL;
	VEC_PUSH(&redacted->events, struct events *, events);
	for (size_t i = 0; i < events->ring.count; i++) {
		struct event *event = ring_edit(&events->ring, i);
		if (event->part != EVENT_SEEN)
			redacted_past_event(event);
	}
	for (size_t i = 0; i < events->summaries.count; i++) {
		struct event_incident parts = event_incident(ring_get(&whole->summaries, i));
		parts.reason = "";
		event_set_incident(ring_edit(&events->summaries, i), &parts);
	}
	return events;
}

static const struct day *redacted_day(const struct day *whole, struct arena *arena)
{
	if (whole == NULL)
		return NULL;
	struct day *day = arena_copy(arena, whole, 1, sizeof(*day));
	day->entities = arena_copy(arena, day->entities, day->entity_count, sizeof(*day->entities));
	for (size_t i = 0; i < day->entity_count; i++) {
		struct day_spans *spans = &day->entities[i].spans;
		spans->items = arena_copy(arena, spans->items, spans->count, sizeof(*spans->items));
		for (size_t k = 0; k < spans->count; k++)
			spans->items[k].cause = "the cause needs a login";
	}
	return day;
}

const struct world *redacted_make(struct redacted *redacted, const struct world *whole, size_t only)
{
	struct arena *arena = redacted->arena = arena_new();
	struct world *world = arena_copy(arena, whole, 1, sizeof(*world));
	struct world_cluster *clusters = arena_array(arena, whole->count, sizeof(*clusters));
	for (size_t i = 0; i < whole->count; i++) {
		const struct world_cluster *from = &whole->clusters[i];
		struct world_cluster *to = &clusters[i];
		*to = (struct world_cluster){
			.name = from->name,
			.labels = from->labels,
			.world = world,
			.snapshot = from->snapshot,
			.no_action = from->no_action,
			.demo = from->demo,
			.demo_text = from->demo_text,
			.label = from->label,
		};
		if (only != REDACTED_ALL && only != i)
			continue;
		/* Reports take only states and counters from these two. */
		to->cluster = from->cluster;
		to->history = from->history;
		to->problems = redacted_problems(from->problems, arena);
		to->events = redacted_events(redacted, from->events);
		to->day = redacted_day(from->day, arena);
		to->month = redacted_day(from->month, arena);
	}
	world->clusters = clusters;
	return world;
}

void redacted_done(struct redacted *redacted)
{
	VEC_FOREACH (struct events *, events, &redacted->events)
		events_free(*events);
	vec_done(&redacted->events);
	arena_free(redacted->arena);
}
