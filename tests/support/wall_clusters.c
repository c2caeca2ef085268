/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/wall_clusters.h"

#include "base/arena.h"

void wall_clusters_begin(struct wall_clusters *f, size_t count)
{
	static const char *const names[WALL_CLUSTERS] = { "c0", "c1", "c2", "c3", "c4",  "c5",
							  "c6", "c7", "c8", "c9", "c10", "c11" };
	scene_healthy(&f->well);
	scene_failing(&f->wrong);
	for (size_t i = 0; i < count; i++) {
		f->clusters[i] = f->well.wc;
		f->clusters[i].name = names[i];
	}
	f->world = (struct world){ .clusters = f->clusters,
				   .count = count,
				   .now_ms = f->well.world.now_ms };
	f->arena = arena_new();
	f->matrix = (struct matrix){ 0 };
}

void wall_clusters_end(struct wall_clusters *f)
{
	scene_done(&f->well);
	scene_done(&f->wrong);
	matrix_done(&f->matrix);
	arena_free(f->arena);
}

void wall_clusters_fail(struct wall_clusters *f, size_t cluster)
{
	const char *name = f->clusters[cluster].name;
	f->clusters[cluster] = f->wrong.wc;
	f->clusters[cluster].name = name;
}

void wall_clusters_mend(struct wall_clusters *f, size_t cluster)
{
	const char *name = f->clusters[cluster].name;
	f->clusters[cluster] = f->well.wc;
	f->clusters[cluster].name = name;
}
