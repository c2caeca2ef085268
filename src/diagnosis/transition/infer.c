/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reconstructs the transition that Pacemaker is running from its status and the CIB. */

#include "diagnosis/transition/infer.h"

#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/transition/awaited.h"
#include "diagnosis/transition/backlog.h"
#include "diagnosis/transition/trigger.h"
#include "model/bundle.h"
#include "model/placement/placement.h"

/* Between two actions, none is pending for at most this long. Notifications leave no record. */
#define PAUSE_MS INT64_C(10000)

/* The beginning is sought at most so many gaps back. */
#define GAPS_MAX 20

/* Spares a cluster at rest the search through its operations. */
static bool infer_is_possible(const struct pacemaker_work *work)
{
	const struct cluster *c = work->cluster;
	for (size_t n = 0; n < c->node_count; n++) {
		if (c->nodes[n].done != NULL &&
		    pcmk_done_ms(c->nodes[n].done) + WORK_GAP_MS >= work->now_ms)
			return true;
	}
	return c->under_way > 0 || c->counts.resources.stopped > 0 ||
	       pcmk_fencing_of(c->pacemaker, NULL, PCMK_FENCING_PENDING) != NULL;
}

/* Extends the transition back to the operations that led up to it. False if there are no more. */
static bool infer_extend(struct pacemaker_work *work)
{
	const struct pacemaker *pacemaker = work->cluster->pacemaker;
	struct running_transition *t = work->transition;
	const int64_t began_ms = t->began_ms;
	for (size_t h = 0; h < pacemaker->history_count; h++) {
		for (size_t i = 0; i < pacemaker->history[h].operation_count; i++) {
			const struct pcmk_operation *op = &pacemaker->history[h].operations[i];
			if (op->call < 0 || !work_includes(work, pcmk_done_ms(op)))
				continue;
			t->began_ms = MIN(t->began_ms, op->last_change.ms);
			work->acted_ms = MAX(work->acted_ms, pcmk_done_ms(op));
		}
	}
	return t->began_ms < began_ms;
}

/* The time of a saved CIB is that of its last operation, so it would always seem to be a pause. */
static bool infer_is_saved_cib(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		if (snapshot->sources[i].section_kind == SECTION_PACEMAKER)
			return same_text(snapshot->sources[i].kind, "cib");
	}
	return false;
}

static bool infer_is_active(const struct pacemaker_work *work, int64_t pause_ms)
{
	if (work->transition->awaited.task != AWAITED_NOTHING)
		return true;
	return work->acted_ms >= 0 && work->now_ms - work->acted_ms < pause_ms &&
	       !infer_is_saved_cib(work->cluster->snapshot);
}

/* On a node that is back, the probes leave no record, and a database waits for a monitor to allow
 * its promotion. */
static int64_t infer_longest_pause_ms(const struct pacemaker_work *work)
{
	for (size_t i = 0; work_has_gained_node(work) && i < work->cluster->resource_count; i++) {
		if (work->units[i].is_up && work_is_left(&work->units[i]))
			return WORK_GAP_MS;
	}
	return PAUSE_MS;
}

/* The action that an instance has completed in this transition, or NULL. */
static const struct pcmk_operation *infer_completed(const struct pacemaker_work *work,
						    const struct pcmk_history *history)
{
	const struct pcmk_operation *last = NULL;
	for (size_t i = 0; i < history->operation_count; i++) {
		const struct pcmk_operation *op = &history->operations[i];
		if (op->call >= 0 && op->rc == 0 && work_includes(work, pcmk_done_ms(op)) &&
		    text_is_choice("start|stop|promote|demote|migrate_from", op->task))
			last = pcmk_newer(last, op);
	}
	return last;
}

