/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the Pacemaker resource that manages a unit or container, whatever the resource and the backend are called. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "model/basis.h"

struct cluster;
struct cluster_resource;
struct node_service;

/* How it is known that a primitive manages the service on this node. BASIS_UNKNOWN: it does not. */
enum basis managed_by(const struct cluster_resource *r, const struct node_service *service,
		      const char *node);

/* Returns the primitive that manages the service on this node, or would if Pacemaker placed it there; of a clone, the node's
 * instance if it has one. CLUSTER_NONE: there is none. */
size_t managed_find(const struct cluster *cluster, const struct node_service *service,
		    const char *node);

/* Returns a primitive on this node whose unit systemd would restart along with the service, or CLUSTER_NONE. */
size_t managed_find_dependent(const struct cluster *cluster, const struct node_service *service,
			      const char *node);

/* Whether managed_find() may have missed a resource because its parameters, which only the CIB has, are unknown. */
bool managed_needs_cib(const struct cluster *cluster, const struct node_service *service);
