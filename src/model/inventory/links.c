/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Resolves an HAProxy server's address to its host, daemon, unit and Pacemaker resource. */

#include "model/inventory/links.h"

#include <string.h>
#include <sys/param.h>

#include "base/find_text.h"
#include "base/host.h"
#include "base/map_find.h"
#include "base/same.h"
#include "base/text.h"
#include "model/names.h"
#include "model/network/network.h"
#include "model/profile.h"
#include "model/profile_agents.h"
#include "model/profile_names.h"

const struct link_host *links_host_of_node(const struct cluster *cluster, size_t node)
{
	if (cluster->links == NULL || node == CLUSTER_NONE)
		return NULL;
	return cluster->links->node_hosts[node];
}

const struct link_host *links_find_host(const struct cluster *cluster, const char *name)
{
	const struct links *links = cluster->links;
	for (size_t i = 0; links != NULL && i < links->host_count; i++) {
		if (host_is_same(links->hosts[i].name, name))
			return &links->hosts[i];
	}
	return links_host_of_node(cluster, map_get(&cluster->names, name));
}

bool links_is_missing(const struct link_listener *listener)
{
	if (listener == NULL || listener->item == NULL)
		return false;
	const struct network_facts *facts = listener->owner->host->facts;
	return facts != NULL && (facts->has_all_sockets || links_is_down(listener->owner));
}

/* An agent deletes its container at each stop. */
bool links_is_removed(const struct link_listener *listener)
{
	return listener->item != NULL && listener->owner->setup == SETUP_REMOVED &&
	       listener->owner->leaf == CLUSTER_NONE && listener->item->resource == NULL;
}

