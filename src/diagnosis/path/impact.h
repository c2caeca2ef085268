/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What clients lose, according to a solved path. Lists are allocated in `arena`. */

#pragma once

#include "diagnosis/path/graph.h"
#include "model/cluster.h"
#include "model/problem.h"

/* Collects the names of an impact. Zero-initialize it. */
struct impact_list {
	const char **items;
	size_t count;
	size_t cap;
};

void path_impact_add_name(struct arena *arena, struct impact_list *list, const char *name);
struct names path_impact_names(const struct impact_list *list);

/* Pacemaker's VIPs that are down, without those that another partition or site may have. */
struct names path_impact_down_vips(const struct path *path, struct arena *arena);

/* Whether every resource that is not disabled is known to serve. */
bool path_impact_do_all_run(const struct path *path);

/* The VIPs in front of HAProxy that are down, keepalived's included. */
struct names path_impact_down_entries(const struct path *path, struct arena *arena);

/* Whether clients get as far as the backend of a service, which may be PATH_NONE. */
enum reach path_impact_reach(const struct path *path, uint32_t service,
			     const struct names *down_vips);

/* The services that clients cannot reach, or else those that they may not reach. Sets `broken` to the hop at which the path of the first
 * one is broken. The caller chooses the kind. */
struct impact path_impact_find_unreachable(const struct path *path, const struct names *down_vips,
					   struct arena *arena, uint32_t *broken);

/* What a partition without quorum knows, or IMPACT_UNKNOWN if there is none. */
struct impact path_impact_of_partition(const struct path *path);

/* The services that fail because one that they need is down, or IMPACT_UNKNOWN. */
struct impact path_impact_of_needs(const struct path *path, struct arena *arena);

/* Whether HAProxy sends clients to a server that it does not check, on a host that may be off. Pacemaker alone may have stopped
 * there, so corosync must have left too, and no checked server may be up. */
bool path_impact_is_unchecked_and_gone(const struct cluster *cluster,
				       const struct cluster_proxy *server);

/* The services that have such a server, or IMPACT_UNKNOWN. */
struct impact path_impact_of_unchecked(const struct path *path, struct arena *arena);

/* Whether a database is down that other services may need without holter knowing. */
bool path_impact_is_database_down(const struct path *path);

/* The VIP of a service if it has just one that is on a node, else PATH_NONE. `service` may be PATH_NONE. */
uint32_t path_impact_only_vip(const struct path *path, uint32_t service);

/* Whether a service is certainly down although clients are still sent to it. A VIP counts only if
 * no HAProxy has ever responded, so that its services are unknown. */
bool path_impact_is_outage(const struct path *path, uint32_t hop);

/* Whether a route to a service leads through the HAProxy of this name. */
bool path_impact_passes(const struct path *path, uint32_t service, const char *haproxy);

/* The one name for a service that its HAProxys name differently. Any other is returned as it is. */
const char *path_impact_shared_name(const struct path *path, const char *name);

/* Whether a service's hop repeats another one under such a name, so that an impact omits it. */
bool path_impact_is_duplicate(const struct path *path, uint32_t service);

/* Whether clients of a service are known to fail. */
static inline bool path_impact_is_hit(const struct hop *service)
{
	return service->state == HOP_DOWN || service->losing != SEVERITY_OK;
}

/* Whether HAProxy has counted failed requests of a service, so that at most their cause is inferred. */
static inline bool path_impact_is_counted(const struct hop *service)
{
	return service->fault == FAULT_ERRORS || service->fault == FAULT_SOME_ERRORS;
}

/* Whether HAProxy sends clients of a service to a server whose process is suspended. */
bool path_impact_uses_suspended(const struct path *path, uint32_t service);

/* Whether some requests may be failing, although no counter shows it yet: a server that gets
 * clients is an outlier, fails its checks, or is on a lost node; or their HAProxy is unreadable. */
bool path_impact_is_in_doubt(const struct path *path);
