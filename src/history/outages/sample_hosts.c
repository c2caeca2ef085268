/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Corrects a service's sampled state with the hosts' own reports of their VIPs and HAProxy. */

#include "history/outages/sample_hosts.h"

#include "base/same.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/path/needs.h"
#include "model/cluster.h"
#include "model/network/network.h"

struct sample_hosts sample_hosts_make(struct path *path)
{
	const struct network *network = network_of(path->cluster);
	const struct snapshot *snapshot = path->cluster->snapshot;
	struct sample_hosts hosts = { .path = path };
	for (size_t i = 0; i < network->vip_count; i++)
		map_add(&hosts.vips, network->vips[i].address, i);
	for (size_t i = 0; i < snapshot->network_count; i++) {
		const struct section *report = snapshot->network[i].section;
		if (report != NULL && report->data.network->is_silent)
			hosts.has_silent_host = true;
	}
	return hosts;
}

void sample_hosts_done(struct sample_hosts *hosts)
{
	map_done(&hosts->vips);
}

static const struct network_vip *sample_hosts_find_vip(const struct sample_hosts *hosts,
						       const struct hop *hop)
{
	const size_t at = map_get(&hosts->vips, hop->name);
	return at == MAP_NONE ? NULL : &network_of(hosts->path->cluster)->vips[at];
}

/* Whether a VIP is on the other side of a partition. The join omits the reports from there. */
static bool sample_hosts_is_across(const struct cluster *cluster, const struct network_vip *vip)
{
	const struct snapshot *snapshot = cluster->snapshot;
	if (cluster->pacemaker->summary.quorate != TRI_FALSE)
		return false;
	if (vip->holder != NULL) {
		const size_t node = vip->holder->node;
		const struct pcmk_node *holder =
			node == CLUSTER_NONE ? NULL : cluster->nodes[node].pcmk;
		return holder != NULL && holder->online == TRI_FALSE;
	}
	for (size_t i = 0; i < snapshot->network_count; i++) {
		const struct section *report = snapshot->network[i].section;
		if (report != NULL &&
		    facts_has_address(&report->data.network->addresses, vip->address))
			return true;
	}
	return false;
}

/* Whether a VIP is still on the node where its monitor has timed out. */
static bool sample_hosts_has_outlived(const struct pacemaker *pacemaker,
				      const struct network_vip *vip, const struct hop *resource)
{
	const struct network_host *holder = vip->holder;
	if (vip->holding != HOLDING_ONE || network_is_haproxy_down(holder))
		return false;
	for (size_t i = 0; resource->fault == FAULT_FAILED && i < pacemaker->failure_count; i++) {
		const struct pcmk_failure *failure = &pacemaker->failures[i];
		if (same_text(pcmk_failed_name(failure), resource->name) &&
		    same_text(failure->node, holder->name))
			return same_text(failure->task, "monitor") &&
			       pacemaker_has_timed_out(failure);
	}
	return false;
}

bool sample_hosts_doubt_vips(const struct sample_hosts *hosts)
{
	struct path *path = hosts->path;
	bool has_changed = false;
	VEC_FOREACH (const uint32_t, index, &path->vips) {
		struct hop *hop = path_hop(path, *index);
		const uint32_t resource = path_needed(path, *index, HOP_RESOURCE);
		if (hop->state != HOP_DOWN || resource == PATH_NONE || hop->fault != FAULT_NONE)
			continue;
		const struct network_vip *vip = sample_hosts_find_vip(hosts, hop);
		if (vip == NULL || !(sample_hosts_is_across(path->cluster, vip) ||
				     sample_hosts_has_outlived(path->cluster->pacemaker, vip,
							       path_hop(path, resource))))
			continue;
		hop->fault = FAULT_UNREADABLE;
		((struct path_link *)path->links.items)[hop->first_link].kind = LINK_CAUSE;
		has_changed = true;
	}
	return has_changed;
}

void sample_hosts_read_vip(const struct sample_hosts *hosts, uint32_t vip,
			   struct sample_entity *service)
{
	const struct hop *hop = path_hop(hosts->path, vip);
	const struct network_vip *seen = sample_hosts_find_vip(hosts, hop);
	if (seen == NULL)
		return;
	const bool serves =
		service->state == AVAILABILITY_UP && (service->flags & SAMPLE_IN_TRANSITION) == 0;
	if (path_is_stray(hosts->path, vip) || (serves && hop->fault == FAULT_UNREADABLE))
		service->flags |= SAMPLE_STRAY_VIP;
	if (seen->keepalived && seen->holder != NULL)
		service->location = seen->holder->name;
	if (seen->holder == NULL && hosts->has_silent_host &&
	    (service->state <= AVAILABILITY_UP || hop->state == HOP_DOWN))
		service->flags |= SAMPLE_HOLDER_SILENT;
	if (hop->fault == FAULT_WRONG_NODE ||
	    (service->state == AVAILABILITY_UP && seen->holding == HOLDING_ONE &&
	     seen->holder != NULL && seen->holder->node != hop->node))
		service->flags |= SAMPLE_VIP_MOVED;
}

unsigned sample_hosts_judge_haproxy(const struct sample_hosts *hosts, const struct hop *haproxy)
{
	const struct network *network = network_of(hosts->path->cluster);
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_host *host = &network->hosts[i];
		if (host->node != haproxy->node)
			continue;
		if (host->facts->haproxy == PROCESS_STOPPED ||
		    host->facts->haproxy == PROCESS_SUSPENDED)
			return SAMPLE_HALTED;
		if (host->facts->haproxy == PROCESS_RUNNING &&
		    haproxy->fault == FAULT_NOT_RESPONDING)
			return SAMPLE_ONLY_LATE;
	}
	return 0;
}

bool sample_hosts_is_node_across(const struct cluster *cluster, const char *node)
{
	const struct snapshot *snapshot = cluster->snapshot;
	if (node == NULL || cluster->pacemaker->summary.quorate != TRI_FALSE)
		return false;
	const size_t at = map_get(&cluster->names, node);
	for (size_t i = 0; at != MAP_NONE && i < snapshot->network_count; i++) {
		const struct section *report = snapshot->network[i].section;
		if (report != NULL && map_get(&cluster->names, report->data.network->host) == at)
			return true;
	}
	return false;
}
