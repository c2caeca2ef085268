/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Nodes: what Pacemaker and corosync call by their own names is one thing. Matched by name, by node id
 * (Pacemaker's is corosync's, as text), by name without domain, by address, each only where it is
 * unambiguous. */

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "model/inventory/inventory.h"
#include "model/join/steps.h"
#include "model/names.h"
#include "model/network/network.h"
#include "model/profile_names.h"

static const char *pcmk_name(const struct pcmk_node *node)
{
	if (node->name != NULL)
		return node->name;
	return text_or(node->id, "?");
}

/* How the CIB calls the node with corosync's id; NULL: it does not know it. */
static const char *configured_name(const struct cib *cib, int64_t id)
{
	int64_t other;
	for (size_t i = 0; cib != NULL && i < cib->node_count; i++) {
		if (num_i64(cib->nodes[i].id, 1, UINT32_MAX, &other) && other == id)
			return cib->nodes[i].name;
	}
	return NULL;
}

/* Corosync has no name for a node that it does not see. */
static const char *coro_name(struct cluster_join *join, const struct coro_node *node)
{
	const char *configured =
		node->name != NULL ? node->name : configured_name(join->cluster->cib, node->id);
	if (configured != NULL)
		return configured;
	if (node->address_count > 0)
		return node->addresses[0];
	return arena_printf(join->arena, "%lld", (long long)node->id);
}

/* Only these take part in corosync. */
static bool may_be_member(const struct pcmk_node *node)
{
	return node->type == PCMK_NODE_MEMBER || node->type == PCMK_NODE_UNKNOWN;
}

/* One way to find the corosync node of a Pacemaker node: its index, or NAME_NONE. */
struct matcher {
	const struct corosync *corosync;
	struct name_index corosync_names;
	struct name_index pacemaker_names;
	struct map addresses;
};

static size_t match_name(const struct matcher *m, const struct pcmk_node *node)
{
	return name_index_find_full(&m->corosync_names, pcmk_name(node));
}

static size_t match_id(const struct matcher *m, const struct pcmk_node *node)
{
	int64_t id;
	if (!num_i64(node->id, 1, UINT32_MAX, &id))
		return NAME_NONE;
	for (size_t i = 0; i < m->corosync->node_count; i++) {
		if (m->corosync->nodes[i].id == id)
			return i;
	}
	return NAME_NONE;
}

/* match_nodes() asks only for names that are one node's on Pacemaker's side. */
static size_t match_brief_name(const struct matcher *m, const struct pcmk_node *node)
{
	return name_index_find_brief(&m->corosync_names, pcmk_name(node));
}

/* Whether an attribute tells an address of its node: "ip", "node-ip", "ctlplane_ipaddr". */
static bool attribute_is_address(const struct pcmk_attribute *attribute,
				 char key[static ADDRESS_KEY_SIZE])
{
	return address_key(attribute->value, key) && profile_names_is_own_address(attribute->name);
}

static size_t match_address(const struct matcher *m, const struct pcmk_node *node)
{
	char key[ADDRESS_KEY_SIZE];
	size_t found = MAP_NONE;
	if (address_key(pcmk_name(node), key))
		found = map_get(&m->addresses, key);
	for (size_t i = 0; found == MAP_NONE && i < node->attribute_count; i++) {
		if (attribute_is_address(&node->attributes[i], key))
			found = map_get(&m->addresses, key);
	}
	return found < m->corosync->node_count ? found : NAME_NONE;
}

/* Notes that `node` has this address. One that two nodes have is nobody's. */
static void claim(struct map *map, struct arena *arena, const char *address, size_t node)
{
	char key[ADDRESS_KEY_SIZE];
	if (!names_routable_key(address, key))
		return;
	if (map_add_or_get(map, arena_strdup(arena, key), node) != node)
		map_set(map, key, CLUSTER_NONE - 1);
}

