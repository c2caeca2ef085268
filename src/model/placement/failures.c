/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Checks whether a resource's own failures (cluster.bars) keep it off a node. */

#include <string.h>

#include "base/clock.h"
#include "base/same.h"
#include "model/cluster.h"
#include "model/placement/placement.h"
#include "model/placement/question.h"

enum bar_kind { BAR_EVERYWHERE, BAR_HERE, BAR_COUNT };

static bool failures_is_kind(const struct cluster_bar *bar, enum bar_kind kind, const char *node)
{
	if (kind == BAR_EVERYWHERE)
		return bar->node == NULL;
	return bar->node != NULL && (bar->operation == NULL) == (kind == BAR_COUNT) &&
	       strcmp(bar->node, node) == 0;
}

/* Whether failure-timeout has passed since a failure. */
static bool failures_has_expired(const struct question *q, const struct cluster_bar *bar)
{
	int64_t timeout_ms = cib_failure_timeout_ms(q->cluster->resources[q->leaf].cib);
	int64_t now_ms = q->cluster->pacemaker->summary.last_update.ms;
	int64_t at_ms = bar->operation == NULL ? bar->history->last_failure.ms
					       : bar->operation->last_change.ms;
	return timeout_ms > 0 && at_ms != CLOCK_UNKNOWN && now_ms != CLOCK_UNKNOWN &&
	       now_ms - at_ms >= timeout_ms;
}

/* The next bar of a resource or its parents, as placement_next_claim(). */
static const struct cluster_bar *failures_next_bar(const struct cluster *cluster, int32_t *up,
						   uint32_t *next)
{
	if (!placement_find_list(cluster, &cluster->bars_of, up, next))
		return NULL;
	const struct cluster_bar *bar = &cluster->bars[*next - 1];
	*next = bar->next;
	return bar;
}

static const struct cluster_bar *failures_find_bar(const struct question *q, enum bar_kind kind)
{
	int32_t up = (int32_t)q->leaf;
	uint32_t next = 0;
	const struct cluster_bar *bar;
	while ((bar = failures_next_bar(q->cluster, &up, &next)) != NULL) {
		if (failures_is_kind(bar, kind, q->node->name) && !failures_has_expired(q, bar))
			return bar;
	}
	return NULL;
}

const struct cluster_bar *placement_refusal(const struct cluster *cluster, size_t resource,
					    const char *node)
{
	int32_t up = (int32_t)resource;
	uint32_t next = 0;
	const struct cluster_bar *bar;
	while ((bar = failures_next_bar(cluster, &up, &next)) != NULL) {
		if (bar->operation != NULL && same_text(bar->operation->task, "probe") &&
		    same_or_any(node, bar->history->node))
			return bar;
	}
	return NULL;
}

bool find_misconfigured(const struct question *q, struct placement_verdict *verdict)
{
	const struct cluster_bar *bar = failures_find_bar(q, BAR_EVERYWHERE);
	verdict->what = bar == NULL ? NULL : bar->history->resource;
	return bar != NULL;
}

bool find_unable(const struct question *q, struct placement_verdict *verdict)
{
	const struct cluster_bar *bar = failures_find_bar(q, BAR_HERE);
	verdict->what = bar == NULL ? NULL : bar->result;
	return bar != NULL;
}

bool find_failures(const struct question *q, struct placement_verdict *verdict)
{
	const struct cluster_bar *bar = failures_find_bar(q, BAR_COUNT);
	if (bar == NULL)
		return false;
	verdict->what = bar->history->resource;
	verdict->needed = bar->history->fail_count;
	verdict->left = bar->history->migration_threshold;
	return true;
}
