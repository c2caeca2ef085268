/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds where a root cause sits on the service path, and how deep below the clients that is. */

#include "diagnosis/incidents/fault_location.h"

#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/impact.h"
#include "model/bundle.h"
#include "model/cluster.h"
#include "model/network/network.h"
#include "model/reason.h"
#include "model/running_transition.h"

/* The resource that runs HAProxy; CLUSTER_NONE if there is none, or more than one. */
static size_t fault_location_find_balancer(const struct cluster *c)
{
	if (c->balancer_count == 0)
		return CLUSTER_NONE;
	const size_t unit = pcmk_unit(c->pacemaker, c->balancers[0]);
	return unit == pcmk_unit(c->pacemaker, c->balancers[c->balancer_count - 1]) ? unit
										    : CLUSTER_NONE;
}

struct entity fault_location_whole(const struct path *path, const struct entity *entity)
{
	const struct cluster *c = path->cluster;
	struct entity whole = { entity->kind, text_or(entity->name, ""),
				bundle_host(c, entity->node), NULL };
	struct replica replica;
	size_t resource = cluster_resource_first(c, subject_resource(entity));
	if (entity->kind == ENTITY_HAPROXY)
		resource = fault_location_find_balancer(c);
	if (entity->proxy != NULL) {
		whole.kind = ENTITY_BACKEND;
		whole.name = path_impact_shared_name(path, entity->proxy);
		if (entity->kind != ENTITY_SERVER)
			whole.node = NULL;
	} else if (resource != CLUSTER_NONE) {
		size_t top = resource;
		while (c->pacemaker->resources[top].parent >= 0)
			top = (size_t)c->pacemaker->resources[top].parent;
		whole.kind = ENTITY_RESOURCE;
		whole.name = text_or(c->pacemaker->resources[top].id, whole.name);
	} else if (entity->kind == ENTITY_NODE &&
		   bundle_replica_of_node(c, entity->name, &replica)) {
		whole.kind = ENTITY_RESOURCE;
		whole.name = text_or(c->pacemaker->resources[replica.bundle].id, whole.name);
		whole.node = replica.host;
	} else if (entity->kind == ENTITY_NODE) {
		whole.node = entity->name;
	}
	return whole;
}

struct entity fault_location_subject(const struct path *path, const struct problem *p)
{
	const struct entity whole = fault_location_whole(path, &p->about);
	if (p->unit == NULL)
		return whole;
	return (struct entity){ ENTITY_UNIT, p->unit, whole.node, NULL };
}

/* Whether a resource is HAProxy, or a VIP in front of it. */
static bool fault_location_is_front(const struct path *path, const struct problem *p)
{
	const struct cluster *c = path->cluster;
	const size_t first = cluster_resource_first(c, subject_resource(&p->about));
	if (first == CLUSTER_NONE)
		return false;
	const size_t unit = pcmk_unit(c->pacemaker, first);
	VEC_FOREACH (const struct path_entry, entry, &path->entries) {
		const uint32_t resource = path_needed(path, entry->vip, HOP_RESOURCE);
		if (resource != PATH_NONE && path_hop(path, resource)->at == unit)
			return true;
	}
	return c->balancer_count > 0 && pcmk_unit(c->pacemaker, c->balancers[0]) == unit;
}

static enum fault_depth fault_location_depth_by_subject(const struct path *path,
							const struct problem *p,
							const struct entity *whole)
{
	if (p->about.kind == ENTITY_HAPROXY)
		return DEPTH_FRONT;
	switch (whole->kind) {
	case ENTITY_CLUSTER: return DEPTH_CLUSTER;
	case ENTITY_NODE: return DEPTH_NODE;
	case ENTITY_SOURCE: return DEPTH_VIEW;
	case ENTITY_BACKEND: return p->about.kind == ENTITY_FRONTEND ? DEPTH_FRONT : DEPTH_SERVERS;
	case ENTITY_CERTIFICATE:
	case ENTITY_VIP: return DEPTH_FRONT;
	default: return fault_location_is_front(path, p) ? DEPTH_FRONT : DEPTH_DAEMON;
	}
}

