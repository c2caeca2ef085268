/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds to the service path what the hosts' kernels, keepalived, haproxy.cfg, the probes and the
 * declared needs show. */

#include "model/network/network.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/find_text.h"
#include "base/same.h"
#include "diagnosis/path/builder.h"
#include "diagnosis/path/needs.h"
#include "model/inventory/vips.h"
#include "model/names.h"
#include "model/visibility.h"

static enum hop_fault network_holding_fault(const struct network_vip *vip)
{
	switch (vip->holding) {
	case HOLDING_NONE: return FAULT_UNHELD;
	case HOLDING_SEVERAL: return FAULT_SHARED;
	case HOLDING_ONE:
		return vip->holder->node == CLUSTER_NONE ? FAULT_NOT_MONITORED : FAULT_NONE;
	case HOLDING_UNKNOWN:
	case HOLDING_ELSEWHERE: break;
	}
	return FAULT_NOT_MONITORED;
}

/* Whether a VIP that is not Pacemaker's leads to HAProxy. Without haproxy.cfg, that is what keepalived is there for. */
static bool network_is_entry(const struct cluster *c, const struct network_vip *vip)
{
	if (vips_has(c, vip->address, VIP_BOUND | VIP_COVERED))
		return vips_leads_to_haproxy(c, vip->address);
	bool has_conf = false;
	for (size_t i = 0; i < vip->member_count; i++)
		has_conf = has_conf || vip->members[i].host->facts->proxy_count > 0;
	return vip->frontends.count > 0 || (vip->keepalived && !has_conf);
}

/* The stop that follows a failed start begins within this time. */
#define RECOVERY_MS 30000

/* Whether a start of a resource has failed, and it has not run since. */
static bool network_has_failed_to_start(const struct pacemaker *pacemaker, const char *id)
{
	int64_t failed_ms = -1;
	for (size_t i = 0; i < pacemaker->failure_count; i++) {
		const struct pcmk_failure *failure = &pacemaker->failures[i];
		if (same_text(failure->task, "start") && same_text(pcmk_failed_name(failure), id))
			failed_ms = MAX(failed_ms, failure->last_change.ms);
	}
	for (size_t i = 0; failed_ms >= 0 && i < pacemaker->history_count; i++) {
		const struct pcmk_history *h = &pacemaker->history[i];
		for (size_t k = 0; same_text(h->resource, id) && k < h->operation_count; k++) {
			const struct pcmk_operation *op = &h->operations[k];
			const int64_t later_ms = op->last_change.ms - failed_ms;
			if ((same_text(op->task, "start") && op->rc == 0 && later_ms >= 0) ||
			    (same_text(op->task, "stop") && later_ms > RECOVERY_MS))
				return false;
		}
	}
	return failed_ms >= 0;
}

/* Whether a constraint may make Pacemaker stop another resource with this one. */
static bool network_may_be_followed(const struct cib *cib, const char *id)
{
	for (size_t i = 0; i < cib->constraint_count; i++) {
		const struct cib_constraint *c = &cib->constraints[i];
		if (c->set_count > 0 || same_text(c->with, id) ||
		    (c->kind == CIB_ORDER && same_text(c->resource, id)))
			return true;
	}
	return false;
}

/* Routes a VIP through a node that has its address, whatever the state of its resource is. */
static void network_place_vip(struct path_builder *b, const struct network_vip *vip, size_t node)
{
	struct hop *hop = path_hop(b->path, path_add_vip(b, vip->vip));
	if (hop->first_link == PATH_NONE)
		return;
	hop->node = (uint32_t)node;
	((struct path_link *)b->path->links.items)[hop->first_link].kind = LINK_CAUSE;
}

