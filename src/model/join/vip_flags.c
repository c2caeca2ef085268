/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds out what each VIP is for, such as HAProxy or a database (model/inventory/vips.h). */

#include "base/arena.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "model/inventory/vips.h"
#include "model/join/steps.h"
#include "model/network/network.h"
#include "model/placement/placement.h"
#include "model/profile_names.h"

/* Ignores an address that is no VIP. */
static void vip_flags_set(struct links *links, const char *address, enum vip_flag trait, bool is_on)
{
	char key[ADDRESS_KEY_SIZE];
	const size_t traits = address_key(address, key) ? map_get(&links->vips, key) : MAP_NONE;
	if (traits != MAP_NONE)
		map_set(&links->vips, key, is_on ? traits | trait : traits & ~(size_t)trait);
}

/* Nearly every HAProxy has such a page on a wildcard, which says nothing about any VIP. */
static bool vip_flags_is_stats_port(const struct cluster *c, int64_t port)
{
	const char *name = network_find_backend(network_of(c), NULL, port);
	const struct cluster_service *s = FIND_BY(c->services, c->service_count, backend, name);
	return s != NULL ? s->servers_total == 0 : name != NULL && profile_names_is_stats(name);
}

/* The ban that a move leaves behind is temporary, and does not count. */
static bool vip_flags_can_hold(const struct cluster *c, const struct link_host *host,
			       const struct cluster_vip *vip)
{
	if (host->node == CLUSTER_NONE)
		return false;
	for (size_t next = map_get(&c->claims_of, vip->id) + 1; next != 0;
	     next = c->claims[next - 1].next) {
		const struct cluster_claim *claim = &c->claims[next - 1];
		if (same_text(claim->constraint->node, c->nodes[host->node].name) &&
		    same_text(claim->score, "-INFINITY") &&
		    !text_has_prefix(text_or(claim->constraint->id, ""), "cli-"))
			return false;
	}
	return true;
}

static void vip_flags_cover(struct cluster_join *join, const struct link_host *host,
			    const struct network_socket *wildcard)
{
	const struct cluster *c = join->cluster;
	for (size_t i = 0; i < c->vip_count; i++) {
		if (facts_socket_accepts(wildcard, c->vips[i].address, wildcard->at.port) &&
		    vip_flags_can_hold(c, host, &c->vips[i]))
			vip_flags_set(join->links, c->vips[i].address, VIP_COVERED, true);
	}
	for (size_t i = 0; host->facts != NULL && i < host->facts->instance_count; i++) {
		const struct names *addresses = &host->facts->instances[i].addresses;
		for (size_t k = 0; k < addresses->count; k++) {
			if (facts_socket_accepts(wildcard, addresses->items[k], wildcard->at.port))
				vip_flags_set(join->links, addresses->items[k], VIP_COVERED, true);
		}
	}
}

static bool vip_flags_is_same_server(const struct link_listener *a, const struct link_listener *b)
{
	return a->owner == b->owner && a->socket.at.port == b->socket.at.port;
}

static bool vip_flags_is_host_address(const struct links *links, const char *address)
{
	char key[ADDRESS_KEY_SIZE];
	return names_routable_key(address, key) && map_get(&links->vips, key) == MAP_NONE &&
	       map_get(&links->addresses, key) != MAP_NONE;
}

/* BIND and dnsmasq bind each address of their host in turn, which says no more than a wildcard.
 * `first` begins the listeners that a daemon has on one port. */
static bool vip_flags_binds_all(const struct links *links, const struct link_listener *first)
{
	const struct link_host *host = first->owner->host;
	const struct link_listener *end = host->listeners + host->listener_count;
	for (const struct link_listener *at = first;
	     at < end && vip_flags_is_same_server(first, at); at++) {
		if (vip_flags_is_host_address(links, at->socket.at.address))
			return true;
	}
	return false;
}

static void vip_flags_read_sockets(struct cluster_join *join, const struct link_host *host)
{
	const struct cluster *c = join->cluster;
	bool has_covered[FAMILY_IPV6 + 1] = { false };
	/* A keepalived pair with a single VIP has it for all of its daemons. */
	const bool is_for_all = c->vip_count == 0 && join->links->vips.used == 1;
	bool binds_all = false;
	for (size_t i = 0; i < host->listener_count; i++) {
		const struct link_listener *listener = &host->listeners[i];
		const struct network_socket *socket = &listener->socket;
		if (i == 0 || !vip_flags_is_same_server(listener - 1, listener))
			binds_all = vip_flags_binds_all(join->links, listener);
		if (!vips_is_expected(listener))
			continue;
		if (listener->owner != host->haproxy) {
			if (!is_for_all && !binds_all)
				vip_flags_set(join->links, socket->at.address, VIP_CLAIMED, true);
		} else if (!same_text(socket->at.address, "*")) {
			vip_flags_set(join->links, socket->at.address, VIP_BOUND, true);
		} else if (!has_covered[socket->family] &&
			   !vip_flags_is_stats_port(c, socket->at.port)) {
			has_covered[socket->family] = true;
			vip_flags_cover(join, host, socket);
		}
	}
}

