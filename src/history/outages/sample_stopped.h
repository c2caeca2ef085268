/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The sample of a cluster whose Pacemaker has been stopped everywhere. It has no status, but the
 * last one and the hosts' own reports show what is down. Pure. */

#pragma once

#include "history/outages/sample.h"

struct cluster;

/* The hosts that report Pacemaker as not running, while none has a status. */
struct stopped_hosts {
	size_t count;
	bool may_be_more; /* the recording has only a part of their responses */
	bool at_once; /* they were responding when the status was lost, so they have not crashed */
	bool is_status_expired; /* the other nodes may have started since the last one */
};

enum cluster_stop sample_stopped_judge(const struct cluster *cluster, struct stopped_hosts hosts);

/* Takes down a resource that is stopping while the last nodes shut down: no later status will have
 * its operation. */
void sample_stopped_anticipate(const struct cluster *cluster, struct sample_entity *resource);

/* Turns the sample of a node, resource or application in the last status into that after the stop.
 * `resource`: its index in cluster.resources; CLUSTER_NONE for a node. */
void sample_stopped_apply(const struct cluster *cluster, enum cluster_stop stop, size_t resource,
			  struct sample_entity *entity);

/* Takes down the services that need Pacemaker, and adds those that only a status lists. */
void sample_stopped_add_services(const struct cluster *cluster, enum cluster_stop stop,
				 struct sample *sample);
