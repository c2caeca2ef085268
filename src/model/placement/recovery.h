/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the guided recoveries that a cluster needs: for problems that no agent and no scheduler can solve. The steps of each are a job
 * (src/actions/jobs/recover_*.c). Pure. */

#pragma once

#include <stddef.h>

#include "model/cluster.h"

struct arena;

/* In the order in which to begin them: others can depend on the first ones. */
enum recovery_kind {
	RECOVERY_QUORUM, /* the cluster waits for nodes */
	RECOVERY_FENCING, /* a node is unclean, and could not be fenced */
	RECOVERY_NODE, /* a node was fenced, and stays away */
	RECOVERY_STOP, /* a stop failed, and it is unknown whether the resource still runs */
	RECOVERY_GALERA, /* no node serves, and a member has not reported its last commit */
	RECOVERY_DRBD, /* two nodes have written alone */
	RECOVERY_HANA, /* an old primary waits to be registered */
	RECOVERY_PGSQL, /* the lock of an old primary prevents its start */
	RECOVERY_PAF, /* an old primary cannot follow */
	RECOVERY_PAF_CRASHED, /* a fenced primary must be rebuilt before its node rejoins */
	RECOVERY_MYSQL, /* a replica is broken */
	RECOVERY_KIND_COUNT
};

/* Strings live as long as the cluster, or the arena. */
struct recovery {
	enum recovery_kind kind;
	const char *title; /* the affected service: "PostgreSQL db"; for a node its name */
	const char *resource; /* NULL: it is about a node */
	const char *node; /* the node to repair; NULL: the whole cluster */
	const char *other; /* the node with the good copy, or other nodes involved; NULL: unknown */
	const char *why; /* the facts, a sentence */
};

struct recoveries {
	const struct recovery *items;
	size_t count;
};

/* The search ends after this many: a person begins one at a time. */
#define RECOVERIES_MAX 100

struct recoveries recovery_find(const struct cluster *cluster, struct arena *arena);

/* The recovery for a resource on a node (NULL: on any), or NULL. */
const struct recovery *recovery_for(const struct recoveries *found, const char *resource,
				    const char *node);

/* The application whose replica on an offline node must be rebuilt before Pacemaker starts there, or NULL. */
const struct application *recovery_blocks_rejoin(const struct cluster *cluster, const char *node);
