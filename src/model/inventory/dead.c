/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects resources whose daemon has died while Pacemaker still shows them as started. */

#include "model/inventory/dead.h"

#include <string.h>

#include "base/find_text.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/inventory/vips.h"
#include "model/network/network.h"
#include "model/profile.h"
#include "model/tri.h"
#include "model/units/unit_name.h"

/* Pacemaker's history has whole seconds, and a host reports once a second. */
#define START_MS 2000

static const char *dead_find_unit(const struct cluster_resource *r,
				  const struct network_facts *facts)
{
	for (size_t i = 0; i < facts->dead_units.count; i++) {
		const char *unit = facts->dead_units.items[i];
		if (!unit_name_means(strchr(r->pcmk->agent, ':') + 1, unit))
			continue;
		const struct network_listener *listener =
			FIND_BY(facts->listeners, facts->listener_count, name, unit);
		/* A report can be older than a start, or than the recovery from a failure. */
		const bool has_crashed = listener != NULL && listener->state == LISTENER_FAILED &&
					 r->fail_count_count == 0;
		return r->unwatched || has_crashed ? unit : NULL;
	}
	return NULL;
}

static const char *dead_find_program(const struct cluster_resource *r,
				     const struct network_facts *facts)
{
	/* Galera's agent starts the server only on promotion. */
	if (r->cib == NULL || r->since_ms < 0 ||
	    (r->pcmk->role != PCMK_ROLE_STARTED && r->pcmk->role != PCMK_ROLE_PROMOTED))
		return NULL;
	const struct profile *profile = profile_of_agent(r->pcmk->agent);
	if (profile == NULL)
		return NULL;
	const char *path = cib_value(&r->cib->parameters, text_or(profile->selector, "binary"));
	if (path != NULL && profile_of_program(basename(path)) != profile)
		return NULL;
	const struct network_absence *absence =
		FIND_BY(facts->absences, facts->absence_count, profile, profile->name);
	return absence != NULL && absence->since_ms - START_MS > r->since_ms ? profile->name : NULL;
}

/* Only a port that clients or HAProxy use counts: a resource may open others for a moment. */
static bool dead_is_listener_gone(const struct cluster *cluster,
				  const struct link_listener *listener)
{
	const struct link_owner *owner = listener->owner;
	const struct network_endpoint *at = &listener->socket.at;
	if (!links_is_missing(listener) || owner->leaf == CLUSTER_NONE || owner->is_leaf_inferred ||
	    owner == owner->host->haproxy ||
	    !(listener->is_used || vips_has(cluster, at->address, VIP_CLAIMED)))
		return false;
	if (links_is_down(owner))
		return true;
	return inventory_find_daemon(owner->host->facts, owner->daemon) == NULL &&
	       vips_would_serve(owner->host, at->address, at->port) == TRI_FALSE;
}

static bool dead_has_lost_listener(const struct cluster *cluster, const struct link_host *host)
{
	for (size_t i = 0; host != NULL && i < host->listener_count; i++) {
		if (dead_is_listener_gone(cluster, &host->listeners[i]))
			return true;
	}
	return false;
}

/* The daemon of a resource of any class, if it has listened since its start and is gone. */
static const char *dead_find_listener(const struct cluster *cluster, const struct link_host *host,
				      size_t leaf)
{
	const struct cluster_resource *r = &cluster->resources[leaf];
	const char *name = NULL;
	if (r->since_ms < 0 ||
	    (r->pcmk->role != PCMK_ROLE_STARTED && r->pcmk->role != PCMK_ROLE_PROMOTED))
		return NULL;
	for (size_t i = 0; i < host->listener_count; i++) {
		const struct link_listener *listener = &host->listeners[i];
		if (listener->owner->leaf != leaf)
			continue;
		if (listener->item == NULL)
			return NULL;
		if (dead_is_listener_gone(cluster, listener) &&
		    listener->item->seen_ms - 2 * START_MS > r->since_ms)
			name = text_or(listener->owner->daemon->program, "its daemon");
	}
	return name;
}

static bool dead_is_haproxy_gone(const struct network_host *host)
{
	return host->facts->haproxy == PROCESS_STOPPED && network_is_haproxy_down(host);
}

/* A host sees only the HAProxy of its own network namespace. */
static bool dead_is_on_host_network(const struct cluster *cluster, size_t leaf)
{
	const struct cluster_resource *unit =
		&cluster->resources[pcmk_unit(cluster->pacemaker, leaf)];
	if (unit->pcmk->kind != PCMK_BUNDLE)
		return true;
	for (size_t i = 0; unit->cib != NULL && i < unit->cib->container.count; i++) {
		const char *settings = text_or(unit->cib->container.items[i].value, "");
		if (strstr(settings, "network=host") != NULL ||
		    strstr(settings, "--net=host") != NULL)
			return true;
	}
	return false;
}

static bool dead_is_started_balancer(const struct cluster *cluster, size_t leaf)
{
	for (size_t i = 0; i < cluster->balancer_count; i++) {
		if (cluster->balancers[i] == leaf)
			return cluster->resources[leaf].pcmk->role == PCMK_ROLE_STARTED;
	}
	return false;
}

bool dead_find_next(const struct cluster *cluster, const struct network_host *host,
		    struct dead_resource *dead)
{
	const struct network_facts *facts = host->facts;
	const bool lacks_haproxy = dead_is_haproxy_gone(host);
	const struct link_host *linked = links_host_of_node(cluster, host->node);
	const bool lacks_listener = dead_has_lost_listener(cluster, linked);
	if (host->node == CLUSTER_NONE || (facts->dead_units.count + facts->absence_count == 0 &&
					   !lacks_haproxy && !lacks_listener))
		return false;
	const struct cluster_node *node = &cluster->nodes[host->node];
	while (dead->next < node->instances) {
		dead->leaf = cluster->placed[node->first_placed + dead->next++];
		dead->unit = dead->program = NULL;
		const struct cluster_resource *r = &cluster->resources[dead->leaf];
		if (r->pcmk->agent == NULL || r->pcmk->failed == TRI_TRUE || r->last_known ||
		    (!r->unwatched && cluster->under_way > 0))
			continue;
		dead->is_haproxy = lacks_haproxy && dead_is_started_balancer(cluster, dead->leaf) &&
				   dead_is_on_host_network(cluster, dead->leaf);
		if (text_has_prefix_of("systemd:|service:", r->pcmk->agent))
			dead->unit = dead_find_unit(r, facts);
		else if (text_has_prefix(r->pcmk->agent, "ocf:heartbeat:"))
			dead->program = dead_find_program(r, facts);
		if (dead->is_haproxy)
			dead->program = "HAProxy";
		if (lacks_listener && dead->unit == NULL && dead->program == NULL)
			dead->program = dead_find_listener(cluster, linked, dead->leaf);
		if (dead->unit != NULL || dead->program != NULL)
			return true;
	}
	return false;
}
