/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Joins the hosts' reports with the cluster, to find each VIP's holder and HAProxy's listeners. */

#include "model/network/network.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/find_text.h"
#include "base/host.h"
#include "base/map.h"
#include "base/num.h"
#include "base/same.h"
#include "base/scheme.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/cluster.h"
#include "model/daemon.h"
#include "model/names.h"
#include "model/opinion.h"
#include "model/profile.h"
#include "model/profile_agents.h"
#include "model/tri.h"
#include "model/visibility.h"

/* The time between a host's heartbeats, with and without keepalived (helpers/network_answer.c). */
#define VRRP_HEARTBEAT_MS 1000
#define HEARTBEAT_MS      4000

#define PEER_KEY_SIZE        (ADDRESS_KEY_SIZE + sizeof(" 65535"))
#define PEER_CONNECTIONS_MAX ((size_t)1 << 30) /* fits the value of a map */

struct network_join {
	const struct cluster *cluster;
	struct arena *arena;
	struct network *network;
	struct vec vips;
	struct map vip_keys; /* address_key() of each */
	struct map holders; /* address_key() of each address that a host has */
	struct map loopbacks; /* the same of the loopback interfaces */
	struct vec needs;
	struct map need_keys;
};

static const struct network_facts *network_current_facts(const struct snapshot_source *source)
{
	return visibility_has_current_data(source) ? source->section->data.network : NULL;
}

static size_t network_find_node(const struct cluster *cluster, const char *instance,
				const struct network_facts *facts)
{
	const struct cluster_instance *read =
		FIND_BY(cluster->instances, cluster->instance_count, name, instance);
	if (read != NULL && read->node != CLUSTER_NONE)
		return read->node;
	for (size_t i = 0; i < cluster->node_count; i++) {
		if (host_is_same(cluster->nodes[i].name, facts->host))
			return i;
	}
	/* A node need not be named after its host. */
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct coro_node *coro = cluster->nodes[i].coro;
		if (coro != NULL && coro->address_count > 0 &&
		    facts_has_address(&facts->addresses, coro->addresses[0]))
			return i;
	}
	return CLUSTER_NONE;
}

/* The last report of a lost node is out of date before its connection times out. */
static bool network_is_lost(const struct cluster *cluster, size_t node)
{
	if (node == CLUSTER_NONE)
		return false;
	const struct coro_node *coro = cluster->nodes[node].coro;
	return pacemaker_node_is_offline(cluster->nodes[node].pcmk) &&
	       (coro == NULL || coro->member != TRI_TRUE);
}

/* Whether a node has reported that its corosync is gone, which a dead host cannot have done. */
static bool network_has_outlived_corosync(const struct cluster *cluster, size_t node)
{
	const struct snapshot *snapshot = cluster->snapshot;
	const struct snapshot_source *source = FIND_BY(snapshot->opinions, snapshot->opinion_count,
						       name, cluster->nodes[node].name);
	return visibility_has_current_data(source) &&
	       source->section->data.opinion->corosync == NULL;
}

/* Two sources may lead to the same host. */
static bool network_has_host(const struct network *network, const struct network_facts *facts)
{
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_facts *known = network->hosts[i].facts;
		bool same = strcmp(known->host, facts->host) == 0 &&
			    known->addresses.count == facts->addresses.count;
		for (size_t k = 0; same && k < facts->addresses.count; k++)
			same = strcmp(known->addresses.items[k], facts->addresses.items[k]) == 0;
		if (same)
			return true;
	}
	return false;
}

static void network_add_keys(struct map *keys, const struct names *addresses, struct arena *arena)
{
	for (size_t i = 0; i < addresses->count; i++) {
		char key[ADDRESS_KEY_SIZE];
		if (address_key(addresses->items[i], key))
			map_add(keys, arena_strdup(arena, key), 0);
	}
}

static struct map network_index_proxies(const struct network_facts *facts, struct arena *arena)
{
	struct map proxies = { 0 };
	for (size_t i = 0; i < facts->proxy_count; i++) {
		if (facts->proxies[i].name != NULL)
			map_add(&proxies, facts->proxies[i].name, i);
	}
	map_give(&proxies, arena);
	return proxies;
}

static bool network_peer_key(const char *address, int64_t port, char key[static PEER_KEY_SIZE])
{
	char host[ADDRESS_KEY_SIZE];
	if (!address_key(address, host))
		return false;
	snprintf(key, PEER_KEY_SIZE, "%s %d", host, (uint16_t)port);
	return true;
}

