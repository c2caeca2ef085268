/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the CIB adds: how a resource is configured, virtual addresses, where remote nodes are reached; and
 * which node and resource each HAProxy is. */

#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/find_text.h"
#include "base/host.h"
#include "base/same.h"
#include "base/text.h"
#include "model/bundle.h"
#include "model/join/steps.h"
#include "model/network/network.h"
#include "model/profile_names.h"

bool join_cib_nodes(struct cluster_join *join)
{
	const struct cib *cib = join->cluster->cib;
	char key[ADDRESS_KEY_SIZE];
	for (size_t i = 0; cib != NULL && i < cib->node_count; i++) {
		size_t node = map_get(&join->cluster->names, cib->nodes[i].name);
		if (node != MAP_NONE)
			join->nodes[node].cib = &cib->nodes[i];
	}
	for (size_t i = 0; cib != NULL && i < cib->address_count; i++) {
		size_t at = cib->addresses[i];
		if (address_key(cib->resources[at].address, key))
			map_add(&join->virtual_addresses, arena_strdup(join->scratch, key), at);
	}
	for (size_t i = 0; cib != NULL && i < cib->connection_count; i++) {
		size_t at = cib->connections[i];
		map_add(&join->cib_hosts, cib_connected_node(&cib->resources[at]), at);
	}
	return false;
}

/* The configuration of a resource of the status, whose id may bear the number of an instance; NULL where it has none: an
 * orphan, which may be called like a template that has come since. Both are in one order, so that most are the next. */
static const struct cib_resource *find_configuration(struct cluster_join *join, const char *id)
{
	const struct cib *cib = join->cluster->cib;
	const struct cib_resource *all = cib->resources;
	size_t at = join->cib_next;
	if (at >= cib->resource_count || !same_text(all[at].id, id))
		at = name_find_instance(&cib->resource_ids, id);
	if (at == MAP_NONE || all[at].kind == CIB_TEMPLATE)
		return NULL;
	join->cib_next = at + 1;
	return &all[at];
}

bool join_configuration(struct cluster_join *join)
{
	const struct cluster *cluster = join->cluster;
	if (cluster->cib == NULL)
		return false;
	for (size_t n = 0; n < JOIN_SLICE && join->cursor < cluster->resource_count; n++) {
		size_t i = join->cursor++;
		struct cluster_resource *r = &join->resources[i];
		if (r->head != i)
			r->cib = join->resources[r->head].cib;
		else if (r->pcmk->id != NULL && r->pcmk->kind != PCMK_REPLICA)
			r->cib = find_configuration(join, r->pcmk->id);
	}
	return join->cursor < cluster->resource_count;
}

/* The frontends and listeners that say that they listen on an address. */
static void vip_proxies(struct cluster_join *join, struct cluster_vip *vip, const char *wanted)
{
	size_t last = map_get(&join->bound_to, wanted);
	for (size_t i = last; i != MAP_NONE; i = join->bound[i].before)
		vip->proxy_count++;
	uint32_t *proxies = arena_array(join->arena, vip->proxy_count, sizeof(*proxies));
	size_t at = vip->proxy_count;
	for (size_t i = last; i != MAP_NONE; i = join->bound[i].before)
		proxies[--at] = join->bound[i].proxy;
	vip->proxies = proxies;
}

/* The resource of an id in the status, and the one node that it is on. */
static void vip_place(struct cluster_join *join, struct cluster_vip *vip)
{
	size_t at = map_get(&join->cluster->resource_ids, vip->id);
	if (at == MAP_NONE)
		return;
	vip->resource = at;
	const struct pcmk_resource *r = join->resources[at].pcmk;
	bool once = join->resource_next[at] == JOIN_NONE;
	if (once && r->node_count == 1 && pcmk_is_running(r)) {
		size_t node = join_node_named(join, r->nodes[0]);
		vip->node = node == MAP_NONE ? CLUSTER_NONE : node;
	}
}

