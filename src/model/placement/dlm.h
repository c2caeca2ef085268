/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds out whether DLM gives out locks. File systems that several nodes have mounted at once need one for each access. When a node is
 * lost, DLM gives out none until that node is fenced, and none without quorum. The file systems then hang on all nodes, but Pacemaker still
 * reports them as started. Source: dlm_controld(8), gfs2(5); the agents controld, lvmlockd, clvm and Filesystem. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct cluster;

enum locks {
	LOCKS_GIVEN = 0, /* or there is no DLM */
	LOCKS_WAIT_FOR_FENCING,
	LOCKS_WAIT_FOR_QUORUM,
};

/* Whether DLM gives out locks. `*node`: the lost one that it waits for, index into cluster.nodes; else CLUSTER_NONE. */
enum locks dlm_state(const struct cluster *cluster, size_t *node);

/* Whether a resource, or anything below it, needs these locks. Index into cluster.resources. */
bool dlm_is_needed(const struct cluster *cluster, size_t resource);

/* Where a resource, or one below it, has mounted a file system that needs them; or NULL. */
const char *dlm_mount_point(const struct cluster *cluster, size_t resource);
