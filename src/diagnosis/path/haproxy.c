/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds HAProxy to the service path, from its process down to the units behind its servers. */

#include "diagnosis/path/haproxy.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/builder.h"
#include "diagnosis/path/impact.h"
#include "diagnosis/path/resource_health.h"
#include "model/application.h"
#include "model/inventory/links.h"
#include "model/inventory/reports.h"
#include "model/network/facts.h"
#include "model/network/network.h"
#include "model/roles.h"
#include "model/units/services.h"
#include "model/units/triage.h"
#include "model/visibility.h"

void path_find_balancers(struct path_builder *b)
{
	const struct cluster *c = b->cluster;
	b->balancers = arena_array(b->scratch, c->node_count, sizeof(*b->balancers));
	b->instance_sources = arena_array(b->scratch, c->instance_count, sizeof(size_t));
	for (size_t i = 0; i < c->node_count; i++)
		b->balancers[i] =
			(struct path_balancer){ CLUSTER_NONE, CLUSTER_NONE, CLUSTER_NONE };

	/* The instances are the sources that have responded, in the same order. */
	size_t instances = 0;
	for (size_t i = 0; i < c->snapshot->source_count; i++) {
		const struct snapshot_source *source = &c->snapshot->sources[i];
		if (source->section_kind != SECTION_HAPROXY)
			continue;
		size_t instance = CLUSTER_NONE;
		size_t node = CLUSTER_NONE;
		if (source->section != NULL && instances < c->instance_count) {
			instance = instances++;
			b->instance_sources[instance] = i;
			node = c->instances[instance].node;
		} else if (visibility_expects_data(source)) {
			node = cluster_source_node(c, source);
		}
		if (node != CLUSTER_NONE && b->balancers[node].instance == CLUSTER_NONE)
			b->balancers[node] = (struct path_balancer){ i, instance, CLUSTER_NONE };
	}

	for (size_t i = 0; b->pacemaker != NULL && i < c->balancer_count; i++) {
		const struct pcmk_resource *leaf = &b->pacemaker->resources[c->balancers[i]];
		for (size_t k = 0; pcmk_is_running(leaf) && k < leaf->node_count; k++) {
			const size_t node = map_get(&c->names, leaf->nodes[k]);
			if (node != MAP_NONE)
				b->balancers[node].leaf = c->balancers[i];
		}
	}
}

static bool path_haproxy_has_response(const struct snapshot_source *sources, size_t count,
				      const struct snapshot_source *haproxy, const char *node)
{
	for (size_t i = 0; i < count; i++) {
		const struct fetch_status *status = &sources[i].status;
		/* One more heartbeat arrives after packets to a host have stopped getting through. */
		const int64_t unproven_ms = status->pushed ? status->interval_ms : 0;
		if (visibility_is_current(&sources[i]) &&
		    snapshot_is_outlasted(haproxy, status->confirmed_ms - unproven_ms) &&
		    (same_text(sources[i].host, haproxy->host) || same_text(sources[i].name, node)))
			return true;
	}
	return false;
}

/* Whether holter reaches the host of a HAProxy, so that a failure to read it is not one of the network. */
static bool path_haproxy_is_host_reached(const struct snapshot *s,
					 const struct snapshot_source *haproxy, const char *node)
{
	return (haproxy->host == NULL && text_is_choice("unix|local|auto", haproxy->kind)) ||
	       path_haproxy_has_response(s->sources, s->source_count, haproxy, node) ||
	       path_haproxy_has_response(s->opinions, s->opinion_count, haproxy, node) ||
	       path_haproxy_has_response(s->services, s->service_count, haproxy, node);
}

/* For an HAProxy whose host is not reached: whether that host has been sending heartbeats. A recording
 * has no hosts, but notes when the heartbeats of "network:INSTANCE" stop. */
static bool path_haproxy_is_cut_off(const struct snapshot *s, const struct snapshot_source *haproxy)
{
	for (size_t i = 0; i < s->network_count; i++) {
		const struct snapshot_source *report = &s->network[i];
		const char *colon = strchr(report->name, ':');
		if (report->section == NULL ||
		    report->section->data.network->unread != READER_UNKNOWN)
			continue;
		if (same_text(report->host, haproxy->host))
			return true;
		if (haproxy->host == NULL && colon != NULL &&
		    same_text(colon + 1, haproxy->instance))
			return report->section->data.network->is_silent;
	}
	return false;
}