bool join_vips(struct cluster_join *join)
{
	struct cluster *cluster = join->cluster;
	size_t count = cluster->cib == NULL ? 0 : cluster->cib->address_count;
	for (size_t n = 0; n < JOIN_SLICE && join->cursor < count; n++) {
		char key[ADDRESS_KEY_SIZE];
		size_t at = cluster->cib->addresses[join->cursor++];
		const struct cib_resource *r = &cluster->cib->resources[at];
		if (r->id == NULL)
			continue;
		struct cluster_vip vip = {
			.id = r->id,
			.address = r->address,
			.resource = CLUSTER_NONE,
			.node = CLUSTER_NONE,
		};
		if (cluster->pacemaker != NULL)
			vip_place(join, &vip);
		if (address_key(vip.address, key)) {
			vip.again = map_get(&join->virtual_addresses, key) != at;
			vip_proxies(join, &vip, key);
		}
		join->vips = arena_grow(join->arena, join->vips, cluster->vip_count, &join->vip_cap,
					sizeof(*join->vips));
		join->vips[cluster->vip_count++] = vip;
	}
	return join->cursor < count;
}

/* Whether a device gives nodes their access to shared storage, and takes it. */
static bool is_unfencing(const struct cib_resource *r)
{
	const char *provides = cib_value(&r->meta, "provides");
	return provides != NULL && strcasecmp(provides, "unfencing") == 0;
}

static bool runs_haproxy(struct cluster_join *join, const struct cluster_resource *r)
{
	if (join_agent(join, r->pcmk->agent).is_haproxy)
		return true;
	const struct pacemaker *pacemaker = join->cluster->pacemaker;
	const size_t leaf = (size_t)(r - join->resources);
	struct replica replica;
	if (bundle_replica(pacemaker, leaf, &replica) && replica.inner == CLUSTER_NONE)
		return leaf == replica.container &&
		       bundle_is_haproxy_image(pacemaker->resources[replica.bundle].image);
	const char *binary = cib_parameter(r->cib, "binfile");
	const char *name = binary == NULL ? NULL : strrchr(binary, '/');
	return binary != NULL && strcmp(name == NULL ? binary : name + 1, "haproxy") == 0;
}

/* Whether its agent, unit or container image is named after HAProxy: "systemd:tripleo_haproxy", "registry/haproxy:2.8". */
static bool join_cib_mentions_haproxy(struct cluster_join *join, const struct cluster_resource *r)
{
	return join_agent(join, r->pcmk->agent).mentions_haproxy ||
	       profile_names_has_haproxy(r->pcmk->image) ||
	       profile_names_has_haproxy(cib_parameter(r->cib, "image"));
}

/* The node whose host reports about an instance, or CLUSTER_NONE. */
static size_t join_cib_find_reporter(const struct cluster_join *join, const char *instance)
{
	const struct snapshot *snapshot = join->cluster->snapshot;
	const char *wanted = arena_printf(join->scratch, NETWORK_PREFIX "%s", instance);
	const struct snapshot_source *source =
		FIND_BY(snapshot->network, snapshot->network_count, name, wanted);
	/* Without a membership, a VIP can be a node, too. */
	if (source == NULL || source->section == NULL || join->host_count > 0)
		return CLUSTER_NONE;
	const struct network_facts *facts = source->section->data.network;
	return join_node_of_host(join, facts->host, &facts->addresses);
}

/* `name` can also be an address, with or without a port. */
static size_t join_cib_find_named(struct cluster_join *join, const char *name)
{
	char key[ADDRESS_KEY_SIZE];
	char host[NAMES_MAX];
	size_t node = name_index_find(&join->node_names, name);
	if (node != NAME_NONE || !address_host(name, host, sizeof(host)))
		return node;
	node = name_index_find(&join->node_names, host);
	if (node == NAME_NONE && names_routable_key(host, key))
		node = join_node_of_address(join, key);
	return node;
}

