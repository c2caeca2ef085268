/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the services that people use, and the resources that each needs together on one node: the running members of a group, an
 * address with the HAProxy that it must be with, the leader of a database. One instance of a clone is enough. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/map.h"
#include "base/vec.h"

struct arena;
struct cluster;

struct used_service {
	const char *name;
	bool leader; /* only its leader counts; other instances may serve readers */
	uint32_t parts;
	/* From the HAProxy in front of it: the number of checks that must fail before a server is down, and succeed
	 * before it is up again; 0: there is no HAProxy, or it does not check. */
	int64_t fall;
	int64_t rise;
};

/* A resource as a part of a service. */
struct service_use {
	const char *resource; /* a leaf, without instance number */
	uint32_t service;
	uint32_t part; /* several resources may be the same part */
	bool own; /* false: the service only needs it on the same node */
	bool promoted; /* only if promoted */
	bool address; /* it answers until its stop has ended */
	size_t next; /* index of the next use of the same resource, or MAP_NONE */
};

struct used_services {
	struct arena *arena;
	struct vec services; /* of struct used_service, in the cluster's order */
	struct vec uses; /* of struct service_use */
	struct map uses_of; /* ids of leaves to the index of their last use */
	struct map units; /* ids of top-level resources to the index of their service */
	struct map addresses; /* ids of VIP resources to their index in cluster.vips */
};

/* All strings are copied into `arena`. */
void service_find_used(struct used_services *out, const struct cluster *cluster,
		       struct arena *arena);
void service_free_used(struct used_services *services);

/* Whether an agent serves the cluster, not clients. */
bool service_is_for_cluster(const char *agent);
