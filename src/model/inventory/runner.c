/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the unit, container or resource that is proven to run a host's HAProxy or keepalived. */

#include "model/inventory/runner.h"

#include <string.h>

#include "base/arena.h"
#include "base/error.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "model/bundle.h"
#include "model/inventory/links.h"
#include "model/network/daemon_use.h"
#include "model/network/network.h"
#include "model/profile_agents.h"
#include "model/visibility.h"

/* `daemon` may be NULL. */
static struct runner runner_observe(const struct network_daemon *daemon, struct arena *arena)
{
	struct runner runner = { 0 };
	if (daemon == NULL)
		return runner;
	const char *suffix = strrchr(text_or(daemon->unit, ""), '.');
	if (daemon->shared_unit == SHARED_UNIT_NONE && same_text(suffix, ".service") &&
	    daemon->unit[0] != '-')
		runner.unit = arena_strndup(arena, daemon->unit, (size_t)(suffix - daemon->unit));
	if (text_is_choice("podman|docker", daemon->engine)) {
		runner.container = daemon->container;
		runner.engine = daemon->engine;
	}
	return runner;
}

/* Whether it runs in a login session, a shared unit or a container, and so not in its package's unit. */
static bool runner_is_elsewhere(const struct network_daemon *daemon)
{
	return daemon != NULL && (daemon->unit != NULL || daemon->container != NULL);
}

static bool runner_has_unit(const struct network_daemon *daemon, const char *unit)
{
	return unit != NULL && text_has_prefix(text_or(daemon->unit, ""), unit) &&
	       same_text(daemon->unit + strlen(unit), ".service");
}

/* A link leads to the likeliest HAProxy, which may be another. The reported unit is proven by its
 * PID, except that of a container. */
static bool runner_is_ours(const struct network_facts *facts, const struct link_listener *listener)
{
	const struct network_daemon *daemon = listener->owner->daemon;
	return runner_has_unit(daemon, facts->haproxy_unit) ||
	       (links_is_bound_by(facts, &listener->socket.at) &&
		(facts->haproxy_unit == NULL ||
		 (daemon->container != NULL && listener->item == NULL)));
}

/* Whether it is proven to be another. `listener` may be NULL. */
static bool runner_is_neighbor(const struct network_facts *facts,
			       const struct link_listener *listener)
{
	return listener != NULL && listener->item == NULL && facts->haproxy_unit != NULL &&
	       listener->owner->daemon->unit != NULL &&
	       !runner_has_unit(listener->owner->daemon, facts->haproxy_unit) &&
	       !links_is_bound_by(facts, &listener->socket.at);
}

bool runner_is_unmatched(const struct network_host *host)
{
	const struct network_facts *facts = host->facts;
	return facts->is_socket_forwarded ||
	       (host->haproxy != NULL && facts->haproxy == PROCESS_UNKNOWN &&
		facts->proxy_count == 0 &&
		FIND_BY(facts->daemons, facts->daemon_count, program, "haproxy") != NULL);
}

bool runner_is_out_of_sight(const struct cluster *cluster, const struct cluster_proxy *server)
{
	const struct network_host *host = network_find_host(cluster, server->instance);
	return host != NULL && host->facts->is_socket_forwarded && links_is_local(server);
}

/* A host reports on one HAProxy, and a command names only the host. */
static bool runner_check_socket(const struct cluster *cluster, const struct network_host *host,
				struct error *err)
{
	if (host->facts->is_socket_forwarded)
		return error_set(err,
				 "the socket of HAProxy %s belongs to another program on %s; run "
				 "holter with the HAProxy's own host",
				 host->haproxy->instance, host->name);
	for (size_t i = 0; i < cluster->snapshot->source_count; i++) {
		const struct snapshot_source *other = &cluster->snapshot->sources[i];
		if (links_reads_host(other) &&
		    network_find_host(cluster, other->instance) == NULL &&
		    same_or_none(other->host, host->haproxy->host) &&
		    visibility_of(other) != VISIBILITY_ABSENT)
			return error_set(err,
					 "HAProxy %s and %s are both on %s; give only one of them "
					 "with --haproxy",
					 host->haproxy->instance, other->instance, host->name);
	}
	return true;
}