static void matcher_init(struct matcher *m, struct cluster_join *join)
{
	const struct corosync *corosync = join->cluster->corosync;
	const struct pacemaker *pacemaker = join->cluster->pacemaker;
	*m = (struct matcher){ .corosync = corosync };
	for (size_t i = 0; i < corosync->node_count; i++) {
		const struct coro_node *node = &corosync->nodes[i];
		name_index_add(&m->corosync_names, join->scratch, node->name, i);
		claim(&m->addresses, join->scratch, node->name, i);
		for (size_t a = 0; a < node->address_count; a++)
			claim(&m->addresses, join->scratch, node->addresses[a], i);
	}
	for (size_t i = 0; i < pacemaker->node_count; i++) {
		if (may_be_member(&pacemaker->nodes[i]))
			name_index_add(&m->pacemaker_names, join->scratch,
				       pcmk_name(&pacemaker->nodes[i]), i);
	}
}

/* Gives each node its corosync side, the surest ways first. `nodes` are in Pacemaker's order. */
static void match_nodes(struct cluster_join *join, bool *taken)
{
	static size_t (*const ways[])(const struct matcher *, const struct pcmk_node *) = {
		match_name,
		match_id,
		match_brief_name,
		match_address,
	};
	const struct cluster *cluster = join->cluster;
	struct matcher m;
	matcher_init(&m, join);
	for (size_t way = 0; way < ARRAY_SIZE(ways); way++) {
		for (size_t i = 0; i < cluster->pacemaker->node_count; i++) {
			const struct pcmk_node *node = &cluster->pacemaker->nodes[i];
			if (!may_be_member(node) || join->nodes[i].coro != NULL)
				continue;
			/* A name without domain must be one node's on this side too. */
			if (ways[way] == match_brief_name &&
			    name_index_find_brief(&m.pacemaker_names, pcmk_name(node)) != i)
				continue;
			size_t found = ways[way](&m, node);
			if (found != NAME_NONE && !taken[found]) {
				taken[found] = true;
				join->nodes[i].coro = &cluster->corosync->nodes[found];
			}
		}
	}
	name_index_done(&m.corosync_names);
	name_index_done(&m.pacemaker_names);
	map_done(&m.addresses);
}

static int rank(const struct cluster_node *node)
{
	if (node->pcmk == NULL)
		return 0;
	switch (node->pcmk->type) {
	case PCMK_NODE_REMOTE: return 2;
	case PCMK_NODE_GUEST: return 3;
	case PCMK_NODE_BUNDLE: return 4;
	case PCMK_NODE_PING: return 1;
	default: return 0;
	}
}

static int node_cmp(const void *a, const void *b)
{
	const struct cluster_node *na = a;
	const struct cluster_node *nb = b;
	if (rank(na) != rank(nb))
		return rank(na) - rank(nb);
	return strverscmp(na->name, nb->name);
}

static void nodes_sort(struct cluster_node *nodes, size_t count)
{
	size_t sorted = 1;
	while (sorted < count && node_cmp(&nodes[sorted - 1], &nodes[sorted]) <= 0)
		sorted++;
	if (sorted < count)
		qsort(nodes, count, sizeof(*nodes), node_cmp);
}

static void collect(struct cluster_join *join)
{
	struct cluster *cluster = join->cluster;
	size_t pacemaker = cluster->pacemaker == NULL ? 0 : cluster->pacemaker->node_count;
	size_t corosync = cluster->corosync == NULL ? 0 : cluster->corosync->node_count;
	join->nodes = arena_array(join->arena, pacemaker + corosync, sizeof(*join->nodes));
	for (size_t i = 0; i < pacemaker; i++) {
		join->nodes[i].pcmk = &cluster->pacemaker->nodes[i];
		join->nodes[i].name = pcmk_name(join->nodes[i].pcmk);
	}
	cluster->node_count = pacemaker;

	bool *taken = arena_array(join->scratch, corosync, sizeof(*taken));
	if (pacemaker > 0 && corosync > 0)
		match_nodes(join, taken);
	for (size_t i = 0; i < corosync; i++) {
		if (taken[i])
			continue;
		struct cluster_node *node = &join->nodes[cluster->node_count++];
		node->coro = &cluster->corosync->nodes[i];
		node->name = coro_name(join, node->coro);
	}
}