/* One event loop serves the socket and the clients. So a HAProxy that accepts a connection to its socket and does not respond serves
 * nobody, and neither does one that has left its socket behind, unless Pacemaker is just moving things. */
static void path_haproxy_judge_unreadable(struct path_builder *b, struct hop *hop,
					  const struct snapshot_source *source)
{
	const bool is_reached = path_haproxy_is_host_reached(b->cluster->snapshot, source,
							     b->cluster->nodes[hop->node].name);
	const bool is_late = snapshot_is_unresponsive(source);
	hop->fault = FAULT_UNREADABLE;
	/* If the host's heartbeats have stopped as well, nothing points to HAProxy. */
	const bool is_cut_off = path_haproxy_is_cut_off(b->cluster->snapshot, source);
	if (is_late && (is_reached || (source->section != NULL && !is_cut_off))) {
		hop->fault = FAULT_NOT_RESPONDING;
		hop->suspected = !is_reached;
	} else if (is_reached && source->host == NULL && b->cluster->under_way == 0 &&
		   source->status.failure == FAILURE_NO_LISTENER) {
		hop->fault = FAULT_NOT_RESPONDING;
	}
}

/* New clients of a full HAProxy wait until they give up, while every health check passes. */
static enum hop_fault path_haproxy_judge_limit(const struct path_builder *b, size_t instance)
{
	const struct snapshot_source *source =
		&b->cluster->snapshot->sources[b->instance_sources[instance]];
	return hap_is_full(source->section->data.haproxy->info) ? FAULT_FULL : FAULT_NONE;
}

static void path_haproxy_judge_holder(struct path_builder *b, struct hop *hop,
				      const struct path_balancer *here)
{
	const struct cluster *c = b->cluster;
	const struct snapshot_source *source =
		here->source == CLUSTER_NONE ? NULL : &c->snapshot->sources[here->source];
	const struct pcmk_resource *leaf =
		here->leaf == CLUSTER_NONE ? NULL : c->resources[here->leaf].pcmk;
	/* Only its silent socket shows that a HAProxy in transition is not listening. */
	const bool was_read = leaf != NULL && here->instance != CLUSTER_NONE;
	if (path_judge_process(b, hop))
		return;
	if (here->instance != CLUSTER_NONE && path_is_readable(b, here->instance))
		hop->fault = path_haproxy_judge_limit(b, here->instance);
	else if (b->pacemaker != NULL && c->balancer_count > 0 && here->leaf == CLUSTER_NONE)
		hop->fault = FAULT_STOPPED;
	else if (leaf != NULL && leaf->failed == TRI_TRUE)
		hop->fault = FAULT_FAILED;
	else if (was_read && leaf->role == PCMK_ROLE_STARTING)
		hop->fault = FAULT_STARTING;
	else if (was_read && leaf->role == PCMK_ROLE_STOPPING)
		hop->fault = FAULT_STOPPING;
	else if (source != NULL && visibility_is_lost(source))
		path_haproxy_judge_unreadable(b, hop, source);
	else
		hop->fault = FAULT_NOT_MONITORED;
}

uint32_t path_add_holder(struct path_builder *b, size_t node)
{
	if (b->holder_hops[node] != 0)
		return b->holder_hops[node] - 1;
	const struct cluster *c = b->cluster;
	const struct path_balancer *here = &b->balancers[node];
	const char *name = here->instance == CLUSTER_NONE ? c->nodes[node].name
							  : c->instances[here->instance].name;
	const uint32_t hop = path_add(b->path, HOP_HAPROXY, name, here->source, node);
	b->holder_hops[node] = hop + 1;
	path_haproxy_judge_holder(b, path_hop(b->path, hop), here);
	if (c->balancer_count > 0)
		path_need(b->path, hop, LINK_CAUSE, path_add_resource(b, c->balancers[0]));
	return hop;
}

