/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Samples a cluster while Pacemaker is stopped on all nodes, and so reports no status. */

#include "history/outages/sample_stopped.h"

#include "base/arena.h"
#include "diagnosis/path/build.h"
#include "model/cluster.h"
#include "model/network/network.h"
#include "model/visibility.h"

/* The cluster nodes in the last status. */
struct members {
	size_t count;
	size_t staying; /* online, and not shutting down */
	size_t leaving;
	size_t unclean;
	size_t silent; /* their hosts are not reporting now */
};

static struct members sample_stopped_count(const struct cluster *cluster)
{
	struct members members = { 0 };
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct pcmk_node *node = cluster->nodes[i].pcmk;
		if (node == NULL || node->type > PCMK_NODE_MEMBER)
			continue;
		members.count++;
		members.silent += network_host_of_node(cluster, i) == NULL;
		if (node->unclean == TRI_TRUE)
			members.unclean++;
		else if (node->online == TRI_FALSE || pcmk_is_without_pacemaker(node))
			continue;
		else if (node->shutdown == TRI_TRUE)
			members.leaving++;
		else
			members.staying++;
	}
	return members;
}

/* Whether Pacemaker has VIPs, and no reporting host holds any of them. */
static bool sample_stopped_lacks_vips(const struct cluster *cluster)
{
	const struct network *network = network_of(cluster);
	bool has_vips = false;
	for (size_t i = 0; i < network->vip_count; i++) {
		if (network->vips[i].vip == CLUSTER_NONE)
			continue;
		if (network->vips[i].holding != HOLDING_NONE)
			return false;
		has_vips = true;
	}
	return has_vips;
}

/* Whether a VIP or an HAProxy of Pacemaker has outlived it, as after a crash of the daemons. */
static bool sample_stopped_has_survivor(const struct cluster *cluster)
{
	const struct network *network = network_of(cluster);
	for (size_t i = 0; i < network->vip_count; i++) {
		if (network->vips[i].vip != CLUSTER_NONE && network->vips[i].holder != NULL)
			return true;
	}
	for (size_t i = 0; cluster->balancer_count > 0 && i < cluster->snapshot->source_count;
	     i++) {
		const struct snapshot_source *source = &cluster->snapshot->sources[i];
		if (source->section_kind == SECTION_HAPROXY && visibility_is_current(source))
			return true;
	}
	return false;
}

enum cluster_stop sample_stopped_judge(const struct cluster *cluster, struct stopped_hosts hosts)
{
	if (cluster->pacemaker == NULL || hosts.count == 0)
		return CLUSTER_STOP_NONE;
	const struct members members = sample_stopped_count(cluster);
	const enum cluster_stop complete =
		hosts.at_once || members.leaving > 0 ? CLUSTER_STOP_CLEAN : CLUSTER_STOP_UNSEEN;
	const bool lacks_vips = members.silent == 0 && sample_stopped_lacks_vips(cluster);
	const bool is_majority = hosts.count > members.count / 2;
	/* Only a stopped majority keeps the other nodes from gaining quorum. */
	if (hosts.is_status_expired && !lacks_vips && !is_majority)
		return CLUSTER_STOP_NONE;
	if (members.staying + members.unclean == 0)
		return CLUSTER_STOP_CLEAN;
	if (lacks_vips)
		return complete;
	if (hosts.count >= members.count || (hosts.may_be_more && is_majority))
		return sample_stopped_has_survivor(cluster) ? CLUSTER_STOP_DAEMONS : complete;
	/* The status came from the only node that was left. */
	if (members.staying == 1 && members.leaving + members.unclean == 0)
		return CLUSTER_STOP_DAEMONS;
	return CLUSTER_STOP_NONE;
}

static bool sample_stopped_is_down(const struct cluster *cluster, enum cluster_stop stop,
				   size_t resource)
{
	const struct pacemaker *pacemaker = cluster->pacemaker;
	const size_t end = pcmk_subtree_end(pacemaker, resource);
	for (size_t i = resource; i < end; i++) {
		const struct pcmk_resource *r = &pacemaker->resources[i];
		if (pcmk_is_leaf(r) && pcmk_is_running(r) &&
		    (stop == CLUSTER_STOP_DAEMONS || r->managed == TRI_FALSE))
			return false;
	}
	return true;
}

static void sample_stopped_take_down(enum cluster_stop stop, struct sample_entity *entity)
{
	const bool is_planned = stop != CLUSTER_STOP_UNSEEN;
	entity->state = is_planned ? AVAILABILITY_PLANNED : AVAILABILITY_DOWN;
	entity->cause = is_planned ? "the cluster was stopped" : "Pacemaker was not running";
	entity->location = NULL;
}

