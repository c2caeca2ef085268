/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds who deliberately caused a problem, such as the operator who put a node in standby. */

#include "report/problems/author.h"

#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/host.h"
#include "base/same.h"
#include "base/short_names.h"
#include "base/text.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/changes/old_values.h"
#include "diagnosis/rules/problems.h"
#include "model/action_note.h"
#include "model/cib.h"
#include "model/network/action_note_list.h"
#include "model/override.h"
#include "model/problem.h"
#include "model/shared_state.h"
#include "report/tables/cell.h"
#include "report/tables/table.h"

/* A change of the configuration and its effect are seen within this time. */
#define TOGETHER_MS INT64_C(5000)

/* Whether a node runs in another one. If somebody has stopped it, that is reported for the resource that it runs in. */
static bool author_is_inside(const struct cluster *cluster, const char *name)
{
	const struct cluster_node *node = cluster == NULL ? NULL : cluster_node_find(cluster, name);
	return node != NULL && pacemaker_node_is_inner(node->pcmk);
}

/* Whether a person wanted the problem: leftovers, a node that was stopped, servers that were taken out of use. */
static bool author_is_intended(const struct world_cluster *wc, size_t at)
{
	const struct problems *problems = wc->problems;
	const struct problem *problem = &problems->items[at];
	if (problem_is_leftover(problems, problem))
		return true;
	if (problem->id == PROBLEM_NODE_OFFLINE)
		return problem->severity == SEVERITY_WARNING &&
		       !author_is_inside(wc->cluster, problem->about.name);
	return problem->by_person || problem->id == PROBLEM_STONITH_DISABLED;
}

/* Only Pacemaker's configuration has the name of the person who changed it. There is none for a stopped node, or a server of HAProxy. */
static bool author_is_configured(const struct problem *problem)
{
	return problem->id != PROBLEM_NODE_OFFLINE && problem->haproxy == NULL;
}

/* Adds the command that shows who was logged in on a host. */
static struct author author_with_logins(const struct world_cluster *wc, const char *text,
					const char *host, struct arena *arena)
{
	const struct names last = { REMEDY_WORDS("last") };
	return (struct author){ .words = text,
				.command = logins_command(&wc->snapshot->logins, host, LOGIN_READS,
							  last, arena) };
}

static struct author author_of_change(const struct world_cluster *wc, const struct event *change,
				      struct arena *arena)
{
	const struct statement statement = event_statement(change);
	const char *tool = arena_prefixed(arena, " via ", statement.reason);
	if (statement.location == NULL)
		return (struct author){ .words =
						arena_printf(arena, "%s%s", statement.name, tool) };
	const char *text =
		arena_printf(arena, "%s%s on %s", statement.name, tool, statement.location);
	if (strcmp(statement.name, "root") != 0 ||
	    !host_check(statement.location, strlen(statement.location), NULL))
		return (struct author){ .words = text };
	return author_with_logins(wc, arena_printf(arena, "%s; to see who was logged in", text),
				  statement.location, arena);
}

/* The name of the changed item in events; NULL: no person can have changed it. */
static const char *author_changed_name(const struct world_cluster *wc, const struct problem *p,
				       struct arena *arena)
{
	if (p->id == PROBLEM_LEFTOVER_CONSTRAINT)
		return p->subject;
	const char *option = problem_rule_of(p->id)->option;
	if (option == NULL || p->about.kind == ENTITY_CLUSTER)
		return option;
	const struct cib *cib = cluster_cib(wc->cluster);
	const struct cib_resource *r = cib_resource_find(cib, p->about.name);
	for (size_t i = 0; r != NULL && i < r->meta.count; i++) {
		const struct cib_pair *meta = &r->meta.items[i];
		if (text_is_choice(option, meta->name) && override_is_set(meta->name, meta->value))
			return arena_printf(arena, "%s@%s", meta->name, text_or(meta->from, r->id));
	}
	return arena_printf(arena, "%.*s@%s", (int)strcspn(option, "|"), option, p->about.name);
}

