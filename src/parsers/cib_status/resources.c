/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the configured resources, and adds those that Pacemaker makes of them. */

#include "parsers/cib_status/steps.h"

#include "base/arena.h"
#include "model/pacemaker.h"
#include "parsers/cib_document/cib_resolve.h"
#include "parsers/cib_document/document.h"
#include "parsers/cib_document/element.h"
#include "parsers/cib_status/clones.h"
#include "parsers/cib_status/connections.h"
#include "parsers/cib_status/meta.h"
#include "parsers/cib_status/nodes.h"
#include "parsers/cib_status/tree.h"

/* Only OCF and fencing agents get the number of their instance, and only OCF agents can be promoted. */
static bool resources_read_primitive(struct st_cluster *cluster, struct st_resource *resource)
{
	const char *class = element_get(resource->xml, SW_CLASS);
	struct st_resource *top = tree_top(resource);
	bool is_ocf = value_same(class, "ocf");
	if (resource->is_unique && top->kind == PCMK_CLONE && !is_ocf &&
	    !value_same(class, "stonith")) {
		clones_set_anonymous(cluster, top);
		resource->is_unique = false;
	}
	return is_ocf || !top->is_promotable;
}

static bool resources_read_kind(struct st_cluster *cluster, struct st_resource *resource)
{
	switch (resource->kind) {
	case PCMK_PRIMITIVE: return resources_read_primitive(cluster, resource);
	case PCMK_GROUP:
		for (const struct element *e = element_child(resource->xml, SW_PRIMITIVE);
		     e != NULL; e = element_next(e)) {
			struct st_resource *member = cluster->read(cluster, e, resource);
			if (member != NULL)
				tree_add(resource, member, cluster->arena);
		}
		/* Before Pacemaker 3.0, a group without members existed, but was not listed. */
		return resource->children.count > 0 || cluster->features < CIB_FEATURES(3, 20, 0);
	case PCMK_CLONE: return clones_read(cluster, resource);
	case PCMK_BUNDLE: return bundles_read(cluster, resource);
	default: return false;
	}
}

/* Reads a resource with its children; `parent` may be NULL. NULL if Pacemaker would reject it. */
static struct st_resource *resources_read_one(struct st_cluster *cluster, const struct element *xml,
					      struct st_resource *parent)
{
	enum pcmk_kind kind;
	switch (xml->word) {
	case SW_PRIMITIVE: kind = PCMK_PRIMITIVE; break;
	case SW_GROUP: kind = PCMK_GROUP; break;
	case SW_CLONE:
	case SW_MASTER: kind = PCMK_CLONE; break;
	case SW_BUNDLE: kind = PCMK_BUNDLE; break;
	default: return NULL;
	}
	if (element_get(xml, SW_ID) == NULL)
		return NULL;
	xml = cib_resolve_template(xml, cluster->arena);
	if (xml == NULL)
		return NULL;
	struct st_resource *resource = arena_alloc(cluster->arena, sizeof(*resource));
	resource->id = element_get(xml, SW_ID);
	resource->plain_id = resource->id;
	resource->xml = xml;
	resource->parent = parent;
	resource->kind = kind;
	resource->role = PCMK_ROLE_STOPPED;
	meta_read(cluster, resource);
	resource->next_role = meta_target(resource);
	return resources_read_kind(cluster, resource) ? resource : NULL;
}

static void resources_link_containers(struct st_cluster *cluster, struct st_resource *resource)
{
	for (size_t i = 0; i < resource->children.count; i++)
		resources_link_containers(cluster, resource->children.items[i]);
	if (resource->kind != PCMK_PRIMITIVE)
		return;
	const char *container = meta_get(cluster, resource, "container");
	struct st_resource *found = container == NULL ? NULL : tree_find_known(cluster, container);
	if (found != NULL && found != resource)
		resource->container = found;
}

static int resources_by_priority(const void *a, const void *b)
{
	const struct st_resource *x = a;
	const struct st_resource *y = b;
	return (x->priority < y->priority) - (x->priority > y->priority);
}

void resources_read(struct st_cluster *cluster)
{
	cluster->read = resources_read_one;
	struct element *resources =
		element_mutable_child(cluster->document->configuration, SW_RESOURCES);
	if (resources == NULL)
		return;
	meta_read_defaults(cluster);
	connections_read(cluster, resources);
	for (const struct element *e = resources->child; e != NULL; e = e->next) {
		struct st_resource *resource = resources_read_one(cluster, e, NULL);
		if (resource == NULL)
			continue;
		cib_document_list_add(&cluster->resources, resource, cluster->arena);
		tree_register(cluster, resource);
	}
	for (size_t i = 0; i < cluster->resources.count; i++) {
		resources_link_containers(cluster, cluster->resources.items[i]);
		connections_link(cluster, cluster->resources.items[i]);
	}
	list_sort(&cluster->resources, resources_by_priority, cluster->arena);
}

struct st_resource *resources_add_orphan(struct st_cluster *cluster,
					 const struct status_entry *entry)
{
	struct element *xml = element_add(NULL, SW_PRIMITIVE, cluster->arena);
	element_set(xml, SW_ID, entry->id, cluster->arena);
	element_set(xml, SW_CLASS, entry->class, cluster->arena);
	element_set(xml, SW_PROVIDER, entry->provider, cluster->arena);
	element_set(xml, SW_TYPE, entry->type, cluster->arena);
	element_set(xml, SW_CONTAINER, entry->container, cluster->arena);
	struct st_resource *orphan = resources_read_one(cluster, xml, NULL);
	if (orphan == NULL)
		return NULL;
	/* The node was removed together with its connection. */
	if (orphan->is_connection) {
		struct st_node *node = nodes_find(cluster, entry->id);
		if (node == NULL)
			node = nodes_add(cluster, entry->id, entry->id, PCMK_NODE_REMOTE);
		connections_link(cluster, orphan);
		node->shutdown = true;
	}
	orphan->is_filler = entry->container != NULL;
	orphan->is_orphan = true;
	if (!cluster->options.stop_orphans)
		orphan->is_managed = false;
	cib_document_list_add(&cluster->resources, orphan, cluster->arena);
	tree_register(cluster, orphan);
	return orphan;
}
