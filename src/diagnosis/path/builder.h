/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the files that build the path share. Each function returns the hop of an entity, and adds it first if it is new.
 *
 * They read where resources run from Pacemaker's status, and not from what the join derived from it: a scan of a recording
 * updates the status in place. */

#pragma once

#include "diagnosis/path/graph.h"
#include "model/cluster.h"
#include "model/snapshot.h"
#include "model/visibility.h"

struct network_proxy;

/* What a node has of HAProxy. */
struct path_balancer {
	size_t source; /* index into snapshot.sources, or CLUSTER_NONE */
	size_t instance; /* index into cluster.instances, or CLUSTER_NONE */
	size_t leaf; /* the resource that runs it here, or CLUSTER_NONE */
};

/* A backend in one HAProxy. */
struct path_copy {
	size_t instance; /* index into cluster.instances */
	size_t frontend; /* the row of the frontend that leads to it, or CLUSTER_NONE */
	size_t next; /* the same backend in the next HAProxy: index into cluster.services, or CLUSTER_NONE */
	size_t first; /* of that chain */
	bool follows; /* an earlier one has its name */
	bool is_bound; /* its frontend reports addresses, and none is a wildcard */
};

struct path_builder {
	struct path *path;
	const struct cluster *cluster;
	struct arena *scratch;
	const struct pacemaker *pacemaker; /* NULL unless its status is current */

	/* Hops that exist already, plus 1. */
	uint32_t *node_hops;
	uint32_t *resource_hops;
	uint32_t *vip_hops;
	uint32_t *holder_hops; /* per node: its HAProxy, as the holder of a VIP */
	uint32_t *instance_hops;

	struct map entry_keys; /* to an index into path.entries, by address_key() */
	/* Per entry: the shared names of the backends that sockets show behind it; or NULL. */
	struct map *carried;
	struct map replicated; /* the master_ip of an application to its index */
	struct vec watched; /* uint32_t: resources from path_build_watch() */
	bool *is_entry; /* per cluster.vips */
	struct path_copy *copies; /* per cluster.services */
	bool *lacks_backend; /* per node: a route has found one missing in its HAProxy */
	struct path_balancer *balancers; /* per node */
	size_t *instance_sources; /* per instance: index into snapshot.sources */
	struct vec
		unexplained; /* uint32_t: resources that are down, whose constraints are not followed yet */
};

static inline void path_add_entry(struct path_builder *b, uint32_t vip, bool inferred)
{
	VEC_ADD(&b->path->entries, struct path_entry, vip, PATH_NONE, inferred);
}

/* network.c */

/* Adds keepalived's VIPs to the entries, and corrects Pacemaker's by what the kernels report. */
void path_add_network_entries(struct path_builder *b);

/* The section of haproxy.cfg for a frontend's row, if it binds only specific addresses; else NULL. */
const struct network_proxy *path_find_binds(const struct cluster *c, size_t frontend);

/* Whether a host reports that its HAProxy does not serve; if so, sets the fault of its hop. */
bool path_judge_process(const struct path_builder *b, struct hop *hop);

/* Adds each HAProxy that its host reports as down, whether or not a route leads there. */
void path_add_down_processes(struct path_builder *b);

/* Links the services to what they need, and to their probes. */
void path_link_network(struct path_builder *b);

/* listeners.c. Call it when the services have all their other links. */
void path_link_listeners(struct path_builder *b);

/* daemon_fault_hops.c. Likewise. */
void path_link_daemon_faults(struct path_builder *b);

/* misplaced.c. Call it when the VIPs have their services. */
void path_find_misplaced(struct path_builder *b);

/* resources.c */
uint32_t path_add_node(struct path_builder *b, size_t node);
uint32_t path_add_resource(struct path_builder *b, size_t resource);
uint32_t path_add_vip(struct path_builder *b, size_t vip);

/* A VIP that is only known as a resource. */
uint32_t path_add_vip_resource(struct path_builder *b, size_t resource);

/* Adds the service behind a VIP that does not lead to HAProxy. */
void path_add_direct_service(struct path_builder *b, size_t vip);

/* Makes such a service need each known server, such as Apache, that must run with its VIP. */
void path_link_followers(struct path_builder *b);

/* Sets the faults of resources that Pacemaker reports as running, while their nodes know better. Call it when all have their hops. */
void path_correct_resources(struct path_builder *b);

/* Adds the applications that are in a takeover, or could not survive one. */
void path_add_applications(struct path_builder *b);

/* Links resources that are down to those that they cannot run without. */
void path_follow_constraints(struct path_builder *b);

/* Adds the watched resources that are down. Call it last: their constraints matter to no service. */
void path_add_watched(struct path_builder *b);

/* haproxy.c. Call the first one before the others. */
void path_find_balancers(struct path_builder *b);

/* The HAProxy that gets the clients of a VIP on this node, whether it is monitored or not. */
uint32_t path_add_holder(struct path_builder *b, size_t node);

/* A monitored HAProxy that clients reach in a way that is not known. */
uint32_t path_add_instance(struct path_builder *b, size_t instance);

/* Whether a HAProxy responds, so that its rows are current. */
static inline bool path_is_readable(const struct path_builder *b, size_t instance)
{
	const struct snapshot *snapshot = b->cluster->snapshot;
	const struct snapshot_source *source = &snapshot->sources[b->instance_sources[instance]];
	return !visibility_is_lost(source);
}

/* Whether an unreadable HAProxy may still be running, with a configuration as new as that of the
 * `holder`. Both are indexes into cluster.instances. */
bool path_may_have_reloaded(const struct path_builder *b, size_t instance, size_t holder);

/* `row`: index into cluster.proxies. */
uint32_t path_add_frontend(struct path_builder *b, size_t row, size_t node);
uint32_t path_add_backend(struct path_builder *b, size_t service, size_t node);

/* Adds the backends and sorry servers that are on no route, unless they are healthy. */
void path_add_idle(struct path_builder *b);
