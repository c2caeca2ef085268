/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds out why Pacemaker is moving or restarting resources. While it does, they are down without a fault of their own, and the first
 * problem would otherwise be whichever one it happens to be working on. */

#include <sys/param.h>

#include "base/clock.h"
#include "base/same.h"
#include "changes/history.h"
#include "rules/context.h"
#include "rules/list.h"
#include "rules/resource_facts.h"
#include "rules/service_path.h"

/* Between two operations of a transition, none is pending for at most this long. */
#define PAUSE_MS INT64_C(5000)

/* A stop that is older belongs to an earlier transition, and so does a fencing. */
#define TRANSITION_MS INT64_C(600000)

/* What stops this long after a failure, or is still down this long after its node has rejoined, has another cause. */
#define RECOVERY_MS INT64_C(60000)

/* The resource of a problem that only says that it is down everywhere, without a failure; else CLUSTER_NONE. */
static size_t transitions_find_waiting(const struct rule_context *j, const struct problem *p)
{
	if (p->id != PROBLEM_RESOURCE_STOPPED || p->still_runs || p->about.kind != THING_RESOURCE ||
	    rules_failure(j, p->about.name, NULL) != NULL)
		return CLUSTER_NONE;
	return cluster_resource_first(j->cluster, p->about.name);
}

/* Where and when the current transition has stopped a resource. */
struct departure {
	const char *node; /* NULL: it has not */
	int64_t ms;
};

static struct departure transitions_find_departure(const struct rule_context *j, size_t resource)
{
	struct departure last = { .ms = j->status_ms -
					(j->cluster->under_way > 0 ? TRANSITION_MS : PAUSE_MS) };
	for (size_t h = cluster_history_first(j->cluster, resource); h != CLUSTER_NONE;
	     h = cluster_history_next(j->cluster, h)) {
		const struct pcmk_history *history = &j->pacemaker->history[h];
		for (size_t i = 0; i < history->operation_count; i++) {
			const struct pcmk_operation *o = &history->operations[i];
			if (same_text(o->task, "stop") && pcmk_done_ms(o) >= last.ms)
				last = (struct departure){ history->node, pcmk_done_ms(o) };
		}
	}
	return last;
}

/* The problem of a member of the same group whose failure has made Pacemaker stop the resource. That member may be running again. */
static size_t transitions_find_failed_member(struct rule_context *j, size_t resource,
					     const struct departure *left)
{
	const struct pcmk_resource *all = j->pacemaker->resources;
	const int32_t group = all[resource].parent;
	if (group < 0 || all[group].kind != PCMK_GROUP || j->action_problems.used == 0)
		return PROBLEM_NO_CAUSE;
	const size_t end = pcmk_subtree_end(j->pacemaker, (size_t)group);
	for (size_t i = (size_t)group + 1; i < end; i++) {
		const struct pcmk_failure *failure = rules_failure(j, all[i].id, left->node);
		if (failure == NULL || failure->last_change.ms < left->ms - RECOVERY_MS)
			continue;
		const size_t down = rules_find(&j->resource_problems, all[i].id);
		if (down != PROBLEM_NO_CAUSE)
			return down;
		return rules_find(&j->action_problems, rules_words(j, all[i].id, "@", left->node));
	}
	return PROBLEM_NO_CAUSE;
}

/* The problem of a node that Pacemaker empties, or PROBLEM_NO_CAUSE. */
static size_t transitions_find_evacuation(const struct rule_context *j, const char *node)
{
	const size_t *const reasons[] = { j->node_standby, j->node_health, j->node_lost };
	for (size_t i = 0; i < ARRAY_SIZE(reasons); i++) {
		const size_t problem = rules_of_node(j, reasons[i], node);
		if (problem != PROBLEM_NO_CAUSE)
			return problem;
	}
	return PROBLEM_NO_CAUSE;
}

static void transitions_explain_move(struct rule_context *j, size_t problem)
{
	const struct problem *p = &j->items[problem];
	const size_t resource =
		p->cause == PROBLEM_NO_CAUSE ? transitions_find_waiting(j, p) : CLUSTER_NONE;
	if (resource == CLUSTER_NONE)
		return;
	const struct departure left = transitions_find_departure(j, resource);
	if (left.node == NULL)
		return;
	const size_t failed = transitions_find_failed_member(j, resource, &left);
	if (failed == PROBLEM_NO_CAUSE) {
		service_path_set_cause(j, problem, transitions_find_evacuation(j, left.node));
		return;
	}
	/* A later member is listed below those before it. */
	if (rules_root(j, failed) == problem)
		j->items[failed].cause = PROBLEM_NO_CAUSE;
	j->items[failed].over = false;
	service_path_set_cause(j, problem, failed);
}

void rules_explain_moves(struct rule_context *j)
{
	if (!j->pacemaker_now || j->status_ms < 0 || j->resource_problems.used == 0)
		return;
	for (size_t i = 0; i < j->count; i++)
		transitions_explain_move(j, i);
}

/* A node that has rejoined after it was fenced. */

/* When it rejoined, as far as that is known: Pacemaker drops the operations of a fenced node. */
static int64_t transitions_rejoined_ms(const struct rule_context *j, const char *node,
				       int64_t fenced_ms)
{
	const int64_t seen_ms = j->history == NULL ? -1 : nodes_came_ms(&j->history->nodes, node);
	if (seen_ms >= fenced_ms)
		return seen_ms;
	int64_t first_ms = INT64_MAX;
	for (size_t h = 0; h < j->pacemaker->history_count; h++) {
		const struct pcmk_history *history = &j->pacemaker->history[h];
		for (size_t i = 0; same_text(history->node, node) && i < history->operation_count;
		     i++)
			first_ms = MIN(first_ms, history->operations[i].last_change.ms);
	}
	return first_ms == INT64_MAX ? fenced_ms : MAX(first_ms, fenced_ms);
}

