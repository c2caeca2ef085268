/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Identifies what set off a transition, such as a node joining or a configuration change. */

#include "diagnosis/transition/trigger.h"

#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "diagnosis/changes/history.h"
#include "model/bundle.h"
#include "model/placement/placement.h"

/* A node that was fenced earlier than this has not just rebooted. */
#define REBOOT_MS 600000

/* holter notices a change up to this long after its first effect. */
#define NOTICED_MS 5000

static bool trigger_is_member_here(const struct cluster_node *node)
{
	return pacemaker_node_is_member(node->pcmk) &&
	       (node->pcmk->online == TRI_TRUE || node->pcmk->pending == TRI_TRUE);
}

static int64_t trigger_came_ms(const struct pacemaker_work *work, const struct cluster_node *node)
{
	const int64_t seen_ms =
		work->history == NULL ? -1 : nodes_came_ms(&work->history->nodes, node->name);
	return MAX(seen_ms, node->cib == NULL ? -1 : node->cib->came_ms);
}

/* Pacemaker drops the operations of a fenced node, so the first one follows its return. */
static int64_t trigger_first_operation_ms(const struct pacemaker *pacemaker, const char *node)
{
	int64_t first_ms = INT64_MAX;
	for (size_t h = 0; h < pacemaker->history_count; h++) {
		const struct pcmk_history *history = &pacemaker->history[h];
		for (size_t i = 0; same_text(history->node, node) && i < history->operation_count;
		     i++)
			first_ms = MIN(first_ms, history->operations[i].last_change.ms);
	}
	return first_ms == INT64_MAX ? -1 : first_ms;
}

int64_t trigger_rejoined_ms(const struct pacemaker_work *work, const struct cluster_node *node)
{
	const struct cluster *c = work->cluster;
	const int64_t came_ms = trigger_came_ms(work, node);
	const int64_t fenced_ms = pcmk_fenced_ms(c->pacemaker, node->name, INT64_MAX);
	if (fenced_ms >= 0 && fenced_ms + REBOOT_MS >= work->now_ms) {
		if (came_ms >= fenced_ms)
			return came_ms;
		const int64_t first_ms = trigger_first_operation_ms(c->pacemaker, node->name);
		return MAX(first_ms, fenced_ms);
	}
	for (size_t n = 0; came_ms >= 0 && trigger_is_member_here(node) && n < c->node_count; n++) {
		if (trigger_is_member_here(&c->nodes[n]) &&
		    trigger_came_ms(work, &c->nodes[n]) < came_ms - WORK_GAP_MS)
			return came_ms;
	}
	return -1;
}

/* The last change of a node's state. `at_ms` gets its time, or -1. */
static enum trigger_kind trigger_of_node(const struct pacemaker_work *work,
					 const struct cluster_node *node, int64_t *at_ms)
{
	const struct awaited_action *awaited = &work->transition->awaited;
	const struct history *history = work->history;
	*at_ms = history == NULL ? -1 : nodes_changed_ms(&history->nodes, node->name);
	if (!trigger_is_member_here(node)) {
		const int64_t fenced_ms =
			pcmk_fenced_ms(work->cluster->pacemaker, node->name, INT64_MAX);
		*at_ms = MAX(*at_ms, fenced_ms);
		return TRIGGER_NODE_LEFT;
	}
	if (node->pcmk->standby == TRI_TRUE && node->pcmk->pending != TRI_TRUE) {
		if (awaited->task == AWAITED_STOP && same_text(awaited->node, node->name))
			*at_ms = work->now_ms;
		else if (node->done != NULL && same_text(node->done->task, "stop"))
			*at_ms = MAX(*at_ms, pcmk_done_ms(node->done));
		return TRIGGER_STANDBY;
	}
	const int64_t came_ms = trigger_rejoined_ms(work, node);
	if (work_includes(work, came_ms) ||
	    (history != NULL &&
	     history_was_reported(history, problem_code_name(PROBLEM_NODE_RECOVERING),
				  node->name))) {
		*at_ms = MAX(MAX(*at_ms, came_ms), work->transition->began_ms - WORK_GAP_MS);
		return TRIGGER_NODE_JOINED;
	}
	if (!placement_is_open(work->cluster, node->pcmk, CLUSTER_NONE))
		*at_ms = -1;
	return TRIGGER_NODE_RESUMED;
}

