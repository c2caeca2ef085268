/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The units that fail a backend's primary over, such as redis-sentinel.service. Pure. */

#pragma once

#include "model/cluster.h"

struct network_host;
struct network_listener;

/* The unit of roles_manager() on a host, or NULL. */
const struct network_listener *managers_find_unit(const struct cluster_service *s,
						  const struct network_host *host);

/* The same, but NULL if there are several with different ports. */
const struct network_listener *managers_find_only_unit(const struct cluster_service *s,
						       const struct network_host *host);

struct managers {
	size_t known; /* hosts with such a unit */
	size_t down;
};

struct managers managers_count(const struct cluster *cluster, const struct cluster_service *s);

/* Whether too few of them are running to elect a primary. */
static inline bool managers_lack_majority(struct managers managers)
{
	return managers.known > 1 && 2 * managers.down >= managers.known;
}
