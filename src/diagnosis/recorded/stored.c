/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Serializes live incidents for recordings and state files, and reads them back. */

#include "diagnosis/recorded/stored.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/error.h"
#include "base/lines.h"
#include "base/text.h"
#include "diagnosis/recorded/schema.h"
#include "diagnosis/wording/sentence.h"

/* One that ended this long before the latest has been recorded as over, and cannot reopen. */
#define RECENT_MS (2 * CLOCK_MINUTE_MS)

/* Leaves out what changes while nothing happens. */
static void stored_drop_memory(struct live_incident *it)
{
	it->active_ms = it->empty_ms = CLOCK_UNKNOWN;
	/* It dates the statement that the cause is back. */
	if (it->phase != LIVE_RECOVERING && !it->is_recovering)
		it->cause_gone_ms = CLOCK_UNKNOWN;
	it->ack_count = 0;
}

static void stored_pack_cause(struct stored_incident *item, const struct problem *p)
{
	struct diagnosed_problem *cause = &item->causes[item->cause_count++];
	cause->problem = *p;
	if (p->reason != NULL)
		cause->reason = *p->reason;
}

/* The end of an outage that lasts is left out, so that time alone changes no fact. */
static void stored_pack_downtimes(struct stored_incident *item, int64_t now_ms, struct arena *arena)
{
	item->spared = item->it.costs;
	item->spared_count = item->downtime_count = item->it.cost_count;
	item->downtimes = arena_array(arena, item->downtime_count, sizeof(*item->downtimes));
	for (size_t i = 0; i < item->downtime_count; i++) {
		const struct service_cost *cost = &item->it.costs[i];
		if (item->it.phase == LIVE_OVER)
			item->final_requests += cost->failed_requests;
		const bool lasts = cost->is_failing && cost->down_to_ms >= now_ms;
		item->downtimes[i] =
			(struct stored_downtime){ cost->service, cost->down_from_ms,
						  lasts ? -1 : cost->down_to_ms, cost->is_alias };
	}
}

static void stored_unpack_downtimes(struct stored_incident *item)
{
	for (size_t i = 0; i < item->it.cost_count; i++) {
		struct service_cost *cost = &item->it.costs[i];
		if (i < item->spared_count)
			cost->spared_ms = MIN(item->spared[i].spared_ms, cost->failing_ms);
		cost->was_listed = live_incident_was_hit(cost);
		cost->down_from_ms = -1;
		if (i >= item->downtime_count)
			continue;
		const struct stored_downtime *latest = &item->downtimes[i];
		cost->is_alias = latest->is_alias;
		cost->down_from_ms = latest->from_ms;
		cost->down_to_ms = latest->to_ms < 0 ? CLOCK_END_MS : latest->to_ms;
	}
}

static struct stored_incident stored_pack(const struct live_incident *it, int64_t now_ms,
					  struct arena *arena)
{
	struct stored_incident item = { .it = *it,
					.causes = arena_array(arena, 2, sizeof(*item.causes)) };
	stored_pack_cause(&item, &it->cause);
	stored_pack_downtimes(&item, now_ms, arena);
	item.reason = item.causes->reason;
	if (it->has_main_cause) {
		stored_pack_cause(&item, &it->main_cause);
		item.main_locations =
			arena_copy(arena, &it->main_location, 1, sizeof(it->main_location));
		item.main_location_count = 1;
	}
	return item;
}

/* Whether a follower still needs an incident that is over. An outage that a later one has closed can
 * have ended long before it lost its problems. */
static bool stored_is_recent(struct live_incidents *all, const struct live_incident *it)
{
	const struct problems problems = { .incidents = all };
	LIVE_INCIDENT_FOREACH_ENDED (shown, live_incident_last_ended(&problems), &problems) {
		if (shown == it)
			return true;
	}
	return all->items[all->open_count].ended_ms - MAX(it->ended_ms, it->empty_ms) < RECENT_MS;
}

static struct stored_level stored_pack_level(const struct service_level *level,
					     enum stored_detail detail)
{
	/* An earlier release takes a service that has this time for recovering. */
	const bool has_time = detail == STORED_MEMORY || level->health == HEALTH_RECOVERING;
	return (struct stored_level){ .service = level->service,
				      .severity = level->severity,
				      .is_down = level->was_down,
				      .is_backend = level->is_backend,
				      .is_moving = level->witness == SEEN_IN_MOVE,
				      .is_unseen = level->health == HEALTH_UNKNOWN &&
						   level->better_ms < 0,
				      .better_ms = has_time ? level->better_ms : -1,
				      .is_by_pacemaker = level->witness == SEEN_IN_PACEMAKER,
				      .health = level->health,
				      .is_counted = level->witness == SEEN_IN_REQUESTS };
}

static struct service_level stored_unpack_level(const struct stored_level *stored)
{
	struct service_level level = { .service = stored->service,
				       .is_backend = stored->is_backend,
				       .health = stored->is_down ? HEALTH_DOWN : HEALTH_DEGRADED,
				       .severity = stored->severity,
				       .was_down = stored->is_down,
				       .current = stored->severity,
				       .better_ms = stored->better_ms };
	if (stored->is_counted)
		level.witness = SEEN_IN_REQUESTS;
	if (stored->is_by_pacemaker)
		level.witness = SEEN_IN_PACEMAKER;
	if (stored->is_moving)
		level.witness = SEEN_IN_MOVE;
	if (stored->is_unseen) {
		level.health = HEALTH_UNKNOWN;
	} else if (stored->better_ms >= 0) {
		level.health = HEALTH_RECOVERING;
		level.current = SEVERITY_OK;
	}
	if (stored->health != HEALTH_OK)
		level.health = stored->health;
	return level;
}

