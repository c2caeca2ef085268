/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Clusters for the wall. */

#pragma once

#include "report/tables/matrix.h"
#include "support/scenes.h"

/* A few clusters, healthy or failing, all read. */
#define WALL_CLUSTERS 12
struct wall_clusters {
	struct scene well;
	struct scene wrong;
	struct world_cluster clusters[WALL_CLUSTERS];
	struct world world;
	struct arena *arena;
	struct matrix matrix; /* for pictures */
};

/* As many that are well, named c0, c1 … */
void wall_clusters_begin(struct wall_clusters *f, size_t count);
void wall_clusters_end(struct wall_clusters *f);

void wall_clusters_fail(struct wall_clusters *f, size_t cluster);
void wall_clusters_mend(struct wall_clusters *f, size_t cluster);