/* The author of the last change of the configuration, which may be another change; or NULL. */
static const char *author_of_last_change(const struct world_cluster *wc, struct arena *arena)
{
	const struct pacemaker *p = table_pacemaker(wc);
	const char *user = p == NULL ? NULL : p->summary.change_user;
	if (user == NULL || pcmk_is_own_change(user, p->summary.change_client))
		return NULL;
	char when[SCRATCH_SIZE];
	const char *tool = p->summary.change_client;
	const char *node = p->summary.change_origin;
	stamp_words(&p->summary.last_change, wc->cluster->snapshot->wall_ms, when, sizeof(when));
	return arena_printf(arena, "possibly %s (last change%s%s%s%s)", user,
			    when[0] == '\0' ? "" : " ", when, arena_prefixed(arena, ", ", tool),
			    arena_prefixed(arena, " on ", node));
}

/* Only people who were logged in on HAProxy's host can have sent it a command. */
static struct author author_of_balancer(const struct world_cluster *wc, const struct problem *p,
					struct arena *arena)
{
	for (size_t i = 0; wc->cluster != NULL && i < wc->cluster->instance_count; i++) {
		const struct cluster_instance *instance = &wc->cluster->instances[i];

		if (instance->node == CLUSTER_NONE || !same_text(p->haproxy, instance->name))
			continue;
		const char *node = wc->cluster->nodes[instance->node].name;
		if (host_check(node, strlen(node), NULL))
			return author_with_logins(wc, "unknown; to see who was logged in", node,
						  arena);
	}
	return (struct author){
		.words = "unknown; to see who was logged in, run \"last\" on the HAProxy host"
	};
}

/* The change of the configuration that was seen together with the problem, or NULL. One that names
 * its setting is an action's, and author_of_action() has judged those. */
static const struct event *author_find_change(const struct world_cluster *wc,
					      const struct problem *problem)
{
	const struct event *found = NULL;
	int64_t least_ms = TOGETHER_MS;
	size_t count = author_is_configured(problem) && problem->since_ms >= 0
			       ? events_count(wc->events)
			       : 0;
	for (size_t i = 0; i < count; i++) {
		const struct event *event = events_newest(wc->events, i);
		int64_t apart_ms = llabs(event->wall_ms - problem->since_ms);
		if (apart_ms > least_ms || event->kind != EVENT_CHANGE || event->changed[0] != '\0')
			continue;
		found = event;
		least_ms = apart_ms;
	}
	return found;
}

/* The author of a change before the first reading. The events of the last day, from the nodes' logs, have the authors; without such an
 * event, this names the author of the last change, who may be somebody else. */
static const char *author_from_events(const struct world_cluster *wc, const struct problem *p,
				      struct arena *arena)
{
	const char *changed = author_changed_name(wc, p, arena);
	size_t count = changed == NULL ? 0 : events_count(wc->events);
	for (size_t i = 0; i < count; i++) {
		const struct event *event = events_newest(wc->events, i);
		if (event->part != EVENT_SEEN && text_has_word(event->changed, changed) &&
		    (p->since_ms < 0 || event->wall_ms <= p->since_ms + TOGETHER_MS))
			return event_statement(event).state;
	}
	if (p->change != NULL && p->change->by != NULL)
		return p->change->by;
	return author_of_last_change(wc, arena);
}

/* The name of what an action must have changed to cause the problem, or NULL. */
static const char *author_noted_name(const struct world_cluster *wc, const struct problem *p,
				     struct arena *arena)
{
	if (p->id == PROBLEM_NODE_OFFLINE)
		return arena_printf(arena, ACTION_NOTE_PACEMAKER "%s", p->about.name);
	if (p->about.kind == ENTITY_SERVER)
		return arena_printf(arena, ACTION_NOTE_SERVER "%s", p->about.name);
	return author_changed_name(wc, p, arena);
}

