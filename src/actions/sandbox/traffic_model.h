/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Ties servers, HAProxys and VIPs to a schedule by their links, and so answers whether each works
 * at a tick. Pure. */

#pragma once

#include "actions/interruption/schedule.h"
#include "actions/sandbox/renewal.h"
#include "model/inventory/links.h"

struct path;
struct plan;

/* How a plan takes a server out of rotation. */
enum taken {
	TAKEN_NOT = 0,
	TAKEN_ALONE, /* by its weight */
	TAKEN_WITH_OTHERS, /* also the servers that track it */
};

/* Leaves are indices into cluster.resources, or CLUSTER_NONE. */
struct modeled_server {
	const struct cluster_proxy *proxy;
	struct server_link link;
	const char *host; /* NULL: unknown */
	const struct cluster_vip *vip; /* its address, or NULL */
	size_t leaf; /* that runs it */
	size_t check_leaf; /* that responds to its health check */
	enum run_state needs; /* of `leaf` */
	const struct modeled_server *tracked; /* or NULL */
	enum taken taken;
	bool needs_replica; /* it fails its check once it is promoted */
	bool serves; /* before the action */
	bool is_restarted; /* by the plan itself */
	int8_t is_kept; /* it still works in a new HAProxy process: TRI_* */
};

struct modeled_haproxy {
	const char *name;
	const char *host; /* NULL: unknown */
	size_t leaf;
	bool is_readable;
	struct server_link link;
	const struct network_proxy *confs; /* the sections of its haproxy.cfg */
	struct map conf_names; /* to their indices */
};

struct traffic_model {
	const struct cluster *cluster;
	const struct path *path;
	const struct plan *plan;
	const struct renewed_row *renewed; /* per cluster.proxies, or NULL */
	struct arena *arena;
	struct schedule schedule;
	struct modeled_server *servers; /* per cluster.proxies */
	struct modeled_haproxy *haproxys; /* per cluster.instances */
	bool *runs_haproxy; /* per links.hosts, before the action */
	struct map ports; /* backends, to the first port that leads to them */
	struct map closed; /* "INSTANCE FRONTEND" of each that the plan disables */
};

#define TRAFFIC_MODEL_FOREACH_SERVER(server, w, s) \
	for (struct modeled_server *server = &(w)->servers[(s)->first_server]; \
	     server < &(w)->servers[(s)->first_server + (s)->servers_total]; server++)

/* Sets the members after `schedule` from the others. */
void traffic_model_connect(struct traffic_model *w);

/* Whether the daemon behind a server accepts requests. */
bool traffic_model_is_alive(const struct traffic_model *w, const struct modeled_server *server,
			    size_t tick);

/* Whether a server that was in rotation has left it, or will once its health check notices. */
bool traffic_model_is_lost(const struct traffic_model *w, const struct modeled_server *server,
			   size_t tick);

/* Whether a server gets clients and serves them. */
bool traffic_model_serves(const struct traffic_model *w, const struct modeled_server *server,
			  size_t tick);

/* How many servers a new HAProxy process has added to a backend. */
size_t traffic_model_count_new(const struct traffic_model *w, const struct cluster_service *backend,
			       size_t tick);

const struct modeled_haproxy *traffic_model_haproxy_of(const struct traffic_model *w,
						       const struct cluster_service *backend);
bool traffic_model_is_running(const struct traffic_model *w, const struct modeled_haproxy *haproxy,
			      size_t tick);

/* A section of its haproxy.cfg, or NULL. */
const struct network_proxy *traffic_model_find_conf(const struct modeled_haproxy *haproxy,
						    const char *name);

/* Whether the plan disables a frontend. */
bool traffic_model_closes(const struct traffic_model *w, const struct cluster_proxy *frontend);

/* Whether a host on which holter reads no HAProxy runs one: TRI_*. */
int8_t traffic_model_has_haproxy(const struct traffic_model *w, const char *host, size_t tick);

/* Whether a host is known to have no listener for an address and port. */
bool traffic_model_refuses(const struct traffic_model *w, const char *host, const char *address,
			   int64_t port);

/* The resource of a VIP's hop, or CLUSTER_NONE. */
size_t traffic_model_vip_leaf(const struct traffic_model *w, uint32_t vip);

/* The host that holds a VIP's hop. NULL: none; "": it is unknown. */
const char *traffic_model_holder(const struct traffic_model *w, uint32_t vip, size_t tick);
