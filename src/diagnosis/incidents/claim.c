/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides whether an open incident explains a new problem, by following the service path. */

#include "diagnosis/incidents/claim.h"

#include "base/same.h"
#include "diagnosis/incidents/fault_location.h"
#include "diagnosis/path/graph.h"
#include "model/cluster.h"

/* Bounds the search for what a service needs. Links can form cycles. */
#define LINKS_DEEP 8
#define HOPS_TRIED 2000

bool claim_is_same_location(const struct fault_location *a, const struct fault_location *b)
{
	if (a->depth == DEPTH_SETUP || b->depth == DEPTH_SETUP)
		return false;
	if (a->depth == DEPTH_VIEW || a->depth == DEPTH_CLUSTER)
		return b->depth == a->depth;
	if (a->depth >= DEPTH_HOST && b->depth >= DEPTH_HOST)
		return same_text(a->at.node, b->at.node);
	if (a->at.kind == ENTITY_NODE || a->at.kind == ENTITY_CLUSTER)
		return a->depth == DEPTH_FRONT && b->depth == DEPTH_FRONT &&
		       fault_location_overlaps(&a->at, &b->at);
	return fault_location_overlaps(&a->at, &b->at);
}

bool claim_is_same_daemon(const struct entity *a, const struct entity *b)
{
	if (a->kind == ENTITY_HAPROXY)
		return b->kind == ENTITY_HAPROXY;
	return (a->kind == ENTITY_RESOURCE || a->kind == ENTITY_UNIT) &&
	       subject_thing_is(b, a->kind, a->name);
}

bool claim_is_own_view(const struct fault_location *lost, const struct problem *p)
{
	return lost->is_lost_node && p->id == PROBLEM_NO_QUORUM &&
	       same_text(p->statement.name, lost->at.node);
}

static bool claim_is_hop_of(const struct path *path, const struct hop *hop, const struct entity *at)
{
	struct entity entity = { .kind = ENTITY_RESOURCE, .name = hop->name };
	if (hop->kind == HOP_SERVICE)
		entity.proxy = hop->name;
	else if (hop->kind != HOP_RESOURCE)
		return false;
	entity = fault_location_whole(path, &entity);
	return fault_location_overlaps(&entity, at);
}

static bool claim_search(const struct path *path, uint32_t hop, const struct entity *at,
			 unsigned depth, unsigned *tried)
{
	if (hop == PATH_NONE || depth > LINKS_DEEP || ++*tried > HOPS_TRIED)
		return false;
	if (claim_is_hop_of(path, path_hop(path, hop), at))
		return true;
	PATH_FOREACH_LINK (link, path, hop) {
		if (claim_search(path, link->to, at, depth + 1, tried))
			return true;
	}
	return false;
}

bool claim_has_touched(const struct live_incident *incident, const struct entity *at)
{
	for (size_t i = 0; i < incident->touched.count; i++) {
		if (fault_location_overlaps(&incident->touched.items[i], at))
			return true;
	}
	return false;
}

/* Whether the incident has involved this unit on any node, or any unit on this node. The members of
 * a database disturb each other, as in a switchover. */
static bool claim_has_involved(const struct live_incident *incident, const struct entity *at)
{
	for (size_t i = 0; i < incident->touched.count; i++) {
		const struct entity *unit = &incident->touched.items[i];
		if (unit->kind != ENTITY_UNIT)
			continue;
		if (at->kind == ENTITY_UNIT ? claim_is_same_daemon(unit, at)
					    : same_text(unit->node, at->node))
			return true;
	}
	return false;
}

/* Whether an entity needs the incident's location, or has failed because of it before. */
static bool claim_reaches(const struct path *path, const struct live_incident *incident,
			  const struct entity *at)
{
	unsigned tried = 0;
	if (claim_has_touched(incident, at))
		return true;
	return at->kind == ENTITY_BACKEND &&
	       claim_search(path, path_service(path, at->name), &incident->location.at, 0, &tried);
}

/* Whether a node is known to be none of those on which the incident's daemon has failed. */
static bool claim_is_elsewhere(const struct live_incident *incident, const char *node)
{
	const struct entity *own = &incident->location.at;
	for (size_t i = 0; i < incident->touched.count; i++) {
		const struct entity *other = &incident->touched.items[i];
		if (claim_is_same_daemon(own, other) && same_text(other->node, node))
			return false;
	}
	return own->node != NULL && node != NULL && !same_text(own->node, node);
}

