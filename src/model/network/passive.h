/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The nodes on which Pacemaker does not run HAProxy. Only the join shows them. The engine then
 * publishes their sources as absent (model/visibility.h), with FAILURE_PASSIVE. An HAProxy that is merely
 * installed is absent too, but without a failure. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct cluster;
struct snapshot_source;

/* Whether a source finds no HAProxy because its host merely has the package. */
bool passive_is_unused(const struct cluster *cluster, const struct snapshot_source *source);

/* Whether that is so, or its node is passive or in standby. */
bool passive_explains(const struct cluster *cluster, const struct snapshot_source *source);

/* Whether Pacemaker runs or is starting HAProxy on a node, which may be CLUSTER_NONE. */
bool passive_is_active(const struct cluster *cluster, size_t node);

/* Why `haproxy -c` rejects the configuration on a node, or NULL. */
const char *passive_find_conf_error(const struct cluster *cluster, const char *node);

/* Whether a leaf, which may be CLUSTER_NONE, is an HAProxy whose start would fail on a node for
 * that reason. False if the cluster may first mount what is missing there. */
bool passive_cannot_start(const struct cluster *cluster, size_t leaf, const char *node);
