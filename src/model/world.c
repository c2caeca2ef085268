/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/world.h"

#include <stdlib.h>

#include "model/live_incident.h"
#include "model/problem.h"

const struct path *world_path(const struct world_cluster *wc)
{
	return wc->problems == NULL ? NULL : wc->problems->path;
}

bool world_turns_critical(const struct world_moment *moments, size_t at)
{
	return moments[at].severity == SEVERITY_CRITICAL &&
	       (at == 0 || moments[at - 1].severity != SEVERITY_CRITICAL);
}

enum severity world_severity(const struct world_cluster *wc)
{
	return wc->problems == NULL ? SEVERITY_UNKNOWN : wc->problems->verdict;
}

static int64_t since_ms(const struct world_cluster *wc)
{
	const struct live_incident *first = live_incident_first(wc->problems);
	return first == NULL ? -1 : first->began_ms;
}

/* The newest first. */
static int compare(const void *a, const void *b, void *clusters)
{
	const size_t *x = a;
	const size_t *y = b;
	const struct world_cluster *all = clusters;
	int64_t x_ms = since_ms(&all[*x]);
	int64_t y_ms = since_ms(&all[*y]);
	if (x_ms != y_ms)
		return x_ms > y_ms ? -1 : 1;
	return *x < *y ? -1 : 1;
}

void world_sort(const struct world_cluster *clusters, size_t count, size_t *order)
{
	size_t at = 0;
	for (int severity = SEVERITY_COUNT - 1; severity >= 0; severity--) {
		size_t first = at;
		for (size_t i = 0; i < count; i++) {
			if (world_severity(&clusters[i]) == (enum severity)severity)
				order[at++] = i;
		}
		if (count > WORLD_FEW && severity > SEVERITY_INFO)
			qsort_r(order + first, at - first, sizeof(*order), compare,
				(void *)(uintptr_t)clusters);
	}
}

size_t world_worst(const struct world *world)
{
	size_t worst = 0;
	if (world->worst_first != NULL)
		return world->worst_first[0];
	for (size_t i = 1; i < world->count; i++) {
		if (world_severity(&world->clusters[i]) > world_severity(&world->clusters[worst]))
			worst = i;
	}
	return worst;
}

const struct snapshot_source *world_awaited(const struct world_cluster *wc)
{
	const struct snapshot_source *source = snapshot_awaited(wc->snapshot);
	/* The answer came, but the cluster that is shown was joined before it. */
	if (source == NULL && wc->cluster != NULL)
		source = snapshot_awaited(wc->cluster->snapshot);
	return source;
}
