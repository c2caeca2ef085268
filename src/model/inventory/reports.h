/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds what the databases and brokers of a cluster say about themselves. A silent or lost host has
 * no report. Pure. */

#pragma once

#include "model/cluster.h"
#include "model/datastores/datastore.h"
#include "model/network/network.h"
#include "model/profile.h"

struct link_owner;

/* A report and its host. Both are NULL if there is none. */
struct hosted_datastore {
	const struct network_host *host;
	const struct datastore_report *report;
};

/* Advances to the next report, or from { 0 } to the first. False after the last. Skips a server
 * on the loopback interface that no backend, resource or other daemon uses. */
bool reports_next(const struct cluster *cluster, struct hosted_datastore *datastore);

#define REPORTS_FOREACH(datastore, cluster) \
	for (struct hosted_datastore datastore = { 0 }; reports_next(cluster, &datastore);)

struct hosted_datastore reports_of_server(const struct cluster *cluster,
					  const struct cluster_proxy *server);

/* `resource` is an index into cluster.resources: a primitive, or its clone or bundle. `node` may be
 * a bundle's guest node. */
struct hosted_datastore reports_of_resource(const struct cluster *cluster, size_t resource,
					    const char *node);
struct hosted_datastore reports_of_application(const struct cluster *cluster,
					       const struct application *application,
					       const char *node);

/* Its daemon, with the unit, container and resource; or NULL. */
const struct link_owner *reports_owner(const struct cluster *cluster,
				       struct hosted_datastore datastore);

/* The greater of a replica's own lag and what its primary sees. */
struct datastore_lag reports_lag(const struct cluster *cluster, struct hosted_datastore replica);

/* Whether a lag is more than a burst of writes causes. */
bool reports_is_behind(struct datastore_lag lag);

/* NULL if it does not have this condition. `report` may be NULL. */
const struct datastore_condition *reports_condition(const struct datastore_report *report,
						    enum datastore_condition_kind kind);

/* Whether its profile has a flag. `report` may be NULL. */
bool reports_has(const struct datastore_report *report, enum profile_flag flag);

/* "Galera" for a member of one, else the name of its profile. */
const char *reports_label(const struct datastore_report *report);