/* An IPv4 peer can be listed twice, because IPv6 sockets reach it too. */
static struct map network_index_old_peers(const struct network_old *old, struct arena *arena)
{
	struct map peers = { 0 };
	for (size_t i = 0; i < old->peer_count; i++) {
		const struct network_peer *peer = &old->peers[i];
		char key[PEER_KEY_SIZE];
		if (!network_peer_key(peer->at.address, peer->at.port, key))
			continue;
		const char *kept = arena_strdup(arena, key);
		const size_t sum = map_add_or_get(&peers, kept, 0) + (size_t)peer->connections;
		map_set(&peers, kept, MIN(sum, PEER_CONNECTIONS_MAX));
	}
	map_give(&peers, arena);
	return peers;
}

int64_t network_count_old_connections(const struct network_host *host, const char *server)
{
	const char *colon = strrchr(text_or(server, ""), ':');
	char address[NAMES_MAX];
	char key[PEER_KEY_SIZE];
	int64_t port;
	if (colon == NULL || !num_i64(colon + 1, 1, UINT16_MAX, &port) ||
	    !address_host(server, address, sizeof(address)) ||
	    !network_peer_key(address, port, key))
		return -1;
	const size_t count = map_get(&host->old_peers, key);
	return count == MAP_NONE ? 0 : (int64_t)count;
}

/* Whether the site needs an HAProxy of which its host shows no use. After a reboot, only a VIP or a
 * peer with the same proxy reveals one that was started but never enabled. */
static bool network_needs_haproxy(const struct network_join *join, const struct network_host *host)
{
	const struct network_facts *facts = host->facts;
	if (join->cluster->balancer_count > 0 ||
	    (host->haproxy != NULL && visibility_was_ever_seen(host->haproxy)))
		return true;
	if (facts->has_haproxy_sample)
		return false;
	for (size_t i = 0; i < join->network->host_count; i++) {
		const struct network_host *peer = &join->network->hosts[i];
		for (size_t k = 0; peer->facts->haproxy_pid != 0 && k < facts->proxy_count; k++) {
			if (map_get(&peer->proxies, facts->proxies[k].name) != MAP_NONE)
				return true;
		}
	}
	return facts->instance_count > 0;
}

/* Leaves nothing of an HAProxy that is merely installed, so that no rule needs an exception. */
static void network_drop_unused(const struct network_join *join, struct network_host *host)
{
	if (!host->facts->is_haproxy_unused)
		return;
	struct network_facts *facts = arena_copy(join->arena, host->facts, 1, sizeof(*facts));
	facts->is_haproxy_unused = !network_needs_haproxy(join, host);
	host->facts = facts;
	if (!facts->is_haproxy_unused)
		return;
	facts->haproxy = PROCESS_UNKNOWN;
	facts->haproxy_conf = facts->haproxy_error = NULL;
	facts->proxy_count = facts->dead_end_count = 0;
	host->proxies = network_index_proxies(facts, join->arena);
}

static void network_add_hosts(struct network_join *join)
{
	const struct cluster *cluster = join->cluster;
	const struct snapshot *snapshot = cluster->snapshot;
	struct network_host *hosts =
		arena_array(join->arena, snapshot->network_count, sizeof(*hosts));
	const char **unreported =
		arena_array(join->arena, snapshot->network_count, sizeof(*unreported));
	struct network_unread *unread =
		arena_array(join->arena, snapshot->network_count, sizeof(*unread));
	join->network->hosts = hosts;
	join->network->unread = unread;
	join->network->unreported.items = unreported;
	for (size_t i = 0; i < snapshot->network_count; i++) {
		const struct snapshot_source *source = &snapshot->network[i];
		const struct network_facts *facts = network_current_facts(source);
		if (!text_has_prefix(source->name, NETWORK_PREFIX))
			continue;
		const char *instance = source->name + strlen(NETWORK_PREFIX);
		if (facts != NULL && facts->unread != READER_UNKNOWN)
			unread[join->network->unread_count++] =
				(struct network_unread){ instance, facts };
		if (facts == NULL || facts->host == NULL) {
			unreported[join->network->unreported.count++] = instance;
			continue;
		}
		if (network_has_host(join->network, facts))
			continue;
		size_t node = network_find_node(cluster, instance, facts);
		/* In a cluster that has been stopped, the reports are newer than the last status. */
		if (network_is_lost(cluster, node) &&
		    daemon_find_stopped_pacemaker(snapshot) == NULL &&
		    !(facts->haproxy == PROCESS_RUNNING &&
		      network_has_outlived_corosync(cluster, node)))
			continue;
		bool is_member = node != CLUSTER_NONE && cluster->nodes[node].pcmk != NULL;
		hosts[join->network->host_count++] = (struct network_host){
			.name = is_member ? cluster->nodes[node].name : facts->host,
			.node = node,
			.login = source->host,
			.heard_ms = source->status.confirmed_ms,
			.haproxy = FIND_BY(snapshot->sources, snapshot->source_count, instance,
					   instance),
			.facts = facts,
			.proxies = network_index_proxies(facts, join->arena),
			.old_peers = network_index_old_peers(&facts->old, join->arena),
		};
		join->network->has_old_haproxy |= facts->old.processes > 0;
		network_add_keys(&join->holders, &facts->addresses, join->arena);
		network_add_keys(&join->loopbacks, &facts->loopback, join->arena);
	}
	for (size_t i = 0; i < join->network->host_count; i++)
		network_drop_unused(join, &hosts[i]);
}