/* A guest is recovered with its container. */
static bool is_to_be_fenced(const struct pcmk_node *node)
{
	return pacemaker_node_is_unclean(node) &&
	       (node->type == PCMK_NODE_MEMBER || node->type == PCMK_NODE_REMOTE);
}

bool join_nodes(struct cluster_join *join)
{
	struct cluster *cluster = join->cluster;
	if (join->nodes == NULL)
		collect(join);
	nodes_sort(join->nodes, cluster->node_count);
	map_reserve(&cluster->names, cluster->node_count);
	map_reserve(&join->node_names.full, cluster->node_count);
	map_reserve(&join->node_names.brief, cluster->node_count);
	map_reserve(&join->node_addresses, cluster->node_count);
	for (size_t i = 0; i < cluster->node_count; i++) {
		map_add(&cluster->names, join->nodes[i].name, i);
		for (size_t k = 0; k < join->nodes[i].alias_count; k++)
			map_add(&cluster->names, join->nodes[i].aliases[k], i);
		name_index_add(&join->node_names, join->scratch, join->nodes[i].name, i);
		if (cluster->unclean == CLUSTER_NONE && is_to_be_fenced(join->nodes[i].pcmk))
			cluster->unclean = i;
	}
	return false;
}

size_t join_node_named(struct cluster_join *join, const char *name)
{
	const size_t *remembered = memo_get(&join->nodes_seen, name);
	if (remembered != NULL)
		return *remembered;
	size_t node = map_get(&join->cluster->names, name);
	memo_set(&join->nodes_seen, name, node);
	return node;
}

/* The address at which the CIB says that a remote or guest node is reached, or NULL. */
static const char *remote_address(const struct cluster_join *join, const char *node)
{
	const struct cib *cib = join->cluster->cib;
	size_t at = map_get(&join->cib_hosts, node);
	if (at == MAP_NONE)
		return NULL;
	const struct cib_resource *r = &cib->resources[at];
	const char *address = cib_value(&r->meta, "remote-addr");
	return address != NULL ? address : cib_value(&r->parameters, "server");
}

/* Collects the addresses of a node: corosync's, its own name where that is one, its attributes',
 * and where it is remote, the CIB's. */
static void node_addresses(struct cluster_join *join, struct cluster_node *node)
{
	char key[ADDRESS_KEY_SIZE];
	size_t count = node->coro == NULL ? 0 : node->coro->address_count;
	const char *remote = remote_address(join, node->name);
	size_t most = count + 2 + (node->pcmk == NULL ? 0 : node->pcmk->attribute_count);
	const char **addresses = arena_array(join->arena, most, sizeof(*addresses));
	for (size_t i = 0; i < count; i++)
		addresses[i] = node->coro->addresses[i];

	struct map seen = { 0 };
	for (size_t i = 0; i < count; i++)
		map_add(&seen, addresses[i], i);
	if (address_key(node->name, key) && map_add(&seen, node->name, count))
		addresses[count++] = node->name;
	for (size_t i = 0; node->pcmk != NULL && i < node->pcmk->attribute_count; i++) {
		const struct pcmk_attribute *attribute = &node->pcmk->attributes[i];
		if (attribute_is_address(attribute, key) && map_add(&seen, attribute->value, count))
			addresses[count++] = attribute->value;
	}
	if (address_key(remote, key) && map_add(&seen, remote, count))
		addresses[count++] = remote;
	map_done(&seen);
	node->addresses = addresses;
	node->address_count = count;
}

