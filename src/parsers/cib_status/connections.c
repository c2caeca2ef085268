/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Creates the remote and guest nodes, and their implicit connection resources. */

#include "parsers/cib_status/connections.h"

#include "base/text.h"
#include "model/pacemaker.h"
#include "parsers/cib_document/element.h"
#include "parsers/cib_status/meta.h"
#include "parsers/cib_status/nodes.h"

struct element *connections_make_primitive(const char *id, const char *provider, const char *type,
					   const char *interval, struct arena *arena)
{
	struct element *primitive = element_add(NULL, SW_PRIMITIVE, arena);
	element_set(primitive, SW_ID, id, arena);
	element_set(primitive, SW_CLASS, "ocf", arena);
	element_set(primitive, SW_PROVIDER, provider, arena);
	element_set(primitive, SW_TYPE, type, arena);
	struct element *operations = element_add(primitive, SW_OPERATIONS, arena);
	struct element *monitor = element_add(operations, SW_OP, arena);
	element_set(monitor, SW_NAME, "monitor", arena);
	element_set(monitor, SW_INTERVAL, interval, arena);
	return primitive;
}

struct element *connections_make(const char *name, const char *container, const char *managed,
				 struct arena *arena)
{
	struct element *connection =
		connections_make_primitive(name, "pacemaker", "remote", "30s", arena);
	struct element *meta = element_add(connection, SW_META_ATTRIBUTES, arena);
	element_add_pair(meta, "container", container, arena);
	if (managed != NULL)
		element_add_pair(meta, "is-managed", managed, arena);
	return connection;
}

/* The last value of a name in all sets, whatever their rules and scores. */
static const char *connections_last_value(const struct element *xml, const char *name)
{
	const char *value = NULL;
	for (const struct element *set = element_child(xml, SW_META_ATTRIBUTES); set != NULL;
	     set = element_next(set)) {
		for (const struct element *pair = set->child; pair != NULL; pair = pair->next) {
			if (value_same(element_get(pair, SW_NAME), name))
				value = element_get(pair, SW_VALUE);
		}
	}
	return value;
}

static void connections_add_node(struct st_cluster *cluster, const char *name)
{
	if (nodes_find(cluster, name) == NULL)
		nodes_add(cluster, name, name, PCMK_NODE_REMOTE);
}

/* A resource with `remote-node` is a machine that is a node itself. */
static void connections_read_guest(struct st_cluster *cluster, const struct element *xml,
				   struct element *resources)
{
	const char *name = connections_last_value(xml, "remote-node");
	const char *id = element_get(xml, SW_ID);
	if (text_is_empty(name) || id == NULL)
		return;
	element_append(resources,
		       connections_make(name, id, connections_last_value(xml, "is-managed"),
					cluster->arena));
	connections_add_node(cluster, name);
}

void connections_read(struct st_cluster *cluster, struct element *resources)
{
	/* The loop also visits the connections that it adds. */
	for (const struct element *e = resources->child; e != NULL; e = e->next) {
		const char *id = element_get(e, SW_ID);
		if (meta_is_connection(e)) {
			if (id != NULL)
				connections_add_node(cluster, id);
		} else if (e->word == SW_PRIMITIVE) {
			connections_read_guest(cluster, e, resources);
		} else if (e->word == SW_GROUP) {
			for (const struct element *m = e->child; m != NULL; m = m->next)
				connections_read_guest(cluster, m, resources);
		}
	}
}

void connections_link(struct st_cluster *cluster, struct st_resource *resource)
{
	struct st_node *node = resource->is_connection ? nodes_find(cluster, resource->id) : NULL;
	if (node == NULL)
		return;
	node->connection = resource;
	if (resource->container == NULL)
		node->unclean = cluster->options.startup_fencing;
	else
		list_pairs_set(&node->attributes, "#kind", "container", cluster->arena);
}
