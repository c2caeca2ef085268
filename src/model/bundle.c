/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Maps a bundle's container, guest node and inner resource to one replica with a readable label. */

#include "model/bundle.h"

#include <ctype.h>
#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/names.h"
#include "model/tri.h"

/* Pacemaker names the parts "web-ip-10.0.0.9", "web-podman-0" and "web-0". */
static void bundle_add_part(const struct pacemaker *pacemaker, size_t leaf, struct replica *replica)
{
	const struct pcmk_resource *r = &pacemaker->resources[leaf];
	const char *bundle = pacemaker->resources[replica->bundle].id;
	if (!name_is_of_bundle(r->id, strlen(r->id), bundle)) {
		replica->inner = leaf;
		replica->name = r->id;
		return;
	}
	const char *suffix = r->id + strlen(bundle) + 1;
	if (isdigit((unsigned char)suffix[0])) {
		replica->connection = leaf;
	} else if (!text_has_prefix(suffix, "ip-")) {
		replica->container = leaf;
		replica->host = pacemaker_first_node(r);
	}
}

bool bundle_replica(const struct pacemaker *pacemaker, size_t resource, struct replica *out)
{
	if (resource == CLUSTER_NONE)
		return false;
	const struct pcmk_resource *all = pacemaker->resources;
	if (pcmk_is_leaf(&all[resource]) && all[resource].parent >= 0)
		resource = (size_t)all[resource].parent;
	const int32_t bundle = all[resource].parent;
	if (all[resource].kind != PCMK_REPLICA || bundle < 0 || all[bundle].id == NULL)
		return false;

	*out = (struct replica){ .bundle = (size_t)bundle,
				 .container = CLUSTER_NONE,
				 .connection = CLUSTER_NONE,
				 .inner = CLUSTER_NONE,
				 .name = all[bundle].id,
				 .number = all[resource].instance };
	const size_t end = pcmk_subtree_end(pacemaker, resource);
	for (size_t i = resource + 1; i < end; i++) {
		if (pcmk_is_leaf(&all[i]) && all[i].id != NULL)
			bundle_add_part(pacemaker, i, out);
	}
	return true;
}

static size_t bundle_find_container(const struct cluster *cluster, const char *node)
{
	const struct pcmk_node *guest = cluster_pacemaker_node(cluster, node);
	if (guest == NULL || guest->type != PCMK_NODE_BUNDLE)
		return CLUSTER_NONE;
	return cluster_resource_first(cluster, guest->container);
}

bool bundle_replica_of_node(const struct cluster *cluster, const char *node, struct replica *out)
{
	return bundle_replica(cluster->pacemaker, bundle_find_container(cluster, node), out);
}

/* A status that is grouped by node has containers, but no replicas. */
const char *bundle_host(const struct cluster *cluster, const char *node)
{
	const size_t container = bundle_find_container(cluster, node);
	if (container == CLUSTER_NONE || cluster->resources[container].pcmk->node_count == 0)
		return node;
	return cluster->resources[container].pcmk->nodes[0];
}

const char *bundle_guest(const struct cluster *cluster, size_t bundle, const char *host)
{
	const struct pacemaker *pacemaker = cluster->pacemaker;
	const size_t end = pcmk_subtree_end(pacemaker, bundle);
	for (size_t i = bundle + 1; i < end; i = pcmk_subtree_end(pacemaker, i)) {
		struct replica replica;
		if (bundle_replica(pacemaker, i, &replica) && replica.connection != CLUSTER_NONE &&
		    same_text(replica.host, host))
			return pacemaker->resources[replica.connection].id;
	}
	return NULL;
}

bool bundle_is_on(const struct cluster *cluster, const struct pcmk_resource *leaf, const char *node)
{
	return pcmk_is_on(leaf, node) ||
	       (cluster->counts.support.nodes > 0 && leaf->node_count > 0 &&
		same_text(bundle_host(cluster, leaf->nodes[0]), node));
}

bool bundle_is_support(const struct pacemaker *pacemaker, size_t leaf)
{
	struct replica replica;
	if (!pcmk_is_leaf(&pacemaker->resources[leaf]) ||
	    !bundle_replica(pacemaker, leaf, &replica))
		return false;
	const size_t workload = bundle_workload(&replica);
	return workload != CLUSTER_NONE && leaf != workload;
}

const char *bundle_part_label(const char *name, enum replica_part part, struct arena *arena)
{
	if (part == PART_WORKLOAD)
		return name;
	return arena_printf(arena, "%s %s", name,
			    part == PART_CONTAINER ? "container" : "connection");
}

const char *bundle_label(const struct cluster *cluster, const char *id, struct arena *arena)
{
	const size_t leaf = cluster_resource_first(cluster, id);
	struct replica replica;
	if (!bundle_replica(cluster->pacemaker, leaf, &replica) || replica.inner == CLUSTER_NONE)
		return id;
	if (leaf == replica.container)
		return bundle_part_label(replica.name, PART_CONTAINER, arena);
	return leaf == replica.connection ? bundle_part_label(replica.name, PART_CONNECTION, arena)
					  : id;
}

bool bundle_is_haproxy_image(const char *image)
{
	if (image == NULL)
		return false;
	const char *name = text_or(strrchr(image, '/'), image);
	const char *word = strstr(name, "haproxy");
	return word != NULL && word < name + strcspn(name, ":@") &&
	       strstr(name, "exporter") == NULL;
}

size_t bundle_shown_leaf(const struct cluster *cluster, size_t leaf)
{
	const struct cluster_resource *r = &cluster->resources[leaf];
	struct replica replica;
	if (!r->is_support || r->pcmk->failed == TRI_TRUE ||
	    !bundle_replica(cluster->pacemaker, leaf, &replica))
		return leaf;
	if (leaf == replica.connection)
		return CLUSTER_NONE;
	const size_t workload = bundle_workload(&replica);
	return pcmk_is_running(cluster->resources[workload].pcmk) ? workload : leaf;
}
