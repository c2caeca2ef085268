/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds whether a resource is running or promoted on a node, for the placement checks. */

#include "base/attr.h"
#include "base/num.h"
#include "model/bundle.h"
#include "model/cluster.h"
#include "model/pacemaker.h"
#include "model/placement/placement.h"
#include "model/placement/question.h"

static int roles_rank(enum pcmk_role role)
{
	switch (role) {
	case PCMK_ROLE_PROMOTED:
	case PCMK_ROLE_DEMOTING: return 4;
	case PCMK_ROLE_UNPROMOTED:
	case PCMK_ROLE_PROMOTING: return 3;
	case PCMK_ROLE_STARTED: return 2;
	case PCMK_ROLE_STOPPED:
	case PCMK_ROLE_COUNT: return 0;
	default: return 1;
	}
}

/* The first of a node's places from resource `begin` on; they are sorted by resource. */
static size_t roles_find_placed(const struct cluster *cluster, const struct cluster_node *node,
				size_t begin)
{
	size_t low = node->first_placed;
	size_t high = low + node->instances;
	while (low < high) {
		size_t middle = low + (high - low) / 2;
		if (cluster->placed[middle] < begin)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

static enum pcmk_role roles_higher(enum pcmk_role a, enum pcmk_role b)
{
	return roles_rank(b) > roles_rank(a) ? b : a;
}

/* The highest role among the leaves from `begin` to `end` on a node (NULL: on any). */
static enum pcmk_role roles_highest(const struct cluster *cluster, size_t begin, size_t end,
				    const char *node)
{
	const struct pcmk_resource *all = cluster->pacemaker->resources;
	const struct cluster_node *on = cluster_node_find(cluster, node);
	enum pcmk_role role = PCMK_ROLE_STOPPED;
	if (on != NULL) {
		size_t last = on->first_placed + on->instances;
		for (size_t k = roles_find_placed(cluster, on, begin);
		     k < last && cluster->placed[k] < end; k++)
			role = roles_higher(role, all[cluster->placed[k]].role);
		return role;
	}
	for (size_t i = begin; i < end; i++) {
		if (pcmk_is_leaf(&all[i]) && (node == NULL || pcmk_is_on(&all[i], node)))
			role = roles_higher(role, all[i].role);
	}
	return role;
}

enum pcmk_role placement_role(const struct cluster *cluster, size_t i, const char *node)
{
	const struct pacemaker *pacemaker = cluster->pacemaker;
	size_t end = pcmk_subtree_end(pacemaker, i);
	if (pacemaker->resources[i].kind != PCMK_BUNDLE)
		return roles_highest(cluster, i, end, node);

	/* The container runs on the node, and the resource inside on the node that the container is. */
	enum pcmk_role role = PCMK_ROLE_STOPPED;
	for (size_t replica = i + 1; replica < end;) {
		size_t next = pcmk_subtree_end(pacemaker, replica);
		if (roles_highest(cluster, replica, next, node) != PCMK_ROLE_STOPPED)
			role = roles_higher(role, roles_highest(cluster, replica, next, NULL));
		replica = next;
	}
	return role;
}

bool placement_carries(const struct cluster *cluster, size_t leaf)
{
	return bundle_is_support(cluster->pacemaker, leaf);
}

bool placement_serves(const struct cluster *cluster, size_t resource)
{
	size_t end = pcmk_subtree_end(cluster->pacemaker, resource);
	for (size_t i = resource; i < end; i++) {
		const struct pcmk_resource *r = &cluster->pacemaker->resources[i];
		if (pcmk_is_running(r) && !placement_carries(cluster, i))
			return true;
	}
	return false;
}

size_t placement_max_on_node(const struct cluster *cluster, size_t unit)
{
	const struct cib_resource *r = cluster->resources[unit].cib;
	int64_t most;
	/* Since Pacemaker 3.0, clone-node-max makes a clone unique without the option. */
	if (r == NULL || (!value_true(cib_value(&r->meta, "globally-unique")) &&
			  cluster->resources[unit].pcmk->unique != TRI_TRUE))
		return 1;
	return num_i64(cib_value(&r->meta, "clone-node-max"), 1, INT32_MAX, &most) ? (size_t)most
										   : 1;
}

bool placement_is_full(const struct cluster *cluster, size_t leaf, const struct cluster_node *node)
{
	size_t unit = pcmk_unit(cluster->pacemaker, leaf);
	size_t last = node->first_placed + node->instances;
	size_t there = 0;
	for (size_t k = roles_find_placed(cluster, node, unit);
	     k < last && pcmk_unit(cluster->pacemaker, cluster->placed[k]) == unit; k++)
		there += cluster->pacemaker->resources[unit].kind == PCMK_BUNDLE ||
			 cluster->resources[cluster->placed[k]].cib == cluster->resources[leaf].cib;
	return there >= placement_max_on_node(cluster, unit);
}

bool find_taken(const struct question *q, UNUSED struct placement_verdict *verdict)
{
	size_t unit = pcmk_unit(q->cluster->pacemaker, q->leaf);
	return q->cluster->pacemaker->resources[unit].kind == PCMK_CLONE && q->whole == q->leaf &&
	       !pcmk_is_on(q->cluster->resources[q->leaf].pcmk, q->node->name) &&
	       placement_is_full(q->cluster, q->leaf, q->node);
}