static bool author_is_during(const struct problem *p, int64_t from_ms, int64_t to_ms)
{
	return p->since_ms >= from_ms - TOGETHER_MS && p->since_ms <= to_ms + TOGETHER_MS;
}

/* The action during which the problem began. If its beginning is unknown, the last change of the
 * item, which may be no action. Or NULL. */
static const struct event *author_find_action(const struct world_cluster *wc,
					      const struct problem *p, const char *name)
{
	for (size_t i = 0; i < events_count(wc->events); i++) {
		const struct event *event = events_newest(wc->events, i);
		if (text_has_word(event->changed, name) &&
		    (p->since_ms < 0 ||
		     (event->logged == TIMELINE_ACTION &&
		      author_is_during(p, event->wall_ms - event->lasted_ms, event->wall_ms))))
			return event;
	}
	return NULL;
}

/* What is known of the last change of a problem's setting. */
struct author_clues {
	const struct problem *problem;
	const char *name;
	const struct event *event; /* or NULL */
	const char *request; /* of a shared entry, which has no note; else NULL */
};

/* Without `words` if the action cannot have caused the problem. */
static struct author author_of_note(const struct author_clues *clues,
				    const struct action_note *note, bool is_last_change,
				    struct arena *arena)
{
	const struct problem *p = clues->problem;
	const int64_t end_ms = note->id + action_note_span_ms(note);
	if (!text_has_word(note->changed, clues->name) ||
	    (p->since_ms >= 0 && !author_is_during(p, note->id, end_ms)) ||
	    (clues->event != NULL && clues->event->wall_ms > end_ms + TOGETHER_MS))
		return (struct author){ .words = NULL };
	/* Somebody else may have undone and repeated it before holter looked. */
	const bool is_sure = p->since_ms >= 0 || clues->event != NULL ||
			     (author_is_configured(p) && is_last_change);
	const char *words = arena_printf(arena, "%s%s", is_sure ? "" : "possibly ",
					 action_note_author(note, clues->request, arena));
	return (struct author){ .words = words, .action = words, .is_intended = is_sure };
}

static bool author_has_seen_recovery(const struct world_cluster *wc, const char *subject,
				     int64_t since_ms)
{
	for (size_t i = 0; i < events_count(wc->events); i++) {
		const struct event *event = events_newest(wc->events, i);
		if (event->severity == SEVERITY_OK && event->wall_ms > since_ms &&
		    strcmp(event->subject, subject) == 0)
			return true;
	}
	return false;
}

static struct author author_of_override(const struct world_cluster *wc, struct author_clues clues,
					const struct shared_entry *entry, struct arena *arena)
{
	const struct action_note note = { .id = entry->from_ms,
					  .user = entry->user,
					  .changed = entry->settings,
					  .reason = entry->reason,
					  .outcome = NOTE_DONE,
					  .took_ms = entry->until_ms - entry->from_ms };
	if (entry->kind != SHARED_OVERRIDE || !text_has_word(entry->settings, clues.name))
		return (struct author){ .words = NULL };
	/* The entry stays if another tool lifts the override, which somebody may then set again. */
	const bool is_untouched = shared_state_is_untouched(wc->problems->shared, entry);
	const struct old_value *change = clues.problem->change;
	if (!is_untouched && change != NULL && change->at_ms > entry->until_ms + TOGETHER_MS)
		return (struct author){ .words = NULL };
	/* HAProxy dates a drain anew after a reload, or when the drained server has been restarted. A
	 * new console dates a ban by the arrival of the CIB. */
	struct problem undated = *clues.problem;
	const int64_t found_ms = undated.since_ms - wc->problems->shared->watched_ms;
	const bool is_misdated =
		undated.about.kind == ENTITY_SERVER
			? !author_has_seen_recovery(wc, undated.about.name, entry->until_ms)
			: found_ms >= 0 && found_ms <= SHARED_STATE_LEARNING_MS;
	if (is_misdated && undated.since_ms > entry->until_ms + TOGETHER_MS)
		undated.since_ms = -1;
	clues.problem = &undated;
	clues.request = entry->what;
	return author_of_note(&clues, &note, is_untouched, arena);
}