/* The node of an instance: its own word, else its name or address. */
static size_t instance_node(struct cluster_join *join, const struct haproxy *haproxy,
			    const char *name)
{
	const size_t node = haproxy->info == NULL
				    ? NAME_NONE
				    : name_index_find(&join->node_names, haproxy->info->node);
	return node != NAME_NONE ? node : join_cib_find_named(join, name);
}

/* An ssh alias says nothing, so what its host calls itself comes before any spelling. */
static size_t join_cib_locate_source(struct cluster_join *join,
				     const struct snapshot_source *source)
{
	const struct logins *logins = &join->cluster->snapshot->logins;
	if (source->host == NULL)
		return join_cib_find_named(join, source->instance);
	const struct login *login = FIND_BY(logins->items, logins->count, host, source->host);
	size_t node = join_cib_find_reporter(join, source->instance);
	if (node == CLUSTER_NONE && login != NULL)
		node = name_index_find(&join->node_names, login->node);
	if (node == CLUSTER_NONE)
		node = join_cib_find_named(join, host_name(source->host));
	return node;
}

static void join_cib_locate_sources(struct cluster_join *join)
{
	const struct snapshot *snapshot = join->cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->instance == NULL)
			continue;
		const size_t node = join_cib_locate_source(join, source);
		if (node != CLUSTER_NONE)
			map_add(&join->cluster->source_nodes, source->instance, node);
	}
}

static void instance_resource(struct cluster_join *join, struct cluster_instance *instance)
{
	const char *node = join->nodes[instance->node].name;
	bool found = false;
	for (size_t i = 0; i < join->haproxy_leaf_count; i++) {
		size_t leaf = join->haproxy_leaves[i];
		const struct pcmk_resource *r = join->resources[leaf].pcmk;
		for (uint32_t n = 0; n < r->node_count; n++) {
			if (strcmp(r->nodes[n], node) != 0)
				continue;
			instance->resource = found ? CLUSTER_NONE : leaf;
			found = true;
			break;
		}
	}
}

/* The instances of a clone are one device. */
static void add_fencing(struct cluster_join *join, size_t leaf)
{
	struct cluster *cluster = join->cluster;
	size_t count = cluster->fencing_count;
	if (count > 0 && join->resources[join->fencing[count - 1]].cib == join->resources[leaf].cib)
		return;
	join->fencing = arena_grow(join->arena, join->fencing, count, &join->fencing_cap,
				   sizeof(*join->fencing));
	join->fencing[cluster->fencing_count++] = (uint32_t)leaf;
}

/* What runs a HAProxy, what fences, and what listens where, in one walk. All instances of a resource are alike. */
bool join_leaves(struct cluster_join *join)
{
	struct cluster *cluster = join->cluster;
	struct leaf *leaf = &join->leaf;
	for (size_t n = 0; n < JOIN_SLICE && join->cursor < cluster->resource_count; n++) {
		size_t i = join->cursor++;
		const struct cluster_resource *r = &join->resources[i];
		if (i + PREFETCH_AHEAD < cluster->resource_count && r[PREFETCH_AHEAD].cib != NULL)
			PREFETCH(r[PREFETCH_AHEAD].cib->parameters.items);
		if (!cluster->mentions_haproxy && (r->cib == NULL || r->cib != leaf->cib))
			cluster->mentions_haproxy = join_cib_mentions_haproxy(join, r);
		if (!pcmk_is_leaf(r->pcmk))
			continue;
		if (r->cib == NULL || r->cib != leaf->cib)
			*leaf = (struct leaf){
				.cib = r->cib,
				.port = join->service_count > 0 ? join_leaf_port(join, r) : -1,
				.is_haproxy = runs_haproxy(join, r),
				.is_fencing = cib_is_fencing(r->cib),
				.is_device = pacemaker_is_fence_device(r->pcmk),
			};
		cluster->has_fence_device = cluster->has_fence_device || leaf->is_device;
		if (leaf->is_fencing && !cluster->has_unfencing)
			cluster->has_unfencing = is_unfencing(r->cib);
		if (leaf->is_fencing)
			add_fencing(join, i);
		if (leaf->port >= 0)
			join_listener(join, i, leaf->port);
		if (!leaf->is_haproxy)
			continue;
		cluster->mentions_haproxy = true;
		join->haproxy_leaves =
			arena_grow(join->arena, join->haproxy_leaves, join->haproxy_leaf_count,
				   &join->haproxy_leaf_cap, sizeof(*join->haproxy_leaves));
		join->haproxy_leaves[join->haproxy_leaf_count++] = (uint32_t)i;
	}
	return join->cursor < cluster->resource_count;
}

