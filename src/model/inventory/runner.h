/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What runs a host's HAProxy or keepalived. Actions and steps take their target from here, so that
 * none reaches another daemon of the same name. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct arena;
struct cluster;
struct cluster_proxy;
struct error;
struct network_host;

/* Each member can be NULL. */
struct runner {
	const char *unit; /* without ".service" */
	const char *container;
	const char *engine;
};

static inline bool runner_is_known(struct runner runner)
{
	return runner.unit != NULL || runner.container != NULL;
}

/* Whether a socket leads elsewhere than to the HAProxy that its host runs, or may. The usual unit,
 * log and file there are then another's. */
bool runner_is_unmatched(const struct network_host *host);

/* Whether a server is on its HAProxy's host, which a forwarded socket hides. */
bool runner_is_out_of_sight(const struct cluster *cluster, const struct cluster_proxy *server);

/* For the HAProxy that has the socket which holter reads. If it is unknown, `err` (or NULL) says why. */
struct runner runner_of_haproxy(const struct cluster *cluster, const struct network_host *host,
				struct arena *arena, struct error *err);

/* The instance of Pacemaker's resource for that HAProxy, as an index into cluster.resources; or
 * CLUSTER_NONE with `err`. The node need not have reported. */
size_t runner_find_resource(const struct cluster *cluster, const char *node, struct error *err);

/* The bundle whose container is such an instance, or NULL. */
const struct cluster_resource *runner_find_bundle(const struct cluster *cluster, size_t resource);

struct runner runner_of_keepalived(const struct network_host *host, struct arena *arena);