static size_t links_find_port(const struct link_host *host, int64_t port)
{
	size_t low = 0;
	for (size_t high = host->listener_count; low < high;) {
		const size_t middle = low + (high - low) / 2;
		if (host->listeners[middle].socket.at.port < port)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

/* An observation beats a memory. Then, as in the kernel, an address beats a wildcard. */
static int links_rank(const struct link_listener *listener)
{
	if (listener == NULL || links_is_removed(listener))
		return 0;
	return 1 + 2 * (listener->item == NULL) + (strcmp(listener->socket.at.address, "*") != 0);
}

const struct link_listener *links_find_listener(const struct link_host *host, const char *address,
						int64_t port)
{
	const struct link_listener *best = NULL;
	if (host == NULL)
		return NULL;
	for (size_t i = links_find_port(host, port);
	     i < host->listener_count && host->listeners[i].socket.at.port == port; i++) {
		const struct link_listener *listener = &host->listeners[i];
		if (links_rank(listener) > links_rank(best) &&
		    facts_socket_accepts(&listener->socket, address, port))
			best = listener;
	}
	return best;
}

const struct link_listener *links_next_sharer(const struct link_listener *listener)
{
	const struct link_host *host = listener->owner->host;
	const struct network_socket *socket = &listener->socket;
	for (const struct link_listener *next = listener + 1;
	     next < host->listeners + host->listener_count &&
	     next->socket.at.port == socket->at.port;
	     next++) {
		if (next->item == NULL && next->owner != listener->owner &&
		    next->socket.family == socket->family &&
		    strcmp(next->socket.at.address, socket->at.address) == 0)
			return next;
	}
	return NULL;
}

static struct server_link links_begin(size_t node, enum link_gap gap)
{
	return (struct server_link){
		.gap = gap, .node = node, .leaf = CLUSTER_NONE, .resource = CLUSTER_NONE
	};
}

static enum link_gap links_find_gap(const struct link_owner *owner)
{
	const struct network_daemon *daemon = owner->daemon;
	if (owner->leaf != CLUSTER_NONE)
		return owner->is_leaf_inferred ? GAP_RESOURCE : GAP_NONE;
	if (owner->is_ambiguous || daemon->is_clustered || daemon->resource != NULL)
		return GAP_RESOURCE;
	return daemon->unit == NULL && daemon->container == NULL ? GAP_OWNER : GAP_NONE;
}

/* `listener` may be NULL. */
static struct server_link links_follow(const struct cluster *cluster, const struct link_host *host,
				       const struct link_listener *listener)
{
	const bool is_complete = host->facts != NULL && host->facts->has_all_sockets;
	struct server_link link = links_begin(host->node, is_complete ? GAP_LISTENER : GAP_REPORT);
	link.host = host;
	if (listener == NULL)
		return link;
	link.listener = listener;
	link.owner = listener->owner;
	link.gap = links_find_gap(link.owner);
	link.basis = listener->item == NULL ? LINK_OBSERVED : LINK_REMEMBERED;
	link.leaf = link.owner->leaf;
	if (link.leaf != CLUSTER_NONE)
		link.resource = pcmk_unit(cluster->pacemaker, link.leaf);
	if (link.owner->is_leaf_inferred)
		link.basis = LINK_INFERRED;
	return link;
}

/* What has served a VIP stops with it, so the host that had it last tells what that was. */
static const struct link_listener *links_recall_vip(const struct links *links, const char *address,
						    int64_t port)
{
	const struct link_listener *last = NULL;
	for (size_t i = 0; i < links->host_count; i++) {
		const struct link_listener *found =
			links_find_listener(&links->hosts[i], address, port);
		if (found != NULL && found->item != NULL && found->item->is_used &&
		    (last == NULL || found->item->seen_ms > last->item->seen_ms))
			last = found;
	}
	return last;
}

static const struct link_host *links_host_of_instance(const struct cluster *cluster,
						      const char *instance)
{
	const struct network_host *host = network_find_host(cluster, instance);
	if (host != NULL)
		return links_find_host(cluster, host->name);
	const struct cluster_instance *read =
		FIND_BY(cluster->instances, cluster->instance_count, name, instance);
	if (read != NULL && read->node != CLUSTER_NONE)
		return links_host_of_node(cluster, read->node);
	return links_find_host(cluster, instance);
}

bool links_is_local(const struct cluster_proxy *server)
{
	const char *address = server->row->texts[HAP_ADDR];
	return same_text(address, "unix") || names_is_local_host(address);
}

static const struct link_host *links_host_of_address(const struct cluster *cluster,
						     const struct cluster_proxy *server,
						     const char *key)
{
	if (address_key_is_local(key))
		return links_host_of_instance(cluster, server->instance);
	return MAP_FIND(&cluster->links->addresses, key, cluster->links->hosts);
}

static struct server_link links_observe_port(const struct cluster *cluster,
					     const struct cluster_proxy *server, int64_t port)
{
	char address[NAMES_MAX];
	char key[ADDRESS_KEY_SIZE];
	struct server_link link =
		links_begin(server->node, server->node == CLUSTER_NONE ? GAP_HOST : GAP_REPORT);
	if (port > 0 && cluster->links == NULL)
		return link;
	if (port <= 0 || !address_host(server->row->texts[HAP_ADDR], address, sizeof(address)) ||
	    !address_key(address, key))
		return links_begin(server->node, GAP_ADDRESS);

	const bool is_vip = map_get(&cluster->links->vips, key) != MAP_NONE;
	const struct link_host *host = links_host_of_address(cluster, server, key);
	const struct link_host *named = links_host_of_node(cluster, server->node);
	/* A host that reports other addresses is not the server's, whatever that is called. */
	if (host == NULL && !is_vip && named != NULL) {
		if (named->facts == NULL || facts_has_address(&named->facts->addresses, address))
			host = named;
		else
			link.gap = GAP_HOST;
	}
	const struct link_listener *listener = links_find_listener(host, address, port);
	if (listener == NULL && is_vip)
		listener = links_recall_vip(cluster->links, address, port);
	/* A resource follows the VIP, but another host's unit says nothing about its holder. */
	if (host != NULL && listener != NULL && listener->owner->host != host &&
	    listener->owner->leaf == CLUSTER_NONE)
		listener = NULL;
	if (host == NULL && listener != NULL)
		host = listener->owner->host;
	if (host != NULL)
		link = links_follow(cluster, host, listener);
	link.is_vip = is_vip;
	return link;
}

struct server_link links_observe_server(const struct cluster *cluster,
					const struct cluster_proxy *server)
{
	return links_observe_port(cluster, server,
				  names_address_port(server->row->texts[HAP_ADDR]));
}

struct server_link links_of_server(const struct cluster *cluster,
				   const struct cluster_proxy *server)
{
	struct server_link link = links_observe_server(cluster, server);
	if (server->service == 0)
		return link;
	const struct cluster_service *s = &cluster->services[server->service - 1];
	if (s->resource == CLUSTER_NONE || s->resource == link.resource)
		return link;
	/* Other servers of the backend are a resource's, but this one is seen not to be. */
	if (s->resource_basis == BASIS_OBSERVED && link.gap == GAP_NONE)
		return link;
	link.leaf = CLUSTER_NONE;
	link.resource = s->resource;
	link.basis = s->resource_basis == BASIS_DECLARED ? LINK_DECLARED : LINK_INFERRED;
	if (link.basis == LINK_DECLARED)
		link.gap = GAP_NONE;
	else if (link.gap == GAP_NONE)
		link.gap = GAP_RESOURCE;
	return link;
}

size_t links_resource_of(const struct cluster *cluster, const struct cluster_proxy *server)
{
	if (cluster->links != NULL)
		return links_of_server(cluster, server).resource;
	return server->service == 0 ? CLUSTER_NONE
				    : cluster->services[server->service - 1].resource;
}

bool links_of_check(const struct cluster *cluster, const struct cluster_proxy *server,
		    struct server_link *out)
{
	const int64_t port = server->state == NULL ? 0 : server->state->check_port;
	if (port <= 0 || port == names_address_port(server->row->texts[HAP_ADDR]))
		return false;
	*out = links_observe_port(cluster, server, port);
	return true;
}

bool links_is_bound_by(const struct network_facts *facts, const struct network_endpoint *at)
{
	for (size_t i = 0; i < facts->proxy_count; i++) {
		for (size_t k = 0; k < facts->proxies[i].bind_count; k++) {
			const struct network_endpoint *bind = &facts->proxies[i].binds[k];
			if (bind->port == at->port && same_text(bind->address, at->address))
				return true;
		}
	}
	return false;
}

/* A host can run several HAProxys. Its report has the files of the one that holter reads. */
static int links_rate_haproxy(const struct link_listener *listener)
{
	const struct network_facts *facts = listener->owner->host->facts;
	const struct network_daemon *daemon = listener->owner->daemon;
	if (!profile_names_has_haproxy(daemon->program) ||
	    !profile_has(profile_of_unit(daemon->program), PROFILE_BALANCER) ||
	    links_is_removed(listener))
		return 0;
	const bool is_ours = facts != NULL && links_is_bound_by(facts, &listener->socket.at);
	/* Whatever listens while ours is stopped is another, even on the same port. */
	if (facts != NULL && facts->haproxy == PROCESS_STOPPED && listener->item == NULL)
		return 0;
	return 1 + (listener->item == NULL) + 2 * is_ours;
}

const struct link_listener *links_find_haproxy(const struct link_host *host)
{
	const struct link_listener *best = NULL;
	int best_rating = 0;
	for (size_t i = 0; i < host->listener_count; i++) {
		const struct link_listener *listener = &host->listeners[i];
		const int rating = links_rate_haproxy(listener);
		if (rating > best_rating)
			best = listener;
		else if (rating == best_rating && best != NULL && best->owner != listener->owner)
			best = NULL;
		best_rating = MAX(best_rating, rating);
	}
	return best;
}

bool links_reads_host(const struct snapshot_source *source)
{
	return source->section_kind == SECTION_HAPROXY && text_is_choice("unix|ssh", source->kind);
}

/* Whether a host has found no process for an instance's socket. Its only HAProxy may be another. */
static bool links_is_unmatched(const struct cluster *cluster, const struct link_host *host,
			       const char *instance)
{
	const struct snapshot_source *source = FIND_BY(
		cluster->snapshot->sources, cluster->snapshot->source_count, instance, instance);
	return source != NULL && links_reads_host(source) && host->facts != NULL &&
	       ((host->facts->haproxy == PROCESS_UNKNOWN && host->facts->proxy_count == 0) ||
		network_find_host(cluster, instance) == NULL);
}

struct server_link links_of_instance(const struct cluster *cluster, const char *instance)
{
	const struct cluster_instance *read =
		FIND_BY(cluster->instances, cluster->instance_count, name, instance);
	const struct link_host *host = links_host_of_instance(cluster, instance);
	const size_t node = read == NULL ? CLUSTER_NONE : read->node;
	struct server_link link = links_begin(node, node == CLUSTER_NONE ? GAP_HOST : GAP_REPORT);
	if (host != NULL)
		link = links_follow(cluster, host,
				    links_is_unmatched(cluster, host, instance)
					    ? NULL
					    : links_find_haproxy(host));
	if (link.gap != GAP_NONE && read != NULL && read->resource != CLUSTER_NONE) {
		link.basis = LINK_INFERRED;
		link.leaf = read->resource;
		link.resource = pcmk_unit(cluster->pacemaker, link.leaf);
	}
	return link;
}

bool links_may_run(const struct cluster *cluster, size_t resource, const struct link_owner *owner)
{
	const size_t end = pcmk_subtree_end(cluster->pacemaker, resource);
	for (size_t i = 0; i < owner->host->listener_count; i++) {
		const size_t leaf = owner->host->listeners[i].owner->leaf;
		if (leaf >= resource && leaf < end)
			return false;
	}
	for (size_t i = resource; i < end; i++) {
		const char *agent = text_or(cluster->resources[i].pcmk->agent, "");
		if (text_has_prefix_of("systemd:|service:|lsb:", agent) &&
		    owner->daemon->unit == NULL)
			return true;
		if (text_has_prefix(agent, "ocf:") && profile_of_agent(agent) == NULL &&
		    profile_agents_find_ocf(agent) == profile_agents_find(NULL))
			return true;
	}
	return false;
}

bool links_have_all_confs(const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->instance_count; i++) {
		const struct network_host *host =
			network_find_host(cluster, cluster->instances[i].name);
		if (host == NULL || host->facts->proxy_count == 0)
			return false;
	}
	return true;
}

const char *links_basis_word(enum link_basis basis)
{
	static const char *const words[] = { NULL, "inferred", "remembered", "observed",
					     "declared" };
	return words[basis];
}

const char *links_gap_word(enum link_gap gap)
{
	static const char *const words[] = {
		NULL,          "no-address", "no-host",          "no-report",
		"no-listener", "no-owner",   "unproven-resource"
	};
	return words[gap];
}