uint32_t path_add_instance(struct path_builder *b, size_t instance)
{
	if (b->instance_hops[instance] == 0) {
		const struct cluster_instance *read = &b->cluster->instances[instance];
		const uint32_t hop = path_add(b->path, HOP_HAPROXY, read->name,
					      b->instance_sources[instance], read->node);
		if (!path_is_readable(b, instance))
			path_hop(b->path, hop)->fault = FAULT_UNREADABLE;
		else
			path_hop(b->path, hop)->fault = path_haproxy_judge_limit(b, instance);
		b->instance_hops[instance] = hop + 1;
	}
	return b->instance_hops[instance] - 1;
}

/* Whether the last status has its node online, and neither its host nor Pacemaker has it down. */
static bool path_haproxy_may_run(const struct path_builder *b, size_t node)
{
	const struct cluster *c = b->cluster;
	const struct pcmk_node *pcmk = node == CLUSTER_NONE ? NULL : c->nodes[node].pcmk;
	if (!pacemaker_node_is_working(pcmk))
		return false;
	const struct network_host *host = network_host_of_node(c, node);
	if (network_is_haproxy_down(host))
		return false;
	if (b->pacemaker == NULL || c->balancer_count == 0)
		return true;
	const size_t leaf = b->balancers[node].leaf;
	return leaf != CLUSTER_NONE && resource_health_of(c, leaf).running > 0;
}

bool path_may_have_reloaded(const struct path_builder *b, size_t instance, size_t holder)
{
	const struct snapshot_source *sources = b->cluster->snapshot->sources;
	const struct fetch_status *lost = &sources[b->instance_sources[instance]].status;
	const struct snapshot_source *read = &sources[b->instance_sources[holder]];
	const struct hap_info *info = read->section->data.haproxy->info;
	if (path_is_readable(b, instance) || lost->failure == FAILURE_NO_LISTENER ||
	    snapshot_may_be_stopped(lost->failure) ||
	    !path_haproxy_may_run(b, b->cluster->instances[instance].node))
		return false;
	if (info == NULL || info->uptime_s < 0 || lost->confirmed_ms == CLOCK_UNKNOWN ||
	    read->status.changed_ms < lost->confirmed_ms)
		return false;
	return info->uptime_s <= (read->status.changed_ms - lost->confirmed_ms) / CLOCK_SECOND_MS;
}

uint32_t path_add_frontend(struct path_builder *b, size_t row, size_t node)
{
	const struct hap_row *frontend = b->cluster->proxies[row].row;
	const uint32_t hop = path_add(b->path, HOP_FRONTEND, frontend->proxy, row, node);
	if (frontend->state == HAP_STATE_PAUSED || frontend->state == HAP_STATE_STOPPED)
		path_hop(b->path, hop)->fault = FAULT_CLOSED;
	else if (haproxy_is_at_limit(frontend))
		path_hop(b->path, hop)->fault = FAULT_FULL;
	return hop;
}

static enum hop_fault path_haproxy_server_fault(const struct cluster_proxy *server)
{
	const struct hap_row *row = server->row;
	/* The first test spares most servers a cache miss for their weight. */
	if ((row->state == HAP_STATE_UP && !server->spare) || hap_gets_clients(row))
		return FAULT_NONE;
	if (server->standby != STANDBY_NONE)
		return FAULT_OTHER_ROLE;
	if (row->state == HAP_STATE_UNKNOWN)
		return FAULT_UNREADABLE;
	/* No operator has taken out a server whose name does not resolve, or whose agent has disabled it. */
	if (row->state == HAP_STATE_DOWN || hap_has_no_address(row) ||
	    (text_contains(row->status, "(agent)")))
		return FAULT_DOWN;
	return FAULT_OUT_OF_ROTATION;
}

enum hop_fault path_server_fault(const struct path *path, size_t row)
{
	const uint32_t hop = path_server(path, row);
	if (hop == PATH_NONE)
		return path_haproxy_server_fault(&path->cluster->proxies[row]);
	return path_hop(path, hop)->fault;
}

