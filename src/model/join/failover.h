/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A holter on one node cannot see the ports and further addresses of the others, so it cannot prove
 * that a backend follows a resource from node to node. This infers it. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct cluster_join;
struct cluster_service;
struct pacemaker;

/* If so, a node without the resource is not idle by design. */
bool failover_has_stopped_instance(const struct pacemaker *pacemaker, size_t resource);

/* Whether a backend's DOWN servers are probably nodes that wait for a failover. False if all of the
 * servers' hosts have reported, or none has. */
bool failover_is_likely(const struct cluster_join *join, const struct cluster_service *s);
