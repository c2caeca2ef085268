/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Asks hosts what they have (discovery_report.h). For a cluster with `host` this is what `auto` means: it finds every HAProxy, now and when
 * one is started or changed later (rediscovery.h), and notices that no host has Pacemaker or corosync. For commands it finds the dialect of the nodes.
 *
 * Each query passes the cluster's gate, and so does every request to a HAProxy that it finds: a host of another cluster contributes
 * nothing. */

#pragma once

#include "config/cluster.h"
#include "config/dialect.h"
#include "engine/discover.h"
#include "engine/follow_up.h"

extern const struct follow_up_kind host_discovery_follow_up;
struct cluster;
struct host_discovery;

struct host_discovery_options {
	const struct cluster_settings *cluster;
	bool finds_dialect;
	/* A HAProxy, or why a host has none. It replaces the source of the same name and host. Its
	 * strings live as long as the discovery. */
	void (*found)(void *user, const struct discovered *item);
	/* No reachable host has Pacemaker, or corosync. */
	void (*absent)(void *user, enum section_kind section, const char *reason);
	/* A host that was unreachable at that time has it after all. */
	void (*present)(void *user, enum section_kind section);
	void *user;
};

/* Asks nothing yet. */
struct host_discovery *host_discovery_new(const struct host_discovery_options *options,
					  struct query_scheduler *scheduler);

/* Not part of the follow-up: pollers borrow its strings, so it has to outlive them. NULL is fine. */
void host_discovery_free(struct host_discovery *discovery);

/* Searches at once where Pacemaker runs an HAProxy that has not been found yet. */
void host_discovery_find_started(struct host_discovery *discovery, const struct cluster *cluster);

/* A pending source for each host whose HAProxy is looked for. */
const struct discovered *host_discovery_placeholders(const struct host_discovery *discovery,
						     size_t *count);

/* Resolves DIALECT_AUTO and the version of pcs by the host that Pacemaker is read from. Until that
 * has reported, or if `discovery` is NULL, DIALECT_AUTO means Pacemaker's own. */
enum dialect host_discovery_dialect(const struct host_discovery *discovery, enum dialect chosen);