/* Without a VIP, its silent socket is its only problem, and no wait will end that. */
static bool fault_location_is_hung_haproxy(const struct cluster *c, const struct problem *p)
{
	const struct network *network = network_of(c);
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_host *host = &network->hosts[i];
		if (host->haproxy != NULL &&
		    subject_thing_is(&p->about, ENTITY_SOURCE, host->haproxy->name))
			return host->facts->haproxy == PROCESS_SUSPENDED;
	}
	return false;
}

/* The subject decides, except for the codes that it says too little about. */
static enum fault_depth fault_location_depth(const struct path *path, const struct problem *p,
					     const struct entity *whole)
{
	switch (p->id) {
	case PROBLEM_CLOCK_DIFFERS:
	case PROBLEM_FEATURE_SET_MIXED:
	case PROBLEM_HOLTER_CANNOT_NOTIFY:
	case PROBLEM_HOLTER_CANNOT_RECORD:
	case PROBLEM_JOB:
	case PROBLEM_MAINTENANCE_MODE:
	case PROBLEM_NODE_MAINTENANCE:
	case PROBLEM_NO_STATS_SOCKET:
	case PROBLEM_STONITH_DISABLED: return DEPTH_SETUP;
	case PROBLEM_DRAIN_LOST:
	case PROBLEM_NODE_LOSS_NOT_SURVIVED:
	case PROBLEM_NODE_NOT_FENCEABLE:
	case PROBLEM_NO_DC:
	case PROBLEM_QDEVICE_LOST:
	case PROBLEM_QUORUM_MARGIN:
	case PROBLEM_REPLICA_BEHIND:
	case PROBLEM_VIEWS_DIFFER:
	case PROBLEM_VOTES_MISSING: return DEPTH_MARGIN;
	case PROBLEM_PROBE_FAILED:
	case PROBLEM_QUEUE_GROWING:
	case PROBLEM_SERVER_FAILS_REQUESTS:
	case PROBLEM_SERVER_OUTLIER:
	case PROBLEM_TRAFFIC_STOPPED: return DEPTH_CLIENTS;
	case PROBLEM_HAPROXY_CONF_INVALID:
	case PROBLEM_HAPROXY_DOWN:
	case PROBLEM_HAPROXY_FULL:
	case PROBLEM_STOPPED_REPEATEDLY:
	case PROBLEM_VRRP_FAULT: return DEPTH_FRONT;
	case PROBLEM_DAEMON_CANNOT_WRITE:
	case PROBLEM_DATABASE_IMPAIRED:
	case PROBLEM_DATABASE_REFUSES:
	case PROBLEM_PROCESS_SUSPENDED:
	case PROBLEM_UNIT_DOWN: return DEPTH_DAEMON;
	case PROBLEM_MEMBERSHIP_DIFFERS:
	case PROBLEM_NODE_SERVERS_DOWN:
	case PROBLEM_NODE_UNSTABLE: return DEPTH_HOST;
	case PROBLEM_LINK_ALL_DOWN: return DEPTH_NODE;
	case PROBLEM_COROSYNC_DOWN:
	case PROBLEM_PACEMAKER_NOT_RUNNING_HERE: return DEPTH_CLUSTER;
	default: break;
	}
	if (p->kind == PROBLEM_UNREAD)
		return fault_location_is_hung_haproxy(path->cluster, p) ? DEPTH_FRONT : DEPTH_VIEW;
	return p->of_clients ? DEPTH_CLIENTS : fault_location_depth_by_subject(path, p, whole);
}

