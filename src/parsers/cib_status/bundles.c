/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Expands a bundle into its replicas and their parts, as Pacemaker does. */

#include "parsers/cib_status/steps.h"

#include <arpa/inet.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/pacemaker.h"
#include "parsers/cib_document/cib_resolve.h"
#include "parsers/cib_document/element.h"
#include "parsers/cib_status/connections.h"
#include "parsers/cib_status/nodes.h"
#include "parsers/cib_status/tree.h"

/* The replicas that a bundle wants. */
struct plan {
	const char *ip; /* of the first replica; NULL: they have none */
	int64_t promoted;
	int64_t replicas;
	int64_t per_host;
};

/* Reads a count; `least` if it is missing or smaller. */
static int64_t bundles_read_count(const char *text, int64_t least)
{
	int64_t count = value_int(text, least);
	return MAX(count, least);
}

static struct plan bundles_read_plan(const struct element *container, const struct element *network)
{
	struct plan plan = { .ip = element_get(network, SW_IP_RANGE_START) };
	const char *promoted = element_get(container, SW_PROMOTED_MAX);
	const char *replicas = element_get(container, SW_REPLICAS);
	if (text_is_empty(promoted))
		promoted = element_get(container, SW_MASTERS);
	plan.promoted = bundles_read_count(promoted, 0);
	plan.replicas = replicas == NULL && plan.promoted > 0 ? plan.promoted
							      : bundles_read_count(replicas, 1);
	plan.per_host = bundles_read_count(element_get(container, SW_REPLICAS_PER_HOST), 1);
	if (same_text(plan.ip, ""))
		plan.ip = NULL;
	return plan;
}

/* Replaces ":" and "#", which names of containers cannot have. */
static const char *bundles_clean_name(char *name)
{
	for (char *c = name; *c != '\0'; c++) {
		if (*c == ':' || *c == '#')
			*c = '.';
	}
	return name;
}

/* Returns the next address; after .254, the first of the next network. Anything but an IPv4 address is returned as it is. */
static const char *bundles_next_ip(const char *ip, struct arena *arena)
{
	struct in_addr binary;
	if (inet_pton(AF_INET, ip, &binary) != 1)
		return ip;
	uint32_t number = ntohl(binary.s_addr);
	number = (number & 0xFF) > 253 ? (number & ~UINT32_C(0xFF)) + 0x101 : number + 1;
	return arena_printf(arena, "%u.%u.%u.%u", number >> 24, number >> 16 & 0xFF,
			    number >> 8 & 0xFF, number & 0xFF);
}

static struct st_resource *bundles_make_primitive(struct st_cluster *cluster,
						  struct st_resource *bundle, const char *id,
						  const char *type)
{
	const struct element *xml =
		connections_make_primitive(id, "heartbeat", type, "60s", cluster->arena);
	struct st_resource *resource = cluster->read(cluster, xml, bundle);
	tree_add(bundle, resource, cluster->arena);
	return resource;
}

/* Makes the clone of the resource in the containers. NULL if Pacemaker would reject it. */
static struct st_resource *bundles_make_clone(struct st_cluster *cluster,
					      struct st_resource *bundle,
					      const struct element *primitive,
					      const struct plan *plan)
{
	struct arena *arena = cluster->arena;
	struct element *xml = element_add(NULL, SW_CLONE, arena);
	struct element *meta = element_add(xml, SW_META_ATTRIBUTES, arena);
	element_set(
		xml, SW_ID,
		arena_printf(arena, "%s-%s", bundle->id, plan->promoted > 0 ? "master" : "clone"),
		arena);
	element_add_pair(meta, "clone-max", arena_printf(arena, "%lld", (long long)plan->replicas),
			 arena);
	element_add_pair(meta, "globally-unique", plan->per_host > 1 ? "true" : "false", arena);
	if (plan->promoted > 0)
		element_add_pair(meta, "promotable", "true", arena);
	element_append(xml, element_copy(primitive, SW_PRIMITIVE, arena));
	return cluster->read(cluster, xml, bundle);
}

/* Adds the node that a container is, and the connection to it. */
static void bundles_make_node(struct st_cluster *cluster, struct st_resource *bundle,
			      struct st_replica *replica, size_t number)
{
	const char *id = arena_printf(cluster->arena, "%s-%zu", bundle->id, number);
	if (tree_find_known(cluster, id) != NULL)
		id = arena_printf(cluster->arena, "pcmk-internal-%s-remote-%zu", replica->child->id,
				  number);
	struct st_node *node = nodes_find(cluster, id);
	if (node == NULL)
		node = nodes_add(cluster, id, id, PCMK_NODE_REMOTE);
	const struct element *xml =
		connections_make(id, replica->container->id, NULL, cluster->arena);
	replica->connection = cluster->read(cluster, xml, bundle);
	replica->connection->container = replica->container;
	tree_add(bundle, replica->connection, cluster->arena);
	node->connection = replica->connection;
	node->bundled = replica->child;
	list_pairs_set(&node->attributes, "#kind", "container", cluster->arena);
}

bool bundles_read(struct st_cluster *cluster, struct st_resource *bundle)
{
	const struct element *container = cib_resolve_container(bundle->xml);
	const struct element *network = element_child(bundle->xml, SW_NETWORK);
	const struct element *primitive = element_child(bundle->xml, SW_PRIMITIVE);
	if (container == NULL)
		return false;
	struct plan plan = bundles_read_plan(container, network);
	const char *port = element_get(network, SW_CONTROL_PORT);
	if (primitive != NULL && plan.ip == NULL && text_is_empty(port))
		return false;
	bundle->is_unique = plan.per_host > 1;
	if (primitive != NULL && plan.ip == NULL)
		plan.per_host = 1;
	struct st_resource *clone =
		primitive == NULL ? NULL : bundles_make_clone(cluster, bundle, primitive, &plan);
	if (primitive != NULL && clone == NULL)
		return false;

	const char *type = element_word(container->word);
	size_t count = clone == NULL ? 0 : clone->children.count;
	while (clone == NULL && (int64_t)count < plan.replicas && tree_may_make(cluster))
		count++;
	bundle->bundle = arena_alloc(cluster->arena, sizeof(*bundle->bundle));
	*bundle->bundle = (struct st_bundle){
		.type = type,
		.image = element_get(container, SW_IMAGE),
		.replicas = arena_array(cluster->arena, count, sizeof(struct st_replica)),
		.count = count,
	};
	for (size_t i = 0; i < count; i++) {
		struct st_replica *replica = &bundle->bundle->replicas[i];
		char *id = arena_printf(cluster->arena, "%s-%s-%zu", bundle->id, type, i);
		replica->container =
			bundles_make_primitive(cluster, bundle, bundles_clean_name(id), type);
		if (plan.ip != NULL) {
			id = arena_printf(cluster->arena, "%s-ip-%s", bundle->id, plan.ip);
			replica->ip = bundles_make_primitive(cluster, bundle,
							     bundles_clean_name(id), "IPaddr2");
			plan.ip = bundles_next_ip(plan.ip, cluster->arena);
		}
		if (clone != NULL) {
			replica->child = clone->children.items[i];
			bundles_make_node(cluster, bundle, replica, i);
		}
	}
	if (clone != NULL)
		tree_add(bundle, clone, cluster->arena);
	return true;
}
