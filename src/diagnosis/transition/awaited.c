/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds Pacemaker's pending actions and fencings, and whether each is overdue. */

#include "diagnosis/transition/awaited.h"

#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "model/bundle.h"
#include "model/placement/pending.h"

/* The time of an action includes that in the executor's queue, and its timeout does not. */
#define QUEUE_MS 30000

/* An action is overdue after three times its usual duration, but no sooner than this. */
#define PATIENCE_MS 60000

/* The limit if neither that nor a timeout is known. */
#define UNKNOWN_LIMIT_MS 120000

/* Pacemaker repeats a fencing within minutes, so an older failure belongs to another loss. */
#define RETRY_MS 3600000

int64_t awaited_timeout_ms(const struct cib *cib, const struct cib_resource *resource,
			   const char *task)
{
	for (size_t i = 0; resource != NULL && i < resource->operation_count; i++) {
		const struct cib_operation *op = &resource->operations[i];
		if (same_text(op->name, task) && op->timeout_ms >= 0)
			return op->timeout_ms;
	}
	return cib == NULL ? -1 : value_ms(cib_value(&cib->operation_defaults, "timeout"), -1);
}

static bool awaited_is_overdue(const struct awaited_action *action)
{
	if (action->usual_ms >= 0 && action->waited_ms > PATIENCE_MS &&
	    action->waited_ms / 3 > action->usual_ms)
		return true;
	if (action->timeout_ms > 0)
		return action->waited_ms - QUEUE_MS > action->timeout_ms;
	return action->usual_ms < 0 && action->waited_ms > UNKNOWN_LIMIT_MS;
}

/* -1 unless it is configured. */
static int64_t awaited_fencing_timeout_ms(const struct cib *cib)
{
	if (cib == NULL)
		return -1;
	return value_ms(text_or(cib_value(&cib->properties, "fencing-timeout"),
				cib_value(&cib->properties, "stonith-timeout")),
			-1);
}

bool awaited_is_fencing_overdue(const struct cib *cib, int64_t waited_ms)
{
	const struct awaited_action fencing = { .waited_ms = waited_ms,
						.usual_ms = -1,
						.timeout_ms = awaited_fencing_timeout_ms(cib) };
	return awaited_is_overdue(&fencing);
}

/* A fencing holds up everything, and a monitor hardly anything. */
static int awaited_rank(const struct awaited_action *action)
{
	if (action->task <= AWAITED_MONITOR)
		return (int)action->task;
	return action->resource == NULL ? 4 : 2 + action->is_overdue;
}

static void awaited_offer(struct pacemaker_work *work, struct awaited_action *action,
			  int64_t since_ms)
{
	struct running_transition *t = work->transition;
	action->waited_ms = -1;
	if (since_ms >= 0 && work->now_ms >= 0) {
		action->waited_ms = MAX(work->now_ms - since_ms, 0);
		t->began_ms = MIN(t->began_ms, since_ms);
	}
	action->is_overdue = awaited_is_overdue(action);
	const int above = awaited_rank(action) - awaited_rank(&t->awaited);
	if (above > 0 || (above == 0 && action->waited_ms > t->awaited.waited_ms))
		t->awaited = *action;
}

/* When holter saw a finding begin, or -1. */
static int64_t awaited_observed_ms(const struct pacemaker_work *work, enum problem_code code,
				   const char *subject)
{
	if (work->history == NULL)
		return -1;
	return history_since_ms(work->history, problem_code_name(code), subject);
}

/* Returns when an action began, or -1. Its usual duration is the longest one on any node. */
static int64_t awaited_read_records(const struct cluster *c, size_t leaf, const char *node,
				    struct awaited_action *action)
{
	int64_t since_ms = -1;
	for (size_t h = cluster_history_first(c, leaf); h != CLUSTER_NONE;
	     h = cluster_history_next(c, h)) {
		const struct pcmk_history *history = &c->pacemaker->history[h];
		for (size_t i = 0; i < history->operation_count; i++) {
			const struct pcmk_operation *op = &history->operations[i];
			if (!same_text(op->task, running_transition_task_name(action->task)))
				continue;
			if (op->call < 0 && same_text(history->node, node))
				since_ms = MAX(since_ms, op->last_change.ms);
			else if (op->call >= 0 && op->rc == 0 && op->exec_ms > 0)
				action->usual_ms = MAX(action->usual_ms, op->exec_ms);
		}
	}
	return since_ms;
}