int8_t path_does_serve(const struct path *path, size_t row)
{
	const struct cluster_proxy *server = &path->cluster->proxies[row];
	if (!hap_gets_clients(server->row) || path_is_failing(path, row) || server->service == 0)
		return TRI_FALSE;
	const struct cluster_service *s = &path->cluster->services[server->service - 1];
	if (!roles_is_fallback(s, server->row))
		return TRI_TRUE;
	/* As in roles_is_on_fallback(), a health check that passes outweighs a guess. */
	return s->purpose_basis < BASIS_OBSERVED && server->row->state == HAP_STATE_UP ? TRI_UNKNOWN
										       : TRI_FALSE;
}

/* The unit or container behind a server, or PATH_NONE if its node has reported none. */
static uint32_t path_haproxy_add_unit(struct path_builder *b, size_t row)
{
	const struct cluster_proxy *server = &b->cluster->proxies[row];
	const struct node_service *unit = triage_find_checker(b->cluster, server, b->scratch);
	if (!service_is_down(unit))
		unit = service_behind(b->cluster, server);
	if (unit == NULL || unit->pacemaker || (unit->unit == NULL && unit->container == NULL))
		return PATH_NONE;
	const uint32_t hop =
		path_add(b->path, HOP_UNIT, service_owner_name(unit), row, server->node);
	if (service_is_down(unit))
		path_hop(b->path, hop)->fault =
			same_text(unit->active, "inactive") ? FAULT_STOPPED : FAULT_FAILED;
	path_hop(b->path, hop)->suspected = unit->found == SERVICE_GUESSED;
	return hop;
}

static uint32_t path_haproxy_add_server(struct path_builder *b, size_t row)
{
	const struct cluster_proxy *server = &b->cluster->proxies[row];
	const uint32_t hop = path_add(b->path, HOP_SERVER, server->row->name, row, server->node);
	const enum hop_fault fault = path_haproxy_server_fault(server);
	b->path->server_hops[row] = hop + 1;
	path_hop(b->path, hop)->fault = fault;
	if (server->row->state == HAP_STATE_NO_CHECK && fault == FAULT_NONE &&
	    b->pacemaker != NULL && path_impact_is_unchecked_and_gone(b->cluster, server)) {
		path_hop(b->path, hop)->fault = FAULT_UNCHECKED;
		path_hop(b->path, hop)->suspected = true;
		path_need(b->path, hop, LINK_CAUSE, path_add_node(b, server->node));
	}
	if (fault != FAULT_DOWN)
		return hop;
	const size_t resource = links_resource_of(b->cluster, server);
	/* Standby stops only what Pacemaker runs. */
	const uint32_t node = path_add_node(b, server->node);
	if (node != PATH_NONE &&
	    (resource != CLUSTER_NONE || path_hop(b->path, node)->fault != FAULT_STANDBY))
		path_need(b->path, hop, LINK_CAUSE, node);
	/* A resource that all servers share is the backend's cause. */
	if (b->cluster->services[server->service - 1].has_several_resources)
		path_need(b->path, hop, LINK_CAUSE, path_add_resource(b, resource));
	path_need(b->path, hop, LINK_CAUSE, path_haproxy_add_unit(b, row));
	return hop;
}

/* Pacemaker's monitor accepts a Galera node that is read-only, and the health check of HAProxy does not. Returns a hop for that, or
 * PATH_NONE. */
static uint32_t path_haproxy_add_read_only(struct path_builder *b, const struct cluster_service *s)
{
	const struct cluster *c = b->cluster;
	const struct application *galera = NULL;
	for (size_t i = 0; s->resource != CLUSTER_NONE && i < c->application_count; i++) {
		if (c->applications[i].unit == s->resource && c->applications[i].equals &&
		    c->applications[i].class == APPLICATION_HEALTHY)
			galera = &c->applications[i];
	}
	if (galera == NULL || b->pacemaker == NULL || galera->agent != AGENT_GALERA)
		return PATH_NONE;
	for (size_t i = s->first_server; i < s->first_server + s->servers_total; i++) {
		const struct hap_row *row = c->proxies[i].row;
		if (row->state != HAP_STATE_DOWN || row->numbers[HAP_CHECK_CODE] != 503)
			return PATH_NONE;
		/* The server itself knows better. */
		const struct datastore_report *report = reports_of_server(c, &c->proxies[i]).report;
		if (report != NULL && report->access == DATASTORE_CHECKED)
			return PATH_NONE;
	}
	const uint32_t hop =
		path_add(b->path, HOP_RESOURCE, galera->label, s->resource, CLUSTER_NONE);
	path_hop(b->path, hop)->fault = FAULT_READ_ONLY;
	path_hop(b->path, hop)->suspected = true;
	return hop;
}