/* The node of all that a backend or a clone has lost, or NULL. */
static const char *fault_location_only_node(const struct problems *problems, size_t root)
{
	const struct cluster *c = problems->path->cluster;
	const char *only = bundle_host(c, problems->items[root].node);
	/* The last server of a backend may only be taking over from another node. */
	if (only != NULL || problems->items[root].id == PROBLEM_BACKEND_DOWN)
		return only;
	for (size_t i = root + 1, end = problem_effects_end(problems, root); i < end; i++) {
		const struct problem *effect = &problems->items[i];
		const char *node = bundle_host(c, effect->about.node);
		if (node == NULL || effect->of_clients || effect->severity == SEVERITY_INFO)
			continue;
		if (only != NULL && !same_text(only, node))
			return NULL;
		only = node;
	}
	/* A lost standby has no problem of its own. */
	const struct problem *p = &problems->items[root];
	if (only == NULL && p->id == PROBLEM_BACKEND_DEGRADED && p->reason != NULL)
		return p->reason->node;
	return only;
}

/* Whether the hosts answer, and say that the cluster is not running. */
static bool fault_location_has_stopped_daemons(const struct problems *problems, size_t root)
{
	for (size_t i = root, end = problem_effects_end(problems, root); i < end; i++) {
		if (problems->items[i].stopped_hosts > 0)
			return true;
	}
	return false;
}

/* An error or a refused login is not among these, since it can come from what a daemon needs. */
static bool fault_location_is_own_reason(enum reason_kind kind)
{
	switch (kind) {
	case REASON_CANNOT_SAVE:
	case REASON_CONFIG:
	case REASON_DISK_ALARM:
	case REASON_DISK_FULL:
	case REASON_FILE_LIMIT:
	case REASON_KEPT_STOPPED:
	case REASON_KILLED:
	case REASON_MEMORY_ALARM:
	case REASON_NO_INODES:
	case REASON_NO_MEMORY:
	case REASON_PORT_TAKEN:
	case REASON_STORAGE: return true;
	default: return false;
	}
}

/* This is never an aftermath to wait out. */
static bool fault_location_endangers_data(const struct problem *p)
{
	return p->severity == SEVERITY_CRITICAL &&
	       (p->id == PROBLEM_TWO_WRITERS || p->id == PROBLEM_TWO_PRIMARIES ||
		p->id == PROBLEM_RESOURCE_MULTIPLE_ACTIVE);
}

static bool fault_location_is_lost_node(const struct cluster *c, const struct problem *p)
{
	const struct cluster_node *node = cluster_node_find(c, subject_node(&p->about));
	if (node == NULL || node->pcmk == NULL)
		return false;
	if (p->id == PROBLEM_LINK_ALL_DOWN && c->corosync != NULL)
		return node->coro != corosync_local_node(c->corosync) &&
		       node->pcmk->shutdown != TRI_TRUE && !problem_has_fact(p, GRADE_PLANNED);
	return p->id == PROBLEM_NODE_UNCLEAN && node->pcmk->online == TRI_FALSE;
}

/* A node passes through this state in each clean stop and start. */
static bool fault_location_is_half_stopped(const struct problem *p)
{
	return p->id == PROBLEM_NODE_OFFLINE && p->is_departure_known &&
	       problem_has_fact(p, GRADE_UNCONFIRMED);
}

/* Whether the running transition has yet to finish the resource behind a service. Otherwise each
 * service of a chain that Pacemaker restarts would be an incident of its own. */
static bool fault_location_is_restarting(const struct problems *problems, const char *name)
{
	const struct path *path = problems->path;
	const struct running_transition *transition = problems->transition;
	const uint32_t service = path_service(path, name);
	if (transition == NULL || transition->awaited.is_overdue || service == PATH_NONE ||
	    path_hop(path, service)->at == PATH_NONE)
		return false;
	const size_t resource = path->cluster->services[path_hop(path, service)->at].resource;
	return resource != CLUSTER_NONE &&
	       map_get(&transition->resources, path->cluster->resources[resource].pcmk->id) !=
		       MAP_NONE;
}

