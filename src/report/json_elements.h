/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The parts of a cluster in the JSON snapshot; each writes its elements into the container that is
 * open. */

#pragma once

#include "model/cluster.h"
#include "model/fencing.h"
#include "report/json.h"

/* The keys of each element of "nodes" and "resources". */
void emit_node(struct emitter *e, const struct fencing *fencing, const struct cluster_node *node);
void emit_resource(struct emitter *e, const struct cluster *cluster,
		   const struct cluster_resource *resource);

/* The keys "failures", "fencing", "bans" and "tickets"; `p` may be NULL. */
void json_pacemaker_emit_lists(struct emitter *e, const struct pacemaker *p);

/* The key "corosync" of a node; `node` may be NULL. */
void emit_member(struct emitter *e, const struct cluster *cluster, const struct coro_node *node);

/* The key "quorum". */
void emit_quorum(struct emitter *e, const struct cluster *cluster);

/* The keys of each element of "proxies" and "services". */
void emit_proxy(struct emitter *e, const struct cluster *cluster,
		const struct cluster_proxy *proxy);
void emit_service(struct emitter *e, const struct cluster *cluster,
		  const struct cluster_service *service);

/* All of a problem but how grave it is, which a check may see otherwise. */
struct rated_problem;
struct world_cluster;
void emit_problem(struct emitter *e, const struct rated_problem *rated);

/* The key "applications". */
void json_applications_emit(struct emitter *e, const struct world_cluster *wc);
void json_datastores_emit(struct emitter *e, const struct cluster *cluster);

/* The key "path"; `path` may be NULL. */
struct path;
void json_path_emit(struct emitter *e, const struct path *path);

/* The key "configuration". */
void emit_configuration(struct emitter *e, const struct snapshot *snapshot);

/* The keys "vips", "instances" and "unjoined". */
void emit_joined(struct emitter *e, const struct cluster *cluster);

/* The keys "haproxy_processes" and "malformed_rows". */
void emit_processes(struct emitter *e, const struct snapshot *snapshot);
void emit_malformed(struct emitter *e, const struct snapshot *snapshot);

/* Writes "inventory", if any host reports or is remembered. */
void json_inventory_emit(struct emitter *e, const struct cluster *cluster);
