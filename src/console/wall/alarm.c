/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/wall/alarm.h"

#include <stdlib.h>

#include "base/map.h"
#include "base/mem.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/live_incident.h"

struct alarm_cluster {
	struct live_incidents *incidents; /* a reference to those of the last look */
	struct map rung; /* by id; borrows from them */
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

/* Returns whether an incident is critical and has not rung yet. One that has ended can still relapse. */
static bool alarm_update(struct alarm_cluster *known, struct live_incidents *all)
{
	struct map rung = { 0 };
	bool is_new = false;
	for (size_t i = 0; i < all->count; i++) {
		const struct live_incident *it = &all->items[i];
		if (!it->is_acked && map_get(&known->rung, it->id) != MAP_NONE)
			map_set(&rung, text_or(it->merged_into, it->id), i);
	}
	for (size_t i = 0; i < all->open_count; i++) {
		const struct live_incident *it = &all->items[i];
		if (it->severity == SEVERITY_CRITICAL && !it->is_acked && map_add(&rung, it->id, i))
			is_new = true;
	}
	live_incidents_ref(all);
	live_incidents_unref(known->incidents);
	map_done(&known->rung);
	known->incidents = all;
	known->rung = rung;
	return is_new;
}

size_t alarm_look(struct alarm *alarm, const struct world *world)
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
		if (alarm_update(known, wc->problems->incidents) && known->is_seen &&
		    found == ALARM_NONE)
			found = i;
		known->is_seen = known->is_seen || world_awaited(wc) == NULL;
	}
	return found;
}
