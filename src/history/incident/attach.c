/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Matches the events from logs to recorded incidents, by time and subject. */

#include "history/incident/attach.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "history/timeline/event_group.h"
#include "history/timeline/timeline.h"
#include "model/profile_names.h"

/* A problem follows its event within this time. */
#define LAG_MS 15000
/* The same for events that are counted by the minute, or take time to do harm. */
#define SLOW_LAG_MS 60000
/* Clocks of nodes differ by this much. */
#define CLOCKS_MS 2000
/* An event group is compared with so many incidents, the latest open ones, to keep the cost
 * linear. */
#define CANDIDATES_MAX 64

/* What an event has in common with an incident. */
enum overlap {
	OVERLAP_NONE,
	OVERLAP_TIME,
	OVERLAP_EFFECT,
	OVERLAP_LOCATION,
	OVERLAP_SUBJECT,
	OVERLAP_COUNT
};

/* An entry of the incident log. A large outage hits as many services as it has events. */
struct attach_target {
	const struct incident_log_entry *entry;
	struct map services; /* a set */
};

struct map attach_index_services(const struct incident_log_entry *entry)
{
	struct map set = { 0 };
	for (size_t i = 0; entry != NULL && i < entry->services.count; i++)
		map_add(&set, entry->services.items[i], i);
	return set;
}

static bool attach_is_among(struct names names, const struct timeline_event *event)
{
	const char *const own[] = { event->subject, event->resource, event->unit, event->backend };
	for (size_t i = 0; i < ARRAY_SIZE(own); i++) {
		if (own[i] != NULL && text_is_among(names.items, names.count, own[i]))
			return true;
	}
	return false;
}

static bool attach_is_of_service(const struct attach_target *target,
				 const struct timeline_event *event)
{
	const char *const own[] = { event->subject, event->resource, event->unit, event->backend };
	for (size_t i = 0; i < ARRAY_SIZE(own); i++) {
		if (map_get(&target->services, own[i]) != MAP_NONE)
			return true;
	}
	return false;
}

/* The node of a proxy's event is only where it was reported. */
static bool attach_is_on_node(const struct timeline_event *event, const char *node)
{
	if (event->backend != NULL)
		return event->server != NULL && profile_names_has_node(event->server, node);
	return same_text(timeline_event_location(event), node) || same_text(event->peer, node);
}

static enum overlap attach_find_overlap(const struct attach_target *target,
					const struct timeline_event *event)
{
	const struct incident_log_entry *entry = target->entry;
	const bool is_here = entry->node == NULL || attach_is_on_node(event, entry->node);
	const bool is_named = attach_is_among((struct names){ &entry->name, 1 }, event);
	/* What happens while holter cannot see is another matter. */
	if (entry->depth == DEPTH_VIEW)
		return attach_is_of_service(target, event) ? OVERLAP_EFFECT : OVERLAP_NONE;
	if (same_text(event->subject, entry->subject))
		return OVERLAP_SUBJECT;
	if ((is_named && is_here) ||
	    (entry->depth == DEPTH_CLUSTER && timeline_event_stops_cluster(event)))
		return OVERLAP_LOCATION;
	if (is_named || (is_here && entry->depth >= DEPTH_HOST) ||
	    attach_is_among(entry->touched, event) || attach_is_of_service(target, event))
		return OVERLAP_EFFECT;
	const bool is_timely = llabs(event->at_ms - entry->from_ms) <= LAG_MS;
	return is_timely && event->severity >= SEVERITY_WARNING ? OVERLAP_TIME : OVERLAP_NONE;
}

/* Planned work can lead to an incident, but is no part of one that had begun before. */
static bool attach_is_in_time(const struct attach_target *target, const struct timeline_event *root)
{
	const struct incident_log_entry *entry = target->entry;
	if (timeline_event_is_work(root))
		return root->at_ms - root->within_ms <= entry->from_ms + CLOCKS_MS;
	return root->kind == TIMELINE_CLIENTS_FAILED || root->at_ms >= entry->from_ms - LAG_MS ||
	       attach_find_overlap(target, root) >= OVERLAP_LOCATION;
}

/* The higher, the better an event group fits; 0: not at all. Only what it took down counts. */
static unsigned attach_score(const struct timeline *t, const struct event_groups *groups,
			     size_t root, const struct attach_target *target)
{
	const struct timeline_event *first = &t->events[root];
	enum overlap best = OVERLAP_NONE;
	if (!attach_is_in_time(target, first))
		return 0;
	for (size_t at = root; at != TIMELINE_NO_CAUSE;
	     at = at == root ? groups->first[root] : groups->next[at]) {
		const struct timeline_event *event = &t->events[at];
		const bool is_loss =
			event->severity >= SEVERITY_WARNING ||
			KIND_IN(event->kind, KIND(STOP) | KIND(DEMOTE) | KIND(PACEMAKER_STOPPED));
		const enum overlap overlap =
			is_loss ? attach_find_overlap(target, event) : OVERLAP_NONE;
		if (!timeline_event_is_work(first) ||
		    (overlap > OVERLAP_TIME && event->at_ms >= target->entry->from_ms - LAG_MS))
			best = MAX(best, overlap);
	}
	return best == OVERLAP_NONE ? 0 : attach_find_overlap(target, first) * OVERLAP_COUNT + best;
}

