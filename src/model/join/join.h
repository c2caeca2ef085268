/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Joins the sections of a snapshot into a cluster, at once or in slices. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct cluster;
struct cluster_alias;
struct snapshot;
struct cluster_join;

/* Begins a join. Takes a reference of the snapshot; aliases are borrowed until the cluster is freed. */
struct cluster_join *join_begin(struct snapshot *snapshot, const struct cluster_alias *aliases,
				size_t alias_count);

/* Works for about `budget_us` microseconds (at least one step). True: more to do. */
bool join_cluster_step(struct cluster_join *join, int64_t budget_us);

/* Ends a join whose last step returned false; the caller owns the cluster. */
struct cluster *join_cluster_end(struct cluster_join *join);

/* Frees a join that has not ended, with its cluster. */
void join_cluster_cancel(struct cluster_join *join);

/* The whole join at once, for batch use. */
struct cluster *join_cluster_build(struct snapshot *snapshot, const struct cluster_alias *aliases,
				   size_t alias_count);