static bool network_is_held(const struct network_join *join, const char *address)
{
	char key[ADDRESS_KEY_SIZE];
	return address_key(address, key) && map_get(&join->holders, key) != MAP_NONE;
}

const struct vrrp_instance *network_find_vrrp(const struct network_facts *facts,
					      const char *address)
{
	for (size_t i = 0; i < facts->instance_count; i++) {
		if (facts_has_address(&facts->instances[i].addresses, address))
			return &facts->instances[i];
	}
	return NULL;
}

static void network_add_members(struct network_join *join, struct network_vip *vip)
{
	struct vec members = { 0 };
	bool held = network_is_held(join, vip->address);
	for (size_t i = 0; i < join->network->host_count; i++) {
		const struct network_host *host = &join->network->hosts[i];
		const struct network_member member = {
			.host = host,
			.vrrp = vip->keepalived ? network_find_vrrp(host->facts, vip->address)
						: NULL,
			.holds = held && facts_has_address(&host->facts->addresses, vip->address),
		};
		if (member.holds || member.vrrp != NULL)
			VEC_PUSH(&members, struct network_member, member);
		if (member.holds && vip->holder == NULL)
			vip->holder = host;
	}
	vip->member_count = members.count;
	vip->members = vec_give(&members, sizeof(struct network_member), join->arena);
}

static bool network_listens_on(const struct network_proxy *proxy, const char *address,
			       bool wildcards)
{
	for (size_t i = 0; i < proxy->bind_count; i++) {
		const char *bound = proxy->binds[i].address;
		if (strcmp(bound, "*") == 0 ? wildcards : facts_is_same_address(bound, address))
			return true;
	}
	return false;
}

static struct names network_find_frontends(const struct network_join *join, const char *address,
					   bool wildcards)
{
	struct vec names = { 0 };
	struct map seen = { 0 };
	for (size_t i = 0; i < join->network->host_count; i++) {
		const struct network_facts *facts = join->network->hosts[i].facts;
		for (size_t k = 0; k < facts->proxy_count; k++) {
			const struct network_proxy *proxy = &facts->proxies[k];
			if (network_listens_on(proxy, address, wildcards) &&
			    map_add(&seen, proxy->name, 0))
				VEC_PUSH(&names, const char *, proxy->name);
		}
	}
	map_done(&seen);
	size_t count = names.count;
	return (struct names){ vec_give(&names, sizeof(const char *), join->arena), count };
}

static bool network_has_reported(const struct network_join *join, size_t node)
{
	for (size_t i = 0; i < join->network->host_count; i++) {
		if (join->network->hosts[i].node == node)
			return true;
	}
	return false;
}

static bool network_have_all_nodes_reported(const struct network_join *join)
{
	const struct cluster *cluster = join->cluster;
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct pcmk_node *pcmk = cluster->nodes[i].pcmk;
		if (pacemaker_node_is_member(pcmk) && !network_has_reported(join, i))
			return false;
	}
	return cluster->pacemaker != NULL;
}

/* The number of HAProxy sources whose hosts have reported. One host can have several. */
static size_t network_count_covered(const struct network_join *join)
{
	const struct snapshot *snapshot = join->cluster->snapshot;
	const struct network *network = join->network;
	size_t covered = 0;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind != SECTION_HAPROXY || source->instance == NULL ||
		    visibility_of(source) == VISIBILITY_ABSENT)
			continue;
		bool has_host = false;
		for (size_t k = 0; k < network->host_count && !has_host; k++)
			has_host = network->hosts[k].haproxy == source ||
				   same_text(network->hosts[k].login, source->host);
		covered += has_host;
	}
	return covered;
}

