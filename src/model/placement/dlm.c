/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects when DLM blocks cluster file systems such as GFS2, pending fencing or quorum. */

#include "model/placement/dlm.h"

#include <string.h>

#include "model/cluster.h"
#include "model/profile_agents.h"

static bool dlm_has_type(const struct pcmk_resource *r, unsigned flags)
{
	const char *type = r->agent == NULL ? NULL : strrchr(r->agent, ':');
	return type != NULL && profile_agents_has(type + 1, flags);
}

/* Whether DLM was on a node; CLUSTER_NONE: on any. */
static bool dlm_has_manager(const struct cluster *cluster, size_t node)
{
	size_t first = node == CLUSTER_NONE ? 0 : cluster->nodes[node].first_placed;
	size_t count =
		node == CLUSTER_NONE ? cluster->first_unplaced : cluster->nodes[node].instances;
	for (size_t i = first; i < first + count; i++) {
		if (dlm_has_type(cluster->resources[cluster->placed[i]].pcmk, AGENT_LOCK_MANAGER))
			return true;
	}
	return false;
}

enum locks dlm_state(const struct cluster *cluster, size_t *node)
{
	*node = CLUSTER_NONE;
	if (cluster->pacemaker == NULL)
		return LOCKS_GIVEN;
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct pcmk_node *p = cluster->nodes[i].pcmk;
		if (pacemaker_node_is_unclean(p) && p->online == TRI_FALSE &&
		    dlm_has_manager(cluster, i)) {
			*node = i;
			return LOCKS_WAIT_FOR_FENCING;
		}
	}
	bool waits = cluster->pacemaker->summary.quorate == TRI_FALSE &&
		     dlm_has_manager(cluster, CLUSTER_NONE);
	return waits ? LOCKS_WAIT_FOR_QUORUM : LOCKS_GIVEN;
}

static bool dlm_is_shared_filesystem(const struct cluster_resource *r)
{
	const char *type = cib_parameter(r->cib, "fstype");
	return type != NULL && profile_agents_has(r->cib->type, AGENT_FILESYSTEM) &&
	       profile_agents_sharing(type) == SHARING_LOCKS;
}

bool dlm_is_needed(const struct cluster *cluster, size_t resource)
{
	size_t end = pcmk_subtree_end(cluster->pacemaker, resource);
	for (size_t i = resource; i < end; i++) {
		const struct cluster_resource *r = &cluster->resources[i];
		if (pcmk_is_leaf(r->pcmk) &&
		    (dlm_has_type(r->pcmk, AGENT_LOCK_MANAGER | AGENT_NEEDS_LOCKS) ||
		     dlm_is_shared_filesystem(r)))
			return true;
	}
	return false;
}

const char *dlm_mount_point(const struct cluster *cluster, size_t resource)
{
	const size_t end = pcmk_subtree_end(cluster->pacemaker, resource);
	for (size_t i = resource; i < end; i++) {
		const struct cluster_resource *r = &cluster->resources[i];
		if (r->cib != NULL && pcmk_is_running(r->pcmk) && dlm_is_needed(cluster, i) &&
		    cib_value(&r->cib->parameters, "fstype") != NULL)
			return cib_value(&r->cib->parameters, "directory");
	}
	return NULL;
}