/* Whether an application lacks its copy on a node, and will get it back without an operator. */
static bool transitions_lacks_copy(const struct rule_context *j, const struct problem *p,
				   const char *node)
{
	for (size_t i = 0; i < j->cluster->application_count; i++) {
		const struct application *a = &j->cluster->applications[i];
		for (size_t k = 0; same_text(a->resource, p->about.name) && k < a->node_count;
		     k++) {
			if (same_text(a->nodes[k].node, node))
				return a->nodes[k].note != NULL && !a->nodes[k].needs_person &&
				       rules_failure(j, a->resource, node) == NULL;
		}
	}
	return false;
}

/* Whether a problem is one that the loss of a node leaves behind until all has started again. */
static bool transitions_is_aftermath(const struct rule_context *j, const struct problem *p,
				     const char *node)
{
	if (p->cause != PROBLEM_NO_CAUSE || p->over)
		return false;
	switch (p->id) {
	case PROBLEM_NODE_PENDING:
	case PROBLEM_NODE_SERVERS_DOWN:
	case PROBLEM_NODE_UNSTABLE:
	case PROBLEM_MEMBERSHIP_DIFFERS: return same_text(p->about.name, node);
	case PROBLEM_SOURCE_FAILED:
	case PROBLEM_SOURCE_STALE: return same_text(p->about.node, node);
	case PROBLEM_DATA_UNPROTECTED:
	case PROBLEM_REPLICATION_DEGRADED: return transitions_lacks_copy(j, p, node);
	case PROBLEM_RESOURCE_STOPPED:
	case PROBLEM_RESOURCE_NOT_PROMOTED: break;
	default: return false;
	}
	const size_t resource = cluster_resource_first(j->cluster, p->about.name);
	if (resource == CLUSTER_NONE)
		return false;
	const size_t end = pcmk_subtree_end(j->pacemaker, resource);
	for (size_t i = resource; i < end; i++) {
		if (rules_failure(j, j->pacemaker->resources[i].id, NULL) != NULL)
			return false;
	}
	if (p->still_runs)
		return same_text(p->said.place, node);
	/* One that was stopped in an orderly way has not been lost. */
	return p->id == PROBLEM_RESOURCE_NOT_PROMOTED ||
	       j->cluster->resources[resource].since_ms < 0;
}

/* Whether Pacemaker is working on the node, or has yet to start a clone instance. */
static bool transitions_is_starting(const struct rule_context *j, const struct cluster_node *node)
{
	if (rules_is_joining(j, node))
		return true;
	for (size_t i = 0; i < node->instances; i++) {
		const size_t leaf = j->cluster->placed[node->first_placed + i];
		if (j->pacemaker->resources[leaf].role == PCMK_ROLE_STARTING)
			return true;
	}
	for (size_t i = 0; i < j->held_count; i++) {
		if (j->held[i].id == PROBLEM_RESOURCE_STOPPED ||
		    j->held[i].id == PROBLEM_RESOURCE_NOT_PROMOTED)
			return true;
	}
	return false;
}

static void transitions_check_node(struct rule_context *j, const struct cluster_node *node,
				   int64_t fenced_ms)
{
	if (j->status_ms - transitions_rejoined_ms(j, node->name, fenced_ms) > RECOVERY_MS)
		return;
	size_t first = 0;
	while (first < j->count && !transitions_is_aftermath(j, &j->items[first], node->name))
		first++;
	struct problem *p = first < j->count || transitions_is_starting(j, node)
				    ? rules_add(j, THING_NODE, node->name)
				    : NULL;
	if (p == NULL)
		return;
	p->said = (struct statement){ .name = node->name,
				      .verb = VERB_WAS,
				      .state = "fenced and is still recovering",
				      .states = "fenced and are still recovering" };
	p->evidence = rules_words(j, "pacemaker: ", node->name, " was fenced ",
				  CLOCK_DURATION(MAX(j->status_ms - fenced_ms, 0)),
				  " ago, and has rejoined");
	p->command = rules_command(j, "stonith_admin", "--history", node->name, "--verbose");
	p->since_ms = fenced_ms;
	for (size_t i = first; i < rules_last(j); i++) {
		if (transitions_is_aftermath(j, &j->items[i], node->name))
			service_path_set_cause(j, i, rules_last(j));
	}
}

void rule_node_recovering(struct rule_context *j)
{
	if (!j->pacemaker_now || j->starting || j->status_ms < 0 ||
	    j->pacemaker->fencing_count == 0)
		return;
	for (size_t i = 0; i < j->cluster->node_count; i++) {
		const struct cluster_node *node = &j->cluster->nodes[i];
		const struct pcmk_fencing *fenced = pcmk_last_fenced(j->pacemaker, node->name);
		if (fenced != NULL && fenced->completed.ms >= j->status_ms - TRANSITION_MS &&
		    node->pcmk != NULL && j->node_lost[i] == PROBLEM_NO_CAUSE &&
		    j->node_standby[i] == PROBLEM_NO_CAUSE)
			transitions_check_node(j, node, fenced->completed.ms);
	}
}