/* An agent with wrong parameters neither starts nor removes its address. Clients still reach the node that has it. */
static void network_keep_stray_vip(struct path_builder *b, const struct network_vip *vip)
{
	const size_t node = vip->holder->node;
	const size_t leaf = b->cluster->vips[vip->vip].resource;
	if (node == CLUSTER_NONE || leaf == CLUSTER_NONE)
		return;
	const struct pcmk_resource *r = &b->pacemaker->resources[leaf];
	const struct pcmk_node *holder = b->cluster->nodes[node].pcmk;
	if ((pcmk_is_running(r) && r->failed != TRI_TRUE) || !pacemaker_node_is_online(holder) ||
	    !network_has_failed_to_start(b->pacemaker, r->id))
		return;
	/* What follows it has been stopped, and only for HAProxy does the path show that. */
	if (r->parent >= 0 || pcmk_is_kept_stopped(b->pacemaker, leaf) ||
	    (!b->is_entry[vip->vip] && network_may_be_followed(b->cluster->cib, r->id)))
		return;
	network_place_vip(b, vip, node);
}

/* A node whose corosync has died keeps its addresses and its HAProxy until it is fenced. So its
 * clients are served while Pacemaker runs the VIP nowhere. */
static void network_keep_abandoned_vip(struct path_builder *b, const struct network_vip *vip)
{
	for (size_t i = 0; b->is_entry[vip->vip] && i < vip->member_count; i++) {
		const size_t node = vip->members[i].host->node;
		if (!vip->members[i].holds || node == CLUSTER_NONE)
			continue;
		const struct pcmk_node *holder = b->cluster->nodes[node].pcmk;
		const size_t haproxy = b->balancers[node].instance;
		if (pacemaker_node_is_offline(holder) && haproxy != CLUSTER_NONE &&
		    path_is_readable(b, haproxy) &&
		    path_hop(b->path, path_add_vip(b, vip->vip))->node == PATH_NONE)
			network_place_vip(b, vip, node);
	}
}

void path_add_network_entries(struct path_builder *b)
{
	const struct network *network = network_of(b->cluster);
	for (size_t i = 0; i < network->vip_count; i++) {
		const struct network_vip *vip = &network->vips[i];
		const enum hop_fault fault = network_holding_fault(vip);
		char key[ADDRESS_KEY_SIZE];
		if (vip->vip != CLUSTER_NONE) {
			if (b->pacemaker != NULL && vip->holding == HOLDING_ONE)
				network_keep_stray_vip(b, vip);
			if (b->pacemaker != NULL)
				network_keep_abandoned_vip(b, vip);
			if (b->pacemaker == NULL ||
			    (fault != FAULT_UNHELD && fault != FAULT_SHARED))
				continue;
			/* A VIP that Pacemaker has stopped has its own cause. */
			struct hop *hop = path_hop(b->path, path_add_vip(b, vip->vip));
			if (hop->node != PATH_NONE && hop->fault <= FAULT_UNMANAGED)
				hop->fault = fault;
		} else if (network_is_entry(b->cluster, vip) && address_key(vip->address, key) &&
			   map_add(&b->entry_keys, arena_strdup(b->scratch, key),
				   b->path->entries.count)) {
			const uint32_t hop =
				path_add(b->path, HOP_VIP, vip->address, CLUSTER_NONE,
					 vip->holder == NULL ? CLUSTER_NONE : vip->holder->node);
			path_hop(b->path, hop)->fault = fault;
			path_add_entry(b, hop,
				       vip->frontends.count == 0 &&
					       !vips_leads_to_haproxy(b->cluster, vip->address));
		} else if (fault == FAULT_UNHELD) {
			/* It may have clients that holter does not know of. */
			const uint32_t hop = path_add(b->path, HOP_VIP, vip->address, CLUSTER_NONE,
						      CLUSTER_NONE);
			path_hop(b->path, hop)->fault = fault;
		}
	}
}

const struct network_proxy *path_find_binds(const struct cluster *c, size_t frontend)
{
	const struct cluster_proxy *row = &c->proxies[frontend];
	const struct network_proxy *conf = network_find_proxy(c, row->instance, row->row->proxy);
	if (conf != NULL && FIND_BY(conf->binds, conf->bind_count, address, "*") != NULL)
		return NULL;
	return conf != NULL && conf->bind_count > 0 ? conf : NULL;
}

