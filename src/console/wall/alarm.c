/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/wall/alarm.h"

#include <stdlib.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/vec.h"
#include "diagnosis/changes/keyed.h"
#include "model/flapping.h"
#include "model/live_incident.h"

/* An incident rings again after a pause. That doubles each time for what has rung before, but never
 * for the first outage of a service. */
#define PAUSE_MIN_MS 10000
#define PAUSE_MAX_MS 160000

struct alarm_cluster {
	struct live_incidents *incidents; /* a reference to those of the last look */
	struct map rung; /* their ids, and the services of their outages; borrows from them */
	uint64_t last_id; /* a hash, of the incident that rang last */
	int64_t last_ms; /* wall clock */
	int64_t pause_ms;
	struct keyed heard; /* only keys: all for which that incident has rung */
	bool is_seen; /* all of its sources have responded */
};

struct alarm {
	struct vec clusters; /* of struct alarm_cluster */
	unsigned listing; /* of the world that was seen last */
};

struct alarm *alarm_new(void)
{
	return xcalloc(1, sizeof(struct alarm));
}

static void alarm_forget(struct alarm *alarm)
{
	VEC_FOREACH (struct alarm_cluster, known, &alarm->clusters) {
		map_done(&known->rung);
		keyed_done(&known->heard);
		live_incidents_unref(known->incidents);
	}
	vec_done(&alarm->clusters);
}

void alarm_free(struct alarm *alarm)
{
	if (alarm == NULL)
		return;
	alarm_forget(alarm);
	free(alarm);
}

/* Notes a ring for this incident, whose id or service `key` is. False if it has to wait. */
static bool alarm_ring(struct alarm_cluster *known, const char *incident, const char *key,
		       int64_t now_ms)
{
	const uint64_t id = hash_text(0, incident);
	const int64_t age_ms = llabs(now_ms - known->last_ms);
	const bool is_repeat =
		known->is_seen && id == known->last_id && age_ms < FLAPPING_WINDOW_MS;
	const bool was_heard = keyed_find(&known->heard, key) != NULL;
	if (is_repeat && age_ms < (was_heard ? known->pause_ms : PAUSE_MIN_MS))
		return false;
	if (!is_repeat) {
		keyed_done(&known->heard);
		known->heard = (struct keyed){ 0 };
	}
	known->pause_ms = is_repeat ? MIN(2 * known->pause_ms, PAUSE_MAX_MS) : PAUSE_MIN_MS;
	known->last_id = id;
	known->last_ms = now_ms;
	return true;
}

/* Returns whether an incident rings now. Adds what has rung, now or earlier, to `rung`. */
static bool alarm_check(struct alarm_cluster *known, const char *id, struct names outage,
			struct map *rung, int64_t now_ms)
{
	bool rings = false;
	for (size_t i = 0; i <= outage.count && !rings; i++) {
		const char *key = i < outage.count ? outage.items[i] : id;
		rings = map_get(&known->rung, key) == MAP_NONE &&
			alarm_ring(known, id, key, now_ms);
	}
	for (size_t i = 0; i <= outage.count; i++) {
		const char *key = i < outage.count ? outage.items[i] : id;
		if (rings || map_get(&known->rung, key) != MAP_NONE)
			map_add(rung, key, 0);
		if (rings && keyed_find(&known->heard, key) == NULL)
			keyed_add(&known->heard, xstrdup(key), sizeof(char *));
	}
	return rings;
}

/* Returns whether a critical incident or a service's outage rings now. */
static bool alarm_update(struct alarm_cluster *known, struct live_incidents *all, int64_t now_ms)
{
	struct arena *arena = arena_new();
	struct map rung = { 0 };
	bool is_new = false;
	for (size_t i = all->open_count; i < all->count; i++) {
		const struct live_incident *it = &all->items[i];
		if (it->merged_into != NULL && map_get(&known->rung, it->id) != MAP_NONE)
			map_add(&known->rung, it->merged_into, 0);
	}
	for (size_t i = 0; i < all->open_count; i++) {
		const struct live_incident *it = &all->items[i];
		if (it->severity != SEVERITY_CRITICAL || it->is_acked)
			continue;
		is_new |= alarm_check(known, it->id, live_incident_outage(all, it, arena), &rung,
				      now_ms);
	}
	arena_free(arena);
	live_incidents_ref(all);
	live_incidents_unref(known->incidents);
	map_done(&known->rung);
	known->incidents = all;
	known->rung = rung;
	return is_new;
}

size_t alarm_look(struct alarm *alarm, const struct world *world, int64_t now_ms)
{
	size_t found = ALARM_NONE;
	/* In another list of clusters, their positions mean nothing. */
	if (world->listing != alarm->listing)
		alarm_forget(alarm);
	alarm->listing = world->listing;
	while (alarm->clusters.count < world->count)
		VEC_PUSH(&alarm->clusters, struct alarm_cluster, (struct alarm_cluster){ 0 });
	for (size_t i = 0; i < world->count; i++) {
		const struct world_cluster *wc = &world->clusters[i];
		struct alarm_cluster *known = (struct alarm_cluster *)alarm->clusters.items + i;
		if (wc->problems == NULL)
			continue;
		if (alarm_update(known, wc->problems->incidents, now_ms) && known->is_seen &&
		    found == ALARM_NONE)
			found = i;
		known->is_seen = known->is_seen || world_awaited(wc) == NULL;
	}
	return found;
}
