/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Collects the incidents in a recording, and keeps the final state of each. */

#include "history/outages/incident_log.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/by_time.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/wording/headline.h"

/* An id from a first look has no time, so a later recorder can use it for another incident. The
 * time at which it was seen tells them apart, but a clock step leaves an error in that. */
#define SEEN_WITHIN_MS 5000

/* A fault that is this much older than the one that absorbed it was no symptom of that. */
#define SYMPTOM_MS 15000

static struct names incident_log_name_services(const struct service_cost *costs, size_t count,
					       struct arena *arena)
{
	const char **services = arena_array(arena, count, sizeof(*services));
	for (size_t i = 0; i < count; i++)
		services[i] = costs[i].service;
	return (struct names){ services, count };
}

struct incident_log_entry incident_log_describe(const struct live_incident *incident,
						struct arena *arena)
{
	const struct live_incident past = live_incident_in_hindsight(incident);
	const struct live_incident bare = { .cause = past.cause,
					    .location = past.location,
					    .fencings = past.fencings,
					    .fencing_count = past.fencing_count,
					    .began_ms = CLOCK_UNKNOWN };
	const struct statement *statement = &past.cause.statement;
	const bool is_planned =
		past.location.is_standing && past.fencing_count == 0 &&
		(past.cause.id == PROBLEM_NODE_STANDBY || headline_is_clean_stop(incident));
	/* Planned work is an incident while it hits a service. A setting can keep one stopped for
	 * good, so that counts only while it is critical. */
	const bool does_harm = live_incident_count_hit(incident) > 0 &&
			       (is_planned || incident->severity == SEVERITY_CRITICAL);
	const size_t touched_count = incident->touched.count + incident->fencing_count;
	const char **touched = arena_array(arena, touched_count, sizeof(*touched));
	for (size_t i = 0; i < incident->touched.count; i++)
		touched[i] = incident->touched.items[i].name;
	for (size_t i = 0; i < incident->fencing_count; i++)
		touched[incident->touched.count + i] = incident->fencings[i].node;
	return (struct incident_log_entry){
		.id = incident->id,
		.merged_into = incident->merged_into,
		.code = past.cause.code,
		.subject = past.cause.subject,
		.what = headline_summary(&bare, arena),
		/* That of a lost node or a dead resource is only what Pacemaker had done so far. */
		.why = past.location.is_lost_node || past.cause.id == PROBLEM_RESOURCE_DEAD
			       ? NULL
			       : text_or(statement->why, statement->reason),
		.summary = incident->phase == LIVE_OVER ? headline_summary(incident, arena) : NULL,
		.name = past.location.at.name,
		.node = past.location.at.node,
		.touched = { touched, touched_count },
		.services =
			incident_log_name_services(incident->costs, incident->cost_count, arena),
		.costs = incident->costs,
		.quotes = past.cause.quotes,
		.differences = past.cause.differences,
		.difference_count = past.cause.difference_count,
		.depth = past.location.depth,
		.peak = incident->peak,
		.is_standing = incident->location.is_standing && !does_harm,
		.is_planned = is_planned,
		.is_withdrawn = live_incident_is_withdrawn(incident),
		.seen_ms = incident->seen_ms,
		.from_ms = incident->began_ms < 0 ? incident->seen_ms : incident->began_ms,
		.to_ms = incident->ended_ms,
	};
}

struct incident_log_entry incident_log_describe_rest(const struct live_incidents *all)
{
	return (struct incident_log_entry){
		.id = "",
		.code = "",
		.subject = "",
		.what = "",
		.name = "",
		.services = incident_log_name_services(all->unclaimed, all->unclaimed_count,
						       all->arena),
		.costs = all->unclaimed,
		.is_standing = true,
	};
}

/* MAP_NONE if it is new. */
static size_t incident_log_find(const struct incident_log *incident_log,
				const struct incident_log_entry *entry, int64_t at_ms)
{
	const size_t index = map_get(&incident_log->latest, entry->id);
	if (index == MAP_NONE)
		return MAP_NONE;
	const struct incident_log_entry *known = incident_log_at(incident_log, index);
	const bool continues = entry->to_ms != CLOCK_UNKNOWN || known->to_ms == at_ms ||
			       llabs(known->seen_ms - entry->seen_ms) < SEEN_WITHIN_MS;
	return continues ? index : MAP_NONE;
}

/* Whether an open incident was only the first symptom of the planned work that it now turns into. */
static bool incident_log_was_planned(const struct incident_log_entry *known,
				     const struct incident_log_entry *work, int64_t at_ms)
{
	return known->is_cut && known->depth <= DEPTH_SERVERS && work->depth > known->depth &&
	       at_ms - known->seen_ms < SYMPTOM_MS;
}

