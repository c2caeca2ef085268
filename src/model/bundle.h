/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A bundle's replica as one object. Pacemaker lists up to four resources and a guest node for it,
 * but an operator knows it as "galera on controller-1". Its image, volumes and log are those of
 * the bundle's cib_resource. */

#pragma once

#include "model/cluster.h"

struct arena;

enum replica_part { PART_WORKLOAD = 0, PART_CONTAINER, PART_CONNECTION };

struct replica {
	/* Indices of resources; CLUSTER_NONE for a part that it lacks. */
	size_t bundle;
	size_t container;
	size_t connection;
	size_t inner;

	const char *host; /* the node of its container; NULL: it is stopped */
	const char *name; /* the inner resource, or else the bundle */
	int32_t number; /* as in the names of its parts */
};

/* The leaf that does a replica's work; CLUSTER_NONE if the status omits it. */
static inline size_t bundle_workload(const struct replica *replica)
{
	return replica->inner != CLUSTER_NONE ? replica->inner : replica->container;
}

/* Finds the replica that a resource is, or is a part of. False if there is none, also for
 * CLUSTER_NONE. */
bool bundle_replica(const struct pacemaker *pacemaker, size_t resource, struct replica *out);

/* Whether a node is the guest node of a replica. */
static inline bool bundle_is_guest(const struct cluster_node *node)
{
	return node->pcmk != NULL && node->pcmk->type == PCMK_NODE_BUNDLE;
}

/* As bundle_replica(), for such a node. */
bool bundle_replica_of_node(const struct cluster *cluster, const char *node, struct replica *out);

/* The host of a replica's guest node. Any other name is returned as it is, and so is the guest of
 * a stopped replica. */
const char *bundle_host(const struct cluster *cluster, const char *node);

/* The guest node of a bundle's replica on a host; NULL if it has none there, or is no bundle. */
const char *bundle_guest(const struct cluster *cluster, size_t bundle, const char *host);

/* Whether a leaf is on this node, or in a replica that the node hosts. */
bool bundle_is_on(const struct cluster *cluster, const struct pcmk_resource *leaf,
		  const char *node);

/* Whether a leaf only supports its replica's workload, which is the inner resource, or else the
 * container. */
bool bundle_is_support(const struct pacemaker *pacemaker, size_t leaf);

/* What stands for a leaf in a list of what runs on its node: a container's inner resource, and
 * CLUSTER_NONE for a connection. Any other leaf, and a failed one, stands for itself. */
size_t bundle_shown_leaf(const struct cluster *cluster, size_t leaf);

/* "galera", "galera container" or "galera connection". */
const char *bundle_part_label(const char *name, enum replica_part part, struct arena *arena);

/* What a text calls a resource: the label of a container or connection around an inner resource,
 * else its ID, which may be NULL. */
const char *bundle_label(const struct cluster *cluster, const char *id, struct arena *arena);

/* Whether an image, which may be NULL, is HAProxy's: "registry:8787/openstack-haproxy:latest". */
bool bundle_is_haproxy_image(const char *image);
