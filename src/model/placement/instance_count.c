/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How many instances a clone or bundle should have, and the configured reasons that keep a resource off all nodes. */

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/mem.h"
#include "base/num.h"
#include "model/cluster.h"
#include "model/placement/placement.h"
#include "model/placement/question.h"

bool find_target_role(const struct question *q, UNUSED struct placement_verdict *verdict)
{
	return pcmk_is_kept_stopped(q->cluster->pacemaker, q->leaf);
}

bool find_stop_all(const struct question *q, UNUSED struct placement_verdict *verdict)
{
	return q->cluster->pacemaker->summary.stop_all_resources == TRI_TRUE;
}

bool instance_count_find_blocked(const struct question *q, UNUSED struct placement_verdict *verdict)
{
	const struct pcmk_resource *r = &q->cluster->pacemaker->resources[q->leaf];
	return r->blocked == TRI_TRUE && r->failed == TRI_TRUE;
}

bool find_unmanaged(const struct question *q, struct placement_verdict *verdict)
{
	const struct pcmk_resource *all = q->cluster->pacemaker->resources;
	/* A blocked resource is unmanaged, too, though nobody has configured that. */
	if (q->cluster->pacemaker->summary.maintenance_mode == TRI_TRUE ||
	    (all[q->leaf].managed == TRI_FALSE && !instance_count_find_blocked(q, verdict)))
		return true;
	for (int32_t up = (int32_t)q->leaf; up >= 0; up = all[up].parent) {
		if (all[up].maintenance == TRI_TRUE)
			return true;
	}
	return false;
}

bool find_lock(const struct question *q, struct placement_verdict *verdict)
{
	verdict->what = q->cluster->resources[q->leaf].pcmk->locked_to;
	return verdict->what != NULL && strcmp(verdict->what, q->node->name) != 0;
}

/* The first leaf of a resource: the clone itself has no history. */
static size_t instance_first_leaf(const struct pacemaker *pacemaker, size_t unit)
{
	size_t i = unit;
	while (i < pacemaker->resource_count && !pcmk_is_leaf(&pacemaker->resources[i]))
		i++;
	return i;
}

static bool instance_is_remote(const struct cluster_node *node)
{
	return node->pcmk != NULL &&
	       (node->pcmk->type == PCMK_NODE_REMOTE || node->pcmk->type == PCMK_NODE_GUEST);
}

void placement_find_homes(const struct cluster *cluster, size_t unit, bool *homes)
{
	const struct pacemaker *pacemaker = cluster->pacemaker;
	/* A history from an earlier document may lack the resource, which does not mean that it never ran. */
	bool is_known = pacemaker->history_of != NULL;
	bool on_remote = false;
	const size_t end = pcmk_subtree_end(pacemaker, unit);
	for (size_t i = unit; i < end; i++) {
		/* Instances with one id share one history. In a document that is grouped by node, the first of them is elsewhere. */
		size_t head = cluster->resources[i].head;
		if (!pcmk_is_leaf(&pacemaker->resources[i]) || (head != i && head >= unit))
			continue;
		for (size_t h = cluster_history_first(cluster, i); h != CLUSTER_NONE;
		     h = cluster_history_next(cluster, h)) {
			size_t node = map_get(&cluster->names, pacemaker->history[h].node);
			is_known = true;
			if (node != MAP_NONE)
				homes[node] = true;
		}
	}
	for (size_t n = 0; n < cluster->node_count; n++)
		on_remote = on_remote || (instance_is_remote(&cluster->nodes[n]) &&
					  placement_role(cluster, unit, cluster->nodes[n].name) !=
						  PCMK_ROLE_STOPPED);
	for (size_t n = 0; n < cluster->node_count; n++)
		homes[n] = (homes[n] || (!is_known && pacemaker->summary.symmetric != TRI_FALSE)) &&
			   (on_remote || !instance_is_remote(&cluster->nodes[n]));
}

bool placement_is_barred(const struct cluster *cluster, size_t resource, const char *node,
			 size_t *needed)
{
	*needed = CLUSTER_NONE;
	if (placement_ban(cluster, resource, node, false) != NULL ||
	    placement_is_kept_apart(cluster, resource, node))
		return true;
	*needed = placement_follows_elsewhere(cluster, resource, node);
	return *needed != CLUSTER_NONE;
}

size_t placement_wanted(const struct cluster *cluster, size_t unit)
{
	const struct cib_resource *cib = cluster->resources[unit].cib;
	size_t leaf = instance_first_leaf(cluster->pacemaker, unit);
	const char *max = cib_meta(cib, "clone-max");
	size_t wanted = 0;
	size_t needed;
	int64_t most;
	if (leaf == cluster->pacemaker->resource_count)
		return 0;
	bool *homes = xcalloc(cluster->node_count + 1, sizeof(*homes));
	placement_find_homes(cluster, unit, homes);
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		if (homes[i] && placement_is_open(cluster, node->pcmk, unit) &&
		    (placement_role(cluster, unit, node->name) != PCMK_ROLE_STOPPED ||
		     !placement_is_barred(cluster, leaf, node->name, &needed)))
			wanted += max == NULL ? 1 : placement_max_on_node(cluster, unit);
	}
	free(homes);
	return num_i64(max, 0, INT32_MAX, &most) ? MIN((size_t)most, wanted) : wanted;
}