/* Whether no host holds a VIP of keepalived that the monitored ones lack. A host in BACKUP follows a master, and a single host
 * has partners that holter does not know, unless it listens for them. */
static bool network_is_abandoned(const struct network_join *join, const struct network_vip *vip)
{
	size_t unable = 0;
	/* keepalived may put it on the loopback interface. */
	for (size_t i = 0; i < vip->member_count; i++) {
		if (facts_has_address(&vip->members[i].host->facts->loopback, vip->address))
			return false;
	}
	for (size_t i = 0; i < vip->member_count; i++) {
		const struct network_member *member = &vip->members[i];
		assert(member->vrrp != NULL); /* any other member would be a holder */
		/* keepalived would have taken over, so it hears a master that holter cannot. */
		if (join->network->host_count == 1 && member->vrrp->state == VRRP_BACKUP &&
		    member->host->facts->keepalived == PROCESS_RUNNING)
			return false;
		if (member->vrrp->heard == TRI_FALSE)
			return true;
		bool peers_known = true;
		for (size_t k = 0; k < member->vrrp->peers.count; k++)
			peers_known =
				peers_known && network_is_held(join, member->vrrp->peers.items[k]);
		unable += peers_known && (member->vrrp->state == VRRP_FAULT ||
					  member->host->facts->keepalived == PROCESS_STOPPED);
	}
	return unable >= 2 && unable == vip->member_count &&
	       MAX(unable, network_count_covered(join)) >=
		       visibility_count_haproxies(join->cluster->snapshot);
}

static enum network_holding network_judge(const struct network_join *join, struct network_vip *vip)
{
	size_t holders = 0;
	for (size_t i = 0; i < vip->member_count; i++) {
		const struct vrrp_instance *vrrp = vip->members[i].vrrp;
		holders += vip->members[i].holds;
		if (vrrp != NULL && vrrp->heard == TRI_TRUE && vrrp->advertiser != NULL &&
		    !network_is_held(join, vrrp->advertiser))
			vip->advertiser = vrrp->advertiser;
	}
	if (holders + (vip->advertiser != NULL) > 1)
		return HOLDING_SEVERAL;
	if (holders == 1)
		return HOLDING_ONE;
	if (vip->advertiser != NULL)
		return HOLDING_ELSEWHERE;
	if (vip->keepalived)
		return network_is_abandoned(join, vip) ? HOLDING_NONE : HOLDING_UNKNOWN;

	size_t node = vip->vip == CLUSTER_NONE ? CLUSTER_NONE : join->cluster->vips[vip->vip].node;
	bool known = node == CLUSTER_NONE ? join->network->has_all_nodes
					  : network_has_reported(join, node);
	return known ? HOLDING_NONE : HOLDING_UNKNOWN;
}

/* False if the address is none, or has been seen. */
static bool network_is_new(struct network_join *join, const char *address)
{
	char key[ADDRESS_KEY_SIZE];
	return address_key(address, key) && map_get(&join->vip_keys, key) == MAP_NONE &&
	       map_add(&join->vip_keys, arena_strdup(join->arena, key), 0);
}

/* Whether only files say that a VIP should exist, and no running keepalived confirms that. */
static bool network_is_draft(const struct network_vip *vip)
{
	for (size_t i = 0; i < vip->member_count; i++) {
		const struct network_member *m = &vip->members[i];
		if (m->holds || !m->host->facts->has_keepalived_draft ||
		    m->host->facts->keepalived != PROCESS_RUNNING || m->vrrp->state == VRRP_FAULT)
			return false;
	}
	return vip->keepalived && vip->holding == HOLDING_NONE;
}

static void network_add_vip(struct network_join *join, struct network_vip vip)
{
	network_add_members(join, &vip);
	vip.holding = network_judge(join, &vip);
	vip.basis = network_is_draft(&vip) ? BASIS_INFERRED : BASIS_OBSERVED;
	if (vip.basis == BASIS_INFERRED)
		vip.holding = HOLDING_UNKNOWN;
	vip.frontends = network_find_frontends(join, vip.address, true);
	VEC_PUSH(&join->vips, struct network_vip, vip);
}

/* Whether an agent puts the address on one node. Others make a cloud route it, a clone has it on all, and one on the loopback
 * interface is not reported. */
