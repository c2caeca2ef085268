/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides whether a Pacemaker resource or application is serving, from the states of its
 * instances. */

#include "diagnosis/path/resource_health.h"

#include "model/application.h"
#include "model/bundle.h"
#include "model/cluster.h"

/* Pacemaker keeps listing an unmanaged resource as running after its guest has stopped. */
static bool resource_health_is_lost(const struct cluster *c, size_t leaf, const char *node)
{
	if (c->resources[leaf].is_lost)
		return true;
	const struct pcmk_node *guest =
		c->resources[leaf].last_known ? cluster_pacemaker_node(c, node) : NULL;
	if (guest == NULL)
		return false;
	const size_t container = cluster_resource_first(c, guest->container);
	return container != CLUSTER_NONE && !pcmk_is_running(&c->pacemaker->resources[container]);
}

static void resource_health_add(struct resource_health *all, const struct cluster *c, size_t leaf)
{
	const struct pcmk_resource *r = &c->pacemaker->resources[leaf];
	all->count++;
	if (!pcmk_is_running(r))
		return;
	const char *node = pacemaker_first_node(r);
	const char *host = bundle_host(c, node);
	bool works = false;
	if (r->failed == TRI_TRUE && r->failure_ignored != TRI_TRUE) {
		all->failed = true;
		all->failed_on = node;
	} else if (resource_health_is_lost(c, leaf, node)) {
		all->lost_on = host;
	} else if (r->role == PCMK_ROLE_STARTING || r->role == PCMK_ROLE_STOPPING) {
		all->transition = r->role == PCMK_ROLE_STARTING ? FAULT_STARTING : FAULT_STOPPING;
	} else {
		works = true;
	}
	const bool promoted = works && r->role == PCMK_ROLE_PROMOTED;
	if (all->running == 0 || (promoted && all->promoted == 0))
		all->node = host;
	if (!works && r->role == PCMK_ROLE_PROMOTED)
		all->former_primary = host;
	all->running += works;
	all->promoted += promoted;
}

/* `head`: counts only the leaves that have its id; CLUSTER_NONE: all. */
static struct resource_health resource_health_count(const struct cluster *c, size_t resource,
						    size_t head)
{
	struct resource_health all = { 0 };
	const size_t end = pcmk_subtree_end(c->pacemaker, resource);
	for (size_t i = resource; i < end; i++) {
		if (pcmk_is_leaf(&c->pacemaker->resources[i]) &&
		    (head == CLUSTER_NONE || c->resources[i].head == head) &&
		    !bundle_is_support(c->pacemaker, i))
			resource_health_add(&all, c, i);
	}
	all.serves = all.promoted > 0 || (all.running > 0 && !cluster_is_promotable(c, resource));
	return all;
}

struct resource_health resource_health_of(const struct cluster *cluster, size_t resource)
{
	return resource_health_count(cluster, resource, CLUSTER_NONE);
}

struct resource_health resource_health_of_peers(const struct cluster *cluster, size_t leaf)
{
	const size_t unit = pcmk_unit(cluster->pacemaker, leaf);
	/* Each container has an id of its own. */
	if (cluster->pacemaker->resources[unit].kind == PCMK_BUNDLE)
		return resource_health_of(cluster, unit);
	return resource_health_count(cluster, unit, cluster->resources[leaf].head);
}

enum hop_fault resource_health_find_fault(const struct cluster *cluster, size_t resource)
{
	const size_t end = pcmk_subtree_end(cluster->pacemaker, resource);
	for (size_t i = resource; i < end; i++) {
		const struct pcmk_resource *r = &cluster->pacemaker->resources[i];
		struct resource_health one = { 0 };
		if (!pcmk_is_leaf(r))
			continue;
		resource_health_add(&one, cluster, i);
		if (one.failed)
			return FAULT_FAILED;
		if (one.running == 0)
			return one.transition != FAULT_NONE ? one.transition : FAULT_STOPPED;
	}
	return resource_health_of(cluster, resource).serves ? FAULT_NONE : FAULT_NOT_PROMOTED;
}

bool resource_health_is_serving(const struct application *application)
{
	for (size_t i = 0; i < application->node_count; i++) {
		if (application->nodes[i].copy == COPY_SERVES)
			return true;
	}
	return false;
}