static void infer_mark_units(struct pacemaker_work *work)
{
	const struct cluster *c = work->cluster;
	for (size_t h = 0; h < c->pacemaker->history_count; h++) {
		const struct pcmk_history *history = &c->pacemaker->history[h];
		const size_t leaf = cluster_resource_first(c, history->resource);
		if (leaf != CLUSTER_NONE && infer_completed(work, history) != NULL)
			work_unit(work, leaf)->is_involved = true;
	}
	for (size_t i = 0; i < c->pacemaker->failure_count; i++) {
		const struct pcmk_failure *failure = &c->pacemaker->failures[i];
		const size_t leaf = cluster_resource_first(c, failure->resource);
		if (leaf != CLUSTER_NONE && failure->node != NULL &&
		    work_includes(work, failure->last_change.ms) &&
		    work_unit(work, leaf)->failure == NULL)
			work_unit(work, leaf)->failure = failure;
	}
}

/* A record that the next action will replace does not count, or the progress would go backward. */
static void infer_count_done(struct pacemaker_work *work, const struct pcmk_history *history,
			     int64_t from_ms)
{
	const struct cluster *c = work->cluster;
	const struct pcmk_operation *op = infer_completed(work, history);
	const size_t leaf = cluster_resource_first(c, history->resource);
	if (op == NULL || pcmk_done_ms(op) < from_ms || leaf == CLUSTER_NONE ||
	    bundle_is_support(c->pacemaker, leaf))
		return;
	const struct unit_work *unit = work_unit(work, leaf);
	if (same_text(op->task, "stop")) {
		work->has_stops = true;
		if (unit->starts > 0 &&
		    placement_is_open(c, pcmk_node_find(c->pacemaker, history->node), leaf))
			return;
	} else if (unit->promotions > 0 && !same_text(op->task, "promote")) {
		return;
	}
	work->transition->done++;
	work->transition->total++;
}

static void infer_list_resources(struct pacemaker_work *work)
{
	const struct pacemaker *pacemaker = work->cluster->pacemaker;
	for (size_t i = 0; i < pacemaker->resource_count; i++) {
		if (!work_is_left(work_unit(work, i)))
			continue;
		for (int32_t up = (int32_t)i; up >= 0; up = pacemaker->resources[up].parent) {
			if (pacemaker->resources[up].id != NULL)
				map_add(&work->transition->resources, pacemaker->resources[up].id,
					0);
		}
	}
	map_give(&work->transition->resources, work->arena);
}

/* False if Pacemaker has nothing left to do. */
static bool infer_describe(struct pacemaker_work *work)
{
	const struct pacemaker *pacemaker = work->cluster->pacemaker;
	struct running_transition *t = work->transition;
	awaited_find(work);
	for (unsigned gaps = 0; gaps < GAPS_MAX && infer_extend(work); gaps++)
		;
	trigger_find_node(work);
	if (!infer_is_active(work, WORK_GAP_MS))
		return false;
	infer_mark_units(work);
	backlog_find(work);
	if ((t->total == 0 && t->awaited.task <= AWAITED_MONITOR) ||
	    !infer_is_active(work, infer_longest_pause_ms(work)))
		return false;
	infer_list_resources(work);
	trigger_find_other(work);
	/* The recovery from a node's loss is no part of its return. */
	int64_t from_ms = -1;
	if (t->trigger.kind == TRIGGER_NODE_JOINED)
		from_ms = trigger_rejoined_ms(work,
					      cluster_node_find(work->cluster, t->trigger.node));
	for (size_t h = 0; h < pacemaker->history_count; h++)
		infer_count_done(work, &pacemaker->history[h], from_ms);
	return true;
}

void infer_transition(struct pacemaker_work *work)
{
	if (!infer_is_possible(work))
		return;
	work->units =
		arena_array(work->scratch, work->cluster->resource_count, sizeof(*work->units));
	work->acted_ms = -1;
	work->transition = arena_alloc(work->arena, sizeof(*work->transition));
	*work->transition = (struct running_transition){ .began_ms = MAX(work->now_ms, -1) };
	if (!infer_describe(work))
		work->transition = NULL;
}
