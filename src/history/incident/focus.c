/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Filters events and incidents down to one resource or node. */

#include "history/incident/focus.h"

#include <string.h>

#include "base/arena.h"
#include "base/map.h"
#include "base/same.h"
#include "base/text.h"
#include "history/incident/incidents.h"
#include "history/outages/incident_log.h"
#include "history/timeline/timeline.h"
#include "model/names.h"

/* An instance, "web:1", is its resource, too. */
static bool focus_is_resource(const char *name, const char *wanted)
{
	return name != NULL &&
	       (strcmp(name, wanted) == 0 ||
		(name_base_len(name) == strlen(wanted) && text_has_prefix(name, wanted)));
}

static bool focus_has_resource(const struct focus *focus, const struct timeline_event *event)
{
	return focus->resource == NULL || focus_is_resource(event->resource, focus->resource) ||
	       focus_is_resource(event->unit, focus->resource);
}

static bool focus_has_node(const struct focus *focus, const struct timeline_event *event)
{
	return focus->node == NULL || same_text(event->node, focus->node) ||
	       same_text(event->peer, focus->node);
}

const bool *focus_events(const struct focus *focus, const struct incidents *incidents,
			 struct arena *arena)
{
	const struct timeline *timeline = incidents->timeline;
	if (focus->resource == NULL && focus->node == NULL)
		return NULL;
	bool *shown = arena_array(arena, timeline->count + 1, sizeof(*shown));
	for (size_t i = 0; i < timeline->count; i++) {
		const struct timeline_event *event = &timeline->events[i];
		if (!focus_has_resource(focus, event) || !focus_has_node(focus, event))
			continue;
		for (size_t at = i; at != TIMELINE_NO_CAUSE && !shown[at];
		     at = timeline->events[at].cause)
			shown[at] = true;
		shown[incidents->groups.roots[i]] = true;
	}
	return shown;
}

bool focus_has_incident(const struct focus *focus, const struct incidents *incidents,
			const struct incident *incident)
{
	bool resource = focus->resource == NULL;
	bool node = focus->node == NULL;
	if (incident->recorded != NULL) {
		resource = resource || focus_is_resource(incident->recorded->name, focus->resource);
		node = node || same_text(incident->recorded->node, focus->node);
	}
	INCIDENT_EVENTS(incidents, incident, at)
	{
		resource = resource || focus_has_resource(focus, &incidents->timeline->events[at]);
		node = node || focus_has_node(focus, &incidents->timeline->events[at]);
	}
	for (size_t i = 0; !resource && i < incident->outage_count; i++)
		resource = focus_is_resource(incident->outages[i].name, focus->resource);
	return resource && node;
}

static const char *focus_nearest(const struct timeline *timeline, const char *wanted, bool of_nodes,
				 struct arena *arena)
{
	if (wanted == NULL)
		return NULL;
	const char **names = arena_array(arena, 2 * timeline->count + 1, sizeof(*names));
	struct map seen = { 0 };
	size_t count = 0;
	for (size_t i = 0; i < timeline->count; i++) {
		const struct timeline_event *event = &timeline->events[i];
		const char *const both[] = { of_nodes ? event->node : event->resource,
					     of_nodes ? event->peer : event->unit };
		for (size_t k = 0; k < 2; k++) {
			if (both[k] != NULL && map_add(&seen, both[k], count))
				names[count++] = both[k];
		}
	}
	bool is_known = map_get(&seen, wanted) != MAP_NONE;
	map_done(&seen);
	return is_known ? NULL : text_nearest(wanted, names);
}

const char *focus_suggest(const struct focus *focus, const struct incidents *incidents,
			  struct arena *arena)
{
	const char *resource = focus_nearest(incidents->timeline, focus->resource, false, arena);
	return resource != NULL ? resource
				: focus_nearest(incidents->timeline, focus->node, true, arena);
}