/* Whether corosync's links were read on this node. */
static bool claim_is_observer(const struct cluster *c, const char *name)
{
	const struct cluster_node *node = cluster_node_find(c, name);
	return node != NULL && node->coro != NULL && node->coro == corosync_local_node(c->corosync);
}

/* Whether only the record of a failed action is left. */
static bool claim_is_record(const struct live_incident *incident)
{
	return incident->phase != LIVE_FAILING && (incident->cause.id == PROBLEM_FAILED_ACTION ||
						   incident->cause.id == PROBLEM_FAILED_ACTION_OLD);
}

/* What follows from a fault within seconds, also on other nodes. */
static bool claim_spreads_to(const struct path *path, const struct live_incident *incident,
			     const struct fault_location *other)
{
	const struct fault_location *own = &incident->location;
	const bool is_elsewhere = claim_is_elsewhere(incident, other->at.node);
	if (own->depth == DEPTH_CLUSTER)
		return true;
	/* A host that falls silent while its servers fail is one fault, whichever shows first. */
	if ((own->depth == DEPTH_VIEW || other->depth == DEPTH_VIEW) &&
	    same_text(own->at.node, other->at.node))
		return true;
	/* A node that hears no other one may be the only one left. */
	if (incident->cause.id == PROBLEM_LINK_ALL_DOWN &&
	    claim_is_observer(path->cluster, own->at.node) && other->depth <= DEPTH_HOST)
		return true;
	if (other->depth == DEPTH_MARGIN)
		return own->depth >= DEPTH_FRONT;
	if (own->depth >= DEPTH_HOST)
		return other->depth < DEPTH_HOST &&
		       (!is_elsewhere || other->is_passing || other->depth == DEPTH_CLIENTS);
	if (own->depth == DEPTH_FRONT) {
		/* The cleanup of a failure that is over disturbs only what needs that resource. */
		if (other->depth == DEPTH_CLIENTS)
			return other->at.node == NULL &&
			       (!claim_is_record(incident) ||
				claim_reaches(path, incident, &other->at));
		/* Pacemaker may restart all HAProxys, and they may be all that holter reads. */
		if (other->depth == DEPTH_VIEW)
			return path->cluster->under_way > 0 ||
			       (other->at.kind == ENTITY_CLUSTER && !claim_is_record(incident)) ||
			       claim_has_touched(incident, &other->at);
		if (other->depth == DEPTH_FRONT)
			return !is_elsewhere || other->is_passing;
		return claim_has_touched(incident, &other->at);
	}
	const bool is_involved = claim_has_involved(incident, &other->at);
	if (other->at.kind == ENTITY_UNIT)
		return is_involved;
	/* A server that fails on another node has a fault of its own. */
	if (is_elsewhere && !is_involved && !other->is_passing && other->depth != DEPTH_CLIENTS)
		return false;
	return claim_reaches(path, incident, &other->at);
}

bool claim_explains(const struct path *path, const struct live_incident *incident,
		    const struct fault_location *other, bool is_timely)
{
	const struct fault_location *own = &incident->location;
	if (own->depth == DEPTH_SETUP || other->depth == DEPTH_SETUP)
		return is_timely && incident->cause.id == PROBLEM_NODE_MAINTENANCE &&
		       other->depth == DEPTH_MARGIN && other->is_standing;
	/* Something new never hides in a standing risk. */
	if (own->is_standing && !other->is_standing && !is_timely)
		return false;
	if (claim_is_same_location(own, other) ||
	    (is_timely && claim_is_same_daemon(&own->at, &other->at)))
		return true;
	/* A VIP can take its outage along to another node. */
	if (incident->phase == LIVE_FAILING && own->at.kind == ENTITY_VIP &&
	    subject_thing_is(&other->at, ENTITY_VIP, own->at.name) && !other->is_standing)
		return true;
	if (other->is_primary || (other->is_standing && other->depth != DEPTH_MARGIN))
		return false;
	/* A lost node costs quorum its margin, however late that is read. */
	if (own->depth >= DEPTH_NODE && other->depth == DEPTH_MARGIN && !own->is_standing)
		return true;
	/* When a host is reconnected, its HAProxy finds the servers of all others again. */
	if ((own->depth >= DEPTH_HOST || own->at.kind == ENTITY_LINK) &&
	    other->at.kind == ENTITY_NODE && other->depth == DEPTH_SERVERS && other->is_passing)
		return true;
	if (own->depth >= DEPTH_HOST && same_text(own->at.node, other->at.node))
		return own->depth == DEPTH_NODE || other->depth <= DEPTH_SERVERS || is_timely;
	return is_timely && claim_spreads_to(path, incident, other);
}