static bool network_is_verifiable(const struct cluster *cluster, const struct cluster_vip *vip)
{
	const struct cib_resource *r = cib_resource_find(cluster->cib, vip->id);
	if (r == NULL || !profile_agents_has(r->type, AGENT_HOLDS_ADDRESS) ||
	    same_text(cib_value(&r->parameters, "nic"), "lo") ||
	    cib_value(&r->parameters, "network_namespace") != NULL)
		return false;
	r = cib_top(cluster->cib, r);
	return r->kind == CIB_PRIMITIVE || r->kind == CIB_GROUP;
}

static void network_add_pacemaker_vips(struct network_join *join)
{
	const struct cluster *cluster = join->cluster;
	for (size_t i = 0; i < cluster->vip_count; i++) {
		const struct cluster_vip *vip = &cluster->vips[i];
		char key[ADDRESS_KEY_SIZE];
		if (names_routable_key(vip->address, key) && network_is_verifiable(cluster, vip) &&
		    network_is_new(join, vip->address))
			network_add_vip(join,
					(struct network_vip){ .address = vip->address, .vip = i });
	}
	for (size_t i = 0; i < cluster->vip_count; i++)
		network_is_new(join, cluster->vips[i].address);
}

/* A keepalived.conf may be left over. It is in use if keepalived runs or should run, or if its address is in use. */
static void network_add_keepalived_vips(struct network_join *join,
					const struct network_facts *facts)
{
	for (size_t i = 0; i < facts->instance_count; i++) {
		const struct names *addresses = &facts->instances[i].addresses;
		for (size_t k = 0; k < addresses->count; k++) {
			const char *address = addresses->items[k];
			bool in_use = facts->keepalived != PROCESS_STOPPED ||
				      facts->instances[i].heard == TRI_TRUE ||
				      network_is_held(join, address) ||
				      (join->cluster->pacemaker == NULL &&
				       (facts->expects_keepalived ||
					network_find_frontends(join, address, false).count > 0));
			if (in_use && network_is_new(join, address))
				network_add_vip(join, (struct network_vip){ .address = address,
									    .vip = CLUSTER_NONE,
									    .keepalived = true });
		}
	}
}

/* Adds the addresses of frontends that have none on any node, such as after a typing error in a VIP. */
static void network_add_unowned(struct network_join *join, const struct network_facts *facts)
{
	for (size_t i = 0; i < facts->proxy_count; i++) {
		const struct network_proxy *proxy = &facts->proxies[i];
		size_t lacking = 0;
		for (size_t k = 0; k < proxy->bind_count; k++) {
			char key[ADDRESS_KEY_SIZE];
			lacking += names_routable_key(proxy->binds[k].address, key) &&
				   map_get(&join->holders, key) == MAP_NONE &&
				   map_get(&join->loopbacks, key) == MAP_NONE;
		}
		if (lacking == 0 || lacking < proxy->bind_count ||
		    !network_is_new(join, proxy->binds[0].address))
			continue;
		const char *address = proxy->binds[0].address;
		VEC_ADD(&join->vips, struct network_vip, .address = address, .vip = CLUSTER_NONE,
			.basis = BASIS_OBSERVED, .holding = HOLDING_NONE,
			.frontends = network_find_frontends(join, address, false));
	}
}

static void network_add_vips(struct network_join *join)
{
	struct network *network = join->network;
	if (network->host_count == 0)
		return;
	network_add_pacemaker_vips(join);
	for (size_t i = 0; i < network->host_count; i++)
		network_add_keepalived_vips(join, network->hosts[i].facts);
	bool complete = join->cluster->cib != NULL && network->has_all_nodes;
	for (size_t i = 0; complete && i < network->host_count; i++) {
		if (network->hosts[i].node != CLUSTER_NONE && network->hosts[i].haproxy != NULL)
			network_add_unowned(join, network->hosts[i].facts);
	}
	network->vip_count = join->vips.count;
	network->vips = vec_give(&join->vips, sizeof(struct network_vip), join->arena);
}

bool network_has_dormant_vip(const struct cluster *cluster, const struct network_host *host)
{
	if (cluster->pacemaker != NULL || host->facts->keepalived != PROCESS_STOPPED)
		return false;
	for (size_t i = 0; i < host->facts->instance_count; i++) {
		const struct names *addresses = &host->facts->instances[i].addresses;
		if (addresses->count > 0 && network_find_vip(cluster, addresses->items[0]) == NULL)
			return true;
	}
	return false;
}