/* The only one that may run the daemon of `link`. */
static size_t runner_pick_resource(const struct cluster *cluster, const char *node,
				   const struct server_link *link, struct error *err)
{
	const bool is_proven = link->owner != NULL && link->gap == GAP_NONE;
	size_t found = CLUSTER_NONE;
	for (size_t i = 0; i < cluster->balancer_count; i++) {
		const size_t leaf = cluster->balancers[i];
		const struct pcmk_resource *r = cluster->resources[leaf].pcmk;
		const size_t whole = pcmk_unit(cluster->pacemaker, leaf);
		if (r->node_count == 0 || !same_text(r->nodes[0], node) ||
		    (is_proven && whole != link->resource &&
		     !links_may_run(cluster, whole, link->owner)))
			continue;
		if (found != CLUSTER_NONE) {
			error_set(err, "cannot tell whether the HAProxy on %s is %s or %s", node,
				  cluster->resources[found].pcmk->id, r->id);
			return CLUSTER_NONE;
		}
		found = leaf;
	}
	if (found == CLUSTER_NONE)
		error_set(err, "Pacemaker does not run HAProxy on %s%s", node,
			  is_proven ? ", or not the one that holter reads" : "");
	return found;
}

size_t runner_find_resource(const struct cluster *cluster, const char *node, struct error *err)
{
	const struct network *network = network_of(cluster);
	const struct network_host *host = FIND_BY(network->hosts, network->host_count, name, node);
	struct server_link link = { .owner = NULL };
	if (host != NULL && host->haproxy != NULL) {
		if (!runner_check_socket(cluster, host, err))
			return CLUSTER_NONE;
		link = links_of_instance(cluster, host->haproxy->instance);
		if (runner_is_neighbor(host->facts, link.listener)) {
			error_set(err, "cannot tell whether Pacemaker runs %s.service on %s",
				  host->facts->haproxy_unit, node);
			return CLUSTER_NONE;
		}
	}
	return runner_pick_resource(cluster, node, &link, err);
}

const struct cluster_resource *runner_find_bundle(const struct cluster *cluster, size_t resource)
{
	struct replica replica;
	if (!bundle_replica(cluster->pacemaker, resource, &replica) ||
	    replica.inner != CLUSTER_NONE)
		return NULL;
	const struct cluster_resource *bundle = &cluster->resources[replica.bundle];
	return profile_agents_has(bundle->pcmk->bundle_type, AGENT_DOCKER_CLI) ? bundle : NULL;
}

/* As Pacemaker is configured, or else as systemd is. The package's unit starts the default file. */
static struct runner runner_of_configured(const struct cluster *cluster,
					  const struct network_host *host,
					  const struct network_daemon *daemon)
{
	const struct network_facts *facts = host->facts;
	const size_t resource = runner_find_resource(cluster, host->name, NULL);
	const struct cluster_resource *bundle = runner_find_bundle(cluster, resource);
	if (bundle != NULL)
		return (struct runner){ .container = cluster->resources[resource].pcmk->id,
					.engine = bundle->pcmk->bundle_type };
	if (facts->haproxy_unit != NULL || runner_is_elsewhere(daemon) ||
	    !same_text(facts->haproxy_conf, DAEMON_USE_HAPROXY_FILE) || facts->conf_paths.count > 0)
		return (struct runner){ .unit = facts->haproxy_unit };
	const bool has_unit = resource == CLUSTER_NONE ||
			      text_is_choice("systemd:haproxy|service:haproxy",
					     cluster->resources[resource].pcmk->agent);
	return (struct runner){ .unit = has_unit ? "haproxy" : NULL };
}

struct runner runner_of_haproxy(const struct cluster *cluster, const struct network_host *host,
				struct arena *arena, struct error *err)
{
	struct runner runner = { 0 };
	if (host->haproxy == NULL) {
		error_set(err, "holter knows of no HAProxy on %s", host->name);
		return runner;
	}
	if (!runner_check_socket(cluster, host, err))
		return runner;
	const struct server_link link = links_of_instance(cluster, host->haproxy->instance);
	/* Behind a TCP socket, the host has only the default file to go by. */
	const struct network_daemon *daemon =
		link.owner == NULL || host->facts->haproxy == PROCESS_UNKNOWN ? NULL
									      : link.owner->daemon;
	if (daemon != NULL && runner_is_ours(host->facts, link.listener))
		runner = runner_observe(daemon, arena);
	if (!runner_is_known(runner))
		runner = runner_of_configured(cluster, host, daemon);
	if (runner_is_known(runner))
		return runner;
	if (host->facts->haproxy_conf == NULL)
		error_set(err, "cannot tell which process on %s owns the socket of HAProxy %s",
			  host->name, host->haproxy->instance);
	else
		error_set(err, "HAProxy on %s has no known unit or container", host->name);
	return runner;
}

struct runner runner_of_keepalived(const struct network_host *host, struct arena *arena)
{
	const struct network_daemon *daemon = network_find_keepalived(host);
	return runner_is_elsewhere(daemon) ? runner_observe(daemon, arena)
					   : (struct runner){ .unit = "keepalived" };
}
