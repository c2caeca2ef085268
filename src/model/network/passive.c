/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recognizes nodes where HAProxy is stopped by design, because Pacemaker runs it elsewhere. */

#include "model/network/passive.h"

#include <string.h>

#include "base/same.h"
#include "model/cib.h"
#include "model/cluster.h"
#include "model/network/network.h"
#include "model/profile_agents.h"
#include "model/tri.h"
#include "model/visibility.h"

/* What Pacemaker does with its HAProxy instances, as seen from one node. */
struct passive_placement {
	bool is_here;
	bool is_elsewhere;
	bool is_unplaced;
	bool has_failed_here; /* and has found no other node */
};

static bool passive_has_failure(const struct pacemaker *pacemaker, const char *id, const char *node)
{
	for (size_t i = 0; i < pacemaker->failure_count; i++) {
		const struct pcmk_failure *failure = &pacemaker->failures[i];
		if (same_text(failure->node, node) && same_text(pcmk_failed_name(failure), id))
			return true;
	}
	return false;
}

static struct passive_placement passive_find_placement(const struct cluster *c, const char *node)
{
	struct passive_placement found = { 0 };
	for (size_t i = 0; i < c->balancer_count; i++) {
		const struct pcmk_resource *haproxy = c->resources[c->balancers[i]].pcmk;
		found.is_unplaced |=
			!pcmk_is_running(haproxy) || haproxy->role == PCMK_ROLE_STARTING;
		if (haproxy->role == PCMK_ROLE_STARTING)
			continue;
		if (pcmk_is_on(haproxy, node))
			found.is_here = true;
		else if (pcmk_is_running(haproxy))
			found.is_elsewhere = true;
		else if (passive_has_failure(c->pacemaker, haproxy->id, node))
			found.has_failed_here = true;
	}
	return found;
}

/* Whether a node has an HAProxy that need not be Pacemaker's: one that runs, or a second source. */
static bool passive_has_other_haproxy(const struct cluster *c, const struct snapshot_source *source,
				      size_t node)
{
	const struct network_host *host = network_host_of_node(c, node);
	if (host != NULL && host->facts->haproxy == PROCESS_RUNNING)
		return true;
	for (size_t i = 0; i < c->snapshot->source_count; i++) {
		const struct snapshot_source *other = &c->snapshot->sources[i];
		if (other != source && other->instance != NULL &&
		    visibility_of(other) != VISIBILITY_ABSENT &&
		    same_or_none(other->host, source->host) &&
		    cluster_source_node(c, other) == node)
			return true;
	}
	return false;
}

/* Whether another HAProxy reports the services, or there is none that could. */
static bool passive_has_successor(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *other = &snapshot->sources[i];
		if (other->section_kind == SECTION_HAPROXY &&
		    visibility_of(other) == VISIBILITY_SEEN)
			return true;
	}
	return snapshot_instances(snapshot) == 1;
}

/* Whether a source's node stays known when its statistics are dropped. Several local sockets may be
 * tunnels to any node, so each needs a name. */
static bool passive_keeps_node(const struct cluster *c, const struct snapshot_source *source,
			       size_t node)
{
	if (cluster_locate_source(c, source) != node)
		return false;
	return source->host != NULL || snapshot_instances(c->snapshot) <= 1 ||
	       map_get(&c->source_nodes, source->instance) == node;
}

bool passive_is_unused(const struct cluster *c, const struct snapshot_source *source)
{
	if (source->instance == NULL || !(visibility_of(source) == VISIBILITY_ABSENT ||
					  visibility_found_nothing(&source->status)))
		return false;
	const struct network_host *host = network_find_host(c, source->instance);
	return host != NULL && host->facts->is_haproxy_unused;
}

bool passive_explains(const struct cluster *c, const struct snapshot_source *source)
{
	if (passive_is_unused(c, source))
		return true;
	const bool was_passive = snapshot_is_passive(&source->status);
	if (source->section_kind != SECTION_HAPROXY || c->balancer_count == 0 ||
	    !(was_passive || visibility_found_nothing(&source->status)))
		return false;
	const size_t node = cluster_source_node(c, source);
	if (node == CLUSTER_NONE || !pacemaker_node_is_working(c->nodes[node].pcmk) ||
	    !passive_keeps_node(c, source, node))
		return false;
	const struct passive_placement placement = passive_find_placement(c, c->nodes[node].name);
	if (placement.is_here || placement.has_failed_here)
		return false;
	/* During a move, HAProxy runs nowhere, which is no fault of the bystanders. */
	if (was_passive)
		return true;
	/* An instance that has stopped here may be about to return, as after a reboot. */
	if (source->section != NULL && placement.is_unplaced &&
	    c->nodes[node].pcmk->standby != TRI_TRUE)
		return false;
	/* Without a successor, its last statistics say which services are affected. */
	if (source->section != NULL && !passive_has_successor(c->snapshot))
		return false;
	return placement.is_elsewhere && !passive_has_other_haproxy(c, source, node);
}

bool passive_is_active(const struct cluster *c, size_t node)
{
	for (size_t i = 0; node != CLUSTER_NONE && i < c->balancer_count; i++) {
		if (pcmk_is_on(c->resources[c->balancers[i]].pcmk, c->nodes[node].name))
			return true;
	}
	return false;
}

const char *passive_find_conf_error(const struct cluster *c, const char *name)
{
	const struct network_host *host = network_host_of_node(c, map_get(&c->names, name));
	return host == NULL ? NULL : host->facts->haproxy_error;
}

/* Whether a leaf mounts a directory that an error names, or is in HAProxy's group. */
static bool passive_may_provide(const struct cluster *c, size_t leaf, size_t haproxy,
				const char *error)
{
	const struct cluster_resource *r = &c->resources[leaf];
	if (r->pcmk->agent == NULL ||
	    (profile_agents_find_ocf(r->pcmk->agent)->flags & AGENT_FILESYSTEM) == 0)
		return false;
	const char *directory = cib_parameter(r->cib, "directory");
	return directory == NULL || strstr(error, directory) != NULL ||
	       (r->pcmk->parent >= 0 && r->pcmk->parent == c->resources[haproxy].pcmk->parent);
}

static bool passive_is_mounted(const struct cluster *c, size_t leaf, const char *node)
{
	for (size_t i = 0; i < c->resource_count; i++) {
		if (c->resources[i].head == c->resources[leaf].head &&
		    pcmk_is_on(c->resources[i].pcmk, node))
			return true;
	}
	return false;
}

bool passive_cannot_start(const struct cluster *c, size_t leaf, const char *node)
{
	const char *error = NULL;
	for (size_t i = 0; leaf != CLUSTER_NONE && error == NULL && i < c->balancer_count; i++) {
		if (c->resources[c->balancers[i]].head == c->resources[leaf].head)
			error = passive_find_conf_error(c, node);
	}
	for (size_t i = 0; error != NULL && i < c->resource_count; i++) {
		if (passive_may_provide(c, i, leaf, error) && !passive_is_mounted(c, i, node))
			return false;
	}
	return error != NULL;
}