const char *network_find_backend(const struct network *network, const char *address, int64_t port)
{
	const char *found = NULL;
	for (size_t i = 0; i < network->host_count && found == NULL; i++) {
		const struct network_facts *facts = network->hosts[i].facts;
		for (size_t k = 0; k < facts->proxy_count; k++) {
			const struct network_proxy *proxy = &facts->proxies[k];
			const char *backend = text_or(proxy->backend, proxy->name);
			for (size_t b = 0; b < proxy->bind_count; b++) {
				if (address == NULL
					    ? proxy->binds[b].port != port
					    : !facts_accepts(&proxy->binds[b], address, port))
					continue;
				if (found != NULL && strcmp(found, backend) != 0)
					return NULL;
				found = backend;
			}
		}
	}
	return found;
}

static int network_default_port(const char *url)
{
	const struct scheme *scheme = scheme_of_url(url);
	return scheme == NULL ? 0 : scheme->port;
}

/* HOST or HOST:PORT. */
static const char *network_url_authority(const char *url, struct arena *arena)
{
	const char *slashes = strstr(url, "://");
	const char *start = slashes == NULL ? url : slashes + strlen("://");
	if (start[strcspn(start, "@/")] == '@')
		start += strcspn(start, "@") + 1;
	return arena_strndup(arena, start, strcspn(start, "/#"));
}

/* The address is NULL for a host name. */
struct network_endpoint network_url_endpoint(const char *url, struct arena *arena)
{
	const char *authority = network_url_authority(url, arena);
	const char *colon = strrchr(authority, ':');
	if (colon == NULL || strchr(colon, ']') != NULL)
		authority = arena_printf(arena, "%s:%d", authority, network_default_port(url));
	struct network_endpoint endpoint = { .port = -1 };
	if (!facts_read_endpoint(authority, arena, &endpoint))
		endpoint.address = NULL;
	return endpoint;
}

const char *network_probe_address(const struct network_probe *probe, struct arena *arena)
{
	return network_url_endpoint(probe->url, arena).address;
}

/* Leaves only the host that holds an address, if that is known: another one's haproxy.cfg may
 * differ, or be a leftover. */
static struct network network_narrow_to_holder(const struct network *network, const char *address)
{
	for (size_t i = 0; address != NULL && i < network->host_count; i++) {
		if (facts_has_address(&network->hosts[i].facts->addresses, address))
			return (struct network){ .hosts = &network->hosts[i], .host_count = 1 };
	}
	return *network;
}

bool network_is_probe_bound(const struct network *network, const struct network_probe *probe,
			    struct arena *arena)
{
	const struct network_endpoint to = network_url_endpoint(probe->url, arena);
	const struct network holder = network_narrow_to_holder(network, to.address);
	return network_find_backend(&holder, to.address, to.port) != NULL;
}

const struct network_probe *network_find_failed_probe(const struct network *network,
						      const char *service)
{
	const struct network_probe *intermittent = NULL;
	for (size_t i = 0; i < network->probe_count; i++) {
		const struct network_probe *probe = &network->probes[i];
		if (!same_text(probe->service, service))
			continue;
		if (probe->works == TRI_FALSE)
			return probe;
		if (probe->is_intermittent)
			intermittent = probe;
	}
	return intermittent;
}

const struct network_endpoint *network_find_bind(const struct network *network, const char *backend)
{
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_facts *facts = network->hosts[i].facts;
		for (size_t k = 0; k < facts->proxy_count; k++) {
			const struct network_proxy *proxy = &facts->proxies[k];
			if (proxy->bind_count > 0 &&
			    same_text(text_or(proxy->backend, proxy->name), backend))
				return proxy->binds;
		}
	}
	return NULL;
}

bool network_is_probe_diverted(const struct cluster *cluster, const struct network_probe *probe,
			       struct arena *arena)
{
	const struct network_vip *vip =
		network_find_vip(cluster, network_probe_address(probe, arena));
	if (probe->mac == NULL || vip == NULL || vip->holding != HOLDING_ONE)
		return false;
	const struct names *macs = &vip->holder->facts->macs;
	return macs->count > 0 && !text_is_among(macs->items, macs->count, probe->mac);
}

static const char *network_name_probe(const struct network_join *join, const char *url)
{
	const struct network_endpoint to = network_url_endpoint(url, join->arena);
	return text_or(network_find_backend(join->network, to.address, to.port),
		       network_url_authority(url, join->arena));
}

static void network_add_need(struct network_join *join, struct network_need need)
{
	if (strcmp(need.service, need.needed) != 0 &&
	    map_add(&join->need_keys,
		    arena_printf(join->arena, "%s\n%s", need.service, need.needed), 0))
		VEC_PUSH(&join->needs, struct network_need, need);
}