size_t join_node_of_address(const struct cluster_join *join, const char *key)
{
	size_t node = map_get(&join->node_addresses, key);
	/* What a resource brings along is where that is now: nss-myhostname tells it of the host's name, too. */
	if (node == MAP_NONE && map_get(&join->virtual_addresses, key) != MAP_NONE)
		return CLUSTER_NONE;
	if (node == MAP_NONE)
		node = map_get(&join->node_claims, key);
	if (node == MAP_NONE)
		node = map_get(&join->node_resolved, key);
	return node < join->cluster->node_count ? node : CLUSTER_NONE;
}

/* Notes what the names of nodes resolve to. */
static void claim_resolved(struct cluster_join *join)
{
	const struct snapshot *snapshot = join->cluster->snapshot;
	for (size_t i = 0; i < snapshot->address_count; i++) {
		const struct addresses *resolved = snapshot->addresses[i]->data.addresses;
		size_t node = map_get(&join->cluster->names, resolved->name);
		for (size_t a = 0; node != MAP_NONE && a < resolved->count; a++)
			claim(&join->node_resolved, join->scratch, resolved->items[a], node);
	}
}

bool join_addresses(struct cluster_join *join)
{
	const struct cluster *cluster = join->cluster;
	if (join->cursor == 0)
		claim_resolved(join);
	for (size_t n = 0; n < JOIN_SLICE && join->cursor < cluster->node_count; n++) {
		size_t i = join->cursor++;
		struct cluster_node *node = &join->nodes[i];
		bool told = node->address_count > 0; /* of join_hosts */
		if (!told)
			node_addresses(join, node);
		size_t corosync = node->coro == NULL ? 0 : node->coro->address_count;
		for (size_t a = 0; a < node->address_count; a++) {
			struct map *map =
				told || a < corosync ? &join->node_addresses : &join->node_claims;
			claim(map, join->scratch, node->addresses[a], i);
		}
	}
	return join->cursor < cluster->node_count;
}

size_t join_node_of_host(const struct cluster_join *join, const char *name,
			 const struct names *addresses)
{
	const size_t named = name_index_find(&join->node_names, name);
	for (size_t i = 0; named == NAME_NONE && i < addresses->count; i++) {
		char key[ADDRESS_KEY_SIZE];
		if (address_key(addresses->items[i], key) &&
		    map_get(&join->node_addresses, key) < join->cluster->node_count)
			return map_get(&join->node_addresses, key);
	}
	return named;
}

/* A VIP moves, and so identifies no node. */
static void join_nodes_claim_own(struct cluster_join *join, const struct network_facts *facts,
				 bool *has_claimed)
{
	const size_t node = join_node_of_host(join, facts->host, &facts->addresses);
	if (node == CLUSTER_NONE || has_claimed[node])
		return;
	has_claimed[node] = true;
	for (size_t i = 0; i < facts->addresses.count; i++) {
		const char *address = facts->addresses.items[i];
		char key[ADDRESS_KEY_SIZE];
		if (address_key(address, key) &&
		    map_get(&join->virtual_addresses, key) == MAP_NONE &&
		    network_find_vrrp(facts, address) == NULL)
			claim(&join->node_reported, join->scratch, address, node);
	}
}

bool join_reported_addresses(struct cluster_join *join)
{
	const struct cluster *c = join->cluster;
	const struct inventory *inventory = inventory_of(c->snapshot);
	/* Only the CIB tells Pacemaker's VIPs apart. hosts.c handles clusters without Pacemaker. */
	if (c->cib == NULL)
		return false;
	bool *has_claimed = arena_array(join->scratch, c->node_count, sizeof(*has_claimed));
	for (size_t i = 0; i < c->snapshot->network_count; i++) {
		const struct section *section = c->snapshot->network[i].section;
		if (section != NULL)
			join_nodes_claim_own(join, section->data.network, has_claimed);
	}
	INVENTORY_FOREACH(item, inventory)
	{
		if (item->kind == INVENTORY_HOST && item->presence != PRESENCE_RETIRED &&
		    same_text(item->cluster, c->name))
			join_nodes_claim_own(
				join,
				&(struct network_facts){ .host = item->host,
							 .addresses = item->addresses },
				has_claimed);
	}
	return false;
}