static enum hop_fault network_process_fault(const struct network_host *host)
{
	if (host->facts->haproxy == PROCESS_STOPPED)
		return FAULT_STOPPED;
	/* Each poll through sudo starts programs, which a busy host delays. Only a timeout counts. */
	if (host->facts->haproxy == PROCESS_RUNNING && host->haproxy != NULL &&
	    host->haproxy->status.by_sudo && visibility_is_stale(host->haproxy))
		return FAULT_UNREADABLE;
	return FAULT_NOT_RESPONDING;
}

bool path_judge_process(const struct path_builder *b, struct hop *hop)
{
	const struct network *network = network_of(b->cluster);
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_host *host = &network->hosts[i];
		if (host->node != hop->node || !network_is_haproxy_down(host))
			continue;
		hop->fault = network_process_fault(host);
		return true;
	}
	return false;
}

void path_add_down_processes(struct path_builder *b)
{
	const struct network *network = network_of(b->cluster);
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_host *host = &network->hosts[i];
		if (!network_is_haproxy_down(host))
			continue;
		const char *name = host->haproxy == NULL ? host->name : host->haproxy->instance;
		const uint32_t hop = path_add(b->path, HOP_HAPROXY, name, CLUSTER_NONE, host->node);
		path_hop(b->path, hop)->fault = network_process_fault(host);
	}
}

/* The service without HAProxy that needs a resource, or PATH_NONE. */
static uint32_t network_find_direct_service(const struct path_builder *b, const char *name)
{
	const size_t resource =
		b->pacemaker == NULL ? CLUSTER_NONE : cluster_resource_first(b->cluster, name);
	if (resource == CLUSTER_NONE)
		return PATH_NONE;
	const size_t unit = pcmk_unit(b->pacemaker, resource);
	VEC_FOREACH (const uint32_t, service, &b->path->services) {
		PATH_FOREACH_LINK (link, b->path, *service) {
			if (link->to + 1 == b->resource_hops[unit])
				return *service;
		}
	}
	return PATH_NONE;
}

/* A probe of something that neither HAProxy nor Pacemaker has is a service of its own. */
static void network_add_probe_hop(struct path_builder *b, const struct network_probe *probe,
				  size_t index)
{
	struct path *path = b->path;
	uint32_t service = path_service(path, probe->service);
	if (service == PATH_NONE)
		service = network_find_direct_service(b, probe->service);
	if (service == PATH_NONE)
		service = path_add(path, HOP_SERVICE, probe->service, CLUSTER_NONE, CLUSTER_NONE);
	const uint32_t hop = path_add(path, HOP_PROBE, probe->url, index, CLUSTER_NONE);
	if (probe->works == TRI_FALSE)
		path_hop(path, hop)->fault = FAULT_FAILED;
	else if (probe->is_intermittent)
		path_hop(path, hop)->fault = FAULT_SOME_ERRORS;
	path_need(path, service, LINK_ALL, hop);
}

/* A connection does not prove a dependency. A service hardly works without its database, but it may without anything else that it calls. */
static void network_link_need(struct path *path, const struct network_need *need)
{
	const uint32_t service = path_service(path, need->service);
	const uint32_t needed = path_service(path, need->needed);
	if (service == PATH_NONE || needed == PATH_NONE)
		return;
	if (need->declared)
		path_need(path, service, LINK_ALL, needed);
	else
		path_need_probably(path, service,
				   path_is_database(path, needed) ? LINK_ALL : LINK_CAUSE, needed);
}

void path_link_network(struct path_builder *b)
{
	const struct network *network = network_of(b->cluster);
	for (size_t i = 0; i < network->need_count; i++)
		network_link_need(b->path, &network->needs[i]);
	/* Last, so that any other broken hop is the cause. */
	for (size_t i = 0; i < network->probe_count; i++) {
		if (network->probes[i].works != TRI_UNKNOWN)
			network_add_probe_hop(b, &network->probes[i], i);
	}
}