static void network_add_configured(struct network_join *join, const struct network_facts *facts)
{
	struct network_probe *probes =
		arena_copy(join->arena, facts->probes, facts->probe_count, sizeof(*probes));
	for (size_t i = 0; i < facts->probe_count; i++) {
		if (probes[i].service == NULL)
			probes[i].service = network_name_probe(join, probes[i].url);
	}
	join->network->probes = probes;
	join->network->probe_count = facts->probe_count;
	for (size_t i = 0; i < facts->need_count; i++)
		network_add_need(join, facts->needs[i]);
}

const struct network *network_join(const struct cluster *cluster)
{
	const struct snapshot *snapshot = cluster->snapshot;
	if (snapshot->network_count == 0)
		return NULL;
	struct network_join join = { .cluster = cluster, .arena = cluster->arena };
	join.network = arena_alloc(join.arena, sizeof(*join.network));
	network_add_hosts(&join);
	join.network->has_all_nodes = network_have_all_nodes_reported(&join);
	network_add_vips(&join);
	const struct snapshot_source *configured =
		FIND_BY(snapshot->network, snapshot->network_count, name, NETWORK_PROBES);
	const struct network_facts *facts = network_current_facts(configured);
	if (facts != NULL)
		network_add_configured(&join, facts);

	join.network->need_count = join.needs.count;
	join.network->needs = vec_give(&join.needs, sizeof(struct network_need), join.arena);
	map_done(&join.vip_keys);
	map_done(&join.holders);
	map_done(&join.loopbacks);
	map_done(&join.need_keys);
	return join.network;
}

const struct network *network_of(const struct cluster *cluster)
{
	static const struct network none;
	return cluster->network == NULL ? &none : cluster->network;
}

const struct network_vip *network_find_vip(const struct cluster *cluster, const char *address)
{
	const struct network *network = network_of(cluster);
	for (size_t i = 0; i < network->vip_count; i++) {
		if (facts_is_same_address(network->vips[i].address, address))
			return &network->vips[i];
	}
	return NULL;
}

static bool network_has_own_fault(const struct vrrp_instance *vrrp)
{
	return vrrp->fault_reason == VRRP_SCRIPT_FAILED ||
	       vrrp->fault_reason == VRRP_INTERFACE_DOWN;
}

const struct vrrp_instance *network_find_faulty(const struct network_member *member)
{
	const struct network_facts *facts = member->host->facts;
	for (size_t i = 0; !network_has_own_fault(member->vrrp) && i < facts->instance_count; i++) {
		const struct vrrp_instance *other = &facts->instances[i];
		if (same_text(other->group, member->vrrp->group) && network_has_own_fault(other))
			return other;
	}
	return member->vrrp;
}

const struct network_daemon *network_find_keepalived(const struct network_host *host)
{
	const struct network_daemon *down = NULL;
	for (size_t i = 0; i < host->facts->daemon_count; i++) {
		const struct network_daemon *daemon = &host->facts->daemons[i];
		if (!same_text(daemon->program, "keepalived") || daemon->setup == SETUP_REMOVED)
			continue;
		if (daemon->state == LISTENER_RUNNING || daemon->state == LISTENER_SUSPENDED)
			return daemon;
		if (down == NULL)
			down = daemon;
	}
	return down;
}

const char *network_keepalived_unit(const struct network_host *host)
{
	const struct network_daemon *daemon = network_find_keepalived(host);
	if (daemon == NULL || daemon->unit == NULL || daemon->shared_unit != SHARED_UNIT_NONE ||
	    same_text(daemon->unit, "keepalived.service"))
		return "keepalived";
	return daemon->unit;
}

const char *network_keepalived_conf(const struct network_host *host)
{
	const struct network_daemon *daemon = network_find_keepalived(host);
	if (daemon == NULL || daemon->configs.count == 0)
		return "/etc/keepalived/keepalived.conf";
	return daemon->configs.items[0];
}

const char *network_holder_name(const struct network_vip *vip)
{
	return vip->holder == NULL ? vip->advertiser : vip->holder->name;
}

const struct network_host *network_find_host(const struct cluster *cluster, const char *instance)
{
	const struct network *network = network_of(cluster);
	for (size_t i = 0; i < network->host_count; i++) {
		const struct snapshot_source *haproxy = network->hosts[i].haproxy;
		if (haproxy != NULL && same_text(haproxy->instance, instance))
			return &network->hosts[i];
	}
	return NULL;
}