bool join_instances(struct cluster_join *join)
{
	struct cluster *cluster = join->cluster;
	const struct haproxy *haproxy;
	struct cluster_instance *instances = arena_array(
		join->arena, cluster->snapshot->source_count, sizeof(*cluster->instances));
	for (size_t source = 0;
	     (haproxy = snapshot_haproxy(join->cluster->snapshot, &source)) != NULL; source++) {
		const struct snapshot_source *s = &cluster->snapshot->sources[source];
		struct cluster_instance *instance = &instances[cluster->instance_count++];
		instance->name = text_or(s->instance, s->name);
		instance->resource = CLUSTER_NONE;
		instance->node = join_cib_find_reporter(join, instance->name);
		if (instance->node == CLUSTER_NONE)
			instance->node = instance_node(join, haproxy, instance->name);
		if (instance->node != CLUSTER_NONE)
			instance_resource(join, instance);
	}
	join_cib_locate_sources(join);
	cluster->instances = join->instances = instances;
	cluster->balancers = join->haproxy_leaves;
	cluster->balancer_count = join->haproxy_leaf_count;
	return false;
}

/* Whether an address is told that is not one which every host has. */
static bool has_address(const char *text)
{
	char key[ADDRESS_KEY_SIZE];
	return names_host_key(text, key) && !address_key_is_local(key);
}

/* Several HAProxies have one server each. */
static void name_unjoined(const struct cluster_join *join, struct cluster_unjoined *u, size_t proxy)
{
	const struct hap_row *row = join->proxies[proxy].row;
	for (size_t i = 0; i < u->named_count; i++) {
		const struct hap_row *other = join->proxies[u->named[i]].row;
		if (strcmp(other->name, row->name) == 0 && strcmp(other->proxy, row->proxy) == 0)
			return;
	}
	if (u->named_count == CLUSTER_UNJOINED_NAMED)
		u->more = true;
	else
		u->named[u->named_count++] = proxy;
}

bool join_unjoined(struct cluster_join *join)
{
	struct cluster *cluster = join->cluster;
	struct cluster_unjoined *u = &cluster->unjoined;
	for (size_t n = 0; n < JOIN_SLICE * 8 && join->cursor < join->proxy_count; n++) {
		const struct cluster_proxy *proxy = &join->proxies[join->cursor++];
		if (proxy->node != CLUSTER_NONE || proxy->row->type != HAP_SERVER)
			continue;
		const char *address = proxy->row->texts[HAP_ADDR];
		u->servers++;
		u->unaddressed += text_is_empty(address);
		if (!u->more)
			name_unjoined(join, u, join->cursor - 1);
		u->addresses += proxy->has_address;
	}
	if (join->cursor < join->proxy_count)
		return true;
	for (size_t i = 0; i < join->service_count; i++)
		u->services += join->services[i].resource == CLUSTER_NONE;
	for (size_t i = 0; i < cluster->vip_count; i++)
		u->vips += join->vips[i].node == CLUSTER_NONE;
	for (size_t i = 0; i < cluster->instance_count; i++) {
		bool joined = cluster->instances[i].node != CLUSTER_NONE;
		u->instances += !joined;
		u->addresses += !joined && has_address(cluster->instances[i].name);
	}
	return false;
}
