/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds the service path of a cluster. A service is a backend of HAProxy that has servers, whichever HAProxys have it, or a VIP
 * that does not lead to HAProxy, with what Pacemaker runs behind it. Only what a service needs becomes a hop. Pure. */

#pragma once

#include "diagnosis/path/graph.h"

struct path_builder;
struct slices;

/* The solved path. The caller frees it, before the cluster. */
struct path *path_build(const struct cluster *cluster);

/* The same with Pacemaker's last status, even if that is outdated. */
struct path *path_build_last_known(const struct cluster *cluster);

/* path_build() in slices: path_build_step() is a step of base/slices.h. path_build_end() frees the builder, and returns the path,
 * which is not solved yet; it may be called early to cancel. */
struct path_builder *path_build_begin(const struct cluster *cluster);
void path_build_step(struct path_builder *builder, struct slices *slices);
struct path *path_build_end(struct path_builder *builder);

/* Gives a resource (index into cluster.resources) a hop if it is down, even if no service needs it: it may have clients that holter does
 * not know of. Call it before path_build_end(). */
void path_build_watch(struct path_builder *builder, size_t resource);
