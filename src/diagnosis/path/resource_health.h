/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Whether a resource or an application serves. The path takes the faults of its hops from here.
 * Since most resources have no hop, the rules, availability and jobs ask here, too. Pure. */

#pragma once

#include "diagnosis/path/graph.h"

struct application;

/* The instances of a resource, without the parts of a bundle that only carry them. The nodes are
 * hosts, or NULL. */
struct resource_health {
	size_t count;
	size_t running; /* without those that have failed, are lost, or are starting or stopping */
	size_t promoted;
	bool failed;
	bool serves; /* one is running, and promoted if the resource is promotable */
	enum hop_fault transition; /* FAULT_STARTING or FAULT_STOPPING if an instance is */
	const char *node; /* of the one that serves, or else of one that does not */
	const char *former_primary; /* of a promoted one that is lost or has failed */
	const char *lost_on;
	const char *failed_on; /* as in the failed action: in a bundle, its guest node */
};

/* Counts the leaves of a primitive, clone or bundle (index into cluster.resources). */
struct resource_health resource_health_of(const struct cluster *cluster, size_t resource);

/* Counts a leaf and its peers in its clone or bundle, but not the other members of a group. */
struct resource_health resource_health_of_peers(const struct cluster *cluster, size_t leaf);

/* The fault of the first instance of a resource that does not work, even if others serve. The parts
 * of a bundle count, too. */
enum hop_fault resource_health_find_fault(const struct cluster *cluster, size_t resource);

/* Whether any copy of an application serves. */
bool resource_health_is_serving(const struct application *application);