static void incident_log_update(struct incident_log *incident_log,
				const struct incident_log_entry *entry, int64_t at_ms)
{
	size_t index = incident_log_find(incident_log, entry, at_ms);
	/* A fault ends when only a risk or planned work is left of it. */
	if (entry->is_standing) {
		if (index == MAP_NONE)
			return;
		struct incident_log_entry *known = incident_log_at(incident_log, index);
		known->is_withdrawn |= incident_log_was_planned(known, entry, at_ms);
		known->is_cut = false;
		/* Requests that were still open at the end are counted afterward. */
		known->services = entry->services;
		known->costs = entry->costs;
		known->summary = entry->services.count > 0 ? entry->summary : NULL;
		return;
	}
	if (index == MAP_NONE) {
		index = incident_log->entries.count;
		vec_add(&incident_log->entries, sizeof(*entry));
		map_set(&incident_log->latest, entry->id, index);
	}
	struct incident_log_entry *kept = incident_log_at(incident_log, index);
	*kept = *entry;
	/* A diagnosis is dated by the document that led to it, with which the recording may end. */
	kept->from_ms = MIN(kept->from_ms, at_ms);
	kept->to_ms = MIN(kept->to_ms, at_ms);
	if (entry->to_ms == CLOCK_UNKNOWN)
		VEC_PUSH(&incident_log->open, size_t, index);
}

/* Each diagnosis repeats the latest outage of each cost, also of incidents that are over. */
static void incident_log_note_outage(struct incident_log *incident_log,
				     const struct incident_log_entry *entry,
				     const struct service_cost *cost, int64_t at_ms)
{
	size_t index = map_get(&incident_log->latest_outages, cost->service);
	struct incident_log_outage latest = { .earlier = MAP_NONE };
	if (index != MAP_NONE)
		latest = *incident_log_outage_at(incident_log, index);
	/* The diagnosis that ends an outage can list the incident that takes over first. */
	if (latest.earlier != MAP_NONE && cost->down_to_ms <= latest.from_ms) {
		struct incident_log_outage *ended =
			incident_log_outage_at(incident_log, latest.earlier);
		if (ended->from_ms == cost->down_from_ms) {
			ended->to_ms = cost->down_to_ms;
			ended->is_open = false;
		}
	}
	if (cost->down_from_ms != latest.from_ms) {
		if (cost->down_to_ms <= latest.to_ms && cost->down_from_ms < latest.from_ms)
			return;
		/* An incident can claim the last seconds of an outage that none had. */
		if (index != MAP_NONE)
			incident_log_outage_at(incident_log, index)->to_ms =
				MIN(latest.to_ms, cost->down_from_ms);
		VEC_ADD(&incident_log->outages, struct incident_log_outage,
			.service = cost->service, .from_ms = cost->down_from_ms, .earlier = index);
		index = incident_log->outages.count - 1;
		map_set(&incident_log->latest_outages, cost->service, index);
	}
	struct incident_log_outage *outage = incident_log_outage_at(incident_log, index);
	outage->id = entry->id;
	outage->seen_ms = at_ms;
	outage->was_down |= cost->was_down && cost->spared_ms == 0;
	outage->to_ms = cost->down_to_ms;
	outage->is_open = cost->down_to_ms >= CLOCK_END_MS;
	if (outage->is_open) {
		outage->is_counted |= cost->failed_requests > 0;
		VEC_PUSH(&incident_log->open_outages, size_t, index);
	}
	/* What the incident has learned since also holds for its earlier outages. */
	const bool is_certain =
		(cost->was_down || cost->failed_requests > 0) && !entry->is_withdrawn;
	while (outage->is_certain != is_certain || !same_text(outage->what, entry->what)) {
		outage->is_certain = is_certain;
		outage->what = entry->what;
		outage->is_planned = entry->is_planned;
		if (outage->earlier == MAP_NONE)
			return;
		outage = incident_log_outage_at(incident_log, outage->earlier);
		if (outage->to_ms < entry->from_ms || !same_text(outage->id, entry->id))
			return;
	}
}

static void incident_log_note_turn(struct vec *turns, int64_t at_ms, bool holds)
{
	if (holds != (turns->count % 2 == 1))
		VEC_PUSH(turns, int64_t, at_ms);
}