void sample_stopped_anticipate(const struct cluster *cluster, struct sample_entity *resource)
{
	const struct members members = sample_stopped_count(cluster);
	if (members.leaving > 0 && members.staying + members.unclean == 0)
		sample_stopped_take_down(CLUSTER_STOP_CLEAN, resource);
}

void sample_stopped_apply(const struct cluster *cluster, enum cluster_stop stop, size_t resource,
			  struct sample_entity *entity)
{
	if (stop == CLUSTER_STOP_NONE || entity->state == AVAILABILITY_PLANNED ||
	    entity->state == AVAILABILITY_DOWN)
		return;
	if (resource == CLUSTER_NONE || entity->state == AVAILABILITY_MOVED ||
	    sample_stopped_is_down(cluster, stop, pcmk_unit(cluster->pacemaker, resource)))
		sample_stopped_take_down(stop, entity);
	else
		entity->flags = SAMPLE_GONE;
}

/* The stopped resource that a service or route cannot work without, or CLUSTER_NONE. */
static size_t sample_stopped_find_need(const struct path *path, enum cluster_stop stop,
				       uint32_t hop)
{
	const struct cluster *cluster = path->cluster;
	const uint32_t vip = path_needed(path, hop, HOP_VIP);
	const uint32_t address = path_needed(path, vip, HOP_RESOURCE);
	size_t resource = CLUSTER_NONE;
	if (address != PATH_NONE) {
		const struct network_vip *seen =
			network_find_vip(cluster, path_hop(path, vip)->name);
		if (seen == NULL || seen->holder == NULL)
			resource = path_hop(path, address)->at;
	} else if (cluster->balancer_count > 0 && path_hop(path, hop)->node != PATH_NONE &&
		   path_has_fault(path, path_needed(path, hop, HOP_HAPROXY), FAULT_UNREADABLE)) {
		resource = cluster->balancers[0];
	}
	if (resource == CLUSTER_NONE || !sample_stopped_is_down(cluster, stop, resource))
		return CLUSTER_NONE;
	return resource;
}

/* The same for a service, if all of its routes have one. */
static size_t sample_stopped_find_cause(const struct path *path, enum cluster_stop stop,
					uint32_t service)
{
	size_t resource = sample_stopped_find_need(path, stop, service);
	PATH_FOREACH_LINK (link, path, service) {
		if (path_hop(path, link->to)->kind != HOP_ROUTE)
			continue;
		resource = sample_stopped_find_need(path, stop, link->to);
		if (resource == CLUSTER_NONE)
			break;
	}
	return resource;
}

static struct sample_entity sample_stopped_make_service(const struct hop *hop, const char *resource,
							struct arena *arena)
{
	const struct sample_fact need = { .kind = SAMPLE_NEEDS, .text = resource };
	return (struct sample_entity){
		.kind = AVAILABILITY_SERVICE,
		.name = arena_strdup(arena, hop->name),
		.flags = SAMPLE_OF_RESOURCE | SAMPLE_UNREACHED |
			 (hop->at == PATH_NONE ? SAMPLE_DIRECT : 0),
		.facts = arena_copy(arena, &need, 1, sizeof(need)),
		.fact_count = resource != NULL,
	};
}

void sample_stopped_add_services(const struct cluster *cluster, enum cluster_stop stop,
				 struct sample *sample)
{
	if (stop == CLUSTER_STOP_NONE)
		return;
	struct map listed = { 0 };
	for (size_t i = 0; i < sample->entities.count; i++) {
		const struct sample_entity *entities = sample->entities.items;
		if (entities[i].kind == AVAILABILITY_SERVICE)
			map_add(&listed, entities[i].name, i);
	}
	struct path *path = path_build_last_known(cluster);
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct hop *hop = path_hop(path, *service);
		const size_t resource = sample_stopped_find_cause(path, stop, *service);
		if (resource == CLUSTER_NONE || hop->name == NULL)
			continue;
		struct sample_entity down = sample_stopped_make_service(
			hop, cluster->pacemaker->resources[resource].id, sample->arena);
		sample_stopped_take_down(stop, &down);
		const size_t at = map_get(&listed, down.name);
		if (at == MAP_NONE)
			VEC_PUSH(&sample->entities, struct sample_entity, down);
		else
			((struct sample_entity *)sample->entities.items)[at] = down;
	}
	path_free(path);
	map_done(&listed);
}