void trigger_find_node(struct pacemaker_work *work)
{
	struct running_transition *t = work->transition;
	int64_t last_ms = -1;
	for (size_t n = 0; n < work->cluster->node_count; n++) {
		const struct cluster_node *node = &work->cluster->nodes[n];
		int64_t at_ms;
		if (!pacemaker_node_is_member(node->pcmk))
			continue;
		const enum trigger_kind kind = trigger_of_node(work, node, &at_ms);
		if (kind == TRIGGER_NODE_LEFT && same_text(t->awaited.node, node->name))
			at_ms = work->now_ms;
		if (at_ms <= last_ms || !work_includes(work, at_ms))
			continue;
		last_ms = at_ms;
		t->trigger = (struct transition_trigger){ .kind = kind, .node = node->name };
	}
	work->acted_ms = MAX(work->acted_ms, last_ms);
}

/* Makes a change the trigger if it came just before the transition. `change` may be NULL. Two
 * transitions in a row look like one, so a change to a resource that is being worked on only has to
 * precede the current action. */
static void trigger_offer_change(struct pacemaker_work *work, const struct old_value *change)
{
	struct running_transition *t = work->transition;
	if (change == NULL || change->kind == OLD_VALUE_RUNTIME || change->kind == OLD_VALUE_FILE ||
	    !work_includes(work, change->at_ms))
		return;
	const char *resource = change->kind == OLD_VALUE_NODE_ATTRIBUTE ? NULL : change->owner;
	const bool is_worked_on =
		t->awaited.waited_ms >= 0 && map_get(&t->resources, resource) != MAP_NONE;
	const int64_t began_ms = is_worked_on ? work->now_ms - t->awaited.waited_ms : t->began_ms;
	if (change->at_ms > began_ms + NOTICED_MS)
		return;
	t->trigger = (struct transition_trigger){
		.kind = TRIGGER_CHANGE,
		.resource = arena_strdup(work->arena, resource),
		.by = arena_strdup(work->arena, change->by),
	};
}

/* The controller notes the time of each cleanup in this property, to start a transition. */
static bool trigger_follows_cleanup(const struct pacemaker_work *work)
{
	const struct cib *cib = work->cluster->cib;
	if (cib == NULL)
		return false;
	const int64_t at_ms = value_ms(cib_value(&cib->properties, "last-lrm-refresh"), -1);
	return work_includes(work, at_ms) && at_ms <= work->transition->began_ms + NOTICED_MS;
}

void trigger_find_other(struct pacemaker_work *work)
{
	struct running_transition *t = work->transition;
	if (t->trigger.kind != TRIGGER_UNKNOWN)
		return;
	for (size_t i = 0; i < work->cluster->resource_count; i++) {
		const struct pcmk_failure *failure = work->units[i].failure;
		if (failure == NULL || !work_is_left(&work->units[i]))
			continue;
		t->trigger = (struct transition_trigger){ .kind = TRIGGER_FAILURE,
							  .resource = failure->resource,
							  .node = bundle_host(work->cluster,
									      failure->node) };
		return;
	}
	if (trigger_follows_cleanup(work))
		t->trigger.kind = TRIGGER_CLEANUP;
	if (work->history == NULL)
		return;
	const struct old_values *changes = &work->history->old_values;
	for (size_t i = 0; i < old_values_count(changes); i++)
		trigger_offer_change(work, old_values_at(changes, i));
	/* A change to a resource that is down, such as its start, is not among those. */
	trigger_offer_change(work, changes->latest);
}
