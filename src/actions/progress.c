/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects whether a failover is still making progress, or is stuck or looping. */

#include "actions/progress.h"

#include <stdio.h>

#include "base/arena.h"
#include "base/text.h"
#include "model/pacemaker.h"

const char *progress_busy_node(const struct cluster *cluster, const struct pcmk_resource *r)
{
	for (size_t n = 0; pcmk_is_under_way(r) && n < r->node_count; n++) {
		if (pacemaker_node_is_online(cluster_pacemaker_node(cluster, r->nodes[n])))
			return r->nodes[n];
	}
	return NULL;
}

static bool progress_look_at(struct progress *progress, const struct cluster *cluster,
			     const struct pcmk_resource *r)
{
	char state[512];
	snprintf(state, sizeof(state), "%s %d %s %s", text_or(r->id, ""), (int)r->role,
		 text_or(r->pending, ""), r->node_count == 0 ? "" : text_or(r->nodes[0], ""));
	size_t last = map_get(&progress->states, state);
	if (last == MAP_NONE) {
		map_add(&progress->states, arena_strdup(progress->arena, state), progress->looks);
		return true;
	}
	if (last + 1 != progress->looks || progress_busy_node(cluster, r) == NULL)
		return false;
	map_set(&progress->states, arena_strdup(progress->arena, state), progress->looks);
	return true;
}

bool progress_look(struct progress *progress, const struct cluster *cluster)
{
	const struct pacemaker *p = cluster->pacemaker;
	bool advanced = false;
	if (progress->arena == NULL)
		progress->arena = arena_new();
	progress->looks++;
	for (size_t i = 0; p != NULL && i < p->resource_count; i++) {
		if (pcmk_is_leaf(&p->resources[i]) &&
		    progress_look_at(progress, cluster, &p->resources[i]))
			advanced = true;
	}
	return advanced;
}

void progress_done(struct progress *progress)
{
	map_done(&progress->states);
	arena_free(progress->arena);
}
