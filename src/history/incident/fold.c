/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Collapses an incident's similar events into lines such as "5 resources started on node1". */

#include "history/incident/fold.h"

#include <stdbool.h>

#include "base/arena.h"
#include "base/name_list.h"
#include "base/same.h"
#include "base/text.h"
#include "history/incident/incidents.h"
#include "history/timeline/timeline.h"

/* Events of one kind go together if no pause between them is longer. */
#define PAUSE_MS 10000
/* An event can join one of this many groups. */
#define OPEN_MAX 16
/* At most this many entities are named; more are counted. */
#define NAMED_MAX 3

/* Events of one kind and location. */
struct group {
	const struct timeline_event *first;
	int64_t last_ms;
	enum severity severity;
	size_t count; /* of different entities */
	size_t times; /* how often the first of them occurs */
	const char *names[NAMED_MAX];
};

/* The words in "5 resources started on node1". NULL: events of this kind are not grouped. */
static const char *fold_text(enum timeline_kind kind)
{
	static const char *const words[TIMELINE_KIND_COUNT] = {
		[TIMELINE_START] = "resources started on",
		[TIMELINE_STOP] = "resources stopped on",
		[TIMELINE_PROMOTE] = "resources promoted on",
		[TIMELINE_DEMOTE] = "resources demoted on",
		[TIMELINE_RELOAD] = "resources reloaded on",
		[TIMELINE_FAILURE] = "", /* the texts differ, except those of retries */
		[TIMELINE_FENCING_FAILED] = "failed attempts to fence",
		[TIMELINE_LINK_DOWN] = "links down, reported by",
		[TIMELINE_LINK_UP] = "links up, reported by",
		[TIMELINE_SERVER_DOWN] = "servers down, reported by HAProxy on",
		[TIMELINE_SERVER_UP] = "servers up, reported by HAProxy on",
		[TIMELINE_TWO_PRIMARIES] = "backends with two primaries, reported by HAProxy on",
		[TIMELINE_BACKEND_DOWN] = "backends down, reported by HAProxy on",
	};
	return words[kind];
}

/* Whether several nodes can report the same entity, such as a server or link. */
static bool fold_is_seen_by_several(enum timeline_kind kind)
{
	return KIND_IN(kind, KIND(SERVER_DOWN) | KIND(SERVER_UP) | KIND(BACKEND_DOWN) |
				     KIND(TWO_PRIMARIES) | KIND(LINK_DOWN) | KIND(LINK_UP));
}

static bool fold_is_same(const struct group *group, const struct timeline_event *event)
{
	const struct timeline_event *first = group->first;
	return first->kind == event->kind && event->at_ms - group->last_ms <= PAUSE_MS &&
	       fold_text(event->kind) != NULL &&
	       (fold_is_seen_by_several(event->kind) ||
		same_text(timeline_event_location(first), timeline_event_location(event))) &&
	       (event->kind != TIMELINE_STOP || first->severity == event->severity) &&
	       (event->kind != TIMELINE_FAILURE || timeline_event_repeats(first, event));
}

static bool fold_is_named(const struct group *group, const char *subject)
{
	for (size_t i = 0; i < group->count && i < NAMED_MAX; i++) {
		if (same_text(group->names[i], subject))
			return true;
	}
	return false;
}

static void fold_add(struct vec *groups, const struct timeline_event *event)
{
	struct group *items = groups->items;
	struct group *group = NULL;
	const char *name = text_or(event->label, event->subject);
	for (size_t i = groups->count; i > 0 && groups->count - i < OPEN_MAX && group == NULL; i--)
		group = fold_is_same(&items[i - 1], event) ? &items[i - 1] : NULL;
	if (group == NULL) {
		group = vec_add(groups, sizeof(*group));
		group->first = event;
	}
	group->last_ms = event->at_ms;
	group->severity = severity_worse(group->severity, incident_event_severity(event));
	/* The first node has named them. */
	if (group->count > 0 && fold_is_seen_by_several(event->kind) &&
	    !same_text(group->first->node, event->node))
		return;
	/* Repeated failures are counted, but an entity that stops twice is one entity. */
	group->times += event->subject == NULL || same_text(group->first->subject, event->subject);
	if (event->kind != TIMELINE_FAILURE && event->kind != TIMELINE_FENCING_FAILED &&
	    fold_is_named(group, name))
		return;
	if (group->count < NAMED_MAX)
		group->names[group->count] = name;
	group->count++;
}

static const char *fold_describe(const struct group *group, struct arena *arena)
{
	const struct timeline_event *first = group->first;
	if (group->count == 1 && group->times <= 1)
		return first->text;
	if (group->count == 1 || first->kind == TIMELINE_FAILURE)
		return arena_printf(arena, "%s (%zu times)", first->text, group->times);
	char *text = arena_printf(arena, "%zu %s %s", group->count, fold_text(first->kind),
				  text_or(timeline_event_location(first), "?"));
	if (first->kind == TIMELINE_FENCING_FAILED)
		return first->detail == NULL ? text
					     : arena_printf(arena, "%s (%s)", text, first->detail);
	return arena_printf(arena, "%s: %s", text,
			    name_list_join(group->names, group->count, NAMED_MAX, arena));
}

/* Prefers grave groups, then early ones. Returns how many are left. */
static size_t fold_choose(const struct vec *groups, size_t max, bool *chosen)
{
	const struct group *items = groups->items;
	size_t left = groups->count;
	for (int severity = SEVERITY_CRITICAL; severity >= SEVERITY_OK && max > 0; severity--) {
		for (size_t i = 0; i < groups->count && max > 0; i++) {
			if ((int)items[i].severity != severity)
				continue;
			chosen[i] = true;
			max--;
			left--;
		}
	}
	return left;
}

/* Changes by people are in neither part: they are listed elsewhere. */
static bool fold_is_in_part(const struct timeline_event *event, enum fold_part part)
{
	switch (event->kind) {
	case TIMELINE_ACTION: return false;
	case TIMELINE_CONFIGURATION:
		return (event->flags & TIMELINE_BY_DRBD) != 0 && part == FOLD_CLUSTER;
	case TIMELINE_START:
	case TIMELINE_PROMOTE:
	case TIMELINE_DEMOTE:
	case TIMELINE_RELOAD:
	case TIMELINE_FENCED:
	case TIMELINE_FENCING_FAILED:
	case TIMELINE_NEW_DC: return part == FOLD_CLUSTER;
	/* The resource may also have stopped by itself. */
	case TIMELINE_STOP: return (event->severity < SEVERITY_WARNING) == (part == FOLD_CLUSTER);
	default: return part == FOLD_HAPPENED;
	}
}

struct vec incident_fold(const struct incidents *incidents, const struct incident *incident,
			 enum fold_part part, size_t max, struct arena *arena, size_t *left)
{
	struct vec groups = { 0 };
	struct vec lines = { 0 };
	INCIDENT_EVENTS(incidents, incident, i)
	{
		if (fold_is_in_part(&incidents->timeline->events[i], part))
			fold_add(&groups, &incidents->timeline->events[i]);
	}
	const struct group *items = groups.items;
	bool *chosen = arena_array(arena, groups.count + 1, sizeof(*chosen));
	*left = fold_choose(&groups, max, chosen);
	for (size_t i = 0; i < groups.count; i++) {
		if (chosen[i])
			VEC_ADD(&lines, struct folded, items[i].first->at_ms, items[i].severity,
				fold_describe(&items[i], arena));
	}
	vec_done(&groups);
	return lines;
}