const struct network_host *network_host_of_node(const struct cluster *cluster, size_t node)
{
	const struct network *network = network_of(cluster);
	for (size_t i = 0; node != CLUSTER_NONE && i < network->host_count; i++) {
		if (network->hosts[i].node == node)
			return &network->hosts[i];
	}
	return NULL;
}

const struct network_listener *network_find_listener(const struct cluster *cluster,
						     const struct cluster_proxy *server)
{
	const struct network_host *host = network_host_of_node(cluster, server->node);
	const char *endpoint = server->row->texts[HAP_ADDR];
	char address[NAMES_MAX];
	if (host == NULL || !address_host(endpoint, address, sizeof(address)))
		return NULL;
	for (size_t i = 0; i < host->facts->listener_count; i++) {
		if (facts_accepts(&host->facts->listeners[i].at, address,
				  names_address_port(endpoint)))
			return &host->facts->listeners[i];
	}
	return NULL;
}

const struct network_log *network_find_log(const struct cluster *cluster,
					   const struct cluster_proxy *server)
{
	const struct network_host *host = network_host_of_node(cluster, server->node);
	const char *endpoint = server->row->texts[HAP_ADDR];
	const struct network_log *best = NULL;
	char address[NAMES_MAX];
	if (host == NULL || !address_host(endpoint, address, sizeof(address)))
		return NULL;
	for (size_t i = 0; i < host->facts->log_count; i++) {
		const struct network_log *log = &host->facts->logs[i];
		for (size_t k = 0; k < log->socket_count; k++) {
			if (facts_socket_accepts(&log->sockets[k], address,
						 names_address_port(endpoint)) &&
			    (best == NULL || log->rate > best->rate))
				best = log;
		}
	}
	return best;
}

const struct network_proxy *network_find_proxy(const struct cluster *cluster, const char *instance,
					       const char *name)
{
	const struct network_host *host = network_find_host(cluster, instance);
	if (host == NULL)
		return NULL;
	const size_t at = map_get(&host->proxies, name);
	return at == MAP_NONE ? NULL : &host->facts->proxies[at];
}

/* One more heartbeat arrives after packets to a host have stopped getting through, and then TCP
 * waits for the acknowledgment. So a heartbeat proves only that the previous one got there and back. */
static int64_t network_reached_ms(const struct network_host *host)
{
	return host->heard_ms -
	       (host->facts->instance_count > 0 ? VRRP_HEARTBEAT_MS : HEARTBEAT_MS);
}

bool network_is_haproxy_down(const struct network_host *host)
{
	if (host == NULL)
		return false;
	if (host->facts->haproxy == PROCESS_SUSPENDED)
		return true;
	if (host->haproxy == NULL || host->facts->is_haproxy_unused ||
	    snapshot_failed_here(&host->haproxy->status))
		return false;
	if (host->facts->haproxy == PROCESS_STOPPED)
		return visibility_has_failed(host->haproxy);
	/* It is running, or unknown for lack of a haproxy.cfg. If its socket only refuses holter, it may still serve. */
	return snapshot_is_unresponsive(host->haproxy) &&
	       snapshot_is_outlasted(host->haproxy, network_reached_ms(host));
}

bool network_member_serves(const struct network_member *member)
{
	return member->holds && !network_is_haproxy_down(member->host);
}

/* By how much a host's priority exceeds that of the one that serves a VIP. Negative if it is lower,
 * or the host does not compete. */
static int64_t network_find_lead(const struct network_vip *vip, const char *host)
{
	const struct vrrp_instance *own = NULL;
	const struct vrrp_instance *holder = NULL;
	for (size_t i = 0; i < vip->member_count; i++) {
		if (same_text(vip->members[i].host->name, host))
			own = vip->members[i].vrrp;
		else if (network_member_serves(&vip->members[i]))
			holder = vip->members[i].vrrp;
	}
	if (own == NULL || holder == NULL || own->nopreempt)
		return -1;
	return own->priority - holder->priority;
}

bool network_would_take(const struct network_vip *vip, const char *host)
{
	return network_find_lead(vip, host) > 0;
}

bool network_may_preempt(const struct cluster *c, const struct network_host *host)
{
	const struct network *network = network_of(c);
	for (size_t i = 0; i < network->vip_count; i++) {
		if (network_find_lead(&network->vips[i], host->name) >= 0)
			return true;
	}
	return false;
}

const char *network_haproxy_reason(const struct network_host *host)
{
	if (host->facts->haproxy == PROCESS_SUSPENDED)
		return "suspended";
	if (host->facts->needs_nonlocal_bind)
		return "cannot bind its address, and ip_nonlocal_bind is 0";
	return host->facts->haproxy_failure;
}