/* The entries that the next events can belong to. */
struct candidates {
	size_t items[CANDIDATES_MAX];
	size_t count;
	size_t next; /* in the incident log */
};

static void attach_advance(struct candidates *open, const struct incident_log *incident_log,
			   int64_t at_ms)
{
	size_t kept = 0;
	for (size_t i = 0; i < open->count; i++) {
		if (incident_log_until_ms(incident_log_at(incident_log, open->items[i])) +
			    CLOCKS_MS >=
		    at_ms)
			open->items[kept++] = open->items[i];
	}
	open->count = kept;
	for (; open->next < incident_log->entries.count; open->next++) {
		const struct incident_log_entry *entry = incident_log_at(incident_log, open->next);
		if (entry->from_ms - SLOW_LAG_MS > at_ms)
			return;
		if (incident_log_until_ms(entry) + CLOCKS_MS < at_ms)
			continue;
		if (open->count == CANDIDATES_MAX)
			memmove(open->items, open->items + 1, --open->count * sizeof(*open->items));
		open->items[open->count++] = open->next;
	}
}

/* Of those that fit equally well, the last one that has begun. */
static size_t attach_choose(const struct timeline *t, const struct event_groups *groups,
			    size_t root, const struct attach_target *targets,
			    const struct candidates *open)
{
	size_t best = ATTACH_NONE;
	unsigned best_score = 0;
	for (size_t i = 0; i < open->count; i++) {
		const struct attach_target *target = &targets[open->items[i]];
		const unsigned score = attach_score(t, groups, root, target);
		const bool has_begun = target->entry->from_ms <= t->events[root].at_ms + CLOCKS_MS;
		if (score > best_score || (score > 0 && score == best_score && has_begun)) {
			best = open->items[i];
			best_score = score;
		}
	}
	return best;
}

size_t *attach_groups(const struct timeline *timeline, const struct event_groups *groups,
		      const struct incident_log *incident_log)
{
	size_t *entries = xcalloc(timeline->count, sizeof(*entries));
	struct attach_target *targets = xcalloc(incident_log->entries.count, sizeof(*targets));
	struct candidates open = { .count = 0 };
	for (size_t i = 0; i < incident_log->entries.count; i++) {
		targets[i].entry = incident_log_at(incident_log, i);
		targets[i].services = attach_index_services(targets[i].entry);
	}
	for (size_t i = 0; i < timeline->count; i++) {
		const struct timeline_event *event = &timeline->events[i];
		attach_advance(&open, incident_log, event->at_ms);
		if (event->kind == TIMELINE_PROBLEM)
			entries[i] = event->entry;
		else if (groups->roots[i] == i)
			entries[i] = attach_choose(timeline, groups, i, targets, &open);
		else
			entries[i] = ATTACH_NONE;
	}
	for (size_t i = 0; i < incident_log->entries.count; i++)
		map_done(&targets[i].services);
	free(targets);
	return entries;
}

void attach_add_events(struct timeline *timeline, const struct incident_log *incident_log,
		       int64_t since_ms)
{
	if (incident_log->entries.count == 0)
		return;
	struct event_groups groups = event_groups_make(timeline);
	size_t *entries = attach_groups(timeline, &groups, incident_log);
	bool *has_group = xcalloc(incident_log->entries.count, sizeof(*has_group));
	struct vec added = { 0 };
	/* Failed requests are only a symptom. */
	for (size_t i = 0; i < timeline->count; i++) {
		if (entries[i] != ATTACH_NONE &&
		    timeline->events[i].kind != TIMELINE_CLIENTS_FAILED)
			has_group[entries[i]] = true;
	}
	for (size_t i = 0; i < incident_log->entries.count; i++) {
		const struct incident_log_entry *entry = incident_log_at(incident_log, i);
		const int64_t at_ms = MAX(entry->from_ms, since_ms);
		if (!has_group[i])
			VEC_ADD(&added, struct timeline_event, .at_ms = at_ms, .began_ms = at_ms,
				.kind = TIMELINE_PROBLEM,
				.severity = MAX(entry->peak, SEVERITY_WARNING), .node = entry->node,
				.subject = entry->subject, .text = entry->what, .source_count = 1,
				.entry = i, .cause = TIMELINE_NO_CAUSE);
	}
	event_groups_done(&groups);
	timeline_insert(timeline, added.items, added.count);
	vec_done(&added);
	free(has_group);
	free(entries);
}