static void awaited_add_operation(struct pacemaker_work *work, size_t leaf, enum awaited_task task,
				  const char *node)
{
	const struct cluster *c = work->cluster;
	const struct cluster_resource *r = &c->resources[leaf];
	const char *id = r->pcmk->id;
	struct awaited_action action = {
		.task = task,
		.resource = id,
		.label = bundle_label(c, id, work->arena),
		.node = bundle_host(c, node),
		.usual_ms = -1,
		.timeout_ms = awaited_timeout_ms(
			c->cib, r->cib,
			task == AWAITED_PROBE ? "monitor" : running_transition_task_name(task)),
	};
	const char *instance = id;
	if (node != NULL && pcmk_unit(c->pacemaker, leaf) != leaf)
		instance = arena_printf(work->scratch, "%s@%s", id, node);
	/* The record can be missing, or come from a clock that is behind. */
	const int64_t recorded_ms = awaited_read_records(c, leaf, node, &action);
	const int64_t seen_ms = awaited_observed_ms(work, PROBLEM_OPERATION_PENDING_LONG, instance);
	awaited_offer(work, &action, MAX(recorded_ms, seen_ms));

	struct unit_work *unit = work_unit(work, leaf);
	unit->is_involved = true;
	if (task <= AWAITED_PROBE)
		return;
	unit->is_busy = true;
	unit->behind = r->pcmk;
	work->has_stops |= task == AWAITED_STOP;
	work->transition->total += !r->is_support;
}

static enum awaited_task awaited_task_of(enum pcmk_role role)
{
	switch (role) {
	case PCMK_ROLE_STARTING: return AWAITED_START;
	case PCMK_ROLE_STOPPING: return AWAITED_STOP;
	case PCMK_ROLE_PROMOTING: return AWAITED_PROMOTE;
	case PCMK_ROLE_DEMOTING: return AWAITED_DEMOTE;
	case PCMK_ROLE_MIGRATING: return AWAITED_MIGRATE;
	default: return AWAITED_MONITOR;
	}
}

/* A pending probe shows only among the operations. */
static void awaited_add_probe(struct pacemaker_work *work, const struct pcmk_history *history)
{
	for (size_t i = 0; i < history->operation_count; i++) {
		const struct pcmk_operation *op = &history->operations[i];
		if (op->call >= 0 || !same_text(op->task, "probe"))
			continue;
		const struct pcmk_node *node = cluster_pacemaker_node(work->cluster, history->node);
		const size_t leaf = cluster_resource_first(work->cluster, history->resource);
		if (leaf != CLUSTER_NONE && pacemaker_node_is_online(node))
			awaited_add_operation(work, leaf, AWAITED_PROBE, history->node);
		return;
	}
}

static void awaited_add_fencing(struct pacemaker_work *work, const struct pcmk_fencing *fencing)
{
	const struct pcmk_fencing *last =
		pacemaker_fencing_last_try(work->cluster->pacemaker, fencing->target);
	struct awaited_action action = {
		.task = pacemaker_is_unfencing(fencing) ? AWAITED_UNFENCE : AWAITED_FENCE,
		.node = fencing->target,
		.usual_ms = -1,
		.timeout_ms = awaited_fencing_timeout_ms(work->cluster->cib),
		.is_retry =
			last != NULL && last->outcome == PCMK_FENCING_FAILED &&
			(last->completed.ms < 0 || last->completed.ms > work->now_ms - RETRY_MS),
	};
	awaited_offer(work, &action,
		      awaited_observed_ms(work, PROBLEM_FENCING_PENDING, fencing->target));
	work->transition->total++;
}

void awaited_find(struct pacemaker_work *work)
{
	const struct cluster *c = work->cluster;
	for (size_t i = 0; c->under_way > 0 && i < c->resource_count; i++) {
		const struct pcmk_resource *r = c->resources[i].pcmk;
		if (pcmk_is_under_way(r) && r->id != NULL && !c->resources[i].is_lost &&
		    !pending_is_abandoned(c, i))
			awaited_add_operation(work, i, awaited_task_of(r->role),
					      pacemaker_first_node(r));
	}
	for (size_t i = 0; i < c->pacemaker->history_count; i++)
		awaited_add_probe(work, &c->pacemaker->history[i]);
	const struct pcmk_fencing *fencing =
		pcmk_fencing_of(c->pacemaker, NULL, PCMK_FENCING_PENDING);
	if (fencing != NULL && fencing->target != NULL)
		awaited_add_fencing(work, fencing);
}
