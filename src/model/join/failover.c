/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Infers that a backend's one active server follows a Pacemaker resource from node to node. */

#include "model/join/failover.h"

#include "base/same.h"
#include "model/inventory/links.h"
#include "model/join/steps.h"
#include "model/network/network.h"
#include "model/placement/placement.h"
#include "model/profile_agents.h"
#include "model/units/services.h"

/* After a move, the new server can be UP this long before the old one is DOWN. */
#define MOVE_OVERLAP_S 10

#define AGENTS_WITHOUT_PORT \
	(AGENT_ADDRESS | AGENT_WATCHES | AGENT_ESSENTIAL | AGENT_MIRROR | AGENT_RAID | \
	 AGENT_VOLUMES)

bool failover_has_stopped_instance(const struct pacemaker *pacemaker, size_t resource)
{
	const size_t end = pcmk_subtree_end(pacemaker, resource);
	for (size_t i = resource; i < end; i++) {
		if (pcmk_is_leaf(&pacemaker->resources[i]) &&
		    pacemaker->resources[i].role == PCMK_ROLE_STOPPED)
			return true;
	}
	return false;
}

/* Whether a node could have a server that is matched to none. */
static bool failover_may_have_server(const struct cluster *c, const struct cluster_service *s,
				     size_t node)
{
	SERVICE_FOREACH_SERVER (server, c, s) {
		if (server->node == node)
			return false;
	}
	return pacemaker_node_is_member(c->nodes[node].pcmk) &&
	       network_host_of_node(c, node) == NULL;
}

/* Whether each server can be a node, and holter sees some of them, but not all. */
static bool failover_is_partly_seen(const struct cluster *c, const struct cluster_service *s)
{
	size_t seen = 0;
	size_t unmatched = 0;
	SERVICE_FOREACH_SERVER (server, c, s) {
		const struct server_link link = links_observe_server(c, server);
		seen += link.listener != NULL || link.gap == GAP_LISTENER;
		unmatched += server->node == CLUSTER_NONE;
	}
	if (seen == 0 || seen == s->servers_total)
		return false;
	for (size_t node = 0; node < c->node_count && unmatched > 0; node++)
		unmatched -= failover_may_have_server(c, s, node);
	return unmatched == 0;
}

/* Whether a server refuses connections, and is not known to have served alongside the active one. */
static bool failover_looks_idle(const struct cluster *c, const struct cluster_proxy *server,
				const struct hap_row *active)
{
	const struct hap_row *row = server->row;
	if (server->standby == STANDBY_RESOURCE)
		return true;
	if (!cluster_is_down(server) || !same_text(row->texts[HAP_CHECK_STATUS], "L4CON") ||
	    names_address_port(row->texts[HAP_ADDR]) != names_address_port(active->texts[HAP_ADDR]))
		return false;
	if (haproxy_has_fallen(row) &&
	    row->numbers[HAP_LASTCHG] < active->numbers[HAP_LASTCHG] - MOVE_OVERLAP_S)
		return false;
	const struct server_link link = links_observe_server(c, server);
	if (link.resource != CLUSTER_NONE)
		return links_is_missing(link.listener);
	return link.listener == NULL && service_behind(c, server) == NULL;
}

/* Whether a resource is meant to run on one node, and that can be the active server's. */
static bool failover_fits(const struct cluster *c, const struct cluster_service *s,
			  const struct cluster_proxy *active, size_t resource)
{
	size_t count = 0;
	if (failover_has_stopped_instance(c->pacemaker, resource))
		return false;
	for (size_t node = 0; node < c->node_count; node++) {
		const struct pcmk_node *pcmk = c->nodes[node].pcmk;
		if (!pacemaker_node_is_member(pcmk) ||
		    placement_role(c, resource, c->nodes[node].name) == PCMK_ROLE_STOPPED)
			continue;
		if (node != active->node &&
		    !(active->node == CLUSTER_NONE && failover_may_have_server(c, s, node)))
			return false;
		count++;
	}
	return count == 1;
}

/* Whether a resource is neither HAProxy nor behind another backend. */
static bool failover_is_unassigned(const struct cluster_join *join, size_t resource)
{
	const struct cluster *c = join->cluster;
	for (size_t i = 0; i < c->balancer_count; i++) {
		if (pcmk_unit(c->pacemaker, c->balancers[i]) == resource)
			return false;
	}
	for (size_t i = 0; i < join->service_count; i++) {
		if (join->services[i].resource == resource)
			return false;
	}
	return true;
}

static bool failover_may_listen(const struct pcmk_resource *r)
{
	if (!pcmk_is_leaf(r))
		return r->kind == PCMK_BUNDLE;
	return !pacemaker_is_fence_device(r) &&
	       (profile_agents_find_ocf(r->agent)->flags & AGENTS_WITHOUT_PORT) == 0;
}

static bool failover_has_resource(const struct cluster_join *join, const struct cluster_service *s,
				  const struct cluster_proxy *active)
{
	const struct cluster *c = join->cluster;
	if (s->resource != CLUSTER_NONE)
		return failover_fits(c, s, active, s->resource);
	const enum link_gap gap = links_observe_server(c, active).gap;
	if ((gap != GAP_REPORT && gap != GAP_HOST) || service_behind(c, active) != NULL)
		return false;
	for (size_t i = 0; i < c->resource_count; i++) {
		if (pcmk_unit(c->pacemaker, i) == i && failover_may_listen(c->resources[i].pcmk) &&
		    failover_fits(c, s, active, i) && failover_is_unassigned(join, i))
			return true;
	}
	return false;
}

bool failover_is_likely(const struct cluster_join *join, const struct cluster_service *s)
{
	const struct cluster *c = join->cluster;
	const struct cluster_proxy *active = NULL;
	if (s->servers_up != 1 || s->servers_total > c->node_count ||
	    !snapshot_is_current(c->snapshot, SECTION_PACEMAKER))
		return false;
	SERVICE_FOREACH_SERVER (server, c, s) {
		if (server->row->state == HAP_STATE_UP)
			active = server;
	}
	if (active == NULL || !failover_is_partly_seen(c, s))
		return false;
	SERVICE_FOREACH_SERVER (server, c, s) {
		if (server != active && !failover_looks_idle(c, server, active->row))
			return false;
	}
	return failover_has_resource(join, s, active);
}
