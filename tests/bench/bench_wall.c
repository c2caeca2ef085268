/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A wall of 100 clusters of 16 nodes and 500 resources: a frame of each page within 5 ms, on a screen of 200 x 60. Counted
 * is the time on a processor. */

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/attr.h"
#include "base/mem.h"
#include "bench/bench.h"
#include "bench/big.h"
#include "console/wall/board.h"
#include "diagnosis/rules/problems.h"
#include "model/join/join.h"

#define CLUSTERS 100
#define FRAMES   1000
#define LIMIT_MS 5

/* Each frame is drawn so late that pages take turns. */
#define PAGE_MS 1000

/* What belongs to one cluster of the wall. */
struct one {
	char name[16];
	struct snapshot *snapshot;
	struct cluster *cluster;
	struct problems *problems;
};

static struct world_cluster make(struct one *one, int number)
{
	snprintf(one->name, sizeof(one->name), "cluster-%03d", number);
	one->snapshot = big_snapshot_of(&big_sizes[0]);
	one->cluster = join_cluster_build(one->snapshot, NULL, 0);
	one->problems = problems_judge(one->cluster, NULL, 0, NULL);
	return (struct world_cluster){ .name = one->name,
				       .snapshot = one->snapshot,
				       .cluster = one->cluster,
				       .problems = one->problems };
}

int main(void)
{
	static struct world_cluster clusters[CLUSTERS];
	static struct one all[CLUSTERS];
	static double frames[FRAMES];
	const struct board_options options = { .page_ms = PAGE_MS };
	const struct world world = { .clusters = clusters, .count = CLUSTERS };
	setlocale(LC_CTYPE, "C.UTF-8");
	for (int i = 0; i < CLUSTERS; i++)
		clusters[i] = make(&all[i], i);
	struct board *board = board_new(&options, 200, 60);
	for (int i = 0; i < FRAMES; i++) {
		bool rings;
		double began = bench_cpu_ms();
		board_draw(board, &world, i * PAGE_MS, &rings);
		frames[i] = bench_cpu_ms() - began;
	}
	board_free(board);
	bench_cost("wall of 100 clusters of 16x500, a frame, median", bench_median(frames, FRAMES));
	bench_limit("wall of 100 clusters of 16x500, 95 of 100 frames",
		    bench_share(frames, FRAMES, 95), LIMIT_MS);
	for (int i = 0; i < CLUSTERS; i++) {
		problems_free(all[i].problems);
		cluster_free(all[i].cluster);
		snapshot_unref(all[i].snapshot);
	}
	return EXIT_SUCCESS;
}
