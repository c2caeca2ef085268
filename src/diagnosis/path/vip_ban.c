/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recognizes a ban that must stay because it keeps a VIP off a node with a broken HAProxy. */

#include "diagnosis/path/vip_ban.h"

#include "base/find_text.h"
#include "base/same.h"
#include "model/cluster.h"
#include "model/network/network.h"
#include "model/pacemaker.h"
#include "model/placement/placement.h"
#include "model/snapshot.h"
#include "model/tri.h"

static const struct cluster_vip *vip_ban_find_vip(const struct cluster *c, const char *resource)
{
	const size_t first = cluster_resource_first(c, resource);
	if (first == CLUSTER_NONE)
		return NULL;
	const size_t end = pcmk_subtree_end(c->pacemaker, first);
	for (size_t i = 0; i < c->vip_count; i++) {
		const struct cluster_vip *vip = &c->vips[i];
		if (vip->resource >= first && vip->resource < end &&
		    placement_leads_to_haproxy(c, vip))
			return vip;
	}
	return NULL;
}

static bool vip_ban_is_haproxy_silent(const struct cluster *c, size_t node)
{
	for (size_t i = 0; i < c->snapshot->source_count; i++) {
		const struct snapshot_source *source = &c->snapshot->sources[i];
		if (source->section_kind != SECTION_HAPROXY || !snapshot_is_unresponsive(source))
			continue;
		const struct cluster_instance *instance =
			FIND_BY(c->instances, c->instance_count, name, source->instance);
		if (instance != NULL && instance->node == node)
			return true;
	}
	return false;
}

static bool vip_ban_is_haproxy_broken(const struct cluster *c, size_t node)
{
	const struct network *network = network_of(c);
	const struct network_host *host =
		FIND_BY(network->hosts, network->host_count, name, c->nodes[node].name);
	if (host == NULL)
		return vip_ban_is_haproxy_silent(c, node);
	/* A HAProxy that is no clone is stopped wherever its VIP is not. */
	const bool follows_vip = c->balancer_count > 0 &&
				 pcmk_unit(c->pacemaker, c->balancers[0]) == c->balancers[0];
	return network_is_haproxy_down(host) &&
	       (host->facts->haproxy != PROCESS_STOPPED || !follows_vip);
}

bool vip_ban_is_due(const struct cluster *cluster, const char *resource, const char *node)
{
	const struct cluster_node *known = cluster_node_find(cluster, node);
	return known != NULL && pacemaker_node_is_online(known->pcmk) &&
	       known->pcmk->standby != TRI_TRUE && vip_ban_find_vip(cluster, resource) != NULL &&
	       vip_ban_is_haproxy_broken(cluster, (size_t)(known - cluster->nodes));
}

bool vip_ban_protects(const struct cluster *cluster, const char *resource, const char *node)
{
	const struct cluster_vip *vip = vip_ban_find_vip(cluster, resource);
	return vip != NULL && vip->node != CLUSTER_NONE &&
	       !same_text(cluster->nodes[vip->node].name, node) &&
	       vip_ban_is_due(cluster, resource, node);
}