void incident_log_note(struct incident_log *incident_log, int64_t at_ms, const struct vec *entries)
{
	bool has_visibility = entries != NULL;
	bool sees_outages = false;
	VEC_FOREACH (const size_t, index, &incident_log->open) {
		incident_log_at(incident_log, *index)->to_ms = at_ms;
		incident_log_at(incident_log, *index)->is_cut = true;
	}
	VEC_FOREACH (const size_t, index, &incident_log->open_outages)
		incident_log_outage_at(incident_log, *index)->to_ms = at_ms;
	incident_log->open.count = incident_log->open_outages.count = 0;
	for (size_t i = 0; entries != NULL && i < entries->count; i++) {
		const struct incident_log_entry *entry =
			(const struct incident_log_entry *)entries->items + i;
		incident_log_update(incident_log, entry, at_ms);
		for (size_t k = 0; entry->merged_into == NULL && k < entry->services.count; k++) {
			if (entry->costs[k].down_from_ms > 0)
				incident_log_note_outage(incident_log, entry, &entry->costs[k],
							 at_ms);
		}
		if (entry->depth == DEPTH_VIEW && entry->to_ms == CLOCK_UNKNOWN)
			has_visibility = false;
		sees_outages |= entry->sees_outages;
	}
	incident_log_note_turn(&incident_log->watched, at_ms, has_visibility);
	incident_log_note_turn(&incident_log->complete, at_ms, sees_outages);
}

static bool incident_log_is_part(const struct incident_log *incident_log,
				 const struct incident_log_entry *entry)
{
	if (entry->merged_into == NULL)
		return false;
	const size_t whole = map_get(&incident_log->latest, entry->merged_into);
	const int64_t whole_ms =
		whole == MAP_NONE ? entry->to_ms : incident_log_at(incident_log, whole)->seen_ms;
	return whole_ms - entry->seen_ms < SYMPTOM_MS;
}

static int incident_log_compare(const void *left, const void *right)
{
	const struct incident_log_entry *a = left;
	const struct incident_log_entry *b = right;
	return a->from_ms != b->from_ms ? num_cmp(&a->from_ms, &b->from_ms) : strcmp(a->id, b->id);
}

/* The higher, the more an entry says about the end. */
static int64_t incident_log_rate_end(const struct incident_log_entry *entry)
{
	return entry->is_cut ? entry->to_ms : INT64_MAX;
}

/* Consoles that write a recording in turn each have their own id for an incident that both saw. */
static void incident_log_join_repeated(struct vec *entries)
{
	struct incident_log_entry *items = entries->items;
	struct map latest = { 0 }; /* by subject */
	size_t count = 0;
	VEC_FOREACH (const struct incident_log_entry, entry, entries) {
		const size_t at = map_get(&latest, entry->subject);
		if (at == MAP_NONE || !same_text(items[at].code, entry->code) ||
		    entry->from_ms >= incident_log_until_ms(&items[at])) {
			map_set(&latest, text_or(entry->subject, ""), count);
			items[count++] = *entry;
		} else if (incident_log_rate_end(entry) > incident_log_rate_end(&items[at])) {
			items[at].to_ms = entry->to_ms;
			items[at].is_cut = entry->is_cut;
		}
	}
	entries->count = count;
	map_done(&latest);
}

void incident_log_end(struct incident_log *incident_log, int64_t from_ms, int64_t to_ms)
{
	struct vec kept = { 0 };
	VEC_FOREACH (struct incident_log_entry, entry, &incident_log->entries) {
		if (entry->is_withdrawn || incident_log_is_part(incident_log, entry) ||
		    entry->from_ms > to_ms || incident_log_until_ms(entry) < from_ms)
			continue;
		entry->from_ms = MIN(entry->from_ms, incident_log_until_ms(entry));
		if (entry->to_ms > to_ms) {
			entry->to_ms = CLOCK_UNKNOWN;
			entry->summary = NULL;
		}
		VEC_PUSH(&kept, struct incident_log_entry, *entry);
	}
	vec_sort(&kept, sizeof(struct incident_log_entry), incident_log_compare);
	incident_log_join_repeated(&kept);
	vec_done(&incident_log->entries);
	incident_log->entries = kept;
}

bool incident_log_covers(const struct incident_log *incident_log, int64_t at_ms)
{
	const struct vec *turns = &incident_log->watched;
	const size_t passed =
		by_time_find(turns->items, turns->count, sizeof(int64_t), 0, at_ms + 1);
	return passed % 2 == 1;
}

void incident_log_done(struct incident_log *incident_log)
{
	vec_done(&incident_log->entries);
	vec_done(&incident_log->watched);
	vec_done(&incident_log->complete);
	vec_done(&incident_log->open);
	vec_done(&incident_log->outages);
	vec_done(&incident_log->open_outages);
	map_done(&incident_log->latest);
	map_done(&incident_log->latest_outages);
	arena_free(incident_log->arena);
}