/* The shared state outlasts the notes, but only has the actions that have ended. */
static struct author author_of_notes(const struct world_cluster *wc,
				     const struct author_clues *clues, struct arena *arena)
{
	const struct shared_state *shared = wc->problems->shared;
	struct author author = { .words = NULL };
	for (size_t i = 0; shared != NULL && i < shared->count && author.words == NULL; i++)
		author = author_of_override(wc, *clues, &shared->entries[i], arena);
	const struct action_notes notes = action_note_list(wc->cluster, arena);
	const struct action_note *last = action_note_list_at_last_change(&notes, wc->cluster);
	for (size_t i = 0; i < notes.count && !author.is_intended; i++) {
		const struct action_note *note = &notes.items[i];
		const struct author noted = author_of_note(clues, note, note == last, arena);
		if (noted.words != NULL)
			return noted;
	}
	return author;
}

/* The action with holter that has caused the problem. Without `words` if there is none. */
static struct author author_of_action(const struct world_cluster *wc, const struct problem *p,
				      struct arena *arena)
{
	/* Of a setting that was changed again, the problem is as old as the first change. */
	const struct old_value *change = author_is_configured(p) ? p->change : NULL;
	if (change != NULL && (change->action != NULL || !change->is_recalled))
		return (struct author){ .words = change->action,
					.action = change->action,
					.is_intended = change->is_intended };
	const char *name = author_noted_name(wc, p, arena);
	if (name == NULL)
		return (struct author){ .words = NULL };
	const struct event *event = author_find_action(wc, p, name);
	if (event != NULL && event->logged != TIMELINE_ACTION)
		return (struct author){ .words = NULL };
	const struct author noted =
		author_of_notes(wc, &(struct author_clues){ p, name, event, NULL }, arena);
	if (noted.words != NULL)
		return noted;
	const char *logged = event == NULL ? NULL : event_statement(event).state;
	return (struct author){ .words = logged, .action = logged, .is_intended = event != NULL };
}

const char *author_setting(const struct world_cluster *wc, size_t problem, struct arena *arena)
{
	return author_is_intended(wc, problem)
		       ? author_noted_name(wc, &wc->problems->items[problem], arena)
		       : NULL;
}

struct author author_find(const struct world_cluster *wc, size_t problem, struct arena *arena)
{
	const struct problem *p = &wc->problems->items[problem];
	if (!author_is_intended(wc, problem))
		return (struct author){ .words = NULL };
	const struct author own = author_of_action(wc, p, arena);
	if (own.words != NULL)
		return own;
	const struct event *change = author_find_change(wc, p);
	if (change != NULL)
		return author_of_change(wc, change, arena);
	if (author_is_configured(p)) {
		const char *text = author_from_events(wc, p, arena);
		return (struct author){ .words = text_or(text, "unknown"),
					.is_blank = text == NULL };
	}
	if (p->id != PROBLEM_NODE_OFFLINE)
		return author_of_balancer(wc, p, arena);
	const char *node = p->about.name;
	if (!host_check(node, strlen(node), NULL))
		return (struct author){ .words = "unknown", .is_blank = true };
	return author_with_logins(wc, "unknown; if the host is up, check", node, arena);
}

const char *author_owner(const struct world_cluster *wc, size_t problem, struct arena *arena)
{
	return problem == PROBLEM_NO_CAUSE ? NULL : author_find(wc, problem, arena).action;
}

const char *author_text(const struct world_cluster *wc, size_t problem, struct arena *arena)
{
	const struct author author = author_find(wc, problem, arena);
	if (author.command == NULL)
		return author.words;
	return arena_printf(arena, "%s: %s", author.words, short_names_keep(author.command));
}