/* For an HAProxy that holter has never seen running, and for the reports of earlier releases. */
static void vip_flags_read_conf(struct cluster_join *join, const struct network_facts *facts)
{
	for (size_t i = 0; i < facts->proxy_count; i++) {
		for (size_t k = 0; k < facts->proxies[i].bind_count; k++)
			vip_flags_set(join->links, facts->proxies[i].binds[k].address, VIP_BOUND,
				      true);
	}
}

static void vip_flags_claim_for_servers(struct cluster_join *join)
{
	const struct cluster *c = join->cluster;
	for (size_t i = 0; i < c->proxy_count; i++) {
		const struct cluster_proxy *server = &c->proxies[i];
		char address[NAMES_MAX];
		if (server->service == 0 ||
		    (c->pacemaker != NULL && server->node != CLUSTER_NONE) ||
		    !address_host(server->row->texts[HAP_ADDR], address, sizeof(address)) ||
		    !vips_has(c, address, VIP_COVERED))
			continue;
		/* One proxy can be the server of another. */
		const struct link_owner *owner = links_observe_server(c, server).owner;
		if (owner == NULL || owner != owner->host->haproxy)
			vip_flags_set(join->links, address, VIP_CLAIMED, true);
	}
}

/* Whether a resource is more than an address or a group of them. So is an unknown one. */
static bool vip_flags_is_application(const struct cluster *c, size_t resource)
{
	if (resource == CLUSTER_NONE)
		return true;
	const struct pcmk_resource *all = c->pacemaker->resources;
	for (size_t i = resource, end = pcmk_subtree_end(c->pacemaker, resource); i < end; i++) {
		if (pcmk_is_leaf(&all[i]) && !cib_is_address_agent(all[i].agent))
			return true;
	}
	return false;
}

/* For each resource: whether it is colocated with an application, or starts after a promotion. */
static const bool *vip_flags_find_colocated(struct cluster_join *join)
{
	const struct cluster *c = join->cluster;
	bool *is_colocated = arena_array(join->scratch, c->resource_count, sizeof(bool));
	for (size_t i = 0; i < c->hard_constraint_count; i++) {
		const struct hard_constraint *constraint = &c->hard_constraints[i];
		if (constraint->apart ||
		    (constraint->order && constraint->role != PCMK_ROLE_PROMOTED))
			continue;
		const size_t own = cluster_resource_first(c, constraint->of);
		for (size_t k = 0; k < constraint->with_count; k++) {
			const size_t with = cluster_resource_first(c, constraint->with[k]);
			if (own != CLUSTER_NONE)
				is_colocated[own] |= vip_flags_is_application(c, with);
			if (with != CLUSTER_NONE)
				is_colocated[with] |= vip_flags_is_application(c, own);
		}
	}
	return is_colocated;
}

/* An NFS server or a database on a wildcard has only its constraints to show for its VIP. */
static void vip_flags_claim_for_resources(struct cluster_join *join)
{
	const struct cluster *c = join->cluster;
	const bool *is_colocated = NULL;
	for (size_t i = 0; i < c->vip_count; i++) {
		const struct cluster_vip *vip = &c->vips[i];
		if (vip->resource == CLUSTER_NONE ||
		    !vips_has(c, vip->address, VIP_BOUND | VIP_COVERED | VIP_CLAIMED))
			continue;
		if (is_colocated == NULL)
			is_colocated = vip_flags_find_colocated(join);
		const int32_t parent = c->pacemaker->resources[vip->resource].parent;
		const size_t whole = parent < 0 ? vip->resource : (size_t)parent;
		if (placement_is_kept_with_haproxy(c, vip))
			vip_flags_set(join->links, vip->address, VIP_CLAIMED, false);
		else if (is_colocated[vip->resource] || is_colocated[whole] ||
			 vip_flags_is_application(c, whole))
			vip_flags_set(join->links, vip->address, VIP_CLAIMED, true);
	}
}

bool join_vip_flags(struct cluster_join *join)
{
	if (join->links == NULL)
		return false;
	if (join->cursor < join->links->host_count) {
		struct link_host *host = &join->links->hosts[join->cursor++];
		const struct link_listener *listener = links_find_haproxy(host);
		if (listener != NULL)
			host->haproxy = listener->owner;
		else if (host->facts != NULL && host->facts->haproxy_conf != NULL)
			vip_flags_read_conf(join, host->facts);
		vip_flags_read_sockets(join, host);
		return true;
	}
	if (join->links->vips.used > 0) {
		vip_flags_claim_for_servers(join);
		vip_flags_claim_for_resources(join);
	}
	return false;
}
