/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Prints whether each instance of a CIB may run on each node. tests/oracles/judge_places.py compares that with the scheduler.
 *
 * usage: places FILE...
 *
 * Each file begins with a line "== FILE". Then for each instance and node, with tabs between: its key, its role, the node, "here"
 * or "", the reason, and its words. */

#include <stdio.h>
#include <stdlib.h>

#include "base/bytes.h"
#include "base/files/whole_file.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/cluster.h"
#include "model/join/join.h"
#include "model/placement/placement.h"
#include "model/snapshot.h"
#include "model/tri.h"

#define X(reason, ...) #reason,
static const char *const names[] = { "PLACEMENT_OPEN", PLACEMENT_REASONS(X) };
#undef X

static struct section *parse(const struct collector *collector, enum section_kind kind,
			     const struct bytes *data, struct error *err)
{
	const struct source source = { .kind = SOURCE_CIB, .section = kind, .name = "pacemaker" };
	return collector_parse(collector, &source, data->data, data->len, NULL, err);
}

static struct cluster *read_cluster(const char *path, struct error *err)
{
	struct bytes data = { 0 };
	struct section *status = NULL;
	struct section *cib = NULL;
	struct cluster *cluster = NULL;
	if (whole_file_read(path, SIZE_MAX, &data, err)) {
		status = parse(&pacemaker_collector, SECTION_PACEMAKER, &data, err);
		cib = parse(&cib_collector, SECTION_CIB, &data, err);
	}
	if (status != NULL && cib != NULL) {
		struct snapshot *snapshot = snapshot_new(1);
		snapshot->sources[0] = (struct snapshot_source){
			.name = "pacemaker",
			.kind = "cib",
			.section_kind = SECTION_PACEMAKER,
			.section = section_ref(status),
			.status = { .state = FETCH_OK },
		};
		snapshot->cib = section_ref(cib);
		snapshot->cib_status.state = FETCH_OK;
		cluster = join_cluster_build(snapshot, NULL, 0);
		snapshot_unref(snapshot);
	}
	section_unref(status);
	section_unref(cib);
	bytes_done(&data);
	return cluster;
}

static void print_places(const struct cluster *cluster, size_t i)
{
	const struct cluster_resource *r = &cluster->resources[i];
	for (size_t n = 0; n < cluster->node_count; n++) {
		char words[256];
		const char *node = cluster->nodes[n].name;
		struct placement_verdict verdict =
			placement_judge(cluster, i, n, PLACEMENT_RUNNING);
		struct placement_verdict behind = placement_judge_after(
			cluster, i, n, PLACEMENT_RUNNING, PLACEMENT_TARGET_ROLE);
		/* What should stop stays where Pacemaker does nothing. */
		if (verdict.reason == PLACEMENT_TARGET_ROLE && behind.reason != PLACEMENT_OPEN)
			verdict = behind;
		printf("%s\t%s\t%s\t%s\t%s\t%s\n", r->key, pcmk_role_name(r->pcmk->role), node,
		       pcmk_is_on(r->pcmk, node) ? "here" : "", names[verdict.reason],
		       placement_describe(&verdict, words, sizeof(words)));
	}
}

int main(int argc, char **argv)
{
	int status = EXIT_SUCCESS;
	for (int a = 1; a < argc; a++) {
		struct error err;
		struct cluster *cluster = read_cluster(argv[a], &err);
		printf("== %s\n", argv[a]);
		if (cluster == NULL) {
			printf("error: %s\n", err.text);
			status = EXIT_FAILURE;
			continue;
		}
		for (size_t i = 0; i < cluster->resource_count; i++) {
			const struct pcmk_resource *r = cluster->resources[i].pcmk;
			if (pcmk_is_leaf(r) && r->orphaned != TRI_TRUE)
				print_places(cluster, i);
		}
		cluster_free(cluster);
	}
	return status;
}