uint32_t path_add_backend(struct path_builder *b, size_t service, size_t node)
{
	if (path_backend(b->path, service) != PATH_NONE)
		return path_backend(b->path, service);
	const struct cluster *c = b->cluster;
	const struct cluster_service *s = &c->services[service];
	const uint32_t hop = path_add(b->path, HOP_BACKEND, s->backend, service, node);
	b->path->backend_hops[service] = hop + 1;
	path_hop(b->path, hop)->is_quiet = s->is_quiet;
	if (path_haproxy_judge_limit(b, b->copies[service].instance) == FAULT_FULL)
		path_hop(b->path, hop)->reach = REACH_FULL;
	if (s->detour_server != 0)
		path_need(b->path, hop, LINK_ANY, path_haproxy_add_server(b, s->detour_server - 1));
	else if (c->proxies[s->backend_row].row->state == HAP_STATE_DOWN || roles_is_on_fallback(s))
		path_hop(b->path, hop)->fault = FAULT_DOWN;
	else if (s->is_unpublished && s->purpose != PURPOSE_UNUSED)
		path_hop(b->path, hop)->fault = FAULT_UNPUBLISHED;
	const bool has_servers_up = s->servers_up + s->servers_no_check > 0;
	const bool do_backups_serve =
		s->servers_serving == 0 && s->backups_ready > 0 && !roles_is_on_fallback(s);
	for (size_t i = s->first_server; i < s->first_server + s->servers_total; i++) {
		PREFETCH(&c->proxies[MIN(i + PREFETCH_AHEAD, c->proxy_count - 1)].row->status);
		if (roles_is_fallback(s, c->proxies[i].row) && !do_backups_serve)
			continue;
		/* A free slot of a server-template is no server. */
		if (!has_servers_up || !hap_has_no_address(c->proxies[i].row))
			path_need(b->path, hop, LINK_ANY, path_haproxy_add_server(b, i));
	}
	path_need(b->path, hop, LINK_CAUSE, path_add_resource(b, s->resource));
	if (path_hop(b->path, hop)->fault == FAULT_DOWN)
		path_need(b->path, hop, LINK_CAUSE, path_haproxy_add_read_only(b, s));
	return hop;
}

/* Whoever has filled a HAProxy or a frontend uses it, even if no known route leads there. */
static void path_haproxy_add_full(struct path_builder *b)
{
	const struct cluster *c = b->cluster;
	for (size_t i = 0; i < c->instance_count; i++) {
		if (path_haproxy_judge_limit(b, i) == FAULT_FULL)
			path_add_instance(b, i);
	}
	for (size_t i = 0; i < c->odd_proxy_count; i++) {
		if (haproxy_is_at_limit(c->proxies[c->odd_proxies[i]].row))
			path_add_frontend(b, c->odd_proxies[i], CLUSTER_NONE);
	}
}

void path_add_idle(struct path_builder *b)
{
	const struct cluster *c = b->cluster;
	const size_t on_routes = b->path->hops.count;
	for (size_t i = 0; i < c->service_count; i++) {
		const struct cluster_service *s = &c->services[i];
		const size_t instance = b->copies[i].instance;
		const bool is_healthy = s->servers_up + s->standbys == s->servers_total &&
					s->servers_serving > 0 &&
					path_haproxy_judge_limit(b, instance) == FAULT_NONE;
		if (is_healthy || s->purpose == PURPOSE_UNUSED)
			continue;
		path_add_backend(b, i, c->instances[instance].node);
		for (size_t k = s->first_server; k < s->first_server + s->servers_total; k++) {
			if (path_server(b->path, k) == PATH_NONE && cluster_is_down(&c->proxies[k]))
				path_haproxy_add_server(b, k);
		}
	}
	path_haproxy_add_full(b);
	path_add_down_processes(b);
	b->path->hops.aside = b->path->hops.count - on_routes;
}
