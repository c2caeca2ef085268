/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the site needs a daemon for. The same condition is an outage on a server that gets writes, a
 * risk on its backup, and ordinary on a replica. Pure. */

#pragma once

#include "diagnosis/path/graph.h"
#include "model/inventory/reports.h"

struct path_builder;

enum serving_role_level {
	SERVING_ROLE_NONE = 0, /* it is not on the path */
	SERVING_ROLE_READER,
	SERVING_ROLE_STANDBY,
	SERVING_ROLE_WRITER,
};

struct serving_role {
	struct hosted_datastore datastore; /* its report is NULL for other daemons */
	const struct link_owner *owner; /* or NULL */
	size_t leaf; /* its resource: index into cluster.resources, or CLUSTER_NONE */
	size_t server; /* the one with its highest serving role: index into cluster.proxies, or CLUSTER_NONE */
	struct vec servers; /* size_t: all of them that are on a route */
	struct vec callers; /* uint32_t: the hops of the services that reach it without HAProxy */
	enum serving_role_level level;
	bool has_clients;
	bool is_inferred; /* only a VIP on its host suggests that it has any */
	bool is_unpromoted;
	bool is_changing; /* Pacemaker is working on its resource */
	bool may_be_demoted; /* it is promoted, and Pacemaker has a reason to end that */
	bool has_unseen_peer; /* an instance of its resource runs without a report */
};

/* A struct serving_role for each database and broker, and for each daemon that cannot write its
 * files. */
struct vec serving_roles_find(const struct path_builder *b);
void serving_roles_done(struct vec *roles);

/* Whether both belong to one database. A daemon is its own peer. */
bool serving_roles_are_peers(const struct cluster *cluster, const struct serving_role *a,
			     const struct serving_role *b);

/* Whether HAProxy sends new clients to a server. */
bool serving_roles_is_active(const struct cluster_proxy *server);

/* Whether a server is DOWN although it accepts the connections of its health check. */
bool serving_roles_is_declining(const struct cluster_proxy *server);

/* Whether its role and its settings let a database accept writes. */
bool serving_roles_is_writable(const struct datastore_report *report);
