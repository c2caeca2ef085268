/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Logs on which node each resource has run, for the overview of a cluster without HAProxy. */

#include "diagnosis/changes/runs.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/mem.h"
#include "base/slices.h"
#include "base/text.h"
#include "diagnosis/wording/change.h"
#include "model/bundle.h"
#include "model/cluster.h"
#include "model/trend.h"

/* The last leaf of a top-level resource. A group is complete only while that one runs. */
static size_t runs_find_last_leaf(const struct cluster *c, size_t top)
{
	size_t last = top;
	for (size_t i = top + 1; i < c->resource_count && c->resources[i].pcmk->parent >= 0; i++) {
		if (pcmk_is_leaf(c->resources[i].pcmk) && !c->resources[i].is_support)
			last = i;
	}
	return last;
}

/* The current run, from when Pacemaker last changed it or -1. It has no node, which is put in
 * `*node`. */
static struct run runs_read(const struct cluster *c, size_t top, const char **node)
{
	const size_t last = runs_find_last_leaf(c, top);
	struct run run = { .from_ms = -1, .state = RUN_STOPPED };
	uint32_t copies[2] = { 0 }; /* all, and the promoted ones */
	const char *nodes[2] = { NULL };
	for (size_t i = top; i <= last; i++) {
		const struct cluster_resource *leaf = &c->resources[i];
		if (leaf->head != c->resources[last].head)
			continue;
		run.from_ms = MAX(run.from_ms, leaf->since_ms);
		if (leaf->last_known) {
			run.state = RUN_UNKNOWN;
		} else if (leaf->pcmk->failed != TRI_TRUE && change_is_running(leaf->pcmk)) {
			for (int k = 0; k <= (change_is_promoted(leaf->pcmk) == TRI_TRUE); k++) {
				copies[k]++;
				nodes[k] = pacemaker_first_node(leaf->pcmk);
			}
		}
	}
	run.copies = copies[copies[1] > 0];
	if (run.copies > 0)
		run.state = RUN_STARTED;
	if (run.copies == 1 && nodes[copies[1] > 0] != NULL)
		*node = bundle_host(c, nodes[copies[1] > 0]);
	return run;
}

static void runs_add(struct run_log *log, struct run run, const char *node)
{
	run.node = node == NULL ? NULL : xstrdup(node);
	VEC_PUSH(&log->runs, struct run, run);
}

/* Drops the oldest runs. */
static void runs_drop(struct run_log *log, size_t count)
{
	struct run *runs = log->runs.items;
	for (size_t i = 0; i < count; i++)
		free(runs[i].node);
	log->runs.count -= count;
	memmove(runs, runs + count, log->runs.count * sizeof(*runs));
}

/* Pacemaker's own time fills in what holter has not seen. */
static void runs_note(struct run_log *log, struct run run, const char *node, int64_t now_ms)
{
	const struct run *last = runs_find(log, INT64_MAX);
	if (last != NULL && last->state == RUN_UNKNOWN && run.state == RUN_STARTED &&
	    run.from_ms >= 0 && run.from_ms < last->from_ms) {
		log->runs.count--; /* it has run all that time */
		last = runs_find(log, INT64_MAX);
	}
	if (last != NULL && last->state == run.state && last->copies == run.copies &&
	    strcmp(text_or(last->node, ""), text_or(node, "")) == 0)
		return;
	if (run.from_ms < 0 || run.state != RUN_STARTED ||
	    (last != NULL && last->state != RUN_UNKNOWN))
		run.from_ms = now_ms;
	run.from_ms = MAX(MIN(run.from_ms, now_ms), last == NULL ? 0 : last->from_ms);
	runs_add(log, run, node);
	const struct run *oldest = runs_find(log, now_ms - TREND_SPAN_MS);
	if (oldest != NULL)
		runs_drop(log, (size_t)(oldest - (const struct run *)log->runs.items));
}

static void runs_clear(struct run_log *log)
{
	runs_drop(log, log->runs.count);
	vec_done(&log->runs);
}

void runs_observe(struct keyed *logs, const struct cluster *cluster, struct slices *slices,
		  uint64_t turn, int64_t now_ms)
{
	const bool is_seen = snapshot_is_current(cluster->snapshot, SECTION_PACEMAKER);
	for (size_t i; slices_next(slices, cluster->resource_count, &i);) {
		const struct pcmk_resource *top = cluster->resources[i].pcmk;
		if (top->parent >= 0 || top->id == NULL || cluster->resources[i].head != i)
			continue;
		struct run_log *log = keyed_find(logs, top->id);
		if (log == NULL)
			log = keyed_add(logs, xstrdup(top->id), sizeof(*log));
		const char *node = NULL;
		const struct run run = is_seen ? runs_read(cluster, i, &node)
					       : (struct run){ .state = RUN_UNKNOWN };
		runs_note(log, run, node, now_ms);
		log->turn = turn;
	}
	if (slices->at > 0)
		return;
	for (size_t i = 0; i < logs->count; i++) {
		struct run_log *log = logs->items[i];
		if (log->turn == turn)
			continue;
		runs_clear(log);
		keyed_drop(logs, i);
	}
	keyed_compact(logs);
}

void runs_shift(struct keyed *logs, int64_t by_ms)
{
	for (size_t i = 0; i < logs->count; i++) {
		VEC_FOREACH (struct run, run, &((struct run_log *)logs->items[i])->runs)
			run->from_ms += by_ms;
	}
}

void runs_copy(struct keyed *to, const struct keyed *from)
{
	for (size_t i = 0; i < from->count; i++) {
		const struct run_log *log = from->items[i];
		struct run_log *copy = keyed_add(to, xstrdup(log->id), sizeof(*copy));
		VEC_FOREACH (const struct run, run, &log->runs)
			runs_add(copy, *run, run->node);
	}
}

void runs_done(struct keyed *logs)
{
	for (size_t i = 0; i < logs->count; i++)
		runs_clear(logs->items[i]);
	keyed_done(logs);
}

const struct run *runs_find(const struct run_log *log, int64_t at_ms)
{
	for (size_t i = log == NULL ? 0 : log->runs.count; i-- > 0;) {
		const struct run *run = (const struct run *)log->runs.items + i;
		if (run->from_ms <= at_ms)
			return run;
	}
	return NULL;
}