/* The same for a problem's own service, or for that of one of a node's lost servers. */
static bool fault_location_awaits_restart(const struct problems *problems, size_t root)
{
	const bool is_node = problems->items[root].id == PROBLEM_NODE_SERVERS_DOWN;
	const size_t end = is_node ? problem_effects_end(problems, root) : root + 1;
	for (size_t i = root; i < end; i++) {
		if (fault_location_is_restarting(problems, problems->items[i].about.proxy))
			return true;
	}
	return false;
}

static bool fault_location_is_passing(const struct problems *problems, size_t root,
				      const struct fault_location *location)
{
	const struct problem *p = &problems->items[root];
	if (p->id == PROBLEM_NODE_RECOVERING || p->id == PROBLEM_CLUSTER_STARTING ||
	    p->id == PROBLEM_FRONTEND_FULL_BRIEFLY || problem_has_fact(p, GRADE_IN_TRANSITION))
		return true;
	if (p->id == PROBLEM_RESOURCE_STOPPED && p->under_way)
		return true;
	if ((p->over && p->of_clients) || (p->reason != NULL && p->reason->kind == REASON_STARTING))
		return true;
	return !location->is_primary && fault_location_awaits_restart(problems, root);
}

struct fault_location fault_location_of(const struct problems *problems, size_t root)
{
	const struct path *path = problems->path;
	const struct problem *p = &problems->items[root];
	const enum reason_kind reason = p->reason == NULL ? REASON_UNKNOWN : p->reason->kind;
	/* A transition has no location but that of the first entity that waits for it. */
	const bool is_transition = p->id == PROBLEM_TRANSITION_RUNNING &&
				   problem_effects_end(problems, root) > root + 1;
	const struct problem *located = is_transition ? p + 1 : p;
	struct fault_location location = { .at = fault_location_subject(path, located) };
	location.depth = fault_location_depth(path, located, &location.at);
	if (p->id == PROBLEM_CLUSTER_UNREACHABLE &&
	    fault_location_has_stopped_daemons(problems, root))
		location.depth = DEPTH_CLUSTER;
	if (p->is_barred)
		location.depth = DEPTH_VIEW;
	if (location.at.node == NULL && location.depth != DEPTH_CLUSTER)
		location.at.node = fault_location_only_node(problems, root);
	location.is_standing = location.depth == DEPTH_SETUP ||
			       problem_has_fact(p, GRADE_PLANNED) || problem_is_standing_risk(p) ||
			       p->id == PROBLEM_FAILED_ACTION_OLD || p->id == PROBLEM_DRAIN_LOST ||
			       fault_location_is_half_stopped(p);
	location.is_explained =
		(reason != REASON_UNKNOWN && reason != REASON_STARTING) || p->change != NULL;
	location.is_primary =
		fault_location_is_own_reason(reason) || p->id == PROBLEM_PROCESS_SUSPENDED ||
		p->id == PROBLEM_HAPROXY_CONF_INVALID || fault_location_endangers_data(p);
	location.is_passing =
		!location.is_standing && fault_location_is_passing(problems, root, &location);
	/* A link that has effects is the host's own network, and is their reason. */
	if (p->about.kind == ENTITY_LINK && problem_effects_end(problems, root) > root + 1) {
		location.depth = DEPTH_HOST;
		location.is_explained = true;
	}
	/* A host is to blame for its servers only if nothing closer explains them all. */
	if (p->id == PROBLEM_NODE_SERVERS_DOWN && (p->unit != NULL || location.is_passing))
		location.depth = DEPTH_SERVERS;
	location.is_lost_node =
		location.depth == DEPTH_NODE && fault_location_is_lost_node(path->cluster, p);
	return location;
}

bool fault_location_overlaps(const struct entity *a, const struct entity *b)
{
	return a->kind == b->kind && same_text(a->name, b->name) &&
	       (a->node == NULL || b->node == NULL || same_text(a->node, b->node));
}

unsigned fault_location_strength(const struct fault_location *location)
{
	return 3U * location->depth + (location->is_passing ? 0U : 1U + location->is_explained);
}
