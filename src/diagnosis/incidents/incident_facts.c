/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds the fencings and the operator's action to each incident. A poll can miss every state of a
 * fenced node, so no problem need ever mention its fencing. */

#include "diagnosis/incidents/incident_facts.h"

#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "diagnosis/incidents/update.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/wording/tcp_services.h"
#include "model/cluster.h"
#include "model/network/action_note_list.h"

/* Only so many incidents, the worst first, get a list of services, to keep the cost linear. */
#define LISTED_MAX 64

static bool incident_facts_has_fencing(const struct live_incident *it, struct live_fencing fencing)
{
	for (size_t i = 0; i < it->fencing_count; i++) {
		if (it->fencings[i].at_ms == fencing.at_ms &&
		    same_text(it->fencings[i].node, fencing.node))
			return it->merged_into == NULL;
	}
	return false;
}

/* The deepest open incident of that node which is as old as the fencing. NULL if one has it. */
static struct live_incident *incident_facts_find_owner(const struct incident_update *update,
						       struct live_fencing fencing)
{
	struct live_incident *best = NULL;
	for (size_t i = 0; i < update->count; i++) {
		struct live_incident *it = &update->drafts[i].it;
		if (incident_facts_has_fencing(it, fencing))
			return NULL;
		/* The record of a failed stop, which stands, only follows from it. */
		if (it->phase > LIVE_STANDING && it->began_ms >= 0 &&
		    fencing.at_ms > it->began_ms - INCIDENT_CONFIRM_MS &&
		    same_text(it->location.at.node, fencing.node) &&
		    (best == NULL || it->location.depth > best->location.depth))
			best = it;
	}
	return best;
}

static void incident_facts_add_fencing(const struct incident_update *update,
				       const struct pcmk_fencing *entry)
{
	const struct live_fencing fencing = { entry->target, entry->completed.ms };
	/* A manual confirmation fences nothing. */
	if (!pacemaker_fencing_is_down(entry) || entry->outcome == PCMK_FENCING_CONFIRMED)
		return;
	struct live_incident *it = incident_facts_find_owner(update, fencing);
	if (it == NULL)
		return;
	size_t cap = it->fencing_count; /* so that the last state's array is copied */
	it->fencings = arena_grow(update->scratch, it->fencings, cap, &cap, sizeof(fencing));
	it->fencings[it->fencing_count++] = fencing;
}

/* Whether an incident began while an action was changing its resource, its node or a service. */
static bool incident_facts_began_in(const struct live_incident *it, const struct action_note *note)
{
	const struct entity *at = &it->location.at;
	if (MAX(it->seen_ms, it->began_ms) < note->id ||
	    it->began_ms > note->id + action_note_span_ms(note) + INCIDENT_CONFIRM_MS)
		return false;
	for (size_t i = 0; i < it->cost_count; i++) {
		if (action_note_has(note->services, "", it->costs[i].service))
			return true;
	}
	return action_note_has(note->effects, "", at->name) || same_text(note->node, at->node);
}

/* A fault of one backend concerns no other, but a deeper one can break sessions of any service. */
static void incident_facts_list_uncounted(const struct incident_update *update,
					  struct live_incident *it)
{
	const struct names all =
		tcp_services_find(update->problems->path->cluster, HAP_STOT, update->scratch);
	const bool is_deep = live_incident_in_hindsight(it).location.depth >= DEPTH_FRONT;
	const char **items = arena_array(update->scratch, all.count, sizeof(*items));
	struct map hit = { 0 };
	size_t count = 0;
	for (size_t i = 0; i < it->cost_count; i++)
		map_add(&hit, it->costs[i].service, i);
	for (size_t i = 0; i < all.count; i++) {
		if (is_deep || map_get(&hit, all.items[i]) != MAP_NONE)
			items[count++] = all.items[i];
	}
	map_done(&hit);
	/* A new HAProxy has had no session yet. */
	if (count > it->uncounted.count)
		it->uncounted = (struct names){ items, count };
}

void incident_facts_follow(struct incident_update *update)
{
	const struct cluster *cluster = update->problems->path->cluster;
	const struct pacemaker *status = cluster->pacemaker;
	for (size_t i = 0; i < MIN(update->count, LISTED_MAX); i++) {
		struct live_incident *it = &update->drafts[i].it;
		if (it->phase > LIVE_STANDING && it->cost_count > 0)
			incident_facts_list_uncounted(update, it);
	}
	if (status == NULL || update->count == 0)
		return;
	for (size_t i = 0; i < status->fencing_count; i++)
		incident_facts_add_fencing(update, &status->fencing[i]);
	/* Of two actions, the later one may be the repair. */
	const struct action_notes notes = action_note_list(cluster, update->scratch);
	for (size_t i = 0; i < update->count; i++) {
		struct live_incident *it = &update->drafts[i].it;
		for (size_t k = notes.count; k-- > 0 && it->action == NULL && !it->is_from_start;) {
			if (it->phase == LIVE_OVER || !incident_facts_began_in(it, &notes.items[k]))
				continue;
			it->action = action_note_past(&notes.items[k], update->scratch);
		}
	}
}