static struct stored_list stored_pack_all(const struct live_incidents *all,
					  enum stored_detail detail, struct arena *arena)
{
	struct stored_list list = { .all = *all, .level_count = all->level_count };
	list.levels = arena_array(arena, all->level_count, sizeof(*list.levels));
	for (size_t i = 0; i < all->level_count; i++)
		list.levels[i] = stored_pack_level(&all->levels[i], detail);
	list.items = arena_array(arena, all->count, sizeof(*list.items));
	for (size_t i = 0; i < all->count; i++) {
		const struct live_incident *it = &all->items[i];
		if (detail == STORED_MEMORY || i < all->open_count ||
		    stored_is_recent(&list.all, it))
			list.items[list.count++] = stored_pack(it, all->updated_ms, arena);
	}
	if (detail == STORED_MEMORY)
		return list;
	list.all.updated_ms = CLOCK_UNKNOWN;
	for (size_t i = 0; i < list.count; i++)
		stored_drop_memory(&list.items[i].it);
	return list;
}

/* Copies the lines that begin with `from`, and replaces that with `to`. */
static void stored_replace_keys(const struct bytes *text, const char *from, const char *to,
				struct bytes *out)
{
	for (struct slice rest = slice_of_bytes(text), line; lines_next(&rest, &line);) {
		if (!slice_begins(line, from))
			continue;
		line = slice_between(line.s + strlen(from), rest.s); /* with its newline */
		bytes_append_string(out, to);
		bytes_append(out, line.s, line.len);
	}
}

void stored_write(const struct live_incidents *all, enum stored_detail detail, struct bytes *out)
{
	if (all == NULL)
		return;
	struct arena *arena = arena_new();
	const struct stored_list list = stored_pack_all(all, detail, arena);
	struct schema schema = schema_incidents;
	struct bytes lines = { 0 };
	schema.is_brief = detail == STORED_FACTS;
	schema_write(&schema, &list, &lines);
	stored_replace_keys(&lines, "", STORED_KEY, out);
	bytes_done(&lines);
	arena_free(arena);
}

static bool stored_is_located(const struct problem *cause, const struct fault_location *location)
{
	return cause->subject != NULL && cause->about.name != NULL && location->at.name != NULL &&
	       (!location->is_lost_node || location->at.node != NULL);
}

static bool stored_is_complete(const struct stored_incident *item)
{
	const struct live_incident *it = &item->it;
	if (item->cause_count != 1 + item->main_location_count || it->seen_ms < 0 ||
	    !stored_is_located(&item->causes->problem, &it->location))
		return false;
	if (item->main_location_count > 0 &&
	    !stored_is_located(&item->causes[1].problem, item->main_locations))
		return false;
	if (it->phase == LIVE_OVER)
		return it->ended_ms >= 0 && it->severity == SEVERITY_OK;
	return it->ended_ms < 0 && it->merged_into == NULL && it->severity > SEVERITY_INFO;
}

static struct problem stored_unpack_cause(struct problem cause, const struct reason *reason,
					  struct arena *arena)
{
	cause.text = sentence_whole(&cause.statement, arena);
	if (reason->kind != REASON_UNKNOWN)
		cause.reason = reason;
	return cause;
}

static bool stored_unpack_all(const struct stored_list *list, struct live_incidents *all)
{
	struct service_level *levels = arena_array(all->arena, list->level_count, sizeof(*levels));
	for (size_t i = 0; i < list->level_count; i++)
		levels[i] = stored_unpack_level(&list->levels[i]);
	live_incidents_set_levels(all, levels, list->level_count);
	all->unclaimed = arena_copy(all->arena, all->unclaimed, all->unclaimed_count,
				    sizeof(*all->unclaimed));
	for (size_t i = 0; i < all->unclaimed_count; i++)
		all->unclaimed[i].service = arena_strdup(all->arena, all->unclaimed[i].service);
	all->items = arena_array(all->arena, list->count, sizeof(*all->items));
	for (size_t i = 0; i < list->count; i++) {
		struct stored_incident *item = &list->items[i];
		const bool is_open = item->it.phase != LIVE_OVER;
		if (!stored_is_complete(item) || (is_open && all->open_count < i))
			return false;
		stored_unpack_downtimes(item);
		struct live_incident *it = &all->items[all->count++];
		*it = item->it;
		for (size_t k = 0; k < item->cause_count; k++)
			schema_complete_problem(&item->causes[k], all->arena);
		item->reason.kind = item->causes->reason.kind;
		item->reason.subject = item->causes->reason.subject;
		it->cause = stored_unpack_cause(item->causes->problem, &item->reason, all->arena);
		it->has_main_cause = item->main_location_count > 0;
		if (it->has_main_cause) {
			it->main_cause = stored_unpack_cause(item->causes[1].problem,
							     &item->causes[1].reason, all->arena);
			it->main_location = *item->main_locations;
		}
		it->health = live_incident_floor(all, it).worst;
		live_incident_detach(it, all->arena);
		all->open_count += is_open;
	}
	return true;
}

struct live_incidents *stored_read(const struct bytes *text)
{
	struct error ignored;
	struct bytes lines = { 0 };
	struct arena *scratch = arena_new();
	struct live_incidents *all = live_incidents_new();
	struct stored_list list = { .all = *all };
	stored_replace_keys(text, STORED_KEY, "", &lines);
	bool ok = schema_read(&schema_incidents, lines.data, lines.len, scratch, &list, &ignored);
	*all = list.all;
	ok = ok && stored_unpack_all(&list, all);
	arena_free(scratch);
	bytes_done(&lines);
	if (ok)
		return all;
	live_incidents_unref(all);
	return NULL;
}
